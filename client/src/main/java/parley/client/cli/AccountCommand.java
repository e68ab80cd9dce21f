package parley.client.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import parley.client.cli.shared.ClusterOption;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.OperatorOption;
import parley.client.cli.shared.Progress;
import parley.client.cli.shared.TokenFile;
import parley.client.cli.shared.UserError;
import parley.client.v1.Accounts;
import parley.client.v1.Accounts.Account;
import parley.client.v1.Accounts.SignIn;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Picture;
import parley.common.config.OperatorKey;
import parley.common.terminal.Printable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates, changes and deletes accounts, and signs in and out. */
@Command(
    name = "account",
    description = {
      "Signs in to an account, or creates one.",
      "A password protects the name: only people who know it can post or follow as NAME, or read"
          + " its home timeline.",
      "Asks for the password, or reads it from the first line of standard input. Keeps you signed"
          + " in on this machine for 90 days, with a token in ~/.config/parley/tokens.",
      "Anyone can post as a user who has no password, such as those that 'parley shell' creates."
          + " Only an operator can set one for them, with this command on a host."
    },
    footer = {
      "",
      "Examples:",
      "  parley account alice --display-name 'Alice Liddell' --picture alice.jpg",
      "  parley account bot < password.txt",
      "  parley account alice --list-tokens"
    },
    mixinStandardHelpOptions = true)
final class AccountCommand implements Callable<Integer> {

  private static final String HERE = "here";
  private static final String EVERYWHERE = "everywhere";

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private ClusterOption cluster;
  @Mixin private OperatorOption operator;

  @Parameters(paramLabel = "NAME", description = "Letters from a to z, digits, '_', '-' and '.'.")
  private String name;

  @Option(
      names = "--display-name",
      paramLabel = "TEXT",
      description = "The name that others see, in any language or alphabet.")
  private String displayName;

  @Option(names = "--about", paramLabel = "TEXT", description = "A short text about the user.")
  private String about;

  @ArgGroup private ShownPicture picture = new ShownPicture();
  @ArgGroup private Deed deed = new Deed();

  @Option(names = "--json", description = "Print an object, or one for each token.")
  private boolean json;

  private final PasswordInput passwords = new PasswordInput();

  private static final class ShownPicture {
    @Option(
        names = "--picture",
        paramLabel = "FILE",
        description = "The picture that others see beside the name: a JPEG, PNG, GIF or WebP.")
    private Path file;

    @Option(names = "--no-picture", description = "Remove that picture.")
    private boolean none;
  }

  private static final class Deed {
    @Option(
        names = "--new-password",
        description =
            "Change the password, and sign out everywhere else. Asks for the current one first,"
                + " except when an operator does it on a host.")
    private boolean newPassword;

    @Option(names = "--list-tokens", description = "Show where the user is signed in.")
    private boolean listTokens;

    @Option(
        names = "--sign-out",
        arity = "0..1",
        fallbackValue = HERE,
        paramLabel = "ID",
        description =
            "Sign out on this machine, or end the token with this ID (see --list-tokens), or all:"
                + " --sign-out=everywhere.")
    private String signOut;

    @Option(
        names = "--remove",
        description =
            "Delete the account with all posts. This can't be undone, and the name can't be used"
                + " again.")
    private boolean remove;
  }

  private record AccountFields(
      String name,
      String displayName,
      String about,
      boolean hasPassword,
      Optional<Picture> picture) {}

  private record TokenFields(
      String id, String device, String created, String expires, boolean current) {}

  private record SignedOutFields(String name, String signedOut) {}

