package parley.timelineservice.pictures;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.timelineservice.store.TestReplica.eventually;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.host.PictureFolder;
import parley.log.Command;
import parley.log.Deed;
import parley.log.More;
import parley.log.Picture;
import parley.log.RecordKind;
import parley.proto.records.StoredPost;
import parley.proto.store.Clip;
import parley.testing.Sampled;
import parley.timelineservice.state.ClosedCommunity;
import parley.timelineservice.state.reads.PictureUse;
import parley.timelineservice.store.TestReplica;

/** With a real log, and a time that passes as the test says. */
@Tag("exhaustive")
class PictureKeeperTest {

  private static final long MONDAY_MS = 1_893_456_000_000L;

  private static final byte[] CAT = "Ann's cat".getBytes(UTF_8);
  private static final byte[] DOG = "Ann's dog".getBytes(UTF_8);
  private static final byte[] SAME_CAT = "Bob's copy of Ann's cat".getBytes(UTF_8);

  /** The files of a clip: its random bytes, its preview, and two chunks. */
  private static final List<byte[]> CLIP =
      Stream.of("clip", "poster", "start", "end").map(text -> text.getBytes(UTF_8)).toList();

  @TempDir private Path data;
  private TestReplica replica;
  private PictureFolder folder;
  private PictureStore store;
  private PictureKeeper keeper;

  /** Since Monday. */
  private long hours;

  /** What other hosts have, and were asked for. */
  private final Map<String, byte[]> elsewhere = new HashMap<>();

  private final List<String> asked = new ArrayList<>();
  private boolean isCutOff;
  private boolean isNewcomer;
  private boolean isLogDamaged;

  @BeforeEach
  void start() {
    replica = new TestReplica(data.resolve("timeline"));
    commit(new Command.CreateUser("ann"), new Command.CreateUser("bob"));
    folder = new PictureFolder(data.resolve("pictures"));
    store = new PictureStore(folder, 1);
    keeper = keeper();
    replica.storage.onPicturesRemoved(keeper::removed);
  }

  private PictureKeeper keeper() {
    return new PictureKeeper(
        store,
        replica.reads,
        replica.storage::removePictures,
        this::askOthers,
        () -> !isNewcomer,
        () -> isLogDamaged,
        () -> TimeUnit.HOURS.toNanos(hours));
  }

  @AfterEach
  void stop() {
    keeper.close();
    replica.close();
  }

  private Optional<byte[]> askOthers(String name) throws IOException {
    if (isCutOff) {
      throw new IOException("host 2: no route");
    }
    asked.add(name);
    return Optional.ofNullable(elsewhere.get(name));
  }

  /** Returns the index of the first command. */
  private long commit(Command... commands) {
    long now = MONDAY_MS + TimeUnit.HOURS.toMillis(hours);
    Command[] timed = Stream.of(commands).map(each -> each.at(now)).toArray(Command[]::new);
    long index = replica.commit(timed).firstIndex();
    replica.write();
    return index;
  }

  private static String name(byte[] file) {
    return PictureFolder.nameOf(file);
  }

  private static Picture picture(byte[] file) {
    ByteString hash = ByteString.copyFrom(HexFormat.of().parseHex(name(file)));
    return new Picture(0, hash, 640, 480, "what there is to see", file.length);
  }

  private static Command upload(String user, byte[] file) {
    return new Command.AddPicture(user, picture(file), 0);
  }

  private static Command postWith(String user, byte[] file) {
    return new Command.Post(user, "look", 0, 0, false)
        .with(More.NONE.withPictures(List.of(picture(file))));
  }

  private static Command somethingElse() {
    return new Command.Post("bob", "hello", 0, 0, false);
  }

  /** Lets time pass, then somebody do something, and the keeper work. */
  private void pass(int more) throws IOException {
    hours += more;
    commit(somethingElse());
    keeper.turn();
  }

  private boolean isThere(byte[] file) {
    return folder.length(name(file)) > 0;
  }

