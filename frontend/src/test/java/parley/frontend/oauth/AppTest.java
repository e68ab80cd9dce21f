package parley.frontend.oauth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An app's id carries its whole registration, and nobody can forge one. */
class AppTest {
  private static final List<String> REDIRECTS =
      List.of("https://app.example/?a=b", "org.app://login", App.BY_HAND);

  @Test
  void anIdSaysEverythingOfAnApp() {
    App app = App.register("An\napp ü", REDIRECTS).app();
    assertThat(app.name()).isEqualTo("An app ü");
    assertThat(app.id()).matches("[\\w-]+");
    assertThat(App.of(app.id())).isEqualTo(app);
  }

  @Test
  void onlyWhoHasTheSecretReadsWhatIsSealed() {
    App.Registration one = App.register("one", REDIRECTS);
    App.Registration other = App.register("one", REDIRECTS);
    String sealed = App.of(one.app().id()).seal("a token");
    assertThat(App.open(sealed, one.secret())).contains("a token");
    assertThat(App.open(sealed, other.secret())).isEmpty();
    assertThat(App.open(sealed, "")).isEmpty();
    assertThat(App.open("", one.secret())).isEmpty();
    assertThat(App.open("no code", one.secret())).isEmpty();
    assertThat(App.open(sealed.substring(4), one.secret())).isEmpty();
    char last = sealed.charAt(sealed.length() - 3);
    assertThat(App.open(sealed.replace(last, last == 'A' ? 'B' : 'A'), one.secret())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "/page",
        "javascript:alert(1)",
        "JavaScript:alert(1)",
        "data:text/html,x",
        "https://app.example/#part",
        "https://parley.example@evil.example/",
        "https://evil.example\\parley.example/",
        "https://app.example/\r\nSet-Cookie:a=b",
        "https://äpp.example/"
      })
  void usersAreSentToPagesAndAppsOnly(String redirect) {
    assertThatThrownBy(() -> App.register("app", List.of(App.BY_HAND, redirect)))
        .isInstanceOf(StatusRuntimeException.class)
        .hasMessageContaining("redirect_uris");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "abc", "*", "YQpiCmM", "YQpiCmphdmFzY3JpcHQ6eA"})
  void anIdThatNobodyGotIsRefused(String id) {
    assertThatThrownBy(() -> App.of(id).seal("a token"))
        .isInstanceOf(StatusRuntimeException.class)
        .hasMessageStartingWith("INVALID_ARGUMENT");
  }
}
