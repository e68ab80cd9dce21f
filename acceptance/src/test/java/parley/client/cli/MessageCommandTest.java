package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.client.v1.ClientOptions;
import parley.client.v1.ParleyClient;
import parley.frontend.fake.Photos;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;

/** People write, read, delete and leave conversations from the command line. */
class MessageCommandTest extends ClusterCommandTest {

  @BeforeEach
  void signUp() throws IOException {
    for (String user : List.of("anna", "ben", "cleo")) {
      store.signUp(user);
      signIn(user);
    }
  }

  @Test
  void conversationIsNewUntilItIsShown() {
    run("message ben").assertSays(0, "ben has no messages yet", "parley message ben --to NAME");
    String talk = send("anna --to ben,cleo -- Are you coming? --json");
    String answer = send("cleo --in " + talk + " Yes");
    assertThat(lines("message ben")).containsExactly(talk + " with anna, cleo (new): cleo: Yes");
    assertThat(lines("message ben --json"))
        .singleElement()
        .asString()
        .startsWith("{\"talk\":%s,\"people\":[\"anna\",\"cleo\"],\"unread\":true,".formatted(talk))
        .contains("\"lastMessage\":{\"author\":\"cleo\",\"text\":\"Yes\"");

    assertThat(lines("message ben --in " + answer))
        .containsExactly(talk + " anna: Are you coming? --json", answer + " cleo: Yes");
    assertThat(lines("message ben")).containsExactly(talk + " with anna, cleo: cleo: Yes");
    assertThat(lines("message ben -n 1 --json --in " + talk))
        .singleElement()
        .asString()
        .contains("\"index\":" + answer, "\"talk\":" + talk, "\"people\":[\"anna\",\"ben\"]");
  }

  @Test
  void warningHidesTheTextOnlyInTheListAndNothingDrivesTheTerminal() throws IOException {
    Path cat = Files.write(folder.resolve("cat.jpg"), Photos.jpeg(64, 48));
    String talk =
        send(
            "anna --to ben --warning pets\u0007 --picture "
                + cat
                + " --describe cat a\u001b[2J\nb");
    assertThat(lines("message ben"))
        .containsExactly(
            "%1$s with anna (new): anna: pets\uFFFD [--in %1$s shows the text]".formatted(talk));
    assertThat(lines("message ben --in " + talk))
        .containsExactly(talk + " anna: pets\uFFFD: a\uFFFD[2J\uFFFDb [picture: cat]");
    assertThat(run("message ben --json --in " + talk).out())
        .contains("\"text\":\"a\\u001b[2J\\nb\"", "\"warning\":\"pets\\u0007\"");
  }

