package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.settle;
import static parley.frontend.v1.groups.Person.assertRefused;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.protobuf.util.Timestamps;
import com.google.rpc.ErrorInfo;
import io.grpc.protobuf.StatusProto;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.testing.Sampled;

/** Each reader of a poll has one vote until its end, in public and in groups. */
@Tag("exhaustive")
class PollMethodsTest {
  private static final long START_MS = 1_800_000_000_000L;
  private static final String POLL =
      "poll { options: ['Mon', 'Tue', 'Wed'] duration_seconds: 3600 %s }";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Person ann;
  private Person bob;

  @BeforeEach
  void signUp() {
    store.setTime(START_MS);
    ann = Person.signUp(cluster, "ann", 1);
    bob = Person.signUp(cluster, "bob", 2);
  }

  private long ask(String settings) {
    return ann.call(
            ParleyGrpc.getCreatePostMethod(),
            "author: ME text: '#when @bob' request_id: '%d' %s"
                .formatted(store.index(), POLL.formatted(settings)))
        .getIndex();
  }

  private Person bobAt(int host) {
    return new Person("bob", cluster.groupClient(host, "Bearer " + store.signIn("bob")));
  }

  private static Poll vote(Person voter, long post, Integer... choices) {
    return voter.call(
        ParleyGrpc.getVoteMethod(),
        "user: ME index: %d choices: %s".formatted(post, List.of(choices)));
  }

  private static Future<Poll> beginVote(Person voter, long post, int choice) {
    return voter
        .client()
        .begin(
            ParleyGrpc.getVoteMethod(),
            "user: '%s' index: %d choices: %d".formatted(voter.name(), post, choice));
  }

  /** Returns once the frontend has accepted the vote, and the primary holds it. */
  private Future<Poll> heldVote(Person voter, long post, int choice) {
    int before = store.waiting();
    store.holdCommits();
    Future<Poll> vote = beginVote(voter, post, choice);
    runUntil(() -> store.waiting() > before);
    return vote;
  }

  static String outcome(Future<Poll> vote) throws Exception {
    try {
      finished(vote).get();
      return "OK";
    } catch (ExecutionException e) {
      return Iterables.getLast(StatusProto.fromThrowable(e).getDetailsList())
          .unpack(ErrorInfo.class)
          .getReason();
    }
  }

  static Poll read(Person viewer, long post) {
    return viewer.call(ParleyGrpc.getGetPollMethod(), "viewer: ME index: " + post);
  }

  static String results(Poll poll) {
    return "%s by %d, own %s"
        .formatted(
            Lists.transform(poll.getOptionsList(), Poll.Option::getVoteCount),
            poll.getVoterCount(),
            poll.getOwnChoicesList());
  }

  private long endMs(long post) {
    return Timestamps.toMillis(read(ann, post).getEndTime());
  }

  @Test
  @Sampled
  void aVoteCountsAtOnceAtEveryHostAndCannotBeChanged() {
    long post = ask("multiple: true");

    assertThat(endMs(post) - START_MS).isBetween(3_600_000L, 3_601_000L);
    assertThat(results(vote(bob, post, 2, 0))).isEqualTo("[1, 0, 1] by 1, own [0, 2]");
    assertThat(results(read(ann, post))).isEqualTo("[1, 0, 1] by 1, own []");
    assertThat(results(vote(ann, post, 2))).isEqualTo("[1, 0, 2] by 2, own [2]");
    assertRefused(ErrorReason.ALREADY_VOTED, () -> vote(bobAt(3), post, 1));
  }

  @Test
  void choicesMustFitThePoll() {
    long single = ask("");
    long multiple = ask("multiple: true");

    assertRefused(ErrorReason.INVALID_CHOICE, () -> vote(bob, single, 0, 1));
    assertRefused(ErrorReason.INVALID_CHOICE, () -> vote(bob, single, 3));
    assertRefused(ErrorReason.INVALID_CHOICE, () -> vote(bob, single, -1));
    assertRefused(ErrorReason.INVALID_CHOICE, () -> vote(bob, multiple, 1, 1));
    assertThat(store.index()).isEqualTo(multiple);
    assertRefused(ErrorReason.POLL_NOT_FOUND, () -> vote(bob, store.post("ann", "plain"), 0));
  }

