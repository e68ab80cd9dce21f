package parley.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.log.AccountCommands.SetPush;
import parley.log.MessageCommands.TalkMessage;
import parley.log.PostCommands.EditPost;
import parley.log.PostCommands.PostKey;

/** Edits, messages and push subscriptions in the log: encoded, timed, erased and bounded. */
class TalkEntriesTest {
  private static final ByteString DIGEST = bytes("%32d".formatted(1));
  private static final Picture CAT = new Picture(4, DIGEST, 640, 480, "secret cat", 9);
  private static final More MORE =
      new More(3, "bob", List.of("cy"), "secret warning").withPictures(List.of(CAT));
  private static final PostKey KEY = new PostKey(8, 2);
  private static final Command.Post POST = new Command.Post("ann", "old", 1, 2, true, KEY, 5);
  private static final EditPost EDIT = new EditPost("ann", 1L << 40, "secret", MORE);
  private static final SetPush PUSH = push(DIGEST, bytes("secret phone"), "secret token");

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  private static List<String> people(int count) {
    return IntStream.range(0, count).mapToObj(i -> "user" + i).toList();
  }

  private static TalkMessage message(List<String> others, More more) {
    return new TalkMessage("ann", 1L << 40, others, "secret", more, KEY);
  }

  private static SetPush push(ByteString token, ByteString subscription, String accessToken) {
    return new SetPush("ann", token, subscription, accessToken, 7, 0);
  }

  private static List<Command> commands(long timeMs) {
    return Stream.of(
            EDIT,
            new EditPost("ann", 1, "", More.NONE),
            message(people(19), MORE),
            new TalkMessage("ann", 0, people(1), "", More.NONE, PostKey.NONE),
            new Command.RemoveMessage("ann", 9, 8, people(2)),
            new Command.LeaveTalk("ann", 8, people(2), 0),
            new Command.MarkRead("ann", 1, 2, 3, 8, 9),
            PUSH,
            push(DIGEST, bytes("x".repeat(SetPush.BYTES_MAX)), ""),
            SetPush.end("ann", DIGEST, 7),
            new Command.MarkPushed(1L << 40),
            new Command.SetPushKey(bytes("private"), bytes("public")))
        .map(command -> command.at(timeMs))
        .toList();
  }

  private static byte[] encode(List<Command> commands) {
    return EntryCodec.encode(commands.stream().map(one -> new Entry(5, 1, true, one)).toList());
  }

  private static List<Command> decode(byte[] bytes) {
    return EntryCodec.decode(bytes).stream().map(Entry::command).toList();
  }

  private static byte[] erased(List<Command> commands) {
    return EntryCodec.withoutTexts(encode(commands), (position, user) -> user.equals("ann"));
  }

  private static void check(Command command) {
    EntryCodec.check(encode(List.of(command)), 5, 1, 1);
  }

  @Test
  void everyKindIsTakenAndComesBackAsItWas() {
    commands(7).forEach(TalkEntriesTest::check);
    assertThat(decode(encode(commands(7)))).isEqualTo(commands(7));
  }

  @Test
  void timesAreWrittenIntoAllThatHaveOne() {
    byte[] bytes = encode(commands(0));
    EntryCodec.writeTimes(bytes, 77);
    assertThat(decode(bytes)).isEqualTo(commands(77)).isNotEqualTo(commands(0));
  }

  @Test
  void erasingLeavesAllFromWhichSeatsAndSubscriptionsFollow() {
    byte[] left = erased(commands(7));
    assertThat(new String(left, StandardCharsets.UTF_8)).doesNotContain("secret");
    assertThat(left).hasSameSizeAs(encode(commands(7)));
    List<Command> after = decode(left);
    assertThat(after)
        .contains(
            EDIT.withoutText().at(7),
            new TalkMessage("ann", 1L << 40, people(19), "", ByteString.EMPTY, KEY, true, 7),
            new TalkMessage("ann", 0, people(1), "", ByteString.EMPTY, PostKey.NONE, true, 7),
            push(DIGEST, ByteString.copyFrom(new byte[12]), "\0".repeat(12)).at(7))
        .containsAll(commands(7).subList(4, 7))
        .containsAll(commands(7).subList(9, 12))
        .allMatch(command -> Picture.shownBy(command).isEmpty());
    assertThat(decode(encode(after))).isEqualTo(after);
  }

  @Test
  void accessTokensCanBeErasedAlone() {
    assertThat(decode(EntryCodec.withoutSecrets(encode(List.of(POST, PUSH, EDIT)))))
        .containsExactly(POST, push(DIGEST, PUSH.subscription(), "\0".repeat(12)), EDIT);
  }

  @Test
  void erasedPostGetsTheTextOfAnEditAndKeepsItsKeyAndTimes() {
    EditPost newest = (EditPost) EDIT.at(9);
    Command follow = new Command.Follow("ann", "bob");
    Command older = new EditPost("ann", EDIT.index(), "older", More.NONE).at(6);
    byte[] edited =
        EntryCodec.withEdits(erased(List.of(POST, follow, older)), Map.of(0, newest, 2, newest));
    assertThat(decode(edited)).containsExactly(POST.after(newest), follow, newest);

    EditPost plain = new EditPost("ann", EDIT.index(), "", More.NONE);
    assertThat(decode(EntryCodec.withEdits(edited, Map.of(0, plain, 2, plain.withoutText()))))
        .containsExactly(POST.after(plain), follow, newest.withoutText());
  }

  @Test
  void refusesWhatIsTooLargeAndWhatOnlyReplicasMake() {
    More crowded = More.NONE.withPictures(Collections.nCopies(5, CAT));
    for (Command command :
        List.of(
            message(people(20), MORE),
            message(List.of("bob", "bob"), MORE),
            message(List.of("ann"), MORE),
            message(people(1), crowded),
            new Command.RemoveMessage("ann", 9, 8, people(20)),
            new Command.LeaveTalk("ann", 8, people(20), 0),
            new EditPost("ann", 1, "", crowded),
            push(DIGEST.substring(1), DIGEST, ""),
            push(DIGEST, bytes("x".repeat(SetPush.BYTES_MAX + 1)), ""),
            push(DIGEST, DIGEST, "x".repeat(2_000)),
            new Command.SetPushKey(bytes("x".repeat(500)), DIGEST),
            POST.after((EditPost) EDIT.at(9)),
            EDIT.withoutText(),
            decode(erased(List.of(message(people(1), MORE)))).get(0))) {
      assertThatThrownBy(() -> check(command))
          .as(command.toString())
          .isInstanceOf(MalformedEntries.class);
    }
  }
}
