package parley.frontend.https;

import java.io.IOException;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** Certifies that a domain name belongs to this host. For one thread at a time. */
interface Authority {

  /** The authority's answer to the question for a certificate. */
  sealed interface Answer {}

  record Issued(ServerIdentity identity) implements Answer {}

  /**
   * The certificate is not there yet.
   *
   * @param why a sentence for people, without its full stop
   */
  record Waiting(String why) implements Answer {}

  /**
   * The time in which the authority wants a certificate to be renewed.
   *
   * @param startMs from now on, in milliseconds; negative in the past
   * @param endMs likewise
   */
  record Window(long startMs, long endMs) {}

  /** The authority has answered, but gives no certificate. The message is for people. */
  final class Refusal extends IOException {
    Refusal(String why, Throwable cause) {
      super(why, cause);
    }
  }

  /** Returns the address of the authority's server. */
  URI address();

  /**
   * Orders a certificate for a new key, or asks for the one that is ordered. Ask again until it is
   * issued, and then call {@link #forgetOrder}.
   *
   * @param old this authority's certificate that the new one replaces
   * @throws Refusal if the authority refuses
   * @throws IOException if the authority cannot be reached, or has no time
   */
  Answer ask(Optional<X509Certificate> old) throws IOException;

  /** Ends an order. The host has stored the certificate. */
  void forgetOrder() throws IOException;

  /**
   * Asks when a certificate should be renewed. That is early if the authority must revoke it.
   *
   * @return empty if the authority does not say
   * @throws IOException as {@link #ask}
   */
  Optional<Window> window(X509Certificate certificate) throws IOException;

  /** Returns how long the authority asked to wait when it last answered, in milliseconds, or 0. */
  long pauseMs();
}
