package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonParser;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;

/** Pages from cached fragments show no outdated text, and agree with single posts. */
class CachedPagesTest extends MastodonTest {
  private static final int STEPS = 150;
  private static final Pattern VERSION = Pattern.compile("version\\d+");
  private static final List<String> ON_POSTS =
      List.of(
          "favourite", "favourite", "unfavourite", "reblog", "unreblog", "bookmark", "unbookmark");
  private static final List<String> ON_USERS =
      List.of("follow", "follow", "follow", "unfollow", "block", "unblock", "mute", "unmute");

  private record Written(String id, int author) {}

  private final List<String> names = new ArrayList<>(List.of("alice", "bob", "carol", "dora"));
  private final List<String> tokens = List.of(alice, bob, newUser("carol"), newUser("dora"));
  private final List<Written> posts = new ArrayList<>();
  private final StringBuilder seen = new StringBuilder();

  /** A word of the current text, by the id of a post or the name of a user. */
  private final Map<String, String> versions = new HashMap<>();

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  @Tag("exhaustive")
  void cachedPagesStayCurrentUnderRandomChanges(long seed) throws Exception {
    Random random = new Random(seed);
    for (int step = 0; step < STEPS; step++) {
      cluster.store().setTime(1_700_000_000_000L + TimeUnit.HOURS.toMillis(5) * step);
      if (step == STEPS * 3 / 4) {
        cluster.store().commit(new Command.RemoveUser(names.remove(3)));
      }
      change(random, "version" + step);
      int reader = random.nextInt(names.size());
      String token = tokens.get(reader);
      read(token, "/v1/users/" + names.get(reader) + "/home?withBoosts=true&withOwn=true");
      read(token, "/v1/posts?viewer=" + pick(random, names));
      for (String list :
          List.of(
              "timelines/home",
              "timelines/public",
              "accounts/" + (1 + random.nextInt(4)) + "/statuses")) {
        compareWithSinglePosts(token, read(token, "/api/v1/" + list + "?limit=6"));
      }
    }
    assertThat(seen)
        .contains(
            "\"edited_at\":\"",
            "\"reblog\":{",
            "\"favourited\":true",
            "\"bookmarked\":true",
            "\"replies_count\":1",
            "u-url mention",
            "\"display_name\":\"Name");
  }

  @Test
  void aHomePageTakesOneCallToAReplica() throws Exception {
    json(alice, "POST /api/v1/accounts/2/follow");
    String id = post(bob, "Hello @carol");
    int before = replicaCalls();
    assertThat(ids(alice, "GET /api/v1/timelines/home")).containsExactly(id);
    assertThat(replicaCalls()).isEqualTo(before + 1);
  }

  @Test
  void aProfilePageTakesOneCallToAReplica() throws Exception {
    json(alice, "GET /api/v1/timelines/home");
    String id = post(bob, "Hello @carol");
    int before = replicaCalls();
    assertThat(ids(alice, "GET /api/v1/accounts/2/statuses")).containsExactly(id);
    assertThat(replicaCalls()).isEqualTo(before + 1);
  }

  @ParameterizedTest
  @ValueSource(longs = {5, (1L << 32) + 1})
  void anUnknownIdHasNoProfilePage(long id) throws Exception {
    assertThat(as(alice, "GET /api/v1/accounts/" + id + "/statuses").statusCode()).isEqualTo(404);
  }

  @Test
  void aTokenThatHasJustEndedElsewhereReadsNoHomePage() throws Exception {
    json(alice, "GET /api/v1/timelines/home");
    cluster.store().commit(new Command.SetPassword("alice", "another hash"));
    assertThat(as(alice, "GET /api/v1/timelines/home").statusCode()).isIn(401, 403);
  }

  private int replicaCalls() {
    return Stream.of("History", "Lookup", "Profiles", "Account")
        .mapToInt(cluster.store()::calls)
        .sum();
  }

  private static <T> T pick(Random random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** Changes go through another frontend, so that the one that reads always lags. */
  private void change(Random random, String version) throws Exception {
    int user = random.nextInt(names.size());
    String text =
        "\"%d\" %s <b>\n#tea 🍵 @%s".formatted(random.nextInt(100), version, pick(random, names));
    Written post =
        posts.isEmpty()
            ? null
            : pick(random, posts.subList(Math.max(0, posts.size() - 4), posts.size()));
    switch (post == null ? 0 : random.nextInt(14)) {
      case 0, 1, 2 -> {
        String parent = post != null && random.nextBoolean() ? post.id() : "";
        HttpResponse<String> posted =
            send(user, "POST statuses", "status", text, "in_reply_to_id", parent);
        if (posted.statusCode() == 200) {
          posts.add(new Written(fields(posted, "id"), user));
          versions.put(fields(posted, "id"), version);
        }
      }
      case 3 -> {
        if (send(post.author(), "PUT statuses/" + post.id(), "status", text).statusCode() == 200) {
          versions.put(post.id(), version);
        }
      }
      case 4 -> {
        send(post.author(), "DELETE statuses/" + post.id());
        versions.remove(post.id());
      }
      case 5 -> {
        String name = "Name " + random.nextInt(100);
        send(user, "PATCH accounts/update_credentials", "display_name", name, "note", text);
        versions.put(names.get(user), version);
      }
      case 6, 7, 8 ->
          send(user, "POST accounts/" + (1 + random.nextInt(4)) + "/" + pick(random, ON_USERS));
      default -> send(user, "POST statuses/" + post.id() + "/" + pick(random, ON_POSTS));
    }
  }

  private HttpResponse<String> send(int user, String route, String... values) throws Exception {
    HttpResponse<String> response =
        cluster
            .browser(2)
            .send(
                route.replace(" ", " /api/v1/"),
                form(values),
                "authorization",
                "Bearer " + tokens.get(user),
                "content-type",
                "application/x-www-form-urlencoded");
    assertThat(response.statusCode()).as(response.body()).isLessThan(500);
    return response;
  }

  private String read(String token, String path) throws Exception {
    String page = as(token, "GET " + path).body();
    assertThat(VERSION.matcher(page).results().map(MatchResult::group))
        .as(path)
        .isSubsetOf(versions.values());
    seen.append(page);
    return page;
  }

  private void compareWithSinglePosts(String token, String page) throws Exception {
    if (page.startsWith("[")) {
      assertThat(JsonParser.parseString(page))
          .isEqualTo(json(token, "GET /api/v1/statuses?id=" + String.join("&id=", ids(page))));
    } else {
      assertThat(page).contains("no user has the id");
    }
  }
}
