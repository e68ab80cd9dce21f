package parley.frontend.v1.push;

import static io.grpc.Status.Code.FAILED_PRECONDITION;
import static io.grpc.Status.Code.INVALID_ARGUMENT;
import static io.grpc.Status.Code.NOT_FOUND;
import static io.grpc.Status.Code.PERMISSION_DENIED;
import static io.grpc.Status.Code.UNAUTHENTICATED;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;
import static parley.proto.v1.ParleyGrpc.getDeletePushMethod;
import static parley.proto.v1.ParleyGrpc.getGetCommunityMethod;
import static parley.proto.v1.ParleyGrpc.getGetPushMethod;
import static parley.proto.v1.ParleyGrpc.getRenewPushKeyMethod;
import static parley.proto.v1.ParleyGrpc.getSetPushMethod;
import static parley.proto.v1.ParleyGrpc.getSetStandingMethod;

import com.google.common.util.concurrent.Futures;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.push.ClusterPushKey;
import parley.log.Command;
import parley.proto.v1.Community;
import parley.proto.v1.Push;

/** A token has at most one push subscription, and the cluster has one key for all of them. */
class PushMethodsTest {
  private static final String BOB = "user: 'bob'";

  @AutoClose private final FakePushService service = FakePushService.inMemory();
  @AutoClose private final FakeCluster cluster = service.cluster();
  private final FakeStore store = cluster.store();
  private final FakePhone phone = service.phone();
  private final String token = store.signUp("bob");

  private ParleyClient bob() {
    return cluster.parleyClient(1, "Bearer " + token);
  }

  @Test
  void firstQuestionMakesTheOneKeyOfAllHosts() throws Exception {
    long before = store.index();
    List<Community> answers =
        finished(
                Futures.allAsList(
                    IntStream.of(1, 2, 1, 2)
                        .mapToObj(
                            host -> cluster.parleyClient(host).begin(getGetCommunityMethod(), ""))
                        .toList()))
            .get();

    String key = answers.get(0).getPushKey();
    assertThat(Base64.getUrlDecoder().decode(key)).hasSize(65);
    assertThat(answers).extracting(Community::getPushKey).containsOnly(key);
    assertThat(store.index()).isEqualTo(before + 1);
  }

  @Test
  void onlyAnOperatorRenewsTheKeyAndARepeatedCallChangesNothing() {
    String old = bob().call(getSetPushMethod(), phone.request("bob")).getServerKey();
    String request = "replaces: '%s'".formatted(old);
    cluster.operator(1).call(getSetStandingMethod(), "name: 'bob' standing: ADMINISTRATOR");
    assertRefused(
        PERMISSION_DENIED, "operator", () -> bob().call(getRenewPushKeyMethod(), request));

    String key = cluster.operator(1).call(getRenewPushKeyMethod(), request).getPushKey();

    assertThat(key).isNotEqualTo(old);
    assertThat(cluster.operator(2).call(getRenewPushKeyMethod(), request).getPushKey())
        .isEqualTo(key);
    assertThat(cluster.parleyClient(2).call(getGetCommunityMethod(), "").getPushKey())
        .isEqualTo(key);
    assertRefused(NOT_FOUND, "no push subscription", () -> bob().call(getGetPushMethod(), BOB));
    assertRefused(NOT_FOUND, "no push subscription", () -> bob().call(getSetPushMethod(), BOB));
    assertThat(bob().call(getSetPushMethod(), phone.request("bob")).getServerKey()).isEqualTo(key);
  }

