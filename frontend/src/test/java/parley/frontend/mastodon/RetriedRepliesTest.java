package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.FakeStore;
import parley.log.Command;

/** Bob's app repeats a reply to a status of Alice that he can no longer read. */
class RetriedRepliesTest extends MastodonTest {
  private static final String CREATE = "POST /api/v1/statuses";
  private final FakeStore store = cluster.store();

  @BeforeEach
  void addAudiences() {
    store.createGroup("choir", "alice", "bob");
    store.follow("bob", "alice");
    store.commit(new Command.SetLocked("alice", true));
  }

  private HttpResponse<String> reply(String parent, String key, String query) throws Exception {
    return http.send(
        CREATE + "?" + query,
        form("status", "@alice Yes", "in_reply_to_id", parent),
        "authorization",
        "Bearer " + bob,
        "content-type",
        FORM,
        "idempotency-key",
        key);
  }

  @ParameterizedTest
  @CsvSource({
    "Tea?, public, visibility=public",
    "Tea?, private, visibility=public",
    "@choir Tea?, private, visibility=public",
    "Tea?, public, visibility=direct",
    "@choir Tea?, private, visibility=direct",
    "@bob Tea?, direct, visibility=public",
    "Tea?, public, scheduled_at=2999-01-01T00:00:00Z",
    "Tea?, private, scheduled_at=2999-01-01T00:00:00Z",
    "@choir Tea?, private, scheduled_at=2999-01-01T00:00:00Z"
  })
  void onlyTheSameKeyGetsTheFirstReply(String text, String visibility, String query)
      throws Exception {
    String parent = fields(json(alice, CREATE, "status", text, "visibility", visibility), "id");
    String first = fields(reply(parent, "1", query), "id");
    json(alice, "DELETE /api/v1/statuses/" + parent);
    long end = store.index();

    HttpResponse<String> again = reply(parent, "1", query);

    assertThat(again.body()).contains("@alice Yes");
    assertThat(fields(again, "id")).isEqualTo(first);
    assertThat(fields(reply(parent, "2", query), "code", "error_description"))
        .isEqualTo("NOT_FOUND there is no post at index " + parent);
    assertThat(store.index()).isEqualTo(end);
  }

  @Test
  void aParentThatAppearsDuringTheRequestGetsNoPublicReply() throws Exception {
    for (int lookups = 1; lookups <= 4; lookups++) {
      long parent = store.index() + 1;
      afterLookups(lookups - 1, () -> store.post("alice", "Tea?"));

      reply("" + parent, "key" + lookups, "visibility=direct");

      assertThat(store.posts("alice")).hasSize(lookups);
      assertThat(store.posts("bob")).isEmpty();
    }
  }

  private void afterLookups(int count, Runnable event) {
    store.beforeNext("Lookup", count == 0 ? event : () -> afterLookups(count - 1, event));
  }
}
