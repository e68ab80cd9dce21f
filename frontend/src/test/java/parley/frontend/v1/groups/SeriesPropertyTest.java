package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.v1.groups.SeriesModel.AUTHOR;
import static parley.frontend.v1.groups.SeriesModel.DONE;
import static parley.frontend.v1.groups.SeriesModel.instant;
import static parley.frontend.v1.groups.SeriesModel.time;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.UncheckedExecutionException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.rpc.ErrorInfo;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import parley.frontend.error.ApiError;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.frontend.v1.groups.SeriesModel.Date;
import parley.frontend.v1.groups.SeriesModel.Option;
import parley.frontend.v1.groups.SeriesModel.Outcome;
import parley.log.Command;
import parley.proto.v1.AnswerSheetRequest;
import parley.proto.v1.DeletePostRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListUpcomingResponse.Entry;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.Series;
import parley.proto.v1.SeriesDate;
import parley.proto.v1.Sheet;
import parley.proto.v1.UpdateSeriesRequest;
import parley.proto.v1.UpdateSheetRequest;
import parley.proto.v1.UpdateSheetRequest.OptionChange;

/**
 * Plays random changes, answers, races, kills and jumps of the clock on a series that spans a
 * change of the clocks. After each step, the series, its posts and Upcoming must be those of the
 * {@link SeriesModel}. The properties {@code series.from} and {@code series.seeds} choose the
 * seeds.
 *
 * <p>The test's times are quarters of an hour, and the clock stands between two of them. So no
 * result depends on the seconds that a step takes.
 */
@Tag("exhaustive")
class SeriesPropertyTest {
  private static final int STEPS = 40;
  private static final List<String> ZONES =
      List.of("Europe/Berlin", "America/New_York", "Australia/Lord_Howe", "America/Santiago");
  private static final List<String> MEMBERS = List.of("cy", "dee", "eve");
  private static final Duration QUARTER = Duration.ofMinutes(15);
  private static final Duration OFF_QUARTER = Duration.ofMinutes(7);
  private static final String UNKNOWN = "interrupted";

  /** A call, and what it does to the model. */
  private record Act(
      String user, MethodDescriptor<?, ?> method, Message request, Consumer<SeriesModel> effect) {}

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Map<String, String> tokens = new HashMap<>();
  private final Table<Integer, String, ParleyClient> clients = HashBasedTable.create();
  private final List<Integer> hosts = new ArrayList<>(List.of(1, 2, 3));
  private final Map<Integer, Long> indexes = new TreeMap<>();
  private final List<String> steps = new ArrayList<>();
  private Random random;
  private SeriesModel model;
  private Series series;
  private SeriesDate.Builder calendarId;
  private int primary = 1;

