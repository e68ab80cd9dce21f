package parley.acceptance.objects;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.acceptance.objects.Model.Kind;
import parley.acceptance.objects.Model.Row;

/**
 * Plays one {@link Model} in rounds, and records a {@link Register} for each field.
 *
 * <p>In a round, four clients send all rows in a random order, each to a random host. Meanwhile Ann
 * signs a second device out, which also calls. That sign-in is a register, too: a call that
 * succeeds has read "signed in", and one that gets status 401 "signed out". One thread calls it.
 */
public final class Workload {
  private static final int HOSTS = 3;
  private static final int CLIENTS = 4;
  private static final int WRITES_MIN = 4 * CLIENTS;
  private static final int PAUSE_MS_MAX = 30;
  private static final Pattern USER = Pattern.compile("\\w+-(ann|bob)\\d*");
  private static final Pattern VARIABLE = Pattern.compile("\\$([a-zA-Z]\\w*)");

  /** The model with the rows that all others share. */
  private static final String SHARED = "all";

  private final Model model;
  private final Model shared;
  private final Hosts hosts;
  private final Random random;
  private final AtomicLong clock = new AtomicLong();
  private final AtomicLong requests = new AtomicLong();
  private final Map<String, String> variables = new ConcurrentHashMap<>();
  private final Map<String, Register> registers =
      Collections.synchronizedMap(new LinkedHashMap<>());

  /** The values that each row has written or read. */
  private final Map<Row, Set<String>> seen = new ConcurrentHashMap<>();

  /** The last response that was no success, by row. */
  private final Map<Row, String> refusals = new ConcurrentHashMap<>();

  private int round;
  private volatile long signedOutAt;

  private Workload(Model model, Model shared, Hosts hosts, long seed) {
    this.model = model;
    this.shared = shared;
    this.hosts = hosts;
    random = new Random(seed);
    variables.put("model", model.name());
  }

  /**
   * Returns a workload for each model. Their users' names begin with the model's.
   *
   * @param given further variables of the rows. A model that needs a missing one is left out
   */
  public static List<Workload> ofAll(Hosts hosts, long seed, Map<String, String> given) {
    List<Model> all = Model.all();
    Model shared = all.stream().filter(it -> it.name().equals(SHARED)).findFirst().orElseThrow();
    List<Workload> workloads = new ArrayList<>();
    for (Model model : all) {
      boolean needsPush = model.rows().stream().anyMatch(row -> row.body().contains("$endpoint"));
      if (!model.equals(shared) && (!needsPush || given.containsKey("endpoint"))) {
        Workload workload = new Workload(model, shared, hosts, 31 * seed + model.name().hashCode());
        workload.variables.putAll(given);
        workloads.add(workload);
      }
    }
    return workloads;
  }

  /** Returns whether a name is that of a workload's user. */
  public static boolean hasUser(String name) {
    return USER.matcher(name).matches();
  }

  public Model model() {
    return model;
  }

  /**
   * Creates the users and the objects. Call it once, before any fault.
   *
   * @throws IllegalStateException if a host refuses or does not answer
   */
  public void prepare() {
    for (Model source : List.of(shared, model)) {
      for (Row row : source.rows(Kind.ONCE)) {
        Answer answer = create(row);
        if (!answer.isOk()) {
          throw new IllegalStateException("%s: %s".formatted(answer.what(), answer.body()));
        }
      }
    }
  }

  /** Plays one round, unless a fault prevents its preparation. */
  public void playRound() {
    variables.put("round", Integer.toString(++round));
    if (!List.of(shared, model).stream()
        .flatMap(it -> it.rows(Kind.FRESH).stream())
        .allMatch(row -> create(row).isOk())) {
      return;
    }
    signIn()
        .add(
            new Register.Operation(
                Register.Kind.WRITE,
                "true",
                clock.incrementAndGet(),
                clock.incrementAndGet(),
                "the sign-in"));
    signedOutAt = Register.NEVER;
    readAll();
    List<Row> writes = new ArrayList<>();
    while (writes.size() < WRITES_MIN && !model.rows(Kind.SET).isEmpty()) {
      writes.addAll(model.rows(Kind.SET));
    }
    Collections.shuffle(writes, random);
    List<Runnable> clients = new ArrayList<>(List.of(this::signOut, this::takeSteps));
    for (int client = 0; client < CLIENTS; client++) {
      int first = client;
      clients.add(() -> play(writes, first));
    }
    hosts.runAll(clients);
    readAll();
  }

  private void play(List<Row> writes, int first) {
    for (int i = first; i < Math.max(writes.size(), WRITES_MIN); i += CLIENTS) {
      if (i < writes.size()) {
        write(writes.get(i), random.nextBoolean());
      }
      read(any(model.rows(Kind.GET)), random.nextBoolean());
      hosts.pause(random.nextBoolean() ? 0 : random.nextInt(PAUSE_MS_MAX));
    }
  }

  private void takeSteps() {
    for (Row step : model.rows(Kind.STEP)) {
      hosts.pause(random.nextInt(PAUSE_MS_MAX));
      if (!write(step, false)) {
        return;
      }
    }
  }

