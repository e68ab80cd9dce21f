package parley.timelineservice.state;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.collections.Long2ObjectHashMap;
import parley.log.Command;
import parley.log.CommandTable;
import parley.log.CommunitySettings;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.PendingDeletion;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.log.WriteRule;
import parley.timelineservice.state.sheets.Sheets;

/**
 * The settings of the community, standings, staff, reasons to join, freed names, blocks, locks,
 * invitations, open reports, closed threads, assets, phones, second factors, records, sign-up
 * sheets and the settings of groups. All of it follows from the entries that are <em>in force</em>:
 * the last {@code SetCommunity}, each block that has not ended, and so on. So storage keeps only
 * their indexes, and a start reads these entries again, in order.
 *
 * <p>The replica's loop changes it, and any thread may read it meanwhile. A new entry comes into
 * force before the one that it replaces ends. So no reader sees a closed community open in between.
 */
public final class Community {

  // Approximate sizes in a JVM with compressed pointers.
  private static final int ENTRY_BYTES = 300;

  /**
   * The settings in force.
   *
   * @param index that of their command; 0 if there is none
   */
  public record Settings(CommunitySettings settings, long index) {}

  /**
   * A user's standing, and the rule that was named as its reason.
   *
   * @param index that of the command that gave it; 0 for a plain member
   */
  public record Status(Standing standing, int rule, boolean membershipEnded, long index) {
    static final Status MEMBER = new Status(Standing.MEMBER, 0, false, 0);
  }

  /** Why a waiting user wants to join, and the index of its command. */
  record JoinReason(String text, long index) {}

  /** The command that has closed a thread. */
  public record Closure(long index, String by) {}

  /** The command of an asset, with its index and its cluster time. */
  public record StoredAsset(long index, long timeMs, Command.SetAsset command) {}

  private record Report(String name, String about) {}

  /** An entry in force: its user, the memory that it takes, and how it ends. */
  private record InForce(String user, int bytes, Runnable end) {}

  private final StateChecksum checksum;
  private final Groups groups;
  private final Long2ObjectHashMap<InForce> inForce = new Long2ObjectHashMap<>();
  private final Map<String, Status> standings = new LinkedHashMap<>();

  /** The suspensions that cover {@link #standings} while a deletion is pending. */
  private final Map<String, Status> untilDeleted = new LinkedHashMap<>();

  private final Map<Standing, Set<String>> byStanding = new EnumMap<>(Standing.class);
  private final Map<String, JoinReason> joinReasons = new TreeMap<>();

  /** The index of the SetStaff of each user who is staff, or was until a suspension. */
  private final Map<String, Long> staff = new TreeMap<>();

  /** The same for the SetStanding of administrators. */
  private final Map<String, Long> administrators = new TreeMap<>();

  /** By the index of the thread's first post. */
  private final Map<Long, Closure> closures = new TreeMap<>();

  private final Map<Integer, StoredAsset> assets = new TreeMap<>();

  /** The index of each removal that has freed a name, by the name in lower case. */
  private final Map<String, Long> freedNames = new TreeMap<>();

  /** The index of each block, by the user who blocks and then the blocked one. */
  private final Map<String, Map<String, Long>> blocks = new LinkedHashMap<>();

  /** The same, by the blocked user first. */
  private final Map<String, Map<String, Long>> blockers = new LinkedHashMap<>();

  private final Invitations invitations = new Invitations();
  private final Phones phones = new Phones();
  private final SecondFactors secondFactors = new SecondFactors();
  private final Records records = new Records();
  private final AccountLocks locks = new AccountLocks();
  private final Retention retention = new Retention();
  private final Sheets sheets = new Sheets();
  private final NavigableMap<Long, Report> reports = new TreeMap<>();
  private final Map<String, Set<Long>> reportsByUser = new LinkedHashMap<>();
  private final Map<String, Integer> timesReported = new LinkedHashMap<>();
  private final CommandTable<Change.CameIntoForce, Effect> effects = new CommandTable<>();
  private volatile Settings settings = new Settings(CommunitySettings.OPEN, 0);
  private volatile LastRestore lastRestore = LastRestore.NONE;
  private long bytes;

  Community(StateChecksum checksum, Groups groups) {
    this.groups = groups;
    this.checksum = checksum;
    groups.register(effects);
    invitations.register(effects);
    phones.register(effects);
    secondFactors.register(effects);
    records.register(effects);
    locks.register(effects);
    retention.register(effects);
    sheets.register(effects);
    registerSettings();
    registerPeople();
  }

