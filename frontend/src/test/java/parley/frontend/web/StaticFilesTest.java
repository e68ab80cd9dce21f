package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.frontend.resources.WebSources;

class StaticFilesTest {
  private static final Path PAGE = Path.of("src/main/resources/parley/frontend/web");

  @Test
  void everyFileOfThePageIsServedAlsoFromSubfolders() throws IOException {
    HttpCaller reader =
        new HttpCaller(Attributes.EMPTY, Runnable::run, null, "http", "", false, false);
    HttpRequest head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
    Request request = new Request(head, reader, Unpooled.EMPTY_BUFFER, null, null);
    StaticFiles files = new StaticFiles(new WebSettings(false, Set.of(), 64, 4_096, false));
    String folder = new PageAssets(WebSources::text).folder();
    try (Stream<Path> all = Files.walk(PAGE)) {
      List<String> names =
          all.filter(Files::isRegularFile).map(file -> PAGE.relativize(file).toString()).toList();
      assertThat(names)
          .anyMatch(name -> name.contains("/"))
          .allMatch(name ->
              files.find(name, request).or(() -> files.find(folder + name, request)).isPresent());
    }
  }
}
