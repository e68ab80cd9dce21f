package parley.timelineservice.backup.destination;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.coordinator.supervision.HelperProcess;
import parley.timelineservice.backup.destination.DestinationFailure.Reason;

/** Each failure of restic 0.14 and 0.18 gets its own advice. */
class DestinationFailureTest {
  private static final String ID = "2a" + "0".repeat(62);

  private static Restic.Result failed(int status, String output) {
    return new Restic.Result(
        "restic", new HelperProcess.Result(HelperProcess.Outcome.FAILED, "", status), output);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LOCKED      |  1 | unable to create lock in backend: repository is already locked exclusively
          LOCKED      | 11 | any words
          DAMAGED_LOCK | 1 | Fatal: invalid lock file: LoadRaw(<lock/e3509fae73>): invalid data returned
          PASSWORD    |  1 | Fatal: wrong password or no key found
          PASSWORD    | 12 | any words
          MISSING     |  1 | Fatal: unable to open config file: Stat: stat config: no such file or directory
          MISSING     | 10 | Fatal: repository does not exist
          PERMISSION  |  1 | Fatal: unable to open config file: Stat: stat config: permission denied
          PERMISSION  |  1 | Load(<index/9e801a3886>, 0, 0) failed: permission denied. repository contains errors
          REFUSED     |  1 | subprocess ssh: backup@nas: Permission denied (publickey).
          REFUSED     |  1 | Fatal: unable to open config file: Stat: Access Denied.
          HOST_KEY    |  1 | subprocess ssh: Host key verification failed.
          FULL        |  1 | Save(<data/2adf16ec12>) returned error: no space left on device
          CERTIFICATE |  1 | unable to open config file: x509: certificate signed by unknown authority
          UNREACHABLE |  1 | unable to open config file: dial tcp: connect: connection refused
          UNREACHABLE |  1 | pack contains errors: read tcp: connection reset by peer
          DAMAGED     |  1 | Fatal: StreamPack: ciphertext verification failed
          DAMAGED     |  1 | LoadRaw(<index/e3509fae73>): invalid data returned
          DAMAGED     |  3 | error: parts of a not found in the repository index; storing the file again
          DAMAGED     |  1 | Load(<data/2adf16ec12>, 9, 0) failed: sftp: "Failure" (SSH_FX_FAILURE)
          DAMAGED     |  1 | Load(<data/2adf16ec12>, 9, 0) failed: file is too short
          DAMAGED     |  1 | Load(<data/2adf16ec12>, 9, 0) returned error, retrying after 1s: ReadFull: unexpected EOF
          DAMAGED     |  1 | ignoring error for a: nonce is invalid
          UNKNOWN     |  1 | Fatal: something new
          """)
  void failureHasItsReason(Reason reason, int status, String output) {
    assertThat(failed(status, output).reason()).isEqualTo(reason);
    assertThat(reason.advice).as("anybody may read it").doesNotContain("/");
  }

  @Test
  void printedErrorOutranksTheTimeout() {
    var timeout = new HelperProcess.Result(HelperProcess.Outcome.TIMED_OUT, "", 137);
    assertThat(new Restic.Result("restic", timeout, "").reason()).isEqualTo(Reason.UNREACHABLE);
    assertThat(new Restic.Result("restic", timeout, "retrying: input/output error").reason())
        .isEqualTo(Reason.DAMAGED);
  }

  @Test
  void onlyWrongContentMarksAFileAsDamaged() {
    for (String line :
        new String[] {"Pack ID does not match, want %s, got 1", "pack %s contains 2 errors"}) {
      assertThat(failed(1, line.formatted(ID)).damagedFiles()).containsExactly("data/2a/" + ID);
    }
    for (String line : new String[] {"pack %s: does not exist", "pack %s failed to download"}) {
      assertThat(failed(1, line.formatted(ID)).damagedFiles()).isEmpty();
    }
  }
}
