package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.client.cli.CommandRun.soon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.client.cli.shared.ExitCode;
import parley.frontend.error.ApiError;
import parley.frontend.fake.FakeConverter;
import parley.frontend.fake.Photos;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Picture;

/** Videos and sound files on the command line. */
class ClipCommandsTest extends ClusterCommandTest {
  private Path video;

  @BeforeEach
  void signUp() throws IOException {
    store.signUp("alice");
    signIn("alice");
    video = Files.write(folder.resolve("play.mov"), FakeConverter.video(1_000));
  }

  @Test
  void aVideoIsPostedShownEditedAndRemovedByItsAddress() throws IOException {
    String index = lines("post alice --video " + video + " --describe Stage").get(0);
    String path = "/media/" + cluster.posts("alice").get(0).getPictures(0).getName() + ".mp4";
    assertThat(run("thread " + index).out()).contains("[video 0:03 " + path + ": Stage]");
    assertThat(run("thread --json " + index).out())
        .contains("\"clip\":{\"soundOnly\":false,\"durationMs\":2500,\"sizeBytes\":1000}");

    lines("edit alice " + index + " Our play");
    assertThat(run("thread " + index).out()).contains("Our play [video 0:03 " + path + ": Stage]");

    lines(
        "remove --data " + operate() + " --picture https://talk.example.org" + path + "?download");
    assertThat(cluster.posts("alice")).isEmpty();
  }

  @Test
  void aMessageHasASoundFile() throws IOException {
    store.signUp("bob");
    signIn("bob");
    Path sound = Files.write(folder.resolve("note.ogg"), FakeConverter.sound(1_000));

    lines("message alice --to bob --sound " + sound);

    assertThat(run("message bob").out()).containsPattern("\\[sound 0:03 /media/\\w{64}\\.m4a]");
  }

  @Test
  void aFailedConversionPostsNothing() {
    cluster.converter().failNext(new ApiError(ErrorReason.CLIP_DAMAGED, "the file is damaged"));

    run("post alice --video " + video + " Look").assertSays(1, "the file is damaged");
    assertThat(cluster.posts("alice")).isEmpty();
  }

  @Test
  void ctrlCCancelsTheConversion() {
    cluster.converter().hold();
    CommandRun run = start("post alice --video " + video);
    soon()
        .until(
            () -> frontend.calls().contains("GetPicture") || other.calls().contains("GetPicture"));

    run.pressCtrlC();

    assertThat(run.exitCode()).isEqualTo(ExitCode.INTERRUPTED);
    soon().until(() -> cluster.spooled().isEmpty());
    assertThat(cluster.posts("alice")).isEmpty();
  }

  @Test
  void eachPictureKeepsItsOwnDescription() throws IOException {
    Path photo = Files.write(folder.resolve("cat.jpg"), Photos.jpeg(9, 9));

    lines(
        "post alice --picture %s --picture %<s --describe Two --picture %<s --describe Three"
            .formatted(photo));

    assertThat(cluster.posts("alice").get(0).getPicturesList())
        .extracting(Picture::getDescription)
        .containsExactly("", "Two", "Three");
  }
}
