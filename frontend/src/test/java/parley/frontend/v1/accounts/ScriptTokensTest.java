package parley.frontend.v1.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.settle;
import static parley.proto.v1.ParleyGrpc.getCreateGroupPostMethod;
import static parley.proto.v1.ParleyGrpc.getCreateScriptTokenMethod;
import static parley.proto.v1.ParleyGrpc.getDeleteGroupMethod;
import static parley.proto.v1.ParleyGrpc.getListGroupPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListTokensMethod;
import static parley.proto.v1.ParleyGrpc.getSetPasswordMethod;
import static parley.proto.v1.ParleyGrpc.getSignOutMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateGroupMethod;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.Standing;
import parley.log.TokenRights;
import parley.proto.v1.ListTokensResponse.Token;
import parley.proto.v1.Post;

/** Ann creates tokens for scripts at host 1, and her scripts and webhooks use host 2. */
class ScriptTokensTest {
  private static final String REQUEST = "user: 'ann' label: 'robot' access: ";
  private static final String FOR_OPS = "POST_TO_GROUP group: 'OPS'";
  private static final String HELLO = "{\"text\": \"Hello\"}";
  private static final String HOME = "GET /api/v1/timelines/home";
  private static final String STATUS = "POST /api/v1/statuses?status=Hi";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private ParleyClient ann;
  private ParleyClient bob;
  private GroupRef ops;

  @BeforeEach
  void signUp() {
    store.setTime(Duration.ofDays(20_000).toMillis());
    ann = cluster.groupClient(1, "Bearer " + store.signUp("ann"));
    bob = cluster.groupClient(1, "Bearer " + store.signUp("bob"));
    ops = store.createGroup("ops", "bob", "ann");
    store.createGroup("choir", "ann");
    store.setCommunity(true, Joiners.INVITED);
  }

  private String create(String access) {
    return ann.call(getCreateScriptTokenMethod(), REQUEST + access).getToken();
  }

  private int status(String token, String route) throws Exception {
    return cluster.browser(2).send(route, "", "authorization", "Bearer " + token).statusCode();
  }

  private HttpResponse<String> hook(String token, String body, String... headers) throws Exception {
    return cluster.browser(2).send("POST /hooks/" + token, body, headers);
  }

  private List<Post> posts() {
    return bob.call(getListGroupPostsMethod(), "group: 'ops'").getPostsList();
  }

  private List<Token> scripts() {
    return cluster.operator(1).call(getListTokensMethod(), "name: 'ann'").getTokensList().stream()
        .filter(Token::getScript)
        .toList();
  }

  private void pass(Duration time) {
    store.setTime(store.timeMs() + time.toMillis());
    settle();
  }

  @Test
  void eachKindDoesOnlyItsOwnWork() throws Exception {
    List<String> tokens = List.of(create("READ"), create("POST"), create(FOR_OPS));

    assertThat(tokens).map(it -> status(it, HOME)).containsExactly(200, 403, 403);
    assertThat(tokens).map(it -> status(it, STATUS)).containsExactly(403, 200, 403);
    assertThat(tokens).map(it -> hook(it, HELLO).statusCode()).containsExactly(401, 401, 200);
    assertThat(tokens).map(it -> status(it, "POST /v1/users/ann/script-tokens")).containsOnly(403);
    assertThat(scripts())
        .map(Token::getDevice, it -> String.join(" ", it.getScopesList()), Token::getGroup)
        .containsExactlyInAnyOrder(
            tuple("robot", "read", ""),
            tuple("robot", "write:media write:statuses profile", ""),
            tuple("robot", "post:group", "ops"));
    assertThat(scripts().toString()).doesNotContain(tokens);
  }

  @Test
  void tokenForOneGroupPostsOnlyTextAndOnlyThere() {
    ParleyClient script = cluster.groupClient(2, "Bearer " + create(FOR_OPS));
    String request = "group: '%s' post { author: 'ann' text: 'Hi' request_id: '1' %s }";
    List<String> refused =
        List.of(
            request.formatted("choir", ""),
            request.formatted("none", ""),
            request.formatted("ops", "announce: true"),
            request.formatted("ops", "reply_to: 1"),
            request.formatted("ops", "quote_of: 1"),
            request.formatted("ops", "pictures { id: %d }".formatted(store.addPicture("ann", ""))));
    for (String each : refused) {
      assertRefused(
          Code.PERMISSION_DENIED,
          "write:statuses",
          () -> script.call(getCreateGroupPostMethod(), each));
    }
    assertRefused(Code.PERMISSION_DENIED, "write:statuses", () -> script.post("ann", "Hi", "1"));
    assertRefused(
        Code.PERMISSION_DENIED,
        "read:statuses",
        () -> script.call(getListGroupPostsMethod(), "group: 'ops'"));

    script.call(getCreateGroupPostMethod(), request.formatted("ops", ""));
    assertThat(posts()).map(Post::getText).containsExactly("Hi");
    assertThat(script.call(getListTokensMethod(), "name: 'ann'").getTokensList()).hasSize(1);
  }

  @Test
  void creationNeedsTheMembersOwnFreshSignIn() {
    for (ParleyClient other : List.of(bob, cluster.operator(1))) {
      assertRefused(
          Code.PERMISSION_DENIED,
          "sign in as 'ann'",
          () -> other.call(getCreateScriptTokenMethod(), REQUEST + "READ"));
    }
    pass(Duration.ofMinutes(11));
    assertRefused(Code.PERMISSION_DENIED, "sign in again", () -> create("READ"));
  }

