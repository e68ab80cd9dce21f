package parley.frontend.newsmail;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.FakeMailServer.ORIGIN;
import static parley.proto.v1.ParleyGrpc.getCreateGroupPostMethod;
import static parley.proto.v1.ParleyGrpc.getCreatePostMethod;
import static parley.proto.v1.ParleyGrpc.getMarkReadMethod;
import static parley.proto.v1.ParleyGrpc.getSendMessageMethod;
import static parley.proto.v1.ParleyGrpc.getUpdatePostMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateSheetMethod;
import static parley.proto.v1.ParleyGrpc.getVoteMethod;

import com.google.protobuf.ByteString;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeMailServer;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.frontend.mail.smtp.Mail;
import parley.frontend.mail.smtp.MailException;
import parley.log.Command;
import parley.log.Identity;
import parley.log.More;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.records.StoredEmail;
import parley.proto.v1.Preferences;
import parley.proto.v1.TalkMessage;
import parley.testing.Sampled;

/** Members get one mail for what they have not read, and can unsubscribe with its link. */
@Tag("exhaustive")
class NewsMailsTest {
  private static final int DELAY_SECONDS = 5;
  private static final String BOBS_LINK = "/mail/unsubscribe/bob/secret";

  private final FakeMailServer server = new FakeMailServer();

  @AutoClose
  private final FakeCluster cluster =
      server.cluster(Map.of("mail", FakeMailServer.settings(360_000, DELAY_SECONDS)));

  private final FakeStore store = cluster.store();
  private ParleyClient ann;
  private ParleyClient bob;

  @BeforeEach
  void start() {
    store.setTime(Duration.ofDays(20_000).toMillis());
    ann = cluster.groupClient(1, "Bearer " + store.signUp("ann"));
    store.setStanding("ann", Standing.ADMINISTRATOR);
    bob = cluster.groupClient(1, "Bearer " + store.signUp("bob"));
    store.signUp("cy");
    save("bob", email("bob"));
    pass(1);
  }

  private static StoredEmail.Builder email(String mailbox) {
    return StoredEmail.newBuilder()
        .setAddress(mailbox + "@example.org")
        .setUnsubscribeSecret("secret")
        .setAnnouncements(true)
        .setMessages(true)
        .setMentions(true);
  }

  private void save(String user, StoredEmail.Builder email) {
    store.commit(
        RecordKind.EMAIL.put(user, 0, email.build().toByteString(), Command.RecordWrite.ANY));
  }

  private long mention(String author, String... users) {
    return store.commit(
        new Command.Post(author, "private", 0, 0, false)
            .with(new More(0, "", List.of(users), ""))
            .at(store.timeMs()));
  }

  private String postByAnn(String fields) {
    return "author: 'ann' request_id: '%d' %s".formatted(store.index(), fields);
  }

  private long announce(String text) {
    return ann.call(getCreatePostMethod(), postByAnn("announce: true text: '" + text + "'"))
        .getIndex();
  }

  private long announceInClass() {
    return ann.call(
            getCreateGroupPostMethod(),
            "group: 'class5b' post { %s }".formatted(postByAnn("announce: true text: 'Trip'")))
        .getIndex();
  }

  private TalkMessage message() {
    return ann.call(getSendMessageMethod(), postByAnn("people: 'bob' text: 'private'"));
  }

