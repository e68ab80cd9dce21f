package parley.frontend.v1.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.advance;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.proto.v1.ParleyGrpc.getAddReportMethod;
import static parley.proto.v1.ParleyGrpc.getAnswerSheetMethod;
import static parley.proto.v1.ParleyGrpc.getCreateGroupPostMethod;
import static parley.proto.v1.ParleyGrpc.getDeleteGroupMethod;
import static parley.proto.v1.ParleyGrpc.getGetRetentionMethod;
import static parley.proto.v1.ParleyGrpc.getGetRetentionPreviewMethod;
import static parley.proto.v1.ParleyGrpc.getListDeedsMethod;
import static parley.proto.v1.ParleyGrpc.getListNotificationsMethod;
import static parley.proto.v1.ParleyGrpc.getListReportsMethod;
import static parley.proto.v1.ParleyGrpc.getListTalksMethod;
import static parley.proto.v1.ParleyGrpc.getPinPostMethod;
import static parley.proto.v1.ParleyGrpc.getResumeRetentionMethod;
import static parley.proto.v1.ParleyGrpc.getSendMessageMethod;
import static parley.proto.v1.ParleyGrpc.getSetRetentionMethod;
import static parley.proto.v1.ParleyGrpc.getUnpinPostMethod;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Poll;
import parley.log.RecordKind;
import parley.log.RetentionPolicy;
import parley.log.Standing;
import parley.proto.records.StoredName;
import parley.proto.v1.Retention;
import parley.proto.v1.Retention.Suspension;
import parley.proto.v1.RetentionPreview;
import parley.testing.Sampled;

/** Retention deletes what is old, and never early. Days pass in simulated time. */
@Tag("exhaustive")
class RetentionTest {

  private static final long START_MS = 1_800_000_000_000L;
  private static final long DAY_MS = Duration.ofDays(1).toMillis();

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private ParleyClient admin;
  private ParleyClient ann;
  private GroupRef group;

  @BeforeEach
  void signUp() {
    store.setTime(START_MS);
    List.of("admin", "ann", "bob").forEach(store::signUp);
    store.setStanding("admin", Standing.ADMINISTRATOR);
    group = store.createGroup("class5b", "ann", "bob");
  }

  private void connect() {
    admin = cluster.groupClient(1, "Bearer " + store.signIn("admin"));
    ann = cluster.groupClient(1, "Bearer " + store.signIn("ann"));
  }

  private void jump(long days) {
    store.setTime(store.timeMs() + days * DAY_MS);
  }

  /** Lets both monotonic time and the cluster's time pass, one tick at a time. */
  private void passHours(int hours) {
    Duration step = RetentionPolicy.TICK;
    advance(Duration.ofSeconds(1));
    for (long tick = 0; tick < Duration.ofHours(hours).dividedBy(step); tick++) {
      Simulation.platform().skip(step);
      store.setTime(store.timeMs() + step.toMillis());
      advance(Duration.ofSeconds(tick % 6 == 5 ? 4 : 1));
    }
  }

  private long post(GroupRef in) {
    Command post = new Command.Post("ann", "text", 0, 0, false).at(store.timeMs());
    return store.commitIn(in, Deed.NONE, post);
  }

  private long post() {
    return post(GroupRef.NONE);
  }

  private long poll(GroupRef in, int hours) {
    long endsMs = store.timeMs() + Duration.ofHours(hours).toMillis();
    More more = More.NONE.withPoll(new Poll(List.of("Yes", "No"), false, false, endsMs));
    Command post = new Command.Post("ann", "Tea?", 0, 0, false).with(more).at(store.timeMs());
    return store.commitIn(in, Deed.NONE, post);
  }

  private long sheet(int days) {
    String request =
        """
        group: 'class5b' post { author: 'ann' request_id: '%d' text: 'Who?'
          poll { options: ['Yes', 'No'] duration_seconds: %d sheet { names: AUTHOR } } }
        """
            .formatted(store.index(), Duration.ofDays(days).toSeconds());
    return ann.call(getCreateGroupPostMethod(), request).getIndex();
  }

  private List<Long> deleted() {
    return LongStream.rangeClosed(1, store.index())
        .mapToObj(store::command)
        .filter(Command.Deletion.class::isInstance)
        .map(command -> ((Command.Deletion) command).index())
        .toList();
  }

  private Retention set(String request) {
    return admin.call(getSetRetentionMethod(), request);
  }

