package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import parley.log.Command;

/** A hashtag's history counts the posts that all members may read. */
class TagHistoryTest extends MastodonTest {
  private static final String TAG = "GET /api/v1/tags/Tea";
  private static final String WRITE = "POST /api/v1/statuses";

  private void setDay(int day) {
    cluster.store().setTime(Duration.ofDays(day).plusHours(12).toMillis());
  }

  private static List<String> days(JsonElement tag, String... paths) {
    return fieldsOfEach(tag.getAsJsonObject().get("history"), paths);
  }

  @Test
  void countsPostsAndAuthorsOfSevenDays() throws Exception {
    for (int day : List.of(3, 4, 10)) {
      setDay(day);
      post(bob, "#tea");
    }
    for (int i = 0; i < 11; i++) {
      post(alice, "#TEA and #tea");
    }

    JsonElement tag = json("", TAG);
    assertThat(days(tag, "uses", "accounts"))
        .containsExactly("12 2", "0 0", "0 0", "0 0", "0 0", "0 0", "1 1");
    assertThat(days(tag, "day")).startsWith("864000", "777600");
    assertThat(
            json(bob, "GET /api/v2/search?type=hashtags&q=tea")
                .getAsJsonObject()
                .getAsJsonArray("hashtags"))
        .containsExactly(tag);
  }

  @Test
  void countsOnlyPublicPostsEvenForTheirAuthor() throws Exception {
    setDay(10);
    cluster.store().createGroup("club", "alice");
    post(alice, "#tea");
    post(alice, "@club #tea");
    json(alice, WRITE, "status", "#tea", "visibility", "unlisted");
    json(alice, WRITE, "status", "@bob #tea", "visibility", "direct");
    json(alice, "DELETE /api/v1/statuses/" + post(alice, "#tea"));
    json(alice, "PUT /api/v1/statuses/" + post(alice, "#tea"), "status", "#coffee");

    assertThat(days(json(alice, TAG), "uses")).startsWith("1");
  }

  private void postOften(int count) {
    setDay(10);
    Command post =
        new Command.Post("alice", "#tea", 0, 0, false).at(Duration.ofDays(10).toMillis());
    Collections.nCopies(count, post).forEach(cluster.store()::commit);
  }

  @Test
  void countsMoreThanAThousandPostsInSeveralRounds() throws Exception {
    cluster.store().lookAtMost(300);
    postOften(1_001);
    post(bob, "#tea");

    JsonElement tag = json(bob, TAG);

    assertThat(days(tag, "uses", "accounts")).startsWith("1002 2");
    assertThat(tag.getAsJsonObject().has("incomplete")).isFalse();
  }

  @Test
  void aBlockHidesPostsInBothDirections() throws Exception {
    postOften(3);
    post(bob, "#tea");
    String id =
        json(alice, "GET /api/v1/accounts/verify_credentials")
            .getAsJsonObject()
            .get("id")
            .getAsString();
    json(bob, "POST /api/v1/accounts/" + id + "/block");

    assertThat(days(json(bob, TAG), "uses", "accounts")).startsWith("1 1");
    assertThat(days(json(alice, TAG), "uses", "accounts")).startsWith("3 1");
    assertThat(days(json("", TAG), "uses", "accounts")).startsWith("4 2");
  }
}
