package parley.frontend.fake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;

/**
 * Runs a real Keycloak on loopback, with the realm of {@code keycloak-realm.json}. It stores
 * nothing.
 */
public final class Keycloak implements AutoCloseable {
  public static final String PASSWORD = "correct-horse";
  private static final Path HOME = Path.of("../target/keycloak");
  private static final Path LOG = Path.of("target/keycloak.log");

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private Process process;
  private String origin;

  /** Returns when the realm exists. Call {@link #close} even after a failure. */
  public void start() throws Exception {
    assumeThat(HOME).as("Keycloak, which make target/keycloak fetches").isDirectory();
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    origin = "http://127.0.0.1:" + port;
    ProcessBuilder command =
        new ProcessBuilder(
            HOME.resolve("bin/kc.sh").toString(),
            "start-dev",
            "--cache=local",
            "--db=dev-mem",
            "--http-host=127.0.0.1",
            "--http-port=" + port);
    command
        .environment()
        .putAll(
            Map.of(
                "KC_BOOTSTRAP_ADMIN_USERNAME",
                "admin",
                "KC_BOOTSTRAP_ADMIN_PASSWORD",
                "admin",
                "JAVA_OPTS",
                "-Xmx768m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"));
    process = command.redirectErrorStream(true).redirectOutput(LOG.toFile()).start();
    Awaitility.await("Keycloak starts, see " + LOG)
        .atMost(Duration.ofMinutes(10))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> !process.isAlive() || Files.readString(LOG).contains("Listening on"));
    assertThat(process.isAlive()).as(Files.readString(LOG)).isTrue();
    call(
        "POST",
        "/admin/realms",
        Files.readString(Path.of("src/test/resources/keycloak-realm.json")));
  }

  public String issuer() {
    return origin + "/realms/school";
  }

  /** Creates a simulated cluster that sends real requests to this provider. */
  public FakeCluster cluster(FakePushService push, String... lines) {
    FakeCluster cluster =
        new FakeCluster(
            new MemoryNetwork(push, request -> ((HTTPRequest) request).send()),
            Map.of("oidc", new FakeProvider(issuer()).settings(lines)));
    cluster.store().setTime(System.currentTimeMillis());
    return cluster;
  }

  /** Calls the administration API of the realm. The JSON may use single quotes. */
  public HttpResponse<String> administer(String method, String path, String json) throws Exception {
    return call(method, "/admin/realms/school" + path, json.replace('\'', '"'));
  }

  /** Creates a resource, and returns its path. */
  public String create(String path, String json) throws Exception {
    return path
        + administer("POST", path, json)
            .headers()
            .firstValue("location")
            .orElseThrow()
            .replaceFirst(".*/", "/");
  }

  private HttpResponse<String> call(String method, String path, String json) throws Exception {
    String grant =
        send(HttpRequest.newBuilder(
                    URI.create(origin + "/realms/master/protocol/openid-connect/token"))
                .header("content-type", "application/x-www-form-urlencoded")
                .POST(
                    HttpRequest.BodyPublishers.ofString(
                        "grant_type=password&client_id=admin-cli&username=admin&password=admin")))
            .body();
    return send(
        HttpRequest.newBuilder(URI.create(origin + path))
            .header("authorization", "Bearer " + JSONObjectUtils.parse(grant).get("access_token"))
            .header("content-type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(json)));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    HttpResponse<String> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode())
        .as("%s: %s", response.uri(), response.body())
        .isBetween(200, 299);
    return response;
  }

  @Override
  public void close() {
    if (process != null) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
  }
}
