package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.Photos;
import parley.proto.v1.Picture;
import parley.proto.v1.Post;

/** An edit changes only what people name, and readers see that it was made. */
class EditCommandTest extends ClusterCommandTest {

  @BeforeEach
  void follow() {
    store.createUsers("alice", "bob");
    store.follow("alice", "bob");
  }

  @Test
  void postGetsItsNewTextAsTypedAndIsMarked() {
    long index = store.post("bob", "I agree, to");
    store.post("bob", "untouched");
    assertThat(lines("edit bob " + index + " -- -5 °C --json"))
        .containsExactly("edited post " + index + " by bob");
    assertThat(lines("timeline alice"))
        .containsExactly("bob: -5 °C --json (edited)", "bob: untouched");
    assertThat(lines("edit bob " + index + " --json I agree, too"))
        .isEqualTo(lines("thread " + index + " --json"))
        .singleElement()
        .asString()
        .contains("\"text\":\"I agree, too\"", "\"edited\":\"2027-01-15T08:00:00Z\"");
  }

  @Test
  void warningAndPicturesStayUnlessTheyAreNamed() throws IOException {
    store.signUp("cleo");
    signIn("cleo");
    Path cat = Files.write(folder.resolve("cat.jpg"), Photos.jpeg(64, 48));
    Path dog = Files.write(folder.resolve("dog.jpg"), Photos.jpeg(48, 64));
    String post =
        "post cleo --warning pets --sensitive --picture %s --describe cta --picture %s --describe"
            + " dog Lok";
    String edit = "edit cleo " + lines(post.formatted(cat, dog)).get(0);
    Post before = cluster.posts("cleo").get(0);

    lines(edit + " Look");
    assertThat(cluster.posts("cleo").get(0))
        .returns("Look", Post::getText)
        .returns("pets", Post::getWarning)
        .returns(true, Post::getSensitive)
        .returns(before.getPicturesList(), Post::getPicturesList);

    lines(edit + " --warning= --describe cat");
    Post after = cluster.posts("cleo").get(0);
    assertThat(after).returns("Look", Post::getText).returns("", Post::getWarning);
    assertThat(after.getPicturesList()).map(Picture::getDescription).containsExactly("cat", "dog");
    run(edit + " --describe a --describe b --describe c").assertSays(1, "has no picture 3");
  }

  @Test
  void refusalsSayWhyAndChangeNothing() {
    long index = store.post("bob", "mine");
    run("edit alice " + index + " hers").assertSays(1, "no post");
    run("edit bob 4711 none").assertSays(1, "there is no post 4711 by bob");
    run("edit", "bob", "" + index, " ").assertSays(1, "the text is empty", "parley remove bob");
    run("edit bob " + index + " " + "x".repeat(4_097)).assertSays(1, "4");
    assertThat(cluster.texts("bob")).containsExactly("mine");

    store.signUp("cleo");
    run("edit cleo " + store.post("cleo", "mine") + " his").assertSays(1, "parley account cleo");
  }

  @Test
  void liveShowsPeopleTheEditsOfShownPostsAndProgramsAllEdits() {
    long early = store.post("bob", "early");
    long shown = store.post("bob", "shown");
    CommandRun people = start("timeline alice -n 1 --live");
    CommandRun programs = start("timeline alice -n 1 --live --json");
    CommandRun.soon().until(() -> !people.lines().isEmpty() && !programs.lines().isEmpty());
    lines("edit bob " + early + " unseen");
    lines("edit bob " + shown + " new\u001b[2J");
    store.post("bob", "last");
    CommandRun.soon().until(() -> people.out().contains("last") && programs.out().contains("last"));
    people.pressCtrlC();
    programs.pressCtrlC();

    assertThat(people.lines())
        .containsExactly("bob: shown", "bob edited this post: new\uFFFD[2J", "bob: last");
    String notice = "{\"author\":\"bob\",\"index\":%d,\"editedPost\":{\"author\":\"bob\",\"text\":";
    assertThat(programs.lines()).hasSize(4);
    assertThat(programs.lines().get(1)).startsWith(notice.formatted(early) + "\"unseen\"");
    assertThat(programs.lines().get(2)).startsWith(notice.formatted(shown) + "\"new\\u001b[2J\"");
    assertThat(List.of(people.exitCode(), programs.exitCode())).containsOnly(0);
  }
}
