package parley.client.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.PasswordInput;
import parley.client.cli.shared.TokenFile;
import parley.client.cli.shared.UserError;
import parley.client.v1.Accounts;
import parley.client.v1.Accounts.Account;
import parley.client.v1.Community.Applicant;
import parley.client.v1.Community.Joiners;
import parley.client.v1.Community.Offer;
import parley.client.v1.Community.Overview;
import parley.client.v1.Community.Standing;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.common.InvitationCode;
import parley.common.host.UserHandle;

/**
 * Signs a user in on this machine. It creates the account or its password before, if one is
 * missing. Each way returns what was done, in words for people.
 */
final class SignInSteps {

  private final Callers callers;
  private final Applicant applicant;
  private final String name;
  private final PasswordInput passwords;
  private final CodeInput codes;
  private boolean hasCreated;

  /**
   * @param applicant the user, with the profile of a new account. A new account needs the exact
   *     name, so that an e-mail address does not create one by mistake
   */
  SignInSteps(Callers callers, Applicant applicant, CodeInput codes) {
    this.codes = codes;
    this.passwords = codes.input();
    this.callers = callers;
    this.applicant = applicant;
    this.name = UserHandle.name(applicant.name());
  }

  /** Tells whether a client may act as a user. */
  static boolean isSignedIn(ParleyClient client, String name)
      throws InterruptedException, ParleyException {
    try {
      ParleyClient.await(client.accounts().signIns(name));
      return true;
    } catch (ParleyException e) {
      if (e.kind() == ParleyException.Kind.NOT_SIGNED_IN) {
        return false;
      }
      if (e.kind() == ParleyException.Kind.REFUSED && isWaiting(client)) {
        return true;
      }
      throw e;
    }
  }

  /** Tells whether a client has the token of a user who waits for approval. */
  static boolean isWaiting(ParleyClient client) throws InterruptedException, ParleyException {
    return Callers.overview(client).callerIs(Standing.WAITING);
  }

  /** Tells whether these steps have created the account, with the applicant's profile. */
  boolean hasCreated() {
    return hasCreated;
  }

