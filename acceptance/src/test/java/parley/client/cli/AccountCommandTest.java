package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import parley.client.TestCluster;
import parley.frontend.fake.Photos;
import parley.log.Command;
import parley.log.Identity;

/** A password protects a name. Its owner types it once on each machine. */
class AccountCommandTest extends ClusterCommandTest {
  private static final String PASSWORD = "correct horse\n";

  @Test
  void newAccountIsSignedInAndOthersLearnHowToSignIn() {
    CommandRun made = pipe(PASSWORD, "account alice");
    assertThat(made.complaint() + made.out())
        .isEqualTo("created the account alice, and signed in\n");
    lines("post alice mine");

    sitAt("desk");
    store.createUsers("bob");
    for (String command : List.of("post alice forged", "follow alice bob", "timeline alice")) {
      run(command)
          .assertSays(
              1, "sign in as 'alice' to do this", "parley account alice --server " + servers);
    }
    pipe("wrong horse\n", "account alice").assertSays(1, "wrong password for alice");
    assertThat(pipe(PASSWORD, "account alice").out()).isEqualTo("signed in as alice\n");
    lines("post alice mine, too");
    assertThat(cluster.texts("alice")).containsExactly("mine", "mine, too");
  }

  @Test
  void aHandleSignsInButCreatesNoAccount() {
    pipe(PASSWORD, "account", "uma@mail.example.org").assertSays(1, "can't contain '@'");
    pipe(PASSWORD, "account uma");
    for (String typed : List.of("uma@talk.example.org", "@uma", " @uma@host1 ")) {
      lines("account uma --sign-out");
      assertThat(pipe(PASSWORD, "account", typed).out()).isEqualTo("signed in as uma\n");
      lines("post uma hello");
    }
  }

