package parley.frontend.v1.push;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.Principal;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.push.PushClient;
import parley.frontend.push.PushSettings;
import parley.frontend.push.PushTransport;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ReplicaCallback;
import parley.frontend.replicas.UserPage;
import parley.frontend.v1.personal.AlertIndex;
import parley.frontend.v1.personal.PersonalRules;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.log.Command;
import parley.log.GroupRef;

/**
 * The work of one sender during one epoch. It gives rounds to the users who have news, and moves
 * the mark in the log, from which the next shift goes on. Owned by the loop.
 *
 * <p>The mark passes news once their round has ended. It does not wait for a phone that has just
 * rung five times, or whose push service wants it later. Such a phone would make all others ring
 * twice after a crash. It does wait while no push service answers, because another host may reach
 * them. Example ({@code PushSenderTest}):
 *
 * <ol>
 *   <li>The mark is 90. Bob is mentioned at index 100, and Carol at 101.
 *   <li>Bob's phone rings. Carol's push service does not answer, so the mark moves only to 100.
 *   <li>The host dies. The next shift looks for news behind 100, and only Carol's phone rings.
 * </ol>
 */
final class Shift {
  private static final int USERS_AT_ONCE = 1_000;
  private static final long ROUND_PAUSE_MS = 1_000;
  private static final long MARK_PAUSE_MS = 1_000;
  private static final long NEVER = Phone.NEVER;

  private final FrontendLoop loop;
  private final FrontendServices services;
  private final PersonalRulesCache personal;
  private final SteadyTime time;
  private final NotificationPages pages;
  private final Courier courier;
  private final Reachability reachability;

  /** All users who have a subscription, and some who had one. */
  private final Map<String, Owner> owners = new HashMap<>();

  private final AlertIndex<Owner> alerts = new AlertIndex<>();

  /** The idle owners who need a round now, in the order in which they came. */
  private final Set<Owner> due = new LinkedHashSet<>();

  /** The idle owners who need one later, even without further news. */
  private final NavigableSet<Owner> schedule =
      new TreeSet<>(
          Comparator.<Owner>comparingLong(owner -> owner.dueMs).thenComparing(owner -> owner.name));

  /**
   * The groups whose members are still to be woken, each with the index before its oldest such
   * announcement.
   */
  private final Map<GroupRef, Long> announcing = new LinkedHashMap<>();

  /** The same index for the group whose members are being read; {@link #NEVER} if there is none. */
  private long wakingBehind = NEVER;

  /** Empty until the mark and all owners are read. */
  private Optional<Round.Tools> tools = Optional.empty();

  private boolean isOn = true;
  private int rounds;

  /** The applied index at the last tick. News that come now are behind it. */
  private long heardIndex;

  /** No announcement is newer than this. */
  private long announcedIndex;

  private long markIndex;

  /** Whether a mark is under way, or the pause behind it lasts. */
  private boolean isMarking;

  private enum State {
    IDLE,
    IN_ROUND,
    RESTING
  }

  /** A user with phones. Each index is one behind which the user has news, or {@link #NEVER}. */
  private static final class Owner {
    final String name;
    final Map<ByteString, Phone> phones = new HashMap<>(2);
    long dueMs = NEVER;
    State state = State.IDLE;

    /** For news that no round has read yet. */
    long unreadBehind = NEVER;

    /** For the news of the present round. Between rounds, for those that got no answer. */
    long unsentBehind = NEVER;

    Owner(String name) {
      this.name = name;
    }
  }

  Shift(
      FrontendLoop loop,
      FrontendServices services,
      PersonalRulesCache personal,
      NotificationPages pages,
      PushSettings settings,
      PushTransport client) {
    this.loop = loop;
    this.services = services;
    this.personal = personal;
    this.pages = pages;
    this.time = new SteadyTime(services.time());
    this.reachability = new Reachability(loop.random());
    this.courier = new Courier(loop, services, time, settings, client, reachability);
  }

  /** Reads the mark, and the names of all users with subscriptions. */
  void begin() {
    services
        .access()
        .whenCurrent(
            () -> isOn,
            () -> {
              announcedIndex = appliedIndex();
              courier.readCommunity(appliedIndex(), view -> onMark(view.pushedIndex()));
            });
  }

  private void onMark(long index) {
    markIndex = index;
    readOwners(0);
  }

  private void readOwners(long from) {
    ReplicaCallback<UserPage> then = new ReplicaCallback<>(() -> isOn, this::onOwners);
    services.replicas().as(Reader.HOST).usersWithPush(appliedIndex(), from, USERS_AT_ONCE, then);
  }

  private void onOwners(UserPage page) {
    page.names().forEach(name -> wake(owners.computeIfAbsent(name, Owner::new), markIndex));
    if (page.more()) {
      readOwners(page.next());
    } else {
      tools =
          Optional.of(
              new Round.Tools(
                  services, pages, courier, time, loop.random(), markIndex, () -> isOn));
    }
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
    Optional.ofNullable(owners.get(user)).ifPresent(owner -> wake(owner, heardIndex));
  }

