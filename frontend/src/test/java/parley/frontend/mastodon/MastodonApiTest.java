package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.FakeStore.PASSWORD;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.TestWebSocket;
import parley.testing.Sampled;

/** Apps made for Mastodon find all that they need in the answers to their requests. */
@Tag("exhaustive")
class MastodonApiTest extends MastodonTest {
  private static final String ACCOUNT =
      """
      {"id": "1", "username": "alice", "acct": "alice", "display_name": "", "note": "<p>I am<br />alice</p>",
       "url": "HOST/@alice", "uri": "HOST/@alice", "avatar": "HOST/avatars/alice", "avatar_static": "HOST/avatars/alice",
       "header": "HOST/headers/original/missing.png", "header_static": "HOST/headers/original/missing.png", "created_at": "TIME", "last_status_at": null,
       "followers_count": 0, "following_count": 0, "statuses_count": 1, "locked": false, "bot": false, "group": false,
       "discoverable": true, "indexable": true, "noindex": false, "hide_collections": false, "fields": [], "emojis": [], "roles": []}
      """;

  private static final String STATUS =
      """
      {"id": "ID", "created_at": "TIME", "content": "<p>1 &lt; 2<br />3</p>", "text": "1 < 2\\n3", "account": ACCOUNT,
       "visibility": "public", "url": "HOST/@alice/ID", "uri": "HOST/@alice/ID", "sensitive": false, "spoiler_text": "",
       "media_attachments": [], "mentions": [], "tags": [], "emojis": [], "reblogs_count": 0, "favourites_count": 0,
       "replies_count": 0, "reblog": null, "in_reply_to_id": null, "in_reply_to_account_id": null, "poll": null,
       "card": null, "application": null, "language": null, "edited_at": null, "favourited": false, "reblogged": false,
       "bookmarked": false, "pinned": false, "muted": false, "filtered": [], "quotes_count": 0, "quote": null,
       "quote_approval": {"automatic": ["public"], "manual": [], "current_user": "automatic"}}
      """;

  /** Typed apps refuse whole pages over one field that is missing. */
  @Test
  @Sampled
  void aPostHasEveryField() throws Exception {
    JsonObject status =
        json(alice, "POST /api/v1/statuses", "status", "1 < 2\n3").getAsJsonObject();
    String id = fields(status, "id");
    JsonElement expected =
        JsonParser.parseString(
            STATUS
                .replace("ACCOUNT", ACCOUNT)
                .replace("ID", id)
                .replace("HOST", "http://127.0.0.1:" + http.port()));
    assertThat(withoutTimes(status)).isEqualTo(expected);
    assertThat(json("", "GET /api/v1/statuses/" + id).getAsJsonObject().keySet())
        .isEqualTo(status.keySet());
  }

  private static JsonElement withoutTimes(JsonElement json) {
    return JsonParser.parseString(
        json.toString()
            .replaceAll("\"\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z\"", "\"TIME\""));
  }

  @Test
  void pagesFollowEachOtherBothWays() throws Exception {
    json(alice, "POST /api/v1/accounts/2/follow");
    String[] posts = new String[5];
    for (int i = 0; i < posts.length; i++) {
      posts[i] = post(bob, "post " + i);
    }
    HttpResponse<String> page = as(alice, "GET /api/v1/timelines/home?limit=2&local=true");
    assertThat(ids(page.body())).containsExactly(posts[4], posts[3]);
    // toot looks for the next page at the beginning only.
    Matcher next = NEXT.matcher(page.headers().firstValue("link").orElseThrow());
    assertThat(next.find()).isTrue();
    assertThat(next.group(1)).contains("limit=2", "local=true", "max_id=" + posts[3]);
    assertThat(ids(alice, "GET " + next.group(1))).containsExactly(posts[2], posts[1]);

    String home = "GET /api/v1/timelines/home?limit=2&";
    assertThat(ids(alice, home + "min_id=" + posts[0])).containsExactly(posts[2], posts[1]);
    assertThat(ids(alice, home + "min_id=0")).containsExactly(posts[1], posts[0]);
    assertThat(ids(alice, home + "max_id=0")).isEmpty();
    assertThat(ids(alice, home + "since_id=" + posts[0])).containsExactly(posts[4], posts[3]);
    HttpResponse<String> last = as(alice, home + "max_id=" + posts[1]);
    assertThat(ids(last.body())).containsExactly(posts[0]);
    assertThat(last.headers().firstValue("link").orElseThrow()).doesNotContain("next");
    assertThat(last.headers().firstValue("link").orElseThrow()).contains("rel=\"prev\"");
    // Mastodon.py fails where nothing has a link.
    HttpResponse<String> beyond = as(alice, home + "max_id=" + posts[0]);
    assertThat(beyond.body()).isEqualTo("[]");
    assertThat(beyond.headers().firstValue("link")).isEmpty();
    for (String same : List.of("/api/v1/timelines/public", "/api/v1/accounts/2/statuses")) {
      assertThat(ids("", "GET " + same + "?limit=2")).containsExactly(posts[4], posts[3]);
    }
  }

