package parley.acceptance.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

/** Computes one-time codes with Debian's {@code oathtool}, in place of an authenticator app. */
final class Oathtool {
  private static final Path PROGRAM = Path.of("/usr/bin/oathtool");
  private static final long STEP_SECONDS = 30;

  private Oathtool() {}

  /**
   * Returns a code, or skips the test if the program is missing. Hosts accept each step once, and
   * at most one step ahead. So without waiting, a secret has two codes: 0 for the setup, then 1.
   */
  static String code(String secretBase32, int stepsAhead) throws IOException, InterruptedException {
    assumeThat(PROGRAM).as("Debian's package oathtool").isExecutable();
    String now = "--now=@" + (Instant.now().getEpochSecond() + stepsAhead * STEP_SECONDS);
    Process process =
        new ProcessBuilder(PROGRAM.toString(), "--totp", "--base32", now, secretBase32)
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