  // ------------------------------------------------------------------ reading

  public Settings settings() {
    return settings;
  }

  /** Returns whether only members read. */
  public boolean isClosed() {
    return settings.settings().closed();
  }

  CommunitySettings.Joiners joiners() {
    return settings.settings().joiners();
  }

  public Invitations invitations() {
    return invitations;
  }

  public Phones phones() {
    return phones;
  }

  public SecondFactors secondFactors() {
    return secondFactors;
  }

  public AccountLocks locks() {
    return locks;
  }

  public Retention retention() {
    return retention;
  }

  public LastRestore lastRestore() {
    return lastRestore;
  }

  public Sheets sheets() {
    return sheets;
  }

  public Records records() {
    return records;
  }

  /** Returns the status of a user. A name that no user has counts as a plain member. */
  public synchronized Status status(String user) {
    return untilDeleted.getOrDefault(user, standings.getOrDefault(user, Status.MEMBER));
  }

  /** Returns the status that a user has without a pending deletion. */
  synchronized Status ownStatus(String user) {
    return standings.getOrDefault(user, Status.MEMBER);
  }

  public synchronized boolean isDeletionPending(String user) {
    return untilDeleted.containsKey(user);
  }

  /** Returns the standing in {@link #status}. */
  public Standing standing(String user) {
    return status(user).standing();
  }

  /** Returns whether a user is staff. Such a user is a member, and has a password. */
  public synchronized boolean isStaff(String user) {
    return staffSince(user) != 0 && standing(user) != Standing.SUSPENDED;
  }

  /**
   * Returns whether the settings allow messages among these people. Suspended staff count, because
   * a refusal would reveal the suspension.
   */
  public synchronized boolean allowsTalk(String user, List<String> others) {
    return WriteRule.allowsTalk(
        settings.settings(),
        Stream.concat(Stream.of(user), others.stream())
            .anyMatch(name -> staff.containsKey(name) || administrators.containsKey(name)));
  }

  /** Returns the index at which a suspended user had become an administrator; 0 for others. */
  synchronized long suspendedAdministratorSince(String user) {
    return ownStatus(user).standing() == Standing.SUSPENDED
        ? administrators.getOrDefault(user, 0L)
        : 0;
  }

  /** Finds what has closed the thread that begins at an index. */
  public synchronized Optional<Closure> closure(long root) {
    return Optional.ofNullable(closures.get(root));
  }

  /** Returns the newest version of each asset, by its kind. */
  public synchronized Map<Integer, StoredAsset> assets() {
    return new TreeMap<>(assets);
  }

  /** Returns whether a user is staff or an administrator. */
  public boolean isOfficial(String user) {
    return isStaff(user) || administers(user);
  }

  /** Returns the index at which a user became staff, also a suspended one; 0 for others. */
  synchronized long staffSince(String user) {
    return staff.getOrDefault(user, 0L);
  }

  /** Returns whether single sign-on has paused a user's invitations and standing. */
  public boolean isOnHold(String user) {
    return records.find(user, RecordKind.SIGN_ON_HOLD, 0).isPresent();
  }

  /** Returns whether a post is pinned in its group, or else on its author's profile. */
  public boolean isPinned(long post, String author, GroupRef group) {
    String owner = group.name().isEmpty() ? author : group.name();
    return records.find(owner, RecordKind.PIN, post).isPresent();
  }

  /** Returns whether a name is that of an administrator or a host. */
  boolean administers(String name) {
    return Deed.isHost(name) || standing(name) == Standing.ADMINISTRATOR;
  }

  /** Returns the users with a standing other than that of a plain member, by name. */
  public synchronized List<String> users(Standing standing) {
    return List.copyOf(byStanding.getOrDefault(standing, Set.of()));
  }

  /** Returns the number of {@link #users} with a standing. */
  public synchronized int count(Standing standing) {
    return byStanding.getOrDefault(standing, Set.of()).size();
  }

  synchronized Optional<JoinReason> joinReason(String user) {
    return Optional.ofNullable(joinReasons.get(user));
  }

  /**
   * Returns the index of the removal that has freed a name, in any case; 0 if it is taken, or was
   * never used.
   */
  synchronized long freedAt(String name) {
    return freedNames.getOrDefault(NameTable.lowerCase(name), 0L);
  }

  /** Returns the users whom a user blocks. */
  public synchronized List<String> blockedBy(String user) {
    return List.copyOf(blocks.getOrDefault(user, Map.of()).keySet());
  }

