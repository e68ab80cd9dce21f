package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.log.Command;
import parley.log.Standing;
import parley.testing.Sampled;

/**
 * Alice manages the closed group class5b and the open group chess. Bob is in class5b, and Carol in
 * neither.
 */
@Tag("exhaustive")
class GroupsInAppsTest extends MastodonTest {
  private static final String POST = "POST /api/v1/statuses";
  private static final String HOME = "GET /api/v1/timelines/home";

  private final String carol = newUser("carol");
  private String closed;
  private String open;

  @BeforeEach
  void createGroups() throws Exception {
    closed =
        fields(
            v1(alice, "POST /v1/groups", "{'user':'alice','group':'class5b','closed':true}"), "id");
    open = fields(v1(alice, "POST /v1/groups", "{'user':'alice','group':'chess'}"), "id");
    v1(alice, "PUT /v1/groups/class5b/members/bob", "{'user':'alice'}");
  }

  private HttpResponse<String> v1(String token, String what, String body) throws Exception {
    HttpResponse<String> answer =
        http.send(
            what,
            body.replace('\'', '"'),
            "authorization",
            "Bearer " + token,
            "parley-features",
            "groups");
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return answer;
  }

  private static List<String> each(JsonElement entity, String list, String... paths) {
    return fieldsOfEach(entity.getAsJsonObject().get(list), paths);
  }

  private static String nextId(BufferedReader events, String event) throws Exception {
    return fields(JsonParser.parseString(next(events, event)), "id");
  }

  private void assertRefused(String expected, String token, String what, String... form)
      throws Exception {
    long before = cluster.store().index();
    assertThat(refusal(as(token, what, form))).startsWith(expected);
    assertThat(cluster.store().index()).as("the end of the log").isEqualTo(before);
  }

  @Test
  @Sampled
  void groupIsAnAccountThatEverybodyFinds() throws Exception {
    post(alice, "@class5b Hi");
    newUser("classy");
    JsonElement account = json(carol, "GET /api/v1/accounts/" + closed);

    assertThat(fields(account, "acct", "group", "locked", "statuses_count", "followers_count"))
        .isEqualTo("class5b true true 0 2");
    assertThat(json("", "GET /api/v1/accounts/lookup?acct=Class5B")).isEqualTo(account);
    assertThat(fields(json(carol, "GET /api/v1/accounts/" + open), "locked")).isEqualTo("false");
    for (String query : List.of("@class5b", fields(account, "url"))) {
      assertThat(
              each(
                  json(carol, "GET /api/v2/search?" + form("q", query, "resolve", "true")),
                  "accounts",
                  "acct",
                  "group"))
          .containsExactly("class5b true");
    }
    String search = "GET /api/v1/accounts/search?q=class";
    assertThat(fieldsOfEach(json(bob, search), "acct")).containsExactly("class5b", "classy");
    assertThat(fieldsOfEach(json(carol, search), "acct")).containsExactly("classy", "class5b");
    assertThat(ids(bob, "GET /api/v1/accounts/%s/following".formatted(closed))).isEmpty();
    assertThat(http.send("GET /avatars/class5b", "").statusCode()).isEqualTo(200);
    assertRefused(
        "422 @class5b is a group", bob, "POST /api/v1/accounts/%s/block".formatted(closed));
  }

  @Test
  void followingJoinsOrAsksAndUnfollowingUndoesIt() throws Exception {
    String both =
        "GET /api/v1/accounts/relationships?id[]=%s&id[]=1&id[]=%s".formatted(open, closed);
    String history = post(alice, "@chess e4");
    post(alice, "@class5b Hi");

    assertThat(change(open, "follow")).isEqualTo("true false");
    assertThat(change(closed, "follow")).isEqualTo("false true");
    assertThat(fieldsOfEach(json(carol, both), "following", "requested"))
        .containsExactly("true false", "false false", "false true");
    assertThat(ids(carol, HOME)).containsExactly(history);
    assertThat(ids(carol, "GET /api/v1/lists")).containsExactly("group:" + open);
    assertThat(ids(alice, "GET /api/v1/notifications")).isEmpty();

    assertThat(List.of(change(open, "unfollow"), change(closed, "unfollow")))
        .containsOnly("false false");
    assertThat(fieldsOfEach(json(carol, both), "following", "requested"))
        .containsOnly("false false");
    assertThat(ids(carol, HOME)).isEmpty();
    assertThat(as(alice, "POST /api/v1/accounts/%s/unfollow".formatted(closed)).statusCode())
        .as("the last manager")
        .isEqualTo(422);
  }