  @Test
  void theHomeTimelineHasOnesOwnPostsToo() throws Exception {
    json(alice, "POST /api/v1/accounts/2/follow");
    String[] posts = new String[7];
    for (int i = 0; i < posts.length; i++) {
      posts[i] = post(i % 3 == 0 ? alice : bob, "post " + i);
    }
    List<String> newestFirst = new ArrayList<>(List.of(posts));
    Collections.reverse(newestFirst);
    String home = "GET /api/v1/timelines/home?limit=2";
    assertThat(ids(alice, home)).containsExactly(posts[6], posts[5]);
    assertThat(ids(alice, home + "&min_id=" + posts[2])).containsExactly(posts[4], posts[3]);
    assertThat(pages(alice, home)).isEqualTo(newestFirst);
    assertThat(ids(bob, home)).containsExactly(posts[5], posts[4]);
  }

  /** Some apps read a page's place only as far as it has digits. */
  @Test
  void longListsOfUsersGoOnByNumbers() throws Exception {
    String carol = newUser("carol");
    for (String follower : List.of(alice, carol, newUser("dora"))) {
      json(follower, "POST /api/v1/accounts/2/follow");
    }
    for (String followee : List.of("3", "1", "4")) {
      json(bob, "POST /api/v1/accounts/%s/follow".formatted(followee));
    }
    assertThat(pages("", "GET /api/v1/accounts/2/followers?limit=1"))
        .containsExactly("1", "3", "4");
    assertThat(pages("", "GET /api/v1/accounts/2/following?limit=1"))
        .containsExactly("3", "1", "4");
    String followers = "GET /api/v1/accounts/2/followers?limit=1";
    String links = as("", followers).headers().firstValue("link").orElseThrow();
    assertThat(links).containsPattern("[?&]max_id=\\d+>; rel=\"next\"");
    assertThat(ids("", followers + "&min_id=4")).containsExactly("3");
    assertThat(ids("", followers + "&min_id=1")).isEmpty();
    assertThat(as("", followers + "&max_id=5").statusCode()).isEqualTo(422);
  }

  /** Else a tap on a name leads out of the app. */
  @Test
  void aPostSaysWhomItNames() throws Exception {
    String text = "@Bob and @nobody, see @bob. " + "@b".repeat(99);
    JsonObject status = json(alice, "POST /api/v1/statuses", "status", text).getAsJsonObject();
    String page = "http://127.0.0.1:%d/@bob".formatted(http.port());
    assertThat(fieldsOfEach(status.get("mentions"), "id", "username", "acct", "url"))
        .containsExactly("2 bob bob " + page);
    assertThat(fields(status, "content"))
        .startsWith(
            "<p><a href=\"%s\" class=\"u-url mention\" translate=\"no\">@Bob</a>".formatted(page));
    assertThat(status.getAsJsonObject("account").get("statuses_count").getAsInt()).isEqualTo(1);
  }

  /** Apps copy a name with the address of its server. */
  @ParameterizedTest
  @ValueSource(strings = {".@bob is right", "ask @bob@127.0.0.1:%d.", "@bob- or not?"})
  void aNameIsAMentionHoweverItIsWritten(String text) throws Exception {
    String written = text.formatted(http.port());
    JsonObject status = json(alice, "POST /api/v1/statuses", "status", written).getAsJsonObject();
    assertThat(fieldsOfEach(status.get("mentions"), "acct")).containsExactly("bob");
    assertThat(fields(status, "content"))
        .contains("/@bob\" class=\"u-url mention\" translate=\"no\">@bob");
  }

  @Test
  void ofTwoSimilarNamesTheWrittenOneIsMentioned() throws Exception {
    newUser("bob-");
    String text = "@bob- are you there? See @bob@elsewhere.example";
    JsonObject status = json(alice, "POST /api/v1/statuses", "status", text).getAsJsonObject();
    assertThat(fieldsOfEach(status.get("mentions"), "acct")).containsExactly("bob-");
  }

