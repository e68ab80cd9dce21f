package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import parley.client.FrontendProxy;
import parley.client.TestCluster;
import parley.client.v1.Community.Applicant;
import parley.client.v1.Community.Deed;
import parley.client.v1.Community.Invitation;
import parley.client.v1.Community.Joiners;
import parley.client.v1.Community.Links;
import parley.client.v1.Community.MessageRule;
import parley.client.v1.Community.Readers;
import parley.client.v1.Community.Report;
import parley.client.v1.Community.Settings;
import parley.client.v1.Community.Standing;
import parley.client.v1.Conversations.Notification;
import parley.client.v1.NotificationDetails.Matter;
import parley.client.v1.ParleyException.Kind;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Sheet;
import parley.proto.v1.VoteRequest;

/** Programs run a community, and no lost answer makes a link, a report or a member twice. */
@Timeout(120)
@Tag("system")
class CommunityTest {
  private static final PageRequest ALL = PageRequest.first(0);
  private static final Applicant DORA = new Applicant("dora", "Dora", "From next door");
  private static final int REPORTS_MAX = 20;
  private static final int WAITING_MAX = 1_000;

  private final FrontendProxy frontend = new FrontendProxy();
  @AutoClose private final TestCluster cluster = new TestCluster(List.of(frontend));
  private final FakeStore store = cluster.store();
  @AutoClose private final ParleyClient stranger = connect(ClientOptions.DEFAULT);
  @AutoClose private final ParleyClient anna = signedUp("anna");
  @AutoClose private final ParleyClient ben = signedUp("ben");
  private final Community administrator = anna.community();

  @BeforeEach
  void closeCommunity() throws Exception {
    try (ParleyClient host =
        connect(ClientOptions.DEFAULT.withOperatorKey(FakeCluster.OPERATOR_KEY))) {
      host.community().setStanding("anna", Standing.ADMINISTRATOR, 0).get();
    }
    SettingsChange closed = SettingsChange.NONE.withReaders(Readers.MEMBERS);
    administrator.update(closed.withJoiners(Joiners.INVITED).withRules(List.of("Be kind"))).get();
  }

  @Test
  void strangersSeeTheSettingsAndNothingElse() throws Exception {
    administrator.update(SettingsChange.NONE.withName("3b").withAbout("us").withContact("a")).get();
    Community.Overview seen = stranger.community().overview().get();
    assertThat(seen.settings())
        .isEqualTo(
            new Settings(
                Readers.MEMBERS,
                Joiners.INVITED,
                "3b",
                "us",
                List.of("Be kind"),
                "a",
                false,
                false,
                false,
                MessageRule.ALLOWED,
                false));
    assertThat(seen.standing()).isEmpty();
    assertThat(ben.community().overview().get().administrators()).containsExactly("anna");
    for (CompletableFuture<?> call : List.of(stranger.users(ALL), stranger.createUser("ben"))) {
      assertFails(call, Kind.NOT_SIGNED_IN, "only members can read here: sign in");
    }
    assertFails(ben.community().deeds(ALL), Kind.REFUSED, "only administrators");
  }

  @Test
  void programWithATokenStillCreatesItsUserAtEachStart() throws Exception {
    assertThat(ben.createUser("ben").get()).isFalse();
    assertFails(ben.createUser("bot"), Kind.INVALID, "password");
  }

  @Test
  void outboxAndSubscriptionFailWithTheReasonWhenAccessEnds() throws Exception {
    Subscription live = ben.watch("ben", Optional.empty(), post -> {});
    Outbox outbox = ben.outbox("ben");
    outbox.post("before").committed().get();
    live.started().get();
    administrator.setStanding("ben", Standing.SUSPENDED, 1).get();
    assertFails(live.ended(), Kind.NOT_SIGNED_IN, "the token is no longer valid");
    assertThatExceptionOfType(ParleyException.class)
        .isThrownBy(() -> ParleyClient.await(outbox.post("after").committed()))
        .withMessageContaining("the token is no longer valid");
    assertThat(cluster.texts("ben")).containsExactly("before");
    assertThat(administrator.members(Standing.SUSPENDED, ALL).get().items())
        .extracting(member -> member.account().name())
        .containsExactly("ben");
  }

