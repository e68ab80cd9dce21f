package parley.frontend.replicas;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.host.BatchParts;
import parley.common.host.QueryLane;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.ReplicaReader.Asker;
import parley.proto.store.BatchReply;
import parley.proto.store.BatchRequest;
import parley.proto.store.HistoryRequest;
import parley.proto.store.StoreGrpc;

/**
 * Sends the questions of one {@link QueryLane} to replicas, and bounds how many are in flight. An
 * expensive lane has one call in flight, and its callers take turns. A failed question goes to the
 * end of the queue, and then to another replica. A replica whose data for it is damaged is not
 * asked again. Owned by the loop.
 *
 * <p>A call costs as much as a small page, so the small questions of one turn of the loop share a
 * call. While several pages are at the replica, the next read confirmation waits, for at most 10
 * ms. A busy frontend thus forms larger batches, and costs the voters less.
 */
final class QuestionQueue {
  private static final Logger LOG = LoggerFactory.getLogger(QuestionQueue.class);

  private static final int DEADLINE_MS = 2_000;

  /** A replica stops a query at its deadline, so an expensive one gets longer after a timeout. */
  private static final int DEADLINE_MAX_MS = 8_000;

  private static final int RETRY_MS = 50;
  private static final int DATA_LOSS_RETRY_MS = 5_000;
  private static final int PAUSE_MS_MAX = 10;
  private static final int IN_FLIGHT_MAX = 32;

  /** The limit for the weights of all questions in flight. The last call may exceed it. */
  private static final int WEIGHT_MAX = 4_096;

  /** A heavier or longer question has its own call. */
  private static final int SMALL_WEIGHT = 128;

  private static final int SMALL_BYTES = 16 << 10;

  /** A batch ends with the question that reaches this weight. */
  private static final int BATCH_WEIGHT = 256;

  /**
   * It also ends with the page that reaches this many posts. A replica answers a batch on one
   * thread, so more would leave its other cores, and this frontend, idle.
   */
  private static final int BATCH_POSTS = 80;

  private final QueryLane lane;
  private final FrontendLoop loop;
  private final Replicas replicas;
  private final IntSupplier preferredHost;
  private final ReadIndex confirmations;
  private final FairQueue<Question<?, ?>> waiting = new FairQueue<>();
  private final Set<Flight<?, ?>> inFlight = new LinkedHashSet<>();
  private final Runnable flush = this::flush;
  private int weightInFlight;
  private int pagesInTurn;
  private Runnable resumeConfirmations = () -> {};

  /** Whether a callback is using an answer. A question that it asks now continues the same page. */
  private boolean isAnswering;

  QuestionQueue(
      QueryLane lane,
      FrontendLoop loop,
      Replicas replicas,
      IntSupplier preferredHost,
      ReadIndex confirmations) {
    this.lane = lane;
    this.loop = loop;
    this.replicas = replicas;
    this.preferredHost = preferredHost;
    this.confirmations = confirmations;
  }

  /**
   * @param weight the expected size of the answer, in posts
   */
  <Q extends Message, A> void add(
      Asker asker, MethodDescriptor<Q, A> method, Q request, int weight, Consumer<A> then) {
    Question<Q, A> question = new Question<>(asker, method, request, weight, then);
    if (question.mayShare && request instanceof HistoryRequest && ++pagesInTurn == 2) {
      resumeConfirmations = confirmations.pause();
      loop.after(PAUSE_MS_MAX, resumeConfirmations);
    }
    // An unfinished page keeps its memory, so it goes first.
    enqueue(question, isAnswering);
  }

  private void enqueue(Question<?, ?> question, boolean goesFirst) {
    if (goesFirst) {
      waiting.addFirst(question.caller(), question);
    } else {
      waiting.addLast(question.caller(), question);
    }
    loop.atEndOfTurn(flush);
  }

  void dropUnwanted() {
    waiting.removeIf(question -> !question.isWanted());
    inFlight.stream()
        .filter(flight -> flight.questions.stream().noneMatch(Question::isWanted))
        .toList()
        .forEach(Flight::abandon);
    loop.atEndOfTurn(flush);
  }

  private void flush() {
    pagesInTurn = 0;
    while (inFlight.size() < (lane.isExpensive() ? 1 : IN_FLIGHT_MAX)
        && weightInFlight < WEIGHT_MAX) {
      Question<?, ?> first = waiting.poll();
      if (first == null) {
        return;
      }
      if (first.isWanted()) {
        send(first);
      }
    }
  }

  private void send(Question<?, ?> first) {
    List<Integer> hosts = replicas.answering(preferredHost.getAsInt());
    hosts.removeIf(each -> !replicas.understands(each, first.request));
    if (hosts.isEmpty()) {
      first.retry();
      return;
    }
    if (!first.damagedHosts.isEmpty()) {
      hosts = hosts.stream().filter(each -> !first.damagedHosts.contains(each)).toList();
      if (hosts.isEmpty()) {
        first.onDataLoss();
        return;
      }
    }
    int host = hosts.get(first.attempt % hosts.size());
    List<Question<?, ?>> batch = new ArrayList<>(List.of(first));
    int weight = first.weight;
    int posts = first.posts();
    while (first.mayShare
        && batch.size() < QueryLane.BATCH_MAX
        && weight < BATCH_WEIGHT
        && posts < BATCH_POSTS) {
      Question<?, ?> next =
          waiting.pollIf(
              first.caller(),
              question -> question.mayShare && replicas.understands(host, question.request));
      if (next == null) {
        break;
      }
      if (next.isWanted()) {
        batch.add(next);
        weight += next.weight;
        posts += next.posts();
      }
    }
    if (batch.size() == 1) {
      first.sendAlone(host);
    } else {
      sendBatch(host, batch);
    }
  }

