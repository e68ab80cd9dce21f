package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grpc.Attributes;
import io.grpc.ClientInterceptors;
import io.grpc.stub.StreamObserver;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import parley.frontend.call.PlaintextRule;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.GetUserRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.User;

/** Calls of HTTP clients: which passwords are taken, and what a late answer says. */
class InProcessServerTest {
  private static final CreateUserRequest OPEN =
      CreateUserRequest.newBuilder().setName("alice").build();
  private static final CreateUserRequest LATE =
      CreateUserRequest.newBuilder().setName("late").build();
  private static final CreateUserRequest SECRET = OPEN.toBuilder().setPassword("12345678").build();

  private static User create(boolean takesPlaintext, boolean isSecret, CreateUserRequest request) {
    return call(takesPlaintext, isSecret, parley -> parley.createUser(request));
  }

  private static User call(
      boolean takesPlaintext,
      boolean isSecret,
      Function<ParleyGrpc.ParleyBlockingStub, User> call) {
    EmbeddedChannel connection = new EmbeddedChannel();
    connection.freezeTime();
    ParleyGrpc.ParleyImplBase service =
        new ParleyGrpc.ParleyImplBase() {
          private void neverAnswer() {
            connection.advanceTimeBy(30, TimeUnit.SECONDS);
            connection.runPendingTasks();
          }

          @Override
          public void getUser(GetUserRequest asked, StreamObserver<User> out) {
            neverAnswer();
          }

          @Override
          public void createUser(CreateUserRequest asked, StreamObserver<User> out) {
            if (asked.equals(LATE)) {
              neverAnswer();
              return;
            }
            out.onNext(User.newBuilder().setName(asked.getName()).build());
            out.onCompleted();
          }
        };
    HttpCaller httpCaller =
        new HttpCaller(Attributes.EMPTY, Runnable::run, null, "http", "", isSecret, false);
    try (InProcessServer server =
        new InProcessServer(
            List.of(service.bindService()), new PlaintextRule(takesPlaintext, Set.of()))) {
      return call.apply(
          ParleyGrpc.newBlockingStub(
              ClientInterceptors.intercept(
                  server.channel(),
                  new HttpRequestCalls(httpCaller, null, "", connection.eventLoop()))));
    }
  }

  @Test
  void aPasswordFromAnotherMachineIsRefused() {
    assertThatThrownBy(() -> create(false, false, SECRET))
        .hasMessageContaining("PERMISSION_DENIED")
        .hasMessageContaining("set web.plaintext=yes in parley.conf");
  }

  @Test
  void aCallThatTakesTooLongEndsWithAnErrorForPeople() {
    Response answer = Errors.answer(catchThrowable(() -> create(true, true, LATE)));
    assertThat(answer.status()).isEqualTo(504);
    assertThat(new String(answer.body(), StandardCharsets.UTF_8))
        .contains("the hosts have not answered within 30 s")
        .contains("whether your change was made")
        .doesNotContain("deadline");
  }

  @Test
  void aReadThatTakesTooLongSpeaksOfNoChange() {
    GetUserRequest read = GetUserRequest.getDefaultInstance();
    Response answer =
        Errors.answer(catchThrowable(() -> call(true, true, parley -> parley.getUser(read))));
    assertThat(answer.status()).isEqualTo(504);
    assertThat(new String(answer.body(), StandardCharsets.UTF_8))
        .contains("the hosts have not answered within 30 s; try again");
  }

  @Test
  void othersAreTaken() {
    assertThat(create(false, false, OPEN).getName()).isEqualTo("alice");
    assertThat(create(false, true, SECRET).getName()).isEqualTo("alice");
    assertThat(create(true, false, SECRET).getName()).isEqualTo("alice");
  }
}
