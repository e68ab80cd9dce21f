package parley.client.cli.grow;

import java.io.IOException;
import parley.client.cli.grow.Link.Step;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;

/** The part of a {@link HostChange} on a host that stays, and keeps serving. */
record RemainingHost(GrowFiles files, RunningHosts running, int id, HostChange change) {

  /** Follows the {@link ChangeLeader}, from the step after its plan. */
  void follow(Link link, String leadersPlan)
      throws ConfigException, IOException, InterruptedException, UserError {
    ClusterConfig plan = plan();
    if (!plan.describeHosts().equals(leadersPlan)) {
      throw new UserError(
          "%s would name the hosts %s, but the first machine's would name %s; make the other lines equal first"
              .formatted(plan.zooCfg(), plan.describeHosts(), leadersPlan));
    }
    link.send(Step.LISTENING);
    link.receive(Step.PROBE);
    probe(plan);
    link.send(Step.CHECKED);
    link.receive(Step.SWITCH);
    switchTo(plan);
    link.send(Step.SWITCHED);
    link.receive(Step.DONE);
  }

  /** Returns the configuration after the change, if this host can take it without a restart. */
  ClusterConfig plan() throws ConfigException, IOException, UserError {
    running.requireFollowing(id);
    return change.preview(files.conf());
  }

  void probe(ClusterConfig plan) throws UserError {
    if (change.hasNewMachine()) {
      Ports.probeRunning(plan, change.id());
    }
  }

  /** Returns once this host no longer counts the former machine as a host. */
  void switchTo(ClusterConfig plan)
      throws ConfigException, IOException, InterruptedException, UserError {
    change.apply(files.conf());
    running.awaitFollowed(id, plan);
  }
}
