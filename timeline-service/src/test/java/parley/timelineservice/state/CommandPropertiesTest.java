package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.Lifetime;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Picture;
import parley.log.PostingKeys;
import parley.log.ScheduledPosts;
import parley.log.Standing;
import parley.proto.store.LogOptions;

/**
 * The properties of a command never change, because replays and stored indexes depend on them. Each
 * line of {@code released/properties.txt} has a command, its lifetime, whether it is private, how
 * many files it shows, and digests of its posting keys and of its outcomes for each audience,
 * sender and log format. Only the keys may change, together with {@code PostingKeys.VERSION}.
 */
class CommandPropertiesTest {
  private static final int LAST_FORMAT = EntryCodec.PROVISIONAL_FORMAT;
  private static final List<String> USERS = List.of("manager", "member", "outsider", "admin");
  private static final GroupRef CLUB = new GroupRef(4, "club");
  private static final GroupRef HIDDEN = new GroupRef(5, "hidden");
  private static final List<GroupRef> AUDIENCES =
      List.of(
          GroupRef.NONE,
          CLUB,
          HIDDEN,
          new GroupRef(9, "missing"),
          GroupRef.followers(0, "manager"),
          GroupRef.followers(0, "manager").at(99));
  private static final Picture PICTURE =
      new Picture(1, ByteString.copyFromUtf8("f".repeat(32)), 1, 1, "", 1);

  private final StateMachine state = new StateMachine();

  @BeforeEach
  void createCommunity() {
    state.apply(
        1,
        List.of(
            new Entry(1, 0, new Command.Register(1, 0)),
            new Entry(0, 0, new Command.RaiseFormat(LAST_FORMAT))));
    USERS.forEach(user ->
        commit(
            Deed.NONE,
            GroupRef.NONE,
            new Command.CreateUser(user, Command.Profile.EMPTY, "hash", 0)));
    commit(
        new Deed(Deed.host(1), 0),
        GroupRef.NONE,
        new Command.SetStanding("admin", Standing.ADMINISTRATOR));
    commit(Deed.NONE, GroupRef.NONE, new Command.Follow("member", "manager"));
    for (GroupRef group : List.of(CLUB, HIDDEN)) {
      commit(
          Deed.NONE,
          GroupRef.NONE,
          new Command.CreateGroup("manager", group.name(), "", "", false, 0));
      commit(Deed.NONE, group, new Command.SetMembership("manager", "member", GroupRole.MEMBER));
    }
    commit(
        new Deed("manager", 0), HIDDEN, new Command.SetDeletion("", Command.SetDeletion.Step.WAIT));
  }

  private void commit(Deed deed, GroupRef group, Command command) {
    long sequence = state.nextSequence(1);
    state.apply(
        state.appliedSlot() + 1, List.of(new Entry(1, sequence, true, deed, group, command)));
    assertThat(state.outcome(1, sequence)).isEqualTo(Outcome.DONE);
  }

  @Test
  void eachCommandKeepsItsProperties() throws IOException {
    List<String> frozen =
        Resources.readLines(
            Resources.getResource("released/properties.txt"), StandardCharsets.UTF_8);
    List<String> present = new ArrayList<>();
    for (String line : frozen) {
      present.add(describe(line.split(" => ")[0]));
    }
    assertThat(present).isNotEmpty().containsExactlyElementsOf(frozen);
  }

  @Test
  void eachCommandDeclaresTheFormatInWhichReleasesFirstWroteIt() throws IOException {
    List<String> lines =
        Resources.readLines(Resources.getResource("released/entries.txt"), StandardCharsets.UTF_8);
    for (var command :
        parley.proto.store.Entry.getDescriptor().getRealOneofs().get(0).getFields()) {
      int declared = command.getMessageType().getOptions().getExtension(LogOptions.sinceFormat);
      Pattern use = Pattern.compile("(\\d+) +(\\w+ = )?" + command.getName() + " .*");
      // ReleasedData writes the oldest commands in code.
      if (declared > EntryCodec.TALK_FORMAT) {
        assertThat(
                lines.stream()
                    .map(use::matcher)
                    .filter(Matcher::matches)
                    .mapToInt(it -> Integer.parseInt(it.group(1)))
                    .min())
            .as(command.getName())
            .hasValue(declared);
      }
    }
  }

  private String describe(String text) throws IOException {
    StringBuilder outcomes = new StringBuilder();
    StringBuilder keys = new StringBuilder();
    for (String user : USERS) {
      Command command = parse(text, user);
      for (GroupRef audience : AUDIENCES) {
        for (Deed deed : List.of(Deed.NONE, new Deed(user, 0), new Deed(Deed.host(1), 0))) {
          Entry entry = new Entry(1, 1, true, deed, audience, command);
          keys.append(
              Arrays.toString(PostingKeys.of(100, entry, state.community().users()::idEver)));
          for (int format = EntryCodec.GROUP_FORMAT; format <= LAST_FORMAT; format++) {
            outcomes
                .append(state.community().groupAccess().judge(entry, format).ordinal())
                .append(' ');
          }
        }
      }
    }
    Command command = parse(text, "member");
    return "%s => %s %s files=%d keys=%08x outcomes=%08x"
        .formatted(
            text,
            Lifetime.of(command),
            new Entry(1, 1, command).isPrivate() ? "private" : "public",
            Picture.shownBy(command).size(),
            keys.toString().hashCode(),
            outcomes.toString().hashCode());
  }

  private static Command parse(String text, String user) throws IOException {
    More more = More.NONE.withPictures(List.of(PICTURE));
    String filled =
        text.replace("$user", user)
            .replace("$more", TextFormat.escapeBytes(more.encode()))
            .replace("$picture", TextFormat.escapeBytes(PICTURE.message().toByteString()))
            .replace(
                "$scheduled",
                TextFormat.escapeBytes(
                    ScheduledPosts.to(GroupRef.NONE).setMore(more.encode()).build().toByteString()))
            .replace(
                "$copy",
                TextFormat.escapeBytes(
                    Command.Report.copyOf(
                        List.of(new Command.Post(user, "", 0, 0, false).with(more)))));
    return EntryCodec.entry(TextFormat.parse(filled, parley.proto.store.Entry.class)).command();
  }
}
