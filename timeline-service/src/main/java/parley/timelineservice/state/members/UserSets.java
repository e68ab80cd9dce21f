package parley.timelineservice.state.members;

import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.roaringbitmap.RoaringBitmap;
import parley.log.Command;
import parley.log.Standing;
import parley.timelineservice.state.collections.IdSet;
import parley.timelineservice.state.values.Account;

/**
 * Indexes users by the properties that queries select, so that listing a few of them reads no
 * others. It derives from the state, and is neither stored nor hashed. The replica's loop changes
 * it, and any thread may read it meanwhile.
 */
public final class UserSets {

  /** A property of a user. */
  public enum Kind {
    /** Neither removed nor a group. */
    PRESENT,
    WAITING,
    SUSPENDED,
    ADMINISTRATOR,
    STAFF,
    /** Has a push subscription. */
    PUSH,
    /** Uses single sign-on, and has a token. */
    SIGNED_ON
  }

  private final Map<Kind, RoaringBitmap> sets = new EnumMap<>(Kind.class);

  /** The hash code of a sign-on session in the upper half, and its user in the lower half. */
  private final NavigableSet<Long> sessions = new TreeSet<>();

  public UserSets() {
    for (Kind kind : Kind.values()) {
      sets.put(kind, new RoaringBitmap());
    }
  }

  /** Returns a view of the users with a property. */
  public IdSet with(Kind kind) {
    return IdSet.of(sets.get(kind), this);
  }

  /** Returns a copy of the present users who do not wait. It takes one bit for each user. */
  public synchronized RoaringBitmap admitted() {
    return RoaringBitmap.andNot(sets.get(Kind.PRESENT), sets.get(Kind.WAITING));
  }

  /** Returns a view of the users who have a token of a sign-on session with this hash code. */
  public IdSet withSession(int sessionHash) {
    return from -> {
      synchronized (this) {
        Long next = sessions.ceiling(sessionKey(sessionHash, from));
        return next != null && next >> Integer.SIZE == sessionHash ? next.intValue() : IdSet.END;
      }
    };
  }

  private static long sessionKey(int sessionHash, int user) {
    return (long) sessionHash << Integer.SIZE | user;
  }

  public synchronized void remove(int user) {
    sets.values().forEach(set -> set.remove(user));
  }

  private synchronized void set(Kind kind, int user, boolean isIn) {
    if (isIn) {
      sets.get(kind).add(user);
    } else if (!sets.get(kind).isEmpty()) {
      sets.get(kind).remove(user);
    }
  }

  /** Adds a user whom no entry in force names. */
  public void add(int user) {
    set(Kind.PRESENT, user, true);
  }

  /** Updates a present user's properties that follow from entries in force. */
  public void update(int user, Standing standing, boolean isStaff, boolean hasPush) {
    add(user);
    set(Kind.WAITING, user, standing == Standing.WAITING);
    set(Kind.SUSPENDED, user, standing == Standing.SUSPENDED);
    set(Kind.ADMINISTRATOR, user, standing == Standing.ADMINISTRATOR);
    set(Kind.STAFF, user, isStaff);
    set(Kind.PUSH, user, hasPush);
  }

  /** Updates the properties that follow from an account. */
  public synchronized void update(int user, Account before, Account after) {
    set(Kind.SIGNED_ON, user, after.isLinked() && !after.tokens().isEmpty());
    forEachSession(user, before, sessions::remove);
    forEachSession(user, after, sessions::add);
  }

  private static void forEachSession(int user, Account account, Consumer<Long> key) {
    if (account.isLinked()) {
      account.tokens().stream()
          .map(Account.GivenToken::token)
          .filter(Command.Token::hasSession)
          .forEach(token -> key.accept(sessionKey(Objects.hashCode(token.session()), user)));
    }
  }
}
