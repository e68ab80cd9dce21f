package parley.frontend.v1.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.fake.FakeStore.PASSWORD;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.ParleyClient.failure;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;

import at.favre.lib.crypto.bcrypt.BCrypt;
import com.google.common.util.concurrent.Futures;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.TestClient;
import parley.log.Command;
import parley.proto.v1.ListTokensResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.SignInResponse;
import parley.proto.v1.User;
import parley.testing.Sampled;

/** A name with a password is its owner's, at all frontends and through both interfaces. */
@Tag("exhaustive")
class AccountsTest {
  private static final AtomicLong REQUEST_IDS = new AtomicLong();

  private static final long NOW_MS = 1_800_000_000_000L;

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final ParleyClient anybody = cluster.parleyClient(1);
  private String token;

  @BeforeEach
  void signUp() {
    store.setTime(NOW_MS);
    token = store.signUp("ann");
    store.createUsers("bob");
  }

  private String signIn(String name, String password) {
    return anybody
        .call(ParleyGrpc.getSignInMethod(), "name: '%s' password: '%s'".formatted(name, password))
        .getToken();
  }

  private ParleyClient signedIn(int host) {
    return cluster.parleyClient(host, "Bearer " + token);
  }

  /** All that only a user itself may do, as long as it exists. */
  private static Stream<Runnable> ownCalls(ParleyClient client, String name, long post) {
    return Stream.of(
        () -> client.post(name, "hi", "id" + REQUEST_IDS.incrementAndGet()),
        () -> client.follow(name, "bob"),
        () -> client.unfollow(name, "bob"),
        () -> client.call(ParleyGrpc.getUpdateUserMethod(), "name: '%s'".formatted(name)),
        () -> client.call(ParleyGrpc.getMarkReadMethod(), "user: '%s' index: 1".formatted(name)),
        () -> client.call(ParleyGrpc.getListHomeTimelineMethod(), "user: '%s'".formatted(name)),
        () -> client.call(ParleyGrpc.getListNotificationsMethod(), "user: '%s'".formatted(name)),
        () ->
            client.call(
                ParleyGrpc.getListReactedPostsMethod(),
                "user: '%s' reaction: BOOKMARK".formatted(name)),
        () -> client.call(ParleyGrpc.getListTokensMethod(), "name: '%s'".formatted(name)),
        () ->
            client.call(ParleyGrpc.getMuteUserMethod(), "user: '%s' muted: 'bob'".formatted(name)),
        () ->
            client.call(
                ParleyGrpc.getUnmuteUserMethod(), "user: '%s' muted: 'bob'".formatted(name)),
        () -> client.call(ParleyGrpc.getListMutedMethod(), "user: '%s'".formatted(name)),
        () -> client.call(ParleyGrpc.getAddReactionMethod(), bookmark(name, post)),
        () -> client.call(ParleyGrpc.getRemoveReactionMethod(), bookmark(name, post)),
        () -> client.deletePost(name, post),
        () -> client.call(ParleyGrpc.getDeleteUserMethod(), "name: '%s'".formatted(name)));
  }

  private static String bookmark(String name, long post) {
    return "user: '%s' reaction: BOOKMARK index: %d".formatted(name, post);
  }

  @Test
  @Sampled
  void onlyWhoIsSignedInActsInAProtectedName() {
    ParleyClient ann = signedIn(2);
    long post = ann.post("ann", "first", "1").getIndex();
    ParleyClient wrong = cluster.parleyClient(1, "Bearer ann.abc");
    ParleyClient eve = cluster.parleyClient(1, "Bearer " + store.signUp("eve"));
    ownCalls(anybody, "ann", post).forEach(call -> assertRefused(Code.UNAUTHENTICATED, "", call));
    ownCalls(wrong, "ann", post).forEach(call -> assertRefused(Code.UNAUTHENTICATED, "", call));
    ownCalls(eve, "ann", post).forEach(call -> assertRefused(Code.PERMISSION_DENIED, "", call));
    ownCalls(ann, "ann", post).forEach(Runnable::run);
  }

