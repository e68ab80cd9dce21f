package parley.frontend.v1.email;

import static io.grpc.Status.Code.FAILED_PRECONDITION;
import static io.grpc.Status.Code.INVALID_ARGUMENT;
import static io.grpc.Status.Code.PERMISSION_DENIED;
import static io.grpc.Status.Code.RESOURCE_EXHAUSTED;
import static io.grpc.Status.Code.UNAUTHENTICATED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.proto.v1.ParleyGrpc.getAddInvitationsMethod;
import static parley.proto.v1.ParleyGrpc.getCancelEmailCodeMethod;
import static parley.proto.v1.ParleyGrpc.getDeleteEmailMethod;
import static parley.proto.v1.ParleyGrpc.getDeleteUserMethod;
import static parley.proto.v1.ParleyGrpc.getGetCommunityMethod;
import static parley.proto.v1.ParleyGrpc.getGetEmailMethod;
import static parley.proto.v1.ParleyGrpc.getListDeedsMethod;
import static parley.proto.v1.ParleyGrpc.getListInvitationsMethod;
import static parley.proto.v1.ParleyGrpc.getRequestPasswordResetMethod;
import static parley.proto.v1.ParleyGrpc.getResetSecondFactorsMethod;
import static parley.proto.v1.ParleyGrpc.getSendEmailCodeMethod;
import static parley.proto.v1.ParleyGrpc.getSetPasswordMethod;
import static parley.proto.v1.ParleyGrpc.getSetStaffMethod;
import static parley.proto.v1.ParleyGrpc.getSignInMethod;
import static parley.proto.v1.ParleyGrpc.getUndoDeletionMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateEmailMethod;
import static parley.proto.v1.ParleyGrpc.getUpdatePreferencesMethod;
import static parley.proto.v1.ParleyGrpc.getVerifyEmailMethod;

import com.google.common.collect.Iterables;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeAuthenticator;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeMailServer;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.frontend.mail.smtp.Mail;
import parley.frontend.mail.smtp.MailException;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Deed;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.records.StoredEmail;
import parley.proto.v1.Community;
import parley.proto.v1.Email;
import parley.testing.Sampled;

/** Members verify addresses and reset passwords. Host 1 sends the mails, and clients use host 2. */
@Tag("exhaustive")
class EmailMethodsTest {
  private static final String HOME = "home@example.org";
  private static final String WORK = "work@example.org";

  private final FakeMailServer server = new FakeMailServer();

  @AutoClose
  private final FakeCluster cluster =
      server.cluster(Map.of("mail", FakeMailServer.settings(36_000, 600)));

  private final FakeStore store = cluster.store();
  private final Map<String, ParleyClient> members = new HashMap<>();
  private ParleyClient stranger;
  private int mailsRead;

  @BeforeEach
  void start() {
    store.setTime(Duration.ofDays(20_000).toMillis());
    cluster.frontend(1);
    stranger = cluster.parleyClient(2);
    for (String name : List.of("ann", "bob", "head")) {
      members.put(name, cluster.parleyClient(2, "Bearer " + store.signUp(name)));
    }
    store.setStanding("head", Standing.ADMINISTRATOR);
    store.setCommunity(true, CommunitySettings.Joiners.INVITED);
  }

  private Email call(String user, MethodDescriptor<?, Email> method, String fields) {
    return members.get(user).call(method, "user: '%s' %s".formatted(user, fields));
  }

  private List<Mail> newMails() {
    Simulation.advance(Duration.ofSeconds(3));
    List<Mail> all = server.mails();
    List<Mail> unread = all.subList(mailsRead, all.size());
    mailsRead = all.size();
    return unread;
  }

  private String findInNewMail(String regex) {
    String text = Iterables.getOnlyElement(newMails()).text();
    Matcher found = Pattern.compile(regex, Pattern.MULTILINE).matcher(text);
    assertThat(found.find()).as(text).isTrue();
    return found.group(1);
  }

  private String sendCode(String user, String address) {
    call(
        user,
        getSendEmailCodeMethod(),
        "address: '%s' password: '%s'".formatted(address, FakeStore.PASSWORD));
    return findInNewMail("^(\\d{8})$");
  }

  private Email verify(String user, String code) {
    return call(user, getVerifyEmailMethod(), "code: '%s'".formatted(code));
  }

  private Email setAddress(String user, String address) {
    return verify(user, sendCode(user, address));
  }