  private record RemovedFields(String name, boolean removed) {}

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    if (deed.listTokens) {
      listTokens();
    } else if (deed.signOut != null) {
      signOut();
    } else if (deed.remove) {
      remove();
    } else {
      String done = signIn();
      Account account = describe();
      print(
          done,
          new AccountFields(
              name,
              account.displayName(),
              account.about(),
              account.hasPassword(),
              account.picture()));
    }
    return ExitCode.OK;
  }

  /**
   * Signs in, and creates the account or its password before if one is missing. Returns what was
   * done.
   */
  private String signIn() throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client = cluster.connectAs(name)) {
      Accounts accounts = client.accounts();
      Optional<Account> account = ParleyClient.await(accounts.find(name));
      if (account.isEmpty()) {
        String password = passwords.askNew("New password of " + name);
        ParleyClient.await(accounts.create(name, password));
        signIn(accounts, password);
        return "created the account " + name + ", and signed in";
      }
      if (deed.newPassword || !account.get().hasPassword() && !hasProfile()) {
        signIn(accounts, changePassword(accounts, account.get()));
        return name + " has a new password, and is signed in here";
      }
      if (!account.get().hasPassword() || isSignedIn(accounts)) {
        return hasProfile() ? "changed the profile of " + name : "signed in as " + name;
      }
      signIn(accounts, passwords.ask("Password of " + name));
      return "signed in as " + name;
    }
  }

  private boolean hasProfile() {
    return displayName != null || about != null || picture.file != null || picture.none;
  }

  private boolean isSignedIn(Accounts accounts) throws InterruptedException, ParleyException {
    try {
      ParleyClient.await(accounts.signIns(name));
      return true;
    } catch (ParleyException e) {
      if (e.kind() == ParleyException.Kind.NOT_SIGNED_IN) {
        return false;
      }
      throw e;
    }
  }

  private String changePassword(Accounts accounts, Account account)
      throws IOException, InterruptedException, ParleyException, UserError {
    Optional<OperatorKey> key = operator.key(cluster.frontends());
    if (key.isPresent()) {
      String password = passwords.askNew("New password of " + name);
      try (ParleyClient host = cluster.connectWith(key.get())) {
        ParleyClient.await(host.accounts().setPassword(name, "", password));
      }
      return password;
    }
    if (!account.hasPassword()) {
      throw new UserError(
          ("%1$s has no password, so anyone can use the name. Only an operator can set one: on a"
                  + " host, as the user who runs Parley there, type parley account %1$s --server"
                  + " ADDRESS-OF-THE-HOST")
              .formatted(name));
    }
    String old = passwords.ask("Current password of " + name);
    String password = passwords.askNew("New password");
    requireRight(accounts.setPassword(name, old, password));
    return password;
  }

  private void signIn(Accounts accounts, String password)
      throws IOException, InterruptedException, ParleyException, UserError {
    TokenFile tokens = TokenFile.ofThisUser();
    tokens.prepare();
    String token = requireRight(accounts.signIn(name, password, device()));
    tokens.keep(name, cluster.frontends(), token);
  }

  private <T> T requireRight(CompletableFuture<T> call)
      throws InterruptedException, ParleyException, UserError {
    try {
      return ParleyClient.await(call);
    } catch (ParleyException e) {
      if (e.kind() == ParleyException.Kind.NOT_SIGNED_IN) {
        throw new UserError("wrong password for " + name, e);
      }
      throw e;
    }
  }

  private static String device() {
    String user = System.getProperty("user.name");
    try {
      return user + "@" + Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    } catch (IOException nameless) {
      return user;
    }
  }

  /** Changes the profile as the options say, and returns it. */
  private Account describe() throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client = cluster.connectAs(name)) {
      Accounts accounts = client.accounts();
      Account present =
          ParleyClient.await(accounts.find(name))
              .orElseThrow(() -> new UserError(name + " has just been deleted"));
      if (displayName != null || about != null) {
        present =
            ParleyClient.await(
                accounts.describe(
                    name,
                    displayName == null ? present.displayName() : displayName,
                    about == null ? present.about() : about));
      }
      if (picture.none) {
        return ParleyClient.await(accounts.showPicture(name, Optional.empty()));
      }
      return picture.file == null ? present : showPicture(client);
    }
  }

  private Account showPicture(ParleyClient client) throws InterruptedException, ParleyException {
    try (Progress progress = Progress.ofUpload(picture.file)) {
      Picture uploaded =
          ParleyClient.await(client.pictures(name).upload(picture.file, "", progress::stepTo));
      return ParleyClient.await(client.accounts().showPicture(name, Optional.of(uploaded)));
    }
  }

  private void listTokens() throws IOException, InterruptedException, ParleyException {
    try (ParleyClient client = cluster.connectAs(name, operator)) {
      List<SignIn> signIns = ParleyClient.await(client.accounts().signIns(name));
      if (signIns.isEmpty()) {
        spec.commandLine().getErr().println("parley: " + name + " is not signed in anywhere");
      }
      for (SignIn each : signIns) {
        print(
            "%s  %s  since %s%s"
                .formatted(
                    each.id(),
                    Printable.of(each.device()),
                    each.created(),
                    each.current() ? "  (this one)" : ""),
            new TokenFields(
                each.id(),
                each.device(),
                each.created().toString(),
                each.expires().toString(),
                each.current()));
      }
    }
  }

  private void signOut() throws IOException, InterruptedException, ParleyException {
    boolean one = !List.of(HERE, EVERYWHERE).contains(deed.signOut);
    try (ParleyClient client =
        deed.signOut.equals(HERE) ? cluster.connectAs(name) : cluster.connectAs(name, operator)) {
      Accounts accounts = client.accounts();
      if (one) {
        ParleyClient.await(accounts.signOut(name, deed.signOut));
      } else if (deed.signOut.equals(EVERYWHERE)) {
        ParleyClient.await(accounts.signOutEverywhere(name));
      } else if (isSignedIn(accounts)) {
        ParleyClient.await(accounts.signOut(name, ""));
      }
    }
    if (!one) {
      TokenFile.ofThisUser().forget(name, cluster.frontends());
    }
    print(
        one ? "ended the token " + deed.signOut : name + " is signed out " + deed.signOut,
        new SignedOutFields(name, deed.signOut));
  }

  private void remove() throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client = cluster.connectAs(name, operator)) {
      if (!ParleyClient.await(client.deleteUser(name))) {
        throw new UserError("there is no user named '" + Printable.of(name) + "'");
      }
    }
    TokenFile.ofThisUser().forget(name, cluster.frontends());
    print("deleted the account " + name, new RemovedFields(name, true));
  }

  private void print(String words, Record fields) {
    spec.commandLine().getOut().println(json ? Json.of(fields) : words);
  }
}