  @Test
  void frontendThatHasNeverReachedThePrimaryGivesTokensThatLast() {
    store.stop(1);
    String fresh =
        cluster
            .parleyClient(2)
            .call(ParleyGrpc.getSignInMethod(), "name: 'ann' password: '%s'".formatted(PASSWORD))
            .getToken();
    var tokens =
        cluster
            .parleyClient(2, "Bearer " + fresh)
            .call(ParleyGrpc.getListTokensMethod(), "name: 'ann'");
    assertThat(tokens.getTokensList())
        .hasSize(2)
        .allMatch(each -> each.getExpireTime().getSeconds() > NOW_MS / 1_000);
  }

  /** Nobody else can have the name. */
  @Test
  void aNameInOtherLettersMeansTheSameUserInEveryCall() {
    SignInResponse signedIn =
        anybody.call(
            ParleyGrpc.getSignInMethod(), "name: 'Ann' password: '%s'".formatted(PASSWORD));
    assertThat(signedIn.getName()).isEqualTo("ann");
    ParleyClient ann = cluster.parleyClient(2, "Bearer " + signedIn.getToken());
    Post post = ann.post("ANN", "first", "1");
    assertThat(post.getAuthor()).isEqualTo("ann");
    assertThat(
            anybody
                .call(ParleyGrpc.getBatchGetUsersMethod(), "names: ['aNN', 'Bob', 'Nobody']")
                .getUsersList())
        .extracting(User::getName)
        .containsExactly("ann", "bob");
    ParleyClient.WatchStream watch = ann.watch("Ann", "");
    runUntil(() -> !watch.cursor().isEmpty());
    ownCalls(ann, "Ann", post.getIndex()).forEach(Runnable::run);
    assertThat(failure(() -> signIn("Ann", PASSWORD)).getCode()).isEqualTo(Code.UNAUTHENTICATED);
  }

  @Test
  void anOperatorActsInAnyName() {
    ParleyClient operator = cluster.operator(1);
    long post = operator.post("ann", "first", "1").getIndex();
    ParleyClient wrong = cluster.parleyClient(1, "Operator wrong");
    ownCalls(wrong, "ann", post).forEach(call -> assertRefused(Code.UNAUTHENTICATED, "", call));
    ownCalls(operator, "ann", post).forEach(Runnable::run);
  }

  @Test
  void whatOneTellsOfOneselfIsThereFromTheFirstMomentOn() {
    User made =
        anybody.call(
            ParleyGrpc.getCreateUserMethod(),
            "name: 'zoe' password: '12345678' display_name: 'Zoë 🦊' about: 'two\\nlines'");
    assertThat(made.getHasPassword()).isTrue();
    assertThat(made.getDisplayName()).isEqualTo("Zoë 🦊");
    assertThat(anybody.call(ParleyGrpc.getGetUserMethod(), "name: 'zoe'")).isEqualTo(made);
    signIn("zoe", "12345678");
  }

  /** Macs and some phones send an accent as a character of its own. */
  @Test
  void aPasswordIsTheSameOnEveryDevice() {
    String composed = "Gr\u00FC\u00DFe aus K\u00F6ln \u2764\uFE0F";
    String decomposed = "Gru\u0308\u00DFe aus\u00A0Ko\u0308ln \u2764\uFE0F";
    for (String password : List.of(composed, decomposed)) {
      String name = "user" + password.length();
      anybody.call(
          ParleyGrpc.getCreateUserMethod(), "name: '%s' password: '%s'".formatted(name, password));
      signIn(name, composed);
      signIn(name, decomposed);
      assertRefused(Code.UNAUTHENTICATED, "", () -> signIn(name, "Grusse aus Koln \u2764\uFE0F"));
    }
  }

  /** Older releases hashed what the device had sent. */
  @Test
  void aPasswordOfAnOlderReleaseStaysGood() {
    String composed = "Gr\u00FC\u00DFe\u00A0aus K\u00F6ln";
    String decomposed = "Gru\u0308\u00DFe aus Ko\u0308ln";
    for (String password : List.of(composed, decomposed)) {
      String name = "user" + password.length();
      String hash = BCrypt.withDefaults().hashToString(4, password.toCharArray());
      store.commit(new Command.CreateUser(name, Command.Profile.EMPTY, hash, 0));
      signIn(name, password);
    }
    signIn("user" + decomposed.length(), "Gr\u00FC\u00DFe aus K\u00F6ln");
  }

  private void createUser(String name, String password) {
    anybody.call(
        ParleyGrpc.getCreateUserMethod(), "name: '%s' password: '%s'".formatted(name, password));
  }

