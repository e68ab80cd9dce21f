package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.Fault.Together;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ServiceProcess;
import parley.acceptance.cluster.StoredPost;
import parley.acceptance.load.ChatClient;
import parley.acceptance.load.Messenger;
import parley.client.v1.ClientOptions;
import parley.client.v1.Groups;
import parley.client.v1.HomeTimeline;
import parley.client.v1.NewPost;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.Post;
import parley.common.config.ProcessKind;
import parley.proto.hw2.Message;

/** Every basic function works through every host, and every process may be killed or hang. */
interface Basics extends Scenario {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  default void everyBasicFunctionWorksThroughEachHost(int host) throws Exception {
    String alice = "alice" + host;
    String bob = "bob" + host;
    try (Messenger here = connect(host);
        Messenger elsewhere = connect(host % LocalCluster.COUNT + 1)) {
      assertThat(here.login(alice)).isEqualTo("Login Successful!");
      assertThat(elsewhere.login(alice)).isEqualTo("Invalid Username");
      assertThat(elsewhere.login(bob)).isEqualTo("Login Successful!");

      assertThat(here.join(alice, "nobody")).isEqualTo("Join Failed -- Invalid Username");
      assertThat(here.join(alice, alice)).isEqualTo("Join Failed -- Invalid Username");
      assertThat(here.join(alice, bob)).isEqualTo("Join Successful");
      assertThat(here.join(alice, bob)).isEqualTo("Join Failed -- Already Following User");
      assertThat(here.list(alice).getAllRoomsList()).contains(alice, bob);
      assertThat(here.list(alice).getJoinedRoomsList()).containsExactly(bob);
      assertThat(elsewhere.list(bob).getJoinedRoomsList()).isEmpty();

      Queue<Message> received = new ConcurrentLinkedQueue<>();
      post(elsewhere, bob, "before");
      ChatClient listening = here.chat(alice, received::add);
      PATIENCE.await("the old post is there", () -> received.size() == 1);
      Message old = received.remove();
      assertThat(old.getUsername()).isEmpty();
      assertThat(old.getMsg()).endsWith(" :: " + bob + ":before");
      post(elsewhere, bob, "after");
      PATIENCE.await("the new post is there", () -> received.size() == 1);
      Message live = received.remove();
      assertThat(live.getUsername()).isEqualTo(bob);
      assertThat(live.getMsg()).isEqualTo("after");
      assertThat(live.hasTimestamp()).isTrue();
      listening.leave();
      assertThat(elsewhere.login(alice)).isEqualTo("Welcome Back " + alice);

      assertThat(here.leave(alice, alice)).isEqualTo("Leave Failed -- Invalid Username");
      assertThat(here.leave(alice, "nobody")).isEqualTo("Leave Failed -- Invalid Username");
      assertThat(here.leave(alice, bob)).isEqualTo("Leave Successful");
      assertThat(here.leave(alice, bob)).isEqualTo("Leave Failed -- Not Following User");
    }
  }

  /** One of each kind at once, the primary among them. {@code make chaos} hits all others. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  default void killedAndHungProcessesAreReplacedByOthersOfTheirHostsAndNobodyNotices(boolean hang)
      throws Exception {
    Kind kind = hang ? Kind.HANG : Kind.KILL;
    int primary = hosts().awaitPrimary();
    int standby = primary % LocalCluster.COUNT + 1;
    int other = standby % LocalCluster.COUNT + 1;
    // Users of the frontend that dies are not spared.
    try (Conversation conversation = new Conversation(hosts(), PATIENCE, primary, standby)) {
      conversation.say(20);
      List<ServiceProcess> victims =
          inject(
                  new Together(
                      kind.of(ProcessKind.TIMELINE_SERVICE, primary),
                      kind.of(ProcessKind.COORDINATOR, standby),
                      kind.of(ProcessKind.FRONTEND, other)))
              .victims();
      PATIENCE.await(
          "others serve in place of " + victims,
          () -> {
            conversation.say(1);
            return hosts().processes().stream().noneMatch(victims::contains) && hosts().serving();
          });
      conversation.endAndCheck();
    }
  }

  @Test
  default void groupKeepsItsPostsAndMembersWhileThePrimaryIsKilled() throws Exception {
    try (ParleyClient coach = signUp("coach", 1);
        ParleyClient rower = signUp("rower", 2);
        ParleyClient leaver = signUp("leaver", 3)) {
      Groups groups = coach.groups("coach");
      ParleyClient.await(groups.create("crew", true));
      ParleyClient.await(groups.add("crew", "leaver"));
      ParleyClient.await(leaver.follow("leaver", "coach"));
      Queue<String> byRower = watch(rower, "rower");
      Queue<String> byLeaver = watch(leaver, "leaver");
      ParleyClient.await(groups.add("crew", "rower"));
      ParleyClient.await(groups.post("crew", NewPost.of("before"), List.of()));
      PATIENCE.await("the post arrives", () -> byLeaver.contains("before"));

      CompletableFuture<Boolean> removal = groups.remove("crew", "leaver");
      hosts().killPrimary();
      ParleyClient.await(removal);
      ParleyClient.await(groups.post("crew", NewPost.of("meanwhile"), List.of()));
      PATIENCE.await("all hosts serve", hosts()::serving);
      ParleyClient.await(groups.post("crew", NewPost.of("after"), List.of()));
      ParleyClient.await(coach.pictures("coach").post(NewPost.of("public"), List.of()));

      PATIENCE.await(
          "the last posts arrive", () -> byRower.contains("after") && byLeaver.contains("public"));
      assertThat(byRower).containsExactly("before", "meanwhile", "after");
      assertThat(byLeaver).containsExactly("before", "public");
      assertThat(home(rower, "rower").posts())
          .map(Post::text)
          .containsExactly("after", "meanwhile", "before");
      assertThat(home(leaver, "leaver").posts()).map(Post::text).containsExactly("public");
    }
  }

  private ParleyClient signUp(String user, int host) throws Exception {
    String frontend = hosts().frontend(host).toString();
    try (ParleyClient anybody = ParleyClient.connect(frontend)) {
      ParleyClient.await(anybody.accounts().create(user, Apps.PASSWORD));
      String token = ParleyClient.await(anybody.accounts().signIn(user, Apps.PASSWORD, "test"));
      return ParleyClient.connect(frontend, ClientOptions.DEFAULT.withToken(token).withGroups());
    }
  }

  private static HomeTimeline home(ParleyClient client, String user) throws Exception {
    return ParleyClient.await(client.homeTimeline(user, PageRequest.first(0)));
  }

  /** Collects the texts of all later posts, until the client is closed. */
  private static Queue<String> watch(ParleyClient client, String user) throws Exception {
    Queue<String> texts = new ConcurrentLinkedQueue<>();
    client.watch(user, Optional.of(home(client, user).cursor()), post -> texts.add(post.text()));
    return texts;
  }

