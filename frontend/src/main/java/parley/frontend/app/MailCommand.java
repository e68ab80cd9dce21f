package parley.frontend.app;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.MailSettings;
import parley.common.terminal.CheckedOutput;
import parley.common.terminal.Printable;
import parley.common.terminal.Utf8Input;
import parley.common.usage.UsageProblem;
import parley.frontend.mail.smtp.Mail;
import parley.frontend.mail.smtp.MailAddress;
import parley.frontend.mail.smtp.MailException;
import parley.frontend.mail.smtp.SmtpClient;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/**
 * Runs {@code parley mail test}. It needs no running host, so it can check settings before a
 * restart.
 */
@Command(
    name = "parley mail",
    description =
        "Sends one mail from this machine with the settings in parley.conf, and prints the mail"
            + " server's reply.",
    footer = {
      "Exit status: 0 accepted, 1 not accepted, 2 wrong usage or settings.",
      "Example: parley mail test you@example.org"
    })
public final class MailCommand implements Callable<Integer> {
  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Parameters(
      index = "0",
      paramLabel = "test",
      completionCandidates = Actions.class,
      description = "Sends a test mail.")
  private String action;

  @Parameters(index = "1", paramLabel = "ADDRESS", description = "The recipient.")
  private String address;

  @Option(
      names = "--conf",
      paramLabel = "DIR",
      description = "Folder with zoo.cfg and parley.conf (default: zk-conf).")
  Path conf = Path.of(System.getProperty("parley.home", ""), "zk-conf");

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Accepted as by other commands. The test reads no data.")
  Path data;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Shows this help.")
  boolean help;

  /** Lists the actions for shell completion. */
  static final class Actions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of("test").iterator();
    }
  }

  private MailCommand() {}

  /** Runs the command and exits with its status. */
  public static void main(String[] arguments) {
    CheckedOutput out = CheckedOutput.standard();
    CommandLine line = commandLine().setOut(new PrintWriter(out, true, StandardCharsets.UTF_8));
    System.exit(out.exitStatus(line.execute(Utf8Input.arguments(arguments)), line.getErr()));
  }

  static CommandLine commandLine() {
    MailCommand command = new MailCommand();
    return new CommandLine(command)
        .setExpandAtFiles(false)
        .setParameterExceptionHandler((e, arguments) ->
            command.fail(ExitCode.USAGE, UsageProblem.words(e) + " (see parley mail --help)"));
  }

  @Override
  public Integer call() {
    if (!action.equals("test")) {
      throw new ParameterException(spec.commandLine(), "there is no command 'mail " + action + "'");
    }
    if (!MailAddress.isValid(address)) {
      throw new ParameterException(spec.commandLine(), "'" + address + "' is not an email address");
    }
    try {
      MailSettings settings = ClusterConfig.load(conf).settings().mail();
      if (!settings.isOn()) {
        return fail(
            ExitCode.USAGE,
            conf.resolve("parley.conf")
                + " has no mail.server; set it, or give another --conf DIR");
      }
      send(settings);
      return ExitCode.OK;
    } catch (ConfigException e) {
      return fail(ExitCode.USAGE, e.getMessage());
    } catch (MailException e) {
      return fail(ExitCode.SOFTWARE, e.getMessage());
    }
  }

  private void send(MailSettings settings) throws MailException {
    String text =
        "Parley can send email. Links in its mails lead to:\n\n" + settings.origin() + "\n";
    Mail mail =
        new Mail(
            UUID.randomUUID().toString(),
            System.currentTimeMillis(),
            address,
            "Test mail from Parley",
            text,
            "");
    try (SmtpClient client = new SmtpClient(settings)) {
      PrintWriter out = spec.commandLine().getOut();
      out.println(settings.server() + " accepted the mail: " + client.send(mail));
      out.println("Check that it arrives at " + address + ", and not in the spam folder.");
    }
  }

  private int fail(int status, String message) {
    spec.commandLine().getErr().println("parley: " + Printable.of(message));
    return status;
  }
}
