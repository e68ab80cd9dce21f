package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Deed;
import parley.log.More;
import parley.log.Outcome;
import parley.log.PostCommands.PostKey;
import parley.timelineservice.state.messages.MessageRules;
import parley.timelineservice.state.values.Change;

/**
 * The rules of messages that {@link TalksRandomTest} does not draw: proof, keys, limits and
 * deleting.
 */
class TalksTest extends TimelineTest {
  private long talk;

  @BeforeEach
  void begin() {
    registeredWithUsers("old");
    Stream.of("ann", "bob", "cy")
        .forEach(name -> expect(Outcome.DONE, ClosedCommunity.signUp(name, 0)));
    talk =
        expectProven(Outcome.DONE, message("ann", 0, new PostKey(5, 1), "bob", "cy")).firstIndex();
  }

  private static Command message(String author, long talk, PostKey key, String... others) {
    return new Command.TalkMessage(author, talk, List.of(others), "hi", More.NONE, key);
  }

  @Test
  void nobodyActsInATalkForAUserWhoHasLostThePassword() {
    expectProven(Outcome.DONE, new Command.SetPassword("ann", ""));

    expect(
        Outcome.NOT_PROVEN,
        message("ann", talk, PostKey.NONE, "bob", "cy"),
        new Command.RemoveMessage("ann", talk, talk, List.of("bob", "cy")),
        new Command.MarkRead("ann", 0, 0, 0, talk, talk),
        new Command.LeaveTalk("ann", talk, List.of("bob", "cy"), 0));
  }

  @Test
  void repeatedMessageIsKnownByItsKeyEvenAfterSomebodyHasLeft() {
    Command second = message("ann", talk, new PostKey(5, 2), "bob", "cy");
    expectProven(Outcome.DONE, second, new Command.LeaveTalk("cy", talk, List.of("bob", "ann"), 0));

    expectProven(Outcome.ALREADY_POSTED, second, message("ann", 0, new PostKey(5, 1), "bob", "cy"));
    expectProven(Outcome.NO_SUCH_POST, message("ann", talk, new PostKey(5, 3), "bob", "cy"));
    expectProven(Outcome.DONE, message("ann", talk, new PostKey(5, 3), "bob"));
  }

  @Test
  void messageIsDeletedOnceAndCountsAsNoPost() {
    Command remove = new Command.RemoveMessage("ann", talk, talk, List.of("bob", "cy"));
    expectProven(Outcome.DONE, post("ann", "public"));

    expect(Outcome.NOT_PROVEN, F1, true, new Deed("bob", 0), remove);
    assertThat(expect(Outcome.DONE, F1, true, ClosedCommunity.HOST, remove).changes())
        .contains(new Change.TextRemoved(talk), new Change.PicturesHidden(talk));
    expectProven(Outcome.NO_SUCH_POST, remove);
    assertThat(List.of(timeline.posts(), timeline.community().posts().count())).containsOnly(1L);
    expectProven(Outcome.DONE, message("bob", talk, PostKey.NONE, "ann", "cy"));
  }

  @Test
  void onlyTalksThatTheAuthorHasOpenedLimitNewOnes() {
    expectProven(
        Outcome.DONE,
        Stream.generate(() -> message("ann", 0, PostKey.NONE, "bob"))
            .limit(MessageRules.SEATS_EACH_MAX - 1)
            .toArray(Command[]::new));

    expectProven(Outcome.TOO_MANY, message("ann", 0, PostKey.NONE, "cy"));
    // Bob has as many seats, but has opened none of these talks.
    expectProven(Outcome.DONE, message("bob", 0, PostKey.NONE, "cy"));
    expectProven(
        Outcome.DONE,
        message("cy", 0, PostKey.NONE, "ann"),
        message("ann", talk, PostKey.NONE, "bob", "cy"));
  }
}
