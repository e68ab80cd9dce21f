package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import parley.proto.store.Clip;

/**
 * A picture in a post or a profile, a clip, or a document. The hosts store its files beside the
 * log.
 *
 * @param upload the index of the first {@link Command.AddPicture} of the file; 0 in that command
 *     itself
 * @param file the SHA-256 of the file; empty for {@link #NONE}
 * @param width in pixels, as {@code height}
 * @param about the user's description; may be empty
 * @param bytes the length of the file
 * @param blurhash a blurred preview (blurha.sh); may be empty
 * @param animated whether it moves
 * @param document whether the file is a document. {@code about} is then its file name in a post,
 *     and its type in an upload
 * @param preview whether a host has fetched it for a {@link LinkPreview}
 * @param clip present for a video or a sound file. {@code file} then only identifies it, and {@code
 *     bytes} is the length of its other {@link #files}
 */
public record Picture(
    long upload,
    ByteString file,
    int width,
    int height,
    String about,
    int bytes,
    String blurhash,
    boolean animated,
    boolean document,
    boolean preview,
    Optional<Clip> clip) {

  /** For a profile without a picture. */
  public static final Picture NONE = new Picture(0, ByteString.EMPTY, 0, 0, "", 0);

  /**
   * For a profile whose texts were erased from the log. It differs from {@link #NONE}, because
   * replicas that copy the log must see that the profile had content.
   */
  static final Picture GONE = new Picture(0, ByteString.EMPTY, 0, 0, "\0", 0);

  /** The most pictures that a post may have, and the most documents. */
  public static final int EACH_MAX = 4;

  /** The longest description, in characters. */
  public static final int ABOUT_CHARS_MAX = 1_500;

  /** The length of each part of a clip but the last. The log's format fixes it. */
  public static final int CHUNK_BYTES = 4 << 20;

  /** The most parts that a clip may have. */
  public static final int CHUNKS_MAX = 64;

  /** The length of the longest blurhash, which has 9 × 9 components. */
  static final int BLURHASH_CHARS_MAX = 166;

  /** Creates a user's picture. */
  public Picture(
      long upload,
      ByteString file,
      int width,
      int height,
      String about,
      int bytes,
      String blurhash,
      boolean animated) {
    this(
        upload,
        file,
        width,
        height,
        about,
        bytes,
        blurhash,
        animated,
        false,
        false,
        Optional.empty());
  }

  /** Creates a still picture without a preview. */
  public Picture(long upload, ByteString file, int width, int height, String about, int bytes) {
    this(upload, file, width, height, about, bytes, "", false);
  }

  /** Creates a document for its first {@link Command.AddPicture}. */
  public static Picture ofDocument(ByteString file, String type, int bytes) {
    return new Picture(0, file, 0, 0, type, bytes, "", false, true, false, Optional.empty());
  }

  /** Creates the picture of a link preview. It has no id. */
  public static Picture ofPreview(
      ByteString file, int width, int height, int bytes, String blurhash) {
    return new Picture(
        0, file, width, height, "", bytes, blurhash, false, false, true, Optional.empty());
  }

  /** Creates a clip whose original waits at a host, for its first {@link Command.AddPicture}. */
  public static Picture ofPendingClip(ByteString file, String about, int host) {
    Clip clip = Clip.newBuilder().setHost(host).build();
    return new Picture(0, file, 0, 0, about, 0, "", false, false, false, Optional.of(clip));
  }

  /** Creates a converted clip for the command that adds its files. It has no description. */
  public static Picture ofClip(
      ByteString file, int width, int height, int bytes, String blurhash, Clip clip) {
    return new Picture(
        0, file, width, height, "", bytes, blurhash, false, false, false, Optional.of(clip));
  }

  /** Tells whether this is a clip that is not converted yet. */
  public boolean isPending() {
    return clip.filter(it -> it.getChunksCount() == 0).isPresent();
  }

  /** Returns the SHA-256 of each file. Only a converted clip has more than one. */
  public List<ByteString> files() {
    return clip.isEmpty() || isPending()
        ? List.of(file)
        : Stream.concat(
                Stream.of(file, clip.get().getPoster()), clip.get().getChunksList().stream())
            .toList();
  }

  /** Returns the names of the {@link #files}. */
  public List<String> names() {
    return files().stream().map(Picture::name).toList();
  }

  /** Tells whether there is no picture. */
  public boolean isNone() {
    return file.isEmpty();
  }

  /** Returns the name of the file on the disk and for clients: 64 hexadecimal digits. */
  public String name() {
    return name(file);
  }

  /** Returns the name of the file with this SHA-256. */
  public static String name(ByteString file) {
    return HexFormat.of().formatHex(file.toByteArray());
  }

  /** Returns the pictures and documents that a command shows to people. */
  public static List<Picture> shownBy(Command command) {
    return switch (CommandType.of(command).files) {
      case NO_FILES, UNRECOGNIZED -> List.of();
      case IN_MORE ->
          command instanceof Command.Written written
              ? More.decode(written.more()).files()
              : List.of();
      case IN_PROFILE -> ((Command.SetProfile) command).profile().pictures();
      case IN_RECORD ->
          ScheduledPosts.in(command)
              .map(post -> More.decode(post.getMore()).files())
              .orElse(List.of());
      case IN_COPY ->
          ((Command.Report) command)
              .copied().stream().flatMap(post -> shownBy(post).stream()).toList();
    };
  }

  /** The same picture with another description. */
  public Picture withAbout(String other) {
    return new Picture(
        upload, file, width, height, other, bytes, blurhash, animated, document, preview, clip);
  }

  /** Returns the same picture with the index that identifies it for clients. */
  public Picture withUpload(long index) {
    return new Picture(
        index, file, width, height, about, bytes, blurhash, animated, document, preview, clip);
  }

  /** Converts the picture to a message between hosts. */
  public parley.proto.store.Picture message() {
    parley.proto.store.Picture.Builder message =
        parley.proto.store.Picture.newBuilder()
            .setUpload(upload)
            .setFile(file)
            .setWidth(width)
            .setHeight(height)
            .setAbout(about)
            .setBytes(bytes)
            .setBlurhash(blurhash)
            .setAnimated(animated)
            .setDocument(document)
            .setPreview(preview);
    clip.ifPresent(message::setClip);
    return message.build();
  }

  /** Converts a message to a picture; an empty one to {@link #NONE}. */
  public static Picture of(parley.proto.store.Picture message) {
    return new Picture(
        message.getUpload(),
        message.getFile(),
        message.getWidth(),
        message.getHeight(),
        message.getAbout(),
        message.getBytes(),
        message.getBlurhash(),
        message.getAnimated(),
        message.getDocument(),
        message.getPreview(),
        message.hasClip() ? Optional.of(message.getClip()) : Optional.empty());
  }

  /** Encodes the picture of a profile for the log. Empty for {@link #NONE}. */
  public ByteString encode() {
    return equals(NONE) ? ByteString.EMPTY : message().toByteString();
  }

  /** Decodes the picture of a profile. There is nothing to show if the bytes were overwritten. */
  public static Picture decode(ByteString bytes) {
    try {
      return bytes.isEmpty() ? NONE : of(parley.proto.store.Picture.parseFrom(bytes));
    } catch (InvalidProtocolBufferException e) {
      return GONE;
    }
  }
}
