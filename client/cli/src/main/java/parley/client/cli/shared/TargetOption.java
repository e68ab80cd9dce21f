package parley.client.cli.shared;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.client.ServerAddress;
import parley.client.Trust;
import parley.client.v1.ClientOptions;
import parley.client.v1.Frontends;
import parley.client.v1.ParleyException;
import parley.common.FileProblem;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.OperatorKey;
import parley.common.config.UnfinishedMove;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that name a cluster. Every command that connects to frontends has all of them. */
public final class TargetOption {

  @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
  private CommandLine.Model.CommandSpec spec;

  @Option(
      names = "--server",
      paramLabel = "TARGET",
      description =
          "The frontends: HOST[:PORT],… (default port 3055), or"
              + " zk://HOST:2181,…/parley/services/frontend. "
              + DefaultCluster.HELP)
  private String server;

  @Option(
      names = "--conf",
      paramLabel = "DIR",
      description = "Instead of --server: the folder with the cluster's zoo.cfg and parley.conf.")
  private Path conf;

  @Mixin private OperatorOption operator;
  @Mixin private TlsOption tls;

  /** Null until the first call of {@link #target}. */
  private String target;

  /** Returns the options that make another command talk to the same cluster, after a space. */
  public static String typed(CommandLine.ParseResult parsed) {
    return first(parsed, "--server", "--conf", "--data")
        + first(parsed, "--tls-ca", "--tls", "--plaintext");
  }

  private static String first(CommandLine.ParseResult parsed, String... names) {
    return Stream.of(names)
        .filter(parsed::hasMatchedOption)
        .findFirst()
        .map(name ->
            parsed.matchedOption(name).arity().max() == 0
                ? " " + name
                : " " + name + " " + parsed.matchedOption(name).stringValues().get(0))
        .orElse("");
  }

  /** Decides which servers are accepted as frontends. */
  public Trust trust() {
    return tls.trust();
  }

  /**
   * Returns the frontends, for a command that asks each of them. Looks up a target such as {@code
   * zk://…}.
   *
   * @throws ParleyException if the lookup finds no frontend
   * @throws UserError if the configuration or the environment can't be used
   */
  public List<ServerAddress> discover(Duration timeout)
      throws InterruptedException, ParleyException, UserError {
    String text = readableTarget();
    try {
      return ServerAddress.isList(text)
          ? ServerAddress.parseList(text, tls.port())
          : Frontends.find(text, ClientOptions.DEFAULT.withTrust(trust()).withCallTimeout(timeout));
    } catch (IllegalArgumentException e) {
      throw unusable(e);
    }
  }

  /** Returns the names under which keys and tokens for these frontends may be stored. */
  public Set<String> names(List<ServerAddress> frontends) throws UserError {
    return Stream.concat(
            frontends.stream().map(ServerAddress::toString), Stream.of(readableTarget()))
        .collect(Collectors.toSet());
  }

  private String readableTarget() throws UserError {
    try {
      return target();
    } catch (ConfigException e) {
      throw new UserError(e.getMessage(), e);
    }
  }

  /** Returns the error for a mistake in the environment. A typed mistake is wrong usage instead. */
  private UserError unusable(IllegalArgumentException mistake) {
    if (server != null) {
      throw new ParameterException(spec.commandLine(), problem(mistake), mistake);
    }
    return new UserError(problem(mistake), mistake);
  }

  /** Finds the keys of these frontends, as far as this process may read them. */
  public List<OperatorKey> keys(Set<String> frontends) throws IOException {
    return operator.keys().stream().filter(key -> frontends.contains(key.frontend())).toList();
  }

  /**
   * Returns what to do if a move to three machines has not finished in the configuration in use.
   */
  public Optional<String> unfinishedMove() {
    DefaultCluster usual = DefaultCluster.ofThisProcess();
    if (server != null || (conf == null && !usual.variable().isEmpty())) {
      return Optional.empty();
    }
    try {
      return UnfinishedMove.advice(
          conf == null ? usual.config() : ClusterConfig.loadForClient(conf));
    } catch (ConfigException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** See {@link OperatorOption#whyNoKey}. */
  String whyNoKey(Set<String> frontends) throws IOException {
    return operator.whyNoKey(frontends);
  }

  /** Describes a mistake in the {@link #target}, and names where it came from. */
  String problem(IllegalArgumentException mistake) {
    return (server == null ? DefaultCluster.VARIABLE : "--server") + ": " + mistake.getMessage();
  }

  /** Returns the frontends in the form of {@code --server}. */
  String target() throws ConfigException {
    if (target == null) {
      target = choose();
    }
    return target;
  }

  private String choose() throws ConfigException {
    if (server != null && conf != null) {
      throw new ParameterException(
          spec.commandLine(), "--server and --conf both name a cluster; give only one of them");
    } else if (server != null) {
      return server;
    } else if (conf != null) {
      return DefaultCluster.frontends(ClusterConfig.loadForClient(conf), tls);
    }
    DefaultCluster usual = DefaultCluster.ofThisProcess();
    String frontends = usual.frontends(tls);
    // A key names the plaintext port of its frontend.
    boolean dataMayChoose = operator.isGiven() && usual.variable().isEmpty() && !tls.isGiven();
    return dataMayChoose ? hostsInDataOr(frontends) : frontends;
  }

  /** Returns the hosts in the data folder, unless they belong to the default cluster. */
  private String hostsInDataOr(String frontends) throws ConfigException {
    try {
      List<OperatorKey> keys = operator.keys();
      return keys.isEmpty() || !keys(Set.copyOf(List.of(frontends.split(",")))).isEmpty()
          ? frontends
          : keys.stream().map(OperatorKey::frontend).collect(Collectors.joining(","));
    } catch (IOException e) {
      throw new ConfigException("--data: " + FileProblem.words(e));
    }
  }
}