  @Test
  default void statusShowsWhoLeadsAndThatAllHoldWhatIsKnown() throws Exception {
    try (Messenger anyone = connect(2)) {
      anyone.login("onlooker");
      for (String text : List.of("seen", "by", "all")) {
        post(anyone, "onlooker", text);
      }
    }
    PATIENCE.await("all hosts serve", hosts()::serving);
    PATIENCE.await("all replicas have applied the same", hosts()::level);
    List<StoredPost> posts = hosts().storedPosts(1);
    AtomicReference<StatusReport> report = new AtomicReference<>();
    AtomicReference<Leaders> leaders = new AtomicReference<>();
    // A stall can bring an election, and a report counts a slow process as silent.
    PATIENCE.await(
        "nobody lags or is silent, and no election comes between the questions",
        () -> {
          leaders.set(leaders());
          report.set(StatusReport.ask(hosts()));
          return report.get().hosts().stream().allMatch(Basics::isCalm)
              && report.get().primary().isPresent()
              && leaders().equals(leaders.get());
        });

    assertThat(report.get().exitStatus()).isZero();
    int primary = leaders.get().primary();
    int leader = leaders.get().zooKeeper();
    assertThat(report.get().primary()).contains(primary);
    long epoch = report.get().hosts().get(primary - 1).required("epoch").asLong();
    assertThat(epoch).isPositive();
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      JsonNode row = report.get().hosts().get(host - 1);
      assertThat(row.required("host").asInt()).isEqualTo(host);
      assertThat(row.required("frontend").asText()).isEqualTo(hosts().frontend(host).toString());
      assertThat(row.required("reachable").asBoolean()).isTrue();
      assertThat(row.required("role").asText()).isEqualTo(host == primary ? "primary" : "standby");
      assertThat(row.required("epoch").asLong()).isEqualTo(epoch);
      assertThat(row.required("dataBytes").asLong()).isPositive();
      assertThat(row.required("diskFreeBytes").asLong()).isPositive();
      assertThat(row.required("syncMicros").asLong()).isPositive();
      assertThat(row.required("appliedIndex").asLong())
          .isGreaterThanOrEqualTo(posts.get(posts.size() - 1).index());
      assertThat(row.required("zooKeeper").asText())
          .isEqualTo(host == leader ? "leader" : "follower");
    }
  }

  /** The hosts that lead at one moment. */
  record Leaders(int primary, int zooKeeper) {}

  private Leaders leaders() {
    return new Leaders(hosts().awaitPrimary(), hosts().awaitZooKeeperLeader());
  }

  private static boolean isCalm(JsonNode row) {
    return row.path("lag").asLong(1) == 0
        && !row.has("problem")
        && !row.path("zooKeeper").asText().isEmpty();
  }

  private Messenger connect(int host) {
    return new Messenger(hosts().frontend(host));
  }

  private static void post(Messenger messenger, String user, String text) throws Exception {
    ChatClient chatClient = messenger.chat(user, ignored -> {});
    chatClient.post(text);
    chatClient.leave();
    // Leaving ended the session.
    messenger.login(user);
  }
}
