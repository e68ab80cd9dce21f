package parley.frontend.mail.smtp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.config.MailSettings;
import parley.common.config.Secret;
import parley.frontend.fake.FakeMailServer;
import parley.frontend.mail.smtp.MailException.Kind;

/** Checks the commands of whole sessions, against a scripted server on loopback. */
@Tag("system")
class SmtpSessionTest {
  private static final Mail MAIL = new Mail("7", 0, "ann@example.org", "Hello", "Text", "");
  private static final String ONE_MAIL = "MAIL RCPT DATA . ";
  private static final String HANG_UP = "hang up";
  private static final String SILENCE = "silence";

  private final List<String> commands = new CopyOnWriteArrayList<>();

  /** Replaces the usual replies, by command. */
  private final Map<String, String> replies = new ConcurrentHashMap<>();

  private final List<IOException> serverFailures = new CopyOnWriteArrayList<>();
  private final Thread server = new Thread(this::serve);
  private ServerSocket listener;
  private volatile Socket connection;
  private SmtpClient client;

  @BeforeEach
  void start() throws IOException {
    listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    server.start();
    client =
        new SmtpClient(
            new MailSettings(
                "smtp://127.0.0.1:" + listener.getLocalPort(),
                "talk@example.org",
                "",
                new Secret(""),
                "",
                "",
                1,
                0,
                FakeMailServer.ORIGIN));
  }

  @AfterEach
  void stop() throws Exception {
    client.close();
    listener.close();
    server.join();
  }

  @Test
  void sixtyMailsNeedOneSessionWithoutNoop() throws Exception {
    for (int i = 0; i < 60; i++) {
      client.send(MAIL);
    }
    client.close();

    assertCommands("EHLO " + ONE_MAIL.repeat(60) + "QUIT");
  }

  @Test
  void sessionEndsWithQuitAfterARejection() {
    replies.put("RCPT", "552 5.2.2 Mailbox full");

    assertThat(failure()).isEqualTo(Kind.REJECTED);
    assertCommands("EHLO MAIL RCPT RSET QUIT");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "421 Timeout\r\n", "451 4.4.2 Timeout waiting for data\r\n"})
  void connectionThatTheServerClosedWhileIdleCostsNoMail(String farewell) throws Exception {
    client.send(MAIL);
    connection.getOutputStream().write(farewell.getBytes(US_ASCII));
    connection.close();

    client.send(MAIL);

    assertThat(commands).filteredOn("EHLO"::equals).hasSize(2);
    assertThat(commands).filteredOn("."::equals).hasSize(2);
  }

  @Test
  void mailIsNotRepeatedOnceTheServerMayHaveIt() throws Exception {
    client.send(MAIL);
    replies.put(".", HANG_UP);

    assertThat(failure()).isEqualTo(Kind.UNAVAILABLE);
    assertCommands("EHLO " + ONE_MAIL.repeat(2));
  }

  @Test
  void refusedSenderIsTriedOnOneNewConnectionOnly() throws Exception {
    client.send(MAIL);
    replies.put("MAIL", "550 5.7.1 Not now");

    assertThat(failure()).isEqualTo(Kind.UNAVAILABLE);
    assertThat(Collections.frequency(commands, "EHLO")).isEqualTo(2);
    assertThat(Collections.frequency(commands, "QUIT")).isEqualTo(2);
  }

  @Test
  void serverThatIgnoresQuitDelaysNoMail() throws Exception {
    replies.put("QUIT", SILENCE);
    client.send(MAIL);
    client.close();
    replies.clear();

    client.send(MAIL);

    assertCommands("EHLO " + ONE_MAIL + "QUIT EHLO " + ONE_MAIL);
  }

  private Kind failure() {
    return assertThrows(MailException.class, () -> client.send(MAIL)).kind();
  }

  private void assertCommands(String expected) {
    assertThat(String.join(" ", commands))
        .as("failures of the server: %s", serverFailures)
        .isEqualTo(expected.strip());
  }

  private void serve() {
    while (!listener.isClosed()) {
      try (Socket accepted = listener.accept()) {
        connection = accepted;
        converse(accepted);
      } catch (IOException e) {
        serverFailures.add(e); // Tests close connections on purpose.
      }
    }
  }

  private void converse(Socket socket) throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    socket.getOutputStream().write("220 Ready\r\n".getBytes(US_ASCII));
    boolean isInText = false;
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      if (isInText && !line.equals(".")) {
        continue;
      }
      String command = line.split(" ", 2)[0];
      isInText = command.equals("DATA");
      String usual = isInText ? "354 Go on" : command.equals("QUIT") ? "221 Bye" : "250 Ok";
      String reply = replies.getOrDefault(command, usual);
      commands.add(command);
      if (reply.equals(HANG_UP)) {
        return;
      } else if (!reply.equals(SILENCE)) {
        socket.getOutputStream().write((reply + "\r\n").getBytes(US_ASCII));
      }
    }
  }
}
