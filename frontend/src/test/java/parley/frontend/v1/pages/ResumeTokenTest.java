package parley.frontend.v1.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.call.InvalidInput;

/** Tokens come back as they went out, and nothing else comes in. */
class ResumeTokenTest {

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 35, 36, 1L << 31, Long.MAX_VALUE})
  void numbersComeBack(long number) throws InvalidInput {
    assertThat(ResumeToken.CURSOR.read("cursor", ResumeToken.CURSOR.of(0, number)).numbers())
        .containsExactly(number);
    assertThat(ResumeToken.USERS.read("page_token", ResumeToken.USERS.of(-1, number, 7)).numbers())
        .containsExactly(number, 7);
  }

  /** So the tokens of long ago stay valid. */
  @Test
  void theIndexBehindWhichAllIsWantedIsLeftOutIfItIsNone() throws InvalidInput {
    assertThat(ResumeToken.POSTS.of(0, 7, 0)).isEqualTo("p1.0.7");
    assertThat(ResumeToken.POSTS.read("page_token", "p1.0.7").numbers()).containsExactly(7, 0);
    assertThat(ResumeToken.POSTS.read("page_token", "p1.0.7.3").numbers()).containsExactly(7, 3);
    assertThatThrownBy(() -> ResumeToken.POSTS.read("page_token", "p1.0.7.0"))
        .isInstanceOf(InvalidInput.class);
  }

  @ParameterizedTest
  @EnumSource
  void aTokenIsGoodForNothingElse(ResumeToken kind) throws InvalidInput {
    String token =
        kind == ResumeToken.FOLLOWEES || kind == ResumeToken.POSTS
            ? kind.of(0, 1)
            : kind.of(0, 1, 2);
    for (ResumeToken other : ResumeToken.values()) {
      if (other != kind) {
        assertThatThrownBy(() -> other.read("page_token", token)).isInstanceOf(InvalidInput.class);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "x",
        "c1",
        "c1.",
        "c1.1.1.2",
        "c1.0.-1",
        "c1.0.+1",
        "c1.0.01",
        "c1.0.A",
        "c1.0.!",
        "c2.0.1",
        "c1.zzzzzzzzzzzzzz.1",
        "c1.0.zzzzzzzzzzzzz",
        "c1.0.1y2p0ij32e8e8"
      })
  void whatNoResponseHadIsRefused(String token) {
    assertThatThrownBy(() -> ResumeToken.CURSOR.read("cursor", token))
        .isInstanceOf(InvalidInput.class)
        .hasMessage("the cursor '" + token + "' is not valid: use one from a response")
        .satisfies(e -> assertThat(((InvalidInput) e).what()).isEqualTo("cursor"));
  }

  @Test
  void aVeryLongTokenIsRefused() {
    assertThatThrownBy(() -> ResumeToken.CURSOR.read("cursor", "c1." + "0".repeat(1 << 20)))
        .isInstanceOf(InvalidInput.class)
        .hasMessage(
            "the cursor 'c1." + "0".repeat(37) + "…' is not valid: use one from a response");
  }
}
