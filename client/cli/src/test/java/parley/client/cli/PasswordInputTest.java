package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.UnsupportedEncodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import parley.client.cli.shared.PasswordInput;
import parley.client.cli.shared.UserError;

/** A piped password is the same however an editor saved it. */
class PasswordInputTest {

  private final InputStream before = System.in;

  @AfterEach
  void restoreInput() {
    System.setIn(before);
  }

  @Test
  void passwordIsTheSameHoweverAnEditorSavedIt() throws Exception {
    pipe("\uFEFFcorrect h\u00F6rse\r\nsecond\r\n", StandardCharsets.UTF_8);
    PasswordInput passwords = new PasswordInput();
    assertThat(passwords.ask("Password")).isEqualTo("correct h\u00F6rse");
    assertThat(passwords.ask("Password")).isEqualTo("second");
    pipe("\uFEFFcorrect h\u00F6rse\r\n", StandardCharsets.UTF_16LE);
    assertThat(new PasswordInput().ask("Password")).isEqualTo("correct h\u00F6rse");
  }

  @Test
  void passwordThatCannotBeReadIsRefused() {
    pipe("correct horse\n", StandardCharsets.UTF_16LE);
    assertThatThrownBy(() -> new PasswordInput().ask("Password"))
        .isInstanceOf(UnsupportedEncodingException.class)
        .hasMessageContaining("UTF-16");
    pipe("correct h\u00F6rse\n", StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> new PasswordInput().ask("Password"))
        .isInstanceOf(UserError.class)
        .hasMessageContaining("not UTF-8");
  }

  private static void pipe(String text, Charset charset) {
    System.setIn(new ByteArrayInputStream(text.getBytes(charset)));
  }
}
