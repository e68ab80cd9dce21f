package parley.frontend.push;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Push services get the first public contact, and never a local name. */
class PushSettingsTest {

  private static PushSettings settings(String pushContact, String httpsName) {
    return PushSettings.of(true, Set.of(), pushContact, httpsName, "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          it@example.org         | a.example.org | b@example.org                    | mailto:it@example.org
          mailto:it@Example.org  | ''            | ''                               | mailto:it@example.org
          https://example.org/it | ''            | ''                               | https://example.org/it
          ''                     | a.example.org | b@example.org                    | https://a.example.org
          ''                     | a.internal    | Bea <b@example.org>, room 3      | mailto:b@example.org
          ''                     | ''            | b@ad.local, or b+x@example.org.  | mailto:b+x@example.org
          ''                     | ''            | jürgen@example.org               | https://c.example.org:8055
          ''                     | ''            | Bea, 555 0100                    | https://c.example.org:8055
          """)
  void settingComesFirstThenTheNameThenTheCommunityThenThePhone(
      String pushContact, String httpsName, String community, String chosen) {
    assertThat(settings(pushContact, httpsName).contact(community, "http://c.example.org:8055"))
        .hasValue(chosen);
  }

  @ParameterizedTest
  @CsvSource({
    "https://talk.example.org, https://talk.example.org",
    "https://talk.school.lan, mailto:b@example.org"
  })
  void addressOfAProxyCountsIfItIsPublic(String webAddress, String chosen) {
    PushSettings settings = PushSettings.of(true, Set.of(), "", "", webAddress);
    assertThat(settings.contact("b@example.org", "http://localhost:8055")).hasValue(chosen);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost",
        "parley",
        "talk.localhost",
        "Mac.LOCAL",
        "talk.school.lan",
        "talk.corp",
        "talk.internal",
        "nas.home.arpa",
        "talk.test",
        "talk.invalid",
        "127.0.0.1",
        "192.168.1.9",
        "[::1]"
      })
  void localNameIsNoContactFromAnySource(String name) {
    assertThat(settings("it@" + name, name).contact("it@" + name, "https://" + name + ":8055"))
        .isEmpty();
  }
}
