package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.common.host.QueryLane;
import parley.concurrent.Cancellation;
import parley.proto.store.BatchReply;
import parley.proto.store.BatchRequest;
import parley.proto.store.BatchRequest.Part;
import parley.proto.store.HistoryRequest;
import parley.proto.store.LookupRequest;
import parley.proto.store.UsersRequest;
import parley.timelineservice.query.MemoryTimeline;

/**
 * Expensive queries share one reader, a query stops when its caller has gone, and a bad request in
 * a batch costs nothing else.
 */
class QueryServiceTest {
  private static final Message PAGE = HistoryRequest.newBuilder().setLimit(20).build();
  private static final Message WORDS = HistoryRequest.newBuilder().setWords("x").build();
  private static final Message PEOPLE = UsersRequest.newBuilder().setContaining("x").build();
  private static final Message ALL_NAMES = UsersRequest.newBuilder().setLimit(10_000).build();
  private static final Part USERS = part("Users", UsersRequest.newBuilder().setLimit(1).build());

  private final Queue<Runnable> readers = new ArrayDeque<>();
  private final List<Message> answered = new ArrayList<>();
  private boolean areReadersFull;
  private final QueryService service =
      new QueryService(
          1,
          new MemoryTimeline().reads(),
          task -> {
            if (areReadersFull) {
              throw new RejectedExecutionException();
            }
            readers.add(task);
          });

  @Test
  void expensiveQueriesTakeTurnsWhileAPagePassesThem() {
    Stream.of(WORDS, PEOPLE, ALL_NAMES, PAGE).forEach(this::ask);
    assertThat(readers).hasSize(2);
    runReaders();
    assertThat(answered).containsExactly(WORDS, PAGE, PEOPLE, ALL_NAMES);
  }

  @Test
  void aFullLaneRefusesOnlyExpensiveQueries() {
    for (int i = 0; i <= QueryService.EXPENSIVE_MAX; i++) {
      ask(WORDS);
    }
    assertThat(ask(PEOPLE).end).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    ask(PAGE);
    runReaders();
    assertThat(answered).hasSize(QueryService.EXPENSIVE_MAX + 2).contains(PAGE);
  }

  @Test
  void aRetryStartsOnlyAfterTheAbandonedQueryHasStopped() {
    Caller<Message> gone =
        ask(
            WORDS,
            caller -> {
              caller.isCancelled = true;
              ask(PEOPLE);
              assertThat(readers).isEmpty();
              Cancellation.check();
            });
    runReaders();
    assertThat(gone.end).isEqualTo(Status.Code.CANCELLED);
    assertThat(answered).containsExactly(PEOPLE);
  }

  @Test
  void aQueryThatNeverRunsGivesUpItsTurn() {
    areReadersFull = true;
    assertThat(ask(ALL_NAMES).end).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    areReadersFull = false;
    ask(WORDS).isCancelled = true;
    ask(PEOPLE);
    runReaders();
    assertThat(answered).containsExactly(PEOPLE);
  }

  @Test
  void aMalformedBatchIsRefusedBeforeItTakesAReader() {
    Part unknown = USERS.toBuilder().setMethod("Watch").build();
    Part unreadable = USERS.toBuilder().setRequest(ByteString.fromHex("ff")).build();

    assertRefused(List.of(), "a batch has 0 requests; it must have from 1 to 16");
    assertRefused(
        Collections.nCopies(QueryLane.BATCH_MAX + 1, USERS),
        "a batch has 17 requests; it must have from 1 to 16");
    assertRefused(List.of(USERS, unknown), "request 2 of a batch names no query");
    assertRefused(List.of(USERS, unreadable), "request 2 of a batch is not a valid Users request");
    assertThat(readers).isEmpty();
  }

  @Test
  void aBatchEndsBeforeItsFirstFailingOrExpensiveRequest() {
    Part failing = part("Lookup", LookupRequest.newBuilder().setThreadStart(1 << 20).build());
    batch(Collections.nCopies(QueryLane.BATCH_MAX, USERS));
    batch(List.of(USERS, USERS, failing, USERS));
    batch(List.of(USERS, part("Users", ALL_NAMES), USERS));
    batch(List.of(failing, USERS));
    runReaders();

    assertThat(answered)
        .extracting(reply -> ((BatchReply) reply).getRepliesCount())
        .containsExactly(QueryLane.BATCH_MAX, 2, 1, 0);
  }

  private static Part part(String method, Message request) {
    return Part.newBuilder().setMethod(method).setRequest(request.toByteString()).build();
  }

  private void assertRefused(List<Part> parts, String why) {
    Caller<BatchReply> caller = batch(parts);
    assertThat(caller.end).isEqualTo(Status.Code.INVALID_ARGUMENT);
    assertThat(caller.why).isEqualTo(why);
  }

  private Caller<BatchReply> batch(List<Part> parts) {
    Caller<BatchReply> caller = new Caller<>();
    service.batch(BatchRequest.newBuilder().addAllParts(parts).build(), caller);
    return caller;
  }

  private Caller<Message> ask(Message request) {
    return ask(request, caller -> {});
  }

  private Caller<Message> ask(Message request, Consumer<Caller<Message>> work) {
    Caller<Message> caller = new Caller<>();
    service.answer(
        request,
        caller,
        asked -> {
          work.accept(caller);
          return asked;
        });
    return caller;
  }

  private void runReaders() {
    while (!readers.isEmpty()) {
      readers.remove().run();
    }
  }

  private final class Caller<A extends Message> extends ServerCallStreamObserver<A> {
    boolean isCancelled;
    Status.Code end;
    String why;

    @Override
    public boolean isCancelled() {
      return isCancelled;
    }

    @Override
    public void onNext(A answer) {
      answered.add(answer);
    }

    @Override
    public void onError(Throwable error) {
      end = Status.fromThrowable(error).getCode();
      why = Status.fromThrowable(error).getDescription();
    }

    @Override
    public void onCompleted() {
      end = Status.Code.OK;
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void setOnCancelHandler(Runnable handler) {}

    @Override
    public void setOnReadyHandler(Runnable handler) {}

    @Override
    public void setCompression(String compression) {}

    @Override
    public void setMessageCompression(boolean enable) {}

    @Override
    public void disableAutoInboundFlowControl() {}

    @Override
    public void request(int count) {}
  }
}
