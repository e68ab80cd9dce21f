package parley.testing;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;

/** The architecture rule for libraries, which the shipped modules share. */
public final class Libraries {
  public static final ArchRule ONE_FOR_EACH_JOB =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "com.fasterxml.jackson..", "tools.jackson..", "com.google.common.cache..")
          .because("one library does each job: use Gson for JSON, and Caffeine for caches");

  private Libraries() {}
}
