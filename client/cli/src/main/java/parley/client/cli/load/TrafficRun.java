package parley.client.cli.load;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ClusterOption;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Progress;
import parley.client.cli.shared.UserError;
import parley.client.traffic.Traffic;
import parley.client.traffic.TrafficPlan;
import parley.client.traffic.TrafficReport;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Runs test traffic for {@code load} and {@code replay}, with a progress bar and a report. Deletes
 * the posts afterwards.
 */
final class TrafficRun {

  @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
  private CommandLine.Model.CommandSpec spec;

  @Mixin private Callers callers;

  @Option(
      names = "--keep-posts",
      description =
          "Don't delete the posts and follows at the end. Needed on another machine than a host.")
  private boolean keepPosts;

  @Option(names = "--json", description = "Print an object instead of text.")
  private boolean json;

  /** Returns the exit status: success if each post was delivered exactly once and in order. */
  int carryOut(String task, TrafficPlan plan)
      throws IOException, InterruptedException, ParleyException, UserError {
    ClusterOption cluster = callers.cluster();
    ErrorOutput err = ErrorOutput.of(spec);
    String run = task + "-" + Integer.toHexString(ThreadLocalRandom.current().nextInt());
    TrafficReport report;
    boolean posted = false;
    boolean done = true;
    try (Progress progress = Progress.of(task, plan.posts() + plan.deliveries());
        ParleyClient client = cluster.connect(err.above(progress)::notice);
        Traffic traffic = new Traffic(client, plan, run, cluster.timeout(), progress::stepTo)) {
      if (Callers.overview(client).settings().isClosed()) {
        throw new UserError(
            "the community is closed, and %s needs users without a password: use another cluster"
                .formatted(task));
      }
      if (!keepPosts) {
        checkMayDelete(plan.authors().iterator().next());
      }
      try {
        traffic.prepare();
        err.above(progress).notice(announcement(plan));
        posted = true;
        report = traffic.run();
      } finally {
        // Also after Ctrl-C and failures. A second Ctrl-C ends the program at once.
        if (!keepPosts) {
          if (posted) {
            err.above(progress).notice("deleting the posts; press Ctrl-C to keep the rest");
          }
          done = undo(traffic, run, progress);
        }
      }
    }
    spec.commandLine().getOut().println(json ? TrafficJson.of(report) : TrafficText.of(report));
    return report.isSound() && done ? ExitCode.OK : ExitCode.FAILURE;
  }

  /** Tries a change that needs the same proof as a deletion, and changes nothing. */
  private void checkMayDelete(String author)
      throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient remover = callers.nearby()) {
      ParleyClient.await(remover.createUser(author));
      ParleyClient.await(
          remover.accounts().changeTexts(author, Optional.empty(), Optional.empty()));
    } catch (ParleyException e) {
      if (Callers.needsProof(e)) {
        throw new UserError(
            "another machine can't delete the posts afterwards: run this on a host, as the user who"
                + " runs Parley there, or add --keep-posts");
      }
      throw e;
    }
  }

  private String announcement(TrafficPlan plan) {
    return "everyone can see these %d posts by %d users, such as %s, in the public timeline%s"
        .formatted(
            plan.posts(),
            plan.authors().size(),
            plan.authors().iterator().next(),
            keepPosts ? ", where they stay" : "; they are deleted at the end");
  }

  private boolean undo(Traffic traffic, String run, Progress progress)
      throws IOException, InterruptedException {
    try (ParleyClient remover = callers.nearby()) {
      traffic.undo(remover);
      return true;
    } catch (ParleyException e) {
      String left = "some posts that begin with '%s' may not have been deleted: %s";
      ErrorOutput.of(spec).above(progress).error(left.formatted(run, e.getMessage()), e.reason());
      return false;
    }
  }
}
