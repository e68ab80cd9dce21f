package parley.client.cli.community;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.Pages;
import parley.client.cli.shared.UserError;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Retention;
import parley.client.v1.Retention.PendingDeletion;
import parley.common.terminal.Printable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists or undoes the deletions that wait. */
@Command(
    name = "deletions",
    description = {
      "Lists or undoes pending deletions of accounts and groups.",
      "They wait seven days. Needs an operator on a host, or an administrator who is signed in."
    },
    footer = {
      "",
      "Examples:",
      "  parley account carol --remove --wait",
      "  parley deletions --undo carol"
    },
    mixinStandardHelpOptions = true)
public final class DeletionsCommand implements Callable<Integer> {
  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @Option(names = "--undo", paramLabel = "NAME", description = "Keep this account or group.")
  private String undone;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  private record UndoFields(String name, boolean changed) {}

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client = callers.administrator()) {
      Retention retention = client.community().retention();
      if (undone == null) {
        List<PendingDeletion> all = Pages.all(retention::pendingDeletions);
        all.forEach(one -> print(describe(one), one));
        if (all.isEmpty()) {
          ErrorOutput.of(spec).notice("no deletion is pending");
        }
      } else {
        boolean changed = ParleyClient.await(retention.undoDeletion(undone));
        print(
            (changed ? "undid the deletion of " : "no deletion is pending for ") + undone,
            new UndoFields(undone, changed));
      }
    }
    return ExitCode.OK;
  }

  private static String describe(PendingDeletion one) {
    int minutes = one.pendingMinutes();
    return "%s %s, deleted by %s: %s%s"
        .formatted(
            one.group() ? "group" : "account",
            one.name(),
            one.by(),
            one.erasing()
                ? "being erased"
                : "%d h %d min left".formatted(minutes / 60, minutes % 60),
            one.paused() ? "; paused, see parley retention --resume" : "");
  }

  private void print(String words, Record fields) {
    spec.commandLine().getOut().println(json ? Json.of(fields) : Printable.of(words));
  }
}
