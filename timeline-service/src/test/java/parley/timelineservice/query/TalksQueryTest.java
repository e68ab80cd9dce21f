package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.More;
import parley.log.PostingKind;
import parley.proto.store.IndexedEntry;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.proto.store.Talk;
import parley.timelineservice.state.ClosedCommunity;
import parley.timelineservice.state.values.Change;

/** A replica tells each caller only of the own talks and their messages. */
class TalksQueryTest {
  private final MemoryTimeline timeline = new MemoryTimeline();
  private final TimelineQueries queries = new TimelineQueries(1, timeline.reads());

  @BeforeEach
  void signUp() {
    Stream.of("ann", "bob", "cy", "dee").forEach(name -> commit(ClosedCommunity.signUp(name, 0)));
  }

  private long commit(Command command) {
    assertThat(timeline.commit(command).count()).as("effects of %s", command).isOne();
    return timeline.reads().appliedIndex();
  }

  private long send(String author, long talk, String... others) {
    return commit(message(author, talk, others));
  }

  private static Command message(String author, long talk, String... others) {
    return new Command.TalkMessage(
        author, talk, List.of(others), "hi", More.NONE, Command.PostKey.NONE);
  }

  private LookupRequest.Builder as(String caller) {
    return LookupRequest.newBuilder()
        .setCaller(caller)
        .setViewer(caller)
        .setWithMessages(true)
        .setWithCommands(true)
        .setLimit(10)
        .setUpToIndex(timeline.reads().appliedIndex());
  }

  private LookupRequest.Builder talksOf(String caller) {
    return as(caller).setTalks(LookupRequest.Talks.getDefaultInstance());
  }

  private List<Long> talks(LookupRequest.Builder request) {
    return queries.lookup(request.build()).getTalksList().stream().map(Talk::getTalk).toList();
  }

  private List<Long> commands(LookupRequest.Builder request) {
    return queries.lookup(request.build()).getCommandsList().stream()
        .map(IndexedEntry::getIndex)
        .toList();
  }

  @Test
  void messageNeedsASeatOfTheCallerAndAQuestionForMessages() {
    long talk = send("ann", 0, "bob", "cy");
    long left = commit(new Command.LeaveTalk("cy", talk, List.of("ann", "bob"), 0));
    long key = PostingKind.TALK.key(talk);

    assertThat(commands(as("bob").addKeys(key))).containsExactly(talk, left);
    assertThat(commands(as("(host)").addIndexes(talk))).containsExactly(talk);
    for (String stranger : List.of("", "cy", "dee")) {
      assertThat(commands(talksOf(stranger).setViewer("bob").addKeys(key).addIndexes(talk)))
          .isEmpty();
    }
    for (String reader : List.of("bob", "(host)")) {
      assertThat(commands(talksOf(reader).setWithMessages(false).addKeys(key).addIndexes(talk)))
          .isEmpty();
    }
  }

  @Test
  void pagesGoByTheNewestMessageOrByTheNewestOfSomebodyElse() {
    long first = send("ann", 0, "bob");
    long second = send("cy", 0, "bob");
    long third = send("bob", 0, "dee");
    long answer = send("bob", first, "ann");

    assertThat(talks(talksOf("bob"))).containsExactly(first, third, second);
    assertThat(commands(talksOf("bob").setLimit(2))).containsExactly(third, answer);
    assertThat(talks(talksOf("bob").setUpToIndex(answer - 1).setLimit(1))).containsExactly(third);
    assertThat(talks(talksOf("bob").setOldest(true).setBehindIndex(second).setLimit(1)))
        .containsExactly(third);
    LookupRequest.Talks byNews = LookupRequest.Talks.newBuilder().setByNews(true).build();
    assertThat(talks(as("bob").setTalks(byNews))).containsExactly(second, first);
    assertThat(talks(as("bob").setTalks(byNews).setLimit(1))).containsExactly(second);
  }

  @Test
  void replicaThatIsAheadOfTheFrontendLeavesNoTalkOut() {
    long talk = send("ann", 0, "bob");
    LookupRequest.Builder firstPage = talksOf("bob");
    send("ann", talk, "bob");

    assertThat(talks(firstPage)).containsExactly(talk);
  }

