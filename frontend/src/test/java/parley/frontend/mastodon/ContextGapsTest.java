package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeStore;

/**
 * Apps build a tree from a context, so a deleted reply must leave no descendant without a parent.
 */
class ContextGapsTest extends MastodonTest {
  private final FakeStore store = cluster.store();
  private final long post = store.post("alice", "Who comes?");

  private List<String> descendants(String field) throws Exception {
    return fieldsOfEach(
        json(alice, "GET /api/v1/statuses/%d/context".formatted(post))
            .getAsJsonObject()
            .get("descendants"),
        field);
  }

  @Test
  void aReplyBelowDeletedRepliesAnswersTheNearestRemainingPost() throws Exception {
    long kept = store.reply("alice", "Anybody?", post);
    long first = store.reply("bob", "Me", kept);
    long second = store.reply("bob", "And Carol", first);
    store.reply("alice", "Good", second);
    json(bob, "DELETE /api/v1/statuses/" + first);
    json(bob, "DELETE /api/v1/statuses/" + second);

    assertThat(descendants("in_reply_to_id")).map(Long::valueOf).containsExactly(post, kept);
    assertThat(descendants("in_reply_to_account_id")).containsExactly("1", "2");
  }

  @Test
  void aGapIsBridgedInEveryPartOfALongContext() throws Exception {
    long deleted = store.reply("bob", "Me", post);
    for (int i = 0; i < 300; i++) {
      store.reply("alice", "Good", deleted);
    }
    json(bob, "DELETE /api/v1/statuses/" + deleted);

    assertThat(descendants("in_reply_to_id")).map(Long::valueOf).hasSize(300).containsOnly(post);
  }
}
