package parley.client.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.PostIndex;
import parley.client.cli.shared.PostPrinter;
import parley.client.cli.shared.Receipts;
import parley.client.cli.shared.UserError;
import parley.client.v1.NewPost;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Picture;
import parley.client.v1.PostDetails;
import parley.common.terminal.Printable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Corrects a post. It reads the post first, because an edit replaces all of it. */
@Command(
    name = "edit",
    description = {
      "Corrects a post. It keeps its index, replies and likes.",
      "Readers see that the post was edited. The hosts erase the old text. The post keeps all"
          + " parts that you don't name, also the warning, the pictures or the video.",
      "Put -- before words that begin with two dashes, as for post."
    },
    footer = {
      "",
      "Examples:",
      "  parley edit dora 4711 I agree, too",
      "  parley edit dora 4711 --warning ''",
      "  parley edit dora 4711 --describe 'A black cat'"
    },
    mixinStandardHelpOptions = true)
final class EditCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @Parameters(index = "0", paramLabel = "AUTHOR", description = "The author of the post.")
  private String author;

  @Parameters(
      index = "1",
      paramLabel = "INDEX",
      converter = PostIndex.class,
      description = "The index of the post, as 'parley timeline -i' shows it.")
  private long index;

  @Parameters(index = "2..*", paramLabel = "TEXT", description = "The new text.")
  private List<String> words = List.of();

  @Option(
      names = "--warning",
      paramLabel = "TEXT",
      description = "The new warning. An empty one removes it.")
  private String warning;

  @Option(
      names = "--describe",
      paramLabel = "TEXT",
      description = "What the video or the first picture shows. Repeat it for the next pictures.")
  private List<String> descriptions = new ArrayList<>();

  @Option(names = "--json", description = "Print the edited post as a JSON object.")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    TypedText typed = new TypedText(words);
    if (typed.isMissing() && warning == null && descriptions.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "give a new text, --warning or --describe");
    }
    if (typed.namesInput()) {
      throw new ParameterException(
          spec.commandLine(), "edit reads no standard input; give the text after the index");
    }
    try (ParleyClient client = callers.ownerAs(author)) {
      PostDetails old =
          ParleyClient.await(client.conversations("").post(index))
              .orElseThrow(
                  () -> new UserError("there is no post %d by %s".formatted(index, author)));
      PostDetails edited =
          ParleyClient.await(client.updatePost(author, index, content(old, typed), pictures(old)));
      spec.commandLine()
          .getOut()
          .println(
              json
                  ? Json.ofPost(edited)
                  : "edited post %d by %s".formatted(index, Printable.of(author)));
      return ExitCode.OK;
    }
  }

  private NewPost content(PostDetails old, TypedText typed) throws UserError {
    if (!typed.isMissing()
        && Receipts.isBlank(typed.joined())
        && old.pictures().isEmpty()
        && old.documents().isEmpty()) {
      throw new UserError(
          "the text is empty; to delete the post: parley remove %s %d".formatted(author, index));
    }
    NewPost content =
        NewPost.of(typed.isMissing() ? PostPrinter.written(old) : typed.joined())
            .withWarning(warning == null ? old.warning() : warning)
            .inLanguage(old.language());
    return old.isSensitive() ? content.asSensitive() : content;
  }

  private List<Picture> pictures(PostDetails old) throws UserError {
    List<Picture> pictures = new ArrayList<>(old.pictures());
    if (descriptions.size() > pictures.size()) {
      throw new UserError(
          "post %d has no picture %d to describe; nothing was changed"
              .formatted(index, pictures.size() + 1));
    }
    for (int i = 0; i < descriptions.size(); i++) {
      pictures.set(i, pictures.get(i).withDescription(descriptions.get(i)));
    }
    return pictures;
  }
}
