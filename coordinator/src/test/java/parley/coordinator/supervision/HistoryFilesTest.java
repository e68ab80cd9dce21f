package parley.coordinator.supervision;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.proto.store.HostEvent.Kind.PRIMARY;
import static parley.proto.store.HostEvent.Kind.RESTART;
import static parley.proto.store.HostEvent.Kind.SLOW_CALLS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;
import parley.common.host.HostHistory;
import parley.coordinator.supervision.HistoryFiles.Moment;

/** A host remembers its newest events across restarts, whatever its clock does. */
class HistoryFilesTest {
  private static final long CLUSTER_MS = 1_000_000;

  private HostFolder folder;
  private Moment now = new Moment(50_000, "first", 10_000);

  @BeforeEach
  void createFolder(@TempDir Path data) throws IOException {
    folder = HostFolder.of(data, 1);
    folder.create();
  }

  private HostHistory start(ProcessKind process) {
    return new HistoryFiles(folder, process, () -> now, Runnable::run);
  }

  private static List<String> read(HostHistory history) {
    return history.read(CLUSTER_MS).toCompletableFuture().join().stream()
        .map(event -> (CLUSTER_MS - event.getTimeMs()) + " " + event.getText())
        .toList();
  }

  @Test
  void eventsOfAllProcessesKeepTheirAgeWhenTheClockJumps() {
    start(ProcessKind.FRONTEND).put(SLOW_CALLS, "a", 100, "slow");
    now = new Moment(-900_000, "first", 11_000);
    start(ProcessKind.COORDINATOR).put(RESTART, "b", 0, "two\nlines");
    now = new Moment(7_000_000, "first", 12_000);

    assertThat(read(start(ProcessKind.TIMELINE_SERVICE)))
        .containsExactly("2100 slow", "1000 two lines");
  }

  @Test
  void eventsBeforeABootAreDatedByTheHostsClock() {
    start(ProcessKind.FRONTEND).put(PRIMARY, "a", 0, "change");
    now = new Moment(80_000, "second", 5);

    assertThat(read(start(ProcessKind.FRONTEND))).containsExactly("30000 change");
  }

  @Test
  void periodIsReplacedAndManyPeriodsDisplaceOnlyEachOther() throws IOException {
    HostHistory history = start(ProcessKind.FRONTEND);
    history.put(PRIMARY, "change", 9, "change");
    for (int i = 0; i <= HostHistory.EVENTS_MAX; i++) {
      history.put(SLOW_CALLS, "period" + i, 0, "period " + i);
    }
    history.put(SLOW_CALLS, "period100", 0, "longer");

    assertThat(read(history))
        .startsWith("9 change", "0 period 1")
        .endsWith("0 period 99", "0 longer");
    assertThat(Files.readAllLines(file())).hasSize(1 + HostHistory.EVENTS_MAX);
  }

  @Test
  void damagedLinesCostOnlyThemselves() throws IOException {
    start(ProcessKind.FRONTEND).put(PRIMARY, "a", 0, "kept");
    Files.write(file(), new byte[] {-1, 0, ' ', '\n', '2', '0'}, APPEND);
    start(ProcessKind.FRONTEND).put(PRIMARY, "b", 0, "added");

    assertThat(read(start(ProcessKind.FRONTEND))).containsExactly("0 kept", "0 added");
  }

  @Test
  void eventThatCannotBeSavedIsStillToldAndSavedWithTheNext() throws IOException {
    HostHistory history = start(ProcessKind.FRONTEND);
    Files.delete(folder.log());
    history.put(PRIMARY, "a", 0, "first");
    assertThat(read(history)).containsExactly("0 first");

    folder.create();
    history.put(PRIMARY, "b", 0, "second");
    assertThat(read(start(ProcessKind.FRONTEND))).containsExactly("0 first", "0 second");
  }

  private Path file() {
    return folder.log().resolve("frontend.history");
  }
}
