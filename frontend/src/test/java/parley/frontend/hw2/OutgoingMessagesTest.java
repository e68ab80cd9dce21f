package parley.frontend.hw2;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.More;

/** Clients of {@code hw2} get only the fields that their interface has. */
class OutgoingMessagesTest {
  @Test
  void clientsAreNotToldWhenAPostCameNorWhatItAnswers() {
    OutgoingMessages messages = new OutgoingMessages("");
    Command.Post post = new Command.Post("a", "b", 3, 4, true);
    More reply = new More(7, "carol", List.of("bob"), "hot");
    assertThat(messages.encode((Command.Post) post.with(reply).at(5)))
        .isEqualTo(messages.encode(post));
  }
}
