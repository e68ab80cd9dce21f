package parley.frontend.v1.push;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import parley.frontend.background.LogReplay;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.Requester;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.push.PushClient;
import parley.frontend.push.PushSettings;
import parley.frontend.push.PushTransport;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.notifications.NotificationMethods;
import parley.frontend.v1.personal.AlertIndex;
import parley.frontend.v1.personal.PersonalRules;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.push.PushQueue.Priority;
import parley.frontend.v1.push.PushQueue.Subscriber;
import parley.log.Command;
import parley.log.GroupRef;
import parley.proto.records.DelayedPushes;
import parley.proto.store.UsersReply;
import parley.proto.store.UsersRequest;

/**
 * The work of one sender during one epoch. It gives rounds to the users who have news, and moves
 * the mark in the log, from which the next shift goes on. Owned by the loop.
 *
 * <p>The mark passes news once their round has ended. It does not wait for a phone that has just
 * rung five times, or whose push service wants it later. Such a phone would make all others ring
 * twice after a crash, so the {@link DelayedPushLog} remembers it instead. The mark does wait while
 * no push service answers, because another host may reach them. Example ({@code PushSenderTest}):
 *
 * <ol>
 *   <li>The mark is 90. Bob is mentioned at index 100, and Carol at 101.
 *   <li>Bob's phone rings. Carol's push service does not answer, so the mark moves only to 100.
 *   <li>The host dies. The next shift looks for news behind 100, and only Carol's phone rings.
 * </ol>
 */
final class Shift {
  private static final int USERS_AT_ONCE = 2_000;
  private static final long ROUND_PAUSE_MS = 1_000;
  private static final long MARK_PAUSE_MS = 1_000;

  /** Longer than a phone's rate limit remembers one message. */
  private static final long COMPACT_MS = 15_000;

  /** The mark follows the log at this distance even if nothing is sent, to keep replays short. */
  private static final int MARK_LAG_MAX = LogReplay.ENTRIES_MAX / 5;

  /** With more subscribers, all rounds but those of {@link Priority#NAMED} users are paced. */
  static final int UNPACED_MAX = 2_000;

  private static final long PACE_MS = 5;

  /** Leaves connections for named users while push services are slow. */
  private static final int PACED_ROUNDS_MAX = PushClient.AT_ONCE * 3 / 4;

  /** Leaves the replica's readers to members' requests. */
  private static final int PACED_READS_MAX = 4;

  /**
   * Only a round learns when a token expires. So subscribers without news get one too, this far
   * apart, and well within the day by which the warning precedes the expiry.
   */
  private static final long FIRST_ROUND_SPACING_MS = 400;

  private static final long FIRST_ROUND_MS_MAX = TimeUnit.HOURS.toMillis(12);

  private final FrontendLoop loop;
  private final FrontendServices services;
  private final PersonalRulesCache personal;
  private final SteadyTime time;
  private final NotificationMethods notifications;
  private final Courier courier;
  private final Reachability reachability;
  private final PushQueue queue = new PushQueue();
  private final AlertIndex<String> alerts = new AlertIndex<>();
  private final Broadcasts broadcasts;
  private final DelayedPushLog delayed;

  /** Empty until the mark and all subscribers are read. */
  private Optional<Round.Tools> tools = Optional.empty();

  private boolean isOn = true;
  private boolean isPacing;
  private int rounds;

  /** Whether all news after the previous shift's mark are queued. Until then, the mark stays. */
  private boolean hasReplayed;

  /** The applied index at the last tick. News that come now are behind it. */
  private long heardIndex;

  /** No announcement is newer than this. */
  private long announcedIndex;

  private long markIndex;

  /** Whether a mark is under way, or the pause behind it lasts. */
  private boolean isMarking;

  Shift(
      FrontendLoop loop,
      FrontendServices services,
      PersonalRulesCache personal,
      NotificationMethods notifications,
      PushSettings settings,
      PushTransport client) {
    this.loop = loop;
    this.services = services;
    this.personal = personal;
    this.notifications = notifications;
    this.time = new SteadyTime(services.time());
    this.reachability = new Reachability(loop.random());
    this.courier = new Courier(loop, services, time, settings, client, reachability);
    this.broadcasts = new Broadcasts(loop, services, queue, alerts, () -> isOn);
    this.delayed = new DelayedPushLog(services, () -> isOn);
  }

  /**
   * Reads the mark, the names of all subscribers, their delayed phones, and the log after the mark.
   */
  void begin() {
    services
        .reads()
        .whenCurrent(
            Requester.essential(() -> isOn),
            () -> {
              announcedIndex = appliedIndex();
              courier.readCommunity(appliedIndex(), view -> onMark(view.reply().getPushedIndex()));
            });
  }

  private void onMark(long index) {
    markIndex = index;
    readSubscribers(0);
  }

  private void readSubscribers(int from) {
    UsersRequest.Builder which =
        UsersRequest.newBuilder().setWithPush(true).setFrom(from).setLimit(USERS_AT_ONCE);
    services.ask(
        Reader.HOST, Queries.users(which), Requester.essential(() -> isOn), this::onSubscribers);
  }

  private void onSubscribers(UsersReply page) {
    for (String name : page.getNamesList()) {
      queue.add(
          name, time.nowMs() + (queue.size() + 1) * FIRST_ROUND_SPACING_MS % FIRST_ROUND_MS_MAX);
    }
    if (page.getMore()) {
      readSubscribers(page.getNext());
    } else {
      delayed.readAfter("", this::resume, this::replay);
    }
  }

