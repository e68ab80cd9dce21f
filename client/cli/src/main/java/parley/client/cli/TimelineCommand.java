package parley.client.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.IndexOption;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.Pages;
import parley.client.v1.ConversationListener;
import parley.client.v1.Conversations;
import parley.client.v1.Conversations.Filter;
import parley.client.v1.Conversations.Home;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.PostDetails;
import parley.client.v1.Subscription;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Shows the newest posts of a timeline, and with {@code --live} also new ones. */
@Command(
    name = "timeline",
    description = {
      "Shows a user's home timeline, a group's posts, or the posts by everyone.",
      "The newest post is last.",
      "Ctrl-C ends --live, with exit status 0."
    },
    footer = {
      "",
      "Examples:",
      "  parley timeline alice -n 50 --live",
      "  parley timeline bob -i --boosts",
      "  parley timeline bob --posts --json",
      "  parley timeline finn --group class5b",
      "  parley timeline --public"
    },
    mixinStandardHelpOptions = true)
final class TimelineCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @Parameters(
      arity = "0..1",
      paramLabel = "USER",
      description = "The user whose home timeline to show.")
  private String user;

  @Option(
      names = {"-n", "--newest"},
      defaultValue = "20",
      paramLabel = "N",
      description = "Show at most this many posts (${DEFAULT-VALUE}).")
  private int newest;

  @ArgGroup private Kind kind = new Kind();

  @Mixin private IndexOption indexes;

  @Option(names = "--boosts", description = "Also show posts that were boosted.")
  private boolean boosts;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  /**
   * Completes when the reader of the output has ended, as {@code head} does when it has enough
   * lines.
   */
  private final CompletableFuture<Void> nobodyReads = new CompletableFuture<>();

  private ConversationListener printer;

  private static final class Kind {
    @Option(names = "--live", description = "Keep running, and show new, edited and deleted posts.")
    private boolean live;

    @Option(names = "--posts", description = "Show the user's own posts instead.")
    private boolean posts;

    @Option(names = "--public", description = "Show posts by everyone. Takes no USER.")
    private boolean everybodys;

    @Option(
        names = "--group",
        paramLabel = "NAME",
        description = "Show the posts of this group instead. USER must be a member.")
    private String group;
  }

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException {
    if (newest < 0) {
      throw new ParameterException(spec.commandLine(), "-n must be 0 or more, not " + newest);
    }
    if (kind.group != null && user == null) {
      throw new ParameterException(
          spec.commandLine(), "--group needs a USER who is a member of the group");
    }
    if (kind.group != null && boosts) {
      throw new ParameterException(
          spec.commandLine(), "--group shows each post once, without --boosts");
    }
    if (kind.everybodys == (user != null)) {
      throw new ParameterException(
          spec.commandLine(), "give either a USER, or --public for posts by everyone");
    }
    if (kind.everybodys && boosts) {
      throw new ParameterException(
          spec.commandLine(), "--public shows each post once, without --boosts");
    }
    Set<Filter> filters = boosts ? Set.of(Filter.WITH_BOOSTS) : Set.of();
    try (ParleyClient client =
        kind.everybodys || kind.posts ? callers.reader() : callers.readerAs(user)) {
      Conversations anybody = client.conversations("");
      printer =
          json
              ? Json.writingTo(this::print, anybody)
              : indexes.printer().writingTo(this::print, anybody);
      if (kind.everybodys) {
        show(client, Pages.first(newest, anybody::publicTimeline));
        return ExitCode.OK;
      }
      if (kind.posts) {
        show(client, Pages.first(newest, page -> anybody.posts(user, filters, page)));
        return ExitCode.OK;
      }
      if (kind.group != null) {
        show(client, Pages.first(newest, page -> client.groups(user).posts(kind.group, page)));
        return ExitCode.OK;
      }
      String cursor = showHomeTimeline(client, filters);
      return kind.live ? follow(client, cursor, filters) : ExitCode.OK;
    }
  }

  /** Answers where to go on from. */
  private String showHomeTimeline(ParleyClient client, Set<Filter> filters)
      throws InterruptedException, ParleyException {
    Conversations conversations = client.conversations(user);
    List<PostDetails> posts = new ArrayList<>();
    Home page = ParleyClient.await(conversations.homeTimeline(filters, request(posts, "")));
    // That of the first page: the posts of all pages lie before it.
    String cursor = page.cursor();
    posts.addAll(page.posts());
    while (posts.size() < newest && page.next().isPresent()) {
      PageRequest older = request(posts, page.next().get());
      page = ParleyClient.await(conversations.homeTimeline(filters, older));
      posts.addAll(page.posts());
    }
    show(client, posts.subList(0, Math.min(newest, posts.size())));
    return cursor;
  }

  private PageRequest request(List<PostDetails> before, String token) {
    // One that is not shown, where none is wanted: a page has at least one.
    int size = Math.max(1, Math.min(newest - before.size(), Pages.SIZE));
    return PageRequest.first(size).from(token);
  }

  private int follow(ParleyClient client, String cursor, Set<Filter> filters)
      throws ParleyException {
    try (Subscription live =
        client.conversations(user).watch(Optional.of(cursor), filters, printer)) {
      ParleyClient.await(CompletableFuture.anyOf(live.ended(), nobodyReads));
      return ExitCode.OK;
    } catch (InterruptedException ctrlC) {
      // That is how people end it.
      return ExitCode.OK;
    }
  }

  private String whyEmpty(ParleyClient client) throws InterruptedException, ParleyException {
    if (kind.everybodys) {
      return "there are no posts yet";
    }
    if (kind.posts) {
      return user + " has not posted yet";
    }
    if (kind.group != null) {
      return kind.group + " has no posts yet";
    }
    return ParleyClient.await(client.followees(user, PageRequest.first(1))).items().isEmpty()
        ? "%1$s doesn't follow anyone yet; to see posts here: parley follow %1$s NAME"
            .formatted(user)
        : "the users that %s follows have not posted yet".formatted(user);
  }

  private void show(ParleyClient client, List<PostDetails> newestFirst)
      throws InterruptedException, ParleyException {
    if (newestFirst.isEmpty() && newest > 0) {
      ErrorOutput.of(spec).notice(whyEmpty(client));
    }
    List<PostDetails> oldestFirst = new ArrayList<>(newestFirst);
    Collections.reverse(oldestFirst);
    oldestFirst.forEach(printer::onPost);
  }

  private void print(String line) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(line);
    if (out.checkError()) {
      nobodyReads.complete(null);
    }
  }
}
