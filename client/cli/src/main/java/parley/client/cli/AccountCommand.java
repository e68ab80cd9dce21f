package parley.client.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.PasswordInput;
import parley.client.cli.shared.Progress;
import parley.client.cli.shared.TokenFile;
import parley.client.cli.shared.UserError;
import parley.client.v1.Accounts;
import parley.client.v1.Accounts.Account;
import parley.client.v1.Accounts.SignIn;
import parley.client.v1.Community.Applicant;
import parley.client.v1.Community.Standing;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Picture;
import parley.common.host.PictureFormats;
import parley.common.host.UserHandle;
import parley.common.terminal.Printable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Creates, changes and deletes accounts, and signs in and out. */
@Command(
    name = "account",
    description = {
      "Signs in to an account, or creates one.",
      "A password protects the name: only people who know it can post or follow as NAME, or read"
          + " its home timeline.",
      "Asks for the password, or reads it from the first line of standard input. Keeps you signed"
          + " in on this machine until 90 days after the last use, with a token in"
          + " ~/.config/parley/tokens.",
      "With a second factor, it then asks for a one-time code or a recovery code, or reads it from"
          + " the next line.",
      "Anyone can post as a user who has no password, such as those that 'parley shell' creates."
          + " Only an operator can set one for them, with this command on a host.",
      "If administrators approve new members, they read --reason. On a host, an operator creates"
          + " accounts without a link or an approval."
    },
    footer = {
      "",
      "Examples:",
      "  parley account alice --display-name 'Alice Liddell' --picture alice.jpg",
      "  parley account bot < password.txt",
      "  parley account dora --invitation https://talk.example.org/invite/CODE",
      "  parley account alice --authenticator=on",
      "  parley account alice --list-tokens"
    },
    mixinStandardHelpOptions = true)
final class AccountCommand implements Callable<Integer> {

  private static final String HERE = "here";
  private static final String EVERYWHERE = "everywhere";
  private static final String WAITING =
      "An administrator will look at your request. You can read and post after that.";

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @Parameters(paramLabel = "NAME", description = "Letters from a to z, digits, '_', '-' and '.'.")
  private String typedName;

  private String name;

  @Option(
      names = "--display-name",
      paramLabel = "TEXT",
      description = "The name that others see, in any language or alphabet.")
  private String displayName;