  static LongStream seeds() {
    long from = Long.getLong("series.from", 0);
    return LongStream.range(from, from + Long.getLong("series.seeds", 25));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theClusterAgreesWithTheModel(long seed) {
    // Neighbouring seeds would begin with similar numbers.
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    try {
      create();
      for (int step = 0; step < STEPS; step++) {
        agreeWithOneOf(step());
      }
      assertThat(LongStream.rangeClosed(1, store.index()).mapToObj(store::command))
          .filteredOn(Command.Post.class::isInstance)
          .as("one post for each date")
          .hasSize(indexes.size());
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(
          "seed %d: %s\nafter\n%s".formatted(seed, e, String.join("\n", steps)), e);
    }
  }

  private void create() {
    ZoneId zone = ZoneId.of(pick(ZONES));
    Instant season = Instant.parse(pick(List.of("2027-01-01T00:00:00Z", "2027-07-01T00:00:00Z")));
    var change = zone.getRules().nextTransition(season);
    LocalDateTime odd = change.isGap() ? change.getDateTimeBefore() : change.getDateTimeAfter();
    int everyWeeks = pick(List.of(1, 1, 2));
    LocalDateTime first =
        odd.plusMinutes(15L * pick(List.of(0, 1, -2, -32, 64, 160)))
            .minusWeeks((long) everyWeeks * random.nextInt(1, 4));
    model = new SeriesModel(zone, first, everyWeeks, pick(List.of(3, 6, 13, 28)));
    model.lastDay = first.toLocalDate().plusDays(random.nextInt(20, 70));
    model.create(length(), Duration.ofHours(pick(List.of(0, 1, 30, 71))));
    Date date = model.dates.get(0);
    setTime(date.begins.minus(Duration.ofDays(random.nextInt(1, 9))).plus(OFF_QUARTER));
    for (String user : List.of("ann", AUTHOR, "cy", "dee", "eve")) {
      tokens.put(user, "Bearer " + store.signUp(user));
    }
    store.createGroup("club", "ann", AUTHOR, "cy", "dee", "eve");
    hosts.forEach(cluster::frontend);
    String request =
        """
        group: 'club' every_weeks: %d days_ahead: %d last_day: '%s' post { author: 'bob' text: 'Training' request_id: 'a'
        poll { options: ['yes 0', 'maybe 0'] sheet { names: READERS places: [2, 0] end_time { %s } event { %s } } } }\
        """
            .formatted(
                everyWeeks,
                model.daysAhead,
                model.lastDay,
                text(time(date.deadline)),
                text(event(date.begins, date.ends, "Gym")));
    steps.add(request);
    series = client(1, AUTHOR).call(ParleyGrpc.getCreateSeriesMethod(), request);
    agreeWithOneOf(List.of(model));
  }

  /** Takes a step, and returns the states that may follow it. */
  private List<SeriesModel> step() {
    int kind = random.nextInt(20);
    if (kind < 6) {
      return play(updateSeries());
    } else if (kind < 11 && !model.posts().isEmpty()) {
      return play(kind < 9 ? answer() : random.nextInt(12) == 0 ? delete() : updateSheet());
    } else if (kind < 14) {
      return raceWithChange();
    } else if (kind < 17) {
      return interrupt(model.posts().isEmpty() || kind < 16 ? updateSeries() : updateSheet());
    }
    int days = pick(List.of(1, 1, 4, 4, 8, 8, 8, 25, -10));
    setTime(model.now.plus(QUARTER.multipliedBy((long) (random.nextDouble() * days * 96))));
    if (random.nextBoolean()) {
      long index = store.index() + random.nextInt(1, 4);
      long endNanos = Simulation.platform().nanoTime() + Duration.ofMillis(300).toNanos();
      Simulation.stepUntil(
          () -> store.index() >= index || Simulation.platform().nanoTime() > endNanos);
      kill(primary);
    }
    return List.of(model);
  }

  private void setTime(Instant now) {
    steps.add("the time is %s, %s in %s".formatted(now, model.local(now), model.zone));
    model.now = now;
    store.setTime(now.toEpochMilli());
  }

  private List<SeriesModel> play(Act act) {
    Outcome outcome = model.call(act.effect());
    if (act.request() instanceof UpdateSeriesRequest request && random.nextBoolean()) {
      Message preview = request.toBuilder().setValidateOnly(true).build();
      Act validate = new Act(act.user(), act.method(), preview, act.effect());
      assertThat(reply(begin(validate, pick(hosts)))).isIn(outcome.replies());
      agreeWithOneOf(List.of(model));
    }
    assertThat(reply(begin(act, pick(hosts)))).isIn(outcome.replies());
    return List.of(outcome.model());
  }

  /** Lets something else and a change read the same state, and then both write. */
  private List<SeriesModel> raceWithChange() {
    Optional<Instant> due =
        model.dates.stream()
            .filter(it -> it.isOn() && !it.isPosted && !model.hasBegun(it))
            .map(model::due)
            .min(Instant::compareTo);
    if (due.isPresent() && (model.posts().isEmpty() || random.nextInt(3) == 0)) {
      return raceWithPosting(due.get());
    } else if (model.posts().isEmpty()) {
      return List.of(model);
    }
    Act other = random.nextBoolean() ? answer() : updateSheet();
    Act change = updateSeries();
    // Without `replaces`, an UpdateSheet means whichever option then has its position.
    boolean isChangeFirst =
        random.nextBoolean()
            && !(other.request() instanceof UpdateSheetRequest it && it.getOptionsCount() > 0);
    List<Act> acts = isChangeFirst ? List.of(change, other) : List.of(other, change);
    steps.add("two calls read before either writes");
    store.holdCommits();
    List<Future<?>> calls = new ArrayList<>();
    for (Act act : acts) {
      calls.add(begin(act, hosts.get(calls.size())));
      Simulation.settle();
    }
    store.release();
    List<String> replies = calls.stream().map(this::reply).toList();
    List<SeriesModel> orders = new ArrayList<>();
    for (int first = 0; first < 2; first++) {
      int second = 1 - first;
      after(model, acts.get(first), replies.get(first))
          .flatMap(it -> after(it, acts.get(second), replies.get(second)))
          .ifPresent(orders::add);
    }
    assertThat(orders).as("an order of both calls that explains their replies").isNotEmpty();
    return orders;
  }

  private List<SeriesModel> raceWithPosting(Instant due) {
    steps.add("a change reads before the timer writes");
    store.holdCommits();
    setTime(due.plus(OFF_QUARTER));
    Simulation.runUntil(() -> store.waiting() > 0);
    Act change = updateSeries();
    Future<?> call = begin(change, pick(hosts));
    Simulation.settle();
    store.release();
    String reply = reply(call);
    List<SeriesModel> orders = new ArrayList<>();
    after(model.call(SeriesModel::postDueDates).model(), change, reply).ifPresent(orders::add);
    after(model, change, reply).ifPresent(orders::add);
    assertThat(orders).as("an order that explains the reply").isNotEmpty();
    return orders;
  }

  /** Returns the state after a call in a race, if its reply is possible. */
  private static Optional<SeriesModel> after(SeriesModel before, Act act, String reply) {
    Outcome outcome = before.call(act.effect());
    return reply.startsWith(ErrorReason.EDIT_CONFLICT.name())
        ? Optional.of(before)
        : Optional.of(outcome.model()).filter(any -> outcome.replies().contains(reply));
  }

  private List<SeriesModel> interrupt(Act act) {
    int host = pick(hosts);
    int revision = series.getRevision();
    long index = store.index();
    // The kill comes after some tasks of the simulation, at the latest just after the write.
    AtomicInteger tasks = new AtomicInteger(random.nextInt(100));
    Future<?> call = begin(act, host);
    Simulation.stepUntil(
        () -> tasks.decrementAndGet() < 0 || store.index() > index || call.isDone());
    kill(host);
    String reply = reply(call);
    Outcome outcome = model.call(act.effect());
    if (!reply.equals(UNKNOWN)) {
      assertThat(reply).isIn(outcome.replies());
      return List.of(outcome.model());
    }
    Simulation.advance(Duration.ofSeconds(1));
    return readSeries().getRevision() > revision
        ? List.of(outcome.model())
        : List.of(model, outcome.model());
  }

  private void kill(int frontend) {
    int kind = random.nextInt(4);
    if (kind < 2) {
      steps.add("the frontend of host %d is killed".formatted(frontend));
      clients.row(frontend).values().forEach(ParleyClient::close);
      clients.row(frontend).clear();
      cluster.stop(frontend);
      cluster.frontend(frontend);
      return;
    }
    int old = primary;
    primary = pick(hosts.stream().filter(it -> it != old).toList());
    if (kind == 2 && hosts.size() == 3) {
      steps.add("the primary is killed");
      hosts.remove(Integer.valueOf(old));
      store.killPrimary(primary, true);
    } else {
      steps.add("another host becomes the primary");
      store.changePrimary(primary);
    }
  }

  private Act updateSeries() {
    String user = pick(List.of(AUTHOR, AUTHOR, "ann"));
    var request = UpdateSeriesRequest.newBuilder().setUser(user).setId(series.getId());
    List<Date> near =
        model.dates.stream()
            .filter(it -> it.exists && !model.isFinal(it) && !it.isDeleted)
            .limit(5)
            .toList();
    Date date = pick(near.isEmpty() || random.nextInt(12) == 0 ? model.dates.subList(0, 12) : near);
    LocalDateTime start = date.start;
    for (int fields = pick(List.of(1, 1, 2, 3)); fields > 0; fields--) {
      int field = near.isEmpty() ? 0 : random.nextInt(11);
      if (field == 0) {
        request.setLastDay(lastDay());
        continue;
      }
      request.setNumber(date.number).setFollowing(random.nextInt(5) < 3);
      switch (field) {
        case 1, 2 -> {
          start = moved(date.start);
          request.setStartTime(time(model.at(start)));
        }
        case 3 -> request.setDurationMinutes((int) length().toMinutes());
        case 4 ->
            request.setDeadlineTime(
                time(model.at(start.minusHours(pick(List.of(-1, 0, 2, 26, 50, 150))))));
        case 5 -> request.setLocation(pick(List.of("Gym", "Pitch", "")));
        case 6 -> request.setText(pick(List.of("Training", "Match")));
        case 7 -> request.setSkipped(random.nextBoolean()).setFollowing(random.nextInt(6) == 0);
        default -> request.clearOptions().addAllOptions(options(date));
      }
    }
    if (request.getOptionsCount() > 0) {
      request.setReplaces(series.getRevision());
    }
    UpdateSeriesRequest built = request.build();
    return new Act(user, ParleyGrpc.getUpdateSeriesMethod(), built, it -> it.updateSeries(built));
  }

  private String lastDay() {
    long days =
        Duration.between(model.first, model.local(model.now)).toDays() + random.nextInt(-8, 70);
    return model.first.toLocalDate().plusDays(Math.max(-1, Math.min(days, 366))).toString();
  }

  private Duration length() {
    return Duration.ofMinutes(pick(List.of(0, 30, 90, 900)));
  }

  private LocalDateTime moved(LocalDateTime start) {
    return start
        .plusDays(pick(List.of(0, 0, 0, 1, -1, 3, -3, 7, -7, 14, 30)))
        .plusMinutes(pick(List.of(0, 0, 30, -60, 360)));
  }

  /** Rewords an option or changes its places, adds one, or does both. */
  private List<OptionChange> options(Date date) {
    List<OptionChange> changes = new ArrayList<>();
    int kind = random.nextInt(5);
    if (kind < 4) {
      int position = random.nextInt(date.options.size());
      var change = OptionChange.newBuilder().setPosition(position);
      String wording = wording(Option.meaning(date.options.get(position).text()));
      changes.add(
          (random.nextBoolean() ? change.setText(wording) : change.setPlaces(random.nextInt(4)))
              .build());
    }
    if (kind > 2) {
      changes.add(
          OptionChange.newBuilder()
              .setPosition(date.options.size())
              .setText(wording(pick(List.of("drive", "injured", "late"))))
              .setPlaces(random.nextInt(3))
              .build());
    }
    return changes;
  }

  private String wording(String meaning) {
    return meaning + " " + random.nextInt(3);
  }

  private Date post() {
    List<Date> open = model.posts().stream().filter(model::isOpen).toList();
    return pick(open.isEmpty() || random.nextInt(5) == 0 ? model.posts() : open);
  }

  private Act updateSheet() {
    Date post = post();
    String user = pick(List.of(AUTHOR, "ann"));
    var request = UpdateSheetRequest.newBuilder().setUser(user).setIndex(indexes.get(post.number));
    switch (random.nextInt(12)) {
      case 0 -> request.setCancel(true);
      case 1 -> request.setEnd(true);
      case 2 -> request.setEndTime(time(post.begins.minus(length())));
      case 3 -> request.setUser(AUTHOR).setText("Training, with shoes");
      case 4, 5, 6 -> {
        Instant start = model.at(moved(post.start));
        request.setEvent(event(start, start.plus(length()), pick(List.of(post.location, "Hall"))));
      }
      default -> request.addAllOptions(options(post));
    }
    UpdateSheetRequest built = request.build();
    return new Act(
        built.getUser(),
        ParleyGrpc.getUpdateSheetMethod(),
        built,
        it -> it.updateSheet(post.number, built));
  }

  private Sheet.Event event(Instant begins, Instant ends, String location) {
    var event =
        Sheet.Event.newBuilder()
            .setStartTime(time(begins))
            .setLocation(location)
            .setTimeZone(model.zone.getId());
    return (ends.equals(begins) ? event : event.setEndTime(time(ends))).build();
  }

  private Act answer() {
    Date post = post();
    String user = pick(MEMBERS);
    long index = indexes.get(post.number);
    int position = random.nextInt(-1, post.options.size());
    var request =
        AnswerSheetRequest.newBuilder()
            .setUser(user)
            .setIndex(index)
            .setReplaces(readPoll(user, index).getSheet().getOwnAnswer())
            .addAllChoices(position < 0 ? List.of() : List.of(position));
    return new Act(
        user,
        ParleyGrpc.getAnswerSheetMethod(),
        request.build(),
        it -> it.answer(user, post.number, position));
  }

  private Act delete() {
    int number = post().number;
    return new Act(
        AUTHOR,
        ParleyGrpc.getDeletePostMethod(),
        DeletePostRequest.newBuilder().setAuthor(AUTHOR).setIndex(indexes.get(number)).build(),
        it -> it.dates.get(number).isDeleted = true);
  }

  private Future<?> begin(Act act, int host) {
    String request = text(act.request());
    steps.add("%s at host %d: %s".formatted(act.method().getBareMethodName(), host, request));
    return client(host, act.user()).begin(act.method(), request);
  }

  /** Returns a reply in the form of {@link Outcome#replies}. */
  private String reply(Future<?> call) {
    String reply;
    try {
      Object response = Futures.getUnchecked(Simulation.finished(call));
      reply =
          DONE
              + (response instanceof Series changed ? changed : Series.getDefaultInstance())
                  .getEffectsList().stream().map(SeriesPropertyTest::describe).toList();
    } catch (UncheckedExecutionException e) {
      steps.add("  " + e.getCause().getMessage());
      Status.Code code = Status.fromThrowable(e).getCode();
      if (code == Status.Code.UNAVAILABLE || code == Status.Code.CANCELLED) {
        return UNKNOWN;
      }
      ErrorInfo info = ApiError.detail(e, ErrorInfo.class).orElseThrow(() -> e);
      reply = info.getReason() + " " + info.getMetadataOrDefault("date", "");
    }
    steps.add("  " + reply);
    return reply;
  }

  private static String describe(Series.Effect effect) {
    return SeriesModel.describeEffect(
        effect.getNumber(),
        effect.getKind(),
        effect.hasOldStartTime() ? instant(effect.getOldStartTime()) : "",
        effect.hasStartTime() ? instant(effect.getStartTime()) : "",
        effect.getPosted());
  }

  /** Waits for the timer, and continues with the state that the cluster shows. */
  private void agreeWithOneOf(List<SeriesModel> states) {
    List<SeriesModel> posted =
        states.stream().map(it -> it.call(SeriesModel::postDueDates).model()).toList();
    List<String> shown = List.of();
    for (int round = 0; round < 40; round++) {
      Simulation.advance(Duration.ofMillis(round == 0 ? 200 : 500));
      shown = shown();
      for (SeriesModel state : posted) {
        if (shown.equals(expected(state))) {
          model = state;
          assertThat(model.dates)
              .as("dates after the last day")
              .noneMatch(it -> it.isOn() && it.start.toLocalDate().isAfter(state.lastDay));
          return;
        }
      }
    }
    List<String> missing = new ArrayList<>(expected(posted.get(0)));
    missing.removeAll(shown);
    shown.removeAll(expected(posted.get(0)));
    throw new AssertionError(
        "only the model has\n%s\nonly the cluster has\n%s"
            .formatted(String.join("\n", missing), String.join("\n", shown)));
  }

  private static List<String> expected(SeriesModel state) {
    List<String> lines = new ArrayList<>(List.of("last day " + state.lastDay));
    for (Date date : state.dates) {
      if (!date.exists || date.isDeleted) {
        continue;
      }
      if (!state.hasBegun(date)) {
        lines.add("GetSeries " + date.describe());
      }
      if (date.isPosted ? !state.isFinal(date) : !state.hasBegun(date)) {
        lines.add("Upcoming " + date.describeEvent());
      }
      if (date.isPosted) {
        lines.add("GetPoll " + date.describe());
      }
      date.answers.forEach(
          (user, it) -> lines.add("Answer #%d %s %s".formatted(date.number, user, it.meaning())));
    }
    lines.sort(null);
    return lines;
  }

  private List<String> shown() {
    series = readSeries();
    List<String> lines = new ArrayList<>(List.of("last day " + series.getLastDay()));
    for (Series.Date date : series.getDatesList()) {
      lines.add("GetSeries " + describe(date));
      if (date.getIndex() != 0) {
        indexes.putIfAbsent(date.getNumber(), date.getIndex());
        assertThat(date.getIndex()).isEqualTo(indexes.get(date.getNumber()));
      }
    }
    ParleyClient reader = client(hosts.get(0), "cy");
    String upcoming = "user: 'cy' with_series: true";
    for (Entry entry : reader.call(ParleyGrpc.getListUpcomingMethod(), upcoming).getEntriesList()) {
      var date =
          Series.Date.newBuilder()
              .setNumber(numberIn(entry.getSeries()))
              .setEvent(entry.getEvent())
              .setDeadlineTime(entry.getEndTime())
              .setSkipped(entry.getCancelled())
              .setIndex(entry.getIndex());
      lines.add("Upcoming " + describeEvent(date.build()));
    }
    for (Post post :
        reader
            .call(ParleyGrpc.getListGroupPostsMethod(), "group: 'club' page_size: 100")
            .getPostsList()) {
      addPost(post, reader, lines);
    }
    lines.sort(null);
    return lines;
  }

  private void addPost(Post post, ParleyClient reader, List<String> lines) {
    long index = post.getIndex();
    Poll poll = readPoll("cy", index);
    int number = numberIn(poll.getSheet().getSeries());
    var date =
        Series.Date.newBuilder()
            .setNumber(number)
            .setText(post.getText().replace("\n\n" + poll.getSheet().getNotice(), ""))
            .setEvent(poll.getSheet().getEvent())
            .addAllOptions(poll.getOptionsList())
            .setDeadlineTime(poll.getEndTime())
            .setSkipped(poll.getSheet().getCancelled())
            .setIndex(index);
    lines.add("GetPoll " + describe(date.build()));
    if (poll.getVoterCount() > 0) {
      String request = "user: 'cy' index: " + index;
      for (var it : reader.call(ParleyGrpc.getListSheetAnswersMethod(), request).getAnswersList()) {
        String meaning = Option.meaning(poll.getOptions(it.getChoices(0)).getText());
        lines.add("Answer #%d %s %s".formatted(number, it.getUser(), meaning));
      }
    }
  }

  /** Returns the number of a date. The rest of its calendar id must be the same for all dates. */
  private int numberIn(SeriesDate date) {
    calendarId = calendarId == null ? date.toBuilder().setId(series.getId()) : calendarId;
    assertThat(date).isEqualTo(calendarId.setNumber(date.getNumber()).build());
    return date.getNumber();
  }

  private static String describe(Series.Date date) {
    List<String> options =
        date.getOptionsList().stream().map(it -> it.getText() + "/" + it.getPlaces()).toList();
    return "%s %s %s".formatted(describeEvent(date), date.getText(), options);
  }

  private static String describeEvent(Series.Date date) {
    Sheet.Event event = date.getEvent();
    return SeriesModel.describeEvent(
        date.getNumber(),
        instant(event.getStartTime()),
        instant(event.hasEndTime() ? event.getEndTime() : event.getStartTime()),
        instant(date.getDeadlineTime()),
        event.getLocation(),
        date.getSkipped(),
        date.getIndex() != 0);
  }

  private Series readSeries() {
    return client(hosts.get(0), "cy")
        .call(ParleyGrpc.getGetSeriesMethod(), "user: 'cy' id: " + series.getId());
  }

  private Poll readPoll(String user, long index) {
    return client(hosts.get(0), user)
        .call(ParleyGrpc.getGetPollMethod(), "viewer: '%s' index: %d".formatted(user, index));
  }

  private ParleyClient client(int host, String user) {
    return clients.row(host).computeIfAbsent(user, it -> cluster.groupClient(host, tokens.get(it)));
  }

  private static String text(Message message) {
    return TextFormat.printer().printToString(message).replaceAll("\\s+", " ");
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