  /** Apps ask before they open a link. */
  @Test
  void anAddressOfThisClusterIsFound() throws Exception {
    String id = post(bob, "see https://elsewhere.example/@bob/1");
    String here = "http://127.0.0.1:%d/@bob".formatted(http.port());
    // As another host's page has it.
    for (String bobs : List.of(here, here + "/?a#b", "http://localhost:8055/@bob")) {
      assertThat(resolve(bobs)).isEqualTo("accounts 2 statuses");
    }
    assertThat(resolve(here + "/" + id)).isEqualTo("accounts statuses " + id);
    for (String nothing :
        List.of(
            "https://elsewhere.example/@bob/1",
            "https://elsewhere.example/@bob",
            here + "/999",
            here.replace("bob", "alice") + "/" + id,
            here.replace("bob", "nobody"),
            here + "/a/b",
            "https://")) {
      assertThat(resolve(nothing)).as(nothing).isEqualTo("accounts statuses");
    }
    // Another server's @bob is somebody else.
    for (String handle :
        List.of("Bob", "@bob@127.0.0.1", "BOB@127.0.0.1:" + http.port(), "@bob@LOCALHOST")) {
      assertThat(ids(search(handle, "").get("accounts").toString())).containsExactly("2");
      assertThat(as("", "GET /api/v1/accounts/lookup?acct=" + handle).statusCode()).isEqualTo(200);
    }
    for (String handle : List.of("@bob@elsewhere.example", "@bob@127.0.0", "bob@127.0.0.1:1")) {
      assertThat(search(handle, "").get("accounts")).isEqualTo(new JsonArray());
      assertThat(as("", "GET /api/v1/accounts/lookup?acct=" + handle).statusCode()).isEqualTo(404);
    }
    JsonObject found = search("https://elsewhere.example", "");
    assertThat(ids(found.get("statuses").toString())).containsExactly(id);
  }

  private JsonObject search(String what, String more) throws Exception {
    return json("", "GET /api/v2/search?%s%s".formatted(form("q", what), more)).getAsJsonObject();
  }

  private String resolve(String address) throws Exception {
    JsonObject found = search(address, "&resolve=true");
    return Stream.of(
            List.of("accounts"),
            ids(found.get("accounts").toString()),
            List.of("statuses"),
            ids(found.get("statuses").toString()))
        .flatMap(List::stream)
        .collect(Collectors.joining(" "));
  }

  @Test
  void appsFindOutWhatThisServerIs() throws Exception {
    String origin = "http://127.0.0.1:" + http.port();
    JsonObject found = json("", "GET /.well-known/nodeinfo").getAsJsonObject();
    String link = fieldsOfEach(found.get("links"), "rel", "href").get(0);
    assertThat(link).contains("/ns/schema/2.0 " + origin + "/");
    JsonElement info = json("", "GET " + link.substring(link.indexOf(origin) + origin.length()));
    assertThat(fields(info, "software.name", "software.version"))
        .isEqualTo("mastodon 4.2.0 (compatible; Parley)");
  }

  @ParameterizedTest
  @CsvSource({
    "/admin/reports/17, /community?show=decide",
    "/auth/edit, /settings?show=security",
    "/settings/delete, /settings?show=data",
    "/auth/password/new, /forgot-password",
    "/terms, /privacy",
    "/terms-of-service, /legal",
    "/privacy-policy, /privacy"
  })
  void mastodonsPagesRedirectToParleysPage(String path, String view) throws Exception {
    HttpResponse<String> answer = http.get(path);
    assertThat(answer.statusCode()).isEqualTo(303);
    assertThat(answer.headers().firstValue("location")).contains(view);
    assertThat(http.get(view).statusCode()).isEqualTo(200);
  }

  @Test
  void appsLearnWhatParleyLacks() throws Exception {
    for (String list : List.of("trends/links", "instance/activity", "accounts/2/identity_proofs")) {
      assertThat(json(alice, "GET /api/v1/" + list)).as(list).hasToString("[]");
    }
    assertThat(json("", "GET /api/v1/instance/translation_languages")).hasToString("{}");
    JsonElement policy = json(alice, "GET /api/v2/notifications/policy");
    assertThat(
            fields(
                policy,
                "for_not_following",
                "for_limited_accounts",
                "summary.pending_requests_count"))
        .isEqualTo("accept accept 0");
    assertThat(json(alice, "PATCH /api/v2/notifications/policy", "for_new_accounts", "accept"))
        .isEqualTo(policy);
  }

  @Test
  void theAndroidAppFindsNoReasonToOfferSwitches() throws Exception {
    JsonObject own = json(alice, "GET /api/v1/accounts/verify_credentials").getAsJsonObject();
    assertThat(own.getAsJsonObject("source").keySet()).contains("note").doesNotContain("indexable");
    assertThat(refusal(as(alice, "GET /api/v1/notifications/policy")))
        .isEqualTo("404 Record not found");
  }

  @Test
  void appsLearnTheLanguagesOfPosts() throws Exception {
    assertThat(fieldsOfEach(json("", "GET /api/v1/instance/languages"), "code", "name"))
        .contains("de German", "he Hebrew")
        .doesNotContain("iw Hebrew")
        .doesNotHaveDuplicates();
  }

  @Test
  void theDirectoryListsTheLastActiveOrTheNewestUsersFirst() throws Exception {
    newUser("carol");
    cluster.store().setTime(1_000_000);
    post(bob, "first");
    cluster.store().setTime(2_000_000);
    post(alice, "second");
    String directory = "GET /api/v1/directory";

    assertThat(ids("", directory)).containsExactly("1", "2", "3");
    assertThat(ids("", directory + "?order=new")).containsExactly("3", "2", "1");
    assertThat(ids("", directory + "?order=new&offset=1&limit=1")).containsExactly("2");
    json(alice, "POST /api/v1/accounts/2/mute");
    json(alice, "POST /api/v1/accounts/3/block");
    assertThat(ids(alice, directory)).containsExactly("1");
  }