  @Test
  void subscriptionIsSetChangedAndDeleted() {
    ParleyClient bob = bob();
    assertRefused(NOT_FOUND, "no push subscription", () -> bob.call(getSetPushMethod(), BOB));

    Push set =
        bob.call(
            getSetPushMethod(),
            phone.request("bob") + " alerts: ['mention', 'poll'] standard: true with_token: true");

    assertThat(set.getEndpoint()).isEqualTo(phone.endpoint());
    assertThat(set.getAlertsList()).containsExactly("mention", "poll");
    assertThat(set.getPolicy()).isEqualTo("all");
    assertThat(set.getServerKey()).isEqualTo(bob.call(getGetCommunityMethod(), "").getPushKey());
    assertThat(bob.call(getGetPushMethod(), BOB)).isEqualTo(set);
    ParleyClient otherDevice = cluster.parleyClient(1, "Bearer " + store.signIn("bob"));
    assertRefused(NOT_FOUND, "no push", () -> otherDevice.call(getGetPushMethod(), BOB));

    Push changed = bob.call(getSetPushMethod(), BOB + " alerts: 'follow' policy: 'followed'");

    assertThat(changed)
        .isEqualTo(
            set.toBuilder()
                .setId(store.index())
                .clearAlerts()
                .addAlerts("follow")
                .setPolicy("followed")
                .build());
    assertThat(((Command.SetPush) store.command(changed.getId())).accessToken()).isEqualTo(token);

    bob.call(getDeletePushMethod(), BOB);
    bob.call(getDeletePushMethod(), BOB);
    assertRefused(NOT_FOUND, "no push subscription", () -> bob.call(getGetPushMethod(), BOB));
  }

  @Test
  void logHasTheTokenOnlyIfThePhoneNeedsIt() {
    Push set = bob().call(getSetPushMethod(), phone.request("bob"));

    assertThat(((Command.SetPush) store.command(set.getId())).accessToken()).isEmpty();
  }

  @Test
  void onlyATokenOfTheUserSubscribes() {
    store.createUsers("open");
    String request = phone.request("open");

    assertRefused(
        UNAUTHENTICATED,
        "sign in",
        () -> cluster.parleyClient(1).call(getSetPushMethod(), request));
    assertRefused(PERMISSION_DENIED, "sign in", () -> bob().call(getSetPushMethod(), request));
    assertRefused(
        PERMISSION_DENIED, "token", () -> cluster.operator(1).call(getSetPushMethod(), request));
  }

  @Test
  void wrongFieldsAreRefusedAndNothingIsWritten() {
    ParleyClient bob = bob();
    String good = phone.request("bob");
    String noPoint = Base64.getEncoder().encodeToString(new byte[65]).replaceFirst("A", "B");
    long before = store.index();

    Map.of(
            "public address",
            good.replace("http:", "https:"),
            "1000",
            good.replace("/phones/", "/" + "x".repeat(1_000)),
            "P-256",
            good.replace(phone.p256dh(), noPoint),
            "base64",
            good.replace(phone.auth(), "?"),
            "must have 16",
            good.replace(phone.auth(), "AAAA"),
            "at most 20",
            good + alerts(21, 3),
            "follower or none",
            good + " policy: 'some'",
            "without a path",
            good + " origin: 'https://talk.example.org/home'")
        .forEach((words, request) ->
            assertRefused(INVALID_ARGUMENT, words, () -> bob.call(getSetPushMethod(), request)));

    assertThat(store.index()).isEqualTo(before);
  }

  @Test
  void largestSubscriptionFitsIntoTheLog() {
    String endpoint = phone.endpoint() + "x".repeat(1_000 - phone.endpoint().length());
    String request =
        phone.request("bob").replace(phone.endpoint(), endpoint)
            + alerts(20, 40)
            + " policy: 'followed' origin: 'https://%s:65535'".formatted("x".repeat(253));

    assertThat(bob().call(getSetPushMethod(), request).getEndpoint()).isEqualTo(endpoint);
  }

  private static String alerts(int count, int length) {
    return IntStream.range(0, count)
        .mapToObj(i -> " alerts: '%s%02d'".formatted("x".repeat(length - 2), i))
        .collect(Collectors.joining());
  }

  @Test
  void withPushOffThereIsNoKey() {
    try (FakeCluster off = FakeCluster.with("push", false)) {
      ParleyClient bob = off.parleyClient(1, "Bearer " + off.store().signUp("bob"));
      off.store().commit(ClusterPushKey.draw());

      assertThat(bob.call(getGetCommunityMethod(), "").getPushKey()).isEmpty();
      assertRefused(
          FAILED_PRECONDITION, "push=no", () -> bob.call(getSetPushMethod(), phone.request("bob")));
    }
  }
}