  @Test
  void onlyItsOwnerCanReadTheTokenAndNobodyThePassword() throws IOException {
    pipe(PASSWORD, "account alice");
    Path tokens = folder.resolve("laptop/tokens");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(tokens)))
        .isEqualTo("rw-------");
    assertThat(tokens).content().contains("alice.").doesNotContain(PASSWORD.strip());
    run("account", "alice", PASSWORD.strip()).assertSays(2, "unexpected argument");
  }

  @Test
  void noAccountIsCreatedWithoutAUsablePassword() {
    run("account alice").assertSays(1, "New password of alice");
    pipe("\n", "account alice").assertSays(1, "too short: use at least 8 characters");
    pipe("7 bytes\n", "account alice").assertSays(1, "too short: use at least 8 characters");
    assertThat(cluster.users()).isEmpty();
  }

  @Test
  void changesWhatAUserTellsAndKeepsTheRest() {
    pipe(PASSWORD, "account", "alice", "--display-name", "Älis 🦊", "--about", "one\ntwo");
    lines("account alice --about three");
    assertThat(lines("account alice --json"))
        .containsExactly(
            "{\"name\":\"alice\",\"displayName\":\"Älis"
                + " 🦊\",\"about\":\"three\",\"hasPassword\":true}");
    store.createUsers("anybodys");
    lines("account anybodys --about us");
  }

  @Test
  void showsWhereAUserIsSignedInAndEndsIt() {
    pipe(PASSWORD, "account alice");
    store.setTime(TestCluster.NOW_MS + 1_000);
    sitAt("desk");
    pipe(PASSWORD, "account alice");
    List<String> tokens = lines("account alice --list-tokens");
    assertThat(tokens).hasSize(2).first().asString().contains("(this one)");

    lines("account alice --sign-out=" + tokens.get(1).split(" ")[0]);
    lines("post alice from the desk");
    sitAt("laptop");
    run("post alice from the laptop").assertSays(1, "sign in");

    sitAt("desk");
    assertThat(lines("account alice --sign-out")).containsExactly("alice is signed out here");
    run("account alice --list-tokens").assertSays(1, "sign in");
    assertThat(folder.resolve("desk/tokens")).isEmptyFile();
  }

  @Test
  void newPasswordEndsAllTokensButTheOneThatItGives() {
    pipe(PASSWORD, "account alice");
    sitAt("desk");
    pipe(PASSWORD, "account alice");
    pipe("wrong\nnew horse\n", "account alice --new-password").assertSays(1, "wrong password");
    assertThat(pipe(PASSWORD + "new horse\n", "account alice --new-password").exitCode()).isZero();
    lines("post alice here");
    sitAt("laptop");
    run("post alice there").assertSays(1, "sign in");
    assertThat(pipe("new horse\n", "account alice").exitCode()).isZero();
  }

  @Test
  void onlyAnOperatorOfAHostGivesTheFirstOrALostPassword() throws IOException {
    store.createUsers("alice");
    pipe(PASSWORD, "account alice").assertSays(1, "Only an operator", "on a host");

    String data = operate();
    assertThat(pipe(PASSWORD, "account alice --data " + data).out())
        .isEqualTo("alice has a new password, and is signed in here\n");
    sitAt("desk");
    assertThat(pipe("new horse\n", "account alice --new-password --data " + data).exitCode())
        .isZero();
    lines("post alice again");
  }

  @Test
  void anOperatorRemovesWhatOthersMayNot() throws IOException {
    store.signUp("alice");
    long post = store.post("alice", "rude");
    run("remove alice " + post).assertSays(1, "sign in");
    run("account alice --remove").assertSays(1, "sign in");

    String data = operate();
    other.refuse(Status.PERMISSION_DENIED.withDescription("this host has another operator key"));
    lines("remove --data " + data + " alice " + post);
    assertThat(cluster.texts("alice")).isEmpty();
    assertThat(lines("account alice --remove --data " + data))
        .containsExactly("deleted the account alice");
    assertThat(cluster.users()).isEmpty();
  }

  @Test
  void picturesAreShownInPostsAndBesideTheName() throws IOException {
    pipe(PASSWORD, "account alice");
    String cat = cat();
    assertThat(
            lines("post", "alice", "--picture", cat, "--describe", "A cat", "--picture", cat, "Hi"))
        .singleElement()
        .asString()
        .matches("[1-9]\\d*");
    assertThat(run("post alice --json --picture=" + cat).out())
        .matches(
            ".*\"text\":\"\",.*\"pictures\":\\[\\{\"id\":\\d+,\"name\":\"[0-9a-f]{64}\",.*\\R");

    assertThat(lines("timeline --public"))
        .containsExactly("alice: Hi [picture: A cat] [picture]", "alice: [picture]");
    assertThat(run("timeline --public --json").out())
        .contains("\"width\":640,\"height\":480,\"description\":\"A cat\"}");
    assertThat(run("account alice --json --picture " + cat).out())
        .contains("\"picture\":{\"id\":%d,".formatted(store.index() - 1));
    assertThat(run("account alice --no-picture --json").out()).doesNotContain("picture");
  }

  @Test
  void pictureThatCannotBeUploadedIsNamedAndNothingIsPosted() throws IOException {
    pipe(PASSWORD, "account alice");
    store.createUsers("anybodys");
    String cat = cat();
    String text = Files.writeString(folder.resolve("cat.txt"), "meow").toString();
    run("post alice --picture " + cat + " --picture " + text + " Look")
        .assertSays(1, text + ": Parley cannot read this file; send JPEG, PNG or GIF");
    run("post anybodys --picture " + cat + " Look").assertSays(1, "password");
    run("post alice --describe cat Look").assertSays(2, "--picture");
    run("post alice --picture cat.jpg -").assertSays(2, "--picture belongs to one post");
    run("post alice" + " --picture cat.jpg".repeat(5)).assertSays(2, "up to 4 pictures");
    assertThat(cluster.texts("alice")).isEmpty();
  }

  @Test
  void anOperatorRemovesAPictureWithAllPostsThatShowIt() throws IOException {
    pipe(PASSWORD, "account alice");
    String cat = cat();
    lines("post alice --picture " + cat + " Look");
    lines("post alice harmless");
    String name = cluster.posts("alice").get(0).getPictures(0).getName();
    String address = "http://talk.example.org/media/%s/small".formatted(name);
    run("remove --picture " + address).assertSays(1, "only an operator", "on a host");

    String remove = "remove --data " + operate() + " --picture " + address;
    assertThat(lines(remove)).containsExactly("deleted the picture, and 1 post with it");
    assertThat(cluster.texts("alice")).containsExactly("harmless");
    run(remove).assertSays(1, "there is no picture");
  }

  @Test
  void nobodyGetsTheNameOfARemovedAccount() {
    pipe(PASSWORD, "account alice");
    lines("account alice --remove");
    for (String command : List.of("post --create alice again", "shell alice", "account alice")) {
      pipe(PASSWORD, command)
          .assertSays(1, "the name 'alice' belonged to a deleted user, and can't be used again");
    }
  }

  private String cat() throws IOException {
    return Files.write(folder.resolve("cat.jpg"), Photos.jpeg(640, 480)).toString();
  }

  @Test
  void linkedAccountIsAskedForNoPasswordUnlessAnOperatorUnlinksIt() throws IOException {
    store.commit(
        Command.CreateUser.linked(
            "alice", Command.Profile.EMPTY, Identity.of("https://id.example.org", "1")));
    run("account alice").assertSays(1, "alice uses single sign-on");
    run("account alice --new-password").assertSays(1, "alice uses single sign-on");

    String data = operate();
    assertThat(lines("member alice --data " + data))
        .singleElement()
        .asString()
        .contains("with single sign-on");
    run("account alice --data " + data).assertSays(1, "--new-password");
    assertThat(pipe(PASSWORD, "account alice --new-password --data " + data).out())
        .isEqualTo("alice has a new password, and is signed in here\n");
  }
}