  @Test
  void linesOfTheInputAreSentInOrderAndOnceAndWrongOnesAreNamed() {
    frontend.loseAnswers(ParleyGrpc.getSendMessageMethod(), 1);
    other.loseAnswers(ParleyGrpc.getSendMessageMethod(), 1);
    String input = "one\n\n" + "x".repeat(4_097) + "\n\u00FC\ntwo\n";
    CommandRun run = pipe(input.getBytes(StandardCharsets.ISO_8859_1), "message anna --to ben");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.complaint().lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("parley: line 3 was not sent: "),
            line -> assertThat(line).contains("line 4 was not sent", "UTF-8"));
    String talk = run.lines().get(0);
    String third = pipe("three\n", "message ben --in " + talk + " -").lines().get(0);
    assertThat(lines("message ben --in " + talk))
        .containsExactly(
            talk + " anna: one", run.lines().get(1) + " anna: two", third + " ben: three");
  }

  @Test
  void liveShowsEachMessageOnceWhileTheFrontendDies() throws Exception {
    String talk = send("anna --to ben before");
    CommandRun all = start("message ben --live");
    CommandRun.soon().until(() -> !all.lines().isEmpty());
    CommandRun one = start("message ben --live --in " + talk);
    CommandRun.soon().until(() -> !one.lines().isEmpty());
    String elsewhere = send("cleo --to ben elsewhere");
    CommandRun.soon().until(() -> all.out().contains("elsewhere"));
    used().kill();
    String after = send("anna --in " + talk + " after");
    CommandRun.soon().until(() -> one.out().contains("after") && all.out().contains("after"));
    lines("remove anna " + after);
    lines("message anna --leave --in " + talk);
    CommandRun.soon().until(() -> one.out().contains("left") && all.out().contains("left"));
    one.pressCtrlC();
    all.pressCtrlC();

    assertThat(one.lines())
        .containsExactly(
            talk + " anna: before",
            after + " anna: after",
            "anna deleted message " + after,
            "anna left");
    assertThat(all.lines())
        .containsExactly(
            talk + " with anna (new): anna: before",
            "%1$s cleo, in %1$s: elsewhere".formatted(elsewhere),
            "%s anna, in %s: after".formatted(after, talk),
            "anna deleted message %s, in %s".formatted(after, talk),
            "anna left, in " + talk);
    assertThat(List.of(one.exitCode(), all.exitCode())).containsOnly(0);
  }

  @Test
  void peopleDeleteTheirMessagesAndLeave() {
    String talk = send("anna --to ben,cleo kept");
    String regretted = send("anna --in " + talk + " regretted");
    long post = store.post("anna", "a post");
    run("remove ben " + regretted).assertSays(1, "there is no post " + regretted + " by ben");
    assertThat(lines("remove anna " + regretted + " " + post))
        .containsExactly(
            "deleted message " + regretted + " by anna", "deleted post " + post + " by anna");

    assertThat(lines("message anna --leave --in " + talk))
        .containsExactly("anna left the conversation " + talk);
    run("message anna --leave --in " + talk).assertSays(1, "anna is in no conversation " + talk);
    run("message anna --in " + talk).assertSays(1, talk);
    assertThat(lines("message ben --in " + talk))
        .containsExactly(talk + " anna: kept", "anna left");
    assertThat(lines("message ben -n 1 --json --in " + talk).get(0))
        .startsWith("{\"author\":\"anna\",")
        .endsWith("\"talk\":" + talk + ",\"left\":true}");

    lines("block ben cleo");
    assertThat(lines("message ben"))
        .containsExactly(talk + " with 1 person whom you don't see: anna: kept");
  }

  @Test
  void refusalsSayWhatIsMissing() throws IOException {
    store.createUsers("dora");
    run("message anna --to dora hi").assertSays(1, "dora has no password");
    run("message dora --to anna hi").assertSays(1, "password");
    run("message anna --to nobody hi").assertSays(1, "nobody");
    run("message", "anna", "--to", "ben", " ").assertSays(1, "the text is empty");
    sitAt("desk");
    run("message anna").assertSays(1, "parley account anna");
    pipe("hi\n", "message anna --to ben").assertSays(1, "parley account anna");
  }

  @Test
  void administratorSeesAndDeletesOnlyAReportedMessage() throws Exception {
    long rude = Long.parseLong(send("anna --to ben rude\u001b"));
    long kind = Long.parseLong(send("anna --to ben kind"));
    long post = store.post("anna", "loud");
    try (ParleyClient ben =
        ParleyClient.connect(servers, ClientOptions.DEFAULT.withToken(store.signIn("ben")))) {
      ParleyClient.await(ben.community().report("ben", "anna", "", List.of(rude, post)));
    }
    sitAt("desk");
    store.setStanding("cleo", Standing.ADMINISTRATOR);
    signIn("cleo");
    assertThat(lines("community --reports"))
        .hasSize(3)
        .contains("  message %d: rude\uFFFD".formatted(rude), "  post %d: loud".formatted(post));
    assertThat(run("community --reports --json").out())
        .contains("\\u001b\",\"message\":true}", "\"text\":\"loud\"}");
    run("remove anna " + kind).assertSays(1, "no message that you can delete");
    assertThat(lines("remove anna " + rude))
        .containsExactly("deleted message " + rude + " by anna");
  }

  /** Sends a message, and returns its index. */
  private String send(String typed) {
    return lines("message " + typed).get(0);
  }
}
