package parley.coordinator.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;
import parley.coordinator.testing.NearlyRight;

/** The file gives the last session to its owner alone, and counts as missing if it is damaged. */
class SessionFileTest {
  @TempDir private Path data;
  private int seed = 1;
  private SessionFile file;

  @BeforeEach
  void create() throws Exception {
    HostFolder folder = HostFolder.of(data, 1);
    folder.create();
    file = SessionFile.of(folder, ProcessKind.TIMELINE_SERVICE);
  }

  @Test
  void lastSessionWrittenIsReadBack() throws Exception {
    assertThat(file.read()).isEmpty();
    file.write(SessionCredentials.of(-2, new byte[] {1}));
    SessionCredentials sessionCredentials =
        SessionCredentials.of(0x1000_0000_0001L, new byte[] {0, -1, 16});
    file.write(sessionCredentials);
    assertThat(file.read()).contains(sessionCredentials);
    assertThat(file.read().orElseThrow().password()).containsExactly(0, -1, 16);
    assertThat(sessionCredentials)
        .as("in logs, without the password")
        .hasToString("0x100000000001");
  }

  @Test
  void onlyItsOwnerMayReadIt() throws Exception {
    file.write(SessionCredentials.of(1, new byte[16]));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.path())))
        .isEqualTo("rw-------");
    assertThat(file.path()).isEqualTo(data.resolve("host1/run/timeline-service.session"));
  }

  @Test
  void damagedFileCountsAsNone() throws Exception {
    for (String damaged : new String[] {"", "12\n", "12\nxyz\n", "what\n00\n"}) {
      Files.writeString(file.path(), damaged);
      assertThat(file.read()).as(damaged).isEmpty();
    }
    Files.write(file.path(), new byte[] {-1, -2, '\n', '0', '\n'});
    assertThat(file.read()).as("no text at all").isEmpty();
    try (RandomAccessFile huge = new RandomAccessFile(file.path().toFile(), "rw")) {
      huge.setLength(1L << 40);
    }
    assertThat(file.read()).as("huge").isEmpty();
  }

  @Test
  void nearlyRightFileIsReadOrCountsAsNone() throws Exception {
    file.write(SessionCredentials.of(0x1000_0000_0001L, new byte[16]));
    String right = Files.readString(file.path());
    for (byte[] variant : NearlyRight.of(right, 1_000, seed).toList()) {
      Files.write(file.path(), variant);
      file.read()
          .ifPresent(sessionCredentials -> assertThat(sessionCredentials.password()).isNotNull());
    }
  }

  @Test
  @Tag("operations")
  void damageFromAFreshSeedIsHandledToo() throws Exception {
    seed = NearlyRight.freshSeed();
    nearlyRightFileIsReadOrCountsAsNone();
  }
}
