package parley.frontend.mail;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.MailSettings;
import parley.frontend.background.HostSteps;
import parley.frontend.background.PrimaryRole;
import parley.frontend.delivery.AccessListener;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.mail.MailQueue.Task;
import parley.frontend.mail.MailQueue.TaskType;
import parley.frontend.mail.MailWorker.Result;
import parley.frontend.mail.smtp.MailTransport;
import parley.log.GroupRef;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.records.MailJob;

/**
 * Sends queued jobs and notifications while this host is the primary. Owned by the loop.
 *
 * <p>Each term rebuilds a {@link MailQueue} from the log. One blocking thread runs its tasks (see
 * {@link MailWorker}), so a slow mail server delays only mails.
 */
public final class MailSender implements PrimaryRole.Work, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MailSender.class);

  /** Servers drop idle connections, and some limit how many are open. */
  private static final long IDLE_MS_MAX = 30_000;

  /** So many failed mails in a row suggest a wrong setting, such as a relay that denies access. */
  private static final int FAILURES_TO_REPORT = 5;

  private final HostSteps host;
  private final PrimaryRole role;
  private final Optional<MailTransport> transport;
  private final MailSettings settings;
  private final AddressBook addresses;
  private final Executor thread;
  private final Map<MailJob.Kind, JobComposer> composers = new EnumMap<>(MailJob.Kind.class);
  private NewsSource news = (steps, member) -> new NewsSource.Nothing();

  /** Present during a term. */
  private Optional<MailQueue> queue = Optional.empty();

  /** Whether a task runs. It may belong to an earlier term. */
  private boolean isBusy;

  private long disconnectMs = Long.MAX_VALUE;
  private String problem = "";
  private long sent;
  private long failed;
  private long failedInARow;

  /** Mails since this frontend started, and the jobs that now wait here. */
  public record Counts(long sent, long failed, int queued) {}

  /** Creates a sender that does nothing yet. It creates a transport only if email is on. */
  public MailSender(
      HostSteps host,
      PrimaryRole role,
      MailSettings settings,
      Function<MailSettings, MailTransport> transports) {
    this.host = host;
    this.role = role;
    this.settings = settings;
    transport = Optional.of(settings).filter(MailSettings::isOn).map(transports);
    addresses = new AddressBook(host.services());
    thread = host.services().platform().newBlockingPool("mail", 1, 1);
  }

  /** Sets who writes the mails of a kind. Call it before the loop starts. */
  public void composeWith(MailJob.Kind kind, JobComposer composer) {
    composers.put(kind, composer);
  }

  /** Sets who offers notification mails. Call it before the loop starts. */
  public void takeNewsFrom(NewsSource source) {
    news = source;
  }

  /** Begins to listen. Call it before the loop starts. */
  public void start() {
    host.services().timeline().onNotices(addresses);
    if (transport.isPresent()) {
      Changes changes = new Changes();
      host.services().timeline().onNotices(changes);
      host.services().timeline().onAccess(changes);
      role.run(this);
    }
  }

  /** Returns the start of all links in mails, without a slash at the end. Any thread may call. */
  public String origin() {
    return settings.origin();
  }

  /** Returns how long a notification stays unread before it is mailed. Any thread may call. */
  public long delayMs() {
    return TimeUnit.SECONDS.toMillis(settings.delaySeconds());
  }

  public AddressBook addresses() {
    return addresses;
  }

  /**
   * Asks the {@link NewsSource} about a subscriber after this time, unless it is due earlier. Does
   * nothing for other users, or outside a term.
   */
  public void checkNews(String member, long delayMs) {
    if (addresses.isSubscriber(member)) {
      add(new Task(TaskType.NEWS, member), delayMs);
    }
  }

  /**
   * Does the same for an announcement's audience, but after the checks of single members.
   *
   * @param group {@link GroupRef#NONE} for all subscribers
   * @param expiryMs the age at which the source drops an announcement
   */
  public void checkAudience(GroupRef group, long delayMs, long expiryMs) {
    add(RecipientPages.first(group), delayMs);
    long mailsMax = settings.perHour() * TimeUnit.MILLISECONDS.toHours(expiryMs);
    if (queue.isPresent() && group.isNone() && addresses.subscriberCount() > mailsMax) {
      LOG.warn(
          "Only {} of {} subscribers can get an announcement by email before it expires; raise"
              + " mail.per.hour from {}",
          mailsMax,
          addresses.subscriberCount(),
          settings.perHour());
    }
  }

  /** Returns why the server takes no mail, in one line for operators; empty if it does. */
  public String problem() {
    return problem;
  }

  public Counts counts() {
    return new Counts(sent, failed, queue.map(MailQueue::jobs).orElse(0));
  }

  @Override
  public void beginTerm() {
    queue = Optional.of(new MailQueue(TimeUnit.HOURS.toMillis(1) / settings.perHour()));
    add(new Task(TaskType.SCAN, ""), 0);
    add(new Task(TaskType.RESUME, ""), 0);
    add(new Task(TaskType.VERIFICATIONS, ""), 0);
  }

  @Override
  public void tick() {
    if (isBusy) {
      return;
    }
    if (nowMs() >= disconnectMs) {
      disconnect();
    } else if (role.isServing()) {
      queue.ifPresent(term -> term.take(nowMs()).ifPresent(task -> run(term, task)));
    }
  }

  @Override
  public void endTerm() {
    queue = Optional.empty();
    problem = "";
    failedInARow = 0;
    if (isBusy) {
      transport.orElseThrow().abort();
    } else {
      disconnect();
    }
  }

  /** Ends the session with the server. It blocks briefly, so call it after the loop has ended. */
  @Override
  public void close() {
    transport.ifPresent(MailTransport::close);
  }

  private void disconnect() {
    disconnectMs = Long.MAX_VALUE;
    isBusy = true;
    thread.execute(() -> {
      close();
      host.loop().execute(() -> isBusy = false);
    });
  }

  private void run(MailQueue term, Task task) {
    isBusy = true;
    long startedMs = nowMs();
    MailWorker worker =
        new MailWorker(
            host,
            transport.orElseThrow(),
            addresses,
            composers,
            news,
            () -> isCurrent(term) && role.isServing(),
            term.isLastAttempt(task));
    thread.execute(() -> {
      Result result = worker.run(task);
      host.loop().execute(() -> onResult(term, task, startedMs, result));
    });
  }

  private void onResult(MailQueue term, Task task, long startedMs, Result result) {
    isBusy = false;
    MailWorker.Status status = result.status();
    sent += status == MailWorker.Status.SENT ? 1 : 0;
    failed += status == MailWorker.Status.FAILED ? 1 : 0;
    if (!isCurrent(term)) {
      disconnect();
      return;
    }
    switch (status) {
      case DONE -> term.onDone(task);
      case INTERRUPTED -> term.retry(task, false, nowMs());
      case SENT, FAILED -> {
        failedInARow = status == MailWorker.Status.SENT ? 0 : failedInARow + 1;
        term.onDone(task);
        onServerReplied(term, startedMs, result);
      }
      case DEFERRED, REJECTED -> {
        term.retry(task, status == MailWorker.Status.REJECTED, nowMs());
        onServerReplied(term, startedMs, result);
      }
      case OUTAGE -> {
        term.onOutage(task, nowMs());
        problem = "no email can be sent: " + result.cause();
      }
    }
    result.followUps().forEach(next -> add(next.task(), next.delayMs()));
    tick();
  }

  private void onServerReplied(MailQueue term, long startedMs, Result result) {
    problem =
        failedInARow < FAILURES_TO_REPORT
            ? ""
            : "the last %d emails have failed: %s".formatted(failedInARow, result.cause());
    disconnectMs = nowMs() + IDLE_MS_MAX;
    // The regular ticks are too coarse for a high mail.per.hour.
    host.loop().after(Math.max(0, term.onServerReplied(startedMs) - nowMs()), this::tick);
  }

  private boolean isCurrent(MailQueue term) {
    return queue.equals(Optional.of(term));
  }

  private void add(Task task, long delayMs) {
    queue.ifPresent(term -> term.add(task, nowMs() + delayMs));
  }

  private long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(host.loop().nanoTime());
  }

  /** Turns changes of the log into tasks. */
  private final class Changes implements NoticeListener, AccessListener {
    @Override
    public void onRecordChanged(String owner, RecordKind kind, long key) {
      if (kind == RecordKind.MAIL_JOB) {
        add(new Task(TaskType.LOAD, owner), 0);
      } else if (kind == RecordKind.EMAIL) {
        add(new Task(TaskType.NEWS, owner), 0);
      } else if (kind == RecordKind.MAIL_STATE && key == Verifications.REQUESTS_KEY) {
        add(new Task(TaskType.EXPIRY, owner), 0);
      }
    }

    @Override
    public void onStandingChanged(String user, Standing standing) {
      add(new Task(TaskType.LOAD, user), 0);
      add(new Task(TaskType.EXPIRY, user), 0);
      checkNews(user, 0);
    }
  }
}
