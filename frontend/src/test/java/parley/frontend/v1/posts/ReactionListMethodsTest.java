package parley.frontend.v1.posts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.log.Command;
import parley.log.PostCommands.React.Kind;
import parley.proto.v1.ListReactedPostsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Reaction;
import parley.proto.v1.User;

/** Reactions as lists of posts, and of users. */
class ReactionListMethodsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final ParleyClient client = cluster.parleyClient(1);
  private long tea;

  @BeforeEach
  void post() {
    store.createUsers("ann", "bob", "cy");
    tea = store.reply("ann", "Tea?", 0);
  }

  private ListReactedPostsResponse posts(String wish) {
    return client.call(
        ParleyGrpc.getListReactedPostsMethod(), "user: 'bob' viewer: 'bob' reaction: LIKE " + wish);
  }

  private static List<String> texts(ListReactedPostsResponse page) {
    return page.getPostsList().stream().map(Post::getText).toList();
  }

  private List<String> reactors(Reaction reaction) {
    String request = "index: %d reaction: %s".formatted(tea, reaction);
    return client.call(ParleyGrpc.getListReactorsMethod(), request).getUsersList().stream()
        .map(User::getName)
        .toList();
  }

  @Test
  void postsAreListedByTheReactionsOfAUser() {
    long coffee = store.reply("ann", "Coffee?", 0);
    store.react("bob", Kind.LIKE, coffee);
    long like = store.react("bob", Kind.LIKE, tea);
    store.react("bob", Kind.BOOKMARK, tea);
    ListReactedPostsResponse first = posts("page_size: 1");
    assertThat(texts(first)).as("newest reaction first").containsExactly("Tea?");
    assertThat(first.getPosts(0).getViewerReactionsList())
        .containsExactly(Reaction.LIKE, Reaction.BOOKMARK);
    assertThat(texts(posts("page_token: '%s'".formatted(first.getNextPageToken()))))
        .containsExactly("Coffee?");
    store.endReaction(like);
    store.commit(new Command.RemovePost("ann", coffee));
    assertThat(texts(posts(""))).isEmpty();
  }

  @Test
  void usersAreListedByTheirReactionsToAPost() {
    store.react("bob", Kind.LIKE, tea);
    store.react("cy", Kind.LIKE, tea);
    store.react("cy", Kind.BOOST, tea);
    assertThat(reactors(Reaction.LIKE)).containsExactly("cy", "bob");
    assertThat(reactors(Reaction.BOOST)).containsExactly("cy");
  }
}