  private String change(String group, String action) throws Exception {
    return fields(
        json(carol, "POST /api/v1/accounts/%s/%s".formatted(group, action)),
        "following",
        "requested");
  }

  @Test
  void notifyBringsEachPostAndOnlyMembersAreMentioned() throws Exception {
    assertThat(
            fields(
                json(bob, "POST /api/v1/accounts/%s/follow".formatted(closed), "notify", "true"),
                "notifying"))
        .isEqualTo("true");
    String plain = post(alice, "@class5b Hi");
    String mention = post(bob, "@class5b Ask @alice or @carol");

    String list = "GET /api/v1/notifications";
    assertThat(fieldsOfEach(json(bob, list), "type", "status.id"))
        .containsExactly("status " + plain);
    assertThat(fieldsOfEach(json(alice, list), "type", "status.id", "status.visibility"))
        .containsExactly("mention " + mention + " private");
    assertThat(ids(carol, list)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "@class5b Hi|public|Hi",
        "@Class5B: Hi|unlisted|Hi",
        "\" \u200F@class5b. Hi\"|private|Hi",
        "\uFF20class5b Hi|direct|Hi",
        "@class5b's trip|\"\"|@class5b's trip",
        "@class5b Mail a@b.org|direct|Mail a@b.org"
      })
  void firstNameChoosesTheGroupAndSurvivesARedraft(String written, String visibility, String stored)
      throws Exception {
    JsonElement status = json(bob, POST, "status", written, "visibility", visibility);
    String id = fields(status, "id");

    assertThat(fields(status, "visibility", "text")).isEqualTo("private @class5b " + stored);
    assertThat(each(status, "mentions", "id", "acct")).containsExactly(closed + " class5b");
    assertThat(fields(status, "content")).matches("<p><a [^>]+mention[^>]+>@class5b</a> .*");
    assertThat(json(alice, HOME).getAsJsonArray()).containsExactly(status);

    String again = post(bob, fields(json(bob, "DELETE /api/v1/statuses/" + id), "text"));
    assertThat(fields(v1(alice, "GET /v1/posts/" + again, ""), "group", "text"))
        .isEqualTo("class5b " + stored);
  }

  @Test
  void onlyMembersFindPostsAndNoPublicListHasThem() throws Exception {
    String tagged = post(alice, "@class5b The #zoo trip");
    String other = post(bob, "@class5b Boots");
    String account = "GET /api/v1/accounts/" + closed;
    String search = "GET /api/v2/search?q=trip";

    assertThat(pages(bob, account + "/statuses?limit=1")).containsExactly(other, tagged);
    assertThat(ids(bob, account + "/statuses?tagged=zoo")).containsExactly(tagged);
    assertThat(pages(bob, account + "/followers?limit=1")).containsExactly("1", "2");
    for (String query : List.of(search, search + "&account_id=" + closed)) {
      assertThat(each(json(bob, query), "statuses", "id")).as(query).containsExactly(tagged);
      assertThat(each(json(carol, query), "statuses", "id")).as(query).isEmpty();
    }
    for (String list : List.of("/statuses", "/statuses?tagged=zoo", "/followers")) {
      assertThat(ids(carol, account + list)).isEmpty();
      assertThat(ids("", account + list)).isEmpty();
    }
    for (String list :
        List.of("timelines/public", "accounts/1/statuses", "accounts/1/statuses?tagged=zoo")) {

      assertThat(ids(bob, "GET /api/v1/" + list)).as(list).isEmpty();
    }
  }

  @Test
  void nonMemberCannotTellAPostFromAnEmptyIndex() throws Exception {
    String empty = Long.toString(cluster.store().index());
    String id = post(alice, "@class5b Hi");
    json(bob, HOME); // Fills the caches.

    for (String route :
        List.of(
            "GET /#",
            "GET /#/context",
            "GET /#/source",
            "GET /#/history",
            "GET /#/favourited_by",
            "GET /#/reblogged_by",
            "POST /#/favourite",
            "POST /#/unfavourite",
            "POST /#/reblog",
            "POST /#/bookmark",
            "POST /#/mute",
            "PUT /#?status=x",
            "DELETE /#",
            "POST ?status=x&in_reply_to_id=#")) {
      String what = route.replace(" ", " /api/v1/statuses");
      HttpResponse<String> answer = as(carol, what.replace("#", id));
      assertThat(answer.statusCode()).as(route).isEqualTo(404);
      assertThat(answer.body().replace(id, empty))
          .as(route)
          .isEqualTo(as(carol, what.replace("#", empty)).body());
    }
    assertRefused("422", bob, POST + "/" + id + "/reblog");
  }

