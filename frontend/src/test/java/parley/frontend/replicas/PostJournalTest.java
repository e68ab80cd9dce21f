package parley.frontend.replicas;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The successor inherits the posts that the log lacks, and never one that it has. */
class PostJournalTest {
  private static final int SECTOR_BYTES = 512;
  private static final int FILE_BYTES = 8 * SECTOR_BYTES;
  private static final long FIRST = 0xF1;
  private static final long SECOND = 0xF2;
  private static final long THIRD = 0xF3;

  private static PostJournal registered(ByteBuffer file) {
    PostJournal journal = new PostJournal(file, FIRST);
    journal.takeOver(0, Map.of());
    return journal;
  }

  private static long append(PostJournal journal, String text) {
    return journal.append(text.getBytes(ISO_8859_1));
  }

  private static List<String> inherit(
      ByteBuffer file, long producer, long replaced, Map<Long, Long> lastSequences) {
    List<String> posts = new ArrayList<>();
    PostJournal journal = new PostJournal(file, producer);
    journal.onTakenOver(kept -> kept.forEach(it -> posts.add(new String(it.post(), ISO_8859_1))));
    journal.takeOver(replaced, lastSequences);
    return posts;
  }

  private static String text(ByteBuffer file) {
    return new String(file.array(), ISO_8859_1);
  }

  /** A frontend and its log, which take random steps. The file is saved after each. */
  private static final class Life {
    final ByteBuffer file = ByteBuffer.allocate(FILE_BYTES);
    final List<byte[]> versions = new ArrayList<>();
    final List<String> taken = new ArrayList<>();
    long executedSequence;
    int executedPosts;

    private final PostJournal journal = registered(file);
    private final ArrayDeque<Long> unsent = new ArrayDeque<>();
    private final Map<Long, Long> sent = new HashMap<>();
    private long issued;
    private long answered;

    Life(Random random) {
      for (int steps = 20 + random.nextInt(200); steps > 0; steps--) {
        switch (random.nextInt(5)) {
          case 0, 1 -> take("<" + taken.size() + "x".repeat(random.nextInt(400)) + ">");
          case 2 -> send(random.nextInt(4));
          case 3 -> execute(random.nextInt(4));
          default -> answer();
        }
        versions.add(file.array().clone());
      }
    }

    private void take(String post) {
      long position = append(journal, post);
      if (position != PostJournal.NO_ROOM) {
        taken.add(post);
        unsent.add(position);
      }
    }

    /** The submission ends with a command of another interface. */
    private void send(int posts) {
      for (int i = 0; i < posts && !unsent.isEmpty(); i++) {
        sent.put(++issued, unsent.peek());
        journal.onSequence(unsent.remove(), issued);
      }
      journal.onIssued(++issued);
    }

    private void execute(int commands) {
      for (int i = 0; i < commands && executedSequence < issued; i++) {
        executedPosts += sent.containsKey(++executedSequence) ? 1 : 0;
      }
    }

    private void answer() {
      while (answered < executedSequence) {
        Long position = sent.remove(++answered);
        if (position != null) {
          journal.erase(position);
        }
      }
    }

    List<String> missing() {
      return taken.subList(executedPosts, taken.size());
    }
  }

  @Test
  void afterAKillTheSuccessorInheritsExactlyTheMissingPosts() {
    for (long seed = 0; seed < 300; seed++) {
      Life life = new Life(new Random(seed));
      assertThat(inherit(life.file, SECOND, FIRST, Map.of(FIRST, life.executedSequence)))
          .as("seed %d", seed)
          .isEqualTo(life.missing());
      long texts = text(life.file).split("x{8,}>", -1).length - 1L;
      assertThat(texts).as("seed %d", seed).isLessThanOrEqualTo(life.missing().size());
    }
  }

  @Test
  void afterAPowerFailureTheSuccessorDoublesNothingAndLeavesNoGap() {
    int inherited = 0;
    for (long seed = 0; seed < 3_000; seed++) {
      Random random = new Random(seed);
      Life life = new Life(random);
      ByteBuffer disk = ByteBuffer.allocate(FILE_BYTES);
      for (int at = 0; at < FILE_BYTES; at += SECTOR_BYTES) {
        int age = random.nextBoolean() ? 0 : random.nextInt(20);
        disk.put(at, life.versions.get(life.versions.size() - 1 - age), at, SECTOR_BYTES);
      }
      List<String> posts = inherit(disk, SECOND, FIRST, Map.of(FIRST, life.executedSequence));
      assertThat(life.missing().stream().limit(posts.size()))
          .as("seed %d", seed)
          .containsExactlyElementsOf(posts);
      inherited += posts.size();
    }
    assertThat(inherited).isPositive();
  }

  @Test
  void aPostIsErasedAtOnceWhileAnOlderOneWaits() {
    ByteBuffer file = ByteBuffer.allocate(FILE_BYTES);
    PostJournal journal = registered(file);
    append(journal, "older");
    journal.erase(append(journal, "newer"));
    assertThat(text(file)).contains("older").doesNotContain("newer");
    assertThat(inherit(file, SECOND, FIRST, Map.of(FIRST, 0L))).containsExactly("older");
  }

  @Test
  void aSuccessorThatDiesRightAfterItsRegistrationLosesNothing() {
    ByteBuffer file = ByteBuffer.allocate(FILE_BYTES);
    append(registered(file), "kept");
    assertThat(new PostJournal(file, SECOND).predecessor()).isEqualTo(FIRST);
    assertThat(inherit(file, THIRD, SECOND, Map.of(FIRST, 0L, SECOND, 0L))).containsExactly("kept");
  }

  @Test
  void aLogThatDoesNotKnowThePredecessorGetsNoneOfItsPosts() {
    ByteBuffer file = ByteBuffer.allocate(FILE_BYTES);
    append(registered(file), "of another community");
    assertThat(inherit(file, SECOND, 0, Map.of())).isEmpty();
    assertThat(text(file)).doesNotContain("another");
  }

  @Test
  void aDamagedFileCostsOnlyItsOwnPosts() {
    for (long seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      ByteBuffer file = ByteBuffer.allocate(FILE_BYTES);
      append(registered(file), "kept");
      file.put(random.nextInt(64) + SECTOR_BYTES * random.nextInt(2), (byte) random.nextInt());

      PostJournal journal = new PostJournal(file, SECOND);
      journal.onTakenOver(kept -> kept.forEach(post -> journal.erase(post.position())));
      journal.takeOver(FIRST, Map.of(FIRST, 0L));
      append(journal, "new");
      assertThat(inherit(file, THIRD, SECOND, Map.of(SECOND, 0L)))
          .as("seed %d", seed)
          .containsExactly("new");
    }
  }
}
