package parley.timelineservice.state.moderation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import parley.log.Command;
import parley.timelineservice.state.core.Effect;
import parley.timelineservice.state.core.InForce;

/**
 * The blocks between users, which follow from entries in force. The replica's loop changes them,
 * and any thread may read them meanwhile.
 */
public final class Blocks {
  /** The index of each block, by the user who blocks and then the blocked one. */
  private final Map<String, Map<String, Long>> byUser = new LinkedHashMap<>();

  /** The same, by the blocked user first. */
  private final Map<String, Map<String, Long>> byBlocked = new LinkedHashMap<>();

  public Blocks(InForce inForce) {
    inForce.on(
        Command.Block.class, (block, at) -> begin(block.name(), block.blocked(), at.index()));
  }

  /** Returns the index at which a block began; 0 if there is none. */
  public synchronized long since(String user, String blocked) {
    return byUser.getOrDefault(user, Map.of()).getOrDefault(blocked, 0L);
  }

  /** Returns whether one of two users blocks the other. */
  public boolean separate(String user, String other) {
    return since(user, other) != 0 || since(other, user) != 0;
  }

  /** Returns whether a user blocks anybody, or is blocked. */
  public synchronized boolean concern(String user) {
    return byUser.containsKey(user) || byBlocked.containsKey(user);
  }

  /** Returns the users whom a user blocks. */
  public synchronized List<String> blockedBy(String user) {
    return List.copyOf(byUser.getOrDefault(user, Map.of()).keySet());
  }

  /** Returns the users who block a user. */
  public synchronized List<String> blockersOf(String user) {
    return List.copyOf(byBlocked.getOrDefault(user, Map.of()).keySet());
  }

  /** Returns the indexes of the blocks by a user and of a user, ascending. */
  public synchronized List<Long> indexesOf(String user) {
    return Stream.of(byUser, byBlocked)
        .flatMap(blocks -> blocks.getOrDefault(user, Map.of()).values().stream())
        .sorted()
        .toList();
  }

  private synchronized Effect begin(String user, String blocked, long index) {
    byUser.computeIfAbsent(user, first -> new LinkedHashMap<>(2)).put(blocked, index);
    byBlocked.computeIfAbsent(blocked, first -> new LinkedHashMap<>(2)).put(user, index);
    return new Effect(() -> end(user, blocked));
  }

  private synchronized void end(String user, String blocked) {
    byUser.get(user).remove(blocked);
    byUser.remove(user, Map.of());
    byBlocked.get(blocked).remove(user);
    byBlocked.remove(blocked, Map.of());
  }
}
