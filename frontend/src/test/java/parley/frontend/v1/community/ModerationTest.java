package parley.frontend.v1.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.proto.v1.ParleyGrpc.getAddInvitationsMethod;
import static parley.proto.v1.ParleyGrpc.getAddReportMethod;
import static parley.proto.v1.ParleyGrpc.getCloseReportMethod;
import static parley.proto.v1.ParleyGrpc.getCreatePostMethod;
import static parley.proto.v1.ParleyGrpc.getDeletePictureMethod;
import static parley.proto.v1.ParleyGrpc.getDeletePostMethod;
import static parley.proto.v1.ParleyGrpc.getDeleteUserMethod;
import static parley.proto.v1.ParleyGrpc.getGetCommunityMethod;
import static parley.proto.v1.ParleyGrpc.getListDeedsMethod;
import static parley.proto.v1.ParleyGrpc.getListNotificationsMethod;
import static parley.proto.v1.ParleyGrpc.getListReportsMethod;
import static parley.proto.v1.ParleyGrpc.getRemoveInvitationMethod;
import static parley.proto.v1.ParleyGrpc.getSetStandingMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateUserMethod;

import com.google.common.collect.Lists;
import io.grpc.Status.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Deed;
import parley.log.Standing;
import parley.proto.v1.Deed.Action;
import parley.proto.v1.ListDeedsResponse;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.ListReportsResponse;
import parley.proto.v1.Notification;
import parley.proto.v1.Post;
import parley.proto.v1.Report;
import parley.proto.v1.User;
import parley.testing.Sampled;

