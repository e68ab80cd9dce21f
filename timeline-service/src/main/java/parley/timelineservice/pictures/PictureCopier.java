package parley.timelineservice.pictures;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.roaringbitmap.longlong.Roaring64Bitmap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.Backoff;
import parley.log.Command;
import parley.log.Picture;
import parley.log.PostingKind;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Finds the files that this host lacks, and copies them from other hosts, the newest first. A
 * picture is known by the index of its first {@link Command.AddPicture}. For one thread.
 */
final class PictureCopier {

  /** Decides whether this host should have a file. */
  interface Judge {
    boolean keeps(String name) throws IOException;
  }

  private static final Logger log = LoggerFactory.getLogger(PictureCopier.class);

  private static final long[] UPLOADS = {PostingKind.UPLOADS.key(PostingKind.EVERYBODY)};
  private static final int READ_AT_ONCE = 500;
  private static final int RECOUNTED_AT_ONCE = 10;
  private static final long ASK_AGAIN_SECONDS = 30;
  private static final long PAUSE_MILLIS = 1_000;
  private static final long PAUSE_MILLIS_MAX = 300_000;

  private final PictureStore store;
  private final TimelineReads reads;
  private final OtherHosts others;
  private final Judge judge;
  private final LongSupplier nanos;

  /** How far this round has looked at the uploads, and how far any round has. */
  private long lookedUpTo;

  private long knownUpTo;

  private Roaring64Bitmap missing = new Roaring64Bitmap();

  /** Missing files that could not be copied. They are tried again after a pause. */
  private Roaring64Bitmap failed = new Roaring64Bitmap();

  /** Missing files that all other hosts lack, too. */
  private final Roaring64Bitmap lost = new Roaring64Bitmap();

  /** The position in {@link #lost} at which {@link #recountLost} continues. */
  private long nextLost;

  private long lostAskedNanos;

  private final Backoff pauses =
      new Backoff(PAUSE_MILLIS, PAUSE_MILLIS_MAX, new SplittableRandom());
  private long pauseEndNanos;

  /**
   * @param nanos a monotonic clock
   */
  PictureCopier(
      PictureStore store, TimelineReads reads, OtherHosts others, Judge judge, LongSupplier nanos) {
    this.store = store;
    this.reads = reads;
    this.others = others;
    this.judge = judge;
    this.nanos = nanos;
    lostAskedNanos = nanos.getAsLong();
  }

  /** Begins a new round. Files may have been lost or damaged since the last one. */
  void lookAgain() {
    lookedUpTo = 0;
  }

  /** Looks for the files of some further uploads. Returns false if there are no further uploads. */
  boolean look() {
    long appliedIndex = reads.appliedIndex();
    List<Long> uploads =
        reads
            .lists(new TimelineReads.Lists(UPLOADS, lookedUpTo, appliedIndex, READ_AT_ONCE, true))
            .get(0);
    names(new TreeSet<>(uploads))
        .forEach((upload, names) -> {
          if (!names.stream().allMatch(store::has) && !failed.contains(upload)) {
            missing.addLong(upload);
          }
        });
    boolean isLast = uploads.size() < READ_AT_ONCE;
    lookedUpTo = isLast ? appliedIndex : uploads.get(uploads.size() - 1);
    knownUpTo = Math.max(knownUpTo, lookedUpTo);
    int unknown =
        isLast ? 0 : reads.lengths(UPLOADS, appliedIndex)[0] - reads.lengths(UPLOADS, knownUpTo)[0];
    store.setToCopy(toCopy() + unknown);
    return !isLast;
  }

  /** Returns the names of the files that were added at these indexes, and not removed since. */
  private Map<Long, List<String>> names(SortedSet<Long> uploads) {
    Map<Long, List<String>> names = new TreeMap<>();
    List<TimelineReads.IndexedEntry> lasting = reads.commands(uploads);
    for (TimelineReads.IndexedEntry found : lasting) {
      if (found.entry().command() instanceof Command.AddPicture add
          && add.addsFiles()
          && !add.removed()) {
        names.put(found.index(), add.picture().names());
      }
    }
    if (lasting.size() < uploads.size()) {
      reportedOfRemovedUsers()
          .filter(picture -> uploads.contains(picture.upload()))
          .forEach(picture -> names.put(picture.upload(), picture.names()));
    }
    return names;
  }

