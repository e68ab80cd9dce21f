package parley.frontend.mail;

import java.util.List;
import java.util.Optional;
import parley.frontend.background.HostSteps;

/**
 * Writes the mails for one kind of job. Register it with {@link MailSender#composeWith}. The sender
 * calls it on a blocking thread after a sync, and retries if it throws.
 */
public interface JobComposer {
  /** The subject and the plain text of a mail. */
  record Content(String subject, String text) {}

  /**
   * Rechecks a job before each attempt. The job has not expired, and its owner is a member.
   *
   * @return empty to delete the job unsent
   */
  Optional<Content> compose(HostSteps host, MailJobs.Job job);

  /** Selects those of an owner's jobs to delete before they expire. Called once an hour. */
  default List<MailJobs.Job> obsolete(HostSteps host, List<MailJobs.Job> jobs) {
    return List.of();
  }
}
