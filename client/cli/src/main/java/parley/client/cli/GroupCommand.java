package parley.client.cli;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import parley.client.cli.shared.ClusterOption;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.v1.Groups;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.ParleyException.Kind;
import parley.common.terminal.Printable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Creates a group, or changes its members. */
@Command(
    name = "group",
    description = {
      "Creates a group, or adds or removes its members.",
      "Only members read a group's posts. Its creator becomes its manager, who adds and removes"
          + " members. Adding also approves a request to join. To leave, remove yourself.",
      "If one member is refused, the others are still changed, and the exit status is 1. The web UI"
          + " has all other settings."
    },
    footer = {
      "",
      "Examples:",
      "  parley group create dora class5b --closed",
      "  parley group add dora class5b finn gus",
      "  parley post dora --group class5b Bring your boots",
      "  parley group remove finn class5b finn"
    },
    mixinStandardHelpOptions = true)
final class GroupCommand implements Callable<Integer> {

  /** These errors would recur for every further member. */
  private static final Set<String> ABOUT_THE_GROUP = Set.of("GROUP_NOT_FOUND", "NOT_GROUP_MANAGER");

  enum Action {
    CREATE,
    ADD,
    REMOVE
  }

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private ClusterOption cluster;

  @Parameters(index = "0", paramLabel = "ACTION", description = "create, add or remove.")
  private Action action;

  @Parameters(index = "1", paramLabel = "USER", description = "The signed-in user who acts.")
  private String user;

  @Parameters(index = "2", paramLabel = "NAME", description = "The name of the group.")
  private String group;

  @Parameters(
      index = "3..*",
      paramLabel = "MEMBER",
      description = "The users to add or remove. Each needs a password.")
  private List<String> members = List.of();

  @Option(
      names = "--closed",
      description =
          "With create: joining needs a manager or an invitation. Otherwise anybody with a password"
              + " can join.")
  private boolean closed;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  private record GroupFields(String group, long id, boolean closed) {}

  private record MemberFields(String group, String member, boolean changed) {}

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException {
    if (action == Action.CREATE) {
      require(members.isEmpty(), "create takes no members; add them with: parley group add");
    } else {
      require(!members.isEmpty(), "name at least one member after the group");
      require(!closed, "--closed is only for create");
    }
    try (ParleyClient client = cluster.connectAs(user)) {
      return action == Action.CREATE ? create(client.groups(user)) : changeAll(client.groups(user));
    }
  }

  private void require(boolean isRight, String otherwise) {
    if (!isRight) {
      throw new ParameterException(spec.commandLine(), otherwise);
    }
  }

  private int create(Groups groups) throws InterruptedException, ParleyException {
    long id = ParleyClient.await(groups.create(group, closed));
    print(
        "created the %s group %s, managed by %s".formatted(closed ? "closed" : "open", group, user),
        new GroupFields(group, id, closed));
    return ExitCode.OK;
  }

  private int changeAll(Groups groups) throws InterruptedException, ParleyException {
    int exitCode = ExitCode.OK;
    for (String member : members) {
      try {
        change(groups, member);
      } catch (ParleyException e) {
        if (e.kind() == Kind.UNREACHABLE
            || e.kind() == Kind.NOT_SIGNED_IN
            || e.reason().map(ABOUT_THE_GROUP::contains).orElse(true)) {
          throw e;
        }
        spec.commandLine()
            .getErr()
            .println("parley: " + Printable.of(member + ": " + e.getMessage()));
        exitCode = ExitCode.FAILURE;
      }
    }
    return exitCode;
  }

  private void change(Groups groups, String member) throws InterruptedException, ParleyException {
    boolean adds = action == Action.ADD;
    boolean changed =
        ParleyClient.await(adds ? groups.add(group, member) : groups.remove(group, member));
    String state = adds ? (changed ? "now" : "already") : (changed ? "no longer" : "not");
    print(
        "%s is %s in %s".formatted(member, state, group), new MemberFields(group, member, changed));
  }

  private void print(String words, Record fields) {
    spec.commandLine().getOut().println(json ? Json.of(fields) : Printable.of(words));
  }
}
