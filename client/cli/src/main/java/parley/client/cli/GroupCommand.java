package parley.client.cli;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.Pages;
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

/** Lists groups, creates one, or changes its members. */
@Command(
    name = "group",
    description = {
      "Lists or creates groups, or adds or removes their members.",
      "Only members read a group's posts. Its creator becomes its manager, who adds and removes"
          + " members. Adding also approves a request to join. To leave, remove yourself.",
      "If one member is refused, the others are still changed, and the exit status is 1. The web UI"
          + " has all other settings."
    },
    footer = {
      "",
      "Examples:",
      "  parley group list",
      "  parley group list finn",
      "  parley group create dora class5b --closed",
      "  parley group add dora class5b finn gus",
      "  parley post dora --group class5b Bring your boots",
      "  parley timeline finn --group class5b",
      "  parley group remove finn class5b finn"
    },
    mixinStandardHelpOptions = true)
final class GroupCommand implements Callable<Integer> {

  /** These errors would recur for every further member. */
  private static final Set<String> ABOUT_THE_GROUP = Set.of("GROUP_NOT_FOUND", "NOT_GROUP_MANAGER");

  enum Action {
    LIST,
    CREATE,
    ADD,
    REMOVE
  }

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @Parameters(index = "0", paramLabel = "ACTION", description = "list, create, add or remove.")
  private Action action;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "USER",
      description =
          "The signed-in user who acts. With list: show only this user's groups and roles.")
  private String user;

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "NAME",
      description = "The name of the group.")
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

  private record ListedFields(
      String group,
      long id,
      Optional<String> displayName,
      boolean closed,
      int members,
      Optional<Groups.Role> role) {}

  private record MemberFields(String group, String member, boolean changed) {}

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException {
    require(!closed || action == Action.CREATE, "--closed is only for create");
    if (action == Action.LIST) {
      require(group == null, "list takes no group; to read one: parley timeline USER --group NAME");
      return list();
    }
    require(group != null, user == null ? "USER and NAME are missing" : "NAME is missing");
    if (action == Action.CREATE) {
      require(members.isEmpty(), "create takes no members; add them with: parley group add");
    } else {
      require(!members.isEmpty(), "name at least one member after the group");
    }
    try (ParleyClient client = callers.cluster().connectAs(user)) {
      return action == Action.CREATE ? create(client.groups(user)) : changeAll(client.groups(user));
    }
  }

  private void require(boolean isRight, String otherwise) {
    if (!isRight) {
      throw new ParameterException(spec.commandLine(), otherwise);
    }
  }

  private int list() throws IOException, InterruptedException, ParleyException {
    try (ParleyClient client =
        user == null ? callers.reader() : callers.cluster().connectAs(user)) {
      if (user != null) {
        // Fails without the user's token. The list would only be empty.
        ParleyClient.await(client.accounts().signIns(user));
      }
      List<Groups.Group> groups =
          user == null ? Pages.all(client.groups("")::all) : Pages.all(client.groups(user)::own);
      if (groups.isEmpty()) {
        ErrorOutput.of(spec)
            .notice(user == null ? "there are no groups yet" : user + " is in no group");
      }
      groups.forEach(this::print);
      return ExitCode.OK;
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
        ErrorOutput.of(spec).error(member + ": " + e.getMessage(), e.reason());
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

  private void print(Groups.Group listed) {
    // Without USER, the role would be that of whoever is signed in here.
    Optional<Groups.Role> role = listed.role().filter(_ -> user != null);
    Optional<String> displayName =
        Optional.of(listed.displayName()).filter(name -> !name.isEmpty());
    print(
        "%s (%s, %d member%s%s)%s"
            .formatted(
                listed.name(),
                listed.closed() ? "closed" : "open",
                listed.members(),
                listed.members() == 1 ? "" : "s",
                role.map(it -> ", " + it.name().toLowerCase(Locale.ROOT)).orElse(""),
                displayName.map(name -> ": " + name).orElse("")),
        new ListedFields(
            listed.name(), listed.id(), displayName, listed.closed(), listed.members(), role));
  }

  private void print(String words, Record fields) {
    spec.commandLine().getOut().println(json ? Json.of(fields) : Printable.of(words));
  }
}
