package parley.timelineservice.state.accounts;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import parley.log.Command;
import parley.timelineservice.state.core.Effect;
import parley.timelineservice.state.core.InForce;

/**
 * The second factors of all users, and the key of challenges. Frontends verify factors, so outcomes
 * depend only on whether a user has any. The replica's loop changes them, and any thread may read
 * them meanwhile.
 */
public final class SecondFactors {
  // Approximate sizes in a JVM with compressed pointers.
  private static final int FACTORS_BYTES = 100;

  /** A user's factors, and their last use unless they have changed since. */
  public record OfUser(
      Indexed<Command.SetSecondFactors> set, Optional<Indexed<Command.UseSecondFactors>> use) {
    /** Returns the index of the last change or use. */
    public long index() {
      return use.map(Indexed::index).orElse(set.index());
    }
  }

  private final Map<String, OfUser> byUser = new TreeMap<>();
  private Optional<Indexed<Command.SetChallengeKey>> challengeKey = Optional.empty();

  public SecondFactors(InForce inForce) {
    inForce
        .on(
            Command.SetSecondFactors.class,
            (set, at) -> new Effect(FACTORS_BYTES + set.bytes(), begin(at.index(), set)))
        .on(Command.UseSecondFactors.class, (use, at) -> new Effect(begin(at.index(), use)))
        .on(Command.SetChallengeKey.class, (set, at) -> new Effect(begin(at.index(), set)));
  }

  /** Finds a user's second factors. */
  public synchronized Optional<OfUser> of(String user) {
    return Optional.ofNullable(byUser.get(user));
  }

  /** Finds the key, which a frontend creates when it first needs one. */
  public synchronized Optional<Indexed<Command.SetChallengeKey>> challengeKey() {
    return challengeKey;
  }

  /** Returns {@link OfUser#index}; 0 for a user without a second factor. */
  public long indexOf(String user) {
    return of(user).map(OfUser::index).orElse(0L);
  }

  boolean isOperatorOnly(String user) {
    return of(user).filter(factors -> factors.set().command().operatorOnly()).isPresent();
  }

  long challengeKeyIndex() {
    return challengeKey().map(Indexed::index).orElse(0L);
  }

  /** Gives a command its effect, and returns what ends that effect. */
  private synchronized Runnable begin(long index, Command.SetSecondFactors set) {
    byUser.put(set.name(), new OfUser(new Indexed<>(index, set), Optional.empty()));
    return () -> end(set.name(), index);
  }

  /** A use ends only when a later command replaces it, or together with its factors. */
  private synchronized Runnable begin(long index, Command.UseSecondFactors use) {
    byUser.computeIfPresent(
        use.name(),
        (user, before) -> new OfUser(before.set(), Optional.of(new Indexed<>(index, use))));
    return () -> {};
  }

  private synchronized Runnable begin(long index, Command.SetChallengeKey set) {
    challengeKey = Optional.of(new Indexed<>(index, set));
    return () -> {};
  }

  private synchronized void end(String user, long index) {
    byUser.computeIfPresent(
        user, (name, present) -> present.set().index() == index ? null : present);
  }
}
