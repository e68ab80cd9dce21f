package parley.frontend.v1.groups;

import com.google.protobuf.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.log.GroupRef;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.proto.v1.Series;

/** A group in Berlin in 2027, which Ann manages, and in which Bob has a series that Cy attends. */
final class Club implements AutoCloseable {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  final FakeCluster cluster = new FakeCluster();
  final FakeStore store = cluster.store();
  final Person ann;
  final Person bob;
  final Person cy;
  final GroupRef group;
  long id;

  Club(int logFormat) {
    store.setFormat(logFormat);
    store.setTime(instant("03-12T09:00").toEpochMilli());
    ann = Person.signUp(cluster, "ann", 1);
    bob = Person.signUp(cluster, "bob", 2);
    cy = Person.signUp(cluster, "cy", 3);
    group = store.createGroup("class5b", "ann", "bob", "cy");
  }

  static Instant instant(String local) {
    return LocalDateTime.parse("2027-" + local).atZone(BERLIN).toInstant();
  }

  static String time(String local) {
    return "{ seconds: %d }".formatted(instant(local).getEpochSecond());
  }

  static String local(Timestamp time) {
    return LocalDateTime.ofInstant(SeriesModel.instant(time), BERLIN)
        .toString()
        .substring("2027-".length());
  }

  /** Lets the timer do its work. */
  static void settle() {
    Simulation.advance(Duration.ofSeconds(1));
  }

  void reach(String local) {
    store.setTime(instant(local).toEpochMilli());
    settle();
  }

  Series update(Person user, String fields) {
    Series changed =
        user.call(ParleyGrpc.getUpdateSeriesMethod(), "user: ME id: %d %s".formatted(id, fields));
    settle();
    return changed;
  }

  Series series() {
    return cy.call(ParleyGrpc.getGetSeriesMethod(), "user: ME id: " + id);
  }

  Series.Date date(int number) {
    return series().getDatesList().stream()
        .filter(it -> it.getNumber() == number)
        .findFirst()
        .orElseThrow();
  }

  /** A date that is posted has a star. */
  List<String> starts() {
    return series().getDatesList().stream()
        .map(it ->
            local(it.getEvent().getStartTime())
                + (it.getIndex() == 0 ? "" : "*")
                + (it.getSkipped() ? " off" : ""))
        .toList();
  }

  /** Returns the options of a date, each with its places if it has a limit. */
  List<String> options(int number) {
    return date(number).getOptionsList().stream()
        .map(it -> it.getText() + (it.getPlaces() == 0 ? "" : " " + it.getPlaces()))
        .toList();
  }

  /** Returns the wording of a member's choice. */
  String choice(Person user, int number) {
    Poll poll =
        user.call(ParleyGrpc.getGetPollMethod(), "viewer: ME index: " + date(number).getIndex());
    return poll.getOptions(poll.getOwnChoices(0)).getText();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