  /** Returns the users who block a user. */
  public synchronized List<String> blockersOf(String user) {
    return List.copyOf(blockers.getOrDefault(user, Map.of()).keySet());
  }

  /** Returns whether a user blocks anybody, or is blocked. */
  synchronized boolean hasBlocks(String user) {
    return blocks.containsKey(user) || blockers.containsKey(user);
  }

  /** Returns whether one of two users blocks the other. */
  boolean parts(String user, String other) {
    return blocksSince(user, other) != 0 || blocksSince(other, user) != 0;
  }

  /** Returns the index at which a block began; 0 if there is none. */
  public synchronized long blocksSince(String user, String blocked) {
    return blocks.getOrDefault(user, Map.of()).getOrDefault(blocked, 0L);
  }

  /**
   * Returns the indexes of the newest open reports, newest first. An administrator gets none that
   * is about this administrator.
   */
  public List<Long> reportsFor(String administrator, int limit) {
    return reportsFor(administrator, Long.MAX_VALUE, limit);
  }

  /** Does the same for the reports up to an index. */
  public synchronized List<Long> reportsFor(String administrator, long upToIndex, int limit) {
    return Stream.iterate(reports.floorKey(upToIndex), Objects::nonNull, reports::lowerKey)
        .filter(index -> isOpenReportFor(administrator, index))
        .limit(limit)
        .toList();
  }

  /** Returns how many open reports are about somebody else. */
  public synchronized int reportCountFor(String administrator) {
    return reports.size() - timesReported.getOrDefault(administrator, 0);
  }

  /** Returns whether a report is open, and about somebody else. */
  synchronized boolean isOpenReportFor(String administrator, long index) {
    return reports.containsKey(index) && !reports.get(index).about().equals(administrator);
  }

  /** Returns the indexes of the open reports about the users who pass. */
  List<Long> reportsAbout(Predicate<String> user) {
    return reports(report -> user.test(report.about()));
  }

  /** Returns the indexes of the open reports by a user. */
  synchronized List<Long> reportsBy(String user) {
    return List.copyOf(reportsByUser.getOrDefault(user, Set.of()));
  }

  /** Returns whether no entry is in force. */
  synchronized boolean isEmpty() {
    return inForce.isEmpty();
  }

  synchronized boolean isInForce(long index) {
    return inForce.containsKey(index);
  }

  /** Returns the indexes of the open reports by a user and about a user. */
  List<Long> reportsOf(String user) {
    return reports(report -> report.name().equals(user) || report.about().equals(user));
  }

