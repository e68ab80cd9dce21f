package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeStore;
import parley.testing.Sampled;

/** A page takes one call to a replica, also with replies, quotes, boosts and deleted posts. */
class PageCallsTest extends MastodonTest {
  private static final String STATUSES = "POST /api/v1/statuses";

  private final FakeStore store = cluster.store();
  private Map<String, String> ids;

  @BeforeEach
  void converse() throws Exception {
    json(alice, "POST /api/v1/accounts/2/follow");
    json(bob, "POST /api/v1/accounts/1/follow");
    String post = post(alice, "#Tea, @bob?");
    String deleted = post(alice, "Coffee?");
    json(bob, STATUSES, "status", "Yes", "in_reply_to_id", post);
    String quote = id(json(bob, STATUSES, "status", "Look", "quoted_status_id", post));
    json(bob, STATUSES, "status", "Gone", "quoted_status_id", deleted);
    json(alice, "DELETE /api/v1/statuses/" + deleted);
    json(bob, STATUSES + "/" + post + "/favourite");
    json(alice, STATUSES + "/" + quote + "/bookmark");
    String boost = id(json(bob, STATUSES + "/" + post + "/reblog"));
    ids = Map.of("POST", post, "QUOTE", quote, "BOOST", boost);
  }

  private static String id(JsonElement status) {
    return status.getAsJsonObject().get("id").getAsString();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/api/v1/timelines/home",
        "/api/v1/statuses/QUOTE",
        "/api/v1/statuses/BOOST",
        "/api/v1/statuses/POST/context",
        "/api/v1/notifications",
        "/api/v1/statuses/POST/favourited_by",
        "/api/v1/statuses/POST/reblogged_by",
        "/api/v1/statuses/POST/quotes",
        "/api/v1/bookmarks",
        "/api/v1/timelines/tag/tea",
        "/api/v1/accounts/1/followers",
        "/api/v1/accounts/1/following",
        "/v1/users/alice/home?withParents=true&pageSize=3"
      })
  @Sampled
  void pageTakesOneCall(String path) throws Exception {
    String request =
        "GET " + ids.keySet().stream().reduce(path, (text, key) -> text.replace(key, ids.get(key)));
    json(alice, request);
    int before = store.roundTrips();
    JsonElement page = json(alice, request);
    assertThat(store.roundTrips() - before).isEqualTo(1);
    assertThat(page.toString()).contains("bob");
  }
}
