package parley.client.cli.shell;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import parley.client.cli.shared.Change;
import parley.client.cli.shared.NotificationPrinter;
import parley.client.cli.shared.PostPrinter;
import parley.client.cli.shared.Receipts;
import parley.client.cli.shared.UserError;
import parley.client.v1.ConversationListener;
import parley.client.v1.Conversations;
import parley.client.v1.Conversations.Home;
import parley.client.v1.NewPost;
import parley.client.v1.Outbox;
import parley.client.v1.Page;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.PostDetails;
import parley.client.v1.Subscription;
import parley.common.terminal.Printable;

/**
 * Runs one user's commands until CHAT, and posts each line after it. Does not know whether a
 * person, a pipe or a script provides the lines.
 */
final class Shell {

  private static final int POSTS_AT_FIRST = 20;

  /** Nobody reads more names than this. */
  private static final int NAMES_MAX = 100;

  private final ParleyClient client;
  private final Conversations conversations;
  private final String user;
  private final LineSource lineSource;
  private final PostPrinter postPrinter;
  private final Duration patience;
  private final boolean stopAtMistakes;
  private long posts;

  /**
   * @param patience the time without any acknowledgement after which it stops waiting for its posts
   * @param stopAtMistakes whether a wrong command ends the shell
   */
  Shell(
      ParleyClient client,
      String user,
      LineSource lineSource,
      PostPrinter postPrinter,
      Duration patience,
      boolean stopAtMistakes) {
    this.client = client;
    this.conversations = client.conversations(user);
    this.user = user;
    this.lineSource = lineSource;
    this.postPrinter = postPrinter;
    this.patience = patience;
    this.stopAtMistakes = stopAtMistakes;
  }

  /** Runs to the end of the lines. */
  void run() throws IOException, InterruptedException, ParleyException, UserError {
    boolean isNew = ParleyClient.await(client.createUser(user));
    // Fails now, and not at the first post, if the name belongs to another person.
    ParleyClient.await(client.accounts().signIns(user));
    lineSource.show((isNew ? "Welcome, " : "Welcome back, ") + Printable.of(user) + "!");
    boolean goesOn = true;
    while (goesOn) {
      String line = lineSource.next(LineSource.Mode.COMMAND);
      goesOn = line != null && maybeExecute(ShellInput.parse(line));
    }
  }

  /** Runs a command. Returns whether the shell continues. */
  private boolean maybeExecute(ShellInput shellInput)
      throws IOException, InterruptedException, UserError {
    try {
      return execute(shellInput);
    } catch (ParleyException e) {
      if (shellInput instanceof ShellInput.OpenChat && !lineSource.canRepeat()) {
        // The next lines are posts. Without CHAT they would run as commands.
        throw new UserError(lineSource.position() + e.getMessage(), e);
      }
      report(e);
      return true;
    }
  }

  private boolean execute(ShellInput shellInput)
      throws IOException, InterruptedException, ParleyException, UserError {
    if (shellInput instanceof ShellInput.Join join) {
      lineSource.show(Change.follow(client, user, join.user(), false).words());
    } else if (shellInput instanceof ShellInput.Leave leave) {
      lineSource.show(Change.follow(client, user, leave.user(), true).words());
    } else if (shellInput instanceof ShellInput.React react) {
      lineSource.show(
          Change.react(client, user, react.reaction(), react.post(), react.ends()).words());
    } else if (shellInput instanceof ShellInput.Mute mute) {
      lineSource.show(Change.mute(client, user, mute.user(), mute.ends()).words());
    } else if (shellInput instanceof ShellInput.ShowThread thread) {
      PostPrinter.showThread(conversations, thread.post(), lineSource::show);
    } else if (shellInput instanceof ShellInput.ListNotifications) {
      listNotifications();
    } else if (shellInput instanceof ShellInput.ListUsers) {
      list();
    } else if (shellInput instanceof ShellInput.Help help) {
      help.commands().forEach(lineSource::tell);
    } else if (shellInput instanceof ShellInput.Mistake mistake) {
      report(mistake.problem(), null);
    } else if (shellInput instanceof ShellInput.OpenChat) {
      chat();
    }
    return !(shellInput instanceof ShellInput.OpenChat || shellInput instanceof ShellInput.Quit);
  }

  private void report(ParleyException why) throws UserError {
    boolean unreachable = why.kind() == ParleyException.Kind.UNREACHABLE;
    if (unreachable && !lineSource.canRepeat()) {
      throw UserError.unreachable(lineSource.position() + why.getMessage());
    }
    report(Change.lockAdvice(why, user).orElse(why.getMessage()), why);
  }

