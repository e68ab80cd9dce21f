package parley.timelineservice.state;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import parley.log.Command;
import parley.timelineservice.state.Phones.InForce;

/**
 * The second factors of all users, and the key of challenges. Frontends verify factors, so outcomes
 * depend only on whether a user has any. The replica's loop changes them, and any thread may read
 * them meanwhile.
 */
public final class SecondFactors {
  private final Map<String, InForce<Command.SetSecondFactors>> byUser = new TreeMap<>();
  private Optional<InForce<Command.SetChallengeKey>> challengeKey = Optional.empty();

  SecondFactors() {}

  /** Finds the command that has a user's second factors. */
  public synchronized Optional<InForce<Command.SetSecondFactors>> of(String user) {
    return Optional.ofNullable(byUser.get(user));
  }

  /** Finds the key, which a frontend creates when it first needs one. */
  public synchronized Optional<InForce<Command.SetChallengeKey>> challengeKey() {
    return challengeKey;
  }

  /** Returns the index of {@link #of}; 0 for a user without a second factor. */
  long indexOf(String user) {
    return of(user).map(InForce::index).orElse(0L);
  }

  boolean isOperatorOnly(String user) {
    return of(user).filter(factors -> factors.command().operatorOnly()).isPresent();
  }

  long challengeKeyIndex() {
    return challengeKey().map(InForce::index).orElse(0L);
  }

  /** Gives a command its effect, and returns what ends that effect. */
  synchronized Runnable begin(long index, Command.SetSecondFactors set) {
    byUser.put(set.name(), new InForce<>(index, set));
    return () -> end(set.name(), index);
  }

  synchronized Runnable begin(long index, Command.SetChallengeKey set) {
    challengeKey = Optional.of(new InForce<>(index, set));
    return () -> {};
  }

  private synchronized void end(String user, long index) {
    if (indexOf(user) == index) {
      byUser.remove(user);
    }
  }
}
