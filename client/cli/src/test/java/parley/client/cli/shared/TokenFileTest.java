package parley.client.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A token is only sent to its own cluster, for its own user. */
class TokenFileTest {

  private static final Set<String> HERE = Set.of("host1:3055", "host2:3055");

  @TempDir private Path folder;

  @Test
  void tokenIsGivenToNoOtherClusterAndForNoOtherName() throws IOException {
    TokenFile file = file();
    file.keep("alice", HERE, "alice.old");
    file.keep("alice", HERE, "alice.new");
    file.keep("a.alice", HERE, "a.alice.secret");
    assertThat(file.find("alice", Set.of("host2:3055", "host3:3055"))).contains("alice.new");
    assertThat(file.find("a.alice", HERE)).contains("a.alice.secret");
    assertThat(file.find("alice", Set.of("elsewhere:3055"))).isEmpty();
    assertThat(file.find("a", HERE)).isEmpty();
    assertThat(file.find("Alice", HERE)).as("the same user").contains("alice.new");
    file.forget("alice", HERE);
    assertThat(file.find("alice", HERE)).isEmpty();
    assertThat(file.find("a.alice", HERE)).isPresent();
  }

  @Test
  void aLinkStaysAndItsFileKeepsItsMode() throws IOException {
    Path real = Files.createDirectories(folder.resolve("real")).resolve("secrets");
    Path middle = Files.createSymbolicLink(folder.resolve("middle"), Path.of("real/secrets"));
    Path link = Files.createDirectories(folder.resolve("config")).resolve("tokens");
    Files.createSymbolicLink(link, middle);

    file().keep("alice", HERE, "alice.first");

    assertThat(real).content().endsWith(" alice.first\n");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(real)))
        .isEqualTo("rw-------");
    Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rw-rw----"));

    file().keep("alice", HERE, "alice.second");

    assertThat(link).isSymbolicLink();
    assertThat(middle).isSymbolicLink();
    assertThat(file().find("alice", HERE)).contains("alice.second");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(real)))
        .isEqualTo("rw-rw----");
    assertThat(real.getParent()).isDirectoryNotContaining("glob:**.next");
  }

  @Test
  void aFolderThatCannotBeWrittenIsOneLine() throws IOException {
    // Not even root can make a folder there.
    Files.createFile(folder.resolve("config"));
    for (ThrowingCallable attempt :
        List.<ThrowingCallable>of(
            () -> file().prepare(), () -> file().keep("alice", HERE, "alice.new"))) {
      assertThatThrownBy(attempt)
          .isExactlyInstanceOf(IOException.class)
          .hasMessageStartingWith("cannot keep tokens in " + folder.resolve("config/tokens"))
          .hasMessageContaining("XDG_CONFIG_HOME");
    }
  }

  @Test
  void readsAFileThatWindowsHasSaved() throws IOException {
    Files.createDirectories(folder.resolve("config"));
    Files.writeString(
        folder.resolve("config/tokens"), "\uFEFFhost1:3055 alice.new\r\nhost1:3055 bob.new\r\n");
    assertThat(file().find("alice", HERE)).contains("alice.new");
    assertThat(file().find("bob", HERE)).contains("bob.new");
  }

  private TokenFile file() {
    return new TokenFile(folder.resolve("config/tokens"));
  }
}
