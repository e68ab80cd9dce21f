package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.Fault.Together;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ServiceProcess;
import parley.common.config.ProcessKind;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.FollowUserRequest;
import parley.proto.v1.GetUserRequest;
import parley.proto.v1.ListInvitationsRequest;
import parley.proto.v1.ListPublicTimelineRequest;
import parley.proto.v1.ListUsersRequest;
import parley.proto.v1.ParleyGrpc.ParleyBlockingStub;
import parley.proto.v1.SetStandingRequest;
import parley.proto.v1.SignInRequest;
import parley.proto.v1.Standing;
import parley.proto.v1.User;
import parley.proto.v1.WatchHomeTimelineRequest;
import parley.proto.v1.WatchHomeTimelineResponse;

/** A closed community stays closed, and counts its links, whatever happens to its hosts. */
@InLaboratory
@Tag("operations")
class CommunityIT extends SharedHosts {
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(120);
  private static final String PASSWORD = "correct horse";
  private static final Executor SIDE_BY_SIDE = task -> new Thread(task).start();

  /** The token of the administrator. */
  private static String anna;

  private final List<PlainParley> frontends = new ArrayList<>();

  @BeforeAll
  static void closeTheCommunity() throws Exception {
    try (PlainParley first = new PlainParley(hosts.frontend(1))) {
      signUp(first.call(), "anna", "");
      anna = signIn(first.call(), "anna");
    }
    operate(1, "member", "anna", "--administrator");
    operate(2, "community", "--readers", "members", "--joiners", "invited", "--yes");
  }

  @BeforeEach
  void connect() {
    IntStream.rangeClosed(1, LocalCluster.COUNT)
        .forEach(host -> frontends.add(new PlainParley(hosts.frontend(host))));
  }

  @AfterEach
  void disconnect() {
    frontends.forEach(PlainParley::close);
  }

  /** The primary dies before any answer, or with the first one. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aLinkForOneLetsOneOfTenInWhileThePrimaryIsKilled(int answersBefore) throws Exception {
    String link = invite();
    String guest = "guest" + answersBefore;
    ServiceProcess primary = hosts.running(ProcessKind.TIMELINE_SERVICE, hosts.awaitPrimary());
    List<CompletableFuture<Status.Code>> attempts =
        IntStream.range(0, 10)
            .mapToObj(i ->
                CompletableFuture.supplyAsync(
                    () -> code(() -> signUp(stranger(1 + i % 3), guest + i, link)), SIDE_BY_SIDE))
            .toList();
    if (answersBefore > 0) {
      CompletableFuture.anyOf(attempts.toArray(CompletableFuture<?>[]::new)).join();
    }
    hosts.kill(primary);

    List<Status.Code> codes = attempts.stream().map(CompletableFuture::join).toList();
    assertThat(codes)
        .containsOnly(Status.Code.OK, Status.Code.PERMISSION_DENIED)
        .containsOnlyOnce(Status.Code.OK);
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      assertThat(
              as(anna, host)
                  .listUsers(ListUsersRequest.newBuilder().setQuery(guest).build())
                  .getUsersList())
          .extracting(User::getName)
          .containsExactly(guest + codes.indexOf(Status.Code.OK));
    }
  }

  @Test
  void aMemberWhoIsSuspendedDuringACutGetsNoLaterPost() throws Exception {
    int cutOff = next(hosts.awaitPrimary());
    int other = next(cutOff);
    String carol = join("carol");
    as(carol, other)
        .followUser(
            FollowUserRequest.newBuilder().setFollower("carol").setFollowee("anna").build());
    Iterator<WatchHomeTimelineResponse> stream =
        as(carol, cutOff)
            .withDeadline(null)
            .watchHomeTimeline(WatchHomeTimelineRequest.newBuilder().setUser("carol").build());
    assertThat(stream.next().getCursor()).isNotEmpty();
    List<String> heard = new CopyOnWriteArrayList<>();
    CompletableFuture<Status.Code> end =
        CompletableFuture.supplyAsync(() -> code(() -> listen(stream, heard)), SIDE_BY_SIDE);
    post(other, "before");
    PATIENCE.await("carol hears anna", () -> heard.contains("before"));

    ActiveFault cut =
        inject(new Together(Kind.CUT.of(cutOff, other), Kind.CUT.of(cutOff, next(other))));
    suspend(other, "carol");
    IntStream.range(0, 200).forEach(i -> post(other, "after " + i));
    assertThat(end).as("a frontend that is cut off knows of nothing").isNotDone();
    cut.heal();

    assertThat(end)
        .succeedsWithin(COMMAND_TIMEOUT)
        .isIn(Status.Code.UNAUTHENTICATED, Status.Code.PERMISSION_DENIED);
    assertThat(heard).containsExactly("before");
  }

  @Test
  void theCommunityIsTheSameAfterARestartAndAfterARestoreWhichEndsAllLinks(@TempDir Path folder)
      throws Exception {
    join("dora");
    suspend(1, "dora");
    String beforeRestart = invite();
    String beforeRestore = invite();

    inject(Kind.KILL_ALL.of(0)).heal();
    assertClosedEverywhere();
    signUp(stranger(2), "emil", beforeRestart);

    String file = folder.resolve("backup").toString();
    onHost(1, "backup", file);
    hosts.stop();
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      assertThat(onHost(host, "restore", file, "--yes", "--keep-sign-ins"))
          .containsPattern("closed, \\d+ members, [12] suspended");
    }
    hosts.start();
    assertClosedEverywhere();
    assertThatThrownBy(() -> signUp(stranger(3), "fritz", beforeRestore))
        .hasMessageContaining("no longer works");
    assertThat(
            as(anna, 1)
                .listInvitations(ListInvitationsRequest.getDefaultInstance())
                .getInvitationsList())
        .isEmpty();
    join("fritz");
  }

  private void assertClosedEverywhere() throws Exception {
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      int here = host;
      assertThat(
              code(() ->
                  stranger(here)
                      .listPublicTimeline(ListPublicTimelineRequest.getDefaultInstance())))
          .isEqualTo(Status.Code.UNAUTHENTICATED);
      assertThatThrownBy(() -> signIn(stranger(here), "dora")).hasMessageContaining("suspended");
      assertThat(
              as(anna, host)
                  .getUser(GetUserRequest.newBuilder().setName("anna").build())
                  .getStanding())
          .isEqualTo(Standing.ADMINISTRATOR);
      try (PlainClient existing = new PlainClient(hosts.frontend(host))) {
        assertThat(existing.login("newcomer")).isEqualTo("Invalid Username");
      }
    }
    PATIENCE.await("all hosts serve", hosts::serving);
    assertThat(
            hosts
                .script("parley", "check", "--server", hosts.frontends(), "--timeout", "60")
                .await(COMMAND_TIMEOUT)
                .output())
        .contains("3 of 3 hosts accept posts");
  }

  /** Returns the code of a link for one person. */
  private static String invite() throws Exception {
    String address = operate(3, "invite", "--links", "1").strip();
    assertThat(address).matches("http.*/invite/\\w{32}");
    return address.substring(address.lastIndexOf('/') + 1);
  }

