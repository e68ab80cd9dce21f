package parley.client.cli.shared;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import parley.client.v1.Community.Overview;
import parley.client.v1.Community.Standing;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.common.config.OperatorKey;
import picocli.CommandLine.Mixin;

/**
 * Chooses with which identity a command connects: a saved token, the key of a host, or none. It
 * asks the cluster only if there is a choice. If no identity fits, the command connects without
 * one, and the cluster's refusal says what is missing.
 */
public final class Callers {

  @Mixin private ClusterOption cluster;

  public ClusterOption cluster() {
    return cluster;
  }

  /** Returns what the community tells a client. */
  public static Overview overview(ParleyClient client)
      throws InterruptedException, ParleyException {
    return ParleyClient.await(client.community().overview());
  }

  /** Connects as an operator. Empty unless this process may read the key of a host. */
  public Optional<ParleyClient> operator()
      throws IOException, InterruptedException, ParleyException {
    List<OperatorKey> keys = cluster.keys();
    if (keys.size() < 2) {
      return keys.stream().findFirst().map(cluster::connectWith);
    }
    // Several hosts share this machine, and some of them may be stopped.
    String serving;
    try (ParleyClient any = cluster.connectTo(keys.stream().map(OperatorKey::frontend).toList())) {
      overview(any);
      serving = any.frontend().map(String::valueOf).orElse("");
    }
    return Optional.of(
        cluster.connectWith(
            keys.stream()
                .filter(key -> key.frontend().equals(serving))
                .findFirst()
                .orElse(keys.get(0))));
  }

  /**
   * Connects for a command that reads what all members may read. If one user is signed in here,
   * that user reads, so that blocks hold. Otherwise a closed community takes the key, or else the
   * newest token that works.
   */
  public ParleyClient reader() throws IOException, InterruptedException, ParleyException {
    List<String> tokens = cluster.tokens();
    ParleyClient usual =
        tokens.size() == 1 ? cluster.connectWith(tokens.get(0)) : cluster.connect();
    if (tokens.size() < 2 && cluster.keys().isEmpty() || keepIf(usual, Overview::callerMayRead)) {
      return usual;
    }
    Optional<ParleyClient> host = operator();
    return host.isPresent()
        ? host.get()
        : signedIn(Overview::callerMayRead).orElseGet(cluster::connect);
  }

  /**
   * Connects for a command that reads what only one user may read. On a host of a closed community,
   * the key stands in for the user's token.
   */
  public ParleyClient readerAs(String user)
      throws IOException, InterruptedException, ParleyException {
    ParleyClient own = cluster.connectAs(user);
    if (cluster.keys().isEmpty() || keepIf(own, Overview::callerMayRead)) {
      return own;
    }
    return operatorOr(user);
  }

  /**
   * Connects for a command that reads one post. If several users are signed in here and the {@link
   * #reader} does not find the post, it may be in a group. Then the first user who finds it reads.
   */
  public ParleyClient readerOf(long post)
      throws IOException, InterruptedException, ParleyException {
    List<String> tokens = cluster.tokens();
    if (tokens.size() > 1 && !finds(reader(), post)) {
      for (String token : tokens) {
        if (finds(cluster.connectWith(token), post)) {
          return cluster.connectWith(token);
        }
      }
    }
    return reader();
  }

