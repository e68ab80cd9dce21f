package parley.client.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import parley.client.cli.shared.ClusterOption;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.PostIndex;
import parley.client.cli.shared.Receipts;
import parley.client.cli.shared.TalkPrinter;
import parley.client.cli.shared.UserError;
import parley.client.v1.NewPost;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Picture;
import parley.client.v1.Talks;
import parley.client.v1.Talks.Message;
import parley.common.terminal.Printable;
import parley.common.terminal.Terminals;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Sends messages, and leaves talks. {@link TalkReader} shows them. */
@Command(
    name = "message",
    description = {
      "Sends and shows messages that only a few people can read.",
      "Everybody in a conversation needs a password: see parley account. The operators of the hosts"
          + " could read the messages, too.",
      "With a text, sends it exactly once and prints its index. Put -- before words that begin with"
          + " two dashes. 'parley remove USER INDEX' deletes a message.",
      "Without a text, lists the user's conversations. With --in, shows one, and marks it as read."
          + " The newest is last. Ctrl-C ends --live, with exit status 0."
    },
    footer = {
      "",
      "Examples:",
      "  parley message alice --to bob,carol Are you coming?",
      "  parley message bob",
      "  parley message bob --in 4700 --live",
      "  parley message bob --in 4700 Yes",
      "  tail -f alarms.txt | parley message bot --in 4700 -"
    },
    mixinStandardHelpOptions = true)
final class MessageCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private ClusterOption cluster;

  @Parameters(index = "0", paramLabel = "USER", description = "The user who writes or reads.")
  private String user;

  @Parameters(
      index = "1..*",
      paramLabel = "TEXT",
      description =
          "The text. If it is -, or missing after --to, each line of standard input is a message."
              + " With --picture or --video, a message needs no text.")
  private List<String> words = List.of();

  @Option(
      names = "--to",
      paramLabel = "NAME",
      split = ",",
      description = "Write to these people, up to 19. Continues your conversation with them.")
  private List<String> people;

  @Option(
      names = "--in",
      paramLabel = "INDEX",
      converter = PostIndex.class,
      description = "A conversation, by its number or the index of any of its messages.")
  private Long talk;

  @Mixin private Draft draft;

  @Option(
      names = {"-n", "--newest"},
      defaultValue = "20",
      paramLabel = "N",
      description = "Show at most this many conversations or messages (${DEFAULT-VALUE}).")
  private int newest;

  @Option(names = "--live", description = "Keep running, and show new messages. They stay unread.")
  private boolean live;

  @Option(
      names = "--leave",
      description =
          "Leave the conversation of --in for ever. You won't see it any more, not even what you"
              + " wrote.")
  private boolean leave;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  private boolean anyFailed;

  private record LeftFields(String user, long talk, boolean left) {}

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    TypedText typed = new TypedText(words);
    boolean sends = people != null || !typed.isMissing() || !draft.isEmpty();
    require(people == null || talk == null, "give either --to or --in");
    require(newest >= 0, "-n must be 0 or more, not " + newest);
    require(!(sends && (live || leave)), "--live and --leave send no message");
    require(!leave || talk != null && !live, "--leave needs --in, and can't be used with --live");
    if (sends) {
      require(people != null || talk != null, "a text needs --to NAME or --in INDEX");
      return send(typed);
    }
    try (ParleyClient client = cluster.connectAs(user)) {
      if (leave) {
        leave(client.talks(user));
      } else {
        new TalkReader(client, user, TalkPrinter.here(json), out(), this::tell)
            .show(Optional.ofNullable(talk), newest, live);
      }
      return ExitCode.OK;
    }
  }

  private void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new ParameterException(spec.commandLine(), otherwise);
    }
  }

  private int send(TypedText typed)
      throws IOException, InterruptedException, ParleyException, UserError {
    boolean fromInput = draft.readsInput(typed, "message");
    if (!fromInput && Receipts.isBlank(typed.joined()) && !draft.hasPictures()) {
      throw new UserError("the text is empty; nothing was sent");
    }
    try (ParleyClient client = cluster.connectAs(user)) {
      Talks talks = client.talks(user);
      if (fromInput) {
        sendLines(talks);
      } else {
        send(talks, draft.content(typed.joined()), draft.upload(client.pictures(user)));
      }
      return anyFailed ? ExitCode.FAILURE : ExitCode.OK;
    }
  }

  /** Waits for each message before it sends the next one, because only that keeps their order. */
  private void sendLines(Talks talks) throws IOException, InterruptedException, ParleyException {
    // Fails if the caller may not write as this user, before any input is read.
    ParleyClient.await(talks.list(PageRequest.first(1)));
    if (Terminals.isIn()) {
      tell("each line you type is sent; press Ctrl-D to end");
    }
    TypedText.forEachLine((line, which) -> {
      Optional<String> refusal = trySend(talks, draft.content(line));
      refusal.ifPresent(why -> ErrorOutput.of(spec).error(which + " was not sent: " + why));
      anyFailed |= refusal.isPresent();
    });
  }

  /** Returns why this one text is wrong. Throws a failure that the next lines would meet, too. */
  private Optional<String> trySend(Talks talks, NewPost content)
      throws InterruptedException, ParleyException {
    Optional<String> unreadable = Receipts.whyUnreadable(content);
    if (unreadable.isPresent()) {
      return unreadable;
    }
    try {
      send(talks, content, List.of());
      return Optional.empty();
    } catch (ParleyException e) {
      if (e.kind() != ParleyException.Kind.INVALID) {
        throw e;
      }
      return Optional.of(e.getMessage());
    }
  }

  private void send(Talks talks, NewPost content, List<Picture> pictures)
      throws InterruptedException, ParleyException {
    Message sent =
        ParleyClient.await(
            talk == null
                ? talks.send(people, content, pictures)
                : talks.send(talk, content, pictures));
    out().println(json ? Json.ofMessage(sent) : Long.toString(sent.index()));
  }

  private void leave(Talks talks) throws InterruptedException, ParleyException, UserError {
    if (!ParleyClient.await(talks.leave(talk))) {
      throw new UserError("%s is in no conversation %d".formatted(user, talk));
    }
    out()
        .println(
            json
                ? Json.of(new LeftFields(user, talk, true))
                : "%s left the conversation %d".formatted(Printable.of(user), talk));
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }

  private void tell(String notice) {
    ErrorOutput.of(spec).notice(notice);
  }
}
