package parley.client.cli.setup;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Seconds;
import parley.client.cli.shared.UserError;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.DestinationAddress;
import parley.common.config.SetupHost;
import parley.common.terminal.Terminals;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Turns a new installation into a closed community on one machine.
 *
 * <p>A new cluster is open, so the host first runs on loopback only. It gets its public ports after
 * the community is closed. Each step checks what is already done, so an interrupted run can be
 * repeated.
 */
@Command(
    name = "setup",
    description = {
      "Starts a closed community with HTTPS on this machine.",
      "Asks for the domain, the first administrator, link previews and where to copy backups."
          + " Prints a link with which that person finishes the setup in a browser. The domain must"
          + " point to this machine, and ports 80 and 443 must be reachable. Requesting the"
          + " certificate accepts the terms of Let's Encrypt, or of the https.authority in"
          + " parley.conf.",
      "It is safe to repeat, and never changes a cluster that was configured in another way. Only"
          + " the link goes to standard output."
    },
    footer = {"", "Example: sudo parley setup --domain talk.example.org --administrator alice"},
    mixinStandardHelpOptions = true)
public final class SetupCommand implements Callable<Integer> {
  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Option(names = "--domain", paramLabel = "NAME", description = "The community's domain name.")
  private String domain;

  @Option(
      names = "--administrator",
      paramLabel = "NAME",
      description = "The username of the first administrator.")
  private String administrator;

  @Option(
      names = "--link-previews",
      negatable = true,
      description =
          "Fetches the pages that public posts link to. Setup asks only if it asks for other"
              + " values.")
  private Boolean linkPreviews;

  @Option(
      names = "--destination",
      paramLabel = "PLACE",
      description = "Where to keep a copy of the backups: " + DestinationAddress.SYNTAX + ".")
  private String place;

  @Option(
      names = "--restore",
      paramLabel = "PLACE",
      description = "Brings a community back from its destination, instead of starting a new one.")
  private String restoreFrom;

  @Option(
      names = "--keep-sign-ins",
      description =
          "With --restore: keeps sign-ins, tokens and webhooks even if the state is not the"
              + " newest.")
  private boolean keepsSignIns;

  @Option(
      names = "--trial",
      description =
          "With --restore and another --domain: serves a copy that writes nothing to the"
              + " destination, and sends nothing.")
  private boolean isTrial;

