package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Receipts;
import parley.client.cli.shared.UserError;
import parley.client.v1.NewPost;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.proto.v1.ParleyGrpc;

/** Posts are made as typed and exactly once, and are removed by their indexes. */
class PostCommandTest extends ClusterCommandTest {
  private static final String TOO_LONG = "x".repeat(4_097);

  @BeforeEach
  void addAuthor() {
    store.createUsers("alice");
  }

  @Test
  void postsItsWordsAndPrintsTheIndex() {
    assertThat(run("post alice Hello, world").out()).matches("[1-9]\\d*\\R");
    assertThat(cluster.texts("alice")).containsExactly("Hello, world");
  }

  @Test
  void optionsCountBeforeTheText() {
    assertThat(run("post alice --help").out()).contains("Usage: parley post");
    lines("post", "alice", "--server", servers, "hi");
    assertThat(pipe("a\nsay \"b\"\n", "post alice --json").out())
        .matches(
            "\\{\"author\":\"alice\",\"text\":\"a\",\"index\":\\d+}\\R"
                + "\\{\"author\":\"alice\",\"text\":\"say \\\\\"b\\\\\"\",\"index\":\\d+}\\R");
    assertThat(cluster.texts("alice")).containsExactly("hi", "a", "say \"b\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-5 °C", "-hello", "--", "- and", "-x", "ls -l", "-> there"})
  void otherWordsWithADashAreText(String text) {
    lines("post alice --json " + (text.equals("--") ? "-- " : "") + text);
    assertThat(cluster.texts("alice")).containsExactly(text);
  }

  @Test
  void behindTwoDashesEverythingIsText() {
    lines("post alice -- --help");
    lines("post -- alice -h");
    lines("post alice try -- --no option");
    assertThat(cluster.texts("alice")).containsExactly("--help", "-h", "try --no option");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--hepl", "-help", "\u2014help", "--sever", "--JSON"})
  void optionWithATypingMistakeIsNotPosted(String word) {
    run("post alice " + word + " hi").assertSays(2, "did you mean --", "put -- before it");
    run("post alice hi " + word).assertSays(2, "did you mean --", "put -- before it");
    assertThat(cluster.texts("alice")).isEmpty();
  }

  @Test
  void textBehindTwoDashesIsPostedAsTyped() throws IOException {
    store.createUsers("@bob");
    String file = "@" + Files.writeString(folder.resolve("file"), "secret");
    List<String> text =
        List.of("use", "--json", "-h", "", "--create", file, "--", "\"for\"", "-", "post");
    List<String> typed = new ArrayList<>(List.of("post", "alice", "--"));
    typed.addAll(text);
    lines(typed.toArray(String[]::new));
    lines("post @bob " + file);
    assertThat(cluster.texts("alice")).containsExactly(String.join(" ", text));
    assertThat(cluster.texts("@bob")).containsExactly(file);
  }

  @Test
  void missingAuthorIsNamedWithTheRemedyAndCreatedIfAsked() {
    run("post --create bob --picture cat.jpg hi").assertSays(1, "no user", "parley account bob");
    run("post bob hello").assertSays(1, "'bob'", "parley post --create bob");
    assertThat(cluster.users()).containsExactly("alice");
    lines("post --create bob hello");
    lines("post --create bob hello");
    assertThat(cluster.texts("bob")).containsExactly("hello", "hello");
  }

  @Test
  void postsEachLineOfItsInputInOrder() {
    List<String> posts = IntStream.range(0, 2_000).mapToObj(i -> "line " + i).toList();
    CommandRun run = pipe(String.join("\n", posts), "post alice");
    assertThat(run.exitCode()).isZero();
    assertThat(cluster.texts("alice")).isEqualTo(posts);
    assertThat(run.out().lines().map(Long::parseLong)).hasSize(2_000).isSorted();
  }

  @Test
  void personWithoutATextLearnsThatEachLineIsPosted() {
    System.setProperty("parley.stdin.terminal", "true");
    try {
      pipe("typed\n", "post alice").assertSays(0, "each line you type is posted");
    } finally {
      System.clearProperty("parley.stdin.terminal");
    }
    assertThat(cluster.texts("alice")).containsExactly("typed");
  }

  @Test
  void skipsBlankLinesAndCountsThemInMessages() {
    pipe("One\r\n\r\n \t\u00A0\r\nTwo\r\n" + TOO_LONG, "post alice")
        .assertSays(1, "line 5 was not posted");
    assertThat(cluster.texts("alice")).containsExactly("One", "Two");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "  ", "\r\n"})
  void refusesAnEmptyText(String text) {
    run("post", "alice", text).assertSays(1, "the text is empty");
    assertThat(cluster.texts("alice")).isEmpty();
  }

