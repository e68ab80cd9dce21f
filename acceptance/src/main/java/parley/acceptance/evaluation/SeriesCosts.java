package parley.acceptance.evaluation;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.Table;
import parley.acceptance.evaluation.reading.ProcessorTime;

/**
 * Measures the CPU time of Upcoming and of a calendar in home pages of the same single host. A
 * member has 20 weekly series of a year, and has answered each posted date. No series begins in the
 * past, so closed single events stand in for their last eight weeks. For one thread.
 */
final class SeriesCosts {
  private static final int SERIES = 20;
  private static final int PAST_WEEKS = 8;
  private static final int WARM_UP_TURNS = 3;
  private static final int TURNS = 3;

  /** With a single request at a time, waking the threads would make a home page look dearer. */
  private static final int AT_ONCE = 8;

  private static final String HOME = "a home page";

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final LocalCluster hosts;
  private String token = "";

  private SeriesCosts(LocalCluster hosts) {
    this.hosts = hosts;
  }

  static Table run(LocalCluster hosts, double seconds) throws IOException, InterruptedException {
    hosts.addSettings(HttpMembers.SETTINGS);
    hosts.startSingleHost();
    SeriesCosts costs = new SeriesCosts(hosts);
    costs.populate();
    return costs.measure(seconds / TURNS);
  }

  private void populate() throws IOException, InterruptedException {
    String password = UUID.randomUUID().toString();
    call("POST /v1/users", "{'name': 'ann', 'password': '%s'}".formatted(password));
    token =
        call("POST /v1/users/ann/tokens", "{'password': '%s'}".formatted(password))
            .get("token")
            .getAsString();
    call("POST /v1/groups", "{'user': 'ann', 'group': 'club'}");
    Instant now = Instant.now().truncatedTo(ChronoUnit.HOURS);
    for (int i = SERIES * PAST_WEEKS; i > 0; i--) {
      String post = "{%s}".formatted(sheet(now.minus(Duration.ofHours(48 + 8L * i))));
      String index = call("POST /v1/groups/club/posts", post).get("index").getAsString();
      answer(index);
      call("PATCH /v1/posts/" + index + "/sheet", "{'user': 'ann', 'end': true}");
    }
    for (int i = 1; i <= SERIES; i++) {
      Instant first = now.plus(Duration.ofHours(7L * i));
      call(
          "POST /v1/series",
          "{%s, 'group': 'club', 'everyWeeks': 1, 'lastDay': '%s'}"
              .formatted(sheet(first), LocalDate.ofInstant(first, ZoneOffset.UTC).plusDays(363)));
    }
    new ProgressWait(Duration.ofSeconds(60))
        .await(
            "only the first dates are open",
            () ->
                posted().stream()
                    .map(it -> it.getAsJsonObject().has("series"))
                    .toList()
                    .equals(Collections.nCopies(SERIES, true)));
    for (JsonElement entry : posted()) {
      answer(entry.getAsJsonObject().get("index").getAsString());
    }
    for (int i = 0; i < 30; i++) {
      call(
          "POST /v1/users/ann/posts",
          "{'text': '%s', 'requestId': '%d'}".formatted(Posting.TEXT, i));
    }
  }

  private static String sheet(Instant start) {
    return """
    'post': {'author': 'ann', 'text': 'Training', 'requestId': '%s', 'poll': {'options': ['Yes', 'No'], 'durationSeconds': 3600,
    'sheet': {'names': 'READERS', 'event': {'startTime': '%s', 'endTime': '%s', 'location': 'Gym', 'timeZone': 'Europe/Berlin'}}}}
    """
        .formatted(UUID.randomUUID(), start, start.plusSeconds(5_400));
  }

  private List<JsonElement> posted() throws IOException, InterruptedException {
    JsonObject page = call("GET /v1/users/ann/upcoming", "");
    return page.has("entries") ? page.getAsJsonArray("entries").asList() : List.of();
  }

  private void answer(String index) throws IOException, InterruptedException {
    call("PUT /v1/posts/" + index + "/sheet/answers/ann", "{'choices': [0]}");
  }

  private record Row(HttpRequest request, int status, List<Double> ms, List<Double> ratios) {
    Row(HttpRequest.Builder request, int status) {
      this(
          request.header("accept-encoding", "gzip").build(),
          status,
          new ArrayList<>(),
          new ArrayList<>());
    }
  }

