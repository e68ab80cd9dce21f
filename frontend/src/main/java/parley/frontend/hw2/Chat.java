package parley.frontend.hw2;

import io.grpc.Status;
import java.util.List;
import java.util.function.Consumer;
import parley.frontend.call.AccessControl;
import parley.frontend.call.CommandResult;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.StreamCall;
import parley.frontend.call.StreamHandler;
import parley.frontend.delivery.Destinations;
import parley.frontend.delivery.Followees;
import parley.frontend.delivery.Subscriber;
import parley.frontend.delivery.Subscription;
import parley.frontend.delivery.TimelineEvent;
import parley.frontend.error.ApiError;
import parley.frontend.error.Requester;
import parley.frontend.presence.UserPresence;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.timing.CallTimer;
import parley.frontend.timing.Wait;
import parley.log.Command;
import parley.log.Outcome;
import parley.proto.hw2.Message;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;

/**
 * One Chat from its first message to its end.
 *
 * <pre>
 * AWAITING_NAME → FINDING_USER → JOINING_PRESENCE → READING_HISTORY → LIVE → LEAVING → CLOSED
 *
 * AWAITING_NAME     becomes FINDING_USER      at the first message
 * FINDING_USER      becomes JOINING_PRESENCE  when the user exists, and admits the client
 * JOINING_PRESENCE  becomes READING_HISTORY   when the primary counts the user as online
 * READING_HISTORY   becomes LIVE              when history is sent: live posts follow without a gap
 * LIVE              becomes LEAVING           after the half-close, when all posts are committed
 * LEAVING           becomes CLOSED            when the primary no longer counts the user as online
 * each of them      becomes CLOSED            when either side ends the stream
 * </pre>
 *
 * <p>A client that half-closes early still gets the history, but no live posts. Posts that were
 * taken are committed, however the stream or this process ends. Owned by the loop.
 */
final class Chat implements StreamHandler<Message>, Subscriber, Requester {
  private static final String FIRST_TEXT = "Set Stream";
  private static final String USER_NAME = "user name";

  private final FrontendServices services;
  private final StreamCall<Message, byte[]> client;
  private final JournaledPosts.Lane posts;

  private State state = State.AWAITING_NAME;
  private String name;

  /** Whether the user is known to exist. This can be known before the primary confirms it. */
  private boolean mayPost;

  private AccessControl.UserStream userStream;
  private UserPresence presence;

  /** Null until the history is read, and after an early half-close. */
  private Subscription subscription;

  /** How many messages the client may still send. */
  private int requested;

  private enum State {
    AWAITING_NAME,
    FINDING_USER,
    JOINING_PRESENCE,
    READING_HISTORY,
    LIVE,
    LEAVING,
    CLOSED
  }

  Chat(FrontendServices services, JournaledPosts journaled, StreamCall<Message, byte[]> client) {
    this.services = services;
    this.client = client;
    this.posts = journaled.open(client.caller(), client, this::onResult);
    services.budget().addStream();
    request(1);
  }

