package parley.acceptance.scenarios;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;

/** What {@code parley status --json} says, as somebody's script would read it. */
record StatusReport(int exitStatus, Optional<Integer> primary, List<JsonNode> hosts) {
  private static final Duration TIMEOUT = Duration.ofSeconds(120);

  /** The command's deadline includes the time in which its own new JVM loads gRPC. */
  private static final String ANSWER_S = "30";

  static StatusReport ask(LocalCluster hosts) throws IOException, InterruptedException {
    CommandRun.Result result =
        hosts
            .script(
                "parley",
                "status",
                "--conf",
                hosts.conf().toString(),
                "--json",
                "--timeout",
                ANSWER_S)
            .await(TIMEOUT);
    JsonNode cluster = new ObjectMapper().readTree(result.output());
    Optional<Integer> primary = Optional.ofNullable(cluster.get("primary")).map(JsonNode::asInt);
    List<JsonNode> rows =
        IntStream.range(0, LocalCluster.COUNT)
            .mapToObj(i -> cluster.required("hosts").required(i))
            .toList();
    return new StatusReport(result.status(), primary, rows);
  }

  /**
   * Returns the first report that meets a condition. A report shows one moment, and counts a
   * process as silent after half a second.
   */
  static StatusReport await(LocalCluster hosts, String what, Predicate<StatusReport> condition) {
    return Scenario.PATIENCE.awaitPresent(what, () -> Optional.of(ask(hosts)).filter(condition));
  }

  /** The hosts whose timeline service has answered. */
  List<Integer> reachable() {
    return IntStream.rangeClosed(1, LocalCluster.COUNT)
        .filter(host -> hosts.get(host - 1).required("reachable").asBoolean())
        .boxed()
        .toList();
  }
}
