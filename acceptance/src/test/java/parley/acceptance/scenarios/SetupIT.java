package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Machine.DOMAIN;
import static parley.acceptance.scenarios.Machine.TIMEOUT;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.ProgressWait;

/** From the package on an empty Debian to a parent's first post, with the usual mistakes. */
@ExtendWith(DebianImage.Minimal.class)
@InLaboratory
@Tag("operations")
class SetupIT {
  private static final String SETUP = "parley setup --administrator alice --domain ";
  private static final String TYPO = "tlak.parley.test";
  private static final String AS_USER = "runuser -u nobody -- ";

  @TempDir Path folder;
  private DebianMachine machine;

  @Test
  void setupLeadsToAParentsFirstPost() throws Exception {
    try (Network network = Network.ofThisProcess();
        Pebble authority = new Pebble(folder, network.address(1))) {
      machine = DebianMachine.create(new DebianImage.Minimal(), network, 1, authority, folder);
      authority.start(86_400);
      machine.run("sed -i s/^frontend.port=.*/frontend.port=4055/ /etc/parley/parley.conf");
      assertThat(machine.fail(AS_USER + SETUP + DOMAIN)).contains("sudo parley setup");
      assertThat(machine.fail("parley setup")).contains("pass --domain");
      assertThat(machine.fail(SETUP + DOMAIN)).contains("not found in DNS", "A record");
      machine.addRecord(authority, DOMAIN, machine.address());
      machine.addRecord(authority, TYPO, network.address(2));
      failOnATakenPort();
      failOnTheCertificate();

      String lost = machine.run(SETUP + DOMAIN);
      String link = machine.run("parley setup");
      assertThat(List.of(lost, link))
          .allMatch(each -> each.matches("https://" + DOMAIN + "/invite/\\S+#setup"));
      assertThat(machine.run("parley invite --list")).hasLineCount(1);
      useThePage(link);

      assertThat(machine.run(SETUP + DOMAIN)).as("a link to an account in use").isEmpty();
      assertThat(machine.fail(SETUP + TYPO)).contains("already in use at " + DOMAIN);
      assertThat(machine.fail("parley setup --administrator bob")).contains("already alice");
      assertThat(machine.run("parley status --timeout 30"))
          .contains("2 users, 1 post", "only one copy");
      assertThat(machine.fail(AS_USER + "cat /etc/parley/parley.conf"))
          .contains("Permission denied");
      assertThat(machine.run(AS_USER + "parley status --timeout 30"))
          .contains("primary", "only one copy");
      assertThat(machine.run("parley check --timeout 30 || true"))
          .contains("PARLEY WARNING", "holds the data and all its backups");
      machine.run("parley destination --none");
      assertThat(machine.run("parley check --timeout 30 || true"))
          .doesNotContain("all its backups");
      for (int port : List.of(2181, 2888, 3888, 3056, 4055, 8055)) {
        assertThat(machine.accepts(port)).as("port %d", port).isFalse();
      }
    } finally {
      Browser.quitIdle();
    }
  }

  private void failOnATakenPort() throws Exception {
    CommandRun webServer =
        machine.start(
            "exec perl -MIO::Socket::INET -e '$s = IO::Socket::INET->new(LocalPort => 80, Listen =>"
                + " 5); sleep'");
    PATIENCE.await("another server has port 80", () -> machine.accepts(80));
    assertThat(machine.fail(SETUP + DOMAIN)).contains("port 80", "another program");
    assertThat(machine.file("var/lib/parley")).isEmptyDirectory();
    webServer.kill();
    webServer.await(TIMEOUT);
  }

  private void failOnTheCertificate() throws Exception {
    CommandRun setup = machine.start("(echo %s; echo alice) | parley setup".formatted(TYPO));
    new ProgressWait(TIMEOUT)
        .lookingEvery(Duration.ofMillis(50))
        .await("the host is public", () -> machine.accepts(443) || !setup.isRunning());
    CommandRun.Result firstSeen = machine.start(AS_USER + "parley users").await(TIMEOUT);

    CommandRun.Result result = setup.await(TIMEOUT);
    assertThat(result.errors())
        .contains(
            "Show link previews?",
            "is not this machine",
            "HTTPS does not work yet",
            "does not certify " + TYPO);
    assertThat(result.status()).isOne();
    assertThat(result.output()).isEmpty();
    assertThat(firstSeen.errors()).contains("sign in");
  }

  private void useThePage(String link) throws IOException {
    String invitation;
    try (Reader alice = open(link)) {
      alice.type("[name=newPassword]", "violet kettle 83 moon");
      alice.type("main form button.primary", Keys.ENTER.toString());
      alice.type("[data-setup] [name=name]", "Oak School");
      alice.type("[name=displayName]", "Ms Miller");
      alice.assertAccessible();
      alice.type("main form button.primary", Keys.ENTER.toString());
      alice.await("[data-setup='3']");
      alice.type("main form button.primary", Keys.ENTER.toString());
      alice.await("[data-action=finish-setup]");
      alice.assertAccessible();
      alice.type("main form button.primary", Keys.ENTER.toString());
      invitation = alice.await("dialog textarea").getDomProperty("value");
    }
    try (Reader parent = open(invitation)) {
      parent.awaitShown("Oak School");
      parent.type("[name=displayName]", "Ben Adler");
      parent.type("[name=name]", "ben");
      parent.type("[name=password]", "amber ladder 17 fjord");
      parent.type("main form button.primary", Keys.ENTER.toString());
      parent.await("[data-welcome]");
      parent.goTo("/");
      parent.write("Hello from a parent");
      parent.awaitRead(List.of("Hello from a parent"));
    }
  }

  private Reader open(String link) {
    Reader reader = Reader.openHttps(DOMAIN, machine.address(), PATIENCE);
    reader.usePhone();
    reader.goTo(link.substring(link.indexOf("/invite/")));
    return reader;
  }
}
