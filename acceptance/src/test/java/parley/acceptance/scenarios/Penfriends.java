package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import example.WatchingProgram;
import io.grpc.Status;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.hw2.Message;
import parley.client.v1.ClientOptions;
import parley.client.v1.Groups;
import parley.client.v1.NewPost;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.PostDetails;
import parley.client.v1.Talks;
import parley.frontend.fake.FakePhone;
import parley.proto.v1.GetCommunityRequest;
import parley.proto.v1.SetPushRequest;

/**
 * Two users with passwords, who want edits, messages, announcements and a phone that rings. Their
 * accounts, their tokens and one mistyped post may come from the last release.
 *
 * @param mistyped the index of the writer's post
 */
record Penfriends(LocalCluster hosts, String writersToken, String friendsToken, long mistyped) {
  static final String WRITER = "penwriter";
  static final String MISTYPED = "I agree, to";

  private static final String CORRECTED = "I agree, too";
  private static final String FRIEND = "penfriend";
  private static final String GROUP = "penclub";

  /** Follows both, and has no password, as the users of {@code hw2}. */
  static final String NEIGHBOUR = "penneighbour";

  private static final String PASSWORD = "a good password";

  private static final Duration PROGRAM_TIMEOUT = Duration.ofMinutes(1);
  private static final PageRequest ALL = PageRequest.first(0);

  /** Creates the users and the post. */
  static Penfriends of(LocalCluster hosts) throws Exception {
    String writersToken;
    String friendsToken;
    try (ParleyClient anybody = ParleyClient.connect(hosts.frontends())) {
      writersToken = signUp(anybody, WRITER);
      friendsToken = signUp(anybody, FRIEND);
      get(anybody.createUser(NEIGHBOUR));
      get(anybody.follow(NEIGHBOUR, WRITER));
      get(anybody.follow(NEIGHBOUR, FRIEND));
    }
    try (ParleyClient writer = connect(hosts, 1, writersToken);
        ParleyClient friend = connect(hosts, 1, friendsToken)) {
      get(friend.follow(FRIEND, WRITER));
      return new Penfriends(hosts, writersToken, friendsToken, post(writer, MISTYPED));
    }
  }

  private static String signUp(ParleyClient anybody, String name) throws Exception {
    get(anybody.accounts().create(name, PASSWORD));
    return get(anybody.accounts().signIn(name, PASSWORD, "test"));
  }