  @Test
  void aFollowerIsRemovedAndNothingElseChanges() throws Exception {
    json(alice, "POST /api/v1/accounts/2/follow");
    json(bob, "POST /api/v1/accounts/1/follow");
    String remove = "POST /api/v1/accounts/2/remove_from_followers";
    long index = cluster.store().index();

    JsonElement relationship = json(alice, remove);

    assertThat(fields(relationship, "followed_by", "following", "blocking", "muting"))
        .isEqualTo("false true false false");
    assertThat(ids("", "GET /api/v1/accounts/1/followers")).isEmpty();
    assertThat(json(alice, remove)).as("repeated").isEqualTo(relationship);
    assertThat(cluster.store().index()).isEqualTo(index + 1);
    assertThat(fields(json(bob, "POST /api/v1/accounts/1/follow"), "following")).isEqualTo("true");
  }

  @Test
  void onlyTheFollowedUserRemovesAFollower() throws Exception {
    json(bob, "POST /api/v1/accounts/1/follow");
    String remove = "DELETE /v1/users/alice/followers/bob";

    assertThat(as(newUser("carol"), remove).statusCode()).isEqualTo(403);
    assertThat(as("alice.forged", remove).statusCode()).isEqualTo(401);
    assertThat(ids("", "GET /api/v1/accounts/1/followers")).containsExactly("2");
    assertThat(fields(json(alice, remove), "changed")).isEqualTo("true");
  }

  /** Web apps read these files before anybody signs in. */
  @Test
  void appsFindTheServerAndItsUsers() throws Exception {
    String here = "127.0.0.1:" + http.port();
    assertThat(http.get("/.well-known/host-meta").body())
        .contains("template=\"http://%s/.well-known/webfinger?resource={uri}\"".formatted(here));
    for (String bob :
        List.of("acct:bob@" + here, "acct:bob@127.0.0.1", "http://%s/@bob".formatted(here))) {
      HttpResponse<String> found = as("", "GET /.well-known/webfinger?" + form("resource", bob));
      assertThat(fields(found, "subject", "aliases"))
          .isEqualTo("acct:bob@%s [\"http://%s/@bob\"]".formatted(here, here));
    }
    for (String nobody : List.of("acct:bob@elsewhere.example", "acct:x@127.0.0.1", "bob", "")) {
      assertThat(as("", "GET /.well-known/webfinger?" + form("resource", nobody)).statusCode())
          .isEqualTo(404);
    }
    JsonElement oauth = json("", "GET /.well-known/oauth-authorization-server");
    assertThat(fields(oauth, "issuer", "token_endpoint", "code_challenge_methods_supported"))
        .isEqualTo("http://%s/ http://%s/oauth/token [\"S256\"]".formatted(here, here));
  }

  @Test
  void appsShowWhenAPersonHasWrittenLast() throws Exception {
    cluster.store().setTime(1_700_000_000_000L);
    String before = post(bob, "before");
    cluster.store().setTime(1_750_000_000_000L);
    String last = post(bob, "last");
    String[] accounts = {
      "accounts/2", "accounts/lookup?acct=bob", "accounts/verify_credentials", "statuses/" + before
    };
    for (String one : accounts) {
      JsonElement found = json(bob, "GET /api/v1/" + one);
      assertThat(found.toString()).as(one).contains("\"last_status_at\":\"2025-06-15\"");
    }
    String search = "GET /api/v1/accounts/search?q=";
    assertThat(fieldsOfEach(json("", search + "bob"), "last_status_at"))
        .containsExactly("2025-06-15");
    json(bob, "DELETE /api/v1/statuses/" + last);
    assertThat(fieldsOfEach(json("", search + "bob"), "last_status_at"))
        .containsExactly("2023-11-14");
    assertThat(fieldsOfEach(json("", search + "alice"), "last_status_at")).containsExactly("null");
    assertThat(fields(json(bob, "GET /api/v1/accounts/verify_credentials"), "role.id", "role.name"))
        .isEqualTo("-99 ");
  }

  /** Programs wait as long as they are told, and end where they are told nothing. */
  @Test
  void whoHasToWaitIsToldHowLong() throws Exception {
    String[] guess = {"grant_type", "password", "username", "alice", "password", "wrong"};
    HttpResponse<String> answer = as("", "POST /oauth/token", guess);
    while (answer.statusCode() == 400) {
      answer = as("", "POST /oauth/token", guess);
    }
    assertThat(answer.statusCode()).isEqualTo(429);
    HttpHeaders headers = answer.headers();
    long pauseS = headers.firstValueAsLong("retry-after").orElseThrow();
    assertThat(pauseS).isBetween(2L, 20L);
    assertThat(answer.body()).contains("try again in %d s".formatted(pauseS));
    assertThat(headers.firstValue("x-ratelimit-limit")).contains("1");
    assertThat(headers.firstValue("x-ratelimit-remaining")).contains("0");
    Instant now =
        DateTimeFormatter.RFC_1123_DATE_TIME.parse(
            headers.firstValue("date").orElseThrow(), Instant::from);
    Instant reset = Instant.parse(headers.firstValue("x-ratelimit-reset").orElseThrow());
    assertThat(Duration.between(now, reset))
        .isBetween(Duration.ofSeconds(pauseS), Duration.ofSeconds(pauseS + 1));
  }

