package parley.frontend.mail;

import com.google.common.collect.Maps;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.background.HostSteps;
import parley.frontend.error.Bugs;
import parley.frontend.mail.MailJobs.Job;
import parley.frontend.mail.MailQueue.Task;
import parley.frontend.mail.MailQueue.TaskType;
import parley.frontend.mail.smtp.Mail;
import parley.frontend.mail.smtp.MailAddress;
import parley.frontend.mail.smtp.MailException;
import parley.frontend.mail.smtp.MailTransport;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.RecordPage;
import parley.log.RecordKind;
import parley.proto.records.MailJob;
import parley.proto.records.StoredEmail;
import parley.proto.store.RecordsReply;

/**
 * Runs one task on the sender's blocking thread. It reads the log again for each attempt, and
 * stores the result before it returns, so a failover repeats only the mail in flight.
 *
 * @param isInCharge tells, on the loop, whether this host still serves in the task's term
 * @param isLastAttempt whether a rejection is final
 */
record MailWorker(
    HostSteps host,
    MailTransport transport,
    AddressBook addresses,
    Map<MailJob.Kind, JobComposer> composers,
    NewsSource news,
    BooleanSupplier isInCharge,
    boolean isLastAttempt) {
  private static final Logger LOG = LoggerFactory.getLogger(MailWorker.class);
  private static final long SWEEP_MS = TimeUnit.HOURS.toMillis(1);

  enum Status {
    /** The task has ended without a mail. */
    DONE,
    /** The task could not run. */
    INTERRUPTED,
    SENT,
    FAILED,
    DEFERRED,
    /** The server has rejected the mail, and attempts remain. */
    REJECTED,
    OUTAGE
  }

  record FollowUp(Task task, long delayMs) {}

  record Result(Status status, String cause, List<FollowUp> followUps) {
    static Result of(Status status) {
      return new Result(status, "", List.of());
    }

    static Result done(List<FollowUp> followUps) {
      return new Result(Status.DONE, "", followUps);
    }

    boolean isFinal() {
      return status == Status.SENT || status == Status.FAILED;
    }
  }

  Result run(Task task) {
    try {
      host.sync();
      RecipientPages recipients = new RecipientPages(host, addresses);
      return switch (task.type()) {
        case SCAN -> scan();
        case RESUME -> Result.done(recipients.resume());
        case GROUP -> Result.done(recipients.members(task));
        case EVERYBODY, CATCH_UP -> Result.done(recipients.subscribers(task));
        case VERIFICATIONS -> findVerifications(task);
        case LOAD -> load(task);
        case SWEEP -> sweep(task);
        case EXPIRY -> expire(task);
        case NEWS -> isMember(task.owner()) ? sendNews(task) : Result.of(Status.DONE);
        case ACCOUNT_MAIL, INVITATION -> sendJob(task);
      };
    } catch (StatusRuntimeException e) {
      LOG.warn("The mail sender can't use the log, and will retry: {}", e.getMessage());
    } catch (RuntimeException | StackOverflowError e) {
      Bugs.report("A " + task.type() + " task of the mail sender", e);
    }
    return Result.of(Status.INTERRUPTED);
  }

  /** The log refuses most records of other users, so their mails would repeat. */
  private boolean isMember(String user) {
    PrivateAccount account = host.accountOrBlank(user);
    return !account.equals(PrivateAccount.NOBODYS) && account.standing().isMember();
  }

  private Result scan() {
    List<FollowUp> next = new ArrayList<>();
    for (String owner : host.ask(Queries.recordOwners(RecordKind.MAIL_JOB))) {
      next.add(new FollowUp(new Task(TaskType.LOAD, owner), 0));
    }
    return Result.done(next);
  }

  private Result findVerifications(Task task) {
    RecordPage page =
        host.ask(
            Queries.recordPage(RecordKind.MAIL_STATE, Verifications.REQUESTS_KEY, task.owner()));
    List<FollowUp> next = new ArrayList<>();
    for (String owner : Maps.filterValues(page.byOwner(), Verifications::isPending).keySet()) {
      next.add(new FollowUp(new Task(TaskType.EXPIRY, owner), 0));
    }
    page.resumeAfter().ifPresent(last -> next.add(new FollowUp(new Task(task.type(), last), 0)));
    return Result.done(next);
  }

  private Result load(Task task) {
    long cluster = host.cluster();
    long nowMs = host.nowMs();
    List<FollowUp> next = new ArrayList<>();
    for (Job job : MailJobs.all(host, task.owner())) {
      MailJob value = job.value();
      if (!job.isLive(cluster, nowMs)) {
        host.submit(job.drop());
        continue;
      }
      next.add(new FollowUp(new Task(TaskType.SWEEP, job.owner()), SWEEP_MS));
      if (value.getUntilMs() != 0) {
        next.add(new FollowUp(task, value.getUntilMs() - nowMs));
      }
      if (value.getState() == MailJob.State.QUEUED && composers.containsKey(value.getKind())) {
        TaskType type =
            value.getKind() == MailJob.Kind.INVITATION
                ? TaskType.INVITATION
                : TaskType.ACCOUNT_MAIL;
        next.add(new FollowUp(new Task(type, job.owner(), job.key(), job.index()), 0));
      }
    }
    return Result.done(next.stream().distinct().toList());
  }

  private Result sweep(Task task) {
    List<Job> jobs = MailJobs.list(host, task.owner());
    composers.forEach((kind, composer) -> {
      List<Job> ofKind = jobs.stream().filter(job -> job.value().getKind() == kind).toList();
      if (!ofKind.isEmpty()) {
        composer.obsolete(host, ofKind).forEach(job -> host.submit(job.drop()));
      }
    });
    return Result.done(jobs.isEmpty() ? List.of() : List.of(new FollowUp(task, SWEEP_MS)));
  }

  private Result expire(Task task) {
    Optional<Long> remainingMs = Verifications.expire(host, task.owner());
    return Result.done(remainingMs.map(ms -> new FollowUp(task, ms)).stream().toList());
  }

  private Result sendJob(Task task) {
    return host.record(task.owner(), RecordKind.MAIL_JOB, task.key())
        .filter(stored -> stored.getIndex() == task.index())
        .map(stored -> Job.of(task.owner(), stored))
        .filter(job -> isTakeoverNotice(job) || isMember(job.owner()))
        .map(this::sendJob)
        .orElse(Result.of(Status.DONE));
  }

  /** A suspension must not hide that an administrator has opened the account. */
  private boolean isTakeoverNotice(Job job) {
    MailJob.Kind kind = job.value().getKind();
    return kind == MailJob.Kind.SECOND_FACTORS_RESET || kind == MailJob.Kind.ADDRESS_CHANGED;
  }

  private Result sendJob(Job job) {
    MailJob value = job.value();
    Optional<JobComposer.Content> content =
        job.isLive(host.cluster(), host.nowMs())
            ? composers.get(value.getKind()).compose(host, job)
            : Optional.empty();
    if (content.isEmpty()) {
      host.submit(job.drop());
      return Result.of(Status.DONE);
    }
    String id = "job.%x.%x".formatted(value.getCluster(), job.index());
    Mail mail =
        new Mail(
            id,
            host.nowMs(),
            value.getAddress(),
            content.get().subject(),
            content.get().text(),
            "");
    Result result = send(job.owner(), mail);
    if (result.isFinal()) {
      var state = result.status() == Status.SENT ? MailJob.State.SENT : MailJob.State.FAILED;
      host.withoutTimeout().submit(job.finish(state));
    }
    return result;
  }

  private Result sendNews(Task task) {
    boolean isSubscriber = addresses.read(host, book -> book.isSubscriber(task.owner()));
    NewsSource.Offer offer =
        isSubscriber ? news.offer(host, task.owner()) : new NewsSource.Nothing();
    if (offer instanceof NewsSource.Later later) {
      return Result.done(List.of(new FollowUp(task, later.delayMs())));
    }
    if (!(offer instanceof NewsSource.Send offered)) {
      return Result.of(Status.DONE);
    }
    Result result = send(task.owner(), offered.mail());
    if (!result.isFinal()) {
      return result;
    }
    offered.onFinished().run();
    return new Result(result.status(), result.cause(), List.of(new FollowUp(task, 0)));
  }

  private Result send(String owner, Mail mail) {
    if (!host.onLoop(isInCharge::getAsBoolean)) {
      return Result.of(Status.INTERRUPTED);
    }
    try {
      transport.send(mail);
      return Result.of(Status.SENT);
    } catch (MailException e) {
      LOG.warn("The server has not accepted {}: {}", mail, e.getMessage());
      Status status =
          switch (e.kind()) {
            case UNAVAILABLE -> Status.OUTAGE;
            case DEFERRED -> Status.DEFERRED;
            case REJECTED -> isLastAttempt ? Status.FAILED : Status.REJECTED;
            case UNKNOWN_RECIPIENT -> {
              host.record(owner, RecordKind.EMAIL, 0)
                  .ifPresent(stored -> maybePause(owner, stored, mail));
              yield Status.FAILED;
            }
          };
      return new Result(status, e.getMessage(), List.of());
    }
  }

  /** Pauses the owner's address if the mail went there. A concurrent change by the owner wins. */
  private void maybePause(String owner, RecordsReply.Record stored, Mail mail) {
    StoredEmail email = AddressBook.decode(stored);
    if (MailAddress.key(email.getAddress()).equals(MailAddress.key(mail.to()))) {
      StoredEmail paused = email.toBuilder().setPaused(true).build();
      host.submit(RecordKind.EMAIL.put(owner, 0, paused.toByteString(), stored.getIndex()));
    }
  }
}
