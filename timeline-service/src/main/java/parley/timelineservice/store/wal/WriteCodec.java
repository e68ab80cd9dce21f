package parley.timelineservice.store.wal;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Write;

/** Encodes the core's writes for the {@link WriteAheadLog}: a kind, then its fields. */
public final class WriteCodec {

  private enum Kind {
    PROMISED,
    ACCEPTED,
    COMMITTED,
    COPIED,
    FORMED,
    BECAME_VOTER
  }

  private static final Kind[] KINDS = Kind.values();

  private WriteCodec() {}

  public static byte[] encode(List<Write> writes) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      for (Write write : writes) {
        encode(write, out);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("memory cannot fail", e);
    }
    return bytes.toByteArray();
  }

  private static void encode(Write write, DataOutputStream out) throws IOException {
    if (write instanceof Write.Promised w) {
      out.writeByte(Kind.PROMISED.ordinal());
      encode(w.epoch(), out);
    } else if (write instanceof Write.Accepted w) {
      out.writeByte(Kind.ACCEPTED.ordinal());
      out.writeLong(w.committedSlot());
      encode(w.slot(), w.epoch(), w.batch(), out);
    } else if (write instanceof Write.Committed w) {
      out.writeByte(Kind.COMMITTED.ordinal());
      out.writeLong(w.committedSlot());
    } else if (write instanceof Write.Copied w) {
      out.writeByte(Kind.COPIED.ordinal());
      encode(w.slot(), w.epoch(), w.batch(), out);
    } else if (write instanceof Write.Formed w) {
      out.writeByte(Kind.FORMED.ordinal());
      encode(w.founders(), out);
    } else if (write instanceof Write.BecameVoter w) {
      out.writeByte(Kind.BECAME_VOTER.ordinal());
      encode(w.promised(), out);
      encode(w.founders(), out);
    }
  }

  private static void encode(Epoch epoch, DataOutputStream out) throws IOException {
    out.writeLong(epoch.number());
    out.writeInt(epoch.host());
    out.writeLong(epoch.incarnation());
  }

  private static void encode(long slot, Epoch epoch, Batch batch, DataOutputStream out)
      throws IOException {
    out.writeLong(slot);
    encode(epoch, out);
    out.writeInt(batch.count());
    out.writeInt(batch.bytes().length);
    out.write(batch.bytes());
  }

  private static void encode(Map<Integer, Long> founders, DataOutputStream out) throws IOException {
    out.writeInt(founders.size());
    for (Map.Entry<Integer, Long> founder : founders.entrySet()) {
      out.writeInt(founder.getKey());
      out.writeLong(founder.getValue());
    }
  }

  /** Decodes the result of {@link #encode}, and nothing else. */
  public static List<Write> decode(byte[] bytes) {
    List<Write> writes = new ArrayList<>();
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      while (in.available() > 0) {
        writes.add(decode(in));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("memory cannot fail", e);
    }
    return writes;
  }

  private static Write decode(DataInputStream in) throws IOException {
    switch (KINDS[in.readByte()]) {
      case PROMISED:
        return new Write.Promised(epoch(in));
      case ACCEPTED:
        long committedSlot = in.readLong();
        return new Write.Accepted(in.readLong(), epoch(in), batch(in), committedSlot);
      case COMMITTED:
        return new Write.Committed(in.readLong());
      case COPIED:
        return new Write.Copied(in.readLong(), epoch(in), batch(in));
      case FORMED:
        return new Write.Formed(founders(in));
      default:
        return new Write.BecameVoter(epoch(in), founders(in));
    }
  }

  private static Epoch epoch(DataInputStream in) throws IOException {
    return new Epoch(in.readLong(), in.readInt(), in.readLong());
  }

  private static Batch batch(DataInputStream in) throws IOException {
    int count = in.readInt();
    return new Batch(count, in.readNBytes(in.readInt()));
  }

  private static Map<Integer, Long> founders(DataInputStream in) throws IOException {
    Map<Integer, Long> founders = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      founders.put(in.readInt(), in.readLong());
    }
    return founders;
  }
}
