package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.Fault;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.Fault.Together;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.StoredPost;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;

/** Who can still be reached by somebody takes posts and delivers them, and no stream breaks. */
interface Cuts extends Scenario {
  Duration LONGER_THAN_ANY_TIMEOUT = Duration.ofSeconds(5);
  Duration BLINK = Duration.ofSeconds(1);

  /** Notes when the page first has an acknowledgement, and when it gets each live post. */
  String STOPWATCH =
      """
      const { hear } = await import('/base/events.js');
      window.seen = { live: [] };
      hear({
        posted: () => (seen.posted ??= Date.now()),
        live: ({ detail: { post } }) => post && seen.live.push({ text: post.text, time: Date.now() }),
      });
      """;

  @AfterAll
  static void endBrowsers() {
    Browser.quitIdle();
  }

  @Test
  default void aTabGoesOnWhenTheInterfaceOfItsHostGoesDown() throws Exception {
    for (String role : List.of("standby", "primary")) {
      for (boolean writes : List.of(true, false)) {
        int primary = hosts().awaitPrimary();
        int host = role.equals("primary") ? primary : next(primary);
        cutUnderTab(role + (writes ? "-writer" : "-reader"), host, writes);
      }
    }
  }

  /**
   * Posts right after the cut, and prints how long the tab waits.
   *
   * @param writes whether the tab posts itself. If not, only its stream can notice the cut
   */
  private void cutUnderTab(String user, int host, boolean writes) throws Exception {
    List<String> texts = List.of("before", "first", "second", "third");
    try (ParleyClient client = ParleyClient.connect(hosts().frontend(next(host)).toString());
        Reader tab = Reader.open(hosts().web(host), PATIENCE)) {
      ParleyClient.await(client.createUser(user));
      tab.signIn(user);
      tab.await("#connection[data-state=live]");
      PATIENCE.await(
          "the page knows the other hosts",
          () -> tab.run("return 'parley.hosts' in localStorage").equals(true));
      tab.awaitModules();
      tab.write(texts.get(0));
      tab.awaitRead(texts.subList(0, 1));
      PATIENCE.await(
          "the outbox is empty",
          () ->
              tab.run("return Object.keys(localStorage).join().includes('outbox.')").equals(false));
      assertThat(tab.runAsync(STOPWATCH)).isNull();
      if (writes) {
        tab.type(tab.composer() + " textarea", texts.get(1));
      }

      long cutMs = System.currentTimeMillis();
      ActiveFault active = inject(Kind.UNPLUG.of(host));
      try (Outbox elsewhere = client.outbox(user)) {
        if (writes) {
          tab.run("document.querySelector('main [data-composer] [data-action=post]').click()");
          texts.subList(2, texts.size()).forEach(tab::write);
        } else {
          for (String text : texts.subList(1, texts.size())) {
            elsewhere.post(text);
          }
        }
        PATIENCE.await(
            "the stream has brought the posts",
            () -> tab.run("return seen.live.length >= 3").equals(true));
        tab.awaitRead(Lists.reverse(texts));
      } finally {
        active.heal();
      }
      System.out.printf(
          "Interface down, %s:%s live posts again after %.1f s%n",
          user,
          writes ? " acknowledged after %.1f s,".formatted(seconds(tab, "posted", cutMs)) : "",
          seconds(tab, "live[0].time", cutMs));

      // The returning host must not add a copy.
      hosts().awaitServing();
      hosts().awaitLevel();
      assertThat(tab.run("return seen.live.map(post => post.text)"))
          .isEqualTo(texts.subList(1, texts.size()));
      assertThat(hosts().storedPosts(host))
          .filteredOn(post -> post.author().equals(user))
          .extracting(StoredPost::text)
          .isEqualTo(texts);
    }
  }

  private static double seconds(Reader tab, String moment, long sinceMs) {
    return (((Number) tab.run("return seen." + moment)).longValue() - sinceMs) / 1e3;
  }

  @Test
  default void cutBetweenPrimaryAndStandbyHurtsNobody() throws Exception {
    int primary = hosts().awaitPrimary();
    hurtsNobody(Kind.CUT.of(primary, next(primary)));
  }

  @Test
  default void cutBetweenTheStandbysHurtsNobody() throws Exception {
    int primary = hosts().awaitPrimary();
    hurtsNobody(Kind.CUT.of(next(primary), next(next(primary))));
  }

  @Test
  default void interfaceThatIsDownForASecondBreaksNoStream() throws Exception {
    int primary = hosts().awaitPrimary();
    for (int host : List.of(primary, next(primary))) {
      try (Conversation conversation = new Conversation(hosts(), PATIENCE, 1, 2, 3)) {
        ActiveFault active = inject(Kind.UNPLUG.of(host));
        long end = System.nanoTime() + BLINK.toNanos();
        while (System.nanoTime() - end < 0) {
          conversation.say(1);
          LockSupport.parkNanos(BLINK.toNanos() / 50);
        }
        active.heal();
        conversation.endAndCheck();
      }
    }
  }

  private void hurtsNobody(Fault fault) throws Exception {
    try (Conversation conversation = new Conversation(hosts(), PATIENCE, 1, 2, 3)) {
      ActiveFault active = inject(fault);
      long end = System.nanoTime() + LONGER_THAN_ANY_TIMEOUT.toNanos();
      while (System.nanoTime() - end < 0) {
        conversation.say(1);
        conversation.awaitHeard();
      }
      active.heal();
      conversation.endAndCheck();
    }
  }

  @Test
  default void whatAFrontendTookWhileItsHostWasCutOffIsDeliveredAfterwards() throws Exception {
    int host = hosts().awaitPrimary();
    try (Conversation conversation = new Conversation(hosts(), PATIENCE, 1, 2, 3)) {
      ActiveFault active =
          inject(new Together(Kind.CUT.of(host, next(host)), Kind.CUT.of(host, next(next(host)))));
      conversation.say(50);
      PATIENCE.await(
          "the others go on", () -> hosts().primary().filter(other -> other != host).isPresent());
      assertThat(conversation.allIsHeard()).isFalse();
      active.heal();
      conversation.endAndCheck();
    }
  }

  private int next(int host) {
    return host % LocalCluster.COUNT + 1;
  }
}
