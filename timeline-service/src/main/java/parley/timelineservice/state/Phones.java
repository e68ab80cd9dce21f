package parley.timelineservice.state;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.CommandTable;
import parley.log.TokenDigest;

/**
 * All that a frontend needs to let phones ring: the subscriptions, the cluster's key, and the mark
 * up to which it has sent. They follow from entries in force, as the {@link Community} does. The
 * replica's loop changes it, and any thread may read it meanwhile.
 */
public final class Phones {
  // Approximate sizes in a JVM with compressed pointers.
  private static final int SUBSCRIPTION_BYTES = 200;

  /** A command in force, and its index. */
  public record InForce<C extends Command>(long index, C command) {}

  /** By user, with at most one for each token. A user has few, and a list is smaller than a map. */
  private final Map<String, List<InForce<Command.SetPush>>> subscriptions = new LinkedHashMap<>();

  private Optional<InForce<Command.SetPushKey>> key = Optional.empty();
  private Optional<InForce<Command.MarkPushed>> mark = Optional.empty();

  Phones() {}

  /** Returns the subscription of a token. */
  public synchronized Optional<InForce<Command.SetPush>> of(String user, TokenDigest token) {
    return allOf(user).filter(one -> one.command().tokenId().equals(token)).findFirst();
  }

  /**
   * Returns the subscription of a token, unless it was made for an earlier key. Such a one stays in
   * force until it is replaced or its token ends, so that a new key need not erase them all at
   * once.
   */
  public synchronized Optional<InForce<Command.SetPush>> reachable(String user, TokenDigest token) {
    boolean isFirstKey = key().map(Command.SetPushKey::isFirst).orElse(true);
    return of(user, token).filter(one -> isFirstKey || one.index() > keyIndex());
  }

  /** Returns whether one of the user's tokens has a subscription. */
  public synchronized boolean has(String user) {
    return subscriptions.containsKey(user);
  }

  /** Returns the key by which push services know the cluster. */
  public synchronized Optional<Command.SetPushKey> key() {
    return key.map(InForce::command);
  }

  /** Returns the index of the key in force; 0 for none. */
  synchronized long keyIndex() {
    return key.map(InForce::index).orElse(0L);
  }

  synchronized boolean isReplacedBy(Command.SetPushKey set) {
    return key().map(set::succeeds).orElseGet(set::isFirst);
  }

  /** Returns the index up to which phones have got all news. No phone was there before the key. */
  public synchronized long pushedIndex() {
    return Math.max(
        keyIndex(), mark.map(last -> Math.min(last.command().index(), last.index())).orElse(0L));
  }

  /** Returns the index of the mark in force; 0 for none. */
  synchronized long markIndex() {
    return mark.map(InForce::index).orElse(0L);
  }

  synchronized void add(long index, Command.SetPush set) {
    if (subscriptions.putIfAbsent(set.name(), List.of(new InForce<>(index, set))) == null) {
      return;
    }
    var others = allOf(set.name()).filter(one -> !one.command().tokenId().equals(set.tokenId()));
    replace(set.name(), Stream.concat(others, Stream.of(new InForce<>(index, set))).toList());
  }

  /** Ends the subscription at an index, unless a newer one has replaced it. */
  synchronized void remove(long index, Command.SetPush set) {
    replace(set.name(), allOf(set.name()).filter(one -> one.index() != index).toList());
  }

  private Stream<InForce<Command.SetPush>> allOf(String user) {
    return subscriptions.getOrDefault(user, List.of()).stream();
  }

  private void replace(String user, List<InForce<Command.SetPush>> all) {
    if (all.isEmpty()) {
      subscriptions.remove(user);
    } else {
      subscriptions.put(user, List.copyOf(all));
    }
  }

  private synchronized Effect set(long index, Command.SetPushKey set) {
    key = Optional.of(new InForce<>(index, set));
    return Effect.LASTING;
  }

  private synchronized Effect set(long index, Command.MarkPushed marked) {
    mark = Optional.of(new InForce<>(index, marked));
    return Effect.LASTING;
  }

  void register(CommandTable<Change.CameIntoForce, Effect> effects) {
    effects
        .on(
            Command.SetPush.class,
            (set, at) -> {
              long index = at.index();
              add(index, set);
              return new Effect(SUBSCRIPTION_BYTES + set.bytes(), () -> remove(index, set));
            })
        .on(Command.SetPushKey.class, (set, at) -> set(at.index(), set))
        .on(Command.MarkPushed.class, (marked, at) -> set(at.index(), marked));
  }
}
