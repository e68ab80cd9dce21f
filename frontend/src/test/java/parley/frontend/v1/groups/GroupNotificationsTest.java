package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.settle;
import static parley.proto.v1.ParleyGrpc.getAddInvitationsMethod;
import static parley.proto.v1.ParleyGrpc.getAddReactionMethod;
import static parley.proto.v1.ParleyGrpc.getCreateGroupMethod;
import static parley.proto.v1.ParleyGrpc.getCreatePostMethod;
import static parley.proto.v1.ParleyGrpc.getCreateUserMethod;
import static parley.proto.v1.ParleyGrpc.getJoinGroupMethod;
import static parley.proto.v1.ParleyGrpc.getListAnnouncementsMethod;
import static parley.proto.v1.ParleyGrpc.getListNotificationsMethod;
import static parley.proto.v1.ParleyGrpc.getMuteUserMethod;
import static parley.proto.v1.ParleyGrpc.getSetGroupMemberMethod;
import static parley.proto.v1.ParleyGrpc.getSetPushMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateGroupChoicesMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateRelationshipMethod;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.Simulation;
import parley.log.Standing;
import parley.proto.v1.Notification;
import parley.proto.v1.Notification.Kind;
import parley.proto.v1.Post;
import parley.testing.Sampled;

/** Notifications, unread counts, announcements and push follow a user's present role in a group. */
@Tag("exhaustive")
class GroupNotificationsTest {
  private static final String ALL = "with_announcements: true with_post_alerts: true";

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
    ann.inClass(getCreateGroupMethod(), "closed: true");
    ann.add(bea);
    bea.clearNotifications();
  }

  private FakePhone phone(Classmate user) {
    FakePhone phone = service.phone();
    user.client()
        .call(
            getSetPushMethod(),
            phone.request(user.name())
                + " origin: 'https://talk.example.org' alerts: ['mention', 'favourite', 'status']");
    pass();
    return phone;
  }

  /** Lets the pauses of inboxes, rounds and phones end. */
  private void pass() {
    nowMs += Duration.ofMinutes(1).toMillis();
    store.setTime(nowMs);
    Simulation.advance(Duration.ofSeconds(3));
  }

  private static List<String> titles(FakePhone phone) {
    return phone.rings().stream().map(ring -> ring.text("title")).toList();
  }

  private static List<Notification> notifications(Classmate user) {
    return user.call(getListNotificationsMethod(), ALL).getNotificationsList();
  }

  private static List<Post> announcements(Classmate user) {
    return user.client()
        .call(getListAnnouncementsMethod(), "viewer: '%s'".formatted(user.name()))
        .getPostsList();
  }

  private static WatchStream inbox(Classmate user) {
    return user.watch("with_inbox: true " + ALL);
  }

  private static int unread(WatchStream stream) {
    return Iterables.getLast(stream.inboxes()).getUnread();
  }

  @Test
  @Sampled
  void repliesMentionsAndLikesNotifyUntilTheRemoval() {
    FakePhone phone = phone(bea);
    FakePhone outsider = phone(cy);
    WatchStream inbox = inbox(bea);
    WatchStream plain = inbox(bea.withoutHeader());
    long own = bea.post("homework?");
    ann.post("page 5", "reply_to: " + own);
    ann.post("hello @bea and @cy");
    ann.call(getAddReactionMethod(), "reaction: LIKE index: " + own);
    pass();

    assertThat(notifications(bea))
        .allMatch(one -> one.getPost().getGroup().equals("class5b"))
        .extracting(Notification::getKind)
        .containsExactly(Kind.LIKED, Kind.MENTION, Kind.REPLY);
    assertThat(unread(inbox)).isEqualTo(3);
    assertThat(notifications(bea.withoutHeader())).isEmpty();
    assertThat(notifications(cy)).isEmpty();

    ann.remove(bea);
    pass();
    assertThat(unread(inbox)).isZero();
    ann.post("too late, @bea", "reply_to: " + own);
    pass();

    assertThat(notifications(bea)).isEmpty();
    assertThat(plain.inboxes()).singleElement().matches(one -> one.getUnread() == 0);
    assertThat(titles(phone))
        .containsExactly(
            "ann replied to you in class5b",
            "ann mentioned you in class5b",
            "ann liked your post in class5b");
    assertThat(outsider.attempts()).isEmpty();
  }

  @Test
  void pushThatAwaitsARetryEndsWithTheMembership() {
    FakePhone phone = phone(bea);
    phone.answer(500);
    ann.post("hello @bea");
    ann.post("no school", "announce: true");
    runUntil(() -> !phone.attempts().isEmpty());
    ann.remove(bea);
    phone.answer(201);
    ann.client().post("ann", "in public, @bea", "1");
    settle();
    pass();

    assertThat(titles(phone)).containsExactly("ann mentioned you");
  }

  @Test
  void requestNotifiesManagersUntilItIsDecided() {
    FakePhone phone = phone(ann);
    WatchStream inbox = inbox(ann);
    cy.inClass(getJoinGroupMethod(), "");
    pass();

    assertThat(notifications(ann))
        .extracting(Notification::getKind, Notification::getUser, Notification::getGroup)
        .containsExactly(tuple(Kind.GROUP_REQUEST, "cy", "class5b"));
    assertThat(unread(inbox)).isOne();
    assertThat(notifications(ann.withoutHeader())).isEmpty();
    assertThat(notifications(bea)).isEmpty();

    ann.add(cy);
    pass();

    assertThat(notifications(ann)).isEmpty();
    assertThat(unread(inbox)).isZero();
    assertThat(titles(phone)).containsExactly("cy wants to join class5b");
  }

  @Test
  void managersLearnWhoCameByAnAdministratorOrALink() {
    FakePhone phone = phone(ann);
    store.setStanding("cy", Standing.ADMINISTRATOR);
    settle();
    cy.add(cy);
    String link =
        "invitation: '%s'"
            .formatted(
                cy.client()
                    .call(getAddInvitationsMethod(), "people: 2 groups: 'class5b'")
                    .getCodes(0));
    Classmate.signUp(cluster, "dan").inClass(getJoinGroupMethod(), link);
    cluster
        .parleyClient(1)
        .call(getCreateUserMethod(), "name: 'eve' password: 'a good password' " + link);
    pass();

    assertThat(notifications(ann))
        .allMatch(one -> one.getKind() == Kind.GROUP_JOINED)
        .extracting(Notification::getUser, Notification::getAbout)
        .containsExactly(tuple("eve", ""), tuple("dan", ""), tuple("cy", "cy"));
    assertThat(notifications(ann.withoutHeader())).isEmpty();
    assertThat(titles(phone))
        .containsExactly("cy was added to class5b", "dan joined class5b", "eve joined class5b");
  }

  @Test
  void inboxCountsTheJoinsAndRequestsThatShareALine() {
    WatchStream inbox = inbox(ann);
    store.setStanding("cy", Standing.ADMINISTRATOR);
    settle();
    cy.add(cy);
    String code =
        cy.client().call(getAddInvitationsMethod(), "people: 3 groups: 'class5b'").getCodes(0);
    for (String name : List.of("dan", "eve", "fay")) {
      cluster
          .parleyClient(1)
          .call(
              getCreateUserMethod(),
              "name: '%s' password: 'a good password' invitation: '%s'".formatted(name, code));
    }
    Classmate.signUp(cluster, "gus").inClass(getJoinGroupMethod(), "");
    Classmate.signUp(cluster, "hal").inClass(getJoinGroupMethod(), "");
    pass();

    assertThat(unread(inbox)).isEqualTo(6);
    assertThat(Iterables.getLast(inbox.inboxes()).getRepeatedJoins()).isEqualTo(3);
  }

  @Test
  void addedMemberLearnsWhoAddedHerWhileThatMembershipLasts() {
    FakePhone phone = phone(cy);
    WatchStream inbox = inbox(cy);
    ann.add(cy);
    pass();

    assertThat(notifications(cy))
        .extracting(Notification::getKind, Notification::getUser, Notification::getAbout)
        .containsExactly(tuple(Kind.GROUP_JOINED, "cy", "ann"));
    assertThat(unread(inbox)).isOne();
    assertThat(List.of(ann, bea, cy.withoutHeader()))
        .allMatch(user -> notifications(user).isEmpty());

    cy.remove(cy);
    pass();
    assertThat(unread(inbox)).isZero();

    cluster.operator(1).call(getSetGroupMemberMethod(), "group: 'class5b' member: 'cy'");
    pass();
    assertThat(notifications(cy)).extracting(Notification::getAbout).containsExactly("(host 1)");
    assertThat(titles(phone))
        .containsExactly("ann added you to class5b", "An operator added you to class5b");
  }

  @Test
  void mutedManagerCannotNotifyByAddingSomebody() {
    cy.call(getMuteUserMethod(), "muted: 'ann'");
    ann.add(cy);

    assertThat(notifications(cy)).isEmpty();
  }

  @Test
  void alertForAGroupCoversEachPostOfOthersOnce() {
    FakePhone phone = phone(bea);
    WatchStream inbox = inbox(bea);
    ann.add(cy);
    ann.post("earlier");
    bea.inClass(getUpdateGroupChoicesMethod(), "notify: true");
    pass();
    cy.post("when?", "reply_to: " + ann.post("trip"));
    bea.post("mine");
    pass();
    assertThat(unread(inbox)).isEqualTo(2);
    ann.post("now", "announce: true");
    pass();

    assertThat(notifications(bea))
        .extracting(one -> one.getPost().getText())
        .containsExactly("now", "when?", "trip");
    assertThat(notifications(bea.withoutHeader())).isEmpty();

    ann.remove(bea);
    ann.post("after");
    pass();

    assertThat(unread(inbox)).isZero();
    assertThat(titles(phone))
        .containsExactly(
            "ann posted in class5b", "cy posted in class5b", "Announcement from ann in class5b");
  }

  @Test
  void alertForAPersonCoversNoGroupPost() {
    store.follow("bea", "ann");
    bea.call(getUpdateRelationshipMethod(), "other: 'ann' notify: true");
    FakePhone phone = phone(bea);
    ann.post("in the group");
    ann.client().post("ann", "public", "1");
    pass();

    assertThat(notifications(bea))
        .extracting(one -> one.getPost().getText())
        .containsExactly("public");
    assertThat(titles(phone)).containsExactly("ann posted");
  }

  @Test
  void announcementReachesOnlyMembers() {
    FakePhone member = phone(bea);
    FakePhone outsider = phone(cy);
    List<Classmate> users = List.of(bea, bea.withoutHeader(), cy);
    List<WatchStream> streams = users.stream().map(GroupNotificationsTest::inbox).toList();

    long index = ann.post("no school", "announce: true");
    pass();

    assertThat(streams)
        .map(stream ->
            stream.received().stream().anyMatch(one -> one.getAnnouncementIndex() == index))
        .containsExactly(true, false, false);
    assertThat(users).map(user -> announcements(user).size()).containsExactly(1, 0, 0);
    assertThat(users).map(user -> notifications(user).size()).containsExactly(1, 0, 0);
    assertThat(notifications(bea).get(0).getPost().getGroup()).isEqualTo("class5b");
    assertThat(titles(member)).containsExactly("Announcement from ann in class5b");

    ann.add(cy);
    ann.post("welcome, @cy");
    pass();

    assertThat(announcements(cy)).extracting(Post::getIndex).containsExactly(index);
    assertThat(titles(outsider))
        .containsExactlyInAnyOrder("ann added you to class5b", "ann mentioned you in class5b");
  }

  @Test
  void muteHidesOnlyTheAnnouncementsOfGroups() {
    store.setStanding("ann", Standing.ADMINISTRATOR);
    bea.call(getMuteUserMethod(), "muted: 'ann'");
    FakePhone phone = phone(bea);
    WatchStream stream = bea.watch("");
    ann.client()
        .call(getCreatePostMethod(), "author: 'ann' text: 'to all' request_id: '1' announce: true");
    ann.post("to the class", "announce: true");
    pass();

    assertThat(announcements(bea)).extracting(Post::getText).containsExactly("to all");
    assertThat(titles(phone)).containsExactly("Announcement from ann");
    assertThat(stream.posts()).isEmpty();
  }

  @Test
  void nextSenderPushesAnAnnouncementThatWasNotSent() {
    FakePhone phone = phone(bea);
    Classmate remote = ann.at(2);
    cluster.stop(1);
    remote.post("no school", "announce: true");
    store.changePrimary(2);
    pass();

    assertThat(titles(phone)).containsExactly("Announcement from ann in class5b");
  }

  @Test
  void authorLearnsThatAManagerDeletedAPost() {
    FakePhone phone = phone(bea);
    ann.client().deletePost("bea", bea.post("rude"));
    pass();

    assertThat(notifications(bea))
        .extracting(Notification::getKind, Notification::getGroup)
        .containsExactly(tuple(Kind.MODERATED, "class5b"));
    assertThat(titles(phone)).containsExactly("A post of yours in class5b was deleted");
  }
}
