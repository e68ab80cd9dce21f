package parley.client.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.security.Security;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jline.utils.Signals;
import parley.client.Channels;
import parley.client.cli.community.CommunityCommand;
import parley.client.cli.community.DeletionsCommand;
import parley.client.cli.community.InviteCommand;
import parley.client.cli.community.MemberCommand;
import parley.client.cli.community.PushKeyCommand;
import parley.client.cli.community.RetentionCommand;
import parley.client.cli.grow.ChangeCommand;
import parley.client.cli.grow.GrowCommand;
import parley.client.cli.grow.JoinCommand;
import parley.client.cli.load.LoadCommand;
import parley.client.cli.load.ReplayCommand;
import parley.client.cli.setup.DestinationCommand;
import parley.client.cli.setup.DrillCommand;
import parley.client.cli.setup.SetupCommand;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Style;
import parley.client.cli.shared.TargetOption;
import parley.client.cli.shared.UserError;
import parley.client.cli.shell.ShellCommand;
import parley.client.cli.status.CheckCommand;
import parley.client.cli.status.StatusCommand;
import parley.client.cli.status.WaitCommand;
import parley.client.v1.ParleyException;
import parley.common.FileProblem;
import parley.common.terminal.CheckedOutput;
import parley.common.terminal.Printable;
import parley.common.terminal.Utf8Input;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The main class of the command line. It finds the command, and turns each failure into one line
 * and an exit status.
 */
@Command(
    name = "parley",
    description = "Talks with a Parley installation.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "  sql            Reads the posts of one host with SQL (parley sql --help).",
      "  report         Packs logs and status of this host (parley report --help).",
      "  backup         Saves all data to a file while the hosts keep running.",
      "  verify         Shows what a backup contains, and whether it is complete.",
      "  restore        Restores a host's data from a backup.",
      "  recover        Continues with one host after most others are lost for good.",
      "  repair         Repairs a damaged log from a backup, and keeps later writes.",
      "  mail           Tests the mail server (parley mail test ADDRESS).",
      "",
      "Exit status: 0 done, 1 failed or refused, 2 wrong usage, 4 no answer in time,",
      "130 ended by Ctrl-C before it was done. Check has numbers of its own.",
      "A command also fails if it can't write its output.",
      "Example: parley shell alice"
    },
    mixinStandardHelpOptions = true,
    versionProvider = Parley.Version.class)
final class Parley implements Runnable {

  private static final Map<String, Class<?>> COMMANDS = new LinkedHashMap<>();

  static {
    COMMANDS.put("setup", SetupCommand.class);
    COMMANDS.put("shell", ShellCommand.class);
    COMMANDS.put("post", PostCommand.class);
    COMMANDS.put("edit", EditCommand.class);
    COMMANDS.put("message", MessageCommand.class);
    COMMANDS.put("group", GroupCommand.class);
    COMMANDS.put("follow", FollowCommand.Follow.class);
    COMMANDS.put("unfollow", FollowCommand.Unfollow.class);
    COMMANDS.put("like", ReactionCommand.Like.class);
    COMMANDS.put("boost", ReactionCommand.Boost.class);
    COMMANDS.put("bookmark", ReactionCommand.Bookmark.class);
    COMMANDS.put("mute", MuteCommand.class);
    COMMANDS.put("block", BlockCommand.class);
    COMMANDS.put("remove", RemoveCommand.class);
    COMMANDS.put("account", AccountCommand.class);
    COMMANDS.put("timeline", TimelineCommand.class);
    COMMANDS.put("thread", ThreadCommand.class);
    COMMANDS.put("notifications", NotificationsCommand.class);
    COMMANDS.put("search", SearchCommand.class);
    COMMANDS.put("users", UsersCommand.class);
    COMMANDS.put("community", CommunityCommand.class);
    COMMANDS.put("member", MemberCommand.class);
    COMMANDS.put("invite", InviteCommand.class);
    COMMANDS.put("retention", RetentionCommand.class);
    COMMANDS.put("deletions", DeletionsCommand.class);
    COMMANDS.put("call", CallCommand.class);
    COMMANDS.put("status", StatusCommand.class);
    COMMANDS.put("check", CheckCommand.class);
    COMMANDS.put("wait", WaitCommand.class);
    COMMANDS.put("certs", CertsCommand.class);
    COMMANDS.put("push-key", PushKeyCommand.class);
    COMMANDS.put("destination", DestinationCommand.class);
    COMMANDS.put("drill", DrillCommand.class);
    COMMANDS.put("grow", GrowCommand.class);
    COMMANDS.put("replace", ChangeCommand.Replace.class);
    COMMANDS.put("observer", ChangeCommand.Observer.class);
    COMMANDS.put("join", JoinCommand.class);
    COMMANDS.put("demo", DemoCommand.class);
    COMMANDS.put("load", LoadCommand.class);
    COMMANDS.put("replay", ReplayCommand.class);
    COMMANDS.put("help", CommandLine.HelpCommand.class);
  }

