package parley.frontend.v1.posts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import parley.proto.store.LookupReply;
import parley.proto.store.Postings;
import parley.proto.v1.Post;

/** Which replies stand on one page, where that is not obvious. Post 1 is the one that is shown. */
class ThreadRepliesTest {
  private static final String LONG = "x".repeat(100 << 10);

  private final NavigableMap<Long, Post> commands = new TreeMap<>();

  private void reply(long index, long answered, String text) {
    commands.put(
        index, Post.newBuilder().setIndex(index).setReplyTo(answered).setText(text).build());
  }

  private static LookupReply found(List<Long> order, long cutBehind) {
    return LookupReply.newBuilder()
        .addLists(Postings.newBuilder().addAllIndexes(order))
        .setCutBehind(cutBehind)
        .build();
  }

  private ThreadReplies page(List<Long> order, long cutBehind) {
    return ThreadReplies.of(1, found(order, cutBehind), commands, Set.of());
  }

  private static List<Long> indexes(ThreadReplies page) {
    return page.posts().stream().map(Post::getIndex).toList();
  }

  @Test
  void aReplyWithAllThatWasAnsweredToItIsNotTornApart() {
    reply(2, 1, LONG);
    reply(3, 1, LONG);
    reply(4, 3, LONG);
    reply(5, 3, LONG);
    ThreadReplies page = page(List.of(2L, 3L, 4L, 5L), 0);
    assertThat(indexes(page)).containsExactly(2L);
    assertThat(page.next()).as("before the second reply").isEqualTo(2);
  }

  @Test
  void theFirstReplyIsCutIfItIsTooMuchForAPage() {
    reply(2, 1, LONG);
    reply(3, 2, LONG);
    reply(4, 2, LONG);
    reply(5, 2, LONG);
    ThreadReplies page = page(List.of(2L, 3L, 4L, 5L), 0);
    assertThat(indexes(page)).containsExactly(2L, 3L, 4L);
    assertThat(page.next()).as("behind the first reply").isEqualTo(2);
  }

  @Test
  void aPageGoesOnBehindHiddenReplies() {
    List<Long> hidden = LongStream.range(2, 2 + ThreadReplies.LOOKED_UP).boxed().toList();
    LookupReply found = found(hidden, 0);
    assertThat(ThreadReplies.of(1, found, commands, Set.copyOf(hidden)))
        .as("all are direct")
        .isEqualTo(new ThreadReplies(List.of(), hidden.get(hidden.size() - 1) - 1, 0));
    assertThat(ThreadReplies.of(1, found, commands, Set.of(2L)))
        .as("all are below the first")
        .isEqualTo(new ThreadReplies(List.of(), 2, hidden.size()));
  }

  /** Missing commands are those of muted users, unless the answer says that it was cut. */
  @Test
  void whatAReplicaCouldNotSendComesWithTheNextPage() {
    reply(2, 1, "");
    reply(3, 1, "");
    reply(6, 2, "");
    assertThat(page(List.of(2L, 5L, 6L, 3L), 0))
        .satisfies(page -> assertThat(indexes(page)).containsExactly(2L, 6L, 3L))
        .satisfies(page -> assertThat(page.next()).isEqualTo(-1));
    assertThat(page(List.of(2L, 3L, 7L), 6))
        .satisfies(page -> assertThat(indexes(page)).containsExactly(2L))
        .satisfies(page -> assertThat(page.next()).isEqualTo(2));
    commands.clear();
    assertThat(page(List.of(2L), 1).next()).as("nothing is skipped").isEqualTo(1);
  }
}
