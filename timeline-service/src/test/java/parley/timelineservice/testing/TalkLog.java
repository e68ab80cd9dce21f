package parley.timelineservice.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.More;
import parley.log.TokenDigest;
import parley.timelineservice.state.Script;
import parley.timelineservice.state.accounts.Indexed;
import parley.timelineservice.state.accounts.Phones;
import parley.timelineservice.state.community.Community;

/** A log with a talk, an edited post and a phone, and what follows from it. */
public final class TalkLog {

  public static final String ACCESS_TOKEN = "secret token";

  private static final long TALK = 4;
  private static final ByteString TOKEN = ByteString.copyFrom(new byte[32]);
  private static final Command.SetPushKey KEY =
      new Command.SetPushKey(ByteString.copyFromUtf8("secret key"), TOKEN);

  private TalkLog() {}

  /** Returns a slot for each command, and an empty one at the end. */
  public static List<List<Entry>> batches() {
    Script script = Script.of(7, 1);
    Stream.of(
            user("ann"),
            user("bob"),
            user("cy"),
            message("ann", 0, "bob", "cy"),
            message("bob", TALK, "ann", "cy"),
            new Command.MarkRead("ann", 0, 0, 0, TALK, 5),
            new Command.RemoveMessage("ann", TALK, TALK, List.of("bob", "cy")),
            new Command.LeaveTalk("cy", TALK, List.of("ann", "bob"), 1),
            new Command.Post("ann", "mistyped", 1, 0, true),
            new Command.EditPost("ann", 9, "corrected", More.NONE),
            KEY,
            new Command.AddToken("ann", new Command.Token(TOKEN, "phone", 1, Long.MAX_VALUE)),
            push("secret old phone", ACCESS_TOKEN),
            push("secret phone", ACCESS_TOKEN),
            new Command.MarkPushed(12),
            new Command.MarkPushed(14))
        .forEach(command -> script.add(Deed.NONE, command));
    return Stream.of(
            Stream.of(Script.register(7, 1, 0)),
            script.entries().stream().map(List::of),
            Stream.of(List.<Entry>of()))
        .flatMap(slots -> slots)
        .toList();
  }

  private static Command user(String name) {
    return new Command.CreateUser(name, Command.Profile.EMPTY, "hash", 1);
  }

  private static Command message(String author, long talk, String... others) {
    return new Command.TalkMessage(
        author, talk, List.of(others), "secret", More.NONE, new Command.PostKey(5, 1));
  }

  private static Command.SetPush push(String subscription, String accessToken) {
    return new Command.SetPush(
        "ann", TOKEN, ByteString.copyFromUtf8(subscription), accessToken, 0, 1);
  }

  /** Asserts that a graph has the seats, the subscription, the key and the mark of this log. */
  public static void assertIsIn(Community community, String accessToken) {
    assertThat(community.talks().others(0, TALK)).containsExactly(1);
    assertThat(community.talks().readIndex(0, TALK)).isEqualTo(5);
    assertThat(community.talks().readIndex(1, TALK)).isEqualTo(5);
    assertThat(community.talks().of(2)).isEmpty();
    Phones phones = community.phones();
    assertThat(phones.of("ann", new TokenDigest(TOKEN)))
        .contains(new Indexed<>(14, push("secret phone", accessToken)));
    assertThat(phones.key()).contains(KEY);
    assertThat(phones.pushedIndex()).isEqualTo(14);
  }
}
