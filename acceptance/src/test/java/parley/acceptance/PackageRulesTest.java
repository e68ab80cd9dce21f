package parley.acceptance;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import parley.testing.Determinism;

/** The laboratory sees hosts only from outside, and its checks see only a history. */
@AnalyzeClasses(packages = "parley.acceptance")
@ArchTag("exhaustive")
class PackageRulesTest {
  /** These play foreign services and devices, which see hosts only from outside, too. */
  private static final String FOREIGN_SERVICES =
      "parley\\.frontend\\.fake\\.(FakePushService|FakePhone|FakePasskey|LoopbackMailServer).*";

  /** These set up simulated hosts and their faults. Their clients see only HTTP. */
  private static final String SIMULATED_HISTORIES =
      ".*\\.objects\\.(HistoriesTest|SimulatedHosts).*";

  @ArchTest
  static final ArchRule TESTS_SEE_CLIENTS_AND_PROCESSES_ONLY =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "parley.acceptance.fake", "parley.acceptance.evaluation.million.generator")
          .and()
          .haveNameNotMatching(SIMULATED_HISTORIES)
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                      "parley.coordinator..", "parley.timelineservice..", "parley.frontend..")
                  .and(not(nameMatching(FOREIGN_SERVICES))))
          .because("what is accepted must be visible from outside; ask a service or a script");

  @ArchTest
  static final ArchRule CHECKS_ARE_PURE =
      classes()
          .that()
          .resideInAPackage("parley.acceptance.history")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "parley.acceptance.history",
              "java.lang..",
              "java.util..",
              "java.io..",
              "java.nio.charset..",
              "org.junit..",
              "org.assertj..")
          .because("a verdict must depend on nothing but the history; give the check plain values");

  @ArchTest
  static final ArchRule NO_CYCLES =
      slices().matching("parley.acceptance.(*)..").should().beFreeOfCycles();

  @ArchTest
  static void untaggedTestsAreDeterministic(JavaClasses unused) {
    new Determinism()
        .forbid(
            "ParleyClient.connect",
            "LocalCluster.create",
            "CommandRun.start",
            "CommandRun.output",
            "ProgressWait.await")
        .allow("SmokeIT", "shows that the build runs on three real hosts")
        .checkModuleOf(PackageRulesTest.class);
  }
}
