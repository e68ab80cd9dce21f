package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import parley.proto.v1.ParleyGrpc;

class CallCommandTest extends ClusterCommandTest {
  private static final String POST = "{\"author\":\"ann\",\"text\":\"hi\"}";

  @Test
  void readsStandardInputAndEscapesTheAnswerForTerminals() {
    store.createUsers("ann");
    CommandRun run =
        pipe("{\"author\": \"ann\",\n\"text\": \"é\\u001b\\u009b\\u202e\"}", "call createpost -");

    assertThat(run.out())
        .as(run.err())
        .hasLineCount(1)
        .doesNotContainPattern("[\\x1b\\x9b\\u202e]");
    assertThat(cluster.texts("ann"))
        .containsExactly(
            JsonParser.parseString(run.out()).getAsJsonObject().get("text").getAsString())
        .allMatch(text -> text.matches("é\\x1b\\x9b\\u202e"));
    pipe(new byte[] {'{', (byte) 0xE9, '}'}, "call GetUser -").assertSays(2, "not UTF-8");
    pipe(" ".repeat(2 << 20), "call GetUser -").assertSays(2, "more than 1 MB");
  }

  @Test
  void sendsATokenOrAKeyOnlyWhenAsked() throws IOException {
    store.signUp("ann");
    signIn("ann");
    run("call CreatePost " + POST)
        .assertSays(1, "SIGN_IN_REQUIRED: ", "parley account ann", "--as ann");
    run("call ListReports").assertSays(1, "SIGN_IN_REQUIRED: ", "--as NAME");
    assertThat(lines("call --as ann CreatePost " + POST).get(0)).contains("\"text\":\"hi\"");
    run("call --as ann ListReports --data " + operate()).assertSays(1, "ADMINISTRATORS_ONLY: ");
    assertThat(lines("call --operator ListReports --data " + operate()).get(0))
        .contains("\"reports\":[]");
    run("call --operator ListReports --data " + folder.resolve("none"))
        .assertSays(1, "needs a key");
  }

  @Test
  void lostAnswersDoubleNothing() throws IOException {
    store.createUsers("ann");
    String call = "call --server " + frontend.address();
    List.of(
            ParleyGrpc.getCreatePostMethod(),
            ParleyGrpc.getListInvitationsMethod(),
            ParleyGrpc.getAddInvitationsMethod())
        .forEach(method -> frontend.loseAnswers(method, 1));

    lines(call + " CreatePost " + POST);
    assertThat(cluster.texts("ann")).containsExactly("hi");

    String asOperator = call + " --operator --data " + operate();
    run(asOperator + " AddInvitations").assertSays(4, "may have had an effect");
    assertThat(lines(asOperator + " ListInvitations").get(0)).containsOnlyOnce("\"index\"");
  }
}
