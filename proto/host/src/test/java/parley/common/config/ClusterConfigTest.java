package parley.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The two configuration files yield hosts and settings, or one line that names the mistake. */
class ClusterConfigTest {
  private static final String THREE_HOSTS =
      """
      server.1=192.0.2.1:2888:3888
      server.2=192.0.2.2:2888:3888
      server.3=192.0.2.3:2888:3888
      """;

  @TempDir private Path folder;

  @BeforeEach
  void writeThreeHosts() throws IOException {
    zooCfg(THREE_HOSTS);
  }

  @Test
  void clientsFindThePortsButNoSecretInThePublicFile() throws Exception {
    Path published =
        Files.createSymbolicLink(folder.resolve("public.conf"), folder.resolve("cached"));
    assertThat(ClusterConfig.loadForClient(folder).settings()).isEqualTo(Settings.defaults());
    Path settings =
        Files.writeString(
            folder.resolve("parley.conf"),
            "frontend.port=8055\n"
                + "web.port=0\n"
                + "oidc.issuer=https://id.test\n"
                + "oidc.client.id=a\n"
                + "oidc.client.secret=hush\n");

    ClusterConfig.load(folder).publishPorts();
    Files.delete(settings); // Root could read it with any mode.

    assertThat(published).content().doesNotContain("hush");
    assertThat(ClusterConfig.loadForClient(folder).settings().frontendPort()).isEqualTo(8055);
    assertThat(ClusterConfig.load(folder).settings()).isEqualTo(Settings.defaults());
  }

  @ParameterizedTest
  @CsvSource({"auto, false", "all, true"})
  void loopbackHostHasPublicHttpsOnlyOnRequest(String value, boolean isPublic) throws Exception {
    Files.writeString(folder.resolve("parley.conf"), "https.listen=" + value);
    Settings settings = ClusterConfig.load(folder).settings();

    assertThat(settings.httpsSocket(new Host(1, "127.0.0.1"), 443).getAddress().isAnyLocalAddress())
        .isEqualTo(isPublic);
  }

  @Test
  void hostsComeFromTheServerLinesAndDefaultsFillTheRest() throws Exception {
    ClusterConfig config = ClusterConfig.load(folder);

    assertThat(config.hosts().values())
        .containsExactly(
            new Host(1, "192.0.2.1"), new Host(2, "192.0.2.2"), new Host(3, "192.0.2.3"));
    assertThat(config.zooKeeperConnectString())
        .isEqualTo("192.0.2.1:2181,192.0.2.2:2181,192.0.2.3:2181");
    assertThat(config.settings()).isEqualTo(Settings.defaults());
    assertThat(config.zooKeeperProperties())
        .containsEntry("tickTime", "200")
        .containsEntry("maxSessionTimeout", "60000")
        .containsEntry("server.2", "192.0.2.2:2888:3888");
  }

