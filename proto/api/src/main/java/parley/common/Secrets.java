package parley.common;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Set;

/**
 * Tells which calls carry a password or a token, and which connections cross no network. The
 * library and the frontends share it, so that they refuse the same calls in plaintext.
 */
public final class Secrets {
  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  /** The text fields of requests and replies that give access to an account or a community. */
  private static final Set<String> FIELDS =
      Set.of(
          "password",
          "old_password",
          "new_password",
          "token",
          "ticket",
          "passkey",
          "secret",
          "code",
          "codes",
          "recovery_codes",
          "invitation");

  private Secrets() {}

  /** Returns whether these headers have a token or an operator's key. */
  public static boolean areIn(Metadata headers) {
    return headers.containsKey(AUTHORIZATION);
  }

  /** Returns whether the request of a unary call has a secret. Messages of streams have none. */
  public static boolean areInRequest(Object request) {
    return request instanceof Message message
        && message.getDescriptorForType().getFields().stream()
            .filter(Secrets::isSecret)
            .anyMatch(field -> field.isRepeated() || message.hasField(field));
  }

  /** Returns whether the reply of a method can have a secret. */
  public static boolean areInReply(MethodDescriptor<?, ?> method) {
    return method.getSchemaDescriptor() instanceof ProtoMethodDescriptorSupplier schema
        && schema.getMethodDescriptor().getOutputType().getFields().stream()
            .anyMatch(Secrets::isSecret);
  }

  private static boolean isSecret(FieldDescriptor field) {
    return field.getType() == FieldDescriptor.Type.STRING && FIELDS.contains(field.getName());
  }

  /** Returns whether both ends of a gRPC connection are on this machine. */
  public static boolean staysOnThisMachine(Attributes connection) {
    return connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress peer
        && (connection.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR) instanceof InetSocketAddress own
                && own.getAddress().equals(peer.getAddress())
            || isThisMachine(peer.getAddress()));
  }

  /** Returns whether an address belongs to this machine; false if the system does not tell. */
  public static boolean isThisMachine(InetAddress address) {
    try {
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException unknown) {
      return false;
    }
  }
}
