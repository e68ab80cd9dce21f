package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.proto.v1.ParleyGrpc.getAddReactionMethod;
import static parley.proto.v1.ParleyGrpc.getCreateGroupMethod;
import static parley.proto.v1.ParleyGrpc.getCreatePostMethod;
import static parley.proto.v1.ParleyGrpc.getGetPostMethod;
import static parley.proto.v1.ParleyGrpc.getGetReadReceiptsMethod;
import static parley.proto.v1.ParleyGrpc.getListAnnouncementsMethod;
import static parley.proto.v1.ParleyGrpc.getListHomeTimelineMethod;
import static parley.proto.v1.ParleyGrpc.getListNotificationsMethod;
import static parley.proto.v1.ParleyGrpc.getMarkReadMethod;
import static parley.proto.v1.ParleyGrpc.getSetGroupMemberMethod;
import static parley.proto.v1.ParleyGrpc.getSetPushMethod;

import com.google.common.collect.Iterables;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.Simulation;
import parley.log.Standing;
import parley.proto.v1.ListAnnouncementsResponse;
import parley.proto.v1.Notification;
import parley.proto.v1.Post;
import parley.proto.v1.ReadReceipts;
import parley.proto.v1.User;
import parley.testing.Sampled;

/** Marks, corrections, read receipts and past announcements, in the community and in a group. */
@Tag("exhaustive")
class AnnouncementsTest {
  enum Audience {
    COMMUNITY,
    GROUP
  }

  @AutoClose private final FakePushService service = FakePushService.inMemory();
  @AutoClose private final FakeCluster cluster = service.cluster();
  private final FakeStore store = cluster.store();
  private long nowMs = Duration.ofDays(20_000).toMillis();
  private Classmate ann;
  private Classmate bea;
  private Classmate cy;

  @BeforeEach
  void createClass() {
    store.setTime(nowMs);
    ann = Classmate.signUp(cluster, "ann");
    bea = Classmate.signUp(cluster, "bea");
    cy = Classmate.signUp(cluster, "cy");
    store.setStanding("ann", Standing.ADMINISTRATOR);
    pass();
    ann.inClass(getCreateGroupMethod(), "closed: true");
    ann.add(bea);
    ann.add(cy);
    List.of(bea, cy).forEach(Classmate::clearNotifications);
  }

  /** Lets the pauses of inboxes, rounds and phones end. */
  private void pass() {
    pass(Duration.ofMinutes(1));
  }

  private void pass(Duration time) {
    nowMs += time.toMillis();
    store.setTime(nowMs);
    Simulation.advance(Duration.ofSeconds(3));
  }

  private long announce(Audience to, String text) {
    String request = "author: 'ann' text: '%1$s' request_id: '%1$s' announce: true";
    return to == Audience.GROUP
        ? ann.post(text, "announce: true")
        : ann.client().call(getCreatePostMethod(), request.formatted(text)).getIndex();
  }

  private FakePhone phone(Classmate user) {
    FakePhone phone = service.phone();
    user.client()
        .call(
            getSetPushMethod(), phone.request(user.name()) + " origin: 'https://talk.example.org'");
    pass();
    return phone;
  }

  private static ListAnnouncementsResponse list(Classmate user, String rest) {
    return user.client()
        .call(getListAnnouncementsMethod(), "viewer: '%s' %s".formatted(user.name(), rest));
  }

  private static void dismiss(Classmate user, long post) {
    user.call(getMarkReadMethod(), "announcement: " + post);
  }

  private static ReadReceipts receipts(Classmate caller, long post, String rest) {
    return caller
        .client()
        .call(getGetReadReceiptsMethod(), "author: 'ann' index: %d %s".formatted(post, rest));
  }

  private static String summary(ReadReceipts page) {
    return "%d of %d, not %s"
        .formatted(
            page.getReadCount(),
            page.getMemberCount(),
            page.getUnreadList().stream().map(User::getName).toList());
  }

  private int unread(WatchStream stream) {
    pass();
    return Iterables.getLast(stream.inboxes()).getUnread();
  }

