package parley.acceptance.failover;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Answers DNS queries for {@link #NAME} on the loopback address of the clients' namespace, so that
 * each client uses its own resolver and sees the addresses in a chosen order. Thread-safe.
 */
final class NameServer implements AutoCloseable {
  static final String NAME = "talk.parley.test";
  private static final String ADDRESS = "127.0.0.1";
  private static final int PACKET_BYTES = 512;
  private static final int HEADER_BYTES = 12;
  private static final short AUTHORITATIVE_RESPONSE = (short) 0x8580;
  private static final short POINTER_TO_QUESTION = (short) 0xc00c;
  private static final int TYPE_A_CLASS_IN = 0x0001_0001;
  private static final int TTL_S = 300;

  private final Path resolvConf;
  private final DatagramSocket socket;
  private volatile List<String> addresses = List.of();

  NameServer(Path folder) throws IOException {
    resolvConf = Files.writeString(folder.resolve("resolv.conf"), "nameserver " + ADDRESS + "\n");
    socket = new DatagramSocket(new InetSocketAddress(InetAddresses.forString(ADDRESS), 53));
    Thread thread = new Thread(this::serve, "dns");
    thread.setDaemon(true);
    thread.start();
  }

  void publish(List<String> addresses) {
    this.addresses = List.copyOf(addresses);
  }

  /** Wraps a command so that it, and no other process, uses this server. */
  List<String> resolving(List<String> command) {
    String script = "mount --bind \"$0\" /etc/resolv.conf && exec \"$@\"";
    return Stream.concat(
            Stream.of("unshare", "--mount", "sh", "-c", script, resolvConf.toString()),
            command.stream())
        .toList();
  }

  private void serve() {
    try {
      while (true) {
        byte[] bytes = new byte[PACKET_BYTES];
        DatagramPacket query = new DatagramPacket(bytes, bytes.length);
        socket.receive(query);
        socket.send(
            new DatagramPacket(bytes, answer(ByteBuffer.wrap(bytes)), query.getSocketAddress()));
      }
    } catch (IOException e) {
      if (!socket.isClosed()) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Turns a query into its response (RFC 1035, 4.1), and returns the length. */
  private int answer(ByteBuffer packet) {
    packet.position(HEADER_BYTES);
    List<String> labels = new ArrayList<>();
    for (int length = packet.get(); length > 0; length = packet.get()) {
      byte[] label = new byte[length];
      packet.get(label);
      labels.add(new String(label, StandardCharsets.US_ASCII));
    }
    boolean known = packet.getInt() == TYPE_A_CLASS_IN && String.join(".", labels).equals(NAME);
    List<String> answers = known ? addresses : List.of();
    packet.putShort(2, AUTHORITATIVE_RESPONSE).putShort(6, (short) answers.size()).putInt(8, 0);
    for (String address : answers) {
      byte[] data = InetAddresses.forString(address).getAddress();
      packet.putShort(POINTER_TO_QUESTION).putInt(TYPE_A_CLASS_IN).putInt(TTL_S);
      packet.putShort((short) data.length).put(data);
    }
    return packet.position();
  }

  @Override
  public void close() {
    socket.close();
  }
}
