package parley.timelineservice.state.records;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.RecordKind;
import parley.timelineservice.state.core.Effect;
import parley.timelineservice.state.core.InForce;

/**
 * The records of all users and groups: the {@link Command.Put} commands in force. The replica's
 * loop changes them, and any thread may read them meanwhile. Each read is atomic.
 */
public final class Records {
  // Approximate sizes in a JVM with compressed pointers.
  private static final int RECORD_BYTES = 100;

  /** A record and the index of its command. */
  public record Stored(long index, Command.Put put) {}

  private record Id(String owner, int kind, long key) {
    Id(GroupRef group, Command.RecordWrite write) {
      this(write.ownerIn(group), write.kind(), write.key());
    }

    // Chained comparators would slow down the start of a large community.
    int compareOwnerFirst(Id other) {
      int order =
          kind == other.kind ? owner.compareTo(other.owner) : Integer.compare(kind, other.kind);
      return order == 0 ? Long.compare(key, other.key) : order;
    }

    int compareKeyFirst(Id other) {
      return kind == other.kind && key != other.key
          ? Long.compare(key, other.key)
          : compareOwnerFirst(other);
    }
  }

  private final NavigableMap<Id, Stored> byOwner = new TreeMap<>(Id::compareOwnerFirst);
  private final NavigableSet<Id> byKey = new TreeSet<>(Id::compareKeyFirst);

  /** All kinds that were ever stored, including those of later releases. */
  private final NavigableSet<Integer> kinds = new TreeSet<>();

  /** The records that no read has needed yet. A start sorts them at once, which is faster. */
  private final List<Map.Entry<Id, Stored>> unindexed = new ArrayList<>();

  public Records(InForce inForce) {
    inForce.on(
        Command.Put.class,
        (put, at) -> {
          long index = at.index();
          GroupRef group = at.entry().group();
          add(index, group, put);
          return new Effect(RECORD_BYTES + put.bytes(), () -> remove(index, group, put));
        });
  }

  /** Returns an owner's records of a kind, ordered by key. */
  public synchronized List<Stored> of(String owner, int kind) {
    return List.copyOf(range(owner, kind));
  }

  /** Finds one record. */
  public synchronized Optional<Stored> find(String owner, RecordKind kind, long key) {
    return Optional.ofNullable(byOwner().get(new Id(owner, kind.number(), key)));
  }

  /** Returns the index of a record; 0 if there is none. */
  public long indexOf(String owner, RecordKind kind, long key) {
    return find(owner, kind, key).map(Stored::index).orElse(0L);
  }

  /** Returns the index of the record that a command would replace; 0 if there is none. */
  synchronized long indexOf(GroupRef group, Command.RecordWrite write) {
    Stored stored = byOwner().get(new Id(group, write));
    return stored == null ? 0 : stored.index();
  }

  /** Returns whether single sign-on has paused a user's invitations and standing. */
  public boolean isOnHold(String user) {
    return find(user, RecordKind.SIGN_ON_HOLD, 0).isPresent();
  }

  /** Returns whether a post is pinned in its group, or else on its author's profile. */
  public boolean isPinned(long post, String author, GroupRef group) {
    String owner = group.name().isEmpty() ? author : group.name();
    return find(owner, RecordKind.PIN, post).isPresent();
  }

  /** Returns the first owners after a name who have a record with this kind and key. */
  public synchronized List<String> owners(int kind, long key, String afterOwner, int limit) {
    List<String> owners = new ArrayList<>();
    for (Id id : byKey().tailSet(new Id(afterOwner, kind, key), false)) {
      if (id.kind() != kind || id.key() != key || owners.size() == limit) {
        break;
      }
      owners.add(id.owner());
    }
    return owners;
  }

  /** Returns the first records of a kind whose keys lie in a range, which excludes its end. */
  public synchronized List<Stored> withKeys(RecordKind kind, long fromKey, long toKey, int limit) {
    List<Stored> found = new ArrayList<>();
    for (Id id : byKey().tailSet(new Id("", kind.number(), fromKey), true)) {
      if (id.kind() != kind.number() || id.key() >= toKey || found.size() == limit) {
        break;
      }
      found.add(byOwner.get(id));
    }
    return found;
  }

  /** Does the same as {@link #owners(int, long, String, int)} for any key. */
  public synchronized List<String> owners(int kind, String afterOwner, int limit) {
    List<String> owners = new ArrayList<>();
    Id id = byOwner().higherKey(new Id(afterOwner, kind, Long.MAX_VALUE));
    while (id != null && id.kind() == kind && owners.size() < limit) {
      owners.add(id.owner());
      id = byOwner().higherKey(new Id(id.owner(), kind, Long.MAX_VALUE));
    }
    return owners;
  }

  /** Returns the first records with this kind and key after an owner, ordered by owner. */
  public synchronized Map<String, Stored> page(int kind, long key, String afterOwner, int limit) {
    Map<String, Stored> page = new LinkedHashMap<>();
    for (String owner : owners(kind, key, afterOwner, limit)) {
      page.put(owner, byOwner().get(new Id(owner, kind, key)));
    }
    return page;
  }

  /** Returns an owner's records, ordered by kind and then by key. */
  public synchronized List<Stored> allOf(String owner) {
    return kinds.stream().flatMap(kind -> range(owner, kind).stream()).toList();
  }

  private Collection<Stored> range(String owner, int kind) {
    return byOwner()
        .subMap(
            new Id(owner, kind, Long.MIN_VALUE), true, new Id(owner, kind, Long.MAX_VALUE), true)
        .values();
  }

  private NavigableMap<Id, Stored> byOwner() {
    index();
    return byOwner;
  }

  private NavigableSet<Id> byKey() {
    index();
    return byKey;
  }

  synchronized void add(long index, GroupRef group, Command.Put put) {
    unindexed.add(Map.entry(new Id(group, put), new Stored(index, put)));
    kinds.add(put.kind());
  }

  /** Indexes the added records. The sort is stable, so a newer one replaces an older one. */
  public synchronized void index() {
    if (unindexed.isEmpty()) {
      return;
    }
    unindexed.sort(Map.Entry.comparingByKey(Id::compareOwnerFirst));
    for (Map.Entry<Id, Stored> added : unindexed) {
      byOwner.put(added.getKey(), added.getValue());
      byKey.add(added.getKey());
    }
    unindexed.clear();
  }

  /** Removes the record at an index, unless a newer one has replaced it. */
  synchronized void remove(long index, GroupRef group, Command.Put put) {
    if (indexOf(group, put) == index) {
      byOwner.remove(new Id(group, put));
      byKey.remove(new Id(group, put));
    }
  }
}
