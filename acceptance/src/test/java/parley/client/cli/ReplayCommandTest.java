package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** A file of recorded activity becomes users, follows and posts. */
class ReplayCommandTest extends ClusterCommandTest {
  private static final String ACTIVITY =
      "src dst time\n1 2 100\n# a remark\n2 1 100\n\n1 3 101\n3 3 102\n";

  @Test
  void eachLineIsAPostThatAllFollowersAreHanded() throws IOException {
    CommandRun run = run("replay " + file(ACTIVITY) + " --keep-posts");
    assertThat(run.exitCode()).isZero();
    assertThat(cluster.followees("1")).containsExactly("2");
    assertThat(cluster.followees("3")).containsExactly("1");
    assertThat(cluster.texts("1")).hasSize(2);
    // Each of the two posts by 1 goes to 2 and 3, and the post by 2 goes to 1. Nobody follows 3.
    assertThat(run.out()).contains("4 posts and 5 deliveries", "exactly once and in order.");
  }

  @Test
  void readsAFileAsWindowsSavesItAndRemovesItsPosts() throws IOException {
    Path file = folder.resolve("activity.txt");
    // If the mark stayed, the first line would name another user, or pass for names of columns.
    Files.write(file, "\uFEFF1 2 100\r\n2 1 100\r\n".getBytes(StandardCharsets.UTF_16LE));
    CommandRun run = run("replay " + file);
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("2 posts and 2 deliveries");
    assertThat(cluster.users()).containsExactlyInAnyOrder("1", "2");
    assertThat(cluster.texts("1")).isEmpty();
    assertThat(cluster.followees("1")).isEmpty();
  }

  @Test
  void readsCompressedFilesAndKeepsTheirTime() throws IOException {
    // At its own speed, or counted from the time 0, it would take longer than a command may.
    String activity = "1 2 9000000\n2 1 9000000\n1 3 9001000\n3 3 9002000\n";
    Path file = folder.resolve("activity.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(activity.getBytes(StandardCharsets.UTF_8));
    }
    CommandRun run = run("replay " + file + " --speed 10000 --json");
    assertThat(run.exitCode()).isZero();
    JsonNode report = new ObjectMapper().readTree(run.out());
    assertThat(report.path("posts").asInt()).isEqualTo(4);
    assertThat(report.path("seconds").asDouble()).isGreaterThan(0.19);
  }

  @Test
  void fileThatCannotBeReplayedIsNamedInOneLine() throws IOException {
    run("replay " + file("1 2 100\n1 2\n")).assertSays(1, "line 2");
    run("replay " + folder.resolve("none")).assertSays(1, "there is no file");
    run("replay " + file("")).assertSays(1, "nothing to replay");
    assertThat(cluster.users()).isEmpty();
  }

  private Path file(String text) throws IOException {
    return Files.writeString(folder.resolve("activity.txt"), text);
  }
}
