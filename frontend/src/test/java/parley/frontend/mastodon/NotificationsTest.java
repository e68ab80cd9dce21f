package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.PostCommands.React;

/** Filters and groups of notifications, for a user who gets many. */
class NotificationsTest extends MastodonTest {
  private static final String SINGLE = "GET /api/v1/notifications";
  private static final String GROUPED = "GET /api/v2/notifications";

  private final FakeStore store = cluster.store();
  private final long post = store.post("alice", "Hello");
  private final String likesKey = "favourite-" + post;
  private int fans;

  private String newFan() {
    String fan = "fan" + fans++;
    store.createUsers(fan);
    return fan;
  }

  private List<Long> likes(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> store.react(newFan(), React.Kind.LIKE, post))
        .toList();
  }

  private String mention(String author) {
    return Long.toString(store.reply(author, "@alice", 0, "alice"));
  }

  private static List<String> groups(JsonElement page) {
    return fieldsOfEach(
        page.getAsJsonObject().get("notification_groups"), "group_key", "notifications_count");
  }

  private int lookupsFor(String request) throws Exception {
    int before = store.calls("Lookup");
    json(alice, request);
    return store.calls("Lookup") - before;
  }

  @Test
  void aMentionCostsTheSameAfterAnyNumberOfLikes() throws Exception {
    String mentions = SINGLE + "?types[]=mention";
    String mention = mention("bob");
    likes(150);
    int lookups = lookupsFor(mentions);
    likes(2_000);

    assertThat(ids(alice, mentions)).containsExactly(mention);
    assertThat(lookupsFor(mentions)).isPositive().isLessThanOrEqualTo(lookups);
    assertThat(json(alice, SINGLE + "/unread_count?types[]=mention")).hasToString("{\"count\":1}");
    assertThat(groups(json(alice, GROUPED)))
        .containsExactly(likesKey + " 2150", "ungrouped-" + mention + " 1");
    assertThat(json(alice, GROUPED + "/unread_count")).hasToString("{\"count\":2}");
  }

  @Test
  @Tag("exhaustive")
  void pagesContinueAcrossMutedNotificationsInBothDirections() throws Exception {
    String bot = newFan();
    store.commit(new Command.Mute("alice", bot, false));
    String older = mention("bob");
    IntStream.range(0, 4_100).forEach(i -> mention(bot));
    String newer = mention("bob");

    assertThat(pages(alice, SINGLE)).containsExactly(newer, older);
    assertThat(ids(alice, SINGLE + "?min_id=" + older)).containsExactly(newer);
    assertThat(json(alice, SINGLE + "/unread_count")).hasToString("{\"count\":2}");
    assertThat(
            json(alice, "GET /v1/users/alice/notifications").getAsJsonObject().get("unreadPartial"))
        .hasToString("true");
  }

  @Test
  void aGroupHasItsCountItsNewestAccountsAndAllOthersOnPages() throws Exception {
    List<Long> likes = likes(12);
    store.react("alice", React.Kind.LIKE, post);
    store.endReaction(likes.get(11));
    store.commit(new Command.Mute("alice", "fan10", false));

    JsonObject page = json(alice, GROUPED).getAsJsonObject();

    assertThat(groups(page)).containsExactly(likesKey + " 10");
    assertThat(
            fieldsOfEach(
                page.get("notification_groups"),
                "status_id",
                "page_min_id",
                "page_max_id",
                "most_recent_notification_id"))
        .containsExactly("%1$d %2$d %3$d %3$d".formatted(post, likes.get(0), likes.get(9)));
    assertThat(fieldsOfEach(page.get("accounts"), "acct"))
        .hasSize(8)
        .startsWith("fan9")
        .endsWith("fan2");
    assertThat(json(alice, GROUPED + "/" + likesKey)).isEqualTo(page);
    assertThat(pages(alice, GROUPED + "/" + likesKey + "/accounts?limit=3"))
        .hasSize(10)
        .doesNotHaveDuplicates();
    assertThat(fieldsOfEach(json(alice, SINGLE), "group_key")).containsOnly(likesKey);
    assertThat(groups(json(alice, GROUPED + "?grouped_types[]=follow")))
        .hasSize(10)
        .doesNotHaveDuplicates();
    assertThat(as(bob, GROUPED + "/" + likesKey).statusCode()).isEqualTo(404);
    assertThat(ids(bob, GROUPED + "/" + likesKey + "/accounts")).isEmpty();
  }

  @Test
  void theNextPageBeginsAfterAllMembersThatAPageCovers() throws Exception {
    store.commit(new Command.Follow("bob", "alice", 1));
    long follow = store.commit(new Command.Follow(newFan(), "alice", 2));
    List<Long> likes = likes(5);
    store.react("bob", React.Kind.BOOST, post);

    List<String> groups = new ArrayList<>();
    for (String address = GROUPED + "?limit=1"; address != null; ) {
      HttpResponse<String> page = as(alice, address);
      groups.addAll(groups(JsonParser.parseString(page.body())));
      Matcher next = NEXT.matcher(page.headers().firstValue("link").orElseThrow());
      address = next.find() ? "GET " + next.group(1) : null;
    }

    assertThat(groups).containsExactly("reblog-" + post + " 1", likesKey + " 5", "follow-0 2");
    assertThat(
            as(alice, GROUPED + "?limit=1&min_id=" + follow)
                .headers()
                .firstValue("link")
                .orElseThrow())
        .contains("max_id=" + likes.get(0) + ">", "min_id=" + likes.get(4) + ">");
  }

  @Test
  void theOldestGroupCanBeDismissedAndThenCountsFromZero() throws Exception {
    likes(3);
    store.react("bob", React.Kind.BOOST, post);
    String dismiss = "POST /api/v2/notifications/%s/dismiss";

    assertThat(as(alice, dismiss.formatted("reblog-" + post)).statusCode()).isEqualTo(422);
    json(alice, dismiss.formatted(likesKey));
    likes(1);

    assertThat(groups(json(alice, GROUPED)))
        .containsExactly(likesKey + " 1", "reblog-" + post + " 1");
  }
}
