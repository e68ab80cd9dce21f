package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.log.DamagedBatch;
import parley.timelineservice.query.QueryException;

/** Frontends of every release decide by the status whether to ask another host. */
class RpcErrorsTest {
  @Test
  void damagedBatchIsDataLoss() {
    Status status = RpcErrors.of(new IllegalStateException(new DamagedBatch("byte 7"))).getStatus();
    assertThat(status.getCode()).isEqualTo(Status.Code.DATA_LOSS);
    assertThat(status.getDescription()).contains("byte 7", "repair");
  }

  @ParameterizedTest
  @CsvSource({
    "INVALID, INVALID_ARGUMENT",
    "NOT_MEMBER, PERMISSION_DENIED",
    "NOT_APPLIED, FAILED_PRECONDITION"
  })
  void refusedQueryHasTheStatusOfItsReason(QueryException.Reason reason, Status.Code code) {
    Status status = RpcErrors.of(new QueryException(reason, "why")).getStatus();

    assertThat(status.getCode()).isEqualTo(code);
    assertThat(status.getDescription()).isEqualTo("why");
  }
}