  /** Uses a link: for a new account, or for a new password. */
  String withLink(String link)
      throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client = callers.cluster().connect()) {
      Optional<Offer> found = ParleyClient.await(client.community().offer(link));
      if (found.isEmpty()) {
        throw new UserError(
            (hasStanding() ? name + " is already signed in here; " : "")
                + InvitationCode.explainRefusal(link));
      }
      Offer offer = found.get();
      if (offer.forUser().isEmpty()) {
        return signUp(client, link);
      }
      if (!offer.forUser().equalsIgnoreCase(name)) {
        throw new UserError(
            "this link sets the password of %s, not of %s".formatted(offer.forUser(), name));
      }
      String password = askNew();
      return signInAnew(
          client, password, () -> client.community().setPassword(name, password, link, device()));
    }
  }

  /**
   * Goes on without a link.
   *
   * @param isNew whether the caller says that there is no such account yet
   * @param hasProfile whether the caller wants to change the profile. That needs no password for a
   *     name that anyone can use
   */
  String withoutLink(boolean isNew, boolean newPassword, boolean hasProfile)
      throws IOException, InterruptedException, ParleyException, UserError {
    String signedIn = hasProfile ? "changed the profile of " + name : "signed in as " + name;
    try (ParleyClient client = callers.cluster().connectAs(name)) {
      Overview overview = Callers.overview(client);
      Joiners joiners = overview.settings().joiners();
      if (isNew) {
        return create(client, joiners);
      }
      if (overview.standing().isPresent()) {
        return newPassword ? changePassword(client, true) : signedIn;
      }
      boolean isClosed = overview.settings().isClosed();
      if (isClosed && !callers.isOperator()) {
        // Strangers don't learn whether a name exists.
        return newPassword ? changePassword(client, true) : signIn(client, howToJoin(joiners));
      }
      Optional<Account> account = find(client, isClosed || joiners != Joiners.EVERYBODY);
      if (account.isEmpty()) {
        return create(client, joiners);
      }
      if (account.get().singleSignOn() && !(newPassword && callers.isOperator())) {
        throw new UserError(
            "%s uses single sign-on, which works in the web UI and in apps. To replace it with a password, an operator runs on a host: parley account %s --new-password"
                .formatted(name, name));
      }
      boolean hasPassword = account.get().hasPassword();
      if (newPassword || !hasPassword && (isClosed || !hasProfile)) {
        return changePassword(client, hasPassword);
      }
      return hasPassword ? withPassword(client) : signedIn;
    }
  }

  private Optional<Account> find(ParleyClient client, boolean mayBeHidden)
      throws IOException, InterruptedException, ParleyException {
    try (ParleyClient host = mayBeHidden ? callers.operator().orElse(null) : null) {
      return ParleyClient.await((host == null ? client : host).accounts().find(name));
    }
  }

  private String create(ParleyClient client, Joiners joiners)
      throws IOException, InterruptedException, ParleyException, UserError {
    // An operator needs neither a link nor an approval.
    try (ParleyClient host =
        joiners == Joiners.EVERYBODY ? null : callers.operator().orElse(null)) {
      if (host == null && joiners == Joiners.INVITED) {
        throw new UserError("new members need a link: " + withInvitation());
      }
      return signUp(host == null ? client : host, "");
    }
  }

  private String signUp(ParleyClient client, String link)
      throws IOException, InterruptedException, ParleyException, UserError {
    boolean wasSignedIn = hasStanding();
    String password = askNew();
    keep(
        client,
        password,
        () -> client.community().signUp(applicant, password, link, device()),
        wrongPassword());
    hasCreated = true;
    // A repeated sign-up with the right password succeeds, too.
    return wasSignedIn || hasOtherSignIns()
        ? "signed in as " + name
        : "created the account " + name + ", and signed in";
  }

  /** Tells whether this machine has a valid token of the user. */
  private boolean hasStanding() throws IOException, InterruptedException, ParleyException {
    try (ParleyClient client = callers.cluster().connectAs(name)) {
      return Callers.overview(client).standing().isPresent();
    }
  }

  private boolean hasOtherSignIns() throws IOException, InterruptedException, ParleyException {
    try (ParleyClient client = callers.cluster().connectAs(name)) {
      return !isWaiting(client) && ParleyClient.await(client.accounts().signIns(name)).size() > 1;
    }
  }

  private String howToJoin(Joiners joiners) {
    return "wrong name or password; to join: "
        + (joiners == Joiners.INVITED ? withInvitation() : typed("--sign-up"));
  }

  private String withInvitation() {
    return typed("--invitation LINK");
  }

  private String typed(String option) {
    return "parley account %s %s%s".formatted(name, option, callers.cluster().typedServer());
  }

  private String changePassword(ParleyClient client, boolean hasPassword)
      throws IOException, InterruptedException, ParleyException, UserError {
    Accounts accounts = client.accounts();
    String password;
    try (ParleyClient host = callers.operator().orElse(null)) {
      if (host != null) {
        password = askNew();
        ParleyClient.await(host.accounts().setPassword(name, "", password));
        return signInAsOperator(client, password);
      } else if (hasPassword) {
        String old = passwords.ask("Current password of " + name);
        password = passwords.askNew("New password");
        prove(
            accounts.setPassword(name, old, password),
            code -> accounts.setPassword(name, old, password, code),
            wrongPassword());
      } else {
        throw new UserError(
            "%s has no password, so anyone can use the name. Only an operator can set one. %s"
                .formatted(name, callers.cluster().whyNoKey()));
      }
    }
    return signInAnew(client, password, () -> accounts.signIn(name, password, device()));
  }

  /** An operator does not have the user's second factor, and so is not asked for it. */
  private String signInAsOperator(ParleyClient client, String password)
      throws IOException, InterruptedException, ParleyException, UserError {
    CompletableFuture<String> token = client.accounts().signIn(name, password, device());
    try {
      ParleyClient.await(token);
    } catch (ParleyException e) {
      if (e.needsSecondFactor()) {
        return name + " has a new password; signing in also needs the second factor";
      }
      // keep() reports the other failures.
    }
    return signInAnew(client, password, () -> token);
  }

  /** Signs in with a new password. If no code works, the error says that the password is set. */
  private String signInAnew(
      ParleyClient client, String password, Supplier<CompletableFuture<String>> signIn)
      throws IOException, InterruptedException, ParleyException, UserError {
    try {
      keep(client, password, signIn, wrongPassword());
    } catch (UserError e) {
      throw new UserError(
          "%s has a new password, but is not signed in here: %s; to sign in: parley account %s%s"
              .formatted(name, e.getMessage(), name, callers.cluster().typedServer()),
          e);
    }
    return name + " has a new password, and is signed in here";
  }

  private String askNew() throws IOException, InterruptedException, UserError {
    return passwords.askNew("New password of " + name);
  }

  /** Signs in with the password and any code, even if this machine has a token. */
  String withPassword(ParleyClient client)
      throws IOException, InterruptedException, ParleyException, UserError {
    return signIn(client, wrongPassword());
  }

  private String wrongPassword() {
    return "wrong password for " + name;
  }

  private String signIn(ParleyClient client, String ifWrong)
      throws IOException, InterruptedException, ParleyException, UserError {
    String password = passwords.ask("Password of " + name);
    keep(client, password, () -> client.accounts().signIn(name, password, device()), ifWrong);
    return "signed in as " + name;
  }

  /** Signs in, but only if the token can be stored. */
  private void keep(
      ParleyClient client,
      String password,
      Supplier<CompletableFuture<String>> signIn,
      String ifWrong)
      throws IOException, InterruptedException, ParleyException, UserError {
    TokenFile tokens = TokenFile.ofThisUser();
    tokens.prepare();
    String token =
        prove(
            signIn.get(),
            code -> client.accounts().signIn(name, password, device(), code),
            ifWrong);
    tokens.keep(name, callers.cluster().frontends(), token);
  }

  /** Awaits a call with a password. If the account also needs a code, it calls {@code withCode}. */
  private <T> T prove(
      CompletableFuture<T> call, Function<String, CompletableFuture<T>> withCode, String ifWrong)
      throws IOException, InterruptedException, ParleyException, UserError {
    try {
      return ParleyClient.await(call);
    } catch (ParleyException e) {
      if (e.needsSecondFactor()) {
        return codes.answer(e, name, withCode);
      } else if (e.kind() == ParleyException.Kind.NOT_SIGNED_IN) {
        throw new UserError(ifWrong, e);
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
}