  @Test
  void usersFindAndFollowEachOther() throws Exception {
    post(bob, "only one");
    // toot shows the account that it finds as the user's profile.
    assertThat(
            fieldsOfEach(json(alice, "GET /api/v1/accounts/search?q=@bob"), "id", "statuses_count"))
        .containsExactly("2 1");
    JsonObject found = json(alice, "GET /api/v2/search?type=accounts&q=bo").getAsJsonObject();
    assertThat(fieldsOfEach(found.get("accounts"), "id")).containsExactly("2");
    assertThat(found.keySet()).containsExactly("accounts", "statuses", "hashtags");
    assertThat(fields(json(alice, "POST /api/v1/accounts/2/follow"), "following"))
        .isEqualTo("true");
    assertThat(
            fieldsOfEach(
                json(bob, "GET /api/v1/accounts/relationships?id[]=1&id[]=2"), "followed_by"))
        .containsExactly("true", "false");
    assertThat(ids("", "GET /api/v1/accounts/1/following")).containsExactly("2");
    assertThat(ids("", "GET /api/v1/accounts/2/followers")).containsExactly("1");
    assertThat(fields(json(alice, "POST /api/v1/accounts/2/unfollow"), "following"))
        .isEqualTo("false");
  }

  @Test
  void aPostThatIsSentTwiceIsPostedOnce() throws Exception {
    String[] headers = {"authorization", "Bearer " + alice, "idempotency-key", "key"};
    JsonObject first = http.json("POST /api/v1/statuses?status=once", "", headers);
    assertThat(http.json("POST /api/v1/statuses?status=once", "", headers)).isEqualTo(first);
    JsonObject self = json(alice, "GET /api/v1/accounts/verify_credentials").getAsJsonObject();
    assertThat(self.get("statuses_count").getAsInt()).isEqualTo(1);
    // Mastodon takes keys of any length.
    headers[3] = "k".repeat(200);
    first = http.json("POST /api/v1/statuses?status=twice", "", headers);
    assertThat(http.json("POST /api/v1/statuses?status=twice", "", headers)).isEqualTo(first);
    assertThat(fields(first, "text")).isEqualTo("twice");
    assertThat(self.getAsJsonObject("source").get("note").getAsString()).isEqualTo("I am\nalice");
  }

  @Test
  void howFarSomebodyHasReadIsTheSameEverywhere() throws Exception {
    json(alice, "POST /api/v1/accounts/2/follow");
    String read = post(bob, "read");
    assertThat(json(alice, "GET /api/v1/markers?timeline[]=home")).isEqualTo(new JsonObject());
    json(alice, "POST /api/v1/markers", "home[last_read_id]", read);
    JsonObject home = http.json("GET /v1/users/alice/home", "", "authorization", "Bearer " + alice);
    assertThat(fields(home, "readIndex")).isEqualTo(read);
    assertThat(fields(json(alice, "GET /api/v1/markers"), "home.last_read_id")).isEqualTo(read);
  }

  @Test
  void postsArriveAndGoWhileOneLooks() throws Exception {
    json(alice, "POST /api/v1/accounts/2/follow");
    try (BufferedReader events = listen(alice, "user")) {
      String id = post(bob, "live");
      assertThat(next(events, "update")).startsWith("{\"id\":\"%s\"".formatted(id));
      json(bob, "DELETE /api/v1/statuses/" + id);
      assertThat(next(events, "delete")).isEqualTo(id);
    }
    for (String stream : List.of("", "public", "hashtag/local")) {
      listen(alice, stream + "?tag=tea").close();
    }
  }

  /** Browsers and phones listen in this way. */
  @Test
  void aWebSocketTellsTheSame() throws Exception {
    json(alice, "POST /api/v1/accounts/2/follow");
    TestWebSocket socket =
        new TestWebSocket(http, "/api/v1/streaming?stream=user&access_token=" + alice);
    String id = post(bob, "live");
    JsonObject update = JsonParser.parseString(socket.next()).getAsJsonObject();
    assertThat(fields(update, "event")).isEqualTo("update");
    assertThat(fields(update, "payload")).startsWith("{\"id\":\"%s\"".formatted(id));
    json(bob, "DELETE /api/v1/statuses/" + id);
    assertThat(socket.next())
        .isEqualTo("{\"stream\":[\"user\"],\"event\":\"delete\",\"payload\":\"%s\"}".formatted(id));
    socket.sendClose();
    runUntil(socket::isInputClosed);
  }

