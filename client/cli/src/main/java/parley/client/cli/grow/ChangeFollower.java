package parley.client.cli.grow;

import com.google.common.io.Closer;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import parley.client.cli.grow.Link.Step;
import parley.client.cli.shared.UserError;
import parley.common.config.ConfigException;

/**
 * Follows the {@link ChangeLeader}, which says whether this machine is new or a host that stays.
 */
record ChangeFollower(
    GrowFiles files, Programs programs, RunningHosts running, Consumer<String> progress) {

  /** Returns this machine's host number if it is the new one. */
  Optional<Integer> follow(Link link)
      throws ConfigException, IOException, InterruptedException, UserError {
    try (Closer lock = Closer.create()) {
      files.lock(lock);
      link.send(Step.RELEASE, programs.release());
      int host = Integer.parseInt(link.receive(Step.HOST));
      progress.accept("Connected as host %d. Waiting for the other machines…".formatted(host));
      HostChange change = HostChange.parse(link.receive(Step.CHANGE));
      String plan = link.receive(Step.PLAN);
      if (host == change.id()) {
        new NewMachine(files, programs, progress).enter(link, change, plan);
        return Optional.of(host);
      }
      new RemainingHost(files, running, host, change).follow(link, plan);
      progress.accept("This host now uses the hosts %s.".formatted(plan));
      return Optional.empty();
    } catch (ConfigException | IOException | UserError e) {
      link.report(e);
      throw e;
    }
  }
}
