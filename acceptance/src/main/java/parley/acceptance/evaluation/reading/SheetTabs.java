package parley.acceptance.evaluation.reading;

import com.google.common.collect.Lists;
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
import parley.common.config.ProcessKind;

/**
 * Measures the CPU time of three hosts in the first minute in which 300 tabs show one sign-up sheet
 * on Home. Tabs that poll, as at hosts of release 1.5, take turns with tabs whose streams watch.
 * They send what {@code store/scheduler.js} and {@code store/ballot.js} would. For one thread.
 */
public final class SheetTabs {
  private static final int TABS = 300;

  /** The host whose frontend makes way while the accounts are written. */
  private static final int LOADER = 3;

  private static final int TICK_MS = 10;
  private static final int MINUTE_MS = 60_000;
  private static final int WARM_UP_MS = 5_000;
  private static final int CLOSING_MS = 2_000;
  private static final int EMPTY_MS = 12_000;
  private static final int ADDED_AT_ONCE = 10;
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

  public static Table run(LocalCluster hosts, boolean isBusy)
      throws IOException, InterruptedException {
    hosts.addSettings("web.plaintext=yes", "share.calls=100000", "share.posts=100000");
    hosts.start();
    hosts.awaitServing();
    return new SheetTabs(hosts, isBusy).measure();
  }

  private Table measure() throws IOException, InterruptedException {
    populate();
    play(false, WARM_UP_MS);
    play(true, WARM_UP_MS);
    Turn polling = play(false, MINUTE_MS);
    Turn empty = new Turn(false, "");
    TimeUnit.MILLISECONDS.sleep(CLOSING_MS);
    ProcessorTime before = ProcessorTime.of(hosts);
    TimeUnit.MILLISECONDS.sleep(EMPTY_MS);
    empty.measure(before, ProcessorTime.of(hosts));
    Turn watching = play(true, MINUTE_MS);
    Table table =
        new Table("tabs", "requests", "messages", "cores", "of frontends", "above no tabs");
    for (Turn turn : List.of(empty, polling, watching)) {
      table.row(
          turn == empty ? "none" : turn.watches ? "watching" : "polling",
          turn.requests.size(),
          turn.messages.get(),
          "%.3f".formatted(turn.cores),
          "%.3f".formatted(turn.frontendCores),
          "%.3f".formatted(turn.cores - empty.cores));
    }
    return table;
  }

  /** Writes the accounts to the log, because hashing their passwords would take minutes. */
  private void populate() throws IOException, InterruptedException {
    hosts.killFrontend(LOADER);
    try (Producer producer = new Producer(hosts.timelineService(hosts.awaitPrimary()))) {
      producer.register(LOADER);
      producer.append(IntStream.range(0, TABS).boxed().flatMap(Dataset::signUp).toList());
    }
    hosts.start(LOADER);
    hosts.awaitServing();
    IntStream.range(0, TABS).mapToObj(Member::new).forEach(members::add);
    Member manager = members.get(0);
    manager.call("POST /v1/groups", "{'user': 'reader0', 'group': 'club'}").join();
    for (List<Member> some : Lists.partition(members.subList(1, TABS), ADDED_AT_ONCE)) {
      some.stream()
          .map(it -> manager.call("PUT /v1/groups/club/members/" + it.name, "{'user': 'reader0'}"))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  /** Opens the tabs on a new sheet. Their timers are spread evenly. */
  private Turn play(boolean watches, int durationMs) throws InterruptedException {
    String post =
        """
        {'post': {'author': 'reader0', 'text': 'Summer party', 'requestId': '%s', 'poll':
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
    turn.measure(before, ProcessorTime.of(hosts));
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
    double frontendCores;

    Turn(boolean watches, String sheet) {
      this.watches = watches;
      this.sheet = sheet;
    }

    void measure(ProcessorTime before, ProcessorTime after) {
      double ms = 1_000 * after.secondsSince(before);
      cores = after.msSince(before, process -> true) / ms;
      frontendCores =
          after.msSince(before, process -> process.processKind() == ProcessKind.FRONTEND) / ms;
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
        JsonObject watched =
            parse(line.substring("data: ".length())).getAsJsonObject("watchedPoll");
        turn.messages.incrementAndGet();
        voters = number(watched.getAsJsonObject("poll"), "voterCount");
        if (number(watched, "remainingMs") > 0) {
          watchedUntilNanos =
              System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(number(watched, "remainingMs"));
        }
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

    Member(int number) {
      name = Dataset.name(number);
      host = 1 + number % LocalCluster.COUNT;
      token = Dataset.token(number);
    }

    HttpRequest.Builder request(String path) {
      return HttpRequest.newBuilder(URI.create("http://" + hosts.web(host) + path))
          .timeout(Duration.ofSeconds(60))
          .header("parley-features", "groups")
          .header("authorization", "Bearer " + token);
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
          .thenApply(response -> {
            if (response.statusCode() != 200) {
              throw new IllegalStateException(response + ": " + response.body());
            }
            return parse(response.body());
          });
    }
  }
}
