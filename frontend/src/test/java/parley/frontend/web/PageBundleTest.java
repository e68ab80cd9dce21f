package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PageBundleTest {

  @Test
  void holdsEveryModuleAndLinksOnlyItsOwnVersion() {
    JsonObject bundle = pack("");
    JsonObject files = bundle.getAsJsonObject("files");

    assertThat(files.keySet()).contains("style.css", "app.js", "group/view.js", "offline/save.js");
    assertThat(files.getAsJsonObject("index.html").get("text").getAsString())
        .contains("/saved/" + bundle.get("version").getAsString() + "/app.js")
        .doesNotContain("\"/app.js");
  }

  @Test
  void anyChangeIsAnotherVersion() {
    assertThat(pack(" ").get("version")).isNotEqualTo(pack("").get("version"));
  }

  private static JsonObject pack(String change) {
    byte[] json =
        PageBundle.pack(
            "index.html",
            path ->
                new PageBundle.File(
                    "text/plain", read(path) + (path.equals("net.js") ? change : "")));
    return JsonParser.parseString(new String(json, StandardCharsets.UTF_8)).getAsJsonObject();
  }

  private static String read(String path) {
    try (InputStream file = PageBundle.class.getResourceAsStream(path)) {
      assertThat(file).as("the imported file %s", path).isNotNull();
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
