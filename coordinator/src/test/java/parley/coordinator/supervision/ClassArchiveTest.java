package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/** A first run leads to an archive of its classes, which later runs use and none waits for. */
@Tag("system")
class ClassArchiveTest {
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");
  private static final String A_SERVICES_CLASS = Logger.class.getName();
  private static final String FROM_ARCHIVE = " source: shared objects file";

  /** Reading this list throws, so an attempt to make an archive of it fails the test. */
  private static final List<Path> NOT_READ = List.of(Path.of("no such list"));

  @TempDir private Path home;
  private Path jars;
  private Path jar;
  private Path list;
  private ClassArchive archive;
  private HelperProcess helper;

  @BeforeEach
  void copyOneOfTheServicesJars() throws Exception {
    jars = Files.createDirectory(home.resolve("lib"));
    Path original =
        Path.of(Logger.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    jar = Files.copy(original, jars.resolve("slf4j.jar"));
    list = home.resolve("list");
    archive = new ClassArchive(home.resolve("cache"), JAVA, jars);
    helper = new HelperProcess(home, new CompletableFuture<>());
  }

  @Test
  void firstRunListsItsClassesAndTheNextTakesThemFromTheArchive() throws Exception {
    assertThat(classesLoaded())
        .contains(A_SERVICES_CLASS)
        .doesNotContain(A_SERVICES_CLASS + FROM_ARCHIVE);
    Path cache = Files.createDirectories(home.resolve("cache"));
    for (int i = 1; i <= 3; i++) {
      Path old = Files.createFile(cache.resolve(i + ".jsa"));
      Files.setLastModifiedTime(old, FileTime.fromMillis(i * 1_000_000L));
    }
    // As while a process is writing its last line.
    Files.writeString(list, "@lambda-proxy org/slf4j/Log", StandardOpenOption.APPEND);
    archive.make(List.of(list), helper);
    assertThat(archives())
        .as("of the old ones only the newest")
        .containsExactlyInAnyOrder(archive.file(".jsa"), cache.resolve("3.jsa"));
    assertThat(classesLoaded()).contains(A_SERVICES_CLASS + FROM_ARCHIVE);
    assertThat(list).as("needed no more, and not written again").doesNotExist();
    archive.make(NOT_READ, helper);
    Files.setLastModifiedTime(jar, FileTime.fromMillis(1_000_000_000_000L));
    assertThat(classesLoaded())
        .as("with another jar")
        .contains(A_SERVICES_CLASS)
        .doesNotContain(A_SERVICES_CLASS + FROM_ARCHIVE);
  }

  @Test
  void hostsWhoseArchiveIsBeingMadeDoNotWaitForIt() throws Exception {
    Path cache = Files.createDirectories(home.resolve("cache"));
    Process other =
        new ProcessBuilder(
                JAVA.toString(),
                "-cp",
                classPath(),
                Holder.class.getName(),
                cache.resolve("lock").toString())
            .start();
    try {
      assertThat(other.getInputStream().read()).isEqualTo('1');
      archive.make(NOT_READ, helper);
    } finally {
      other.destroyForcibly().waitFor();
    }
    assertThatThrownBy(() -> archive.make(NOT_READ, helper))
        .as("once the other one was killed")
        .isInstanceOf(NoSuchFileException.class);
  }

  /** Holds the lock of an archive until it is killed. */
  static final class Holder {
    private Holder() {}

    public static void main(String[] arguments) throws IOException {
      try (FileChannel channel =
          FileChannel.open(
              Path.of(arguments[0]), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        channel.lock();
        System.out.print(1);
        System.out.flush();
        System.in.read();
      }
    }
  }

  @Test
  void attemptThatIsKilledLeavesTheArchiveToALaterOne() throws Exception {
    Path java = Files.writeString(home.resolve("java"), "#!/bin/sh\nexec sleep 600\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    ClassArchive slow = new ClassArchive(home.resolve("cache"), java, jars);
    Files.writeString(list, "java/lang/Object\n");

    slow.make(List.of(list), new HelperProcess(home, CompletableFuture.completedFuture(null)));

    assertThat(slow.isMissing()).isTrue();
    assertThat(list).exists();
  }

  @Test
  void attemptThatTimesOutLeavesTheArchiveToALaterOne() throws Exception {
    Path java = Files.writeString(home.resolve("java"), "#!/bin/sh\nexec sleep 600\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    ClassArchive slow = new ClassArchive(home.resolve("cache"), java, jars);
    Files.writeString(list, "java/lang/Object\n");

    slow.make(List.of(list), new HelperProcess(home, new CompletableFuture<>(), Duration.ZERO));

    assertThat(slow.isMissing()).isTrue();
    assertThat(list).exists();
  }

  @Test
  void helperEndsWhenItsCallerIsKilled() throws Exception {
    Process caller =
        new ProcessBuilder(
                JAVA.toString(), "-cp", classPath(), Caller.class.getName(), home.toString())
            .start();
    ProcessHandle sleeper;
    try {
      sleeper = ProcessHandle.of(Long.parseLong(caller.inputReader().readLine())).orElseThrow();
    } finally {
      caller.destroyForcibly().waitFor();
    }
    try {
      // A process that has ended has no command, even if nobody collects its exit status.
      Awaitility.await().until(() -> sleeper.info().command().isEmpty());
    } finally {
      sleeper.destroyForcibly();
    }
  }

  /** Runs a helper that prints its pid and then sleeps. */
  static final class Caller {
    private Caller() {}

    public static void main(String[] arguments) throws Exception {
      new HelperProcess(Path.of(arguments[0]), new CompletableFuture<>())
          .run(new ProcessBuilder("sh", "-c", "echo $$; exec sleep 600").inheritIO());
    }
  }

  private static String classPath() {
    return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
  }

  @Test
  void nothingIsMadeWhileAScriptHoldsTheLockOfTheFolder() throws Exception {
    Files.writeString(list, "java/lang/Object\n");
    Process script =
        new ProcessBuilder("flock", "--no-fork", home.toString(), "sh", "-c", "echo; exec cat")
            .start();
    try {
      assertThat(script.getInputStream().read()).isEqualTo('\n');
      archive.make(List.of(list), helper);
    } finally {
      script.destroyForcibly().waitFor();
    }
    assertThat(archive.isMissing()).isTrue();
  }

  @Test
  void firstAnsweredCommandListsItsClassesAndTheArchiveIsMadeAfterIt() throws Exception {
    Path java = Files.createDirectories(home.resolve("jdk/bin")).resolve("java");
    // In place of a JVM: lists what such a command loads, and keeps account of its calls.
    Files.writeString(
        java,
        """
        #!/bin/sh
        echo "$@"
        echo "$@" >>'%s/calls'
        for option; do
          case $option in
            -XX:DumpLoadedClassList=*)
              echo "com/google/protobuf/${MESSAGE}" >"${option#*=}" ;;
          esac
        done
        """
            .formatted(home));
    assertThat(java.toFile().setExecutable(true)).isTrue();
    Files.createFile(jars.resolve("parley-cli-test.jar"));
    ClassArchive expected = new ClassArchive(home.resolve("cache"), java, jars).ofCommands();
    Path classes = expected.file(".classes");
    assertThat(command("None")).contains("-XX:DumpLoadedClassList=" + classes + " ");
    assertThat(command("Utf8")).contains("-XX:DumpLoadedClassList=" + classes + " ");
    Path marker = Files.createFile(home.resolve("cache/runs-hosts"));
    assertThat(command("Utf8"))
        .as("where a coordinator makes it")
        .doesNotContain("DumpLoadedClassList");
    Files.delete(marker);
    assertThat(Files.readString(home.resolve("calls"))).doesNotContain("HostCommand");
    assertThat(command("Utf8")).doesNotContain("DumpLoadedClassList");
    Awaitility.await()
        .until(() ->
            Files.readString(home.resolve("calls"))
                .contains("HostCommand archive-commands " + home + " " + classes));
    assertThat(Files.readString(home.resolve("calls"))).containsOnlyOnce("HostCommand archive");
    Files.createFile(expected.file(".failed"));
    assertThat(command("Utf8")).doesNotContain("DumpLoadedClassList", "SharedArchiveFile");
    Files.createFile(expected.file(".jsa"));
    assertThat(command("Utf8")).contains("-XX:SharedArchiveFile=" + expected.file(".jsa") + " ");
  }

  /** What {@code scripts/parley} starts. */
  private String command(String message) throws IOException {
    Path scripts = Files.createDirectories(home.resolve("scripts"));
    Path script = scripts.resolve("parley");
    for (String name : List.of("parley", "home.sh")) {
      Files.copy(
          Path.of("../scripts", name), scripts.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }
    ProcessBuilder command = new ProcessBuilder("bash", script.toString(), "users");
    command.environment().put("MESSAGE", message);
    command.environment().put("JAVA_HOME", home.resolve("jdk").toString());
    Process process = command.redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void jvmThatCannotMakeOneSaysWhereAndIsNotAskedAgain() throws Exception {
    ClassArchive impossible = new ClassArchive(home.resolve("cache"), Path.of("/bin/false"), jars);
    Files.writeString(list, "java/lang/Object\n");
    assertThatThrownBy(() -> impossible.make(List.of(list), helper))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(impossible.file(".failed").toString());
    impossible.make(NOT_READ, helper);
    assertThat(archives()).isEmpty();
  }

  private List<Path> archives() throws IOException {
    try (Stream<Path> files = Files.list(home.resolve("cache"))) {
      return files.filter(file -> file.toString().endsWith(".jsa")).toList();
    }
  }

  private String classesLoaded() throws IOException {
    List<String> command = new ArrayList<>(List.of(JAVA.toString()));
    command.addAll(archive.flags(list));
    command.addAll(List.of("-Xlog:class+load", "-cp", jars + "/*", A_SERVICES_CLASS));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
