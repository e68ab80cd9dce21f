package parley.acceptance.evaluation.reading;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import parley.acceptance.cluster.CommandRun;

/** A temporary folder in which tools run. Closing it deletes it. */
public record Workspace(Path path) implements AutoCloseable {
  private static final Duration TOOL_TIMEOUT = Duration.ofHours(1);

  public static Workspace create() throws IOException {
    return new Workspace(Files.createTempDirectory("parley-reading"));
  }

  /** Returns the text of a resource of this package. */
  static String resource(String name) throws IOException {
    try (InputStream in = Workspace.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Copies a resource into the folder. */
  Path extract(String name) throws IOException {
    return Files.writeString(path.resolve(name), resource(name));
  }

  /** Starts a command: its words with spaces between them, then arguments that stay whole. */
  CommandRun start(String words, Object... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("env", "-C", path.toString()));
    command.addAll(List.of(words.split(" ")));
    Stream.of(arguments).map(String::valueOf).forEach(command::add);
    return CommandRun.start(command, path);
  }

  /** Runs a command as {@link #start} does, and returns its output. */
  public String run(String words, Object... arguments) throws IOException, InterruptedException {
    return output(start(words, arguments));
  }

  /** Waits for a command, and throws if it fails. */
  static String output(CommandRun command) throws IOException, InterruptedException {
    return command.await(TOOL_TIMEOUT).orThrow().output();
  }

  public static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  @Override
  public void close() throws IOException {
    delete(path);
  }
}
