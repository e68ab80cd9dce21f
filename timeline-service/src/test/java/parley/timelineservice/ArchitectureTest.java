package parley.timelineservice;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.elements.ClassesShouldConjunction;
import com.tngtech.archunit.lang.syntax.elements.ClassesThat;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.Timer;
import java.util.UUID;
import java.util.WeakHashMap;
import parley.proto.store.Entry.CommandCase;
import parley.proto.store.Expected;
import parley.proto.store.SheetAction;
import parley.testing.Determinism;
import parley.testing.Libraries;

/** The house rules of this module; each says what to do instead. */
@AnalyzeClasses(packages = "parley.timelineservice", importOptions = DoNotIncludeTests.class)
@ArchTag("exhaustive")
class ArchitectureTest {

  private static final String[] PURE = {
    "parley.log..",
    "parley.timelineservice.paxos..",
    "parley.timelineservice.state..",
    "parley.timelineservice.primary.."
  };
  private static final String STATE = "parley.timelineservice.state..";

  /** Generated types that are frozen with the log's formats. */
  private static final DescribedPredicate<JavaClass> LOG_SCHEMA =
      belongToAnyOf(CommandCase.class, SheetAction.class, Expected.class);

  private static final String STORAGE = "parley.timelineservice.store..";
  private static final String FILES = "parley.timelineservice.store.files";
  private static final String WAL = "parley.timelineservice.store.wal";
  private static final String POSTINGS = "parley.timelineservice.store.postings";
  private static final String H2 = "parley.timelineservice.store.h2";
  private static final String TABLES = "parley.timelineservice.store.tables";
  private static final String RPC = "parley.timelineservice.rpc..";
  private static final String QUERY = "parley.timelineservice.query..";
  private static final String SQL = "parley.timelineservice.sql..";
  private static final String BACKUP = "parley.timelineservice.backup..";
  private static final String APP = "parley.timelineservice.app..";
  private static final String RUNTIME = "parley.timelineservice.replica..";

  @ArchTest static final ArchRule oneLibraryForEachJob = Libraries.ONE_FOR_EACH_JOB;

  @ArchTest
  static final ArchRule pureCodeSeesOnlyLanguageAndCollections =
      classes()
          .that()
          .resideInAnyPackage(PURE)
          .should()
          .onlyDependOnClassesThat(
              resideInAnyPackage(PURE)
                  .or(LOG_SCHEMA)
                  .or(
                      resideInAnyPackage(
                          "java.lang",
                          "java.lang.invoke",
                          "java.lang.runtime",
                          "java.util",
                          "java.util.function",
                          "java.util.stream",
                          "org.agrona.collections",
                          "org.roaringbitmap",
                          "org.roaringbitmap.longlong",
                          ""))
                  .and(
                      not(
                          belongToAnyOf(
                              Thread.class,
                              ThreadLocal.class,
                              Runtime.class,
                              Random.class,
                              UUID.class,
                              Timer.class,
                              Date.class,
                              HashMap.class,
                              HashSet.class,
                              IdentityHashMap.class,
                              WeakHashMap.class))))
          .because(
              "all replicas and all runs of a simulation must do the same: hand in what is decided"
                  + " outside, and use LinkedHashMap, LinkedHashSet or TreeMap");

  @ArchTest
  static final ArchRule pureCodeReadsNoClock =
      noClasses()
          .that()
          .resideInAnyPackage(PURE)
          .should()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(System.class, "getenv", String.class)
          .orShould()
          .callMethod(System.class, "getProperty", String.class)
          .orShould()
          .callMethod(System.class, "identityHashCode", Object.class)
          .orShould()
          .callMethod(Math.class, "random")
          .because("time and chance come in as arguments or ticks");

  @ArchTest
  static final ArchRule appliedStateHasADefinedOrder =
      noClasses()
          .that()
          .resideInAPackage("parley.timelineservice.state..")
          .should()
          .callMethod(Map.class, "copyOf", Map.class)
          .orShould()
          .callMethod(Set.class, "copyOf", java.util.Collection.class)
          .because(
              "these iterate in another order in each JVM: use List.copyOf or a LinkedHashMap");

