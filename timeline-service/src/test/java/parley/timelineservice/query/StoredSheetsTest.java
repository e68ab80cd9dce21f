package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.log.Outcome.DONE;
import static parley.log.Outcome.NOT_IN_GROUP;
import static parley.log.Outcome.NO_SUCH_POST;
import static parley.log.Outcome.OPTION_FULL;
import static parley.log.Outcome.OUT_OF_SEQUENCE;
import static parley.log.Outcome.POLL_ENDED;
import static parley.log.Outcome.TOO_MANY;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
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
import parley.log.GroupRole;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Poll;
import parley.log.SheetCommands.SheetStep;
import parley.log.SheetCommands.SheetStep.Kind;
import parley.log.SheetCommands.Step;
import parley.log.Standing;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.proto.store.PollResults;
import parley.proto.store.Sheet;
import parley.proto.store.SheetAction.KindCase;
import parley.proto.store.SheetRequest;
import parley.testing.Sampled;
import parley.timelineservice.state.Result;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.sheets.Sheets;
import parley.timelineservice.store.TestReplica;

/** Sign-up sheets on real storage. Ann asks, and the first two options have one place each. */
class StoredSheetsTest {
  private static final long END_MS = 1_000;
  private static final long LATER_MS = 60_000;
  private static final List<String> MEMBERS = List.of("bob", "cy", "dee", "eve");
  private static final GroupRef TEAM = new GroupRef(5, "team");
  private static final Sheet SHEET =
      Sheet.newBuilder()
          .setNamesShared(true)
          .addAllPlaces(List.of(1, 1, 0))
          .setEvent(Sheet.Event.newBuilder().setLocation("Old gym"))
          .build();
  private static final Poll POLL =
      new Poll(List.of("Driving", "Baking", "Cheering"), true, false, END_MS, Optional.of(SHEET));
  private static final Command QUESTION =
      GroupLog.post("ann", "Who helps?").with(More.NONE.withPoll(POLL));

  @TempDir private Path folder;
  @AutoClose private TestReplica replica;
  private long post;

  @BeforeEach
  void create() {
    replica = new TestReplica(folder.resolve("timeline"), 5);
    replica.raiseFormat();
    done(Stream.concat(Stream.of("ann"), MEMBERS.stream()).map(StoredSheetsTest::signUp));
    ask(GroupRef.NONE);
  }

  private static Command signUp(String name) {
    return new Command.CreateUser(name, Command.Profile.EMPTY, "hash", 1);
  }

  private void ask(GroupRef group) {
    post = replica.commit(Deed.NONE, group, QUESTION).lastIndex();
  }

  private void askTeam() {
    done(new Command.CreateGroup("ann", "team", "", "", true, 1));
    MEMBERS.forEach(name -> commit(TEAM, new Command.SetMembership("ann", name, GroupRole.MEMBER)));
    ask(TEAM);
  }

  private Sheets sheets() {
    return replica.reads.community().sheets();
  }

  /** Returns an answer whose frontend has read the present state. */
  private Command answer(String name, Integer... choices) {
    long replaces = sheets().answerOf(name, post).map(Sheets.Held::index).orElse(0L);
    return new Command.Answer(
        name,
        "ann",
        post,
        List.of(choices),
        Stream.of(choices).map(SHEET::getPlaces).toList(),
        END_MS,
        0,
        replaces,
        replica.reads.appliedIndex(),
        1);
  }

  private Command edit() {
    return new Command.EditPost(
        "ann", post, "Who helps? Please!", More.NONE.withPoll(POLL.revised()));
  }

  private List<Outcome> commit(Command... commands) {
    return commit(GroupRef.NONE, commands);
  }

  private List<Outcome> commit(GroupRef group, Command... commands) {
    return replica.commit(Deed.NONE, group, commands).results().stream()
        .map(result -> ((Result.Executed) result).outcome())
        .toList();
  }

  private void done(Command... commands) {
    assertThat(commit(commands)).containsOnly(DONE);
  }

  private void done(Stream<Command> commands) {
    done(commands.toArray(Command[]::new));
  }

