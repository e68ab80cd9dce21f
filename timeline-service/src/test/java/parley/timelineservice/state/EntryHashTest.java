package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.Picture;

/** Hosts of two releases come to the same hash for the same entry (R17). */
class EntryHashTest {

  /** Up to format 4 of the log. */
  private static final List<Command> FORMER_KINDS =
      List.of(
          new Command.CreateUser("ann"),
          new Command.Follow("ann", "bob"),
          new Command.Unfollow("ann", "bob"),
          new Command.Post("ann", "hi", 1, 2, true, new Command.PostKey(3, 4)),
          new Command.RemovePost("ann", 7),
          new Command.RemovePost("ann", 7, true),
          new Command.RemoveUser("ann"),
          new Command.SetProfile("ann", Command.Profile.EMPTY),
          new Command.SetPassword("ann", "hash"),
          new Command.AddToken("ann", new Command.Token(ByteString.EMPTY, "", 1, 2)),
          new Command.RemoveToken("ann", ByteString.EMPTY),
          new Command.MarkRead("ann", 7),
          new Command.MarkRead("ann", 7, 8, 9),
          new Command.React("ann", "bob", 7, Command.React.Kind.BOOST, 8, 9, 1),
          new Command.Mute("ann", "bob", true),
          new Command.Mute("ann", "bob", false, 7),
          new Command.AddPicture("ann", Picture.NONE, 7),
          new Command.RemovePicture("ann", 7));

  @Test
  void formerKindsHaveTheSameHashesForEver() {
    assertThat(
            FORMER_KINDS.stream()
                .mapToLong(command -> EntryHash.hashOf(new Entry(5, 6, true, command)))
                .sum())
        .isEqualTo(-6_509_433_957_112_001_409L);
  }

  @Test
  void choicesOfAVoteCount() {
    assertThat(List.of(List.of(0), List.of(1), List.of(0, 1)))
        .map(choices -> new Command.Vote("ann", "bob", 7, choices, 9, 8, 1))
        .map(vote -> EntryHash.hashOf(new Entry(5, 6, true, vote)))
        .doesNotHaveDuplicates();
  }

  @Test
  void senderAndRuleOfADeedCount() {
    Command remove = new Command.RemovePost("bob", 7);
    assertThat(List.of(Deed.NONE, new Deed("ann", 0), new Deed("ann", 1), new Deed("cy", 1)))
        .map(deed -> EntryHash.hashOf(new Entry(5, 6, true, deed, remove)))
        .doesNotHaveDuplicates();
  }
}
