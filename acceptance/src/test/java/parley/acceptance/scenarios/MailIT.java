package parley.acceptance.scenarios;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;
import parley.frontend.fake.LoopbackMailServer;
import parley.frontend.fake.LoopbackMailServer.Received;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.DeleteEmailRequest;
import parley.proto.v1.Invitee;
import parley.proto.v1.MailInvitationsRequest;
import parley.proto.v1.ParleyGrpc.ParleyBlockingStub;
import parley.proto.v1.SendEmailCodeRequest;
import parley.proto.v1.SignInRequest;
import parley.proto.v1.VerifyEmailRequest;

/** Three hosts send to a real SMTP server during failovers, outages and a restore. */
@Tag("operations")
class MailIT {
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(120);
  private static final String PASSWORD = "correct horse";

  @AutoClose private static LoopbackMailServer server;
  @AutoClose private static LocalCluster hosts;
  @TempDir private static Path scratch;
  private static String token;

  private final CompletableFuture<Received> heldMail = new CompletableFuture<>();
  private final CompletableFuture<Void> reply = new CompletableFuture<>();

  @BeforeAll
  static void startHosts() throws Exception {
    server = new LoopbackMailServer();
    hosts = LocalCluster.create(RealHosts.home());
    Files.writeString(
        hosts.conf().resolve("parley.conf"),
        "\n%smail.per.hour=360000\nweb.address=http://%s\n"
            .formatted(server.settings(), hosts.web(1)),
        StandardOpenOption.APPEND);
    hosts.start();
    try (PlainParley first = new PlainParley(hosts.frontend(1))) {
      first
          .call()
          .createUser(CreateUserRequest.newBuilder().setName("ann").setPassword(PASSWORD).build());
    }
    String[] operator = {
      "--server", hosts.frontend(1).toString(), "--data", hosts.data(1).toString()
    };
    parley(1, List.of("member", "ann", "--administrator"), operator).orThrow();
    signIn();
  }

  @AfterEach
  void healServer() {
    reply.complete(null);
    server.heal();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void killingThePrimaryLosesNoMailAndRepeatsAtMostOne(boolean wholeHost) throws Exception {
    String domain = wholeHost ? "@host.example.org" : "@service.example.org";
    List<String> addresses = IntStream.range(0, 200).mapToObj(i -> "parent" + i + domain).toList();
    holdReplyTo(80);
    invite(addresses);
    awaitHeldMail();

    if (wholeHost) {
      hosts.powerOff(Set.of(hosts.awaitPrimary()));
    } else {
      hosts.killPrimary();
    }
    reply.complete(null);
    awaitMails(addresses);
    hosts.start();
    drainQueue("last" + domain);

    assertThat(recipients()).filteredOn(addresses::contains).hasSizeBetween(200, 201);
  }

  @Test
  void postsSucceedWhileTheServerHangs() {
    holdReplyTo(1);
    invite(List.of("slow@example.org"));
    awaitHeldMail();

    IntStream.range(0, 50).forEach(i -> post("hanging " + i));

    reply.complete(null);
    drainQueue("after.slow@example.org");
    // If a post had waited for the mail's timeout, the mail would have been repeated.
    assertThat(server.mailsTo("slow@example.org")).hasSize(1);
  }

  @Test
  void statusNamesAnOutageAndMailsOutlastIt() throws Exception {
    server.refuse(LoopbackMailServer.FROM, "421 4.3.2 Shutting down");
    invite(List.of("patient@example.org"));
    PATIENCE.await("the status names the outage", () -> status().contains("no email can be sent"));
    assertThat(status()).contains("421", "mail.").doesNotContain("patient@");
    post("during the outage");

    server.heal();
    awaitMails(List.of("patient@example.org"));
    PATIENCE.await("the warning ends", () -> !status().contains("no email can be sent"));
  }

  @Test
  void backupHasNoCodeAndARestoreSendsNothingOld(@TempDir Path folder) throws Exception {
    post("a post in the backup");
    holdReplyTo(1);
    invite(List.of("queued@example.org"));
    String code = find("/invite/([\\w-]+)", awaitHeldMail());
    assertThat(filesWith(code)).isNotEmpty();
    Path backup = folder.resolve("backup");
    parley(1, List.of("backup", backup.toString()), hosts.hostOptions(1)).orThrow();
    try (InputStream log = new GZIPInputStream(Files.newInputStream(backup))) {
      assertThat(new String(log.readAllBytes(), ISO_8859_1))
          .contains("a post in the backup")
          .doesNotContain(code, "queued@example.org");
    }
    reply.complete(null);
    awaitErased(code);

    hosts.stop();
    int before = server.mails().size();
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      parley(host, List.of("restore", backup.toString(), "--yes"), hosts.hostOptions(host))
          .orThrow();
    }
    hosts.start();
    signIn();
    drainQueue("restored@example.org");
    assertThat(recipients().stream().skip(before)).containsExactly("restored@example.org");
  }