  private LookupReply lookup(String caller, SheetRequest.Part part, int limit, long nowMs) {
    long last = replica.reads.appliedIndex();
    LookupRequest.Builder request =
        LookupRequest.newBuilder()
            .setCaller(caller)
            .setWithGroups(true)
            .setAppliedIndex(last)
            .setUpToIndex(last)
            .setLimit(1)
            .setNowMs(nowMs)
            .addPolls(post);
    request.getSheetBuilder().setIndex(post).setPart(part).setLimit(limit);
    return new TimelineQueries(1, replica.reads).lookup(request.build());
  }

  /** Returns the step that is due at a time. It notifies at most two users. */
  private Step step(long nowMs) {
    return (Step)
        EntryCodec.entry(
                lookup(Deed.host(1), SheetRequest.Part.STEP, 2, nowMs).getSheet().getStep())
            .command();
  }

  private String bobsView() {
    LookupReply reply = lookup("bob", SheetRequest.Part.ANSWERS, 9, 1);
    List<String> names =
        reply.getSheet().getRowsList().stream()
            .map(row -> row.getUser() + row.getChoicesList())
            .toList();
    PollResults results = reply.getPollsOrDefault(post, PollResults.getDefaultInstance());
    return "%s%s by %s, own %s"
        .formatted(
            results.getClosed() ? "final " : "",
            results.getTotalsList(),
            names,
            results.getOwnChoicesList());
  }

  private void restart(boolean losesIndex) throws IOException {
    long hash = replica.timeline.stateHash();
    replica.store();
    replica.close();
    if (losesIndex) {
      TestReplica.deletePostingIndex(folder.resolve("timeline"));
    }
    replica = new TestReplica(folder.resolve("timeline"));
    assertThat(replica.timeline.stateHash()).isEqualTo(hash);
  }

  /** Checks Bob's view now, after a restart, and with a rebuilt posting index. */
  private void assertLasting(String view) throws IOException {
    assertLasting(this::bobsView, view);
  }

  private <T> void assertLasting(Supplier<T> read, T expected) throws IOException {
    assertThat(read.get()).isEqualTo(expected);
    for (boolean losesIndex : List.of(false, true)) {
      restart(losesIndex);
      TestReplica.eventually()
          .ignoreException(TimelineReads.Incomplete.class)
          .untilAsserted(() -> assertThat(read.get()).isEqualTo(expected));
    }
  }

  @Test
  @Tag("exhaustive")
  void theVersionOfAnAnswerCountsErasedOnes() throws IOException {
    Supplier<Integer> version =
        () ->
            lookup("bob", SheetRequest.Part.ANSWERS, 1, 1)
                .getPollsOrThrow(post)
                .getOwnAnswerVersion();
    done(answer("bob", 0), answer("cy", 1));
    assertThat(version.get()).isEqualTo(1);
    done(answer("bob", 2));
    assertThat(version.get()).isEqualTo(3);
    done(answer("bob"));
    assertLasting(version, 4);
  }

  @Test
  void aChangeFreesItsPlaceAndARefusedOneKeepsIt() throws IOException {
    assertThat(commit(answer("bob", 0), answer("bob", 2), answer("cy", 0), answer("cy", 1)))
        .containsExactly(DONE, OUT_OF_SEQUENCE, OPTION_FULL, DONE);
    Command delayed = answer("bob");
    assertThat(commit(answer("cy", 0), answer("bob", 0, 2))).containsExactly(OPTION_FULL, DONE);

    assertLasting("[1, 1, 1] by [cy[1], bob[0, 2]], own [0, 2]");

    assertThat(commit(delayed, answer("dee", 0), answer("bob").at(END_MS)))
        .containsExactly(OUT_OF_SEQUENCE, OPTION_FULL, POLL_ENDED);
    done(answer("bob"), answer("cy", 0), answer("dee", 1));
    assertThat(bobsView()).isEqualTo("[1, 1, 0] by [cy[0], dee[1]], own []");
  }

