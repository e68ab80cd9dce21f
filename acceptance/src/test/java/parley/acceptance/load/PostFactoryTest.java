package parley.acceptance.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import parley.acceptance.history.Event;
import parley.client.v1.Post;
import parley.proto.hw2.Message;

/** The load recognises its own posts in each form, and notices any change. */
class PostFactoryTest {
  @Test
  void livePostIsRecognised() {
    for (int number = 0; number < 500; number++) {
      assertThat(PostFactory.recognise(7, PostFactory.of("ann", number)))
          .isEqualTo(new Event.Delivered(7, "ann", number));
    }
  }

  @Test
  void oldPostIsRecognised() {
    assertThat(PostFactory.recognise(7, old(42))).isEqualTo(new Event.Shown(7, "ann", 42));
  }

  @Test
  void whateverIsAlteredIsStrange() {
    Message post = PostFactory.of("ann", 42);
    assertStrange(post.toBuilder().setMsg(post.getMsg() + " ").build());
    assertStrange(post.toBuilder().setMsg("").build());
    assertStrange(post.toBuilder().clearTimestamp().build());
    assertStrange(post.toBuilder().setTimestamp(PostFactory.of("ann", 43).getTimestamp()).build());
    assertStrange(old(42).toBuilder().setTimestamp(post.getTimestamp()).build());
    assertStrange(Message.newBuilder().setMsg(old(42).getMsg() + ".").build());
    assertStrange(Message.newBuilder().setMsg("2" + old(42).getMsg()).build());
    assertStrange(Message.getDefaultInstance());
  }

  @Test
  void postOfTheLibraryIsRecognisedAndWhateverIsAlteredIsStrange() {
    Post post = post("ann", PostFactory.text(42), PostFactory.time(42));
    assertThat(PostFactory.delivered(7, post)).isEqualTo(new Event.Delivered(7, "ann", 42, 99));
    assertThat(PostFactory.listed(7, post)).isEqualTo(new Event.Listed(7, "ann", 42, 99));
    for (Post altered :
        List.of(
            post("ann", PostFactory.text(42) + " ", PostFactory.time(42)),
            post("ann", PostFactory.text(42), PostFactory.time(43)),
            new Post("ann", PostFactory.text(42), Optional.empty(), 99))) {
      assertThat(PostFactory.delivered(7, altered)).isInstanceOf(Event.Strange.class);
      assertThat(PostFactory.listed(7, altered)).isInstanceOf(Event.Strange.class);
    }
  }

  private static Post post(String author, String text, Instant time) {
    return new Post(author, text, Optional.of(time), 99);
  }

  private static Message old(int number) {
    Message post = PostFactory.of("ann", number);
    String time = Instant.ofEpochSecond(post.getTimestamp().getSeconds()).toString();
    return Message.newBuilder().setMsg(time + " :: ann:" + post.getMsg()).build();
  }

  private static void assertStrange(Message message) {
    assertThat(PostFactory.recognise(7, message)).isInstanceOf(Event.Strange.class);
  }
}
