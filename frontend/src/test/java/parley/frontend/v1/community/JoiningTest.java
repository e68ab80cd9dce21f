package parley.frontend.v1.community;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.ParleyClient.failure;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.proto.v1.ParleyGrpc.getAddInvitationsMethod;
import static parley.proto.v1.ParleyGrpc.getAddReportMethod;
import static parley.proto.v1.ParleyGrpc.getBlockUserMethod;
import static parley.proto.v1.ParleyGrpc.getCreateUserMethod;
import static parley.proto.v1.ParleyGrpc.getEncodeQrCodesMethod;
import static parley.proto.v1.ParleyGrpc.getGetCommunityMethod;
import static parley.proto.v1.ParleyGrpc.getGetUserMethod;
import static parley.proto.v1.ParleyGrpc.getListDeedsMethod;
import static parley.proto.v1.ParleyGrpc.getListInvitationLinksMethod;
import static parley.proto.v1.ParleyGrpc.getListInvitationsMethod;
import static parley.proto.v1.ParleyGrpc.getListUsersMethod;
import static parley.proto.v1.ParleyGrpc.getRemoveInvitationMethod;
import static parley.proto.v1.ParleyGrpc.getSetPasswordMethod;
import static parley.proto.v1.ParleyGrpc.getSetStandingMethod;
import static parley.proto.v1.ParleyGrpc.getSignInMethod;
import static parley.proto.v1.ParleyGrpc.getUnblockUserMethod;
import static parley.proto.v1.ParleyGrpc.getWithdrawInvitationLinkMethod;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.Simulation;
import parley.frontend.v1.pages.PostMapping;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Standing;
import parley.proto.v1.AddInvitationsResponse;
import parley.proto.v1.Community;
import parley.proto.v1.Invitation;
import parley.proto.v1.ListInvitationsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SignInResponse;
import parley.proto.v1.User;
import parley.testing.Sampled;

/** People get in by a link or by approval, and strangers learn no name on the way. */
@Tag("exhaustive")
class JoiningTest {
  private static final long NOW_MS = 1_800_000_000_000L;
  private static final String ENDED = "This link no longer works.";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Members members = new Members(cluster);

  private ParleyClient ann;
  private ParleyClient stranger;

  @BeforeEach
  void close() {
    store.setTime(NOW_MS);
    members.close(Joiners.INVITED);
    ann = members.administrator("ann", 1);
    stranger = cluster.parleyClient(2);
  }

  private String link(String request) {
    return ann.call(getAddInvitationsMethod(), request).getCodes(0);
  }

  private static String signUp(String name, String code) {
    return "name: '%s' password: '12345678' invitation: '%s'".formatted(name, code);
  }

  private User join(String name, String code) {
    return stranger.call(getCreateUserMethod(), signUp(name, code));
  }

  private Community lookAt(String code) {
    return stranger.call(getGetCommunityMethod(), "invitation: '%s'".formatted(code));
  }

  /** No command is sent for a dead link, and so no password is hashed for one. */
  private void assertEnded(String code) {
    assertThat(lookAt(code).hasInvitation()).isFalse();
    assertThat(lookAt(code).getInvitationMistyped()).isFalse();
    int submits = store.calls("Submit");
    assertRefused(Code.PERMISSION_DENIED, ENDED, () -> join("late", code));
    assertThat(store.calls("Submit")).isEqualTo(submits);
  }

  @Test
  void aMemberWhoIsMadeToWaitReadsNothingAndLosesNothing() {
    ParleyClient eve = members.member("eve", 2);
    ParleyClient bob = members.member("bob", 1);
    store.follow("bob", "eve");
    store.post("eve", "hello");
    ParleyClient.WatchStream watch = eve.watch("eve", "");
    Simulation.settle();

    User waiting = ann.call(getSetStandingMethod(), "name: 'eve' standing: WAITING");
    assertThat(waiting.getWasMember()).isTrue();
    assertThat(eve.call(ParleyGrpc.getGetCommunityMethod(), "").getWasMember()).isTrue();
    assertThat(bob.call(ParleyGrpc.getGetCommunityMethod(), "").getWasMember()).isFalse();
    assertRefused(Code.PERMISSION_DENIED, "will look at your request", watch.end());
    assertRefused(
        Code.PERMISSION_DENIED,
        "will look at your request",
        () -> eve.call(ParleyGrpc.getListPublicTimelineMethod(), ""));
    assertRefused(
        Code.PERMISSION_DENIED, "will look at your request", () -> eve.post("eve", "x", ""));
    assertThat(Members.names(ann.call(getListUsersMethod(), "standing: WAITING").getUsersList()))
        .containsExactly("eve");
    assertThat(ann.call(ParleyGrpc.getListDeedsMethod(), "").getDeeds(0).getText())
        .isEqualTo("made eve wait for approval");

    // Her posts stay, so members still need her profile, and can end their follows.
    User seen = bob.call(ParleyGrpc.getGetUserMethod(), "name: 'eve'");
    assertThat(seen.getWasMember()).isFalse();
    assertThat(seen.getStanding())
        .isEqualTo(bob.call(ParleyGrpc.getGetUserMethod(), "name: 'bob'").getStanding());
    assertThat(bob.unfollow("bob", "eve")).isTrue();

    ann.call(getSetStandingMethod(), "name: 'eve' standing: MEMBER");
    assertThat(eve.call(ParleyGrpc.getListPublicTimelineMethod(), "").getPostsList()).hasSize(1);
  }