  /** Waits until each host shows the key for push. */
  void awaitPushKey() {
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      try (PlainParley plain = new PlainParley(hosts.frontend(host))) {
        PATIENCE.await("host %d shows a key".formatted(host), () -> !pushKey(plain).isEmpty());
      }
    }
  }

  private static String pushKey(PlainParley plain) {
    return plain.call().getCommunity(GetCommunityRequest.getDefaultInstance()).getPushKey();
  }

  /**
   * Edits posts, writes messages and posts to a group, while released clients watch. These get each
   * post once, and nothing else. The friend's program gets no message, although the friend is in
   * the talk.
   *
   * @param classPath has {@link WatchingProgram}, and the library of any release
   * @param folder takes the program's output
   */
  void editAndWriteWhileReleasedClientsWatch(String classPath, Path folder) throws Exception {
    CommandRun program = watch(classPath, folder);
    try (PlainClient hw2 = new PlainClient(hosts.frontend(2));
        ParleyClient writer = connect(hosts, 1, writersToken);
        ParleyClient friend = connect(hosts, 3, friendsToken)) {
      PlainChat chat = hw2.chat(NEIGHBOUR);
      // History comes first, so the chat is live from then on.
      assertThat(chat.await(1, PATIENCE).get(0).getMsg()).endsWith(MISTYPED);
      awaitLine(program, WatchingProgram.STARTED);
      long fresh = post(writer, "fresh");
      chat.await(2, PATIENCE);
      awaitLine(program, "fresh");

      get(writer.updatePost(WRITER, mistyped, NewPost.of(CORRECTED), List.of()));
      get(writer.updatePost(WRITER, fresh, NewPost.of("fresher"), List.of()));
      talk(writer.talks(WRITER), friend.talks(FRIEND));
      postInAGroup();
      post(writer, WatchingProgram.LAST);

      assertThat(program.await(PROGRAM_TIMEOUT).orThrow().output().lines())
          .containsExactly(WatchingProgram.STARTED, "fresh", WatchingProgram.LAST);
      chat.await(3, PATIENCE);
      assertThat(chat.leave(PATIENCE)).isEqualTo(Status.OK);
      assertThat(chat.received().stream().skip(1).map(Message::getMsg))
          .containsExactly("fresh", WatchingProgram.LAST);
    }
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      requireEdits(host);
    }
  }

  private CommandRun watch(String classPath, Path folder) throws Exception {
    String frontend = hosts.frontend(3).toString();
    return CommandRun.start(
        CommandRun.java(classPath, WatchingProgram.class, frontend, FRIEND, friendsToken), folder);
  }

  private static void awaitLine(CommandRun program, String line) {
    PATIENCE.await(
        "the program prints: " + line,
        () -> Files.readAllLines(program.outputFile()).contains(line));
  }

  /** Does everything that can happen in a talk. */
  private static void talk(Talks writer, Talks friend) throws Exception {
    long talk = get(writer.send(List.of(FRIEND), "a secret")).talk();
    long regretted = get(writer.send(talk, "regretted")).index();
    get(friend.send(talk, "safe with me"));
    assertThat(get(writer.remove(regretted))).isTrue();
    assertThat(get(writer.leave(talk))).isTrue();
    assertThat(get(friend.messages(talk, ALL)).messages())
        .map(Talks.Message::text)
        .containsExactly("", "safe with me", "a secret");
  }

  private void requireEdits(int host) throws Exception {
    try (ParleyClient friend = connect(hosts, host, friendsToken);
        PlainClient hw2 = new PlainClient(hosts.frontend(host))) {
      PostDetails old = get(friend.conversations(FRIEND).post(mistyped)).orElseThrow();
      assertThat(old.post().text()).isEqualTo(CORRECTED);
      assertThat(old.edited()).isPresent();
      PlainChat chat = hw2.chat(NEIGHBOUR);
      chat.await(3, PATIENCE);
      assertThat(chat.leave(PATIENCE)).isEqualTo(Status.OK);
      assertThat(chat.received())
          .as("the history at host %d", host)
          .map(line -> line.getMsg().replaceFirst(".* :: " + WRITER + ":", ""))
          .containsExactly(CORRECTED, "fresher", WatchingProgram.LAST);
    }
  }

  /** Subscribes the friend's phone, and makes it ring. The writer must be an administrator. */
  void announceTo(FakePhone phone) throws Exception {
    try (PlainParley plain = new PlainParley(hosts.frontend(2));
        ParleyClient writer = connect(hosts, 3, writersToken)) {
      assertThat(plain.call(friendsToken).setPush(subscription(phone)).getServerKey())
          .isEqualTo(pushKey(plain));
      long index = get(writer.community().announce(WRITER, NewPost.of("No school"), List.of()));
      assertThat(get(writer.community().announcements()))
          .map(post -> post.post().index())
          .containsExactly(index);
      PATIENCE.await(
          "the phone rings", () -> phone.rings().stream().anyMatch(ring -> ring.id() == index));
    }
  }

  /** Posts to a new group. Only a member's client that asks for groups reads it, at every host. */
  private void postInAGroup() throws Exception {
    try (ParleyClient writer = connectWithGroups(1, writersToken)) {
      Groups groups = writer.groups(WRITER);
      get(groups.create(GROUP, true));
      get(groups.add(GROUP, FRIEND));
      long post = get(groups.post(GROUP, NewPost.of("for members"), List.of()));
      for (int host = 1; host <= LocalCluster.COUNT; host++) {
        try (ParleyClient friend = connectWithGroups(host, friendsToken)) {
          assertThat(get(friend.conversations(FRIEND).post(post)))
              .map(PostDetails::group)
              .contains(GROUP);
        }
      }
    }
  }

  private ParleyClient connectWithGroups(int host, String token) {
    return ParleyClient.connect(
        hosts.frontend(host).toString(), ClientOptions.DEFAULT.withToken(token).withGroups());
  }

  private static SetPushRequest subscription(FakePhone phone) {
    return SetPushRequest.newBuilder()
        .setUser(FRIEND)
        .setEndpoint(phone.endpoint())
        .setP256Dh(phone.p256dh())
        .setAuth(phone.auth())
        .setOrigin("https://talk.example.org")
        .build();
  }

  private static long post(ParleyClient writer, String text) throws Exception {
    return get(writer.pictures(WRITER).post(NewPost.of(text), List.of()));
  }

  private static ParleyClient connect(LocalCluster hosts, int host, String token) {
    return ParleyClient.connect(
        hosts.frontend(host).toString(), ClientOptions.DEFAULT.withToken(token));
  }

  private static <T> T get(CompletableFuture<T> call) throws Exception {
    return ParleyClient.await(call);
  }
}
