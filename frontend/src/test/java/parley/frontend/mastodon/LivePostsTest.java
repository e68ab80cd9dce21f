package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeConverter;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.Simulation;
import parley.frontend.fake.StreamedBody;
import parley.frontend.fake.TestClient;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.testing.Sampled;

/**
 * A live post equals the fetched one, for each kind of post and on each interface. Streams and
 * pages have separate encoders. Alice posts, and Bob reads.
 */
@Tag("exhaustive")
class LivePostsTest extends MastodonTest {
  enum Audience {
    EVERYBODY,
    GROUP,
    FOLLOWERS
  }

  private final FakeStore store = cluster.store();
  private final ParleyClient author = cluster.groupClient(1, "Bearer " + alice);
  private final ParleyClient reader = cluster.groupClient(2, "Bearer " + bob);

  private String video;

  /** Fields of a CreatePostRequest, in text format. */
  private List<String> kinds;

  @BeforeEach
  void prepareKinds() throws Exception {
    store.setTime(1_893_456_000_000L);
    store.setStanding("alice", Standing.ADMINISTRATOR);
    String earlier = post(alice, "Earlier");
    store.follow("bob", "alice");
    video = showing(author.addClip("alice", FakeConverter.video(99)).getId());
    kinds =
        List.of(
            "text: 'Plain ' author_time { seconds: 5 }",
            "text: '#Tea at https://news.example/1, @alice' warning: 'Hot' language: 'en'",
            "text: 'Quiet' unlisted: true",
            "text: 'Reply' reply_to: " + earlier,
            "text: 'Quote' quote_of: " + earlier,
            "text: 'Limited' reply_policy: NOBODY quote_policy: NOBODY",
            "text: 'Poll' poll { options: ['Yes', 'No'] duration_seconds: 3600 }",
            "documents { id: %d name: 'a.pdf' }"
                .formatted(store.addDocument("alice", "a.pdf").upload()),
            "sensitive: true" + showing(store.addPicture("alice", "A cat")),
            "text: 'Sound'" + showing(author.addClip("alice", FakeConverter.sound(99)).getId()),
            "text: 'Video '" + video,
            video,
            video + "quote_of: " + earlier,
            "text: 'News' announce: true" + video);
  }

  @Test
  void theKindsUseEachFieldOfARequest() {
    assertThat(CreatePostRequest.getDescriptor().getFields())
        .extracting(FieldDescriptor::getName)
        .allMatch(name -> request(String.join(" ", kinds)).matches(".*\\b" + name + "(:| [{]).*"));
  }

  @ParameterizedTest
  @EnumSource
  @Sampled
  void overGrpcHttpAndInApps(Audience audience) throws Exception {
    store.createGroup("choir", "alice", "bob");
    if (audience == Audience.FOLLOWERS) {
      store.commit(new Command.SetLocked("alice", true));
    }
    WatchStream watch = watch("");
    try (BufferedReader events = events();
        BufferedReader app = listen(bob, "user")) {
      for (String kind : kindsFor(audience)) {
        int seen = watch.posts().size();
        long index = create(audience, kind);

        assertThat(element(watch::posts, seen)).as(kind).isEqualTo(fetch(index));
        JsonObject fetched = v1Json(bob, "GET /v1/posts/" + index, "").getAsJsonObject();
        List.of("quote", "viewerMayQuote").forEach(fetched::remove);
        assertThat(nextOf(events, "post").getAsJsonObject().get("post"))
            .as(kind)
            .isEqualTo(fetched);
        assertThat(nextOf(app, "update")).as(kind).isEqualTo(status(index));
      }
    }
  }

  @Test
  void inThePublicStreamOfApps() throws Exception {
    try (BufferedReader app = listen(bob, "public")) {
      for (String kind : kinds) {
        if (!kind.contains("unlisted")) {
          long index = create(Audience.EVERYBODY, kind);
          assertThat(nextOf(app, "update")).as(kind).isEqualTo(status(index));
        }
      }
    }
  }