  @Test
  void groupIsAReadOnlyListAfterTheOwnOnes() throws Exception {
    String id = post(alice, "@class5b Hi");
    String own = fields(json(bob, "POST /api/v1/lists", "title", "Zoo"), "id");
    String list = " /api/v1/lists/group:" + closed;

    assertThat(fieldsOfEach(json(bob, "GET /api/v1/lists"), "id", "title"))
        .containsExactly(own + " Zoo", "group:" + closed + " class5b");
    assertThat(fields(json(bob, "GET" + list), "title")).isEqualTo("class5b");
    assertThat(ids(bob, "GET" + list + "/accounts?limit=0")).containsExactly("1", "2");
    assertThat(ids(bob, "GET /api/v1/timelines/list/group%3A" + closed)).containsExactly(id);
    for (String change :
        List.of(
            "PUT" + list,
            "DELETE" + list,
            "POST" + list + "/accounts",
            "DELETE" + list + "/accounts")) {
      assertRefused("422", alice, change, "title", "x", "account_ids[]", "2");
      assertRefused("404", carol, change, "title", "x", "account_ids[]", "2");
    }
    for (String read : List.of("lists/", "timelines/list/", "streaming/list?list=")) {
      assertRefused("404", carol, "GET /api/v1/" + read + "group:" + closed);
      assertRefused("404", bob, "GET /api/v1/" + read + "group:x");
    }
  }

  @Test
  void repliesAndEditsStayInTheGroup() throws Exception {
    String id = post(alice, "@class5b Who comes?");
    for (String text : List.of("@alice Me", "@alice @class5b Me", "@class5b @alice Me")) {
      JsonElement reply =
          json(bob, POST, "status", text, "in_reply_to_id", id, "visibility", "public");
      assertThat(fields(reply, "visibility", "text")).isEqualTo("private @class5b @alice Me");
      assertThat(each(reply, "mentions", "acct")).containsExactly("class5b", "alice");
    }
    for (String text : List.of("Who is coming?", "@class5b Who is coming?")) {
      json(alice, "PUT /api/v1/statuses/" + id, "status", text, "visibility", "private");
      assertThat(fields(json(bob, "GET /api/v1/statuses/" + id + "/source"), "text"))
          .isEqualTo("@class5b Who is coming?");
    }
    assertThat(
            each(json(bob, "GET /api/v1/statuses/" + id + "/context"), "descendants", "visibility"))
        .containsExactly("private", "private", "private");
    assertThat(ids(carol, "GET /api/v1/timelines/public")).isEmpty();
  }

  @Test
  void directReplyIsAMessageThatDoesNotRevealThePost() throws Exception {
    String id = post(alice, "@class5b Who comes?");
    JsonElement message =
        json(
            bob,
            POST,
            "status",
            "@alice @class5b @carol I am ill",
            "in_reply_to_id",
            id,
            "visibility",
            "direct");

    assertThat(fields(message, "visibility", "text")).isEqualTo("direct @alice @carol I am ill");
    assertThat(message.getAsJsonObject().get("in_reply_to_id").isJsonNull()).isTrue();
    assertThat(ids(alice, HOME)).containsExactly(id);
    for (String text :
        List.of("@class5b I am ill", "@class5b about @carol", "@alice @class5b, @carol is ill")) {
      assertRefused("422", bob, POST, "status", text, "in_reply_to_id", id, "visibility", "direct");
    }
  }

