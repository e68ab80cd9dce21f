package parley.frontend.v1.factors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static parley.frontend.fake.FakeStore.PASSWORD;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.UncheckedExecutionException;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakePasskey;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SecondFactors;
import parley.proto.v1.SignInResponse;

/** Ann has just signed in with her password at host 1. Strangers call hosts 1 and 2. */
abstract class FactorsFixture {
  static final String ANN = "user: 'ann' ";
  static final String WITH_PASSWORD = "name: 'ann' password: '%s' ".formatted(PASSWORD);

  @AutoClose final FakeCluster cluster = FakeCluster.with("webAddress", FakePasskey.ORIGIN);
  final FakeStore store = cluster.store();
  final ParleyClient ann;
  final ParleyClient host1;
  final ParleyClient host2;

  FactorsFixture() {
    store.setTime(Duration.ofDays(20_000).toMillis());
    ann = withToken(store.signUp("ann"));
    host1 = cluster.parleyClient(1);
    host2 = cluster.parleyClient(2);
  }

  final ParleyClient withToken(String token) {
    return cluster.parleyClient(1, "Bearer " + token);
  }

  /** Signs in, and returns a client whose token has just been tried at host 1. */
  final ParleyClient signIn(ParleyClient at, String request) {
    ParleyClient signedIn = withToken(at.call(ParleyGrpc.getSignInMethod(), request).getToken());
    factors(signedIn);
    return signedIn;
  }

  static SecondFactors factors(ParleyClient client) {
    return client.call(ParleyGrpc.getGetSecondFactorsMethod(), ANN);
  }

  final void pass(Duration time) {
    store.setTime(store.timeMs() + time.toMillis());
    Simulation.advance(Duration.ofSeconds(1));
  }

  static ErrorInfo assertFails(ErrorReason reason, Runnable call) {
    StatusRuntimeException error = catchThrowableOfType(StatusRuntimeException.class, call::run);
    assertThat(error).as("the error " + reason).isNotNull();
    ErrorInfo info = info(error);
    assertThat(info.getReason()).as(error.getMessage()).isEqualTo(reason.name());
    return info;
  }

  /** Returns the name of the user who has signed in, or the reason of the refusal. */
  static String result(ListenableFuture<SignInResponse> call) {
    try {
      return Futures.getUnchecked(Simulation.finished(call)).getName();
    } catch (UncheckedExecutionException e) {
      return info(e.getCause()).getReason();
    }
  }

  private static ErrorInfo info(Throwable error) {
    List<com.google.protobuf.Any> details = StatusProto.fromThrowable(error).getDetailsList();
    try {
      return details.get(details.size() - 1).unpack(ErrorInfo.class);
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }
}
