package parley.acceptance.scenarios;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.CodeUser.SIGNED_IN;
import static parley.acceptance.scenarios.CodeUser.outcome;
import static parley.client.v1.ParleyClient.await;

import com.google.common.io.BaseEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.Laboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.RealHosts;
import parley.client.v1.ParleyClient;
import parley.frontend.fake.FakePasskey;
import parley.proto.v1.AddPasskeyRequest;
import parley.proto.v1.CreatePasskeyChallengeRequest;
import parley.proto.v1.CreatePasskeyOptionsRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SignInRequest;

/** Second factors hold with a wrong clock, a dead host and a restore. */
@InLaboratory
@Tag("operations")
class SecondFactorIT implements Scenario {

  private static final List<Integer> HOSTS = List.of(1, 2, 3);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final String CREATE =
      """
      const publicKey = PublicKeyCredential.parseCreationOptionsFromJSON(JSON.parse(arguments[0]));
      return JSON.stringify(await navigator.credentials.create({publicKey}));
      """;
  private static final String GET =
      """
      const publicKey = PublicKeyCredential.parseRequestOptionsFromJSON(JSON.parse(arguments[0]));
      return JSON.stringify(await navigator.credentials.get({publicKey}));
      """;

  @TempDir private Path folder;
  @AutoClose private LocalCluster hosts;

  @Override
  public LocalCluster hosts() {
    return hosts;
  }

  @Test
  void codesWorkAtEveryHostWhileOneClockIsWrong() throws Exception {
    create(Equipment.PLAIN.withClocks());
    start();
    int primary = hosts.awaitPrimary();
    for (int wrong : List.of(primary, primary % LocalCluster.COUNT + 1)) {
      ActiveFault clock = inject(Kind.SET_CLOCK.of(wrong, wrong == primary ? 10 : -10));
      for (int host : HOSTS) {
        CodeUser user = CodeUser.create(hosts, wrong, "user%d-%d".formatted(wrong, host));
        String code = user.nextCode();
        assertThat(user.signIn(host, code)).as("at host %d", host).isEqualTo(SIGNED_IN);
        assertThat(user.signIn(wrong, code)).isEqualTo("CODE_ALREADY_USED");
      }
      clock.heal();
    }
    assertThat(hosts.awaitPrimary()).isEqualTo(primary);
  }

  @Test
  void passkeyCeremoniesEndAtAnotherHostAfterTheFirstHasDied() throws Exception {
    create(Equipment.PLAIN);
    setWebAddress("http://localhost:" + hosts.web(1).port());
    start();
    CodeUser ann = CodeUser.create(hosts, 1, "ann");
    try (Reader browser = Reader.openAsLocalhost(hosts.web(1), PATIENCE)) {
      browser.goTo("/");
      browser.addAuthenticator(true);
      String options = creationOptions(ann, 1);
      String challenge = challenge(1);

      inject(Kind.KILL_HOST.of(1));
      hosts.awaitPrimary();

      addPasskey(ann, 2, (String) browser.runAsync(CREATE, options));
      String passkey = (String) browser.runAsync(GET, challenge);
      assertThat(signIn(3, passkey)).isEqualTo(SIGNED_IN);
      assertThat(signIn(2, passkey)).as("a replay").isEqualTo("PASSKEY_REFUSED");
    } finally {
      Browser.quitIdle();
    }
  }

  @Test
  void aBackupHasNoCodeSecretAndItsRestoreKeepsTheOtherFactors() throws Exception {
    create(Equipment.PLAIN);
    setWebAddress(FakePasskey.ORIGIN);
    start();
    CodeUser before = CodeUser.create(hosts, 1, "ann");
    // A start moves all committed entries from the WAL into the tables.
    hosts.awaitLevel();
    hosts.stop(2).orThrow();
    hosts.start(2).orThrow();
    hosts.awaitServing();
    assertThat(filesWith(before.secret())).isNotEmpty();
    CodeUser ann = before.withNewApp(1);
    PATIENCE.await("the old secret is erased", () -> filesWith(before.secret()).isEmpty());
    FakePasskey passkey = new FakePasskey();
    addPasskey(ann, 1, passkey.create(creationOptions(ann, 1)));

    Path backup = folder.resolve("backup");
    onHost(1, "backup", backup.toString());
    try (InputStream in = new GZIPInputStream(Files.newInputStream(backup))) {
      assertThat(new String(in.readAllBytes(), ISO_8859_1))
          .contains("Ann's phone")
          .doesNotContain(bytesOf(before.secret()), bytesOf(ann.secret()));
    }
    hosts.stop();
    for (int host : HOSTS) {
      onHost(host, "restore", backup.toString(), "--yes");
    }
    start();

    String lost = "AUTHENTICATOR_LOST_IN_RESTORE";
    assertThat(ann.signIn(1, "")).isEqualTo("SECOND_FACTOR_REQUIRED");
    assertThat(ann.signIn(2, ann.nextCode())).isEqualTo(lost);
    assertThat(ann.signIn(3, Oathtool.code("A".repeat(32), 1))).as("of zeros").isEqualTo(lost);
    assertThat(ann.signIn(1, ann.recoveryCodes().get(0))).isEqualTo(SIGNED_IN);
    assertThat(signIn(2, passkey.get(challenge(3)))).isEqualTo(SIGNED_IN);
  }