  @Test
  void fullWidthAndPlainLettersAreTheSamePassword() {
    ParleyClient upgraded = cluster.parleyClient(2);
    upgraded.call(ParleyGrpc.getCreateUserMethod(), "name: 'uma' password: 'ｓａｋｕｒａ　2024ｶﾞ'");
    signIn("uma", "sakura 2024ガ");
    signIn("uma", "ｓａｋｕｒａ　2024ｶﾞ");
    assertRefused(Code.UNAUTHENTICATED, "", () -> signIn("uma", "Sakura 2024ガ"));

    // Each of these fits into bcrypt's 72 bytes in only one of its forms.
    createUser("wide", "ａ".repeat(72));
    signIn("wide", "a".repeat(72));
    assertRefused(Code.INVALID_ARGUMENT, "too long", () -> signIn("wide", "ａ".repeat(73)));
    assertRefused(Code.INVALID_ARGUMENT, "too long", () -> createUser("long", "ａ".repeat(73)));
    upgraded.call(ParleyGrpc.getCreateUserMethod(), "name: 'units' password: '㌖㌖㌖㌖㌖㌖㌖㌖'");
    signIn("units", "㌖".repeat(8));
  }

  @Test
  void aFullWidthPasswordOfAnOlderReleaseWorksInBothWidths() {
    for (String password : List.of("Ｓａｋｕｒａ！２４", "Ｓａｋｕｒａ2024")) {
      String name = "user" + password.length();
      String hash = BCrypt.withDefaults().hashToString(4, password.toCharArray());
      store.commit(new Command.CreateUser(name, Command.Profile.EMPTY, hash, 0));
      signIn(name, password);
    }
    signIn("user9", "Sakura!24");
  }

  @Test
  void aStoredHashOfAnUnfoldedPasswordStillWorks() {
    String typed = "ｓａｋｕｒａ2024";
    store.createUsers("uma");
    store.commit(
        new Command.SetPassword("uma", BCrypt.withDefaults().hashToString(4, typed.toCharArray())));
    signIn("uma", typed);
    assertRefused(Code.UNAUTHENTICATED, "", () -> signIn("uma", "sakura2025"));
  }

  @Test
  void aUserSignsInWithAHandle() {
    for (String typed :
        List.of("ann@talk.example.org", "@ann", "@Ann@host1:8055", " Ann\u00A0", "＠ａｎｎ")) {
      assertThat(signIn(typed, PASSWORD)).as(typed).startsWith("ann.");
    }
    assertRefused(Code.INVALID_ARGUMENT, "the name is empty", () -> signIn("@", PASSWORD));
  }

  /** Each spelling of the name counts for the same account. */
  private static void guessUntilRefused(ParleyClient client, String name) {
    Code code = Code.UNAUTHENTICATED;
    for (int i = 0; i < 50 && code == Code.UNAUTHENTICATED; i++) {
      String guess = "name: '%s@host%d' password: 'wrong horse'".formatted(name, i);
      code = failure(() -> client.call(ParleyGrpc.getSignInMethod(), guess)).getCode();
    }
    assertThat(code).isEqualTo(Code.RESOURCE_EXHAUSTED);
  }

  @Test
  void aNewPasswordClearsTheWrongAttemptsAtEveryFrontend() {
    List<ParleyClient> frontends = List.of(anybody, cluster.parleyClient(2));
    frontends.forEach(client -> guessUntilRefused(client, "ann"));
    String code =
        cluster
            .operator(1)
            .call(ParleyGrpc.getAddInvitationsMethod(), "for_user: 'ann'")
            .getCodes(0);
    anybody.call(
        ParleyGrpc.getSetPasswordMethod(),
        "name: 'ann' new_password: 'a new horse' invitation: '%s'".formatted(code));
    for (ParleyClient client : frontends) {
      assertThat(
              client
                  .call(ParleyGrpc.getSignInMethod(), "name: 'ann' password: 'a new horse'")
                  .getName())
          .isEqualTo("ann");
    }
  }

