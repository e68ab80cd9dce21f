package parley.frontend.outbound;

import com.google.common.net.InetAddresses;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Tells addresses of the Internet from those that may lead into the operator's network. */
public final class PublicAddresses {
  private static final int IPV4_BYTES = 4;

  private static final List<Range> SPECIAL =
      ranges(
          "0.0.0.0/8", // this machine
          "10.0.0.0/8", // private
          "100.64.0.0/10", // behind a provider's NAT
          "127.0.0.0/8", // loopback
          "168.63.129.16/32", // the services of Azure for its own machines
          "169.254.0.0/16", // link-local
          "172.16.0.0/12", // private
          "192.0.0.0/24", // protocols
          "192.0.2.0/24", // examples
          "192.88.99.0/24", // relays of 6to4
          "192.168.0.0/16", // private
          "198.18.0.0/15", // benchmarks
          "198.51.100.0/24", // examples
          "203.0.113.0/24", // examples
          "224.0.0.0/3", // multicast, reserved and broadcast
          "2001::/23", // protocols, such as Teredo
          "2001:db8::/32", // examples
          "2002::/16", // 6to4
          "3fff::/20"); // examples

  /** All other addresses of IPv6 are local, or not given out. */
  private static final Range GLOBAL = Range.of("2000::/3");

  /** A host without IPv4 reaches the address in the last four bytes through these. */
  private static final Range NAT64 = Range.of("64:ff9b::/96");

  private PublicAddresses() {}

  /** Returns whether all addresses of a name are public. Judges by value, and asks nobody. */
  public static boolean arePublic(List<InetAddress> addresses) {
    return addresses.stream().map(InetAddress::getAddress).allMatch(PublicAddresses::isPublic);
  }

  private static boolean isPublic(byte[] address) {
    if (NAT64.contains(address)) {
      return isPublic(Arrays.copyOfRange(address, address.length - IPV4_BYTES, address.length));
    }
    return (address.length == IPV4_BYTES || GLOBAL.contains(address))
        && SPECIAL.stream().noneMatch(range -> range.contains(address));
  }

  private static List<Range> ranges(String... texts) {
    return Stream.of(texts).map(Range::of).toList();
  }

  /** The addresses of one length that differ from the first one only in so many last bits. */
  private record Range(int bytes, BigInteger first, int freeBits) {
    static Range of(String text) {
      int slash = text.indexOf('/');
      byte[] first = InetAddresses.forString(text.substring(0, slash)).getAddress();
      int fixedBits = Integer.parseInt(text.substring(slash + 1));
      return new Range(first.length, new BigInteger(1, first), 8 * first.length - fixedBits);
    }

    boolean contains(byte[] address) {
      return address.length == bytes
          && new BigInteger(1, address).xor(first).bitLength() <= freeBits;
    }
  }
}
