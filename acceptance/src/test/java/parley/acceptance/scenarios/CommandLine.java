package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.load.ChatClient;
import parley.acceptance.load.Messenger;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;

/** What {@code scripts/parley} owes a terminal, and a file. */
interface CommandLine extends Scenario {
  Duration COMMAND_TIMEOUT = Duration.ofSeconds(60);

  @ParameterizedTest
  @CsvSource({
    "shell somebody, Welcome, 130",
    "load --rate 10 --seconds 600, 0%, 130",
    "replay FILE --speed 1, 0%, 130",
    "timeline somebody --live, words, 0"
  })
  default void ctrlCEndsItAndLeavesTheTerminalAsItWas(
      String arguments, String shown, int status, @TempDir Path folder) throws Exception {
    prepare();
    String command = parley(arguments.replace("FILE", slowTrace(folder).toString()));
    // The shell that tells of the end is interrupted, too.
    String script = "sh -c 'trap : INT; %s; echo status=$?; stty -a'".formatted(command);
    try (Typist typist = Typist.start(script, folder, PATIENCE)) {
      typist.awaitSeen(0, shown);
      typist.interrupt();

      assertThat(typist.seen())
          .containsPattern("status=%d\\s".formatted(status))
          .containsPattern("\\sicanon\\s")
          .containsPattern("\\secho\\s");
      assertThat(typist.seen()).doesNotContain("Exception");
    }
  }

  @Test
  default void statusOnATerminalShowsAKilledPrimaryAndWhoIsInItsPlaceUntilCtrlC(
      @TempDir Path folder) throws Exception {
    PATIENCE.await("all hosts serve", hosts()::serving);
    String command =
        "%s status --conf %s --watch 0.1"
            .formatted(RealHosts.home().resolve("scripts/parley"), hosts().conf());
    try (Typist watcher = Typist.start(command, folder, PATIENCE)) {
      StatusScreen screen = new StatusScreen(watcher);
      PATIENCE.await("it is shown who is primary", () -> screen.primaries().size() == 1);
      int before = watcher.seen().length();
      int killed = hosts().killPrimary();
      PATIENCE.await(
          "it is shown as missing",
          () -> screen.hasShownUnreachable(hosts().address(killed), before));
      PATIENCE.await(
          "it is shown that it is back, and another primary",
          () ->
              screen.primaries().size() == 1
                  && !screen.primaries().contains(hosts().address(killed))
                  && screen.standbys().contains(hosts().address(killed)));

      assertThat(watcher.interrupt()).isZero();
      assertThat(watcher.seen()).doesNotContain("Exception", "parley:");
    }
    PATIENCE.await("all hosts serve", hosts()::serving);
  }

  @Test
  default void shellOnATerminalShowsPostsAboveTheLineBeingTypedAndGoesOnElsewhere(
      @TempDir Path folder) throws Exception {
    try (Messenger others = new Messenger(hosts().frontend(1));
        Typist anna = Typist.start(parley("shell anna"), folder, PATIENCE)) {
      others.login("otto");
      anna.awaitSeen(0, "Welcome, anna!");
      anna.type("JOIN otto\n");
      anna.awaitSeen(0, "anna now follows otto");
      anna.type("CHAT\nhalf a ");
      anna.awaitSeen(0, "half a ");
      int typed = anna.seen().length();
      post(others, "otto", "good evening");
      // In colours, and then the line again.
      anna.awaitSeen(typed, "\u001b[1motto:\u001b[0m good evening");
      int shown = anna.seen().indexOf("good evening", typed);
      anna.awaitSeen(shown, "half a ");

      for (int host = 1; host <= LocalCluster.COUNT; host++) {
        hosts().killFrontend(host);
        PATIENCE.await("all hosts serve", hosts()::serving);
      }
      PATIENCE.await(
          "it says where it goes on",
          () -> anna.seen().matches("(?s).*reconnected to host[123] at [0-9.]+:3055.*"));
      anna.type("line\n");

      assertThat(anna.end()).isZero();
      assertThat(anna.seen()).doesNotContain("Exception");
    }
    CommandRun timeline =
        CommandRun.start(List.of("bash", "-c", parley("timeline anna --posts")), folder);
    assertThat(timeline.await(COMMAND_TIMEOUT).orThrow().output()).contains("half a line");
  }

