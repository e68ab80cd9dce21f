package parley.timelineservice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;
import parley.common.terminal.Printable;
import parley.log.Entry;
import parley.log.RecordKind;
import parley.testing.Sampled;
import parley.timelineservice.query.GroupLog;
import parley.timelineservice.state.Script;
import parley.timelineservice.testing.CommandRun;
import parley.timelineservice.testing.TalkLog;
import parley.timelineservice.testing.TestLog;

/** The tool as people call it. */
@Tag("exhaustive")
class SqlMainTest {

  private static final String NEWEST = "SELECT idx, text FROM posts('ann') ORDER BY idx DESC";
  private static final String CLEARS_SCREEN = "text || CHAR(27) || '[2J'";

  /** Of a replica that was stopped before it wrote any effects; the tool changes only a copy. */
  @TempDir private static Path data;

  @TempDir private Path other;

  @BeforeAll
  static void stoppedReplica() {
    List<List<Entry>> batches = new ArrayList<>(TestLog.BATCHES);
    batches.add(Script.of(7, 4).post("ann", "under way").entries());
    TestLog.write(data.resolve("host1/timeline"), batches);
  }

  private static CommandRun run(String... arguments) {
    return run(data, UnaryOperator.identity(), arguments);
  }

  private static CommandRun run(Path data, UnaryOperator<String> values, String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    List<String> all = new ArrayList<>(List.of("--data", data.toString()));
    all.addAll(List.of(arguments));
    CommandRun run =
        CommandRun.of(
            SqlMain.commandLine(new PrintStream(out, true, StandardCharsets.UTF_8), values),
            all.toArray(String[]::new));
    return new CommandRun(run.exitCode(), out.toString(StandardCharsets.UTF_8), run.err());
  }

  private static CommandRun runWithInput(byte[] query) {
    InputStream before = System.in;
    try {
      System.setIn(new ByteArrayInputStream(query));
      return run();
    } finally {
      System.setIn(before);
    }
  }

  private static void assertRefused(int exitCode, CommandRun run, String... why) {
    assertThat(run.exitCode()).isEqualTo(exitCode);
    assertThat(run.err()).contains(why).hasLineCount(1);
  }

  @Test
  @Sampled
  void stoppedReplicaShowsEverythingThatItHoldsAsCommitted() {
    CommandRun run = run(NEWEST);
    assertThat(run.err()).isEmpty();
    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .isEqualToNormalizingNewlines(
            """
            IDX  TEXT
            3    say "two", please
            2    one
            """);
    assertThat(run("--csv", NEWEST).out())
        .isEqualTo("IDX,TEXT\r\n3,\"say \"\"two\"\", please\"\r\n2,one\r\n");
  }

  @Test
  void recordsShowNeitherOwnerNorValue() {
    Script script =
        Script.of(7, 1)
            .create("ann")
            .add(RecordKind.NOTE.put("ann", 1, ByteString.copyFromUtf8("secret"), 0));
    TestLog.write(
        other.resolve("host1/timeline"),
        List.of(Script.register(7, 1, 0), script.entries(), List.of()));
    String query = "SELECT kind, name, other, text FROM timeline() WHERE idx = 2";
    assertThat(run(other, UnaryOperator.identity(), "--csv", query).out()).endsWith("\nput,,,\r\n");
  }

