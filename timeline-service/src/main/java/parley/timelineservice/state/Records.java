package parley.timelineservice.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.RecordKind;

/**
 * The records of all users and groups: the {@link Command.Put} commands in force. The replica's
 * loop changes them, and any thread may read them meanwhile. Each read is atomic.
 */
public final class Records {
  /** A record and the index of its command. */
  public record Stored(long index, Command.Put put) {}

  private record Id(String owner, int kind, long key) {
    Id(GroupRef group, Command.RecordWrite write) {
      this(write.ownerIn(group), write.kind(), write.key());
    }
  }

  private final NavigableMap<Id, Stored> byOwner =
      new TreeMap<>(
          Comparator.comparing(Id::owner).thenComparingInt(Id::kind).thenComparingLong(Id::key));
  private final NavigableSet<Id> byKey =
      new TreeSet<>(
          Comparator.comparingInt(Id::kind).thenComparingLong(Id::key).thenComparing(Id::owner));

  Records() {}

  /** Returns an owner's records of a kind, ordered by key. */
  public synchronized List<Stored> of(String owner, int kind) {
    return List.copyOf(range(owner, kind, kind));
  }

  /** Finds one record. */
  public synchronized Optional<Stored> find(String owner, RecordKind kind, long key) {
    return Optional.ofNullable(byOwner.get(new Id(owner, kind.number(), key)));
  }

  /** Returns the first owners after a name who have a record with this kind and key. */
  public synchronized List<String> owners(int kind, long key, String afterOwner, int limit) {
    List<String> owners = new ArrayList<>();
    for (Id id : byKey.tailSet(new Id(afterOwner, kind, key), false)) {
      if (id.kind() != kind || id.key() != key || owners.size() == limit) {
        break;
      }
      owners.add(id.owner());
    }
    return owners;
  }

  /** Does the same for any key. */
  public synchronized List<String> owners(int kind, String afterOwner, int limit) {
    return byKey.tailSet(new Id("", kind, Long.MIN_VALUE)).stream()
        .takeWhile(id -> id.kind() == kind)
        .map(Id::owner)
        .filter(owner -> owner.compareTo(afterOwner) > 0)
        .distinct()
        .sorted()
        .limit(limit)
        .toList();
  }

  /** Returns the index of the record that a command would replace; 0 if there is none. */
  synchronized long indexOf(GroupRef group, Command.RecordWrite write) {
    Stored stored = byOwner.get(new Id(group, write));
    return stored == null ? 0 : stored.index();
  }

  /** Returns an owner's records of all kinds. */
  synchronized List<Stored> allOf(String owner) {
    return List.copyOf(range(owner, Integer.MIN_VALUE, Integer.MAX_VALUE));
  }

  private Collection<Stored> range(String owner, int firstKind, int lastKind) {
    return byOwner
        .subMap(
            new Id(owner, firstKind, Long.MIN_VALUE),
            true,
            new Id(owner, lastKind, Long.MAX_VALUE),
            true)
        .values();
  }

  synchronized void add(long index, GroupRef group, Command.Put put) {
    Id id = new Id(group, put);
    byOwner.put(id, new Stored(index, put));
    byKey.add(id);
  }

  /** Removes the record at an index, unless a newer one has replaced it. */
  synchronized void remove(long index, GroupRef group, Command.Put put) {
    if (indexOf(group, put) == index) {
      byOwner.remove(new Id(group, put));
      byKey.remove(new Id(group, put));
    }
  }
}
