package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.timelineservice.store.h2.H2SingleWriter;
import parley.timelineservice.store.tables.DatabaseFile;

/** Nothing but the writer stores an open transaction, whatever the timing is. */
@Tag("system")
class SecondWriterTest {

  @TempDir Path folder;

  @BeforeEach
  void create() {
    ReplicaStorage.open(folder, () -> 1).close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void orderlyExitWritesNothing(boolean bySignal) throws Exception {
    assertThat(OpenTransaction.isStoredAtExit(folder, bySignal)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"COMMIT, false", "ROLLBACK, true", "CHECKPOINT, true", "close, false"})
  void readerWritesNothing(String end, boolean refused) throws Exception {
    DatabaseFile file = new DatabaseFile(folder);
    Connection writer = file.open();
    Connection reader = file.open();
    new H2SingleWriter(writer).claim();
    OpenTransaction.begin(writer);
    byte[] before = Files.readAllBytes(file.path());

    Throwable failure =
        CompletableFuture.supplyAsync(() ->
                catchThrowable(() -> {
                  reader.setAutoCommit(end.equals("close"));
                  reader.createStatement().execute("SELECT * FROM replica");
                  if (end.equals("close")) {
                    reader.close();
                  } else {
                    reader.createStatement().execute(end);
                  }
                }))
            .join();

    assertThat(file.path()).hasBinaryContent(before);
    assertThat(failure != null).as("%s", failure).isEqualTo(refused);
    if (!refused) {
      DatabaseFile.shutDown(writer);
    }
  }
}
