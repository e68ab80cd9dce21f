package parley.frontend.v1.scheduled;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import parley.frontend.background.HostSteps;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.steps.PendingPost;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.proto.v1.ScheduledPost.Failure;

/** Publishes the due posts of one author, or marks them as failed. */
record PublishTask(String author) implements TimedTask {
  /** Finds all authors who have scheduled posts. */
  record Scan() implements TimedTask {
    @Override
    public Map<TimedTask, Long> run(HostSteps host) {
      return host.ask(Queries.recordOwners(RecordKind.SCHEDULED_POST)).stream()
          .collect(Collectors.toMap(PublishTask::new, author -> host.nowMs()));
    }
  }

  @Override
  public Map<TimedTask, Long> run(HostSteps host) {
    long cluster = host.cluster();
    Map<TimedTask, Long> next = new HashMap<>();
    for (PendingPost pending :
        PendingPost.of(author, host.records(author, RecordKind.SCHEDULED_POST))) {
      if (pending.value().getFailure() != 0) {
        continue;
      }
      boolean isDue = pending.dueMs() <= host.nowMs();
      if (pending.value().getCluster() != cluster) {
        // An overdue post may have been published or cancelled after the backup.
        PendingPost restored =
            isDue
                ? pending.failed(Failure.RESTORED, host.nowMs())
                : pending.movedTo(pending.dueMs(), cluster);
        host.submit(restored.put());
      } else if (isDue) {
        publish(host, pending);
      } else {
        next.putIfAbsent(this, pending.dueMs());
      }
    }
    return next;
  }

  private void publish(HostSteps host, PendingPost pending) {
    Principal asAuthor =
        new Principal.SignedIn(author, ByteString.EMPTY, host.accountOrBlank(author).standing())
            .withGroups();
    Write post = Write.of(pending.post(host.nowMs())).to(pending.destination());
    CommandResult result = host.submit(post.by(asAuthor).via(pending.value().getHost()));
    if (!result.isDone()) {
      // This has no effect if the cause is that the record has changed.
      Failure gone = pending.more().isQuote() ? Failure.QUOTED_GONE : Failure.PARENT_GONE;
      Failure failure = result.is(Outcome.NO_SUCH_POST) ? gone : Failure.NOT_ALLOWED;
      host.submit(pending.failed(failure, host.nowMs()).put());
    }
  }
}