  @Test
  @Tag("exhaustive")
  void whoeverLosesTheSheetFreesThePlace() throws IOException {
    askTeam();
    Command leave = new Command.SetMembership("cy", "cy", GroupRole.NONE);
    assertThat(
            commit(
                TEAM, answer("cy", 0), leave, answer("cy", 0), answer("dee", 0), answer("eve", 1)))
        .containsExactly(DONE, DONE, NOT_IN_GROUP, DONE, DONE);
    restart(false);

    done(new Command.RemoveUser("dee"), new Command.Block("ann", "eve", false));

    assertThat(commit(TEAM, answer("bob", 0, 1))).containsExactly(DONE);
    assertLasting("[1, 1, 0] by [bob[0, 1]], own [0, 1]");
    replica.commit(
        new Deed(Deed.host(1), 0), new Command.SetStanding("bob", Standing.SUSPENDED, true));
    assertThat(sheets().posts(0, 9)).isEmpty();
  }

  @Test
  @Tag("exhaustive")
  void finalResultsOutlastTheRelease() throws IOException {
    done(answer("bob", 0), answer("cy", 2));
    Command outdated = step(LATER_MS);
    Command delayed = answer("dee", 1);
    assertThat(commit(answer("bob", 1), outdated)).containsExactly(DONE, OUT_OF_SEQUENCE);

    for (KindCase kind : List.of(KindCase.CLOSE, KindCase.RELEASE)) {
      Step step = step(LATER_MS);
      assertThat(step.action().getKindCase()).isEqualTo(kind);
      done(step);
      assertLasting("final [0, 1, 1] by [cy[2], bob[1]], own [1]");
      assertThat(commit(step, delayed)).containsExactly(OUT_OF_SEQUENCE, POLL_ENDED);
    }

    assertThat(sheets().posts(0, 9)).isEmpty();
    done(new Command.RemoveUser("cy"));
    assertThat(bobsView()).isEqualTo("final [0, 1, 1] by [bob[1]], own [1]");
  }

  @Test
  @Tag("exhaustive")
  void aClosedSheetConcernsItsAuthorItsGroupAndThoseWhoAnswered() throws IOException {
    long open = post;
    done(answer("bob", 0), answer("cy", 1));
    done(answer("cy"));
    close(GroupRef.NONE);
    askTeam();
    commit(TEAM, answer("dee", 0));
    close(TEAM);
    commit(TEAM, new Command.SetMembership("dee", "dee", GroupRole.NONE));

    assertLasting(
        () -> Stream.of("ann", "bob", "cy", "dee").map(user -> closedFor(user, 9)).toList(),
        List.of(List.of(post, open), List.of(post, open), List.of(post), List.of()));
    assertThat(closedFor("bob", 1)).containsExactly(post);
  }

  private void close(GroupRef group) {
    Sheets.Snapshot sheet = sheets().at(post, "");
    long readIndex = replica.reads.appliedIndex();
    assertThat(
            commit(
                group,
                new SheetStep(
                    "ann",
                    post,
                    Kind.CLOSE,
                    0,
                    readIndex,
                    0,
                    List.of(),
                    sheet.totals(),
                    sheet.voters(),
                    "",
                    LATER_MS),
                new SheetStep("ann", post, Kind.RELEASE, 0, 0, 0, List.of(), List.of(), 0, "", 0)))
        .containsOnly(DONE);
  }

  private List<Long> closedFor(String user, int limit) {
    var request = LookupRequest.newBuilder().setCaller(user).setWithGroups(true);
    request
        .getSheetBuilder()
        .setPart(SheetRequest.Part.UPCOMING)
        .setClosedSinceMs(LATER_MS)
        .setLimit(limit);
    return new TimelineQueries(1, replica.reads).lookup(request.build()).getSheet().getClosedList();
  }

  @Test
  void aReleaseReturnsAllMemory() {
    long before = replica.reads.community().bytes();
    done(answer("bob", 0), answer("cy", 2));
    done(answer("bob", 1), edit());
    done(step(1));
    done(step(LATER_MS));
    assertThat(replica.reads.community().bytes()).isGreaterThan(before);

    done(step(LATER_MS));

    assertThat(replica.reads.community().bytes()).isEqualTo(before);
    assertThat(sheets().posts(0, 9)).isEmpty();
    assertThat(sheets().answerOf("bob", post)).isEmpty();
  }

