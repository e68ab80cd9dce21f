package parley.frontend.replicas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.delivery.AppliedRun;
import parley.frontend.delivery.Backlog;
import parley.frontend.delivery.TimelineEvent;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.MemoryNetwork;
import parley.frontend.fake.Simulation;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.v1.timelines.HomeTimelineMessages;

/** When a replica fails, a reader of the log goes on at another one. */
class TailBacklogTest {
  private final List<Throwable> broken = new CopyOnWriteArrayList<>();
  private final MemoryNetwork network = new MemoryNetwork();
  private final FrontendLoop loop = new FrontendLoop(Simulation.platform(), 100, broken::add);
  private final List<AppliedRun> runs = new CopyOnWriteArrayList<>();
  @AutoClose private final FakeStore store = network.store();
  private ReplicaChannels channels;
  private Replicas replicas;
  private Backlog backlog;

  @BeforeEach
  void start() throws Exception {
    channels = network.channels(store.addresses());
    replicas = new Replicas(loop, 2, channels.byHost(), 1_000);
    EventDecoder decoder = new EventDecoder(new HomeTimelineMessages());
    backlog = new TailBacklog(loop, replicas, decoder);
    replicas.start();
    loop.start();
    store.createUsers("author");
    IntStream.range(0, 1_000).forEach(i -> store.post("author", Integer.toString(i)));
  }

  @AfterEach
  void stop() {
    loop.close();
    channels.close();
    assertThat(broken).isEmpty();
  }

  private List<String> texts() {
    return runs.stream()
        .flatMap(run -> run.events().stream())
        .map(event -> text((TimelineEvent.Posted) event))
        .toList();
  }

  private static String text(TimelineEvent.Posted post) {
    return new String(
        post.encoded(
            TimelineEvent.Posted.Encoding.HW2, (stored, group) -> stored.text().getBytes(UTF_8)),
        UTF_8);
  }

  @Test
  void readsOnAtAnotherReplicaFromWhereTheFirstOneFailed() {
    Backlog.Reader[] reader = new Backlog.Reader[1];
    loop.execute(() -> {
      reader[0] = backlog.open(2, runs::add, () -> broken.add(new AssertionError("data loss")));
      reader[0].next();
    });
    runUntil(() -> runs.size() == 1);
    store.stop(2);
    while (texts().size() < 1_000) {
      int before = runs.size();
      loop.execute(() -> reader[0].next());
      runUntil(() -> runs.size() > before);
    }
    assertThat(texts()).isEqualTo(IntStream.range(0, 1_000).mapToObj(Integer::toString).toList());
    loop.execute(() -> reader[0].close());
  }
}