  @Override
  public void onMessage(Message message) {
    requested--;
    try {
      if (state == State.AWAITING_NAME) {
        onFirst(message);
      } else {
        onPost(message);
      }
    } catch (InvalidInput e) {
      end(Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
    }
    maybeRequest();
  }

  @Override
  public void onUnreadable() {
    end(
        Status.INVALID_ARGUMENT.withDescription(
            "the message can't be read: it must be valid UTF-8"));
  }

  @Override
  public void onHalfClose() {
    endDelivery();
    if (state == State.AWAITING_NAME) {
      end(Status.OK);
    }
    maybeLeave();
  }

  @Override
  public void onCancel() {
    end(Status.CANCELLED);
  }

  @Override
  public void onReady() {
    if (subscription != null) {
      services.timeline().fanout().onReady(subscription);
    }
  }

  @Override
  public boolean hasEntered() {
    return userStream != null;
  }

  @Override
  public void onBroken(Status status) {
    end(status);
  }

  @Override
  public boolean isReady() {
    return client.isReady();
  }

  @Override
  public void deliver(long index, TimelineEvent.Posted post, Destinations to) {
    client.send(
        post.encoded(
            TimelineEvent.Posted.Encoding.HW2,
            (stored, group) -> new OutgoingMessages(services.thisHost().page()).encode(stored)));
  }

  @Override
  public void deliverBoost(
      long index, TimelineEvent.Boosted boost, TimelineEvent.Posted post, Destinations to) {
    throw new IllegalStateException("a boost has come, and this interface has none");
  }

  /** Ignores removals and edits, because this interface has no message for them. */
  @Override
  public void deliverNotice(long index, byte[] notice) {}

  @Override
  public void deliverMessage(long index, TimelineEvent.Messaged message, List<String> others) {
    throw new IllegalStateException("a message of a talk has come, and this interface has none");
  }

  @Override
  public void readSeat(long talk, Consumer<Boolean> then) {
    throw new IllegalStateException("a seat is wanted, and this interface has no talks");
  }

  @Override
  public void hold(long bytes) {
    client.hold(bytes);
  }

  @Override
  public void onUserRemoved() {
    onUnknownUser();
  }

  @Override
  public void onBacklogDamaged() {
    abort(DATA_LOSS);
  }

  @Override
  public void onDeliveryFailed(RuntimeException why) {
    onThrown(why);
  }

  @Override
  public void abort(Status why) {
    client.abort(why);
  }

  @Override
  public CallTimer timer() {
    return client.timer();
  }

  @Override
  public boolean isPending() {
    return state != State.CLOSED;
  }

  private void become(State next) {
    state = next;
  }

  private void onKnown(PrivateAccount privateAccount) {
    if (!services.access().admits(client.caller(), name, privateAccount)) {
      mayPost = false;
      end(Replies.mayNotActAs(client.caller(), name));
      return;
    }
    userStream = services.access().enter(client.caller(), name, this::end);
    mayPost = true;
    maybeRequest();
    become(State.JOINING_PRESENCE);
    presence =
        services
            .presence()
            .enterChat(
                client.connection(),
                name,
                timer().during(Wait.PRIMARY, counted -> guard(() -> onOnline(counted))));
  }

  private void onResult(CommandResult result) {
    client.onPostDecided(result);
    services.budget().release((Command.Post) result.command());
    if (result.is(Outcome.INVALID_USER)) {
      onUnknownUser();
    } else if (result.is(Outcome.NOT_PROVEN)) {
      end(Replies.mayNotActAs(client.caller(), name));
    } else if (!result.succeeded()) {
      end(result.error().status().withCause(null));
    }
    maybeRequest();
    maybeLeave();
  }

  private void onFirst(Message message) {
    services.rules().checkName(USER_NAME, message.getUsername());
    if (!message.getMsg().equals(FIRST_TEXT)) {
      throw new InvalidInput(
          "text",
          "the first message of a Chat must have the text '%s', not %s"
              .formatted(FIRST_TEXT, ApiError.quote(message.getMsg())));
    }
    name = message.getUsername();
    become(State.FINDING_USER);
    // A user who is online here exists, and may post even while there is no primary.
    mayPost = services.presence().isHeld(name);
    posts.readDefaults(name);
    services.access().find(name, this, this::onKnown, this::onUnknownUser);
  }

  private void onPost(Message message) {
    if (!message.getUsername().equals(name)) {
      throw new InvalidInput(
          USER_NAME,
          "this Chat belongs to %s, but a message names %s as its author"
              .formatted(ApiError.quote(name), ApiError.quote(message.getUsername())));
    }
    services.rules().checkText("text", message.getMsg());
    Command.Post post =
        new Command.Post(
            name,
            message.getMsg(),
            message.getTimestamp().getSeconds(),
            message.getTimestamp().getNanos(),
            message.hasTimestamp());
    services.budget().take(post);
    services.fairRateLimit().takePost(name, client.address());
    client.onPostTaken();
    posts.add(post);
  }

  private void onOnline(UserPresence counted) {
    if (!isPending()) {
      return;
    }
    presence = counted;
    become(State.READING_HISTORY);
    services
        .replicas()
        .readFollowees(
            Reader.of(name, () -> end(Replies.mayNotActAs(client.caller(), name))),
            this,
            this::onFollowees,
            this::onUnknownUser);
  }

  private void onFollowees(Followees followees) {
    if (!isPending()) {
      return;
    }
    if (!client.isHalfClosed()) {
      subscription = services.timeline().fanout().subscribe(followees, this);
    }
    long index = services.timeline().appliedIndex();
    HistoryRequest.Builder newest =
        HistoryRequest.newBuilder()
            .setReader(name)
            .setSinceFollow(true)
            .setFollowedByIndex(index)
            .setUpToIndex(index)
            .setLimit(services.historyPosts());
    services.ask(client.reader(), Queries.history(newest), this, this::onHistory);
  }

  private void onHistory(HistoryReply history) {
    if (history.getUnknownUser()) {
      onUnknownUser();
      return;
    }
    OutgoingMessages messages = new OutgoingMessages(services.thisHost().page());
    LoggedPost.all(history).forEach(p -> client.send(messages.encodeAsHistory(p.post())));
    become(State.LIVE);
    if (subscription != null) {
      services.timeline().fanout().start(subscription);
    }
    maybeLeave();
  }

  private void onUnknownUser() {
    end(Replies.unknownUser(name));
  }

  private void maybeRequest() {
    if (mayPost && !posts.isBlocked()) {
      client.inTurn(name, () -> request(services.budget().grant(posts.underWay(), requested)));
    }
  }

  private void request(int messages) {
    if (messages > 0) {
      requested += messages;
      client.request(messages);
    }
  }

  private void maybeLeave() {
    if (state == State.LIVE && client.isHalfClosed() && posts.underWay() == 0) {
      become(State.LEAVING);
      services.presence().leave(presence, () -> end(Status.OK));
    }
  }

  private void endDelivery() {
    if (subscription != null) {
      services.timeline().fanout().close(subscription);
    }
  }

  private void end(Status status) {
    if (!isPending()) {
      return;
    }
    become(State.CLOSED);
    services.budget().removeStream();
    endDelivery();
    services.access().leave(userStream);
    if (presence != null) {
      services.presence().leave(presence, () -> {});
    } else if (mayPost) {
      services.presence().endLogin(client.connection(), name);
    }
    client.close(status);
  }
}
