package parley.timelineservice.state.moderation;

import java.util.List;
import java.util.stream.IntStream;
import org.agrona.collections.Int2ObjectHashMap;
import parley.timelineservice.state.collections.ReverseIndex;
import parley.timelineservice.state.core.StateChecksum;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.state.values.Mutes;

/** Who has muted whom. The replica's loop changes it, and any thread may read it meanwhile. */
public final class MuteLists {
  private final Int2ObjectHashMap<Mutes> byUser = new Int2ObjectHashMap<>();
  private final ReverseIndex muters = new ReverseIndex();
  private final StateChecksum checksum;
  private long bytes;

  public MuteLists(StateChecksum checksum) {
    this.checksum = checksum;
  }

  /** Returns the users whom a user has muted; none for an unknown one. */
  public synchronized Mutes of(int user) {
    return byUser.getOrDefault(user, Mutes.NONE);
  }

  /** Returns the changes that end all mutes of a user by others. */
  public synchronized List<Change> withoutMutesOf(int user) {
    return IntStream.of(muters.all(user))
        .<Change>mapToObj(muter -> new Change.Unmuted(muter, user))
        .toList();
  }

  /** Does the same for those by a user. */
  public List<Change> withoutMutesBy(int user) {
    return IntStream.of(of(user).ids())
        .<Change>mapToObj(other -> new Change.Unmuted(user, other))
        .toList();
  }

  public synchronized long bytes() {
    return bytes;
  }

  public synchronized void make(Change.Muted mute) {
    set(mute.user(), of(mute.user()).with(mute.other(), mute.untilMs()));
    muters.add(mute.user(), mute.other());
    checksum.add(mute);
  }

  public synchronized void make(Change.Unmuted unmute) {
    Mutes before = of(unmute.user());
    set(unmute.user(), before.without(unmute.other()));
    muters.remove(unmute.user(), unmute.other());
    checksum.remove(new Change.Muted(unmute.user(), unmute.other(), before.end(unmute.other())));
  }

  /** Sets the mutes, as if the user had muted them one after the other. */
  public synchronized void restore(int user, Mutes mutes) {
    set(user, mutes);
    for (int other : mutes.ids()) {
      muters.add(user, other);
    }
    checksum.restoreMutes(user, mutes);
  }

  private void set(int user, Mutes after) {
    bytes += after.bytes() - of(user).bytes();
    byUser.put(user, after);
  }
}
