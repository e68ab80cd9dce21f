package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.NotificationPrinter;
import parley.client.cli.shared.PostPrinter;
import parley.client.cli.shared.Style;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.Notification;
import parley.proto.v1.Quote;
import parley.proto.v1.StreamPostsRequest;
import parley.proto.v1.TalkMessage;

/** No field of a post gets lost, neither on its way into a request nor on its way to JSON. */
class PostFieldsTest {
  private static final Instant TIME = Instant.ofEpochSecond(-7, 5);
  private static final Picture CAT = new Picture(5, "name", 1, 1, "A black cat", Optional.empty());
  private static final NewPost FULL =
      NewPost.of("Look")
          .asSensitive()
          .at(TIME)
          .inReplyTo(9)
          .quoting(8)
          .withReplyPolicy(PostPolicy.NOBODY)
          .withQuotePolicy(PostPolicy.FOLLOWERS)
          .withWarning("pets")
          .asUnlisted()
          .withPoll(List.of("yes", "no"), Duration.ofHours(1), true)
          .inLanguage("en");

  @Test
  void eachKindOfNotificationIsMappedUnlessTheLibraryNeverAsksForIt() {
    assertThat(Notification.Kind.values())
        .filteredOn(
            kind -> Messages.known(Conversations.Notification.Kind.values(), kind).isEmpty())
        .filteredOn(kind -> Messages.known(NotificationDetails.Matter.values(), kind).isEmpty())
        .extracting(Notification.Kind::name)
        .containsExactlyInAnyOrder(
            "KIND_UNSPECIFIED",
            "UNRECOGNIZED",
            "POLL_CLOSED",
            "SCHEDULE_FAILED",
            "REPORT_CLOSED",
            "MESSAGE",
            "POSTED",
            "QUOTED");
  }

  @Test
  void newPostKeepsWhatItWasGiven() {
    assertThat(FULL)
        .returns("Look", NewPost::text)
        .returns(TIME, NewPost::time)
        .returns(9L, NewPost::replyTo)
        .returns("pets", NewPost::warning)
        .returns(true, NewPost::isSensitive)
        .returns(true, NewPost::isUnlisted)
        .returns("en", NewPost::language);
    assertThat(FULL.at(Instant.MAX).time()).isEqualTo(Instant.MAX);
  }

  @Test
  void newPostCanFillEveryFieldOfBothRequests() {
    StreamPostsRequest.NewPost streamed = FULL.streamed(3).getPost();
    CreatePostRequest single = FULL.single(List.of(CAT)).build();
    assertThat(unset(streamed)).isEmpty();
    assertThat(unset(single))
        .containsExactlyInAnyOrder("author", "request_id", "announce", "documents");
    assertThat(single)
        .returns("Look", CreatePostRequest::getText)
        .returns(streamed.getAuthorTime(), CreatePostRequest::getAuthorTime)
        .returns(9L, CreatePostRequest::getReplyTo)
        .returns("pets", CreatePostRequest::getWarning)
        .returns("en", CreatePostRequest::getLanguage);
  }

  @Test
  void newPostCanFillTheWholeContentOfAnEditAndOfAMessage() {
    assertThat(unset(FULL.edit(List.of(CAT)).build()))
        .containsExactlyInAnyOrder("author", "index", "replaces", "keep_language");
    assertThat(unset(FULL.message(List.of(CAT)).build()))
        .containsExactlyInAnyOrder("author", "people", "talk", "request_id", "documents");
  }

  @Test
  void eachFieldThatIsCopiedByItsNameHasAPlace() {
    assertThat(names(CreatePostRequest.getDescriptor()))
        .containsAll(
            Sets.difference(names(StreamPostsRequest.NewPost.getDescriptor()), Set.of("sequence")));
    assertThat(
            Sets.difference(
                names(TalkMessage.getDescriptor()), names(parley.proto.v1.Post.getDescriptor())))
        .as("Talks.Message has these by itself")
        .containsExactlyInAnyOrder("talk", "people", "kind");
  }