  /** A user without a subscription gets a round, too, which deletes the record. */
  private void resume(String user, DelayedPushes phones) {
    queue.add(user, time.nowMs()).devices.resume(phones);
    queue.wake(user, markIndex, Priority.RESUMED);
  }

  private void replay() {
    tools =
        Optional.of(
            new Round.Tools(
                services,
                notifications,
                courier,
                delayed,
                time,
                loop.random(),
                markIndex,
                () -> isOn));
    if (queue.size() == 0) {
      hasReplayed = true;
    } else {
      LogReplay.read(loop, services.timeline(), markIndex, queue::contains, this::onReplayed);
    }
  }

  private void onReplayed(LogReplay.Result found) {
    found.users().forEach(user -> queue.wake(user, markIndex, Priority.RESUMED));
    found
        .announcedTo()
        .forEach(group -> broadcasts.add(Broadcasts.ofAnnouncement(group), markIndex));
    broadcasts.add(
        found.isComplete() ? new Broadcasts.AlertOwners() : new Broadcasts.Everybody(), markIndex);
    hasReplayed = true;
    broadcasts.advance();
  }

  /** Sends nothing more. Messages that are under way may still arrive. */
  void end() {
    isOn = false;
  }

  /** Returns whether the clock was set back, so that all pauses would end far too late. */
  boolean isAheadOfItsTime() {
    return time.isFarAhead();
  }

  void onNews(String user) {
    queue.wake(user, heardIndex, Priority.NAMED);
  }

  void onPosted(int source) {
    broadcasts.add(new Broadcasts.AlertedBy(source), heardIndex);
  }

  void onPushChanged(String user) {
    queue.add(user, time.nowMs());
    onNews(user);
  }

  void onAnnounced(long index, GroupRef group) {
    announcedIndex = index;
    broadcasts.add(Broadcasts.ofAnnouncement(group), index - 1);
    broadcasts.advance();
  }

  /** Begins the rounds that are due, and moves the mark. Call it several times a second. */
  void tick() {
    heardIndex = appliedIndex();
    broadcasts.advance();
    queue.advance(time.nowMs());
    if (tools.isPresent()) {
      beginRounds();
      maybeMark();
    }
  }

  private void beginRounds() {
    while (isOn
        && rounds < PushClient.AT_ONCE
        && queue.nextPriority().filter(this::admit).isPresent()) {
      Subscriber next = queue.take();
      rounds++;
      Requester round =
          Requester.of(() -> isOn, why -> onRoundEnded(next, new Round.Rest(Phone.NEVER, false)));
      round.guard(() -> personal.read(next.name, round, rules -> beginRound(next, rules)));
    }
  }

  /** Returns whether a round may begin now. A paced one gets one chance in each interval. */
  private boolean admit(Priority priority) {
    if (priority == Priority.NAMED || queue.size() <= UNPACED_MAX) {
      return true;
    }
    if (isPacing) {
      return false;
    }
    isPacing = true;
    loop.after(
        PACE_MS,
        () -> {
          isPacing = false;
          beginRounds();
        });
    return rounds < PACED_ROUNDS_MAX && rounds - courier.inFlight() < PACED_READS_MAX;
  }

  /**
   * Listens for posts before the round fixes its last index, so that none falls between the two.
   */
  private void beginRound(Subscriber subscriber, PersonalRules rules) {
    alerts.put(subscriber.name, rules);
    new Round(
            tools.orElseThrow(),
            subscriber.name,
            rules.language(),
            subscriber.devices,
            rest -> onRoundEnded(subscriber, rest))
        .begin(announcedIndex);
  }

  private void onRoundEnded(Subscriber subscriber, Round.Rest rest) {
    rounds--;
    queue.onRoundEnded(subscriber, rest);
    loop.after(ROUND_PAUSE_MS, () -> onRested(subscriber));
    beginRounds();
  }

  private void onRested(Subscriber subscriber) {
    queue.onRested(subscriber);
    if (queue.contains(subscriber.name)) {
      loop.after(COMPACT_MS, () -> compact(subscriber));
    } else {
      alerts.remove(subscriber.name);
    }
  }

  private void compact(Subscriber subscriber) {
    if (!subscriber.isBusy()) {
      subscriber.devices.compact(time.nowMs());
    }
  }

  /** Only an attempt after the mark, or a long lag, needs a new one. So a mark causes no other. */
  private void maybeMark() {
    boolean lags = queue.size() > 0 && appliedIndex() - markIndex > MARK_LAG_MAX;
    if (isMarking || !hasReplayed || (courier.triedIndex() <= markIndex && !lags)) {
      return;
    }
    isMarking = true;
    Runnable pause = () -> loop.after(MARK_PAUSE_MS, () -> isMarking = false);
    long woken = Math.min(appliedIndex(), broadcasts.markLimit());
    long index = Math.min(woken, queue.markLimit(reachability.isSilent()));
    if (index > markIndex) {
      markIndex = index;
      Write mark = Write.of(new Command.MarkPushed(index)).by(Principal.OPERATOR);
      services.writer().send(mark, Requester.essential(), result -> pause.run());
    } else {
      pause.run();
    }
  }

  /** See {@link Reachability#lost}. */
  Optional<String> lostService() {
    return reachability.lost(time.nowMs());
  }

  /** See {@link Refusals#refusing}. */
  List<Refusals.Refusing> refusingServices() {
    return courier.refusing();
  }

  private long appliedIndex() {
    return services.timeline().appliedIndex();
  }
}