  /**
   * Before each of the first commits of the change, the switches take another of their eight
   * states.
   */
  @Test
  void newAddressKeepsSwitchesThatChangeMeanwhile() throws Exception {
    setAddress("ann", HOME);
    String request = "user: 'ann' code: '%s'".formatted(sendCode("ann", WORK));
    store.holdCommits();
    Future<Email> verified = members.get("ann").begin(getVerifyEmailMethod(), request);
    for (int state = 1; state <= 6; state++) {
      Simulation.runUntil(() -> store.waiting() > 0);
      StoredEmail.Builder email =
          StoredEmail.parseFrom(store.records("ann", RecordKind.EMAIL).get(0)).toBuilder();
      if (email.getAddress().equals(HOME)) {
        email
            .setAnnouncements((state & 1) != 0)
            .setMessages((state & 2) != 0)
            .setMentions((state & 4) != 0);
        store.commit(
            RecordKind.EMAIL.put("ann", 0, email.build().toByteString(), Command.RecordWrite.ANY));
      }
      store.release();
      store.holdCommits();
    }
    store.release();

    assertThat(Simulation.finished(verified).get())
        .extracting(
            Email::getAddress, Email::getAnnouncements, Email::getMessages, Email::getMentions)
        .containsExactly(WORK, false, true, true);
  }

  private void requestReset(String account) {
    stranger.call(getRequestPasswordResetMethod(), "account: '%s'".formatted(account));
  }

  private String resetLink(String account) {
    requestReset(account);
    return findInNewMail("^" + FakeMailServer.ORIGIN + "/invite/(\\w+)#reset$");
  }

  private boolean works(String link) {
    return stranger
        .call(getGetCommunityMethod(), "invitation: '%s'".formatted(link))
        .hasInvitation();
  }

  private void setPasswordAndSignIn(String user, String link) {
    stranger.call(
        getSetPasswordMethod(),
        "name: '%s' new_password: 'brand new' invitation: '%s'".formatted(user, link));
    String token =
        stranger
            .call(getSignInMethod(), "name: '%s' password: 'brand new'".formatted(user))
            .getToken();
    members.put(user, cluster.parleyClient(2, "Bearer " + token));
  }

  private void pass(Duration time) {
    store.setTime(store.timeMs() + time.toMillis());
    Simulation.advance(Duration.ofSeconds(1));
  }

  @Test
  @Sampled
  void addressCountsOnlyAfterItsCodeWhichWorksOnce() {
    String code = sendCode("ann", HOME);
    assertThat(call("ann", getGetEmailMethod(), "").getPendingAddress()).isEqualTo(HOME);
    requestReset(HOME);
    assertThat(newMails()).isEmpty();

    String arabicDigits =
        code.chars()
            .mapToObj(c -> Character.toString(c - '0' + '٠'))
            .collect(Collectors.joining(" "));
    assertThat(verify("ann", arabicDigits))
        .isEqualTo(
            Email.newBuilder()
                .setAddress(HOME)
                .setAnnouncements(true)
                .setMessages(true)
                .setMentions(true)
                .build());
    assertRefused(FAILED_PRECONDITION, "was used", () -> verify("ann", code));
  }

  @Test
  void tokenWithoutThePasswordSendsNoCode() {
    String address = "address: '%s'".formatted(HOME);
    assertRefused(INVALID_ARGUMENT, "empty", () -> call("ann", getSendEmailCodeMethod(), address));
    assertRefused(
        UNAUTHENTICATED,
        "wrong",
        () -> call("ann", getSendEmailCodeMethod(), address + " password: 'guess'"));
    assertThat(newMails()).isEmpty();
  }

  @Test
  void codeEndsAfterFiveAttemptsOrOneHour() {
    String code = sendCode("ann", HOME);
    String wrong = (code.startsWith("0") ? "1" : "0") + code.substring(1);
    for (int i = 0; i < 5; i++) {
      assertRefused(INVALID_ARGUMENT, "wrong", () -> verify("ann", wrong));
    }
    assertRefused(FAILED_PRECONDITION, "too often", () -> verify("ann", code));
    assertThat(call("ann", getGetEmailMethod(), "").getCodeEnded()).isTrue();

    String late = sendCode("ann", HOME);
    pass(Duration.ofMinutes(61));
    assertRefused(FAILED_PRECONDITION, "expired", () -> verify("ann", late));
  }

