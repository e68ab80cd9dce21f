package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.timelineservice.state.ClosedCommunity.ANN;
import static parley.timelineservice.state.ClosedCommunity.INVITATION;
import static parley.timelineservice.state.ClosedCommunity.LINKS_END_MS;
import static parley.timelineservice.state.ClosedCommunity.POST_OF_BOB;
import static parley.timelineservice.state.ClosedCommunity.POST_OF_CY;
import static parley.timelineservice.state.ClosedCommunity.REPORT;
import static parley.timelineservice.state.ClosedCommunity.SETTINGS;
import static parley.timelineservice.state.ClosedCommunity.SETTINGS_INDEX;
import static parley.timelineservice.state.ClosedCommunity.SIGN_UP_OF_WES;
import static parley.timelineservice.state.ClosedCommunity.SUSPENSION;
import static parley.timelineservice.state.ClosedCommunity.link;
import static parley.timelineservice.state.ClosedCommunity.post;

import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Deed;
import parley.log.More;
import parley.log.PostingKind;
import parley.proto.store.AccountReply;
import parley.proto.store.AccountRequest;
import parley.proto.store.CommunityReply;
import parley.proto.store.CommunityRequest;
import parley.proto.store.FolloweesReply;
import parley.proto.store.FolloweesRequest;
import parley.proto.store.HistoryRequest;
import parley.proto.store.IndexedEntry;
import parley.proto.store.IndexedPost;
import parley.proto.store.LookupRequest;
import parley.proto.store.Profile;
import parley.proto.store.ProfilesRequest;
import parley.proto.store.Standing;
import parley.proto.store.UsersRequest;
import parley.timelineservice.state.ClosedCommunity;

/** What a replica of the {@link ClosedCommunity} tells each caller. */
class CommunityQueriesTest {
  private static final String STRANGER = "";
  private static final String HOST = "(host)";
  private static final long DEEDS = PostingKind.DEEDS.key(PostingKind.EVERYBODY);

  private final MemoryTimeline timeline = new MemoryTimeline();
  private final TimelineQueries queries = new TimelineQueries(1, timeline.reads());

  @BeforeEach
  void close() {
    ClosedCommunity.batches().forEach(timeline::apply);
  }

  private long commit(Command command) {
    return commit(Deed.NONE, command);
  }

  /** Returns the command's index. */
  private long commit(Deed deed, Command command) {
    assertThat(timeline.commit(true, deed, command).count()).as("effects of %s", command).isOne();
    return timeline.reads().appliedIndex();
  }

  private void open() {
    commit(
        ClosedCommunity.HOST,
        new Command.SetCommunity(SETTINGS.with(false, Joiners.APPROVED), SETTINGS_INDEX));
  }

  private long reply(String author, long to, String toAuthor) {
    return commit(post(author, "reply").with(new More(to, toAuthor, List.of(), "")));
  }

  private long boost(String name, long post, String author) {
    return commit(new Command.React(name, author, post, Command.React.Kind.BOOST, 0, post, 1));
  }

  private int id(String user) {
    return timeline.reads().community().users().idEver(user);
  }

  private HistoryRequest.Builder history(String caller) {
    long last = timeline.reads().appliedIndex();
    return HistoryRequest.newBuilder().setCaller(caller).setUpToIndex(last).setLimit(20);
  }

  private List<Long> found(HistoryRequest.Builder request) {
    return queries.history(request.build()).getPostsList().stream()
        .map(IndexedPost::getIndex)
        .toList();
  }

  private LookupRequest.Builder lookup(String caller) {
    long last = timeline.reads().appliedIndex();
    return LookupRequest.newBuilder()
        .setCaller(caller)
        .setUpToIndex(last)
        .setLimit(20)
        .setWithCommands(true);
  }

  private List<Long> found(LookupRequest.Builder request) {
    return queries.lookup(request.build()).getCommandsList().stream()
        .map(IndexedEntry::getIndex)
        .toList();
  }

  private List<Long> notices(String user) {
    return found(lookup(user).addKeys(PostingKind.NOTICES.key(id(user))));
  }

  private static UsersRequest.Builder users(String caller) {
    return UsersRequest.newBuilder().setCaller(caller).setLimit(20);
  }

  private List<String> found(UsersRequest.Builder request) {
    return queries.users(request.build()).getNamesList();
  }

  private List<Profile> profiles(String caller, String name) {
    ProfilesRequest.Builder request = ProfilesRequest.newBuilder().addNames(name);
    return queries.profiles(request.setCaller(caller).setViewer(caller).build()).getProfilesList();
  }

  private FolloweesReply followees(String caller, String user) {
    return queries.followees(
        FolloweesRequest.newBuilder().setCaller(caller).setUser(user).setLimit(20).build());
  }

  private CommunityReply community(String caller, int link, long nowMs) {
    return queries.community(
        CommunityRequest.newBuilder()
            .setCaller(caller)
            .setLink(link(link))
            .setNowMs(nowMs)
            .build());
  }