  @ArchTest
  static final ArchRule coreAndTimelineDoNotKnowEachOther =
      noClassIn("parley.timelineservice.paxos..")
          .resideInAnyPackage("parley.timelineservice.state..", "parley.timelineservice.primary..")
          .because("the core agrees on bytes and never looks into them; join them in .replica");

  @ArchTest
  static final ArchRule timelineKnowsNothingOfTheRest =
      noClassIn("parley.timelineservice.state..")
          .resideInAnyPackage("parley.timelineservice.paxos..", "parley.timelineservice.primary..")
          .because("what entries mean does not depend on how they were agreed on");

  @ArchTest
  static final ArchRule domainsFormNoCycle =
      slices()
          .matching("parley.timelineservice.(**)")
          .that(describe("are of the state", slice -> slice.getNamePart(1).startsWith("state")))
          .should()
          .beFreeOfCycles()
          .because("a rule across domains is a class in .state.community");

  @ArchTest
  static final ArchRule onlyTheStateMachineChangesTheState =
      noClasses()
          .that()
          .resideOutsideOfPackage(STATE)
          .or()
          .resideInAPackage("parley.timelineservice.state.reads")
          .should()
          .callMethodWhere(
              target(owner(resideInAnyPackage(STATE)))
                  .and(target(nameMatching("make|take|settle|begin.*|endDeletion|setHidden"))))
          .because("replicas must change alike: send a command");

  @ArchTest
  static final ArchRule databaseStaysBehindStorage =
      noClassOutside(STORAGE, SQL)
          .resideInAnyPackage("java.sql..", "javax.sql..", "org.h2..")
          .because("one thread writes, and a failure halts the process: ask ReplicaStorage for it");

  @ArchTest
  static final ArchRule roomsOfTheStoreBuildOnEachOther =
      layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .layer("files")
          .definedBy(FILES)
          .layer("parts")
          .definedBy(WAL, POSTINGS, H2)
          .layer("tables")
          .definedBy(TABLES)
          .layer("store")
          .definedBy("parley.timelineservice.store")
          .whereLayer("store")
          .mayNotBeAccessedByAnyLayer()
          .whereLayer("tables")
          .mayOnlyBeAccessedByLayers("store")
          .whereLayer("parts")
          .mayOnlyBeAccessedByLayers("tables", "store")
          .because("a lower package should take a callback from the upper one");

  @ArchTest
  static final ArchRule partsOfTheStoreDoNotKnowEachOther =
      slices()
          .matching("parley.timelineservice.store.(wal|postings|h2)")
          .should()
          .notDependOnEachOther()
          .because("they are joined in ReplicaDatabase and ReplicaStorage");

  @ArchTest
  static final ArchRule storeIsUsedThroughItsDoors =
      noClassOutside(STORAGE)
          .resideInAnyPackage(WAL, POSTINGS, H2)
          .because("one thread writes each file: ask ReplicaStorage");

  @ArchTest
  static final ArchRule insideOfH2StaysInItsAdapter =
      noClassOutside(H2)
          .resideInAnyPackage("org.h2.store..", "org.h2.mvstore..", "org.h2.engine..")
          .because("any release of H2 may change these classes: open files through Folder");

  @ArchTest
  static final ArchRule luceneStaysInTheSearchIndex =
      noClassOutside("parley.timelineservice.store.search")
          .resideInAPackage("org.apache.lucene..")
          .because("the index only proposes candidates: ask TimelineReads");

  @ArchTest
  static final ArchRule ownFilesNeedNoDatabase =
      noClasses()
          .that()
          .resideInAnyPackage(FILES, WAL, POSTINGS)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("java.sql..", "org.h2..")
          .because("an upgrade of H2 must not touch these files: SQL belongs into .tables");

  @ArchTest
  static final ArchRule networkStaysBehindRpc =
      noClassOutside(RPC, BACKUP, APP)
          .resideInAPackage("io.grpc..")
          .because("flow control and deadlines are kept in one place: add what is missing to .rpc");