  private void markRead(String fields) {
    bob.call(getMarkReadMethod(), "user: 'bob' " + fields);
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      moveClock(Duration.ofSeconds(1));
      Simulation.advance(Duration.ofSeconds(1));
    }
  }

  private void moveClock(Duration by) {
    store.setTime(store.timeMs() + by.toMillis());
  }

  private List<Mail> afterDelay() {
    pass(DELAY_SECONDS + 3);
    return server.mails();
  }

  private void failOver() {
    cluster.stop(1);
    cluster.frontend(2);
    store.changePrimary(2);
  }

  @Test
  @Sampled
  void oneMailListsEverythingAndQuotesOnlyAnnouncements() {
    long mention = mention("cy", "bob");
    long question = store.post("bob", "anybody?");
    long reply =
        ann.call(getCreatePostMethod(), postByAnn("text: 'private' reply_to: " + question))
            .getIndex();
    long announcement = announce("Closed today.\\nAsk @bob.");
    long talk = message().getTalk();
    store.follow("cy", "bob");

    assertThat(afterDelay()).extracting(Mail::to).containsExactly("bob@example.org");
    Mail mail = server.mails().get(0);
    assertThat(mail.subject()).isEqualTo("[Parley] Announcement from ann (+3)");
    assertThat(mail.unsubscribeUrl()).isEqualTo(ORIGIN + BOBS_LINK);
    assertThat(mail.text())
        .isEqualTo(
            """
            Announcement from ann
            > Closed today.
            > Ask @bob.
            https://talk.example.org/@ann/%d

            ann sent you a message
            https://talk.example.org/messages/%d

            ann replied to you
            https://talk.example.org/@ann/%d

            cy mentioned you
            https://talk.example.org/@cy/%d

            --\s
            These notifications are for bob at Parley.
            Choose which emails you get:
            https://talk.example.org/settings?show=email
            Unsubscribe:
            https://talk.example.org/mail/unsubscribe/bob/secret
            """,
            announcement, talk, reply, mention);
  }

  @Test
  void earlierEventDoesNotShortenTheDelay() {
    store.follow("cy", "bob");
    pass(DELAY_SECONDS - 1);
    mention("cy", "bob");
    pass(DELAY_SECONDS - 2);

    assertThat(server.mails()).isEmpty();
    assertThat(afterDelay()).hasSize(1);
  }

  @Test
  void readItemsAreNotMailed() {
    markRead("notifications_index: " + mention("cy", "bob"));
    markRead("announcement: " + announce("Dismissed by @bob"));
    TalkMessage message = message();
    markRead("talk: %d talk_index: %d".formatted(message.getTalk(), message.getIndex()));
    assertThat(afterDelay()).isEmpty();

    message();
    markRead("notifications_index: " + mention("cy", "bob"));
    assertThat(afterDelay())
        .extracting(Mail::subject)
        .containsExactly("[Parley] ann sent you a message");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cleared_index", "notifications_index"})
  void listOfNotificationsMarksOnlyMentionsAsRead(String marker) {
    announce("Closed");
    message();
    markRead(marker + ": " + mention("cy", "bob"));

    assertThat(afterDelay())
        .extracting(Mail::subject)
        .containsExactly("[Parley] Announcement from ann (+1)");
    assertThat(server.mails().get(0).text()).contains("ann sent you a message");
  }

  @Test
  void aQuoteIsMailedLikeAMention() {
    More more = More.NONE.withQuoteOf(store.post("bob", "Tea"), "bob");
    store.commit(new Command.Post("cy", "No", 0, 0, false).with(more).at(store.timeMs()));

    assertThat(afterDelay())
        .extracting(Mail::subject)
        .containsExactly("[Parley] cy quoted your post");
  }

  @Test
  void deletedBlockedAndMutedItemsAreNotMailed() {
    store.signUp("dan");
    ann.deletePost("ann", mention("ann", "bob"));
    ann.deletePost("ann", announce("Mistake"));
    mention("cy", "bob");
    mention("dan", "bob");
    store.commit(new Command.Block("bob", "cy", false));
    store.commit(new Command.Mute("bob", "dan", false));

    assertThat(afterDelay()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "true, false, false, Announcement from ann",
    "false, true, false, ann sent you a message",
    "false, false, true, cy mentioned you"
  })
  void switchesSelectTheItems(
      boolean announcements, boolean messages, boolean mentions, String title) {
    save(
        "bob",
        email("bob").setAnnouncements(announcements).setMessages(messages).setMentions(mentions));
    announce("Closed");
    message();
    mention("cy", "bob");

    assertThat(afterDelay()).extracting(Mail::subject).containsExactly("[Parley] " + title);
  }

  @Test
  void newAddressGetsNothingOld() {
    announce("Closed");
    save("cy", email("cy"));

    assertThat(afterDelay()).extracting(Mail::to).containsExactly("bob@example.org");
  }

  @Test
  void groupAnnouncementReachesOnlyTheOtherMembers() {
    save("ann", email("ann"));
    save("cy", email("cy"));
    store.createGroup("class5b", "ann", "bob");
    announceInClass();

    assertThat(afterDelay()).extracting(Mail::to).containsExactly("bob@example.org");
    assertThat(server.mails().get(0).text())
        .startsWith("Announcement from ann in class5b\n> Trip\n");
  }

  @Test
  void contentWarningReplacesTheText() {
    ann.call(getCreatePostMethod(), postByAnn("announce: true text: 'private' warning: 'Illness'"));

    assertThat(afterDelay().get(0).text()).contains("> Illness").doesNotContain("private");
  }

  @Test
  void onlyAnnouncementsBypassTheHourlyLimit() {
    mention("cy", "bob");
    assertThat(afterDelay()).hasSize(1);
    message();
    assertThat(afterDelay()).hasSize(1);

    announce("Closed");
    assertThat(afterDelay())
        .extracting(Mail::subject)
        .containsExactly("[Parley] cy mentioned you", "[Parley] Announcement from ann (+1)");
    assertThat(server.mails()).extracting(Mail::id).doesNotHaveDuplicates();
  }

  @Test
  void groupAnnouncementAndItsCorrectionBypassTheHourlyLimitButNotTheDelay() {
    store.createGroup("class5b", "ann", "bob");
    mention("cy", "bob");
    assertThat(afterDelay()).hasSize(1);
    long trip = announceInClass();
    assertThat(afterDelay()).hasSize(2);
    markRead("announcement: " + trip);

    ann.call(getUpdatePostMethod(), "author: 'ann' text: 'Trip cancelled' index: " + trip);
    pass(DELAY_SECONDS - 2);
    assertThat(server.mails()).hasSize(2);
    assertThat(afterDelay()).hasSize(3);
    assertThat(server.mails().get(2).text()).contains("> Trip cancelled");
  }

  @Test
  void failoverKeepsTheProgressAndTheHourlyLimit() {
    mention("cy", "bob");
    assertThat(afterDelay()).hasSize(1);
    message();
    moveClock(Duration.ofHours(1).minusSeconds(20));
    failOver();
    assertThat(afterDelay()).hasSize(1);

    pass(20);
    assertThat(server.mails())
        .extracting(Mail::subject)
        .containsExactly("[Parley] cy mentioned you", "[Parley] ann sent you a message");
  }

  @Test
  void clockThatIsSetBackDoesNotStopMails() {
    mention("cy", "bob");
    assertThat(afterDelay()).hasSize(1);
    moveClock(Duration.ofDays(-1));
    failOver();
    mention("ann", "bob");

    assertThat(afterDelay()).hasSize(2);
  }

  @Test
  void mailHasAtMostTwentyItemsAndKeepsTheAnnouncement() {
    announce("Closed");
    for (int i = 0; i < 120; i++) {
      mention("cy", "bob");
    }

    assertThat(afterDelay())
        .extracting(Mail::subject)
        .containsExactly("[Parley] Announcement from ann (+19)");
  }

  @Test
  void onlyLinkedAccountsNeedAToken() {
    store.signUp("dan");
    for (String user : List.of("cy", "dan")) {
      store.commit(Command.SetPassword.linking(user, Identity.of("https://id.example.org", user)));
      store.signIn(user);
      save(user, email(user));
    }
    store.commit(new Command.RemoveToken("bob", ByteString.EMPTY));
    store.commit(new Command.RemoveToken("dan", ByteString.EMPTY));
    announce("Closed");

    assertThat(afterDelay())
        .extracting(Mail::to)
        .containsExactlyInAnyOrder("bob@example.org", "cy@example.org");
  }

  @Test
  void suspendedMembersAndPausedAddressesGetNothing() {
    save("cy", email("cy").setPaused(true));
    announce("Closed");
    store.setStanding("bob", Standing.SUSPENDED);

    assertThat(afterDelay()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"47, 1", "49, 0"})
  void itemsOutlastAnOutageOfTwoDays(int hours, int mails) {
    server.fail(MailException.Kind.UNAVAILABLE);
    announce("Closed");
    mention("cy", "bob");
    assertThat(afterDelay()).isEmpty();
    moveClock(Duration.ofHours(hours));
    server.heal();
    pass(12);

    assertThat(server.mails()).hasSize(mails);
    assertThat(server.attempts().stream().map(Mail::id).distinct()).hasSize(1);
  }

  @Test
  void restoredClusterMailsNothingOld() {
    announce("Before the backup");
    store.restore();
    failOver();
    assertThat(afterDelay()).isEmpty();

    mention("cy", "bob");
    assertThat(afterDelay()).extracting(Mail::subject).containsExactly("[Parley] cy mentioned you");
  }

  @Test
  void mailAndPageAreTranslated() throws Exception {
    ByteString arabic = Preferences.newBuilder().setDeviceLocale("ar").build().toByteString();
    store.commit(RecordKind.PREFERENCES.put("bob", 0, arabic, Command.RecordWrite.ANY));
    mention("cy", "bob");

    assertThat(afterDelay().get(0).text())
        .contains("إلغاء الاشتراك:\n" + ORIGIN + BOBS_LINK + "\n");
    assertThat(cluster.browser(1).get(BOBS_LINK, "accept-language", "ar").body())
        .contains("dir=\"rtl\"", "إلغاء الاشتراك</button>");
  }

  @Test
  void openingTheLinkOrPostingAWrongOneChangesNothing() throws Exception {
    Browser browser = cluster.browser(1);
    long index = store.index();

    assertThat(browser.get(BOBS_LINK).body())
        .contains("<form method=\"post\">")
        .doesNotContain("<script", "example.org");
    for (String wrong : List.of("bob/other", "cy/secret", "nobody/secret", "%3Cb%3E/secret")) {
      for (String method : List.of("GET", "POST")) {
        HttpResponse<String> page = browser.send(method + " /mail/unsubscribe/" + wrong, "");
        assertThat(page.statusCode()).isEqualTo(410);
        assertThat(page.body()).contains("This link no longer works.");
      }
    }
    assertThat(store.index()).isEqualTo(index);
  }

  @Test
  void oneClickClearsOnlyTheSwitchesOfOneAccountOnAnyHost() throws Exception {
    store.signUp("zoë");
    save("zoë", email("bob"));
    mention("cy", "zoë");
    String post = "POST " + afterDelay().get(0).unsubscribeUrl().substring(ORIGIN.length());
    long index = announce("Closed");
    Browser browser = cluster.browser(2);

    HttpResponse<String> page =
        browser.send(
            post,
            "List-Unsubscribe=One-Click",
            "content-type",
            "application/x-www-form-urlencoded");
    HttpResponse<String> again =
        browser.send(
            post,
            "--x\r\n"
                + "Content-Disposition: form-data; name=\"List-Unsubscribe\"\r\n\r\n"
                + "One-Click\r\n"
                + "--x--\r\n",
            "content-type",
            "multipart/form-data; boundary=x");

    assertThat(List.of(page.statusCode(), again.statusCode())).containsOnly(200);
    assertThat(page.body()).contains("You are unsubscribed.");
    assertThat(store.index()).isEqualTo(index + 1);
    assertThat(StoredEmail.parseFrom(((Command.Put) store.command(index + 1)).value()))
        .isEqualTo(email("bob").clearAnnouncements().clearMessages().clearMentions().build());
    assertThat(afterDelay())
        .hasSize(2)
        .last()
        .extracting(Mail::unsubscribeUrl)
        .isEqualTo(ORIGIN + BOBS_LINK);
  }

  @Test
  void aCancelledSheetIsMailedWithOnlyItsTitle() {
    String poll = "poll { options: 'Yes' duration_seconds: 86400 sheet { names: AUTHOR } }";
    long sheet =
        ann.call(getCreatePostMethod(), postByAnn("text: 'Match\\nBring boots' " + poll))
            .getIndex();
    bob.call(getVoteMethod(), "user: 'bob' choices: 0 index: " + sheet);
    ann.call(getUpdateSheetMethod(), "user: 'ann' cancel: true index: " + sheet);

    assertThat(afterDelay().get(0).text()).contains("ann cancelled a sign-up", "> Match\nhttps:");
  }

  @Test
  void anAnnouncedSheetIsMailedWithItsLocationAndItsDeletionLikeAMention() {
    String poll =
        "poll { options: ['Yes', 'No'] duration_seconds: 86400 sheet { names: AUTHOR event {"
            + " location: 'Gym' } } }";
    long sheet =
        ann.call(getCreatePostMethod(), postByAnn("announce: true text: 'Match' " + poll))
            .getIndex();
    assertThat(afterDelay().get(0).text()).contains("> Match\n> Where: Gym\nhttps:");

    bob.call(getVoteMethod(), "user: 'bob' choices: 0 index: " + sheet);
    moveClock(Duration.ofHours(2));
    store.commit(new Command.RemovePost("ann", sheet));

    assertThat(afterDelay())
        .extracting(Mail::subject)
        .containsExactly(
            "[Parley] Announcement from ann",
            "[Parley] A sign-up by ann that you answered was deleted");
  }
}
