package parley.frontend.v1.push;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.Requester;
import parley.frontend.notifications.Ring;
import parley.frontend.push.Answer;
import parley.frontend.push.ClusterPushKey;
import parley.frontend.push.Endpoint;
import parley.frontend.push.PushRequest;
import parley.frontend.push.PushSettings;
import parley.frontend.push.PushTransport;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.log.Command;
import parley.log.CommunitySettings;

/** Takes messages to push services, and acts on their answers. Owned by the loop. */
final class Courier {
  private static final Logger LOG = LoggerFactory.getLogger(Courier.class);

  private final Executor loop;
  private final FrontendServices services;
  private final SteadyTime time;
  private final PushSettings settings;
  private final PushTransport client;
  private final Reachability reachability;
  private final Refusals refusals = new Refusals();
  private Optional<ClusterPushKey> key = Optional.empty();

  /** The key was in force at this index or later, so it fits each valid subscription up to here. */
  private long keyReadIndex;

  private long triedIndex;
  private int inFlight;

  Courier(
      Executor loop,
      FrontendServices services,
      SteadyTime time,
      PushSettings settings,
      PushTransport client,
      Reachability reachability) {
    this.loop = loop;
    this.services = services;
    this.time = time;
    this.settings = settings;
    this.client = client;
    this.reachability = reachability;
  }

  /** Returns the highest index of all news that it has tried to send. */
  long triedIndex() {
    return triedIndex;
  }

  /** Returns how many attempts wait for their answer. */
  int inFlight() {
    return inFlight;
  }

  /** See {@link Refusals#refusing}. */
  List<Refusals.Refusing> refusing() {
    return refusals.refusing(time.nowMs());
  }

  /** Returns from when on the push service of this phone may be tried. */
  long readyMs(Recipient recipient) {
    return reachability.readyMs(service(recipient));
  }

  /** Makes one attempt, and continues when the phone has learned the answer. */
  void send(Requester round, Recipient recipient, Ring ring, Runnable then) {
    reachability.onAttempt(service(recipient), time.nowMs());
    Runnable go =
        () -> {
          client.send(
              request(recipient, ring),
              answer ->
                  loop.execute(() -> round.guard(() -> onAnswer(recipient, ring, answer, then))));
          inFlight++;
        };
    long subscribedIndex = recipient.subscribed().index();
    if (key.isPresent() && subscribedIndex <= keyReadIndex) {
      go.run();
    } else {
      readCommunity(
          Math.max(subscribedIndex, services.timeline().appliedIndex()), view -> round.guard(go));
    }
  }

  /** Ends a subscription, unless its token has a newer one by now. */
  void unsubscribe(Recipient recipient, String why) {
    LOG.info("A subscription of {} at {} ends: {}", recipient.user(), service(recipient), why);
    // Each outcome means that this subscription is over.
    Write end = Write.of(recipient.end()).by(Principal.OPERATOR);
    services.writer().send(end, Requester.essential(), result -> {});
  }

  /** Reads the mark, and remembers the key if there is one. */
  void readCommunity(long asOfIndex, Consumer<CommunityView> then) {
    Consumer<CommunityView> found =
        view -> {
          view.pushKey().ifPresent(present -> remember(present, asOfIndex));
          then.accept(view);
        };
    services.ask(Reader.HOST, Queries.community(ByteString.EMPTY), Requester.essential(), found);
  }

  private void remember(Command.SetPushKey present, long asOfIndex) {
    if (asOfIndex >= keyReadIndex) {
      keyReadIndex = asOfIndex;
      // The same key keeps its signatures.
      if (key.filter(known -> known.isThatOf(present)).isEmpty()) {
        key = Optional.of(new ClusterPushKey(present));
      }
    }
  }

  private PushRequest request(Recipient recipient, Ring ring) {
    return new PushRequest(
        key.orElseThrow(),
        contact(recipient),
        recipient.subscription(),
        recipient.subscribed().accessToken(),
        ring.message(),
        recipient.language(),
        time.nowMs());
  }

  private Optional<String> contact(Recipient recipient) {
    String community = services.timeline().settings().map(CommunitySettings::contact).orElse("");
    return settings.contact(community, recipient.subscription().origin());
  }

  private void onAnswer(Recipient recipient, Ring ring, Answer answer, Runnable then) {
    long nowMs = time.nowMs();
    String service = service(recipient);
    Phone phone = recipient.phone();
    inFlight--;
    triedIndex = Math.max(triedIndex, ring.index());
    reachability.onAnswer(service, answer, nowMs);
    refusals.onAnswer(service, recipient.subscribed().index(), answer, nowMs);
    boolean wasRefused = phone.isRefused();
    if (phone.onAnswer(ring, answer, nowMs)) {
      unsubscribe(recipient, answer.why());
    } else if (phone.isRefused() && !wasRefused) {
      LOG.warn("A phone of {} at {} stays silent: {}", recipient.user(), service, answer.why());
    }
    then.run();
  }

  private String service(Recipient recipient) {
    return settings
        .endpoint(recipient.subscription().endpoint())
        .map(Endpoint::service)
        .orElse("a former push service");
  }
}
