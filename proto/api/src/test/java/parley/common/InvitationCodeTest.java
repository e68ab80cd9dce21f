package parley.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A code survives the trip through mail programs and QR codes, and a typo is recognized. */
class InvitationCodeTest {
  private static final String CODE = "0123456789abcdef1032547698badcfe";

  @ParameterizedTest
  @ValueSource(
      strings = {
        CODE,
        CODE + ".",
        CODE + ")",
        CODE + "/",
        CODE + "%20",
        CODE + "%",
        CODE + "。",
        CODE + "%E3%80%82",
        CODE + "%24%5C",
        CODE + "&utm_source=x",
        CODE + "Best regards",
        " \"" + CODE + "\"\n",
        "<https://talk.example.org/invite/" + CODE + ">",
        "Join us (https://talk.example.org/invite/" + CODE + "?a=b#c).",
        "HTTPS://TALK.EXAMPLE.ORG/INVITE/0123456789ABCDEF1032547698BADCFE",
        "https://talk.example.org/invite/0123456789ab\r\n cdef1032%E2%80%8B547698badcfe",
        "https://filter.example/?url=https%3A%2F%2Ftalk.example.org%2Finvite%2F" + CODE + "&id=1",
        "０１２３456789abcdef1032547698badcfe"
      })
  void findsTheCode(String link) {
    assertThat(InvitationCode.find(link)).contains(CODE);
    assertThat(InvitationCode.explainRefusal(link)).startsWith("This link no longer works.");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "%", "/invite/", "/invite/0123456789abcdef", "o" + CODE, "/other/" + CODE})
  void aLinkWithoutACompleteCodeIsMistyped(String link) {
    assertThat(InvitationCode.find(link)).isEmpty();
    assertThat(InvitationCode.explainRefusal(link)).startsWith("This link isn't valid.");
  }

  @Test
  void theChecksumDetectsEachWrongDigitAndEachSwap() {
    for (int i = 0; i < CODE.length(); i++) {
      for (char digit : "0123456789abcdef".toCharArray()) {
        String typed = CODE.substring(0, i) + digit + CODE.substring(i + 1);
        assertThat(InvitationCode.looksMistyped(typed)).as(typed).isEqualTo(!typed.equals(CODE));
      }
      if (i > 0) {
        String swapped =
            CODE.substring(0, i - 1) + CODE.charAt(i) + CODE.charAt(i - 1) + CODE.substring(i + 1);
        assertThat(InvitationCode.looksMistyped(swapped)).as(swapped).isTrue();
      }
    }
  }

  @Test
  void aNewCodeHasAChecksum() throws Exception {
    SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
    random.setSeed(1);
    String code = InvitationCode.generate(random);
    assertThat(code).matches("[0-9a-f]{32}");
    assertThat(InvitationCode.looksMistyped(code)).as(code).isFalse();
  }

  @Test
  void aCodeOfAnEarlierReleaseIsFoundWithoutAChecksum() {
    String code = "f" + CODE.substring(1);
    assertThat(InvitationCode.find("/invite/" + code + ".")).contains(code);
  }

  @Test
  void anEndedResetLinkNamesThePageForANewOne() {
    assertThat(InvitationCode.explainRefusal("https://talk.example.org/invite/" + CODE + "#reset"))
        .contains("expired", "/forgot-password");
  }
}