  @Test
  @Sampled
  void scheduledPostKeepsItsFilesUntilItIsCancelled() throws Exception {
    folder.write(name(CAT), CAT);
    folder.write(name(DOG), DOG);
    commit(upload("ann", CAT), upload("ann", DOG));
    long record = commit(scheduledWith(1, CAT), scheduledWith(2, DOG));
    pass(100);
    replica.store();
    pass(1);
    assertThat(List.of(CAT, DOG)).allMatch(this::isThere);

    commit(
        new Command.Post("ann", "look", 0, 0, false, Command.PostKey.ofScheduled(1, record))
            .with(More.NONE.withPictures(List.of(picture(CAT)))),
        RecordKind.SCHEDULED_POST.drop("ann", 2, Command.RecordWrite.ANY));
    replica.store();
    pass(1);
    assertThat(isThere(CAT)).isTrue();
    assertThat(isThere(DOG)).isFalse();
  }

  @Test
  void picturesThatADamagedBatchMayShowAreKept() throws Exception {
    isLogDamaged = true;
    folder.write(name(CAT), CAT);
    folder.write(name(DOG), DOG);
    commit(upload("ann", CAT));
    pass(100);
    replica.store();
    pass(100);
    assertThat(List.of(CAT, DOG)).allMatch(this::isThere);
  }

  @Test
  void cancellingForARedraftKeepsThePicture() throws Exception {
    folder.write(name(CAT), CAT);
    commit(upload("ann", CAT));
    long record = commit(scheduledWith(1, CAT));

    commit(new Command.Drop("ann", RecordKind.SCHEDULED_POST.number(), 1, record, true));
    replica.store();
    pass(1);
    assertThat(isThere(CAT)).isTrue();
  }

  private static Command scheduledWith(long key, byte[] file) {
    ByteString more = More.NONE.withPictures(List.of(picture(file))).encode();
    return RecordKind.SCHEDULED_POST.put(
        "ann", key, StoredPost.newBuilder().setMore(more).build().toByteString(), 0);
  }

  @Test
  void hostCopiesWhatItLacksTheNewestFirst() throws Exception {
    List<byte[]> files =
        IntStream.range(0, 5).mapToObj(i -> ("picture " + i).getBytes(UTF_8)).toList();
    files.forEach(file -> elsewhere.put(name(file), file));
    files.forEach(file -> commit(upload("ann", file)));
    isNewcomer = true;
    keeper.turn();
    assertThat(asked).isEmpty();
    assertThat(store.toCopy()).isEqualTo(5);

    isNewcomer = false;
    keeper.turn();
    assertThat(store.toCopy()).isZero();
    assertThat(files).allMatch(this::isThere);
    assertThat(asked).hasSize(5).startsWith(name(files.get(4))).endsWith(name(files.get(0)));

    elsewhere.put(name(CAT), CAT);
    commit(upload("ann", CAT));
    keeper.turn();
    assertThat(folder.read(name(CAT))).contains(CAT);
  }

  @Test
  void hostWithoutRoomAsksForNoFurtherFiles() throws Exception {
    for (byte[] file : List.of(CAT, DOG, SAME_CAT)) {
      elsewhere.put(name(file), file);
      commit(upload("ann", file));
    }
    store = new PictureStore(folder, Long.MAX_VALUE);
    keeper.close();
    keeper = keeper();
    for (int turn = 1; turn <= 3; turn++) {
      pass(1);
      assertThat(asked).hasSize(turn);
      assertThat(store.toCopy()).isEqualTo(3);
    }
    assertThat(store.problem()).isPresent();
  }

  @Test
  void hostThatIsCutOffCopiesLaterAndNobodyWaitsForAFileThatNoHostHas() throws Exception {
    commit(upload("ann", CAT), postWith("ann", CAT));
    isCutOff = true;
    keeper.turn();
    assertThat(store.toCopy()).isEqualTo(1);
    isCutOff = false;
    pass(1);
    assertThat(store.toCopy()).isZero();
    assertThat(isThere(CAT)).isFalse();

    elsewhere.put(name(CAT), CAT);
    pass(1);
    assertThat(isThere(CAT)).isTrue();

    Files.write(folder.path().resolve(name(CAT).substring(0, 2)).resolve(name(CAT)), DOG);
    assertThat(store.read(name(CAT))).as("damaged").isEmpty();
    folder.reportMissing();
    keeper.turn();
    assertThat(store.read(name(CAT))).as("without waiting for the next round").contains(CAT);
  }

