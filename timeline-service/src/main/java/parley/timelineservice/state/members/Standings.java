package parley.timelineservice.state.members;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Standing;
import parley.timelineservice.state.collections.NameTable;
import parley.timelineservice.state.core.Effect;
import parley.timelineservice.state.core.InForce;

/**
 * Who waits, is suspended, administers or is staff, and which names are free again. All follows
 * from entries in force. The replica's loop changes it, and any thread may read it meanwhile. Each
 * read is atomic.
 */
public final class Standings {
  /**
   * A user's standing, and the rule that was named as its reason.
   *
   * @param index that of the command that gave it; 0 for a plain member
   * @param isApplicant whether the user has waited ever since signing up
   */
  public record Status(
      Standing standing, int rule, boolean membershipEnded, long index, boolean isApplicant) {
    static final Status MEMBER = new Status(Standing.MEMBER, 0, false, 0);

    Status(Standing standing, int rule, boolean membershipEnded, long index) {
      this(standing, rule, membershipEnded, index, false);
    }
  }

  /** Why a waiting user wants to join, and the index of its command. */
  public record JoinReason(String text, long index) {}

  private final Map<String, Status> own = new LinkedHashMap<>();

  /** The suspensions that cover {@link #own} while a deletion is pending. */
  private final Map<String, Status> untilDeleted = new LinkedHashMap<>();

  private final Map<Standing, Set<String>> byStanding = new EnumMap<>(Standing.class);
  private final Map<String, JoinReason> joinReasons = new TreeMap<>();

  /** The index of the SetStaff of each user who is staff, or was until a suspension. */
  private final Map<String, Long> staff = new TreeMap<>();

  /** The same for the SetStanding of administrators. */
  private final Map<String, Long> administrators = new TreeMap<>();

  /** The index of each removal that has freed a name, by the name in lower case. */
  private final Map<String, Long> freedNames = new TreeMap<>();

  public Standings(InForce inForce) {
    inForce
        .on(
            Command.SetStanding.class,
            (set, at) ->
                begin(
                    set.name(),
                    new Status(
                        set.standing(),
                        at.entry().deed().rule(),
                        set.membershipEnded(),
                        at.index())))
        .on(
            Command.SetStaff.class,
            (set, at) -> new Effect(Effect.put(this, staff, set.name(), at.index())))
        .on(
            Command.SetJoinReason.class,
            (set, at) ->
                new Effect(
                    Character.BYTES * set.text().length(),
                    Effect.put(
                        this, joinReasons, set.name(), new JoinReason(set.text(), at.index()))))
        .on(
            Command.RemoveUser.class,
            (remove, at) ->
                new Effect(
                    Effect.put(this, freedNames, NameTable.lowerCase(remove.name()), at.index())));
  }

  /** Returns the status of a user. A name that no user has counts as a plain member. */
  public synchronized Status status(String user) {
    return untilDeleted.getOrDefault(user, ownStatus(user));
  }

  /** Returns the status that a user has without a pending deletion. */
  synchronized Status ownStatus(String user) {
    return own.getOrDefault(user, Status.MEMBER);
  }

  /** Returns the standing in {@link #status}. */
  public Standing of(String user) {
    return status(user).standing();
  }

  /**
   * Returns whether a user waits and was never a member. Such a user has left no trace, and does
   * not exist for members.
   */
  public boolean isApplicant(String user) {
    return status(user).isApplicant();
  }

  /** Returns whether a user is a member who has been made to wait. */
  public boolean wasMember(String user) {
    return of(user) == Standing.WAITING && !isApplicant(user);
  }

  public synchronized boolean isDeletionPending(String user) {
    return untilDeleted.containsKey(user);
  }

  /** Returns whether a name is that of an administrator or a host. */
  public boolean administers(String name) {
    return Deed.isHost(name) || of(name) == Standing.ADMINISTRATOR;
  }

  /** Ignores a pending deletion, which another administrator could undo after a takeover. */
  public boolean isAdministrator(String user) {
    return ownStatus(user).standing() == Standing.ADMINISTRATOR;
  }

  /** Returns whether a user is staff. Such a user is a member, and has a password. */
  public synchronized boolean isStaff(String user) {
    return staffSince(user) != 0 && of(user) != Standing.SUSPENDED;
  }

  /** Returns whether a user is staff or an administrator. */
  public boolean isOfficial(String user) {
    return isStaff(user) || administers(user);
  }

  /** Does the same, but also counts a user who was that until a suspension. */
  public synchronized boolean hasRole(String user) {
    return staff.containsKey(user) || administrators.containsKey(user);
  }

  /** Returns the index at which a user became staff, also a suspended one; 0 for others. */
  public synchronized long staffSince(String user) {
    return staff.getOrDefault(user, 0L);
  }

  /** Returns the index at which a suspended user had become an administrator; 0 for others. */
  public synchronized long suspendedAdministratorSince(String user) {
    return ownStatus(user).standing() == Standing.SUSPENDED
        ? administrators.getOrDefault(user, 0L)
        : 0;
  }

  /** Returns the users with a standing other than that of a plain member, by name. */
  public synchronized List<String> users(Standing standing) {
    return List.copyOf(byStanding.getOrDefault(standing, Set.of()));
  }

  /** Returns the number of {@link #users} with a standing. */
  public synchronized int count(Standing standing) {
    return byStanding.getOrDefault(standing, Set.of()).size();
  }

  public synchronized Optional<JoinReason> joinReason(String user) {
    return Optional.ofNullable(joinReasons.get(user));
  }

  /**
   * Returns the index of the removal that has freed a name, in any case; 0 if it is taken, or was
   * never used.
   */
  public synchronized long freedAt(String name) {
    return freedNames.getOrDefault(NameTable.lowerCase(name), 0L);
  }

  /** Gives a user a status. */
  public synchronized Effect begin(String user, Status status) {
    own.put(user, status);
    reindex(user);
    if (status.standing() == Standing.ADMINISTRATOR) {
      administrators.put(user, status.index());
    }
    return new Effect(() -> end(user, status));
  }

  private synchronized void end(String user, Status status) {
    administrators.remove(user, status.index());
    own.remove(user, status);
    reindex(user);
  }

  /** Suspends a user whose deletion is pending. */
  public synchronized void beginDeletion(String user, int rule, long index) {
    untilDeleted.put(user, new Status(Standing.SUSPENDED, rule, false, index));
    reindex(user);
  }

  public synchronized void endDeletion(String user) {
    untilDeleted.remove(user);
    reindex(user);
  }

  private void reindex(String user) {
    byStanding.values().forEach(users -> users.remove(user));
    if (of(user) != Standing.MEMBER) {
      byStanding.computeIfAbsent(of(user), first -> new TreeSet<>()).add(user);
    }
  }
}