  @Test
  void theNameOfAMemberWhoWasMadeToWaitStaysTakenAndHerDeletionCanWait() {
    store.signUp("eve");
    ann.call(getSetStandingMethod(), "name: 'eve' standing: WAITING");
    ann.call(ParleyGrpc.getDeleteUserMethod(), "name: 'eve' wait: true");
    ann.call(ParleyGrpc.getUndoDeletionMethod(), "name: 'eve'");
    assertRefused(
        Code.PERMISSION_DENIED,
        "will look at your request",
        () -> cluster.parleyClient(1, "Bearer " + store.signIn("eve")).post("eve", "x", ""));

    ann.call(ParleyGrpc.getDeleteUserMethod(), "name: 'eve'");
    String code = link("");
    assertThat(ParleyClient.failure(() -> join("eve", code)).getCode())
        .isEqualTo(Code.ALREADY_EXISTS);
  }

  @Test
  void onlyPlainMembersOfAClosedCommunityCanBeMadeToWait() {
    store.signUp("eve");
    store.signUp("weber");
    store.signUp("troll");
    store.setStanding("troll", parley.log.Standing.SUSPENDED);
    ann.call(ParleyGrpc.getSetStaffMethod(), "name: 'weber' staff: true");
    Consumer<String> assertStays =
        name ->
            assertRefused(
                Code.INVALID_ARGUMENT,
                "WAITING needs a closed community",
                () ->
                    cluster
                        .operator(1)
                        .call(
                            getSetStandingMethod(),
                            "name: '%s' standing: WAITING".formatted(name)));
    List.of("ann", "weber", "troll").forEach(assertStays);
    store.setCommunity(false, Joiners.INVITED);
    assertStays.accept("eve");
  }

  @Test
  @Sampled
  void linksLetPeopleInUntilTheyAreUsedUpOrWithdrawn() {
    AddInvitationsResponse made = ann.call(getAddInvitationsMethod(), "links: 3");
    assertThat(made.getCodesList())
        .hasSize(3)
        .doesNotHaveDuplicates()
        .allMatch(code -> code.matches("[a-z0-9]{32}"));
    assertThat(made.getAddresses(2)).startsWith("http").endsWith("/invite/" + made.getCodes(2));
    Invitation invitation = made.getInvitation();
    assertThat(invitation.getCreateTime()).isEqualTo(PostMapping.time(NOW_MS));
    assertThat(lookAt(made.getCodes(0)).getInvitation())
        .isEqualTo(
            Invitation.newBuilder().setBy("ann").setEndTime(invitation.getEndTime()).build());

    assertRefused(Code.ALREADY_EXISTS, "taken", () -> join("ann", made.getCodes(0)));
    assertThat(join("bob", made.getCodes(0)).hasStanding()).isFalse();
    assertEnded(made.getCodes(0));
    assertThat(ann.call(getListInvitationsMethod(), "").getInvitationsList())
        .containsExactly(invitation.toBuilder().setLinks(3).setPeople(1).setUsed(1).build());
    ann.call(getRemoveInvitationMethod(), "index: " + invitation.getIndex());
    assertEnded(made.getCodes(1));
    assertThat(ann.call(getListInvitationsMethod(), "").getInvitationsList()).isEmpty();
  }

  private List<String> linksOf(String index) {
    return ann.call(getListInvitationLinksMethod(), index).getLinksList().stream()
        .map(link -> link.getLabel() + " " + link.getState())
        .toList();
  }

