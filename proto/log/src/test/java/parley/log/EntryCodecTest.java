package parley.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.proto.store.Entries;
import parley.proto.v1.CreatePostRequest;

/**
 * Entries come back as they were encoded, released kinds keep their bytes, and malformed ones are
 * refused.
 */
class EntryCodecTest {

  private static final Picture CAT = picture(32, "höi");

  /** Up to format 2 of the log. */
  private static final List<Entry> FORMER_KINDS =
      List.of(
          new Entry(-1, 0, new Command.Register(3, Long.MIN_VALUE)),
          new Entry(5, 1, new Command.CreateUser("ann")),
          new Entry(5, 2, new Command.Follow("ann", "bob")),
          new Entry(5, 3, new Command.Unfollow("ann", "bob")),
          new Entry(5, 4, new Command.Post("ann", "höi \uD83D\uDE00", -7, 999_999_999, true)),
          new Entry(5, 5, new Command.Post("", "", 0, 0, false, new Command.PostKey(-1, 7))),
          new Entry(5, 6, new Command.RemovedPost("ann", new Command.PostKey(3, 1))),
          new Entry(5, 7, new Command.RemovePost("ann", 1L << 40)),
          new Entry(5, 8, new Command.RemoveUser("ann")),
          new Entry(5, 9, new Command.CreateUser("bob", new Command.Profile("Böb", "I"), "$2b", 7)),
          new Entry(5, 10, true, new Command.SetProfile("bob", new Command.Profile("", "old"))),
          new Entry(5, 11, true, new Command.SetPassword("bob", "$2a")),
          new Entry(5, 12, true, new Command.AddToken("bob", token("phone"))),
          new Entry(5, 13, true, new Command.RemoveToken("bob", token("").digest())),
          new Entry(5, 14, true, new Command.MarkRead("bob", 12, 13, 14)),
          new Entry(5, 15, reply("ann", "höi", new More(4, "bob", List.of("carol"), "höi"))),
          new Entry(5, 16, new Command.React("ann", "bob", 4, Command.React.Kind.LIKE, 0, -9, 3)),
          new Entry(5, 17, new Command.React("ann", "bob", 4, Command.React.Kind.BOOST, 16, 0, 3)),
          new Entry(5, 18, new Command.Mute("ann", "bob", true)),
          new Entry(5, Long.MAX_VALUE, new Command.Post("", "x".repeat(200), 0, 0, false)));

  private static final Picture BLURRED = blurred("höi", "LEHV6nWB2yk8");

  /** Up to format 4. {@link CommunityEntriesTest} has those of format 5. */
  private static final List<Entry> ALL_KINDS =
      Stream.concat(
              FORMER_KINDS.stream(),
              Stream.of(
                  new Entry(5, 20, new Command.AddPicture("ann", CAT, 0, false, 7)),
                  new Entry(5, 21, new Command.AddPicture("ann", CAT.withAbout(""), 20)),
                  new Entry(5, 22, new Command.AddPicture("ann", picture(32, ""), 20, true, 7)),
                  new Entry(5, 23, new Command.RemovePicture("ann", 20)),
                  new Entry(5, 24, reply("ann", "", More.NONE.withPictures(List.of(CAT, CAT)))),
                  new Entry(5, 25, new Command.SetProfile("ann", new Command.Profile("", "", CAT))),
                  new Entry(5, 26, new Command.RemovePost("ann", 24, true)),
                  new Entry(5, 27, new Command.AddPicture("ann", BLURRED, 0)),
                  new Entry(5, 28, reply("ann", "höi", limited())),
                  new Entry(5, 29, new Command.Mute("ann", "bob", false, 1L << 41))))
          .toList();

  private static Picture blurred(String about, String blurhash) {
    return new Picture(
        4, ByteString.copyFrom(new byte[32]), 2048, 1536, about, 900_000, blurhash, true);
  }

  private static Picture picture(int fileBytes, String about) {
    return new Picture(4, ByteString.copyFrom(new byte[fileBytes]), 2048, 1536, about, 900_000);
  }