  private synchronized List<Long> reports(Predicate<Report> which) {
    return reports.entrySet().stream()
        .filter(open -> which.test(open.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the indexes of the blocks by a user and of a user, ascending. */
  synchronized List<Long> blocksOf(String user) {
    List<Long> indexes = new ArrayList<>(blocks.getOrDefault(user, Map.of()).values());
    indexes.addAll(blockers.getOrDefault(user, Map.of()).values());
    return indexes.stream().sorted().toList();
  }

  /** Returns about how much memory the community takes. */
  synchronized long bytes() {
    return bytes;
  }

  // ------------------------------------------------------------------ changing

  /** Returns the user whom the entry names. */
  synchronized String make(Change.CameIntoForce came) {
    Command command = came.entry().command();
    Effect effect = effects.apply(command, came);
    InForce added = new InForce(command.user(), ENTRY_BYTES + effect.bytes(), effect.end());
    inForce.put(came.index(), added);
    bytes += added.bytes();
    checksum.addInForce(came.index());
    return added.user();
  }

  /** Returns the user whom the ended entry names. */
  synchronized String make(Change.ForceEnded ended) {
    InForce removed = inForce.remove(ended.index());
    removed.end().run();
    bytes -= removed.bytes();
    checksum.removeInForce(ended.index());
    return removed.user();
  }

  private void registerSettings() {
    effects
        .on(
            Command.SetCommunity.class,
            (set, at) -> {
              settings = new Settings(set.settings(), at.index());
              return Effect.LASTING;
            })
        .on(
            Command.SetAsset.class,
            (set, at) -> {
              assets.put(set.kind(), new StoredAsset(at.index(), at.entry().deed().timeMs(), set));
              return Effect.lasting(set.bytes());
            })
        .on(
            Command.NoteRestore.class,
            (note, at) -> {
              lastRestore = new LastRestore(at.index(), at.entry().deed().timeMs(), note);
              return Effect.LASTING;
            })
        .on(
            Command.SignOutEverybody.class,
            (step, at) -> {
              lastRestore = lastRestore.after(at.index(), step);
              return Effect.LASTING;
            })
        .on(
            Command.CloseThread.class,
            (close, at) ->
                new Effect(
                    put(closures, close.index(), new Closure(at.index(), at.entry().sender()))));
  }

  private void registerPeople() {
    effects
        .on(Command.Joining.class, (joining, at) -> join(joining, at.index()))
        .on(
            Command.SetStanding.class,
            (set, at) -> {
              Status status =
                  new Status(
                      set.standing(), at.entry().deed().rule(), set.membershipEnded(), at.index());
              return new Effect(stand(set.name(), status));
            })
        .on(
            Command.SetStaff.class,
            (set, at) -> {
              staff.put(set.name(), at.index());
              return new Effect(() -> staff.remove(set.name()));
            })
        .on(
            Command.SetJoinReason.class,
            (set, at) ->
                new Effect(
                    Character.BYTES * set.text().length(),
                    put(joinReasons, set.name(), new JoinReason(set.text(), at.index()))))
        .on(
            Command.RemoveUser.class,
            (remove, at) ->
                new Effect(put(freedNames, NameTable.lowerCase(remove.name()), at.index())))
        .on(
            Command.Block.class,
            (block, at) -> new Effect(block(block.name(), block.blocked(), at.index())))
        .on(
            Command.Report.class,
            (report, at) -> new Effect(open(new Report(report.name(), report.about()), at.index())))
        .on(
            Command.SetDeletion.class,
            (set, at) ->
                new Effect(
                    set.step() == Command.SetDeletion.Step.ERASE
                        ? retention.beginErasure(at.index(), PendingDeletion.nameIn(at.entry()))
                        : beginDeletion(new PendingDeletion(at.index(), at.entry()))));
  }

  /** Stores a value, and returns what removes it unless it has been replaced. */
  private static <K, V> Runnable put(Map<K, V> map, K key, V value) {
    map.put(key, value);
    return () -> map.remove(key, value);
  }

  private Effect join(Command.Joining joining, long index) {
    if (invitations.of(joining).isEmpty()) {
      return new Effect(stand(joining.user(), new Status(Standing.WAITING, 0, false, index)));
    }
    // A use ends only together with its invitation.
    invitations.use(joining, index);
    return Effect.LASTING;
  }

  private Runnable open(Report report, long index) {
    reports.put(index, report);
    timesReported.merge(report.about(), 1, Integer::sum);
    reportsByUser.computeIfAbsent(report.name(), first -> new TreeSet<>()).add(index);
    return () -> {
      reports.remove(index);
      timesReported.computeIfPresent(
          report.about(), (user, times) -> times == 1 ? null : times - 1);
      reportsByUser.get(report.name()).remove(index);
      reportsByUser.remove(report.name(), Set.of());
    };
  }

  private Runnable beginDeletion(PendingDeletion deletion) {
    Runnable end = retention.begin(deletion);
    String name = deletion.name();
    GroupRef group = deletion.entry().group();
    if (!group.isNone()) {
      groups.setHidden(group.id(), true);
      return () -> {
        end.run();
        groups.setHidden(group.id(), retention.deletionOf(name).isPresent());
      };
    }
    untilDeleted.put(
        name,
        new Status(Standing.SUSPENDED, deletion.entry().deed().rule(), false, deletion.index()));
    indexStanding(name);
    return () -> {
      end.run();
      untilDeleted.remove(name);
      indexStanding(name);
    };
  }

  private void indexStanding(String user) {
    byStanding.values().forEach(users -> users.remove(user));
    if (standing(user) != Standing.MEMBER) {
      byStanding.computeIfAbsent(standing(user), first -> new TreeSet<>()).add(user);
    }
  }

  private Runnable stand(String user, Status status) {
    standings.put(user, status);
    indexStanding(user);
    if (status.standing() == Standing.ADMINISTRATOR) {
      administrators.put(user, status.index());
    }
    return () -> {
      administrators.remove(user, status.index());
      standings.remove(user, status);
      indexStanding(user);
    };
  }

  private Runnable block(String user, String blocked, long index) {
    blocks.computeIfAbsent(user, first -> new LinkedHashMap<>(2)).put(blocked, index);
    blockers.computeIfAbsent(blocked, first -> new LinkedHashMap<>(2)).put(user, index);
    return () -> {
      remove(blocks, user, blocked);
      remove(blockers, blocked, user);
    };
  }

  private static void remove(Map<String, Map<String, Long>> pairs, String first, String second) {
    pairs.get(first).remove(second);
    pairs.remove(first, Map.of());
  }
}