  @Test
  void overHw2() {
    store.createUsers("carol");
    store.follow("carol", "alice");
    TestClient carol = cluster.client(1);
    carol.login("carol");
    TestClient.ChatStream chat = carol.chat("carol");
    Simulation.settle();
    int seen = chat.texts().size();
    kinds.forEach(kind -> create(Audience.EVERYBODY, kind));
    List<String> live = runUntil(chat::texts, all -> all.size() == seen + kinds.size());
    chat.cancel();

    List<String> history = runUntil(carol.chat("carol")::texts, all -> all.size() >= live.size());
    assertThat(history)
        .map(line -> line.replaceFirst(".*? :: alice:", ""))
        .containsAll(live.subList(seen, live.size()));
  }

  @Test
  void asABoost() {
    store.createUsers("carol");
    store.follow("bob", "carol");
    List<Long> posts = kinds.stream().map(kind -> create(Audience.EVERYBODY, kind)).toList();
    WatchStream watch = watch("");
    for (long index : posts) {
      Post fetched = fetch(index);
      store.react("carol", Command.React.Kind.BOOST, index);
      assertThat(element(watch::posts, posts.indexOf(index)).toBuilder().clearBoost().build())
          .isEqualTo(fetched);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void afterAnEditThatAddsOrRemovesAClip(boolean adds) throws Exception {
    String cursor = watch("").cursor();
    try (BufferedReader app = listen(bob, "user")) {
      long index = create(Audience.EVERYBODY, "text: 'Old'" + (adds ? "" : video));
      nextOf(app, "update");
      author.call(
          ParleyGrpc.getUpdatePostMethod(),
          "author: 'alice' index: %d text: 'New' %s".formatted(index, adds ? video : ""));

      assertThat(nextOf(app, "status.update")).isEqualTo(status(index));
      assertThat(element(watch(cursor)::posts, 0)).isEqualTo(fetch(index));
    }
  }

  private static String showing(long picture) {
    return " pictures { id: %d } ".formatted(picture);
  }

  private List<String> kindsFor(Audience audience) {
    return kinds.stream()
        .filter(kind ->
            audience == Audience.EVERYBODY || !kind.matches(".*(reply_to|unlisted|quote_policy).*"))
        .filter(kind -> audience != Audience.FOLLOWERS || !kind.contains("announce"))
        .toList();
  }

  private String request(String kind) {
    return "author: 'alice' request_id: '%d' %s".formatted(store.index(), kind);
  }

  private long create(Audience audience, String kind) {
    Post post =
        switch (audience) {
          case EVERYBODY -> author.call(ParleyGrpc.getCreatePostMethod(), request(kind));
          case FOLLOWERS -> author.call(ParleyGrpc.getCreateFollowersPostMethod(), request(kind));
          case GROUP ->
              author.call(
                  ParleyGrpc.getCreateGroupPostMethod(),
                  "group: 'choir' post { %s }".formatted(request(kind)));
        };
    return post.getIndex();
  }

  /** Reads a post without the fields that parley.proto promises only for pages. */
  private Post fetch(long index) {
    return reader.call(ParleyGrpc.getGetPostMethod(), "index: " + index).toBuilder()
        .clearQuote()
        .clearViewerMayQuote()
        .build();
  }

  private JsonElement status(long index) throws Exception {
    return json(bob, "GET /api/v1/statuses/" + index);
  }

  private WatchStream watch(String cursor) {
    WatchStream watch =
        reader.watch("user: 'bob' with_boosts: true cursor: '%s'".formatted(cursor));
    element(watch::received, 0);
    return watch;
  }

  private static <T> T element(Supplier<List<T>> received, int position) {
    return runUntil(received::get, all -> all.size() > position).get(position);
  }

  private BufferedReader events() throws Exception {
    HttpRequest request =
        http.request("/v1/users/bob/home/events")
            .headers("authorization", "Bearer " + bob, "parley-features", "groups")
            .build();
    InputStream body = http.client().send(request, StreamedBody.HANDLER).body();
    return new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
  }

  /** Returns the data of the next event of a type. Heartbeats count towards the limit. */
  private static JsonElement nextOf(BufferedReader events, String type) {
    return events
        .lines()
        .limit(40)
        .dropWhile(line -> !line.equals("event: " + type))
        .filter(line -> line.startsWith("data: "))
        .map(line -> JsonParser.parseString(line.substring("data: ".length())))
        .findFirst()
        .orElseThrow();
  }
}