  @Test
  @Tag("exhaustive")
  void aReminderContinuesAfterARestartAndRepeatsNoStep() throws IOException {
    askTeam();
    Command first =
        new SheetStep("ann", post, Kind.REMIND, 0, 1, 0, List.of(), List.of(), 0, "", 0);
    assertThat(commit(TEAM, answer("cy", 0), first, first))
        .containsExactly(DONE, DONE, OUT_OF_SEQUENCE);
    Step batch = step(1);
    assertThat(batch.told()).containsExactly("bob");
    commit(TEAM, batch);

    assertLasting("[1, 0, 0] by [cy[0]], own []");

    assertThat(commit(TEAM, batch)).containsExactly(OUT_OF_SEQUENCE);
    assertThat(step(1).told()).containsExactly("dee", "eve");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Sampled
  void aReplicaThatCopiesAnErasedSheetReachesTheSameHash(boolean deletesAuthor) throws IOException {
    assertThat(commit(answer("bob", 0), answer("cy", 0), edit(), answer("dee", 1)))
        .containsExactly(DONE, OPTION_FULL, DONE, OUT_OF_SEQUENCE);
    done(answer("bob", 1), answer("cy", 0));
    assertThat(replica.files()).contains("Baking", "Old gym");

    done(deletesAuthor ? new Command.RemoveUser("ann") : new Command.RemovePost("ann", post));

    replica.awaitNoFileHas("Who helps?", "Baking", "Old gym");
    assertLasting("[] by [], own []");
    assertThat(commit(answer("dee", 2))).containsExactly(NO_SUCH_POST);
    if (!deletesAuthor) {
      assertThat(step(1).told()).containsExactly("bob", "cy");
      done(step(1));
    }
    done(step(1));
    restart(false);
    assertThat(sheets().posts(0, 9)).isEmpty();
    try (TestReplica copy = new TestReplica(folder.resolve("copy"))) {
      copy.copy(replica, 100);
      assertThat(copy.timeline.stateHash()).isEqualTo(replica.timeline.stateHash());
    }
  }

  @Test
  @Tag("exhaustive")
  void aSheetAtItsLimitTakesOnlyChanges() throws IOException {
    restart(false);
    List<String> fans =
        IntStream.range(1, Command.Answer.PER_SHEET_MAX).mapToObj(i -> "fan" + i).toList();
    for (List<String> some : Lists.partition(fans, 1_000)) {
      done(some.stream().flatMap(fan -> Stream.of(signUp(fan), answer(fan, 2))));
    }
    restart(false);

    assertThat(commit(answer("bob", 2), answer("cy", 2))).containsExactly(DONE, TOO_MANY);
    done(answer("bob", 0));
    done(answer("bob"), answer("cy", 2));
  }

  @Test
  @Tag("exhaustive")
  void aUserAtTheLimitAnswersAgainAfterARelease() throws IOException {
    restart(false);
    done(Collections.nCopies(Command.Answer.PER_USER_MAX, QUESTION).stream());
    Command oneMore = answer("bob", 0);
    List<Command> answers = new ArrayList<>();
    while (answers.size() < Command.Answer.PER_USER_MAX) {
      post++;
      answers.add(answer("bob", 0));
    }
    done(answers.stream());
    assertLasting("[1, 0, 0] by [bob[0]], own [0]");

    assertThat(commit(oneMore, answer("bob", 1))).containsExactly(TOO_MANY, DONE);
    done(step(LATER_MS));
    done(step(LATER_MS), oneMore);
  }

  @Test
  @Tag("exhaustive")
  void aFreePlaceIsReportedOnceAfterARestart() throws IOException {
    done(step(1));
    done(step(1));
    done(answer("bob", 0));
    done(answer("bob", 2));
    restart(false);

    assertThat(sheets().vacancies(0, 9)).containsExactly(post);
    assertThat(sheets().concerning("ann", List.of(), 9)).containsExactly(post);
    Step notice = step(1);
    assertThat(notice.told()).containsExactly("ann");
    assertThat(commit(notice, notice)).containsExactly(DONE, OUT_OF_SEQUENCE);
    assertThat(sheets().vacancies(0, 9)).isEmpty();
  }
}