  @ArchTest
  static final ArchRule wireTypesStayInAdapters =
      noClasses()
          .that()
          .resideOutsideOfPackages(RPC, QUERY, BACKUP)
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("parley.proto..", "com.google.protobuf..").and(not(LOG_SCHEMA)))
          .because("wire formats change: use the records of .state, .paxos and .primary");

  @ArchTest
  static final ArchRule storageDoesNotKnowOtherAdapters =
      noClassIn(STORAGE)
          .resideInAnyPackage(RPC, RUNTIME, SQL, BACKUP, APP)
          .because("adapters meet in .replica through interfaces, and are joined in .app");

  @ArchTest
  static final ArchRule rpcDoesNotKnowOtherAdapters =
      noClassIn(RPC)
          .resideInAnyPackage(STORAGE, SQL, BACKUP, APP)
          .because("reads come through TimelineReads, everything else through Replica");

  @ArchTest
  static final ArchRule queriesSeeOnlyAppliedState =
      noClasses()
          .that()
          .resideInAPackage(QUERY)
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("parley.timelineservice..")
                  .and(not(resideInAnyPackage(QUERY, "parley.timelineservice.state.."))))
          .because("any replica answers a query, whatever its role: ask TimelineReads");

  @ArchTest
  static final ArchRule onlyRpcRunsQueries =
      noClassOutside(QUERY, RPC)
          .resideInAPackage(QUERY)
          .because("queries answer frontends: inside the service, ask TimelineReads");

  @ArchTest
  static final ArchRule runtimeDoesNotKnowItsAdapters =
      noClassIn(RUNTIME)
          .resideInAnyPackage(STORAGE, RPC, SQL, BACKUP, APP)
          .because("the loop is tested without disk and network: declare an interface in .replica");

  @ArchTest
  static final ArchRule onlyMainsKnowTheMachine =
      noClassOutside(APP, SQL, BACKUP)
          .resideInAnyPackage(
              "parley.coordinator..", "parley.common.config..", "parley.common.tls..")
          .because("configuration and election come in as values and interfaces from .app");

  @ArchTest
  static final ArchRule noCycles =
      slices()
          .matching("parley.timelineservice.(*)..")
          .should()
          .beFreeOfCycles()
          .because("the lower package should offer an interface that the upper one implements");

  @ArchTest
  static final ArchRule noCyclesAmongTheJobsOfBackups =
      slices().matching("parley.timelineservice.backup.(*)..").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule noWallClock =
      noClasses()
          .that()
          .doNotHaveSimpleName("StateOptions") // It checks a time that a person has typed.
          .should()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(Instant.class, "now")
          .orShould()
          .callMethod(LocalDateTime.class, "now")
          .orShould()
          .callMethod(ZonedDateTime.class, "now")
          .orShould()
          .callMethod(OffsetDateTime.class, "now")
          .orShould()
          .callConstructor(Date.class)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(Clock.class)
          .because(
              "clocks may be wrong by hours: measure with System.nanoTime(), and take what people"
                  + " see from ClusterClock");

  @ArchTest
  static final ArchRule noSleeping =
      noClasses()
          .should()
          .callMethod(Thread.class, "sleep", long.class)
          .orShould()
          .callMethod(Thread.class, "sleep", long.class, int.class)
          .because("wait on the condition itself, or let the loop's ticks come back to it");

  /** No class of a package may depend on classes that... */
  private static ClassesThat<ClassesShouldConjunction> noClassIn(String packageName) {
    return noClasses().that().resideInAPackage(packageName).should().dependOnClassesThat();
  }

  /** No class may depend on classes that..., but for those of some packages. */
  private static ClassesThat<ClassesShouldConjunction> noClassOutside(String... packages) {
    return noClasses().that().resideOutsideOfPackages(packages).should().dependOnClassesThat();
  }

  @ArchTest
  static void untaggedTestsAreDeterministic(JavaClasses unused) {
    new Determinism()
        .forbid("RpcServer.start", "PeerChannel", "ReplicaLoop")
        .allow("TestReplica.eventually", "the storage flushes and erases on its own threads")
        .checkModuleOf(ArchitectureTest.class);
  }
}