  @Test
  void eachLinkHasItsOwnLabelAndState() {
    AddInvitationsResponse made =
        ann.call(getAddInvitationsMethod(), "labels: ['Adler', 'Berg', 'Çelik']");
    String index = "index: " + made.getInvitation().getIndex();
    assertThat(lookAt(made.getCodes(0)).toString()).doesNotContain("Adler");
    join("bob", made.getCodes(0));
    for (int number : List.of(1, 2, 2)) {
      assertThat(
              ann.call(getWithdrawInvitationLinkMethod(), index + " number: " + number)
                  .getState()
                  .name())
          .isEqualTo(number == 1 ? "USED" : "WITHDRAWN");
    }
    assertRefused(
        Code.INVALID_ARGUMENT,
        "use 1 to 3",
        () -> ann.call(getWithdrawInvitationLinkMethod(), index + " number: 4"));

    assertThat(linksOf(index)).containsExactly("Adler USED", "Berg WITHDRAWN", "Çelik VALID");
    assertThat(made.getCodesList())
        .map(code -> lookAt(code).getInvitationUsed())
        .containsExactly(true, false, false);
    assertEnded(made.getCodes(1));
    assertThat(lookAt(made.getCodes(2)).hasInvitation()).isTrue();

    store.setTime(NOW_MS + TimeUnit.DAYS.toMillis(8));
    runUntil(() -> !lookAt(made.getCodes(2)).hasInvitation());
    assertThat(linksOf(index)).containsExactly("Adler USED", "Berg WITHDRAWN", "Çelik EXPIRED");
    assertThat(ann.call(getListDeedsMethod(), "").toString())
        .containsOnlyOnce("withdrew link")
        .doesNotContain("Berg");
  }

  @Test
  void aUsedUpInvitationStaysOnlyForCallersWhoAskForIt() {
    AddInvitationsResponse made = ann.call(getAddInvitationsMethod(), "labels: 'Adler'");
    String index = "index: " + made.getInvitation().getIndex();
    join("bob", made.getCodes(0));

    assertThat(lookAt(made.getCodes(0)).getInvitationUsed()).isTrue();
    assertThat(ann.call(getListInvitationsMethod(), "").getInvitationsList()).isEmpty();
    assertRefused(
        Code.NOT_FOUND, "no invitation", () -> ann.call(getRemoveInvitationMethod(), index));
    assertThat(ann.call(getListInvitationsMethod(), "with_finished: true").getInvitationsList())
        .containsExactly(
            made.getInvitation().toBuilder()
                .setUsed(1)
                .setFinished(true)
                .setFirstLabel("Adler")
                .build());

    ann.call(getRemoveInvitationMethod(), index + " even_if_finished: true");
    assertRefused(Code.NOT_FOUND, "no invitation", () -> linksOf(index));
    assertThat(ann.call(getListDeedsMethod(), "").toString()).contains("made a link");
  }

  @Test
  void aQrCodeHasItsFinderPatternsInThreeCorners() {
    String request = "texts: 'https://talk.example.org/invite/%s'".formatted("a1".repeat(16));
    List<String> rows = ann.call(getEncodeQrCodesMethod(), request).getCodes(0).getRowsList();
    assertThat(rows).hasSize(37).allMatch(row -> row.matches("[01]{37}"));
    assertThat(rows.get(2)).startsWith("10111010").endsWith("01011101");
    assertThat(rows.get(34)).startsWith("10111010");
  }

  @Test
  void linksWorkInCapitalsAndWithTextAfterTheCode() {
    String altered = link("").toUpperCase(Locale.ROOT) + "&utm_source=" + "x".repeat(300);
    assertThat(lookAt(altered).hasInvitation()).isTrue();
    join("bob", altered);
    assertEnded(altered);

    stranger.call(
        getSetPasswordMethod(),
        "name: 'bob' new_password: 'a new one' invitation: '%s).'"
            .formatted(link("for_user: 'bob'")));
    assertThat(stranger.call(getSignInMethod(), "name: 'bob' password: 'a new one'").getName())
        .isEqualTo("bob");
  }