  @Test
  void everyFieldOfAReceivedPostShowsInItsJson() {
    String empty = json(parley.proto.v1.Post.newBuilder());
    assertThat(empty).isEqualTo("{\"author\":\"\",\"text\":\"\",\"index\":0}");
    for (FieldDescriptor field : parley.proto.v1.Post.getDescriptor().getFields()) {
      assertThat(json(fill(parley.proto.v1.Post.newBuilder(), field)))
          .as("%s needs a method in PostDetails and in Messages.Received", field.getName())
          .isNotEqualTo(empty);
    }
  }

  @Test
  void releasedFieldsKeepTheirNamesAndTheirOrder() {
    parley.proto.v1.Post.Builder post = parley.proto.v1.Post.newBuilder();
    post.getDescriptorForType().getFields().forEach(field -> fill(post, field));
    post.getPicturesBuilder(0).setName("x");
    assertThat(json(post))
        .startsWith(
            """
            {"author":"x","text":"x","time":"1970-01-01T00:00:00Z","index":1,"replyTo":1,\
            "replyToAuthor":"x","replyCount":1,"likeCount":1,"boostCount":1,\
            "viewerReactions":["LIKE"],"mentions":["x"],"tags":["x"],"warning":"x",\
            "sensitive":true,"unlisted":true,"language":"x",\
            "pictures":[{"id":0,"name":"x","width":0,"height":0}],\
            "boost":{"user":"","index":0,"time":"1970-01-01T00:00:00Z"}\
            """);
  }

  @Test
  void aPrintedQuoteShowsTheQuotedPostOrAPlaceholder() {
    parley.proto.v1.Post.Builder post =
        parley.proto.v1.Post.newBuilder().setText("No").setQuoteOf(8);
    PostPrinter printer = new PostPrinter(ZoneOffset.UTC, Style.PLAIN, false);
    Supplier<String> line = () -> printer.format(new Messages.Received(post.build()));
    assertThat(line.get()).endsWith("No [quote: post 8]");

    post.getQuoteBuilder()
        .setState(Quote.State.SHOWN)
        .getPostBuilder()
        .setAuthor("bob")
        .setText("Tea");
    assertThat(line.get()).endsWith("No [quote: post 8 by bob: Tea]");
    assertThat(json(post)).contains("\"quoted\":{\"author\":\"bob\",\"text\":\"Tea\"");

    post.getQuoteBuilder().clearPost().setState(Quote.State.UNAVAILABLE);
    assertThat(line.get()).endsWith("No [quote: not shown]");
  }

  @Test
  void aPrintedReminderShowsItsSheetInTheReadersZone() {
    var reminder =
        Notification.newBuilder().setKind(Notification.Kind.SHEET_REMINDER).setUser("ann");
    var post = reminder.getPostBuilder().setText("Match\n\nNot anonymous.");
    var poll = post.getPollBuilder().setVoterCount(2);
    poll.addOptionsBuilder().setText("Drive").setPlaces(3).setVoteCount(2);
    poll.addOptionsBuilder().setText("No");
    var event = poll.getSheetBuilder().setNotice("Not anonymous.").getEventBuilder();
    event.setLocation("Gym").getStartTimeBuilder().setSeconds(1_800_000_000);
    var printer =
        new NotificationPrinter(new PostPrinter(ZoneOffset.ofHours(2), Style.PLAIN, false));

    assertThat(printer.format(List.of(new Messages.Notified(reminder.build()))).get(0))
        .endsWith(
            "ann is waiting for your answer: Match [sign-up: Drive (2), at most 3 | No (0)] [when:"
                + " 2027-01-15 10:00:00] [where: Gym] [Not anonymous.]");

    poll.getSheetBuilder().setCancelled(true);
    reminder.setKind(Notification.Kind.SHEET_CANCELLED).setAbout("mia");
    assertThat(printer.format(List.of(new Messages.Notified(reminder.build()))).get(0))
        .contains("mia has cancelled a sign-up: [cancelled] Match");
    assertThat(json(post)).contains("\"places\":[3,0],\"startTime\":\"2027-01-15T08:00:00Z\"");
  }

