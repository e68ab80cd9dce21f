package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.log.Outcome.ALREADY_POSTED;
import static parley.log.Outcome.DONE;
import static parley.log.Outcome.INVALID_USER;
import static parley.log.Outcome.NOT_IN_GROUP;
import static parley.log.Outcome.NOT_PROVEN;
import static parley.log.Outcome.NO_SUCH_POST;
import static parley.log.Outcome.OUT_OF_SEQUENCE;
import static parley.log.Outcome.POLL_ENDED;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Poll;
import parley.log.PostingKind;
import parley.log.Standing;
import parley.proto.store.HistoryRequest;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.proto.store.PollResults;
import parley.testing.Sampled;
import parley.timelineservice.state.Result;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.store.TestReplica;

/** Votes and their results, on real storage. */
@Tag("exhaustive")
class VotesTest {
  private static final long END_MS = 1_000;
  private static final int REACTION_KEYS = 131_072;
  private static final More POLL =
      More.NONE.withPoll(new Poll(List.of("Monday", "Tuesday", "Friday"), true, false, END_MS));

  @TempDir Path folder;
  private TestReplica replica;
  private long poll;

  @BeforeEach
  void create() {
    replica = new TestReplica(folder.resolve("timeline"), 5);
    replica.raiseFormat();
    for (String name : List.of("ann", "bob", "cy", "dee")) {
      commit(new Command.CreateUser(name, Command.Profile.EMPTY, "hash", 1));
    }
    ask(GroupRef.NONE);
  }

  @AfterEach
  void close() {
    replica.close();
  }

  private void ask(GroupRef group) {
    poll =
        replica.commit(Deed.NONE, group, GroupLog.post("ann", "Which day?").with(POLL)).lastIndex();
  }

  private void restart() {
    long hash = replica.timeline.stateHash();
    replica.store();
    replica.close();
    replica = new TestReplica(folder.resolve("timeline"));
    assertThat(replica.timeline.stateHash()).isEqualTo(hash);
  }

  /** Returns a vote whose frontend has checked up to the present index. */
  private Command vote(String name, Integer... choices) {
    return new Command.Vote(
        name, "ann", poll, List.of(choices), END_MS, replica.reads.appliedIndex(), 1);
  }

  private List<Outcome> commit(Command... commands) {
    return commit(GroupRef.NONE, commands);
  }

  private List<Outcome> commit(GroupRef group, Command... commands) {
    return replica.commit(Deed.NONE, group, commands).results().stream()
        .map(result -> ((Result.Executed) result).outcome())
        .toList();
  }

  private Command react(Command.React.Kind kind, long key) {
    return new Command.React("dee", "ann", poll, kind, 0, key, 1);
  }

  private LookupRequest.Builder request(String caller) {
    long last = replica.reads.appliedIndex();
    return LookupRequest.newBuilder()
        .setCaller(caller)
        .setWithGroups(true)
        .setAppliedIndex(last)
        .setUpToIndex(last)
        .setLimit(9)
        .addPolls(poll);
  }

  private LookupReply lookup(LookupRequest.Builder request) {
    return new TimelineQueries(1, replica.reads).lookup(request.build());
  }

  private String results(String caller) {
    return describe(lookup(request(caller)).getPollsMap());
  }

  private String describe(Map<Long, PollResults> polls) {
    PollResults results = polls.get(poll);
    return results == null
        ? "none"
        : "%s by %d, own %s"
            .formatted(results.getTotalsList(), results.getVoters(), results.getOwnChoicesList());
  }