  @Test
  void aMistypedLinkIsNotCalledExpired() {
    String code = link("");
    String rest = code.substring(1);
    for (String typed : List.of(rest, "o" + rest, (code.startsWith("0") ? "1" : "0") + rest)) {
      assertThat(lookAt(typed).getInvitationMistyped()).isTrue();
      assertRefused(Code.PERMISSION_DENIED, "has no typos", () -> join("bob", typed));
      assertRefused(
          Code.PERMISSION_DENIED,
          "has no typos",
          () ->
              stranger.call(
                  getSetPasswordMethod(),
                  "name: 'ann' new_password: '12345678' invitation: '%s'".formatted(typed)));
    }
    assertThat(lookAt("").getInvitationMistyped()).isFalse();
  }

  @Test
  void behindAProxyLinksHaveThePublicAddress() {
    try (FakeCluster proxied = FakeCluster.with("webAddress", "https://talk.example.org")) {
      AddInvitationsResponse made = proxied.operator(1).call(getAddInvitationsMethod(), "");
      assertThat(made.getAddressesList())
          .containsExactly("https://talk.example.org/invite/" + made.getCodes(0));
    }
  }

  @Test
  void ofTenPeopleWithOneLinkExactlyOneGetsIn() {
    String code = link("");
    List<ParleyClient> hosts = List.of(stranger, cluster.parleyClient(1), cluster.parleyClient(3));
    store.holdCommits();
    List<ListenableFuture<User>> calls =
        IntStream.range(0, 10)
            .mapToObj(i -> hosts.get(i % 3).begin(getCreateUserMethod(), signUp("p" + i, code)))
            .toList();
    runUntil(() -> store.waiting() >= hosts.size());
    store.release();

    assertThat(calls.stream().map(JoiningTest::end))
        .containsOnlyOnce(Code.OK)
        .containsOnly(Code.OK, Code.PERMISSION_DENIED);
    assertThat(ann.call(getListUsersMethod(), "").getUsersList()).hasSize(2);
  }

  private static Code end(ListenableFuture<?> call) {
    try {
      Uninterruptibles.getUninterruptibly(finished(call));
      return Code.OK;
    } catch (ExecutionException e) {
      return Status.fromThrowable(e).getCode();
    }
  }

  @Test
  void aLinkEndsWithTime() {
    String week = link("people: 0");
    String endless = link("days: 0");
    store.setTime(NOW_MS + TimeUnit.DAYS.toMillis(6));
    join("bob", week);
    store.setTime(NOW_MS + TimeUnit.DAYS.toMillis(8));
    runUntil(() -> !lookAt(week).hasInvitation());
    assertEnded(week);
    assertThat(join("cy", endless).getName()).isEqualTo("cy");
  }

  @Test
  void aLinkEndsWithTheStandingOfItsMaker() {
    String code = link("");
    store.setStanding("ann", Standing.MEMBER);
    assertEnded(code);
  }

  @Test
  void aLinkEndsWithARestore() {
    String code = link("");
    assertThat(lookAt(code).hasInvitation()).isTrue();
    store.restore();
    stranger = cluster.parleyClient(3);
    assertEnded(code);
  }

  @Test
  void linksAreMadeOnceEvenIfTheFirstAnswerIsLost() {
    store.loseReplies(1);
    Invitation made = ann.call(getAddInvitationsMethod(), "").getInvitation();
    assertThat(made.getIndex()).isEqualTo(store.index());
    assertThat(ann.call(getListInvitationsMethod(), "").getInvitationsList()).containsExactly(made);
  }

  @Test
  void invitationsComeInPagesAndHaveALimit() {
    IntStream.range(0, 10).forEach(i -> link("links: 1000 people: " + i));
    assertRefused(Code.RESOURCE_EXHAUSTED, "too many links", () -> link(""));
    ListInvitationsResponse first = ann.call(getListInvitationsMethod(), "page_size: 8");
    ListInvitationsResponse rest =
        ann.call(
            getListInvitationsMethod(),
            "page_size: 2 page_token: '%s'".formatted(first.getNextPageToken()));
    assertThat(first.getInvitationsList())
        .extracting(Invitation::getPeople)
        .containsExactly(9, 8, 7, 6, 5, 4, 3, 2);
    assertThat(rest.getInvitationsList()).extracting(Invitation::getPeople).containsExactly(1, 0);
    assertThat(rest.getNextPageToken()).isEmpty();
  }

  @Test
  void linksThatDoNotFitIntoABatchAreRefused() {
    try (FakeCluster small = FakeCluster.with("batchBytesMax", 8_192)) {
      ParleyClient operator = small.operator(1);
      assertRefused(
          Code.INVALID_ARGUMENT,
          "send less in 'links'",
          () -> operator.call(getAddInvitationsMethod(), "links: 1000"));
      assertThat(operator.call(getAddInvitationsMethod(), "links: 100").getCodesList())
          .hasSize(100);
    }
  }

