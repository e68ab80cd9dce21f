package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThatCode;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.RealHosts;

/**
 * The scripts behind the {@code service.*} settings, with real sudo and BIND in private namespaces.
 */
@Tag("operations")
class ServiceScriptsIT {
  @TempDir private Path folder;

  @Test
  void sudoRuleManagesOnlyTheConfiguredAddress() throws Exception {
    assumeThatCode(() -> run("type sudo arping")).doesNotThrowAnyException();
    String output =
        run(
            """
            mkdir layers; mount -t tmpfs none layers; mkdir layers/{upper,work}
            mount -t overlay -o lowerdir=/etc,upperdir=layers/upper,workdir=layers/work none /etc
            cp -r "$scripts" layers/scripts
            mount -t tmpfs -o mode=755 none /usr/share
            mount -t tmpfs -o mode=755 none /run
            helper=/usr/share/parley/scripts/service_address.sh
            install -D layers/scripts/service_address.sh $helper
            install -m 0440 layers/scripts/debian/sudoers /etc/sudoers.d/parley
            echo "127.0.0.1 $HOSTNAME" >>/etc/hosts
            id parley &>/dev/null || useradd --system --no-log-init parley
            mkdir -p /etc/parley
            ip link add v0 type veth peer name v1
            ip address add 10.9.0.1/24 dev v0
            ip link set v0 up; ip link set v1 up
            while ip route | grep -q linkdown; do sleep 0.1; done
            as_parley() { setpriv --reuid parley "$@" 2>&1 || true; }
            for address in 10.9.0.1 10.9.0.255 10.8.0.1 10.9.0.50; do
              echo "service.address = $address" >/etc/parley/parley.conf
              as_parley sudo -n $helper hold
            done
            as_parley sudo -n $helper hold 10.9.0.51
            as_parley $helper hold
            while ip address | grep -q 10.9.0.50; do sleep 0.1; done
            echo expired
            """);
    assertThat(output)
        .containsSubsequence(
            "for another purpose",
            "broadcast address",
            "in no subnet",
            "free 10.9.0.50",
            "sudo: ",
            "CAP_NET_RAW is missing",
            "expired")
        .doesNotContain("free 10.9.0.51");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kernel", "dhcp", "static"})
  void findsTheSubnetWhoeverAddedItsRoute(String protocol) throws Exception {
    assumeThatCode(() -> run("type ip arping")).doesNotThrowAnyException();
    String output =
        run(
            """
            ip link add v0 type veth peer name v1
            ip link add tunnel arp off type veth peer name remote
            ip link add unplugged type veth peer name socket
            ip address add 10.9.0.1/24 dev v0 noprefixroute
            for device in v0 v1 tunnel remote unplugged; do ip link set $device up; done
            ip route add 10.9.0.0/24 dev v0 proto %s src 10.9.0.1 metric 1002
            ip route add 10.9.0.0/24 dev unplugged
            ip route add 10.9.0.50 dev v1
            ip route add 10.0.0.0/8 dev tunnel
            ip route add 10.9.0.0/16 dev v1
            ip route add 10.7.0.0/24 via 10.9.0.254 dev v0 onlink
            ip route add default dev v1
            while ip route | grep -v unplugged | grep -q linkdown; do sleep 0.1; done
            for address in 10.9.0.0 10.9.0.255 10.8.0.1 10.7.0.1 192.0.2.1 10.9.0.50; do
              "$scripts/service_address.sh" hold $address 2>&1 | cut -d';' -f1
            done
            ip -o address show to 10.9.0.50 | cut -d' ' -f2
            """
                .formatted(protocol));
    String reserved = "it is the network or broadcast address of 10.9.0.0/24";
    String foreign = "it is in no subnet of a connected interface";
    assertThat(output.lines())
        .containsExactly(reserved, reserved, foreign, foreign, foreign, "free 10.9.0.50", "v0");
  }

  @Test
  void releaseRemovesItsOwnAddressButNoDhcpLease() throws Exception {
    assumeThatCode(() -> run("type ip")).doesNotThrowAnyException();
    String output =
        run(
            """
            ip link add v0 type veth peer name v1
            for lifetime in 6 86400; do
              ip address add 10.9.0.50/32 dev v0 valid_lft $lifetime preferred_lft $lifetime
              "$scripts/service_address.sh" release 10.9.0.50 2>&1 || true
            done
            ip address show dev v0
            """);
    assertThat(output)
        .containsSubsequence("released 10.9.0.50", "for another purpose", "inet 10.9.0.50/32");
  }

  @Test
  void nsupdateExampleReplacesTheRecordsButNeverRemovesAll() throws Exception {
    assumeThatCode(() -> run("type named nsupdate dig")).doesNotThrowAnyException();
    String output =
        run(
            """
            tsig-keygen parley >key
            printf '%s\\n' '@ 60 SOA ns root 1 60 60 60 60' '@ 60 NS ns' 'ns 60 A 127.0.0.1' >zone
            cat key - >named.conf <<END
            options { directory "$PWD"; pid-file none; session-keyfile none; recursion no; dnssec-validation no; notify no; };
            controls {};
            zone "example.test" { type primary; file "zone"; allow-update { key parley; }; };
            END
            named -g -n 1 -c "$PWD/named.conf" &>named.log &
            until grep -q ' running$' named.log; do kill -0 $!; sleep 0.1; done
            for serving in '10.0.0.1 10.0.0.2 10.0.0.3' '10.0.0.2 10.0.0.3' ''; do
              PARLEY_SERVING=$serving "$scripts/nsupdate_example.sh" key 127.0.0.1 talk.example.test || echo failed
              dig +short @127.0.0.1 talk.example.test | sort | xargs
            done
            """);
    assertThat(output.lines())
        .containsExactly(
            "10.0.0.1 10.0.0.2 10.0.0.3", "10.0.0.2 10.0.0.3", "failed", "10.0.0.2 10.0.0.3");
  }

  /** All processes of the script end with it. */
  private String run(String script) throws Exception {
    List<String> command =
        List.of(
            "unshare",
            "--net",
            "--pid",
            "--mount-proc",
            "--kill-child",
            "bash",
            "-ec",
            "cd \"$0\"; scripts=$1/scripts; ip link set lo up\n" + script,
            folder.toString(),
            RealHosts.home().toAbsolutePath().toString());
    return CommandRun.start(command, folder).await(Duration.ofSeconds(90)).orThrow().output();
  }
}
