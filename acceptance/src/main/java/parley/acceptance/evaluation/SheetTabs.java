package parley.acceptance.evaluation;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.Table;
import parley.acceptance.evaluation.reading.ProcessorTime;

/**
 * Measures the CPU time of three hosts in the first minute in which 300 tabs show one sign-up sheet
 * on Home. Tabs that poll, as at hosts of release 1.5, take turns with tabs whose streams watch.
 * They send what {@code store/scheduler.js} and {@code store/ballot.js} would. For one thread.
 */
final class SheetTabs {
  private static final int TABS = 300;
  private static final int TICK_MS = 10;
  private static final int MINUTE_MS = 60_000;
  private static final int WARM_UP_MS = 6_000;
  private static final int EMPTY_MS = 6_000;
  private static final int REFRESH_MS = 2_000;
  private static final int ROUND_MS = 29_000;

  /** All members answer within three minutes. */
  private static final int ANSWER_EVERY_MS = 3 * MINUTE_MS / TABS;

  private static final ProgressWait PATIENCE = new ProgressWait(Duration.ofSeconds(60));

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final LocalCluster hosts;
  private final boolean isBusy;
  private final List<Member> members = new ArrayList<>();

  private SheetTabs(LocalCluster hosts, boolean isBusy) {
    this.hosts = hosts;
    this.isBusy = isBusy;
  }

  static Table run(LocalCluster hosts, boolean isBusy) throws IOException, InterruptedException {
    hosts.addSettings(HttpMembers.SETTINGS);
    hosts.start();
    hosts.awaitServing();
    return new SheetTabs(hosts, isBusy).measure();
  }

  private Table measure() throws InterruptedException {
    populate();
    play(true, WARM_UP_MS);
    play(false, WARM_UP_MS);
    ProcessorTime before = ProcessorTime.of(hosts);
    TimeUnit.MILLISECONDS.sleep(EMPTY_MS);
    double empty = coresSince(before);
    Turn polling = play(false, MINUTE_MS);
    Turn watching = play(true, MINUTE_MS);
    Table table = new Table("tabs", "requests", "messages", "cores", "more than without tabs");
    table.row("none", 0, 0, format(empty), "");
    for (Turn turn : List.of(polling, watching)) {
      table.row(
          turn.watches ? "watching" : "polling",
          turn.requests.size(),
          turn.messages.get(),
          format(turn.cores),
          format(turn.cores - empty));
    }
    return table;
  }

  private static String format(double cores) {
    return "%.3f".formatted(cores);
  }

  private double coresSince(ProcessorTime before) {
    ProcessorTime now = ProcessorTime.of(hosts);
    return now.msSince(before, process -> true) / 1_000 / now.secondsSince(before);
  }

  private void populate() {
    String password = UUID.randomUUID().toString();
    for (int first = 0; first < TABS; first += LocalCluster.COUNT) {
      IntStream.range(first, first + LocalCluster.COUNT)
          .mapToObj(i -> new Member("member" + i, 1 + i % LocalCluster.COUNT, "").signUp(password))
          .toList()
          .forEach(member -> members.add(member.join()));
    }
    Member manager = members.get(0);
    manager.call("POST /v1/groups", "{'user': 'member0', 'group': 'club'}").join();
    for (Member member : members.subList(1, TABS)) {
      manager.call("PUT /v1/groups/club/members/" + member.name, "{'user': 'member0'}").join();
    }
  }

  /** Opens the tabs on a new sheet. Their timers are spread evenly. */
  private Turn play(boolean watches, int durationMs) throws InterruptedException {
    String post =
        """
        {'post': {'author': 'member0', 'text': 'Summer party', 'requestId': '%s', 'poll':
        {'options': ['Yes', 'No', 'Maybe'], 'durationSeconds': 3600, 'sheet': {'names': 'READERS'}}}}
        """
            .formatted(UUID.randomUUID());
    JsonObject sheet = members.get(0).call("POST /v1/groups/club/posts", post).join();
    Turn turn = new Turn(watches, sheet.get("index").getAsString());
    List<Tab> tabs = new ArrayList<>();
    for (Member member : members) {
      tabs.add(new Tab(turn, member, tabs.size()));
    }
    PATIENCE.await("the streams are open", () -> tabs.stream().allMatch(tab -> tab.isOpen));
    ProcessorTime before = ProcessorTime.of(hosts);
    for (int ms = 0; ms < durationMs; ms += TICK_MS) {
      TimeUnit.NANOSECONDS.sleep(
          before.atNanos() + TimeUnit.MILLISECONDS.toNanos(ms) - System.nanoTime());
      for (Tab tab : tabs) {
        tab.tick(ms);
      }
    }
    turn.requests.forEach(CompletableFuture::join);
    turn.cores = coresSince(before);
    int answers = (int) tabs.stream().filter(tab -> tab.hasAnswered).count();
    if (watches) {
      PATIENCE.await(
          "all tabs show all answers", () -> tabs.stream().allMatch(tab -> tab.shows(answers)));
    }
    tabs.forEach(tab -> tab.stream.cancel());
    return turn;
  }