  @Test
  void mistakesPostNothing() throws Exception {
    String outside = post(alice, "Public");
    String inside = post(alice, "@class5b Private");
    String misplaced = "422 This would not go to the group";
    String manyNames =
        IntStream.range(0, 50).mapToObj(i -> " @n" + i).collect(Collectors.joining());

    for (String text : List.of("@clas5b Hi", "\n@cläss5b Hi", "@class5b@elsewhere.example Hi")) {
      assertRefused("422 There is no @cl", alice, POST, "status", text);
    }
    for (String text :
        List.of(
            "Hi @class5b",
            ".@CLASS5B Hi",
            "@bob @class5b Hi",
            "@chess @class5b Hi",
            "Hi" + manyNames + " @class5b")) {
      assertRefused(misplaced, alice, POST, "status", text);
      assertRefused(misplaced, alice, POST, "status", text, "visibility", "direct");
    }
    for (String text : List.of("@class5b @bob Hi", "@class5b Hi, @bbo", "@class5b/@bob Hi")) {
      assertRefused(
          "422 All of @class5b would read", alice, POST, "status", text, "visibility", "direct");
    }
    for (String post : List.of(outside, inside)) {
      assertRefused(misplaced, alice, POST, "status", "@chess Hi", "in_reply_to_id", post);
      assertRefused(misplaced, alice, "PUT /api/v1/statuses/" + post, "status", "@chess Hi");
    }
    assertRefused(misplaced, alice, POST, "status", "Hi", "spoiler_text", "@class5b");
    assertRefused("422 The post is empty", alice, POST, "status", "@class5b");
    assertRefused("422", alice, POST, "status", "class5b Hi", "visibility", "private");
    assertRefused(
        "422 This post is private",
        alice,
        "PUT /api/v1/statuses/" + inside,
        "status",
        "Hi",
        "visibility",
        "public");
    assertRefused(
        "422 Nothing was sent", alice, POST, "status", "@class5b Hi", "allowed_mentions[]", "2");
    json(alice, POST, "status", "@class5b Hi", "allowed_mentions[]", closed);
  }

  @Test
  void defaultVisibilityDoesNotHideAGroupPost() throws Exception {
    json(alice, "PATCH /api/v1/accounts/update_credentials", "source[privacy]", "unlisted");
    post(alice, "@class5b The trip");

    assertThat(each(json(bob, "GET /api/v2/search?q=trip"), "statuses", "visibility"))
        .containsExactly("private");
  }

  @Test
  void userWhoHasOnlyAskedToJoinPublishesNoTypingError() throws Exception {
    change(closed, "follow");
    assertRefused("422 There is no @clas5b", carol, POST, "status", "@clas5b Hi");
  }

  @Test
  void userWithoutGroupsPostsAsBefore() throws Exception {
    for (String text : List.of("@nobody Hi", "Good luck, class5b")) {
      assertThat(fields(json(carol, POST, "status", text), "visibility", "text"))
          .isEqualTo("public " + text);
    }
  }

  @Test
  void postingNeedsTheRightAndManagersDeleteAnyPost() throws Exception {
    String id = post(bob, "@class5b Hi");
    v1(alice, "PATCH /v1/groups/class5b", "{'user':'alice','managersOnly':true}");

    assertThat(as(carol, POST, "status", "@chess Hi").statusCode()).isEqualTo(403);
    assertThat(as(bob, POST, "status", "@class5b Hi").statusCode()).isEqualTo(403);
    json(alice, "DELETE /api/v1/statuses/" + id);
    assertThat(ids(alice, HOME)).isEmpty();
    assertThat(ids(alice, "GET /api/v1/timelines/public")).isEmpty();
  }

  @Test
  void announcementNamesItsGroup() throws Exception {
    v1(
        alice,
        "POST /v1/groups/class5b/posts",
        "{'post':{'author':'alice','text':'No school','announce':true,'requestId':'1'}}");

    assertThat(fieldsOfEach(json(bob, "GET /api/v1/announcements"), "content"))
        .containsExactly("<p>@class5b No school</p>");
    assertThat(ids(carol, "GET /api/v1/announcements")).isEmpty();
  }

  @Test
  void streamsBringPostsOnlyToMembersAndOnlyInTheirPlaces() throws Exception {
    cluster.store().follow("carol", "alice");
    cluster.store().follow("bob", "alice");
    try (BufferedReader home = listen(bob, "user");
        BufferedReader list = listen(bob, "list?list=group:" + closed);
        BufferedReader all = listen(bob, "public");
        BufferedReader outsider = listen(carol, "user")) {
      String id = post(alice, "@class5b Tae");
      assertThat(List.of(nextId(home, "update"), nextId(list, "update"))).containsOnly(id);
      json(alice, "PUT /api/v1/statuses/" + id, "status", "Tea");
      assertThat(List.of(nextId(home, "status.update"), nextId(list, "status.update")))
          .containsOnly(id);

      v1(bob, "PATCH /v1/groups/class5b/choices", "{'user':'bob','hideFromHome':true}");
      String hidden = post(alice, "@class5b Cake");
      assertThat(nextId(list, "update")).isEqualTo(hidden);

      String last = post(alice, "For everybody");
      for (BufferedReader stream : List.of(home, all, outsider)) {
        assertThat(nextId(stream, "update")).isEqualTo(last);
      }
    }
  }