  private void sendBatch(int host, List<Question<?, ?>> batch) {
    BatchRequest.Builder request = BatchRequest.newBuilder();
    for (Question<?, ?> question : batch) {
      request
          .addPartsBuilder()
          .setMethod(question.method.getBareMethodName())
          .setRequest(question.request.toByteString());
    }
    Runnable resume = resumeConfirmations;
    Consumer<BatchReply> distribute =
        reply -> {
          resume.run();
          int answered = reply.getRepliesCount();
          if (answered < batch.size()) {
            // The first of the rest has failed, and gets its error only in a call of its own.
            batch.get(answered).mayShare = false;
            Lists.reverse(batch.subList(answered, batch.size()))
                .forEach(rest -> enqueue(rest, true));
          }
          for (int i = 0; i < answered; i++) {
            batch.get(i).onReply(reply.getReplies(i));
          }
        };
    new Flight<BatchRequest, BatchReply>(batch, distribute)
        .start(host, StoreGrpc.getBatchMethod(), request.build());
  }

  private final class Question<Q extends Message, A> {
    private final Asker asker;
    private final MethodDescriptor<Q, A> method;
    private final Q request;
    private final int weight;
    private final Consumer<A> then;
    private final List<Integer> damagedHosts = new ArrayList<>();
    private boolean mayShare;
    private int attempt;
    private int deadlineMs = DEADLINE_MS;

    Question(Asker asker, MethodDescriptor<Q, A> method, Q request, int weight, Consumer<A> then) {
      this.asker = asker;
      this.method = method;
      this.request = request;
      this.weight = weight;
      this.then = then;
      mayShare =
          (lane == QueryLane.ORDINARY || lane == QueryLane.NAME_SEARCH)
              && weight <= SMALL_WEIGHT
              && request.getSerializedSize() <= SMALL_BYTES;
    }

    int posts() {
      return request instanceof HistoryRequest page ? page.getLimit() : 0;
    }

    boolean isWanted() {
      return asker.requester().isPending();
    }

    /** Ordinary questions share one caller, and so keep their order. */
    String caller() {
      return lane.isExpensive() ? asker.reader().caller() : "";
    }

    void sendAlone(int host) {
      new Flight<Q, A>(List.of(this), this::onAnswer).start(host, method, request);
    }

    void onReply(ByteString encoded) {
      if (isWanted()) {
        onAnswer(BatchParts.parse(method.getResponseMarshaller(), encoded));
      }
    }

    private void onAnswer(A answer) {
      if (isWanted()) {
        isAnswering = true;
        asker.requester().guard(() -> then.accept(answer));
        isAnswering = false;
      }
    }

    void onFailure(Status status) {
      if (status.getCode() == Status.Code.PERMISSION_DENIED) {
        if (isWanted()) {
          asker.requester().guard(asker.reader().onRefused());
        }
        return;
      }
      if (status.getCode() == Status.Code.DEADLINE_EXCEEDED && lane.isExpensive()) {
        deadlineMs = Math.min(2 * deadlineMs, DEADLINE_MAX_MS);
      }
      LOG.debug("a question was not answered: {}", status);
      retry();
    }

    void onDataLoss() {
      damagedHosts.clear();
      asker.requester().onDataLoss(() -> loop.after(DATA_LOSS_RETRY_MS, this::retry));
    }

    void retry() {
      attempt++;
      mayShare = false;
      asker
          .insteadOfRetry()
          .ifPresentOrElse(
              Runnable::run,
              () ->
                  loop.after(
                      RETRY_MS + loop.random().nextInt(RETRY_MS), () -> enqueue(this, false)));
    }
  }

  /** One call to a replica. */
  private final class Flight<Q, A> extends LoopCall<Q, A> {
    private final List<Question<?, ?>> questions;
    private final Consumer<A> then;
    private final long sentNanos = loop.nanoTime();
    private int host;
    private A reply;

    Flight(List<Question<?, ?>> questions, Consumer<A> then) {
      super(loop, LoopCall.AUTOMATIC);
      this.questions = questions;
      this.then = then;
    }

    void start(int host, MethodDescriptor<Q, A> method, Q request) {
      this.host = host;
      inFlight.add(this);
      questions.forEach(question -> weightInFlight += question.weight);
      CallOptions options =
          CallOptions.DEFAULT.withDeadlineAfter(questions.get(0).deadlineMs, TimeUnit.MILLISECONDS);
      ClientCalls.asyncUnaryCall(replicas.channel(host).newCall(method, options), request, this);
    }

    @Override
    void onMessage(A message) {
      reply = message;
    }

    @Override
    void onEnd(Status status) {
      land();
      if (status.isOk() && reply != null) {
        then.accept(reply);
      } else {
        // The failure of a batch does not tell which question has met the damage.
        if (status.getCode() == Status.Code.DATA_LOSS && questions.size() == 1) {
          questions.get(0).damagedHosts.add(host);
        }
        questions.forEach(question -> question.onFailure(status));
      }
      loop.atEndOfTurn(flush);
    }

    void abandon() {
      cancel("the client has gone");
      land();
    }

    private void land() {
      inFlight.remove(this);
      questions.forEach(question -> weightInFlight -= question.weight);
      waiting.charge(questions.get(0).caller(), loop.nanoTime() - sentNanos);
    }
  }
}
