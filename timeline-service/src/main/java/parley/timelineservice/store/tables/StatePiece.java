package parley.timelineservice.store.tables;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import java.io.ByteArrayInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.Array;
import java.sql.SQLException;
import java.util.Arrays;
import parley.timelineservice.store.files.StorageFailure;

/**
 * Encodes the pieces of a state copy. Each has a kind, its content and a CRC-32C. Hosts of two
 * releases exchange them, so any change needs a new {@link #VERSION}.
 */
final class StatePiece {
  /** In the order in which they come. */
  enum Kind {
    /** The version, the formats of tables and log, and estimates: bytes, rows and commands. */
    BEGIN,
    /** Ranges of the {@link BatchFile}, each a position and bytes. A later one replaces another. */
    BYTES,
    /** A table's name, its number of columns, and values. */
    ROWS,
    /** The {@link AppliedState}, the size of the file, and the sums of erasures and state. */
    END
  }

  private enum Type {
    NULL,
    INT,
    LONG,
    BOOLEAN,
    TEXT,
    BYTES,
    ARRAY
  }

  static final int VERSION = 1;

  private static final Type[] TYPES = Type.values();

  private StatePiece() {}

  static ByteArrayDataOutput begin(Kind kind) {
    ByteArrayDataOutput piece = ByteStreams.newDataOutput();
    piece.writeByte(kind.ordinal());
    return piece;
  }

  static byte[] finish(ByteArrayDataOutput piece) {
    byte[] content = piece.toByteArray();
    return ByteBuffer.allocate(content.length + Integer.BYTES)
        .put(content)
        .putInt(BatchFile.sum(content))
        .array();
  }

  /** Verifies a piece, and returns it without its checksum. The kind's ordinal comes first. */
  static DataInputStream open(byte[] piece) {
    byte[] content = Arrays.copyOf(piece, Math.max(0, piece.length - Integer.BYTES));
    if (content.length == 0
        || ByteBuffer.wrap(piece).getInt(content.length) != BatchFile.sum(content)) {
      throw new StorageFailure("a piece of the copy differs from its checksum");
    }
    return new DataInputStream(new ByteArrayInputStream(content));
  }

  static void writeBytes(DataOutput out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  static byte[] readBytes(DataInput in) throws IOException {
    byte[] bytes = new byte[in.readInt()];
    in.readFully(bytes);
    return bytes;
  }

  /** Writes the value of a column, and returns about how many bytes that took. */
  static int writeValue(DataOutput out, Object value) throws IOException, SQLException {
    int bytes = Long.BYTES;
    if (value == null) {
      out.writeByte(Type.NULL.ordinal());
    } else if (value instanceof Integer number) {
      out.writeByte(Type.INT.ordinal());
      out.writeInt(number);
    } else if (value instanceof Long number) {
      out.writeByte(Type.LONG.ordinal());
      out.writeLong(number);
    } else if (value instanceof Boolean flag) {
      out.writeByte(Type.BOOLEAN.ordinal());
      out.writeBoolean(flag);
    } else if (value instanceof String text) {
      out.writeByte(Type.TEXT.ordinal());
      out.writeUTF(text);
      bytes += text.length();
    } else if (value instanceof byte[] binary) {
      out.writeByte(Type.BYTES.ordinal());
      writeBytes(out, binary);
      bytes += binary.length;
    } else if (value instanceof Array array) {
      Object[] elements = (Object[]) array.getArray();
      out.writeByte(Type.ARRAY.ordinal());
      out.writeInt(elements.length);
      for (Object element : elements) {
        bytes += writeValue(out, element);
      }
    } else {
      throw new StorageFailure("a state copy cannot hold a " + value.getClass().getName());
    }
    return bytes;
  }

  static Object readValue(DataInput in) throws IOException {
    return switch (TYPES[in.readByte()]) {
      case NULL -> null;
      case INT -> in.readInt();
      case LONG -> in.readLong();
      case BOOLEAN -> in.readBoolean();
      case TEXT -> in.readUTF();
      case BYTES -> readBytes(in);
      case ARRAY -> {
        Object[] elements = new Object[in.readInt()];
        for (int i = 0; i < elements.length; i++) {
          elements[i] = readValue(in);
        }
        yield elements;
      }
    };
  }
}
