package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.client.FrontendProxy;
import parley.client.TestCertificate;
import parley.client.TestCluster;
import parley.client.cli.shared.ExitCode;

/** Every kind of command speaks TLS with a frontend that serves nothing else. */
@Tag("system")
class TlsOptionTest {
  @TempDir private static Path folder;
  private static String authority;
  private static FrontendProxy frontend;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    TestCertificate certificate = TestCertificate.in(folder);
    authority = certificate.pem().toString();
    frontend = new FrontendProxy(TestCertificate.ADDRESS, certificate.forServer());
    cluster = new TestCluster(List.of(frontend));
    cluster.store().createUsers("ann");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static CommandRun run(String... command) {
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(List.of("--server", frontend.address().toString()));
    return CommandRun.of(words.toArray(String[]::new));
  }

  @Test
  void commandsThatKnowTheAuthorityAreAnswered() {
    assertThat(run("wait", "--tls-ca", authority).exitCode()).isZero();
    assertThat(run("check", "--tls-ca", authority).out()).startsWith("PARLEY OK");
    assertThat(run("status", "--tls-ca", authority).out()).contains("primary");
    assertThat(run("users", "--tls-ca", authority).out()).contains("ann");
  }

  @Test
  void nobodyElseIsBelievedAndPlaintextIsNoAnswer() {
    assertThat(run("check", "--tls", "--timeout", "30").out())
        .startsWith("PARLEY CRITICAL - 0 of 1 hosts accept posts; 127.0.0.1: port ")
        .contains("a certificate that is not trusted here");
    assertThat(run("check", "--timeout", "30").out())
        .startsWith("PARLEY CRITICAL - 0 of 1 hosts accept posts; 127.0.0.1: port ")
        .contains(" speaks TLS: add --tls or --tls-ca; frontends usually use port 3055");
  }

  @Test
  void commandsDoNotWaitForAFrontendWhereSomethingElseAnswers() {
    run("users").assertSays(ExitCode.FAILURE, " speaks TLS: ");
    run("wait").assertSays(ExitCode.FAILURE, " speaks TLS: ");
  }

  @Test
  void fileWithoutACertificateIsRefusedInOneLine() throws IOException {
    Path text = Files.writeString(folder.resolve("text"), "no certificate");
    for (Path file : List.of(folder.resolve("missing"), text)) {
      run("status", "--tls-ca", file.toString())
          .assertSays(ExitCode.USAGE, "--tls-ca", file.toString());
    }
  }
}
