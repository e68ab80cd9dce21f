package parley.client.cli.community;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.UserError;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Retention;
import parley.client.v1.Retention.Rule;
import parley.client.v1.Retention.Rules;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Shows and changes after how many days posts and messages are deleted. */
@Command(
    name = "retention",
    description = {
      "Shows or changes after how many days posts and messages are deleted.",
      "Pinned posts and open polls stay. Changes need an operator on a host, or an administrator"
          + " who is signed in.",
      "Turning a rule on or shortening it shows totals, asks, and then waits a day. In a group, the"
          + " shorter of its own rule and the community's applies."
    },
    footer = {
      "",
      "Examples:",
      "  parley retention --days 365",
      "  parley retention --group class5b --days 90",
      "  parley retention --withdraw"
    },
    mixinStandardHelpOptions = true)
public final class RetentionCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @Option(names = "--group", paramLabel = "NAME", description = "Use this group's rule.")
  private String group = "";

  @Option(names = "--days", paramLabel = "N", description = "Delete what is older than N days.")
  private Integer days;

  @Option(names = "--off", description = "Turn the rule off.")
  private boolean off;

  @Option(names = "--withdraw", description = "Withdraw a change that still waits.")
  private boolean withdraw;

  @Option(
      names = "--resume",
      description =
          "Resume all rules and pending deletions after a jump of the clock or a restore.")
  private boolean resume;

  @Option(names = "--yes", description = "Do not ask.")
  private boolean yes;

  @Option(names = "--json", description = "Print an object.")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    int changes = Collections.frequency(List.of(days != null, off, withdraw, resume), true);
    if (changes > 1) {
      throw usage("give only one of --days, --off, --withdraw and --resume");
    }
    if (days != null && days < 1) {
      throw usage("--days is %d; it must be 1 or more, or use --off".formatted(days));
    }
    if (resume && !group.isEmpty()) {
      throw usage("--resume applies to all rules; leave out --group");
    }
    try (ParleyClient client = changes == 0 ? callers.reader() : callers.administrator()) {
      Retention retention = client.community().retention();
      Rules present = ParleyClient.await(retention.rules(group));
      print(changes == 0 ? present : resume ? resume(retention, present) : set(retention, present));
    }
    return ExitCode.OK;
  }

  private ParameterException usage(String problem) {
    return new ParameterException(spec.commandLine(), problem);
  }

  private Rules set(Retention retention, Rules present)
      throws IOException, InterruptedException, ParleyException, UserError {
    Rule rule = present.group().orElse(present.community());
    if (withdraw && rule.pendingDays() == 0) {
      throw new UserError("no change waits; to end a rule that applies, use --off");
    }
    int wanted = off ? 0 : withdraw ? rule.days() : days;
    boolean shortens = wanted != 0 && (rule.days() == 0 || wanted < rule.days());
    if (shortens && wanted != rule.pendingDays()) {
      confirm(retention, wanted, "Deleting starts in a day, and can't be undone. Set the rule?");
    }
    return ParleyClient.await(retention.set(group, wanted));
  }

  private Rules resume(Retention retention, Rules present)
      throws IOException, InterruptedException, ParleyException, UserError {
    if (present.suspension().isPresent()) {
      confirm(
          retention,
          present.community().days(),
          "Pending deletions whose time is over are erased; see parley deletions. The rules of"
              + " the community and of all groups delete again at once. Resume?");
    }
    return ParleyClient.await(retention.resume());
  }

  /** Shows the totals of a rule, unless it is off, and asks. */
  private void confirm(Retention retention, int ruleDays, String question)
      throws IOException, InterruptedException, ParleyException, UserError {
    Questions questions = new Questions(spec.commandLine().getErr(), yes);
    if (ruleDays != 0) {
      Retention.Preview totals = ParleyClient.await(retention.preview(group, ruleDays));
      questions.tell(
          "The cluster's time is %s. If that is wrong, correct the clock first."
              .formatted(Words.of(totals.now())));
      questions.tell(
          "Already older than %s: %s%s%s and %s, besides %s."
              .formatted(
                  Words.count(ruleDays, "day"),
                  totals.incomplete() ? "at least " : "",
                  Words.count(totals.posts(), "post"),
                  group.isEmpty() ? ", " + Words.count(totals.messages(), "message") : "",
                  Words.count(totals.files(), "file"),
                  Words.count(totals.pinnedPosts(), "pinned post")));
    }
    questions.confirm(question);
  }

  private void print(Rules rules) {
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      out.println(Json.of(rules));
      return;
    }
    out.println("community: " + describe(rules.community()));
    rules.group().ifPresent(own -> out.println("group:     " + describe(own)));
    rules
        .suspension()
        .map(cause -> cause == Retention.Suspension.RESTORE ? "a restore" : "a jump of the clock")
        .map("suspended: after %s; see parley retention --resume"::formatted)
        .ifPresent(out::println);
  }

  private static String describe(Rule rule) {
    String present = rule.days() == 0 ? "off" : Words.count(rule.days(), "day");
    return rule.pendingDays() == 0
        ? present
        : "%s; changes to %s in about %d h %d min"
            .formatted(
                present,
                Words.count(rule.pendingDays(), "day"),
                rule.pendingMinutes() / 60,
                rule.pendingMinutes() % 60);
  }
}
