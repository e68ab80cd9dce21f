package parley.timelineservice.backup.file;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import parley.common.host.PictureFolder;
import parley.common.host.Restriction;
import parley.log.Command;
import parley.log.Entry;
import parley.log.Picture;
import parley.log.Standing;
import parley.proto.store.BackupHeader;
import parley.proto.store.LogSlot;
import parley.proto.store.LogSlots;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.ApplyFailure;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.state.community.Community;

/**
 * What a log holds. It does not keep the state, because a restore needs the heap for its own.
 *
 * @param pictures the SHA-256 of each picture that was not removed
 * @param restriction that of the community at the end of the log
 * @param needsClusterKey see {@link Community#needsClusterKey}
 * @param text the summary for people
 */
public record LogSummary(
    BackupHeader header,
    long lastSlot,
    Set<ByteString> pictures,
    LostValues lost,
    Restriction restriction,
    boolean needsClusterKey,
    String text) {
  /** Applies a log in memory, and so also notices anything that no replica could apply. */
  public static final class Builder implements SlotReceiver {
    private final StateMachine timeline;
    private final Set<ByteString> pictures = new HashSet<>();
    private final LostValues.Finder lost;
    private long newestMs;

    public Builder() {
      this(new StateMachine());
    }

    public Builder(StateMachine timeline) {
      this.timeline = timeline;
      lost = new LostValues.Finder(timeline.community());
    }

    @Override
    public void onSlots(LogSlots slots) {
      for (LogSlot slot : slots.getSlotsList()) {
        apply(slot.getSlot(), slot.getEntries().toByteArray(), slot.getRestored());
      }
    }

    /**
     * Applies the next slot.
     *
     * @throws RuntimeException if the log has a gap, or bytes that are no entries
     */
    public AppliedSlot apply(long slot, byte[] batch, boolean restored) {
      var entries = ApplyFailure.decode(slot, batch);
      for (Entry entry : entries) {
        if (entry.command() instanceof Command.Post post) {
          newestMs = Math.max(newestMs, post.timeMs());
        } else if (entry.command() instanceof Command.AddPicture add && !add.removed()) {
          pictures.addAll(add.picture().files());
        }
      }
      AppliedSlot applied = ApplyFailure.requireKnownFormat(timeline.apply(slot, entries));
      lost.applied(applied, entries, batch, restored);
      return applied;
    }

    public LostValues lost() {
      return lost.finish();
    }

    public LogSummary build(BackupHeader header) {
      return new LogSummary(
          header,
          timeline.appliedSlot(),
          pictures,
          lost(),
          Restriction.of(timeline.community().settings().values()),
          timeline.community().needsClusterKey(),
          text());
    }

    private String text() {
      return String.format(
          Locale.ROOT,
          "%s and %s, up to index %d%s%s",
          count(timeline.community().users().present(), "user"),
          count(timeline.community().posts().count(), "post"),
          timeline.appliedIndex(),
          newestMs == 0 ? "" : ", the newest post of " + time(newestMs),
          community());
    }

    /** Says who could read after a restore. The community may have been closed since the backup. */
    private String community() {
      Community community = timeline.community();
      if (!community.settings().isClosed()) {
        return "; open to everybody";
      }
      int suspended = community.standings().users(Standing.SUSPENDED).size();
      int members =
          timeline.community().users().present()
              - suspended
              - community.standings().users(Standing.WAITING).size();
      return "; closed, %s, %d suspended".formatted(count(members, "member"), suspended);
    }
  }

  /** Returns the file names of the log's pictures and documents. */
  public Set<String> files() {
    return pictures.stream().map(Picture::name).collect(Collectors.toSet());
  }

  /** Returns this summary with only those pictures that have one of these file names. */
  public LogSummary retaining(Set<String> names) {
    return new LogSummary(
        header,
        lastSlot,
        pictures.stream()
            .filter(file -> names.contains(Picture.name(file)))
            .collect(Collectors.toSet()),
        lost,
        restriction,
        needsClusterKey,
        text);
  }

  /** Returns how many files of the log's pictures are not in this folder. */
  public long missing(PictureFolder folder) {
    return pictures.stream().filter(file -> folder.length(Picture.name(file)) == 0).count();
  }

  @Override
  public String toString() {
    return text;
  }

  public static String count(long number, String what) {
    return String.format(Locale.ROOT, "%,d %s%s", number, what, number == 1 ? "" : "s");
  }

  /** Returns a time in UTC, which is the same for everybody. */
  public static String time(long ms) {
    return Instant.ofEpochMilli(ms / 1_000 * 1_000)
        .toString()
        .replace('T', ' ')
        .replace("Z", " UTC");
  }
}