  /** Returns the token of a new member. */
  private String join(String name) throws Exception {
    signUp(stranger(1), name, invite());
    return signIn(stranger(2), name);
  }

  private static User signUp(ParleyBlockingStub frontend, String name, String link) {
    return frontend.createUser(
        CreateUserRequest.newBuilder()
            .setName(name)
            .setPassword(PASSWORD)
            .setInvitation(link)
            .build());
  }

  private static String signIn(ParleyBlockingStub frontend, String name) {
    return frontend
        .signIn(SignInRequest.newBuilder().setName(name).setPassword(PASSWORD).build())
        .getToken();
  }

  private void suspend(int host, String name) {
    as(anna, host)
        .setStanding(
            SetStandingRequest.newBuilder().setName(name).setStanding(Standing.SUSPENDED).build());
  }

  private void post(int host, String text) {
    as(anna, host)
        .createPost(
            CreatePostRequest.newBuilder()
                .setAuthor("anna")
                .setText(text)
                .setRequestId(UUID.randomUUID().toString())
                .build());
  }

  private static List<String> listen(
      Iterator<WatchHomeTimelineResponse> stream, List<String> heard) {
    while (stream.hasNext()) {
      WatchHomeTimelineResponse message = stream.next();
      if (message.hasPost()) {
        heard.add(message.getPost().getText());
      }
    }
    return heard;
  }

  private static Status.Code code(Supplier<?> call) {
    try {
      assertThat(call.get()).isNotNull();
      return Status.Code.OK;
    } catch (StatusRuntimeException refused) {
      return refused.getStatus().getCode();
    }
  }

  private ParleyBlockingStub stranger(int host) {
    return frontends.get(host - 1).call();
  }

  private ParleyBlockingStub as(String token, int host) {
    return frontends.get(host - 1).call(token);
  }

  private static int next(int host) {
    return host % LocalCluster.COUNT + 1;
  }

  /** Runs a command that asks the host's frontend with the operator's key. */
  private static String operate(int host, String... command)
      throws IOException, InterruptedException {
    return parley(
        host,
        command,
        "--server",
        hosts.frontend(host).toString(),
        "--data",
        hosts.data(host).toString());
  }

  /** Runs a command on the host's files. */
  private static String onHost(int host, String... command)
      throws IOException, InterruptedException {
    return parley(host, command, hosts.hostOptions(host));
  }

  private static String parley(int host, String[] command, String... options)
      throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of(command));
    all.addAll(List.of(options));
    CommandRun run = hosts.scriptOn(host, "parley", all.toArray(String[]::new));
    return run.await(COMMAND_TIMEOUT).orThrow().output();
  }
}
