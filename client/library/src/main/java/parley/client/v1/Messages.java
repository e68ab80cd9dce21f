package parley.client.v1;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.Timestamp;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import parley.client.v1.Conversations.Notification;
import parley.proto.v1.Document;
import parley.proto.v1.ListHomeTimelineResponse;
import parley.proto.v1.Quote;
import parley.proto.v1.User;

/** Converts between the messages of {@code parley.v1} and the records of this library. */
final class Messages {

  private Messages() {}

  static Post post(parley.proto.v1.Post post) {
    return new Post(
        post.getAuthor(),
        post.getText(),
        post.hasAuthorTime() || post.hasCreateTime()
            ? instant(post.hasAuthorTime() ? post.getAuthorTime() : post.getCreateTime())
            : Optional.empty(),
        post.getIndex());
  }

  /** A post that reads its details from the received message when they are needed. */
  record Received(parley.proto.v1.Post message, boolean isMessage) implements PostDetails {
    Received(parley.proto.v1.Post message) {
      this(message, false);
    }

    @Override
    public Post post() {
      return Messages.post(message);
    }

    @Override
    public long replyTo() {
      return message.getReplyTo();
    }

    @Override
    public String replyToAuthor() {
      return message.getReplyToAuthor();
    }

    @Override
    public int replyCount() {
      return message.getReplyCount();
    }

    @Override
    public int likeCount() {
      return message.getLikeCount();
    }

    @Override
    public int boostCount() {
      return message.getBoostCount();
    }

    @Override
    public int quoteCount() {
      return message.getQuoteCount();
    }

    @Override
    public long quoteOf() {
      return message.getQuoteOf();
    }

    @Override
    public Optional<PostDetails> quoted() {
      return message.getQuote().getState() == Quote.State.SHOWN
          ? Optional.of(new Received(message.getQuote().getPost()))
          : Optional.empty();
    }

    @Override
    public boolean isQuoteHidden() {
      return message.hasQuote() && quoted().isEmpty();
    }

    @Override
    public Set<Reaction> viewerReactions() {
      return message.getViewerReactionsList().stream()
          .flatMap(each -> known(Reaction.values(), each).stream())
          .collect(Collectors.toCollection(() -> EnumSet.noneOf(Reaction.class)));
    }

    @Override
    public List<String> mentions() {
      return message.getMentionsList();
    }

    @Override
    public List<String> tags() {
      return message.getTagsList();
    }

    @Override
    public String warning() {
      return message.getWarning();
    }

    @Override
    public boolean isSensitive() {
      return message.getSensitive();
    }

    @Override
    public boolean isUnlisted() {
      return message.getUnlisted();
    }

    @Override
    public String language() {
      return message.getLanguage();
    }

    @Override
    public String group() {
      return message.getGroup();
    }

    @Override
    public long groupId() {
      return message.getGroupId();
    }

    @Override
    public String followersOf() {
      return message.getFollowersOf();
    }

    @Override
    public List<String> matchedFilters() {
      return message.getFilteredList().stream().map(match -> match.getFilter().getTitle()).toList();
    }

    @Override
    public boolean isThreadMuted() {
      return message.getThreadMuted();
    }

    @Override
    public boolean isThreadClosed() {
      return message.getThreadClosed();
    }

    @Override
    public Optional<PostPolicy> replyPolicy() {
      return limit(message.getReplyPolicy());
    }

    @Override
    public Optional<PostPolicy> quotePolicy() {
      return limit(message.getQuotePolicy());
    }

    private static Optional<PostPolicy> limit(parley.proto.v1.Post.Policy policy) {
      return known(PostPolicy.values(), policy).filter(it -> it != PostPolicy.EVERYBODY);
    }

    @Override
    public boolean viewerMayQuote() {
      return message.getViewerMayQuote();
    }

    @Override
    public boolean isPinned() {
      return message.getPinned();
    }

    @Override
    public boolean isAnnouncement() {
      return message.getAnnouncement();
    }

    @Override
    public boolean isCorrected() {
      return message.getCorrected();
    }

    @Override
    public List<Picture> pictures() {
      return message.getPicturesList().stream().map(Messages::picture).toList();
    }

    @Override
    public List<Document> documents() {
      return message.getDocumentsList().stream()
          .map(it -> new Document(it.getName(), it.getSizeBytes()))
          .toList();
    }

    @Override
    public Optional<Poll> poll() {
      if (!message.hasPoll()) {
        return Optional.empty();
      }
      parley.proto.v1.Poll poll = message.getPoll();
      return Optional.of(
          new Poll(
              poll.getOptionsList().stream()
                  .map(it -> new Poll.Option(it.getText(), it.getVoteCount()))
                  .toList(),
              poll.getMultiple(),
              poll.getTotalsHidden(),
              instant(poll.getEndTime()),
              poll.getEnded(),
              poll.getVoterCount(),
              poll.getOwnChoicesList()));
    }

    @Override
    public boolean isCancelled() {
      return message.getPoll().getSheet().getCancelled();
    }

    @Override
    public Optional<Sheet> sheet() {
      parley.proto.v1.Poll poll = message.getPoll();
      if (!poll.hasSheet()) {
        return Optional.empty();
      }
      var event = poll.getSheet().getEvent();
      return Optional.of(
          new Sheet(
              poll.getSheet().getNotice(),
              poll.getOptionsList().stream().map(parley.proto.v1.Poll.Option::getPlaces).toList(),
              event.hasStartTime() ? instant(event.getStartTime()) : Optional.empty(),
              event.hasEndTime() ? instant(event.getEndTime()) : Optional.empty(),
              event.getLocation()));
    }

