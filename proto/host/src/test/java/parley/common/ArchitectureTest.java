package parley.common;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.time.Instant;
import parley.testing.Determinism;
import parley.testing.Libraries;

/** Keeps the shared packages free of libraries that only some modules need. */
@AnalyzeClasses(packages = "parley.common", importOptions = DoNotIncludeTests.class)
@ArchTag("exhaustive")
class ArchitectureTest {

  @ArchTest static final ArchRule oneLibraryForEachJob = Libraries.ONE_FOR_EACH_JOB;

  @ArchTest
  static final ArchRule configurationIsPlainValues =
      classes()
          .that()
          .resideInAPackage("parley.common.config")
          .should()
          .onlyDependOnClassesThat(
              resideInAnyPackage("parley.common.config", "parley.common.terminal", "java..")
                  .or(type(DomainNames.class)))
          .because("every module reads the configuration: hand in what .config needs as a value");

  @ArchTest
  static final ArchRule terminalNeedsTheJdkAlone =
      classes()
          .that()
          .resideInAPackage("parley.common.terminal")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage("parley.common.terminal", "java..")
          .because("each command starts with it, and must start quickly");

  @ArchTest
  static final ArchRule noCycles =
      slices()
          .matching("parley.common.(*)..")
          .should()
          .beFreeOfCycles()
          .because("the lower package should offer an interface that the upper one implements");

  @ArchTest
  static final ArchRule noWallClock =
      noClasses()
          .should()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(Instant.class, "now")
          .because("clocks may be wrong: measure with System.nanoTime()");

  @ArchTest
  static void untaggedTestsAreDeterministic(JavaClasses unused) {
    new Determinism().checkModuleOf(ArchitectureTest.class);
  }
}