  @Test
  void editedPostHasItsNewTextAndTalksAndPhonesShowNothingSecret() {
    TestLog.write(other.resolve("host1/timeline"), TalkLog.batches());
    String queries =
        """
        SELECT idx, kind, name, other, text FROM timeline() WHERE idx > 3;
        SELECT idx, text FROM posts('ann');
        SELECT id FROM seats UNION SELECT author FROM writers UNION SELECT author FROM post_keys
        """;
    CommandRun run = run(other, UnaryOperator.identity(), "--csv", queries);
    assertThat(run.err()).isEmpty();
    assertThat(run.out())
        .isEqualToNormalizingNewlines(
            """
            IDX,KIND,NAME,OTHER,TEXT
            4,talk message,,,
            5,talk message,,,
            6,mark read,,,
            7,remove message,,,
            8,leave talk,,,
            9,post,ann,,corrected
            10,edit post,ann,9,
            11,set push key,,,
            12,add token,ann,,
            13,set push,ann,,
            14,set push,ann,,
            15,mark pushed,,,
            16,mark pushed,,,
            IDX,TEXT
            9,corrected
            ID
            """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--csv", "--csv=false"})
  void noValueSteersATerminalAndFilesGetItAsItIs(String format) {
    String query = "SELECT " + CLEARS_SCREEN + " AS text FROM posts('ann')";
    assertThat(run(format, query).out()).contains("one\u001b[2J");
    assertThat(run(data, Printable::of, format, query).out())
        .contains("one\uFFFD[2J")
        .doesNotContain("\u001b");
  }

  @Test
  void mistakesAreOneLineThatDoesNotSteerATerminal() {
    assertRefused(1, run("SELECT nothing FROM nowhere"), "parley sql: Table \"NOWHERE\" not found");
    CommandRun steering = run("SELECT CAST(" + CLEARS_SCREEN + " AS INT) FROM posts('ann')");
    assertRefused(1, steering, "one");
    assertThat(steering.err()).doesNotContain("\u001b");
    assertRefused(2, run("--nonsense"), "--nonsense", "parley sql --help");
  }

  @Test
  void queriesAreReadAsEditorsSaveThem() {
    for (Charset encoding : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      assertThat(runWithInput(("\uFEFF" + NEWEST + ";").getBytes(encoding)).out()).contains("two");
    }
    String query = "SELECT '\u00FC'";
    assertRefused(
        1,
        runWithInput(query.getBytes(StandardCharsets.ISO_8859_1)),
        "parley sql: this is not UTF-8 text");
    assertRefused(
        1,
        runWithInput(query.getBytes(StandardCharsets.UTF_16LE)),
        "parley sql: this is UTF-16 without a byte");
  }

  @Test
  void queryIsNeverTakenForAFile() throws IOException {
    Path file = Files.writeString(other.resolve("file"), "SELECT 1");
    assertThat(run("@" + file).exitCode()).isEqualTo(1);
  }

  @Test
  void runsSeveralStatementsAndChangesOnlyTheCopy() {
    CommandRun run = run("DELETE FROM users; SELECT COUNT(*) AS users FROM users");
    assertThat(run.out()).contains("done, in this copy only").contains("USERS").contains("0");
    assertThat(run("SELECT COUNT(*) AS users FROM users").out()).contains("1");
  }

  @Test
  void theHostIsNamedOnlyWhereThereAreSeveral() throws IOException {
    UnaryOperator<String> same = UnaryOperator.identity();
    assertRefused(2, run(other, same, NEWEST), "no host has data in " + other);
    assertRefused(
        1, run(other, same, "--host", "1", NEWEST), "there is no " + other.resolve("host1"));
    Files.createSymbolicLink(other.resolve("host1"), data.resolve("host1"));
    assertThat(run(other, same, NEWEST).out()).contains("two");
    Files.createDirectory(other.resolve("host20"));
    assertRefused(2, run(other, same, NEWEST), "hosts 1, 20 have data in", "--host 1");
    assertThat(run(other, same, "--host", "1", NEWEST).out()).contains("two");
  }

  @Test
  void missingRoomForTheCopyIsOneLineThatNamesTheRemedy() {
    String before = System.getProperty("java.io.tmpdir");
    String none = other.resolve("none").toString();
    try {
      System.setProperty("java.io.tmpdir", none);
      assertRefused(1, run("SELECT 1"), none, "TMPDIR=");
    } finally {
      System.setProperty("java.io.tmpdir", before);
    }
  }

  @Test
  void unlessToldOtherwiseItAsksTheHostsOfMakeRun() {
    CommandRun run =
        CommandRun.of(
            SqlMain.commandLine(System.out, UnaryOperator.identity()), "--host", "4", "SELECT 1");
    assertRefused(2, run, "no host 4", "--host 1, 2, 3");
  }

  @Test
  @Tag("system")
  void runningServiceIsCopiedByItsLog() throws Exception {
    HostFolder host = HostFolder.of(other, 1);
    host.create();
    OperatorKey.renew(host, "127.30.0.1:3055");
    Server server = TestLog.serve("127.0.0.1", new TestLog());
    String address = "127.0.0.1:" + server.getPort();
    try {
      CommandRun run = run(other, UnaryOperator.identity(), "--server", address, "--csv", NEWEST);
      assertThat(run.err()).isEmpty();
      assertThat(run.out()).contains("3,").contains("2,one");
    } finally {
      server.shutdownNow().awaitTermination();
    }
    assertRefused(
        1,
        run(other, UnaryOperator.identity(), "--server", address, "SELECT 1"),
        "the timeline service at " + address + " cannot be copied");
  }

  @Test
  void groupsShowNeitherTextsNorMembers() {
    TestLog.write(other.resolve("host1/timeline"), GroupLog.batches());
    String queries =
        """
        SELECT text FROM posts() UNION SELECT text FROM posts('dee') UNION SELECT text FROM timeline('bob');
        SELECT name, other, text FROM timeline() WHERE idx > 17 AND kind <> 'remove user'
          UNION SELECT name, other, sent_by FROM deeds() WHERE idx > 17;
        SELECT id FROM memberships UNION SELECT id FROM reaction_keys
        """;
    CommandRun run = run(other, UnaryOperator.identity(), "--csv", queries);
    assertThat(run.err()).isEmpty();
    assertThat(run.out().lines().filter(line -> !line.isEmpty()))
        .containsExactly("TEXT", "public #trip", "NAME,OTHER,TEXT", ",,", "ID");
  }
}
