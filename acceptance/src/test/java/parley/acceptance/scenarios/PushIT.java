package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import com.google.gson.JsonParser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePhone.Ring;
import parley.frontend.fake.FakePushService;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.ParleyGrpc.ParleyBlockingStub;
import parley.proto.v1.SendMessageRequest;
import parley.proto.v1.SetPushRequest;
import parley.proto.v1.SignInRequest;
import parley.proto.v1.TalkMessage;

/** Phones behind a stand-in for the push service ring, whichever process of the hosts dies. */
@Tag("operations")
class PushIT {
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(120);
  private static final String PASSWORD = "correct horse";
  private static final int USERS = 25;

  /** Each phone needs a token, and each token costs a host the check of a password. */
  private static final int PHONES_EACH = 4;

  private static final int KILLS = 6;
  private static final int MENTIONS_PER_KILL = 25;

  /** Opens a message with the library that the author of the standard has written. */
  private static final String OPEN =
      """
      const [secret, authSecret, body, version, salt, dh] = process.argv.slice(2);
      const privateKey = require('crypto').createECDH('prime256v1');
      privateKey.setPrivateKey(Buffer.from(secret, 'hex'));
      const keys = version === 'aesgcm' ? {salt, dh} : {};
      const text = require('http_ece')
          .decrypt(Buffer.from(body, 'base64'), {version, privateKey, authSecret, ...keys});
      console.log(text.toString());
      """;

  private static FakePushService service;
  private static LocalCluster hosts;
  private static String alice;

  private PlainParley frontend;

  @BeforeAll
  static void startHosts() throws Exception {
    service = new FakePushService();
    hosts = LocalCluster.create(RealHosts.home());
    Files.writeString(
        hosts.conf().resolve("parley.conf"),
        "\npush.local=" + service.origin() + "\n",
        StandardOpenOption.APPEND);
    hosts.start();
    try (PlainParley first = new PlainParley(hosts.frontend(1))) {
      signUp(first.call(), "alice");
      alice = signIn(first.call(), "alice");
    }
    String server = hosts.frontend(1).toString();
    String data = hosts.data(1).toString();
    hosts
        .scriptOn(
            1, "parley", "member", "alice", "--administrator", "--server", server, "--data", data)
        .await(COMMAND_TIMEOUT)
        .orThrow();
  }

  @AfterAll
  static void stopHosts() {
    try {
      hosts.close();
    } finally {
      service.close();
    }
  }

  @BeforeEach
  void connect() {
    hosts.awaitServing();
    frontend = new PlainParley(hosts.frontend(1));
  }

  @AfterEach
  void disconnect() {
    frontend.close();
  }

  @Test
  void eachMentionRingsWhileFrontendsAndPrimariesAreKilled() throws Exception {
    List<List<FakePhone>> phones =
        IntStream.range(0, USERS).mapToObj(this::userWithPhones).toList();
    Map<Integer, List<Long>> mentions = new HashMap<>();

    for (int i = 0; i < KILLS * MENTIONS_PER_KILL; i++) {
      int user = i % USERS;
      long index = post("hello @user" + user, false);
      mentions.computeIfAbsent(user, first -> new ArrayList<>()).add(index);
      if ((i + 1) % MENTIONS_PER_KILL == 0) {
        kill(i / MENTIONS_PER_KILL);
      }
      awaitRung(phones.get(user), index);
    }
    long begunNanos = System.nanoTime();
    long announcement = post("The school is closed today", true);
    List<FakePhone> all = phones.stream().flatMap(List::stream).toList();
    awaitRung(all, announcement);
    Duration announcing = Duration.ofNanos(System.nanoTime() - begunNanos);

    mentions.forEach((user, indexes) -> {
      indexes.add(announcement);
      phones.get(user).forEach(phone -> assertThat(ids(phone)).hasSameElementsAs(indexes));
    });
    int wanted = KILLS * MENTIONS_PER_KILL * PHONES_EACH + all.size();
    int again = all.stream().mapToInt(phone -> phone.rings().size()).sum() - wanted;
    System.out.printf(
        "%d phones, %d kills: %d messages rang, %d rang again; an announcement took %d ms%n",
        all.size(), KILLS, wanted, again, announcing.toMillis());
    assertThat(again).as("messages that rang again, of %d", wanted).isLessThan(wanted / 3);
  }

  /** Kills each frontend in turn, then two primaries, and then the frontend that sends. */
  private void kill(int turn) throws Exception {
    if (turn < LocalCluster.COUNT) {
      hosts.killFrontend(turn + 1);
    } else if (turn < KILLS - 1) {
      hosts.killPrimary();
    } else {
      hosts.killFrontend(hosts.awaitPrimary());
    }
    disconnect();
    connect();
  }