  /** Browsers let scripts send a token in no other header. */
  @Test
  void aWebSocketTakesTheTokenAsItsProtocolAndSaysWhatItDoesNotHave() throws Exception {
    TestWebSocket socket = new TestWebSocket(http, "/api/v1/streaming", alice, "other");
    assertThat(socket.subprotocol()).isEqualTo(alice);
    String subscribe = "{\"type\":\"subscribe\",\"stream\":\"%s\"}";
    socket.send(
        subscribe.formatted("poll").substring(0, 9), subscribe.formatted("poll").substring(9));
    assertThat(socket.next()).contains("\"error\":\"there is no live stream 'poll'");
    socket.send(subscribe.formatted("hashtag"));
    assertThat(socket.next()).contains("\"error\":\"name the hashtag");
    for (String nonsense : List.of("x", "[]", "{\"type\":{}}", "{\"type\":null}")) {
      socket.send(nonsense);
      assertThat(socket.next()).as(nonsense).contains("\"error\":\"a message is");
    }
    socket.send(subscribe.formatted("public"));
    String id = postLive(socket, "to everybody", "\"public\"");
    json(alice, "DELETE /api/v1/statuses/" + id);
    assertThat(socket.next()).isEqualTo(deletion("\"public\"", id));
    socket.send("{\"type\":\"unsubscribe\",\"stream\":\"public\"}");
    String tagged = "{\"type\":\"subscribe\",\"stream\":\"hashtag\",\"tag\":\"Tea\"}";
    socket.send(tagged);
    post(alice, "nobody has asked for this");
    id = postLive(socket, "#tea", "\"hashtag\",\"Tea\"");
    json(alice, "DELETE /api/v1/statuses/" + id);
    assertThat(socket.next()).isEqualTo(deletion("\"hashtag\",\"Tea\"", id));
    socket.close();
  }

  private static String deletion(String stream, String id) {
    return "{\"stream\":[%s],\"event\":\"delete\",\"payload\":\"%s\"}".formatted(stream, id);
  }

  private String postLive(TestWebSocket socket, String text, String stream) throws Exception {
    String id = post(alice, text);
    assertThat(postedId(socket.next(), stream)).isEqualTo(id);
    return id;
  }