  private Retention rules() {
    return ann.call(getGetRetentionMethod(), "group: 'class5b'");
  }

  private List<String> deeds() {
    return admin.call(getListDeedsMethod(), "").getDeedsList().stream()
        .map(deed -> deed.getBy() + " " + deed.getText())
        .filter(text -> !text.endsWith("an administrator"))
        .toList();
  }

  @Test
  void theNamesInAnswersGoUnlessANewerSheetHasThem() {
    connect();
    ByteString name = StoredName.newBuilder().setName("Mia").build().toByteString();
    store.commit(RecordKind.ANSWER_NAME.put("ann", 1, name, Command.RecordWrite.ANY));
    store.commit(RecordKind.ANSWER_NAME.put("bob", 1, name, Command.RecordWrite.ANY));
    long old = post();
    jump(29);
    post();
    store.commit(RecordKind.ANSWER_NAME.put("bob", 1, name, Command.RecordWrite.ANY));
    jump(2);
    set("days: 30");
    passHours(25);

    assertThat(deleted()).containsExactly(old);
    assertThat(store.records("ann", RecordKind.ANSWER_NAME)).isEmpty();
    assertThat(store.records("bob", RecordKind.ANSWER_NAME)).hasSize(1);
  }

  @Test
  @Sampled
  void aRuleShowsTotalsWaitsADayAndThenDeletesQuietly() throws Exception {
    connect();
    long old = post();
    long inGroup = post(group);
    long pinned = post();
    long pinnedInGroup = post(group);
    ann.call(getPinPostMethod(), "user: 'ann' index: " + pinned);
    ann.call(getPinPostMethod(), "user: 'ann' index: " + pinnedInGroup);
    long message =
        ann.call(
                getSendMessageMethod(),
                "author: 'ann' people: 'bob' request_id: 'r' text: 'hi' pictures { id: %d }"
                    .formatted(store.addPicture("ann", "")))
            .getIndex();
    jump(29);
    long young = post();
    jump(2);
    advance(Duration.ofSeconds(1));
    assertThat(rules().getCommunity().getDays()).as("off by default").isZero();

    assertThat(
            admin.call(getGetRetentionPreviewMethod(), "days: 30").toBuilder().clearNow().build())
        .isEqualTo(
            RetentionPreview.newBuilder()
                .setPosts(2)
                .setMessages(1)
                .setFiles(1)
                .setPinnedPosts(2)
                .build());
    set("days: 30");
    assertThat(rules().getCommunity().getPendingDays()).isEqualTo(30);
    assertThat(cluster.browser(1).get("/api/v1/instance/extended_description").body())
        .contains("A new rule starts", "days: 30");
    passHours(24);
    assertThat(deleted()).isEmpty();
    passHours(1);

    assertThat(deleted()).containsExactly(old, inGroup, message).doesNotContain(young);
    assertThat(rules().getCommunity()).isEqualTo(Retention.Rule.newBuilder().setDays(30).build());
    assertThat(deeds()).containsExactly("admin set retention to 30 days");
    assertThat(ann.call(getListNotificationsMethod(), "user: 'ann'").getNotificationsList())
        .isEmpty();
    assertThat(ann.call(getListTalksMethod(), "user: 'ann'").getTalksList()).isEmpty();

    ann.call(getUnpinPostMethod(), "user: 'ann' index: " + pinnedInGroup);
    passHours(1);
    assertThat(deleted()).containsExactly(old, inGroup, message, pinnedInGroup);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "group: 'class5b'"})
  @Sampled
  void anOpenPollStaysUntilItEndsAndHoldsNothingBack(String scope) {
    long last = poll(group, 48 + 31);
    long ended = poll(group, 1);
    long pinned = poll(group, 48 + 27);
    long unpinned = poll(group, 48 + 29);
    List<Long> pages = IntStream.range(0, 110).mapToObj(i -> poll(group, 48 + 27)).toList();
    long plain = post(group);
    jump(2);
    connect();
    ann.call(getPinPostMethod(), "user: 'ann' index: " + pinned);
    ann.call(getPinPostMethod(), "user: 'ann' index: " + unpinned);
    assertThat(admin.call(getGetRetentionPreviewMethod(), "days: 1 " + scope).getPosts())
        .isEqualTo(2);
    set("days: 1 " + scope);

    passHours(25);
    ann.call(getUnpinPostMethod(), "user: 'ann' index: " + unpinned);
    passHours(1);
    assertThat(deleted()).containsExactly(ended, plain);

    passHours(2);
    assertThat(deleted()).hasSize(112).containsAll(pages);
    passHours(2);
    assertThat(deleted()).hasSize(113).endsWith(unpinned);
    passHours(2);
    assertThat(deleted()).hasSize(114).endsWith(last);
  }

  @ParameterizedTest
  @CsvSource({"days: 7, 31", "days: 60, 60", "group: 'class5b' days: 40, 40"})
  void aNewSheetLastsAtMostTheRulesDaysOr31(String rule, int days) {
    connect();
    set(rule);

    assertThat(sheet(days)).isPositive();
    ParleyClient.assertRefused(
        Status.Code.FAILED_PRECONDITION, "at most %d days".formatted(days), () -> sheet(days + 1));
  }

  @ParameterizedTest
  @CsvSource({"1, 31", "40, 40"})
  @Sampled
  void aSheetFromBeforeARuleIsDeletedQuietlyAfterItsDaysOr31(int ruleDays, int days) {
    connect();
    long sheet = sheet(366);
    cluster
        .groupClient(1, "Bearer " + store.signIn("bob"))
        .call(getAnswerSheetMethod(), "user: 'bob' choices: 0 index: " + sheet);
    store.setTime(START_MS + days * DAY_MS - Duration.ofHours(27).toMillis());
    connect();
    set("days: " + ruleDays);

    passHours(26);
    assertThat(deleted()).isEmpty();
    passHours(3);

    assertThat(deleted()).containsExactly(sheet);
    assertThat(LongStream.rangeClosed(sheet, store.index()).mapToObj(store::command))
        .as("commands that notify")
        .noneMatch(it -> it instanceof Command.Notifying some && !some.told().isEmpty());
  }

  @Test
  void shorteningWaitsAndCanBeWithdrawnButLengtheningAppliesAtOnce() {
    post();
    jump(20);
    connect();
    set("days: 30");
    passHours(25);

    Retention.Rule shortened = set("days: 10").getCommunity();
    assertThat(List.of(shortened.getDays(), shortened.getPendingDays())).containsExactly(30, 10);
    passHours(23);
    assertThat(set("days: 10").getCommunity().getPendingMinutes()).as("a retry").isLessThan(120);
    assertThat(set("days: 30").getCommunity().getPendingDays()).isZero();
    passHours(2);

    assertThat(deleted()).isEmpty();
    assertThat(set("days: 60").getCommunity().getDays()).isEqualTo(60);
    assertThat(set("days: 0").getCommunity()).isEqualTo(Retention.Rule.getDefaultInstance());
    long index = store.index();
    passHours(1);
    assertThat(store.index()).as("entries without a rule").isEqualTo(index);
  }

  @Test
  void theShorterOfAGroupsRuleAndTheCommunitysApplies() {
    GroupRef archive = store.createGroup("archive", "ann");
    long archived = post(archive);
    jump(20);
    post(archive);
    post();
    long inGroup = post(group);
    jump(20);
    connect();
    assertThat(admin.call(getGetRetentionPreviewMethod(), "days: 10 group: 'class5b'").getPosts())
        .isOne();
    set("days: 30");
    set("days: 10 group: 'class5b'");
    set("days: 100 group: 'archive'");
    ParleyClient.assertRefused(
        Status.Code.PERMISSION_DENIED,
        "administrator",
        () -> ann.call(getSetRetentionMethod(), "days: 1 group: 'class5b'"));

    passHours(25);

    assertThat(deleted()).containsExactlyInAnyOrder(archived, inGroup);
    assertThat(rules().getGroup().getDays()).isEqualTo(10);
  }

  @Test
  void theClockEndsWithTheGroupOfTheLastRule() {
    connect();
    set("days: 10 group: 'class5b'");
    admin.call(getDeleteGroupMethod(), "group: 'class5b'");
    long index = store.index();
    passHours(1);
    assertThat(store.index()).isEqualTo(index);
  }

  @Test
  void aReportKeepsItsCopyAndAnAnnouncementExpires() {
    long reported = store.commit(new Command.Post("bob", "rude", 0, 0, false).at(START_MS));
    long announcement =
        store.commitIn(
            GroupRef.NONE,
            new Deed("admin", 0, START_MS),
            new Command.Post("admin", "hear", 0, 0, false).at(START_MS));
    connect();
    ann.call(getAddReportMethod(), "user: 'ann' about: 'bob' posts: " + reported);
    store.setStanding("bob", Standing.SUSPENDED);
    set("days: 1");
    passHours(25);

    assertThat(deleted()).containsExactly(reported, announcement);
    assertThat(admin.call(getListReportsMethod(), "").getReports(0).getPosts(0).getText())
        .isEqualTo("rude");
  }

  @Test
  void deletionsAreBoundedAndResumeAfterAFailover() {
    List<Long> posts = IntStream.range(0, 450).mapToObj(i -> post()).toList();
    jump(5);
    connect();
    cluster.frontend(2);
    set("days: 1");
    passHours(24);
    Simulation.platform().skip(RetentionPolicy.TICK);
    store.setTime(store.timeMs() + RetentionPolicy.TICK.toMillis());
    runUntil(() -> !deleted().isEmpty());
    advance(Duration.ofMillis(900));
    assertThat(deleted()).hasSize(100);

    store.holdCommits();
    runUntil(() -> store.waiting() > 0);
    store.changePrimary(2);
    runUntil(() -> store.waiting() > 1);
    store.release();
    runUntil(() -> deleted().size() == posts.size());

    assertThat(deleted()).isEqualTo(posts);
    assertThat(rules().getSuspension()).isEqualTo(Suspension.SUSPENSION_UNSPECIFIED);
  }

  @Test
  void aPinStopsADeletionThatIsInFlight() {
    long post = post();
    jump(5);
    connect();
    set("days: 1");
    passHours(24);
    store.beforeNext("Expired", store::holdCommits);
    Simulation.platform().skip(RetentionPolicy.TICK);
    store.setTime(store.timeMs() + RetentionPolicy.TICK.toMillis());
    runUntil(() -> store.waiting() > 0);
    store.commit(RecordKind.PIN.put("ann", post, ByteString.EMPTY, Command.RecordWrite.NEW));
    store.release();
    passHours(1);

    assertThat(deleted()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {400, -400})
  void aJumpSuspendsRetentionAndNeverAgesAPost(int days) {
    long before = post();
    connect();
    set("days: 1");
    jump(days);
    passHours(25);
    long during = post();
    assertThat(rules().getSuspension()).isEqualTo(Suspension.CLOCK_JUMP);
    assertThat(deleted()).isEmpty();

    jump(-days);
    passHours(1);
    admin.call(getResumeRetentionMethod(), "");
    passHours(22);
    assertThat(deleted()).containsExactly(before);
    passHours(2);

    assertThat(deleted()).containsExactly(before, during);
    assertThat(deeds())
        .containsExactly(
            "admin resumed retention",
            "(host 1) suspended retention",
            "admin set retention to 1 day");
  }

  @Test
  void aJumpAcrossARestartCountsNotEvenAfterResuming() {
    post();
    connect();
    set("days: 30");
    passHours(25);
    cluster.stop(1);
    jump(400);
    connect();
    runUntil(() -> rules().getSuspension() == Suspension.CLOCK_JUMP);

    admin.call(getResumeRetentionMethod(), "");
    passHours(1);

    assertThat(rules().getSuspension()).isEqualTo(Suspension.SUSPENSION_UNSPECIFIED);
    assertThat(deleted()).isEmpty();
  }

  @Test
  void anOutageOfHoursNeitherSuspendsNorShortensTheWait() {
    connect();
    set("days: 30");
    passHours(2);
    cluster.stop(1);
    store.setTime(store.timeMs() + Duration.ofHours(23).toMillis());
    connect();
    passHours(1);

    assertThat(rules().getSuspension()).isEqualTo(Suspension.SUSPENSION_UNSPECIFIED);
    assertThat(rules().getCommunity().getPendingMinutes()).isGreaterThan(21 * 60);
  }

  @Test
  void aRestoreSuspendsRetention() {
    long post = post();
    jump(5);
    connect();
    set("days: 1");
    passHours(23);
    cluster.stop(1);
    store.restore();
    connect();
    passHours(2);
    assertThat(rules().getSuspension()).isEqualTo(Suspension.RESTORE);
    assertThat(deleted()).isEmpty();

    admin.call(getResumeRetentionMethod(), "");

    assertThat(runUntil(this::deleted, found -> !found.isEmpty())).containsExactly(post);
  }
}
