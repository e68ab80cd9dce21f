package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.acceptance.scenarios.Machine.DOMAIN;
import static parley.acceptance.scenarios.Machine.TIMEOUT;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.ProgressWait;

/** Follows design/operators/installation.md with Podman. */
@ExtendWith(Podman.class)
@InLaboratory
@Tag("operations")
class ContainerIT {
  /** Without Podman's implicit tmpfs mounts, which Docker lacks. */
  private static final String RUN =
      """
      nsenter --net=/run/netns/$(%1$s) \
      podman run --detach --name %2$s --network host --cap-drop ALL %7$s \
        --read-only --read-only-tmpfs=false --tmpfs /tmp:exec,mode=1777 \
        --volume %2$s:/var/lib/parley --stop-timeout 60 --restart always \
        --add-host %3$s:%4$s --volume '%5$s:%5$s:ro' --env 'PARLEY_JAVA_OPTIONS=%6$s' localhost/parley
      """;

  private static final String POST_CLIP =
      """
      ffmpeg -v error -f lavfi -i testsrc2=d=1 -f lavfi -i sine=d=1 /tmp/clip.mp4
      parley post --timeout 600 ben --video /tmp/clip.mp4 clip
      """;

  @TempDir Path folder;

  private record Container(String name, String address) implements Machine {
    @Override
    public CommandRun start(String commands) throws IOException {
      return Podman.start("podman", "exec", name, "bash", "-ec", commands);
    }

    boolean isHealthy() throws IOException, InterruptedException {
      return Podman.start("podman", "healthcheck", "run", name).await(TIMEOUT).status() == 0;
    }

    void awaitTrial(String result) throws IOException, InterruptedException {
      String find = "grep -h 'a sample in its sandbox' data/host*/log/frontend.log || true";
      // A new host first makes its class archives, with low priority.
      new ProgressWait(TIMEOUT)
          .lookingEvery(Duration.ofSeconds(2))
          .await(name + " has tried ffmpeg", () -> !run(find).isEmpty());
      assertThat(run(find)).contains(result);
    }

    void postWhenHealthy(String text) throws IOException, InterruptedException {
      PATIENCE.await(name + " is healthy", this::isHealthy);
      run("echo long-enough | parley account ben; parley post ben " + text);
    }
  }

  @Test
  void communitySurvivesItsContainerAndGrowsToThree() throws Exception {
    // The laboratory has its own mounts, and its /sys lacks this one.
    Podman.run("mount -t cgroup2 none /sys/fs/cgroup");
    try (Network network = Network.ofThisProcess();
        Pebble authority = new Pebble(folder, network.address(1))) {
      authority.start(86_400);
      authority.setAddresses(DOMAIN, List.of(network.address(1)), PATIENCE);
      Container first = start(network, 1, authority);
      setUp(first, authority);
      first.postWhenHealthy("after-setup");
      first.awaitTrial("converted a sample in its sandbox");
      first.run(POST_CLIP);
      assertThat(first.run("parley timeline ben --posts")).contains("video", ".mp4");

      first.run("kill -KILL -1"); // Spares only this shell and the init process.
      first.postWhenHealthy("after-kill");

      first.run("parley backup data/saved.backup");
      assertThat(first.run("parley report")).contains("data/parley-report");
      assertThatThrownBy(ContainerIT::restore).hasMessageContaining("another container uses");
      stopCleanly(first);
      replaceVolume();
      restore();
      first = start(network, 1, authority);
      first.postWhenHealthy("after-restore");

      Container second = start(network, 2, authority);
      Container third = start(network, 3, authority);
      first.grow(second, third);
      third.awaitTrial("cannot change root directory");
      Podman.run("podman stop --time 0 parley1");
      second.postWhenHealthy("after-growing");
      assertThat(second.run("parley timeline ben --posts"))
          .containsSubsequence("after-setup", "after-kill", "after-restore", "after-growing");

      stopCleanly(third);
      PATIENCE.await("a host without a majority is unhealthy", () -> !second.isHealthy());
    } finally {
      Podman.run("podman rm --all --force --time 0");
    }
  }

  private Container start(Network network, int host, Pebble authority) throws Exception {
    Container container = new Container("parley" + host, network.address(host));
    String namespace = String.join(" ", network.onHost(host, List.of("ip netns identify")));
    // The first host opens its ports as under Docker, and the others by Podman's alternative.
    // The third lacks what the converter's sandbox needs.
    String capabilities =
        (host == 1 ? "" : "--cap-add NET_BIND_SERVICE")
            + (host == 3 ? "" : " --cap-add SYS_CHROOT");
    if (host == 1) {
      Podman.run(
          "nsenter --net=/run/netns/$(%s) sysctl net.ipv4.ip_unprivileged_port_start=80"
              .formatted(namespace));
    }
    Podman.run(
        RUN.formatted(
            namespace,
            container.name(),
            DOMAIN,
            network.address(1),
            folder.resolve("pebble.p12"),
            authority.javaOptions(),
            capabilities));
    PATIENCE.await(
        "the volume is prepared",
        () -> container.run("ls zk-conf/ || true").contains("parley.conf"));
    return container;
  }

  private static void setUp(Container container, Pebble authority) throws Exception {
    assertThat(container.run("stat -c %U /proc/1")).isEqualTo("parley");
    assertThat(container.isHealthy()).isFalse();
    container.run(authority.configure("zk-conf/parley.conf"));
    CommandRun.Result setup =
        container
            .start("parley setup --administrator alice --domain " + DOMAIN)
            .await(TIMEOUT)
            .orThrow();
    assertThat(setup.output()).contains("/invite/");
    assertThat(setup.errors()).doesNotContain("After each reboot");
    try (HttpsClient stranger = new HttpsClient(container.address(), DOMAIN)) {
      assertThat(stranger.get("/v1/community")).contains("MEMBERS", "INVITED");
    }
  }

  private static void stopCleanly(Container container) throws Exception {
    Podman.run("podman stop " + container.name());
    assertThat(
            Podman.run(
                "podman inspect --type container --format '{{.State.ExitCode}}' "
                    + container.name()))
        .isEqualTo("0");
    assertThat(Podman.run("podman logs " + container.name()))
        .containsSubsequence("ended frontend", "ended timeline-service", "ended coordinator");
  }

  private void replaceVolume() throws Exception {
    Podman.run(
        """
        volume=$(podman volume inspect --format '{{.Mountpoint}}' parley1)
        tar -cf '%1$s' -C "$volume" zk-conf data/saved.backup
        podman rm parley1
        podman volume rm parley1
        podman volume create parley1
        tar -xf '%1$s' -C "$volume"
        chown -R 3055:3055 "$volume"
        """
            .formatted(folder.resolve("saved.tar")));
  }

  private static void restore() throws Exception {
    Podman.run(
        """
        podman run --rm --network host --volume parley1:/var/lib/parley localhost/parley \
          parley restore --yes --keep-sign-ins data/saved.backup
        """);
  }
}
