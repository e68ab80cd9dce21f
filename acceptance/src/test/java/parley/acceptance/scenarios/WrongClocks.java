package parley.acceptance.scenarios;

import static java.net.http.HttpResponse.BodyHandlers.discarding;
import static java.time.format.DateTimeFormatter.RFC_1123_DATE_TIME;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ServiceProcess;
import parley.common.config.ProcessKind;

/** Whatever the clocks say: posts go on, nobody is taken for dead, and who is dead is replaced. */
interface WrongClocks extends Scenario {
  @Test
  default void clocksThatJumpDisturbNobody() throws Exception {
    int primary = hosts().awaitPrimary();
    List<ServiceProcess> before = hosts().processes();
    try (Conversation conversation = new Conversation(hosts(), PATIENCE, 1, 2, 3)) {
      for (int hours : List.of(10, -10)) {
        List<ActiveFault> activeFaults = new ArrayList<>();
        for (int host = 1; host <= LocalCluster.COUNT; host++) {
          activeFaults.add(inject(Kind.SET_CLOCK.of(host, hours)));
          talk(conversation);
        }
        awaitClusterTime(hours);
        for (ActiveFault active : activeFaults) {
          active.heal();
          talk(conversation);
        }
        awaitClusterTime(0);
      }
      conversation.endAndCheck();
    }
    assertThat(hosts().processes()).containsExactlyInAnyOrderElementsOf(before);
    assertThat(hosts().awaitPrimary()).isEqualTo(primary);
  }

  /** Replicas compare their clocks only every few seconds. */
  private void awaitClusterTime(int hoursAhead) {
    try (HttpClient http = HttpClient.newHttpClient()) {
      for (int host = 1; host <= LocalCluster.COUNT; host++) {
        var request = HttpRequest.newBuilder(URI.create("http://" + hosts().web(host) + "/"));
        PATIENCE.await(
            "the time at host %d is %+d h from the right one".formatted(host, hoursAhead),
            () -> {
              HttpHeaders headers = http.send(request.HEAD().build(), discarding()).headers();
              Instant told =
                  RFC_1123_DATE_TIME.parse(headers.firstValue("date").orElseThrow(), Instant::from);
              Instant wanted = Instant.now().plus(Duration.ofHours(hoursAhead));
              return Duration.between(wanted, told).abs().toMinutes() == 0;
            });
      }
    }
  }

  static void talk(Conversation conversation) throws Exception {
    for (int i = 0; i < 5; i++) {
      conversation.say(1);
      conversation.awaitHeard();
    }
  }

  @Test
  default void primaryDiesWhileItsClockIsBack() throws Exception {
    int primary = hosts().awaitPrimary();
    ActiveFault active = inject(Kind.SET_CLOCK.of(primary, -10));
    try (Conversation conversation = new Conversation(hosts(), PATIENCE, 1, 2, 3)) {
      ActiveFault death = inject(Kind.KILL.of(ProcessKind.TIMELINE_SERVICE, primary));
      conversation.say(1);
      conversation.awaitHeard();
      PATIENCE.await(
          "another is in its place",
          () -> !hosts().processes().containsAll(death.victims()) && hosts().serving());
      conversation.endAndCheck();
    }
    active.heal();
  }
}
