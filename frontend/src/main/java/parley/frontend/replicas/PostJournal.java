package parley.frontend.replicas;

import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps posts that no client will resend in a memory-mapped file, from which the next frontend of
 * this host commits them if this process ends first (R11).
 *
 * <p>Each post's sequence is noted before the post is sent. The successor fences this producer,
 * learns its last executed sequence, and inherits exactly the posts beyond it. Example ({@code
 * JournaledPostsTest}):
 *
 * <ol>
 *   <li>Posts A and B have the sequences 7 and 8, and C has none yet. The process is killed.
 *   <li>The successor registers. From then on, no command of the old producer takes effect.
 *   <li>The primary reports that its last sequence was 7. The successor erases A, and sends B and
 *       C.
 * </ol>
 *
 * <p>The file is never synced. A power failure or a reverted disk can therefore leave it out of
 * date, and it may then show a committed post as unsent. The successor detects that, and drops the
 * posts instead of doubling them.
 *
 * <p>The file has a header of one disk sector, and a ring of records. Positions only grow, and
 * {@code head <= position of each post < tail}. The process may end between any two stores, so
 * their order matters. Owned by the loop.
 */
public final class PostJournal {
  /** The result of {@link #append} if the post must wait. */
  public static final long NO_ROOM = -1;

  private static final Logger LOG = LoggerFactory.getLogger(PostJournal.class);

  // The header's fields have eight bytes each.
  private static final int MAGIC_AT = 0;

  /** The producer whose sequences the records have. */
  private static final int OWNER_AT = 8;

  /** The owner's highest sequence for any command. It has sent no higher one. */
  private static final int ISSUED_AT = 16;

  /** At least the number of posts that the owner has not sent. */
  private static final int UNSENT_AT = 24;

  private static final int HEAD_AT = 32;
  private static final int TAIL_AT = 40;

  /** Counts the starts. The rest of the header has the producers of the newest ones. */
  private static final int STARTS_AT = 48;

  private static final int STARTERS_AT = 56;
  private static final int HEADER_BYTES = 512;
  private static final int STARTERS = (HEADER_BYTES - STARTERS_AT) / Long.BYTES;

  /** "ParleyJ1" in ASCII. */
  private static final long MAGIC = 0x5061726c65794a31L;

  // A record has its sequence (0 for none), its length, its checksum, and then the post.
  private static final int LENGTH_AT = 8;
  private static final int CHECKSUM_AT = 12;

  /** Records begin at multiples of this, so the ring's end never splits those three fields. */
  private static final int FRAME_BYTES = 16;

  private static final byte[] ZEROS = new byte[16 << 10];

  private final ByteBuffer file;
  private final int capacity;
  private final long producerId;
  private final CRC32C crc = new CRC32C();

  private Consumer<List<Kept>> heir = posts -> {};
  private boolean isTakenOver;
  private long inheritedEnd;
  private long issued;
  private long unsent;

  /** A post in the journal, and its place. */
  public record Kept(long position, byte[] post) {}

  /**
   * Opens a journal. It takes no post until this producer is registered.
   *
   * @param file a multiple of 16 bytes: zeros, or what an earlier process has left
   */
  public PostJournal(ByteBuffer file, long producerId) {
    this.file = file;
    this.capacity = file.capacity() - HEADER_BYTES;
    this.producerId = producerId;
    long bytes = tail() - head();
    if (file.getLong(MAGIC_AT) != MAGIC
        || head() < 0
        || bytes > capacity
        || (head() | tail()) % FRAME_BYTES != 0) {
      file.put(0, ZEROS, 0, HEADER_BYTES);
      store(MAGIC_AT, MAGIC);
    }
    long starts = file.getLong(STARTS_AT);
    store(STARTS_AT, starts + 1);
    store(STARTERS_AT + Math.floorMod(starts, STARTERS) * Long.BYTES, producerId);
  }

  /** Sets who gets the inherited posts, in their order. It is called once, also without any. */
  public void onTakenOver(Consumer<List<Kept>> listener) {
    heir = listener;
  }

