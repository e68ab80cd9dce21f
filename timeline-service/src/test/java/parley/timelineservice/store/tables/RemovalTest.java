package parley.timelineservice.store.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.timelineservice.store.TestReplica.eventually;

import com.google.protobuf.ByteString;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.log.Deed;
import parley.log.LinkPreview;
import parley.log.More;
import parley.log.Picture;
import parley.log.ProfileDetails;
import parley.testing.Sampled;
import parley.timelineservice.state.ClosedCommunity;
import parley.timelineservice.state.Script;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.PictureUse;
import parley.timelineservice.state.reads.TimelineReads.IndexedPost;
import parley.timelineservice.state.reads.TimelineReads.Selection;
import parley.timelineservice.state.reads.TimelineReads.Slot;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Followees;
import parley.timelineservice.store.TableRebuild;
import parley.timelineservice.store.TestReplica;
import parley.timelineservice.store.postings.PostingIndex;

/** What is removed is gone from all that a replica tells, and from its disk. */
@Tag("exhaustive")
class RemovalTest {

  /** More than are erased at once. */
  private static final int POSTS = 2_500;

  private static final Command.Profile PROFILE = new Command.Profile("new name", "new text");

  @TempDir Path folder;

  private TestReplica replica;

  @BeforeEach
  void start() {
    replica = new TestReplica(folder, 400);
    replica.commit(new Command.CreateUser("ann"), new Command.CreateUser("bob"));
  }

  @AfterEach
  void stop() {
    replica.close();
  }

  private void restart() {
    replica.close();
    replica = new TestReplica(folder, 400);
  }

  private static Command.Post post(String author, String text) {
    return new Command.Post(author, text, 1, 0, true);
  }

  private List<String> shown(String author) {
    int id = replica.reads.community().users().id(author);
    if (id == Users.UNKNOWN) {
      return List.of();
    }
    Followees wanted = Followees.only(id);
    return texts(Optional.of(wanted));
  }

  /** The newest of some authors, or of everybody. */
  private List<String> texts(Optional<Followees> authors) {
    long upTo = replica.reads.appliedIndex();
    return replica
        .reads
        .posts(new Selection(authors, 0, upTo, 3, false, false, Optional.empty()))
        .posts()
        .stream()
        .map(IndexedPost::post)
        .map(Command.Post::text)
        .toList();
  }

  private String log() {
    StringBuilder log = new StringBuilder();
    long next = 1;
    for (List<Slot> slots = replica.reads.slots(next, 1 << 20);
        !slots.isEmpty();
        slots = replica.reads.slots(next, 1 << 20)) {
      for (Slot slot : slots) {
        log.append(new String(slot.entries(), StandardCharsets.ISO_8859_1));
      }
      next = slots.get(slots.size() - 1).slot() + 1;
    }
    return log.toString();
  }

  private boolean isAnywhereOnDisk(String text) throws IOException {
    return replica.files().contains(text);
  }

  @Test
  void newcomerThatStartsAgainInTheMiddleOfCopyingCountsAsAllOthersDo() {
    // The others' logs have lost this post's text; its removal comes in a later slot.
    replica.commit(new Command.RemovedPost("ann", Command.PostKey.NONE), post("ann", "there"));
    assertThat(replica.reads.community().posts().countOf(0)).isEqualTo(2);
    replica.store();
    restart();
    assertThat(replica.reads.community().posts().countOf(0)).isEqualTo(2);
    assertThat(shown("ann")).containsExactly("there");
    replica.commit(new Command.RemovePost("ann", 3));
    assertThat(replica.reads.community().posts().countOf(0)).isEqualTo(1);
  }

  @Test
  @Sampled
  void removedPostIsGoneWithAllItsCopies() throws IOException {
    replica.commit(
        post("ann", "first"), post("ann", "second"), post("ann", "secret"), post("ann", "last"));
    // A frontend sends again what was not answered, and it gets into another slot.
    replica.commit(Script.of(TestReplica.PRODUCER, 5).post("ann", "secret").entries());
    replica.commit(Script.of(0xF2, 1).post("ann", "secret").entries());
    assertThat(shown("ann")).containsExactly("second", "secret", "last");
    assertThat(texts(Optional.empty())).containsExactly("second", "secret", "last");
    replica.commit(new Command.RemovePost("ann", 5));
    assertThat(shown("ann")).containsExactly("first", "second", "last");
    assertThat(texts(Optional.empty())).containsExactly("first", "second", "last");
    replica.store();
    assertThat(log()).doesNotContain("secret").contains("first", "second", "last");
    eventually().until(() -> !isAnywhereOnDisk("secret"));
    assertThat(isAnywhereOnDisk("second")).isTrue();
    restart();
    assertThat(shown("ann")).containsExactly("first", "second", "last");
  }