  @Test
  void onlyAUsersOwnTokenVotesOrShowsTheVote() {
    long post = ask("");
    store.createUsers("dora");
    vote(bob, post, 0);

    assertRefused(
        ErrorReason.ACCOUNT_NEEDS_PASSWORD,
        () -> vote(new Person("dora", cluster.parleyClient(1)), post, 0));
    for (ParleyClient other : List.of(ann.client(), cluster.operator(1))) {
      assertRefused(ErrorReason.WRONG_USER, () -> vote(new Person("bob", other), post, 0));
      assertThat(results(read(new Person("bob", other), post))).isEqualTo("[1, 0, 0] by 1, own []");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void twoHostsSendOneUsersVoteWhileThePrimaryDiesAndOneCounts(boolean commitsFirst)
      throws Exception {
    long post = ask("");
    Future<Poll> phone = heldVote(bob, post, 0);
    Future<Poll> desk = heldVote(bobAt(3), post, 1);

    if (commitsFirst) {
      store.loseReplies(2);
      store.release();
    }
    store.killPrimary(2, true);
    store.release();

    assertThat(List.of(outcome(phone), outcome(desk)))
        .containsExactlyInAnyOrder("OK", "ALREADY_VOTED");
    assertThat(results(read(bob, post)))
        .isEqualTo(
            outcome(phone).equals("OK") ? "[1, 0, 0] by 1, own [0]" : "[0, 1, 0] by 1, own [1]");
  }

  @Test
  void aDelayedVoteIsCheckedAgainIfTheLogHasForgottenKeys() throws Exception {
    long post = ask("");
    Command first = new Command.Vote("bob", "ann", post, List.of(2), endMs(post), post, START_MS);
    Future<Poll> second = heldVote(bob, post, 0);
    Future<Poll> only = heldVote(ann, post, 1);

    store.commit(first);
    for (int i = 0; i < 131_072; i++) {
      store.react("ann", Command.React.Kind.BOOKMARK, post);
    }
    store.release();

    assertThat(List.of(outcome(second), outcome(only))).containsExactly("ALREADY_VOTED", "OK");
    assertThat(results(read(bob, post))).isEqualTo("[0, 1, 1] by 2, own [2]");
  }

  @Test
  void eachVoterCountsOnceWhilePrimariesComeAndGo() throws Exception {
    long post = ask("");
    List<Future<Poll>> votes = new ArrayList<>();
    for (int i = 0; i < 24; i++) {
      String token = "Bearer " + store.signUp("fan" + i);
      for (int host = 1; host <= 2; host++) {
        votes.add(beginVote(new Person("fan" + i, cluster.parleyClient(host, token)), post, i % 3));
      }
      store.fail(i);
      finished(Iterables.getLast(votes));
    }

    for (List<Future<Poll>> both : Lists.partition(votes, 2)) {
      assertThat(List.of(outcome(both.get(0)), outcome(both.get(1))))
          .containsExactlyInAnyOrder("OK", "ALREADY_VOTED");
    }
    assertThat(results(read(ann, post))).isEqualTo("[8, 8, 8] by 24, own []");
  }

  @ParameterizedTest
  @CsvSource({"-1, OK, 3", "0, POLL_ENDED, 0"})
  void thePrimarysStampDecidesAlthoughAllFrontendsSawAnOpenPoll(
      long afterEndMs, String expected, int voters) throws Exception {
    long post = ask("");
    long endMs = endMs(post);
    List<Future<Poll>> votes =
        Stream.of(ann, bob, Person.signUp(cluster, "cy", 3))
            .map(voter -> heldVote(voter, post, 0))
            .toList();

    store.setTime(endMs + afterEndMs);
    store.release();

    for (Future<Poll> vote : votes) {
      assertThat(outcome(vote)).isEqualTo(expected);
    }
    assertThat(read(ann, post).getVoterCount()).isEqualTo(voters);
  }

  @Test
  void totalsStayHiddenFromEverybodyUntilTheEnd() {
    long post = ask("hide_totals: true");

    assertThat(results(vote(bob, post, 1))).isEqualTo("[0, 0, 0] by 1, own [1]");
    assertThat(read(ann, post))
        .returns(true, Poll::getTotalsHidden)
        .returns("[0, 0, 0] by 1, own []", PollMethodsTest::results);
    store.setTime(endMs(post));
    settle();

    assertThat(read(ann, post))
        .returns(true, Poll::getEnded)
        .returns(false, Poll::getTotalsHidden)
        .returns("[0, 1, 0] by 1, own []", PollMethodsTest::results);
    assertRefused(ErrorReason.POLL_ENDED, () -> vote(ann, post, 0));
  }

  @Test
  void everyListHasCurrentResults() {
    store.follow("bob", "ann");
    long post = ask("");
    long boost = store.react("bob", Command.React.Kind.BOOST, post);
    assertThat(inLists(post)).containsOnly("[0, 0, 0] by 0, own []");

    vote(bob, boost, 1);
    assertThat(inLists(post)).containsOnly("[0, 1, 0] by 1, own [1]");
    vote(ann, post, 2);
    assertThat(inLists(post)).containsOnly("[0, 1, 1] by 2, own [1]");
  }

  private Stream<String> inLists(long post) {
    return Stream.of(
            bob.call(ParleyGrpc.getGetPostMethod(), "viewer: ME index: " + post),
            bob.call(ParleyGrpc.getGetThreadMethod(), "viewer: ME index: " + post).getPost(),
            bob.call(ParleyGrpc.getListHomeTimelineMethod(), "user: ME").getPosts(0),
            bob.call(ParleyGrpc.getListPublicTimelineMethod(), "viewer: ME").getPosts(0),
            bob.call(ParleyGrpc.getListPostsMethod(), "viewer: ME author: ME with_boosts: true")
                .getPosts(0),
            bob.call(ParleyGrpc.getSearchPostsMethod(), "viewer: ME tag: 'when'").getPosts(0),
            bob.call(ParleyGrpc.getSearchPostsMethod(), "viewer: ME query: 'when'").getPosts(0),
            bob.call(ParleyGrpc.getListNotificationsMethod(), "user: ME")
                .getNotifications(0)
                .getPost())
        .map(found -> results(found.getPoll()));
  }

  @Test
  void aFullPageOfTheLargestPollsHasResults() {
    ParleyClient.PostingStream stream = ann.client().posting("ann", 7);
    for (int i = 1; i <= 1_000; i++) {
      stream.say(
          "post { sequence: %d %s }"
              .formatted(i, POLL.formatted("options: ['4', '5', '6', '7', '8', '9', '10']")));
    }
    runUntil(() -> stream.acknowledged().size() == 1_000);
    Poll voted = vote(bob, stream.acknowledgements().get(0).getIndex(), 9);

    assertThat(
            bob.call(ParleyGrpc.getListPublicTimelineMethod(), "viewer: ME page_size: 1000")
                .getPosts(999)
                .getPoll())
        .isEqualTo(voted);
  }

  @Test
  void anEditKeepsThePollAndItsVotes() {
    long post = ask("");
    Poll before = vote(ann, post, 0);

    Post edited =
        ann.call(
            ParleyGrpc.getUpdatePostMethod(),
            "author: ME text: '#when @bob Which day?' index: " + post);

    assertThat(edited.getPoll()).isEqualTo(before);
    assertThat(results(vote(bob, post, 0))).isEqualTo("[2, 0, 0] by 2, own [0]");
  }

  @Test
  void onlyMembersVoteInAGroupAndTheirVotesOutlastThem() throws Exception {
    Person cy = Person.signUp(cluster, "cy", 3);
    GroupRef group = store.createGroup("class5b", "ann", "bob", "cy");
    ann.inClass(ParleyGrpc.getUpdateGroupMethod(), "managers_only: true");
    long post = ann.post("When?", POLL.formatted("")).getIndex();
    assertThat(results(vote(bob, post, 1))).isEqualTo("[0, 1, 0] by 1, own [1]");
    ann.remove("bob");
    ann.add("bob", "");
    assertRefused(ErrorReason.ALREADY_VOTED, () -> vote(bob, post, 0));

    Future<Poll> overtaken = heldVote(cy, post, 0);
    store.commitIn(group, Deed.NONE, new Command.SetMembership("ann", "cy", GroupRole.NONE));
    store.release();
    assertThat(outcome(overtaken)).isEqualTo("POST_NOT_FOUND");
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> read(cy, post));
    store.commit(new Command.RemoveUser("bob"));

    assertThat(
            results(
                ann.inClass(ParleyGrpc.getListGroupPostsMethod(), "viewer: ME")
                    .getPosts(0)
                    .getPoll()))
        .isEqualTo("[0, 1, 0] by 1, own []");
  }

  @ParameterizedTest
  @CsvSource({"ann, bob", "bob, ann"})
  void aBlockHidesThePollButChangesNoTotal(String user, String blocked) {
    long first = ask("");
    long second = ask("");
    vote(bob, first, 0);
    store.commit(new Command.Block(user, blocked, false));

    assertRefused(ErrorReason.POST_NOT_FOUND, () -> read(bob, first));
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> vote(bob, second, 0));
    assertThat(results(read(ann, first))).isEqualTo("[1, 0, 0] by 1, own []");
  }

