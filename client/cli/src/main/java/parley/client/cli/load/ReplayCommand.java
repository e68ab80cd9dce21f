package parley.client.cli.load;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import parley.client.cli.shared.UserError;
import parley.client.traffic.RecordedMessage;
import parley.client.traffic.TrafficPlan;
import parley.client.v1.ParleyException;
import parley.common.terminal.Utf8Input;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Replays the recorded messages of real people as posts. */
@Command(
    name = "replay",
    description = {
      "Replays recorded messages as posts, and measures how fast they are delivered.",
      "Each receiver follows the senders of its messages. Then each line becomes a post by its"
          + " sender, which all followers get.",
      "Everyone can see the posts in the public timeline until they are deleted at the end, also"
          + " after Ctrl-C, and so are the follows. The users stay, because the name of a deleted"
          + " user can't be used again.",
      "Exit status 0: every post was delivered exactly once and in order; 1: some were not."
    },
    footer = {"", "Example: parley replay college-messages.txt.gz --speed 100000"},
    mixinStandardHelpOptions = true)
public final class ReplayCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private TrafficRun run;

  @Parameters(
      paramLabel = "FILE",
      description =
          "A file with lines of SENDER RECEIVER TIME (in seconds), also compressed (.gz).")
  private Path file;

  @Option(
      names = "--speed",
      paramLabel = "X",
      description = "How many times faster than recorded. Default: as fast as possible.")
  private Double speed;

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    if (speed != null && !(speed > 0)) {
      throw new ParameterException(spec.commandLine(), "--speed must be above 0, not " + speed);
    }
    List<RecordedMessage> messages = read();
    if (messages.isEmpty()) {
      throw new UserError("there is nothing to replay in " + file);
    }
    return run.carryOut("replay", plan(messages));
  }

  private List<RecordedMessage> read() throws UserError {
    try (InputStream text = RecordedMessage.open(file)) {
      List<RecordedMessage> messages = RecordedMessage.readAll(Utf8Input.reader(text));
      if (messages.stream().allMatch(ReplayCommand::isText)) {
        return messages;
      }
      throw new UserError(file + " is not UTF-8 text");
    } catch (NoSuchFileException e) {
      throw new UserError("there is no file " + file, e);
    } catch (IOException e) {
      throw new UserError("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  private static boolean isText(RecordedMessage message) {
    return Utf8Input.isText(message.sender()) && Utf8Input.isText(message.receiver());
  }

  private TrafficPlan plan(List<RecordedMessage> messages) {
    Set<String> senders = new LinkedHashSet<>();
    Map<String, Set<String>> followees = new LinkedHashMap<>();
    for (RecordedMessage message : messages) {
      senders.add(message.sender());
      // A user can't follow itself.
      if (!message.sender().equals(message.receiver())) {
        followees
            .computeIfAbsent(message.receiver(), follower -> new LinkedHashSet<>())
            .add(message.sender());
      }
    }
    double begin = messages.get(0).time();
    return new TrafficPlan(
        senders,
        followees,
        messages.size(),
        i -> {
          RecordedMessage message = messages.get((int) i);
          return new TrafficPlan.PlannedPost(message.sender(), due(message.time() - begin));
        },
        TrafficPlan.PlannedLikes.NONE);
  }

  private OptionalLong due(double seconds) {
    return speed == null
        ? OptionalLong.empty()
        : OptionalLong.of((long) (seconds / speed * TimeUnit.SECONDS.toNanos(1)));
  }
}
