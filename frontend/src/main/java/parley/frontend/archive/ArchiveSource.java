package parley.frontend.archive;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import java.util.Iterator;
import java.util.Optional;

/** Blocking reads with the rights of one member. Each throws gRPC's exception if it fails. */
public interface ArchiveSource {
  /** Calls a unary method of {@code parley.v1}. */
  <Q, R> R call(MethodDescriptor<Q, R> method, Q request);

  /** Returns a picture in its full size; empty if no host has it. */
  Optional<byte[]> picture(String name);

  /** Opens a document, whose pieces are read on demand; empty if it is gone. */
  Optional<Iterator<ByteString>> document(long index, int position);
}
