package parley.frontend.clips;

import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Finds out from a few headers whether a file is complete, and how long it plays. It decodes
 * nothing, so it needs no sandbox. ffmpeg would accept most truncated files as shorter ones.
 */
final class ClipStructure {
  /** Bounds the reads. Whatever lies beyond is left to the conversion. */
  private static final int HEADERS_MAX = 4_096;

  private static final int OGG_HEADER_BYTES = 27;
  private static final int OGG_PAGE_BYTES_MAX = OGG_HEADER_BYTES + 255 + 255 * 255;

  private final RandomAccessFile file;
  private int headers;
  private boolean hasIndex;
  private boolean hasVideo;
  private double seconds;

  /**
   * The values in the headers.
   *
   * @param seconds 0 if unknown
   */
  record Summary(boolean isComplete, boolean hasVideo, double seconds) {}

  private ClipStructure(RandomAccessFile file) {
    this.file = file;
  }

  static Summary of(Path path, ClipFormat format) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      ClipStructure found = new ClipStructure(file);
      boolean isComplete =
          switch (format) {
            case MP4 ->
                found.walkBoxes(0, file.length(), "")
                    && (found.hasIndex || found.headers > HEADERS_MAX);
            case WAV -> found.walkChunks();
            case OGG -> found.endsWithPage();
            case WEBM, MP3 -> true;
          };
      return new Summary(isComplete, found.hasVideo, found.seconds);
    } catch (EOFException e) {
      return new Summary(false, false, 0);
    }
  }

  /** Returns whether MP4's boxes end within their parent. */
  private boolean walkBoxes(long start, long end, String parent) throws IOException {
    for (long at = start; end - at >= 8 && ++headers <= HEADERS_MAX; ) {
      file.seek(at);
      long size = readUnsigned();
      String type = readType();
      size = size == 1 ? file.readLong() : size == 0 ? end - at : size;
      if (size < 8 || size > end - at) {
        // Some phones append data of their own, which is not a box.
        return hasIndex && parent.isEmpty() && !type.matches("mdat|moof");
      }
      String path = parent + "/" + type;
      switch (path) {
        case "/moov", "/moov/trak", "/moov/trak/mdia" -> {
          hasIndex = true;
          if (!walkBoxes(file.getFilePointer(), at + size, path)) {
            return false;
          }
        }
        case "/moov/mvhd" -> readDuration();
        case "/moov/trak/mdia/hdlr" -> {
          file.skipBytes(8);
          hasVideo |= readType().equals("vide");
        }
        default -> {}
      }
      at += size;
    }
    return true;
  }

  private void readDuration() throws IOException {
    boolean isWide = file.readInt() >>> 24 == 1;
    file.skipBytes(isWide ? 16 : 8);
    long ticksPerSecond = readUnsigned();
    long ticks = isWide ? file.readLong() : file.readInt(); // -1 stands for an unknown duration.
    seconds = ticks > 0 && ticksPerSecond > 0 ? (double) ticks / ticksPerSecond : 0;
  }

  /** Returns whether a WAV file has all its samples. */
  private boolean walkChunks() throws IOException {
    long bytesPerSecond = 0;
    for (long at = 12; ++headers <= HEADERS_MAX; ) {
      file.seek(at);
      String type = readType();
      long size = Integer.toUnsignedLong(Integer.reverseBytes(file.readInt()));
      if (type.equals("fmt ")) {
        file.skipBytes(8);
        bytesPerSecond = Integer.reverseBytes(file.readInt());
      } else if (type.equals("data")) {
        // A recorder that cannot seek declares about 2 or 4 GB.
        boolean isDeclared = size < 0x7fff_0000L;
        seconds = isDeclared && bytesPerSecond > 0 ? (double) size / bytesPerSecond : 0;
        return !isDeclared || at + 8 + size <= file.length();
      }
      at += 8 + size + size % 2;
    }
    return true;
  }

  /** Returns whether an Ogg file's last page is whole. Not all recorders mark it as the last. */
  private boolean endsWithPage() throws IOException {
    byte[] bytes = new byte[(int) Math.min(file.length(), OGG_PAGE_BYTES_MAX)];
    file.seek(file.length() - bytes.length);
    file.readFully(bytes);
    String tail = new String(bytes, StandardCharsets.ISO_8859_1);
    int page = tail.lastIndexOf("OggS\0");
    int table = page + OGG_HEADER_BYTES;
    if (page < 0 || table > tail.length() || table + tail.charAt(table - 1) > tail.length()) {
      return false;
    }
    int body = table + tail.charAt(table - 1);
    return body + tail.substring(table, body).chars().sum() <= tail.length();
  }

  private long readUnsigned() throws IOException {
    return Integer.toUnsignedLong(file.readInt());
  }

  private String readType() throws IOException {
    byte[] type = new byte[4];
    file.readFully(type);
    return new String(type, StandardCharsets.ISO_8859_1);
  }
}