  private Table measure(double turnSeconds) throws IOException, InterruptedException {
    String secret =
        call("POST /v1/users/ann/script-tokens", "{'label': 'x', 'access': 'CALENDAR'}")
            .get("token")
            .getAsString();
    String calendar = "/hooks/" + secret + "/calendar.ics";
    String upcoming = "/v1/users/ann/upcoming?withSeries=true&withPolls=true";
    // Release 1.5 has no pages, and refuses the parameter.
    boolean hasPages =
        client
                .send(
                    request(upcoming + "&pageSize=20").build(),
                    HttpResponse.BodyHandlers.discarding())
                .statusCode()
            == 200;
    upcoming += hasPages ? "&pageSize=20" : "";
    Map<String, Row> rows = new LinkedHashMap<>();
    rows.put(
        HOME,
        new Row(
            request(
                "/v1/users/ann/home?withOwn=true&withBoosts=true&fewerReplies=true&pageSize=30&withUsers=true"),
            200));
    rows.put("the first screen of Upcoming", new Row(request(upcoming), 200));
    rows.put("the first screen of Events", new Row(request(upcoming + "&group=club"), 200));
    rows.put("a calendar", new Row(request(calendar), 200));
    for (int turn = -WARM_UP_TURNS; turn < TURNS; turn++) {
      // Hosts may still be closing sheets during the warm-up.
      if (turn == 1 - WARM_UP_TURNS) {
        String tag =
            send(request(calendar).build(), 200).headers().firstValue("etag").orElseThrow();
        rows.put(
            "an unchanged calendar", new Row(request(calendar).header("if-none-match", tag), 304));
      }
      ProcessorTime rest = ProcessorTime.of(hosts);
      TimeUnit.MILLISECONDS.sleep(turn < 0 ? 1 : (long) (turnSeconds * 1_000));
      ProcessorTime rested = ProcessorTime.of(hosts);
      double idleMsPerSecond = rested.msSince(rest, process -> true) / rested.secondsSince(rest);
      for (Row row : rows.values()) {
        double ms = cpuMs(row, turnSeconds, idleMsPerSecond);
        if (turn >= 0) {
          row.ms.add(ms);
          row.ratios.add(ms / rows.get(HOME).ms.get(turn));
        }
      }
    }
    Table table = new Table("request", "bytes", "CPU ms", "home pages");
    for (var named : rows.entrySet()) {
      Row row = named.getValue();
      table.row(
          named.getKey(),
          send(row.request, row.status).body().length,
          new Table.Spread(row.ms),
          new Table.Spread(row.ratios));
    }
    return table;
  }

  /** Leaves out what an idle host uses, which would make the cheap requests look dearer. */
  private double cpuMs(Row row, double seconds, double idleMsPerSecond)
      throws IOException, InterruptedException {
    ProcessorTime before = ProcessorTime.of(hosts);
    int count = 0;
    for (;
        System.nanoTime() - before.atNanos() < seconds * TimeUnit.SECONDS.toNanos(1);
        count += AT_ONCE) {
      var pending =
          Stream.generate(
                  () -> client.sendAsync(row.request, HttpResponse.BodyHandlers.ofByteArray()))
              .limit(AT_ONCE)
              .toList();
      for (var response : pending) {
        check(response.join(), row.status);
      }
    }
    ProcessorTime after = ProcessorTime.of(hosts);
    return (after.msSince(before, process -> true) - idleMsPerSecond * after.secondsSince(before))
        / count;
  }

  private HttpRequest.Builder request(String path) {
    var request =
        HttpRequest.newBuilder(URI.create("http://" + hosts.web(1) + path))
            .timeout(Duration.ofSeconds(60))
            .header("parley-features", "groups");
    return token.isEmpty() || path.startsWith("/hooks/")
        ? request
        : request.header("authorization", "Bearer " + token);
  }

  /** Takes JSON with single quotes. */
  private JsonObject call(String route, String json) throws IOException, InterruptedException {
    String[] words = route.split(" ", 2);
    var request =
        request(words[1])
            .header("content-type", "application/json")
            .method(words[0], HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
    return JsonParser.parseString(text(send(request.build(), 200))).getAsJsonObject();
  }

  private HttpResponse<byte[]> send(HttpRequest request, int status)
      throws IOException, InterruptedException {
    return check(client.send(request, HttpResponse.BodyHandlers.ofByteArray()), status);
  }

  private static HttpResponse<byte[]> check(HttpResponse<byte[]> response, int status)
      throws IOException {
    if (response.statusCode() != status) {
      throw new IOException(
          "%s has answered %d: %s"
              .formatted(response.request(), response.statusCode(), text(response)));
    }
    return response;
  }

  private static String text(HttpResponse<byte[]> response) {
    return new String(response.body(), StandardCharsets.UTF_8);
  }
}
