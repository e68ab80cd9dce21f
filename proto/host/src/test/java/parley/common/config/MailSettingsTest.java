package parley.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Joiner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MailSettingsTest {
  @TempDir Path folder;

  private final Map<String, String> values =
      new TreeMap<>(
          Map.of(
              "mail.server", "smtp://mail.example.org:587",
              "mail.from", "\"School, 5b\" <talk@example.org>",
              "mail.user", "talk",
              "mail.password", "hush",
              "mail.oauth.endpoint", "https://id.example.org/token",
              "mail.oauth.client", "app",
              "web.address", "https://talk.example.org/"));

  @Test
  void completeSettingsTurnEmailOn() throws Exception {
    MailSettings mail = read();
    assertThat(mail.isOn()).isTrue();
    assertThat(mail.fromName()).isEqualTo("School, 5b");
    assertThat(mail.fromAddress()).isEqualTo("talk@example.org");
    assertThat(mail.toString()).doesNotContain("hush");
  }

  @Test
  void removingTheServerTurnsEmailOff() throws Exception {
    values.remove("mail.server");
    assertThat(read().isOn()).isFalse();
  }

  @Test
  void linksPreferTheProxyToTheHttpsName() throws Exception {
    values.putAll(
        Map.of(
            "https.name",
            "own.test",
            "https.port",
            "8443",
            "tls.certificate",
            "a",
            "tls.key",
            "b"));
    assertThat(read().origin()).isEqualTo("https://talk.example.org");
    values.remove("web.address");
    assertThat(read().origin()).isEqualTo("https://own.test:8443");
  }

  @ParameterizedTest
  @CsvSource({"localhost,true", "127.0.0.2,true", "[::1],true", "127.0.0.1.example.org,false"})
  void recognizesLoopback(String host, boolean isLoopback) throws Exception {
    values.put("mail.server", "smtp://" + host + ":25");
    assertThat(read().isLoopback()).isEqualTo(isLoopback);
  }

  @ParameterizedTest
  @CsvSource({
    "mail.server, mail.example.org:587, write smtps://HOST:465",
    "mail.server, smtp://mail.example.org, write smtps://HOST:465",
    "mail.server, smtp://mail.example.org:65536, write smtps://HOST:465",
    "mail.server, smtp://talk:hush@mail.example.org:587, give it in mail.user",
    "mail.from, '', also needs mail.from",
    "mail.from, School, is not a sender",
    "mail.from, A\\nB <talk@example.org>, is not a sender",
    "mail.user, '', also needs mail.user",
    "mail.password, '', also needs mail.password",
    "mail.passwort, hush, is not a setting",
    "mail.oauth.client, '', also needs mail.oauth.client",
    "mail.oauth.endpoint, http://id.example.org/token, HTTPS",
    "web.address, '', give web.address or https.name",
    "web.port, 0, leaves no page"
  })
  void mistakesAreNamedWithoutThePassword(String key, String value, String message) {
    values.put(key, value);
    assertThatThrownBy(this::read)
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining("hush");
  }

  private MailSettings read() throws Exception {
    String text = Joiner.on('\n').withKeyValueSeparator('=').join(values);
    return Settings.read(KeyValueFile.read(Files.writeString(folder.resolve("parley.conf"), text)))
        .mail();
  }
}