  @Test
  void messageRingsAndALibraryOpensBothEncodings(@TempDir Path folder) throws Exception {
    signUp(frontend.call(), "bob");
    List<FakePhone> phones = List.of(subscribe("bob", false), subscribe("bob", true));

    TalkMessage message =
        frontend
            .call(alice)
            .sendMessage(
                SendMessageRequest.newBuilder()
                    .setAuthor("alice")
                    .addPeople("bob")
                    .setText("Grüße 🎉")
                    .setRequestId(UUID.randomUUID().toString())
                    .build());

    awaitRung(phones, message.getIndex());
    for (FakePhone phone : phones) {
      assertThat(phone.rings().get(0).text("body")).isEqualTo("Grüße 🎉");
      assertThat(phone.rings().get(0).text("url")).isEqualTo("/messages/" + message.getTalk());
    }
    String install = "npm install --prefer-offline --fetch-retries=0 --prefix %s http_ece@1.2.1";
    assumeThat(run(List.of("sh", "-c", install.formatted(folder)), folder).status())
        .as("whether npm installs http_ece")
        .isZero();
    for (FakePhone phone : phones) {
      assertThat(JsonParser.parseString(open(phone, folder)))
          .isEqualTo(phone.rings().get(0).json());
    }
  }

  private static String open(FakePhone phone, Path folder) throws Exception {
    Ring ring = phone.rings().get(0);
    List<String> command =
        List.of(
            "node",
            Files.writeString(folder.resolve("open.cjs"), OPEN).toString(),
            phone.privateKey(),
            phone.auth(),
            ring.sealed(),
            ring.headers().get("content-encoding"),
            ring.headers().getOrDefault("encryption", "").replace("salt=", ""),
            ring.headers().getOrDefault("crypto-key", "").replaceAll("^dh=|;.*", ""));
    return run(command, folder).orThrow().output();
  }

  @Test
  void statusSaysWhyPhonesStaySilentAndTheNextHostSendsWhatWaited() throws Exception {
    signUp(frontend.call(), "carol");
    FakePhone phone = subscribe("carol", true);
    long index;
    service.vanish();
    try {
      index = post("hello @carol", false);
      PATIENCE.await("the status names the problem", () -> status().contains("phones stay silent"));
    } finally {
      service.comeBack();
    }

    hosts.killPrimary();

    awaitRung(List.of(phone), index);
    hosts.awaitServing();
    assertThat(status()).doesNotContain("phones stay silent");
  }

  private static String status() throws Exception {
    return hosts
        .script("parley", "status", "--server", hosts.frontends())
        .await(COMMAND_TIMEOUT)
        .output();
  }

  private static CommandRun.Result run(List<String> command, Path folder) throws Exception {
    return CommandRun.start(command, folder).await(COMMAND_TIMEOUT);
  }

  private static void awaitRung(List<FakePhone> phones, long index) {
    PATIENCE.await(
        "all phones ring for index " + index,
        () -> phones.stream().allMatch(phone -> ids(phone).contains(index)),
        () -> (long) service.requests());
  }

  private static List<Long> ids(FakePhone phone) {
    return phone.rings().stream().map(Ring::id).toList();
  }

  private List<FakePhone> userWithPhones(int number) {
    String name = "user" + number;
    signUp(frontend.call(), name);
    return IntStream.range(0, PHONES_EACH).mapToObj(i -> subscribe(name, i % 2 == 0)).toList();
  }

  private FakePhone subscribe(String user, boolean standard) {
    FakePhone phone = service.phone();
    frontend
        .call(signIn(frontend.call(), user))
        .setPush(
            SetPushRequest.newBuilder()
                .setUser(user)
                .setEndpoint(phone.endpoint())
                .setP256Dh(phone.p256dh())
                .setAuth(phone.auth())
                .setStandard(standard)
                .addAlerts("mention")
                .build());
    return phone;
  }

  private long post(String text, boolean announces) {
    return frontend
        .call(alice)
        .createPost(
            CreatePostRequest.newBuilder()
                .setAuthor("alice")
                .setText(text)
                .setAnnounce(announces)
                .setRequestId(UUID.randomUUID().toString())
                .build())
        .getIndex();
  }

  private static void signUp(ParleyBlockingStub frontend, String name) {
    frontend.createUser(CreateUserRequest.newBuilder().setName(name).setPassword(PASSWORD).build());
  }

  private static String signIn(ParleyBlockingStub frontend, String name) {
    return frontend
        .signIn(SignInRequest.newBuilder().setName(name).setPassword(PASSWORD).build())
        .getToken();
  }
}
