package parley.client.cli;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import parley.client.cli.shared.ClusterOption;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.PostIndex;
import parley.client.cli.shared.Receipts;
import parley.client.cli.shared.UserError;
import parley.client.v1.Groups;
import parley.client.v1.NewPost;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Picture;
import parley.client.v1.PostDetails;
import parley.common.terminal.Printable;
import parley.common.terminal.Terminals;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Posts texts from the command line or a pipe, and waits until they are committed. */
@Command(
    name = "post",
    description = {
      "Posts one text, or each line of standard input.",
      "Posts in order and exactly once, and skips blank lines. Prints the index of each post once"
          + " most of the hosts have stored it. Exit status 0: everything was posted.",
      "Options can come before or after the text. Everything after a lone -- is text, so put it"
          + " before words that begin with two dashes."
    },
    footer = {
      "",
      "Examples:",
      "  parley post --create alice Hello, world",
      "  parley post alice --reply-to 4711 I have",
      "  parley post dora --group class5b Bring your boots",
      "  parley post alice --picture cat.jpg --describe 'A black cat' Look",
      "  parley post alice --video play.mov Our school play",
      "  parley post alice --announce The school is closed today",
      "  parley post alice -- --json is an option",
      "  tail -f news.txt | parley post bot --json"
    },
    mixinStandardHelpOptions = true)
