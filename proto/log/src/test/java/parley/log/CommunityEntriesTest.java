package parley.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.log.CommunitySettings.Joiners;
import parley.proto.store.SetCommunity;
import parley.proto.store.SetStanding;

/** The commands and deeds of a community in the log: encoded, timed, erased and bounded. */
class CommunityEntriesTest {
  private static final ByteString LINK = link(1);
  private static final Picture CAT = new Picture(4, link(2), 640, 480, "a cat", 9);
  private static final Command.Post POST =
      new Command.Post("bob", "rude words", 1, 2, true).with(More.NONE.withPictures(List.of(CAT)));
  private static final ByteString COPY = Command.Report.copyOf(List.of(POST, POST));

  private static ByteString link(int number) {
    return ByteString.copyFromUtf8("%32d".formatted(number));
  }

  private static List<ByteString> links(int count) {
    return IntStream.range(0, count).mapToObj(CommunityEntriesTest::link).toList();
  }

  private static Command settings(String name, String about, List<String> rules, String contact) {
    return new Command.SetCommunity(
        new CommunitySettings(true, Joiners.INVITED, name, about, rules, contact), 1L << 40);
  }

  private static Command.Report report(int posts, String text, ByteString copy, int told) {
    return new Command.Report(
        "ann", "bob", Collections.nCopies(posts, 7L), text, copy, names(told), 0);
  }

  private static Command signUp(ByteString link, int told) {
    return new Command.CreateUser("cy", Command.Profile.EMPTY, "hash", link, names(told), 0);
  }

  private static List<String> names(int count) {
    return Collections.nCopies(count, "dan");
  }

  /** Returns each new kind of entry, and each as large as it may be. */
  private static List<Entry> entries(long timeMs) {
    Stream<Command> ofUsers =
        Stream.of(
            signUp(LINK, 20),
            new Command.SetPassword("cy", "hash", LINK, 0),
            new Command.SetPassword("cy", "hash"),
            new Command.Block("ann", "bob", false),
            new Command.Block("ann", "bob", true),
            report(10, "x".repeat(1_000), COPY, 20));
    String line = "x".repeat(500);
    Stream<Command> deeds =
        Stream.of(
            settings("ö".repeat(200), "x".repeat(2_000), Collections.nCopies(30, line), line),
            settings("", "", List.of("", "No insults"), ""),
            new Command.SetCommunity(CommunitySettings.OPEN, 0),
            new Command.SetStanding("bob", Standing.MEMBER),
            new Command.SetStanding("bob", Standing.SUSPENDED, true),
            new Command.SetStanding("bob", Standing.ADMINISTRATOR),
            new Command.AddLinks(links(1_000), "", 200, 1L << 41, 7),
            new Command.AddLinks(links(1), "bob", 0, 0, 7),
            new Command.RemoveLinks(1L << 40),
            new Command.RemoveLinks(8, 3, true),
            new Command.CloseReport(0),
            new Command.CloseReport(7, "ann", "bob", Command.CloseReport.Result.NO_ACTION),
            new Command.RemovePost("bob", 7),
            POST);
    Deed deed = new Deed(Deed.host(2), 3, timeMs);
    return Stream.concat(
            ofUsers.map(command -> new Entry(5, 1, command.at(timeMs))),
            deeds.map(command -> new Entry(5, 1, true, deed, command.at(timeMs))))
        .toList();
  }

  private static void check(Entry entry) {
    EntryCodec.check(EntryCodec.encode(List.of(entry)), 5, 1, 1);
  }

  @Test
  void everyKindIsTakenAndComesBackAsItWas() {
    entries(7).forEach(CommunityEntriesTest::check);
    assertThat(EntryCodec.decode(EntryCodec.encode(entries(7)))).isEqualTo(entries(7));
  }

  @Test
  void timesAreWrittenIntoDeedsReportsAndUsesOfLinks() {
    byte[] bytes = EntryCodec.encode(entries(0));
    EntryCodec.writeTimes(bytes, 77);
    assertThat(EntryCodec.decode(bytes)).isEqualTo(entries(77));
  }