  void onPosted(int source) {
    alerts.of(source).forEach(owner -> wake(owner, heardIndex));
  }

  void onPushChanged(String user) {
    wake(owners.computeIfAbsent(user, Owner::new), heardIndex);
  }

  void onAnnounced(long index, GroupRef group) {
    announcedIndex = index;
    if (group.isNone()) {
      owners.values().forEach(owner -> wake(owner, index - 1));
    } else if (!owners.isEmpty()) {
      announcing.putIfAbsent(group, index - 1);
      maybeWakeGroup();
    }
  }

  private void maybeWakeGroup() {
    if (wakingBehind == NEVER && !announcing.isEmpty()) {
      GroupRef group = announcing.keySet().iterator().next();
      wakingBehind = announcing.remove(group);
      readMembers(group, 0);
    }
  }

  private void readMembers(GroupRef group, int from) {
    services
        .replicas()
        .as(Reader.HOST)
        .groups(appliedIndex())
        .listMembers(
            group,
            false,
            from,
            USERS_AT_ONCE,
            new ReplicaCallback<>(() -> isOn, page -> onMembers(group, page)));
  }

  private void onMembers(GroupRef group, GroupView.Page<GroupView.Member> page) {
    page.items().stream()
        .map(member -> owners.get(member.profile().name()))
        .filter(Objects::nonNull)
        .forEach(owner -> wake(owner, wakingBehind));
    if (page.more()) {
      readMembers(group, page.next());
    } else {
      wakingBehind = NEVER;
      maybeWakeGroup();
    }
  }

  private void wake(Owner owner, long behind) {
    owner.unreadBehind = Math.min(owner.unreadBehind, behind);
    if (owner.state == State.IDLE) {
      schedule.remove(owner);
      due.add(owner);
    }
  }

  /** Begins the rounds that are due, and moves the mark. Call it several times a second. */
  void tick() {
    heardIndex = appliedIndex();
    while (!schedule.isEmpty() && schedule.first().dueMs <= time.nowMs()) {
      due.add(schedule.pollFirst());
    }
    if (tools.isPresent()) {
      beginRounds();
      maybeMark();
    }
  }

  private void beginRounds() {
    while (rounds < PushClient.AT_ONCE && !due.isEmpty()) {
      Owner owner = due.iterator().next();
      due.remove(owner);
      rounds++;
      owner.state = State.IN_ROUND;
      owner.unsentBehind = Math.min(owner.unsentBehind, owner.unreadBehind);
      owner.unreadBehind = NEVER;
      personal.read(owner.name, () -> isOn, rules -> beginRound(owner, rules));
    }
  }

  /**
   * Listens for posts before the round fixes its last index, so that none falls between the two.
   */
  private void beginRound(Owner owner, PersonalRules rules) {
    alerts.put(owner, rules);
    new Round(
            tools.orElseThrow(),
            owner.name,
            rules.language(),
            owner.phones,
            rest -> onRoundEnded(owner, rest))
        .begin(announcedIndex);
  }

  private void onRoundEnded(Owner owner, Round.Rest rest) {
    rounds--;
    owner.state = State.RESTING;
    owner.dueMs = rest.againMs();
    if (!rest.isStalled()) {
      owner.unsentBehind = NEVER;
    }
    loop.after(ROUND_PAUSE_MS, () -> onRested(owner));
    beginRounds();
  }

  private void onRested(Owner owner) {
    owner.state = State.IDLE;
    if (owner.unreadBehind != NEVER) {
      due.add(owner);
    } else if (owner.phones.isEmpty()) {
      owners.remove(owner.name);
      alerts.remove(owner);
    } else if (owner.dueMs != NEVER) {
      schedule.add(owner);
    }
  }

  /** Only an attempt behind the mark makes a new one necessary. So a mark causes no other. */
  private void maybeMark() {
    if (isMarking || courier.triedIndex() <= markIndex) {
      return;
    }
    isMarking = true;
    Runnable pause = () -> loop.after(MARK_PAUSE_MS, () -> isMarking = false);
    // The groups that still wait have later announcements.
    long woken = Math.min(appliedIndex(), wakingBehind);
    long index = owners.values().stream().mapToLong(this::holds).reduce(woken, Math::min);
    if (index > markIndex) {
      markIndex = index;
      services
          .commands(Principal.OPERATOR, (mark, outcome, at) -> pause.run())
          .add(new Command.MarkPushed(index));
    } else {
      pause.run();
    }
  }

  /** Returns the index that the mark must not pass because of this user. */
  private long holds(Owner owner) {
    boolean waitsForUnsent = owner.state == State.IN_ROUND || reachability.isSilent();
    return Math.min(owner.unreadBehind, waitsForUnsent ? owner.unsentBehind : NEVER);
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
