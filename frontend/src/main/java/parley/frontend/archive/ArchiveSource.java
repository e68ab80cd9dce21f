package parley.frontend.archive;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import java.util.Iterator;
import java.util.Optional;

/** Blocking reads with the rights of one member. Each throws gRPC's exception if it fails. */
public interface ArchiveSource {
  /** Calls a unary method of the frontend. */
  <Q, R> R call(MethodDescriptor<Q, R> method, Q request);

  /**
   * Returns the stored file of a picture, a clip's preview or a document; empty if no host has it.
   */
  Optional<byte[]> file(String name);

  /**
   * Opens a video or a sound file, whose pieces are read on demand; empty if it is gone. The
   * iterator throws NOT_FOUND if no host has a part of it.
   */
  Optional<Iterator<ByteString>> clip(String name);

  /** Opens a document, whose pieces are read on demand; empty if it is gone. */
  Optional<Iterator<ByteString>> document(long index, int position);
}
