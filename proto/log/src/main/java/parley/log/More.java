package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.proto.store.Clip;
import parley.proto.store.Policy;

/**
 * The additions to a post's text, as one message that is copied whole. The log holds them as bytes
 * that can be overwritten like the text. Immutable.
 *
 * <p>{@code log.proto} describes the fields. A plain field is one that holds no message. It comes
 * from requests and goes to responses by its name. So it needs code here only if it has a rule.
 */
public record More(parley.proto.store.More message) {

  /** For a post with nothing but its text. */
  public static final More NONE = new More(parley.proto.store.More.getDefaultInstance());

  /** A code of ISO 639, and perhaps a script or a region, as in "zh-TW". */
  private static final Pattern LANGUAGE = Pattern.compile("[A-Za-z]{2,3}(-[A-Za-z0-9]{2,8}){0,3}");

  /** The plain fields that other types of messages have, too. Each post needs this answer. */
  private static final Map<Descriptor, List<Shared>> SHARED = new ConcurrentHashMap<>();

  private record Shared(FieldDescriptor here, FieldDescriptor there) {}

  /**
   * A value that no post may have.
   *
   * @param field the name of its field
   * @param reason continues a sentence that begins with the value
   */
  public record Flaw(String field, String value, String reason) {}

  /** Creates the additions of a post in a conversation. */
  public More(long replyTo, String replyToAuthor, List<String> mentions, String warning) {
    this(
        parley.proto.store.More.newBuilder()
            .setReplyTo(replyTo)
            .setReplyToAuthor(replyToAuthor)
            .addAllMentions(mentions)
            .setWarning(warning)
            .build());
  }

  /** Returns the language of the text; empty if it is unknown. */
  public String language() {
    return message.getLanguage();
  }

  /** Returns whether a text names a language, such as "de" or "zh-TW". */
  public static boolean isLanguage(String text) {
    return LANGUAGE.matcher(text).matches();
  }

  /** Checks the plain fields. Frontends refuse a request with a flaw, and so does the primary. */
  public Optional<Flaw> flaw() {
    Policy replies = message.getReplyPolicy();
    Policy quotes = message.getQuotePolicy();
    if (replies == Policy.FOLLOWERS || replies == Policy.UNRECOGNIZED) {
      return Optional.of(
          new Flaw("reply_policy", replies.name(), "is not EVERYBODY, MENTIONED or NOBODY"));
    }
    if (replies != Policy.EVERYBODY && isReply()) {
      return Optional.of(
          new Flaw("reply_policy", replies.name(), "is only for the first post of a thread"));
    }
    if (quotes == Policy.MENTIONED || quotes == Policy.UNRECOGNIZED) {
      return Optional.of(
          new Flaw("quote_policy", quotes.name(), "is not EVERYBODY, FOLLOWERS or NOBODY"));
    }
    String language = message.getLanguage();
    return language.isEmpty() || isLanguage(language)
        ? Optional.empty()
        : Optional.of(new Flaw("language", language, "is no code of ISO 639, such as 'de'"));
  }

  /** Returns the index of the answered post; 0 for none. */
  public long replyTo() {
    return message.getReplyTo();
  }

  /** Returns the author of the answered post; empty for none. */
  public String replyToAuthor() {
    return message.getReplyToAuthor();
  }

  /**
   * Returns the index of the thread's first post; 0 in that post. A reply from before {@link
   * EntryCodec#POLICY_FORMAT} knows only its parent.
   */
  public long highestAncestor() {
    return message.getRoot() == 0 ? replyTo() : message.getRoot();
  }

  /** Returns the same reply with the index of its thread's first post; 0 if that is unknown. */
  public More withRoot(long root) {
    return new More(message.toBuilder().setRoot(root == replyTo() ? 0 : root).build());
  }

  /** Tells whether the post answers another one. */
  public boolean isReply() {
    return replyTo() != 0;
  }

  /** Returns the index of the quoted post; 0 for none. */
  public long quoteOf() {
    return message.getQuoteOf();
  }

  /** Returns the author of the quoted post; empty for none. */
  public String quotedAuthor() {
    return message.getQuotedAuthor();
  }

  /**
   * Returns whether a user is notified of a quote. A reply or a mention takes precedence, because
   * older apps know only those.
   */
  public boolean onlyQuotes(String user) {
    return quotedAuthor().equals(user)
        && !replyToAuthor().equals(user)
        && !mentions().contains(user);
  }

  /** Tells whether the post quotes another one. */
  public boolean isQuote() {
    return quoteOf() != 0;
  }

  /** Tells whether the post had a quote, which the quoted author has detached. */
  public boolean isQuoteDetached() {
    return message.getQuoteDetached();
  }

  /** Returns the users that the text mentions. */
  public List<String> mentions() {
    return message.getMentionsList();
  }

  /** Returns the pictures in the order in which they are shown. */
  public List<Picture> pictures() {
    return message.getPicturesList().stream().map(Picture::of).toList();
  }

  /** Returns the video or the sound file, which stands in the place of the pictures. */
  public Optional<Clip> clip() {
    return message.getPicturesCount() > 0 && message.getPictures(0).hasClip()
        ? Optional.of(message.getPictures(0).getClip())
        : Optional.empty();
  }

  /** Returns the documents in the order in which they are listed. */
  public List<Picture> documents() {
    return message.getDocumentsList().stream().map(Picture::of).toList();
  }

  /** Returns the pictures, the documents, and the picture of the link preview. */
  List<Picture> files() {
    return Stream.concat(
            Stream.concat(pictures().stream(), documents().stream()),
            linkPreview().flatMap(LinkPreview::picture).stream())
        .toList();
  }

