package parley.frontend.replicas;

import com.google.common.collect.Maps;
import com.google.protobuf.Message;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.QueryLane;
import parley.frontend.loop.FrontendLoop;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Identity;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.store.AccountReply;
import parley.proto.store.AccountRequest;
import parley.proto.store.ReachReply;
import parley.proto.store.ReachRequest;
import parley.proto.store.StoreGrpc;

/**
 * Reads data from replicas that this frontend does not keep: users, follows and older posts. The
 * answer is as of an index that this frontend has applied.
 *
 * <p>It asks until a replica answers, or refuses the {@link Reader}. Only some questions are under
 * way at once. An unanswered question goes to the end of the queue, so it cannot block others. Each
 * expensive {@link QueryLane} sends one question at a time, and its callers take turns. Owned by
 * the loop.
 */
public final class ReplicaReader {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaReader.class);
  private static final int DEADLINE_MS = 2_000;

  /** A replica stops a query at its deadline, so an expensive one gets longer after a timeout. */
  private static final int DEADLINE_MAX_MS = 8_000;

  private static final int RETRY_MS = 50;
  private static final int UNDER_WAY_MAX = 32;

  /**
   * The limit for the expected size of all answers under way, in posts. The last question may
   * exceed it.
   */
  private static final int WEIGHT_MAX = 4_096;

  /** The limit for names in one answer. */
  public static final int NAMES_MAX = 10_000;

  /** The limit for users in one question, by name or id. */
  public static final int PROFILES_MAX = 1_000;

  private final FrontendLoop loop;
  private final Replicas replicas;
  private final TimelineTail tail;
  final PageBatches pages;
  private final Map<QueryLane, Queue> queues =
      Maps.toMap(EnumSet.allOf(QueryLane.class), Queue::new);

  /**
   * @param tail its replica is asked first, because it has applied all that this frontend has
   */
  public ReplicaReader(
      FrontendLoop loop, Replicas replicas, TimelineTail tail, ReadIndex confirmations) {
    this.loop = loop;
    this.replicas = replicas;
    this.tail = tail;
    this.pages = new PageBatches(loop, this, confirmations);
  }

  /**
   * Returns the questions of one reader, who decides what is shown. So no question for posts or
   * users can lack its reader.
   */
  public ReaderQuestions as(Reader reader) {
    return new ReaderQuestions(this, reader);
  }

  /** Reads a user's account. */
  public void account(String name, long asOfIndex, ReplicaCallback<PrivateAccount> callback) {
    account(AccountRequest.newBuilder().setName(name), asOfIndex, callback, ReplicaReader::account);
  }

  /**
   * Reads the name of the user who is linked to an identity. The callback learns of an unknown user
   * if there is none.
   */
  public void linkedUser(Identity identity, long asOfIndex, ReplicaCallback<String> callback) {
    account(
        AccountRequest.newBuilder().setIdentity(identity.sha256()),
        asOfIndex,
        callback,
        AccountReply::getName);
  }

  /** Reads a user's account with its push subscriptions. */
  public void pushAccount(String name, long asOfIndex, ReplicaCallback<PushAccount> callback) {
    account(
        AccountRequest.newBuilder().setName(name).setWithPush(true),
        asOfIndex,
        callback,
        reply ->
            new PushAccount(
                account(reply),
                reply.getTokensList().stream()
                    .filter(AccountReply.Token::hasPush)
                    .map(ReplicaReader::subscribed)
                    .toList()));
  }

  private <T> void account(
      AccountRequest.Builder which,
      long asOfIndex,
      ReplicaCallback<T> callback,
      Function<AccountReply, T> decode) {
    AccountRequest request = which.setAppliedIndex(asOfIndex).build();
    this.<AccountRequest, AccountReply>ask(
        request,
        Reader.HOST,
        callback,
        1,
        (replica, call) -> replica.account(request, call),
        AccountReply::getUnknownUser,
        reply -> callback.onAnswer().accept(decode.apply(reply)));
  }

  private static PrivateAccount account(AccountReply reply) {
    return new PrivateAccount(
        reply.getUser(),
        reply.getPassword(),
        new Identity(reply.getIdentity()),
        reply.getTokensList().stream().map(ReplicaReader::token).toList(),
        reply.getTokensList().stream().map(AccountReply.Token::getIndex).toList(),
        reply.getReadIndex(),
        reply.getNotificationsIndex(),
        reply.getClearedIndex(),
        reply.getMembershipEnded(),
        Standing.of(reply.getStandingValue()),
        reply.getRule(),
        reply.getStaff(),
        new PrivateAccount.SecondFactors(
            reply.getSecondFactorsIndex(),
            reply.getSecondFactors().getFactors(),
            reply.getSecondFactors().getCodeSecret(),
            reply.getSecondFactors().getOperatorOnly(),
            reply.getSecondFactors().getUsage()));
  }

  private static PushAccount.Subscribed subscribed(AccountReply.Token token) {
    // Backups have zeros in place of the token.
    String text = token.getPush().getAccessToken().replace("\0", "");
    return new PushAccount.Subscribed(
        token(token), token.getPushIndex(), token.getPush().getSubscription(), text);
  }

  private static Command.Token token(AccountReply.Token token) {
    return new Command.Token(
        token.getDigest(),
        token.getDevice(),
        token.getCreatedMs(),
        token.getExpiresMs(),
        token.getSession(),
        token.getSecondFactor());
  }

  /** Implements {@link parley.frontend.delivery.NoticeRouter.Source}. */
  public void boosters(long post, long asOfIndex, Consumer<Optional<List<Integer>>> then) {
    ReachRequest request =
        ReachRequest.newBuilder().setPost(post).setAppliedIndex(asOfIndex).build();
    Consumer<ReachReply> onReply =
        reply ->
            then.accept(
                reply.getEverybody() ? Optional.empty() : Optional.of(reply.getBoostersList()));
    this.<ReachRequest, ReachReply>askOnce(
        new ReplicaCallback<>(() -> true, onReply),
        1,
        (replica, call) -> replica.reach(request, call),
        () -> then.accept(Optional.empty()));
  }

  /** Returns the time that decides which mutes have ended. */
  long nowMs() {
    return replicas.time().nowMs();
  }

  /** Returns whether all replicas can answer questions about the community. */
  boolean knowCommunity() {
    return replicas.logFormat() >= EntryCodec.COMMUNITY_FORMAT;
  }

  /** Returns whether the log may have records of this kind. */
  boolean know(RecordKind kind) {
    return kind.existsIn(replicas.logFormat());
  }

  boolean knowGroups() {
    return replicas.logFormat() >= EntryCodec.GROUP_FORMAT;
  }

  /** Drops or cancels questions for which nobody waits any more. Call it regularly. */
  public void dropUnwanted() {
    queues.values().forEach(Queue::dropUnwanted);
  }

  /**
   * Asks a replica, and another one if it does not answer.
   *
   * @param request what {@code method} sends; it decides the lane
   * @param weight the expected size of the answer, in posts
   */
  <Q extends Message, A> void ask(
      Q request,
      Reader reader,
      ReplicaCallback<?> callback,
      int weight,
      BiConsumer<StoreGrpc.StoreStub, LoopCall<Q, A>> method,
      Predicate<A> isUnknownUser,
      Consumer<A> then) {
    Queue queue = queues.get(QueryLane.of(request));
    new Question<>(queue, reader, callback, weight, method, isUnknownUser, then).ask();
  }

  /** Asks a replica without a retry. The question must name its readers itself. */
  <Q, A> void askOnce(
      ReplicaCallback<A> callback,
      int weight,
      BiConsumer<StoreGrpc.StoreStub, LoopCall<Q, A>> method,
      Runnable onFailure) {
    Question<Q, A> question =
        new Question<>(
            queues.get(QueryLane.ORDINARY),
            Reader.of("", onFailure),
            callback,
            weight,
            method,
            reply -> false,
            callback.onAnswer());
    question.onFailure = onFailure;
    question.ask();
  }

  private static final class Queue {
    private final QueryLane lane;
    private final FairQueue<Question<?, ?>> waiting = new FairQueue<>();
    private final Set<Question<?, ?>> underWay = new LinkedHashSet<>();
    private int weightUnderWay;

    /**
     * Whether a callback is using an answer. A question that it asks now continues the same page.
     */
    private boolean answering;

    Queue(QueryLane lane) {
      this.lane = lane;
    }

    private void dropUnwanted() {
      waiting.removeIf(question -> !question.isWanted());
      List<Question<?, ?>> abandoned =
          underWay.stream().filter(question -> !question.isWanted()).toList();
      abandoned.forEach(Question::cancel);
      askNext();
    }

    private void askNext() {
      int underWayMax = lane.isExpensive() ? 1 : UNDER_WAY_MAX;
      while (underWay.size() < underWayMax && weightUnderWay < WEIGHT_MAX) {
        Question<?, ?> question = waiting.poll();
        if (question == null) {
          return;
        }
        if (question.isWanted()) {
          underWay.add(question);
          weightUnderWay += question.weight;
          question.send();
        }
      }
    }
  }

  private final class Question<Q, A> {
    private final Queue queue;
    private final Reader reader;
    private final ReplicaCallback<?> callback;
    private final int weight;
    private final BiConsumer<StoreGrpc.StoreStub, LoopCall<Q, A>> method;
    private final Predicate<A> isUnknownUser;
    private final Consumer<A> then;
    private int attempt;
    private int deadlineMs = DEADLINE_MS;
    private long sentNanos;
    private LoopCall<Q, A> call;
    private Runnable onFailure = this::retry;

    Question(
        Queue queue,
        Reader reader,
        ReplicaCallback<?> callback,
        int weight,
        BiConsumer<StoreGrpc.StoreStub, LoopCall<Q, A>> method,
        Predicate<A> isUnknownUser,
        Consumer<A> then) {
      this.queue = queue;
      this.reader = reader;
      this.callback = callback;
      this.weight = weight;
      this.method = method;
      this.isUnknownUser = isUnknownUser;
      this.then = then;
    }

    boolean isWanted() {
      return callback.isWanted().getAsBoolean();
    }

    /**
     * Queues the question. One that continues a page goes first, because an unfinished page keeps
     * its memory.
     */
    void ask() {
      if (queue.answering) {
        queue.waiting.addFirst(caller(), this);
      } else {
        queue.waiting.addLast(caller(), this);
      }
      queue.askNext();
    }

    /** Ordinary questions share one caller, and so keep their order. */
    private String caller() {
      return queue.lane.isExpensive() ? reader.caller() : "";
    }

    void send() {
      sentNanos = loop.nanoTime();
      call =
          new LoopCall<Q, A>(loop, LoopCall.AUTOMATIC) {
            private A reply;

            @Override
            void onMessage(A message) {
              reply = message;
            }

            @Override
            void onEnd(Status status) {
              onAnswer(status, reply);
            }
          };
      method.accept(
          StoreGrpc.newStub(replicas.channel(hostForAttempt()))
              .withDeadlineAfter(deadlineMs, TimeUnit.MILLISECONDS),
          call);
    }

    void cancel() {
      call.cancel("the client has gone");
      endAttempt();
    }

    private void endAttempt() {
      queue.underWay.remove(this);
      queue.weightUnderWay -= weight;
      queue.waiting.charge(caller(), loop.nanoTime() - sentNanos);
    }

    private void onAnswer(Status status, A reply) {
      endAttempt();
      if (status.getCode() == Status.Code.DEADLINE_EXCEEDED && queue.lane.isExpensive()) {
        deadlineMs = Math.min(2 * deadlineMs, DEADLINE_MAX_MS);
      }
      if (status.getCode() == Status.Code.PERMISSION_DENIED) {
        if (isWanted()) {
          reader.onRefused().run();
        }
      } else if (!status.isOk() || reply == null) {
        LOG.debug("a question was not answered: {}", status);
        onFailure.run();
      } else if (isWanted()) {
        if (isUnknownUser.test(reply)) {
          callback.onUnknownUser().run();
        } else {
          queue.answering = true;
          then.accept(reply);
          queue.answering = false;
        }
      }
      queue.askNext();
    }

    private void retry() {
      attempt++;
      loop.after(RETRY_MS + loop.random().nextInt(RETRY_MS), this::ask);
    }

    private int hostForAttempt() {
      List<Integer> hosts = new ArrayList<>();
      hosts.add(tail.host());
      for (int host : replicas.hosts()) {
        if (host != tail.host() && replicas.isAlive(host)) {
          hosts.add(host);
        }
      }
      return hosts.get(attempt % hosts.size());
    }
  }
}