  @Test
  void aPrintedNotificationNamesTheOrganizerOrTheChildWithAPlace() {
    var printer = new NotificationPrinter(new PostPrinter(ZoneOffset.UTC, Style.PLAIN, false));
    var told = Notification.newBuilder().setUser("ann").setAbout("bob").setGroup("team");
    Function<Notification.Kind, String> line =
        kind -> printer.format(List.of(new Messages.Notified(told.setKind(kind).build()))).get(0);
    assertThat(line.apply(Notification.Kind.SERIES_CHANGED))
        .endsWith("bob has changed dates of a series in team");

    told.getPostBuilder().setIndex(7).getPollBuilder().addOptionsBuilder().setText("Drive");
    assertThat(line.apply(Notification.Kind.SHEET_ANSWER_GIVEN))
        .contains("bob has answered a sign-up for you");

    told.addPlacedPeopleBuilder().setId(5).setName("Mia").addChoices(0);
    told.addPlacedPeopleBuilder().addChoices(0);
    assertThat(line.apply(Notification.Kind.SHEET_PLACE_GIVEN))
        .contains("you got a place from the waiting list (Mia: Drive, Drive)");
  }

  @Test
  void aPrintedPostShowsItsDocumentsAndItsPoll() {
    parley.proto.v1.Post.Builder post = parley.proto.v1.Post.newBuilder().setAuthor("ann");
    PostPrinter printer = new PostPrinter(ZoneOffset.UTC, Style.PLAIN, false);
    Supplier<String> line = () -> printer.format(new Messages.Received(post.build()));
    post.addDocumentsBuilder().setName("trip.pdf").setSizeBytes(9);
    assertThat(line.get()).endsWith("ann: [document: trip.pdf]");
    assertThat(json(post)).contains("\"documents\":[{\"name\":\"trip.pdf\",\"sizeBytes\":9}]");

    post.clearDocuments().setText("When?").getPollBuilder().setVoterCount(2).setTotalsHidden(true);
    post.getPollBuilder().addOptionsBuilder().setText("May").setVoteCount(2);
    post.getPollBuilder().addOptionsBuilder().setText("June");
    assertThat(line.get()).endsWith("ann: When? [poll: May | June]");
    post.getPollBuilder().setTotalsHidden(false).setEnded(true);
    assertThat(line.get()).endsWith("ann: When? [ended poll: May (2) | June (0)]");
  }

  @Test
  void timeBeyondTheCalendarIsLeftOut() {
    parley.proto.v1.Post.Builder post = parley.proto.v1.Post.newBuilder();
    post.getBoostBuilder()
        .setUser("ann")
        .setTime(Timestamp.newBuilder().setSeconds(Long.MAX_VALUE));
    assertThat(json(post)).endsWith("\"boost\":{\"user\":\"ann\",\"index\":0}}");
    assertThat(
            Json.of(
                new Conversations.Notification(
                    4,
                    Conversations.Notification.Kind.FOLLOWED,
                    "ann",
                    Optional.empty(),
                    Optional.empty())))
        .isEqualTo("{\"index\":4,\"kind\":\"FOLLOWED\",\"user\":\"ann\"}");
  }

  private static Set<String> names(Descriptor message) {
    return message.getFields().stream().map(FieldDescriptor::getName).collect(Collectors.toSet());
  }

  private static List<String> unset(Message message) {
    return message.getDescriptorForType().getFields().stream()
        .filter(field -> !message.getAllFields().containsKey(field))
        .map(FieldDescriptor::getName)
        .toList();
  }

  private static parley.proto.v1.Post.Builder fill(
      parley.proto.v1.Post.Builder post, FieldDescriptor field) {
    Object value =
        switch (field.getJavaType()) {
          case INT -> Integer.valueOf(1);
          case LONG -> Long.valueOf(1);
          case BOOLEAN -> true;
          case STRING -> "x";
          case ENUM -> field.getEnumType().findValueByNumber(1);
          default -> post.newBuilderForField(field).build();
        };
    return field.isRepeated() ? post.addRepeatedField(field, value) : post.setField(field, value);
  }

  private static String json(parley.proto.v1.Post.Builder post) {
    return Json.ofPost(new Messages.Received(post.build()));
  }
}
