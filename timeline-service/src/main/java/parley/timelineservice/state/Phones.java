package parley.timelineservice.state;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import parley.log.Command;
import parley.log.TokenDigest;

/**
 * All that a frontend needs to let phones ring: the subscriptions, the cluster's key, and the mark
 * up to which it has sent. They follow from entries in force, as the {@link Community} does. The
 * replica's loop changes it, and any thread may read it meanwhile.
 */
public final class Phones {
  /** A command in force, and its index. */
  public record InForce<C extends Command>(long index, C command) {}

  /** By user, and then by the digest of the token. */
  private final Map<String, Map<TokenDigest, InForce<Command.SetPush>>> subscriptions =
      new LinkedHashMap<>();

  private Optional<InForce<Command.SetPushKey>> key = Optional.empty();
  private Optional<InForce<Command.MarkPushed>> mark = Optional.empty();

  Phones() {}

  /** Returns the subscription of a token. */
  public synchronized Optional<InForce<Command.SetPush>> of(String user, TokenDigest token) {
    return Optional.ofNullable(subscriptions.getOrDefault(user, Map.of()).get(token));
  }

  /** Returns whether one of the user's tokens has a subscription. */
  public synchronized boolean has(String user) {
    return subscriptions.containsKey(user);
  }

  /** Returns the key by which push services know the cluster. */
  public synchronized Optional<Command.SetPushKey> key() {
    return key.map(InForce::command);
  }

  /** Returns the index up to which phones have got all news. No phone was there before the key. */
  public synchronized long pushedIndex() {
    return Math.max(
        key.map(InForce::index).orElse(0L),
        mark.map(last -> Math.min(last.command().index(), last.index())).orElse(0L));
  }

  /** Returns the index of the mark in force; 0 for none. */
  synchronized long markIndex() {
    return mark.map(InForce::index).orElse(0L);
  }

  synchronized void add(long index, Command.SetPush set) {
    subscriptions
        .computeIfAbsent(set.name(), first -> new LinkedHashMap<>(2))
        .put(set.tokenId(), new InForce<>(index, set));
  }

  /** Ends the subscription at an index, unless a newer one has replaced it. */
  synchronized void remove(long index, Command.SetPush set) {
    subscriptions.get(set.name()).remove(set.tokenId(), new InForce<>(index, set));
    subscriptions.remove(set.name(), Map.of());
  }

  synchronized void set(long index, Command.SetPushKey set) {
    key = Optional.of(new InForce<>(index, set));
  }

  synchronized void set(long index, Command.MarkPushed marked) {
    mark = Optional.of(new InForce<>(index, marked));
  }
}