  @Test
  void signingUpSurvivesALostAnswerAndTheLinkWorksOnce() throws Exception {
    String link = administrator.invite(NewInvitation.of(1)).get().addresses().get(0);
    Community door = stranger.community();
    assertThat(door.offer(link).get().orElseThrow().by()).isEqualTo("anna");
    loseAnswer(ParleyGrpc.getCreateUserMethod());
    String token = door.signUp(DORA, "dora's password", link, "test").get();
    try (ParleyClient dora = connect(ClientOptions.DEFAULT.withToken(token))) {
      assertThat(dora.accounts().find("dora").get().orElseThrow().about()).isEqualTo(DORA.about());
    }
    assertThat(door.offer(link).get()).isEmpty();
    assertFails(door.signUp(DORA, "another password", link, ""), Kind.REFUSED, "no longer works");
  }

  @Test
  void newPasswordByALinkSurvivesALostAnswer() throws Exception {
    Links links = administrator.invite(NewInvitation.forPasswordOf("ben")).get();
    String link = links.addresses().get(0);
    assertThat(links.toString()).doesNotContain(link);
    loseAnswer(ParleyGrpc.getSetPasswordMethod());
    Community door = stranger.community();
    assertThat(door.setPassword("ben", "ben's new one", link, "").get()).startsWith("ben.");
    assertFails(door.setPassword("ben", "yet another", link, ""), Kind.REFUSED, "no longer works");
  }

  @Test
  void linksAndReportsAreNotMadeAgainAfterALostAnswer() throws Exception {
    loseAnswer(ParleyGrpc.getAddInvitationsMethod());
    assertFails(
        administrator.invite(NewInvitation.of(2).withPeople(5).withDays(0)),
        Kind.UNREACHABLE,
        "may have had an effect");
    List<Invitation> made = administrator.invitations(ALL).get().items();
    assertThat(made)
        .extracting(Invitation::links, Invitation::people, Invitation::ends)
        .containsExactly(tuple(2, 5, Optional.empty()));
    assertThat(administrator.withdraw(made.get(0).index()).get()).isTrue();
    assertThat(administrator.withdraw(made.get(0).index()).get()).isFalse();

    store.signUp("cleo");
    loseAnswer(ParleyGrpc.getAddReportMethod());
    assertFails(reportCleo(List.of()), Kind.UNREACHABLE, "may have had an effect");
    assertThat(administrator.reports(ALL).get().items()).hasSize(1);
  }

  @Test
  void fullListOfReportsIsARefusalAndNoReasonToRepeat() throws Exception {
    store.signUp("cleo");
    for (int i = 0; i < REPORTS_MAX; i++) {
      reportCleo(List.of()).get();
    }
    assertFails(reportCleo(List.of()), Kind.REFUSED, "still open");
  }

  @Test
  void signingUpIsRefusedAtOnceWhileTooManyWait() {
    store.setCommunity(true, CommunitySettings.Joiners.APPROVED);
    for (int i = 0; i < WAITING_MAX; i++) {
      store.signUpWaiting("user" + i);
    }
    assertFails(
        stranger.community().signUp(DORA, "dora's password", "", ""),
        Kind.REFUSED,
        "Many people are waiting");
  }

  @Test
  void reportLeadsToADeletionAndReleasedProgramsSeeKindsThatTheyKnow() throws Exception {
    try (ParleyClient cleo = signedUp("cleo")) {
      long post = store.post("cleo", "rude");
      long report = reportCleo(List.of(post)).get().index();
      assertThat(anna.conversations("anna").notificationDetails(ALL).get().items())
          .extracting(NotificationDetails::matter, NotificationDetails::about)
          .containsExactly(tuple(Optional.of(Matter.REPORTED), "cleo"));
      assertThat(administrator.deletePost("cleo", post, 1).get()).isTrue();
      assertThat(administrator.reports(ALL).get().items().get(0).posts())
          .extracting(copy -> copy.post().text())
          .containsExactly("rude");
      assertThat(administrator.closeReport(report).get()).isTrue();
      assertThat(administrator.closeReport(report).get()).isFalse();
      assertThat(cleo.conversations("cleo").notifications(ALL).get().items())
          .extracting(Notification::kind)
          .containsExactly(Notification.Kind.OTHER);
    }
  }

