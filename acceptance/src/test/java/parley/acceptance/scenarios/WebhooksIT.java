package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.RealHosts;

/**
 * Debian's Alertmanager, HAProxy and nginx work with a webhook as the manual configures them, but
 * on loopback addresses. No log gets the webhook's address.
 */
@Tag("operations")
class WebhooksIT extends SingleHost {
  private static final String PROXIES = "design/operators/https.md";
  private static final String CURL = "curl -sSk --noproxy '*' -H 'Content-Type: application/json' ";

  private final List<CommandRun> servers = new ArrayList<>();
  @TempDir private Path folder;
  private String session = "";
  private String token;

  @AfterEach
  void stopServers() throws Exception {
    for (CommandRun server : servers) {
      server.kill();
      server.await(Apps.APP_TIMEOUT);
    }
  }

  @Test
  void alertmanagerPostsAnAlertAndItsEnd() throws Exception {
    Apps.assumeInstalled(
        "prometheus-alertmanager", "test -x /usr/bin/prometheus-alertmanager", folder);
    createWebhook("alerts");
    String address = freeAddress();
    String config =
        example("design/members/scripts.md", "route:")
            .replace(
                "https://talk.example.org/hooks/TOKEN",
                "http://" + hosts().web(1) + "/hooks/" + token)
            .replaceAll(": (30s|5m)", ": 1s");
    assertThat(config).contains(token);
    start(
        "http://" + address + "/-/ready",
        "/usr/bin/prometheus-alertmanager",
        "--config.file=" + Files.writeString(folder.resolve("alertmanager.yml"), config),
        "--storage.path=" + folder,
        "--web.listen-address=" + address,
        "--web.external-url=http://" + address,
        "--cluster.listen-address=");
    String alert =
        """
        -f http://%s/api/v2/alerts -d '[{"labels": {"alertname": "DiskFull"}, "endsAt": "%d-01-01T00:00:00Z",
          "startsAt": "2020-01-01T00:00:00Z", "annotations": {"summary": "<b>db1</b> is 99%% full"}}]'
        """;
    String rest =
        " DiskFull (http://%s/#/alerts?receiver=parley)\n<b>db1</b> is 99%% full"
            .formatted(address);

    Apps.run(CURL + alert.formatted(address, 2200), folder);
    PATIENCE.await("the alert is posted", () -> !texts("alerts").isEmpty());
    Apps.run(CURL + alert.formatted(address, 2021), folder);
    PATIENCE.await("its end is posted", () -> texts("alerts").size() > 1);

    assertThat(texts("alerts")).containsExactly("[RESOLVED]" + rest, "[FIRING:1]" + rest);
    assertNoFileHasTheToken(hosts().data(1));
  }

  @Test
  void haproxyLogsAllButWebhooks() throws Exception {
    Apps.assumeInstalled("haproxy", "test -x /usr/sbin/haproxy", folder);
    String address = freeAddress();
    String config =
        example(PROXIES, "defaults")
            + "\n  log stdout local0\n  option httplog\n"
            + onLoopback(example(PROXIES, "frontend page").replace("bind :443", "bind " + address));
    Path file = Files.writeString(folder.resolve("haproxy.cfg"), config + "\n");
    CommandRun proxy =
        start(
            "https://" + address + "/livez",
            "/usr/sbin/haproxy",
            "-db",
            "-n",
            "100",
            "-f",
            file.toString());

    postThrough(address, "haproxy", proxy.outputFile());
  }

  @Test
  void nginxLogsAllButWebhooks() throws Exception {
    postThrough(startNginx(), "nginx", folder.resolve("access.log"));
    assertThat(folder.resolve("error.log")).content().contains("GET /livez");
  }

  @Test
  void oneWorkerOfNginxServesMoreTabsThanItsDefaultAllows() throws Exception {
    String address = startNginx();
    List<Path> outputs = new ArrayList<>();
    for (String user : List.of("ada", "ben", "cem")) {
      operate("POST", "/v1/users", "{'name': '%s'}".formatted(user));
      String streams = "'https://%s/v1/users/%s/home/events#[1-200]'".formatted(address, user);
      String options =
          "-i --http1.1 --no-buffer --parallel --parallel-immediate --parallel-max 200 ";
      CommandRun tabs =
          CommandRun.start(List.of("sh", "-c", "exec " + CURL + options + streams), folder);
      servers.add(tabs);
      outputs.add(tabs.outputFile());
    }

    for (Path output : outputs) {
      PATIENCE.await(
          "200 streams are open",
          () -> Files.readString(output).split("HTTP/1.1 200 OK", -1).length > 200);
    }
  }

