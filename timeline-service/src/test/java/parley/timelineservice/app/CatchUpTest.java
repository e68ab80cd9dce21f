package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.host.PictureFolder;
import parley.proto.store.AddPicture;
import parley.proto.store.Entry;
import parley.proto.store.Picture;
import parley.timelineservice.replica.ReplicaStatus;

/** Replicas that were away, or lost their disk, come back while posts go on (R16). */
@Tag("system")
class CatchUpTest {

  /** Several chunks of copied slots. */
  private static final int POSTS_AWAY = 4_000;

  private static final String FILLER = "x".repeat(2_000);
  private static final int POSTS_AT_ONCE = 20;
  private static final int PAUSE_MS = 10;

  /** Within a replica's closeness and so many slots more, a primary offers it proposals. */
  private static final int CLOSE_SLOTS = 64;

  private static final int PIPELINE_SLOTS = 4;

  @TempDir Path folder;

  private final AtomicInteger posts = new AtomicInteger();
  private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
  private ThreeReplicas replicas;
  private Future<?> writing;

  @BeforeEach
  void startThreeReplicas() throws Exception {
    replicas = new ThreeReplicas(folder);
  }

  @AfterEach
  void stopAll() {
    writer.shutdownNow();
    replicas.close();
  }

  @Test
  void whoWasAwayAndWhoLostItsDiskCatchUpWhilePostsGoOn() throws Exception {
    replicas.begin();
    int away = replicas.awaitServing() % ThreeReplicas.COUNT + 1;
    writing = writer.scheduleWithFixedDelay(this::write, 0, PAUSE_MS, TimeUnit.MILLISECONDS);

    awaitPosts(POSTS_AT_ONCE);
    replicas.stop(away);
    awaitPosts(posts.get() + POSTS_AWAY);
    replicas.sent().watch(away);
    replicas.startHeld(away);
    itIsSentNoMoreThanItCanStore();
    replicas.get(away).disk().release();
    awaitTakesPart(away);

    replicas.stop(away);
    awaitPosts(posts.get() + POSTS_AT_ONCE);
    replicas.startWithEmptyFolder(away);
    awaitTakesPart(away);

    writing.cancel(false);
    writer.submit(() -> {}).get();
    everybodyGetsAPicture();
    everybodyHoldsThePosts();
  }

  /** One host has the file when the log names it. */
  private void everybodyGetsAPicture() throws Exception {
    byte[] file = new byte[300_000];
    String name = PictureFolder.nameOf(file);
    replicas.get(1).pictures().write(name, file);
    AddPicture picture =
        AddPicture.newBuilder()
            .setName("alice")
            .setAbout("")
            .setPicture(
                Picture.newBuilder().setFile(ByteString.copyFrom(HexFormat.of().parseHex(name))))
            .build();
    replicas.commit(Entry.newBuilder().setAddPicture(picture).build());
    for (LocalReplica replica : replicas.running()) {
      await().atMost(ThreeReplicas.PATIENCE).until(() -> replica.pictures().read(name).isPresent());
    }
  }

  /** Paced, so that what is tested does not depend on how fast the machine is. */
  private void write() {
    int first = posts.get();
    try {
      replicas.post(texts(first, first + POSTS_AT_ONCE).toArray(String[]::new));
    } catch (Exception e) {
      throw new AssertionError("post " + first + " was not committed", e);
    }
    posts.addAndGet(POSTS_AT_ONCE);
  }

  private static List<String> texts(int from, int to) {
    return IntStream.range(from, to).mapToObj(post -> post + FILLER).toList();
  }

  private void awaitPosts(int wanted) {
    await().atMost(ThreeReplicas.PATIENCE).until(() -> posts.get() >= wanted);
  }

  /**
   * Its disk stores nothing: it asks for one chunk behind the one that waits for the disk, and is
   * not offered what it could only heap up.
   */
  private void itIsSentNoMoreThanItCanStore() {
    await().atMost(ThreeReplicas.PATIENCE).until(() -> replicas.sent().fetches() > 0);
    awaitPosts(posts.get() + 2 * CLOSE_SLOTS * POSTS_AT_ONCE);
    assertThat(replicas.sent().fetches()).as("chunks asked for").isLessThanOrEqualTo(2);
    assertThat(replicas.sent().accepts()).as("proposals").isLessThanOrEqualTo(CLOSE_SLOTS);
  }

  /** It has applied what the primary has, votes, and writes what is proposed now. */
  private void awaitTakesPart(int host) {
    int before = posts.get();
    await()
        .atMost(ThreeReplicas.PATIENCE)
        .untilAsserted(() -> {
          ReplicaStatus primary = replicas.get(replicas.awaitServing()).loop().status();
          LocalReplica replica = replicas.get(host);
          ReplicaStatus status = replica.loop().status();
          replicas.nobodyHalted();
          assertThat(writing).as("posting goes on").isNotDone();
          assertThat(posts.get()).as("posts").isGreaterThan(before);
          assertThat(status.role()).as("role of %s", status).isIn("standby", "primary");
          assertThat(primary.committedSlot() - status.appliedSlot())
              .as("slots of %s that %s lacks", primary, status)
              .isLessThanOrEqualTo(PIPELINE_SLOTS);
          assertThat(replica.disk().accepted()).as("proposals written, %s", status).isPositive();
        });
  }

  private void everybodyHoldsThePosts() {
    for (int host = 1; host <= ThreeReplicas.COUNT; host++) {
      replicas.awaitTexts(host, texts(0, posts.get()));
    }
    await()
        .atMost(ThreeReplicas.PATIENCE)
        .until(() ->
            replicas.running().stream()
                    .map(replica -> replica.loop().status().appliedSlot())
                    .distinct()
                    .count()
                == 1);
    Set<Long> hashes =
        List.of(1, 2, 3).stream()
            .map(host -> replicas.stop(host).stateHash())
            .collect(Collectors.toSet());
    assertThat(hashes).as("state hashes").hasSize(1);
  }
}