  /** Commands that {@code scripts/parley} starts with another main class. */
  static final List<String> HOST_COMMANDS =
      List.of("sql", "report", "backup", "verify", "restore", "recover", "repair", "mail");

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  /** Runs one command and exits with its status. */
  public static void main(String[] args) {
    // Java remembers for 10 s that a name is unknown. A command that waits asks again sooner.
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
    interruptOnCtrlC(Thread.currentThread());
    if (args.length > 0 && List.of("grow", "replace", "observer", "join").contains(args[0])) {
      interruptOnTermination(Thread.currentThread());
    }
    PrintWriter err = writer(new FileOutputStream(FileDescriptor.err));
    int status = run(CheckedOutput.standard(), err, Utf8Input.arguments(args));
    Channels.endAll();
    System.exit(status);
  }

  /** Runs one command and returns its status. */
  static int run(CheckedOutput standardOut, PrintWriter err, String... arguments) {
    PrintWriter out = writer(standardOut);
    int status = commandLine(arguments).setOut(out).setErr(err).execute(arguments);
    out.flush();
    return standardOut.exitStatus(status, err);
  }

  /**
   * Interrupts the command at Ctrl-C, so that it can end properly. A second Ctrl-C ends the program
   * at once.
   */
  private static void interruptOnCtrlC(Thread worker) {
    AtomicBoolean pressed = new AtomicBoolean();
    Signals.register(
        "INT",
        () -> {
          if (pressed.getAndSet(true)) {
            Runtime.getRuntime().halt(ExitCode.INTERRUPTED);
          }
          worker.interrupt();
        });
  }

  /**
   * Treats SIGHUP and SIGTERM like the first Ctrl-C, so that a command can restart a host that it
   * has stopped. Ignores further ones, because a lost terminal sends several.
   */
  private static void interruptOnTermination(Thread worker) {
    AtomicBoolean received = new AtomicBoolean();
    for (String signal : List.of("HUP", "TERM")) {
      Signals.register(
          signal,
          () -> {
            if (!received.getAndSet(true)) {
              worker.interrupt();
            }
          });
    }
  }

  /**
   * Creates the parser for these arguments. It reads only the needed command, because reading all
   * takes longer than most commands run.
   */
  static CommandLine commandLine(String... arguments) {
    CommandLine commandLine = new CommandLine(new Parley());
    String first = arguments.length == 0 ? "" : arguments[0];
    if (first.equals("help")) {
      COMMANDS.forEach(commandLine::addSubcommand);
    } else if (COMMANDS.containsKey(first)) {
      commandLine.addSubcommand(first, COMMANDS.get(first));
    } else {
      COMMANDS.forEach((name, command) -> commandLine.addSubcommand(name, outline(command)));
    }
    commandLine
        .getSubcommands()
        .values()
        .forEach(command -> command.getCommandSpec().preprocessor(typedArguments(first)));
    return commandLine
        .setExpandAtFiles(false)
        .setAllowOptionsAsOptionParameters(true)
        .setColorScheme(CommandLine.Help.defaultColorScheme(Style.ofOut().ansi()))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setParameterExceptionHandler(Parley::wrongUsage)
        .setExecutionExceptionHandler(Parley::failed);
  }

  private static TypedArguments typedArguments(String command) {
    return switch (command) {
      case "post", "message" -> TypedArguments.NAME_AND_TEXT;
      case "edit" -> TypedArguments.NAME_INDEX_AND_TEXT;
      case "search" -> TypedArguments.WORDS;
      default -> TypedArguments.NAMES;
    };
  }

  /** Describes a command as far as the list of commands needs it. */
  private static CommandLine.Model.CommandSpec outline(Class<?> command) {
    CommandLine.Model.CommandSpec outline = CommandLine.Model.CommandSpec.create();
    Command about = command.getAnnotation(Command.class);
    outline.usageMessage().header(about.header()).description(about.description());
    return outline;
  }