  /** Looks for a post, and closes the client. */
  private static boolean finds(ParleyClient client, long post)
      throws InterruptedException, ParleyException {
    try (client) {
      return ParleyClient.await(client.conversations("").post(post)).isPresent();
    } catch (ParleyException e) {
      if (e.kind() == ParleyException.Kind.NOT_SIGNED_IN
          || e.kind() == ParleyException.Kind.REFUSED) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Connects for a user's change that can't be undone. Without a token, only a frontend on this
   * machine accepts it, so a command on a host avoids the others.
   */
  public ParleyClient ownerAs(String user) throws IOException {
    return cluster.isSignedIn(user) ? cluster.connectAs(user) : nearby();
  }

  /** Returns whether a change was refused because it can't be undone, and came from elsewhere. */
  public static boolean needsProof(ParleyException refusal) {
    return refusal.reason().filter("PROOF_REQUIRED"::equals).isPresent();
  }

  /** Connects without an identity, to a frontend on this machine if it has the key of one. */
  public ParleyClient nearby() throws IOException {
    List<String> own = cluster.keys().stream().map(OperatorKey::frontend).toList();
    return own.isEmpty() ? cluster.connect() : cluster.connectTo(own);
  }

  /** Connects with a user's token if it works, and else as an operator. */
  public ParleyClient userOrOperator(String user)
      throws IOException, InterruptedException, ParleyException {
    if (cluster.keys().isEmpty()) {
      return cluster.connectAs(user);
    }
    Optional<ParleyClient> own = own(user);
    return own.isPresent() ? own.get() : operatorOr(user);
  }

  /** Connects with a user's token if it works, and else as an operator or an administrator. */
  public ParleyClient userOrAdministrator(String user)
      throws IOException, InterruptedException, ParleyException {
    Optional<ParleyClient> found = own(user);
    found = found.isPresent() ? found : findAdministrator();
    return found.isPresent() ? found.get() : cluster.connectAs(user);
  }

  /**
   * Connects as an operator, or else as an administrator who is signed in here.
   *
   * @throws UserError if the caller is neither
   */
  public ParleyClient administrator()
      throws IOException, InterruptedException, ParleyException, UserError {
    Optional<ParleyClient> found = findAdministrator();
    if (found.isEmpty()) {
      throw new UserError(
          "only an operator or an administrator can do this. %s. Or sign in with parley account NAME%s"
              .formatted(cluster.whyNoKey(), cluster.typedServer()));
    }
    return found.get();
  }

  /** Does the same as {@link #administrator}, and is empty if the caller is neither. */
  public Optional<ParleyClient> findAdministrator()
      throws IOException, InterruptedException, ParleyException {
    // The key comes first, because it may do more.
    Optional<ParleyClient> host = operator();
    return host.isPresent() ? host : signedIn(seen -> seen.callerIs(Standing.ADMINISTRATOR));
  }

  /** Connects as {@link #administrator} does, or else as staff who is signed in here. */
  public ParleyClient administratorOrStaff()
      throws IOException, InterruptedException, ParleyException, UserError {
    Optional<ParleyClient> found = findAdministrator();
    found = found.isPresent() ? found : signedIn(Overview::callerIsStaff);
    return found.isPresent() ? found.get() : administrator();
  }

  /** Tells whether this process may read the key of a host. */
  public boolean isOperator() throws IOException {
    return !cluster.keys().isEmpty();
  }

  private ParleyClient operatorOr(String user)
      throws IOException, InterruptedException, ParleyException {
    Optional<ParleyClient> host = operator();
    return host.isPresent() ? host.get() : cluster.connectAs(user);
  }

  private Optional<ParleyClient> own(String user)
      throws IOException, InterruptedException, ParleyException {
    return first(cluster.token(user).stream().toList(), seen -> seen.standing().isPresent());
  }

  private Optional<ParleyClient> signedIn(Predicate<Overview> fits)
      throws IOException, InterruptedException, ParleyException {
    return first(cluster.tokens(), fits);
  }

  private Optional<ParleyClient> first(List<String> tokens, Predicate<Overview> fits)
      throws InterruptedException, ParleyException {
    for (String token : tokens) {
      ParleyClient client = cluster.connectWith(token);
      if (keepIf(client, fits)) {
        return Optional.of(client);
      }
    }
    return Optional.empty();
  }

  /** Closes a client unless it fits. */
  private static boolean keepIf(ParleyClient client, Predicate<Overview> fits)
      throws InterruptedException, ParleyException {
    boolean kept = false;
    try {
      kept = fits.test(overview(client));
      return kept;
    } finally {
      if (!kept) {
        client.close();
      }
    }
  }
}
