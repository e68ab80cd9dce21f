package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.timelineservice.store.StorageScript.Contents;
import parley.timelineservice.store.faults.LossyDisk;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.postings.PostingIndexTest;

/** A damaged file is told from a whole one at the start, in one line that says what to do. */
class DamagedFileTest {

  private static final int STEPS = 60;
  private static final int TRIES = 150;
  private static final List<String> DATA =
      List.of("timeline.mv.db", "timeline.entries", "timeline.log1", "timeline.log2");
  private static final String WATERMARK = "timeline.acknowledged";

  @TempDir Path folder;

  private Map<String, byte[]> whole;
  private Contents contents;
  private int mounts;

  /** What became of a damaged file. */
  private enum Verdict {
    NOTHING_LOST,
    RECOGNISED,
    SILENTLY_LOST
  }

  @BeforeEach
  void write() {
    try (LossyDisk disk = mount(Map.of())) {
      StorageScript script = StorageScript.after(5, 0);
      try (ReplicaStorage storage = StorageScript.open(disk)) {
        while (script.steps() < STEPS) {
          script.next().writeTo(storage);
        }
      }
      contents = script.contents();
      whole = disk.files();
    }
  }

  @Test
  @Tag("exhaustive")
  void damageIsRecognisedOrHasTouchedNothing() {
    Map<Verdict, Integer> verdicts = damageAtRandom();
    assertThat(verdicts).doesNotContainKey(Verdict.SILENTLY_LOST);
    assertThat(verdicts).containsKeys(Verdict.RECOGNISED, Verdict.NOTHING_LOST);
  }

  @Test
  void fileThatLostItsEndIsRecognised() {
    StorageScript script = StorageScript.after(5, STEPS);
    Map<String, byte[]> newer;
    try (LossyDisk disk = mount(whole)) {
      try (ReplicaStorage storage = StorageScript.open(disk)) {
        script.next().writeTo(storage);
      }
      newer = disk.files();
    }
    Map<String, byte[]> mixed = new TreeMap<>(whole);
    mixed.put(WATERMARK, newer.get(WATERMARK));
    assertThat(message(mixed)).contains("newest writes are lost");
    mixed.remove(WATERMARK);
    assertThat(verdict(mixed, 0)).as("without it").isEqualTo(Verdict.NOTHING_LOST);
  }

  @Test
  void diskThatCannotBeReadIsRecognised() {
    try (LossyDisk disk = mount(whole)) {
      disk.failReads();
      assertThat(failure(disk).getMessage()).doesNotContain("\n").contains("cannot be read");
    }
  }

  private Map<Verdict, Integer> damageAtRandom() {
    Map<Verdict, Integer> verdicts = new TreeMap<>();
    for (int seed = 0; seed < TRIES; seed++) {
      Map<String, byte[]> files = new TreeMap<>(whole);
      Random random = new Random(seed);
      String victim = DATA.get(seed % DATA.size());
      files.put(victim, damaged(whole.get(victim), random));
      verdicts.merge(verdict(files, seed), 1, Integer::sum);
    }
    return verdicts;
  }

  private static byte[] damaged(byte[] file, Random random) {
    byte[] bytes = file.clone();
    int from = random.nextInt(bytes.length);
    switch (random.nextInt(5)) {
      case 0 -> bytes[from] ^= (byte) (1 << random.nextInt(8));
      case 1 -> {
        return Arrays.copyOf(bytes, from);
      }
      case 2 ->
          Arrays.fill(bytes, from & -4096, Math.min(bytes.length, (from & -4096) + 4096), (byte) 0);
      case 3 -> {
        byte[] garbage = new byte[Math.min(512 * (1 + random.nextInt(64)), bytes.length - from)];
        random.nextBytes(garbage);
        System.arraycopy(garbage, 0, bytes, from, garbage.length);
      }
      default -> Arrays.fill(bytes, 0, 2 * 4096, (byte) 'x');
    }
    return bytes;
  }

  private Verdict verdict(Map<String, byte[]> files, int seed) {
    try (LossyDisk disk = mount(files);
        ReplicaStorage storage = StorageScript.open(disk)) {
      Contents found = PostingIndexTest.whenComplete(() -> Contents.of(storage));
      return found.equals(contents) ? Verdict.NOTHING_LOST : Verdict.SILENTLY_LOST;
    } catch (StorageFailure e) {
      assertThat(e.getMessage()).as("seed %d", seed).doesNotContain("\n");
      assertThat(e.damage()).as("seed %d", seed).isNotEqualTo(StorageFailure.Damage.NONE);
      return Verdict.RECOGNISED;
    }
  }

  private String message(Map<String, byte[]> files) {
    try (LossyDisk disk = mount(files)) {
      return failure(disk).getMessage();
    }
  }

  private static StorageFailure failure(LossyDisk disk) {
    try (ReplicaStorage storage = StorageScript.open(disk)) {
      throw new AssertionError("opened, with " + storage.durableState());
    } catch (StorageFailure e) {
      return e;
    }
  }

  private LossyDisk mount(Map<String, byte[]> files) {
    return LossyDisk.mount(folder.resolve("disk" + mounts++), files);
  }
}
