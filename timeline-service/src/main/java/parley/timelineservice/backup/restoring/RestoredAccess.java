package parley.timelineservice.backup.restoring;

import com.google.common.collect.Iterators;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import parley.common.host.RestoreReceipt;
import parley.common.host.Restriction;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.proto.store.BackupHeader;
import parley.timelineservice.state.Result;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.settings.Settings;
import parley.timelineservice.store.ReplicaStorage;

/**
 * Keeps a restore from giving anybody access back. It appends ordinary commands to the restored log
 * while the host is stopped, so no host ever serves the state without them.
 *
 * <p>All founders must hold the same log (R15). So the commands depend only on the backup and on
 * what they change, and both go into the id by which restored hosts recognize each other. Hosts
 * that have appended different commands form no cluster.
 *
 * @param restriction the community is at least this strict afterwards
 */
public record RestoredAccess(boolean keepsSignIns, Restriction restriction) {
  /** Leaves all access as it was saved. */
  public static final RestoredAccess UNCHANGED = new RestoredAccess(true, Restriction.NONE);

  /** No host has this number, so no frontend's producer is fenced. */
  private static final int NO_HOST = 0;

  private static final int USERS_PER_SLOT = 500;

  /**
   * Appends the commands after the replay of a whole backup.
   *
   * @return the new restriction; none if the backup was strict enough
   */
  Restriction appendTo(Replay replay, ReplicaStorage storage, BackupHeader header) {
    StateMachine timeline = storage.timeline();
    Community community = timeline.community();
    Settings.Current saved = community.settings().current();
    Restriction wanted = Restriction.of(saved.settings()).and(restriction);
    boolean restricts = !wanted.equals(Restriction.of(saved.settings()));
    boolean signsOut = !keepsSignIns && signedIn(community).hasNext();
    boolean raises = timeline.format() < EntryCodec.FLOOR_FORMAT;
    if (!restricts && !signsOut && !raises) {
      return Restriction.NONE;
    }
    RestoredAccess done = new RestoredAccess(!signsOut, restricts ? wanted : Restriction.NONE);
    long id = done.idAfter(header, raises);
    storage.changeBackupId(id);
    if (raises) {
      // This comes first, because an older format may lack the commands that close a community.
      // The backup itself is the way back, so the hosts need none before they serve (R18).
      replay.append(List.of(new Entry(0, 0, new Command.RaiseFormat(EntryCodec.FLOOR_FORMAT))));
    }
    long current = register(replay, id, 0);
    if (current != id) {
      register(replay, id, current); // It replaces the producer of an earlier restore.
    }
    if (restricts) {
      Command set =
          new Command.SetCommunity(
              saved.settings().with(wanted.closed(), wanted.joiners()), saved.index());
      Deed deed = new Deed("(host)", 0, RestoreReceipt.momentMs(header));
      replay.append(List.of(new Entry(id, timeline.nextSequence(id), true, deed, set)));
    }
    if (signsOut) {
      Iterators.partition(signedIn(community), USERS_PER_SLOT)
          .forEachRemaining(names -> replay.append(signOuts(names, id, timeline.nextSequence(id))));
    }
    return done.restriction;
  }

  /** Returns the producer that is current afterwards (R11). */
  private static long register(Replay replay, long producer, long replaces) {
    Entry entry = new Entry(producer, 0, new Command.Register(NO_HOST, replaces));
    return ((Result.Registered) replay.append(List.of(entry)).results().get(0)).current();
  }

  /** Returns the users with a token of any kind. A suspension or a deletion leaves none. */
  private static Iterator<String> signedIn(Community community) {
    return IntStream.range(0, community.users().created())
        .filter(user -> community.accounts().packed(user).hasTokens())
        .mapToObj(community.users()::name)
        .iterator();
  }

  private static List<Entry> signOuts(List<String> names, long producer, long firstSequence) {
    List<Entry> entries = new ArrayList<>();
    for (String name : names) {
      Command all = new Command.RemoveToken(name, ByteString.EMPTY);
      entries.add(new Entry(producer, firstSequence + entries.size(), true, all));
    }
    return entries;
  }

  private long idAfter(BackupHeader header, boolean raises) {
    return Hashing.sha256()
            .newHasher()
            .putLong(header.getId())
            .putInt(raises ? EntryCodec.FLOOR_FORMAT : 0)
            .putBoolean(keepsSignIns)
            .putUnencodedChars(restriction.options())
            .hash()
            .asLong()
        | 1;
  }

  /** Returns the options with which another host appends the same, each after a space. */
  String options() {
    return (keepsSignIns ? " --keep-sign-ins" : "")
        + (restriction.equals(Restriction.NONE) ? "" : " " + restriction.options());
  }
}
