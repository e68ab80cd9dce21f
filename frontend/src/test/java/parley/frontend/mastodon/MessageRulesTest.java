package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.Standing;
import parley.testing.Sampled;

/** Alice and Bob are pupils, Tina teaches, and Ann and Olga administer. */
@Tag("exhaustive")
class MessageRulesTest extends MastodonTest {
  private final FakeStore store = cluster.store();
  private final String tina = newUser("tina");
  private final String ann = newUser("ann");
  private int requests;

  @BeforeEach
  void appointStaff() {
    newUser("olga");
    store.setStanding("ann", Standing.ADMINISTRATOR);
    store.setStanding("olga", Standing.ADMINISTRATOR);
    store.commitDeed(new Command.SetStaff("tina", true), 0);
  }

  private void setRule(String rule) throws Exception {
    v1Json(ann, "PATCH /v1/community", "{'messages': '%s'}".formatted(rule));
  }

  private void limitBob(boolean limits) throws Exception {
    v1Json(bob, "PATCH /v1/users/bob/preferences", "{'limitNewTalks': %s}".formatted(limits));
  }

  private HttpResponse<String> direct(String token, String names) throws Exception {
    return as(token, "POST /api/v1/statuses", "status", names + " Hi", "visibility", "direct");
  }

  private HttpResponse<String> aliceWrites(String to) throws Exception {
    return tryV1(
        alice,
        "POST /v1/users/alice/messages",
        "{'requestId': '%d', 'text': 'Hi', %s}".formatted(++requests, to));
  }