  @Test
  @Sampled
  void userVotesOnceInEachPoll() {
    Command delayed = vote("bob", 1);
    assertThat(commit(vote("bob", 0, 2), delayed, vote("cy", 2)))
        .containsExactly(DONE, ALREADY_POSTED, DONE);
    restart();
    assertThat(commit(delayed)).containsExactly(ALREADY_POSTED);
    assertThat(results("bob")).isEqualTo("[1, 0, 2] by 2, own [0, 2]");
    assertThat(describe(lookup(request("cy").setAppliedIndex(poll + 1)).getPollsMap()))
        .isEqualTo("[1, 0, 1] by 1, own []");
    ask(GroupRef.NONE);
    commit(vote("bob", 1));
    assertThat(results("bob")).isEqualTo("[0, 1, 0] by 1, own [1]");
  }

  @Test
  @Tag("system")
  void delayedSecondVoteIsRefusedAfterItsKeyIsForgotten() {
    restart();
    Command second = vote("bob", 1);
    Command first = vote("cy", 2);
    commit(vote("bob", 0));
    List<Command> likes =
        LongStream.range(1, REACTION_KEYS)
            .mapToObj(key -> react(Command.React.Kind.LIKE, key))
            .toList();
    Lists.partition(likes, 4_096).forEach(some -> commit(some.toArray(Command[]::new)));
    assertThat(commit(react(Command.React.Kind.LIKE, REACTION_KEYS), second))
        .as("keys are forgotten at the end of a slot")
        .containsExactly(DONE, ALREADY_POSTED);
    assertThat(commit(second, first)).containsOnly(OUT_OF_SEQUENCE);
    restart();
    assertThat(commit(second, first)).containsOnly(OUT_OF_SEQUENCE);

    // Both frontends check again. Only that of cy finds no vote.
    TestReplica.eventually()
        .ignoreException(TimelineReads.Incomplete.class)
        .untilAsserted(() -> assertThat(results("bob")).isEqualTo("[1, 0, 0] by 1, own [0]"));
    assertThat(commit(vote("cy", 2))).containsExactly(DONE);
  }

  @Test
  void voteAtTheEndIsLate() {
    assertThat(
            commit(
                vote("bob", 0).at(END_MS - 1), vote("cy", 0).at(END_MS), vote("bob", 0).at(END_MS)))
        .containsExactly(DONE, POLL_ENDED, ALREADY_POSTED);
    restart();
    assertThat(results("cy")).isEqualTo("[1, 0, 0] by 1, own []");
  }

  @Test
  void voterNeedsAPasswordAndGoodStanding() {
    commit(new Command.CreateUser("open"));
    replica.commit(new Deed(Deed.host(1), 0), new Command.SetStanding("cy", Standing.SUSPENDED));
    assertThat(commit(vote("open", 0), vote("cy", 0), vote("nobody", 0)))
        .containsExactly(NOT_PROVEN, NOT_PROVEN, INVALID_USER);
    assertThat(replica.commit(vote("bob", 0)).results())
        .containsExactly(new Result.Executed(NOT_PROVEN, 0));
  }

  @Test
  void membersVoteOnceEvenIfOnlyManagersPostOrTheyRejoin() {
    GroupRef group = new GroupRef(4, "class");
    Command join = new Command.SetMembership("ann", "bob", GroupRole.MEMBER);
    long created =
        replica.commitProven(new Command.CreateGroup("ann", "class", "", "", true, 1)).lastIndex();
    assertThat(commit(group, join, new Command.SetGroup("ann", "", "", true, true, false, created)))
        .containsOnly(DONE);
    ask(group);
    assertThat(commit(group, vote("bob", 0), vote("cy", 0))).containsExactly(DONE, NOT_IN_GROUP);
    commit(group, new Command.SetMembership("ann", "bob", GroupRole.NONE));
    assertThat(List.of("ann", "bob"))
        .map(this::results)
        .containsExactly("[1, 0, 0] by 1, own []", "none");
    assertThat(commit(group, join, vote("bob", 1))).containsExactly(DONE, ALREADY_POSTED);
  }