  /** Returns the address of the web UI. */
  private String startNginx() throws Exception {
    Apps.assumeInstalled("nginx", "test -x /usr/sbin/nginx", folder);
    String address = freeAddress();
    // Without max_fails, only the first request would meet the hosts that are down.
    String site =
        example(PROXIES, "upstream page")
            .replace("listen 443", "listen " + address)
            .replace(":8055;", ":8055 max_fails=0;");
    Path file =
        Files.writeString(
            folder.resolve("nginx.conf"),
            "daemon off; master_process off; pid %s/nginx.pid; %s http { access_log off; %s }"
                .formatted(folder, example(PROXIES, "worker_rlimit_nofile"), onLoopback(site)));
    Path errors = folder.resolve("error.log");
    start(
        "https://" + address + "/livez",
        "/usr/sbin/nginx",
        "-e",
        errors.toString(),
        "-g",
        "error_log " + errors + ";",
        "-c",
        file.toString());
    return address;
  }

  /** Sends good and bad requests, and then an ordinary one, which must be logged. */
  private void postThrough(String proxy, String group, Path log) throws Exception {
    createWebhook(group);
    String hook = CURL + "https://" + proxy + "/hooks/" + token;
    for (String version : List.of("--http1.1", "--http2", "--http1.0 --no-alpn")) {
      assertThat(Apps.run(hook + " -d '{\"text\": \"Hello\"}' " + version, folder)).isEqualTo("ok");
    }
    assertThat(Apps.run(hook + " -d '{'", folder)).contains("MALFORMED_REQUEST");
    assertThat(Apps.run(hook, folder)).contains("METHOD_NOT_ALLOWED");
    Apps.run(CURL + "https://" + proxy + "/readyz", folder);
    PATIENCE.await("the proxy logs", () -> Files.readString(log).contains("/readyz"));

    assertThat(texts(group)).hasSize(3);
    assertNoFileHasTheToken(folder);
    assertNoFileHasTheToken(hosts().data(1));
  }

  private void assertNoFileHasTheToken(Path root) throws Exception {
    CommandRun.Result found =
        CommandRun.start(List.of("grep", "-rlF", token, root.toString()), folder)
            .await(Apps.APP_TIMEOUT);
    assertThat(found.output()).as("files with the token").isEmpty();
    assertThat(found.status()).as(found.errors()).isOne();
  }

  /** Returns the manual's indented block that begins with these words. */
  private static String example(String page, String beginning) throws IOException {
    String text = Files.readString(RealHosts.home().resolve(page));
    int start = text.indexOf("\n    " + beginning);
    return text.substring(start, text.indexOf("\n\n", start)).stripIndent();
  }

  /** Gives a proxy's example a certificate, and three hosts of which only the last one is up. */
  private String onLoopback(String example) throws Exception {
    Apps.run(
        "cd '%s' && openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -keyout parley.key -out parley.pem && cat parley.key >>parley.pem"
            .formatted(folder),
        folder);
    String local =
        example
            .replace("10.0.0.3:8055", hosts().web(1).toString())
            .replaceAll("10\\.0\\.0\\.[12]:8055", freeAddress())
            .replaceAll("/(etc|var/log)/(nginx|haproxy)", folder.toString());
    assertThat(local).doesNotContainPattern(" (?!127\\.)[\\w.]*:\\d|listen (?!127\\.)");
    return local;
  }

  private static String freeAddress() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return "127.0.0.1:" + socket.getLocalPort();
    }
  }

  /** Starts a server, and waits until it has answered as often in a row as a proxy has hosts. */
  private CommandRun start(String url, String... command) throws Exception {
    CommandRun server = CommandRun.start(List.of(command), folder);
    servers.add(server);
    List<String> probe = List.of("sh", "-c", CURL + "-f --fail-early " + (url + " ").repeat(3));
    PATIENCE.await(
        command[0] + " answers",
        () ->
            !server.isRunning()
                || CommandRun.start(probe, folder).await(Apps.APP_TIMEOUT).status() == 0);
    if (!server.isRunning()) {
      server.awaitSuccess(Apps.APP_TIMEOUT);
    }
    return server;
  }

  private void createWebhook(String group) throws Exception {
    String user = group + "-bot";
    String credentials = "{'name': '%s', 'password': '%s'}".formatted(user, PASSWORD);
    operate("POST", "/v1/users", credentials);
    session = call("POST", "/v1/tokens", credentials).get("token").getAsString();
    call("POST", "/v1/groups", "{'user': '%s', 'group': '%s'}".formatted(user, group));
    String request = "{'label': 'test', 'access': 'POST_TO_GROUP', 'group': '%s'}".formatted(group);
    token =
        call("POST", "/v1/users/" + user + "/script-tokens", request).get("token").getAsString();
  }

  private List<String> texts(String group) throws Exception {
    return Stream.ofNullable(
            call("GET", "/v1/groups/" + group + "/posts", "").getAsJsonArray("posts"))
        .flatMap(posts -> posts.asList().stream())
        .map(post -> post.getAsJsonObject().get("text").getAsString())
        .toList();
  }

  private JsonObject call(String method, String path, String json) throws Exception {
    HttpResponse<String> answer =
        send(
            request(1, path)
                .headers("authorization", "Bearer " + session, "parley-features", "groups")
                .method(method, BodyPublishers.ofString(json.replace('\'', '"'))));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return JsonParser.parseString(answer.body()).getAsJsonObject();
  }
}