  private static More limited() {
    return new More(4, "bob", List.of(), "")
        .withPictures(List.of(BLURRED))
        .withPlainFieldsOf(
            CreatePostRequest.newBuilder().setSensitive(true).setUnlisted(true).setLanguage("de"));
  }

  private static Command.Post reply(String author, String text, More more) {
    return new Command.Post(author, text, 0, 0, false).with(more);
  }

  private static Command.Token token(String device) {
    return new Command.Token(ByteString.copyFrom(new byte[32]), device, 1, 2);
  }

  /** Returns an entry after its texts were erased. */
  private static Entry erased(Entry entry) {
    Command left = entry.command();
    if (left instanceof Command.Post post) {
      left = new Command.RemovedPost(post.author(), post.key());
    } else if (left instanceof Command.CreateUser user && user.name().equals("bob")) {
      Command.Profile profile = new Command.Profile("\0\0\0\0", "\0");
      left = new Command.CreateUser("bob", profile, "\0\0\0", user.timeMs());
    } else if (left instanceof Command.SetProfile set && set.profile().picture().isNone()) {
      left = new Command.SetProfile("bob", new Command.Profile("", "\0\0\0"));
    } else if (left instanceof Command.SetProfile) {
      Picture gone = Picture.decode(ByteString.copyFrom(new byte[1]));
      left = new Command.SetProfile("ann", new Command.Profile("", "", gone));
    } else if (left instanceof Command.AddPicture add) {
      String blurhash = add.picture().blurhash();
      Picture undescribed =
          blurhash.isEmpty()
              ? add.picture().withAbout("")
              : blurred("", "\0".repeat(blurhash.length()));
      left = new Command.AddPicture("ann", undescribed, add.again(), true, add.timeMs());
    } else if (left instanceof Command.SetPassword) {
      left = new Command.SetPassword("bob", "\0\0\0");
    } else if (left instanceof Command.AddToken) {
      left = new Command.AddToken("bob", token("\0\0\0\0\0"));
    }
    return new Entry(entry.producerId(), entry.sequence(), entry.authenticated(), left);
  }

  @Test
  void everyKindOfEntryComesBackAsItWas() {
    assertThat(EntryCodec.decode(EntryCodec.encode(ALL_KINDS))).isEqualTo(ALL_KINDS);
    assertThat(EntryCodec.decode(new byte[0])).isEmpty();
  }

  /** Hosts compare logs, and those of the release before have to come to the same bytes. */
  @Test
  void formerKindsHaveTheSameBytesForEver() throws GeneralSecurityException {
    assertThat(sha256(FORMER_KINDS))
        .isEqualTo("3aad73a5a0ba5ca51b8b544b6f5d77368f79ace16bb682bb8679fe75363ec935");
    assertThat(sha256(ALL_KINDS))
        .isEqualTo("e92e7922b02f38e134e8010f143130334c7e3e93645a171406fc5afee4f1ec9c");
  }

  private static String sha256(List<Entry> entries) throws GeneralSecurityException {
    byte[] digest = MessageDigest.getInstance("SHA-256").digest(EntryCodec.encode(entries));
    return HexFormat.of().formatHex(digest);
  }