  @Test
  void endsOfWindowsLinesAreNoPartOfAPost() {
    lines("post alice one\r");
    lines("post alice two\r\nlines\r");
    assertThat(cluster.texts("alice")).containsExactly("one", "two\nlines");
  }

  @Test
  void refusedLinesAreNamedAndTheOthersPosted() {
    byte[] input =
        ("one\n" + TOO_LONG + "\n\u00FC\nfour \uFFFD\n").getBytes(StandardCharsets.UTF_8);
    input[4 + TOO_LONG.length() + 1] = 'x'; // breaks the umlaut
    CommandRun run = pipe(input, "post alice -");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.complaint().lines())
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).contains("line 2 was not posted"),
            line -> assertThat(line).contains("line 3 was not posted", "UTF-8"));
    assertThat(cluster.texts("alice")).containsExactly("one", "four \uFFFD");

    // So far behind the beginning that it is read in another piece.
    pipe("more\n".repeat(5_000) + "a\0b\nlast\n", "post alice").assertSays(1, "line 5001", "NUL");
    assertThat(cluster.texts("alice")).hasSize(5_003).endsWith("last");
  }

  @Test
  void postsUtf16AsWrittenAndRefusesItWithoutAMark() {
    byte[] input = "\uFEFFGrüße\r\n\r\n🚀\r\n".getBytes(StandardCharsets.UTF_16LE);
    assertThat(pipe(input, "post alice").exitCode()).isZero();
    pipe("one\ntwo\n".getBytes(StandardCharsets.UTF_16LE), "post alice").assertSays(1, "UTF-16");
    assertThat(cluster.texts("alice")).containsExactly("Grüße", "🚀");
  }

  @Test
  void goesOnAtAnotherFrontendWithoutDoublingAPost() {
    frontend.loseAnswers(ParleyGrpc.getStreamPostsMethod(), 1);
    other.loseAnswers(ParleyGrpc.getStreamPostsMethod(), 1);
    lines("post alice once");
    assertThat(cluster.texts("alice")).containsExactly("once");
  }

  @Test
  void ctrlCEndsAWaitForLostAcknowledgements() {
    frontend.dropAcknowledgements(true);
    CommandRun run = start("post", "--server", frontend.address().toString(), "alice", "hello");
    CommandRun.soon().until(() -> !cluster.texts("alice").isEmpty());
    run.pressCtrlC();
    assertThat(run.exitCode()).isEqualTo(130);
    assertThat(run.out()).isEmpty();
  }

  @Test
  void givesUpWhenNothingIsAcknowledged() throws InterruptedException, ParleyException {
    frontend.dropAcknowledgements(true);
    try (ParleyClient client = ParleyClient.connect(frontend.address().toString());
        Outbox outbox = client.outbox("alice");
        Receipts receipts = new Receipts()) {
      receipts.post(NewPost.of("hello"), outbox, index -> {}, why -> {});
      assertThatExceptionOfType(UserError.class)
          .isThrownBy(() -> receipts.awaitAll(outbox, Duration.ofMillis(300)))
          .withMessageContaining("may not have been posted")
          .returns(ExitCode.UNREACHABLE, UserError::exitCode);
    }
  }

  @Test
  void postsAreRemovedByTheirIndexes() {
    long first = store.post("alice", "first");
    store.post("alice", "second");
    long third = store.post("alice", "third");
    assertThat(lines("remove alice " + first + " " + third))
        .containsExactly(
            "deleted post " + first + " by alice", "deleted post " + third + " by alice");
    run("remove alice " + first).assertSays(1, "there is no post " + first + " by alice");
    run("remove alice").assertSays(2, "INDEX");
    run("remove alice all").assertSays(2, "'all' is not the index of a post");
    assertThat(cluster.texts("alice")).containsExactly("second");
  }
}
