package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import parley.frontend.oauth.App;

/** The page, the sign-in form and apps get the reader's language. */
class LanguagesTest extends MastodonTest {
  private static final String PSEUDO = "a=b; parley-language=en-XA";

  private HttpResponse<String> send(String path, String... fields) throws Exception {
    return http.send(
        "POST " + path,
        form(fields),
        "content-type",
        "application/x-www-form-urlencoded",
        "authorization",
        "Bearer " + bob,
        "accept-language",
        "en-XA");
  }

  private static String untranslated(String html) {
    return html.replaceAll("(?s)<script>.*?</script>|⟦[^⟧]*⟧|<[^>]*>|Parley|\\s", "");
  }

  @Test
  void thePageNamesOnlyItsOwnCatalogue() throws Exception {
    HttpResponse<String> english = http.get("/");
    HttpResponse<String> arabic =
        http.get(
            "/",
            "accept-language",
            "ar-EG",
            "if-none-match",
            english.headers().firstValue("etag").orElseThrow());
    assertThat(english.body())
        .contains("lang=\"en\" dir=\"ltr\"")
        .doesNotContainPattern("/i18n/..\\.js");
    assertThat(arabic.body())
        .contains("lang=\"ar\" dir=\"rtl\"")
        .doesNotContainPattern("/i18n/(?!ar)..\\.js")
        .containsSubsequence("/i18n/ar.js\"></script>", "/app.js\" blocking");
    assertThat(arabic.headers().firstValue("vary").orElseThrow())
        .contains("accept-language", "cookie");
    assertThat(arabic.headers().firstValue("set-cookie")).isEmpty();
    assertThat(http.get("/i18n/ar.js").body()).startsWith("globalThis.parleyCatalogue = {");
  }

  @Test
  void aChoiceOverridesTheBrowserAndIsRenewed() throws Exception {
    HttpResponse<String> page = http.get("/settings", "accept-language", "de", "cookie", PSEUDO);
    assertThat(untranslated(page.body())).isEmpty();
    assertThat(page.body()).doesNotContainPattern("aria-label=\"[^⟦]");
    assertThat(page.headers().firstValue("set-cookie").orElseThrow())
        .contains("=en-XA;", "Max-Age");
    assertThat(http.get("/", "accept-language", "de", "cookie", "parley-language=xx").body())
        .contains("lang=\"de\"");
  }

  @Test
  void theSignInFormAndItsErrorAreTranslated() throws Exception {
    String id =
        fields(
            send("/api/v1/apps", "client_name", "App", "redirect_uris", App.BY_HAND), "client_id");
    String page =
        send(
                "/oauth/authorize",
                "client_id",
                id,
                "redirect_uri",
                App.BY_HAND,
                "response_type",
                "code",
                "username",
                "alice",
                "password",
                "not hers")
            .body();
    assertThat(page).contains("lang=\"en-XA\" dir=\"ltr\"", "⟦Wrong username or password.⟧");
    assertThat(untranslated(page)).isEmpty();
    assertThat(page)
        .contains("⟦If the app marks an announcement as read, its author can see that.⟧");
  }

  @Test
  void appsGetErrorsInTheirLanguage() throws Exception {
    assertThat(refusal(send("/api/v1/statuses", "status", "")))
        .startsWith("422 ⟦The post is empty.");
    assertThat(refusal(send("/api/v1/statuses", "status", "x".repeat(5_000))))
        .startsWith("422 ⟦This is too long.");
    assertThat(refusal(send("/api/v1/push/subscription"))).startsWith("422 Name the address");
  }

  @Test
  void theVisibilityInAnErrorIsTranslated() throws Exception {
    assertThat(refusal(send("/api/v1/statuses/1/reblog", "visibility", "private")))
        .contains("be ⟦private⟧.");
    assertThat(refusal(send("/api/v1/statuses", "status", "x", "visibility", "mutual")))
        .contains("⟦", "visibility=mutual");
  }
}