  @Test
  void whatAccountsHoldIsOnTheDiskOnlyWhileTheyHaveIt() throws IOException {
    Command.Token token = new Command.Token(ByteString.copyFrom(new byte[32]), "my phone", 1, 9);
    replica.commit(
        new Command.CreateUser("cy", new Command.Profile("old name", "old text"), "old hash", 1));
    replica.commit(new Command.SetPassword("cy", "unproven hash"));
    replica.commitProven(
        new Command.SetPassword("cy", "new hash"),
        new Command.AddToken("cy", token),
        new Command.SetProfile("cy", PROFILE));
    replica.store();
    eventually().until(() -> !isAnywhereOnDisk("old ") && !isAnywhereOnDisk("unproven"));
    restart();
    Account account = replica.reads.community().accounts().of(2);
    assertThat(account.profile()).isEqualTo(PROFILE);
    assertThat(account.password()).isEqualTo("new hash");
    assertThat(account.tokens()).extracting(given -> given.token()).containsExactly(token);

    assertThat(isAnywhereOnDisk("my phone")).isTrue();
    replica.commitProven(new Command.RemoveUser("cy"));
    replica.write();
    for (String text : List.of("new name", "new text", "new hash", "my phone")) {
      eventually().until(() -> !isAnywhereOnDisk(text));
    }
  }

  private static Picture picture(int file, String about) {
    byte[] name = new byte[32];
    name[1] = (byte) file;
    return new Picture(0, ByteString.copyFrom(name), 640, 480, about, 9);
  }

  private static Command showing(Picture... pictures) {
    return post("ann", "look").with(More.NONE.withPictures(List.of(pictures)));
  }

  private PictureUse use(Picture picture) {
    return PictureUse.of(replica.reads, picture.name());
  }

  private boolean isRemoved(long upload) {
    return replica.reads.commands(new TreeSet<>(Set.of(upload))).get(0).entry().command()
            instanceof Command.AddPicture add
        && add.removed();
  }

  private Set<String> heardOfPictures() {
    Set<String> gone = ConcurrentHashMap.newKeySet();
    replica.storage.onPicturesRemoved(gone::addAll);
    return gone;
  }

  @Test
  void headerAndFieldsSurviveARestartAndAreErasedWhenReplaced() throws IOException {
    Picture header = picture(1, "");
    var details =
        new ProfileDetails(header, List.of(new ProfileDetails.Field("my room", "the attic")));
    var profile = new Command.Profile("", "", Picture.NONE, details);
    replica.commit(
        new Command.AddPicture("ann", header, 0), new Command.SetProfile("ann", profile));
    replica.store();
    restart();
    assertThat(replica.reads.community().accounts().of(0).profile()).isEqualTo(profile);
    assertThat(use(header).isShown()).isTrue();
    assertThat(isAnywhereOnDisk("the attic")).isTrue();

    Set<String> gone = heardOfPictures();
    replica.commit(new Command.SetProfile("ann", Command.Profile.EMPTY));
    replica.write();
    eventually().until(() -> !isAnywhereOnDisk("my room") && !isAnywhereOnDisk("the attic"));
    eventually().untilAsserted(() -> assertThat(gone).containsExactly(header.name()));
  }