  /** Returns whether an inherited post is neither committed nor refused yet. */
  public boolean hasInherited() {
    return head() < inheritedEnd;
  }

  /** Returns the producer whose last sequence {@link #takeOver} needs; 0 if there is none. */
  long predecessor() {
    return head() < tail() && !isTakenOver ? file.getLong(OWNER_AT) : 0;
  }

  /**
   * Keeps the posts that the log has not executed, and erases all others. Call it once, when this
   * producer is registered.
   *
   * @param replaced the producer that this one has fenced
   * @param lastSequences of that producer and of the {@link #predecessor}, if the log knows them
   */
  void takeOver(long replaced, Map<Long, Long> lastSequences) {
    List<Kept> missing = new ArrayList<>();
    if (head() < tail()) {
      Optional<List<Kept>> left = read().filter(posts -> isCurrent(posts, replaced, lastSequences));
      if (left.isEmpty()) {
        LOG.warn(
            "The last frontend has left hw2 posts, but the log cannot tell which of them it has."
                + " They are dropped, so that none appears twice. The usual causes are a power"
                + " failure, a reverted disk and a restore.");
      }
      for (Kept post : left.orElse(List.of())) {
        long sequence = sequence(post.position());
        if (sequence == 0 || sequence > lastSequences.get(predecessor())) {
          missing.add(post);
        } else {
          markErased(post.position());
        }
      }
    }
    keepOnly(missing);
    // Another producer's sequences must be gone before the records count as this one's.
    unsent = missing.size();
    store(UNSENT_AT, unsent);
    missing.forEach(post -> store(offset(post.position()), 0));
    store(OWNER_AT, producerId);
    store(ISSUED_AT, 0);
    isTakenOver = true;
    inheritedEnd = tail();
    heir.accept(missing);
  }

  /** Returns the posts that are not erased, or nothing if a record is damaged. */
  private Optional<List<Kept>> read() {
    List<Kept> posts = new ArrayList<>();
    for (long position = head(); position < tail(); position = next(position)) {
      int length = length(position);
      if (length < 0 || length > tail() - position - FRAME_BYTES) {
        return Optional.empty();
      }
      if (!isErased(position)) {
        byte[] post = new byte[length];
        int first = beforeEnd(position + FRAME_BYTES, length);
        file.get(offset(position + FRAME_BYTES), post, 0, first);
        file.get(HEADER_BYTES, post, first, length - first);
        if (file.getInt(offset(position) + CHECKSUM_AT) != checksum(position, post)) {
          return Optional.empty();
        }
        posts.add(new Kept(position, post));
      }
    }
    return Optional.of(posts);
  }

  /** Returns whether the file has seen all that this host's producers have sent. */
  private boolean isCurrent(List<Kept> posts, long replaced, Map<Long, Long> lastSequences) {
    long noted = file.getLong(ISSUED_AT);
    // A successor may have ended between its registration and its takeover.
    boolean isLastOwner =
        replaced == predecessor()
            || hasStarted(replaced) && lastSequences.getOrDefault(replaced, -1L) == 0;
    // The header and a record can be of different ages, because the kernel writes pages singly.
    long seemUnsent =
        posts.stream()
            .mapToLong(post -> sequence(post.position()))
            .filter(sequence -> sequence <= 0 || sequence > noted)
            .count();
    return isLastOwner
        && lastSequences.getOrDefault(predecessor(), Long.MAX_VALUE) <= noted
        && seemUnsent <= file.getLong(UNSENT_AT);
  }

  private boolean hasStarted(long producer) {
    return IntStream.range(0, STARTERS)
        .anyMatch(slot -> file.getLong(STARTERS_AT + slot * Long.BYTES) == producer);
  }

  /** Also erases the text of a record that the predecessor was just writing or erasing. */
  private void keepOnly(List<Kept> posts) {
    if (posts.isEmpty()) {
      rewind();
    }
    for (long position = head(); position < tail(); position = next(position)) {
      if (isErased(position)) {
        clear(position + FRAME_BYTES, length(position));
      }
    }
    for (long free = tail(), end = head() + capacity; free < end; ) {
      int bytes = beforeEnd(free, (int) Math.min(ZEROS.length, end - free));
      // Writing zeros over zeros would make the kernel write the whole file at each start.
      if (!file.slice(offset(free), bytes).equals(ByteBuffer.wrap(ZEROS, 0, bytes))) {
        clear(free, bytes);
      }
      free += bytes;
    }
    dropErased();
  }

