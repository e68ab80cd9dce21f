package parley.frontend.https;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.CertPathBuilderException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.RenewalInfo;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.shredzone.acme4j.toolbox.JSONBuilder;
import parley.common.config.Settings;
import parley.common.terminal.Printable;
import parley.common.tls.CertificateRequest;
import parley.common.tls.Der;

/**
 * An authority whose server speaks ACME (RFC 8555), such as Let's Encrypt. Java loads the library
 * behind it when a host needs its first certificate, and never without {@code https.name}.
 *
 * <p>The authority's order says what comes next. So a lost answer or a restart of this process
 * costs no certificate: the host asks for the same order again.
 */
final class AcmeAuthority implements Authority {
  /** All authorities that bind accounts know this algorithm, whatever the length of their keys. */
  private static final String ACCOUNT_ALGORITHM = "HS256";

  private static final String ERROR = "urn:ietf:params:acme:error:";
  private static final String ISSUER_KEY = "2.5.29.35";

  private final URI directory;
  private final Settings settings;
  private final Path accountFile;
  private final Path orderFile;
  private final Challenges challenges;
  private final AcmeTransport transport = new AcmeTransport();

  /** The challenges that the authority was told to look at. */
  private final Set<String> answered = new HashSet<>();

  /** Null if the next request begins with a new connection. */
  private Login login;

  private Order order;
  private KeyPair keys;

  /**
   * @param settings name the authority, the domain name to certify, and the operator's account
   * @param folder keeps the key by which the authority recognizes this host, and its order
   */
  AcmeAuthority(Settings settings, Path folder, Challenges challenges) {
    this.directory = URI.create(settings.httpsAuthority());
    this.settings = settings;
    this.accountFile = folder.resolve("account.pem");
    this.orderFile = folder.resolve(settings.httpsName() + ".order");
    this.challenges = challenges;
  }

  @Override
  public URI address() {
    return directory;
  }

  @Override
  public long pauseMs() {
    return transport.pauseMs();
  }

