package parley.timelineservice.backup.options;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import parley.common.FileProblem;
import parley.common.host.BackupCopy;
import parley.common.host.RestoreReceipt;
import parley.common.terminal.Printable;
import parley.common.terminal.Terminals;
import parley.proto.store.BackupHeader;
import parley.timelineservice.backup.file.BackupChain;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.file.FullBackup;
import parley.timelineservice.backup.file.LogSummary;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Chooses one state among those in a backup folder, and asks where the choice is not obvious. */
public final class StateOptions {
  private static final long SECOND_MS = 1_000;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      converter = Time.class,
      description =
          "Stop at the last increment up to this time, such as '2030-01-31 14:05' in this machine's"
              + " time zone, or '2030-01-31 13:05:20 UTC'.")
  private long untilMs = Long.MAX_VALUE;

  @Option(
      names = "--history",
      paramLabel = "ID",
      description = "The ID of the history to use, if the backups belong to several.")
  private String history = "";

  @Option(
      names = "--partial",
      description = "If files are damaged or missing, restore what is intact without asking.")
  private boolean partial;

  /** Reads a time. It includes the whole second, so a printed time selects its own state. */
  static final class Time implements CommandLine.ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      try {
        TemporalAccessor time =
            DateTimeFormatter.ISO_DATE_TIME.parse(
                text.strip().replaceFirst(" ?UTC$", "Z").replaceFirst(" ", "T").replace(" ", ""));
        ZoneId zone =
            Objects.requireNonNullElse(time.query(TemporalQueries.zone()), ZoneId.systemDefault());
        return LocalDateTime.from(time).atZone(zone).toEpochSecond() * SECOND_MS + SECOND_MS - 1;
      } catch (DateTimeParseException e) {
        throw new CommandLine.TypeConversionException(
            "'%s' is not a time; write it like '2030-01-31 14:05'".formatted(text));
      }
    }
  }

  /**
   * How far a history is saved. Its length tells a community from an empty host that came later.
   */
  public record Extent(long slots, long timeMs) {
    public Extent longer(Extent other) {
      return other.slots > slots ? other : this;
    }

    @Override
    public String toString() {
      return "%s to the log up to %s"
          .formatted(LogSummary.count(slots, "write"), LogSummary.time(timeMs));
    }
  }

  public boolean isGiven() {
    return hasTime() || !history.isEmpty() || partial;
  }

  public boolean hasTime() {
    return untilMs != Long.MAX_VALUE;
  }

  public boolean isPartial() {
    return partial;
  }

  public String history() {
    return history;
  }

  public void setHistory(String chosen) {
    history = chosen;
  }

  /** Lists a folder's backups from new to old, and fails if it has none. */
  public static List<FullBackup> backupsIn(Path folder) throws IOException {
    List<FullBackup> all = FullBackup.newestFirst(folder);
    if (all.isEmpty()) {
      throw new IOException(
          FullBackup.names(folder).stream()
              .filter(name -> name.matches("(.*-)?host\\d+"))
              .sorted()
              .findFirst()
              .map(host ->
                  "%s holds the folders of hosts; name one, such as %s"
                      .formatted(folder, folder.resolve(host)))
              .orElse(
                  folder
                      + " is a folder without daily backups; name a file in it, or a host's backup"
                      + " folder"));
    }
    return all;
  }

  /** Returns the newest intact state that the options allow. Its checksums are verified. */
  public BackupChain choose(Path folder, PrintWriter out) throws IOException {
    List<BackupChain> chains = new ArrayList<>();
    NavigableMap<Long, String> problems = new TreeMap<>();
    for (FullBackup backup : candidates(backupsIn(folder), out)) {
      try {
        BackupChain chain = BackupChain.of(backup, untilMs);
        chains.add(chain);
        chain.gap().ifPresent(gap -> problems.put(backup.number(), gap));
      } catch (IOException e) {
        problems.put(backup.number(), FileProblem.words(e));
      }
    }
    chains.sort(
        Comparator.comparingLong((BackupChain chain) -> chain.header().getLastSlot()).reversed());
    for (BackupChain chain : chains) {
      try {
        new BackupFile(chain.name()).scan();
      } catch (IOException e) {
        problems.put(chain.full().number(), FileProblem.words(e));
        continue;
      }
      Collection<String> later = problems.tailMap(chain.full().number(), true).values();
      later.forEach(problem -> out.println("Warning: " + Printable.of(problem)));
      HostOptions.confirm(
          partial || later.isEmpty(),
          "--partial",
          out,
          "Later changes cannot be restored. Use %s?".formatted(chain));
      return chain;
    }
    throw new IOException(
        problems.isEmpty()
            ? "history %s has no backup up to %s; parley verify lists all histories and times in a folder, which parley drill --keep fetches from a destination"
                .formatted(history, LogSummary.time(untilMs))
            : "no backup can be restored: " + problems.lastEntry().getValue());
  }

  /** Keeps a backup without a header, because it may be the one that is wanted. */
  private List<FullBackup> candidates(List<FullBackup> all, PrintWriter out) throws IOException {
    Map<String, Extent> histories = new TreeMap<>();
    for (FullBackup backup : all) {
      Optional<BackupHeader> header = backup.anyHeader();
      if (header.isPresent()) {
        BackupHeader last = backup.tip(header.get()).orElse(header.get());
        histories.merge(
            BackupCopy.historyName(header.get().getCluster()),
            new Extent(last.getLastSlot(), RestoreReceipt.momentMs(last)),
            Extent::longer);
      }
    }
    String chosen = histories.isEmpty() ? "" : chooseHistory(histories, out);
    return all.stream()
        .filter(backup ->
            backup.anyHeader().stream()
                .allMatch(header ->
                    BackupCopy.historyName(header.getCluster()).equals(chosen)
                        && RestoreReceipt.momentMs(header) <= untilMs))
        .toList();
  }

  /** Picks one of some histories, and remembers it. */
  public String chooseHistory(Map<String, Extent> histories, PrintWriter out) throws IOException {
    if (history.isEmpty() && histories.size() == 1) {
      history = histories.keySet().iterator().next();
    }
    if (!histories.containsKey(history)) {
      out.println("Each founding and each restore begins a history. There are backups of:");
      histories.entrySet().stream()
          .sorted(Comparator.comparingLong(each -> each.getValue().timeMs()))
          .forEach(each -> out.printf("  %s, %s%n", each.getKey(), each.getValue()));
      history = Terminals.isInteractive() ? HostOptions.ask(out, "ID of the history to use:") : "";
    }
    if (!histories.containsKey(history)) {
      throw new IOException("nothing was changed; choose one of these histories with --history ID");
    }
    long nowMs = System.currentTimeMillis();
    // A time before the newest backup is meant, even if this machine's clock is behind.
    if (hasTime() && untilMs > Math.max(nowMs, histories.get(history).timeMs()) + SECOND_MS) {
      throw new IOException(
          "--until is %s, which is in the future, so nothing was changed. This machine's time zone is %s, and now is %s. For another zone, add its offset, as in '2030-01-31 14:05+01:00'"
              .formatted(LogSummary.time(untilMs), ZoneId.systemDefault(), LogSummary.time(nowMs)));
    }
    return history;
  }
}