  private void signOut() {
    hosts.pause(random.nextInt(4 * PAUSE_MS_MAX));
    Row row = any(shared.rows(Kind.REVOKE));
    Answer answer = send(row, "", true);
    signIn().add(answer.asWrite(""));
    signedOutAt = answer.isOk() ? answer.returned() : Register.NEVER;
  }

  private boolean write(Row row, boolean atSecondDevice) {
    String chosen = any(row.values());
    String value = chosen.equals("*") ? "w" + clock.incrementAndGet() : fill(chosen, "");
    Answer answer = send(row, value, atSecondDevice);
    // A write that began after the sign-out must leave no trace.
    if (answer.status() != 401 || answer.called() < signedOutAt) {
      register(row).add(answer.asWrite(value));
    }
    if (answer.isOk()) {
      note(row, value);
    }
    return answer.isOk();
  }

  private void readAll() {
    model.rows(Kind.GET).forEach(row -> read(row, false));
  }

  /** An open community answers many a GET with an ended token as it answers anybody. */
  private void read(Row row, boolean atSecondDevice) {
    boolean needsToken = !row.method().equals("GET") || row.path().startsWith("/v1/users/$ann/");
    Answer answer = send(row, "", atSecondDevice && needsToken);
    if (answer.isOk() || answer.isNegative()) {
      String value = answer.read(fill(row.result(), ""));
      register(row).add(answer.asRead(value));
      note(row, value);
    }
  }

  private Answer create(Row row) {
    Answer answer = send(row, "", false);
    if (answer.isOk()) {
      note(row, "");
    }
    if (answer.isOk() && !row.result().isEmpty()) {
      String[] nameAndPath = row.result().split("=", 2);
      variables.put(nameAndPath[0], answer.read(nameAndPath[1]));
    }
    return answer;
  }

  private Answer send(Row row, String value, boolean atSecondDevice) {
    int host = 1 + random.nextInt(HOSTS);
    boolean isProbe = atSecondDevice && row.caller().equals("ann");
    String path = fill(row.path(), value).replace("[]", "%5B%5D");
    String body = fill(row.body(), value);
    HttpRequest.Builder request =
        hosts
            .request(host, path)
            .method(
                row.method(),
                body.isEmpty()
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofString(body))
            .header(
                "Content-Type",
                body.startsWith("{") || path.startsWith("/v1/")
                    ? "application/json"
                    : "application/x-www-form-urlencoded")
            .header("Parley-Features", "groups");
    switch (row.caller()) {
      case "op" -> request.header("Authorization", hosts.operator(host));
      case "ann", "bob" ->
          request.header(
              "Authorization",
              "Bearer " + variables.get(isProbe ? "secondToken" : row.caller() + "Token"));
      default -> {}
    }
    String what =
        "%s %s %s at host %d"
            .formatted(row.method(), path, row.kind() == Kind.REVOKE ? "" : body, host);
    Answer answer = exchange(host, request.build(), what);
    if (!answer.isOk()) {
      refusals.put(row, answer.body());
    }
    if (isProbe && row.kind() != Kind.REVOKE && (answer.isOk() || answer.status() == 401)) {
      signIn().add(answer.asRead(answer.isOk() ? "true" : ""));
    }
    return answer;
  }

  private Answer exchange(int host, HttpRequest request, String what) {
    requests.incrementAndGet();
    long called = clock.incrementAndGet();
    try {
      HttpResponse<String> response = hosts.send(host, request);
      return new Answer(
          response.statusCode(),
          response.body(),
          called,
          clock.incrementAndGet(),
          what + ", status " + response.statusCode());
    } catch (IOException e) {
      return new Answer(0, e.toString(), called, Register.NEVER, what + ", no answer");
    }
  }

  private String fill(String text, String value) {
    return VARIABLE
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(variable(found.group(1), value)));
  }

  private String variable(String name, String value) {
    return switch (name) {
      case "value" -> value;
      case "unique" -> Long.toString(clock.incrementAndGet());
      default -> Objects.requireNonNull(variables.get(name), () -> "no row has set $" + name);
    };
  }

  private Register signIn() {
    return registers.computeIfAbsent("sign-in " + round, any -> new Register());
  }

  private Register register(Row row) {
    String name = model.rows(Kind.FRESH).isEmpty() ? row.field() : row.field() + " " + round;
    return registers.computeIfAbsent(name, any -> new Register());
  }

  private void note(Row row, String value) {
    seen.computeIfAbsent(row, any -> ConcurrentHashMap.newKeySet()).add(value);
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** Returns how many requests were sent. */
  public long requests() {
    return requests.get();
  }

  /** Describes the first anomaly of each field. Each text begins with the model and the field. */
  public List<String> anomalies() {
    List<String> anomalies = new ArrayList<>();
    registers.forEach((field, register) ->
        register
            .anomaly()
            .ifPresent(found ->
                anomalies.add(
                    "%s %s is not linearizable:%s".formatted(model.name(), field, found))));
    return anomalies;
  }

  /**
   * Returns the rows that prove nothing: requests that never succeeded, and reads that saw no
   * change.
   */
  List<String> idleRows() {
    return model.rows().stream()
        .filter(row -> seen.getOrDefault(row, Set.of()).size() < (row.kind() == Kind.GET ? 2 : 1))
        .map(row -> row + " " + refusals.getOrDefault(row, ""))
        .toList();
  }
}
