package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.cluster.StoredPost;
import parley.common.config.ProcessKind;

/** A Maven project outside the checkout builds and runs the manual's example of the library. */
@Tag("operations")
class MavenProjectIT extends SharedHosts {
  private static final Path HOME = RealHosts.home().toAbsolutePath();
  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>example</groupId><artifactId>hello</artifactId><version>1</version>
        <properties>
          <maven.compiler.source>17</maven.compiler.source>
          <maven.compiler.target>17</maven.compiler.target>
        </properties>
        DEPENDENCIES
      </project>
      """;

  /** Only the program knows which frontend it uses. A property for each address has the pid. */
  private static final String KILL_OWN_FRONTEND =
      """
      ParleyClient.await(outbox.post("Before the kill").committed());
      var used = ProcessHandle.of(Long.getLong(client.frontend().orElseThrow().toString())).orElseThrow();
      System.out.println("killed: " + used.destroyForcibly());
      """;

  @TempDir private Path project;

  /** Shares Maven's downloads, but neither reads nor leaves an installed Parley. */
  @BeforeEach
  void linkLocalRepository() throws IOException {
    Path usual = Path.of(System.getProperty("user.home"), ".m2/repository");
    Path own = Files.createDirectory(project.resolve("local"));
    try (Stream<Path> groups =
        Files.list(Path.of(System.getProperty("localRepository", usual.toString())))) {
      for (Path group : groups.filter(each -> !each.endsWith("parley")).toList()) {
        Files.createSymbolicLink(own.resolve(group.getFileName()), group);
      }
    }
  }

  @Test
  void pinnedLibrarySurvivesAKilledFrontend() throws Exception {
    String release = copyRepository();
    String stem = "maven/parley/parley-library/%1$s/parley-library-%1$s".formatted(release);
    requireEntry(stem + "-sources.jar", "parley/client/v1/ParleyClient.java");
    requireEntry(stem + "-javadoc.jar", "parley/client/v1/ParleyClient.html");

    String program =
        example(hosts.frontends()).replace("System.out", KILL_OWN_FRONTEND + "System.out");
    // Maven resolves a range only if the repository lists its versions.
    String range = listing("xml").replace(">" + release + "<", ">[" + release + ",)<");
    assertThat(range).contains(",)<");
    assertThat(build(range, program))
        .noneMatch(jar -> jar.startsWith("picocli"))
        .filteredOn(jar -> jar.startsWith("parley"))
        .containsExactlyInAnyOrder(
            "parley-api-" + release + ".jar", "parley-library-" + release + ".jar");
    assertThat(moduleName("parley-api-" + release)).isEqualTo("parley.api");
    assertThat(moduleName("parley-library-" + release)).isEqualTo("parley.library");

    assertThat(runProgram()).contains("killed: true", "posted at index ");
    hosts.awaitServing();
    hosts.awaitLevel();
    assertThat(hosts.storedPosts(1))
        .filteredOn(post -> post.author().equals("erin"))
        .extracting(StoredPost::text)
        .containsExactly("Before the kill", "Hello, world");
  }

  @Test
  void libraryFindsFrontendsThroughZooKeeper() throws Exception {
    copyRepository();
    String registry = "zk://" + hosts.zooKeeper(1) + "/parley/services/frontend";
    build(listing("xml"), example(registry).replace("erin", "finn"));

    assertThat(runProgram()).contains("posted at index ");
  }

  /** Puts the Maven repository into the project, and returns the library's version. */
  private String copyRepository() throws Exception {
    String release = find("pom.xml", "<revision>(.*?)<");
    run("\"$checkout/scripts/distribution/maven_repository.sh\" " + release + " maven");
    return release;
  }

  private void requireEntry(String jar, String name) throws IOException {
    try (ZipFile zip = new ZipFile(project.resolve(jar).toFile())) {
      assertThat(zip.getEntry(name)).as("%s in %s", name, jar).isNotNull();
    }
  }

  private String moduleName(String artifact) throws IOException {
    try (JarFile jar =
        new JarFile(project.resolve("target/dependency/" + artifact + ".jar").toFile())) {
      return jar.getManifest().getMainAttributes().getValue("Automatic-Module-Name");
    }
  }

  private static String example(String target) throws IOException {
    return listing("java").replaceFirst("connect\\(\".*?\"", "connect(\"" + target + "\"");
  }

  private static String listing(String language) throws IOException {
    return find("design/command-line.md", "(?s)```" + language + "\n(.*?)```");
  }

  private static String find(String file, String pattern) throws IOException {
    String text = Files.readString(HOME.resolve(file));
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  /** Returns the names of the jars that the program gets. */
  private List<String> build(String dependencies, String program) throws Exception {
    Files.writeString(project.resolve("pom.xml"), POM.replace("DEPENDENCIES", dependencies));
    Path sources = Files.createDirectories(project.resolve("src/main/java"));
    Files.writeString(sources.resolve("Hello.java"), program);
    run("mvn package dependency:copy-dependencies");
    return List.of(project.resolve("target/dependency").toFile().list());
  }

  private String runProgram() throws Exception {
    StringBuilder java = new StringBuilder("\"$JAVA_HOME/bin/java\"");
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      long pid = hosts.running(ProcessKind.FRONTEND, host).pid();
      java.append(" -D%s=%s".formatted(hosts.frontend(host), pid));
    }
    return run(java + " -cp 'target/*:target/dependency/*' Hello");
  }

  private String run(String commands) throws Exception {
    String script =
        """
        project=$1 checkout=$2
        export JAVA_HOME=$3 MAVEN_OPTS=-XX:TieredStopAtLevel=1
        mvn() { command mvn -B -q -Dmaven.repo.local="$project/local" "$@"; }
        cd "$project"
        """
            + commands;
    String jdk = System.getProperty("java.home");
    List<String> bash =
        List.of("bash", "-ec", script, "bash", project.toString(), HOME.toString(), jdk);
    return CommandRun.start(bash, project).await(Duration.ofMinutes(10)).orThrow().output();
  }
}