  @Test
  void joinedBytesAreTheJoinedEntries() {
    byte[] first = EntryCodec.encode(ALL_KINDS.subList(0, 2));
    byte[] second = EntryCodec.encode(ALL_KINDS.subList(2, ALL_KINDS.size()));
    byte[] joined = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, joined, first.length, second.length);
    assertThat(EntryCodec.decode(joined)).isEqualTo(ALL_KINDS);
  }

  /** Whatever the texts hold: this one ends like a time. */
  @Test
  void timesAreWrittenInPlace() {
    String text = "y12345678";
    ByteString digest = ByteString.copyFromUtf8("d");
    List<Entry> entries =
        List.of(
            new Entry(5, 1, new Command.CreateUser("ann")),
            new Entry(5, 2, new Command.Post("ann", text, -7, 1, true)),
            new Entry(5, 3, new Command.Follow("ann", text)),
            new Entry(5, 5, new Command.React("ann", text, 4, Command.React.Kind.LIKE, 0, 1, 0)),
            new Entry(5, 6, new Command.AddPicture("ann", picture(32, text), 9)),
            new Entry(5, 4, new Command.AddToken("ann", new Command.Token(digest, text, 0, 9))));
    byte[] bytes = EntryCodec.encode(entries);
    EntryCodec.writeTimes(bytes, 77);
    assertThat(EntryCodec.decode(bytes))
        .containsExactly(
            new Entry(5, 1, new Command.CreateUser("ann", Command.Profile.EMPTY, "", 77)),
            new Entry(5, 2, new Command.Post("ann", text, -7, 1, true, Command.PostKey.NONE, 77)),
            new Entry(5, 3, new Command.Follow("ann", text, 77)),
            new Entry(5, 5, new Command.React("ann", text, 4, Command.React.Kind.LIKE, 0, 1, 77)),
            new Entry(5, 6, new Command.AddPicture("ann", picture(32, text), 9, false, 77)),
            new Entry(5, 4, new Command.AddToken("ann", new Command.Token(digest, text, 77, 9))));
  }

  @Test
  void commandWithoutRoomForATimeGetsNone() {
    byte[] bytes =
        Entries.newBuilder()
            .addEntries(
                parley.proto.store.Entry.newBuilder()
                    .setPost(parley.proto.store.Post.newBuilder().setText("y12345678")))
            .build()
            .toByteArray();
    byte[] before = bytes.clone();
    EntryCodec.writeTimes(bytes, 77);
    assertThat(bytes).isEqualTo(before);
  }

  @Test
  void additionsToAPostAreReadAlsoIfHalfOverwritten() {
    More more = new More(1L << 40, "bob", List.of("carol", "dora"), "spoiler");
    assertThat(More.decode(more.encode())).isEqualTo(more);
    assertThat(More.NONE.encode()).isEqualTo(ByteString.EMPTY);
    byte[] bytes = more.encode().toByteArray();
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = 0;
      assertThat(More.decode(ByteString.copyFrom(bytes))).isNotEqualTo(more);
    }
  }

  @Test
  void refusesWhatBelongsToNoPost() {
    List<String> many = Collections.nCopies(21, "bob");
    for (ByteString more :
        List.of(
            new More(0, "", many, "").encode(),
            More.NONE
                .withPlainFieldsOf(CreatePostRequest.newBuilder().setLanguage("x".repeat(31)))
                .encode(),
            ByteString.copyFromUtf8("no message"))) {
      Command.Post post = new Command.Post("ann", "", 0, 0, false, Command.PostKey.NONE, 0, more);
      byte[] bytes = EntryCodec.encode(List.of(new Entry(5, 1, post)));
      assertThatThrownBy(() -> EntryCodec.check(bytes, 5, 1, 1))
          .isInstanceOf(MalformedEntries.class);
    }
  }

  @Test
  void refusesPicturesThatNobodyCanShow() {
    Picture unnamed = picture(31, "");
    Picture longWinded = picture(32, "x".repeat(1_501));
    for (Command command :
        List.of(
            new Command.AddPicture("ann", unnamed, 0),
            new Command.AddPicture("ann", Picture.NONE, 0),
            new Command.AddPicture("ann", longWinded, 0),
            new Command.AddPicture("ann", blurred("", "x".repeat(167)), 0),
            new Command.AddPicture("ann", CAT, 0, true, 0),
            new Command.SetProfile("ann", new Command.Profile("", "", unnamed)),
            new Command.SetProfile("ann", new Command.Profile("", "", longWinded)),
            reply("ann", "", More.NONE.withPictures(List.of(CAT, unnamed))),
            reply("ann", "", More.NONE.withPictures(Collections.nCopies(5, CAT))))) {
      byte[] bytes = EntryCodec.encode(List.of(new Entry(5, 1, command)));
      assertThatThrownBy(() -> EntryCodec.check(bytes, 5, 1, 1))
          .as(command.toString())
          .isInstanceOf(MalformedEntries.class);
    }
    byte[] right =
        EntryCodec.encode(ALL_KINDS.subList(FORMER_KINDS.size(), FORMER_KINDS.size() + 2));
    EntryCodec.check(right, 5, 20, 2);
  }

  /** Otherwise a replica that copies the log would take the profile for an empty one. */
  @Test
  void profileThatHadOnlyAPictureStaysOneWithoutIt() {
    byte[] bytes =
        EntryCodec.encode(
            List.of(
                new Entry(5, 1, new Command.SetProfile("a", new Command.Profile("", "", CAT)))));
    byte[] left = EntryCodec.withoutTexts(bytes, (position, user) -> true);
    Command.SetProfile erased = (Command.SetProfile) EntryCodec.decodeAt(left, 0).command();
    assertThat(erased.profile()).isNotEqualTo(Command.Profile.EMPTY);
    assertThat(erased.profile().picture().isNone()).isTrue();
  }

  @Test
  void leavesOutPositions() {
    List<Entry> some = ALL_KINDS.subList(0, 10);
    byte[] bytes = EntryCodec.encode(some);
    for (int mask = 1; mask < 1 << some.size(); mask++) {
      List<Integer> positions = new ArrayList<>();
      List<Entry> kept = new ArrayList<>();
      for (int i = 0; i < some.size(); i++) {
        if ((mask >> i & 1) == 1) {
          positions.add(i);
        } else {
          kept.add(some.get(i));
        }
      }
      assertThat(EntryCodec.decode(EntryCodec.without(bytes, positions))).isEqualTo(kept);
    }
  }

  @Test
  void takesTextsOutWhereTheyStand() {
    byte[] bytes = EntryCodec.encode(ALL_KINDS);
    byte[] all = EntryCodec.withoutTexts(bytes, (position, author) -> true);
    assertThat(all).hasSameSizeAs(bytes);
    assertThat(new String(all, StandardCharsets.UTF_8))
        .doesNotContain("höi", "x", "Böb", "old", "$2", "phone", BLURRED.blurhash());
    List<Entry> left = new ArrayList<>(ALL_KINDS);
    left.replaceAll(EntryCodecTest::erased);
    assertThat(EntryCodec.decode(all)).isEqualTo(left);
    assertThat(EntryCodec.withoutTexts(all, (position, author) -> true)).isEqualTo(all);
    byte[] half = bytes.clone();
    System.arraycopy(all, 0, half, 0, half.length / 2);
    assertThat(EntryCodec.withoutTexts(half, (position, author) -> true)).isEqualTo(all);

    byte[] some =
        EntryCodec.withoutTexts(bytes, (position, author) -> position == 5 || author.equals("x"));
    assertThat(EntryCodec.decodeAt(some, 5)).isEqualTo(left.get(5));
    assertThat(EntryCodec.decodeAt(some, 4)).isEqualTo(ALL_KINDS.get(4));
  }

  @Test
  void nothingToLeaveOutCopiesNothing() {
    byte[] bytes = EntryCodec.encode(ALL_KINDS);
    assertThat(EntryCodec.without(bytes, List.of())).isSameAs(bytes);
    assertThat(EntryCodec.withoutFirst(bytes, 0)).isSameAs(bytes);
  }

  @Test
  void cutsFromTheFrontAndDecodesSingleEntries() {
    byte[] bytes = EntryCodec.encode(ALL_KINDS);
    for (int i = 0; i < ALL_KINDS.size(); i++) {
      assertThat(EntryCodec.decodeAt(bytes, i)).isEqualTo(ALL_KINDS.get(i));
      assertThat(EntryCodec.decode(EntryCodec.withoutFirst(bytes, i)))
          .isEqualTo(ALL_KINDS.subList(i, ALL_KINDS.size()));
    }
  }

  @Test
  void everyTruncationIsRefusedOrEndsBetweenEntries() {
    byte[] bytes = EntryCodec.encode(ALL_KINDS.subList(0, 5));
    int whole = 0;
    for (int length = 0; length < bytes.length; length++) {
      byte[] cut = Arrays.copyOf(bytes, length);
      try {
        assertThat(EntryCodec.decode(cut)).isEqualTo(ALL_KINDS.subList(0, whole));
        whole++;
      } catch (MalformedEntries e) {
        assertThatThrownBy(() -> EntryBounds.of(cut)).isInstanceOf(MalformedEntries.class);
      }
    }
    assertThat(whole).isEqualTo(5);
  }

  @Test
  void refusesWhatIsNotEntries() {
    byte[] noCommand =
        Entries.newBuilder()
            .addEntries(parley.proto.store.Entry.newBuilder().setProducerId(5).setSequence(7))
            .build()
            .toByteArray();
    assertThatThrownBy(() -> EntryCodec.decode(noCommand))
        .isInstanceOf(MalformedEntries.class)
        .hasMessage("entry 7 of producer 5 holds no command that this release knows");
    byte[] otherField = {0x10, 1};
    assertThatThrownBy(() -> EntryCodec.decode(otherField)).isInstanceOf(MalformedEntries.class);
    byte[] noUtf8 = {0x0A, 5, 0x22, 3, 0x0A, 1, (byte) 0xFF};
    assertThatThrownBy(() -> EntryCodec.decode(noUtf8)).isInstanceOf(MalformedEntries.class);
    byte[] endlessLength = {0x0A, -1, -1, -1, -1, -1, -1, -1};
    assertThatThrownBy(() -> EntryBounds.of(endlessLength)).isInstanceOf(MalformedEntries.class);
  }

  @Test
  void checksWhatIsSubmitted() {
    byte[] bytes = EntryCodec.encode(ALL_KINDS.subList(1, 5));
    EntryCodec.check(bytes, 5, 1, 4);
    assertThatThrownBy(() -> EntryCodec.check(bytes, 5, 1, 3))
        .hasMessage("4 entries where 3 were announced");
    assertThatThrownBy(() -> EntryCodec.check(bytes, 6, 1, 4))
        .hasMessage("command 1 of producer 6 was to come, not 1 of producer 5");
    assertThatThrownBy(() -> EntryCodec.check(bytes, 5, 2, 4))
        .hasMessage("command 2 of producer 5 was to come, not 1 of producer 5");
    byte[] register = EntryCodec.encode(ALL_KINDS.subList(0, 1));
    assertThatThrownBy(() -> EntryCodec.check(register, -1, 0, 1))
        .isInstanceOf(MalformedEntries.class);
    String name = "x".repeat(EntryCodec.NAME_CHARS_MAX + 1);
    byte[] user = EntryCodec.encode(List.of(new Entry(5, 1, new Command.CreateUser(name))));
    assertThatThrownBy(() -> EntryCodec.check(user, 5, 1, 1))
        .hasMessage("a user's name has 1025 characters, more than 1024");
  }

  @Test
  void refusesAccountsThatTakeMoreThanOthersNeed() {
    String text = "x".repeat(1_001);
    Command.Profile about = new Command.Profile("", text);
    Command.Profile displayName = new Command.Profile(text, "");
    Command.Token noDigest = new Command.Token(ByteString.EMPTY, "", 1, 2);
    for (Command command :
        List.of(
            new Command.CreateUser("ann", about, "", 0),
            new Command.CreateUser("ann", Command.Profile.EMPTY, text, 0),
            new Command.SetProfile("ann", displayName),
            new Command.SetPassword("ann", text),
            new Command.AddToken("ann", token(text)),
            new Command.AddToken("ann", noDigest))) {
      byte[] bytes = EntryCodec.encode(List.of(new Entry(5, 1, command)));
      assertThatThrownBy(() -> EntryCodec.check(bytes, 5, 1, 1))
          .as(command.toString())
          .isInstanceOf(MalformedEntries.class);
    }
  }
}
