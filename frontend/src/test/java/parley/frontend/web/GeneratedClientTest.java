package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Loopback;
import parley.frontend.fake.Photos;

/** OpenAPI Generator makes a working client from the document that a frontend serves. */
@Tag("operations")
@Timeout(600)
class GeneratedClientTest {
  private static final Path GENERATOR = Path.of("../target/openapi-generator-cli.jar");
  private static final String PROGRAM = "src/test/resources/PostInGroup.java";

  /** Also has the libraries of the generated client. */
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  @AutoClose private final FakeCluster cluster = Loopback.cluster();
  @TempDir private Path folder;

  @Test
  void aGeneratedClientSignsInAndPostsInAGroup() throws Exception {
    assumeThat(GENERATOR)
        .as("the file that make target/openapi-generator-cli.jar fetches")
        .exists();
    cluster.store().signUp("ann");
    String origin = "http://127.0.0.1:" + cluster.frontend(1).webPort();
    String document = origin + "/openapi.json";
    Path client = folder.resolve("client");
    Path classes = folder.resolve("classes");
    Path photo = Files.write(folder.resolve("photo.jpg"), Photos.jpeg(9, 9));

    assertThat(java("-jar", GENERATOR, "validate", "-i", document))
        .contains("No validation issues detected");
    java(
        "-jar",
        GENERATOR,
        "generate",
        "-i",
        document,
        "-o",
        client,
        "-g",
        "java",
        "--library",
        "apache-httpclient",
        "-p",
        "useJackson3=true,openApiNullable=false,useJakartaEe=true,enumUnknownDefaultCase=true");
    Path sources = folder.resolve("sources");
    try (Stream<Path> files = Files.walk(client.resolve("src/main/java"))) {
      Files.write(sources, files.filter(Files::isRegularFile).map(Path::toString).toList());
    }
    java(
        "-m",
        "jdk.compiler/com.sun.tools.javac.Main",
        "-proc:none",
        "-cp",
        CLASS_PATH,
        "-d",
        classes,
        "@" + sources);

    assertThat(
            java(
                "-cp",
                classes + File.pathSeparator + CLASS_PATH,
                PROGRAM,
                origin,
                "ann",
                FakeStore.PASSWORD,
                photo))
        .containsSubsequence(
            "repeated: the same post",
            "read: ann wrote 'Hello, choir' in choir, with 1 picture; EVERYBODY may reply",
            "listed: [Hello, choir]",
            "without the header: 404",
            "without the token: 404");
  }

  /** Runs a JVM, and returns its output if it succeeds. */
  private String java(Object... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    Stream.of(arguments).map(Object::toString).forEach(command::add);
    Path log = folder.resolve("output");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      int status = process.waitFor();
      String output = Files.readString(log);
      assertThat(status).as("%s", output).isZero();
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