  /** Returns the pictures that have outlasted their users, and their uploads, in open reports. */
  private Stream<Picture> reportedOfRemovedUsers() {
    return reads.community().reports().aboutRemovedUsers().stream()
        .flatMap(report -> reads.commands(new TreeSet<>(List.of(report))).stream())
        .flatMap(found -> Picture.shownBy(found.entry().command()).stream());
  }

  /** Copies the newest missing file. Returns false if there is nothing to do now. */
  boolean copy() throws IOException {
    if (missing.isEmpty()) {
      if (failed.isEmpty() || nanos.getAsLong() - pauseEndNanos < 0) {
        return false;
      }
      missing = failed;
      failed = new Roaring64Bitmap();
    }
    long upload = missing.last();
    Optional<String> needed = neededFile(upload);
    // A clip takes one call for each file, so that a turn can end in between.
    if (needed.isEmpty() || !copy(upload, needed.get()) || neededFile(upload).isEmpty()) {
      missing.removeLong(upload);
    }
    store.setToCopy(toCopy());
    return true;
  }

  /** Returns the name of a file of an upload that this host should have, but does not. */
  private Optional<String> neededFile(long upload) throws IOException {
    for (String name : names(new TreeSet<>(List.of(upload))).getOrDefault(upload, List.of())) {
      if (!store.has(name) && judge.keeps(name)) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }

  /**
   * Checks some lost files again, and publishes their number. An operator may have put a file back
   * on any host. A host that is catching up also misses files whose deletion it has not applied
   * yet.
   */
  void recountLost() throws IOException {
    // The pause grows with their number, so that this asks for one file a second on average at
    // most.
    long pauseSeconds = ASK_AGAIN_SECONDS + lost.getLongCardinality();
    if (nanos.getAsLong() - lostAskedNanos >= TimeUnit.SECONDS.toNanos(pauseSeconds)) {
      lostAskedNanos = nanos.getAsLong();
      missing.or(lost);
    }
    if (nextLost >= lost.getLongCardinality()) {
      nextLost = 0;
    }
    for (int i = 0; i < RECOUNTED_AT_ONCE && nextLost < lost.getLongCardinality(); i++) {
      long upload = lost.select(nextLost);
      if (neededFile(upload).isPresent()) {
        nextLost++;
      } else {
        lost.removeLong(upload);
      }
    }
    store.setLost(lost.getLongCardinality());
  }

  /** Returns whether this host has the file now. */
  private boolean copy(long upload, String name) {
    try {
      Optional<byte[]> file = others.read(name);
      if (file.isPresent()) {
        store.write(name, file.get());
        lost.removeLong(upload);
      } else if (!lost.contains(upload)) {
        log.info("No host has the file {} of upload {}", name, upload);
        lost.addLong(upload);
      }
      pauses.reset();
      return file.isPresent();
    } catch (PictureStore.NoRoom e) {
      // The other files would find no room either.
      pause(missing);
      missing = new Roaring64Bitmap();
    } catch (IOException e) {
      if (failed.isEmpty()) {
        log.warn("Some pictures cannot be copied now: {}", e.getMessage());
      }
      pause(Roaring64Bitmap.bitmapOf(upload));
    }
    return false;
  }

  private void pause(Roaring64Bitmap uploads) {
    failed.or(uploads);
    pauseEndNanos = nanos.getAsLong() + TimeUnit.MILLISECONDS.toNanos(pauses.nextMs());
  }

  private long toCopy() {
    return missing.getLongCardinality()
        - Roaring64Bitmap.andCardinality(missing, lost)
        + failed.getLongCardinality()
        - Roaring64Bitmap.andCardinality(failed, lost);
  }
}
