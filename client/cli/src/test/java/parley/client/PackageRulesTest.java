package parley.client;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.time.Instant;
import parley.testing.Determinism;
import parley.testing.Libraries;

/** The library depends neither on the command line nor on its optional jars. */
@AnalyzeClasses(
    packages = "parley.client",
    importOptions = {DoNotIncludeTests.class, PackageRulesTest.NoTestJars.class})
@ArchTag("exhaustive")
class PackageRulesTest {

  /** Leaves out the library's test helpers. */
  static final class NoTestJars implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("-tests.jar");
    }
  }

  @ArchTest static final ArchRule ONE_LIBRARY_FOR_EACH_JOB = Libraries.ONE_FOR_EACH_JOB;

  @ArchTest
  static final ArchRule LIBRARY_KNOWS_NO_COMMAND_LINE =
      noClasses()
          .that()
          .resideOutsideOfPackage("parley.client.cli..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("parley.client.cli..", "picocli..", "org.jline..", "me.tongfei..")
          .because("programs use the library without a terminal; hand such things in as arguments");

  @ArchTest
  static final ArchRule LIBRARY_NEEDS_NO_OPTIONAL_JAR =
      classes()
          .that()
          .resideOutsideOfPackages(
              "parley.client.cli..", "parley.client.traffic", "parley.client.json")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "java..",
              "javax..",
              "parley.client",
              "parley.client.base",
              "parley.client.discovery",
              "parley.client.v1",
              "parley.common..",
              "parley.proto..",
              "parley.v1",
              "io.grpc..",
              "com.google.common..",
              "com.google.protobuf",
              "com.google.rpc",
              "com.google.gson",
              "org.apache.curator..",
              "org.apache.zookeeper..",
              "org.slf4j..")
          .because("programs that use the library get no jar that only the commands need");

  @ArchTest
  static final ArchRule LIBRARY_KNOWS_NO_COORDINATOR =
      noClasses()
          .that()
          .resideOutsideOfPackage("parley.client.cli..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "parley.coordinator..", "parley.common.config..", "parley.common.tls..")
          .because("programs run where no host is configured; give them addresses or a target");

  @ArchTest
  static final ArchRule COMMAND_LINE_KNOWS_ONLY_THE_CONFIGURATION =
      noClasses()
          .that()
          .resideInAPackage("parley.client.cli..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("parley.coordinator..")
          .because("it speaks with hosts as every client does; it only reads where they are");

  @ArchTest
  static final ArchRule TRAFFIC_USES_THE_LIBRARY_ALONE =
      noClasses()
          .that()
          .resideInAPackage("parley.client.traffic")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.grpc..", "com.google.protobuf..", "parley.proto..")
          .because("it checks what every program is promised");

  @ArchTest
  static final ArchRule COMMAND_LINE_KNOWS_NO_WIRE_FORMAT =
      noClasses()
          .that()
          .resideInAPackage("parley.client.cli..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.grpc..", "com.google.protobuf..", "parley.proto..")
          .because("only the library speaks gRPC; let it answer with a record");

  @ArchTest
  static final ArchRule PACKAGES_HAVE_NO_CYCLES =
      slices()
          .matching("parley.client.(**)")
          .should()
          .beFreeOfCycles()
          .because("a part that two packages of commands need belongs in cli.shared");

  @ArchTest
  static final ArchRule ONLY_DISCOVERY_KNOWS_ZOOKEEPER =
      noClasses()
          .that()
          .resideOutsideOfPackage("parley.client.discovery")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "parley.client.discovery", "org.apache.curator..", "org.apache.zookeeper..")
          .because(
              "gRPC finds the resolver by itself; give a channel a target that names ZooKeeper");

  @ArchTest
  static final ArchRule DISCOVERY_TRUSTS_NO_CLOCK =
      noClasses()
          .that()
          .resideInAPackage("parley.client.discovery")
          .should()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(Instant.class, "now")
          .because("clocks may be wrong: measure with System.nanoTime()");

  @ArchTest
  static void untaggedTestsAreDeterministic(JavaClasses unused) {
    new Determinism()
        .forbid(
            "ParleyClient.connect",
            "Frontends.find",
            "Channels.open",
            "ClusterProbe",
            "HealthProbe")
        .allow("CommandRun.exitCode", "never waits unless CommandRun.start, a hazard, was called")
        .checkModuleOf(PackageRulesTest.class);
  }
}
