package parley.common;

import io.grpc.Status;
import javax.net.ssl.SSLException;

/** Describes a gRPC status in one line for people. */
public final class StatusWords {
  /** gRPC uses these words for any failure of a connection. The cause has the details. */
  private static final String IO_ERROR = "io exception";

  /** Netty puts the system call before the useful part of the message. */
  private static final String SYSTEM_CALL = "^\\w+\\(\\.\\.\\) failed with error\\(-?\\d+\\): ";

  private StatusWords() {}

  /** Returns the status's description, or its cause if that says more, or else its code. */
  public static String of(Status status) {
    if (status.getCause() instanceof SSLException failure) {
      return ofTls(failure);
    }
    String cause = status.getCause() == null ? null : status.getCause().getMessage();
    String description = status.getDescription();
    boolean causeSaysMore = description == null || description.startsWith(IO_ERROR);
    String words = causeSaysMore && cause != null ? cause : description;
    return words == null
        ? status.getCode().name()
        : words.replaceFirst(SYSTEM_CALL, "").replaceAll("\\s*\\R\\s*", " ").replace(": /", ": ");
  }

  private static String ofTls(SSLException failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    String said = String.valueOf(root.getMessage());
    if (said.contains("valid certification path")) {
      return "nobody who is trusted vouches for its certificate";
    }
    return said.startsWith("not an SSL/TLS record") ? "it does not speak TLS" : "no TLS: " + said;
  }
}
