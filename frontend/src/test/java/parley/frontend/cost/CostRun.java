package parley.frontend.cost;

import com.google.common.base.Ascii;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.frontend.cost.Row.Option;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeAuthenticator;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeMailServer;
import parley.frontend.fake.FakePasskey;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Photos;
import parley.frontend.fake.Simulation;
import parley.log.RecordKind;
import parley.proto.records.MailRequests;
import parley.proto.v1.ParleyGrpc;

/** Sends rows to one community, and checks their responses. */
final class CostRun implements AutoCloseable {
  /** Not the primary's host, whose background work belongs to no request. */
  static final int HOST = 2;

  private static final Instant NOW = Instant.parse("2030-01-01T12:00:00Z");
  private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");

  /** Public streams poll every 5 s. */
  private static final Duration LIVE_TIME = Duration.ofSeconds(6);

  private final FakePushService push = FakePushService.inMemory();
  private final FakeCluster cluster =
      new FakeMailServer()
          .cluster(
              push,
              Map.of("shareCalls", 1_000_000, "push", true, "pushLocal", Set.of(push.origin())));
  private final Map<String, String> values;
  private final byte[] photo = Photos.jpeg(9, 9);
  private final FakePasskey passkey = new FakePasskey();

  /**
   * @param fill fills the store, and returns the variables of the rows
   */
  CostRun(Function<FakeStore, Map<String, String>> fill) throws IOException {
    FakePhone phone = push.phone();
    cluster.store().setTime(NOW.toEpochMilli());
    // The primary's frontend creates the push key.
    cluster.frontend(1);
    Simulation.advance(Duration.ofSeconds(2));
    cluster.stop(1);
    values = fill.apply(cluster.store());
    values.put("photo", TextFormat.escapeBytes(photo));
    cluster.converter().hold();
    values.put("endpoint", phone.endpoint());
    values.put("p256dh", phone.p256dh());
    values.put("auth", phone.auth());
    cluster.frontend(HOST);
    Simulation.advance(Duration.ofSeconds(2));
  }

  /** Returns the work of each of the first rows. Runs inside a {@link MeteredLoader}. */
  static List<Work> measureFirst(int rows, int size) throws IOException {
    try (CostRun run = new CostRun(store -> Population.fill(store, size))) {
      List<Work> work = new ArrayList<>();
      for (Row row : Row.readAll().subList(0, rows)) {
        run.prepare(row);
        AtomicReference<String> response = new AtomicReference<>();
        work.add(WorkMeter.measure(() -> response.set(run.send(row).finish())));
        run.check(row, response.get());
      }
      return work;
    }
  }

  FakeCluster cluster() {
    return cluster;
  }

  @Override
  public void close() {
    try (push) {
      cluster.close();
    }
  }

  /** Provides the variables that a mailbox, an authenticator app or a browser would provide. */
  void prepare(Row row) throws IOException {
    if (row.request().contains("$emailCode")) {
      MailRequests stored =
          MailRequests.parseFrom(
              cluster.store().records(row.caller(), RecordKind.MAIL_STATE).get(0));
      values.put("emailCode", stored.getPending().getCode());
    } else if (row.request().contains("$oneTimeCode")) {
      values.put(
          "oneTimeCode",
          new FakeAuthenticator(cluster.store(), values.get("secret"), List.of()).code());
    } else if (row.request().contains("$newPasskey")) {
      ParleyClient owner = cluster.parleyClient(HOST, authorization(row));
      String user = "user: '%s'".formatted(row.caller());
      values.put(
          "newPasskey",
          passkey.create(owner.call(ParleyGrpc.getCreatePasskeyOptionsMethod(), user).getJson()));
    } else if (row.request().contains("$usedPasskey")) {
      values.put("usedPasskey", passkey.get(cluster.parleyClient(HOST)));
    }
  }

  /** Fails if a response is not the expected one, and keeps what later rows need of it. */
  void check(Row row, String response) {
    find(row, "^" + row.option(Option.STATUS).orElse("(OK|200) "), response);
    row.option(Option.SHOWS).ifPresent(text -> find(row, text, response));
    row.option(Option.KEEP)
        .map(keep -> keep.split(" "))
        .ifPresent(keep -> {
          String field = "\\b" + keep[1] + "\"?: ?\"?([^\"\\s,]+)";
          values.put(keep[0], find(row, field, response).group(1));
        });
  }

  private static Matcher find(Row row, String regex, String response) {
    Matcher found = Pattern.compile(regex).matcher(response);
    if (!found.find()) {
      throw new AssertionError(
          "%s: expected %s in %s".formatted(row, regex, Ascii.truncate(response, 300, "...")));
    }
    return found;
  }

  /** Sends a request, and runs the hosts until its response has arrived. */
  Exchange send(Row row) {
    Exchange exchange = row.isHttp() ? sendHttp(row) : call(row);
    if (row.option(Option.LIVE).isPresent()) {
      Simulation.settle();
      cluster.store().reply("star", "breaking #hot @ann", 0, "ann");
      cluster.store().reply("ann", "breaking @star", 0, "star");
      Simulation.advance(LIVE_TIME);
    } else if (row.option(Option.OPENS).isPresent()) {
      Simulation.settle();
    } else {
      Simulation.finished(exchange.end());
    }
    return exchange;
  }

  private Exchange call(Row row) {
    ParleyClient client =
        row.caller().equals("-")
            ? cluster.parleyClient(HOST)
            : cluster.groupClient(HOST, authorization(row));
    return Exchange.call(client, row.call(), expand(row, row.request()).split(" ; "));
  }

  private Exchange sendHttp(Row row) {
    String[] words = (expand(row, row.request()) + " ").split(" ", 2);
    Browser browser = cluster.browser(HOST);
    HttpRequest.Builder request = browser.request(words[0]);
    if (!row.caller().equals("-")) {
      request.header("authorization", authorization(row)).header("parley-features", "groups");
    }
    return row.option(Option.UPLOAD).isPresent()
        ? Exchange.upload(browser, request, photo)
        : Exchange.form(browser, request, row.method(), words[1].strip());
  }

  String authorization(Row row) {
    return row.caller().equals("operator")
        ? FakeCluster.OPERATOR
        : expand(row, "Bearer $" + row.caller() + "Token");
  }

  String expand(Row row, String text) {
    return VARIABLE
        .matcher(text)
        .replaceAll(name ->
            Matcher.quoteReplacement(
                Objects.requireNonNull(
                    values.get(name.group(1)),
                    () -> row + ": no earlier row keeps " + name.group())));
  }
}