  /** Adds a post, and returns its position or {@link #NO_ROOM}. */
  public long append(byte[] post) {
    long position = tail();
    long end = position + recordBytes(post.length);
    if (!isTakenOver || end - head() > capacity) {
      return NO_ROOM;
    }
    int at = offset(position);
    file.putLong(at, 0);
    file.putInt(at + LENGTH_AT, post.length);
    file.putInt(at + CHECKSUM_AT, checksum(position, post));
    int first = beforeEnd(position + FRAME_BYTES, post.length);
    file.put(offset(position + FRAME_BYTES), post, 0, first);
    file.put(HEADER_BYTES, post, first, post.length - first);
    store(ISSUED_AT, issued);
    store(UNSENT_AT, ++unsent);
    store(TAIL_AT, end);
    return position;
  }

  /** Notes a post's sequence. {@link #onIssued} must follow before the post is sent. */
  public void onSequence(long position, long sequence) {
    store(offset(position), sequence);
    unsent--;
  }

  /** Notes that the producer is about to send its commands up to this sequence. */
  public void onIssued(long sequence) {
    issued = sequence;
    // An empty journal is left alone, so that other writes never touch the file.
    if (head() < tail()) {
      store(ISSUED_AT, issued);
      store(UNSENT_AT, unsent);
    }
  }

  /** Erases a post that is committed or refused. */
  public void erase(long position) {
    boolean wasUnsent = sequence(position) == 0;
    markErased(position);
    clear(position + FRAME_BYTES, length(position));
    if (wasUnsent) {
      store(UNSENT_AT, --unsent);
    }
    dropErased();
  }

  private void dropErased() {
    long head = head();
    while (head < tail() && isErased(head)) {
      head = next(head);
    }
    if (head < tail()) {
      store(HEAD_AT, head);
    } else {
      rewind();
    }
  }

  /** Empties the ring and returns to its start, so that a light load uses only one page. */
  private void rewind() {
    long start = (Math.max(head(), tail()) + capacity - 1) / capacity * capacity;
    store(HEAD_AT, start);
    store(TAIL_AT, start);
  }

  /** The mark names its position, like the checksum, so that no older record can pass for it. */
  private void markErased(long position) {
    store(offset(position), ~position);
  }

  private boolean isErased(long position) {
    return sequence(position) == ~position;
  }

  private int checksum(long position, byte[] post) {
    crc.reset();
    crc.update(post);
    return (int) crc.getValue() ^ Long.hashCode(position);
  }

  private void clear(long position, int bytes) {
    for (int done = 0; done < bytes; ) {
      int piece = beforeEnd(position + done, Math.min(ZEROS.length, bytes - done));
      file.put(offset(position + done), ZEROS, 0, piece);
      done += piece;
    }
  }

  /** Stores a field after all earlier stores, and before all later ones. */
  private void store(int at, long value) {
    VarHandle.storeStoreFence();
    file.putLong(at, value);
    VarHandle.storeStoreFence();
  }

  private long head() {
    return file.getLong(HEAD_AT);
  }

  private long tail() {
    return file.getLong(TAIL_AT);
  }

  private long sequence(long position) {
    return file.getLong(offset(position));
  }

  private int length(long position) {
    return file.getInt(offset(position) + LENGTH_AT);
  }

  private long next(long position) {
    return position + recordBytes(length(position));
  }

  private static int recordBytes(int length) {
    return FRAME_BYTES + (length + FRAME_BYTES - 1) / FRAME_BYTES * FRAME_BYTES;
  }

  private int offset(long position) {
    return HEADER_BYTES + (int) (position % capacity);
  }

  /** Returns how many of these bytes lie before the ring wraps around. */
  private int beforeEnd(long position, int bytes) {
    return Math.min(bytes, file.capacity() - offset(position));
  }
}
