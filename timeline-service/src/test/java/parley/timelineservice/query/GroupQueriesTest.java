package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static parley.log.GroupRole.MANAGER;
import static parley.log.GroupRole.MEMBER;
import static parley.timelineservice.query.GroupLog.CLASS;
import static parley.timelineservice.query.GroupLog.post;

import com.google.protobuf.ByteString;
import com.google.protobuf.Int64Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.log.Deed;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.PostingKind;
import parley.log.RecordKind;
import parley.proto.store.CommunityRequest;
import parley.proto.store.FolloweesRequest;
import parley.proto.store.Group;
import parley.proto.store.GroupMembersReply;
import parley.proto.store.GroupMembersRequest;
import parley.proto.store.GroupsReply;
import parley.proto.store.GroupsRequest;
import parley.proto.store.HistoryRequest;
import parley.proto.store.LookupRequest;
import parley.testing.Sampled;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.store.TestReplica;
import parley.timelineservice.store.search.IdleMachine;
import parley.timelineservice.store.search.SearchIndexer;

/** Queries on real storage that begins with {@link GroupLog}. */
@Tag("exhaustive")
class GroupQueriesTest {
  private static final long BOBS_NOTICES = PostingKind.NOTICES.key(1);
  private static final long ANNS_NOTICES = PostingKind.NOTICES.key(0);
  @TempDir Path folder;
  private TestReplica replica;
  private TimelineQueries queries;

  @BeforeEach
  void create() {
    open();
    GroupLog.batches().forEach(replica::commit);
  }

  private void open() {
    replica = new TestReplica(folder.resolve("timeline"), 10);
    queries = new TimelineQueries(1, replica.reads);
  }

  @AfterEach
  void close() {
    replica.close();
  }

  private long in(Command... commands) {
    AppliedSlot slot = replica.commit(Deed.NONE, CLASS, commands);
    assertThat(slot.ineffective()).isEmpty();
    return slot.lastIndex();
  }

  private long choose(RecordKind kind, long value) {
    return replica
        .commitProven(
            kind.put(
                "bob", CLASS.id(), Int64Value.of(value).toByteString(), Command.RecordWrite.ANY))
        .lastIndex();
  }

  private HistoryRequest.Builder history(String caller) {
    return HistoryRequest.newBuilder()
        .setCaller(caller)
        .setViewer(caller)
        .setWithGroups(true)
        .setOperators(true)
        .setUpToIndex(replica.reads.appliedIndex())
        .setLimit(20)
        .setReader(caller);
  }

  private List<String> texts(HistoryRequest.Builder request) {
    return queries.history(request.build()).getPostsList().stream()
        .map(post -> post.getPost().getText())
        .toList();
  }

  private LookupRequest.Builder lookup(String caller) {
    return LookupRequest.newBuilder()
        .setCaller(caller)
        .setViewer(caller)
        .setWithGroups(true)
        .setUpToIndex(replica.reads.appliedIndex())
        .setLimit(20)
        .setWithCommands(true);
  }

  private List<Command> commands(LookupRequest.Builder request) {
    return queries.lookup(request.build()).getCommandsList().stream()
        .map(found -> EntryCodec.entry(found.getEntry()).command())
        .toList();
  }

  private Group group(String caller) {
    return queries
        .groups(
            GroupsRequest.newBuilder()
                .setCaller(caller)
                .addNames("CLASS")
                .setWithUnread(true)
                .build())
        .getGroups(0);
  }

  private static GroupMembersRequest.Builder members(String caller) {
    return GroupMembersRequest.newBuilder().setCaller(caller).setGroup(CLASS.id());
  }