  @Test
  void resultsOutlastAnEditADeletedVoterAndTheLossOfTheIndex() throws IOException {
    commit(vote("bob", 0), vote("cy", 1));
    assertThat(
            commit(new Command.RemoveUser("cy"), new Command.EditPost("ann", poll, "When?", POLL)))
        .containsOnly(DONE);
    String expected = "[1, 1, 0] by 2, own [0]";
    assertThat(results("bob")).isEqualTo(expected);
    replica.store();
    replica.close();
    TestReplica.deletePostingIndex(folder.resolve("timeline"));
    replica = new TestReplica(folder.resolve("timeline"), 5);
    TestReplica.eventually()
        .ignoreException(TimelineReads.Incomplete.class)
        .untilAsserted(() -> assertThat(results("bob")).isEqualTo(expected));
  }

  @Test
  void onlyTheVoterLearnsWhoVoted() {
    replica.commit(
        new Deed(Deed.host(1), 0), new Command.SetStanding("dee", Standing.ADMINISTRATOR));
    long vote = replica.commitProven(vote("bob", 1)).lastIndex();
    List<Long> keys =
        List.of(
            PostingKind.VOTES.key(poll),
            PostingKind.optionVotes(poll, 1),
            PostingKind.MY_VOTES.mine(1, poll),
            PostingKind.NOTICES.key(0));
    for (String caller : List.of("", "ann", "dee", Deed.host(1))) {
      LookupReply reply =
          lookup(
              request(caller)
                  .setViewer("bob")
                  .addIndexes(vote)
                  .addAllKeys(keys)
                  .addAllCountedKeys(keys));
      assertThat(describe(reply.getPollsMap())).isEqualTo("[0, 1, 0] by 1, own []");
      assertThat(reply.getCommandsList()).isEmpty();
      assertThat(reply.getListsList()).allMatch(list -> list.getIndexesCount() == 0);
      assertThat(reply.getLengthsList()).containsOnly(0);
    }
    assertThat(lookup(request("bob").addIndexes(vote)).getCommandsList()).hasSize(1);
    commit(new Command.Block("ann", "cy", false));
    assertThat(results("cy")).isEqualTo("none");
  }

  @Test
  void cachedPageHasCurrentResultsOfABoostedPoll() {
    commit(react(Command.React.Kind.BOOST, 1));
    TimelineQueries queries = new TimelineQueries(1, replica.reads);
    HistoryRequest.Builder page =
        HistoryRequest.newBuilder()
            .setAuthor("dee")
            .setWithBoosts(true)
            .setLimit(9)
            .setUpToIndex(poll + 1);
    List<String> seen = new ArrayList<>();
    for (Command vote : List.of(vote("bob", 0), vote("cy", 1))) {
      page.setCaller(vote.user())
          .getDetailsBuilder()
          .setAppliedIndex(replica.commitProven(vote).lastIndex());
      seen.add(describe(queries.history(page.build()).getPollsMap()));
    }
    assertThat(seen).containsExactly("[1, 0, 0] by 1, own [0]", "[1, 1, 0] by 2, own [1]");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Sampled
  void replicaThatCopiesADeletedPollReachesTheSameHash(boolean deletesAuthor) throws IOException {
    commit(vote("bob", 0), vote("bob", 1), vote("cy", 1).at(END_MS));
    assertThat(replica.files()).contains("Tuesday");
    commit(deletesAuthor ? new Command.RemoveUser("ann") : new Command.RemovePost("ann", poll));
    assertThat(commit(vote("dee", 0))).containsExactly(NO_SUCH_POST);
    replica.awaitNoFileHas("Which day?", "Tuesday");
    restart();
    assertThat(lookup(request("bob").addIndexes(poll + 1)))
        .isEqualTo(LookupReply.getDefaultInstance());
    try (TestReplica copy = new TestReplica(folder.resolve("copy"))) {
      copy.copy(replica, 100);
      assertThat(copy.timeline.stateHash()).isEqualTo(replica.timeline.stateHash());
    }
  }
}
