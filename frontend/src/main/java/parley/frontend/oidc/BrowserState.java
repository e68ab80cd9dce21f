package parley.frontend.oidc;

import com.google.common.hash.Hashing;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import parley.common.config.OidcSettings;
import parley.frontend.web.Request;
import parley.proto.signon.Attempt;
import parley.proto.signon.Ticket;

/**
 * Encrypts the state of a sign-in, which the browser carries between hosts: a cookie, and a ticket
 * in a form. The keys derive from the client secret.
 *
 * <p>A ticket holds the provider's signed token, which is validated again. So the secret alone
 * cannot forge a sign-in.
 */
record BrowserState(OidcSettings settings) {
  static final Duration LIFETIME = Duration.ofMinutes(10);

  /** The longest that browsers keep a cookie. */
  private static final Duration USED_LIFETIME = Duration.ofDays(400);

  /** Browsers drop larger cookies. */
  static final int COOKIE_BYTES_MAX = 4_096;

  private static final JWEHeader HEADER = new JWEHeader(JWEAlgorithm.DIR, EncryptionMethod.A256GCM);

  /** Returns the value of a {@code Set-Cookie} header. */
  String cookie(Request request, Attempt attempt) {
    return cookie(
        request, seal("cookie", attempt), attempt.getForcesLogin() ? USED_LIFETIME : LIFETIME);
  }

  private static String cookie(Request request, String value, Duration lifetime) {
    return "%s%s; Max-Age=%s; Path=/; HttpOnly; SameSite=Lax%s"
        .formatted(
            prefix(request), value, lifetime.toSeconds(), isHttps(request) ? "; Secure" : "");
  }

  /** Ends the attempt, and marks the browser for {@link #wasUsed}. */
  static String usedCookie(Request request) {
    return cookie(request, "used", USED_LIFETIME);
  }

  /**
   * Returns whether somebody has signed in with this browser, and may have left a session at the
   * provider.
   */
  boolean wasUsed(Request request) {
    return cookieValue(request).isPresent()
        && attempt(request).map(Attempt::getForcesLogin).orElse(true);
  }

  /** No other site, not even a subdomain, can set a {@code __Host-} cookie. */
  private static String prefix(Request request) {
    return isHttps(request) ? "__Host-parley-sign-on=" : "parley-sign-on=";
  }

  private static boolean isHttps(Request request) {
    return request.origin().startsWith("https:");
  }

  /** Reads the cookie, which may have expired; empty if it is missing or altered. */
  Optional<Attempt> attempt(Request request) {
    return cookieValue(request).flatMap(value -> open("cookie", value, Attempt.parser()));
  }

  private static Optional<String> cookieValue(Request request) {
    String prefix = prefix(request);
    return Stream.of(request.header("cookie").orElse("").split("[;,]"))
        .map(String::strip)
        .filter(cookie -> cookie.startsWith(prefix))
        .findFirst()
        .map(cookie -> cookie.substring(prefix.length()));
  }

  String ticket(Attempt attempt, Provider.Tokens tokens) {
    return seal(
        "ticket " + attempt.getVerifier(),
        Ticket.newBuilder()
            .setIdToken(tokens.idToken())
            .setAccessToken(tokens.accessToken())
            .setRefreshToken(tokens.refreshToken())
            .build());
  }

  /** Reads a ticket; empty if it is altered, or belongs to another attempt. */
  Optional<Provider.Tokens> tokens(Attempt attempt, String ticket) {
    return open("ticket " + attempt.getVerifier(), ticket, Ticket.parser())
        .map(it -> new Provider.Tokens(it.getIdToken(), it.getAccessToken(), it.getRefreshToken()));
  }

  private String seal(String purpose, MessageLite content) {
    try {
      JWEObject sealed = new JWEObject(HEADER, new Payload(content.toByteArray()));
      sealed.encrypt(new DirectEncrypter(key(purpose)));
      return sealed.serialize();
    } catch (JOSEException e) {
      throw new IllegalStateException("every Java platform has AES-GCM", e);
    }
  }

  private <T> Optional<T> open(String purpose, String text, Parser<T> parser) {
    try {
      JWEObject sealed = JWEObject.parse(text);
      if (!sealed.getHeader().toJSONObject().equals(HEADER.toJSONObject())) {
        return Optional.empty(); // another header could ask for decompression
      }
      sealed.decrypt(new DirectDecrypter(key(purpose)));
      return Optional.of(parser.parseFrom(sealed.getPayload().toBytes()));
    } catch (ParseException
        | JOSEException
        | InvalidProtocolBufferException
        | RuntimeException altered) {
      return Optional.empty();
    }
  }

  private byte[] key(String purpose) {
    return Hashing.hmacSha256(settings.clientSecret().text().getBytes(StandardCharsets.UTF_8))
        .hashString("parley sign-on " + purpose, StandardCharsets.UTF_8)
        .asBytes();
  }
}
