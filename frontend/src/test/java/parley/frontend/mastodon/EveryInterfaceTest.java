package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static parley.frontend.fake.Browser.fields;

import com.google.common.collect.Iterables;
import com.google.gson.Gson;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.StatusRuntimeException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import parley.frontend.error.AppErrors;
import parley.frontend.fake.ClientStream;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.frontend.fake.TestClient;
import parley.frontend.mastodon.entities.QuoteEntities;
import parley.log.Command;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.EditScheduledPostRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.SendMessageRequest;
import parley.proto.v1.StreamPostsRequest;
import parley.proto.v1.UpdatePostRequest;

/**
 * Alice sends the same drafts in every way that has their fields. All ways must store the same, or
 * refuse alike. Each intended difference is an exception in {@link #rows}, with its reason.
 */
class EveryInterfaceTest extends MastodonTest {
  private static final String CREATE = "POST /api/v1/statuses";
  private static final String LATER = " publish_time { seconds: 32000000000 }";
  private static final String LONGEST = "text: '%s' ".formatted("x".repeat(4_096));
  private static final String INVALID = "INVALID_ARGUMENT ";
  private static final List<String> COMPARED =
      List.of("text", "warning", "language", "unlisted", "reply_to", "quote_of", "quote_policy");

  private final FakeStore store = cluster.store();
  private final ParleyClient client = cluster.groupClient(1, "Bearer " + alice);
  private final long parent = store.post("bob", "Tea?");

  /** Has the smallest batch.bytes.max that a host accepts. */
  EveryInterfaceTest() {
    super(FakeCluster.with("batchBytesMax", 4_416));
  }

  enum Way {
    HW2,
    GRPC,
    HTTP,
    STREAM,
    SCHEDULE,
    EDIT,
    SCHEDULED_EDIT,
    MESSAGE,
    APP,
    APP_SCHEDULE,
    APP_EDIT,
    APP_MESSAGE;

    boolean isApp() {
      return name().startsWith("APP");
    }

    boolean isEdit() {
      return name().endsWith("EDIT");
    }

    boolean isMessage() {
      return name().endsWith("MESSAGE");
    }

    boolean has(FieldDescriptor field) {
      var request =
          switch (this) {
            case STREAM -> StreamPostsRequest.NewPost.getDescriptor();
            case EDIT, APP_EDIT -> UpdatePostRequest.getDescriptor();
            case SCHEDULED_EDIT -> EditScheduledPostRequest.getDescriptor();
            case MESSAGE, APP_MESSAGE -> SendMessageRequest.getDescriptor();
            default -> CreatePostRequest.getDescriptor();
          };
      return this == HW2
          ? field.getName().equals("text")
          : request.findFieldByName(field.getName()) != null;
    }
  }

  /** A result is the stored fields, or an error's code and reason. */
  record Expected(Predicate<Way> ways, String result, String why) {}

  /** Of the expectations that fit a way, the last one counts. */
  record Row(String name, String defaults, String draft, List<Expected> expected) {
    Row except(Predicate<Way> ways, String result, String why) {
      return new Row(
          name,
          defaults,
          draft,
          Stream.concat(expected.stream(), Stream.of(new Expected(ways, result, why))).toList());
    }