  /** Returns the preview of the first link, if the post has one. */
  public Optional<LinkPreview> linkPreview() {
    return message.hasLinkPreview()
        ? Optional.of(LinkPreview.of(message.getLinkPreview()))
        : Optional.empty();
  }

  /** Returns the same additions with this link preview. */
  public More withLinkPreview(LinkPreview preview) {
    return new More(message.toBuilder().setLinkPreview(preview.message()).build());
  }

  /** Returns the poll, if the post has one. */
  public Optional<Poll> poll() {
    return message.hasPoll() ? Optional.of(Poll.of(message.getPoll())) : Optional.empty();
  }

  /** Returns the words that people see first, in place of the text; empty for none. */
  public String warning() {
    return message.getWarning();
  }

  /** Tells whether the post stays out of public timelines, tags, and searches by other users. */
  public boolean unlisted() {
    return message.getUnlisted();
  }

  /** Tells whether the post is an announcement. See {@link Entry#shownCommand}. */
  public boolean isAnnouncement() {
    return message.getAnnouncement();
  }

  /** Tells whether the edit with these additions announces its post again. */
  public boolean isCorrected() {
    return message.getCorrected();
  }

  /** Returns the same additions with other marks of an announcement. */
  public More withAnnouncement(boolean isAnnouncement, boolean isCorrected) {
    return new More(
        message.toBuilder().setAnnouncement(isAnnouncement).setCorrected(isCorrected).build());
  }

  /** Returns the same additions with another answered post. */
  public More withReplyTo(long post, String author) {
    return new More(message.toBuilder().setReplyTo(post).setReplyToAuthor(author).build());
  }

  /** Returns the same additions with another quoted post. */
  public More withQuoteOf(long post, String author) {
    return new More(message.toBuilder().setQuoteOf(post).setQuotedAuthor(author).build());
  }

  /** Returns the same additions with a mark in place of the quoted post. */
  public More withQuoteDetached() {
    return new More(message.toBuilder().setQuoteDetached(true).build()).withQuoteOf(0, "");
  }

  /**
   * Returns the same additions with what no edit changes: the answered and the quoted post, who
   * finds it, the policies, the documents and the poll.
   */
  public More withPlaceOf(More other) {
    More placed =
        new More(
                message.toBuilder()
                    .setUnlisted(other.unlisted())
                    .setQuoteDetached(other.isQuoteDetached())
                    .setRoot(other.message.getRoot())
                    .setReplyPolicy(other.message.getReplyPolicy())
                    .setQuotePolicy(other.message.getQuotePolicy())
                    .clearPoll()
                    .build())
            .withQuoteOf(other.quoteOf(), other.quotedAuthor())
            .withReplyTo(other.replyTo(), other.replyToAuthor())
            .withDocuments(other.documents());
    return other.poll().map(placed::withPoll).orElse(placed);
  }

  /** Returns the same additions with another content warning; empty for none. */
  public More withWarning(String other) {
    return new More(message.toBuilder().setWarning(other).build());
  }

  /** Returns the same additions with other mentions. */
  public More withMentions(List<String> others) {
    return new More(message.toBuilder().clearMentions().addAllMentions(others).build());
  }

  /** Returns the same additions with other pictures. */
  public More withPictures(List<Picture> others) {
    List<parley.proto.store.Picture> pictures = others.stream().map(Picture::message).toList();
    return new More(message.toBuilder().clearPictures().addAllPictures(pictures).build());
  }

  /** Returns the same additions with other documents. */
  public More withDocuments(List<Picture> others) {
    List<parley.proto.store.Picture> documents = others.stream().map(Picture::message).toList();
    return new More(message.toBuilder().clearDocuments().addAllDocuments(documents).build());
  }

  /** Returns the same additions with this poll. */
  public More withPoll(Poll poll) {
    return new More(message.toBuilder().setPoll(poll.message()).build());
  }

  /** Returns the same additions with each plain field that a request sets under the same name. */
  public More withPlainFieldsOf(MessageOrBuilder request) {
    parley.proto.store.More.Builder more = message.toBuilder();
    for (Shared field : sharedWith(request)) {
      copy(request, field.there(), more, field.here());
    }
    return new More(more.build());
  }

  /** Copies each plain field to the field of the same name in a response. */
  public void copyPlainFieldsTo(Message.Builder response) {
    for (Shared field : sharedWith(response)) {
      copy(message, field.here(), response, field.there());
    }
  }

  private static void copy(
      MessageOrBuilder from, FieldDescriptor source, Message.Builder to, FieldDescriptor target) {
    if (source.isRepeated() ? from.getRepeatedFieldCount(source) > 0 : from.hasField(source)) {
      Object value = from.getField(source);
      to.setField(
          target,
          value instanceof EnumValueDescriptor constant
              ? target.getEnumType().findValueByNumberCreatingIfUnknown(constant.getNumber())
              : value);
    }
  }

  private static List<Shared> sharedWith(MessageOrBuilder other) {
    return SHARED.computeIfAbsent(other.getDescriptorForType(), More::findShared);
  }

  private static List<Shared> findShared(Descriptor other) {
    List<Shared> shared = new ArrayList<>();
    for (FieldDescriptor here : parley.proto.store.More.getDescriptor().getFields()) {
      FieldDescriptor there = other.findFieldByName(here.getName());
      if (there != null && here.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
        shared.add(new Shared(here, there));
      }
    }
    return shared;
  }

  /** Encodes the additions for the log. Empty for {@link #NONE}. */
  public ByteString encode() {
    return message.getSerializedSize() == 0 ? ByteString.EMPTY : message.toByteString();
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
    return new More(parley.proto.store.More.parseFrom(bytes));
  }
}
