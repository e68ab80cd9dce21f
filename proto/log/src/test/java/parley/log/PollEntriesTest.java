package parley.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import parley.proto.store.Sheet;

/** Polls, votes and documents in the log. */
class PollEntriesTest {
  private static final Picture LETTER =
      Picture.ofDocument(ByteString.copyFrom(new byte[32]), "secret.pdf", 9).withUpload(4);
  private static final Poll POLL = poll(List.of("secret a", "secret b"));
  private static final More BOTH = More.NONE.withPoll(POLL).withDocuments(List.of(LETTER));

  private static Poll poll(List<String> options) {
    return new Poll(options, false, true, 99);
  }

  private static Command post(More more) {
    return new Command.Post("ann", "", 0, 0, false).with(more);
  }

  private static Command vote(Integer... choices) {
    return new Command.Vote("ann", "bob", 7, List.of(choices), 99, 8, 0);
  }

  private static Command sheet(int options, int places) {
    Sheet.Builder sheet = Sheet.newBuilder().addAllPlaces(Collections.nCopies(places, 1));
    sheet.getEventBuilder().setLocation("secret gym");
    return post(
        More.NONE.withPoll(
            new Poll(
                Collections.nCopies(options, "a"), true, false, 99, Optional.of(sheet.build()))));
  }

  private static Command answer(int places, Integer... choices) {
    return new Command.Answer(
        "ann", "bob", 7, List.of(choices), Collections.nCopies(places, 1), 99, 1, 8, 9, 0);
  }

  private static Command reminder(int told) {
    return new Command.SheetStep(
        "bob",
        7,
        Command.SheetStep.Kind.REMIND,
        8,
        9,
        3,
        Collections.nCopies(told, "ann"),
        List.of(),
        0,
        "",
        0);
  }

  private static byte[] encode(Command command) {
    return EntryCodec.encode(List.of(new Entry(5, 1, true, command)));
  }

  @Test
  void entriesAreAcceptedStampedAndErased() {
    Poll longest = poll(Collections.nCopies(10, "🙂".repeat(100)));
    for (Command command :
        List.of(
            post(BOTH),
            post(BOTH.withPoll(longest)),
            vote(9, 0),
            sheet(30, 30),
            answer(2, 0, 29),
            answer(0),
            reminder(20),
            new Command.AddPicture("ann", LETTER, 0))) {
      byte[] bytes = encode(command);
      EntryCodec.check(bytes, 5, 1, 1);
      EntryCodec.writeTimes(bytes, 77);
      assertThat(EntryCodec.decodeAt(bytes, 0).command())
          .isEqualTo(command.at(77))
          .isNotEqualTo(command);
      assertThat(EntryCodec.withoutTexts(bytes, (at, user) -> true))
          .asString()
          .doesNotContain("secret");
    }
  }

  @Test
  void entriesBeyondTheLimitsAreRefused() {
    for (Command command :
        List.of(
            vote(),
            vote(1, 1),
            vote(-1),
            vote(10),
            sheet(31, 31),
            sheet(3, 2),
            answer(1, 30),
            answer(1, -1),
            answer(2, 1, 1),
            answer(1, 0, 1),
            reminder(21),
            post(BOTH.withPoll(poll(Collections.nCopies(11, "a")))),
            post(BOTH.withPoll(poll(List.of("a", "b".repeat(101))))),
            post(BOTH.withDocuments(Collections.nCopies(5, LETTER))),
            post(BOTH.withDocuments(List.of(Picture.NONE))),
            new Command.TalkMessage("ann", 0, List.of("bob"), "", BOTH, Command.PostKey.NONE))) {
      assertThatThrownBy(() -> EntryCodec.check(encode(command), 5, 1, 1), "%s", command)
          .isInstanceOf(MalformedEntries.class);
    }
  }

  @Test
  void choicesMustFitThePoll() {
    List<List<Integer>> votes =
        List.of(List.of(), List.of(1), List.of(2), List.of(1, 0), List.of(1, 1));
    assertThat(votes).filteredOn(POLL::allows).containsExactly(List.of(1));
    assertThat(votes)
        .filteredOn(new Poll(POLL.options(), true, false, 99)::allows)
        .containsExactly(List.of(1), List.of(1, 0));
  }

  @Test
  void editNeitherAddsNorRemovesPollOrDocuments() {
    assertThat(More.NONE.withPlaceOf(BOTH)).isEqualTo(BOTH);
    assertThat(BOTH.withPlaceOf(More.NONE)).isEqualTo(More.NONE);
  }

  @Test
  void documentKeepsItsFileButIsNotAPicture() {
    assertThat(Picture.shownBy(post(BOTH))).containsExactly(LETTER).allMatch(Picture::document);
    assertThat(BOTH.pictures()).isEmpty();
  }
}