  @Test
  void thirtyPupilsAtOneAddressGetInAfterFourTyposEach() throws Exception {
    List<String> pupils = IntStream.range(0, 30).mapToObj(i -> "pupil" + i).toList();
    pupils.forEach(store::signUp);
    for (String pupil : pupils) {
      for (int typo = 0; typo < 4; typo++) {
        assertRefused(Code.UNAUTHENTICATED, "wrong name", () -> signIn(pupil, "wrong horse"));
      }
    }
    signIn("ann", PASSWORD);
    String request = "name: '%s' password: '" + PASSWORD + "'";
    List<SignInResponse> answers =
        finished(
                Futures.allAsList(
                    pupils.stream()
                        .map(pupil ->
                            anybody.begin(ParleyGrpc.getSignInMethod(), request.formatted(pupil)))
                        .toList()))
            .get();
    assertThat(answers).extracting(SignInResponse::getName).isEqualTo(pupils);
  }

  @Test
  void whoGuessesLearnsNothingAndHasToWait() {
    String unknown = failure(() -> signIn("nobody", PASSWORD)).getDescription();
    for (String name : List.of("ann", "bob")) {
      assertRefused(Code.UNAUTHENTICATED, unknown, () -> signIn(name, "wrong horse"));
    }
    runUntil(
        () -> failure(() -> signIn("ann", "wrong horse")).getCode() == Code.RESOURCE_EXHAUSTED);
    assertRefused(Code.RESOURCE_EXHAUSTED, "", () -> signIn("ann", PASSWORD));
    assertRefused(Code.UNAUTHENTICATED, "", () -> signIn("bob", PASSWORD));
  }

  @Test
  void aTokenThatWasFoundGoodCostsNoFurtherQuestion() {
    ParleyClient ann = signedIn(1);
    ann.post("ann", "first", "0");
    int before = store.calls("Account");
    for (int i = 1; i <= 20; i++) {
      ann.post("ann", "more", "id" + i);
    }
    assertThat(store.calls("Account")).isEqualTo(before);
  }

  @Test
  void signingOutAtOneFrontendEndsTheTokenAndItsStreamsAtAnother() {
    ParleyClient here = signedIn(1);
    store.setTime(NOW_MS + 1);
    ParleyClient there = cluster.parleyClient(2, "Bearer " + signIn("ann", PASSWORD));
    ParleyClient.WatchStream watch = there.watch("ann", "");
    ParleyClient.PostingStream posting = there.posting("ann", 7);
    ParleyClient.WatchStream other = here.watch("ann", "");
    runUntil(() -> !watch.cursor().isEmpty() && !other.cursor().isEmpty());
    posting.post(1);
    runUntil(() -> posting.acknowledged().size() == 1);

    List<ListTokensResponse.Token> tokens =
        there.call(ParleyGrpc.getListTokensMethod(), "name: 'ann'").getTokensList();
    assertThat(tokens)
        .as("newest first")
        .extracting(ListTokensResponse.Token::getCurrent)
        .containsExactly(true, false);
    String current = "name: 'ann' token_id: '%s'".formatted(tokens.get(0).getId());
    here.call(ParleyGrpc.getSignOutMethod(), current);

    assertThat(watch.end().getCode()).isEqualTo(Code.UNAUTHENTICATED);
    assertThat(posting.end().getCode()).isEqualTo(Code.UNAUTHENTICATED);
    assertRefused(Code.UNAUTHENTICATED, "", () -> there.post("ann", "no more", "x"));
    here.post("ann", "still", "y");
    assertThat(other.hasEnded()).isFalse();
    here.call(ParleyGrpc.getSignOutMethod(), "name: 'ann'");
    assertThat(other.end().getCode()).isEqualTo(Code.UNAUTHENTICATED);
  }

  @Test
  void aNewPasswordEndsWhatWentOnWithoutOne() {
    ParleyClient.WatchStream watch = anybody.watch("bob", "");
    runUntil(() -> !watch.cursor().isEmpty());
    TestClient old = cluster.client(2);
    old.login("bob");
    TestClient.ChatStream chat = old.chat("bob");
    chat.post("bob", "as anybody");
    runUntil(() -> store.posts("bob").size() == 1);

    assertRefused(Code.PERMISSION_DENIED, "", () -> setPassword(anybody, "x", "12345678"));
    setPassword(cluster.operator(1), "", "12345678");
    assertThat(watch.end().getCode()).isEqualTo(Code.UNAUTHENTICATED);
    assertThat(chat.end().getCode()).isEqualTo(Code.UNAUTHENTICATED);
    runUntil(() -> !store.isHeld("bob"));

    ParleyClient bob = cluster.parleyClient(1, "Bearer " + signIn("bob", "12345678"));
    bob.post("bob", "as myself", "1");
    setPassword(bob, "12345678", "another horse");
    assertRefused(Code.UNAUTHENTICATED, "", () -> bob.post("bob", "with an old token", "2"));
    assertRefused(Code.UNAUTHENTICATED, "", () -> signIn("bob", "12345678"));
    signIn("bob", "another horse");
  }