  @Test
  void theDeletionOfAnAnsweredSheetIsCountedAndListed() throws Exception {
    var post = CreatePostRequest.newBuilder().setAuthor("anna").setText("Match").setRequestId("1");
    var poll = post.getPollBuilder().addOptions("Yes").addOptions("No").setDurationSeconds(3_600);
    poll.getSheetBuilder().setNames(Sheet.Names.AUTHOR);
    long sheet = anna.call(ParleyGrpc.getCreatePostMethod(), post.build()).get().getIndex();
    var vote = VoteRequest.newBuilder().setUser("ben").setIndex(sheet).addChoices(0);
    ben.call(ParleyGrpc.getVoteMethod(), vote.build()).get();
    AtomicInteger unread = new AtomicInteger();
    ben.conversations("ben").watchUnread(it -> unread.set(it.count())).started().get();

    store.commit(new Command.RemovePost("anna", sheet));

    await().until(() -> unread.get() == 1);
    assertThat(ben.conversations("ben").notificationDetails(ALL).get().items())
        .extracting(one -> one.matter().orElseThrow())
        .containsExactly(Matter.SHEET_DELETED);
  }

  @Test
  void administratorsClearProfilesAndDeleteUsersWithAReason() throws Exception {
    ben.accounts().describe("ben", "Rude", "very rude").get();
    assertThat(administrator.clearProfile("ben", 1).get().account())
        .isEqualTo(new Accounts.Account("ben", "", "", true, Optional.empty(), false));
    assertThat(administrator.deleteUser("ben", 1).get()).isTrue();
    assertThat(administrator.deeds(PageRequest.first(2)).get().items())
        .extracting(Deed::by, Deed::user, Deed::rule)
        .containsExactly(tuple("anna", "ben", 1), tuple("anna", "ben", 1));
  }

  @Test
  void blocksAreListedAndEnd() throws Exception {
    Community own = ben.community();
    assertThat(own.block("ben", "anna").get()).isTrue();
    assertThat(own.block("ben", "anna").get()).isFalse();
    assertThat(own.blocked("ben", ALL).get().items()).containsExactly("anna");
    assertThat(own.unblock("ben", "anna").get()).isTrue();
    assertThat(own.blocked("ben", ALL).get().items()).isEmpty();
  }

  @Test
  void announcementIsMadeOnceThoughItsAnswerIsLost() throws Exception {
    try (ParleyClient head = signedUp("head")) {
      store.setStanding("head", parley.log.Standing.ADMINISTRATOR);
      store.post("head", "Good morning");
      loseAnswer(ParleyGrpc.getCreatePostMethod());
      long index = head.community().announce("head", NewPost.of("No school"), List.of()).get();
      assertThat(cluster.texts("head")).containsExactly("Good morning", "No school");
      assertThat(ben.community().announcements().get())
          .singleElement()
          .extracting(PostDetails::post)
          .returns(index, Post::index)
          .returns("No school", Post::text);
    }
  }

  @Test
  void callThatTheHostDoesNotKnowIsRefused() throws Exception {
    FrontendProxy old = new FrontendProxy();
    try (TestCluster upgrading = new TestCluster(List.of(old));
        ParleyClient client = ParleyClient.connect(old.address().toString())) {
      upgrading.store().createUsers("alice", "bob");
      old.refuse(Status.UNIMPLEMENTED);
      assertFails(
          client.community().block("alice", "bob"), Kind.REFUSED, "not all hosts run this release");
    }
  }

  private CompletableFuture<Report> reportCleo(List<Long> posts) {
    return ben.community().report("ben", "cleo", "Look at this", posts);
  }

  private void loseAnswer(MethodDescriptor<?, ?> method) {
    frontend.loseAnswers(method, 1);
  }

  private ParleyClient signedUp(String name) {
    return connect(ClientOptions.DEFAULT.withToken(store.signUp(name)));
  }

  private ParleyClient connect(ClientOptions options) {
    return ParleyClient.connect(
        frontend.address().toString(), options.withCallTimeout(Duration.ofMinutes(1)));
  }

  private static void assertFails(CompletableFuture<?> call, Kind kind, String words) {
    assertThatExceptionOfType(ParleyException.class)
        .isThrownBy(() -> ParleyClient.await(call))
        .withMessageContaining(words)
        .returns(kind, ParleyException::kind);
  }
}
