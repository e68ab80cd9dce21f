package parley.timelineservice.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.LinkDigest;
import parley.log.Outcome;
import parley.log.Standing;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.invitations.Invitations;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.values.Account;

/**
 * Applies random commands to the model and to three replicas, and compares them after each slot.
 * One replica runs on, one starts again after each slot, and one gets the log without its texts.
 */
final class CommunityRuns implements Supplier<String> {
  private static final int RUNS = Integer.getInteger("parley.runs", 25);
  private static final int SLOTS = 70;
  private static final long PRODUCER = 1;

  /** Each kind of command with each outcome that it has had. */
  final Set<String> seen = new TreeSet<>();

  private static final class Difference extends RuntimeException {
    private static final long serialVersionUID = 1;

    Difference(String message) {
      super(message);
    }
  }

  /** Returns the first difference; empty if there is none. */
  @Override
  public String get() {
    for (int seed = 1; seed <= RUNS; seed++) {
      try {
        new Run(seed).play();
      } catch (Difference e) {
        return "seed %d, %s".formatted(seed, e.getMessage());
      }
    }
    return "";
  }

  private static void requireSame(Object what, Object found, Object expected) {
    if (!found.equals(expected)) {
      throw new Difference("%s: %s, not %s".formatted(what, found, expected));
    }
  }

  private final class Run {
    private final CommunityModel model = new CommunityModel();
    private final StateMachine running = new StateMachine();
    private final Community community = running.community();
    private final StateMachine copy = new StateMachine();
    private final StateModel disk = new StateModel();
    private StateMachine restarted = new StateMachine();
    private final Random random;

    Run(int seed) {
      random = new Random(seed);
    }

    void play() {
      RandomCommunity commands =
          new RandomCommunity(random, running, user -> new Command.Post(user, "hi", 0, 0, false));
      apply(Script.register(PRODUCER, 1, 0));
      int raisedAt = random.nextInt(SLOTS);
      for (int slot = 0; slot < SLOTS; slot++) {
        if (slot == raisedAt) {
          model.format = EntryCodec.SAFEGUARD_FORMAT;
          apply(List.of(new Entry(0, 0, new Command.RaiseFormat(model.format))));
        }
        List<Entry> entries = new ArrayList<>();
        for (int left = 1 + random.nextInt(6); left > 0; left--) {
          entries.add(commands.entry(PRODUCER, running.nextSequence(PRODUCER) + entries.size()));
        }
        List<Result> results = apply(entries);
        for (int i = 0; i < entries.size(); i++) {
          Outcome outcome = ((Result.Executed) results.get(i)).outcome();
          requireSame(entries.get(i), outcome, model.apply(entries.get(i)));
          seen.add(entries.get(i).command().getClass().getSimpleName() + " " + outcome);
        }
        compareCommunity();
        model.users.forEach(this::compareUser);
      }
    }

    private List<Result> apply(List<Entry> entries) {
      long slot = running.appliedSlot() + 1;
      byte[] log = EntryCodec.encode(entries);
      List<Result> results = running.apply(slot, EntryCodec.decode(log)).results();

      copy.apply(slot, EntryCodec.decode(EntryCodec.withoutTexts(log, (at, user) -> true)));
      compare("without texts", copy);

      AppliedSlot applied = restarted.apply(slot, entries);
      disk.write(applied.changes());
      restarted =
          new StateMachine(
              slot, applied.lastIndex(), restarted.posts(), applied.digest(), restarted.format());
      disk.state().forEach(restarted.restorer()::restore);
      compare("after a restart", restarted);
      return results;
    }

    private void compare(String replica, StateMachine other) {
      requireSame(replica, Graphs.community(other.community()), Graphs.community(community));
      requireSame(replica, other.stateHash(), running.stateHash());
    }

    private void compareCommunity() {
      requireSame("settings", community.settings().values(), model.settings);
      requireSame("users", Graphs.users(community), List.copyOf(model.users.keySet()));
      requireSame(
          "reports",
          community.reports().openFor("", Integer.MAX_VALUE),
          List.copyOf(model.reports.descendingKeySet()));
      Invitations invitations = community.invitations();
      requireSame(
          "uses of invitations",
          invitations.working(0).stream().map(one -> one.index() + ": " + one.used()).toList(),
          model.invitations.descendingMap().entrySet().stream()
              .map(one -> one.getKey() + ": " + one.getValue().used().size())
              .toList());
      for (CommunityModel.Invitation one : model.invitations.values()) {
        for (LinkDigest link : one.add().links()) {
          requireSame(
              "a link works", invitations.ofLink(link, 0).isPresent(), one.hasRoom(link.sha256()));
        }
      }
      requireSame(
          "strangers read", Visibility.of(community, "", "", 0).admits(), !model.settings.closed());
    }

    private void compareUser(String name, CommunityModel.User user) {
      Standings.Status status = community.standings().status(name);
      Account account = community.accounts().of(community.users().id(name));
      Visibility visibility = Visibility.of(community, name, "", 0);
      boolean isOut =
          Stream.of(Standing.WAITING, Standing.SUSPENDED).anyMatch(user.standing::equals);
      requireSame("standing", status.standing(), user.standing);
      requireSame("rule", isOut ? status.rule() : 0, user.rule);
      for (Community replica : List.of(community, restarted.community())) {
        requireSame(
            "reason to join",
            Visibility.of(replica, Deed.host(1), "", 0).joinReason(community.users().id(name)),
            model.joinReasons.getOrDefault(name, ""));
      }
      requireSame("signed in", !account.tokens().isEmpty(), user.isSignedIn);
      requireSame("reads", visibility.admits(), !model.settings.closed() || !isOut);
      for (String other : model.users.keySet()) {
        List<String> pair = List.of(name, other);
        boolean isHidden =
            user.standing == Standing.ADMINISTRATOR
                ? model.blocks.contains(pair)
                : model.isBlockBetween(name, other);
        requireSame(
            "follows", Graphs.since(community, name, other) != 0, model.follows.contains(pair));
        requireSame("is hidden", !visibility.shows(community.users().id(other)), isHidden);
      }
    }
  }
}
