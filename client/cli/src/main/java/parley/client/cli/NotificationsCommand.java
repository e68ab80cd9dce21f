package parley.client.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.IndexOption;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.NotificationPrinter;
import parley.client.cli.shared.Pages;
import parley.client.v1.Conversations;
import parley.client.v1.NotificationDetails;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Subscription;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Shows a user's notifications, and with {@code --live} also new ones. */
@Command(
    name = "notifications",
    description = {
      "Shows who replies to, mentions or follows a user, and who likes or boosts the user's posts.",
      "Also shows posts that administrators have deleted. Administrators see sign-ups and reports.",
      "The newest one is last. Ctrl-C ends --live, with exit status 0."
    },
    footer = {"", "Example: parley notifications bob --live"},
    mixinStandardHelpOptions = true)
final class NotificationsCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @Parameters(paramLabel = "USER", description = "The user whose notifications to show.")
  private String user;

  @Option(
      names = {"-n", "--newest"},
      defaultValue = "20",
      paramLabel = "N",
      description = "Show at most this many notifications (${DEFAULT-VALUE}).")
  private int newest;

  @Option(names = "--live", description = "Keep running, and show new notifications live.")
  private boolean live;

  @Mixin private IndexOption indexes;

  @Option(names = "--json", description = "Print one JSON object per notification.")
  private boolean json;

  private NotificationPrinter printer;

  /** The index of the newest notification so far, shown or not. */
  private long shown;

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException {
    if (newest < 0) {
      throw new ParameterException(spec.commandLine(), "-n must be 0 or more, not " + newest);
    }
    printer = new NotificationPrinter(indexes.printer());
    try (ParleyClient client = callers.readerAs(user)) {
      Conversations conversations = client.conversations(user);
      // At least one, also if none is to be shown: later ones are new.
      List<NotificationDetails> all =
          Pages.first(Math.max(1, newest), conversations::notificationDetails);
      if (all.isEmpty()) {
        ErrorOutput.of(spec).notice(user + " has no notifications yet");
      } else {
        shown = all.get(0).notification().index();
      }
      print(all.subList(0, Math.min(newest, all.size())));
      return live ? follow(conversations) : ExitCode.OK;
    }
  }

  private int follow(Conversations conversations) throws ParleyException {
    Semaphore news = new Semaphore(0);
    try (Subscription unread = conversations.watchUnread(any -> news.release())) {
      unread.ended().whenComplete((end, failure) -> news.release());
      while (!spec.commandLine().getOut().checkError()) {
        news.acquire();
        news.drainPermits();
        if (unread.ended().isDone()) {
          ParleyClient.await(unread.ended());
        }
        if (!maybePrintNew(conversations)) {
          news.release();
        }
      }
    } catch (InterruptedException ctrlC) {
      // People end the command with Ctrl-C.
    }
    return ExitCode.OK;
  }

  /** Returns false if no frontend answered. The client reports that by itself. */
  private boolean maybePrintNew(Conversations conversations)
      throws InterruptedException, ParleyException {
    try {
      List<NotificationDetails> page =
          ParleyClient.await(conversations.notificationDetailsAfter(shown));
      while (!page.isEmpty()) {
        print(page);
        shown = page.get(0).notification().index();
        page = ParleyClient.await(conversations.notificationDetailsAfter(shown));
      }
      return true;
    } catch (ParleyException e) {
      if (e.kind() == ParleyException.Kind.UNREACHABLE) {
        return false;
      }
      throw e;
    }
  }

  private void print(List<NotificationDetails> newestFirst) {
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      List<NotificationDetails> oldestFirst = new ArrayList<>(newestFirst);
      Collections.reverse(oldestFirst);
      oldestFirst.forEach(each -> out.println(Json.of(each)));
    } else {
      printer.format(newestFirst).forEach(out::println);
    }
  }
}
