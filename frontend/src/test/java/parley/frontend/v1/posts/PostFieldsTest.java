package parley.frontend.v1.posts;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.StreamPostsRequest.NewPost;

/** Each field that the descriptors offer for a new post comes back to its readers. */
class PostFieldsTest {
  /** These fields identify an attempt or say who is told, and are no part of the post. */
  private static final Set<String> KEYS = Set.of("request_id", "sequence", "announce");

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private ParleyClient ann;
  private WatchStream watch;

  /** Values in text format, for fields that do not take every value of their type. */
  private Map<String, String> values;

  @BeforeEach
  void watchAnn() {
    ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
    store.createUsers("bob");
    values =
        Map.of(
            "author",
            "'ann'",
            "text",
            "'Hello, @bob'",
            "author_time",
            "{ seconds: 5 }",
            "reply_to",
            Long.toString(store.post("bob", "Anybody here?")),
            "quote_of",
            Long.toString(store.post("bob", "Quote me")),
            "pictures",
            "{ id: %d }".formatted(store.addPicture("ann", "a cat")),
            "documents",
            "{ id: %d name: 'a.pdf' }".formatted(store.addDocument("ann", "").upload()),
            "poll",
            "{ options: ['a', 'b'] multiple: true hide_totals: true duration_seconds: 300 }",
            "announce",
            "false",
            "language",
            "'de'");
    ParleyClient bob = cluster.parleyClient(2);
    bob.follow("bob", "ann");
    watch = bob.watch("bob", "");
    runUntil(() -> !watch.received().isEmpty());
  }

  @Test
  void createPostLosesNoField() {
    Message request = filled(CreatePostRequest.newBuilder());
    Post answer =
        ann.call(ParleyGrpc.getCreatePostMethod(), TextFormat.printer().printToString(request));
    assertHasAll(request, answer);
    assertReadersGetAll(request);
  }

  @Test
  void streamPostsLosesNoField() {
    Message post = filled(NewPost.newBuilder());
    ann.posting("ann", 7).say("post { %s }".formatted(TextFormat.printer().printToString(post)));
    assertReadersGetAll(post);
  }

  @Test
  void aStreamLacksOnlyItsAuthorAndFiles() {
    assertThat(names(CreatePostRequest.getDescriptor()))
        .filteredOn(name -> !names(NewPost.getDescriptor()).contains(name))
        .containsExactlyInAnyOrder("author", "pictures", "sensitive", "documents");
    assertThat(names(CreatePostRequest.getDescriptor()))
        .containsAll(names(NewPost.getDescriptor()));
  }

  private void assertReadersGetAll(Message request) {
    runUntil(() -> !watch.posts().isEmpty());
    Post live = watch.posts().get(0);
    assertHasAll(request, live);
    assertHasAll(request, ann.call(ParleyGrpc.getGetPostMethod(), "index: " + live.getIndex()));
  }

  private static void assertHasAll(Message request, Post post) {
    for (String name : names(request.getDescriptorForType())) {
      FieldDescriptor field = Post.getDescriptor().findFieldByName(name);
      assertThat(field).as("the field %s of Post", name).isNotNull();
      if (request instanceof CreatePostRequest create && name.equals("pictures")) {
        assertThat(post.getPictures(0).getId()).isEqualTo(create.getPictures(0).getId());
      } else if (request instanceof CreatePostRequest create && name.equals("documents")) {
        assertThat(post.getDocuments(0).getName()).isEqualTo(create.getDocuments(0).getName());
      } else if (name.equals("poll")) {
        assertThat(post.getPoll().getOptionsList())
            .map(Poll.Option::getText)
            .containsExactly("a", "b");
        assertThat(post.getPoll())
            .returns(true, Poll::getMultiple)
            .returns(true, Poll::getHideTotals)
            .returns(true, Poll::hasEndTime);
      } else {
        Object sent = request.getField(request.getDescriptorForType().findFieldByName(name));
        assertThat(post.getField(field))
            .as("%s, which More in log.proto must have", name)
            .isEqualTo(sent);
      }
    }
  }

  private static List<String> names(Descriptor request) {
    return request.getFields().stream()
        .map(FieldDescriptor::getName)
        .filter(name -> !KEYS.contains(name))
        .toList();
  }

  /** Sets each field to a value that is not its default. */
  private Message filled(Message.Builder empty) {
    return ParleyClient.message(
        empty,
        empty.getDescriptorForType().getFields().stream()
            .map(field ->
                field.getName() + ": " + values.getOrDefault(field.getName(), anyValue(field)))
            .collect(Collectors.joining(" ")));
  }

  private static String anyValue(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case BOOLEAN -> "true";
      case STRING, BYTE_STRING -> "'some %s'".formatted(field.getName());
      case MESSAGE -> "{}";
      // The post is a reply, which has no reply policy.
      case ENUM -> field.getName().equals("reply_policy") ? "EVERYBODY" : "NOBODY";
      default -> "1";
    };
  }
}