  @Test
  default void replayOnATerminalFillsItsBar(@TempDir Path folder) throws Exception {
    Path trace = folder.resolve("trace");
    Files.writeString(
        trace,
        IntStream.range(0, 200)
            .mapToObj(i -> "filler%d reader%d %d\n".formatted(i % 3, i % 2, i))
            .collect(Collectors.joining()));
    String command = parley("replay --keep-posts " + trace);

    assertThat(onATerminal(command, folder))
        .contains("100%", "200 posts", "exactly once and in order.");
  }

  @ParameterizedTest
  @CsvSource({
    "load --keep-posts --rate 50 --seconds 1",
    "users",
    "timeline somebody --posts",
    "post somebody words"
  })
  default void nothingButTextGoesIntoAFile(String arguments, @TempDir Path folder)
      throws Exception {
    prepare();
    CommandRun.Result result = shell(parley(arguments), folder).orThrow();
    assertThat(result.output()).isNotEmpty().doesNotContain("\u001b", "\r");
  }

  @Test
  default void noColoursAreShownToWhoAskedForNone(@TempDir Path folder) throws Exception {
    prepare();
    String command = parley("timeline somebody --posts");
    assertThat(onATerminal(command, folder)).contains("\u001b", "words");
    assertThat(onATerminal("env NO_COLOR=1 " + command, folder))
        .doesNotContain("\u001b")
        .contains("words");
  }

  @Test
  default void anOperatorGivesANameItsPasswordWhichNobodySees(@TempDir Path folder)
      throws Exception {
    shell(parley("post --create latecomer words"), folder).orThrow();
    String machine = "env XDG_CONFIG_HOME=%s/%s ";
    String here = machine.formatted(folder, "here");
    String account = "account latecomer --data " + hosts().data(2);
    try (Typist operator = Typist.start(here + parley(account), folder, PATIENCE)) {
      operator.awaitSeen(0, "New password of latecomer: ");
      operator.type("correct horse\n");
      operator.awaitSeen(0, "Repeat the password: ");
      operator.type("correct horse\n");
      operator.awaitSeen(0, "latecomer has a new password, and is signed in here");
      assertThat(operator.seen()).doesNotContain("horse");
    }
    String post = parley("post latecomer words");
    assertThat(shell(here + post, folder).status()).isZero();
    CommandRun.Result elsewhere = shell(machine.formatted(folder, "there") + post, folder);
    assertThat(elsewhere.status()).isEqualTo(1);
    assertThat(elsewhere.errors()).contains("parley account latecomer");
  }

  private static void post(Messenger messenger, String user, String text) throws Exception {
    ChatClient chatClient = messenger.chat(user, ignored -> {});
    chatClient.post(text);
    chatClient.leave();
  }

  private static CommandRun.Result shell(String command, Path folder) throws Exception {
    return CommandRun.start(List.of("bash", "-c", command), folder).await(COMMAND_TIMEOUT);
  }

  private static String onATerminal(String command, Path folder) throws Exception {
    return CommandRun.start(List.of("script", "-qec", command, "/dev/null"), folder)
        .await(COMMAND_TIMEOUT)
        .orThrow()
        .output();
  }

  // Somebody who has posted, and follows someone who has.
  private void prepare() throws Exception {
    try (ParleyClient client = ParleyClient.connect(hosts().frontend(1).toString())) {
      for (String user : List.of("somebody", "someone")) {
        ParleyClient.await(client.createUser(user));
        if (ParleyClient.await(client.posts(user, PageRequest.first(1))).items().isEmpty()) {
          ParleyClient.await(client.outbox(user).post("words").committed());
        }
      }
      if (ParleyClient.await(client.follow("somebody", "someone"))) {
        ParleyClient.await(client.outbox("someone").post("words").committed());
      }
    }
  }

  private static Path slowTrace(Path folder) throws Exception {
    return Files.writeString(folder.resolve("slow"), "slow1 slow2 1\nslow2 slow1 900\n");
  }

  /** A command to the frontends of all hosts, for a shell. */
  default String parley(String arguments) {
    return RealHosts.home().resolve("scripts/parley")
        + " "
        + arguments.replaceFirst(" |$", " --plaintext --server " + hosts().frontends() + " ");
  }
}
