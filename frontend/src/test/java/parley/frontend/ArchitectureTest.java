package parley.frontend;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.grpc.Status;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.Set;
import parley.frontend.call.Principal;
import parley.frontend.error.AppErrors;
import parley.frontend.error.ErrorTexts;
import parley.frontend.loop.Platform;
import parley.frontend.replicas.Reader;
import parley.frontend.web.Request;
import parley.frontend.web.Response;
import parley.proto.v1.ErrorReason;
import parley.testing.Determinism;
import parley.testing.Libraries;

/** The packages of the frontend depend only on those that they may know. */
@AnalyzeClasses(packages = "parley.frontend", importOptions = DoNotIncludeTests.class)
@ArchTag("exhaustive")
class ArchitectureTest {

  @ArchTest static final ArchRule oneLibraryForEachJob = Libraries.ONE_FOR_EACH_JOB;

  @ArchTest
  static final ArchRule noCycles =
      slices()
          .matching("parley.frontend.(*)..")
          .should()
          .beFreeOfCycles()
          .because("each package can then be read by itself; hand in an interface instead");

  @ArchTest
  static final ArchRule noCyclesBetweenInnerPackages =
      slices()
          .matching("parley.frontend.(**)")
          .should()
          .beFreeOfCycles()
          .because("what the methods of v1 share belongs in .v1.steps");

  @ArchTest
  static final ArchRule pureOfTheNetwork =
      noClasses()
          .that()
          .resideInAnyPackage(
              "parley.frontend.loop..", "parley.frontend.delivery..", "parley.frontend.presence..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.grpc..", "com.google.protobuf..", "parley.proto..")
          .because(
              "rules of delivery and presence are tested without a network; adapt in .replicas");

  @ArchTest
  static final ArchRule innerPackagesKnowOnlyTheJdk =
      noClasses()
          .that()
          .resideInAnyPackage(
              "parley.frontend.loop..", "parley.frontend.delivery..", "parley.frontend.presence..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "parley.frontend.call..",
              "parley.frontend.hw2..",
              "parley.frontend.v1..",
              "parley.frontend.replicas..",
              "parley.frontend.app..",
              "parley.coordinator..",
              "parley.common..")
          .because("the arrows point inwards: let the outer package hand in what is needed");

