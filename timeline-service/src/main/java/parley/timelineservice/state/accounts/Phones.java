package parley.timelineservice.state.accounts;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.TokenDigest;
import parley.timelineservice.state.core.Effect;
import parley.timelineservice.state.core.InForce;

/**
 * All that a frontend needs to let phones ring: the subscriptions, the cluster's key, and the mark
 * up to which it has sent. They follow from entries in force. The replica's loop changes it, and
 * any thread may read it meanwhile.
 */
public final class Phones {
  // Approximate sizes in a JVM with compressed pointers.
  private static final int SUBSCRIPTION_BYTES = 200;

  /** By user, with at most one for each token. A user has few, and a list is smaller than a map. */
  private final Map<String, List<Indexed<Command.SetPush>>> subscriptions = new LinkedHashMap<>();

  private Optional<Indexed<Command.SetPushKey>> key = Optional.empty();
  private Optional<Indexed<Command.MarkPushed>> mark = Optional.empty();

  public Phones(InForce inForce) {
    inForce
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

  /** Returns the subscription of a token. */
  public synchronized Optional<Indexed<Command.SetPush>> of(String user, TokenDigest token) {
    return allOf(user).filter(one -> one.command().tokenId().equals(token)).findFirst();
  }

  /** Returns the index of a token's subscription; 0 for none. */
  long indexOf(String user, TokenDigest token) {
    return of(user, token).map(Indexed::index).orElse(0L);
  }

  /**
   * Returns the subscription of a token, unless it was made for an earlier key. Such a one stays in
   * force until it is replaced or its token ends, so that a new key need not erase them all at
   * once.
   */
  public synchronized Optional<Indexed<Command.SetPush>> reachable(String user, TokenDigest token) {
    boolean isFirstKey = key().map(Command.SetPushKey::isFirst).orElse(true);
    return of(user, token).filter(one -> isFirstKey || one.index() > keyIndex());
  }

  /** Returns whether one of the user's tokens has a subscription. */
  public synchronized boolean has(String user) {
    return subscriptions.containsKey(user);
  }

  /** Returns the key by which push services know the cluster. */
  public synchronized Optional<Command.SetPushKey> key() {
    return key.map(Indexed::command);
  }

  /** Returns the index of the key in force; 0 for none. */
  synchronized long keyIndex() {
    return key.map(Indexed::index).orElse(0L);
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
    return mark.map(Indexed::index).orElse(0L);
  }

  synchronized void add(long index, Command.SetPush set) {
    if (subscriptions.putIfAbsent(set.name(), List.of(new Indexed<>(index, set))) == null) {
      return;
    }
    var others = allOf(set.name()).filter(one -> !one.command().tokenId().equals(set.tokenId()));
    replace(set.name(), Stream.concat(others, Stream.of(new Indexed<>(index, set))).toList());
  }

  /** Ends the subscription at an index, unless a newer one has replaced it. */
  synchronized void remove(long index, Command.SetPush set) {
    replace(set.name(), allOf(set.name()).filter(one -> one.index() != index).toList());
  }

  private Stream<Indexed<Command.SetPush>> allOf(String user) {
    return subscriptions.getOrDefault(user, List.of()).stream();
  }

  private void replace(String user, List<Indexed<Command.SetPush>> all) {
    if (all.isEmpty()) {
      subscriptions.remove(user);
    } else {
      subscriptions.put(user, List.copyOf(all));
    }
  }

  private synchronized Effect set(long index, Command.SetPushKey set) {
    key = Optional.of(new Indexed<>(index, set));
    return Effect.LASTING;
  }

  private synchronized Effect set(long index, Command.MarkPushed marked) {
    mark = Optional.of(new Indexed<>(index, marked));
    return Effect.LASTING;
  }
}