  @Test
  void fileThatNoHostHasIsCountedUntilItReturnsOrItsPostIsDeleted() throws Exception {
    commit(upload("ann", CAT), upload("ann", DOG));
    long post = commit(postWith("ann", CAT), postWith("ann", DOG));
    isCutOff = true;
    keeper.turn();
    assertThat(store.lost()).as("while another host may have them").isZero();
    isCutOff = false;
    pass(1);
    assertThat(store.lost()).isEqualTo(2);

    folder.write(name(DOG), DOG);
    keeper.turn();
    assertThat(store.lost()).isEqualTo(1);

    commit(new Command.RemovePost("ann", post));
    eventually()
        .until(() -> {
          keeper.turn();
          return store.lost() == 0;
        });
  }

  @Test
  void folderThatCannotBeReadHoldsUpNoOtherOne() throws Exception {
    store.write(name(CAT), CAT);
    commit(upload("ann", CAT));
    Files.createFile(folder.path().resolve("00"));
    hours += 48;
    commit(somethingElse());

    assertThatThrownBy(keeper::turn).as("counting").isInstanceOf(NotDirectoryException.class);
    assertThatThrownBy(keeper::turn).as("looking").isInstanceOf(NotDirectoryException.class);
    keeper.turn();

    eventually().until(() -> !isThere(CAT));
  }

  @Test
  void pictureThatNothingShowsGoesAfterTwoDays() throws Exception {
    store.write(name(CAT), CAT);
    store.write(name(DOG), DOG);
    elsewhere.put(name(CAT), CAT);
    commit(upload("ann", CAT), upload("ann", DOG), postWith("ann", DOG));
    pass(47);
    // This host does not know yet what was posted meanwhile.
    hours += 100;
    keeper.turn();
    assertThat(isThere(CAT)).isTrue();

    pass(1);
    eventually().until(() -> !isThere(CAT));
    assertThat(PictureUse.of(replica.reads, name(CAT)).isRemoved()).isTrue();

    pass(1_000);
    assertThat(isThere(CAT)).isFalse();
    assertThat(isThere(DOG)).isTrue();
  }

  @Test
  void pictureThatIsAddedAgainStaysForTwoFurtherDays() throws Exception {
    store.write(name(CAT), CAT);
    long upload = commit(upload("ann", CAT));
    long post = commit(postWith("ann", CAT));
    pass(1_000);
    commit(
        new Command.AddPicture("ann", picture(CAT), upload),
        new Command.RemovePost("ann", post, true));
    pass(47);
    assertThat(isThere(CAT)).isTrue();

    pass(1);
    eventually().until(() -> !isThere(CAT));
  }

  @Test
  void pictureGoesWithItsPostAndLeavesThatOfAnotherUser() throws Exception {
    store.write(name(CAT), CAT);
    store.write(name(SAME_CAT), SAME_CAT);
    commit(upload("ann", CAT), upload("bob", SAME_CAT));
    long post = commit(postWith("ann", CAT), postWith("bob", SAME_CAT));

    commit(new Command.RemovePost("ann", post));

    PictureStore.Usage left = new PictureStore.Usage(1, SAME_CAT.length);
    eventually().until(() -> store.usage().equals(left));
    assertThat(isThere(CAT)).isFalse();
    pass(1_000);
    assertThat(isThere(SAME_CAT)).isTrue();
    assertThat(store.usage()).isEqualTo(left);
  }

  @Test
  void fileThatNobodyAddsGoesAfterTwoDaysAndANewcomerDoesNotCopyIt() throws Exception {
    store.write(name(CAT), CAT);
    elsewhere.put(name(DOG), DOG);
    commit(upload("ann", DOG));
    isNewcomer = true;
    pass(0);
    pass(47);
    assertThat(isThere(CAT)).isTrue();
    isNewcomer = false;
    pass(1);
    assertThat(isThere(CAT)).isFalse();
    assertThat(asked).isEmpty();
    assertThat(store.toCopy()).isZero();
  }