final class PostCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private ClusterOption cluster;

  @Parameters(index = "0", paramLabel = "AUTHOR", description = "The user who posts.")
  private String author;

  @Parameters(
      index = "1..*",
      paramLabel = "TEXT",
      description =
          "The text. If missing or -, each line of standard input is a post. With --picture or"
              + " --video, a post needs no text.")
  private List<String> words = List.of();

  @Option(names = "--create", description = "Create the author if the user doesn't exist.")
  private boolean create;

  @Option(
      names = "--reply-to",
      paramLabel = "INDEX",
      converter = PostIndex.class,
      description = "Answer the post with this index, as 'parley timeline -i' shows it.")
  private Long replyTo;

  @Option(
      names = "--quote",
      paramLabel = "INDEX",
      converter = PostIndex.class,
      description = "Quote the public post with this index.")
  private Long quoted;

  @Option(
      names = "--group",
      paramLabel = "NAME",
      description =
          "Post to this group: only its members can read it. A reply to a group post always stays"
              + " in its group.")
  private String group;

  @Mixin private Draft draft;

  @Option(
      names = "--unlisted",
      description = "Keep the post out of public timelines, tags and other users' searches.")
  private boolean unlisted;

  @Option(
      names = "--announce",
      description =
          "As an administrator, tell everybody; as a manager, tell the group. All phones ring."
              + " Takes one text.")
  private boolean announce;

  @Option(names = "--json", description = "Print one JSON object per post.")
  private boolean json;

  /**
   * The fields of a committed post.
   *
   * @param pictures null if there are none
   * @param group null for a public post
   */
  private record Posted(
      String author, String text, long index, List<Picture> pictures, String group) {}

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    TypedText typed = new TypedText(words);
    boolean fromInput = draft.readsInput(typed, "post");
    if (fromInput && announce) {
      throw new ParameterException(
          spec.commandLine(), "--announce reads no standard input; give the text after it");
    }
    if (group != null && unlisted) {
      throw new ParameterException(
          spec.commandLine(),
          "--unlisted can't be used with --group: a group post is in no public list");
    }
    String text = typed.joined();
    if (!fromInput && Receipts.isBlank(text) && !draft.hasPictures()) {
      throw new UserError("the text is empty; nothing was posted");
    }
    try (ParleyClient client = cluster.connectAs(author)) {
      requireAuthor(client);
      if (group == null && cluster.isSignedIn(author)) {
        group = groupOfParent(client).orElse(null);
      }
      if (group != null) {
        return postToGroup(client, fromInput ? Optional.empty() : Optional.of(text));
      }
      if (announce || draft.hasPictures()) {
        postAlone(client, text);
        return ExitCode.OK;
      }
      try (Outbox outbox = client.outbox(author);
          Receipts receipts = new Receipts()) {
        if (fromInput) {
          postLines((line, which) -> post(line, which, outbox, receipts));
        } else {
          post(text, "this", outbox, receipts);
        }
        return receipts.awaitAll(outbox, cluster.timeout()) ? ExitCode.OK : ExitCode.FAILURE;
      }
    }
  }

  private void requireAuthor(ParleyClient client)
      throws InterruptedException, ParleyException, UserError {
    boolean needsPassword = group != null || announce || draft.hasPictures();
    if (create && !needsPassword) {
      ParleyClient.await(client.createUser(author));
    }
    try {
      // Fails if the caller may not post as this user, before any input is read.
      ParleyClient.await(client.accounts().signIns(author));
    } catch (ParleyException e) {
      if (e.kind() != ParleyException.Kind.NOT_FOUND) {
        throw e;
      }
      throw new UserError(
          ("there is no user named '%1$s'; "
                  + (needsPassword
                      ? "to create one with a password, which this post needs: parley account %1$s"
                      : "to create one, put --create before the name: parley post --create %1$s …"))
              .formatted(Printable.of(author)),
          e);
    }
  }

  private Optional<String> groupOfParent(ParleyClient client)
      throws InterruptedException, ParleyException {
    return replyTo == null
        ? Optional.empty()
        : ParleyClient.await(client.conversations(author).post(replyTo))
            .map(PostDetails::group)
            .filter(name -> !name.isEmpty());
  }

  /**
   * Makes one call for each post, because an outbox cannot post to a group.
   *
   * @param text empty to post each line of standard input
   */
  private int postToGroup(ParleyClient client, Optional<String> text)
      throws IOException, InterruptedException, ParleyException {
    AtomicInteger exitCode = new AtomicInteger(ExitCode.OK);
    TypedText.LineConsumer poster =
        (line, which) ->
            tryGroupPost(client, line)
                .ifPresent(why -> {
                  reportRefused(which, why);
                  exitCode.set(ExitCode.FAILURE);
                });
    if (text.isPresent()) {
      poster.accept(text.get(), "this");
    } else {
      postLines(poster);
    }
    return exitCode.get();
  }

  /** Returns why this text was refused. Throws any error that later lines would also get. */
  private Optional<String> tryGroupPost(ParleyClient client, String text)
      throws InterruptedException, ParleyException {
    NewPost post = content(text);
    Optional<String> unreadable = Receipts.whyUnreadable(post);
    if (unreadable.isPresent()) {
      return unreadable;
    }
    List<Picture> uploaded = draft.upload(client.pictures(author));
    Groups groups = client.groups(author);
    try {
      CompletableFuture<Long> index =
          announce ? groups.announce(group, post, uploaded) : groups.post(group, post, uploaded);
      print(text, ParleyClient.await(index), uploaded);
      return Optional.empty();
    } catch (ParleyException e) {
      if (e.kind() != ParleyException.Kind.INVALID) {
        throw e;
      }
      return Optional.of(e.getMessage());
    }
  }

  /** Posts without an outbox, which takes neither pictures nor announcements. */
  private void postAlone(ParleyClient client, String text)
      throws InterruptedException, ParleyException {
    List<Picture> uploaded = draft.upload(client.pictures(author));
    CompletableFuture<Long> index =
        announce
            ? client.community().announce(author, content(text), uploaded)
            : client.pictures(author).post(content(text), uploaded);
    print(text, ParleyClient.await(index), uploaded);
  }

  private NewPost content(String text) {
    NewPost post =
        draft
            .content(text)
            .inReplyTo(replyTo == null ? 0 : replyTo)
            .quoting(quoted == null ? 0 : quoted);
    return unlisted ? post.asUnlisted() : post;
  }

  private void postLines(TypedText.LineConsumer poster)
      throws IOException, InterruptedException, ParleyException {
    if (Terminals.isIn()) {
      ErrorOutput.of(spec).notice("each line you type is posted; press Ctrl-D to end");
    }
    TypedText.forEachLine(poster);
  }

  private void post(String text, String which, Outbox outbox, Receipts receipts)
      throws InterruptedException, ParleyException {
    receipts.post(
        content(text),
        outbox,
        index -> print(text, index, List.of()),
        why -> reportRefused(which, why));
  }

  private void reportRefused(String which, String why) {
    ErrorOutput.of(spec).error(which + " was not posted: " + why);
  }

  private void print(String text, long index, List<Picture> uploaded) {
    spec.commandLine()
        .getOut()
        .println(
            json
                ? Json.of(
                    new Posted(author, text, index, uploaded.isEmpty() ? null : uploaded, group))
                : Long.toString(index));
  }
}