  @ArchTest
  static final ArchRule linksToReplicasDoNotKnowTheirUsers =
      noClasses()
          .that()
          .resideInAPackage("parley.frontend.replicas..")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                      "parley.frontend.call..",
                      "parley.frontend.hw2..",
                      "parley.frontend.v1..",
                      "parley.frontend.app..",
                      "parley.proto.hw2..",
                      "parley.proto.v1..")
                  .and(not(equivalentTo(ErrorReason.class))))
          .because("all public interfaces use the same links");

  @ArchTest
  static final ArchRule whatIsSharedKnowsNoInterface =
      noClasses()
          .that()
          .resideInAPackage("parley.frontend.call..")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                      "parley.frontend.hw2..",
                      "parley.frontend.v1..",
                      "parley.frontend.app..",
                      "parley.proto.hw2..",
                      "parley.proto.v1..")
                  .and(not(equivalentTo(ErrorReason.class))))
          .because("it serves all of them; hand in what is particular to one");

  @ArchTest
  static final ArchRule interfacesDoNotKnowEachOther =
      noClasses()
          .that()
          .resideInAPackage("parley.frontend.v1..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("parley.frontend.hw2..", "parley.proto.hw2..")
          .because("each can be changed by itself; what they share belongs in .call");

  @ArchTest
  static final ArchRule messengerDoesNotKnowTheOtherInterface =
      noClasses()
          .that()
          .resideInAPackage("parley.frontend.hw2..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("parley.frontend.v1..", "parley.proto.v1..")
          .because("each can be changed by itself; what they share belongs in .call");

  @ArchTest
  static final ArchRule everyQuestionHasItsReadersRights =
      noClasses()
          .that()
          .resideOutsideOfPackages("parley.frontend.replicas..", "parley.frontend.pictures..")
          .should()
          .dependOnClassesThat()
          .haveNameMatching("parley\\.proto\\.store\\.StoreGrpc.*")
          .because("Queries fills in the caller of each request: use ReplicaReader.ask");

  @ArchTest
  static final ArchRule appsMadeForMastodonAreServedThroughParleysOwnInterface =
      noClasses()
          .that()
          .resideInAnyPackage("parley.frontend.mastodon..", "parley.frontend.oauth..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "parley.frontend.call..",
              "parley.frontend.delivery..",
              "parley.frontend.hw2..",
              "parley.frontend.loop..",
              "parley.frontend.presence..",
              "parley.frontend.replicas..",
              "parley.frontend.v1..")
          .because("what it needs, any client may ask of parley.v1");

  @ArchTest
  static final ArchRule onlyTheAppKnowsMastodon =
      noClasses()
          .that()
          .resideOutsideOfPackages("..frontend.mastodon..", "..frontend.app")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("..frontend.mastodon..")
          .because("what other features share with it belongs in .oauth, .error or .web");

  @ArchTest
  static final ArchRule mastodonHasLayers =
      layeredArchitecture()
          .consideringAllDependencies()
          .layer("api")
          .definedBy("..frontend.mastodon")
          .layer("endpoints")
          .definedBy("..mastodon.endpoints")
          .layer("streams")
          .definedBy("..mastodon.streams")
          .layer("request")
          .definedBy("..mastodon.request")
          .layer("entities")
          .definedBy("..mastodon.entities")
          .whereLayer("endpoints")
          .mayOnlyBeAccessedByLayers("api")
          .whereLayer("streams")
          .mayOnlyBeAccessedByLayers("api")
          .whereLayer("request")
          .mayOnlyBeAccessedByLayers("api", "endpoints", "streams")
          .whereLayer("entities")
          .mayOnlyBeAccessedByLayers("endpoints", "streams", "request")
          .because("endpoints block, and streams must not: what both need belongs in .request");

  @ArchTest
  static final ArchRule entitiesMakeNoCalls =
      noClasses()
          .that()
          .resideInAPackage("..mastodon.entities")
          .should()
          .dependOnClassesThat(resideInAnyPackage("io.grpc..").or(equivalentTo(Request.class)))
          .because("they only convert: read in an endpoint or a stream, and pass the answer");

  /**
   * A question by the host itself sees posts that the user behind it may not see. So nothing of its
   * answer may reach users, but whether a command of theirs is possible, and the display names of a
   * working invitation link. For an edited post, the replica checks each reader.
   */
  @ArchTest
  static final ArchRule onlyFewQuestionsHaveNoUserAsReader =
      noClasses()
          .that()
          .haveNameNotMatching(
              ".*\\.(Reader|Principal.*|ReplicaReader|ListMethod|OlderPosts|PostReferences.*"
                  + "|TalkReader|DeleteMessageMethod.*|PictureDeletion|PinMethods|HostSteps|MemberMethods"
                  + "|OwnGroupPosts|DocumentDownload|EditedPostReader|FormerMemberMethods"
                  + "|AddressBook|Broadcasts|MailJobs|ReactionMethods|EarlierLinks|MailInvitationsMethod"
                  + "|PostMethods|ResentPosts|UploadedPictures|UserNames|LinkedAccountMethods|EmailRecords"
                  + "|Challenges|SecondFactorCheck|LoggedPictures.*|PolicyMethods|Recipients"
                  + "|PersonalRulesCache.*|AccessControl|TokenRenewal|Round|Erasure|PollEndTask.*|SeriesTask|SeriesDates|Courier|Shift|DelayedPushLog|Profiles|CommunityReader|ReportMethods.*)")
          .should()
          .accessField(Reader.class, "HOST")
          .because(
              "a question that users see the answer of needs its reader: PendingCall.reader()");

  /** The last three ask as the host, and show nothing of the answer. */
  @ArchTest
  static final ArchRule onlyFewQuestionsAskForMessages =
      noClasses()
          .that()
          .haveNameNotMatching(
              ".*\\.(Reader|TalkReader|FormerMemberMethods|DeleteMessageMethod.*|PictureDeletion|LoggedPictures.*)")
          .should()
          .accessTargetWhere(
              describe(
                  "a reader gets messages",
                  access ->
                      access.getTargetOwner().isEquivalentTo(Reader.class)
                          && Set.of("withMessages", "<init>").contains(access.getName())))
          .because("messages need a token of their reader: TalkReader.reader");

  @ArchTest
  static final ArchRule onlyFewClassesAskForGroups =
      noClasses()
          .that()
          .haveNameNotMatching(
              // The caller's token and header, or the user's own notifications.
              ".*\\.(Principal.*|AccessControl|Recipient|UnreadCount|UnreadNews.*"
                  // These read as the host, and check the caller's rights themselves.
                  + "|PostReferences.*|PostMethods|ResentPosts|ReportMethods|ReactionMethods"
                  + "|OwnGroupPosts|DocumentDownload|EditedPostReader|FormerMemberMethods"
                  + "|PictureDeletion|LoggedPictures.*|UploadedPictures|Erasure|PollEndTask.*|PublishTask|SeriesTask|SeriesDates|PinMethods|PolicyMethods)")
          .should()
          .accessTargetWhere(
              describe(
                  "a reader gets groups",
                  access ->
                      access.getName().equals("withGroups")
                          && (access.getTargetOwner().isEquivalentTo(Reader.class)
                              || access.getTargetOwner().isAssignableTo(Principal.class))))
          .because(
              "the posts of groups need a member's token and the header: PendingCall.reader()");

  /** PostReferences only adds the mentions to an edit, and the last two only notify. */
  @ArchTest
  static final ArchRule publishedPostsChangeOnOnePath =
      noClasses()
          .that()
          .haveNameNotMatching(".*\\.(PostPipeline|PostReferences.*|PollMethods|SeriesTask)")
          .should()
          .accessTargetWhere(
              describe(
                  "an edit or a reminder is created",
                  access ->
                      Set.of("EditPost", "SheetStep", "SheetWork")
                              .contains(access.getTargetOwner().getSimpleName())
                          && Set.of("amending", "<init>").contains(access.getName())))
          .because("closed threads and a group's rules apply to each change: PostPipeline.change");

  @ArchTest
  static final ArchRule onlyTheAppKnowsTheProcess =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "parley.frontend.app..",
              "parley.frontend.clips..",
              "parley.frontend.https..",
              "parley.frontend.oidc..",
              "parley.frontend.mail..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "parley.coordinator..", "parley.common.config..", "parley.common.tls..")
          .because("settings and processes are the main's business; pass plain values");

  @ArchTest
  static final ArchRule noWallClock =
      noClasses()
          .that()
          .doNotHaveSimpleName("MailCommand") // It dates a mail without a running cluster.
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
          .because("clocks may be wrong by hours: use Platform.nanoTime()");

  @ArchTest
  static final ArchRule oneClock =
      noClasses()
          .that()
          .doNotHaveSimpleName("SystemPlatform")
          .should()
          .accessTargetWhere(
              describe(
                  "System.nanoTime is used",
                  access ->
                      access.getTargetOwner().isEquivalentTo(System.class)
                          && access.getName().equals("nanoTime")))
          .because("tests control the time through Platform");

  @ArchTest
  static final ArchRule onlySocketCodeChoosesTheRealPlatform =
      noClasses()
          .that()
          .resideOutsideOfPackages("..frontend.app", "..frontend.https", "..frontend.loop")
          .should()
          .accessField(Platform.class, "SYSTEM")
          .because("all other code must run on the platform of a test");

  /** The class Door rewords errors for hw2. */
  @ArchTest
  static final ArchRule everyErrorHasAReason =
      noClasses()
          .that()
          .resideInAnyPackage(
              "..frontend.call", "..frontend.v1..", "..frontend.web", "..frontend.pictures")
          .and()
          .doNotHaveSimpleName("Door")
          .should()
          .accessTargetWhere(
              describe(
                  "an error is created without a reason",
                  access ->
                      access.getTargetOwner().isEquivalentTo(Status.class)
                              && access
                                  .getName()
                                  .matches("(?!OK|CANCELLED)[A-Z_]+|withDescription|fromCode.*")
                          || access.getTargetOwner().isEquivalentTo(AppErrors.class)
                          || access.getTargetOwner().isEquivalentTo(ErrorTexts.Translatable.class)
                          || access.getTargetOwner().isEquivalentTo(Response.class)
                              && access.getName().equals("error")))
          .because("clients branch on reasons, and translate them: use ApiError");

  @ArchTest
  static final ArchRule noSleep =
      noClasses()
          .should()
          .callMethod(Thread.class, "sleep", long.class)
          .because("the loop has timers: FrontendLoop.after");

  @ArchTest
  static void untaggedTestsAreDeterministic(JavaClasses unused) {
    new Determinism()
        .forbid(
            "PushClient.<init>",
            "OutboundClient.<init>",
            "NimbusSender.<init>",
            "SmtpClient.<init>",
            "PublicServer.<init>",
            "HostView.<init>",
            "SystemPlatform.<init>",
            "SystemPlatform.now")
        .checkModuleOf(ArchitectureTest.class);
  }
}