    Row withDefaults(String preferences) {
      return new Row(name, preferences, draft, expected);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  private static Row row(String name, String draft, String result) {
    return new Row(name, "", draft, List.of(new Expected(way -> true, result, "all ways agree")));
  }

  private static Row kept(String name, String draft) {
    return row(name, draft, draft.strip());
  }

  private static Row blank(String name, String draft) {
    return kept(name, draft)
        .except(Way::isEdit, INVALID + "FIELD_EMPTY", "an edit must not stand in for a deletion")
        .except(Way::isApp, INVALID, "Mastodon refuses blank statuses, which hw2 has always sent");
  }

  static Stream<Row> rows() {
    String defaults = "language: 'de' unlisted: true quote_policy: NOBODY";
    String poll = "poll { duration_seconds: 600 options: ['%s', '%s'] }";
    return Stream.of(
        kept("a text", "text: 'Grüße <b> #tea'"),
        kept("a warning", "text: 'Hi' warning: 'Food'"),
        kept("a language", "text: 'Hi' language: 'fr'"),
        kept("limits", "text: 'Hi' unlisted: true quote_policy: FOLLOWERS"),
        kept("a reply", "text: 'Hi' reply_to: PARENT"),
        kept("a quote", "text: 'Hi' quote_of: PARENT"),
        kept("the longest text", LONGEST),
        blank("no text", ""),
        blank("a no-break space", "text: '\u00a0'"),
        blank("only a warning", "warning: 'Food'")
            .except(Way::isApp, "text: 'Food'", "Mastodon makes the warning the text"),
        row("defaults", "text: 'Hi'", "text: 'Hi' " + defaults)
            .withDefaults(defaults)
            .except(Way::isMessage, "text: 'Hi'", "defaults are for posts")
            .except(
                Way.EDIT::equals,
                "text: 'Hi' unlisted: true quote_policy: NOBODY",
                "UpdatePost replaces the language, unless it has keep_language"),
        row(
                "overridden defaults",
                "text: 'Hi' language: 'fr' unlisted: false quote_policy: EVERYBODY",
                "text: 'Hi' language: 'fr'")
            .withDefaults(defaults),
        row("too long a text", LONGEST + "'x'", INVALID + "TOO_MANY_BYTES"),
        row("too long a warning", LONGEST + "warning: 'x'", INVALID + "TOO_MANY_BYTES"),
        row("a bad language", "text: 'Hi' language: '?'", INVALID + "INVALID_FIELD")
            .except(Way::isApp, "text: 'Hi'", "apps send the phone's setting without asking"),
        row("a missing parent", "text: 'Hi' reply_to: 9999", "NOT_FOUND POST_NOT_FOUND"),
        row("a missing quote", "text: 'Hi' quote_of: 9999", INVALID + "POST_NOT_QUOTABLE"),
        row(
            "a poll beyond a batch",
            LONGEST + poll.formatted("月".repeat(100), "火".repeat(100)),
            INVALID + "REQUEST_TOO_LARGE"),
        row(
            "a picture beyond a batch",
            LONGEST + "pictures { id: PICTURE }",
            INVALID + "REQUEST_TOO_LARGE"));
  }

  @ParameterizedTest
  @MethodSource("rows")
  void allWaysAgree(Row row) throws Exception {
    setDefaults(row.defaults());
    String draft =
        row.draft()
            .replace("PARENT", "" + parent)
            .replace("PICTURE", "" + store.addPicture("alice", "x".repeat(1_000)));
    List<Executable> checks = new ArrayList<>();
    for (Way way : Way.values()) {
      if (parse(draft).getAllFields().keySet().stream().allMatch(way::has)) {
        Expected expected =
            Iterables.getLast(Iterables.filter(row.expected(), each -> each.ways().test(way)));
        String result = expected.result().replace("PARENT", "" + parent);
        // Only the errors of parley.v1 have reasons.
        boolean hasReasons = way != Way.HW2 && !way.isApp();
        checks.add(() ->
            assertThat(result(way, draft))
                .as("%s: %s", way, expected.why())
                .isEqualTo(hasReasons ? result : result.replaceFirst("^([A-Z_]+) .*", "$1")));
      }
    }
    assertAll(checks);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "HW2|.*EDIT")
  void aRetryAfterItsParentWasDeletedGetsTheFirstReply(Way way) throws Exception {
    String draft = "text: 'Hi' reply_to: " + parent;
    Message first = send(way, draft);
    json(bob, "DELETE /api/v1/statuses/" + parent);
    long end = store.index();

    assertThat(describe(send(way, draft), List.of("index", "text")))
        .isEqualTo(describe(first, List.of("index", "text")));
    assertThat(store.index()).isEqualTo(end);
  }

  @Test
  void aFollowersOnlyRetryAlsoGetsTheFirstReply() {
    store.commit(new Command.SetLocked("alice", true));
    var create = ParleyGrpc.getCreateFollowersPostMethod();
    long thread = client.call(create, "author: 'alice' request_id: '1' text: 'Tea?'").getIndex();
    String reply = "author: 'alice' request_id: '2' text: 'Now' reply_to: " + thread;
    Post first = client.call(create, reply);
    client.deletePost("alice", thread);

    assertThat(client.call(create, reply)).isEqualTo(first);
  }

  @Test
  void bothStreamsKeepTheDefaultsOfTheirOpening() {
    setDefaults("unlisted: true");
    TestClient.ChatStream chat = cluster.client(1, "Bearer " + alice).chat("alice");
    ParleyClient.PostingStream stream = client.posting("alice", 7);
    chat.post("alice", "Before");
    stream.say("post { sequence: 1 text: 'Before' }");
    Simulation.runUntil(() -> store.posts("alice"), posts -> posts.size() == 2);
    setDefaults("unlisted: false");
    chat.post("alice", "After");
    stream.say("post { sequence: 2 text: 'After' }");
    finish(chat);
    finish(stream);

    assertThat(ownPosts()).hasSize(4).allMatch(Post::getUnlisted);
  }

  private String result(Way way, String draft) throws Exception {
    try {
      return describe(send(way, draft), COMPARED);
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode() + (way == Way.HW2 ? "" : " " + AppErrors.reason(e));
    } catch (HttpRefusal e) {
      return e.getMessage();
    }
  }

  private static String describe(Message stored, List<String> names) {
    return names.stream()
        .map(stored.getDescriptorForType()::findFieldByName)
        .filter(field -> field != null && stored.hasField(field))
        .map(field ->
            field.getName()
                + ": "
                + (stored.getField(field) instanceof String text
                    ? "'" + text + "'"
                    : stored.getField(field)))
        .collect(Collectors.joining(" "));
  }

  /** Sends a draft with the way's own key, and reads what was stored. */
  private Message send(Way way, String draft) throws Exception {
    String keyed = "author: 'alice' request_id: '%s' ".formatted(way);
    return switch (way) {
      case HW2 -> {
        TestClient.ChatStream chat = cluster.client(1, "Bearer " + alice).chat("alice");
        chat.post("alice", parse(draft).getText());
        finish(chat);
        yield ownPosts().get(0);
      }
      case GRPC -> read(client.call(ParleyGrpc.getCreatePostMethod(), keyed + draft).getIndex());
      case HTTP -> {
        String body = JsonFormat.printer().print(parse(keyed + draft));
        yield read(
            number(tryV1(alice, "POST /v1/users/alice/posts", body), "index", "code", "reason"));
      }
      case STREAM -> {
        ParleyClient.PostingStream stream = client.posting("alice", 7);
        stream.say("post { sequence: 1 %s }".formatted(draft));
        finish(stream);
        yield read(Iterables.getLast(stream.received()).getAcknowledgements(0).getIndex());
      }
      case SCHEDULE -> readScheduled(schedule(keyed + draft));
      case EDIT -> {
        String old = "author: 'alice' index: %s ".formatted(post(alice, "Old"));
        yield read(client.call(ParleyGrpc.getUpdatePostMethod(), old + draft).getIndex());
      }
      case SCHEDULED_EDIT -> {
        String old = "user: 'alice' id: %d ".formatted(schedule(keyed + "text: 'Old'"));
        yield readScheduled(
            client.call(ParleyGrpc.getEditScheduledPostMethod(), old + draft + LATER).getId());
      }
      case MESSAGE ->
          readMessage(
              client
                  .call(ParleyGrpc.getSendMessageMethod(), keyed + draft + " people: 'bob'")
                  .getIndex());
      case APP -> read(sendAsApp(way, CREATE, draft));
      case APP_SCHEDULE ->
          readScheduled(sendAsApp(way, CREATE + "?scheduled_at=2999-01-01T00:00:00Z", draft));
      case APP_EDIT -> read(sendAsApp(way, "PUT /api/v1/statuses/" + post(alice, "Old"), draft));
      case APP_MESSAGE -> readMessage(sendAsApp(way, CREATE + "?visibility=direct", draft));
    };
  }

  private long sendAsApp(Way way, String what, String draft) throws Exception {
    CreatePostRequest post = parse(draft);
    Map<String, Object> status =
        Map.of(
            "status",
            (way.isMessage() ? "@bob " : "") + post.getText(),
            "spoiler_text",
            post.getWarning(),
            "language",
            post.getLanguage(),
            "visibility",
            !post.hasUnlisted() ? "" : post.getUnlisted() ? "unlisted" : "public",
            "in_reply_to_id",
            post.getReplyTo() == 0 ? "" : post.getReplyTo(),
            "quoted_status_id",
            post.getQuoteOf() == 0 ? "" : post.getQuoteOf(),
            "quote_approval_policy",
            post.hasQuotePolicy() ? QuoteEntities.POLICIES.get(post.getQuotePolicy()) : "",
            "media_ids",
            post.getPicturesList().stream().map(CreatePostRequest.ShownPicture::getId).toList(),
            "poll",
            Map.of(
                "options",
                List.copyOf(post.getPoll().getOptionsList()),
                "expires_in",
                post.getPoll().getDurationSeconds()));
    String[] headers = {
      "authorization",
      "Bearer " + alice,
      "content-type",
      "application/json",
      "idempotency-key",
      way.name()
    };
    return number(http.send(what, new Gson().toJson(status), headers), "id", "code");
  }

  private static final class HttpRefusal extends Exception {
    private static final long serialVersionUID = 1;

    HttpRefusal(String result) {
      super(result);
    }
  }

  private static long number(HttpResponse<String> answer, String field, String... ofError)
      throws HttpRefusal {
    if (answer.statusCode() != 200) {
      throw new HttpRefusal(fields(answer, ofError));
    }
    return Long.parseLong(fields(answer, field));
  }

  private static void finish(ClientStream<?, ?> stream) {
    stream.halfClose();
    if (!stream.end().isOk()) {
      throw stream.end().asRuntimeException(stream.trailers());
    }
  }

  private static CreatePostRequest parse(String draft) {
    return ParleyClient.request(ParleyGrpc.getCreatePostMethod(), draft);
  }

  private void setDefaults(String preferences) {
    client.call(ParleyGrpc.getUpdatePreferencesMethod(), "user: 'alice' " + preferences);
  }

  private long schedule(String post) {
    return client.call(ParleyGrpc.getSchedulePostMethod(), "post { " + post + " }" + LATER).getId();
  }

  private List<Post> ownPosts() {
    return client.call(ParleyGrpc.getListPostsMethod(), "author: 'alice'").getPostsList();
  }

  private Post read(long index) {
    return client.call(ParleyGrpc.getGetPostMethod(), "index: " + index);
  }

  private Post readScheduled(long id) {
    var all = client.call(ParleyGrpc.getListScheduledPostsMethod(), "user: 'alice'");
    return Iterables.find(all.getScheduledPostsList(), each -> each.getId() == id).getPost();
  }

  private Message readMessage(long index) {
    var talk = client.call(ParleyGrpc.getListMessagesMethod(), "user: 'alice' talk: " + index);
    return Iterables.find(talk.getMessagesList(), each -> each.getIndex() == index);
  }
}
