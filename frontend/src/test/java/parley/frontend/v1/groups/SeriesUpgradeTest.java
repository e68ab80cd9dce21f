package parley.frontend.v1.groups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.v1.groups.Club.local;
import static parley.frontend.v1.groups.Club.time;
import static parley.frontend.v1.groups.Person.assertRefused;

import com.google.common.io.Resources;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParsedCalendar;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.NeededFormat;
import parley.log.Poll;
import parley.log.RecordKind;
import parley.log.SeriesRecords;
import parley.log.Standing;
import parley.proto.records.StoredSeries;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;

/**
 * Continues a series from the entries that release 1.5 wrote. It has five Tuesdays at 17:30. Bob
 * has moved and reworded date 2, given the dates from 1 another location and the option "Late", and
 * skipped date 3. The post of date 0 is postponed, and Cy has chosen its own option. The timer has
 * claimed date 1.
 */
@Tag("exhaustive")
class SeriesUpgradeTest {
  private static final int FORMAT_OF_1_5 = 36;
  private static final int CLAIMED = 25;
  private static final int POSTED = 28;

  @AutoClose private final Club club = new Club(FORMAT_OF_1_5);
  private final FakeStore store = club.store;

  private void replayUpTo(long last) throws IOException {
    // No timer may write between the entries.
    store.holdCommits();
    for (String line : Resources.readLines(getClass().getResource("series-1.5.txt"), UTF_8)) {
      String[] words = line.split(" ", -1);
      if (!line.startsWith("#") && Long.parseLong(words[0]) <= last) {
        Entry entry = EntryCodec.decode(Base64.getDecoder().decode(words[2])).get(0);
        assertThat(store.commitIn(entry.group(), entry.deed(), entry.command()))
            .isEqualTo(Long.parseLong(words[0]));
      }
    }
    store.release();
    club.id = 14_023_850_398L;
    club.reach("03-17T17:32");
  }

  private StoredSeries record() {
    return SeriesRecords.decode(store.records("bob", RecordKind.SERIES).get(0)).orElseThrow();
  }

  private List<String> calendar() throws Exception {
    Person cy = new Person("cy", club.cluster.groupClient(3, "Bearer " + store.signIn("cy")));
    String token =
        cy.call(ParleyGrpc.getCreateScriptTokenMethod(), "user: ME label: 'x' access: CALENDAR")
            .getToken();
    String file = club.cluster.browser(2).get("/hooks/" + token + "/calendar.ics").body();
    return ParsedCalendar.events(file).stream()
        .map(it -> it.get("UID") + " " + it.get("DTSTART"))
        .toList();
  }

  /** Release 1.5 showed the same. */
  private void assertDatesAnswersAndIds() throws Exception {
    assertThat(club.starts())
        .containsExactly(
            "03-18T17:30*", "03-23T17:30*", "03-31T16:00", "04-06T17:30 off", "04-13T17:30");
    assertThat(club.series().getDatesList())
        .map(it -> it.getText() + " " + local(it.getDeadlineTime()))
        .containsExactly(
            "Training 03-16T12:00",
            "Training 03-23T12:00",
            "Match 03-31T10:30",
            "Training 04-06T12:00",
            "Training 04-13T12:00");
    assertThat(club.choice(club.cy, 0)).isEqualTo("I can drive");
    assertThat(calendar())
        .containsExactly(
            "parley-14023850398.0-1804838400090 20270318T163000Z",
            "parley-14023850398.1-1804838400090 20270323T163000Z",
            "parley-14023850398.2-1804838400090 20270331T140000Z",
            "parley-14023850398.3-1804838400090 20270406T153000Z",
            "parley-14023850398.4-1804838400090 20270413T153000Z");
  }

  @ParameterizedTest
  @ValueSource(ints = {CLAIMED, POSTED})
  void itGoesOnPostingInAFormThatOlderHostsRead(int last) throws Exception {
    replayUpTo(last);
    assertDatesAnswersAndIds();
    StoredSeries before = record();

    club.reach("03-26T09:00");
    store.setStanding("bob", Standing.SUSPENDED);
    club.reach("04-08T09:00");

    List<Command> log = LongStream.rangeClosed(1, store.index()).mapToObj(store::command).toList();
    assertThat(log).allMatch(it -> NeededFormat.of(it) <= FORMAT_OF_1_5);
    assertThat(log.stream().flatMap(it -> Poll.in(it).stream()))
        .map(it -> it.sheet().orElseThrow().getSeries())
        .allMatch(it -> it.getOptionIdsCount() == 0)
        .map(it -> it.getNumber())
        .containsExactly(0, 1, 2);
    assertThat(record().getStoppedMs()).isPositive();
    var after = record().toBuilder().setRevision(before.getRevision());
    assertThat(after.clearStoppedMs().clearTold().removePosts(2).build()).isEqualTo(before);
  }

  @Test
  void aChangeWaitsForTheUpgradeAndThenConvertsTheRecord() throws Exception {
    replayUpTo(CLAIMED);
    String change =
        "number: 0 following: true options { places: 5 } options { position: 3 text: 'Injured' }";
    long index = store.index();
    assertRefused(ErrorReason.UPGRADE_PENDING, () -> club.update(club.bob, change));
    assertRefused(
        ErrorReason.UPGRADE_PENDING,
        () -> club.ann.call(ParleyGrpc.getEndSeriesMethod(), "user: ME id: " + club.id));
    assertThat(store.index()).isEqualTo(index);

    store.setFormat(EntryCodec.FORMAT);
    Club.settle();
    club.update(club.ann, change);

    assertThat(record().getChangesList()).isEmpty();
    assertDatesAnswersAndIds();
    assertThat(club.series().getLastDay()).isEqualTo("2027-04-13");
    assertThat(club.options(0)).containsExactly("Yes 5", "No", "I can drive 1", "Injured");
    assertThat(List.of(club.options(1), club.options(4)))
        .containsOnly(List.of("Yes 5", "No", "Late", "Injured"));
  }

  @Test
  void aPostCanBeCorrectedBeforeTheUpgrade() throws Exception {
    replayUpTo(CLAIMED);
    StoredSeries before = record();
    String move = "user: ME index: %d event { start_time %s }";

    club.bob.call(
        ParleyGrpc.getUpdateSheetMethod(),
        move.formatted(club.date(1).getIndex(), time("04-20T17:30")));

    assertThat(club.starts()).contains("04-20T17:30*");
    assertThat(record()).isEqualTo(before);

    assertThat(club.series().getLastDay()).isEqualTo("2027-04-20");
    store.setFormat(EntryCodec.FORMAT);
    Club.settle();
    assertThat(club.update(club.bob, "number: 4 skipped: true").getLastDay())
        .isEqualTo("2027-04-20");
  }

  @Test
  void itsStopAfterTheUpgradeTellsTheMembers() throws Exception {
    replayUpTo(CLAIMED);
    store.setFormat(EntryCodec.FORMAT);
    store.setStanding("bob", Standing.SUSPENDED);
    club.reach("03-26T09:00");

    String request = "user: ME known_kinds: 'SERIES_CHANGED' kinds: SERIES_CHANGED";
    assertThat(
            club.cy.call(ParleyGrpc.getListNotificationsMethod(), request).getNotificationsList())
        .map(it -> it.getDates().getRemoved())
        .containsExactly(2);
  }
}