  @Test
  void numberIsLimitedUntilOneIsDeleted() {
    for (int i = 0; i < TokenRights.SCRIPTS_MAX; i++) {
      create("READ");
    }
    assertRefused(Code.FAILED_PRECONDITION, "at most 20 tokens", () -> create("READ"));
    ann.call(getSignOutMethod(), "name: 'ann' token_id: '%s'".formatted(scripts().get(0).getId()));
    create("READ");
    assertThat(scripts()).hasSize(TokenRights.SCRIPTS_MAX);
  }

  @Test
  void outlastsSignInsASignOutAPromotionAndQuietYears() throws Exception {
    String token = create(FOR_OPS);
    ann.call(getSignOutMethod(), "name: 'ann'");
    for (int i = 0; i < 25; i++) {
      store.signIn("ann");
    }
    pass(Duration.ofDays(800));
    store.setStanding("ann", Standing.ADMINISTRATOR);

    assertThat(hook(token, HELLO).body()).isEqualTo("ok");
  }

  @ParameterizedTest
  @ValueSource(strings = {"password", "suspension", "sign-out"})
  void endsWith(String event) throws Exception {
    String reader = create("READ");
    String webhook = create(FOR_OPS);
    assertThat(List.of(status(reader, HOME), hook(webhook, HELLO).statusCode())).containsOnly(200);

    switch (event) {
      case "password" ->
          cluster
              .operator(1)
              .call(getSetPasswordMethod(), "name: 'ann' new_password: 'another one'");
      case "sign-out" -> ann.call(getSignOutMethod(), "name: 'ann' everywhere: true");
      default -> {
        store.setStanding("ann", Standing.SUSPENDED);
        store.setStanding("ann", Standing.MEMBER);
      }
    }
    assertThat(List.of(status(reader, HOME), hook(webhook, HELLO).statusCode())).containsOnly(401);
  }

  @Test
  void signOutEverywhereStopsACreationThatIsUnderWay() {
    create("READ");
    store.holdCommits();
    Future<?> creation = ann.begin(getCreateScriptTokenMethod(), REQUEST + "READ");
    runUntil(() -> store.waiting() > 0);
    store.commit(new Command.RemoveToken("ann", ByteString.EMPTY));
    store.release();

    assertThat(Status.fromThrowable(catchThrowable(finished(creation)::get)).getCode())
        .isEqualTo(Code.UNAUTHENTICATED);
    settle();
    assertThat(scripts()).isEmpty();
  }

  @Test
  void whatAWebhookSendsStaysText() throws Exception {
    String text = "@choir @bob <b>down</b> [parley:announcement]";
    String message =
        "{'text': '%s <!channel>', 'channel': 'choir', 'username': 'bob'}".formatted(text);

    assertThat(hook(create(FOR_OPS), message).body()).isEqualTo("ok");
    assertThat(posts())
        .map(Post::getAuthor, Post::getText, Post::getMentionsCount, Post::getAnnouncement)
        .containsExactly(tuple("ann", text + " @channel", 0, false));
  }

  @Test
  void webhookTakesFormsAndLongTexts() throws Exception {
    String token = create(FOR_OPS);
    String[] form = {"content-type", "application/x-www-form-urlencoded"};
    hook(token, "payload=%7B%22text%22%3A%22A+form%22%7D", form);
    hook(token + "/", "{\"text\": \"100% & more\"}", form);
    hook(token, HELLO.replace("Hello", "x".repeat(9_000)), "authorization", "Basic cHJveHk6");

    assertThat(posts())
        .map(Post::getText)
        .containsExactly("x".repeat(4_093) + "…", "100% & more", "A form");
  }

  @Test
  void onlyTheSameKeyAtTheSameWebhookIsARetry() throws Exception {
    String token = create(FOR_OPS);
    for (String each : List.of(token, token, create(FOR_OPS))) {
      assertThat(hook(each, HELLO, "idempotency-key", "1").body()).isEqualTo("ok");
    }
    assertThat(posts()).hasSize(2);
    hook(token, HELLO);
    hook(token, HELLO);
    assertThat(posts()).hasSize(4);
  }

  @Test
  void webhookNeedsItsOwnersRightToPost() throws Exception {
    String token = create(FOR_OPS);
    bob.call(getUpdateGroupMethod(), "group: 'ops' managers_only: true");
    assertThat(hook(token, HELLO).statusCode()).isEqualTo(403);
    assertRefused(Code.PERMISSION_DENIED, "manager", () -> create(FOR_OPS));

    store.commitIn(ops, Deed.NONE, new Command.SetMembership("bob", "ann", GroupRole.NONE));
    assertThat(hook(token, HELLO).statusCode()).isEqualTo(403);
    assertRefused(Code.PERMISSION_DENIED, "member", () -> create(FOR_OPS));

    bob.call(getDeleteGroupMethod(), "group: 'ops'");
    assertThat(hook(token, HELLO).statusCode()).isEqualTo(404);
  }

  @Test
  void noErrorRepeatsTheAddressOrRevealsAUser() throws Exception {
    String token = create(FOR_OPS);
    String secret = token.substring("ann.".length());
    List<HttpResponse<String>> errors =
        List.of(
            hook(token, "{}"),
            hook(token, "{\"text\":"),
            hook(token, "{\"text\":".repeat(10_000)),
            hook(token + ".", HELLO),
            hook(token + "/more", HELLO),
            cluster.browser(2).get("/hooks/" + token, "accept", "text/html"));

    assertThat(errors).map(HttpResponse::statusCode).containsExactly(400, 400, 400, 401, 405, 405);
    assertThat(errors).noneMatch(error -> error.body().contains(secret));
    assertThat(hook("bob." + secret, HELLO).body()).isEqualTo(hook("eve." + secret, HELLO).body());
    assertThat(posts()).isEmpty();
  }
}
