package parley.client.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import parley.client.cli.shared.Progress;
import parley.client.v1.NewPost;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Picture;
import parley.client.v1.Pictures;
import parley.common.host.PictureFormats;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that posts and messages share: a warning, and pictures or a clip. */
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
        description =
            "Show a picture with the text: a "
                + PictureFormats.NAMES
                + " of up to 8 MB. There can be up to four. The author needs a password.")
    private Path file;

    @Option(
        names = {"--video", "--sound"},
        paramLabel = "FILE",
        description =
            "Instead of pictures: one video or sound file. The command waits until the hosts have"
                + " converted it.")
    private Path clip;

    @Option(
        names = "--describe",
        paramLabel = "TEXT",
        description = "What the file before it shows, for people who can't see or hear it.")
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
    if (pictures.stream().anyMatch(shown -> shown.file == null && shown.clip == null)) {
      throw new ParameterException(
          spec.commandLine(), "each --describe needs its own --picture or --video");
    }
    boolean hasClip = pictures.stream().anyMatch(shown -> shown.clip != null);
    if (hasClip && (pictures.size() > 1 || pictures.get(0).file != null)) {
      throw new ParameterException(
          spec.commandLine(),
          "a %s can have one video or sound file, and then no pictures".formatted(noun));
    }
    if (typed.namesInput() && hasPictures()) {
      throw new ParameterException(
          spec.commandLine(),
          "%s belongs to one %s; it can't be used with -"
              .formatted(hasClip ? "--video" : "--picture", noun));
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
      uploaded.add(
          picture.clip == null ? uploadPicture(client, picture) : uploadClip(client, picture));
    }
    return uploaded;
  }

  private static Picture uploadPicture(Pictures client, Shown shown)
      throws InterruptedException, ParleyException {
    try (Progress progress = Progress.ofUpload(shown.file)) {
      return ParleyClient.await(client.upload(shown.file, shown.description, progress::stepTo));
    }
  }

  private static Picture uploadClip(Pictures client, Shown shown)
      throws InterruptedException, ParleyException {
    long id;
    try (Progress progress = Progress.ofUpload(shown.clip)) {
      id = ParleyClient.await(client.uploadClip(shown.clip, shown.description, progress::stepTo));
    }
    CompletableFuture<Picture> ready =
        client.awaitClip(id, state -> Progress.showStatus(words(state)));
    try {
      return ParleyClient.await(ready);
    } catch (InterruptedException e) {
      // The cluster converts one clip at a time, so others would wait for an abandoned one.
      ready.cancel(false);
      ParleyClient.await(client.cancelClip(id));
      throw e;
    } finally {
      Progress.showStatus("");
    }
  }

  private static String words(Pictures.Conversion state) {
    if (state.hasBegun()) {
      return "converting";
    }
    return "waiting for the converter"
        + (state.ahead() == 0 ? "" : ", %d ahead".formatted(state.ahead()));
  }
}