    @Override
    public Optional<LinkPreview> linkPreview() {
      if (!message.hasLinkPreview()) {
        return Optional.empty();
      }
      parley.proto.v1.LinkPreview preview = message.getLinkPreview();
      return Optional.of(
          new LinkPreview(
              preview.getUrl(),
              preview.getTitle(),
              preview.getDescription(),
              preview.hasPicture()
                  ? Optional.of(picture(preview.getPicture()))
                  : Optional.empty()));
    }

    @Override
    public Optional<Boost> boost() {
      parley.proto.v1.Boost boost = message.getBoost();
      return message.hasBoost()
          ? Optional.of(new Boost(boost.getUser(), boost.getIndex(), instant(boost.getTime())))
          : Optional.empty();
    }

    @Override
    public Optional<Instant> edited() {
      return message.hasEditTime() ? instant(message.getEditTime()) : Optional.empty();
    }
  }

  /** Copies each field that the other kind of message has, too. Only the names must be equal. */
  static <B extends Message.Builder> B copy(MessageOrBuilder from, B to) {
    from.getAllFields()
        .forEach((field, value) -> {
          FieldDescriptor namesake = to.getDescriptorForType().findFieldByName(field.getName());
          if (namesake != null) {
            to.setField(namesake, value);
          }
        });
    return to;
  }

  static Accounts.Account account(User user) {
    return new Accounts.Account(
        user.getName(),
        user.getDisplayName(),
        user.getAbout(),
        user.getHasPassword(),
        user.hasPicture() ? Optional.of(picture(user.getPicture())) : Optional.empty(),
        user.getSingleSignOn());
  }

  static Picture picture(parley.proto.v1.Picture picture) {
    return new Picture(
        picture.getId(),
        picture.getName(),
        picture.getWidth(),
        picture.getHeight(),
        picture.getDescription(),
        Optional.of(picture)
            .filter(parley.proto.v1.Picture::hasClip)
            .map(parley.proto.v1.Picture::getClip)
            .map(clip ->
                new Picture.Clip(clip.getSoundOnly(), clip.getDurationMs(), clip.getSizeBytes())));
  }

  static parley.proto.v1.Reaction reaction(Reaction reaction) {
    return parley.proto.v1.Reaction.valueOf(reaction.name());
  }

  /** Finds the value of the same name. Empty if only later releases know it. */
  static <E extends Enum<E>> Optional<E> known(E[] values, Enum<?> received) {
    return Arrays.stream(values).filter(each -> each.name().equals(received.name())).findFirst();
  }

  /** A notification that reads its details from the received message when they are needed. */
  record Notified(parley.proto.v1.Notification message) implements NotificationDetails {
    @Override
    public Notification notification() {
      return new Notification(
          message.getIndex(),
          known(Notification.Kind.values(), message.getKind()).orElse(Notification.Kind.OTHER),
          message.getUser(),
          message.hasPost() ? Optional.of(new Received(message.getPost())) : Optional.empty(),
          instant(message.getTime()));
    }

    @Override
    public Optional<Matter> matter() {
      return known(Matter.values(), message.getKind());
    }

    @Override
    public List<String> problems() {
      return message.getProblemsList();
    }

    @Override
    public List<String> placesGiven() {
      var poll = message.getPost().getPoll();
      List<String> places = new ArrayList<>();
      for (var person : message.getPlacedPeopleList()) {
        String name = person.getName().isEmpty() ? "" : person.getName() + ": ";
        person.getChoicesList().stream()
            .filter(option -> option < poll.getOptionsCount())
            .forEach(option -> places.add(name + poll.getOptions(option).getText()));
      }
      return places;
    }

    @Override
    public int rule() {
      return message.getRule();
    }

    @Override
    public String about() {
      return message.getAbout();
    }

    @Override
    public String group() {
      return message.hasPost() ? message.getPost().getGroup() : message.getGroup();
    }
  }

  static Timestamp timestamp(Instant time) {
    return Timestamp.newBuilder()
        .setSeconds(time.getEpochSecond())
        .setNanos(time.getNano())
        .build();
  }

  static <M, T> Page<T> page(List<M> messages, Function<M, T> item, String next) {
    return new Page<>(messages.stream().map(item).toList(), token(next));
  }

  static Page<String> users(List<User> users, String next) {
    return page(users, User::getName, next);
  }

  static Page<Post> posts(List<parley.proto.v1.Post> posts, String next) {
    return page(posts, Messages::post, next);
  }

  static List<PostDetails> details(List<parley.proto.v1.Post> posts) {
    return posts.stream().<PostDetails>map(Received::new).toList();
  }

  static Page<PostDetails> details(List<parley.proto.v1.Post> posts, String next) {
    return new Page<>(details(posts), token(next));
  }

  static HomeTimeline homeTimeline(ListHomeTimelineResponse response) {
    return new HomeTimeline(
        response.getPostsList().stream().map(Messages::post).toList(),
        token(response.getNextPageToken()),
        response.getCursor());
  }

  static Optional<String> token(String token) {
    return token.isEmpty() ? Optional.empty() : Optional.of(token);
  }

  /** Converts a time that the cluster has set, and that is therefore valid. */
  static Instant clusterTime(Timestamp time) {
    return Instant.ofEpochSecond(time.getSeconds(), time.getNanos());
  }

  // Clients may send any number as a time.
  static Optional<Instant> instant(Timestamp time) {
    try {
      return Optional.of(Instant.ofEpochSecond(time.getSeconds(), time.getNanos()));
    } catch (DateTimeException | ArithmeticException noTime) {
      return Optional.empty();
    }
  }
}
