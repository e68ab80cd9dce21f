package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only listed reads are compressed, and only for clients that accept it. */
class CompressionTest {
  private static final Response LARGE = Response.json("[" + "\"text\",".repeat(500) + "0]");

  private static Response apply(String route, String accepted, Response response) {
    String[] words = route.split(" ", 2);
    HttpRequest head =
        new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.valueOf(words[0]), words[1]);
    head.headers().add("accept-encoding", accepted);
    return Compression.apply(new Request(head, null, Unpooled.EMPTY_BUFFER, null, null), response);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/v1/users/ann/home?pageSize=30",
        "/v1/users/ann/upcoming",
        "/v1/users:batchGet",
        "/v1/groups/4b/posts",
        "/api/v1/timelines/home"
      })
  void timelinesAndProfilesAreCompressed(String path) throws IOException {
    Response response = apply("GET " + path, "gzip", LARGE);
    assertThat(response.headers())
        .containsEntry("content-encoding", "gzip")
        .containsEntry("vary", "accept-encoding")
        .containsAllEntriesOf(LARGE.headers());
    assertThat(new GZIPInputStream(new ByteArrayInputStream(response.body())))
        .hasBinaryContent(LARGE.body());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "POST /v1/users",
        "POST /v1/users/ann/tokens",
        "POST /v1/invitations",
        "POST /oauth/token",
        "GET /oauth/authorize",
        "GET /oidc/callback",
        "GET /v1/invitations/7/links",
        "GET /v1/users/home/tokens",
        "GET /v1/users/ann/push",
        "GET /v1/users/ann/talks",
        "GET /v1/users/ann/notifications",
        "GET /v1/reports",
        "GET /v1/posts:search",
        "GET /api/v1/conversations",
        "GET /api/v1/notifications",
        "GET /api/v1/push/subscription",
        "GET /v1/users/ann/a-future-route"
      })
  void secretsAndUnlistedRoutesAreNot(String route) {
    assertThat(apply(route, "gzip", LARGE)).isSameAs(LARGE);
  }

  @Test
  void errorsAndSmallResponsesAreNot() {
    for (Response response : List.of(LARGE.withStatus(400), Response.json("{}"))) {
      assertThat(apply("GET /v1/posts", "gzip", response)).isSameAs(response);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'gzip, deflate, br', true",
    "'br, GZIP ; q=0.05', true",
    "gzip;q=1.0, true",
    "gzip;q=0, false",
    "'gzip;q=0.000, br', false",
    "identity, false",
    "'', false"
  })
  void theClientMustAcceptGzip(String accepted, boolean isCompressed) {
    assertThat(apply("GET /v1/posts", accepted, LARGE).headers().containsKey("content-encoding"))
        .isEqualTo(isCompressed);
  }
}
