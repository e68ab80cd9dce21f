package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.ParleyGrpc.ParleyBlockingStub;
import parley.proto.v1.SendMessageRequest;
import parley.proto.v1.SetPushRequest;
import parley.proto.v1.SignInRequest;

/** An app's phone gets push notifications. {@link PushIT} does the same during kills. */
interface Pushes extends Scenario {
  FakePushService pushService();

  @Test
  default void aPhoneGetsAMentionAndADirectMessageFromAnotherHost() {
    FakePhone phone = pushService().phone();
    try (PlainParley one = new PlainParley(hosts().frontend(1));
        PlainParley other = new PlainParley(hosts().frontend(2))) {
      String listener = signUp(one.call(), "push-reader");
      String caller = signUp(other.call(), "push-author");
      one.call(listener)
          .setPush(
              SetPushRequest.newBuilder()
                  .setUser("push-reader")
                  .setEndpoint(phone.endpoint())
                  .setP256Dh(phone.p256dh())
                  .setAuth(phone.auth())
                  .setStandard(true)
                  .addAlerts("mention")
                  .build());

      var mention =
          CreatePostRequest.newBuilder().setAuthor("push-author").setText("Hello @push-reader");
      other.call(caller).createPost(mention.setRequestId("1").build());
      var message =
          SendMessageRequest.newBuilder().setAuthor("push-author").addPeople("push-reader");
      other.call(caller).sendMessage(message.setText("Grüße").setRequestId("2").build());
    }

    PATIENCE.await("both notifications arrive", () -> bodies(phone).size() >= 2);
    assertThat(bodies(phone)).containsExactly("Hello @push-reader", "Grüße");
  }

  /** A failover may repeat a notification. */
  private static List<String> bodies(FakePhone phone) {
    return phone.rings().stream().map(ring -> ring.text("body")).distinct().toList();
  }

  private static String signUp(ParleyBlockingStub frontend, String name) {
    String password = SingleHost.PASSWORD;
    frontend.createUser(CreateUserRequest.newBuilder().setName(name).setPassword(password).build());
    return frontend
        .signIn(SignInRequest.newBuilder().setName(name).setPassword(password).build())
        .getToken();
  }
}