  @Test
  void cancellingAChangeKeepsTheVerifiedAddressAndItsLinks() {
    Email before = setAddress("ann", HOME);
    String link = resetLink("ann");
    String code = sendCode("ann", WORK);

    assertThat(call("ann", getCancelEmailCodeMethod(), "")).isEqualTo(before);
    assertThat(call("ann", getCancelEmailCodeMethod(), "")).isEqualTo(before);
    assertRefused(FAILED_PRECONDITION, "request a new one", () -> verify("ann", code));
    assertThat(storedRequests()).doesNotContain(WORK, code);
    assertThat(newMails()).isEmpty();
    assertThat(works(link)).isTrue();
  }

  @Test
  void cancellingAChangeWithdrawsItsQueuedMail() {
    server.fail(MailException.Kind.UNAVAILABLE);
    call(
        "ann",
        getSendEmailCodeMethod(),
        "address: '%s' password: '%s'".formatted(WORK, FakeStore.PASSWORD));
    call("ann", getCancelEmailCodeMethod(), "");
    server.heal();
    Simulation.advance(Duration.ofSeconds(30));

    assertThat(newMails()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void expiredVerificationIsErasedWithoutItsOwner(boolean failsOver) {
    Email before = setAddress("ann", HOME);
    String code = sendCode("ann", WORK);
    assertThat(storedRequests()).contains(WORK, code);
    if (failsOver) {
      cluster.stop(1);
      store.changePrimary(2);
    }

    pass(Duration.ofMinutes(61));
    Simulation.platform().skip(Duration.ofMinutes(61));
    Simulation.runUntil(() -> !storedRequests().contains(WORK));

    assertThat(storedRequests()).doesNotContain(code);
    assertThat(call("ann", getGetEmailMethod(), ""))
        .isEqualTo(before.toBuilder().setCodeEnded(true).build());
    assertThat(call("ann", getCancelEmailCodeMethod(), "")).isEqualTo(before);
  }

  @Test
  void verificationThatExpiresDuringASuspensionIsErasedAfterIt() {
    sendCode("ann", WORK);
    store.setStanding("ann", Standing.SUSPENDED);
    pass(Duration.ofMinutes(61));
    Simulation.platform().skip(Duration.ofMinutes(61));
    Simulation.advance(Duration.ofSeconds(10));

    store.setStanding("ann", Standing.MEMBER);
    Simulation.advance(Duration.ofSeconds(10));

    assertThat(storedRequests()).doesNotContain(WORK);
  }

  private String storedRequests() {
    return ByteString.copyFrom(store.records("ann", RecordKind.MAIL_STATE)).toStringUtf8();
  }

  @Test
  void accountGetsFiveCodesAndFiveLinksADay() {
    for (int i = 0; i < 5; i++) {
      setAddress("ann", HOME);
      resetLink("ann");
    }
    assertRefused(RESOURCE_EXHAUSTED, "this account", () -> sendCode("ann", WORK));
    requestReset("ann");
    assertThat(newMails()).isEmpty();

    pass(Duration.ofHours(25));
    assertThat(works(resetLink("ann"))).isTrue();
    assertThat(setAddress("ann", WORK).getAddress()).isEqualTo(WORK);
  }

  @Test
  void clientGetsAHundredRequests() {
    for (int i = 0; i < 100; i++) {
      requestReset("nobody" + i);
    }
    assertRefused(RESOURCE_EXHAUSTED, "IP address", () -> requestReset("ann"));
  }

  @Test
  void onlyTheOwnerSeesAnAddress() {
    setAddress("ann", HOME);
    assertRefused(
        PERMISSION_DENIED,
        "ann",
        () -> members.get("head").call(getGetEmailMethod(), "user: 'ann'"));

    store.setCommunity(false, CommunitySettings.Joiners.ANYBODY);
    stranger.call(getGetCommunityMethod(), "");
    stranger.call(
        getSetPasswordMethod(), "name: 'ann' old_password: '%s'".formatted(FakeStore.PASSWORD));
    assertThat(stranger.call(getGetEmailMethod(), "user: 'ann'").getAddress()).isEmpty();
  }

  @Test
  void linksWorkForAnHourOrUntilOneIsUsed() {
    setAddress("ann", HOME);
    String expired = resetLink("ann");
    pass(Duration.ofMinutes(61));
    assertThat(works(expired)).isFalse();
    assertRefused(
        PERMISSION_DENIED, "/forgot-password", () -> setPasswordAndSignIn("ann", expired));
    String first = resetLink(" @Ann ");
    String second = resetLink("Home@Example.org");
    assertThat(works(second)).isTrue();

    setPasswordAndSignIn("ann", first);

    assertThat(List.of(first, second)).noneMatch(this::works);
    assertThat(members.get("head").call(getListDeedsMethod(), "").getDeeds(0).getBy())
        .isEqualTo(Deed.MAIL_RESET);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ann@talk.example.org",
        "@Ann@talk.example.org",
        "ANN@localhost",
        "ａｎｎ＠talk.example.org"
      })
  void everyNameThatSignsInGetsALink(String typed) {
    setAddress("ann", HOME);
    stranger.call(
        getSignInMethod(), "name: '%s' password: '%s'".formatted(typed, FakeStore.PASSWORD));

    assertThat(works(resetLink(typed))).isTrue();
  }

  @Test
  void textThatIsANameAndAnAddressMailsEachAccountOnce() {
    setAddress("ann", HOME);
    setAddress("bob", "ann@example.org");
    setAddress("head", "head@example.org");

    requestReset("ann@example.org");
    assertThat(newMails()).extracting(Mail::to).containsExactlyInAnyOrder(HOME, "ann@example.org");
    requestReset("head@example.org");
    assertThat(newMails()).hasSize(1);
  }

  @Test
  void eachAccountOfAFamilyGetsAMailInItsLanguage() {
    members.get("bob").call(getUpdatePreferencesMethod(), "user: 'bob' device_locale: 'de'");
    for (String user : List.of("ann", "bob", "head")) {
      setAddress(user, HOME);
    }
    requestReset(HOME);

    assertThat(newMails())
        .extracting(Mail::text)
        .satisfiesExactlyInAnyOrder(
            text -> assertThat(text).contains("username: ann", "/invite/"),
            text -> assertThat(text).contains("Benutzername: bob", "/invite/"),
            text ->
                assertThat(text).contains("parley invite --for head").doesNotContain("/invite/"));
  }

  @Test
  void unknownAndSuspendedAccountsGetTheSameAnswerAndNoLink() {
    setAddress("ann", HOME);
    store.setStanding("ann", Standing.SUSPENDED);
    List.of("ann", HOME, "bob", "nobody", WORK, "@", "Анна Б", "x".repeat(254))
        .forEach(this::requestReset);

    assertThat(newMails()).isEmpty();
    assertThat(members.get("head").call(getListInvitationsMethod(), "").getInvitationsList())
        .isEmpty();
    setAddress("bob", WORK);
    assertThat(works(resetLink("bob"))).isTrue();
  }

  @Test
  void queuedResetIsRecheckedWhenItIsSent() {
    setAddress("ann", HOME);
    setAddress("bob", WORK);
    server.fail(MailException.Kind.UNAVAILABLE);
    requestReset("ann");
    requestReset("bob");
    assertThat(newMails()).isEmpty();
    store.setStanding("ann", Standing.ADMINISTRATOR);
    call("bob", getDeleteEmailMethod(), "");
    server.heal();
    Simulation.advance(Duration.ofSeconds(30));

    assertThat(newMails()).hasSize(2).noneMatch(mail -> mail.text().contains("/invite/"));
  }

  @Test
  void changeAndRemovalNotifyTheOldAddressAndEndItsLinks() {
    setAddress("ann", HOME);
    call("ann", getUpdateEmailMethod(), "messages: false");
    String link = resetLink("ann");

    Email changed = setAddress("ann", WORK);
    assertThat(List.of(changed.getMessages(), changed.getMentions())).containsExactly(false, true);
    assertThat(newMails()).extracting(Mail::to).containsExactly(HOME);
    assertThat(works(link)).isFalse();

    link = resetLink(WORK);
    call("ann", getDeleteEmailMethod(), "");
    requestReset(WORK);
    assertThat(Iterables.getOnlyElement(newMails()).text()).contains("no longer uses");
    assertThat(works(link)).isFalse();
    assertThat(call("ann", getGetEmailMethod(), "")).isEqualTo(Email.getDefaultInstance());
  }

  @Test
  void removalOfSecondFactorsIsMailedWhateverTheSwitchesSay() {
    setAddress("ann", HOME);
    call("ann", getUpdateEmailMethod(), "announcements: false messages: false mentions: false");
    FakeAuthenticator.setUp(store, members.get("ann"), "ann");

    members.get("head").call(getResetSecondFactorsMethod(), "user: 'ann'");
    assertThat(Iterables.getOnlyElement(newMails()).text()).contains("removed your second factor");

    members.get("head").call(getResetSecondFactorsMethod(), "user: 'ann'");
    assertThat(newMails()).isEmpty();
  }

  @Test
  void suspensionDoesNotHideTheRemovalOfSecondFactors() {
    setAddress("ann", HOME);
    FakeAuthenticator.setUp(store, members.get("ann"), "ann");
    store.setStanding("ann", Standing.SUSPENDED);

    members.get("head").call(getResetSecondFactorsMethod(), "user: 'ann'");
    assertThat(Iterables.getOnlyElement(newMails()).text()).contains("removed your second factor");
    store.setStanding("ann", Standing.MEMBER);
    assertThat(newMails()).isEmpty();
  }

  @Test
  void administratorsLinkTakesTheAccountFromItsMailbox() {
    setAddress("ann", HOME);
    setPasswordAndSignIn("ann", resetLink("ann"));
    stranger.call(
        getSetPasswordMethod(), "name: 'ann' old_password: 'brand new' new_password: 'even newer'");
    String mailed = resetLink("ann");

    setPasswordAndSignIn(
        "ann", members.get("head").call(getAddInvitationsMethod(), "for_user: 'ann'").getCodes(0));

    requestReset("ann");
    assertThat(Iterables.getOnlyElement(newMails()).text()).contains("no longer uses");
    assertThat(works(mailed)).isFalse();
  }

  @Test
  void operatorsPasswordRemovesTheAddressOfASuspendedAccount() {
    setAddress("ann", HOME);
    store.setStanding("ann", Standing.SUSPENDED);
    cluster.operator(2).call(getSetPasswordMethod(), "name: 'ann' new_password: 'brand new'");
    assertThat(Iterables.getOnlyElement(newMails()).text()).contains("no longer uses");
    store.setStanding("ann", Standing.MEMBER);

    requestReset("ann");
    assertThat(newMails()).isEmpty();
  }

  @Test
  void aRefusedPasswordKeepsTheAddressAndSendsNoMail() {
    setAddress("ann", HOME);
    var operator = cluster.operator(2);

    operator.call(getDeleteUserMethod(), "name: 'ann' wait: true");
    assertThatThrownBy(
            () -> operator.call(getSetPasswordMethod(), "name: 'ann' new_password: 'brand new'"))
        .hasMessageContaining("the deletion of 'ann' is pending");
    operator.call(getUndoDeletionMethod(), "name: 'ann'");

    assertThat(newMails()).isEmpty();
    requestReset("ann");
    assertThat(newMails()).hasSize(1);
  }

  @Test
  void verifyingAgainEndsAPause() {
    setAddress("ann", HOME);
    server.fail(HOME, MailException.Kind.UNKNOWN_RECIPIENT);
    requestReset("ann");
    assertThat(newMails()).isEmpty();
    assertThat(call("ann", getGetEmailMethod(), "").getPaused()).isTrue();

    server.heal();
    assertThat(setAddress("ann", HOME).getPaused()).isFalse();
  }

  @Test
  void staffAndAdministratorsAreToldOfChangesForTwoWeeks() {
    members.get("head").call(getSetStaffMethod(), "name: 'ann' staff: true");
    assertThat(changes("ann")).isEmpty();
    setAddress("head", WORK);
    for (String user : List.of("ann", "bob")) {
      setAddress(user, HOME);
      setPasswordAndSignIn(user, resetLink(user));
    }

    assertThat(changes("ann")).containsExactly("address_time", "password_time");
    assertThat(changes("head")).containsExactly("address_time");
    assertThat(changes("bob")).isEmpty();
    pass(Duration.ofDays(15));
    assertThat(changes("ann")).isEmpty();
  }

  private List<String> changes(String user) {
    Community community = members.get(user).call(getGetCommunityMethod(), "");
    return community.getAccountChanges().getAllFields().keySet().stream()
        .map(FieldDescriptor::getName)
        .toList();
  }

  @Test
  void signInFormOfAppsLinksToTheReset() throws Exception {
    Browser browser = cluster.browser(2);
    JsonObject app =
        browser.json(
            "POST /api/v1/apps",
            "client_name=App&redirect_uris=app://back",
            "content-type",
            "application/x-www-form-urlencoded");
    String form = "/oauth/authorize?response_type=code&redirect_uri=app://back&client_id=";

    assertThat(browser.get(form + Browser.fields(app, "client_id")).body())
        .contains("href=\"/forgot-password\"");
  }

  @Test
  void hostHeaderChangesNoLink() throws Exception {
    setAddress("ann", HOME);
    cluster
        .browser(2)
        .send(
            "POST /v1/password-resets",
            "{\"account\": \"ann\"}",
            "x-forwarded-host",
            "other.invalid");

    assertThat(findInNewMail("^(.*)/invite/")).isEqualTo(FakeMailServer.ORIGIN);
  }
}