  @Test
  void onlyAReportKeepsTheOptionsOfADeletedPoll() throws Exception {
    long post = ask("");
    vote(ann, post, 0);
    bob.call(ParleyGrpc.getAddReportMethod(), "user: ME about: 'ann' posts: " + post);
    Future<Poll> overtaken = heldVote(bob, post, 0);
    store.commit(new Command.RemovePost("ann", post));
    store.release();

    assertThat(outcome(overtaken)).isEqualTo("POST_NOT_FOUND");
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> read(ann, post));
    Poll copy =
        cluster
            .operator(1)
            .call(ParleyGrpc.getListReportsMethod(), "")
            .getReports(0)
            .getPosts(0)
            .getPoll();
    assertThat(copy.getOptionsList())
        .map(Poll.Option::getText)
        .containsExactly("Mon", "Tue", "Wed");
    assertThat(results(copy)).isEqualTo("[0, 0, 0] by 0, own []");
  }

  @Test
  void aPollMustFitIntoASubmission() {
    try (FakeCluster small = FakeCluster.with("batchBytesMax", 4_416)) {
      Person author = Person.signUp(small, "ann", 1);
      String content =
          "text: '%s' ".formatted("x".repeat(4_096))
              + POLL.formatted("options: ['%s', '%s']".formatted("月".repeat(100), "火".repeat(100)));
      ParleyClient.PostingStream stream = author.client().posting("ann", 7);
      stream.say("post { sequence: 1 %s }".formatted(content));

      assertThat(stream.end().getDescription()).contains("too large");
      assertRefused(
          ErrorReason.REQUEST_TOO_LARGE,
          () ->
              author.call(
                  ParleyGrpc.getCreatePostMethod(), "author: ME request_id: '1' " + content));
    }
  }

  @Test
  void afterTheFirstVoteAnEditCanOnlyAddWords() {
    long post = ask("hide_totals: true");

    edit(post, "text: 'Pay 5' warning: 'Trip'");
    vote(bob, post, 0);

    for (long nowMs : List.of(START_MS + 60_000, endMs(post))) {
      store.setTime(nowMs);
      for (String fields :
          List.of(
              "text: 'Get 5' warning: 'Trip'", "text: 'Pay 50' warning: 'Trip'", "text: 'Pay 5'")) {
        assertRefused(ErrorReason.POLL_HAS_VOTES, () -> edit(post, fields));
      }
    }
    assertThat(edit(post, "text: 'Pay 5 (closed)' warning: 'Trip'").getText()).endsWith("(closed)");
  }

  private Post edit(long post, String fields) {
    return ann.call(ParleyGrpc.getUpdatePostMethod(), "author: ME index: " + post + " " + fields);
  }
}
