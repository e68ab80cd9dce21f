package parley.client.cli.grow;

import com.google.common.base.Ascii;
import com.google.common.base.Enums;
import com.google.common.io.ByteStreams;
import com.google.common.primitives.Ints;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import parley.client.cli.shared.UserError;
import parley.common.FileProblem;

/**
 * An authenticated TLS connection between the first machine and another one, for one thread. Its
 * sockets come from channels, so that Ctrl-C ends a wait.
 */
final class Link implements Closeable {
  static final String PROTOCOL = "TLSv1.3";
  private static final int HANDSHAKE_MS = 20_000;

  /** What the first machine leads. */
  enum Task {
    GROW,
    CHANGE_HOSTS
  }

  /** The messages, in their order. Each has one text, and each task uses some of them. */
  enum Step {
    WELCOME,
    RELEASE,
    HOST,
    CHANGE,
    PLAN,
    RESUME,
    FILE,
    LISTENING,
    PROBE,
    CHECKED,
    LOG,
    IMPORTED,
    SWITCH,
    SWITCHED,
    START,
    STARTED,
    DONE,
    FAILED
  }

  private final SSLSocket socket;
  private final String peer;
  private final DataInputStream in;
  private final DataOutputStream out;
  private Task task;

  private Link(Socket plain, SSLContext context, boolean isClient) throws IOException {
    peer = plain.getInetAddress().getHostAddress();
    plain.setTcpNoDelay(true);
    plain.setKeepAlive(true);
    socket =
        (SSLSocket) context.getSocketFactory().createSocket(plain, peer, plain.getPort(), true);
    socket.setUseClientMode(isClient);
    socket.setEnabledProtocols(new String[] {PROTOCOL});
    socket.setSoTimeout(HANDSHAKE_MS);
    in = new DataInputStream(socket.getInputStream());
    out = new DataOutputStream(socket.getOutputStream());
  }

  static Link connect(String own, InetSocketAddress first, JoinCode code, Duration timeout)
      throws IOException, UserError {
    Socket plain = SocketChannel.open().socket();
    try {
      plain.bind(new InetSocketAddress(own, 0));
      plain.connect(first, HANDSHAKE_MS);
      Link link = new Link(plain, code.clientContext(), true);
      link.out.writeUTF(code.secret());
      // Another release may name an unknown task. It is refused when the releases are compared.
      link.task = Enums.getIfPresent(Task.class, link.receive(Step.WELCOME)).or(Task.GROW);
      link.socket.setSoTimeout(Ints.saturatedCast(timeout.toMillis()));
      return link;
    } catch (IOException | UserError e) {
      plain.close();
      throw new UserError(
          "cannot join %s:%d from %s (%s); check the firewall, and use the command that the first machine has just printed for this one"
              .formatted(first.getHostString(), first.getPort(), own, e.getMessage()),
          e);
    }
  }

  /** Authenticates a new machine. If that fails, the caller closes the socket. */
  static Link accept(Socket plain, SSLContext context, JoinCode code, Task task, Duration timeout)
      throws IOException {
    Link link = new Link(plain, context, false);
    if (!code.hasSecret(link.in.readUTF())) {
      throw new IOException("its code is wrong");
    }
    link.task = task;
    link.send(Step.WELCOME, task.name());
    link.socket.setSoTimeout(Ints.saturatedCast(timeout.toMillis()));
    return link;
  }

  Task task() {
    return task;
  }

  void send(Step step) throws IOException {
    send(step, "");
  }

  void send(Step step, String text) throws IOException {
    try {
      out.writeUTF(step.name());
      out.writeUTF(text);
    } catch (IOException e) {
      throw lost(e);
    }
  }

  /** Returns the text of the next message, or throws the other machine's failure. */
  String receive(Step step) throws IOException, UserError {
    try {
      String name = in.readUTF();
      String text = in.readUTF();
      if (!name.equals(step.name())) {
        throw new UserError(
            name.equals(Step.FAILED.name())
                ? peer + " reports: " + text
                : "%s sent %s instead of %s; install the same release on all machines"
                    .formatted(peer, name, step));
      }
      return text;
    } catch (IOException e) {
      throw lost(e);
    }
  }

  private IOException lost(IOException cause) {
    return new IOException(
        "the connection to %s was lost (%s)"
            .formatted(peer, Objects.requireNonNullElse(cause.getMessage(), "closed")),
        cause);
  }

  void sendFile(Path file) throws IOException {
    try (FileChannel from = FileChannel.open(file, LinkOption.NOFOLLOW_LINKS)) {
      out.writeLong(from.size());
      Channels.newInputStream(from).transferTo(out);
    }
  }

  void receiveFile(Path file) throws IOException {
    long bytes = in.readLong();
    if (GrowFiles.write(file, ByteStreams.limit(in, bytes)) != bytes) {
      throw lost(new EOFException());
    }
  }

  /** Tells the other machine why this one gives up, if it still listens. */
  void report(Exception failure) {
    try {
      send(Step.FAILED, Ascii.truncate(describe(failure), 4_000, "…"));
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  static String describe(Exception failure) {
    if (failure.getMessage() == null) {
      return "the command was interrupted";
    }
    return failure instanceof IOException file ? FileProblem.words(file) : failure.getMessage();
  }

  @Override
  public void close() throws IOException {
    if (!socket.isClosed()) {
      socket.setSoTimeout(1); // Closing TLS may wait for the other side.
      socket.close();
    }
  }
}
