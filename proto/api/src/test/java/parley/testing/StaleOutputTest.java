package parley.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A build recreates all that a change can affect, and little else. */
class StaleOutputTest {
  private static final String GENERATOR = "protoc 1";
  private static final String BASE = "proto/api/src/main/java/p/Base.java";
  private static final String PROTO = "proto/api/src/main/proto/a.proto";
  private static final String SCRIPT = "app/src/main/resources/web/page.js";
  private static final Map<String, String> SOURCES =
      Map.of(
          BASE,
          """
          package p;
          import a.Shown;
          import a.Hidden;
          class Base {
            static final int MAX = 1;
            private Hidden hidden;
            Shown get() { return body(); }
            private void help() {}
            record Pair(Shown left) {}
          }
          class Second {}
          """,
          "app/src/main/java/p/Child.java",
          "package p; class Child extends Base {}",
          "app/src/main/java/p/Caller.java",
          "package p; class Caller { void run() { new Child().get(); } }",
          "app/src/main/java/q/Limit.java",
          "package q; import static p.Base.MAX; class Limit { private static final int TWICE = 2 *"
              + " MAX; }",
          "app/src/test/java/q/LimitTest.java",
          "package q; class LimitTest { void test() { new Limit(); } }",
          "app/src/test/java/p/CallerTest.java",
          "package p; class CallerTest { void test() { new Caller().run(); } }",
          "app/src/main/java/q/Namesake.java",
          "package q; import other.Base; class Namesake extends Base {}",
          PROTO,
          "message Post {}",
          SCRIPT,
          "run();");
  private static final List<String> OUTPUT =
      List.of(
          "proto/api/target/classes/p/Base.class",
          "proto/api/target/classes/p/Base$Pair.class",
          "proto/api/target/classes/p/Second.class",
          "proto/api/target/classes/p/BaseLine.class",
          "proto/api/target/classes/descriptors.binpb",
          "proto/api/target/generated-sources/protobuf/Post.java",
          "proto/api/target/proto.jar",
          "app/target/classes/p/Child.class",
          "app/target/classes/p/Caller.class",
          "app/target/classes/q/Limit.class",
          "app/target/classes/q/Namesake.class",
          "app/target/classes/web/page.js",
          "app/target/test-classes/q/LimitTest.class",
          "app/target/test-classes/p/CallerTest.class",
          "app/target/app.jar");
  private static final List<String> OF_BASE =
      List.of("Base.class", "Base$Pair.class", "Second.class", "proto.jar");
  private static final List<String> OF_DEPENDENTS =
      List.of("Child.class", "Caller.class", "Limit.class", "LimitTest.class", "app.jar");

  @TempDir private Path root;

  @BeforeEach
  void build() throws IOException {
    for (String pom : List.of("pom.xml", "proto/api/pom.xml", "app/pom.xml")) {
      write(pom, "<project/>");
    }
    for (Map.Entry<String, String> source : SOURCES.entrySet()) {
      write(source.getKey(), source.getValue());
    }
    StaleOutput.delete(root, GENERATOR);
    recreateOutput();
  }

  @Test
  void withoutAChangeNothingIsStale() throws IOException {
    write(PROTO, SOURCES.get(PROTO));

    assertThat(deleted()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "body(), other()",
    "help(), help(int times)",
    "Hidden hidden, Hidden renamed",
    "a.Hidden, b.Hidden",
    "class Base, /** Why. */ class Base"
  })
  void aChangeThatOthersCannotSeeAffectsOnlyItsFile(String old, String changed) throws IOException {
    write(BASE, SOURCES.get(BASE).replace(old, changed));

    assertThat(deleted()).hasSameElementsAs(OF_BASE);
  }