  @Test
  void hostCopiesAPictureThatOnlyAReportAboutADeletedUserShows() throws Exception {
    replica.raiseFormat();
    elsewhere.putAll(Map.of(name(CAT), CAT, name(DOG), DOG));
    long upload = commit(upload("ann", CAT), upload("ann", DOG));
    Picture cat = new Picture(upload, picture(CAT).file(), 640, 480, "", CAT.length);
    Command.Post post =
        ClosedCommunity.post("ann", "look").with(More.NONE.withPictures(List.of(cat)));
    commit(post, ClosedCommunity.report("bob", post), new Command.RemoveUser("ann"));
    keeper.turn();
    assertThat(isThere(CAT)).isTrue();
    assertThat(isThere(DOG)).isFalse();
  }

  /** Commits both entries of a clip that only other hosts have. Returns it as a post shows it. */
  private Picture uploadClip() {
    replica.raiseFormat();
    CLIP.forEach(file -> elsewhere.put(name(file), file));
    List<ByteString> files = CLIP.stream().map(file -> picture(file).file()).toList();
    long id =
        commit(new Command.AddPicture("ann", Picture.ofPendingClip(files.get(0), "a song", 2), 0));
    Clip clip = Clip.newBuilder().setPoster(files.get(1)).addAllChunks(files.subList(2, 4)).build();
    Picture ready = Picture.ofClip(files.get(0), 640, 480, 99, "", clip);
    commit(new Command.AddPicture("ann", ready, id));
    return ready.withUpload(id);
  }

  private static Command.Post postWith(Picture clip) {
    return ClosedCommunity.post("ann", "look").with(More.NONE.withPictures(List.of(clip)));
  }

  private void assertClipStays() throws IOException {
    replica.store();
    pass(0);
    assertThat(CLIP).allMatch(this::isThere);
  }

  private void awaitClipGone() {
    eventually().until(() -> CLIP.stream().noneMatch(this::isThere));
    replica.awaitNoFileHas("a song");
  }

  @Test
  void allFilesOfAClipAreCopiedKeptWhileShownAndDeletedWithItsPost() throws Exception {
    long post = commit(postWith(uploadClip()));
    keeper.turn();
    assertThat(asked).hasSameSizeAs(CLIP);
    assertThat(store.toCopy()).isZero();
    pass(1_000);
    assertClipStays();

    folder.delete(name(CLIP.get(3)));
    pass(1);
    assertClipStays();

    commit(new Command.RemovePost("ann", post));
    awaitClipGone();
  }

  @Test
  void clipThatNothingShowsGoesTwoDaysAfterItsRenewal() throws Exception {
    Picture clip = uploadClip();
    long post = commit(postWith(clip));
    pass(1_000);
    commit(
        new Command.AddPicture("ann", clip, clip.upload()),
        new Command.RemovePost("ann", post, true));
    pass(47);
    assertClipStays();

    pass(1);
    awaitClipGone();
  }

  @Test
  void clipWhoseConversionFailedGoesAfterTwoDays() throws Exception {
    replica.raiseFormat();
    store.write(name(CLIP.get(0)), CLIP.get(0));
    store.write(name(CLIP.get(2)), CLIP.get(2));
    Picture pending = Picture.ofPendingClip(picture(CLIP.get(0)).file(), "a song", 2);
    commit(new Command.AddPicture("ann", pending, 0));
    pass(0);
    pass(48);
    awaitClipGone();
  }

  @Test
  void clipGoesWithItsUpload() throws Exception {
    Picture clip = uploadClip();
    assertClipStays();
    commit(new Command.RemovePicture("ann", clip.upload()));
    awaitClipGone();
  }

  @Test
  void clipGoesWithItsUser() throws Exception {
    commit(postWith(uploadClip()));
    assertClipStays();
    commit(new Command.RemoveUser("ann"));
    awaitClipGone();
  }

  @Test
  void openReportKeepsTheClipOfADeletedUser() throws Exception {
    Command.Post post = postWith(uploadClip());
    Command.Report report = (Command.Report) ClosedCommunity.report("bob", post);
    long index = commit(post, report, new Command.RemoveUser("ann")) + 1;
    pass(1_000);
    assertClipStays();

    replica.commit(
        new Deed(Deed.host(1), 0),
        Command.CloseReport.of(report, index, Command.CloseReport.Result.ACTION_TAKEN));
    replica.write();
    awaitClipGone();
  }
}