  private List<String> names(GroupMembersRequest.Builder request) {
    return queries.groupMembers(request.build()).getMembersList().stream()
        .map(member -> member.getProfile().getName())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Sampled
  void groupStaysSecretAcrossARestart(boolean rebuildsPostings) throws IOException {
    GroupLog.assertIsIn(replica);
    replica.store();
    close();
    if (rebuildsPostings) {
      TestReplica.deletePostingIndex(folder.resolve("timeline"));
    }
    open();
    TestReplica.eventually()
        .ignoreException(TimelineReads.Incomplete.class)
        .untilAsserted(() -> GroupLog.assertIsIn(replica));
  }

  @Test
  void replicaThatCopiesTheErasedLogAgrees() {
    replica.awaitNoFileHas("erased ");
    try (TestReplica copy = new TestReplica(folder.resolve("copy"))) {
      copy.copy(replica, 100);
      GroupLog.assertIsIn(copy);
    }
  }

  @Test
  @Sampled
  void homeHasGroupsButProfilesListsAndThePublicTimelineDoNot() {
    assertThat(texts(history("bob").setWithOwn(true)))
        .containsExactly("public #trip", "secret #trip", "secret reply", "secret news");
    assertThat(texts(history("ann").setFewerReplies(true)))
        .containsExactly("secret #trip", "secret reply");
    assertThat(queries.history(history("ann").build()).getPosts(0).getGroup())
        .isEqualTo(CLASS.message());
    assertThat(texts(history("bob").setGroup(CLASS.id()).setTag("Trip")))
        .containsExactly("secret #trip");
    assertThat(texts(history("bob").setList(1))).isEmpty();
    assertThat(
            List.of(
                history("bob").setAuthor("ann"),
                history("bob").setEverybody(true),
                history("ann").setReader("bob")))
        .map(this::texts)
        .containsOnly(List.of("public #trip"));
    choose(RecordKind.HIDDEN_GROUP, 1);
    assertThat(texts(history("bob"))).containsExactly("public #trip");
    assertThat(texts(history("bob").setWithHiddenGroups(true))).hasSize(3);
  }

  @Test
  void newMemberReadsTheWholeHistory() {
    long joined = in(new Command.SetMembership("ann", "cy", MEMBER));
    assertThat(texts(history("cy"))).hasSize(4);
    assertThat(texts(history("cy").setSinceFollow(true))).hasSize(1);
    assertThat(texts(history("cy").setFollowedByIndex(joined - 1))).hasSize(1);
    FolloweesRequest.Builder followees =
        FolloweesRequest.newBuilder().setUser("cy").setLimit(9).setWithGroups(true);
    assertThat(queries.followees(followees.setCaller("cy").build()).getGroups(0).getSince())
        .isEqualTo(joined);
    assertThat(queries.followees(followees.setCaller("root").build()).getGroupsList()).isEmpty();
  }

  @Test
  void blocksAndMutesApplyButHideNobodyFromAManager() {
    replica.commitProven(
        new Command.Block("bob", "ann", false), new Command.Mute("bob", "dee", false));
    assertThat(texts(history("bob").setGroup(CLASS.id()))).containsExactly("secret reply");
    assertThat(group("bob").getUnread()).isZero();
    assertThat(texts(history("ann"))).contains("secret reply");
    assertThat(names(members("ann"))).contains("bob");
  }

  @Test
  void forgedCursorsAndGroupKeysRevealNothingToOutsiders() {
    long open = replica.commitProven(new Command.Post("ann", "open", 0, 0, false)).lastIndex();
    long secret = in(new Command.Post("ann", "secret", 0, 0, false));
    long reply =
        in(
            new Command.Post("bob", "reply", 0, 0, false)
                .with(More.NONE.withReplyTo(secret, "ann")));
    long like = in(new Command.React("bob", "ann", secret, Command.React.Kind.LIKE, 0, secret, 1));
    LookupRequest.Builder thread =
        lookup("ann").addKeys(PostingKind.REPLIES.key(open)).setWithThreads(true).setOldest(true);
    thread.getThreadCursorBuilder().setIndex(secret);
    LookupRequest.Builder likes = lookup("ann").addKeys(ANNS_NOTICES);
    likes.getNoticeFilterBuilder().setGroup("favourite-" + secret);

    assertThat(queries.lookup(thread.build()).getLists(0).getIndexesList()).containsExactly(reply);
    assertThat(queries.lookup(likes.build()).getLists(0).getIndexesList()).containsExactly(like);
    for (LookupRequest.Builder request : List.of(thread, likes)) {
      assertThat(queries.lookup(request.setCaller("cy").build()).getLists(0).getIndexesList())
          .isEmpty();
    }
  }

  @Test
  void ownListsAndAnnouncementsIncludeThoseInGroups() {
    for (long key :
        new long[] {
          BOBS_NOTICES,
          PostingKind.LIKED.key(1),
          PostingKind.BOOKMARKED.key(1),
          PostingKind.groupPosts(1)
        }) {
      assertThat(commands(lookup("bob").addKeys(key))).hasSize(1);
      assertThat(queries.lookup(lookup("ann").addKeys(key).build()).getLists(0).getIndexesList())
          .isEmpty();
    }
    assertThat(
            commands(lookup("bob").addKeys(PostingKind.ANNOUNCEMENTS.key(PostingKind.EVERYBODY))))
        .hasSize(1);
    replica.commitProven(new Command.Follow("cy", "bob", 1));
    assertThat(commands(lookup("bob").addKeys(BOBS_NOTICES).setLimit(1)))
        .map(Command::user)
        .containsExactly("cy");
    assertThat(commands(lookup("bob").addKeys(BOBS_NOTICES).setLimit(1).setOldest(true)))
        .map(Command::user)
        .containsExactly("dee");
  }

  @Test
  void alertForAGroupHasItsPostsAndOneForAPersonDoesNot() {
    long since = choose(RecordKind.POST_ALERT, 1);
    in(post("ann", "new"));
    assertThat(group("bob").getNotify()).isTrue();
    assertThat(commands(lookup("bob").putPostAlerts(CLASS.id(), since)))
        .containsExactly(post("ann", "new"));
    assertThat(commands(lookup("bob").putPostAlerts(0, since))).isEmpty();
  }

  @Test
  void unreadCountsThePostsOfOthersAfterTheMark() {
    assertThat(List.of("bob", "cy", "root"))
        .map(user -> group(user).getUnread())
        .containsExactly(2, 0, 0);
    choose(RecordKind.GROUP_READ, in(post("ann", "read")));
    in(post("bob", "own"), post("ann", "unread"));
    assertThat(group("bob").getUnread()).isEqualTo(1);
    in(Collections.nCopies(120, post("ann", "more")).toArray(Command[]::new));
    assertThat(group("bob").getUnread()).isEqualTo(100);
  }

  @Test
  void everybodyListsGroupsButOnlyMembersListMembers() {
    replica.commitProven(new Command.CreateGroup("root", "staff", "", "", false, 1));
    GroupsReply page = queries.groups(GroupsRequest.newBuilder().setLimit(1).build());
    assertThat(page.getGroupsList())
        .extracting(Group::getName, Group::getMembers, Group::getRequests)
        .containsExactly(tuple("class", 2, 0));
    assertThat(
            List.of(
                GroupsRequest.newBuilder().setFrom(page.getNext()),
                GroupsRequest.newBuilder().setContaining("five"),
                GroupsRequest.newBuilder().setCaller("cy").setMine(true)))
        .flatMap(request -> queries.groups(request.build()).getGroupsList())
        .map(Group::getName)
        .containsExactly("staff", "class", "class");
    assertThat(
            queries
                .groups(GroupsRequest.newBuilder().setCaller(Deed.host(1)).build())
                .getGroupsList())
        .extracting(Group::getCreator, Group::getCreatedByAdministrator)
        .containsExactly(tuple("ann", false), tuple("root", true));
    assertThat(
            names(
                members("bob")
                    .setFrom(queries.groupMembers(members("bob").setLimit(1).build()).getNext())))
        .containsExactly("bob");
    assertThat(names(members("ann").setRequests(true))).containsExactly("cy");
    assertThat(
            List.of(
                members("cy"),
                members("dee"),
                members("bob").setRequests(true),
                members("bob").addNames("cy")))
        .flatMap(this::names)
        .isEmpty();
  }

  @Test
  void managerLearnsOfRequestsAndOfAllWhoComeInWithoutHer() {
    ByteString link = ByteString.copyFrom(new byte[32]);
    List<String> ann = List.of("ann");
    assertThat(commands(lookup("ann").addKeys(ANNS_NOTICES))).map(Command::user).contains("cy");
    Deed root = new Deed("root", 0);
    Command added = new Command.SetMembership("cy", "cy", MEMBER, true, ByteString.EMPTY, ann, 1);
    replica.commit(root, CLASS, added);
    replica.commit(root, new Command.AddLinks(List.of(link), "", 0, 0, 7, List.of("class")));
    replica.commit(new Command.CreateUser("fay", Command.Profile.EMPTY, "hash", link, ann, 1));
    in(new Command.SetMembership("ann", "cy", MANAGER));
    replica.store();
    close();
    open();
    assertThat(commands(lookup("ann").addKeys(ANNS_NOTICES)))
        .filteredOn(Command.Joining.class::isInstance)
        .containsExactly(
            added, new Command.SetMembership("fay", "fay", MEMBER, true, link, ann, 1));
    assertThat(List.of("ann", "bob"))
        .map(user ->
            queries
                .community(CommunityRequest.newBuilder().setCaller(user).build())
                .getInvitationsCount())
        .containsExactly(1, 0);
    assertThat(
            queries
                .groupMembers(members(Deed.host(1)).setWithAddedBy(true).build())
                .getMembersList())
        .map(GroupMembersReply.Member::getAddedBy)
        .containsExactly("ann", "ann", "root", "fay");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void searchFindsOwnGroupsAndSpendsNothingOfItsBoundOnOthers(boolean isIndexed)
      throws IOException {
    replica.raiseFormat();
    long last =
        in(Collections.nCopies(2_200, post("bob", "public outing")).toArray(Command[]::new));
    replica.store();
    try (SearchIndexer indexer =
        replica.reads.indexIn(folder.resolve("search"), new IdleMachine())) {
      if (isIndexed) {
        TestReplica.eventually().until(() -> !indexer.step() && indexer.status().lag() == 0);
      }
      assertThat(texts(history("bob").setEverybody(true).setWords("trip")))
          .containsExactly("public #trip", "secret #trip");
      assertThat(texts(history("bob").setGroup(CLASS.id()).setWords("trip").setOldest(true)))
          .containsExactly("secret #trip");
      assertThat(texts(history("bob").setEverybody(true).setWords("from:ann").setOldest(true)))
          .containsExactly("public #trip", "secret news");
      // Both the indexed and the edited posts are more than one search may check.
      in(
          LongStream.range(0, 1_100)
              .mapToObj(i -> new Command.EditPost("bob", last - i, "public hike", More.NONE))
              .toArray(Command[]::new));
      assertThat(texts(history("ann").setEverybody(true).setWords("hike"))).hasSize(20);
      HistoryRequest.Builder outsider = history("dee").setEverybody(true).setWords("public");
      assertThat(texts(outsider)).containsExactly("public #trip");
      assertThat(queries.history(outsider.build()).getGoOnAt()).isZero();
    }
  }

  @Test
  void followersOnlyPostIsFoundAfterARestartAndErasedWithItsAuthor() throws IOException {
    replica.raiseFormat();
    replica.commitProven(new Command.SetLocked("ann", true), new Command.Unfollow("dee", "ann"));
    replica.commit(Deed.NONE, GroupRef.followers(0, "ann"), post("ann", "limited picnic"));
    replica.store();
    close();
    open();

    try (SearchIndexer indexer =
        replica.reads.indexIn(folder.resolve("search"), new IdleMachine())) {
      TestReplica.eventually().until(() -> !indexer.step() && indexer.status().lag() == 0);
      for (String reader : List.of("cy", "dee")) {
        assertThat(
                List.of(
                    history(reader),
                    history(reader).setAuthor("ann"),
                    history(reader).setAuthor("ann").setWords("picnic"),
                    history(reader).setEverybody(true).setWords("picnic")))
            .allMatch(request -> texts(request).contains("limited picnic") == reader.equals("cy"));
      }
    }
    assertThat(texts(history("dee").setGroup(0))).isEmpty();
    replica.commitProven(new Command.RemoveUser("ann"));
    replica.awaitNoFileHas("limited picnic");
  }
}
