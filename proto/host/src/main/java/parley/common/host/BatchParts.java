package parley.common.host;

import com.google.protobuf.ByteString;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor.Marshaller;
import java.io.ByteArrayInputStream;

/** Decodes the requests and replies inside a batch of queries. Any thread may call it. */
public final class BatchParts {
  private BatchParts() {}

  /**
   * Decodes one part.
   *
   * @throws io.grpc.StatusRuntimeException if it is malformed
   */
  public static <T> T parse(Marshaller<T> marshaller, ByteString part) {
    return marshaller.parse(new SizedInput(part));
  }

  /** For a stream of unknown length, gRPC allocates 4 KB, and uses a slower decoder. */
  private static final class SizedInput extends ByteArrayInputStream implements KnownLength {
    SizedInput(ByteString part) {
      super(part.toByteArray());
    }
  }
}