  @Test
  @Sampled
  void eachMessageIsJudgedByThePresentPeople() throws Exception {
    setRule("WITH_STAFF");
    limitBob(true);
    assertThat(refusal(direct(alice, "@bob"))).contains("must include a member of staff");
    limitBob(false);
    assertThat(direct(tina, "@bob").statusCode()).isEqualTo(200);
    assertThat(direct(bob, "@ann").statusCode()).isEqualTo(200);
    String talk = fields(direct(alice, "@bob @tina"), "id");

    v1Json(tina, "DELETE /v1/users/tina/talks/" + talk, "");
    assertThat(aliceWrites("'talk': " + talk).body()).contains("MESSAGES_NEED_STAFF");
    JsonElement old = v1Json(bob, "GET /v1/users/bob/talks/" + talk, "");
    assertThat(fields(old, "talk.readOnly", "talk.lastMessage.text")).isEqualTo("true Hi");

    setRule("OFF");
    assertThat(refusal(direct(ann, "@tina"))).contains("turned off");
    setRule("ALLOWED");
    assertThat(aliceWrites("'talk': " + talk).statusCode()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tina", "olga"})
  void staffCountWhileSuspendedButHaveNoRights(String staff) throws Exception {
    setRule("WITH_STAFF");
    String talk = "'talk': " + fields(direct(alice, "@bob @" + staff), "id");

    store.setStanding(staff, Standing.SUSPENDED);
    store.commitDeed(new Command.SetStanding(staff, Standing.SUSPENDED), 1);
    assertThat(aliceWrites(talk).statusCode()).isEqualTo(200);
    assertThat(fields(v1Json(ann, "GET /v1/users/" + staff, ""), "standing", "staff"))
        .isEqualTo("SUSPENDED false");

    store.setStanding(staff, Standing.MEMBER);
    assertThat(aliceWrites(talk).body()).contains("MESSAGES_NEED_STAFF");
  }

  @ParameterizedTest
  @ValueSource(strings = {"tina", "olga"})
  void formerMembersDoNotCount(String staff) throws Exception {
    setRule("WITH_STAFF");
    String talk = "'talk': " + fields(direct(alice, "@bob @" + staff), "id");

    store.setStanding(staff, Standing.SUSPENDED);
    store.commitDeed(new Command.SetStanding(staff, Standing.SUSPENDED, true), 0);
    assertThat(aliceWrites(talk).body()).contains("MESSAGES_NEED_STAFF");
  }

  private void block(String user, String other) {
    store.commit(new Command.Block(user, other, false));
  }

  private static String nextMessage(BufferedReader events) throws Exception {
    return fields(JsonParser.parseString(next(events, "conversation")), "last_status.id");
  }

  @ParameterizedTest
  @CsvSource({"tina, false", "tina, true", "ann, false", "ann, true"})
  void noBlockHidesAMessageFromStaff(String staff, boolean staffBlocks) throws Exception {
    String token = store.signIn(staff);
    setRule("WITH_STAFF");
    String talk = fields(direct(alice, "@bob @" + staff), "id");
    for (String pupil : List.of("alice", "bob")) {
      block(staffBlocks ? staff : pupil, staffBlocks ? pupil : staff);
    }
    try (BufferedReader events = listen(token, "direct")) {
      String later = fields(aliceWrites("'talk': " + talk), "index");

      JsonElement live = JsonParser.parseString(next(events, "conversation"));
      assertThat(fields(live, "last_status.id", "unread")).isEqualTo(later + " true");
      assertThat(json(token, "GET /api/v1/conversations").getAsJsonArray()).containsExactly(live);
      assertThat(ids(token, "GET /api/v1/notifications")).contains(later);
      JsonElement page = v1Json(token, "GET /v1/users/%s/talks/%s".formatted(staff, talk), "");
      assertThat(fieldsOfEach(page.getAsJsonObject().get("messages"), "index"))
          .containsExactly(later, talk);
      assertThat(fields(page, "talk.hiddenPeople")).isEqualTo("0");
    }
    v1Json(alice, "DELETE /v1/users/alice/talks/" + talk, "");
    assertThat(fields(json(token, "GET /api/v1/statuses/" + talk), "account.acct"))
        .isEqualTo("alice");
  }

  @Test
  void aBlockStillHidesEverythingElse() throws Exception {
    setRule("WITH_STAFF");
    String shared = fields(direct(alice, "@bob @tina"), "id");
    String ofTina = fields(direct(tina, "@alice @bob"), "id");
    String withoutTina = fields(direct(alice, "@ann"), "id");
    block("alice", "tina");
    block("alice", "bob");

    String status = "GET /api/v1/statuses/";
    assertThat(
            List.of(
                as(tina, status + post(alice, "Tea")),
                as(tina, status + withoutTina),
                as(bob, status + shared),
                as(alice, status + ofTina),
                as(tina, "POST /api/v1/accounts/1/follow")))
        .map(HttpResponse::statusCode)
        .containsOnly(404);
    assertThat(direct(tina, "@alice").statusCode()).isEqualTo(422);
  }

  @Test
  void onlyStaffSeeABlockersProfileAndOnlyUnderTheRule() throws Exception {
    String profile = "GET /api/v1/accounts/1";
    post(alice, "Tea");
    block("alice", "tina");
    block("alice", "bob");
    assertThat(as(tina, profile).statusCode()).isEqualTo(404);

    setRule("WITH_STAFF");

    assertThat(fields(json(tina, profile), "acct")).isEqualTo("alice");
    assertThat(ids(tina, "GET /api/v1/accounts/search?q=alice")).containsExactly("1");
    assertThat(ids(tina, profile + "/statuses")).isEmpty();
    assertThat(as(bob, profile).statusCode()).isEqualTo(404);
  }

  @Test
  void anOpenStreamFollowsTheRuleAndTheRole() throws Exception {
    String talk = "'talk': " + fields(direct(alice, "@ann @tina"), "id");
    block("alice", "tina");
    try (BufferedReader events = listen(tina, "direct")) {
      aliceWrites(talk);
      assertThat(fields(direct(ann, "@tina"), "id")).isEqualTo(nextMessage(events));
      setRule("WITH_STAFF");
      assertThat(fields(aliceWrites(talk), "index")).isEqualTo(nextMessage(events));
      store.commitDeed(new Command.SetStaff("tina", false), 0);
      String hidden = fields(aliceWrites(talk), "index");
      assertThat(fields(direct(ann, "@tina"), "id")).isEqualTo(nextMessage(events));
      assertThat(as(tina, "GET /api/v1/statuses/" + hidden).statusCode()).isEqualTo(404);
    }
  }

  @Test
  void aMembersSettingAdmitsStaffFolloweesAndOldConversations() throws Exception {
    String carol = newUser("carol");
    direct(carol, "@bob");
    limitBob(true);
    store.follow("alice", "bob");

    assertThat(direct(alice, "@bob").statusCode()).isEqualTo(422);
    assertThat(direct(alice, "@tina @bob").statusCode()).isEqualTo(422);
    store.follow("bob", "alice");
    for (String token : List.of(alice, carol, tina, ann)) {
      assertThat(direct(token, "@bob").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void aBlockASuspensionAndASettingGiveOneRefusal() throws Exception {
    limitBob(true);
    List<String> bySetting = refusals();
    assertThat(bySetting).allMatch(text -> text.contains("get your messages"));
    limitBob(false);

    store.commit(new Command.Block("bob", "alice", false));
    assertThat(refusals()).isEqualTo(bySetting);
    store.commit(new Command.Block("bob", "alice", true));

    store.setStanding("bob", Standing.SUSPENDED);
    assertThat(refusals()).isEqualTo(bySetting);
  }

  @Test
  void anOldConversationDoesNotTellABlockFromASuspension() throws Exception {
    direct(alice, "@bob");
    store.commit(new Command.Block("bob", "alice", false));
    List<String> byBlock = refusals();
    store.commit(new Command.Block("bob", "alice", true));

    store.setStanding("bob", Standing.SUSPENDED);
    assertThat(refusals()).isEqualTo(byBlock).allMatch(text -> text.startsWith("4"));
  }

  private List<String> refusals() throws Exception {
    return List.of(
            direct(alice, "@bob"),
            direct(alice, "@tina @bob"),
            aliceWrites("'people': ['bob']"),
            aliceWrites("'people': ['tina', 'bob']"))
        .stream()
        .map(answer -> answer.statusCode() + answer.body())
        .toList();
  }
}
