package parley.timelineservice.store.wal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;
import parley.timelineservice.store.files.Folder;
import parley.timelineservice.store.files.StorageFailure;

/**
 * Remembers how many records each replica had at least: this host's own, and any other that has
 * reported them (R17). So a replica that has lost its newest records is recognised. That can happen
 * in two ways. H2 silently opens the newest version that it finds in a damaged file. Or people have
 * restored the folder from an older copy.
 *
 * <p>The numbers have a file of their own. It is never synced, because that would double the cost
 * of each record. After a power cut it may lack the numbers of the last half minute. It never has
 * too high ones. Any thread may call it.
 */
public final class RollbackGuard implements AutoCloseable {

  /** As many replicas as a cluster has, and some that were replaced. */
  private static final int REPLICAS_MAX = 32;

  private static final int ENTRY_BYTES = 2 * Long.BYTES;

  private final FileChannel file;

  /** Records by incarnation. The replica that was not heard of for longest comes first. */
  private final Map<Long, Long> records =
      new LinkedHashMap<>(REPLICAS_MAX, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Long> eldest) {
          return size() > REPLICAS_MAX;
        }
      };

  public RollbackGuard(Folder folder, String name) throws IOException {
    file = folder.open(name);
    read();
  }

  /** Returns whether this host has never been part of a cluster. */
  public synchronized boolean isEmpty() {
    return records.isEmpty();
  }

  /** Returns how many records this incarnation had at least; 0 if unknown. */
  public synchronized long records(long incarnation) {
    return records.getOrDefault(incarnation, 0L);
  }

  /**
   * Checks that a replica holds all records that it has acknowledged.
   *
   * @throws StorageFailure if it has fewer
   */
  public void require(long incarnation, long found) {
    if (found < records(incarnation)) {
      throw StorageFailure.damagedState(
          "its newest writes are lost, it holds %d of %d that were acknowledged",
          found, records(incarnation));
    }
  }

  /** Notes that so many records are durable. The next {@link #save} writes this into the file. */
  public synchronized void heard(long incarnation, long durable) {
    records.merge(incarnation, durable, Math::max);
  }

  /** Writes the numbers. A disk that hangs here does not block {@link #heard}. */
  public void save() throws IOException {
    synchronized (file) {
      file.write(encode(), 0);
    }
  }

  private synchronized ByteBuffer encode() {
    ByteBuffer buffer = ByteBuffer.allocate(size(records.size()));
    buffer.putInt(records.size());
    records.forEach((incarnation, durable) -> buffer.putLong(incarnation).putLong(durable));
    return buffer.putInt(crc(buffer)).flip();
  }

  private void read() throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(size(REPLICAS_MAX));
    file.read(buffer, 0);
    int entries = buffer.getInt(0);
    if (entries < 1 || entries > REPLICAS_MAX) {
      return;
    }
    buffer.position(size(entries) - Integer.BYTES);
    if (buffer.getInt(buffer.position()) != crc(buffer)) {
      return;
    }
    buffer.position(Integer.BYTES);
    for (int i = 0; i < entries; i++) {
      records.put(buffer.getLong(), buffer.getLong());
    }
  }

  private static int size(int entries) {
    return Integer.BYTES + entries * ENTRY_BYTES + Integer.BYTES;
  }

  /** Returns the checksum of everything before the buffer's position. */
  private static int crc(ByteBuffer buffer) {
    CRC32C crc = new CRC32C();
    crc.update(buffer.array(), 0, buffer.position());
    return (int) crc.getValue();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
