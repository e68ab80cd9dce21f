package parley.frontend.oidc;

import com.google.common.base.Ascii;
import com.google.protobuf.ByteString;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.background.HostSteps;
import parley.frontend.oauth.AppAuthorization;
import parley.frontend.oauth.SecondStep;
import parley.frontend.oauth.SignInPage;
import parley.frontend.oidc.Provider.Tokens;
import parley.frontend.oidc.SignOnPages.Failure;
import parley.frontend.replicas.Queries;
import parley.frontend.web.BlockingHandlers;
import parley.frontend.web.Request;
import parley.frontend.web.Response;
import parley.frontend.web.WebSettings;
import parley.proto.signon.AdoptEmailRequest;
import parley.proto.signon.Attempt;
import parley.proto.signon.FindRequest;
import parley.proto.signon.IssueTokenRequest;
import parley.proto.signon.JoinRequest;
import parley.proto.signon.LinkedAccountsGrpc;
import parley.proto.v1.Community;
import parley.proto.v1.GetCommunityRequest;
import parley.proto.v1.ParleyGrpc;

/**
 * Answers one request of the authorization code flow, on a thread that may block. Any host can
 * answer any step.
 *
 * <ol>
 *   <li>{@link #start} sets a cookie, and sends the browser to the provider.
 *   <li>{@link #callback} redeems the code. A known person is now signed in to the web UI.
 *   <li>{@link #finish} takes the form on which a person chooses a name, or admits an app.
 * </ol>
 *
 * <p>The web UI's token never appears in a URL.
 */
final class SignInFlow {
  private static final Logger LOG = LoggerFactory.getLogger(SignInFlow.class);
  private static final int NAME_SUFFIX_MAX = 20;
  private static final String WEB_DEVICE = "Web browser (single sign-on)";

  /** What all requests share. */
  record Parts(
      Provider provider,
      RefreshTokens refreshTokens,
      Entitlements entitlements,
      AccountCheck check,
      HostSteps host,
      WebSettings web) {}

  interface Step {
    Response answer(SignInFlow flow) throws ProviderException;
  }

  private final Parts parts;
  private final Provider provider;
  private final BrowserState browser;
  private final Request request;
  private final BlockingHandlers.Waiter waiter;
  private Community community = Community.getDefaultInstance();
  private Optional<AppAuthorization> app = Optional.empty();

  SignInFlow(Parts parts, Request request, BlockingHandlers.Waiter waiter) {
    this.parts = parts;
    this.provider = parts.provider;
    this.browser = new BrowserState(provider.settings());
    this.request = request;
    this.waiter = waiter;
  }

  /** Runs a step, and shows its errors as a page. */
  Response run(Step step) {
    try {
      community =
          call(ParleyGrpc.getGetCommunityMethod(), GetCommunityRequest.getDefaultInstance());
      if (!parts.web.takesSecrets(request)) {
        return pages().failure(Failure.INSECURE);
      }
      return step.answer(this);
    } catch (ProviderException e) {
      // Any visitor can cause this. ProviderProblems warns of what operators must know.
      LOG.debug("A sign-in has failed: {}", e.getMessage());
      return pages()
          .failure(
              switch (e.kind()) {
                case INVALID_GRANT -> Failure.EXPIRED;
                case NO_OFFLINE_ACCESS -> Failure.NO_OFFLINE_ACCESS;
                case INVALID_TOKEN -> Failure.INVALID;
                case INVALID_CLIENT, OUTAGE -> Failure.UNAVAILABLE;
              });
    } catch (StatusRuntimeException e) {
      return pages().failure(status(e), page().reason(e));
    }
  }

  Response start() throws ProviderException {
    app = request.value("client_id").map(id -> AppAuthorization.of(request));
    URI callback;
    try {
      callback = new URI(request.origin()).parseServerAuthority().resolve("/oidc/callback");
    } catch (URISyntaxException e) {
      return pages().failure(Failure.BAD_ADDRESS);
    }
    boolean forcesLogin =
        value("prompt").equals("login")
            || browser.wasUsed(request)
            || app.filter(AppAuthorization::forcesLogin).isPresent();
    State state = new State();
    Nonce nonce = new Nonce();
    CodeVerifier verifier = new CodeVerifier();
    String cookie =
        browser.cookie(
            request,
            Attempt.newBuilder()
                .setState(state.getValue())
                .setForcesLogin(forcesLogin)
                .setNonce(nonce.getValue())
                .setVerifier(verifier.getValue())
                .setRedirectUri(callback.toString())
                .setExpiresMs(parts.host.nowMs() + BrowserState.LIFETIME.toMillis())
                .putAllApp(app.map(AppAuthorization::parameters).orElse(Map.of()))
                .build());
    if (cookie.length() > BrowserState.COOKIE_BYTES_MAX) {
      return pages().failure(Failure.TOO_LONG);
    }
    return Response.redirect(
            provider
                .authorizationUri(
                    callback, state, nonce, verifier, forcesLogin, community.getSendsEmail())
                .toASCIIString())
        .with("set-cookie", cookie);
  }

