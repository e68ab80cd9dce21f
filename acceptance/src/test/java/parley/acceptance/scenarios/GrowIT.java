package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.RealHosts;

/**
 * Follows "Moving to three machines" in design/operators/one-machine.md on three loopback
 * addresses. If root runs it, the hosts have another user, as in the package.
 */
@Tag("operations")
class GrowIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  @TempDir Path folder;
  private final List<CommandRun> commands = new ArrayList<>();

  @BeforeEach
  void install() throws Exception {
    run(
        1,
        """
        chmod 755 .
        cp -rL '%1$s/scripts' '%1$s/target/parley/lib' .
        mkdir conf{1,2,3} data{1,2,3}
        cp '%1$s'/zk-conf/{zoo.cfg,parley.conf} conf2
        echo server.1=127.75.0.9:2888:3888 >conf1/zoo.cfg
        printf '%%s\\n' pictures.disk.free.mb=1 backup.folder=none >conf1/parley.conf
        chmod -R a+rX .
        chmod 640 conf1/parley.conf
        if ((EUID == 0)); then chown 65534:65534 data?; chgrp 65534 conf1/parley.conf; fi
        scripts/start_zk_and_services.sh $HOST
        """
            .formatted(RealHosts.home().toAbsolutePath()));
  }

  @AfterEach
  void stop() throws Exception {
    commands.forEach(CommandRun::kill);
    run(1, "for n in 1 2 3; do scripts/stop_zk_and_services.sh --data data$n & done; wait");
  }

  @Test
  void communitySurvivesAnInterruptedMoveAndThenItsFirstMachine() throws Exception {
    ImageIO.write(
        new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB),
        "png",
        folder.resolve("a.png").toFile());
    run(
        1,
        """
        echo long-enough | scripts/parley account $HOST ben
        scripts/parley member $HOST ben --administrator
        scripts/parley community $HOST --readers members --joiners invited --yes
        scripts/parley post $HOST ben --picture a.png Before the move
        """);
    String invitation = run(1, "scripts/parley invite $HOST --people 2");

    List<CommandRun> interrupted = grow();
    PATIENCE.await(
        "the copy has begun",
        () ->
            Files.exists(folder.resolve("data3/growing.backup"))
                || !interrupted.get(0).isRunning());
    interrupted.get(0).kill();
    assertThat(interrupted.get(0).await(TIMEOUT).errors())
        .contains("Stopping")
        .doesNotContain("parley:");
    for (CommandRun command : interrupted) {
      assertThat(command.await(TIMEOUT).status()).isNotZero();
    }
    for (CommandRun command : grow()) {
      System.out.print(command.await(TIMEOUT).orThrow().errors());
    }

    assertThat(run(1, "find . -name 'growing*' -o -name '*.single' -o -name '*.grown'")).isEmpty();
    String pictures = "find data$N -path '*/pictures/*/*' -type f -printf '%f\\n' | sort";
    String original = run(1, pictures);
    assertThat(original).isNotEmpty();
    PATIENCE.await("the picture is copied", () -> run(2, pictures).equals(original));
    run(1, "scripts/stop_zk_and_services.sh $HOST");
    // The command line keeps tokens by address. With --server, it has no operator's key.
    run(
        2,
        """
        sed -i s/127.75.0.9/127.75.0.2/g config/parley/*
        scripts/parley post --server 127.75.0.2 ben After the move
        echo long-enough | scripts/parley account --server 127.75.0.3 cleo --invitation '%s'
        """
            .formatted(invitation));
    assertThat(run(2, "scripts/parley timeline --server 127.75.0.2 ben --posts"))
        .contains("Before the move", "After the move");

    restoreOnOneHost();
    String signUp =
        "echo long-enough | scripts/parley account --server 127.75.0.2 dora --invitation ";
    CommandRun.Result refused = start(2, signUp + invitation).await(TIMEOUT);
    assertThat(refused.status()).as("%s", refused).isEqualTo(1);
    run(2, signUp + "$(scripts/parley invite $HOST)");
  }

  @Test
  void signalRestartsTheSingleHostAndAKillIsExplained() throws Exception {
    for (String signal : List.of("HUP", "TERM")) {
      CommandRun.Result ended = signalDuringTheCopy(signal);
      assertThat(ended.status()).isEqualTo(130);
      assertThat(ended.errors()).contains("The single host stays in use");
      run(1, "scripts/parley post --create $HOST ben After SIG" + signal);
    }
    signalDuringTheCopy("KILL");
    String advice = "parley grow has not finished";
    assertThat(run(1, "scripts/parley status $HOST || true")).contains(advice);
    assertThat(run(1, "scripts/start_zk_and_services.sh $HOST 2>&1")).contains(advice);
  }

  private CommandRun.Result signalDuringTheCopy(String signal) throws Exception {
    List<CommandRun> move = grow();
    PATIENCE.await(
        "the host has stopped",
        () -> Files.exists(folder.resolve("data1/growing.backup")) || !move.get(0).isRunning());
    run(1, "kill -%s $(<grow.pid)".formatted(signal));
    for (CommandRun follower : move.subList(1, 3)) {
      assertThat(follower.await(TIMEOUT).status()).isNotZero();
    }
    return move.get(0).await(TIMEOUT);
  }

  private void restoreOnOneHost() throws Exception {
    run(
        2,
        """
        scripts/parley backup $HOST --host 2 backup
        scripts/stop_zk_and_services.sh --data data3
        scripts/stop_zk_and_services.sh $HOST
        rm -r data2
        echo server.2=127.75.0.2:2888:3888 >conf2/zoo.cfg
        scripts/parley restore $HOST backup
        scripts/start_zk_and_services.sh $HOST
        """);
  }

  /** Starts {@code grow}, and the two commands that it prints. */
  private List<CommandRun> grow() throws Exception {
    CommandRun grow =
        start(
            1,
            // Under nohup, the command would inherit that SIGHUP is ignored.
            "echo $$ >grow.pid; exec env --default-signal=HUP scripts/parley grow $HOST"
                + " --address 127.75.0.1 127.75.0.2 127.75.0.3");
    PATIENCE.await(
        "grow prints two commands",
        () -> Files.readString(grow.outputFile()).endsWith(".3\n") || !grow.isRunning());
    if (!grow.isRunning()) {
      grow.await(TIMEOUT).orThrow();
    }
    List<String> printed = Files.readAllLines(grow.outputFile());
    return List.of(grow, start(2, printed.get(0) + " $HOST"), start(3, printed.get(1) + " $HOST"));
  }

  private CommandRun start(int host, String script) throws IOException {
    String prelude =
        "cd \"$0\"; export XDG_CONFIG_HOME=$0/config; N=$1; HOST=\"--conf conf$N --data data$N\"\n";
    CommandRun command =
        CommandRun.start(
            List.of("bash", "-ec", prelude + script, folder.toString(), Integer.toString(host)),
            folder);
    commands.add(command);
    return command;
  }

  private String run(int host, String script) throws IOException, InterruptedException {
    return start(host, script).await(TIMEOUT).orThrow().output().strip();
  }
}