  @ParameterizedTest
  @CsvSource({
    "get(), fetch()",
    "get(), get() throws Exception",
    "MAX = 1, MAX = 2",
    "a.Shown, b.Shown",
    "Shown left, Shown right",
    "private void help(), private Base()",
    "class Base, final class Base",
    "record Pair, ) syntax error"
  })
  @Sampled
  void changedDeclarationsSpreadThroughDeclarationsButNotThroughBodies(String old, String changed)
      throws IOException {
    write(BASE, SOURCES.get(BASE).replace(old, changed));

    assertThat(deleted())
        .containsAll(OF_BASE)
        .containsAll(OF_DEPENDENTS)
        .doesNotContain("CallerTest.class", "BaseLine.class", "Namesake.class");
  }

  @Test
  void aDeletedFileLeavesNoClass() throws IOException {
    Files.delete(root.resolve(BASE));

    assertThat(deleted()).containsAll(OF_BASE).containsAll(OF_DEPENDENTS);
  }

  @Test
  void aCorrectedPackageLeavesNoClassInTheWrongOne() throws IOException {
    write("app/src/main/java/q/Moved.java", "package p; class Moved {}");
    StaleOutput.delete(root, GENERATOR);
    write("app/target/classes/p/Moved.class", "");

    write("app/src/main/java/q/Moved.java", "package q; class Moved {}");
    StaleOutput.delete(root, GENERATOR);

    assertThat(root.resolve("app/target/classes/p/Moved.class")).doesNotExist();
  }

  @Test
  void anOlderFileIsAChangeTooAndCountsOnce() throws IOException {
    write(BASE, SOURCES.get(BASE).replace("body", "other"));
    Files.setLastModifiedTime(root.resolve(BASE), FileTime.fromMillis(0));
    assertThat(deleted()).hasSameElementsAs(OF_BASE);

    recreateOutput();
    assertThat(deleted()).isEmpty();
  }

  @Test
  void lintChecksAStaleClassAgain() throws IOException {
    write("app/target/lint/q/LimitTest.class", "");
    write("app/target/lint/p/CallerTest.class", "");
    write(BASE, SOURCES.get(BASE).replace("MAX = 1", "MAX = 2"));

    StaleOutput.delete(root, GENERATOR);

    assertThat(root.resolve("app/target/lint/q/LimitTest.class")).doesNotExist();
    assertThat(root.resolve("app/target/lint/p/CallerTest.class")).exists();
  }

  @Test
  void aDeletedResourceLeavesTheJar() throws IOException {
    Files.delete(root.resolve(SCRIPT));

    assertThat(deleted()).containsExactlyInAnyOrder("page.js", "app.jar");
  }

  @Test
  void aChangedPomKeepsTheGeneratedSources() throws IOException {
    write("pom.xml", "<project></project>");

    assertThat(deleted())
        .hasSize(OUTPUT.size() - 3)
        .doesNotContain("Post.java", "descriptors.binpb", "page.js");
  }

  @ParameterizedTest
  @ValueSource(strings = {PROTO, "proto/api/pom.xml"})
  void aRenamedMessageOrOtherOptionsLeaveNothing(String file) throws IOException {
    write(file, "message Note {}");

    assertThat(deleted()).hasSameSizeAs(OUTPUT);
  }

  @Test
  void anotherGeneratorLeavesNothing() throws IOException {
    StaleOutput.delete(root, "protoc 2");

    assertThat(OUTPUT).noneMatch(file -> Files.exists(root.resolve(file)));
  }

  @Test
  void outputOfUnknownSourcesIsStale() throws IOException {
    Files.delete(root.resolve("target/build-inputs.zip"));

    assertThat(deleted()).hasSameSizeAs(OUTPUT);
  }

  /** Runs the step, and returns the names of the deleted files. */
  private List<String> deleted() throws IOException {
    StaleOutput.delete(root, GENERATOR);
    List<String> deleted = new ArrayList<>(OUTPUT);
    deleted.removeIf(file -> Files.exists(root.resolve(file)));
    deleted.replaceAll(file -> Path.of(file).getFileName().toString());
    return deleted;
  }

  private void recreateOutput() throws IOException {
    for (String file : OUTPUT) {
      write(file, "");
    }
  }

  private void write(String path, String content) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    Files.writeString(root.resolve(path), content);
  }
}