  @Test
  void pinsAppearOnTheAccountOfTheirUserOrGroup() throws Exception {
    String older = post(alice, "About #Me, for @bob");
    String newer = post(alice, "Rules");
    String trip = post(alice, "@class5b Trip");
    for (String id : List.of(newer, older, trip)) {
      assertThat(fields(json(alice, POST + "/" + id + "/pin"), "pinned")).isEqualTo("true");
    }
    String ofAlice = "GET /api/v1/accounts/1/statuses?pinned=true";
    String ofGroup = "GET /api/v1/accounts/%s/statuses?pinned=true".formatted(closed);
    assertThat(ids("", ofAlice)).containsExactly(older, newer);
    assertThat(each(json(bob, ofAlice).getAsJsonArray().get(0), "mentions", "acct"))
        .containsExactly("bob");
    assertThat(ids(bob, ofAlice + "&tagged=ME")).containsExactly(older);
    assertThat(ids(bob, ofAlice + "&max_id=" + newer)).isEmpty();
    assertThat(ids(bob, ofGroup)).containsExactly(trip);
    assertThat(ids(carol, ofGroup)).isEmpty();
    assertThat(fieldsOfEach(json(alice, HOME), "pinned")).containsExactly("true", "true", "true");

    assertRefused("422 You can pin only your own", bob, POST + "/" + newer + "/pin");
    assertRefused("403 Only managers", bob, POST + "/" + trip + "/unpin");
    assertRefused("404", carol, POST + "/" + trip + "/pin");
    String message = fields(json(bob, POST, "status", "@carol Hi", "visibility", "direct"), "id");
    assertRefused("422 Messages can't be pinned", bob, POST + "/" + message + "/pin");

    for (String id : List.of(older, trip, trip)) {
      assertThat(fields(json(alice, POST + "/" + id + "/unpin"), "pinned")).isEqualTo("false");
    }
    assertThat(fieldsOfEach(json(alice, HOME), "pinned")).containsExactly("false", "true", "false");
  }

  @Test
  void tagTimelineHasThePostsOfTheReadersCurrentGroups() throws Exception {
    String tag = "GET /api/v1/timelines/tag/zoo";
    String first = post(alice, "@class5b The #Zoo trip");
    String forAll = post(alice, "A new #zoo");
    String edited = post(alice, "@class5b Boots");
    post(alice, "@chess No game at the #zoo");
    json(alice, "PUT /api/v1/statuses/" + edited, "status", "@class5b Boots for the #zoo");

    assertThat(pages(bob, tag + "?limit=1")).containsExactly(edited, forAll, first);
    assertThat(ids(carol, tag)).containsExactly(forAll);
    assertThat(ids("", tag)).containsExactly(forAll);

    json(alice, "PUT /api/v1/statuses/" + first, "status", "@class5b No trip");
    assertThat(ids(bob, tag)).containsExactly(edited, forAll);
    json(bob, "POST /api/v1/accounts/%s/unfollow".formatted(closed));
    assertThat(ids(bob, tag)).containsExactly(forAll);
  }

  @Test
  void searchAppliesNegatedAuthorsAndFindsOptionsForMembersOnly() throws Exception {
    String poll =
        fields(
            json(
                alice,
                POST,
                "status",
                "@class5b Where?",
                "poll[options][]",
                "Planetarium",
                "poll[options][]",
                "Zoo",
                "poll[expires_in]",
                "600"),
            "id");
    post(bob, "@class5b The planetarium");
    String search = "GET /api/v2/search?" + form("q", "planetarium -from:me in:library");

    assertThat(each(json(bob, search), "statuses", "id")).containsExactly(poll);
    assertThat(each(json(carol, search), "statuses", "id")).isEmpty();
  }

  @Test
  void formerMemberPublishesNothingThatNamesTheGroup() throws Exception {
    String named = "422 The text names the group";
    v1(alice, "DELETE /v1/groups/class5b/members/bob", "");
    assertRefused(named, bob, POST, "status", "Dear @class5b, Lena is ill");
    v1(alice, "DELETE /v1/groups/class5b", "");
    for (String visibility : List.of("public", "unlisted")) {
      assertRefused(named, bob, POST, "status", "@class5b Lena is ill", "visibility", visibility);
    }
  }

