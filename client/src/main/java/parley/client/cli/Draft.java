package parley.client.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import parley.client.cli.shared.Progress;
import parley.client.v1.NewPost;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Picture;
import parley.client.v1.Pictures;
import parley.common.PictureFormats;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that posts and messages share: a warning and pictures. */
final class Draft {

  private static final int PICTURES_MAX = 4;

  @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
  private CommandLine.Model.CommandSpec spec;

  @Option(
      names = "--warning",
      paramLabel = "TEXT",
      description = "What readers see until they ask for the text.")
  private String warning = "";

  @Option(
      names = "--sensitive",
      description = "Show the pictures only to readers who ask for them.")
  private boolean sensitive;

  @ArgGroup(exclusive = false, multiplicity = "0..*")
  private List<Shown> pictures = new ArrayList<>();

  private static final class Shown {
    @Option(
        names = "--picture",
        paramLabel = "FILE",
        required = true,
        description =
            "Show a picture with the text: a "
                + PictureFormats.NAMES
                + " of up to 8 MB. There can be up to four. The author needs a password.")
    private Path file;

    @Option(
        names = "--describe",
        paramLabel = "TEXT",
        description = "What the picture before it shows, for people who can't see it.")
    private String description = "";
  }

  boolean hasPictures() {
    return !pictures.isEmpty();
  }

  /** Tells whether none of these options was given. */
  boolean isEmpty() {
    return warning.isEmpty() && !sensitive && pictures.isEmpty();
  }

  /**
   * Tells whether each line of standard input is a text. Also refuses pictures that do not fit.
   *
   * @param noun "post" or "message"
   */
  boolean readsInput(TypedText typed, String noun) {
    if (typed.namesInput() && hasPictures()) {
      throw new ParameterException(
          spec.commandLine(),
          "--picture belongs to one %s; it can't be used with -".formatted(noun));
    }
    if (pictures.size() > PICTURES_MAX) {
      throw new ParameterException(
          spec.commandLine(),
          "a %s has up to %d pictures, not %d".formatted(noun, PICTURES_MAX, pictures.size()));
    }
    return typed.namesInput() || typed.isMissing() && !hasPictures();
  }

  /** Adds the warning to a text, and hides the pictures if the author wants that. */
  NewPost content(String text) {
    NewPost post = NewPost.of(text).withWarning(warning);
    return sensitive ? post.asSensitive() : post;
  }

  /** Uploads the pictures one after the other, and shows the progress. */
  List<Picture> upload(Pictures client) throws InterruptedException, ParleyException {
    List<Picture> uploaded = new ArrayList<>();
    for (Shown picture : pictures) {
      try (Progress progress = Progress.ofUpload(picture.file)) {
        uploaded.add(
            ParleyClient.await(client.upload(picture.file, picture.description, progress::stepTo)));
      }
    }
    return uploaded;
  }
}