  @Test
  void onlyMembersAndHostsGetAnswersUntilTheCommunityOpens() {
    commit(new Command.RemoveUser("dan"));
    List<String> outsiders = List.of(STRANGER, "wes", "sue", "dan", "nobody", "BOB");
    List<Consumer<String>> questions =
        List.of(
            caller -> found(history(caller).setEverybody(true).setViewer("ann")),
            caller -> found(lookup(caller).addIndexes(POST_OF_CY).setViewer("ann")),
            caller -> found(users(caller).setViewer("ann")),
            caller -> profiles(caller, "nobody"),
            caller -> followees(caller, "ann"));
    for (Consumer<String> question : questions) {
      List.of("bob", "ann", HOST).forEach(question);
      for (String caller : outsiders) {
        assertThatThrownBy(() -> question.accept(caller))
            .hasFieldOrPropertyWithValue("reason", QueryException.Reason.NOT_MEMBER)
            .hasMessage("Only members can read here");
      }
    }
    open();
    questions.forEach(outsiders::forEach);
    assertThat(found(history("sue").setEverybody(true))).containsExactly(POST_OF_BOB, POST_OF_CY);
  }

  @Test
  void blockHidesPostsInBothDirectionsEvenWithoutAViewer() {
    assertThat(found(history("bob").setEverybody(true))).containsExactly(POST_OF_BOB);
    assertThat(found(history("cy").setEverybody(true))).containsExactly(POST_OF_CY);
    assertThat(found(history("bob").setEverybody(true).setWords("kind"))).isEmpty();
    assertThat(found(history(HOST).setEverybody(true).setViewer("cy"))).containsExactly(POST_OF_CY);
    assertThat(found(history("dan").setEverybody(true))).containsExactly(POST_OF_BOB, POST_OF_CY);
    assertThat(found(history("cy").setAuthor("bob"))).isEmpty();
    assertThat(queries.history(history("bob").setAuthor("cy").build()).getUnknownUser()).isTrue();
    assertThat(found(lookup("bob").addIndexes(POST_OF_CY))).isEmpty();
    assertThat(found(lookup("cy").addIndexes(POST_OF_BOB))).isEmpty();
  }

  @Test
  void blockHidesBoostsByAndOfTheOtherUser() {
    commit(new Command.Follow("bob", "dan"));
    long ofDan = commit(post("dan", "hi"));
    long ofCy = boost("dan", POST_OF_CY, "cy");
    long byCy = boost("cy", ofDan, "dan");
    assertThat(found(history("bob").setReader("bob").setWithBoosts(true))).containsExactly(ofDan);
    assertThat(found(history("bob").setEverybody(true).setWithBoosts(true)))
        .containsExactly(POST_OF_BOB, ofDan);
    List<Long> both = List.of(ofCy, byCy);
    assertThat(found(lookup("bob").addAllIndexes(both).setWithPosts(true))).isEmpty();
    assertThat(found(lookup("dan").addAllIndexes(both))).isEqualTo(both);
  }

  @Test
  void threadGoesOnAroundAHiddenReply() {
    long top = commit(post("dan", "hi"));
    long hidden = reply("cy", top, "dan");
    long below = reply("dan", hidden, "cy");
    assertThat(found(lookup("bob").addKeys(PostingKind.REPLIES.key(top)).setWithThreads(true)))
        .containsExactly(below);
    assertThat(found(lookup("bob").addIndexes(below).setWithThreads(true)))
        .containsExactly(top, below);
  }

  @Test
  void blockerIsUnknownAndStillFindsTheBlockedUser() {
    commit(new Command.Follow("dan", "cy"));
    assertThat(found(users("bob"))).doesNotContain("cy");
    assertThat(profiles("bob", "cy")).isEmpty();
    assertThat(followees("bob", "cy").getUnknownUser()).isTrue();
    assertThat(followees("bob", "dan").getIdsList()).isEmpty();
    assertThat(queries.users(users("bob").setFollowee("cy").build()).getUnknownUser()).isTrue();
    assertThat(found(users("cy").setBlockedBy("cy"))).containsExactly("bob");
    assertThat(profiles("cy", "bob").get(0).getBlockedByViewer()).isTrue();

    commit(new Command.Block("bob", "cy", false));
    assertThat(found(users("cy").setBlockedBy("cy"))).containsExactly("bob");
  }

  @Test
  void onlyTheUserAndHostsLearnOfBlocks() {
    assertThat(followees("cy", "cy").getBlockedList()).containsExactly(id("bob"));
    assertThat(followees(HOST, "bob").getBlockedByList()).containsExactly(id("cy"));
    assertThat(followees("ann", "cy").getBlockedList()).isEmpty();
    assertThat(followees("dan", "bob").getBlockedByList()).isEmpty();
  }

  @Test
  void administratorReadsUsersWhoBlockThem() {
    commit(new Command.Block("bob", "ann", false));
    assertThat(found(history("ann").setAuthor("bob"))).containsExactly(POST_OF_BOB);
    assertThat(profiles("ann", "bob")).hasSize(1);
  }