  @Test
  void talkIsFoundByItsPeopleEvenWithoutMessages() {
    long talk = send("ann", 0, "bob", "cy");
    send("ann", 0, "bob");
    commit(new Command.RemoveMessage("ann", talk, talk, List.of("bob", "cy")));

    assertThat(talks(talksOf("cy"))).isEmpty();
    assertThat(
            talks(
                as("bob")
                    .setTalks(LookupRequest.Talks.newBuilder().addOthers("cy").addOthers("ann"))))
        .containsExactly(talk);
    assertThat(talks(as("cy").setTalks(LookupRequest.Talks.newBuilder().setTalk(talk))))
        .containsExactly(talk);
    assertThat(talks(as("dee").setTalks(LookupRequest.Talks.newBuilder().setTalk(talk)))).isEmpty();
  }

  /** The state has the seats of Ann and Bob, and will have that of Cy in a moment. */
  @Test
  void talkIsNotFoundWhileItsPeopleGetTheirSeats() {
    long talk = timeline.reads().appliedIndex() + 1;
    timeline.state().restorer().restore(new Change.SeatStands(0, talk, talk));
    timeline.state().restorer().restore(new Change.SeatStands(1, talk, 0));

    assertThat(talks(as("bob").setTalks(LookupRequest.Talks.newBuilder().addOthers("ann"))))
        .isEmpty();
  }

  @Test
  @Tag("exhaustive")
  void pageReadsABoundedNumberOfMessagesOfBlockedPeople() {
    long older = send("ann", 0, "bob");
    Command[] flood =
        Collections.nCopies(TalksQuery.READ_MAX / 2, message("cy", 0, "bob"))
            .toArray(Command[]::new);
    timeline.commit(flood);
    commit(new Command.Block("bob", "cy", false));
    assertThat(talks(talksOf("bob"))).containsExactly(older);

    assertThat(queries.lookup(talksOf("bob").build()).getTalksIncomplete()).isFalse();

    Arrays.fill(flood, message("dee", 0, "bob"));
    timeline.commit(flood);
    commit(new Command.Block("bob", "dee", false));
    long newer = send("bob", 0, "ann");
    assertThat(talks(talksOf("bob"))).containsExactly(newer);
    assertThat(queries.lookup(talksOf("bob").build()).getTalksIncomplete()).isTrue();
  }

  @Test
  void talksBesideAListAreReadOnlyAsFarAsTheMergedPageReaches() {
    send("ann", 0, "bob");
    commit(new Command.Follow("ann", "bob", 1));
    long follow = commit(new Command.Follow("cy", "bob", 1));
    long talk = send("cy", 0, "bob");
    LookupRequest.Builder page =
        as("bob")
            .addKeys(PostingKind.NOTICES.key(timeline.reads().community().users().id("bob")))
            .setTalks(LookupRequest.Talks.newBuilder().setByNews(true).setWithoutUnread(true))
            .setLimit(2);

    assertThat(talks(page)).containsExactly(talk);
    assertThat(commands(page)).containsExactly(follow, talk);
    assertThat(commands(page.setLimit(4))).hasSize(4);
  }

  @Test
  void mutedAndBlockedPeopleMakeNothingUnread() {
    long talk = send("ann", 0, "bob", "cy", "dee");
    assertThat(queries.lookup(talksOf("bob").build()).getUnreadTalks()).isOne();
    assertThat(queries.lookup(talksOf("ann").build()).getUnreadTalks()).isZero();
    commit(new Command.MarkRead("bob", 0, 0, 0, talk, talk));
    commit(new Command.Mute("bob", "cy", false));
    commit(new Command.Block("dee", "bob", false));
    long ofMuted = send("cy", talk, "ann", "bob", "dee");
    send("dee", talk, "ann", "bob", "cy");

    LookupReply reply = queries.lookup(talksOf("bob").build());

    assertThat(reply.getUnreadTalks()).isZero();
    assertThat(reply.getTalksList())
        .containsExactly(
            Talk.newBuilder()
                .setTalk(talk)
                .addAllOthers(List.of("ann", "cy", "dee"))
                .addHidden("dee")
                .setNewestIndex(ofMuted)
                .setReadIndex(talk)
                .build());
  }
}
