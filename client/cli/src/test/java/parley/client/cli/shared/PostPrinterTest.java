package parley.client.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import parley.client.v1.Post;
import parley.client.v1.PostDetails;

/** A printed post shows its time, author and text, and never drives the terminal. */
class PostPrinterTest {

  private static final Instant TIME = Instant.parse("2026-03-01T10:20:30Z");

  private final PostPrinter postPrinter = new PostPrinter(ZoneOffset.UTC, Style.PLAIN, false);

  @Test
  void showsTimeAuthorAndText() {
    assertThat(format(new Post("bob", "hi: there", Optional.of(TIME), 3)))
        .isEqualTo("[2026-03-01 10:20:30] bob: hi: there");
  }

  @Test
  void saysThatThereIsNoTime() {
    assertThat(format(new Post("bob", "hi", Optional.empty(), 3))).isEqualTo("[no time] bob: hi");
    assertThat(format(new Post("bob", "hi", Optional.of(Instant.MAX), 3))).endsWith("] bob: hi");
  }

  @Test
  void marksAnEditedPostAfterItsText() {
    PostDetails edited =
        new PostDetails() {
          @Override
          public Post post() {
            return new Post("bob", "hi", Optional.of(TIME), 3);
          }

          @Override
          public Optional<Instant> edited() {
            return Optional.of(TIME.plusSeconds(60));
          }
        };
    assertThat(postPrinter.format(edited)).isEqualTo("[2026-03-01 10:20:30] bob: hi (edited)");
    assertThat(Json.ofPost(edited)).endsWith(",\"edited\":\"2026-03-01T10:21:30Z\"}");
  }

  @Test
  void noPostDrivesTheTerminal() {
    assertThat(format(new Post("b\u0007ob", "\u001b[2Jgone\r\n", Optional.of(TIME), 3)))
        .doesNotContain("\u001b", "\r", "\n", "\u0007");
  }

  @Test
  void timeNameAndTextStayApartWhateverIsInThem() {
    String covering = "\u0338".repeat(500);
    assertThat(format(new Post("bob\u202E", "\u202E\u2028" + covering, Optional.of(TIME), 3)))
        .startsWith("[2026-03-01 10:20:30] bob\uFFFD: \uFFFD\uFFFD\u0338")
        .doesNotContain("\u202E", "\u2028", "\u0338".repeat(9));
  }

  @Test
  void coloursSurroundWhatIsShown() {
    assertThat(
            new PostPrinter(ZoneOffset.UTC, Style.COLOURED, false)
                .format(() -> new Post("bob", "hi", Optional.of(TIME), 3)))
        .isEqualTo("\u001b[2m[2026-03-01 10:20:30]\u001b[0m \u001b[1mbob:\u001b[0m hi");
  }

  private String format(Post post) {
    return postPrinter.format(() -> post);
  }
}