  @Test
  void noFileKeepsARemovedAddress() throws Exception {
    String address = "private.ann@example.org";
    var request = SendEmailCodeRequest.newBuilder().setUser("ann").setAddress(address);
    call(ann -> ann.sendEmailCode(request.setPassword(PASSWORD).build()));
    awaitMails(List.of(address));
    String code = find("(\\d{8})", server.mailsTo(address).get(0));
    call(ann ->
        ann.verifyEmail(VerifyEmailRequest.newBuilder().setUser("ann").setCode(code).build()));
    assertThat(filesWith(address)).isNotEmpty();

    call(ann -> ann.deleteEmail(DeleteEmailRequest.newBuilder().setUser("ann").build()));

    awaitErased(address);
    assertThat(server.mailsTo(address)).as("the code and the notice").hasSize(2);
  }

  /**
   * The server stores the mail with this number, counted from now, and waits for {@link #reply}.
   */
  private void holdReplyTo(int number) {
    AtomicInteger count = new AtomicInteger();
    List<Received> earlier = server.mails();
    server.beforeReply(mail -> {
      if (!earlier.contains(mail) && count.incrementAndGet() == number) {
        heldMail.complete(mail);
        reply.join();
      }
    });
  }

  private Received awaitHeldMail() {
    PATIENCE.await("the server holds a mail", heldMail::isDone, () -> (long) server.mails().size());
    return heldMail.join();
  }

  /** Invitations leave in order, so every earlier one is finished when this one arrives. */
  private static void drainQueue(String address) {
    invite(List.of(address));
    awaitMails(List.of(address));
  }

  private static void awaitMails(List<String> addresses) {
    PATIENCE.await(
        "all mails arrive",
        () -> recipients().containsAll(addresses),
        () -> (long) Set.copyOf(recipients()).size());
  }

  private static List<String> recipients() {
    return server.mails().stream().map(Received::to).toList();
  }

  private static String find(String pattern, Received mail) {
    return Pattern.compile(pattern)
        .matcher(mail.text())
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  /** Ignores the two WAL files, which a replica overwrites only within five minutes. */
  private static void awaitErased(String text) {
    PATIENCE.await(
        "no file contains " + text,
        () -> filesWith(text).stream().allMatch(file -> file.matches(".*/timeline\\.log\\d?")));
  }

  /** Searches the data and the log files of all hosts. Files may vanish meanwhile. */
  private static List<String> filesWith(String text) throws IOException, InterruptedException {
    List<String> grep = new ArrayList<>(List.of("grep", "-rlsF", "-e", text));
    IntStream.rangeClosed(1, LocalCluster.COUNT)
        .mapToObj(host -> hosts.data(host).toString())
        .distinct()
        .forEach(grep::add);
    return CommandRun.start(grep, scratch).await(COMMAND_TIMEOUT).output().lines().toList();
  }

  private static void invite(List<String> addresses) {
    var request = MailInvitationsRequest.newBuilder();
    addresses.forEach(address -> request.addInvitees(Invitee.newBuilder().setAddress(address)));
    call(ann -> ann.mailInvitations(request.build()));
  }

  private static void post(String text) {
    var request = CreatePostRequest.newBuilder().setAuthor("ann").setText(text).setRequestId(text);
    assertThat(call(ann -> ann.createPost(request.build())).getText()).isEqualTo(text);
  }

  /** Calls the frontend that sends the mails. */
  private static <T> T call(Function<ParleyBlockingStub, T> method) {
    try (PlainParley frontend = new PlainParley(hosts.frontend(hosts.awaitPrimary()))) {
      return method.apply(frontend.call(token));
    }
  }

  private static void signIn() {
    try (PlainParley first = new PlainParley(hosts.frontend(1))) {
      var request = SignInRequest.newBuilder().setName("ann").setPassword(PASSWORD);
      token = first.call().signIn(request.build()).getToken();
    }
  }

  private static String status() throws IOException, InterruptedException {
    return parley(1, List.of("status"), "--server", hosts.frontends()).output();
  }

  private static CommandRun.Result parley(int host, List<String> command, String... options)
      throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(command);
    all.addAll(List.of(options));
    return hosts.scriptOn(host, "parley", all.toArray(String[]::new)).await(COMMAND_TIMEOUT);
  }
}