  private static String postedId(String message, String stream) {
    assertThat(message).startsWith("{\"stream\":[%s],\"event\":\"update\"".formatted(stream));
    JsonObject update = JsonParser.parseString(message).getAsJsonObject();
    return fields(JsonParser.parseString(update.get("payload").getAsString()), "id");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          POST /api/v1/statuses?status=x&visibility=private    | 422 | lock your account first
          POST /api/v1/statuses?status=x&visibility=direct     | 422 | Begin with the names
          POST /api/v1/statuses?status=x&poll[options][]=a     | 422 | A poll needs 2 to 10 options, not 1.
          POST /api/v1/statuses?status=x&scheduled_at=2030     | 422 | The time in scheduled_at must look like
          POST /api/v1/statuses                                | 422 | The post is empty
          POST /api/v1/statuses?status=                        | 422 | The post is empty
          POST /api/v1/statuses?status=%20%0A%C2%A0            | 422 | The post is empty
          POST /api/v1/statuses?status=a%00b                   | 422 | The field status has the character U+0000
          POST /api/v1/statuses?status=a&spoiler_text=%00      | 422 | The field spoiler_text has the character U+0000
          PATCH /api/v1/accounts/update_credentials?note=%00   | 422 | The field note has the character U+0000
          POST /api/v1/statuses?status=a&in_reply_to_id=999    | 404 | 999
          POST /api/v1/statuses/999/favourite                  | 404 | 999
          POST /api/v1/statuses/1/reblog?visibility=private    | 422 | A boost can't be private
          POST /api/v1/statuses/1/cheer                        | 404 | no POST /api/v1/statuses/1/cheer
          POST /api/v1/tags/tea/feature                        | 422 | Profiles can't feature hashtags here.
          POST /api/v1/lists?title=                            | 422 | The title is empty.
          POST /api/v1/accounts/1/block                        | 422 | This is your own account.
          POST /api/v1/accounts/2/mute?duration=soon           | 422 | Duration must be a number, not soon
          PUT /api/v1/statuses/1?status=new                    | 404 | no post at index 1
          GET /api/v1/notifications?account_id=2               | 422 | for one account_id
          POST /api/v1/accounts/1/follow                       | 422 | This is your own account.
          PATCH /api/v1/accounts/update_credentials?discoverable=False | 422 | Everyone can find every account here.
          PATCH /api/v1/accounts/update_credentials?source[privacy]=direct | 422 | Choose public, unlisted or
          PATCH /api/v1/accounts/update_credentials?fields_attributes[7][value]=x | 422 | A profile field has no name
          PATCH /api/v1/accounts/update_credentials?avatar=data:image/png | 422 | Send the avatar as a file
          GET /api/v1/timelines/home?limit=all                 | 422 | Limit must be a number, not all
          GET /api/v1/statuses/999                             | 404 | 999
          GET /api/v1/statuses/last                            | 404 | nothing has the id last
          GET /api/v1/accounts/999                             | 404 | no user has the id 999
          GET /api/v1/accounts/999/followers                   | 404 | no user has the id 999
          GET /api/v1/accounts/lookup?acct=nobody              | 404 | nobody
          GET /api/v1/nothing                                  | 404 | no GET /api/v1/nothing
          DELETE /api/v1/lists                                 | 404 | no DELETE /api/v1/lists
          PATCH /api/v2/notifications/policy?for_bots=drop     | 422 | Notifications can't be filtered here.
          POST /api/v1/reports/                                | 422 | Name the reported account in account_id.
          """)
  void whatCannotBeIsRefusedWithAReason(String what, int status, String reason) throws Exception {
    HttpResponse<String> answer = as(alice, what.replace("[", "%5B").replace("]", "%5D"));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    assertThat(fields(answer, status == 404 ? "error_description" : "error")).contains(reason);
    assertThat(json("", "GET /api/v1/timelines/public")).isEqualTo(new JsonArray());
  }

  /** Apps keep ids of posts and people that are gone, and of other servers. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "0",
        "-1",
        "1.5",
        "last",
        "999",
        "2147483648",
        "999999999999",
        "999999999999999999",
        "99999999999999999999"
      })
  void whatDoesNotExistIsNotFound(String id) throws Exception {
    for (String what :
        List.of(
            "GET /api/v1/accounts/",
            "GET /api/v1/accounts/ID/statuses",
            "GET /api/v1/accounts/ID/following",
            "GET /api/v1/accounts/ID/followers",
            "GET /api/v1/accounts/ID/lists",
            "POST /api/v1/accounts/ID/follow",
            "GET /api/v1/accounts/ID/identity_proofs",
            "POST /api/v1/accounts/ID/remove_from_followers",
            "POST /api/v1/accounts/ID/mute",
            "POST /api/v1/accounts/ID/unblock",
            "GET /api/v1/statuses/",
            "GET /api/v1/statuses/ID/context",
            "GET /api/v1/statuses/ID/favourited_by",
            "GET /api/v1/statuses/ID/reblogged_by",
            "POST /api/v1/statuses/ID/favourite",
            "POST /api/v1/statuses/ID/unreblog",
            "POST /api/v1/statuses/ID/pin",
            "POST /api/v1/statuses/ID/unpin",
            "DELETE /api/v1/statuses/",
            "GET /api/v1/media/",
            "PUT /api/v1/media/",
            "GET /api/v1/notifications/",
            "POST /api/v1/notifications/ID/dismiss",
            "GET /api/v1/lists/",
            "GET /api/v1/polls/",
            "POST /api/v1/polls/ID/votes?choices=0",
            "DELETE /api/v2/filters/")) {
      String named = what.contains("ID") ? what.replace("ID", id) : what + id;
      HttpResponse<String> answer = as(alice, named);
      assertThat(refusal(answer)).as(named).isEqualTo("404 Record not found");
    }
    for (String list : List.of("accounts/relationships", "statuses")) {
      assertThat(ids(alice, "GET /api/v1/%s?id%%5B%%5D=%s".formatted(list, id))).isEmpty();
    }
  }

  /** Apps send all settings, though their user has changed only one. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"display_name\": null, \"locked\": false, \"bot\": \"0\", \"discoverable\": true,"
            + " \"indexable\": null}",
        "{\"source\": {\"privacy\": \"public\", \"sensitive\": \"\", \"language\": null},"
            + " \"header\": \"\", \"avatar\": null}",
        "{\"fields_attributes\": [{\"name\": \"\", \"value\": null}, {}], \"attribution_domains\":"
            + " []}",
        "{\"fields_attributes\": {\"0\": {\"name\": \" \"}}, \"hide_collections\": \"off\"}"
      })
  void whatHoldsAnywayMayBeAskedFor(String settings) throws Exception {
    json(alice, "PATCH /api/v1/accounts/update_credentials", "display_name", "Al");
    JsonObject changed =
        http.json(
            "PATCH /api/v1/accounts/update_credentials",
            settings,
            "authorization",
            "Bearer " + alice,
            "content-type",
            "application/json");
    assertThat(fields(changed, "display_name", "source.note")).isEqualTo("Al I am\nalice");
    assertThat(fields(json(alice, "POST /api/v1/accounts/2/follow?notify=&reblogs=1"), "following"))
        .isEqualTo("true");
    assertThat(fields(json(alice, "POST /api/v1/accounts/2/unblock"), "following", "blocking"))
        .isEqualTo("true false");
  }

  /**
   * Each field in an object repeats the name of the object. So a long one would fill the memory.
   */
  @Test
  void aFieldInJsonHasAShortName() throws Exception {
    String body = "{\"source\": {\"%s\": \"x\"}}".formatted("x".repeat(100));
    JsonObject refusal = http.json("POST /api/v1/apps", body, "content-type", "application/json");
    assertThat(fields(refusal, "error")).contains("too long a name");
  }

  @Test
  void anEmptyTextErasesTheOldOne() throws Exception {
    JsonElement changed = json(alice, "PATCH /api/v1/accounts/update_credentials", "note", "");
    assertThat(fields(changed, "source.note")).isEmpty();
  }

  @Test
  void nobodyActsForOthers() throws Exception {
    String post = post(bob, "mine");
    assertThat(as(alice, "DELETE /api/v1/statuses/" + post).statusCode()).isEqualTo(404);
    for (String token : List.of("", "alice.x", "nobody.x", "x")) {
      for (String what :
          List.of(
              "GET /api/v1/accounts/verify_credentials",
              "GET /api/v1/timelines/home",
              "GET /api/v1/streaming/user",
              "POST /api/v1/statuses?status=x",
              "POST /api/v1/accounts/2/follow")) {
        assertThat(as(token, what).statusCode()).as(token + " " + what).isEqualTo(401);
      }
    }
    assertThat(json("", "GET /api/v1/timelines/public").getAsJsonArray()).hasSize(1);
  }

  @Test
  void appsKnowTheClustersLimits() throws Exception {
    try (FakeCluster other = FakeCluster.with("textBytesMax", 500)) {
      Browser app = other.browser(1);
      assertThat(app.get("/api/v2/instance").body()).contains("\"max_characters\":125,");
      app.send("POST /v1/users", "{\"name\":\"alice\"}");
      for (int length : List.of(500, 501)) {
        HttpResponse<String> answer =
            app.send(
                "POST /api/v1/statuses?status=" + "x".repeat(length),
                "",
                "authorization",
                "Bearer alice.x");
        assertThat(answer.statusCode()).isEqualTo(length == 500 ? 200 : 422);
      }
    }
    try (FakeCluster other = FakeCluster.with("nameBytesMax", 100)) {
      Browser app = other.browser(1);
      String name = "n".repeat(100);
      app.send("POST /v1/users", "{\"name\":\"%s\"}".formatted(name));
      assertThat(app.get("/api/v1/accounts/search?q=" + name).body()).contains(name);
      assertThat(app.get("/api/v1/accounts/search?q=n" + name).body()).isEqualTo("[]");
    }
  }

  /** Else apps find no avatars, and no live posts. */
  @Test
  void addressesHaveTheSchemeByWhichTheAppHasCome() throws Exception {
    String proxied = "http-over-tls.example";
    String[] headers = {"x-forwarded-proto", "https", "x-forwarded-host", proxied};
    assertThat(http.get("/api/v1/instance", headers).body())
        .contains("\"streaming_api\":\"wss://" + proxied)
        .doesNotContain("http://", "ws://");
    assertThat(http.get("/api/v2/instance", headers).body())
        .contains("https://" + proxied + "/avatar.png", "wss://" + proxied)
        .doesNotContain("http://", "ws://");
    post(alice, "a");
    post(alice, "b");
    HttpResponse<String> page = http.get("/api/v1/timelines/public?limit=1", headers);
    assertThat(page.body()).contains("https://" + proxied).doesNotContain("http://");
    assertThat(page.headers().firstValue("link").orElseThrow())
        .startsWith("<https://" + proxied)
        .doesNotContain("http://");
  }

  /** Anyone can post as a user without a password, so signing in would protect nothing. */
  @Test
  void anAppCannotActInANameWithoutAPassword() throws Exception {
    http.send("POST /v1/users", "{\"name\":\"carol\"}");
    HttpResponse<String> answer =
        as("", "POST /oauth/token", "grant_type", "password", "username", "carol", "password", "x");
    assertThat(answer.statusCode()).isEqualTo(400);
    assertThat(answer.body()).contains("invalid_grant", "parley account carol");
    assertThat(as("carol.x", "GET /api/v1/accounts/verify_credentials").statusCode())
        .isEqualTo(401);
  }

  @Test
  void aTokenForAPasswordIsGoodUntilItIsRevoked() throws Exception {
    JsonElement given =
        json(
            "",
            "POST /oauth/token",
            "grant_type",
            "password",
            "username",
            "alice",
            "password",
            PASSWORD,
            "scope",
            "a b");
    assertThat(fields(given, "scope", "token_type")).isEqualTo("read write follow push Bearer");
    String token = fields(given, "access_token");
    json(token, "GET /api/v1/accounts/verify_credentials");
    json(token, "POST /oauth/revoke", "token", token);
    assertThat(as(token, "GET /api/v1/accounts/verify_credentials").statusCode()).isEqualTo(401);
    json(alice, "GET /api/v1/accounts/verify_credentials");
  }
}