  private void create(Equipment equipment) throws Exception {
    hosts = LocalCluster.create(RealHosts.home(), Network.ofThisProcess(), equipment);
    hosts.addSettings(Laboratory.PLAINTEXT_HOSTS);
  }

  private void setWebAddress(String address) throws IOException {
    Files.writeString(
        hosts.conf().resolve("parley.conf"),
        "\nweb.address=" + address + "\n",
        StandardOpenOption.APPEND);
  }

  private void start() throws Exception {
    hosts.start();
    hosts.awaitServing();
  }

  private void onHost(int host, String... command) throws Exception {
    String[] arguments =
        Stream.concat(Stream.of(command), Stream.of(hosts.hostOptions(host)))
            .toArray(String[]::new);
    hosts.scriptOn(host, "parley", arguments).await(TIMEOUT).orThrow();
  }

  private static String creationOptions(CodeUser user, int host) throws Exception {
    var request = CreatePasskeyOptionsRequest.newBuilder().setUser(user.name()).build();
    try (ParleyClient client = user.connect(host)) {
      return await(client.call(ParleyGrpc.getCreatePasskeyOptionsMethod(), request)).getJson();
    }
  }

  private static void addPasskey(CodeUser user, int host, String passkey) throws Exception {
    var request =
        AddPasskeyRequest.newBuilder()
            .setUser(user.name())
            .setLabel("Ann's phone")
            .setPasskey(passkey);
    try (ParleyClient client = user.connect(host)) {
      // This read is retried until the host serves; the write is not.
      await(client.accounts().secondFactors(user.name()).status());
      await(client.call(ParleyGrpc.getAddPasskeyMethod(), request.build()));
    }
  }

  private String challenge(int host) throws Exception {
    var request = CreatePasskeyChallengeRequest.getDefaultInstance();
    try (ParleyClient client =
        ParleyClient.connect(hosts.frontend(host).toString(), Laboratory.PLAINTEXT_CLIENT)) {
      return await(client.call(ParleyGrpc.getCreatePasskeyChallengeMethod(), request)).getJson();
    }
  }

  private String signIn(int host, String passkey) throws InterruptedException {
    var request = SignInRequest.newBuilder().setPasskey(passkey).build();
    try (ParleyClient client =
        ParleyClient.connect(hosts.frontend(host).toString(), Laboratory.PLAINTEXT_CLIENT)) {
      return outcome(client.call(ParleyGrpc.getSignInMethod(), request));
    }
  }

  /** Returns a secret's bytes as text, one character each. */
  private static String bytesOf(String secretBase32) {
    return new String(BaseEncoding.base32().decode(secretBase32), ISO_8859_1);
  }

  /** Ignores the two WAL files, which a replica overwrites only within five minutes. */
  private List<String> filesWith(String secretBase32) throws IOException, InterruptedException {
    // A pattern can't span lines, so this searches for the secret's longest line.
    String line =
        Collections.max(
            List.of(bytesOf(secretBase32).split("\n")), Comparator.comparingInt(String::length));
    Path pattern = Files.writeString(folder.resolve("pattern"), line, ISO_8859_1);
    List<String> grep =
        new ArrayList<>(
            List.of(
                "env",
                "LC_ALL=C",
                "grep",
                "-rlsaF",
                "--exclude=timeline.log*",
                "--file=" + pattern));
    HOSTS.forEach(host -> grep.add(hosts.data(host).toString()));
    return CommandRun.start(grep, folder).await(TIMEOUT).output().lines().toList();
  }
}