  private static void setPassword(ParleyClient client, String before, String after) {
    client.call(
        ParleyGrpc.getSetPasswordMethod(),
        "name: 'bob' old_password: '%s' new_password: '%s'".formatted(before, after));
  }

  @Test
  void tokensExpireByClusterTime() {
    ParleyClient ann = cluster.parleyClient(1, "Bearer " + signIn("ann", PASSWORD));
    ParleyClient.WatchStream watch = ann.watch("ann", "");
    ann.post("ann", "in time", "1");
    store.setTime(NOW_MS + Duration.ofDays(91).toMillis());
    assertThat(watch.end().getCode()).isEqualTo(Code.UNAUTHENTICATED);
    assertRefused(
        Code.UNAUTHENTICATED, "the token has expired; ", () -> ann.post("ann", "too late", "2"));
  }

  @Test
  void theMessengerKeepsStrangersOut() {
    TestClient stranger = cluster.client(1);
    assertThat(stranger.login("ann")).isEqualTo("Invalid Username");
    assertThat(stranger.login("ANN")).isEqualTo("Invalid Username");
    assertThat(store.isHeld("ann")).isFalse();
    assertRefused(Code.PERMISSION_DENIED, "", () -> stranger.list("ann"));
    assertRefused(Code.PERMISSION_DENIED, "", () -> stranger.join("ann", "bob"));
    assertRefused(Code.PERMISSION_DENIED, "", () -> stranger.leave("ann", "bob"));
    assertRefused(Code.PERMISSION_DENIED, "", stranger.chat("ann").end());
    assertThat(stranger.login("bob")).isEqualTo("Welcome Back bob");
  }

  @Test
  void aViewersMutesAndBookmarksAreNobodyElsesBusiness() {
    long post = store.post("bob", "Tea?");
    store.commit(new Command.Mute("ann", "bob", false));
    store.react("ann", Command.React.Kind.LIKE, post);
    store.react("ann", Command.React.Kind.BOOKMARK, post);
    for (ParleyClient client : List.of(signedIn(1), anybody)) {
      boolean isAnn = client != anybody;
      User bob = client.call(ParleyGrpc.getGetUserMethod(), "name: 'bob' viewer: 'ann'");
      assertThat(bob.getMutedByViewer()).isEqualTo(isAnn);
      String request = "index: %d viewer: 'ann'".formatted(post);
      assertThat(client.call(ParleyGrpc.getGetPostMethod(), request).getViewerReactionsCount())
          .isEqualTo(isAnn ? 2 : 1);
    }
  }

  @Test
  void howFarOneHasReadIsRemembered() {
    ParleyClient ann = signedIn(1);
    long index = ann.post("ann", "x", "1").getIndex();
    ann.call(ParleyGrpc.getMarkReadMethod(), "user: 'ann' index: " + index);
    ann.call(ParleyGrpc.getMarkReadMethod(), "user: 'ann' index: 1");
    assertThat(ann.call(ParleyGrpc.getListHomeTimelineMethod(), "user: 'ann'").getReadIndex())
        .isEqualTo(index);
  }

  @ParameterizedTest
  @ValueSource(strings = {"another hash", ""})
  void theOldPasswordProvesNothingAfterAReset(String reset) {
    signIn("ann", FakeStore.PASSWORD);
    store.holdCommits();
    var change =
        anybody.begin(
            ParleyGrpc.getSetPasswordMethod(),
            "name: 'ann' old_password: '%s' new_password: 'quite a new one'"
                .formatted(FakeStore.PASSWORD));
    runUntil(() -> store.waiting() > 0);
    long index = store.commit(new Command.SetPassword("ann", reset));
    store.release();

    assertThatThrownBy(() -> finished(change).get()).hasMessageContaining("wrong name or password");
    assertThat(store.index()).isEqualTo(index);
  }
}
