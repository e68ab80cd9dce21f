package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import parley.client.FrontendProxy;

/** Runs commands against two proxies with no frontend behind them. Each test has its own. */
@Tag("system")
abstract class CommandTest {
  @TempDir Path folder;
  final FrontendProxy frontend = new FrontendProxy();
  final FrontendProxy other = new FrontendProxy();
  final String servers = frontend.address() + "," + other.address();

  @AfterEach
  final void stopFrontends() {
    frontend.close();
    other.close();
  }

  /**
   * Runs a command to its end, with an empty input.
   *
   * @param typed its words, or all of them in one text, separated by spaces
   */
  final CommandRun run(String... typed) {
    return pipe("", typed);
  }

  /** Runs a command to its end, with an input that is no terminal. */
  final CommandRun pipe(String input, String... typed) {
    return pipe(input.getBytes(StandardCharsets.UTF_8), typed);
  }

  final CommandRun pipe(byte[] input, String... typed) {
    return CommandRun.withInput(input, withServers(typed));
  }

  /** Begins a command, and does not wait for it. */
  final CommandRun start(String... typed) {
    return CommandRun.start(withServers(typed));
  }

  /** Returns the output of a command that succeeds, without the times of posts. */
  final List<String> lines(String... typed) {
    CommandRun run = run(typed);
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.lines();
  }

  /** Names the servers right behind the command. In some commands, later words are text. */
  private String[] withServers(String... typed) {
    List<String> words = new ArrayList<>(List.of(typed.length == 1 ? typed[0].split(" ") : typed));
    var command = Parley.commandLine(words.get(0)).getSubcommands().get(words.get(0));
    if (command != null
        && command.getCommandSpec().findOption("--server") != null
        && !words.contains("--server")) {
      words.addAll(1, List.of("--server", servers));
    }
    return words.toArray(String[]::new);
  }
}
