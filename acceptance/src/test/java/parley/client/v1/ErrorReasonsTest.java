package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.proto.v1.AddPictureRequest;
import parley.proto.v1.ParleyGrpc;

@Tag("system")
class ErrorReasonsTest {
  @AutoClose private final ThreeFrontends frontends = new ThreeFrontends();
  private final ParleyClient client = frontends.connect();

  private static ParleyException failure(CompletableFuture<?> call) {
    return assertThrows(ParleyException.class, () -> ParleyClient.await(call));
  }

  @Test
  void callsAndStreamsHaveTheReasonOfTheHost() throws Exception {
    ParleyException missing = failure(client.follow("alice", "zoe"));
    assertThat(missing.reason()).contains("USER_NOT_FOUND");
    assertThat(missing.metadata()).containsEntry("name", "zoe");
    assertThat(failure(client.outbox("alice").post("x".repeat(5_000)).committed()).reason())
        .contains("TOO_MANY_BYTES");
  }

  @Test
  void errorsOfOlderHostsAndOfTheClientHaveNone() {
    frontends.servers().forEach(server -> server.refuse(Status.NOT_FOUND));
    assertThat(failure(client.follow("alice", "zoe")).reason()).isEmpty();
    client.close();
    assertThat(failure(client.follow("alice", "zoe")).reason()).isEmpty();
  }

  @Test
  void aStreamIsNotAGenericCall() {
    assertThatThrownBy(() ->
            client.call(ParleyGrpc.getAddPictureMethod(), AddPictureRequest.getDefaultInstance()))
        .hasMessageContaining("AddPicture is a stream");
  }
}
