package parley.client.cli.community;

import java.io.IOException;
import java.util.concurrent.Callable;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.UserError;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows or replaces the cluster's VAPID key. */
@Command(
    name = "push-key",
    description = {
      "Shows or replaces the key that signs push notifications.",
      "Prints the public key. Replacing it needs an operator on a host, and asks first, because all"
          + " devices must then subscribe again."
    },
    footer = {"", "Example: parley push-key --renew"},
    mixinStandardHelpOptions = true)
public final class PushKeyCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @Option(names = "--renew", description = "Replace the key, and erase the old one.")
  private boolean renew;

  @Option(names = "--yes", description = "Do not ask.")
  private boolean yes;

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client = renew ? operator() : callers.reader()) {
      String key =
          ParleyClient.await(client.community().pushKey())
              .orElseThrow(() -> new UserError("push is off, so there is no key; see push.md"));
      if (renew) {
        new Questions(spec.commandLine().getErr(), yes).beforeNewPushKey();
        key = ParleyClient.await(client.community().renewPushKey(key));
      }
      spec.commandLine().getOut().println(key);
    }
    return ExitCode.OK;
  }

  private ParleyClient operator()
      throws IOException, InterruptedException, ParleyException, UserError {
    if (!callers.isOperator()) {
      throw new UserError("only an operator can do this. " + callers.cluster().whyNoKey());
    }
    return callers.administrator();
  }
}
