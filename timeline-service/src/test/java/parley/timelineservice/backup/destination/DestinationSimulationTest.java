package parley.timelineservice.backup.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.host.BackupCopy;
import parley.proto.store.BackupProgress;
import parley.timelineservice.backup.destination.DestinationFailure.Reason;
import parley.timelineservice.backup.saving.ProgressTracker;

/**
 * Runs the {@link CopyKeeper}s of several machines against one destination, with reverts, restores,
 * clones, kills, wrong clocks and failing commands. No copied change is lost before its time.
 */
@Tag("exhaustive")
class DestinationSimulationTest {
  private static final int SEEDS = 150;
  private static final int STEPS = 120;
  private static final int DAYS = 3;
  private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noCopiedChangeIsLostBeforeItsTime(boolean overwrites) throws Exception {
    Map<String, Integer> events = new TreeMap<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      World world = new World(seed, overwrites, true);
      world.run();
      world.events.forEach((event, count) -> events.merge(event, count, Integer::sum));
    }
    assertThat(events)
        .containsKeys("contained", "expired", "new branch", "killed", "failed", "repaired")
        .allSatisfy((event, count) -> assertThat(count).as(event).isGreaterThan(20));
  }

  @Test
  void comparingOnlySlotNumbersIsFoundOut() {
    assertThatThrownBy(
            () -> {
              for (int seed = 0; seed < SEEDS; seed++) {
                new World(seed, false, false).run();
              }
            })
        .hasMessageContaining("before its time");
  }

  private static final class Killed extends Error {
    private static final long serialVersionUID = 1;
  }

  /** All that a snapshot of a virtual machine holds. A log is a list of unique changes. */
  private record Disk(
      String history,
      Set<String> community,
      int host,
      List<Long> log,
      long id,
      long backupMs,
      long timeMs,
      BackupProgress progress) {}

  private static final class World implements Destination {
    final Map<String, Integer> events = new HashMap<>();
    private final int seed;
    private final Random random;
    private final boolean overwrites;
    private final boolean comparesHashes;
    private final List<Machine> machines = new ArrayList<>();
    private final Map<BackupCopy, List<Long>> stored = new LinkedHashMap<>();
    private final Map<Long, Long> firstUploadMs = new HashMap<>();
    private long realMs = 20_000 * DAY_MS;
    private boolean hasFaults = true;
    private Machine acting;

    World(int seed, boolean overwrites, boolean comparesHashes) {
      this.seed = seed;
      this.overwrites = overwrites;
      this.comparesHashes = comparesHashes;
      random = new Random(seed);
    }

    void run() throws InterruptedException {
      found(List.of(1L), Set.of());
      for (int step = 0; step < STEPS; step++) {
        realMs += random.nextInt((int) DAY_MS / 4);
        disturb(machines.get(random.nextInt(machines.size())));
        for (Machine machine : machines) {
          machine.work();
        }
      }
      hasFaults = false;
      Machine last = machines.get(0);
      last.restart();
      Set<BackupCopy> strangers = new HashSet<>(stored.keySet());
      strangers.removeIf(copy -> last.community.contains(copy.history()));
      for (int hour = 0; hour < 24 * (DAYS + 4); hour += 12) {
        realMs += DAY_MS / 2;
        last.work();
      }
      assertThat(stored.keySet()).as("seed %d", seed).containsAll(strangers);
      stored.keySet().removeAll(strangers);
      assertThat(BackupCopy.newestByName(List.copyOf(stored.keySet())))
          .as("seed %d: all other copies expire", seed)
          .singleElement()
          .satisfies(copy -> assertThat(stored.get(copy)).isEqualTo(last.log));
    }

    private void disturb(Machine machine) {
      switch (random.nextInt(30)) {
        case 0, 1, 2 -> machine.snapshot = Optional.of(machine.disk());
        case 3, 4 -> machine.snapshot.ifPresent(machine::revert);
        case 5 -> add(machine.disk());
        case 6 -> {
          if (!stored.isEmpty()) {
            BackupCopy copy = List.copyOf(stored.keySet()).get(random.nextInt(stored.size()));
            found(stored.get(copy), Set.of(copy.history()));
          }
        }
        case 7 -> found(List.of(random.nextLong()), Set.of());
        case 8 -> {
          Disk peer = machine.disk();
          add(
              new Disk(
                  peer.history,
                  peer.community,
                  2,
                  peer.log,
                  0,
                  0,
                  0,
                  BackupProgress.getDefaultInstance()));
        }
        case 9, 10 -> {
          machine.offsetMs = (random.nextInt(801) - 400) * DAY_MS;
          machine.jumpsMs.add(realMs);
        }
        case 11, 12, 13 -> {
          if (machines.size() > 1) {
            machines.remove(machine);
          }
        }
        case 14 -> machine.restart();
        default -> {}
      }
    }

    private void found(List<Long> log, Set<String> ancestors) {
      String history = BackupCopy.historyName(random.nextLong());
      Set<String> community = new HashSet<>(ancestors);
      community.add(history);
      add(new Disk(history, community, 1, log, 0, 0, 0, BackupProgress.getDefaultInstance()));
    }

    private void add(Disk disk) {
      if (machines.size() < 4) {
        machines.add(new Machine(disk));
      }
    }

    private void note(String event) {
      events.merge(event, 1, Integer::sum);
    }

    /** Each step of a command may be its last. */
    private void mayFail() throws IOException {
      int dice = hasFaults ? random.nextInt(40) : -1;
      if (dice == 0) {
        note("killed");
        throw new Killed();
      } else if (dice == 1) {
        note("failed");
        throw new IOException("the command has failed");
      }
    }

    private void remove(BackupCopy copy) {
      List<Long> log = stored.remove(copy);
      if (stored.entrySet().stream()
          .anyMatch(other ->
              other.getKey().history().equals(copy.history())
                  && startsWith(other.getValue(), log))) {
        note("contained");
        return;
      }
      long sinceMs = firstUploadMs.get(copy.id());
      long jumps = acting.jumpsMs.stream().filter(ms -> ms >= sinceMs).count();
      assertThat(realMs - sinceMs)
          .as("seed %d: %s is lost before its time, after %d jumps", seed, copy, jumps)
          .isGreaterThanOrEqualTo((jumps == 0 ? DAYS + 1 : DAYS - jumps) * DAY_MS);
      assertThat(acting.community).as("seed %d", seed).contains(copy.history());
      note("expired");
    }

    private static boolean startsWith(List<Long> log, List<Long> prefix) {
      return log.size() >= prefix.size() && log.subList(0, prefix.size()).equals(prefix);
    }

    @Override
    public List<BackupCopy> copies() throws IOException {
      mayFail();
      boolean hasGaps = hasFaults && !overwrites && random.nextInt(20) == 0;
      return stored.keySet().stream().filter(copy -> !hasGaps || random.nextBoolean()).toList();
    }

    @Override
    public boolean overwrites() {
      return overwrites;
    }

    @Override
    public void upload(Source source, BackupCopy own) throws IOException {
      mayFail();
      List<BackupCopy> earlier =
          stored.keySet().stream().filter(copy -> copy.name().equals(own.name())).toList();
      if (earlier.isEmpty() && own.branch() > 0) {
        note("new branch");
      }
      stored.put(own, List.copyOf(acting.log));
      firstUploadMs.putIfAbsent(own.id(), realMs);
      if (overwrites) {
        earlier.stream().filter(copy -> !copy.equals(own)).forEach(this::remove);
      }
      mayFail();
    }

    @Override
    public void delete(List<BackupCopy> copies) throws IOException {
      for (BackupCopy copy : copies) {
        mayFail();
        remove(copy);
      }
    }

    @Override
    public void check(Source source, BackupCopy own, int part, int parts) throws IOException {
      if (hasFaults && random.nextInt(10) == 0) {
        throw new DestinationFailure("a flipped bit", Reason.DAMAGED, List.of());
      }
    }

    @Override
    public void repair(Source source, BackupCopy own, List<String> files, boolean mayDiscardShared)
        throws IOException {
      if (mayDiscardShared && overwrites && comparesHashes) {
        assertThat(stored.values()).as("seed %d", seed).allMatch(it -> startsWith(acting.log, it));
      }
      upload(source, own);
      note("repaired");
    }

    @Override
    public Optional<String> prepare() {
      throw new AssertionError("a host never prepares a destination");
    }

    @Override
    public List<String> fetch(BackupCopy copy, Path target) {
      throw new AssertionError("a host never fetches a copy");
    }

    private final class Machine implements Source {
      final List<Long> jumpsMs = new ArrayList<>();
      Optional<Disk> snapshot = Optional.empty();
      long offsetMs;
      private final String history;
      private final Set<String> community;
      private final int host;
      private List<Long> log;
      private long id;
      private long backupMs;
      private long timeMs;
      private ProgressTracker progress;
      private CopyKeeper keeper;
      private boolean hasReviewed;

      Machine(Disk disk) {
        history = disk.history;
        community = disk.community;
        host = disk.host;
        // A clone has the ages that another clock has counted.
        machines.forEach(other -> jumpsMs.addAll(disk.id == other.id ? other.jumpsMs : List.of()));
        offsetMs =
            machines.stream()
                .filter(it -> it.id == disk.id)
                .mapToLong(it -> it.offsetMs)
                .findAny()
                .orElse(0);
        progress = new ProgressTracker(disk.progress, written -> {});
        restart();
        revert(disk);
      }

      Disk disk() {
        return new Disk(
            history, community, host, List.copyOf(log), id, backupMs, timeMs, progress.get());
      }

      /** A snapshot with memory does not even restart the process. */
      void revert(Disk disk) {
        log = new ArrayList<>(disk.log);
        id = disk.id;
        backupMs = disk.backupMs;
        timeMs = disk.timeMs;
        progress.update(next -> next.clear().mergeFrom(disk.progress));
        if (random.nextBoolean()) {
          restart();
        }
      }

      void restart() {
        keeper = new CopyKeeper(World.this, progress, () -> realMs + offsetMs, true);
        hasReviewed = false;
      }

      void work() throws InterruptedException {
        acting = this;
        long nowMs = realMs + offsetMs;
        int changes = random.nextInt(3);
        random.longs(changes).forEach(log::add);
        boolean backsUp = nowMs < backupMs || nowMs - backupMs >= DAY_MS;
        if (backsUp || changes > 0) {
          id = random.nextLong();
          timeMs = nowMs;
          backupMs = backsUp ? nowMs : backupMs;
        }
        try {
          if (!hasReviewed || backsUp || !hasFaults || random.nextBoolean()) {
            hasReviewed = false;
            keeper.review(this);
            hasReviewed = true;
          } else {
            keeper.update(this);
          }
          if (keeper.isCheckDue(realMs)) {
            keeper.check(this, realMs);
          }
        } catch (IOException | Killed e) {
          restart();
        }
      }

      private long hashAt(long slot) {
        return slot > log.size() ? 0 : log.get((int) slot - 1) | 1;
      }

      @Override
      public DeletionRule rule() {
        return new DeletionRule(
            new BackupCopy(
                history,
                host,
                0,
                log.size(),
                hashAt(log.size()),
                id,
                0,
                timeMs,
                "g" + backupMs,
                DAYS),
            community,
            copy ->
                comparesHashes ? copy.hash() == hashAt(copy.slot()) : copy.slot() <= log.size());
      }

      @Override
      public String day() {
        return LocalDate.ofEpochDay(backupMs / DAY_MS).toString();
      }

      @Override
      public void requireUnchanged() {}

      @Override
      public Path folder() {
        throw new AssertionError("the simulation has no files");
      }

      @Override
      public boolean isIntact(Path file) {
        return folder().equals(file);
      }

      @Override
      public List<Path> filesAfter(long slot) {
        return List.of(folder());
      }

      @Override
      public Path packConfiguration() {
        return folder();
      }
    }
  }
}