  @Option(names = "--about", paramLabel = "TEXT", description = "A short text about the user.")
  private String about;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description =
          "Why you ask to join. Only administrators read it, and their decision erases it.")
  private String reason = "";

  @ArgGroup private ShownPicture picture = new ShownPicture();
  @ArgGroup private Deed deed = new Deed();

  @Option(
      names = "--wait",
      description =
          "With --remove: suspend another person's account now, and erase it after seven days."
              + " Until then, 'parley deletions' can undo this.")
  private boolean waits;

  @Option(names = "--json", description = "Print an object, or one for each token.")
  private boolean json;

  private static final class ShownPicture {
    @Option(
        names = "--picture",
        paramLabel = "FILE",
        description =
            "The picture that others see beside the name: a " + PictureFormats.NAMES + ".")
    private Path file;

    @Option(names = "--no-picture", description = "Remove that picture.")
    private boolean none;
  }

  private static final class Deed {
    @Option(
        names = "--invitation",
        paramLabel = "LINK",
        description = "Create the account with a link, or choose a new password with one.")
    private String link;

    @Option(
        names = "--sign-up",
        description =
            "Create the account without a link. A closed community needs this option, because it"
                + " doesn't tell which names exist.")
    private boolean signUp;

    @Option(
        names = "--new-password",
        description =
            "Change the password, and sign out everywhere else. Asks for the current one first,"
                + " except when an operator does it on a host.")
    private boolean newPassword;

    @Option(names = "--second-factors", description = "Show the user's second factors.")
    private boolean showFactors;

    @Option(
        names = "--authenticator",
        paramLabel = "on|off",
        description =
            "Set up an authenticator app as a second factor, or remove it. Asks to sign in again"
                + " if the last sign-in here was over ten minutes ago.")
    private Switch authenticator;

    @Option(
        names = "--renew-recovery-codes",
        description = "Print ten new recovery codes. The old ones stop working.")
    private boolean renewRecoveryCodes;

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
            "Delete the account with all posts. This can't be undone, and the name of a member"
                + " can't be used again. Operators and administrators can delete any account.")
    private boolean remove;
  }

  private enum Switch {
    ON,
    OFF
  }

  private record AccountFields(
      String name,
      String displayName,
      String about,
      boolean hasPassword,
      Optional<Picture> picture) {}

  private record WaitingFields(String name, Standing standing) {}

  private record TokenFields(
      String id, String device, String created, String expires, boolean current) {}

  private record SignedOutFields(String name, String signedOut) {}

  private record RemovedFields(String name, boolean removed) {}

  private record PendingFields(String name, boolean deletionPending) {}

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    name = UserHandle.name(typedName);
    if (waits) {
      removeLater();
    } else if (deed.listTokens) {
      listTokens();
    } else if (deed.signOut != null) {
      signOut();
    } else if (deed.remove) {
      remove();
    } else if (deed.showFactors) {
      secondFactors().show();
    } else if (deed.authenticator == Switch.ON) {
      secondFactors().turnOnAuthenticator();
    } else if (deed.authenticator == Switch.OFF) {
      secondFactors().turnOffAuthenticator();
    } else if (deed.renewRecoveryCodes) {
      secondFactors().renewRecoveryCodes();
    } else {
      signIn();
    }
    return ExitCode.OK;
  }

  private SecondFactorSteps secondFactors() {
    CodeInput codes = codeInput();
    return new SecondFactorSteps(
        callers, name, signInSteps(codes), codes, spec.commandLine().getOut(), json);
  }

  private CodeInput codeInput() {
    return new CodeInput(new PasswordInput(), ErrorOutput.of(spec));
  }

  private SignInSteps signInSteps(CodeInput codes) {
    return new SignInSteps(
        callers,
        new Applicant(
            typedName, displayName == null ? "" : displayName, about == null ? "" : about, reason),
        codes);
  }

  private void signIn() throws IOException, InterruptedException, ParleyException, UserError {
    SignInSteps steps = signInSteps(codeInput());
    String done =
        deed.link == null
            ? steps.withoutLink(deed.signUp, deed.newPassword, hasProfile())
            : steps.withLink(deed.link);
    try (ParleyClient client = callers.ownerAs(name)) {
      // A user who waits can't change the profile. A new account has its texts already.
      boolean changes = hasPicture() || hasProfile() && !steps.hasCreated();
      if (!changes && SignInSteps.isWaiting(client)) {
        print(done + ". " + WAITING, new WaitingFields(name, Standing.WAITING));
        return;
      }
      Account account = describe(client);
      print(
          done,
          new AccountFields(
              name,
              account.displayName(),
              account.about(),
              account.hasPassword(),
              account.picture()));
    }
  }

  private boolean hasProfile() {
    return displayName != null || about != null || hasPicture();
  }

  private boolean hasPicture() {
    return picture.file != null || picture.none;
  }

  /** Changes the profile as the options say, and returns it. */
  private Account describe(ParleyClient client)
      throws InterruptedException, ParleyException, UserError {
    Accounts accounts = client.accounts();
    Account present =
        ParleyClient.await(accounts.find(name))
            .orElseThrow(() -> new UserError(name + " has just been deleted"));
    if (displayName != null || about != null) {
      present =
          ParleyClient.await(
              accounts.changeTexts(
                  name, Optional.ofNullable(displayName), Optional.ofNullable(about)));
    }
    if (picture.none) {
      return ParleyClient.await(accounts.showPicture(name, Optional.empty()));
    }
    return picture.file == null ? present : showPicture(client);
  }

  private Account showPicture(ParleyClient client) throws InterruptedException, ParleyException {
    try (Progress progress = Progress.ofUpload(picture.file)) {
      Picture uploaded =
          ParleyClient.await(client.pictures(name).upload(picture.file, "", progress::stepTo));
      return ParleyClient.await(client.accounts().showPicture(name, Optional.of(uploaded)));
    }
  }

  private void listTokens() throws IOException, InterruptedException, ParleyException {
    try (ParleyClient client = callers.userOrOperator(name)) {
      List<SignIn> signIns = ParleyClient.await(client.accounts().signIns(name));
      if (signIns.isEmpty()) {
        ErrorOutput.of(spec).notice(name + " is not signed in anywhere");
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
        deed.signOut.equals(HERE)
            ? callers.cluster().connectAs(name)
            : callers.userOrOperator(name)) {
      Accounts accounts = client.accounts();
      if (one) {
        ParleyClient.await(accounts.signOut(name, deed.signOut));
      } else if (deed.signOut.equals(EVERYWHERE)) {
        ParleyClient.await(accounts.signOutEverywhere(name));
      } else if (SignInSteps.isSignedIn(client, name)) {
        ParleyClient.await(accounts.signOut(name, ""));
      }
    }
    if (!one) {
      TokenFile.ofThisUser().forget(name, callers.cluster().frontends());
    }
    print(
        one ? "ended the token " + deed.signOut : name + " is signed out " + deed.signOut,
        new SignedOutFields(name, deed.signOut));
  }

  private void remove() throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client = callers.userOrAdministrator(name)) {
      if (!ParleyClient.await(client.deleteUser(name))) {
        throw new UserError("there is no user named '" + Printable.of(name) + "'");
      }
    }
    TokenFile.ofThisUser().forget(name, callers.cluster().frontends());
    print("deleted the account " + name, new RemovedFields(name, true));
  }

  private void removeLater() throws IOException, InterruptedException, ParleyException, UserError {
    if (!deed.remove) {
      throw new ParameterException(spec.commandLine(), "--wait needs --remove");
    }
    try (ParleyClient client = callers.administrator()) {
      ParleyClient.await(client.community().retention().deleteUserLater(name));
    }
    print(
        "the deletion of %1$s is pending; to undo it: parley deletions --undo %1$s".formatted(name),
        new PendingFields(name, true));
  }

  private void print(String words, Record fields) {
    spec.commandLine().getOut().println(json ? Json.of(fields) : words);
  }
}
