package parley.frontend.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.LoopbackMailServer;

@Tag("system")
class MailCommandTest {
  private static final String ANN = "ann@example.org";

  @TempDir Path conf;

  private final LoopbackMailServer server = new LoopbackMailServer();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @BeforeEach
  void configure() throws IOException {
    Files.writeString(conf.resolve("zoo.cfg"), "server.1=127.0.0.1:2888:3888\n");
    Files.writeString(
        conf.resolve("parley.conf"), server.settings() + "web.address=https://talk.example.org");
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void printsTheReplyToAnAcceptedMail() {
    assertThat(run("test", ANN)).isZero();
    assertThat(out.toString()).contains("250 Queued");
    assertThat(server.mailsTo(ANN).get(0).text()).contains("https://talk.example.org");
  }

  @Test
  void printsTheReplyToARejectedMail() {
    server.refuse(ANN, "554 5.7.1 No relaying");
    assertThat(run("test", ANN)).isEqualTo(1);
    assertThat(err.toString()).hasLineCount(1).contains("554 5.7.1 No relaying");
    assertThat(out.toString()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"test,ann,is not an email address", "send,ann@example.org,no command"})
  void wrongUsageSendsNothing(String action, String address, String message) {
    assertThat(run(action, address)).isEqualTo(2);
    assertThat(err.toString()).hasLineCount(1).contains(message);
    assertThat(server.mails()).isEmpty();
  }

  @Test
  void namesTheMissingSetting() throws IOException {
    Files.delete(conf.resolve("parley.conf"));
    assertThat(run("test", ANN)).isEqualTo(2);
    assertThat(err.toString()).contains("has no mail.server");
  }

  private int run(String action, String address) {
    return MailCommand.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(action, address, "--conf", conf.toString(), "--data", conf.toString());
  }
}