/** Members report, administrators act on it, and the log of deeds shows what they did. */
@Tag("exhaustive")
class ModerationTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Members members = new Members(cluster);

  private final ParleyClient ann = members.administrator("ann", 1);
  private final ParleyClient bob = members.member("bob", 2);
  private final ParleyClient cy = members.member("cy", 2);

  @BeforeEach
  void close() {
    members.close(Joiners.INVITED);
  }

  private Report report(String rest) {
    return cy.call(getAddReportMethod(), "user: 'cy' about: 'bob' " + rest);
  }

  private List<Report> reports() {
    return ann.call(getListReportsMethod(), "").getReportsList();
  }

  @Test
  @Sampled
  void aReportOutlastsThePostUntilItIsClosed() {
    WatchStream watch = ann.watch("user: 'ann' with_inbox: true");
    long post = store.post("bob", "An insult");
    long index = report("text: 'Look' posts: " + post).getIndex();
    bob.deletePost("bob", post);

    String expected =
        "index: %d user: 'cy' about: 'bob' text: 'Look' posts { index: %d author: 'bob' text: 'An"
            + " insult' } deleted_posts: %2$d";
    assertThat(reports())
        .containsExactly(
            (Report) ParleyClient.message(Report.newBuilder(), expected.formatted(index, post)));
    assertThat(Members.notifications(ann, "ann").getNotificationsList())
        .containsExactly(
            Notification.newBuilder()
                .setIndex(index)
                .setKind(Notification.Kind.REPORTED)
                .setUser("cy")
                .setAbout("bob")
                .build());
    Members.awaitUnread(watch, 1);
    assertThat(ann.call(getGetCommunityMethod(), "").getOpenReports()).isEqualTo(1);
    assertThat(Members.notifications(bob, "bob").getNotificationsList()).isEmpty();

    ann.call(getCloseReportMethod(), "index: " + index);
    assertThat(reports()).isEmpty();
    Members.awaitUnread(watch, 0);
    assertRefused(
        Code.NOT_FOUND,
        "no open report",
        () -> ann.call(getCloseReportMethod(), "index: " + index));
  }

  private static ListNotificationsResponse results(ParleyClient client, String user) {
    return client.call(
        getListNotificationsMethod(), "user: '%s' with_report_results: true".formatted(user));
  }

  private Report.Result closeReport(Report report, Report.Result result) {
    return ann.call(
            getCloseReportMethod(), "index: %d result: %s".formatted(report.getIndex(), result))
        .getResult();
  }

  private static parley.proto.v1.Deed newestDeed(ParleyClient administrator) {
    return administrator.call(getListDeedsMethod(), "").getDeeds(0);
  }

  @ParameterizedTest
  @CsvSource({
    "ACTION_TAKEN, about bob and took action",
    "NO_ACTION, about bob and took no action",
    "RESULT_UNSPECIFIED, ''"
  })
  void theReporterAndTheLogLearnTheResult(Report.Result result, String words) {
    WatchStream watch = cy.watch("user: 'cy' with_inbox: true with_report_results: true");
    Members.awaitUnread(watch, 0);
    Report report = report("");
    assertThat(closeReport(report, result)).isEqualTo(result);

    Members.awaitUnread(watch, 1);
    assertThat(results(cy, "cy").getNotificationsList())
        .containsExactly(
            Notification.newBuilder()
                .setIndex(store.index())
                .setKind(Notification.Kind.REPORT_CLOSED)
                .setAbout("bob")
                .setReportResult(result)
                .build());
    assertThat(results(bob, "bob").getNotificationsList()).isEmpty();
    assertThat(newestDeed(ann))
        .isEqualTo(
            parley.proto.v1.Deed.newBuilder()
                .setIndex(store.index())
                .setBy("ann")
                .setUser("bob")
                .setAction(Action.CLOSE_REPORT)
                .setReportResult(result)
                .setText("closed report %d %s".formatted(report.getIndex(), words).strip())
                .build());
  }

  @Test
  void olderClientsNeitherListNorCountAResult() {
    closeReport(report(""), Report.Result.NO_ACTION);
    Members.awaitUnread(cy.watch("user: 'cy' with_inbox: true with_report_results: true"), 1);
    Members.awaitUnread(cy.watch("user: 'cy' with_inbox: true"), 0);
    assertThat(Members.notifications(cy, "cy"))
        .isEqualTo(ListNotificationsResponse.getDefaultInstance());
  }

  @Test
  void aResultRevealsNoNameThatABlockHides() {
    store.commit(new Command.Block("bob", "cy", false));
    closeReport(cy.call(getAddReportMethod(), "user: 'cy' about_id: 2"), Report.Result.NO_ACTION);
    assertThat(results(cy, "cy").getNotificationsList())
        .extracting(Notification::getAbout)
        .containsExactly("");
  }

  @Test
  void aReporterWithoutAPasswordGetsNoResultBecauseAnybodyCouldReadIt() {
    store.setCommunity(false, Joiners.ANYBODY);
    store.commit(new Command.CreateUser("dan"));
    ParleyClient anybody = cluster.parleyClient(1);
    closeReport(
        anybody.call(getAddReportMethod(), "user: 'dan' about: 'bob'"), Report.Result.NO_ACTION);
    assertThat(List.of(results(anybody, "dan"), results(bob, "dan")))
        .containsOnly(ListNotificationsResponse.getDefaultInstance());
  }

  @Test
  void closingOnesOwnReportNotifiesNobody() {
    closeReport(
        ann.call(getAddReportMethod(), "user: 'ann' about: 'bob'"), Report.Result.NO_ACTION);
    assertThat(results(ann, "ann").getNotificationsList()).isEmpty();
  }

  @Test
  void aReportOfADeletedReporterGetsAResult() {
    Report report = report("");
    ann.call(getDeleteUserMethod(), "name: 'cy'");
    closeReport(report, Report.Result.NO_ACTION);
    assertThat(newestDeed(ann).getText()).endsWith("about bob and took no action");
  }

  @Test
  void administratorsSeeTheChosenRulesAlsoInTheText() {
    long post = store.post("bob", "An insult");
    bob.deletePost("bob", post);
    report("rules: 2 posts: " + post);
    report("rules: [1, 2, 1] text: 'Look'");
    report("text: 'Breaks rule 2. Or does it?'");
    assertThat(reports())
        .extracting(Report::getRulesList, Report::getComment, Report::getText)
        .containsExactly(
            tuple(List.of(), "", "Breaks rule 2. Or does it?"),
            tuple(List.of(1, 2), "Look", "Breaks rules 1, 2.\nLook"),
            tuple(List.of(2), "", "Breaks rule 2."));
  }

  @Test
  void aReportOutlastsTheReportedUserUntilItIsClosed() {
    WatchStream watch = ann.watch("user: 'ann' with_inbox: true");
    long index = report("").getIndex();
    Members.awaitUnread(watch, 1);
    ann.call(getDeleteUserMethod(), "name: 'bob'");
    assertThat(reports()).extracting(Report::getAbout).containsExactly("bob");
    ann.call(getCloseReportMethod(), "index: " + index);
    Members.awaitUnread(watch, 0);
    assertThat(reports()).isEmpty();
  }

  @Test
  void aBlockPreventsNoReportAndAReportRevealsNoPost() {
    long post = store.post("bob", "An insult");
    store.commit(new Command.Block("bob", "cy", false));
    assertThat(report("posts: " + post).getPostsList())
        .containsExactly(Post.newBuilder().setIndex(post).setAuthor("bob").build());
    assertThat(reports().get(0).getPosts(0).getText()).isEqualTo("An insult");
    long other = store.post("ann", "Not his");
    assertRefused(Code.NOT_FOUND, "no post by 'bob'", () -> report("posts: " + other));
    assertRefused(
        Code.PERMISSION_DENIED,
        "sign in as 'cy'",
        () -> bob.call(getAddReportMethod(), "user: 'cy' about: 'ann'"));
  }

  @Test
  void aReportedAdministratorLearnsNothingOfIt() {
    store.setStanding("bob", Standing.ADMINISTRATOR);
    long index = report("").getIndex();
    assertThat(bob.call(getListReportsMethod(), "").getReportsList()).isEmpty();
    assertThat(Members.notifications(bob, "bob").getUnread()).isZero();
    assertRefused(
        Code.NOT_FOUND,
        "no open report",
        () -> bob.call(getCloseReportMethod(), "index: " + index));
    assertThat(reports()).hasSize(1);
    closeReport(reports().get(0), Report.Result.NO_ACTION);
    assertThat(newestDeed(ann).getAction()).isEqualTo(Action.CLOSE_REPORT);
    assertThat(newestDeed(bob).getAction()).isEqualTo(Action.MAKE_ADMINISTRATOR);
  }

  @Test
  void reportsComeInPagesAndHaveLimits() {
    List<Long> posts =
        LongStream.range(0, 10).mapToObj(i -> store.post("bob", "x".repeat(7_000))).toList();
    assertRefused(
        Code.INVALID_ARGUMENT, "too long for one report", () -> report("posts: " + posts));
    List<Long> made =
        IntStream.range(0, 20)
            .mapToObj(i -> report("posts: " + posts.subList(0, 9)).getIndex())
            .toList();
    assertRefused(Code.RESOURCE_EXHAUSTED, "still open", () -> report(""));

    List<Long> listed = new ArrayList<>();
    String token = "";
    do {
      ListReportsResponse page =
          ann.call(getListReportsMethod(), "page_token: '%s'".formatted(token));
      assertThat(page.getReportsCount()).as("long reports end a page early").isBetween(1, 5);
      page.getReportsList().forEach(report -> listed.add(report.getIndex()));
      token = page.getNextPageToken();
    } while (!token.isEmpty());
    assertThat(listed).isEqualTo(Lists.reverse(made));
  }

  @Test
  void theAuthorOfADeletedPostLearnsTheRuleButNotTheAdministrator() {
    long picture = store.addPicture("bob", "a cat");
    long post = postWith(picture);
    store.commit(new Command.Block("ann", "bob", false));
    String request = "author: 'bob' rule: 2 keep_pictures: true index: " + post;
    assertRefused(
        Code.PERMISSION_DENIED, "sign in as 'bob'", () -> cy.call(getDeletePostMethod(), request));
    ann.call(getDeletePostMethod(), request);

    assertThat(store.command(store.index())).isEqualTo(new Command.RemovePost("bob", post));
    ListNotificationsResponse told = Members.notifications(bob, "bob");
    assertThat(told.getNotificationsList())
        .containsExactly(
            Notification.newBuilder()
                .setIndex(store.index())
                .setKind(Notification.Kind.MODERATED)
                .setRule(2)
                .build());
    assertThat(told.getUnread()).isEqualTo(1);
    ann.deletePost("ann", store.post("ann", "Her own"));
    assertThat(Members.notifications(ann, "ann").getUnread()).isZero();
  }

  private long postWith(long picture) {
    String request = "author: 'bob' request_id: '1' pictures { id: %d }".formatted(picture);
    return bob.call(getCreatePostMethod(), request).getIndex();
  }

  @Test
  void anAdministratorOnlyClearsPartsOfAProfile() {
    long first = store.addPicture("bob", "a cat");
    long second = store.addPicture("bob", "a dog");
    bob.call(
        getUpdateUserMethod(), "name: 'bob' display_name: 'Bob' about: 'Rude' picture: " + first);
    for (String added :
        List.of("display_name: 'Bad Bob'", "about: 'Sorry'", "picture: " + second)) {
      assertRefused(
          Code.PERMISSION_DENIED,
          "can only clear",
          () -> ann.call(getUpdateUserMethod(), "name: 'bob' " + added));
    }

    User cleared = ann.call(getUpdateUserMethod(), "name: 'bob' display_name: 'Bob' rule: 1");
    assertThat(List.of(cleared.getDisplayName(), cleared.getAbout())).containsExactly("Bob", "");
    assertThat(cleared.getPicture().getId()).isEqualTo(first);
    assertThat(store.deed(store.index())).isEqualTo(new Deed("ann", 1));
    assertThat(ann.call(getUpdateUserMethod(), "name: 'bob' picture: 0").hasPicture()).isFalse();
    assertThat(ann.call(getUpdateUserMethod(), "name: 'ann' about: 'Me'").getAbout())
        .isEqualTo("Me");
  }

  @Test
  void aDeletedPictureDoesNotLiveOnInAReport() {
    long picture = store.addPicture("bob", "a cat");
    long post = postWith(picture);
    report("posts: " + post);
    long other = report("text: 'Without the picture'").getIndex();
    bob.deletePost("bob", post);
    String request =
        "rule: 1 name: '%s'".formatted(reports().get(1).getPosts(0).getPictures(0).getName());
    assertRefused(
        Code.PERMISSION_DENIED, "administrators", () -> cy.call(getDeletePictureMethod(), request));

    ann.call(getDeletePictureMethod(), request);
    assertThat(reports()).extracting(Report::getIndex).containsExactly(other);
    assertThat(results(cy, "cy").getNotificationsList())
        .extracting(Notification::getReportResult)
        .containsExactly(Report.Result.ACTION_TAKEN);
    assertThat(store.command(store.index())).isEqualTo(new Command.RemovePicture("bob", picture));
    assertThat(store.deed(store.index())).isEqualTo(new Deed("ann", 1));
    assertRefused(Code.NOT_FOUND, "no picture", () -> ann.call(getDeletePictureMethod(), request));
  }

  @Test
  void theLogTellsEachDeedAndOutlastsItsUser() {
    long links = ann.call(getAddInvitationsMethod(), "links: 30").getInvitation().getIndex();
    ann.call(getRemoveInvitationMethod(), "index: " + links);
    ann.call(getAddInvitationsMethod(), "for_user: 'cy'");
    long report = report("").getIndex();
    ann.call(getCloseReportMethod(), "index: " + report);
    ann.call(getUpdateUserMethod(), "name: 'bob'");
    ann.deletePost("bob", store.post("bob", "An insult"));
    ann.call(getSetStandingMethod(), "name: 'bob' standing: SUSPENDED rule: 2");
    cluster.operator(2).call(getDeleteUserMethod(), "name: 'bob' rule: 1");

    ListDeedsResponse first = ann.call(getListDeedsMethod(), "page_size: 4");
    ListDeedsResponse rest =
        ann.call(getListDeedsMethod(), "page_token: '%s'".formatted(first.getNextPageToken()));
    assertThat(
            Stream.of(first, rest)
                .flatMap(page -> page.getDeedsList().stream())
                .map(deed ->
                    "%s %s [%s] %d"
                        .formatted(deed.getBy(), deed.getText(), deed.getUser(), deed.getRule())))
        .containsExactly(
            "(host 2) deleted the account of bob [bob] 1",
            "ann suspended bob [bob] 2",
            "ann deleted a post by bob [bob] 0",
            "ann changed the profile of bob [bob] 0",
            "ann closed report %d [bob] 0".formatted(report),
            "ann made a link that gives cy a new password [cy] 0",
            "ann withdrew invitation %d [] 0".formatted(links),
            "ann made 30 links, each for one person [] 0",
            "(host 1) changed the settings: only members read, people join by a link, the name, the"
                + " contact, added rule 1, and added rule 2 [] 0",
            "(host 1) made ann an administrator [ann] 0");
  }
}
