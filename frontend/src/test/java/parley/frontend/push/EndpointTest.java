package parley.frontend.push;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.frontend.outbound.PublicAddresses;

/** Only addresses of the Internet pass. These tests judge values, and open no connection. */
class EndpointTest {
  private static final Set<String> LOCAL =
      Set.of("https://ntfy.school.lan:8443", "http://10.0.0.9:80");

  private static boolean arePublic(String addresses) {
    return PublicAddresses.arePublic(
        Stream.of(addresses.split(",")).map(InetAddresses::forString).toList());
  }

  private static Optional<Endpoint> parse(String text) {
    return Endpoint.parse(text, LOCAL);
  }

  private static List<String> words(String text) {
    return List.of(text.strip().split("\\s+"));
  }

  @Test
  void specialAddressesAreNotPublic() {
    assertThat(
            words(
                """
                0.0.0.0 0.1.2.3 127.0.0.1 127.255.255.254 10.0.0.1 172.16.0.1 172.31.255.255
                192.168.1.1 169.254.0.7 100.64.0.1 100.127.255.255 192.0.0.8 192.0.2.1 198.19.0.1
                224.0.0.1 240.0.0.1 255.255.255.255 :: ::1 fe80::1 fec0::1 fc00::1 fd12::1 ff02::1
                ::ffff:10.0.0.1 ::10.0.0.1 ::ffff:0:10.0.0.1 64:ff9b::10.0.0.1 64:ff9b::127.0.0.1
                64:ff9b:1::1 2002:a00:1::1 2002:7f00:1:: 2001::1 2001:db8::1
                """))
        .noneMatch(EndpointTest::arePublic);
  }

  @Test
  void theirNeighboursArePublic() {
    assertThat(
            words(
                """
                9.255.255.255 11.0.0.0 100.63.255.255 100.128.0.0 172.15.255.255 172.32.0.0
                223.255.255.255 2001:200::1 2a00::1 64:ff9b::11.0.0.1 ::ffff:11.0.0.1
                """))
        .allMatch(EndpointTest::arePublic);
  }

  @Test
  void privateAddressThatANameServerWritesAsIpv6IsNotPublic() throws Exception {
    byte[] mapped = HexFormat.of().parseHex("00000000000000000000ffff0a000001");
    InetAddress address = Inet6Address.getByAddress("push.example.net", mapped, -1);

    assertThat(PublicAddresses.arePublic(List.of(address))).isFalse();
  }

  @Test
  void onePrivateAddressSpoilsAName() {
    assertThat(arePublic("11.0.0.1,2a00::1")).isTrue();
    assertThat(arePublic("11.0.0.1,10.0.0.1")).isFalse();
    assertThat(arePublic("::1,11.0.0.1")).isFalse();
  }

  @Test
  void textsThatCannotBePublicAreRefused() {
    assertThat(
            words(
                """
                http://push.example.net/a https://push.example.net:8443/a ftp://push.example.net:443
                https://me@push.example.net/a https:///a push.example.net/a https://localhost/a
                https://a.localhost/ https://printer.local/ https://db.internal/ https://intranet/
                https://127.0.0.1/ https://127.1/ https://2130706433/ https://0x7f.0.0.1/
                https://0177.0.0.1/ https://[::1]/ https://[::ffff:10.0.0.1]/ https://[fe80::1%1]/
                https://ntfy.school.lan:8444/ http://ntfy.school.lan:8443/ https://10.0.0.9/
                https://ntfy.school.lan:8443@10.0.0.1/
                """))
        .noneMatch(text -> parse(text).isPresent());
    assertThat(parse("https://push.example.net/a\r\nHost: other")).isEmpty();
  }

  @Test
  void onlyNamedServicesAreLocal() {
    PushSettings settings = new PushSettings(true, LOCAL, Optional.empty());
    assertThat(List.of("ntfy.school.lan:8443", "10.0.0.9")).allMatch(settings::isLocal);
    assertThat(List.of("ntfy.school.lan", "push.example.net")).noneMatch(settings::isLocal);
  }

  @Test
  void publicAndLocalEndpointsPass() {
    assertThat(parse("HTTPS://Push.Example.net:443/a%20b?c=d#e"))
        .contains(new Endpoint(true, "push.example.net", 443, "/a%20b?c=d", false));
    assertThat(parse("https://[2a00::1]").map(Endpoint::origin)).contains("https://[2a00::1]");
    assertThat(parse("https://ntfy.school.lan:8443/up").map(Endpoint::origin))
        .contains("https://ntfy.school.lan:8443");
    assertThat(parse("http://10.0.0.9")).contains(new Endpoint(false, "10.0.0.9", 80, "/", true));
  }
}
