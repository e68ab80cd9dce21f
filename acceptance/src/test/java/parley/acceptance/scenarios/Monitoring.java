package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.acceptance.cluster.LocalCluster;

/** What hosts tell Prometheus is what the document says, and what rules and dashboard are about. */
interface Monitoring extends Scenario {
  Pattern TYPE = Pattern.compile("(?m)^# TYPE (\\w+) ");
  Pattern SILENT = Pattern.compile("(?m)^parley_up\\{.*} 0\\.0$");

  @Test
  default void eachHostTellsAllThatIsDocumentedAndNothingElse() throws Exception {
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      String metrics = wholeMetrics(hosts(), host);
      Set<String> told = new TreeSet<>();
      TYPE.matcher(metrics).results().forEach(type -> told.add(type.group(1)));
      assertThat(told).isEqualTo(MonitoringFiles.documented());
      assertThat(metrics)
          .contains("parley_up{process=\"coordinator\"} 1.0\n")
          .contains("parley_up{process=\"timeline-service\"} 1.0\n")
          .contains("parley_up{process=\"frontend\"} 1.0\n");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"alerts.yml", "dashboard.json"})
  default void onlyMetricsThatExistAreUsed(String file) throws IOException {
    assertThat(MonitoringFiles.usedBy(file)).isSubsetOf(MonitoringFiles.documented());
  }

  @Test
  default void prometheusOwnToolFindsNothingWrong(@TempDir Path folder) throws Exception {
    boolean isThere =
        Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(path -> Files.isExecutable(Path.of(path, "promtool")));
    assumeThat(isThere).as("promtool, of Debian's package prometheus").isTrue();
    Files.copy(MonitoringFiles.FOLDER.resolve("alerts.yml"), folder.resolve("alerts.yml"));
    Path tests = folder.resolve("alerts-test.yml");
    Files.copy(Monitoring.class.getResourceAsStream("alerts-test.yml"), tests);
    Path metrics = Files.writeString(folder.resolve("metrics"), wholeMetrics(hosts(), 1));
    promtool(Path.of("/dev/null"), "test", "rules", tests.toString());
    promtool(metrics, "check", "metrics");
  }

  private static void promtool(Path input, String... arguments) throws Exception {
    String[] command = new String[arguments.length + 1];
    command[0] = "promtool";
    System.arraycopy(arguments, 0, command, 1, arguments.length);
    Process tool =
        new ProcessBuilder(command).redirectInput(input.toFile()).redirectErrorStream(true).start();
    String said = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(tool.waitFor()).as(said).isZero();
  }

  /** One number of what a host tells Prometheus. */
  static double value(LocalCluster hosts, int host, String metric)
      throws IOException, InterruptedException {
    return metrics(hosts, host)
        .lines()
        .filter(line -> line.startsWith(metric + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(metric.length())))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Returns the metrics of a moment in which all processes of the host have answered. A frontend
   * leaves out the numbers of a process that is silent for half a second.
   */
  static String wholeMetrics(LocalCluster hosts, int host) {
    return PATIENCE.awaitPresent(
        "all processes of host %d answer for its metrics".formatted(host),
        () -> Optional.of(metrics(hosts, host)).filter(Monitoring::isWhole));
  }

  // The frontend asks the timeline service twice: for its state, and for its own metrics.
  private static boolean isWhole(String metrics) {
    return !SILENT.matcher(metrics).find()
        && metrics.contains("# TYPE parley_epoch ")
        && metrics.contains("# TYPE parley_batch_");
  }

  /** What a host tells Prometheus. */
  static String metrics(LocalCluster hosts, int host) throws IOException, InterruptedException {
    HttpResponse<String> answer =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(URI.create("http://" + hosts.web(host) + "/metrics"))
                    .build(),
                HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).isEqualTo(200);
    return answer.body();
  }
}
