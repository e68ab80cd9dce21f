package parley.client.cli.shared;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import parley.client.ServerAddress;
import parley.client.v1.ClientOptions;
import parley.client.v1.ParleyClient;
import parley.common.config.ConfigException;
import parley.common.config.OperatorKey;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that choose the cluster, and how long a command waits for it. */
public final class ClusterOption {

  @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
  private CommandLine.Model.CommandSpec spec;

  @Mixin private TargetOption target;

  @Option(
      names = "--timeout",
      defaultValue = "30",
      paramLabel = "SECONDS",
      converter = Seconds.class,
      description = "Give up after this many seconds without an answer (${DEFAULT-VALUE}).")
  private Duration timeout;

  /** Connects without a user. Prints changes of the connection on standard error. */
  public ParleyClient connect() {
    return telling(connect(target(), options()));
  }

  /** Connects without a user. {@code reader} receives a line for each change of the connection. */
  public ParleyClient connect(Consumer<String> reader) {
    return telling(connect(target(), options()), reader);
  }

  /**
   * Connects for a user, with the token that {@code parley account} has stored, if there is one.
   */
  public ParleyClient connectAs(String user) throws IOException {
    return telling(connectSilentlyAs(user));
  }

  /** Connects with a token. */
  public ParleyClient connectWith(String token) {
    return telling(connect(target(), options().withToken(token)));
  }

  /** Connects without a user to one of some frontends. */
  ParleyClient connectTo(List<String> frontends) {
    return telling(connect(String.join(",", frontends), options()));
  }

  /** Connects as an operator to the one frontend that knows the key. */
  ParleyClient connectWith(OperatorKey key) {
    return telling(connect(key.frontend(), options().withOperatorKey(key.key())));
  }

  /** Connects for a user. The caller must report changes of the connection. */
  public ParleyClient connectSilentlyAs(String user) throws IOException {
    return connect(target(), token(user).map(options()::withToken).orElse(options()));
  }

  /** Returns the addresses of the frontends, or the target if it is no list of addresses. */
  public Set<String> frontends() {
    String text = target();
    return !ServerAddress.isList(text)
        ? Set.of(text)
        : usable(() -> ServerAddress.parseList(text, target.trust().defaultPort())).stream()
            .map(ServerAddress::toString)
            .collect(Collectors.toSet());
  }

  /** Returns the options that make another command talk to the same cluster, after a space. */
  public String typedServer() {
    return TargetOption.typed(spec.commandLine().getParseResult());
  }

  /** Says why this process has no operator key for the cluster, and what to do. */
  public String whyNoKey() throws IOException {
    return target.whyNoKey(frontends());
  }

  List<OperatorKey> keys() throws IOException {
    return target.keys(frontends());
  }

  List<String> tokens() throws IOException {
    return TokenFile.ofThisUser().findAll(frontends());
  }

  /** Returns whether this machine has a token of the user. The token may have expired. */
  public boolean isSignedIn(String user) throws IOException {
    return token(user).isPresent();
  }

  Optional<String> token(String user) throws IOException {
    return TokenFile.ofThisUser().find(user, frontends());
  }

  private ClientOptions options() {
    return ClientOptions.DEFAULT.withCallTimeout(timeout).withTrust(target.trust()).withGroups();
  }

  private ParleyClient telling(ParleyClient client) {
    return telling(client, ErrorOutput.of(spec)::notice);
  }

  private static ParleyClient telling(ParleyClient client, Consumer<String> reader) {
    client.onConnection(new ConnectionNotices(reader));
    return client;
  }

  private ParleyClient connect(String frontends, ClientOptions options) {
    return usable(() -> ParleyClient.connect(frontends, options));
  }

  private String target() {
    try {
      return target.target();
    } catch (ConfigException e) {
      throw new CommandLine.ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private <T> T usable(Supplier<T> ofTarget) {
    try {
      return ofTarget.get();
    } catch (IllegalArgumentException e) {
      throw new CommandLine.ParameterException(spec.commandLine(), target.problem(e), e);
    }
  }

  public Duration timeout() {
    return timeout;
  }
}
