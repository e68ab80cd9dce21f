package parley.frontend.v1.push;

import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.call.SecondFactorStatus;
import parley.frontend.i18n.Language;
import parley.frontend.notifications.Ring;
import parley.frontend.push.PushClient;
import parley.frontend.push.Subscription;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.notifications.NotificationMethods;
import parley.proto.records.PushProgress;
import parley.proto.store.AccountRequest;

/**
 * Reads the news of one user, and sends each phone as much as it takes now. It sends one message at
 * a time, so a user's endpoints can hold up only one thread. Use it once, on the loop.
 */
final class Round implements PendingCall {
  private static final Logger LOG = LoggerFactory.getLogger(Round.class);

  /**
   * A round sends for so long, and leaves the rest to the next one. It holds a thread and the mark,
   * and does not learn of a deleted post or an ended token. Slow endpoints could make it last for
   * an hour.
   */
  private static final long SENDING_MS_MAX = 3L * PushClient.DEADLINE_MS;

  /**
   * The parts that all rounds of a shift share.
   *
   * @param markIndex the mark at the beginning of the shift
   * @param isOn whether the shift goes on
   */
  record Tools(
      FrontendServices services,
      NotificationMethods notifications,
      Courier courier,
      DelayedPushLog delayed,
      SteadyTime time,
      RandomGenerator random,
      long markIndex,
      BooleanSupplier isOn) {}

  /**
   * The work that a round has left.
   *
   * @param againMs when the user needs another round, even without further news
   * @param isStalled whether news may wait because a push service does not answer
   */
  record Rest(long againMs, boolean isStalled) {}

  private final Tools tools;
  private final String user;
  private final Language language;
  private final Devices phones;
  private final Consumer<Rest> then;
  private final long upTo;

  /** The phones that this round has still to serve. */
  private final Deque<Recipient> ready = new ArrayDeque<>();

  /** The indexes of the announcements, which a post alert must not repeat. */
  private final Set<Long> announced = new HashSet<>();

  private Principal caller = Principal.ANYBODY;
  private long againMs = Phone.NEVER;
  private long sendsUntilMs = Phone.NEVER;
  private boolean isStalled;
  private boolean isDone;

  /**
   * @param phones those of the user. The round keeps them current
   */
  Round(Tools tools, String user, Language language, Devices phones, Consumer<Rest> then) {
    this.tools = tools;
    this.user = user;
    this.language = language;
    this.phones = phones;
    this.then = then;
    this.upTo = tools.services().timeline().appliedIndex();
  }

  /**
   * @param announcedIndex no announcement is newer than this
   */
  void begin(long announcedIndex) {
    Runnable onDeleted =
        () -> {
          phones.retain(List.of());
          end();
        };
    Consumer<PrivateAccount> found = account -> onAccount(account, announcedIndex);
    ask(
        Reader.HOST,
        Queries.account(AccountRequest.newBuilder().setName(user).setWithPush(true)),
        answer -> answer.ifPresentOrElse(found, onDeleted));
  }

  private void onAccount(PrivateAccount account, long announcedIndex) {
    List<Recipient> recipients = withoutReplaced(recipients(account));
    phones.retain(recipients.stream().map(it -> it.subscribed().token().digest()).toList());
    recipients.forEach(this::admit);
    if (ready.isEmpty()) {
      end();
      return;
    }
    if (SecondFactorStatus.blocks(account, tools.services().settings())) {
      sendNext(); // The tokens may not read the news, so their phones skip it.
      return;
    }
    caller = ready.getFirst().principal(account.standing());
    NewsReader news = new NewsReader(tools.notifications(), this, user, account);
    long behind = ready.stream().mapToLong(one -> one.phone().behind()).min().orElseThrow();
    ask(
        reader(),
        announcedIndex > behind ? news.announcements(behind, upTo) : Query.answered(List.of()),
        announcements -> {
          announcements.forEach(one -> announced.add(one.ring().index()));
          offer(announcements.stream().map(NewsReader.Entry::ring).toList());
          read(news, Math.max(behind, account.reply().getClearedIndex()), upTo);
        });
  }

  private List<Recipient> recipients(PrivateAccount account) {
    List<Recipient> recipients = new ArrayList<>();
    for (PrivateAccount.Subscribed subscribed : account.subscriptions()) {
      Optional<Subscription> subscription = Subscription.decode(subscribed.subscription());
      if (subscription.isPresent() && subscribed.token().expiresMs() > nowMs()) {
        recipients.add(
            new Recipient(user, language, subscribed, subscription.get(), phone(subscribed)));
      }
    }
    return recipients;
  }

