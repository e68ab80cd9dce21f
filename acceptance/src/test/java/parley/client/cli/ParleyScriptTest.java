package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs {@code scripts/parley} as a process, with locales, variables, signals and locks. */
class ParleyScriptTest extends ClusterCommandTest {
  private static final long END_S = 120;

  private Process process;

  /** Creates the same folder as {@code make dist}, but with the classes of this test's JVM. */
  @BeforeEach
  void install() throws IOException {
    Files.createDirectories(folder.resolve("lib"));
    Files.createDirectories(folder.resolve("scripts/jvm"));
    for (String script :
        List.of(
            "scripts/parley",
            "scripts/home.sh",
            "scripts/jvm/all.options",
            "scripts/jvm/command.options")) {
      Files.copy(Path.of("..", script), folder.resolve(script));
    }
    // A file where a folder should be: few commands are not worth an archive of their classes.
    Files.createFile(folder.resolve("cache"));
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath());
    try (OutputStream jar = Files.newOutputStream(folder.resolve("lib/parley-cli-test.jar"))) {
      new JarOutputStream(jar, manifest).close();
    }
  }

  private static String classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(path -> Path.of(path).toUri().toString())
        .collect(Collectors.joining(" "));
  }

  @AfterEach
  void end() {
    process.destroyForcibly();
  }

  @Test
  void everythingArrivesAsTypedWhateverTheLocaleAndTheOptionsOfOtherPrograms() throws Exception {
    Files.writeString(folder.resolve("typed"), "CHAT\nüß 🚀\n");
    begin(
        """
        export JAVA_TOOL_OPTIONS='-XX:+UseParallelGC -Dfile.encoding=ISO-8859-1'
        export _JAVA_OPTIONS=-Xmx1m JDK_JAVA_OPTIONS=-javaagent:missing.jar
        mv typed größe
        bash scripts/parley shell jorg --server SERVERS --script größe
        export PARLEY_JAVA_OPTIONS='-XX:+UseParallelGC -XX:OnError="echo a b" -XX:+PrintCommandLineFlags'
        bash scripts/parley post --json --server SERVERS jorg Grüße
        """,
        StandardCharsets.UTF_8);
    assertThat(exitCode()).as(output()).isZero();
    assertThat(cluster.users()).containsExactly("jorg");
    assertThat(cluster.texts("jorg")).containsExactly("üß 🚀", "Grüße");
    assertThat(output())
        .contains("Welcome, jorg!", "Grüße", "UseParallelGC", "echo a b")
        .doesNotContain("Picked up");
    assertThat(output().lines().filter(line -> line.contains("-XX:"))).hasSize(1);
  }

  @Test
  void jarsOfTwoReleasesAreRefused() throws Exception {
    Files.createFile(folder.resolve("lib/parley-cli-other.jar"));
    begin("bash scripts/parley --version", StandardCharsets.UTF_8);
    assertThat(exitCode()).isEqualTo(1);
    assertThat(output()).contains("the jars of several releases").hasLineCount(1);
  }

  @Test
  void argumentThatIsNotUtf8IsRefusedAndNotReplaced() throws Exception {
    begin(
        "bash scripts/parley post --create --server SERVERS jorg Grüße",
        StandardCharsets.ISO_8859_1);
    assertThat(exitCode()).isEqualTo(2);
    assertThat(cluster.users()).isEmpty();
    assertThat(output()).contains("not UTF-8").hasLineCount(1);
  }

  /** Plays another command that signs in at the same time. */
  @Test
  void commandsThatSignInAtTheSameTimeKeepAllTokens() throws Exception {
    Path tokens = Files.createDirectories(folder.resolve("config/parley")).resolve("tokens");
    try (FileChannel lock =
        FileChannel.open(
            tokens.resolveSibling("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      lock.lock();
      begin(
          "XDG_CONFIG_HOME=$PWD/config bash scripts/parley account bot1 --server SERVERS <<<'a"
              + " password'",
          StandardCharsets.UTF_8);
      CommandRun.soon()
          .until(
              () -> Stream.of(frontend, other).anyMatch(each -> each.calls().contains("SignIn")));
      Files.writeString(tokens, "host:3055 bot2.token\n");
    }
    assertThat(exitCode()).as(output()).isZero();
    assertThat(tokens).content().contains("bot1.", "bot2.token");
  }

  @Test
  void ctrlCInterruptsACommand() throws Exception {
    // If the tests run in the background, their processes would ignore the signal.
    begin(
        "exec env --default-signal=INT bash scripts/parley load --seconds 1000 --server SERVERS",
        StandardCharsets.UTF_8);
    CommandRun.soon().until(() -> !cluster.users().isEmpty());
    new ProcessBuilder("sh", "-c", "kill -INT " + process.pid()).start().waitFor();
    assertThat(exitCode()).isEqualTo(130);
    assertThat(output()).doesNotContain("Exception", "exactly once");
  }

  /** Begins to run lines of a shell, with next to nothing in their environment. */
  private void begin(String lines, Charset charset) throws IOException {
    String script = "set -e; cd '%s'\n%s".formatted(folder, lines.replace("SERVERS", servers));
    // In a file, because this JVM would encode arguments by its own locale.
    Files.write(folder.resolve("script"), script.getBytes(charset));
    ProcessBuilder bash = new ProcessBuilder("bash", folder.resolve("script").toString());
    String path = System.getenv("PATH");
    bash.environment().clear();
    bash.environment().put("PATH", path);
    bash.environment().put("JAVA_HOME", System.getProperty("java.home"));
    bash.environment().put("LC_ALL", "C");
    process =
        bash.redirectErrorStream(true).redirectOutput(folder.resolve("output").toFile()).start();
  }

  private int exitCode() throws InterruptedException {
    assertThat(process.waitFor(END_S, TimeUnit.SECONDS)).isTrue();
    return process.exitValue();
  }

  private String output() throws IOException {
    return Files.readString(folder.resolve("output"));
  }
}
