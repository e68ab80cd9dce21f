package parley.frontend.mail;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import parley.frontend.background.HostSteps;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.Steps;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.log.Command;
import parley.log.RecordKind;
import parley.log.StoredValues;
import parley.proto.records.MailJob;
import parley.proto.store.RecordsReply;

/**
 * Reads queued mails, and creates the commands that change them. A call or a host submits those.
 *
 * <p>The sender deletes a finished job. Only an invitation stays, with its state and without its
 * code, until it expires or is {@linkplain JobComposer#obsolete obsolete}.
 */
public final class MailJobs {
  private MailJobs() {}

  /** A stored job, with the index of its last write. */
  public record Job(String owner, long key, long index, MailJob value) {
    static Job of(String owner, RecordsReply.Record stored) {
      MailJob value = StoredValues.decode(MailJob.parser(), stored.getValue());
      return new Job(owner, stored.getKey(), stored.getIndex(), value);
    }

    /** Returns false if the job has expired, or a restore has voided it. */
    public boolean isLive(long cluster, long nowMs) {
      return value.getKind() != MailJob.Kind.KIND_UNSPECIFIED
          && value.getCluster() == cluster
          && (value.getUntilMs() == 0 || nowMs < value.getUntilMs());
    }

    /** Returns the command that deletes the job, unless it has changed since it was read. */
    Command drop() {
      return RecordKind.MAIL_JOB.drop(owner, key, index);
    }

    /** Returns the command that takes the job out of the queue, on the same condition. */
    Command finish(MailJob.State state) {
      MailJob finished = value.toBuilder().setState(state).clearCode().build();
      return value.getKind() == MailJob.Kind.INVITATION
          ? RecordKind.MAIL_JOB.put(owner, key, finished.toByteString(), index)
          : drop();
    }

    /** Omits the address and the code, which do not belong in log files. */
    @Override
    public String toString() {
      return "%s job at index %d".formatted(value.getKind(), index);
    }
  }

  /**
   * Returns the command that queues a job, in place of any with the same key. Its outcome is {@code
   * TOO_MANY} if the owner has 2,000 others.
   */
  public static Command.Put queue(long cluster, String owner, long key, MailJob.Builder job) {
    return RecordKind.MAIL_JOB.put(
        owner, key, job.setCluster(cluster).build().toByteString(), Command.RecordWrite.ANY);
  }

  /**
   * Returns the command that deletes a job. Its outcome is {@code NOT_FOLLOWING} if none exists.
   */
  public static Command.Drop cancel(String owner, long key) {
    return RecordKind.MAIL_JOB.drop(owner, key, Command.RecordWrite.ANY);
  }

  /** Reads an owner's jobs, including expired and void ones, the oldest first. Blocks. */
  static List<Job> all(HostSteps host, String owner) {
    return host.records(owner, RecordKind.MAIL_JOB).stream()
        .map(stored -> Job.of(owner, stored))
        .sorted(Comparator.comparingLong(Job::index))
        .toList();
  }

  /** Reads an owner's live jobs with a host's rights: authorize the caller first. Blocks. */
  public static List<Job> list(Steps steps, String owner) {
    FrontendServices services = steps.services();
    Predicate<Job> isLive =
        job -> job.isLive(services.timeline().cluster(), services.time().nowMs());
    return steps.ask(
        Reader.HOST,
        Queries.records(owner, List.of(RecordKind.MAIL_JOB), List.of())
            .map(records ->
                records.stream().map(stored -> Job.of(owner, stored)).filter(isLive).toList()));
  }
}