  @CommandLine.Mixin private RestoreOptions state;
  @CommandLine.Mixin private FolderOptions folders;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "120",
      converter = Seconds.class,
      description = "Seconds to wait for a slow start, and for the certificate (${DEFAULT-VALUE}).")
  private Duration timeout;

  private Dialog dialog;

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    dialog = new Dialog(spec.commandLine().getErr());
    if (restoreFrom == null && (keepsSignIns || !state.arguments().isEmpty())) {
      throw wrongUsage("--keep-sign-ins, --until, --history and --partial need --restore");
    } else if (isTrial && (restoreFrom == null || domain == null)) {
      throw wrongUsage("--trial needs --restore, and a name of its own in --domain");
    } else if (restoreFrom != null
        && (restoreFrom.isEmpty() || administrator != null || place != null)) {
      throw wrongUsage("--restore needs a place, and takes no --administrator or --destination");
    }
    try {
      SetupFiles files = SetupFiles.open(folders.conf(), folders.data());
      LocalHost host = new LocalHost(folders.home(), files);
      if (restoreFrom == null) {
        setUp(files, host);
      } else {
        restore(files, host);
      }
      return ExitCode.OK;
    } catch (ConfigException e) {
      throw new UserError(e.getMessage(), e);
    }
  }

  private void setUp(SetupFiles files, LocalHost host)
      throws ConfigException, IOException, InterruptedException, ParleyException, UserError {
    boolean wasPublic = files.isPublic();
    String oldDomain = files.config().settings().httpsName();
    ClusterConfig wanted = files.preview(domain(oldDomain));
    String newDomain = wanted.settings().httpsName();
    if (!wasPublic) {
      administrator();
      askForLinkPreviews(files.config().settings().linkPreviews());
      askForDestination(files);
    }
    NetworkChecks.resolve(newDomain).ifPresent(this::tell);
    Optional<DestinationAccess> destination = prepareDestination(files);

    if (!wasPublic) {
      host.stop();
      NetworkChecks.requireFreePorts(wanted);
      files.makePrivate();
    }
    if (linkPreviews != null && linkPreviews != files.config().settings().linkPreviews()) {
      host.stop();
      files.setLinkPreviews(linkPreviews);
    }
    tell("Starting Parley…");
    host.startAndAwait(timeout, this::tell);
    boolean isInUse = prepareCommunity(host, wasPublic);
    boolean changesDomain = wasPublic && !newDomain.equals(oldDomain);
    if (isInUse && changesDomain) {
      throw new UserError(
          "the community is already in use at %s; to move it to %s, change https.name in %s and restart Parley"
              .formatted(oldDomain, newDomain, files.settings()));
    }

    // A restart also makes the host retry a certificate at once.
    if (!wasPublic || changesDomain || destination.isPresent() || host.httpsProblem().isPresent()) {
      tell("Getting a certificate for %s…".formatted(newDomain));
      host.stop();
      files.makePublic(newDomain);
      if (destination.isPresent()) {
        destination.get().configure();
        destination.get().printPaper(newDomain);
      }
      host.startAndAwait(timeout, this::tell);
      host.awaitHttps(timeout);
    }
    report(host, wanted.settings().httpsAddress(newDomain), isInUse);
  }

  private void restore(SetupFiles files, LocalHost host)
      throws ConfigException, IOException, InterruptedException, UserError {
    MachineRestore restore =
        new MachineRestore(
            files,
            new DestinationAccess(folders.home(), files, restoreFrom, dialog),
            state,
            dialog);
    host.stop();
    restore.fetch(isTrial ? Optional.of(domain("")) : Optional.empty());
    String oldDomain = files.config().settings().httpsName();
    String newDomain = files.preview(domain(oldDomain)).settings().httpsName();
    NetworkChecks.resolve(newDomain).ifPresent(this::tell);
    if (!newDomain.equals(oldDomain) || !SetupHost.matches(files.config())) {
      files.makePrivate();
      files.makePublic(newDomain);
    }
    files.set("https.listen", "all");
    if (linkPreviews != null) {
      files.setLinkPreviews(linkPreviews);
    }
    restore.restore(keepsSignIns);
    tell("Starting Parley…");
    host.startAndAwait(timeout, this::tell);
    host.awaitHttps(timeout);
    host.bootAdvice().ifPresent(this::tell);
    tell(
        (files.config().settings().isTrial()
                ? "A copy of the community runs at %s. It sends nothing, and leaves the destination"
                    + " alone."
                : "The community is back at %s, and its backups continue.")
            .formatted(files.config().settings().httpsAddress(newDomain)));
  }

  /** Asks only a person, because a script that pipes its answers does not expect the question. */
  private void askForDestination(SetupFiles files)
      throws ConfigException, IOException, InterruptedException {
    if (place == null
        && dialog.hasAsked()
        && Terminals.isIn()
        && files.config().settings().backup().destination().isEmpty()) {
      tell(
          "A copy of the backups in another place outlives this machine. That is %s. Restic encrypts the copy, and so also gets the settings and keys."
              .formatted(DestinationAddress.SYNTAX));
      place = dialog.ask("Where should copies go? [nowhere]");
    }
  }

  private Optional<DestinationAccess> prepareDestination(SetupFiles files)
      throws ConfigException, IOException, InterruptedException, UserError {
    if (place == null || place.isEmpty() || place.equals("nowhere")) {
      return Optional.empty();
    }
    DestinationAccess destination = new DestinationAccess(folders.home(), files, place, dialog);
    destination.prepare(false);
    return Optional.of(destination);
  }

  /** Creates the closed community if there is none, and returns whether people already use it. */
  private boolean prepareCommunity(LocalHost host, boolean isPublic)
      throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient operator = host.connect()) {
      FirstAdministrator first = new FirstAdministrator(operator);
      List<String> present = ParleyClient.await(operator.community().overview()).administrators();
      if (present.isEmpty()) {
        first.create(administrator());
        return false;
      }
      if (administrator != null && !present.contains(administrator)) {
        throw new UserError(
            "the administrator is already %s; to add one, run parley account %2$s, then parley member %2$s --administrator"
                .formatted(present.get(0), administrator));
      }
      if (!isPublic) {
        first.requireClosed();
      }
      administrator = administrator == null ? present.get(0) : administrator;
      return first.hasBegun(administrator);
    }
  }

  private void report(LocalHost host, String address, boolean isInUse)
      throws ConfigException, IOException, InterruptedException, ParleyException {
    host.bootAdvice().ifPresent(this::tell);
    if (isInUse) {
      tell(
          "Parley is already set up at %s. To reset the password, run: parley invite --for %s"
              .formatted(address, administrator));
      return;
    }
    try (ParleyClient operator = host.connect()) {
      String link = new FirstAdministrator(operator).replaceLink(administrator);
      if (host.files().config().settings().backup().destination().isEmpty()) {
        tell(
            "This machine has the only copy of the data: if its disk is lost, all accounts, posts"
                + " and backups are lost. To keep a copy elsewhere, run: sudo parley destination"
                + " PLACE. Until then, or until you confirm it with sudo parley destination --none,"
                + " parley check reports a problem.");
      }
      tell(
          "Parley is ready, and only invited people can join. Open this link to choose the password for %s. It works once, for one day:"
              .formatted(administrator));
      spec.commandLine().getOut().println(link);
    }
  }

  /** Accepts the domain as people copy it from a browser. */
  private String domain(String configured) throws IOException, InterruptedException {
    if (domain == null) {
      domain =
          configured.isEmpty() ? ask("Domain, such as talk.example.org:", "--domain") : configured;
    }
    String name = domain.strip().replaceAll("(?i)^https?://|\\.?/?$", "");
    if (!name.matches("[^\\s\\\\]+")) {
      throw wrongUsage(
          "'%s' is not a domain name; write it like talk.example.org".formatted(domain));
    }
    return name;
  }

  private String administrator() throws IOException, InterruptedException {
    if (administrator == null) {
      administrator = ask("Username of the first administrator, such as alice:", "--administrator");
    }
    if (!administrator.matches("[\\w.-]+")) {
      throw wrongUsage(
          "'%s' is not a username; use a-z, digits, '_', '-' and '.'".formatted(administrator));
    }
    return administrator;
  }

  /**
   * A script that passes the other values is not asked, and one that pipes them need not answer.
   */
  private void askForLinkPreviews(boolean isOn) throws IOException, InterruptedException {
    if (linkPreviews != null || isOn) {
      return;
    }
    if (!dialog.hasAsked()) {
      tell("Link previews are off. To turn them on, run setup again with --link-previews.");
      return;
    }
    tell(
        "For a link preview, this machine fetches the linked page, so that site sees its IP"
            + " address.");
    String answer = dialog.ask("Show link previews? [y/N]");
    if (!answer.matches("(?i)(y|yes|n|no)?")) {
      throw wrongUsage("'%s' is neither yes nor no; answer y or n".formatted(answer));
    }
    linkPreviews = answer.matches("(?i)y|yes");
  }

  private String ask(String question, String option) throws IOException, InterruptedException {
    String answer = dialog.ask(question);
    if (answer.isEmpty()) {
      throw wrongUsage("answer the question, or pass %s NAME".formatted(option));
    }
    return answer;
  }

  private CommandLine.ParameterException wrongUsage(String message) {
    return new CommandLine.ParameterException(spec.commandLine(), message);
  }

  private void tell(String line) {
    dialog.tell(line);
  }
}