  @Test
  void aLinkGivesOneMemberOneNewPassword() {
    store.createUsers("dora");
    String code = link("for_user: 'Dora'");
    assertThat(lookAt(code).getInvitation().getForUser()).isEqualTo("dora");
    String request = "name: '%s' new_password: '12345678' invitation: '%s'";
    assertRefused(Code.PERMISSION_DENIED, ENDED, () -> join("eve", code));
    assertRefused(
        Code.PERMISSION_DENIED,
        ENDED,
        () -> stranger.call(getSetPasswordMethod(), request.formatted("ann", code)));
    String forMembers = link("");
    assertRefused(
        Code.PERMISSION_DENIED,
        ENDED,
        () -> stranger.call(getSetPasswordMethod(), request.formatted("dora", forMembers)));

    stranger.call(getSetPasswordMethod(), request.formatted("dora", code));
    assertThat(stranger.call(getSignInMethod(), "name: 'dora' password: '12345678'").getToken())
        .isNotEmpty();
    assertRefused(
        Code.PERMISSION_DENIED,
        ENDED,
        () -> stranger.call(getSetPasswordMethod(), request.formatted("dora", code)));
    assertRefused(Code.PERMISSION_DENIED, "only an operator", () -> link("for_user: 'ann'"));
    assertThat(
            cluster
                .operator(1)
                .call(getAddInvitationsMethod(), "for_user: 'ann'")
                .getInvitation()
                .getBy())
        .isEqualTo("(host 1)");
  }

  @Test
  void administratorsAreToldOfAUserForAsLongAsTheUserWaits() {
    members.close(Joiners.APPROVED);
    ParleyClient cy = members.member("cy", 2);
    WatchStream watch = ann.watch("user: 'ann' with_inbox: true");
    join("invited", link(""));
    assertThat(join("bob", "").getStanding().name()).isEqualTo("WAITING");
    SignInResponse signedIn = stranger.call(getSignInMethod(), "name: 'bob' password: '12345678'");
    assertThat(signedIn.getStanding().name()).isEqualTo("WAITING");
    ParleyClient bob = cluster.parleyClient(2, "Bearer " + signedIn.getToken());
    assertThat(bob.call(getGetCommunityMethod(), "").getStanding().name()).isEqualTo("WAITING");

    assertThat(Members.notifications(ann, "ann").getNotificationsList())
        .extracting(one -> one.getKind() + " " + one.getUser())
        .containsExactly("WAITS bob");
    Members.awaitUnread(watch, 1);
    assertThat(ann.call(getGetCommunityMethod(), "").getWaiting()).isEqualTo(1);
    assertThat(Members.names(ann.call(getListUsersMethod(), "standing: WAITING").getUsersList()))
        .containsExactly("bob");
    assertRefused(Code.NOT_FOUND, "no user", () -> cy.call(getGetUserMethod(), "name: 'bob'"));

    ann.call(getSetStandingMethod(), "name: 'bob' standing: MEMBER");
    assertThat(Members.notifications(ann, "ann").getNotificationsList()).isEmpty();
    Members.awaitUnread(watch, 0);
    assertThat(bob.post("bob", "Hello", "1").getText()).isEqualTo("Hello");
  }

  @Test
  void nobodyElseWaitsWhileAThousandDo() {
    members.close(Joiners.APPROVED);
    IntStream.range(0, 1_000).forEach(i -> store.signUpWaiting("p" + i));
    assertRefused(
        Code.RESOURCE_EXHAUSTED, "Many people are waiting already.", () -> join("bob", ""));
  }

  @Test
  void anOpenCommunityStillSaysFirstThatANameIsTaken() {
    store.setCommunity(false, Joiners.INVITED);
    assertRefused(Code.ALREADY_EXISTS, "taken", () -> join("ann", ""));
    assertRefused(Code.PERMISSION_DENIED, "Only people with a link", () -> join("bob", ""));
    cluster.operator(2).createUsers("bot");
    store.setCommunity(false, Joiners.APPROVED);
    assertRefused(Code.ALREADY_EXISTS, "taken", () -> stranger.createUsers("bot"));
    assertRefused(
        Code.INVALID_ARGUMENT, "the password is empty", () -> stranger.createUsers("bob"));
    assertThat(join("bob", "").getStanding().name()).isEqualTo("WAITING");
  }

