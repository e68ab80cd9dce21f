package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.config.ProcessKind;

/** The output file stays small, and tells why each process has ended. */
class OutputFileTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "INFO: Transport failed\n"
            + "\tat io.grpc.netty.NettyServerHandler.run(NettyServerHandler.java:9)",
        "Exception in thread \"x\" java.lang.IllegalStateException: frontend: no",
      })
  void whatHasNotSaidWhyItEndsWasKilled(String printed) throws IOException {
    assertThat(whyEnded(printed)).startsWith("It was killed by signal 9");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "frontend: cannot listen on 127.0.0.1:3055",
        "Terminating due to java.lang.OutOfMemoryError: Java heap space",
        "#  SIGSEGV (0xb) at pc=0x00007f, pid=12, tid=13",
        "Error occurred during initialization of VM",
      })
  void itsOwnWordsCountWhateverALibraryPrintsBehindThem(String words) throws IOException {
    assertThat(whyEnded("before\n" + words + "\n\tat a.library.Thread.run(Thread.java:840)\n"))
        .isEqualTo("Its last words: " + words + ".");
  }

  @Test
  void eachProcessHasItsOwnWordsWhoeverWasStartedMeanwhile() throws IOException {
    Path file = folder.resolve("out");
    Files.writeString(
        file, "-- process 7\nfrontend: no key\n-- process 78\n-- process 9\nfrontend: no port\n");
    OutputFile out = new OutputFile(file);
    assertThat(out.whyEnded(ProcessKind.FRONTEND, 7))
        .isEqualTo("Its last words: frontend: no key.");
    assertThat(out.whyEnded(ProcessKind.FRONTEND, 78)).startsWith("It was killed by signal 9");
    assertThat(out.whyEnded(ProcessKind.FRONTEND, 0))
        .isEqualTo("Its last words: frontend: no port.");
  }

  @Test
  void deletedFileIsNotReportedAsAFullDisk() {
    Path file = folder.resolve("deleted/out");
    assertThat(new OutputFile(file).whyEnded(ProcessKind.FRONTEND, 0))
        .isEqualTo("The reason is unknown, because " + file + " is missing.");
  }

  @Test
  void largeFileIsEmptied() throws IOException {
    Path file = Files.write(folder.resolve("out"), new byte[(1 << 20) + 1]);
    new OutputFile(file).keepSmall();
    assertThat(file).isEmptyFile();
  }

  private String whyEnded(String printed) throws IOException {
    Path file = Files.writeString(folder.resolve("out"), printed);
    return new OutputFile(file).whyEnded(ProcessKind.FRONTEND, 0);
  }
}
