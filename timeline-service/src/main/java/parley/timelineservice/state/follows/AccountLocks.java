package parley.timelineservice.state.follows;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import parley.log.Command;
import parley.timelineservice.state.core.Effect;
import parley.timelineservice.state.core.InForce;

/**
 * Locked accounts, pending follow requests and approvals, which all follow from entries in force.
 * The replica's loop changes them, and any thread may read them meanwhile. Each read is atomic.
 *
 * <p>Invariants: a request never coexists with its follow; an approval ends with its follow; the
 * follower of either has a password.
 *
 * <p>A block, a deleted account or the requester's suspension ends a request. So does setting a
 * first password or removing one, because the name may have changed hands.
 */
public final class AccountLocks {
  /** How many pending requests a user may have sent, and how many received. */
  public static final int REQUESTS_EACH_MAX = 1_000;

  /** A pending follow request and the index of its command. */
  public record Request(String follower, String followee, long index) {}

  private record Setting(boolean locked, long index) {}

  private record Follow(String follower, String followee) {}

  private static final Setting NEVER_LOCKED = new Setting(false, 0);

  private final Map<String, Setting> settings = new LinkedHashMap<>();
  private final Map<String, Map<String, Request>> sent = new LinkedHashMap<>();
  private final Map<String, Map<String, Request>> received = new LinkedHashMap<>();
  private final Map<Follow, Long> approvals = new LinkedHashMap<>();

  public AccountLocks(InForce inForce) {
    inForce
        .on(Command.SetLocked.class, (set, at) -> new Effect(begin(at.index(), set)))
        .on(Command.RequestFollow.class, (request, at) -> new Effect(begin(at.index(), request)))
        .on(Command.AnswerFollow.class, (approval, at) -> new Effect(begin(at.index(), approval)));
  }

  public synchronized boolean isLocked(String user) {
    return settings.getOrDefault(user, NEVER_LOCKED).locked();
  }

  /** Returns whether no present account was ever locked. */
  synchronized boolean isUnused() {
    return settings.isEmpty();
  }

  /** Returns the index at which an account was last locked or unlocked; 0 if never. */
  public synchronized long changedAt(String user) {
    return settings.getOrDefault(user, NEVER_LOCKED).index();
  }

  /** Returns whether a follow exists, and began with the followee's approval. */
  public synchronized boolean isApproved(String follower, String followee) {
    return approvals.containsKey(new Follow(follower, followee));
  }

  /** Returns the index of a pending request; 0 if there is none. */
  public synchronized long requestedAt(String follower, String followee) {
    Request request = sent.getOrDefault(follower, Map.of()).get(followee);
    return request == null ? 0 : request.index();
  }

  /** Returns the pending requests to follow a user, oldest first. */
  public synchronized List<Request> requestsTo(String followee) {
    return List.copyOf(received.getOrDefault(followee, Map.of()).values());
  }

  public synchronized List<Request> requestsBy(String follower) {
    return List.copyOf(sent.getOrDefault(follower, Map.of()).values());
  }

  /** Gives a command its effect, and returns what ends that effect. */
  private synchronized Runnable begin(long index, Command.SetLocked set) {
    return Effect.put(this, settings, set.name(), new Setting(set.locked(), index));
  }

  private synchronized Runnable begin(long index, Command.AnswerFollow approval) {
    return Effect.put(this, approvals, new Follow(approval.follower(), approval.name()), index);
  }

  private synchronized Runnable begin(long index, Command.RequestFollow command) {
    Request request = new Request(command.follower(), command.followee(), index);
    sent.computeIfAbsent(request.follower(), first -> new LinkedHashMap<>(2))
        .put(request.followee(), request);
    received
        .computeIfAbsent(request.followee(), first -> new LinkedHashMap<>(2))
        .put(request.follower(), request);
    return () -> end(request);
  }

  private synchronized void end(Request request) {
    sent.get(request.follower()).remove(request.followee());
    sent.remove(request.follower(), Map.of());
    received.get(request.followee()).remove(request.follower());
    received.remove(request.followee(), Map.of());
  }
}