  @Test
  void noAnswerToAStrangerTellsWhetherANameExists() {
    store.createUsers("anybodys", "deleted");
    store.commit(new Command.RemoveUser("deleted"));
    members.member("suspended", 1);
    store.setStanding("suspended", Standing.SUSPENDED);
    String code = link("");
    assertSameForAllNames(getCreateUserMethod(), signUp("%s", ""));
    assertSameForAllNames(getCreateUserMethod(), signUp("%s", "dead"));
    assertSameForAllNames(getSignInMethod(), "name: '%s' password: 'a guess'");
    assertSameForAllNames(
        getSetPasswordMethod(), "name: '%s' old_password: 'a guess' new_password: '12345678'");
    assertSameForAllNames(
        getSetPasswordMethod(), "name: '%s' new_password: '12345678' invitation: 'dead'");

    store.fill();
    stranger = cluster.parleyClient(3);
    assertRefused(Code.FAILED_PRECONDITION, "memory is full", () -> join("bob", code));
    assertSameForAllNames(getCreateUserMethod(), signUp("%s", code));
    assertSameForAllNames(getCreateUserMethod(), signUp("%s", ""));
  }

  private void assertSameForAllNames(MethodDescriptor<?, ?> method, String request) {
    assertThat(
            Stream.of("nobody", "ann", "Ann", "anybodys", "deleted", "suspended")
                .map(name ->
                    failure(() -> stranger.call(method, request.formatted(name))).toString())
                .distinct())
        .as(request)
        .hasSize(1);
  }

  @Test
  void blocksReportsAndLinksNeedMemory() {
    members.member("bob", 1);
    store.commit(new Command.Block("ann", "bob", false));
    store.fill();
    ParleyClient late = cluster.parleyClient(3, "Bearer " + store.signIn("ann"));
    String both = "user: 'ann' blocked: 'bob'";
    String full = "memory is full";
    assertRefused(Code.FAILED_PRECONDITION, full, () -> late.call(getAddInvitationsMethod(), ""));
    assertRefused(Code.FAILED_PRECONDITION, full, () -> late.call(getBlockUserMethod(), both));
    assertRefused(
        Code.FAILED_PRECONDITION,
        full,
        () -> late.call(getAddReportMethod(), "user: 'ann' about: 'bob'"));
    assertThat(late.call(getUnblockUserMethod(), both).getChanged()).isTrue();
  }

  @Test
  void theNameOfADeclinedPersonIsFreeAgainAndThatOfAMemberIsNot() {
    members.close(Joiners.APPROVED);
    long declined = join("Emma", "").getId();
    assertThat(ann.call(ParleyGrpc.getGetUserMethod(), "name: 'Emma'").getId()).isEqualTo(declined);
    ann.call(ParleyGrpc.getDeleteUserMethod(), "name: 'Emma'");

    long second = join("emma", "").getId();
    assertThat(second).isNotEqualTo(declined);
    assertThat(ann.call(ParleyGrpc.getSetStandingMethod(), "name: 'Emma' standing: MEMBER").getId())
        .isEqualTo(second);
    ann.call(ParleyGrpc.getDeleteUserMethod(), "name: 'emma'");
    assertRefused(Code.ALREADY_EXISTS, "belonged to a deleted user", () -> join("emma", ""));
  }

  @Test
  void aLinkLetsInAWaitingUserWhoHasThePasswordOrAToken() {
    members.close(Joiners.APPROVED);
    long finn = join("finn", "").getId();
    ParleyClient gus = cluster.parleyClient(1, "Bearer " + store.signUpWaiting("gus"));
    String code = link("people: 2");

    assertRefused(
        Code.ALREADY_EXISTS,
        "taken",
        () ->
            stranger.call(
                getCreateUserMethod(),
                "name: 'finn' password: 'a wrong one' invitation: '%s'".formatted(code)));
    assertThat(join("finn", code)).returns(finn, User::getId).returns(false, User::hasStanding);
    assertRefused(
        Code.PERMISSION_DENIED,
        ENDED,
        () ->
            gus.call(
                getCreateUserMethod(),
                "name: 'gus' invitation: '%s'".formatted(link("for_user: 'gus'"))));
    gus.call(getCreateUserMethod(), "name: 'gus' invitation: '%s'".formatted(code));
    assertThat(gus.post("gus", "Hello", "id").getIndex()).isPositive();
    assertThat(lookAt(code).hasInvitation()).as("both places are used").isFalse();
  }
}