  @Test
  void onlyAdministratorsLearnWhoWaitsOrIsSuspended() {
    assertThat(found(users("ann"))).containsExactly("ann", "bob", "cy", "sue", "old", "dan");
    for (String caller : List.of("ann", HOST)) {
      assertThat(found(users(caller).setStanding(Standing.WAITING))).containsExactly("wes");
      assertThat(found(users(caller).setStanding(Standing.SUSPENDED))).containsExactly("sue");
    }
    assertThat(found(users("dan").setStanding(Standing.WAITING))).isEmpty();
    assertThat(found(users("dan").setStanding(Standing.SUSPENDED))).isEmpty();
    assertThat(found(users("dan").setStanding(Standing.ADMINISTRATOR))).containsExactly("ann");
    assertThat(profiles("dan", "wes")).isEmpty();
    assertThat(profiles("dan", "sue").get(0).getStanding()).isEqualTo(Standing.MEMBER);
    open();
    assertThat(profiles(STRANGER, "wes")).isEmpty();
    assertThat(profiles("wes", "wes").get(0).getStanding()).isEqualTo(Standing.WAITING);
  }

  @Test
  void accountTellsStandingAndRule() {
    AccountReply sue = queries.account(AccountRequest.newBuilder().setName("sue").build());
    assertThat(sue.getStanding()).isEqualTo(Standing.SUSPENDED);
    assertThat(sue.getRule()).isEqualTo(2);
  }

  @Test
  void reportsSignUpsAndDeedsAreForAdministrators() {
    open();
    List<Long> theirs = List.of(INVITATION, SIGN_UP_OF_WES, SUSPENSION, REPORT);
    for (String caller : List.of(STRANGER, "wes", "sue", "bob", "cy")) {
      assertThat(found(lookup(caller).addAllIndexes(theirs).addKeys(DEEDS).setViewer("ann")))
          .isEmpty();
    }
    commit(new Command.Block("ann", "cy", false));
    commit(new Command.Mute("ann", "cy", false));
    assertThat(found(lookup("ann").addAllIndexes(theirs))).isEqualTo(theirs);
    assertThat(found(lookup(HOST).addAllIndexes(theirs))).isEqualTo(theirs);
    assertThat(notices("ann")).containsExactly(SIGN_UP_OF_WES, REPORT);
    commit(ANN, new Command.CloseReport(REPORT));
    assertThat(found(lookup(HOST).addIndexes(REPORT))).isEmpty();
  }

  @Test
  void reportedAdministratorDoesNotLearnWhoReported() {
    long report = commit(ClosedCommunity.report("dan", post("ann", "words")));
    assertThat(found(lookup("ann").addIndexes(report))).isEmpty();
    assertThat(community("ann", 0, 0).getReportsList()).containsExactly(REPORT);
    assertThat(community(HOST, 0, 0).getReportsList()).containsExactly(report, REPORT);
  }

  @Test
  void authorHearsOfARemovedPostAndDeedsOutlastTheirUsers() {
    long removal = commit(ANN, new Command.RemovePost("bob", POST_OF_BOB));
    assertThat(notices("bob")).containsExactly(removal);
    assertThat(found(lookup("dan").setViewer("bob").addIndexes(removal))).isEmpty();
    commit(ANN, post("ann", "announcement"));
    commit(new Command.RemoveUser("bob"));
    commit(new Command.RemoveUser("ann"));
    assertThat(found(lookup(HOST).addKeys(DEEDS)))
        .containsExactly(SETTINGS_INDEX - 1, SETTINGS_INDEX, INVITATION, SUSPENSION, removal);
  }

  @Test
  void eachCallerLearnsMoreOfTheCommunityThanTheOneBefore() {
    CommunityReply forAnybody =
        CommunityReply.newBuilder().setSettings(SETTINGS.message(SETTINGS_INDEX)).build();
    for (String caller : List.of(STRANGER, "wes", "sue")) {
      assertThat(community(caller, 0, 0)).isEqualTo(forAnybody);
    }
    CommunityReply forMembers =
        forAnybody.toBuilder().addAdministrators("ann").setMembers(5).build();
    assertThat(community("bob", 0, 0)).isEqualTo(forMembers);
    CommunityReply.Builder all =
        forMembers.toBuilder().addReports(REPORT).setOpenReports(1).setWaiting(1).setSuspended(1);
    assertThat(community(HOST, 0, LINKS_END_MS)).isEqualTo(all.build());
    all.addInvitationsBuilder()
        .setIndex(INVITATION)
        .setBy("ann")
        .setTimeMs(ANN.timeMs())
        .setLinks(2)
        .setPeople(1)
        .setUntilMs(LINKS_END_MS)
        .setUsed(1)
        .setLinksLeft(1)
        .setCluster(7);
    assertThat(community("ann", 0, 0)).isEqualTo(all.build());
  }

  @Test
  void strangerLearnsWhoInvitesOnlyByALinkThatWorks() {
    assertThat(community(STRANGER, 2, 0).getOfLink().getBy()).isEqualTo("ann");
    assertThat(community(STRANGER, 1, 0).hasOfLink()).isFalse();
    assertThat(community(STRANGER, 2, LINKS_END_MS).hasOfLink()).isFalse();
  }
}