  @ParameterizedTest
  @EnumSource
  @Sampled
  void postIsMarkedInPagesAndStreamsAlsoAfterAnEdit(Audience to) {
    store.follow("bea", "ann");
    WatchStream live = bea.watch("");
    long post = announce(to, "Tuesday");
    ann.post("ordinary");
    assertThat(bea.call(getListHomeTimelineMethod(), "").getPostsList())
        .map(Post::getAnnouncement)
        .containsExactly(false, true);
    assertThat(bea.client().call(getGetPostMethod(), "index: " + post).getAnnouncement()).isTrue();
    assertThat(live.posts()).map(Post::getAnnouncement).containsExactly(true, false);

    ann.edit(post, "Wednesday");

    assertThat(bea.resume(post - 1).posts())
        .map(Post::getAnnouncement)
        .containsExactly(true, false);
  }

  @Test
  void boostKeepsTheMark() {
    long post = announce(Audience.COMMUNITY, "Tuesday");
    store.follow("bea", "cy");
    WatchStream live = bea.at(2).watch("with_boosts: true");
    cy.call(getAddReactionMethod(), "reaction: BOOST index: " + post);
    pass();

    assertThat(live.posts()).singleElement().matches(Post::getAnnouncement);
    assertThat(bea.call(getListHomeTimelineMethod(), "with_boosts: true").getPostsList())
        .singleElement()
        .matches(Post::getAnnouncement);
  }

  @ParameterizedTest
  @EnumSource
  void eachCorrectionIsUnreadAndNotifiesOnceEvenAfterWeeks(Audience to) {
    FakePhone phone = phone(bea);
    long post = announce(to, "Tuesday");
    pass();
    for (String day : List.of("Wednesday", "Thursday")) {
      dismiss(bea, post);
      assertThat(list(bea, "").getDismissedList()).containsExactly(post);
      pass(Duration.ofDays(14));
      ann.edit(post, day);
      pass();
      ann.edit(post, day);
      pass();

      ListAnnouncementsResponse listed = list(bea, "");
      assertThat(listed.getPostsList()).map(Post::getText).containsExactly(day);
      assertThat(list(bea, "with_past: true")).isEqualTo(listed);
      assertThat(listed.getDismissedList()).isEmpty();
      assertThat(receipts(ann, post, "").getReadCount()).isZero();
      assertThat(
              bea.call(getListNotificationsMethod(), "with_announcements: true")
                  .getNotificationsList())
          .map(Notification::getIndex)
          .containsExactly(listed.getVersions(0));
      assertThat(Iterables.getLast(phone.rings()).id()).isEqualTo(listed.getVersions(0));
    }
    assertThat(phone.rings())
        .map(ring -> ring.text("body"))
        .containsExactly("Tuesday", "Wednesday", "Thursday");
    assertThat(phone.rings().get(1).text("title")).startsWith("Updated announcement from ann");
  }