  @Test
  void refusalsExplainHowGroupsWork() throws Exception {
    String list = fields(json(bob, "POST /api/v1/lists", "title", "Zoo"), "id");
    assertThat(
            refusal(as(bob, "POST /api/v1/lists/" + list + "/accounts", "account_ids[]", closed)))
        .contains("422", "is a group, and has its own list");
    assertThat(refusal(as(bob, POST, "status", "Hi", "visibility", "private")))
        .contains("422", "To write to a group, begin with its name");
  }

  @Test
  void formerMemberDeletesAnOwnPost() throws Exception {
    String id = post(bob, "@class5b Hi");
    v1(alice, "DELETE /v1/groups/class5b/members/bob", "");
    assertThat(fields(json(bob, "DELETE /api/v1/statuses/" + id), "text")).isEqualTo("@class5b Hi");
    assertThat(ids(alice, HOME)).isEmpty();
  }

  @Test
  void privateStatusOfALockedAccountGoesToItsFollowers() throws Exception {
    cluster.store().follow("carol", "alice");
    cluster.store().commit(new Command.SetLocked("alice", true));

    String id = fields(json(alice, POST, "status", "Hi", "visibility", "private"), "id");
    String reply =
        fields(
            json(carol, POST, "status", "Hello", "visibility", "public", "in_reply_to_id", id),
            "id");
    json(alice, "PUT /api/v1/statuses/" + id, "status", "Hi all", "visibility", "private");
    String inClass =
        fields(json(alice, POST, "status", "@class5b Hi", "visibility", "private"), "id");

    assertThat(fieldsOfEach(json(carol, HOME), "id", "visibility"))
        .containsExactly(reply + " private", id + " private");
    assertThat(ids(bob, HOME)).containsExactly(inClass);
    assertRefused("404", bob, "GET /api/v1/statuses/" + reply);
    assertRefused("422", carol, "POST /api/v1/statuses/%s/reblog".formatted(id));
    assertRefused(
        "422", alice, "PUT /api/v1/statuses/" + id, "status", "Hi", "visibility", "public");
    assertRefused(
        "422",
        alice,
        POST,
        "status",
        "Hi",
        "visibility",
        "private",
        "in_reply_to_id",
        post(bob, "public"));
    json(carol, "DELETE /api/v1/statuses/" + reply);
    assertThat(ids(carol, HOME)).containsExactly(id);
  }

  @Test
  void severalAccountsComeInOrderWithoutUnknownAndHiddenOnes() throws Exception {
    json(alice, "POST /api/v1/accounts/3/block");
    String some = "GET /api/v1/accounts?id[]=%s&id[]=999&id[]=2&id[]=x&id[]=1&id[]=2";

    assertThat(json(carol, some.formatted(closed)).getAsJsonArray())
        .containsExactly(
            json(carol, "GET /api/v1/accounts/" + closed), json(carol, "GET /api/v1/accounts/2"));
    assertThat(json(carol, "GET /api/v1/accounts")).hasToString("[]");
    String tooMany =
        IntStream.rangeClosed(1, 81).mapToObj(id -> "id=" + id).collect(Collectors.joining("&"));
    assertThat(refusal(as(carol, "GET /api/v1/accounts?" + tooMany))).contains("422", "80");
  }

  @Test
  void aReportNamesTheAudienceEvenOfADeletedPost() throws Exception {
    cluster.store().setStanding("carol", Standing.ADMINISTRATOR);
    cluster.store().follow("bob", "alice");
    json(alice, "PATCH /api/v1/accounts/update_credentials", "locked", "true");
    List<String> posts =
        List.of(
            post(alice, "@class5b Rude"),
            post(alice, "@class5b Ruder"),
            fields(json(alice, POST, "status", "Rude", "visibility", "private"), "id"),
            post(alice, "Rude"));
    v1(bob, "POST /v1/reports", "{'user': 'bob', 'about': 'alice', 'posts': %s}".formatted(posts));
    json(alice, "DELETE /api/v1/statuses/" + posts.get(1));

    JsonElement report =
        v1Json(carol, "GET /v1/reports", "").getAsJsonObject().getAsJsonArray("reports").get(0);

    assertThat(each(report, "posts", "group", "followersOf"))
        .map(String::strip)
        .containsExactly("class5b", "class5b", "alice", "");
    assertThat(v1Json(carol, "GET /v1/groups/class5b", "").getAsJsonObject().get("managers"))
        .hasToString("[\"alice\"]");
    assertThat(as(carol, "GET /api/v1/statuses/" + posts.get(0)).statusCode()).isEqualTo(404);
    v1(carol, "DELETE /v1/users/alice/posts/" + posts.get(0), "");
  }
}
