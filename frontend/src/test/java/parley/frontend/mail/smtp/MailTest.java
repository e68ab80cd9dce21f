package parley.frontend.mail.smtp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MailTest {
  @ParameterizedTest
  @ValueSource(strings = {"a@b.example", "Ann.O'Neil+5b@Mail.Example.org", "1_2@3.xn--kgbechtv"})
  void ordinaryAddressesAreValid(String address) {
    assertThat(MailAddress.isValid(address)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "ann",
        "ann@example",
        "ann@example.org.",
        "ann@example.org\\n",
        "a..b@example.org",
        "jörg@example.org",
        "ann@-example.org",
        "ann@192.0.2.10",
        "Ann <ann@example.org>",
        "a@example.org,b@example.org",
        "a%example.net@example.org",
        "=?x?q?a?=@example.org"
      })
  void otherTextsAreNot(String address) {
    assertThat(MailAddress.isValid(address.translateEscapes())).isFalse();
  }

  @Test
  void lengthsAreLimited() {
    String longest = "a".repeat(64) + "@" + "b.".repeat(91) + "example";
    assertThat(longest).hasSize(254).matches(MailAddress::isValid);
    assertThat(List.of(longest + "s", "a".repeat(65) + "@example.org"))
        .noneMatch(MailAddress::isValid);
  }

  @Test
  void comparisonIgnoresCase() {
    assertThat(MailAddress.key(" IDA@Example.org")).isEqualTo("ida@example.org");
  }

  @Test
  void lineBreaksInHeadersAreRejected() {
    String to = "ann@example.org";
    String broken = to + "\r\nBcc:bob@example.org";
    assertThat(
            List.of(
                new Mail("1\n2", 0, to, "Hi", "", ""),
                new Mail("1", 0, broken, "Hi", "", ""),
                new Mail("1", 0, to, broken, "", ""),
                new Mail("1", 0, to, "Hi", "", broken)))
        .allSatisfy(mail ->
            assertThatThrownBy(mail::validate)
                .hasMessageContaining("invalid")
                .hasMessageNotContaining(to));
  }
}
