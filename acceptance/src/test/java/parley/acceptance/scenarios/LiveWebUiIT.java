package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;

/** With {@code make run LIVE=yes}, a reload shows each kind of change to the web UI's sources. */
@Tag("operations")
class LiveWebUiIT implements Operated {
  private static final String SOURCES = "frontend/src/main/resources/parley/frontend/web/.";

  @TempDir private Path folder;
  @AutoClose private LocalCluster hosts;
  private Path web;

  @Override
  public LocalCluster hosts() {
    return hosts;
  }

  @Test
  void aReloadShowsChangedScriptsStylesMarkupAndTranslations() throws Exception {
    web = folder.resolve("web ui");
    String sources = RealHosts.home().resolve(SOURCES).toString();
    CommandRun.start(List.of("cp", "-r", sources, web.toString()), folder)
        .awaitSuccess(Duration.ofMinutes(1));
    hosts = LocalCluster.create(RealHosts.home());
    hosts.setJavaOptions("-Dparley.web.folder=\"" + web + "\"");
    hosts.startSingleHost();

    try (Reader reader = Reader.open(Browser.FULL, hosts.web(1), PATIENCE)) {
      reader.useLanguage("de");
      reader.goTo("/login");
      reader.await("main form");

      Files.writeString(web.resolve("added.js"), "window.added = 'module';");
      replace("app.js", "\\A", "import './added.js';\n");
      // The content security policy has the hash of this inline script.
      replace("shell/boot.js", "\\z", "window.booted = 'inline';\n");
      replace("style.css", "\\z", "body { --changed: style; }\n");
      replace("index.html", "<body ", "<body data-changed=\"markup\" ");
      replace("i18n/de.json", "(?<=\"Sign in\": \")[^\"]+", "Hereinspaziert");
      reader.reload();

      reader.awaitShown("Hereinspaziert");
      String changes =
          """
          const style = getComputedStyle(document.body).getPropertyValue('--changed');
          return [window.added, window.booted, style, document.body.dataset.changed];
          """;
      assertThat(reader.run(changes)).isEqualTo(List.of("module", "inline", "style", "markup"));
    } finally {
      Browser.quitIdle();
    }

    Files.move(web.resolve("added.js"), folder.resolve("outside.js"));
    assertThat(send(request(1, "/")).statusCode()).as("with a broken import").isEqualTo(500);
    replace("app.js", "import './added.js';", "");
    assertThat(send(request(1, "/")).statusCode()).isEqualTo(200);
    assertThat(send(request(1, "/%2E%2E/outside.js")).statusCode()).isEqualTo(404);
    assertThatThrownBy(hosts::close)
        .as("the broken import is a bug")
        .hasMessageContaining("An HTTP request has failed");
  }

  private void replace(String path, String pattern, String replacement) throws IOException {
    Path file = web.resolve(path);
    Files.writeString(file, Files.readString(file).replaceFirst(pattern, replacement));
  }
}