  private static final class Turn {
    final boolean watches;
    final String sheet;
    final List<CompletableFuture<?>> requests = new ArrayList<>();
    final AtomicInteger messages = new AtomicInteger();
    double cores;

    Turn(boolean watches, String sheet) {
      this.watches = watches;
      this.sheet = sheet;
    }
  }

  /** The client's threads pass it the lines of its stream. */
  private final class Tab implements Flow.Subscriber<String> {
    private final Turn turn;
    private final Member member;
    private final int answerMs;
    private final CompletableFuture<?> response;
    private int reloadMs;
    private int roundMs;
    private boolean hasAnswered;
    private volatile Flow.Subscription stream;
    private volatile boolean isOpen;
    private volatile long watchedUntilNanos = System.nanoTime();
    private volatile int voters;

    Tab(Turn turn, Member member, int number) {
      this.turn = turn;
      this.member = member;
      reloadMs = REFRESH_MS * number / TABS;
      roundMs = ROUND_MS * number / TABS;
      answerMs = ANSWER_EVERY_MS * number;
      // Without fewerNotices, a stream watches no poll.
      String path =
          "/v1/users/%s/home/events?withOwn=true&withBoosts=true&withInbox=true&withMessages=true&withFilters=true&fewerNotices=%s"
              .formatted(member.name, turn.watches);
      response =
          client.sendAsync(
              member.request(path).build(), HttpResponse.BodyHandlers.fromLineSubscriber(this));
    }

    boolean shows(int answers) {
      return voters == answers;
    }

    void tick(int ms) {
      if (response.isDone()) {
        throw new IllegalStateException("a stream has ended: " + response.join());
      }
      String post = "/v1/posts/" + turn.sheet;
      if (isBusy && !hasAnswered && ms >= answerMs) {
        hasAnswered = true;
        send("PUT " + post + "/sheet/answers/" + member.name, "{'choices': [0]}");
        roundMs = ms;
      }
      if (ms >= reloadMs && System.nanoTime() - watchedUntilNanos >= 0) {
        reloadMs = ms + REFRESH_MS;
        send("GET " + post + "/poll?viewer=" + member.name, "");
      }
      // Rounds need a write since the last one.
      if (isBusy && ms >= roundMs) {
        roundMs = ms + ROUND_MS;
        send(
            "GET /v1/posts:batchGet?withUsers=true&indexes=%s&viewer=%s"
                .formatted(turn.sheet, member.name),
            "");
      }
    }

    private void send(String route, String json) {
      turn.requests.add(member.call(route, json));
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      stream = subscription;
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(String line) {
      isOpen = true;
      if (line.startsWith("data: ") && line.contains("\"watchedPoll\"")) {
        JsonObject watched = parse(line.substring("data: ".length())).getAsJsonObject("watchedPoll");
        turn.messages.incrementAndGet();
        voters = number(watched.getAsJsonObject("poll"), "voterCount");
        watchedUntilNanos =
            System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(number(watched, "remainingMs"));
      }
    }

    // The next tick finds the end in the response.
    @Override
    public void onError(Throwable why) {}

    @Override
    public void onComplete() {}
  }

  private static int number(JsonObject object, String field) {
    return object.has(field) ? object.get(field).getAsInt() : 0;
  }

  private static JsonObject parse(String json) {
    return JsonParser.parseString(json).getAsJsonObject();
  }

  private final class Member {
    private final String name;
    private final int host;
    private final String token;

    Member(String name, int host, String token) {
      this.name = name;
      this.host = host;
      this.token = token;
    }

    CompletableFuture<Member> signUp(String password) {
      return call("POST /v1/users", "{'name': '%s', 'password': '%s'}".formatted(name, password))
          .thenCompose(
              user ->
                  call(
                      "POST /v1/users/" + name + "/tokens",
                      "{'password': '%s'}".formatted(password)))
          .thenApply(session -> new Member(name, host, session.get("token").getAsString()));
    }

    HttpRequest.Builder request(String path) {
      var request =
          HttpRequest.newBuilder(URI.create("http://" + hosts.web(host) + path))
              .timeout(Duration.ofSeconds(60))
              .header("parley-features", "groups");
      return token.isEmpty() ? request : request.header("authorization", "Bearer " + token);
    }

    /** Takes JSON with single quotes. */
    CompletableFuture<JsonObject> call(String route, String json) {
      String[] words = route.split(" ", 2);
      HttpRequest request =
          request(words[1])
              .header("content-type", "application/json")
              .method(words[0], HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
              .build();
      return client
          .sendAsync(request, HttpResponse.BodyHandlers.ofString())
          .thenApply(
              response -> {
                if (response.statusCode() != 200) {
                  throw new IllegalStateException(response + ": " + response.body());
                }
                return parse(response.body());
              });
    }
  }
}