  /** Sends the browser to the provider's logout, which asks for confirmation. */
  Response signOut() throws ProviderException {
    return provider
        .endSessionUri()
        .map(uri -> Response.redirect(uri.toASCIIString()))
        .orElseGet(() -> pages().signOutByHand());
  }

  Response callback() throws ProviderException {
    Attempt attempt = resume().orElse(null);
    if (attempt == null || !attempt.getState().equals(value("state"))) {
      return pages().failure(Failure.EXPIRED);
    } else if (!request.values("iss").stream().allMatch(provider.settings().issuer()::equals)) {
      return pages().failure(Failure.INVALID);
    } else if (value("code").isBlank()) {
      provider.problems().checkScopeError(value("error"));
      return pages().denial(value("error"));
    }
    Tokens tokens =
        provider.redeem(
            value("code"),
            URI.create(attempt.getRedirectUri()),
            new CodeVerifier(attempt.getVerifier()));
    Person person = provider.identify(tokens, new Nonce(attempt.getNonce()));
    if (!person.isMember(provider.settings())) {
      return refuse(person);
    }
    String user = linkedUser(person);
    if (user.isEmpty()) {
      return askForName(
          browser.ticket(attempt, tokens),
          withNames(person, tokens).suggestedName(parts.web.nameBytesMax()),
          "");
    }
    // Anybody can register an app, and the provider may have shown nothing.
    return app.isPresent()
        ? pages().askForConsent(browser.ticket(attempt, tokens), user)
        : signIn(user, person, tokens);
  }

  Response finish() throws ProviderException {
    Attempt attempt = resume().orElse(null);
    Tokens tokens = attempt == null ? null : browser.tokens(attempt, value("ticket")).orElse(null);
    if (tokens == null) {
      return pages().failure(Failure.EXPIRED);
    }
    Person person = provider.identify(tokens, new Nonce(attempt.getNonce()));
    if (!person.isMember(provider.settings())) {
      return refuse(person);
    }
    String known = linkedUser(person);
    if (!known.isEmpty()
        && !tokens.refreshToken().isEmpty()
        && parts.refreshTokens.read(known).isEmpty()) {
      return confirmAndSignIn(known, person, tokens);
    }
    JoinRequest join =
        JoinRequest.newBuilder()
            .setIdentity(person.identity().sha256())
            .setUsername(value("username"))
            .setPassword(value("password"))
            .setTicket(value(SecondStep.TICKET))
            .setCode(value("code"))
            .setAdmitted(provider.settings().members().isPresent())
            .setDisplayName(
                value("username").isEmpty() ? "" : withNames(person, tokens).displayName())
            .build();
    String user;
    try {
      user = call(LinkedAccountsGrpc.getJoinMethod(), join).getUsername();
    } catch (StatusRuntimeException e) {
      String ticket = browser.ticket(attempt, tokens);
      return SecondStep.after(e, request)
          .map(step -> pages().askForCode(ticket, step, SecondStep.problem(e, page())))
          .orElseGet(() -> askForName(ticket, value("username"), page().reason(e)))
          .withStatus(status(e));
    }
    return signIn(user, person, tokens);
  }

  /**
   * Asks the provider again, because a check may have signed the person out since the ticket was
   * issued.
   */
  private Response confirmAndSignIn(String user, Person earlier, Tokens ticket)
      throws ProviderException {
    Tokens fresh = provider.refresh(ticket.refreshToken());
    Person person =
        new Person(
            earlier.identity(),
            earlier.session(),
            provider.describe(fresh, earlier.identity()).claims());
    return person.isMember(provider.settings())
        ? signIn(user, person, fresh.refreshToken().isEmpty() ? ticket : fresh)
        : refuse(person);
  }

  private Response refuse(Person person) {
    parts.check.refuse(person);
    return pages().failure(Failure.NOT_MEMBER).with("set-cookie", BrowserState.usedCookie(request));
  }