  private static PrintWriter writer(OutputStream out) {
    return new PrintWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8), true);
  }

  private static int wrongUsage(CommandLine.ParameterException e, String[] args) {
    CommandLine command = e.getCommandLine();
    command
        .getErr()
        .println(
            "parley: "
                + oneLine(problem(e))
                + " (see "
                + command.getCommandSpec().qualifiedName()
                + " --help)");
    return command.getCommandSpec().exitCodeOnInvalidInput();
  }

  private static String problem(CommandLine.ParameterException e) {
    if (!(e instanceof CommandLine.UnmatchedArgumentException unmatched)) {
      // Only the command "help" reports a value that belongs to no argument.
      return e.getArgSpec() == null && e.getValue() != null
          ? noHelp(e.getValue(), e.getCommandLine())
          : e.getMessage().replaceFirst("^Error: ", "");
    }
    String typed = unmatched.getUnmatched().get(0).split("=", 2)[0];
    CommandLine command = e.getCommandLine();
    boolean isCommandMissing = !command.getSubcommands().isEmpty();
    if (unmatched.isUnknownOption()) {
      return "unknown option '%s'%s%s"
          .formatted(
              typed,
              didYouMean(typed, command.getCommandSpec().optionsMap().keySet()),
              isCommandMissing ? "; put a command's options after the command" : "");
    }
    if (!isCommandMissing) {
      return "unexpected argument '" + typed + "'";
    }
    return noCommand(typed, command);
  }

  private static String noHelp(String name, CommandLine command) {
    return HOST_COMMANDS.contains(name)
        ? "type parley " + name + " --help"
        : noCommand(name, command);
  }

  private static String noCommand(String typed, CommandLine command) {
    List<String> commands = new ArrayList<>(command.getSubcommands().keySet());
    commands.addAll(HOST_COMMANDS);
    return "there is no command '" + typed + "'" + didYouMean(typed, commands);
  }

  private static String didYouMean(String typed, Collection<String> names) {
    return Spelling.nearest(typed, names).map(name -> "; did you mean " + name + "?").orElse("");
  }

  private static int failed(Exception e, CommandLine command, CommandLine.ParseResult result) {
    if (e instanceof InterruptedException) {
      return ExitCode.INTERRUPTED;
    }
    command.getErr().println("parley: " + oneLine(words(e, command)));
    return exitCode(e);
  }

  private static String words(Exception e, CommandLine command) {
    if (e instanceof IOException file) {
      return FileProblem.words(file);
    }
    if (e instanceof ParleyException failure && command.getCommand() instanceof CallCommand call) {
      return call.describe(failure);
    }
    if (e instanceof ParleyException refused
        && refused.kind() == ParleyException.Kind.NOT_SIGNED_IN) {
      CommandLine.ParseResult typed = command.getParseResult();
      String server = TargetOption.typed(typed);
      String how = e.getMessage().endsWith(": sign in") ? " with" : "; to sign in:";
      return "%s%s parley account %s%s".formatted(e.getMessage(), how, actingUser(typed), server);
    }
    if (e instanceof ParleyException refused
        && refused.reason().equals(Optional.of("SECOND_FACTOR_SETUP_REQUIRED"))) {
      CommandLine.ParseResult typed = command.getParseResult();
      return "%s; to add one here: parley account %s --authenticator=on%s"
          .formatted(e.getMessage(), actingUser(typed), TargetOption.typed(typed));
    }
    return e instanceof ParleyException || e instanceof UserError ? e.getMessage() : e.toString();
  }

  /** Returns the argument that names the user who acts, and else a placeholder. */
  private static String actingUser(CommandLine.ParseResult typed) {
    boolean namesOther =
        typed.commandSpec().name().equals("member") || typed.hasMatchedOption("--posts");
    Object first =
        typed.matchedPositionalValue(typed.commandSpec().name().equals("group") ? 1 : 0, null);
    return first instanceof String name && !namesOther ? name : "NAME";
  }

  private static int exitCode(Exception e) {
    if (e instanceof UserError error) {
      return error.exitCode();
    }
    boolean unreachable =
        e instanceof ParleyException refused && refused.kind() == ParleyException.Kind.UNREACHABLE;
    return unreachable ? ExitCode.UNREACHABLE : ExitCode.FAILURE;
  }

  private static String oneLine(String message) {
    return Printable.of(String.valueOf(message).replaceAll("\\s*\\R\\s*", " "));
  }

  @Override
  public void run() {
    throw new CommandLine.ParameterException(spec.commandLine(), "a command is missing");
  }

  /** Returns the release from the jar, where the build has written it. */
  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Parley.class.getPackage().getImplementationVersion();
      return new String[] {"parley " + (version == null ? "(not packaged)" : version)};
    }
  }
}
