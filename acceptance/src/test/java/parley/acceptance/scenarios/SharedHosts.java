package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.Laboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.ProcessCounter;
import parley.acceptance.cluster.RealHosts;
import parley.common.config.ProcessKind;
import parley.frontend.fake.FakePushService;

/**
 * Three hosts for all scenarios of a class, one after the other. Whatever happens in them, there
 * are never more than ten processes, nor two of a role on a host, and logs say it in lines.
 */
abstract class SharedHosts implements Scenario {
  /** Each count reads files of every process on the machine, which slows the scenario. */
  private static final Duration COUNT_EVERY = Duration.ofMillis(300);

  /** Also matches the two lines above a trace, which name the logger and the exception. */
  private static final Pattern STACK_TRACE =
      Pattern.compile("(?m)(^.*\\n){0,2}(^\\tat .*\\n){1,8}");

  static LocalCluster hosts;
  private static FakePushService pushService;
  private ProcessCounter processCounter;

  @BeforeAll
  static void startHosts(TestInfo test) throws Exception {
    Class<?> scenarios = test.getTestClass().orElseThrow();
    // Clocks that can be set make each process slower.
    boolean setsClocks = scenarios.isAnnotationPresent(InLaboratory.class);
    Equipment equipment = setsClocks ? Equipment.PLAIN.withClocks() : Equipment.PLAIN;
    hosts = LocalCluster.create(RealHosts.home(), Network.ofThisProcess(), equipment);
    pushService = new FakePushService();
    hosts.addSettings("push.local=" + pushService.origin());
    if (hosts.wires().isPresent()) {
      hosts.addSettings(Laboratory.PLAINTEXT_HOSTS);
    }
    hosts.start();
  }

  @AfterAll
  static void stopHosts() {
    hosts.close();
    pushService.close();
  }

  @BeforeEach
  void awaitPeace() {
    PATIENCE.await("all hosts serve", hosts::serving);
    processCounter = new ProcessCounter(hosts, COUNT_EVERY);
  }

  @AfterEach
  void endCensus() throws IOException {
    processCounter.close();
    processCounter.requireNoViolation();
  }

  // Nothing that happens to hosts here is beyond what a line can say to an operator.
  @AfterEach
  void noLogHasAStackTrace() throws IOException {
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      for (ProcessKind processKind : ProcessKind.values()) {
        assertThat(STACK_TRACE.matcher(Files.readString(hosts.log(processKind, host))).results())
            .as("stack traces in the log of the %s of host %d", processKind.label(), host)
            .map(MatchResult::group)
            .isEmpty();
      }
    }
  }

  @Override
  public final LocalCluster hosts() {
    return hosts;
  }

  /** Returns the stand-in that the hosts may call as a push service. */
  public final FakePushService pushService() {
    return pushService;
  }
}
