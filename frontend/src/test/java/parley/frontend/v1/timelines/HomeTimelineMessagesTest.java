package parley.frontend.v1.timelines;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Timestamp;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.delivery.TimelineEvent;
import parley.frontend.v1.pages.ResumeToken;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.More;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.Picture;
import parley.proto.v1.Post;
import parley.proto.v1.WatchHomeTimelineResponse;

/** A post is encoded once for all receivers, and each reads it as a parley.v1.Post. */
class HomeTimelineMessagesTest {
  private static final parley.log.Picture CAT =
      new parley.log.Picture(
          5, ByteString.copyFrom(new byte[32]), 640, 480, "a cat", 9, "LEHV", true);
  private static final More REPLY =
      new More(7, "carol", List.of("bob"), "hot")
          .withPictures(List.of(CAT))
          .withPlainFieldsOf(
              CreatePostRequest.newBuilder()
                  .setSensitive(true)
                  .setUnlisted(true)
                  .setLanguage("en"));

  private static WatchHomeTimelineResponse sent(Command.Post post, long index)
      throws InvalidProtocolBufferException {
    return WatchHomeTimelineResponse.parseFrom(
        HomeTimelineMessages.post(0, index, new TimelineEvent.Posted(post, GroupRef.NONE, 0, 1)));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 127, 128, 1L << 40, Long.MAX_VALUE})
  void aPostHasAllItsFields(long index) throws InvalidProtocolBufferException {
    Command.Post post = new Command.Post("ännchen", "t\n".repeat(2_000), -5, 999, true);
    assertThat(sent((Command.Post) post.at(1_797_622_200_123L), index))
        .isEqualTo(
            WatchHomeTimelineResponse.newBuilder()
                .setPost(
                    Post.newBuilder()
                        .setAuthor("ännchen")
                        .setText("t\n".repeat(2_000))
                        .setAuthorTime(Timestamp.newBuilder().setSeconds(-5).setNanos(999))
                        .setIndex(index)
                        .setCreateTime(
                            Timestamp.newBuilder().setSeconds(1_797_622_200).setNanos(123_000_000)))
                .setCursor(ResumeToken.CURSOR.of(0, index))
                .build());
  }

  @Test
  void aReplyHasWhatBelongsToItBesideItsText() throws InvalidProtocolBufferException {
    Command.Post post = new Command.Post("a", "@bob Green #Tea, please", 0, 0, false);
    assertThat(sent(post.with(REPLY), 9).getPost())
        .isEqualTo(
            Post.newBuilder()
                .setAuthor("a")
                .setText("@bob Green #Tea, please")
                .setIndex(9)
                .setReplyTo(7)
                .setReplyToAuthor("carol")
                .addMentions("bob")
                .addTags("tea")
                .setWarning("hot")
                .addPictures(
                    Picture.newBuilder()
                        .setId(5)
                        .setName("0".repeat(64))
                        .setWidth(640)
                        .setHeight(480)
                        .setDescription("a cat")
                        .setBlurhash("LEHV")
                        .setAnimated(true))
                .setSensitive(true)
                .setUnlisted(true)
                .setLanguage("en")
                .build());
  }

  @Test
  void anEmptyPostWithoutATimeHasNone() throws InvalidProtocolBufferException {
    assertThat(sent(new Command.Post("a", "", 0, 0, false), 3).getPost())
        .isEqualTo(Post.newBuilder().setAuthor("a").setIndex(3).build());
  }

  @Test
  void aMessageThatMovesTheCursorHasNoPost() throws InvalidProtocolBufferException {
    assertThat(WatchHomeTimelineResponse.parseFrom(HomeTimelineMessages.cursor(0, 36)))
        .isEqualTo(WatchHomeTimelineResponse.newBuilder().setCursor("c1.0.10").build());
  }
}
