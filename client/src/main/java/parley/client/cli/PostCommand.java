package parley.client.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import parley.client.cli.shared.ClusterOption;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.LineQueue;
import parley.client.cli.shared.PostIndex;
import parley.client.cli.shared.Progress;
import parley.client.cli.shared.Receipts;
import parley.client.cli.shared.UserError;
import parley.client.v1.NewPost;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Picture;
import parley.client.v1.Pictures;
import parley.common.terminal.Printable;
import parley.common.terminal.Terminals;
import parley.common.terminal.Utf8Input;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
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
      "Put options before the text: everything after its first word is posted as typed. Put --"
          + " before a text that begins with an option's name."
    },
    footer = {
      "",
      "Examples:",
      "  parley post --create alice Hello, world",
      "  parley post alice --reply-to 4711 I have",
      "  parley post alice --picture cat.jpg --describe 'A black cat' Look",
      "  parley post alice -- --json is an option",
      "  tail -f news.txt | parley post bot --json"
    },
    mixinStandardHelpOptions = true)
final class PostCommand implements Callable<Integer> {

  private static final String FROM_INPUT = "-";

  private static final int PICTURES_MAX = 4;

  /** Line ends of Windows. They remain if a script splits a file into arguments. */
  private static final Pattern CARRIAGE_RETURNS = Pattern.compile("\\r+(?=\\n|\\z)");

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private ClusterOption cluster;

  @Parameters(index = "0", paramLabel = "AUTHOR", description = "The user who posts.")
  private String author;

  @Parameters(
      index = "1..*",
      paramLabel = "TEXT",
      description =
          "The text. If missing or -, each line of standard input is a post. With --picture, a post"
              + " needs no text.")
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
      names = "--warning",
      paramLabel = "TEXT",
      description = "What readers see until they ask for the text.")
  private String warning = "";

  @Option(
      names = "--unlisted",
      description = "Keep the post out of public timelines, tags and other users' searches.")
  private boolean unlisted;

  @Option(
      names = "--sensitive",
      description = "Show the pictures only to readers who ask for them.")
  private boolean sensitive;

  @ArgGroup(exclusive = false, multiplicity = "0..*")
  private List<Shown> pictures = new ArrayList<>();

  @Option(names = "--json", description = "Print one JSON object per post.")
  private boolean json;

  private static final class Shown {
    @Option(
        names = "--picture",
        paramLabel = "FILE",
        required = true,
        description =
            "Show a picture with the post: a JPEG, PNG, GIF or WebP of up to 8 MB. A post has up to"
                + " four. The author needs a password.")
    private Path file;

    @Option(
        names = "--describe",
        paramLabel = "TEXT",
        description = "What the picture before it shows, for people who can't see it.")
    private String description = "";
  }

  /**
   * The fields of a committed post.
   *
   * @param pictures null if there are none
   */
  private record Posted(String author, String text, long index, List<Picture> pictures) {}

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    boolean fromInput = words.isEmpty() && pictures.isEmpty() || words.equals(List.of(FROM_INPUT));
    if (fromInput && !pictures.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "--picture belongs to one post; it can't be used with -");
    }
    if (pictures.size() > PICTURES_MAX) {
      throw new ParameterException(
          spec.commandLine(),
          "a post has up to %d pictures, not %d".formatted(PICTURES_MAX, pictures.size()));
    }
    String text = CARRIAGE_RETURNS.matcher(String.join(" ", words)).replaceAll("");
    if (!fromInput && Receipts.isBlank(text) && pictures.isEmpty()) {
      throw new UserError("the text is empty; nothing was posted");
    }
    try (ParleyClient client = cluster.connectAs(author)) {
      requireAuthor(client);
      if (!pictures.isEmpty()) {
        postWithPictures(client.pictures(author), text);
        return ExitCode.OK;
      }
      try (Outbox outbox = client.outbox(author);
          Receipts receipts = new Receipts()) {
        if (fromInput) {
          postLines(outbox, receipts);
        } else {
          post(text, "this", outbox, receipts);
        }
        return receipts.awaitAll(outbox, cluster.timeout()) ? ExitCode.OK : ExitCode.FAILURE;
      }
    }
  }

  private void requireAuthor(ParleyClient client)
      throws InterruptedException, ParleyException, UserError {
    boolean needsPassword = !pictures.isEmpty();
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
                      ? "to create one with a password, which pictures need: parley account %1$s"
                      : "to create one, put --create before the name: parley post --create %1$s …"))
              .formatted(Printable.of(author)),
          e);
    }
  }

  private void postWithPictures(Pictures client, String text)
      throws InterruptedException, ParleyException {
    List<Picture> uploaded = new ArrayList<>();
    for (Shown picture : pictures) {
      try (Progress progress = Progress.ofUpload(picture.file)) {
        uploaded.add(
            ParleyClient.await(client.upload(picture.file, picture.description, progress::stepTo)));
      }
    }
    print(text, ParleyClient.await(client.post(content(text), uploaded)), uploaded);
  }

  private NewPost content(String text) {
    NewPost post = NewPost.of(text).inReplyTo(replyTo == null ? 0 : replyTo).withWarning(warning);
    post = unlisted ? post.asUnlisted() : post;
    return sensitive ? post.asSensitive() : post;
  }

  private void postLines(Outbox outbox, Receipts receipts)
      throws IOException, InterruptedException, ParleyException {
    if (Terminals.isIn()) {
      tell("each line you type is posted; press Ctrl-D to end");
    }
    LineQueue lines = new LineQueue(Utf8Input.reader(System.in));
    long number = 1;
    for (String line = lines.next(); line != null; line = lines.next()) {
      if (!Receipts.isBlank(line)) {
        post(line, "line " + number, outbox, receipts);
      }
      number++;
    }
  }

  private void post(String text, String which, Outbox outbox, Receipts receipts)
      throws InterruptedException, ParleyException {
    receipts.post(
        content(text),
        outbox,
        index -> print(text, index, List.of()),
        why -> tell(which + " was not posted: " + why));
  }

  private void tell(String notice) {
    spec.commandLine().getErr().println("parley: " + notice);
  }

  private void print(String text, long index, List<Picture> uploaded) {
    spec.commandLine()
        .getOut()
        .println(
            json
                ? Json.of(new Posted(author, text, index, uploaded.isEmpty() ? null : uploaded))
                : Long.toString(index));
  }
}