  /**
   * Suggests a taken name only if its account has a password, with which the person can link it.
   */
  private Response askForName(String ticket, String wanted, String problem) {
    boolean isName = wanted.matches("[\\w.-]+") && wanted.length() <= parts.web.nameBytesMax();
    if (!isName
        || isFree(wanted)
        || parts
            .host
            .named(wanted)
            .filter(owner -> owner.getHasPassword() && !owner.getSingleSignOn())
            .isPresent()) {
      return pages().askForName(ticket, wanted, problem);
    }
    String stem = Ascii.truncate(wanted, Math.max(0, parts.web.nameBytesMax() - 2), "");
    String free =
        IntStream.rangeClosed(2, NAME_SUFFIX_MAX)
            .mapToObj(number -> stem + number)
            .filter(this::isFree)
            .findFirst()
            .orElse("");
    return pages()
        .askForName(
            ticket, free, value("password").isEmpty() ? pages().nameTaken(wanted) : problem);
  }

  private boolean isFree(String name) {
    return parts.host.named(name).isEmpty()
        && parts.host.ask(Queries.groups(List.of(name), List.of())).isEmpty();
  }

  /** Returns an empty name for a new person. */
  private String linkedUser(Person person) {
    return call(
            LinkedAccountsGrpc.getFindMethod(),
            FindRequest.newBuilder().setIdentity(person.identity().sha256()).build())
        .getUsername();
  }

  /** Reads the cookie. Even an expired one tells for which app to try again. */
  private Optional<Attempt> resume() {
    Optional<Attempt> attempt = browser.attempt(request);
    app =
        attempt
            .map(Attempt::getAppMap)
            .filter(sent -> !sent.isEmpty())
            .map(sent -> new AppAuthorization(sent).withChoice(request));
    return attempt.filter(it -> parts.host.nowMs() < it.getExpiresMs());
  }

  private Person withNames(Person person, Tokens tokens) {
    try {
      return provider.withNames(person, tokens);
    } catch (ProviderException e) {
      LOG.debug("A sign-in continues without the person's names: {}", e.getMessage());
      return person;
    }
  }

  private Response signIn(String user, Person person, Tokens tokens) {
    // The token comes last, so it never has rights that the claims no longer grant.
    boolean isStored = parts.check.replaceToken(user, tokens.refreshToken());
    parts.entitlements.apply(user, person);
    if (community.getSendsEmail()) {
      adoptEmail(user, person, tokens);
    }
    // Apps have offline access, which outlasts the session at the provider.
    String token =
        call(
                LinkedAccountsGrpc.getIssueTokenMethod(),
                IssueTokenRequest.newBuilder()
                    .setIdentity(person.identity().sha256())
                    .setUsername(user)
                    .setDevice(app.map(AppAuthorization::appName).orElse(WEB_DEVICE))
                    .setScope(app.map(AppAuthorization::allowedScope).orElse(""))
                    .setSession(app.isPresent() ? ByteString.EMPTY : person.session())
                    .build())
            .getToken();
    if (isStored && parts.refreshTokens.read(user).isEmpty()) {
      // A check has just signed the person out, and may have missed this token.
      return pages().failure(Failure.EXPIRED);
    }
    return app.map(it -> it.handOver(page(), token, parts.host.nowMs()))
        .orElseGet(() -> pages().signedIn(user, token))
        .with("set-cookie", BrowserState.usedCookie(request));
  }

  private void adoptEmail(String user, Person person, Tokens tokens) {
    try {
      Person complete = provider.withEmail(person, tokens);
      call(
          LinkedAccountsGrpc.getAdoptEmailMethod(),
          AdoptEmailRequest.newBuilder()
              .setUsername(user)
              .setAddress(complete.email())
              .setVerified(complete.hasVerifiedEmail())
              .setLanguage(request.language().tag())
              .build());
    } catch (ProviderException | StatusRuntimeException e) {
      LOG.info("The sign-in of {} continues without an email address: {}", user, e.getMessage());
    }
  }

  /** Avoids status 401, which would ask for HTTP authentication. */
  private static int status(StatusRuntimeException error) {
    int status = Response.refusal(error).status();
    return status == 401 ? 403 : status;
  }

  private SignInPage page() {
    return new SignInPage(community, request.language());
  }

  private SignOnPages pages() {
    return new SignOnPages(page(), app);
  }

  private String value(String name) {
    return request.value(name).orElse("");
  }

  private <Q, R> R call(MethodDescriptor<Q, R> method, Q question) {
    return waiter.await(() -> request.call(method, question));
  }
}
