package parley.frontend.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.grpc.ServerTransportFilter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.config.Settings;
import parley.frontend.fake.AmbiguousRequests;
import parley.frontend.fake.RawHttp;
import parley.frontend.https.Challenges;
import parley.frontend.https.Port80;

/** Port 80 answers certificate authorities, and sends browsers to HTTPS. */
@Tag("system")
class Port80Test {
  private static final String FOLDER = ".well-known/acme-challenge/";
  private static final String TOKEN = "JD4ybeAJaitD42HoLPZ5c2IKBP_eyvvAh6h6EFHotao";

  @TempDir Path folder;
  private final HttpClient authority = HttpClient.newHttpClient();
  private InetSocketAddress one;
  private InetSocketAddress two;
  private PublicServer server;

  @BeforeEach
  void start() throws IOException {
    server =
        new PublicServer(
            Settings.defaults().clientAnswerMs(),
            ClientLimits.ofThisProcess(0).newMemory(),
            new GrpcServices(1, new ServerTransportFilter() {}, List.of()));
    two = listen("127.0.0.2", List.of());
    one = listen("127.0.0.1", List.of(two));
  }

  /** Takes any free port, because another program may have a fixed one. */
  private InetSocketAddress listen(String address, List<InetSocketAddress> others)
      throws IOException {
    InetSocketAddress own = new InetSocketAddress(address, 0);
    Port80 port80 = new Port80(new Challenges(webroot(own), others), "https://%s"::formatted);
    server.listenForHttp(own, Optional.empty(), port80::serve);
    return new InetSocketAddress(address, Iterables.getLast(server.httpPorts()));
  }

  private Path webroot(InetSocketAddress host) {
    return folder.resolve(host.getHostString());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private HttpResponse<String> ask(InetSocketAddress host, String path, String... headers)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
            URI.create("http://%s:%d%s".formatted(host.getHostString(), host.getPort(), path)));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return authority.send(request.build(), BodyHandlers.ofString());
  }

  @Test
  void anAuthorityFindsAtAnyHostWhatCertbotPutsOnOne() throws Exception {
    Files.writeString(webroot(two).resolve(FOLDER + TOKEN), TOKEN + ".proof");
    for (InetSocketAddress host : List.of(one, two)) {
      HttpResponse<String> answer = ask(host, "/" + FOLDER + TOKEN);
      assertThat(answer.statusCode()).isEqualTo(200);
      assertThat(answer.body()).isEqualTo(TOKEN + ".proof");
    }
    assertThat(ask(one, "/" + FOLDER + TOKEN, "parley-asked-by-host", "yes").statusCode())
        .as("a host that another one asks does not ask further ones")
        .isEqualTo(404);
    assertThat(ask(one, "/" + FOLDER + TOKEN.substring(1)).statusCode()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "../../../secret-of-this-host",
        "..%2F..%2F..%2Fsecret-of-this-host",
        "secret-of-this-host/",
        "secret-of-this-host%00",
        "secret-of-this-host?x",
        "short",
        ""
      })
  void whatIsNoTokenIsNotLookedFor(String token) throws Exception {
    for (Path place : List.of(webroot(one), webroot(one).resolve(FOLDER))) {
      Files.writeString(place.resolve("secret-of-this-host"), "secret");
      Files.writeString(place.resolve("short"), "secret");
    }
    try (RawHttp stranger = new RawHttp(one)) {
      assertThat(
              stranger.send("GET /" + FOLDER + token + " HTTP/1.1\nHost: a.net\n\n").readAnswer())
          .startsWith("HTTP/1.1 404 ");
      assertThat(stranger.isEnded()).isTrue();
    }
  }

  @ParameterizedTest
  @MethodSource(AmbiguousRequests.ALL)
  void ambiguousBodyLengthIsRefusedAndEndsTheConnection(String request) throws Exception {
    try (RawHttp client = new RawHttp(one)) {
      assertThat(client.send(request).readAnswer()).startsWith("HTTP/1.1 400 Bad Request");
      assertThat(client.isEnded()).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET /@ada/7?x=%20 | Host: talk.net    | 307 Temporary Redirect | https://talk.net/@ada/7?x=%20
          POST /v1/users    | host: 10.0.0.1:80 | 307 Temporary Redirect | https://10.0.0.1/v1/users
          GET /             | Host: [fe80::1]   | 307 Temporary Redirect | https://[fe80::1]/
          GET /             | Host: a.net/b     | 400 Bad Request        |
          GET /             | Accept: */*       | 400 Bad Request        |
          GET http://b.net/ | Host: a.net       | 400 Bad Request        |
          """)
  void everybodyElseIsSentToHttps(String request, String header, String status, String location)
      throws Exception {
    try (RawHttp browser = new RawHttp(one)) {
      String answer =
          browser
              .send("%s HTTP/1.1\n%s\nContent-Length: 2\n\n{}".formatted(request, header))
              .readAnswer();
      assertThat(answer).startsWith("HTTP/1.1 " + status);
      assertThat(answer.lines().filter(line -> line.startsWith("location: ")).toList())
          .isEqualTo(location == null ? List.of() : List.of("location: " + location));
      assertThat(browser.isEnded()).isTrue();
    }
  }
}
