package parley.client.cli;

import com.google.common.base.Throwables;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.security.Security;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jline.utils.Signals;
import parley.client.Channels;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Style;
import parley.client.cli.shared.TargetOption;
import parley.client.cli.shared.UserError;
import parley.client.v1.ParleyException;
import parley.common.FileProblem;
import parley.common.terminal.CheckedOutput;
import parley.common.terminal.Utf8Input;
import parley.common.usage.UsageProblem;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The main class of the command line. It finds the command, and turns each failure into one line
 * and an exit status.
 */
@Command(
    name = "parley",
    description = "Talks with a Parley installation.",
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "",
    footer = {
      "",
      "Exit status: 0 done, 1 failed or refused, 2 wrong usage, 4 no answer in time,",
      "130 ended by Ctrl-C before it was done. Check has numbers of its own.",
      "A command also fails if it can't write its output.",
      "With --json, errors are JSON too, on standard error.",
      "Example: parley shell alice"
    },
    mixinStandardHelpOptions = true,
    versionProvider = Parley.Version.class)
final class Parley {

  private Parley() {}

  /** Runs one command and exits with its status. */
  public static void main(String[] args) {
    // Java remembers for 10 s that a name is unknown. A command that waits asks again sooner.
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
    interruptOnCtrlC(Thread.currentThread());
    if (args.length > 0 && List.of("grow", "replace", "observer", "join").contains(args[0])) {
      interruptOnTermination(Thread.currentThread());
    }
    PrintWriter err = writer(new FileOutputStream(FileDescriptor.err));
    String[] arguments = Utf8Input.arguments(ErrorOutput.of(err, List.of(args))::error, args);
    int status = run(CheckedOutput.standard(), err, arguments);
    Channels.endAll();
    System.exit(status);
  }

  /** Runs one command and returns its status. */
  static int run(CheckedOutput standardOut, PrintWriter err, String... arguments) {
    PrintWriter out = writer(standardOut);
    int status = commandLine(arguments).setOut(out).setErr(err).execute(arguments);
    out.flush();
    return standardOut.exitStatus(status, ErrorOutput.of(err, List.of(arguments))::error);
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
    Map<String, Class<?>> commands = Commands.ofClient();
    if (first.equals("help") || first.equals("completion")) {
      commands.forEach(commandLine::addSubcommand);
    } else if (commands.containsKey(first)) {
      commandLine.addSubcommand(first, commands.get(first));
    } else {
      commands.keySet().forEach(name -> commandLine.addSubcommand(name, CommandSpec.create()));
    }
    Commands.listIn(commandLine.getCommandSpec().usageMessage());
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

  private static PrintWriter writer(OutputStream out) {
    return new PrintWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8), true);
  }

  private static int wrongUsage(CommandLine.ParameterException e, String[] args) {
    CommandLine command = e.getCommandLine();
    CommandSpec spec = command.getCommandSpec();
    ErrorOutput.of(spec)
        .error("%s (see %s --help)".formatted(oneLine(problem(e)), spec.qualifiedName()));
    return spec.exitCodeOnInvalidInput();
  }

  private static String problem(CommandLine.ParameterException e) {
    CommandLine command = e.getCommandLine();
    if (e instanceof CommandLine.UnmatchedArgumentException unmatched) {
      return UsageProblem.words(e) + advice(unmatched);
    }
    // Only the command "help" reports a value that belongs to the root.
    if (command.getParent() != null || e.getArgSpec() != null || e.getValue() == null) {
      return UsageProblem.words(e);
    }
    return Commands.ofHosts().containsKey(e.getValue())
        ? "type parley " + e.getValue() + " --help"
        : UsageProblem.words(e) + didYouMean(e.getValue(), Commands.names());
  }

  private static String advice(CommandLine.UnmatchedArgumentException e) {
    String typed = e.getUnmatched().getFirst().split("=", 2)[0];
    CommandLine command = e.getCommandLine();
    Set<String> subcommands = command.getSubcommands().keySet();
    if (e.isUnknownOption()) {
      return didYouMean(typed, command.getCommandSpec().optionsMap().keySet())
          + (subcommands.isEmpty() ? "" : "; put a command's options after the command");
    }
    return didYouMean(typed, command.getParent() == null ? Commands.names() : subcommands);
  }

  private static String didYouMean(String typed, Collection<String> names) {
    return Spelling.nearest(typed, names).map(name -> "; did you mean " + name + "?").orElse("");
  }

  private static int failed(Exception e, CommandLine command, CommandLine.ParseResult result) {
    if (e instanceof InterruptedException) {
      return ExitCode.INTERRUPTED;
    }
    Optional<String> reason =
        Throwables.getCausalChain(e).stream()
            .filter(ParleyException.class::isInstance)
            .findFirst()
            .flatMap(refusal -> ((ParleyException) refusal).reason());
    ErrorOutput.of(command.getCommandSpec()).error(oneLine(words(e, command)), reason);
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
    return String.valueOf(message).replaceAll("\\s*\\R\\s*", " ");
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
