package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Machine.TIMEOUT;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.cluster.TestsInLaboratoryMain;

/** Runs {@code FfmpegConverterTest} with the ffmpeg of Debian 13. */
@ExtendWith(DebianImage.WithSystemd.class)
@Tag("operations")
class DebianClipsIT {
  /** In a changed root, the kernel would refuse the sandbox's user namespace. */
  private static final String RUN =
      """
      mount --bind "$1/installed/etc" /etc
      mount --bind "$1/installed/usr" /usr
      cd "$2/frontend"
      /usr/bin/ffmpeg -version
      exec /usr/bin/java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Djava.awt.headless=true -cp "$3" \
        "$4" parley.frontend.clips.FfmpegConverterTest "$5" '.*'
      """;

  @TempDir Path folder;

  @Test
  void allSamplesConvertOnDebian13() throws Exception {
    convertSamples(new DebianImage.WithSystemd(), "7.1");
  }

  private void convertSamples(DebianImage image, String version) throws Exception {
    Path report = folder.resolve("results");
    List<String> command =
        List.of(
            "unshare",
            "--mount",
            "bash",
            "-ec",
            RUN,
            "-",
            image.folder().toString(),
            RealHosts.home().toAbsolutePath().toString(),
            System.getProperty("java.class.path"),
            TestsInLaboratoryMain.class.getName(),
            report.toString());

    assertThat(CommandRun.start(command, folder).await(TIMEOUT).orThrow().output())
        .contains("ffmpeg version " + version);

    Properties results = new Properties();
    try (InputStream in = Files.newInputStream(report)) {
      results.load(in);
    }
    assertThat(results.entrySet())
        .isNotEmpty()
        .filteredOn(result -> !result.getValue().toString().startsWith("SUCCESSFUL"))
        .isEmpty();
  }
}
