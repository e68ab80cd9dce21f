package parley.frontend.v1.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.log.Command;
import parley.proto.v1.ListHomeTimelineResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/** The reader follows Ann, who answers others. */
class ParentPostsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private ParleyClient client;

  @BeforeEach
  void followAnn() {
    store.createUsers("ann", "bob", "muted", "blocker");
    client = cluster.parleyClient(1, "Bearer " + store.signUp("reader"));
    store.follow("reader", "ann");
  }

  private List<Post> parents(String options) {
    return client
        .call(ParleyGrpc.getListHomeTimelineMethod(), "user: 'reader' " + options)
        .getParentsList();
  }

  @Test
  void aPageBringsEachMissingParentOnceWithItsCounts() {
    long question = store.post("bob", "Who?");
    store.reply("ann", "Not I", question);
    store.reply("ann", "Or perhaps", store.reply("ann", "I", question));

    assertThat(parents("with_parents: true"))
        .singleElement()
        .returns("Who?", Post::getText)
        .returns(2, Post::getReplyCount);
    assertThat(parents("with_parents: true page_size: 1"))
        .extracting(Post::getText)
        .containsExactly("I");
    assertThat(parents("")).isEmpty();
  }

  @Test
  void deletedMutedAndBlockedParentsAreLeftOut() {
    long deleted = store.post("bob", "deleted");
    store.reply("ann", "Yes", deleted);
    for (String author : List.of("bob", "muted", "blocker")) {
      store.reply("ann", "Yes", store.post(author, author));
    }
    ParleyClient other = cluster.parleyClient(1);
    other.call(ParleyGrpc.getDeletePostMethod(), "author: 'bob' index: " + deleted);
    store.commit(new Command.Mute("reader", "muted", false));
    other.call(ParleyGrpc.getBlockUserMethod(), "user: 'blocker' blocked: 'reader'");

    assertThat(parents("with_parents: true")).extracting(Post::getText).containsExactly("bob");
  }

  @Test
  void theBlocksOfAReaderWithoutAPasswordCount() {
    store.follow("bob", "ann");
    store.reply("ann", "Yes", store.post("blocker", "Who?"));
    store.commit(new Command.Block("blocker", "bob", false));

    assertThat(
            cluster
                .parleyClient(1)
                .call(ParleyGrpc.getListHomeTimelineMethod(), "user: 'bob' with_parents: true"))
        .returns(1, ListHomeTimelineResponse::getPostsCount)
        .returns(0, ListHomeTimelineResponse::getParentsCount);
  }

  @Test
  void aPageBringsAHundredParentsAtMost() {
    IntStream.range(0, 101).forEach(i -> store.reply("ann", "Yes", store.post("bob", "Who?")));
    assertThat(parents("with_parents: true page_size: 200")).hasSize(100);
  }
}
