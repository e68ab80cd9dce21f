package parley.coordinator.supervision;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;
import parley.common.host.AtomicFiles;
import parley.common.host.HostHistory;
import parley.proto.store.HostEvent;
import parley.proto.store.HostEvent.Kind;

/**
 * Keeps a host's history beside its logs, in one text file for each process. Only that process
 * writes it, so there is no lock.
 *
 * <p>The host's clock may be wrong. So each event also has the machine's uptime, which gives its
 * true age until the next boot.
 */
final class HistoryFiles implements HostHistory {
  private static final Logger log = LoggerFactory.getLogger(HistoryFiles.class);
  private static final int TEXT_LENGTH_MAX = 400;
  private static final int FILE_BYTES_MAX = 1 << 20;

  /** A reader waits so long for a disk that hangs, and then gets only the unsaved events. */
  private static final long PATIENCE_MS = 2_000;

  /** A moment on both clocks of this machine. */
  record Moment(long wallMs, String boot, long uptimeMs) {
    static Moment now() {
      return new Moment(
          System.currentTimeMillis(), ProcessTable.bootId(), ProcessTable.uptimeMillis());
    }

    long msSince(Moment earlier) {
      return boot.equals(earlier.boot) ? uptimeMs - earlier.uptimeMs : wallMs - earlier.wallMs;
    }
  }

  /** One line of a file. */
  private record Line(Moment began, Kind kind, String id, String text) {
    static Optional<Line> parse(String line) {
      List<String> parts = Splitter.on(' ').limit(6).splitToList(line);
      try {
        Moment began =
            new Moment(
                Instant.parse(parts.get(0)).toEpochMilli(),
                parts.get(1),
                Long.parseLong(parts.get(2)));
        return Optional.of(new Line(began, Kind.valueOf(parts.get(3)), parts.get(4), parts.get(5)))
            .filter(parsed -> parsed.kind != Kind.UNRECOGNIZED);
      } catch (IndexOutOfBoundsException
          | IllegalArgumentException
          | ArithmeticException
          | DateTimeParseException e) {
        log.debug("A damaged line of the history is skipped: {}", e.getMessage());
        return Optional.empty();
      }
    }

    HostEvent at(long timeMs) {
      return HostEvent.newBuilder().setKind(kind).setId(id).setTimeMs(timeMs).setText(text).build();
    }

    String printed() {
      return "%s %s %s %s %s %s\n"
          .formatted(
              Instant.ofEpochMilli(began.wallMs), began.boot, began.uptimeMs, kind, id, text);
    }
  }

  private final HostFolder folder;
  private final ProcessKind writer;
  private final Supplier<Moment> clock;
  private final Executor disk;

  // These are guarded by this.
  private List<Line> unsaved = List.of();
  private boolean isSaveQueued;
  private CompletableFuture<List<Line>> reading = CompletableFuture.completedFuture(List.of());

  /**
   * @param disk runs one task at a time. At most two wait in it
   */
  HistoryFiles(HostFolder folder, ProcessKind writer, Supplier<Moment> clock, Executor disk) {
    this.folder = folder;
    this.writer = writer;
    this.clock = clock;
    this.disk = disk;
  }

  @Override
  public synchronized void put(Kind kind, String id, long ageMs, String text) {
    Moment now = clock.get();
    Moment began = new Moment(now.wallMs - ageMs, now.boot, now.uptimeMs - ageMs);
    String plain = CharMatcher.javaIsoControl().replaceFrom(text, ' ');
    Line line = new Line(began, kind, id, Ascii.truncate(plain, TEXT_LENGTH_MAX, "..."));
    unsaved = newest(unsaved, List.of(line));
    if (!isSaveQueued) {
      isSaveQueued = true;
      disk.execute(this::save);
    }
  }

  private void save() {
    List<Line> saving;
    synchronized (this) {
      isSaveQueued = false;
      saving = unsaved;
    }
    String text = newest(load(writer), saving).stream().map(Line::printed).collect(joining());
    try {
      AtomicFiles.write(file(writer), text.getBytes(UTF_8));
      synchronized (this) {
        unsaved = unsaved.stream().filter(line -> !saving.contains(line)).toList();
      }
    } catch (IOException e) {
      log.debug("{} cannot be written; the next event tries again: {}", file(writer), e.toString());
    }
  }

  @Override
  public synchronized CompletionStage<List<HostEvent>> read(long nowMs) {
    Moment now = clock.get();
    long base = nowMs == 0 ? now.wallMs : nowMs;
    List<Line> own = unsaved;
    if (reading.isDone()) {
      reading = CompletableFuture.supplyAsync(this::loadAll, disk);
    }
    return reading
        .copy()
        .completeOnTimeout(List.of(), PATIENCE_MS, TimeUnit.MILLISECONDS)
        .thenApply(saved ->
            newest(sorted(saved, now), own).stream()
                .map(line -> line.at(base - now.msSince(line.began)))
                .sorted(Comparator.comparingLong(HostEvent::getTimeMs))
                .toList());
  }

  private static List<Line> sorted(List<Line> lines, Moment now) {
    return lines.stream()
        .sorted(Comparator.comparingLong(line -> -now.msSince(line.began)))
        .toList();
  }

  /** Joins two lists, and keeps the last line of each id, and the last lines of each kind. */
  private static List<Line> newest(Collection<Line> older, Collection<Line> newer) {
    List<Line> all = new ArrayList<>(older);
    all.addAll(newer);
    Set<String> ids = new HashSet<>();
    Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
    List<Line> kept = new ArrayList<>();
    for (Line line : all.reversed()) {
      if (ids.add(line.id) && counts.merge(line.kind, 1, Integer::sum) <= EVENTS_MAX) {
        kept.add(line);
      }
    }
    return Lists.reverse(kept);
  }

  private List<Line> loadAll() {
    List<Line> all = new ArrayList<>();
    for (ProcessKind process : ProcessKind.values()) {
      all.addAll(load(process));
    }
    return all;
  }

  private List<Line> load(ProcessKind process) {
    try (InputStream file = Files.newInputStream(file(process))) {
      String text = new String(file.readNBytes(FILE_BYTES_MAX), UTF_8);
      return text.lines().map(Line::parse).flatMap(Optional::stream).toList();
    } catch (NoSuchFileException e) {
      return List.of();
    } catch (IOException e) {
      log.warn("{} cannot be read, so its events are missing: {}", file(process), e.toString());
      return List.of();
    }
  }

  private Path file(ProcessKind process) {
    return folder.log().resolve(process.label() + ".history");
  }
}
