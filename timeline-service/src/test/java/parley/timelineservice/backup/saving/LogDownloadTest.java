package parley.timelineservice.backup.saving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;
import parley.proto.store.CopyLogRequest;
import parley.proto.store.LogSlot;
import parley.proto.store.LogSlots;
import parley.proto.store.StatusReply;
import parley.proto.store.StatusRequest;
import parley.proto.store.StoreGrpc;
import parley.timelineservice.testing.TestLog;

/** A service on an overloaded machine ends calls early. */
@Tag("system")
class LogDownloadTest {

  private static final Status CLOSED =
      Status.UNAVAILABLE.withDescription("Network closed for unknown reason");

  /** What the service does with one call: its log's end, the last slot that it sends, its end. */
  private record Answer(int upToSlot, int sentSlot, Status end) {}

  @TempDir Path data;
  private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
  private final List<String> received = new ArrayList<>();
  private Server server;
  private LogDownload download;

  @BeforeEach
  void serve() throws Exception {
    HostFolder host = HostFolder.of(data, 1);
    host.create();
    OperatorKey.renew(host, "127.0.0.1:3055");
    server = TestLog.serve("127.0.0.1", new BusyStore());
    download = new LogDownload("127.0.0.1:" + server.getPort(), host, data);
  }

  @AfterEach
  void close() {
    download.close();
    server.shutdownNow();
  }

  @Test
  void statusIsAskedAgain() throws IOException {
    answers.addAll(List.of(new Answer(0, 0, CLOSED), new Answer(0, 0, Status.OK)));
    assertThat(download.status().getRole()).isEqualTo("primary");
  }

  @Test
  void copyResumesAndEndsWhereTheLastCallEnds() throws IOException {
    answers.add(new Answer(4, 2, CLOSED));
    answers.add(new Answer(3, 3, Status.OK)); // It has restarted, and is behind.
    answers.add(new Answer(6, 6, Status.OK));
    copy();
    assertThat(received)
        .containsExactly("1 of 4", "2 of 4", "3 of 3", "4 of 6", "5 of 6", "6 of 6");
  }

  @Test
  void hostThatDoesNotCatchUpIsRefused() {
    for (int i = 0; i < 6; i++) {
      answers.add(new Answer(4, 2, Status.OK));
    }
    assertThatThrownBy(this::copy).hasMessageContaining("lacks 2 slots and does not catch up");
  }

  @Test
  void onlyAttemptsWithoutProgressCount() throws IOException {
    for (int slot = 1; slot <= 9; slot++) {
      answers.add(new Answer(9, slot, slot < 9 ? CLOSED : Status.OK));
    }
    copy();
    assertThat(received).hasSize(9);
  }

  @Test
  void otherOptionsAreAdvisedOnlyIfNothingListens() throws Exception {
    for (int i = 0; i < 6; i++) {
      answers.add(new Answer(1, 0, CLOSED));
    }
    assertThatThrownBy(this::copy)
        .hasMessageContaining("after 6 attempts")
        .hasMessageNotContainingAny("--conf", "--data");

    String address = "127.0.0.1:" + server.getPort();
    download.close();
    server.shutdownNow().awaitTermination();
    download = new LogDownload(address, HostFolder.of(data, 1), data);
    assertThatThrownBy(this::copy).hasMessageContaining("--conf");
  }

  private void copy() throws IOException {
    download.copyLog(chunk ->
        chunk
            .getSlotsList()
            .forEach(slot -> received.add(slot.getSlot() + " of " + chunk.getUpToSlot())));
  }

  private final class BusyStore extends StoreGrpc.StoreImplBase {
    @Override
    public void status(StatusRequest request, StreamObserver<StatusReply> observer) {
      Status end = answers.remove().end();
      if (end.isOk()) {
        observer.onNext(StatusReply.newBuilder().setRole("primary").build());
      }
      end(observer, end);
    }

    @Override
    public void copyLog(CopyLogRequest request, StreamObserver<LogSlots> observer) {
      Answer answer = answers.remove();
      for (long slot = request.getFromSlot(); slot <= answer.sentSlot(); slot++) {
        observer.onNext(
            LogSlots.newBuilder()
                .setUpToSlot(answer.upToSlot())
                .addSlots(LogSlot.newBuilder().setSlot(slot))
                .build());
      }
      end(observer, answer.end());
    }

    private void end(StreamObserver<?> observer, Status status) {
      if (status.isOk()) {
        observer.onCompleted();
      } else {
        observer.onError(status.asRuntimeException());
      }
    }
  }
}
