package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.resources.WebSources;

class PageAssetsTest {
  private static final PageAssets ASSETS = new PageAssets(WebSources::text);

  @Test
  void listsTheModulesThatLoadOnDemand() {
    assertThat(ASSETS.find("files.json").orElseThrow())
        .asString(StandardCharsets.UTF_8)
        .contains("style.css", "app.js", "features/group/view.js", "transport/saved-page.js");
  }

  @Test
  void signUpSheetsAndTheirStylesLoadOnDemand() {
    assertThat(ASSETS.find("features/sheet/sheet.css")).isPresent();
    assertThat(ASSETS.link(WebSources.text(PageAssets.PAGE)))
        .containsOnlyOnce("features/sheet/")
        .contains("features/sheet/register.js");
    assertThat(WebSources.text(PageAssets.STYLES)).doesNotContain("sheet/");
  }

  @Test
  void joinsTheStylesInTheOrderOfTheirImports() {
    assertThat(ASSETS.find(PageAssets.STYLES).orElseThrow())
        .asString(StandardCharsets.UTF_8)
        .containsPattern("(?s):root \\{.*\\.post \\{.*\\.poll-option \\{")
        .doesNotContain("@import");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "index.html",
        "features/post/post.css",
        "features/group/view.js",
        "shell/boot.js",
        "i18n/ar.json"
      })
  void anyChangeIsAnotherVersion(String changed) {
    PageAssets other =
        new PageAssets(path -> WebSources.text(path) + (path.equals(changed) ? ";" : ""));
    assertThat(other.folder()).isNotEqualTo(ASSETS.folder());
  }

  @Test
  void preloadsEachImportOnceAndPostsOnlyForReaders() {
    String page = ASSETS.link(WebSources.text(PageAssets.PAGE));
    assertThat(page)
        .containsOnlyOnce("/transport/call.js")
        .containsOnlyOnce("/widgets/feed.js")
        .doesNotContain("/features/group/view.js");
    assertThat(page.replaceAll("(?s)<template.*?</template>", ""))
        .contains(ASSETS.folder() + "transport/call.js")
        .doesNotContain("/widgets/feed.js");
  }

  @Test
  void compactingKeepsCodeAndLineNumbers() {
    assertThat(
            PageAssets.compact(
                "/**\n * `\n */\n  // why\n  /** @type {A} */ (a)('//', '/*')\n  * 2;\n"))
        .isEqualTo("\n\n\n\n (a)('//', '/*')\n* 2;\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a = `\n  // text\n`;", "a = '\\\n  // text';"})
  void compactingKeepsStringsThatSpanLines(String source) {
    assertThat(PageAssets.compact(source)).isEqualTo(source);
  }
}
