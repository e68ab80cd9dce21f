package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All commands answer mistakes and silence in the same way. */
class ParleyTest extends CommandTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "nonsense",
        "shell",
        "shell alice --server a:b",
        "post",
        "post alice --announce",
        "post alice --announce -",
        "edit alice",
        "edit alice 7",
        "edit alice 7 -",
        "edit alice new text",
        "message",
        "message alice hello",
        "message alice --to bob --in 7 hello",
        "message alice --to bob --live",
        "message alice --to bob --picture cat.jpg -",
        "message alice --to bob --video cat.mp4 -",
        "post alice --video cat.mp4 --picture cat.jpg",
        "post alice --video cat.mp4 --sound cat.ogg",
        "post alice --describe cat hello",
        "message alice --leave",
        "message alice --in 7 --leave --live",
        "message alice --in 7 --leave bye",
        "message alice -n -1",
        "follow alice",
        "unfollow alice bob carl",
        "timeline",
        "timeline alice -n -1",
        "timeline alice --live --posts",
        "timeline alice --public",
        "timeline --live",
        "account",
        "account alice --remove --list-tokens",
        "search",
        "account alice --sign-up --invitation code",
        "block alice",
        "remove alice 1 --rule 0",
        "community --readers invited",
        "community --log --name Class",
        "community -n 5",
        "member --suspend",
        "member carol --suspend --approve",
        "member carol --approve --undo",
        "member carol --administrator --rule 1",
        "invite --links 0",
        "invite --days -1",
        "invite --for dora --links 2",
        "invite --for=",
        "invite --list --days 3",
        "users --followers-of alice --followees-of bob",
        "users --timeout 0",
        "wait --timeout soon",
        "wait --timeout -1",
        "status --server :1",
        "status --conf zk-conf",
        "users --conf zk-conf",
        "load --writers 0",
        "load --rate 0",
        "replay",
        "replay file --speed 0"
      })
  void wrongUsageIsOneLineAndStatus2(String typed) {
    CommandRun run = typed.isEmpty() ? CommandRun.of() : run(typed);
    run.assertSays(2, "--help");
    assertThat(run.out()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "tiemline dora, timeline",
    "help tiemline, timeline",
    "tiemline --live dora, timeline",
    "Users, users",
    "messages alice, message",
    "edt alice 7 hello, edit",
    "post alice --anounce hello, --announce",
    "edit alice 7 --warnig pets, --warning",
    "message alice --in 7 --laeve, --leave",
    "stats, status",
    "bakcup FILE, backup",
    "timeline dora --jsno, --json",
    "users -json, --json",
    "users --sever=a, --server",
    "search rabbit --jsno, --json",
  })
  void typingMistakesGetAProposal(String typed, String meant) {
    run(typed).assertSays(2, "did you mean " + meant);
  }

  @Test
  void unknownWordsAreNamedWithoutAProposal() {
    run("nonsense").assertSays(2, "there is no command 'nonsense' (see");
    run("follow alice bob carl").assertSays(2, "unexpected argument 'carl'");
    run("--server a users")
        .assertSays(2, "'--server'", "put a command's options after the command");
    run("account alice --about --tls").assertSays(2, "--about needs a value", "--about=--tls");
    run("help backup").assertSays(2, "parley backup --help");
    assertThat(run("check --sever a").exitCode()).as("the status of monitors").isEqualTo(3);
  }

  @Test
  void saysAfterASecondWhatItWaitsFor() throws Exception {
    frontend.kill();
    other.kill();
    CommandRun run = run("users --timeout 3");
    assertThat(run.exitCode()).isEqualTo(4);
    assertThat(run.err().lines())
        .hasSize(2)
        .first()
        .asString()
        .startsWith("parley: waiting for a frontend; 127.");
  }

  @Test
  void serverThatIsNoFrontendIsToldFromOne() {
    frontend.refuse(Status.UNIMPLEMENTED);
    other.refuse(Status.UNIMPLEMENTED);
    run("users").assertSays(1, "is it a frontend?", "3055");
  }

  @ParameterizedTest
  @CsvSource({"users, 2", "post ann hello, 2", "status, 1", "wait, 1", "check, 3"})
  void missingConfigurationIsNamed(String typed, int status) {
    List<String> words = new ArrayList<>(List.of(typed.split(" ")));
    words.addAll(1, List.of("--conf", folder.resolve("missing").toString()));
    CommandRun run = CommandRun.of(words.toArray(String[]::new));
    assertThat(run.exitCode()).isEqualTo(status);
    assertThat(run.out() + run.err()).contains("missing: no such folder");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "post alice hello",
        "edit alice 7 hello",
        "message alice --to bob hello",
        "message alice",
        "follow alice bob",
        "timeline alice",
        "search white",
        "account alice",
        "users",
        "shell alice",
        "load --seconds 1"
      })
  void silenceOfAllFrontendsIsOneLineAndStatus4(String typed) throws Exception {
    frontend.kill();
    other.kill();
    run(typed.replaceFirst(" |$", " --timeout 0.5 ")).assertSays(4, "within");
  }
}