  @Test
  void closedReportLosesItsTextItsCopyAndItsPictures() {
    Command.Report open = report(2, "look", COPY, 1);
    assertThat(open.copied()).containsExactly(POST, POST);
    assertThat(Picture.shownBy(open)).containsOnly(CAT);

    byte[] bytes = EntryCodec.encode(List.of(new Entry(5, 1, open)));
    byte[] left = EntryCodec.withoutTexts(bytes, (position, user) -> user.equals("ann"));
    assertThat(new String(left, StandardCharsets.UTF_8)).doesNotContain("look", "rude", "a cat");
    Command closed = EntryCodec.decodeAt(left, 0).command();
    assertThat(closed)
        .isEqualTo(report(2, "\0\0\0\0", ByteString.copyFrom(new byte[COPY.size()]), 1));
    assertThat(Picture.shownBy(closed)).isEmpty();
  }

  /** A start reads these entries again, also after their users' texts are gone. */
  @Test
  void erasingLeavesAllFromWhichTheCommunityFollows() {
    List<Entry> whole = entries(7);
    List<Entry> left =
        EntryCodec.decode(EntryCodec.withoutTexts(EntryCodec.encode(whole), (at, user) -> true));
    assertThat(left).extracting(Entry::deed).isEqualTo(whole.stream().map(Entry::deed).toList());
    assertThat(((Command.CreateUser) left.get(0).command()).link()).isEqualTo(LINK);
    assertThat(((Command.SetPassword) left.get(1).command()).link()).isEqualTo(LINK);
    assertThat(left.subList(6, 16)).isEqualTo(whole.subList(6, 16));
  }

  @Test
  void refusesWhatIsLargerOrHasNoWholeLinks() {
    ByteString tooLong = LINK.concat(LINK);
    Picture unnamed = new Picture(4, LINK.substring(25), 640, 480, "", 9);
    Command.Post unshowable = POST.with(More.NONE.withPictures(List.of(unnamed)));
    for (Command command :
        List.of(
            signUp(tooLong, 0),
            signUp(LINK, 21),
            new Command.SetPassword("cy", "hash", tooLong, 0),
            settings("x".repeat(201), "", List.of(), ""),
            settings("", "x".repeat(2_001), List.of(), ""),
            settings("", "", names(31), ""),
            settings("", "", List.of("x".repeat(501)), ""),
            settings("", "", List.of(), "x".repeat(501)),
            new Command.AddLinks(links(0), "", 1, 0, 7),
            new Command.AddLinks(links(2), "", 1, 0, 7, List.of(), List.of("only one")),
            new Command.AddLinks(links(1_001), "", 1, 0, 7),
            new Command.AddLinks(links(2), "bob", 1, 0, 7),
            new Command.AddLinks(links(1), "", -1, 0, 7),
            new Command.AddLinks(List.of(LINK, LINK), "", 1, 0, 7),
            new Command.AddLinks(List.of(ByteString.EMPTY), "", 1, 0, 7),
            report(11, "", COPY, 0),
            report(1, "x".repeat(1_001), COPY, 0),
            report(1, "", ByteString.copyFrom(new byte[(64 << 10) + 1]), 0),
            report(1, "", Command.Report.copyOf(List.of(unshowable)), 0),
            report(1, "", COPY, 21))) {
      assertThatThrownBy(() -> check(new Entry(5, 1, command)))
          .as(command.toString())
          .isInstanceOf(MalformedEntries.class);
    }
    assertThatThrownBy(() -> check(new Entry(5, 1, true, new Deed("x".repeat(1_025), 0), POST)))
        .isInstanceOf(MalformedEntries.class);
  }

  /** Otherwise a later release's switch would read as "everybody". */
  @Test
  void unknownSwitchesAndStandingsAreRefused() {
    for (var entry :
        List.of(
            message().setSetCommunity(SetCommunity.newBuilder().setReadersValue(2)),
            message().setSetCommunity(SetCommunity.newBuilder().setJoinersValue(3)),
            message().setSetStanding(SetStanding.newBuilder().setStandingValue(4)))) {
      assertThatThrownBy(() -> EntryCodec.entry(entry.build()))
          .isInstanceOf(MalformedEntries.class);
    }
  }

  private static parley.proto.store.Entry.Builder message() {
    return parley.proto.store.Entry.newBuilder();
  }
}
