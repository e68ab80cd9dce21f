package parley.frontend.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeProvider;
import parley.frontend.fake.FakePushService;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Identity;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;

/**
 * A simulated cluster in which people sign in at a provider. Host 1 is the primary, and clients use
 * host 2.
 */
abstract class SignOnFixture {
  static final Duration HOUR = Duration.ofHours(1);
  static final Duration MINUTE = Duration.ofMinutes(1);

  final FakeProvider provider = new FakeProvider();
  final FakePushService push = FakePushService.inMemory();
  FakeCluster cluster;
  FakeStore store;

  void start(String... settings) {
    cluster = provider.cluster(push, settings);
    store = cluster.store();
    cluster.frontend(1);
    cluster.frontend(2);
    pass(Duration.ZERO);
  }

  @AfterEach
  void stop() {
    cluster.close();
    push.close();
  }

  /** Moves cluster time in one step, and lets the frontends do what has become due. */
  void pass(Duration time) {
    store.setTime(store.timeMs() + time.toMillis());
    Simulation.advance(Duration.ofMillis(400));
  }

  void setGroups(String user, String... groups) {
    provider.put(user, Map.of("groups", List.of(groups)));
  }

  /** Creates a linked account, and returns a token of the web UI. */
  String join(String user, String... groups) throws Exception {
    setGroups(user, groups);
    store.commit(
        Command.CreateUser.linked(
            user, Command.Profile.EMPTY, Identity.of(FakeProvider.ISSUER, user)));
    return signIn(user);
  }

  String signIn(String user) throws Exception {
    Browser browser = cluster.browser(2);
    var started = browser.get("/oidc/start").headers();
    String page =
        browser
            .get(
                provider.authorize(started.firstValue("location").orElseThrow(), user),
                "cookie",
                started.firstValue("set-cookie").orElseThrow().replaceFirst(";.*", ""))
            .body();
    Matcher token = Pattern.compile("parley-token\" content=\"([^\"]+)").matcher(page);
    assertThat(token.find()).as(page).isTrue();
    return token.group(1);
  }

  boolean works(String token) throws Exception {
    int status =
        cluster
            .browser(2)
            .get("/api/v1/accounts/verify_credentials", "authorization", "Bearer " + token)
            .statusCode();
    assertThat(status).isIn(200, 401);
    return status == 200;
  }

  ParleyClient client(String token) {
    return cluster.groupClient(2, "Bearer " + token);
  }

  /** Returns the line that {@code parley status} shows for a host. */
  String problem(int host) {
    return cluster
        .parleyClient(host)
        .call(ParleyGrpc.getGetClusterMethod(), "")
        .getHosts(host - 1)
        .getProblem();
  }

  /** Delays the token endpoint's next response until the result is completed. */
  CompletableFuture<Void> delayNextResponse() {
    CompletableFuture<Void> release = new CompletableFuture<>();
    provider.override(
        "token",
        request -> {
          provider.override("token", null);
          var response = provider.answer(request);
          Simulation.platform().await(release);
          return response;
        });
    return release;
  }

  List<String> administrators() {
    return cluster.operator(2).call(ParleyGrpc.getGetCommunityMethod(), "").getAdministratorsList();
  }

  /** Closes the community, and creates the administrator head with the group teachers. */
  void openSchool() {
    store.signUp("head");
    store.setStanding("head", Standing.ADMINISTRATOR);
    store.createGroup("teachers", "head");
    store.setCommunity(true, CommunitySettings.Joiners.INVITED);
  }

  String inviteTeacher(String token) {
    return client(token)
        .call(ParleyGrpc.getAddInvitationsMethod(), "groups: 'teachers'")
        .getCodes(0);
  }

  /** Tries to create a password account with an invitation. */
  boolean admits(String code) {
    try {
      cluster
          .parleyClient(2)
          .call(
              ParleyGrpc.getCreateUserMethod(),
              "name: 'guest' password: '%s' invitation: '%s'".formatted(FakeStore.PASSWORD, code));
      return true;
    } catch (StatusRuntimeException e) {
      assertThat(e).hasMessageContaining("link");
      return false;
    }
  }

  void appointManager(String user) {
    cluster
        .operator(2)
        .call(
            ParleyGrpc.getSetGroupMemberMethod(),
            "group: 'teachers' role: MANAGER member: '%s'".formatted(user));
  }

  /** Returns each member's name and role. */
  List<String> teachers() {
    return cluster
        .operator(2)
        .call(ParleyGrpc.getListGroupMembersMethod(), "group: 'teachers'")
        .getMembersList()
        .stream()
        .map(member -> member.getUser().getName() + " " + member.getRole())
        .toList();
  }
}
