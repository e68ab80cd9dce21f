package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.concurrent.Cancellation;
import parley.proto.store.HistoryRequest;
import parley.proto.store.UsersRequest;
import parley.timelineservice.query.MemoryTimeline;

/** Expensive queries share one reader, and a query stops when its caller has gone. */
class QueryServiceTest {
  private static final Message PAGE = HistoryRequest.newBuilder().setLimit(20).build();
  private static final Message WORDS = HistoryRequest.newBuilder().setWords("x").build();
  private static final Message PEOPLE = UsersRequest.newBuilder().setContaining("x").build();
  private static final Message ALL_NAMES = UsersRequest.newBuilder().setLimit(10_000).build();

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
    Caller gone =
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

  private Caller ask(Message request) {
    return ask(request, caller -> {});
  }

  private Caller ask(Message request, Consumer<Caller> work) {
    Caller caller = new Caller();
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

  private final class Caller extends ServerCallStreamObserver<Message> {
    boolean isCancelled;
    Status.Code end;

    @Override
    public boolean isCancelled() {
      return isCancelled;
    }

    @Override
    public void onNext(Message answer) {
      answered.add(answer);
    }

    @Override
    public void onError(Throwable error) {
      end = Status.fromThrowable(error).getCode();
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