  @Test
  void observersAreHostsThatDoNotVote() throws Exception {
    zooCfg(THREE_HOSTS + "server.4=192.0.2.4:2888:3888:OBSERVER;2181\n");
    ClusterConfig config = ClusterConfig.load(folder);

    assertThat(config.hosts().keySet()).containsExactly(1, 2, 3, 4);
    assertThat(config.voters()).containsExactly(1, 2, 3);
    assertThat(config.observers()).containsExactly(4);

    zooCfg("server.4=192.0.2.4:2888:3888:observer\n");
    assertRefusedInOneLine("zoo.cfg: names no hosts that vote; for each of them write server.N=");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ";2182",
        ";2182;",
        ";192.0.2.4:2182",
        ";0.0.0.0:2182",
        ":participant;2182",
        ":;2182",
        ":Participant ;2182"
      })
  void serverLinesMayHaveThePortForClientsAsZooKeeperReadsThem(String rest) throws Exception {
    zooCfg(THREE_HOSTS + "server.04=192.0.2.4:2888:3888" + rest);
    ClusterConfig config = ClusterConfig.load(folder);

    assertThat(config.voters()).containsExactly(1, 2, 3, 4);
    assertThat(config.zooKeeperConnectString()).startsWith("192.0.2.1:2182,");
    assertThat(config.zooKeeperProperties())
        .containsEntry("clientPort", "2182")
        .containsEntry("server.4", "192.0.2.4:2888:3888")
        .doesNotContainKey("server.04");
  }

  @Test
  void commandsThatAreToldNothingLookAtTheHostsOfMakeRun() throws Exception {
    ClusterConfig known = ClusterConfig.loadOrLocal(null);
    ClusterConfig started = ClusterConfig.load(Path.of("../../zk-conf/local"));

    assertThat(known.hosts()).isEqualTo(started.hosts());
    assertThat(known.zooKeeperConnectString()).isEqualTo(started.zooKeeperConnectString());
    assertThat(known.settings().timelinePort()).isEqualTo(started.settings().timelinePort());
    assertThat(known.settings().frontendPort()).isEqualTo(started.settings().frontendPort());
  }

  @Test
  void keysOfBothFilesReplaceTheDefaults() throws Exception {
    zooCfg(THREE_HOSTS + "clientPort=12181\ntickTime=300\nsnapCount=5000\n");
    parleyConf(
        "\u00A0frontend.port\u00A0= 4055\u00A0\nbytes.under.way=1048576\nhw2.accounts=Own\n");

    ClusterConfig config = ClusterConfig.load(folder);

    assertThat(config.zooKeeperConnectString()).startsWith("192.0.2.1:12181,");
    assertThat(config.zooKeeperProperties())
        .containsEntry("tickTime", "300")
        .containsEntry("snapCount", "5000");
    assertThat(config.settings().frontendPort()).isEqualTo(4055);
    assertThat(config.settings().bytesUnderWay()).isEqualTo(1_048_576);
    assertThat(config.settings().ownNamesOnly()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          #                                                               | page of a host           | gRPC with TLS
          ''                                                              | http://192.0.2.1:8055    | false
          web.port=0                                                      |                          | false
          tls.certificate=a tls.key=a                                     | https://192.0.2.1:8055   | true
          tls.certificate=a tls.key=a https.port=443                      | https://192.0.2.1        | true
          tls.certificate=a tls.key=a https.name=talk.test                | https://talk.test        | true
          https.name=Talk.Parley.net                                      | https://talk.parley.net  | true
          https.name=talk.parley.net web.port=0 https.port=8443           | https://talk.parley.net:8443 | true
          https.name=talk.test https.authority=https://10.0.0.9:14000/dir | https://talk.test        | true
          """)
  void httpsMovesThePage(String lines, String page, boolean hasTls) throws Exception {
    parleyConf(lines.replace(' ', '\n') + "\n");
    Settings settings = ClusterConfig.load(folder).settings();

    assertThat(settings.page("192.0.2.1")).isEqualTo(Optional.ofNullable(page));
    assertThat(settings.hasTls()).isEqualTo(hasTls);
    assertThat(settings.httpsPorts())
        .isEqualTo(lines.contains("https") ? List.of(settings.httpsPort(), 80) : List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "'', http://192.0.2.1:8055",
    "https://Talk.example.org/, https://talk.example.org",
    "http://[2001:db8::1]:8080, http://[2001:db8::1]:8080"
  })
  void thePublicPageIsTheProxys(String address, String page) throws Exception {
    parleyConf("web.address=" + address + "\n");
    Settings settings = ClusterConfig.load(folder).settings();

    assertThat(settings.publicPage("192.0.2.1")).contains(page);
    assertThat(settings.page("192.0.2.1")).contains("http://192.0.2.1:8055");
  }

  @ParameterizedTest
  @ValueSource(strings = {"talk.example.org", "https://example.org/parley", "https://a:65536"})
  void thePublicPageNeedsASchemeAndNoPath(String address) throws Exception {
    parleyConf("web.address=" + address + "\n");

    assertThatThrownBy(() -> ClusterConfig.load(folder))
        .hasMessageContainingAll("web.address", "like https://talk.example.org");
  }

  @Test
  void portsOfHttpsAreForNothingElse() throws IOException {
    parleyConf("https.name=talk.parley.net\nweb.port=443\n");
    assertRefusedInOneLine("parley.conf: HTTPS takes https.port=443 and port 80; ");
    parleyConf("https.name=talk.parley.net\nweb.port=80\n");
    assertRefusedInOneLine("web.port=80 and tls.port=3057 must be others.");
  }

  @Test
  void ownPushServicesSpeakHttpsUnlessTheySayOtherwise() throws Exception {
    parleyConf("push.local=Ntfy.school.lan:443, http://10.0.0.9:8080\n");
    assertThat(ClusterConfig.load(folder).settings().pushLocal())
        .containsExactly("https://ntfy.school.lan:443", "http://10.0.0.9:8080");
  }

  @Test
  void signOnRulesAreParsedAndItsSecretIsHidden() throws Exception {
    parleyConf(
        """
        oidc.issuer=https://id.example/
        oidc.client.id=parley
        oidc.client.secret=hush
        oidc.members=groups=all staff, pupils
        oidc.groups=roles=urn:5b:Class5b,teachers:class5b
        """);
    Settings settings = ClusterConfig.load(folder).settings();
    assertThat(settings.oidc().members())
        .contains(new OidcSettings.ClaimRule("groups", Set.of("all staff", "pupils")));
    assertThat(settings.oidc().groups())
        .isEqualTo(
            Map.of("class5b", new OidcSettings.ClaimRule("roles", Set.of("urn:5b", "teachers"))));
    assertThat(settings.toString()).doesNotContain("hush");
  }

  @ParameterizedTest
  @CsvSource({
    "http://id.example, is not an issuer",
    "http://localhost:9000, is not an issuer",
    "http://127.0.0.1.example, is not an issuer",
    "id example, is not an issuer",
    "https://id.example/.well-known/openid-configuration, is not an issuer",
    "https://accounts.google.com, would admit anybody"
  })
  void anUnsafeIssuerIsRefused(String issuer, String message) throws IOException {
    parleyConf("oidc.client.id=a\noidc.client.secret=b\noidc.issuer=" + issuer + "\n");
    assertRefusedInOneLine("oidc.issuer=" + issuer + " " + message);
  }

  @Test
  void aSecretIsNeverShown() throws Exception {
    parleyConf("https.account.id=a\nhttps.account.secret=tooShort\n");
    assertRefusedInOneLine(
        "https.account.secret=(left out) is no key of an account; copy the whole");
    parleyConf("htps.account.secret=mistyped\n");
    assertRefusedInOneLine("parley.conf: htps.account.secret=(left out) is not a setting");
    String secret = "zWNDZM6eQGHWpSRTPal5eIUYFTu7EajVIoguysqZ9wG44nMEtx3MUAsUDkMTQ12W";
    parleyConf("https.account.id=a\nhttps.account.secret=" + secret + "\n");
    Settings settings = ClusterConfig.load(folder).settings();
    assertThat(settings.httpsAccountSecret().text()).isEqualTo(secret);
    assertThat(settings.toString()).doesNotContain(secret);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          frontend.prot=1           | parley.conf: frontend.prot=1 is not a setting; remove the line or use one of: backup.check,
          backup.destination=nas    | parley.conf: backup.destination must be an absolute path, or a restic repository such as sftp:USER@HOST:PATH, s3:URL or local:/PATH.
          backup.days=0             | parley.conf: backup.days=0 is out of range
          frontend.port=abc         | parley.conf: frontend.port=abc is not a whole number; give one from 1 to 65535.
          frontend.port=70000       | parley.conf: frontend.port=70000 is out of range; give a whole number from 1 to 65535.
          frontend.port=            | parley.conf: frontend.port= is not a whole number
          frontend.port=3056        | parley.conf: timeline.port=3056, frontend.port=3056, web.port=8055 and tls.port=3057 must differ
          web.plaintext=true        | parley.conf: web.plaintext=true is not possible; write no or yes.
          push.local=ntfy.lan       | parley.conf: push.local=ntfy.lan names 'ntfy.lan', which is no host with a port
          push.local=ntfy.lan:80800 | parley.conf: push.local=ntfy.lan:80800 names 'ntfy.lan:80800', which is no host with a port
          link.previews.contact=IT (Ann) | parley.conf: link.previews.contact=IT (Ann) is no email address or URL
          oidc.client.id=a          | parley.conf: single sign-on also needs oidc.issuer and oidc.client.secret;
          oidc.members=staff        | parley.conf: oidc.members=staff needs a claim and its values
          oidc.groups=groups=5b     | parley.conf: oidc.groups=groups=5b names no group for '5b'
          tls.key=own.pem           | parley.conf: tls.certificate= and tls.key=own.pem belong together
          https.port=443            | parley.conf: https.port=443 needs a certificate; give https.name
          https.name=https://a.net/ | parley.conf: https.name=https://a.net/ is no domain name
          https.name=10.0.0.1       | parley.conf: https.name=10.0.0.1 is no domain name
          https.name=parley         | parley.conf: https.name=parley is no domain name; write it like talk.example.org,
          https.name=Bücher.test    | parley.conf: https.name=Bücher.test is no domain name; write it like xn--bcher-kva.test,
          https.name=straße.test    | parley.conf: https.name=straße.test is no domain name; write it like talk.example.org,
          https.name=bücher..test   | parley.conf: https.name=bücher..test is no domain name; write it like talk.example.org,
          https.name=talk.test      | parley.conf: https.name=talk.test leads nowhere in public, so nobody certifies it
          https.name=example.org    | parley.conf: https.name=example.org leads nowhere in public
          https.authority=ca.net    | parley.conf: https.authority=ca.net is no address of an ACME server
          https.account.id=a        | parley.conf: https.account.id and https.account.secret belong together
          batch.bytes.max=4096      | parley.conf: batch.bytes.max=4096 is too small for one post
          frontend.memory.mb=100    | parley.conf: frontend.memory.mb=100 is too small; give at least 320
          heartbeat.ms=600          | parley.conf: primary.silent.ms=1000 must be at least two heartbeats; give 1200 or more
          zookeeper.session.ms=60001 | parley.conf: zookeeper.session.ms=60001 is out of range
          web.port=8055 # page      | parley.conf: web.port=8055 # page is not a whole number; give one from 0 to 65535. A comment needs a line of its own.
          web.port=\\u12            | parley.conf: Malformed
          """)
  void wrongLineInParleyConfIsNamedInOneLine(String line, String message) throws IOException {
    parleyConf(line + "\n");
    assertRefusedInOneLine(message);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          server.4=192.0.2.4             | zoo.cfg: server.4=192.0.2.4 is not a name or IPv4 address with two ports; write server.N=ADDRESS:2888:3888.
          server.4=192.0.2.4:2888:99999  | zoo.cfg: server.4=192.0.2.4:2888:99999 has no usable port 99999
          server.x=192.0.2.4:2888:3888   | zoo.cfg: server.x=192.0.2.4:2888:3888 has no usable host number
          server.256=192.0.2.4:2888:3888 | zoo.cfg: server.256=192.0.2.4:2888:3888 has no usable host number
          server.01=192.0.2.4:2888:3888  | names host 1 again; keep one of the lines.
          server.4=192.0.2.1:2888:3888   | zoo.cfg: server.4=192.0.2.1:2888:3888 has the address of server.1; give each host its own address.
          server.1=192.0.2.9:2888:3888   | zoo.cfg: server.1 is given more than once; keep one of the lines.
          server.4=192.0.2.4:2888:3888 # Berlin        | two ports; write server.N=ADDRESS:2888:3888. A comment needs a line of its own.
          server.4=192.0.2.4:2888:3888;127.0.0.1:2181  | lets clients of ZooKeeper connect to another address than the host's; write ;2181 without an address.
          server.4=192.0.2.4:2888:3888;2181;2281       | is not a name or IPv4 address with two ports
          server.4=192.0.2.4:2888:3888;99999           | has no usable port 99999
          server.4=192.0.2.4:2888:3888\\nclientPort=2182\\nserver.5=192.0.2.5:2888:3888;2181 | server.5=192.0.2.5:2888:3888;2181 has another port for clients than 2182, which is given elsewhere
          Server.4=192.0.2.4:2888:3888   | zoo.cfg: Server.4=192.0.2.4:2888:3888 looks like a host, whose key is server.N
          server4=192.0.2.4:2888:3888;2181 | looks like a host, whose key is server.N
          dynamicConfigFile=zoo.cfg.dynamic | is not read; write the server lines of that file here instead.
          tickTime=fast                  | zoo.cfg: tickTime=fast is not a whole number
          maxSessionTimeout=1000         | zoo.cfg: minSessionTimeout=500 and maxSessionTimeout=1000 must enclose zookeeper.session.ms=1600
          """)
  void wrongLineInZooCfgIsNamedInOneLine(String line, String message) throws IOException {
    zooCfg(THREE_HOSTS + line.replace("\\n", "\n") + "\n");
    assertRefusedInOneLine(message);
  }

  @Test
  void missingFolderFileAndHostsAreNamed() throws IOException {
    assertThatThrownBy(() -> ClusterConfig.load(folder.resolve("absent")))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("absent: no such folder; pass --conf DIR");
    zooCfg("tickTime=200\n");
    assertRefusedInOneLine("zoo.cfg: names no hosts that vote; for each of them write server.N=");
    Files.delete(folder.resolve("zoo.cfg"));
    assertRefusedInOneLine("zoo.cfg: no such file; pass --conf DIR");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void noHostIsLostBehindAByteOrderMark(Charset encoding) throws Exception {
    Files.write(folder.resolve("zoo.cfg"), ("\uFEFF" + THREE_HOSTS).getBytes(encoding));
    Files.write(folder.resolve("parley.conf"), "\uFEFFweb.port=80".getBytes(encoding));
    ClusterConfig config = ClusterConfig.load(folder);

    assertThat(config.voters()).containsExactly(1, 2, 3);
    assertThat(config.settings().webPort()).isEqualTo(80);
  }

  @Test
  void fileThatIsNotTextIsRefused() throws IOException {
    Files.write(folder.resolve("parley.conf"), new byte[] {'#', '\n', 'a', (byte) 0xff});
    assertRefusedInOneLine("parley.conf: line 2 is not text in UTF-8; save the file as UTF-8.");
    Files.write(folder.resolve("parley.conf"), "web.port=80".getBytes(StandardCharsets.UTF_16LE));
    assertRefusedInOneLine("parley.conf: this is UTF-16 without a byte order mark");
  }

  @Test
  void hostThatIsNotInZooCfgIsRefused() throws Exception {
    ClusterConfig config = ClusterConfig.load(folder);
    assertThat(config.host(2)).isEqualTo(new Host(2, "192.0.2.2"));
    assertThatThrownBy(() -> config.host(7))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("zoo.cfg: no host 7; pass one of its hosts: --host 1, 2, 3");
  }

  @Test
  void thisMachineIsTheHostWithOneOfItsAddresses() throws Exception {
    ClusterConfig config = ClusterConfig.load(folder);

    assertThat(config.localHost(own("192.0.2.3", "10.0.0.1")).id()).isEqualTo(3);
    assertThatThrownBy(() -> config.localHost(own("10.0.0.1")))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("none of its hosts (192.0.2.1, 192.0.2.2, 192.0.2.3)")
        .hasMessageEndingWith("or pass --host N.");
    assertThatThrownBy(() -> config.localHost(own("192.0.2.1", "192.0.2.2")))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("hosts 1, 2 all have addresses of this machine")
        .hasMessageEndingWith("--host N.");
  }

  @Test
  void severalLoopbackHostsAreAllThisMachine() throws Exception {
    zooCfg("server.1=127.0.0.1:2888:3888\nserver.2=127.0.0.2:2888:3888\n");
    ClusterConfig config = ClusterConfig.load(folder);
    assertThatThrownBy(config::localHost)
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("hosts 1, 2 all have addresses of this machine");
  }

  private static Predicate<InetAddress> own(String... addresses) {
    Set<String> own = Set.of(addresses);
    return address -> own.contains(address.getHostAddress());
  }

  private void assertRefusedInOneLine(String message) {
    assertThatThrownBy(() -> ClusterConfig.load(folder))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(message)
        .satisfies(e -> assertThat(e.getMessage().lines().collect(Collectors.toList())).hasSize(1));
  }

  private void zooCfg(String text) throws IOException {
    Files.writeString(folder.resolve("zoo.cfg"), text);
  }

  private void parleyConf(String text) throws IOException {
    Files.writeString(folder.resolve("parley.conf"), text);
  }
}