  @Test
  void pictureGoesWithTheLastThatShowsIt() throws IOException {
    Picture cat = picture(1, "a cat");
    Picture dog = picture(2, "a dog");
    Set<String> gone = heardOfPictures();
    replica.commit(
        new Command.AddPicture("ann", cat, 0).at(5), new Command.AddPicture("ann", dog, 0));
    replica.commit(new Command.AddPicture("ann", cat.withAbout("our cat"), 3).at(7));
    assertThat(use(cat)).isEqualTo(new PictureUse(false, false, 7));
    replica.commit(showing(cat, dog), showing(cat));
    replica.commit(new Command.SetProfile("ann", new Command.Profile("Ann", "", dog)));
    assertThat(use(cat)).isEqualTo(new PictureUse(true, false, 0));

    replica.commit(new Command.RemovePost("ann", 6));
    replica.store();
    assertThat(gone).isEmpty();
    replica.commit(new Command.RemovePost("ann", 7));
    replica.write();
    eventually().untilAsserted(() -> assertThat(gone).containsExactly(cat.name()));
    assertThat(isRemoved(3)).isTrue();
    assertThat(isRemoved(5)).isTrue();
    assertThat(isRemoved(4)).isFalse();
    eventually().until(() -> !isAnywhereOnDisk("a cat") && !isAnywhereOnDisk("our cat"));

    replica.commit(new Command.SetProfile("ann", PROFILE));
    replica.write();
    eventually().untilAsserted(() -> assertThat(gone).containsOnly(cat.name(), dog.name()));
    // Whoever has not deleted the files before a crash finds out now.
    restart();
    assertThat(use(cat).isRemoved()).isTrue();
    assertThat(use(dog).isRemoved()).isTrue();
    assertThat(use(picture(3, ""))).isEqualTo(new PictureUse(false, false, 0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"closed", "ann", "bob"})
  @Sampled
  void reportOfAnOlderFormatKeepsAPostAndItsPictureUntilItIsClosedOrOneOfItsUsersLeaves(String end)
      throws IOException {
    Picture cat = picture(1, "a cat");
    Command.Post post = post("ann", "rude").with(More.NONE.withPictures(List.of(cat)));
    Set<String> gone = heardOfPictures();
    replica.commit(new Command.AddPicture("ann", cat, 0), post);
    replica.commit(ClosedCommunity.report("bob", post), new Command.RemovePost("ann", 4));
    replica.store();
    assertThat(gone).isEmpty();
    restart();
    assertThat(use(cat).isShown()).isTrue();
    assertThat(log()).containsOnlyOnce("rude").contains("please look");

    Set<String> goneLater = heardOfPictures();
    replica.commit(
        ClosedCommunity.HOST,
        end.equals("closed") ? new Command.CloseReport(5) : new Command.RemoveUser(end));
    replica.write();
    eventually().untilAsserted(() -> assertThat(goneLater).containsExactly(cat.name()));
    for (String text : List.of("rude", "please look", "a cat")) {
      eventually().until(() -> !isAnywhereOnDisk(text));
    }
    assertThat(use(cat).isRemoved()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ann", "bob"})
  @Sampled
  void reportOutlastsADeletedAccountUntilItIsClosed(String deleted) throws IOException {
    Picture cat = picture(1, "a cat");
    Command.Post post = post("ann", "rude").with(More.NONE.withPictures(List.of(cat)));
    replica.raiseFormat();
    Set<String> gone = heardOfPictures();
    replica.commit(new Command.AddPicture("ann", cat, 0), post);
    replica.commit(ClosedCommunity.report("bob", post), new Command.RemovePost("ann", 4));
    replica.commit(post(deleted, "last words"));
    replica.commit(
        deleted.equals("ann") ? Deed.NONE : ClosedCommunity.HOST, new Command.RemoveUser(deleted));
    replica.awaitNoFileHas("last words");
    assertThat(gone).isEmpty();
    restart();
    assertThat(use(cat).isShown()).isTrue();
    assertThat(replica.reads.commands(new TreeSet<>(Set.of(5L))))
        .extracting(found -> found.entry().command())
        .containsExactly(ClosedCommunity.report("bob", post));

    Set<String> goneLater = heardOfPictures();
    replica.commit(ClosedCommunity.HOST, new Command.CloseReport(5));
    replica.awaitNoFileHas("rude", "please look", "a cat");
    eventually().untilAsserted(() -> assertThat(goneLater).containsExactly(cat.name()));
  }

  @Test
  void pictureThatItsAuthorKeepsGoesOnRequest() {
    Picture cat = picture(1, "a cat");
    Picture dog = picture(2, "a dog");
    Set<String> gone = heardOfPictures();
    replica.commit(new Command.AddPicture("ann", cat, 0), new Command.AddPicture("ann", dog, 0));
    replica.commit(showing(cat, dog), showing(dog));
    replica.commit(new Command.RemovePost("ann", 5, true));
    replica.store();
    assertThat(gone).isEmpty();
    assertThat(use(cat)).isEqualTo(new PictureUse(false, false, 0));
    replica.storage.removePictures(List.of(dog.name(), cat.name()));
    eventually().untilAsserted(() -> assertThat(gone).containsExactly(cat.name()));
    assertThat(isRemoved(3)).isTrue();
    assertThat(isRemoved(4)).isFalse();
  }

  @Test
  void picturesOfARemovedUserGoHoweverMany() throws IOException {
    Set<String> gone = heardOfPictures();
    replica.commit(new Command.AddPicture("bob", picture(-1, "open"), 0));
    for (int i = 0; i < 30; i++) {
      Picture mine = picture(i, "secret");
      replica.commit(new Command.AddPicture("ann", mine, 0), showing(mine));
      replica.commit(Collections.nCopies(50, post("ann", "secret")).toArray(Command[]::new));
    }
    replica.commit(
        new Command.AddPicture("ann", picture(100, "secret"), 0), new Command.RemoveUser("ann"));
    assertThat(use(picture(100, "")).isRemoved()).isTrue();
    replica.write();
    eventually()
        .untilAsserted(() -> assertThat(gone).hasSize(31).contains(picture(100, "").name()));
    eventually().until(() -> !isAnywhereOnDisk("secret"));
    assertThat(isAnywhereOnDisk("open")).isTrue();
  }

  private static More warning(String words, Picture... pictures) {
    return new More(0, "", List.of(), words).withPictures(List.of(pictures));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Sampled
  void eachEditErasesTheTextBeforeItAndARemovalTheLastOne(boolean ofUser) throws IOException {
    replica.commit(post("ann", "first text").with(warning("first warning")), post("bob", "open"));
    replica.commit(new Command.EditPost("ann", 3, "second text", warning("second warning")));
    assertThat(shown("ann")).containsExactly("second text");
    replica.awaitNoFileHas("first text", "first warning");
    assertThat(isAnywhereOnDisk("second text")).isTrue();

    replica.commit(new Command.EditPost("ann", 3, "third text", More.NONE));
    replica.awaitNoFileHas("second text", "second warning");
    restart();
    assertThat(texts(Optional.empty())).containsExactly("third text", "open");

    replica.commit(ofUser ? new Command.RemoveUser("ann") : new Command.RemovePost("ann", 3));
    replica.commit(new Command.EditPost("ann", 3, "late text", More.NONE));
    assertThat(texts(Optional.empty())).containsExactly("open");
    assertThat(run()).doesNotContain(" text");
    replica.awaitNoFileHas("third text", "late text");
    assertThat(log()).doesNotContain(" text").contains("open");
  }

  /** Returns the newest slots as frontends get them. */
  private String run() {
    return new String(replica.reads.run(1, 1 << 20).entries(), StandardCharsets.ISO_8859_1);
  }

  @Test
  void documentOutlastsAnEditAndGoesWithItsPostAndItsName() throws IOException {
    Picture upload = Picture.ofDocument(picture(1, "").file(), "PDF", 99);
    More more = More.NONE.withDocuments(List.of(upload.withAbout("secret.pdf")));
    Set<String> gone = heardOfPictures();
    replica.commit(new Command.AddPicture("ann", upload, 0), post("ann", "first text").with(more));
    replica.commit(new Command.EditPost("ann", 4, "second text", more, 0));
    replica.awaitNoFileHas("first text");
    assertThat(gone).isEmpty();
    assertThat(isAnywhereOnDisk("secret.pdf")).isTrue();

    replica.commit(new Command.RemovePost("ann", 4));
    replica.awaitNoFileHas("secret.pdf");
    eventually().untilAsserted(() -> assertThat(gone).containsExactly(upload.name()));
  }

  @Test
  void pictureGoesWithTheEditThatLeavesItOut() {
    Picture cat = picture(1, "a cat");
    Picture dog = picture(2, "a dog");
    Picture owl = picture(3, "an owl");
    Set<String> gone = heardOfPictures();
    Stream.of(cat, dog, owl).forEach(one -> replica.commit(new Command.AddPicture("ann", one, 0)));
    replica.commit(showing(cat, dog));
    replica.commit(
        new Command.EditPost("ann", 6, "", warning("", owl)),
        new Command.EditPost("ann", 6, "", warning("", dog, owl)));
    replica.awaitNoFileHas("a cat");
    eventually().untilAsserted(() -> assertThat(gone).containsExactly(cat.name()));
    assertThat(use(cat).isRemoved()).isTrue();
    assertThat(use(owl).isShown()).isTrue();

    replica.commit(new Command.EditPost("ann", 6, "", warning("", owl)));
    assertThat(use(dog).isShown()).isFalse();
    replica.awaitNoFileHas("a dog");
    eventually().untilAsserted(() -> assertThat(gone).containsOnly(cat.name(), dog.name()));

    replica.commit(new Command.RemovePost("ann", 6));
    assertThat(use(owl).isShown()).isFalse();
    replica.awaitNoFileHas("an owl");
    eventually().untilAsserted(() -> assertThat(gone).contains(owl.name()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"post", "link", "user"})
  @Sampled
  void linkPreviewGoesWithIts(String owner) throws IOException {
    Picture picture = Picture.ofPreview(picture(1, "").file(), 8, 6, 9, "secret blur");
    Set<String> gone = heardOfPictures();
    Command.Post post = post("ann", "https://secret.test/");
    LinkPreview preview =
        new LinkPreview("https://secret.test/", "secret title", "secret", Optional.of(picture));
    replica.commit(post, new Command.AddPicture("ann", picture, 0));
    replica.commit(Command.EditPost.amending(3, post, More.NONE.withLinkPreview(preview), 3));
    replica.store();
    assertThat(use(picture).isShown()).isTrue();
    assertThat(isAnywhereOnDisk("secret title")).isTrue();

    replica.commit(
        switch (owner) {
          case "post" -> new Command.RemovePost("ann", 3);
          case "link" -> new Command.EditPost("ann", 3, "no link", More.NONE);
          default -> new Command.RemoveUser("ann");
        });

    replica.awaitNoFileHas("secret");
    eventually().untilAsserted(() -> assertThat(gone).containsExactly(picture.name()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rebuildKeepsAPictureThatOnlyAnEditedPostShows(boolean removalIsStored) {
    Picture cat = picture(1, "a cat");
    replica.commit(new Command.AddPicture("ann", cat, 0), showing(cat), showing(cat));
    replica.commit(new Command.EditPost("ann", 4, "edited", warning("", cat)));
    replica.store();
    replica.commit(new Command.RemovePost("ann", 5));
    if (removalIsStored) {
      replica.commit(new Command.EditPost("ann", 4, "again", warning("", cat)));
      replica.store();
    }

    replica.close();
    TableRebuild.run(new DatabaseFile(folder), OptionalInt.empty()).close();
    replica = new TestReplica(folder, 400);

    assertThat(isRemoved(3)).isFalse();
    assertThat(use(cat).isShown()).isTrue();
  }

  private static Command message(String author, long talk, String other, String text, More more) {
    return new Command.TalkMessage(author, talk, List.of(other), text, more, Command.PostKey.NONE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Sampled
  void messageGoesWithItsWarningItsPictureAndAllItsCopies(boolean withUser) throws IOException {
    Picture cat = picture(1, "secret cat");
    Set<String> gone = heardOfPictures();
    replica.commit(new Command.SetPassword("ann", "hash"), new Command.SetPassword("bob", "hash"));
    Command secret = message("ann", 0, "bob", "secret", warning("secret warning", cat));
    replica.commitProven(new Command.AddPicture("ann", cat, 0), secret);
    replica.commitProven(message("bob", 6, "ann", "answer", More.NONE));
    // This copy is not authenticated, and has no effect.
    replica.commit(secret);
    replica.store();
    eventually().untilAsserted(() -> assertThat(log()).containsOnlyOnce("secret warning"));
    String unused = picture(2, "").name();
    replica.storage.removePictures(List.of(cat.name(), unused));
    eventually().untilAsserted(() -> assertThat(gone).containsExactly(unused));
    assertThat(use(cat).isShown()).isTrue();

    replica.commitProven(
        withUser
            ? new Command.RemoveUser("ann")
            : new Command.RemoveMessage("ann", 6, 6, List.of("bob")));
    assertThat(run()).doesNotContain("secret warning").contains("answer");
    assertThat(replica.reads.commands(new TreeSet<>(Set.of(6L)))).isEmpty();
    replica.awaitNoFileHas("secret");
    eventually().untilAsserted(() -> assertThat(gone).containsOnly(unused, cat.name()));
    assertThat(isAnywhereOnDisk("answer")).isTrue();
    restart();
    assertThat(replica.reads.community().talks().of(1)).containsExactly(6L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"subscription", "token", "user"})
  @Sampled
  void subscriptionIsOnTheDiskUntilItIsReplacedOrEndsWithIts(String end) throws IOException {
    ByteString token = ByteString.copyFrom(new byte[32]);
    replica.commitProven(new Command.AddToken("ann", new Command.Token(token, "", 1, 9)));
    for (String age : List.of("old", "new")) {
      ByteString phone = ByteString.copyFromUtf8(age + " phone");
      replica.commitProven(new Command.SetPush("ann", token, phone, age + " token", 0, 1));
    }
    replica.awaitNoFileHas("old phone", "old token");
    assertThat(isAnywhereOnDisk("new phone")).isTrue();
    replica.commitProven(
        switch (end) {
          case "subscription" -> Command.SetPush.end("ann", token, 0);
          case "token" -> new Command.RemoveToken("ann", token);
          default -> new Command.RemoveUser("ann");
        });
    assertThat(run()).doesNotContain("new phone", "new token");
    replica.awaitNoFileHas("new phone", "new token");
  }

  /** It has no text: to overwrite its slot would be in vain, and cost a sync. */
  @Test
  void reactionThatEndsLeavesTheLogAsItIs() throws Exception {
    replica.commit(post("ann", "liked"));
    replica.commit(new Command.React("bob", "ann", 3, Command.React.Kind.LIKE, 0, 7, 0));
    replica.commit(new Command.React("bob", "ann", 3, Command.React.Kind.LIKE, 4, 0, 0));
    replica.store();
    assertThat(replica.timeline.removals().hasText(4)).isTrue();
    replica.close();
    DatabaseFile database = new DatabaseFile(folder);
    try (Connection connection = database.open()) {
      long end = new ReplicaTable(connection).read().entriesEnd();
      try (BatchFile file = BatchFile.open(database.files(), end)) {
        LogTable log = new LogTable(connection, file);
        log.erase(4, Set.of(0));
        assertThat(overwrites(connection, log)).isZero();
        log.erase(3, Set.of(0));
        assertThat(overwrites(connection, log)).isEqualTo(1);
      }
      DatabaseFile.shutDown(connection);
    }
  }

  /** How many slots are to be overwritten. */
  private static int overwrites(Connection connection, LogTable log) throws SQLException {
    log.beforeCommit();
    try (ResultSet row =
        connection.createStatement().executeQuery("SELECT COUNT(*) FROM erasures")) {
      row.next();
      return row.getInt(1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Sampled
  void removedUserIsGoneWithAllPostsHoweverManyAlsoIfTheirListWasLost(boolean lost)
      throws IOException {
    for (int i = 0; i < POSTS; i += 50) {
      replica.commit(Collections.nCopies(49, post("ann", "secret " + i)).toArray(Command[]::new));
      replica.commit(post("bob", "open"));
    }
    replica.commit(new Command.RemoveUser("ann"));
    assertThat(shown("ann")).isEmpty();
    replica.write();
    replica.close();
    if (lost) {
      for (File file : folder.toFile().listFiles((dir, name) -> name.startsWith("index."))) {
        Files.delete(file.toPath());
      }
    }
    replica = new TestReplica(folder, new PostingIndex.Sizes(400, lost ? 0 : POSTS, 100));
    eventually().until(() -> !isAnywhereOnDisk("secret"));
    assertThat(shown("ann")).isEmpty();
    assertThat(shown("bob")).containsExactly("open", "open", "open");
    assertThat(texts(Optional.empty())).containsExactly("open", "open", "open");
    assertThat(log()).doesNotContain("secret").contains("open");
  }
}
