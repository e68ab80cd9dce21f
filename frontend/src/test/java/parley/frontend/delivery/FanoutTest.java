package parley.frontend.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.delivery.TimelineEvent.Messaged;
import parley.frontend.delivery.TimelineEvent.Messaged.Kind;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.RecordKind;
import parley.log.Scope;
import parley.testing.Sampled;

/** Sessions of all speeds receive their posts once and in order, from the ring and the log. */
class FanoutTest {
  private static final int RING = 64;
  private static final int AUTHOR = 0;
  private static final int READER = 1;

  private final List<TimelineEvent> log = new ArrayList<>();
  private final Log backlog = new Log();

  /** Each block as the user and the blocked one, as of the newest index. */
  private final Set<List<Integer>> blocks = new HashSet<>();

  /** The people who have a seat in each talk, as of the newest index. */
  private final Map<Long, List<Integer>> talks = new HashMap<>();

  /** Answers about seats that are on their way. */
  private final List<Runnable> seatAnswers = new ArrayList<>();

  /** By their users, those of clients that have one session each. */
  private final Map<Integer, Session> receivers = new HashMap<>();

  private final AppliedTimeline timeline =
      new AppliedTimeline(backlog, new RecentEvents(RING, 1 << 20));

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  @Sampled
  void sessionsThatBeginBehindAnOlderIndexMissOnlyWhomTheirUserHasUnfollowedSince(long seed) {
    Random random = new Random(seed);
    timeline.start(0, 0);
    int users = 6;
    Map<Integer, Set<Integer>> follows = new HashMap<>();
    // As of each index, from 0.
    List<Map<Integer, Set<Integer>>> followsAsOf = new ArrayList<>();
    for (int user = 0; user < users; user++) {
      follows.put(user, new LinkedHashSet<>());
    }
    followsAsOf.add(copy(follows));
    for (int user = 0; user < users; user++) {
      apply(new TimelineEvent.Other());
      followsAsOf.add(copy(follows));
    }
    List<Session> sessions = new ArrayList<>();
    for (int step = 0; step < 800; step++) {
      int one = random.nextInt(users);
      int other = random.nextInt(users);
      int action = random.nextInt(12);
      if (action < 2 && one != other && follows.get(one).add(other)) {
        apply(new TimelineEvent.Followed(one, other));
      } else if (action == 2 && follows.get(one).remove(other)) {
        apply(new TimelineEvent.Unfollowed(one, other));
      } else if (action < 8) {
        apply(posted(one, "post " + log.size()));
      } else if (action == 8 && sessions.size() < 20) {
        Session session = new Session(one, random);
        session.subscription =
            timeline
                .fanout()
                .subscribeFrom(
                    random.nextInt(log.size() + 1),
                    followees(one, log.size(), log.size()),
                    Selection.POSTS,
                    session);
        session.begunAt = log.size();
        timeline.fanout().start(session.subscription);
        sessions.add(session);
      } else if (action == 9) {
        sessions.forEach(Session::maybeTakeMore);
      } else {
        backlog.answer(random);
        timeline.fanout().turn();
      }
      while (followsAsOf.size() <= log.size()) {
        followsAsOf.add(copy(follows));
      }
    }
    drain(sessions);
    for (Session session : sessions) {
      int cursor = (int) session.subscription.startIndex();
      for (int index = cursor + 1; index <= log.size(); index++) {
        if (log.get(index - 1) instanceof TimelineEvent.Posted post) {
          int author = post.author();
          IntPredicate followed = asOf -> followsAsOf.get(asOf).get(session.user).contains(author);
          boolean unfollowedSince =
              IntStream.rangeClosed(cursor, index).allMatch(followed)
                  && !IntStream.rangeClosed(index, session.begunAt).allMatch(followed);
          if (followed.test(index) && !unfollowedSince) {
            session.expected.add(text(post));
          }
        }
      }
      assertThat(session.received).isEqualTo(session.expected);
      assertThat(timeline.fanout().position(session.subscription)).isEqualTo(log.size());
    }
    assertThat(backlog.everOpened).isPositive();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
  @Sampled
  void everySessionReceivesWhatItsSelectionHasOnceAndInOrder(long seed) {
    Random random = new Random(seed);
    OlderPosts olderPosts = new OlderPosts();
    timeline.start(0, 0);
    timeline.fanout().fetchBoostedPostsFrom(olderPosts);
    int users = 8;
    Set<List<Integer>> follows = new HashSet<>();
    Set<List<Integer>> mutes = new HashSet<>();
    List<Integer> posts = new ArrayList<>();
    Set<Integer> boosted = new HashSet<>();
    Set<String> deleted = new HashSet<>();
    List<Session> sessions = new ArrayList<>();
    for (int step = 0; step < 6_000; step++) {
      int one = random.nextInt(users);
      int other = random.nextInt(users);
      int post = posts.isEmpty() ? 0 : posts.get(random.nextInt(posts.size()));
      TimelineEvent event = null;
      switch (random.nextInt(22)) {
        case 0 -> {
          if (sessions.size() < 30) {
            sessions.add(open(one, random, follows, mutes));
          } else {
            timeline.fanout().close(sessions.get(one).subscription);
            sessions.get(one).isClosed = true;
          }
          sessions.removeIf(session -> session.isClosed);
        }
        case 1, 2 -> {
          if (one != other && !isBlocked(one, other) && follows.add(List.of(one, other))) {
            event = new TimelineEvent.Followed(one, other);
          }
        }
        case 3 -> {
          if (follows.remove(List.of(one, other))) {
            event = new TimelineEvent.Unfollowed(one, other);
          }
        }
        case 4 -> {
          boolean off = mutes.remove(List.of(one, other));
          if (off || one != other && mutes.add(List.of(one, other))) {
            event = new TimelineEvent.Muted(one, other, off, 0);
          }
        }
        case 5 -> {
          if (post != 0 && !boosted.contains(post)) {
            posts.remove((Integer) post);
            deleted.add("post " + post);
            int author = ((TimelineEvent.Posted) log.get(post - 1)).author();
            event =
                new TimelineEvent.Removed(Scope.PUBLIC, author, "", post, bytes("removed " + post));
          }
        }
        case 6, 7, 8 -> {
          if (post != 0) {
            boosted.add(post);
            int author = ((TimelineEvent.Posted) log.get(post - 1)).author();
            event = new TimelineEvent.Boosted(one, "", author, post, 0);
          }
        }
        case 9 -> event = new TimelineEvent.Unboosted(one, bytes("unboosted by " + one));
        case 10 -> sessions.forEach(Session::maybeTakeMore);
        case 11 -> backlog.answer(random);
        case 12 -> olderPosts.answer(random);
        case 13, 14 -> timeline.fanout().turn();
        case 15 -> {
          boolean off = blocks.remove(List.of(one, other));
          if (off || one != other && random.nextInt(4) == 0 && blocks.add(List.of(one, other))) {
            follows.removeAll(List.of(List.of(one, other), List.of(other, one)));
            event = new TimelineEvent.Blocked(one, other, off);
          }
        }
        case 16 -> {
          if (post != 0) {
            int author = ((TimelineEvent.Posted) log.get(post - 1)).author();
            event =
                new TimelineEvent.Edited(
                    Scope.PUBLIC, author, "", post, bytes("edited " + post), Optional.empty());
          }
        }
        default -> {
          posts.add(log.size() + 1);
          int answered = random.nextBoolean() ? TimelineEvent.NOBODY : other;
          event = posted(one, answered, "post " + (log.size() + 1));
        }
      }
      if (event != null) {
        apply(event);
        for (Session session : sessions) {
          session.expect(event);
        }
      }
      assertThat(backlog.open).hasSizeLessThanOrEqualTo(4);
    }
    for (int round = 0; round < 100; round++) {
      drain(sessions, 50);
      olderPosts.answer(random);
    }
    for (Session session : sessions) {
      // A session that is far behind may skip the posts that were deleted meanwhile.
      session.expected.removeAll(Sets.difference(deleted, Set.copyOf(session.received)));
      assertThat(session.received)
          .as("%s", session.selection)
          .isEqualTo(withoutRepeatedBoosts(session.expected));
    }
    assertThat(backlog.everOpened).isPositive();
    assertThat(olderPosts.read).doesNotHaveDuplicates().isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  @Sampled
  void sessionsGetEachMessageOfTheirTalksOnceAndNoneAfterTheirUserHasLeft(long seed) {
    Random random = new Random(seed);
    timeline.start(0, 0);
    List<Session> sessions = new ArrayList<>();
    for (int step = 0; step < 3_000; step++) {
      switch (random.nextInt(10)) {
        case 0 -> {
          if (random.nextInt(10) == 0) {
            sessions.add(openWithMessages(random.nextInt(5), random));
          }
        }
        case 1 -> sessions.forEach(Session::maybeTakeMore);
        case 2 -> backlog.answer(random);
        case 3 -> answerSeats();
        case 4, 5 -> timeline.fanout().turn();
        default -> apply(talk(random));
      }
    }
    for (int round = 0; round < 100; round++) {
      drain(sessions, 50);
      answerSeats();
    }
    // A deleted message is named twice: by itself and by its deletion.
    Multiset<Long> mentions = HashMultiset.create();
    log.forEach(event -> mentions.add(((Messaged) event).message()));
    for (Session session : sessions) {
      List<Long> needed =
          LongStream.rangeClosed(session.subscription.startIndex() + 1, log.size())
              .filter(index ->
                  isNeeded(
                      (Messaged) log.get((int) index - 1), mentions.count(index) > 1, session.user))
              .boxed()
              .toList();
      assertThat(session.messages).isSorted().doesNotHaveDuplicates().containsAll(needed);
    }
    assertThat(backlog.everOpened).isPositive();
  }

  /** A session may lack messages that are deleted, and those of a talk that its user has left. */
  private boolean isNeeded(Messaged message, boolean isDeleted, int user) {

    return message.isLeavingOf(user) || talks.get(message.talk()).contains(user) && !isDeleted;
  }

  private Session openWithMessages(int user, Random random) {
    Session session = new Session(user, random);
    session.subscription =
        timeline
            .fanout()
            .subscribeFrom(
                random.nextInt(log.size() + 1),
                followees(user, log.size(), log.size()),
                new Selection(false, false, false, false, true, false),
                session);
    timeline.fanout().start(session.subscription);
    return session;
  }

  /** Returns something that happens in a talk. A deletion names the people of its message. */
  private Messaged talk(Random random) {
    long index = log.size() + 1;
    if (log.isEmpty() || random.nextInt(100) == 0) {
      talks.put(index, new ArrayList<>(List.of(random.nextInt(2), 2, 3 + random.nextInt(2))));
      return messaged(Kind.TEXT, index, index, talks.get(index));
    }
    Messaged earlier = (Messaged) log.get(random.nextInt(log.size()));
    List<Integer> people = talks.get(earlier.talk());
    Collections.shuffle(people, random);
    if (earlier.kind() == Kind.TEXT && random.nextInt(10) == 0) {
      List<Integer> named = IntStream.of(earlier.people()).boxed().toList();
      return messaged(Kind.DELETED, earlier.talk(), earlier.message(), named);
    }
    boolean leaves = people.size() > 1 && random.nextInt(100) == 0;
    Messaged next = messaged(leaves ? Kind.LEFT : Kind.TEXT, earlier.talk(), index, people);
    if (leaves) {
      people.remove(0);
    }
    return next;
  }

  private static Messaged messaged(Kind kind, long talk, long message, List<Integer> people) {
    List<String> names = people.stream().map(String::valueOf).toList();
    return new Messaged(kind, talk, message, Ints.toArray(people), names, 0, new byte[0]);
  }

  private void answerSeats() {
    seatAnswers.forEach(Runnable::run);
    seatAnswers.clear();
  }

  @ParameterizedTest
  @CsvSource({"0, 3", "400, 3", "600, 2", "1600, 1", "9000, 0"})
  void streamBeginsWhenTheKernelGotItsRequest(long queuedMs, long index) {
    timeline.start(0, 0);
    for (long ms : List.of(1_000, 2_000, 3_000, 4_000)) {
      apply(
          new TimelineEvent.Posted(
              new Command.Post("name", "text", 0, 0, false, Command.PostKey.NONE, ms),
              GroupRef.NONE,
              AUTHOR,
              TimelineEvent.NOBODY));
    }
    assertThat(timeline.indexBeforePostsSince(3, 3_500, queuedMs)).isEqualTo(index);
  }

  @Test
  void aBoostBringsTheNewTextEvenIfTheOldOneIsOnItsWay() {
    OlderPosts olderPosts = new OlderPosts();
    timeline.start(0, 0);
    timeline.fanout().fetchBoostedPostsFrom(olderPosts);
    apply(posted(AUTHOR, "first"));
    IntStream.range(0, RING).forEach(i -> apply(new TimelineEvent.Other()));
    apply(new TimelineEvent.Followed(READER, AUTHOR));
    Selection boosts = new Selection(false, false, true, false, false, false);
    Session session =
        open((user, one) -> timeline.fanout().subscribeFrom(log.size(), user, boosts, one));
    apply(new TimelineEvent.Boosted(AUTHOR, "", AUTHOR, 1, 0));
    UnaryOperator<TimelineEvent.Posted> correction = before -> posted(AUTHOR, "second");
    apply(
        new TimelineEvent.Edited(
            Scope.PUBLIC, AUTHOR, "", 1, bytes("edited"), Optional.of(correction)));
    olderPosts.answer(new Random(1));
    timeline.fanout().turn();
    assertThat(session.received).containsExactly("second by 0", "edited");
  }

  @Test
  void sessionsThatAreVeryFarBehindTakeTurnsInReadingTheLog() {
    timeline.start(0, 0);
    apply(new TimelineEvent.Followed(READER, AUTHOR));
    for (int i = 0; i < 20_000; i++) {
      apply(posted(AUTHOR, "x"));
    }
    List<Session> sessions = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      Session session = new Session(1, new Random(i));
      session.capacity = log.size();
      session.subscription =
          timeline
              .fanout()
              .subscribeFrom(1, followees(READER, session.random), Selection.POSTS, session);
      timeline.fanout().start(session.subscription);
      sessions.add(session);
    }
    Random random = new Random(1);
    for (int round = 0; round < 1_000; round++) {
      timeline.fanout().turn();
      backlog.answer(random);
    }
    assertThat(sessions)
        .allSatisfy(session -> assertThat(session.received).isNotEmpty())
        .allSatisfy(session -> assertThat(session.received).hasSizeLessThan(log.size()));
    for (int round = 0; round < 50_000; round++) {
      timeline.fanout().turn();
      backlog.answer(random);
    }
    assertThat(sessions)
        .allSatisfy(session -> assertThat(session.received).hasSize(log.size() - 1));
  }

  @Test
  void aCrowdAtANewFrontendSharesItsScansOfTheLog() {
    startAfterPosts(200);
    Random random = new Random(1);
    List<Session> crowd = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      crowd.add(resume(1 + random.nextInt(200)));
      backlog.answer(random);
    }
    drain(crowd, 200);

    assertThat(crowd)
        .allMatch(one -> one.received.size() == log.size() - one.subscription.startIndex());
    assertThat(backlog.everOpened).isBetween(1, 10);
    assertThat(backlog.open).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSharedScanRevivesNoErasedText(boolean isCached) {
    startAfterPosts(3);
    drain(List.of(resume(1)), isCached ? 20 : 0);
    TimelineEvent.Posted corrected = posted(AUTHOR, "corrected");
    apply(new TimelineEvent.Removed(Scope.PUBLIC, AUTHOR, "", 2, bytes("removed")));
    apply(
        new TimelineEvent.Edited(
            Scope.PUBLIC, AUTHOR, "", 3, bytes("edited"), Optional.of(old -> corrected)));
    // The replica has sent these runs before the changes.
    while (!backlog.open.isEmpty()) {
      backlog.open.get(0).answer(1);
    }
    log.set(2, corrected);

    assertThat(resume(1).received).containsExactly("corrected", "post 4", "removed", "edited");
    assertThat(backlog.everOpened).isOne();
  }

  @Test
  void aScanContinuesAfterTheCacheIsDropped() {
    startAfterPosts(3);
    Session session = resume(1);
    backlog.open.get(0).answer(1);
    timeline.fanout().turn();
    timeline.dropOlderEvents();
    drain(List.of(session), 20);

    assertThat(session.received).containsExactly("post 2", "post 3", "post 4");
  }

  /** Leaves out the boosts of posts that are among the last 40. */
  private static List<String> withoutRepeatedBoosts(List<String> events) {
    Queue<String> shown = EvictingQueue.create(40);
    List<String> kept = new ArrayList<>();
    for (String event : events) {
      String post = event.split(" by ", 2)[0];
      if (!event.startsWith("post ") || (!shown.contains(post) && shown.add(post))) {
        kept.add(event);
      }
    }
    return kept;
  }

  private void startAfterPosts(int count) {
    log.add(new TimelineEvent.Followed(READER, AUTHOR));
    IntStream.range(0, count).forEach(i -> log.add(posted(AUTHOR, "post " + (log.size() + 1))));
    timeline.start(0, log.size());
  }

  private Session resume(long index) {
    Followees now = followees(READER, log.size(), log.size());
    return open((old, one) -> timeline.fanout().subscribeFrom(index, now, Selection.POSTS, one));
  }

  private static Map<Integer, Set<Integer>> copy(Map<Integer, Set<Integer>> follows) {
    Map<Integer, Set<Integer>> copy = new HashMap<>();
    follows.forEach((user, followees) -> copy.put(user, Set.copyOf(followees)));
    return copy;
  }

  @Test
  void sessionsOfOneUserReceiveBesideOneAnotherUnlessTheyReplaceOneAnother() {
    timeline.start(0, 0);
    apply(new TimelineEvent.Followed(READER, AUTHOR));
    Session replaced = open(timeline.fanout()::subscribe);
    Session receiver = open(timeline.fanout()::subscribe);
    BiFunction<Followees, Session, Subscription> beside =
        (user, session) -> timeline.fanout().subscribeFrom(1, user, Selection.POSTS, session);
    Session one = open(beside);
    Session other = open(beside);
    apply(posted(AUTHOR, "all"));
    timeline.fanout().close(one.subscription);
    apply(new TimelineEvent.Unfollowed(READER, AUTHOR));
    apply(posted(AUTHOR, "none"));
    apply(new TimelineEvent.Followed(READER, AUTHOR));
    apply(posted(AUTHOR, "others"));
    assertThat(replaced.received).isEmpty();
    assertThat(receiver.received).containsExactly("all", "others");
    assertThat(one.received).containsExactly("all");
    assertThat(other.received).containsExactly("all", "others");
  }

  @Test
  void whatSessionsOfOneUserShareIsHeldOnce() {
    timeline.start(0, 0);
    int[] ids = IntStream.rangeClosed(1, 100_001).toArray();
    Followees many =
        new Followees(
            0,
            0,
            ids,
            new long[ids.length],
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of());
    List<Session> sessions = new ArrayList<>();
    for (int i = 0; i < 32; i++) {
      Session session = new Session(0, new Random(i));
      session.subscription =
          i % 2 == 0
              ? timeline.fanout().subscribe(many, session)
              : timeline.fanout().subscribeFrom(0, many, Selection.POSTS, session);
      sessions.add(session);
    }
    long shared = 48L * ids.length;
    for (Session session : sessions) {
      assertThat(sessions.stream().mapToLong(s -> s.held).sum()).isBetween(shared, 2 * shared);
      timeline.fanout().close(session.subscription);
      assertThat(session.held).isZero();
    }
  }

  private Session open(BiFunction<Followees, Session, Subscription> way) {
    Session session = new Session(1, new Random(1));
    session.capacity = 100;
    session.subscription = way.apply(followees(READER, session.random), session);
    timeline.fanout().start(session.subscription);
    timeline.fanout().turn();
    return session;
  }

  private Session open(
      int user, Random random, Set<List<Integer>> follows, Set<List<Integer>> mutes) {
    Session session = new Session(user, random);
    boolean isReceiver = random.nextInt(3) == 0;
    session.selection =
        isReceiver
            ? Selection.POSTS
            : new Selection(
                random.nextBoolean(),
                random.nextBoolean(),
                random.nextBoolean(),
                random.nextBoolean(),
                random.nextBoolean(),
                false);
    follows.stream().filter(f -> f.get(0) == user).forEach(f -> session.follows.add(f.get(1)));
    change(session.follows, user, session.selection.withOwn());
    mutes.stream().filter(m -> m.get(0) == user).forEach(m -> session.muted.add(m.get(1)));
    Followees followees = followees(user, random);
    if (isReceiver) {
      session.subscription = timeline.fanout().subscribe(followees, session);
      Session replaced = receivers.put(user, session);
      if (replaced != null) {
        replaced.isClosed = true;
      }
    } else {
      session.subscription =
          timeline.fanout().subscribeFrom(log.size(), followees, session.selection, session);
    }
    timeline.fanout().start(session.subscription);
    return session;
  }

  private boolean isBlocked(int one, int other) {
    return blocks.contains(List.of(one, other)) || blocks.contains(List.of(other, one));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  private void drain(Iterable<Session> sessions) {
    drain(sessions, 3_000);
  }

  private void drain(Iterable<Session> sessions, int rounds) {
    Random random = new Random(1);
    for (int round = 0; round < rounds; round++) {
      for (Session session : sessions) {
        session.capacity = 1_000;
        timeline.fanout().onReady(session.subscription);
      }
      timeline.fanout().turn();
      backlog.answer(random);
    }
  }

  @Test
  void olderCursorShowsNothingOfUserWhoIsBlockedAgain() {
    timeline.start(0, 0);
    apply(new TimelineEvent.Blocked(AUTHOR, READER, false));
    apply(new TimelineEvent.Blocked(AUTHOR, READER, true));
    apply(new TimelineEvent.Followed(READER, AUTHOR));
    apply(posted(AUTHOR, "between the blocks"));
    apply(new TimelineEvent.Blocked(AUTHOR, READER, false));
    Session session = new Session(READER, new Random(1));
    Followees now = followees(READER, log.size(), log.size());
    session.subscription = timeline.fanout().subscribeFrom(0, now, Selection.POSTS, session);
    timeline.fanout().start(session.subscription);
    drain(List.of(session), 10);
    assertThat(timeline.fanout().position(session.subscription)).isEqualTo(log.size());
    assertThat(session.received).isEmpty();
  }

  @Test
  void sessionThatTakesNothingCostsNothingButItsPosition() {
    timeline.start(0, 0);
    apply(new TimelineEvent.Followed(READER, AUTHOR));
    Session stuck = new Session(1, new Random(1));
    stuck.subscription = timeline.fanout().subscribe(followees(READER, stuck.random), stuck);
    timeline.fanout().start(stuck.subscription);
    for (int i = 0; i < 1_000; i++) {
      apply(posted(AUTHOR, "x".repeat(100)));
      timeline.fanout().turn();
    }
    assertThat(stuck.received).isEmpty();
    assertThat(backlog.open).isEmpty();
    assertThat(timeline.fanout().turn()).as("nothing to do while it is stuck").isFalse();
  }

  @Test
  void onlyTheOwnerLearnsOfAChangedRecordEvenWhileBehind() {
    timeline.start(0, 0);
    Session stuck = new Session(READER, new Random(1));
    timeline.fanout().subscribe(followees(READER, stuck.random), stuck);
    apply(new TimelineEvent.RecordChanged(AUTHOR, "author", RecordKind.LIST, 1, Optional.empty()));
    apply(new TimelineEvent.RecordChanged(READER, "reader", RecordKind.LIST, 2, Optional.empty()));
    assertThat(stuck.received).containsExactly("LIST 2");
  }

  @Test
  void ringIsBoundedByBytes() {
    RecentEvents recent = new RecentEvents(1_024, 10_000);
    for (int i = 0; i < 1_000; i++) {
      TimelineEvent.Posted post = posted(0, "x".repeat(160));
      recent.add(post);
      assertThat(text(post)).as("an encoding that is made later").hasSize(160);
    }
    assertThat(recent.lastIndex()).isEqualTo(1_000);
    assertThat(recent.firstIndex()).isEqualTo(991);
  }

  @Test
  void eachEncodingOfAPostIsMadeOnce() {
    TimelineEvent.Posted post = posted(AUTHOR, "text");
    for (TimelineEvent.Posted.Encoding encoding : TimelineEvent.Posted.Encoding.values()) {
      byte[] first = bytes(encoding.name());
      assertThat(post.encoded(encoding, (stored, group) -> first)).isSameAs(first);
      assertThat(post.encoded(encoding, (stored, group) -> bytes("again"))).isSameAs(first);
    }
  }

  private static TimelineEvent.Posted posted(int author, String text) {
    return posted(author, TimelineEvent.NOBODY, text);
  }

  private static TimelineEvent.Posted posted(int author, int answered, String text) {
    return new TimelineEvent.Posted(
        new Command.Post("name", text, 0, 0, false), GroupRef.NONE, author, answered);
  }

  private static String text(TimelineEvent.Posted post) {
    return new String(
        post.encoded(
            TimelineEvent.Posted.Encoding.HW2, (stored, group) -> stored.text().getBytes(UTF_8)),
        UTF_8);
  }

  /** Returns the followees as of an index a little behind or ahead of the one applied here. */
  private Followees followees(int user, Random random) {
    int index = Math.max(log.size() - random.nextInt(RING / 2), 0);
    return followees(user, index, Math.min(index + random.nextInt(3), log.size()));
  }

  private Followees followees(int user, int index, int upTo) {
    Map<Integer, Long> since = new LinkedHashMap<>();
    Set<Integer> muted = new LinkedHashSet<>();
    Set<Integer> blocked = new LinkedHashSet<>();
    Set<Integer> blockers = new LinkedHashSet<>();
    for (int i = 0; i < upTo; i++) {
      if (log.get(i) instanceof TimelineEvent.Followed f && f.follower() == user) {
        since.put(f.followee(), i + 1L);
      } else if (log.get(i) instanceof TimelineEvent.Unfollowed u && u.follower() == user) {
        since.remove(u.followee());
      } else if (log.get(i) instanceof TimelineEvent.Muted m && m.user() == user) {
        change(muted, m.muted(), !m.off());
      } else if (log.get(i) instanceof TimelineEvent.Blocked b && b.user() == user) {
        change(blocked, b.blocked(), !b.off());
        since.remove(b.blocked());
      } else if (log.get(i) instanceof TimelineEvent.Blocked b && b.blocked() == user) {
        change(blockers, b.user(), !b.off());
        since.remove(b.user());
      }
    }
    return new Followees(
        user,
        index,
        since.keySet().stream().mapToInt(id -> id).toArray(),
        since.values().stream().mapToLong(i -> i).toArray(),
        muted.stream().collect(Collectors.toMap(id -> id, id -> 0L)),
        List.copyOf(blocked),
        List.copyOf(blockers),
        List.of(),
        List.of(),
        List.of());
  }

  private static void change(Set<Integer> ids, int id, boolean on) {
    if (on) {
      ids.add(id);
    } else {
      ids.remove(id);
    }
  }

  private void apply(TimelineEvent event) {
    log.add(event);
    timeline.apply(new AppliedRun(log.size(), List.of(event)));
  }

  /** A client that takes a little at a time, when it likes. */
  private final class Session implements Subscriber {
    final int user;
    final Random random;
    final Set<Integer> follows = new LinkedHashSet<>();
    final List<String> expected = new ArrayList<>();
    final List<String> received = new ArrayList<>();
    final Set<Integer> muted = new HashSet<>();
    final List<Long> messages = new ArrayList<>();
    final Set<Long> askedTalks = new HashSet<>();
    Selection selection = Selection.POSTS;
    Subscription subscription;
    int begunAt;
    int capacity;
    long held;
    boolean isClosed;

    Session(int user, Random random) {
      this.user = user;
      this.random = random;
    }

    /** By the documented rules, one after the other. */
    void expect(TimelineEvent event) {
      if (event instanceof TimelineEvent.Followed follow && follow.follower() == user) {
        follows.add(follow.followee());
      } else if (event instanceof TimelineEvent.Unfollowed follow && follow.follower() == user) {
        follows.remove(follow.followee());
      } else if (event instanceof TimelineEvent.Muted mute && mute.user() == user) {
        change(muted, mute.muted(), !mute.off());
      } else if (event instanceof TimelineEvent.Blocked) {
        follows.removeIf(followee -> isBlocked(user, followee));
      } else if (event instanceof TimelineEvent.Posted post && sees(post.author())) {
        int answered = post.answered();
        if (!selection.fewerReplies()
            || Set.of(TimelineEvent.NOBODY, user).contains(answered)
            || answered == post.author()
            || user == post.author()
            || follows.contains(answered)) {
          expected.add(text(post));
        }
      } else if (event instanceof TimelineEvent.Boosted boost
          && selection.withBoosts()
          && sees(boost.user())
          && !isBlocked(user, boost.author())
          && (selection.withMuted() || !muted.contains(boost.author()))) {
        expected.add("post %d by %d".formatted(boost.post(), boost.user()));
      } else if (event instanceof TimelineEvent.Unboosted unboosted
          && selection.withBoosts()
          && follows.contains(unboosted.user())) {
        expected.add(new String(unboosted.notice(), UTF_8));
      } else if (event instanceof TimelineEvent.Notice notice
          && !isBlocked(user, notice.author())
          && (selection.withBoosts() || follows.contains(notice.author()))) {
        expected.add(new String(notice.notice(), UTF_8));
      }
    }

    private boolean sees(int author) {
      return follows.contains(author) && (selection.withMuted() || !muted.contains(author));
    }

    void maybeTakeMore() {
      if (random.nextInt(1 + user) == 0) {
        capacity += random.nextInt(40);
        timeline.fanout().onReady(subscription);
      }
    }

    @Override
    public boolean isReady() {
      return capacity > 0;
    }

    @Override
    public void deliver(long index, TimelineEvent.Posted post, Destinations to) {
      assertThat(log.get((int) index - 1)).as("what stands at index %d", index).isSameAs(post);
      assertThat(isClosed).as("delivered after the end").isFalse();
      assertThat(capacity--).as("delivered although not ready").isPositive();
      received.add(text(post));
    }

    @Override
    public void deliverBoost(
        long index, TimelineEvent.Boosted boost, TimelineEvent.Posted post, Destinations to) {
      assertThat(log.get((int) index - 1)).as("what stands at index %d", index).isSameAs(boost);
      assertThat(capacity--).as("delivered although not ready").isPositive();
      received.add(text(post) + " by " + boost.user());
    }

    @Override
    public void deliverNotice(long index, byte[] notice) {
      assertThat(log.get((int) index - 1))
          .isInstanceOfAny(TimelineEvent.Notice.class, TimelineEvent.Unboosted.class);
      received.add(new String(notice, UTF_8));
    }

    @Override
    public void deliverMessage(long index, Messaged message, List<String> others) {
      assertThat(log.get((int) index - 1)).as("what stands at index %d", index).isSameAs(message);
      assertThat(capacity--).as("delivered although not ready").isPositive();
      assertThat(talks.get(message.talk()).contains(user) || message.isLeavingOf(user))
          .as("index %d, after user %d has left", index, user)
          .isTrue();
      messages.add(index);
    }

    @Override
    public void readSeat(long talk, Consumer<Boolean> then) {
      assertThat(askedTalks.add(talk)).as("asked once").isTrue();
      boolean isTaken = talks.get(talk).contains(user);
      seatAnswers.add(() -> then.accept(isTaken));
    }

    @Override
    public void hold(long bytes) {
      held += bytes;
    }

    @Override
    public void onRecordChanged(RecordKind kind, long key) {
      received.add(kind + " " + key);
    }

    @Override
    public void onBacklogDamaged() {
      throw new AssertionError("this log has no damage");
    }

    @Override
    public void onUserRemoved() {
      throw new AssertionError("nobody with a session is removed here");
    }
  }

  /** Reads posts late, and not always all at once. */
  private final class OlderPosts implements PostSource {
    final List<Long> read = new ArrayList<>();
    private List<Long> asked = List.of();
    private Consumer<Map<Long, Optional<TimelineEvent.Posted>>> then;

    @Override
    public void read(
        List<Long> indexes, Consumer<Map<Long, Optional<TimelineEvent.Posted>>> onRead) {
      assertThat(asked).as("asked twice").isEmpty();
      asked = indexes;
      then = onRead;
    }

    void answer(Random random) {
      if (!asked.isEmpty()) {
        List<Long> answered = asked.subList(0, 1 + random.nextInt(asked.size()));
        asked = List.of();
        read.addAll(answered);
        then.accept(
            answered.stream()
                .collect(
                    Collectors.toMap(
                        index -> index,
                        index -> Optional.of((TimelineEvent.Posted) log.get((int) (index - 1))))));
      }
    }
  }

  /** A replica's log that answers late. It may be ahead of this frontend. */
  private final class Log implements Backlog {
    final List<LogReader> open = new ArrayList<>();
    int everOpened;

    @Override
    public Reader open(long fromIndex, Consumer<AppliedRun> onRun, Runnable onDataLoss) {
      LogReader reader = new LogReader(fromIndex, onRun);
      open.add(reader);
      everOpened++;
      return reader;
    }

    void answer(Random random) {
      for (LogReader reader : List.copyOf(open)) {
        if (reader.asked && random.nextBoolean()) {
          reader.answer(1 + random.nextInt(20));
        }
      }
    }

    private final class LogReader implements Reader {
      private final Consumer<AppliedRun> onRun;
      private long next;
      private boolean asked;

      LogReader(long next, Consumer<AppliedRun> onRun) {
        this.next = next;
        this.onRun = onRun;
      }

      @Override
      public void next() {
        assertThat(asked).as("asked twice").isFalse();
        asked = true;
      }

      @Override
      public void close() {
        assertThat(open.remove(this)).as("closed twice").isTrue();
      }

      void answer(int events) {
        long last = Math.min(log.size(), next + events - 1);
        if (next <= last) {
          asked = false;
          List<TimelineEvent> run = List.copyOf(log.subList((int) next - 1, (int) last));
          long first = next;
          next = last + 1;
          onRun.accept(new AppliedRun(first, run));
        }
      }
    }
  }
}