  @Test
  void dismissingAnOutdatedTextLeavesTheCorrectionUnread() {
    long post = announce(Audience.GROUP, "Tuesday");
    long seen = list(bea, "").getVersions(0);
    ann.edit(post, "Wednesday");
    bea.call(
        getMarkReadMethod(), "announcement: %d announcement_version: %d".formatted(post, seen));

    assertThat(list(bea, "").getDismissedList()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void inboxCountsOnRequestUntilDismissedSeenOrDeleted(Audience to) {
    WatchStream inbox = bea.watch("with_inbox: true count_announcements: true");
    WatchStream own = ann.watch("with_inbox: true count_announcements: true");
    WatchStream mentioned = cy.watch("with_inbox: true count_announcements: true");
    WatchStream released = bea.watch("with_inbox: true with_announcements: true");
    long post = announce(to, "Tuesday, @cy");
    assertThat(List.of(inbox, mentioned, own, released))
        .map(this::unread)
        .containsExactly(1, 1, 0, 0);
    dismiss(bea, post);
    assertThat(unread(inbox)).isZero();
    ann.edit(post, "Wednesday");
    assertThat(unread(inbox)).isOne();
    cy.call(getMarkReadMethod(), "notifications_index: " + store.index());
    assertThat(unread(mentioned)).isZero();
    ann.client().deletePost("ann", post);
    assertThat(unread(inbox)).isZero();
    assertThat(list(bea, "with_past: true").getPostsList()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void editByAnAuthorWhoMayNoLongerAnnounceIsSilent(Audience to) {
    long post = announce(to, "Tuesday");
    ann.edit(post, "Wednesday");
    FakePhone phone = phone(bea);
    ann.inClass(getSetGroupMemberMethod(), "member: 'cy' role: MANAGER");
    cy.inClass(getSetGroupMemberMethod(), "member: 'ann' role: GROUP_MEMBER");
    store.setStanding("ann", Standing.MEMBER);
    ann.edit(post, "Buy my book");
    pass();

    assertThat(phone.attempts()).isEmpty();
    dismiss(bea, post);
    assertThat(list(bea, "").getDismissedList()).containsExactly(post);
  }

  @Test
  void formerMemberGetsNoCorrectionAndIsNotCounted() {
    long post = announce(Audience.GROUP, "Tuesday");
    FakePhone phone = phone(cy);
    WatchStream stream =
        cy.watch("with_inbox: true with_announcements: true count_announcements: true");
    ann.remove(cy);
    ann.edit(post, "Wednesday");
    dismiss(cy, post);

    assertThat(unread(stream)).isZero();
    assertThat(stream.received()).allMatch(one -> one.getAnnouncementIndex() == 0);
    assertThat(phone.attempts()).isEmpty();
    assertThat(list(cy, "with_past: true"))
        .isEqualTo(ListAnnouncementsResponse.getDefaultInstance());
    assertThat(summary(receipts(ann, post, ""))).isEqualTo("0 of 1, not [bea]");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 10})
  void pagesHaveEachPastAnnouncementOnce(int size) {
    long first = announce(Audience.GROUP, "a");
    List.of("b", "c", "d").forEach(text -> announce(Audience.COMMUNITY, text));
    List.of("e", "f").forEach(text -> announce(Audience.GROUP, text));
    ann.edit(first, "g");
    pass(Duration.ofDays(30));

    List<Post> all = new ArrayList<>();
    String token = "";
    do {
      ListAnnouncementsResponse page =
          list(bea, "with_past: true page_size: %d page_token: '%s'".formatted(size, token));
      assertThat(page.getPostsList()).hasSizeLessThanOrEqualTo(size);
      all.addAll(page.getPostsList());
      token = page.getNextPageToken();
    } while (!token.isEmpty());
    assertThat(all).map(Post::getText).containsExactly("g", "f", "e", "d", "c", "b");
  }

  @ParameterizedTest
  @EnumSource
  void onlyTheAuthorLearnsWhoHasNotRead(Audience to) {
    List.of("dan", "eve").forEach(name -> ann.add(Classmate.signUp(cluster, name)));
    store.setStanding("eve", Standing.SUSPENDED);
    store.setStanding("bea", Standing.ADMINISTRATOR);
    long post = announce(to, "Tuesday");
    List.of(ann, cy, cy).forEach(user -> dismiss(user, post));

    ReadReceipts first = receipts(ann, post, "page_size: 1");
    assertThat(summary(first)).isEqualTo("1 of 3, not [bea]");
    ReadReceipts last =
        receipts(ann, post, "page_size: 1 page_token: '%s'".formatted(first.getNextPageToken()));
    assertThat(last.getUnreadList()).map(User::getName).containsExactly("dan");
    assertThat(last.getNextPageToken()).isEmpty();
    assertRefused(Code.PERMISSION_DENIED, "ann", () -> receipts(bea, post, ""));
    assertRefused(
        Code.NOT_FOUND,
        "bea",
        () -> bea.client().call(getGetReadReceiptsMethod(), "author: 'bea' index: " + post));
    assertRefused(Code.NOT_FOUND, "ann", () -> receipts(ann, ann.post("ordinary"), ""));
  }

  @Test
  void countsEndAfterTenThousandAccounts() {
    store.createUsers(IntStream.range(0, 10_000).mapToObj(i -> "u" + i).toArray(String[]::new));
    long post = announce(Audience.COMMUNITY, "Tuesday");
    cluster.parleyClient(1).call(getMarkReadMethod(), "user: 'u5000' announcement: " + post);

    ReadReceipts page = receipts(ann, post, "page_size: 2");

    assertThat(summary(page)).isEqualTo("1 of 9999, not [bea, cy]");
    assertThat(page.getPartial()).isTrue();
  }
}
