package parley.client.v1;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import parley.client.Trust;

/**
 * The options of a client.
 *
 * @param callTimeout the time after which a call fails, attempts and pauses included
 * @param outboxPosts how many posts an outbox holds
 * @param authorization identifies the caller in each call; empty for nobody. It is a secret
 * @param trust decides which servers are accepted as frontends
 * @param groups see {@link #withGroups}
 */
public record ClientOptions(
    Duration callTimeout, int outboxPosts, String authorization, Trust trust, boolean groups) {

  private static final Duration TIMEOUT_MAX = Duration.ofDays(1);

  /**
   * Suits most programs: 30 seconds for a call, 10,000 posts, plaintext. Calls with a password or
   * token fail with the reason {@code INSECURE_CONNECTION}, unless a frontend is on this machine.
   */
  public static final ClientOptions DEFAULT =
      new ClientOptions(Duration.ofSeconds(30), 10_000, "", Trust.ANYBODY, false);

  public ClientOptions {
    if (callTimeout.isNegative()
        || callTimeout.isZero()
        || callTimeout.compareTo(TIMEOUT_MAX) > 0) {
      throw new IllegalArgumentException(
          "callTimeout must be positive and a day at most, but is " + callTimeout);
    }
    if (outboxPosts < 1) {
      throw new IllegalArgumentException("outboxPosts must be positive, but is " + outboxPosts);
    }
  }

  /**
   * Returns the same options for a program that handles {@link Groups}. With a member's token, home
   * timelines, threads, searches and notifications then include group posts. Check {@link
   * PostDetails#group} before you show a post to anybody else. The cluster also refuses a public
   * post that names one of its author's groups.
   */
  public ClientOptions withGroups() {
    return new ClientOptions(callTimeout, outboxPosts, authorization, trust, true);
  }

  /** Returns the same options with another timeout. */
  public ClientOptions withCallTimeout(Duration timeout) {
    return new ClientOptions(timeout, outboxPosts, authorization, trust, groups);
  }

  /** Returns the same options with outboxes of another size. */
  public ClientOptions withOutboxPosts(int posts) {
    return new ClientOptions(callTimeout, posts, authorization, trust, groups);
  }

  /** Returns the same options for a user who is signed in, see {@link Accounts#signIn}. */
  public ClientOptions withToken(String token) {
    return new ClientOptions(callTimeout, outboxPosts, "Bearer " + token, trust, groups);
  }

  /**
   * Returns the same options for an operator of a host, who may act for all users. Only the
   * frontend of that host knows the key.
   */
  public ClientOptions withOperatorKey(String key) {
    return new ClientOptions(callTimeout, outboxPosts, "Operator " + key, trust, groups);
  }

  /**
   * Returns the same options with TLS. The frontend's certificate must come from an authority that
   * this machine trusts.
   */
  public ClientOptions withTls() {
    return withTrust(Trust.ofThisMachine());
  }

  /**
   * Returns the same options with TLS. The frontend's certificate must come from one of certain
   * authorities.
   *
   * @param authorities a file with their certificates, in PEM
   * @throws IOException if the file can't be read
   * @throws IllegalArgumentException if the file has no certificate
   */
  public ClientOptions withTls(Path authorities) throws IOException {
    return withTrust(Trust.in(authorities));
  }

  /**
   * Returns the same options without TLS, and with passwords and tokens for other machines. Anyone
   * on the network can read these. The hosts must allow it too, with {@code web.plaintext=yes}.
   */
  public ClientOptions withPlaintext() {
    return withTrust(Trust.THE_NETWORK);
  }

  /** Returns the same options with another way to accept frontends. */
  public ClientOptions withTrust(Trust other) {
    return new ClientOptions(callTimeout, outboxPosts, authorization, other, groups);
  }

  @Override
  public String toString() {
    return "ClientOptions[callTimeout=%s, outboxPosts=%d]".formatted(callTimeout, outboxPosts);
  }
}