  @Override
  public Answer ask(Optional<X509Certificate> old) throws IOException {
    try {
      if (login == null) {
        login = login();
      }
      if (order == null) {
        order = findOrder(old);
      } else {
        order.fetch();
      }
      return answer();
    } catch (AcmeException | AcmeLazyLoadingException | AcmeProtocolException e) {
      login = null;
      order = null;
      throw failure(e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has these algorithms, but not this one", e);
    }
  }

  private Answer answer() throws AcmeException, GeneralSecurityException, IOException {
    switch (order.getStatus()) {
      case PENDING -> {
        for (Authorization proof : order.getAuthorizations()) {
          prove(proof);
        }
        return waiting("checks whether %s leads here");
      }
      case READY -> {
        finish();
        return waiting("makes the certificate for %s");
      }
      case PROCESSING -> {
        return waiting("makes the certificate for %s");
      }
      case VALID -> {
        return new Issued(
            new ServerIdentity(order.getCertificate().getCertificateChain(), keys.getPrivate()));
      }
      default -> {
        Refusal refusal = refusal(reason(order), null);
        order = null;
        forgetAnswers();
        throw refusal;
      }
    }
  }

  private Waiting waiting(String what) {
    return new Waiting(directory.getHost() + " " + what.formatted(settings.httpsName()));
  }

  /**
   * Logs in, with a new account if the authority does not know this host. An authority binds an
   * account only once, and some of their keys serve only once. So look for the account first.
   */
  private Login login() throws AcmeException, GeneralSecurityException, IOException {
    Session session = new Session(directory, transport);
    if (settings.httpsAccountId().isEmpty()) {
      return account().createLogin(session);
    }
    try {
      return account().onlyExisting().createLogin(session);
    } catch (AcmeServerException e) {
      rethrowIfBusy(e);
      return account()
          .withKeyIdentifier(settings.httpsAccountId(), settings.httpsAccountSecret().text())
          .withMacAlgorithm(ACCOUNT_ALGORITHM)
          .createLogin(session);
    }
  }

  private AccountBuilder account() throws GeneralSecurityException, IOException {
    return new AccountBuilder().agreeToTermsOfService().useKeyPair(accountKeys());
  }

  private KeyPair accountKeys() throws GeneralSecurityException, IOException {
    if (!Files.exists(accountFile)) {
      KeyFile.write(accountFile, KeyFile.create());
    }
    return KeyFile.read(accountFile);
  }

  /**
   * Returns the order that this host has placed before. Places a new one if there is none, or if
   * the authority no longer fills it.
   */
  private Order findOrder(Optional<X509Certificate> old)
      throws AcmeException, GeneralSecurityException, IOException {
    Optional<PublicKey> stored = old.map(X509Certificate::getPublicKey);
    Optional<PlacedOrder> placed =
        PlacedOrder.read(orderFile)
            .filter(known -> known.authority().equals(directory))
            .filter(known -> !stored.equals(Optional.of(known.keys().getPublic())));
    if (placed.isPresent()) {
      Order known = login.bindOrder(placed.get().address().toURL());
      if (isAlive(known)) {
        keys = placed.get().keys();
        return known;
      }
    }
    Order next = placeOrder(old);
    keys = KeyFile.create();
    new PlacedOrder(directory, URI.create(next.getLocation().toString()), keys).write(orderFile);
    return next;
  }

  private static boolean isAlive(Order order) throws AcmeException {
    try {
      order.fetch();
      return order.getStatus() != Status.INVALID;
    } catch (AcmeServerException e) {
      rethrowIfBusy(e);
      return false;
    }
  }

  /** Names the certificate that the new one replaces. Let's Encrypt then applies no limit. */
  private Order placeOrder(Optional<X509Certificate> old) throws AcmeException {
    Optional<String> replaced = old.flatMap(AcmeAuthority::id);
    if (replaced.isPresent() && renewals(login.getSession()).isPresent()) {
      try {
        return login.newOrder().domain(settings.httpsName()).replaces(replaced.get()).create();
      } catch (AcmeServerException e) {
        rethrowIfBusy(e); // Otherwise another order may have replaced it.
      }
    }
    return login.newOrder().domain(settings.httpsName()).create();
  }

  /** Proves that the domain name leads to a host of this cluster. */
  private void prove(Authorization proof) throws AcmeException, IOException {
    if (proof.getStatus() != Status.PENDING) {
      return; // An earlier proof may still count.
    }
    Http01Challenge challenge =
        proof
            .findChallenge(Http01Challenge.class)
            .orElseThrow(() -> new AcmeException("it does not look at port 80"));
    if (!answered.contains(challenge.getToken())) {
      challenges.put(challenge.getToken(), challenge.getAuthorization());
      challenge.trigger();
      answered.add(challenge.getToken());
    }
  }

  private void forgetAnswers() throws IOException {
    for (String token : answered) {
      challenges.remove(token);
    }
    answered.clear();
  }

  /** Does the same as {@code Order.execute}, which would load Bouncy Castle. */
  private void finish() throws AcmeException, GeneralSecurityException {
    try (Connection connection = login.getSession().connect()) {
      connection.sendSignedRequest(
          order.getFinalizeLocation(),
          new JSONBuilder().putBase64("csr", CertificateRequest.of(settings.httpsName(), keys)),
          login);
    }
  }

  @Override
  public void forgetOrder() throws IOException {
    Files.deleteIfExists(orderFile);
    forgetAnswers();
    order = null;
    login = null;
  }

  @Override
  public Optional<Window> window(X509Certificate certificate) throws IOException {
    try {
      Session session = new Session(directory, transport);
      Optional<URL> renewals = renewals(session);
      Optional<String> id = id(certificate);
      if (renewals.isEmpty() || id.isEmpty()) {
        return Optional.empty();
      }
      URL address = URI.create(renewals.get() + "/" + id.get()).toURL();
      // Everybody may read it, so any login will do.
      RenewalInfo info = session.login(address, accountKeys()).bindRenewalInfo(address);
      info.fetch();
      return transport
          .time()
          .map(now ->
              new Window(
                  Duration.between(now, info.getSuggestedWindowStart()).toMillis(),
                  Duration.between(now, info.getSuggestedWindowEnd()).toMillis()));
    } catch (AcmeException | AcmeLazyLoadingException | AcmeProtocolException e) {
      throw failure(e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has these algorithms, but not this one", e);
    }
  }

  private static Optional<URL> renewals(Session session) throws AcmeException {
    return session.resourceUrlOptional(Resource.RENEWAL_INFO);
  }

  /** Returns the name by which an authority knows its certificate (RFC 9773, section 4.1). */
  private static Optional<String> id(X509Certificate certificate) {
    Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
    String number = encoder.encodeToString(certificate.getSerialNumber().toByteArray());
    return Optional.ofNullable(certificate.getExtensionValue(ISSUER_KEY))
        .map(extension -> Der.content(Der.content(Der.content(extension))))
        .map(issuerKey -> encoder.encodeToString(issuerKey) + "." + number);
  }

  private static void rethrowIfBusy(AcmeServerException e) throws AcmeServerException {
    if (isBusy(e)) {
      throw e;
    }
  }

  /** Returns whether the authority would do this later. */
  private static boolean isBusy(AcmeServerException e) {
    return e instanceof AcmeRateLimitedException
        || e.getType().toString().equals(ERROR + "serverInternal");
  }

  /** Returns why the authority has refused an order. Each proof has a reason of its own. */
  private static String reason(Order refused) {
    return refused
        .getError()
        .or(() ->
            refused.getAuthorizations().stream()
                .flatMap(proof -> proof.findChallenge(Http01Challenge.class).stream())
                .flatMap(challenge -> challenge.getError().stream())
                .findFirst())
        .map(Problem::toString)
        .orElse("it does not say why");
  }

  private Refusal refusal(String why, Exception cause) {
    return new Refusal(
        "%s does not certify %s: %s"
            .formatted(directory.getHost(), settings.httpsName(), Printable.of(why)),
        cause);
  }

  private IOException failure(Exception e) {
    Throwable why = e instanceof AcmeLazyLoadingException ? e.getCause() : e;
    if (why instanceof AcmeServerException refused) {
      if (isBusy(refused)) {
        return busy(refused);
      }
      return refused.getType().toString().equals(ERROR + "externalAccountRequired")
          ? refusal(
              "it needs an account that you have there; give https.account.id and"
                  + " https.account.secret in parley.conf",
              e)
          : refusal(refused.getMessage(), e);
    } else if (!(why instanceof AcmeNetworkException)) {
      return refusal(why.getMessage(), e);
    } else if (why.getCause() instanceof AcmeTransport.Busy) {
      return busy(why.getCause());
    }
    String said = why.getCause().getMessage(); // Java often gives no reason.
    if (Throwables.getCausalChain(why).stream()
        .anyMatch(CertPathBuilderException.class::isInstance)) {
      said =
          "Java does not trust its certificate; start the host with"
              + " PARLEY_JAVA_OPTIONS=\"-Djavax.net.ssl.trustStore=FILE\"";
    }
    return new IOException(
        "this host cannot reach the authority %s%s"
            .formatted(directory.getAuthority(), said == null ? "" : ": " + said),
        e);
  }

  private IOException busy(Throwable why) {
    return new IOException(
        "%s does not certify %s yet: %s"
            .formatted(directory.getHost(), settings.httpsName(), Printable.of(why.getMessage())),
        why);
  }
}