  private void report(String problem, ParleyException cause) throws UserError {
    if (stopAtMistakes) {
      throw new UserError(lineSource.position() + problem, cause);
    }
    lineSource.tell(Printable.of(problem));
  }

  private void list() throws InterruptedException, ParleyException {
    PageRequest first = PageRequest.first(NAMES_MAX);
    lineSource.show(
        "You follow: "
            + names(ParleyClient.await(client.followees(user, first)))
                .orElse("no one yet (JOIN user)"));
    lineSource.show("All users: " + names(ParleyClient.await(client.users(first))).orElse(""));
  }

  private void listNotifications() throws InterruptedException, ParleyException {
    List<String> lines =
        new NotificationPrinter(postPrinter)
            .format(
                ParleyClient.await(
                        conversations.notificationDetails(PageRequest.first(POSTS_AT_FIRST)))
                    .items());
    lines.forEach(lineSource::show);
    if (lines.isEmpty()) {
      lineSource.show("You have no notifications yet");
    }
  }

  private static Optional<String> names(Page<String> page) {
    String more = page.next().isPresent() ? ", … (parley users lists more)" : "";
    return page.items().stream()
        .map(Printable::of)
        .reduce((some, name) -> some + ", " + name)
        .map(names -> names + more);
  }

  private void chat() throws IOException, InterruptedException, ParleyException, UserError {
    Home newest =
        ParleyClient.await(conversations.homeTimeline(Set.of(), PageRequest.first(POSTS_AT_FIRST)));
    List<PostDetails> oldestFirst = new ArrayList<>(newest.posts());
    Collections.reverse(oldestFirst);
    ConversationListener screen = postPrinter.writingTo(lineSource::show, conversations);
    oldestFirst.forEach(screen::onPost);
    if (lineSource.canRepeat()) {
      lineSource.tell(
          "Each line you type is posted; /quit or Ctrl-D leaves. " + ShellInput.COMMANDS_IN_CHAT);
    }
    try (Subscription live = conversations.watch(Optional.of(newest.cursor()), Set.of(), screen);
        Outbox outbox = client.outbox(user);
        Receipts receipts = new Receipts()) {
      live.ended().exceptionallyAsync(this::tellNotShown);
      post(outbox, receipts);
    }
  }

  private void post(Outbox outbox, Receipts receipts)
      throws IOException, InterruptedException, ParleyException, UserError {
    try {
      boolean goesOn = true;
      while (goesOn) {
        String line = lineSource.next(LineSource.Mode.POST);
        goesOn = line != null && maybePost(line, outbox, receipts);
      }
      if (!receipts.awaitAll(outbox, patience) && !lineSource.canRepeat()) {
        throw new UserError("not everything was posted");
      }
    } catch (InterruptedException e) {
      if (outbox.pending() > 0) {
        lineSource.tell("the last %d posts may not have been posted".formatted(outbox.pending()));
      }
      throw e;
    }
  }

  /**
   * Posts a line, or runs it as a command. Returns whether the chat continues. Only people can give
   * commands here: in a pipe or a script, every line is a post.
   */
  private boolean maybePost(String line, Outbox outbox, Receipts receipts)
      throws IOException, InterruptedException, ParleyException, UserError {
    ShellInput shellInput =
        lineSource.canRepeat() ? ShellInput.parseInChat(line) : new ShellInput.Post(line);
    if (shellInput instanceof ShellInput.Post post) {
      post(NewPost.of(post.text()), outbox, receipts);
    } else if (shellInput instanceof ShellInput.Reply reply) {
      reply(NewPost.of(reply.text()).inReplyTo(reply.post()), outbox, receipts);
    } else {
      return maybeExecute(shellInput);
    }
    return true;
  }

  /**
   * Keeps a reply in the group of a shown post. The outbox refuses a reply to any other group post.
   */
  private void reply(NewPost reply, Outbox outbox, Receipts receipts)
      throws InterruptedException, ParleyException, UserError {
    Optional<String> group = postPrinter.groupOf(reply.replyTo());
    if (group.isEmpty()) {
      post(reply, outbox, receipts);
      return;
    }
    try {
      ParleyClient.await(client.groups(user).post(group.get(), reply, List.of()));
    } catch (ParleyException e) {
      report(e);
    }
  }

  private void post(NewPost post, Outbox outbox, Receipts receipts)
      throws InterruptedException, ParleyException {
    if (!Receipts.isBlank(post.text())) {
      String which = lineSource.canRepeat() ? "post " + ++posts : lineSource.position() + "this";
      receipts.post(
          post, outbox, index -> {}, why -> lineSource.tell(which + " was not posted: " + why));
    }
  }

  private Void tellNotShown(Throwable why) {
    lineSource.tell("new posts can't be shown any more: " + Printable.of(why.getMessage()));
    return null;
  }
}