  /**
   * Keeps the newest subscription of each endpoint, and ends the others. If they were only skipped,
   * the phone would ring again after its user has signed out.
   */
  private List<Recipient> withoutReplaced(List<Recipient> all) {
    Map<String, Long> newest = new HashMap<>();
    all.forEach(
        one -> newest.merge(one.subscription().endpoint(), one.subscribed().index(), Math::max));
    List<Recipient> kept = new ArrayList<>();
    for (Recipient one : all) {
      if (newest.containsValue(one.subscribed().index())) {
        kept.add(one);
      } else {
        tools.courier().unsubscribe(one, "a newer one has the same endpoint");
      }
    }
    return kept;
  }

  private Phone phone(PrivateAccount.Subscribed subscribed) {
    long expiresMs = subscribed.token().expiresMs();
    Phone phone =
        phones.of(
            subscribed.token().digest(),
            doneIndex -> {
              long index = Math.max(doneIndex, tools.markIndex());
              PushProgress done =
                  phones.savedProgress(subscribed.index()).orElse(Phone.progress(index, index));
              return new Phone(done, expiresMs, tools.random());
            });
    phone.learn(subscribed);
    return phone;
  }

  private void admit(Recipient recipient) {
    Phone phone = recipient.phone();
    if (!isReady(recipient)) {
      return;
    }
    phone.begin(user, recipient.subscription(), nowMs());
    // A phone that may hang again must not delay the others.
    if (phone.isUnheard()) {
      ready.addLast(recipient);
    } else {
      ready.addFirst(recipient);
    }
  }

  /** Returns whether the phone may get a message now. If not, notes when to look again. */
  private boolean isReady(Recipient recipient) {
    long serviceMs = tools.courier().readyMs(recipient);
    long readyMs = Math.max(serviceMs, recipient.phone().readyMs());
    if (readyMs <= nowMs() && nowMs() < sendsUntilMs) {
      return true;
    }
    againMs = Math.min(againMs, readyMs);
    isStalled |= serviceMs > nowMs() || recipient.phone().isUnheard();
    return false;
  }

  /** Skips the rest of a flood of likes, but not a mention that precedes it. */
  private void read(NewsReader news, long behind, long newest) {
    boolean takesOthers = ready.stream().anyMatch(one -> one.phone().takesOthers(newest));
    ask(
        reader(),
        news.notifications(
            behind, newest, takesOthers ? NewsReader.ALL_KINDS : NotificationMethods.URGENT_KINDS),
        page -> {
          offer(
              page.entries().stream()
                  .map(NewsReader.Entry::ring)
                  .filter(ring -> !announced.contains(ring.index()))
                  .toList());
          if (page.next() != 0
              && ready.stream().anyMatch(one -> one.phone().takesOlder(page.next()))) {
            read(news, behind, page.next() - 1);
          } else {
            sendsUntilMs = nowMs() + SENDING_MS_MAX;
            sendNext();
          }
        });
  }

  private void offer(List<Ring> rings) {
    for (Recipient recipient : ready) {
      rings.forEach(ring -> recipient.phone().offer(ring, recipient.subscription()));
    }
  }

  private void sendNext() {
    while (isPending() && !ready.isEmpty()) {
      Recipient recipient = ready.getFirst();
      Optional<Ring> next = recipient.phone().next();
      if (next.isPresent() && isReady(recipient)) {
        tools.courier().send(this, recipient, next.get(), this::sendNext);
        return;
      } else if (next.isEmpty()) {
        againMs = Math.min(againMs, recipient.phone().farewellMs());
      }
      ready.removeFirst().phone().end(upTo);
    }
    end();
  }

  /** The round holds the mark until the log knows which phones are delayed. */
  private void end() {
    if (isPending()) {
      isDone = true;
      tools.delayed().save(user, phones, upTo, () -> then.accept(new Rest(againMs, isStalled)));
    }
  }

  private long nowMs() {
    return tools.time().nowMs();
  }

  @Override
  public FrontendServices services() {
    return tools.services();
  }

  @Override
  public boolean isPending() {
    return !isDone && tools.isOn().getAsBoolean();
  }

  @Override
  public Principal caller() {
    return caller;
  }

  /** Skips the news, for example because the user was suspended or deleted during the round. */
  @Override
  public void fail(Status status) {
    LOG.debug("the news of {} cannot be read: {}", user, status);
    ready.forEach(recipient -> recipient.phone().forget());
    if (isPending()) {
      isDone = true;
      then.accept(new Rest(againMs, isStalled));
    }
  }
}
