package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The additions to a post's text. The log holds them as bytes that can be overwritten like the
 * text. So only code that shows posts decodes them.
 *
 * @param replyTo the index of the answered post; 0 for none
 * @param replyToAuthor the author of that post; empty for none
 * @param mentions the users that the text mentions
 * @param warning people see it first, in place of the text; empty for none
 * @param pictures in the order in which they are shown
 * @param sensitive whether people see the pictures only when they ask for them
 * @param unlisted whether the post stays out of public timelines, lists of tags, and searches by
 *     other users
 * @param language the language of the text, such as "de"; empty if unknown
 */
public record More(
    long replyTo,
    String replyToAuthor,
    List<String> mentions,
    String warning,
    List<Picture> pictures,
    boolean sensitive,
    boolean unlisted,
    String language) {

  /** For a post with nothing but its text. */
  public static final More NONE = new More(0, "", List.of(), "");

  /** A code of ISO 639, and perhaps a script or a region, as in "zh-TW". */
  private static final Pattern LANGUAGE = Pattern.compile("[A-Za-z]{2,3}(-[A-Za-z0-9]{2,8}){0,3}");

  static final int LANGUAGE_CHARS_MAX = 30;

  public More {
    mentions = List.copyOf(mentions);
    pictures = List.copyOf(pictures);
  }

  /** Creates additions to a listed post in an unknown language. */
  public More(
      long replyTo,
      String replyToAuthor,
      List<String> mentions,
      String warning,
      List<Picture> pictures) {
    this(replyTo, replyToAuthor, mentions, warning, pictures, false, false, "");
  }

  /** Creates the same without pictures. */
  public More(long replyTo, String replyToAuthor, List<String> mentions, String warning) {
    this(replyTo, replyToAuthor, mentions, warning, List.of());
  }

  /** Returns whether a text names a language, such as "de" or "zh-TW". */
  public static boolean isLanguage(String text) {
    return LANGUAGE.matcher(text).matches();
  }

  /** Tells whether the post answers another one. */
  public boolean isReply() {
    return replyTo != 0;
  }

  /**
   * Returns the oldest format of the log whose hosts show the post as its author wants. A warning
   * hides pictures in any format, and no host needs to know the language.
   */
  public int format() {
    if (unlisted || sensitive && warning.isEmpty() && !pictures.isEmpty()) {
      return EntryCodec.AUDIENCE_FORMAT;
    }
    if (!pictures.isEmpty()) {
      return EntryCodec.PICTURE_FORMAT;
    }
    return isReply() || !mentions.isEmpty() || !warning.isEmpty()
        ? EntryCodec.CONVERSATION_FORMAT
        : 0;
  }

  /** Returns the same additions with another answered post. */
  public More withReplyTo(long post, String author) {
    return new More(post, author, mentions, warning, pictures, sensitive, unlisted, language);
  }

  /** Returns the same additions with other mentions. */
  public More withMentions(List<String> others) {
    return new More(
        replyTo, replyToAuthor, others, warning, pictures, sensitive, unlisted, language);
  }

  /** Returns the same additions with other pictures. */
  public More withPictures(List<Picture> others) {
    return new More(
        replyTo, replyToAuthor, mentions, warning, others, sensitive, unlisted, language);
  }

  /** Encodes the additions for the log. Empty for {@link #NONE}. */
  public ByteString encode() {
    if (equals(NONE)) {
      return ByteString.EMPTY;
    }
    return parley.proto.store.More.newBuilder()
        .setReplyTo(replyTo)
        .setReplyToAuthor(replyToAuthor)
        .addAllMentions(mentions)
        .setWarning(warning)
        .addAllPictures(pictures.stream().map(Picture::message).toList())
        .setSensitive(sensitive)
        .setUnlisted(unlisted)
        .setLanguage(language)
        .build()
        .toByteString();
  }

  /** Decodes additions. Returns {@link #NONE} for bytes that a crash left half overwritten. */
  public static More decode(ByteString bytes) {
    if (bytes.isEmpty()) {
      return NONE;
    }
    try {
      return decodeWhole(bytes);
    } catch (InvalidProtocolBufferException e) {
      return NONE;
    }
  }

  static More decodeWhole(ByteString bytes) throws InvalidProtocolBufferException {
    parley.proto.store.More more = parley.proto.store.More.parseFrom(bytes);
    return new More(
        more.getReplyTo(),
        more.getReplyToAuthor(),
        more.getMentionsList(),
        more.getWarning(),
        more.getPicturesList().stream().map(Picture::of).toList(),
        more.getSensitive(),
        more.getUnlisted(),
        more.getLanguage());
  }
}
