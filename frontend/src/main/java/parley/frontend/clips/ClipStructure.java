package parley.frontend.clips;

import com.google.protobuf.ByteString;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out from a few headers whether a file is complete, how long it plays, and which part of its
 * frames is visible. It decodes nothing, so it needs no sandbox. ffmpeg would accept most truncated
 * files as shorter ones.
 */
final class ClipStructure {
  /** Bounds the reads. Whatever lies beyond is left to the conversion. */
  private static final int HEADERS_MAX = 4_096;

  private static final int OGG_HEADER_BYTES = 27;
  private static final int OGG_PAGE_BYTES_MAX = OGG_HEADER_BYTES + 255 + 255 * 255;

  // The ids of WebM's elements.
  private static final int SEGMENT = 0x18538067;
  private static final int CLUSTER = 0x1f43b675;
  private static final int TRACKS = 0x1654ae6b;
  private static final int TRACK_ENTRY = 0xae;
  private static final int VIDEO = 0xe0;
  private static final int PIXEL_WIDTH = 0xb0;
  private static final int PIXEL_HEIGHT = 0xba;
  private static final int CROP_BOTTOM = 0x54aa;
  private static final int CROP_TOP = 0x54bb;
  private static final int CROP_LEFT = 0x54cc;
  private static final int CROP_RIGHT = 0x54dd;

  private final RandomAccessFile file;
  private final List<Video> videos = new ArrayList<>();
  private final Map<Integer, Double> videoElements = new HashMap<>();
  private ClipFormat format;
  private int headers;
  private boolean hasIndex;
  private boolean hasVideo;
  private double seconds;
  private long ticksPerSecond;

  // These describe the MP4 track that is being read.
  private boolean isEnabled;
  private long ticks;
  private String handler = "";
  private Video video = Video.UNKNOWN;

  /**
   * The values in the headers.
   *
   * @param format that of the content after any ID3 tags
   * @param hasVideo whether the duration is that of a video
   * @param seconds 0 if unknown
   * @param videos the video tracks in the file's order
   */
  record Summary(
      ClipFormat format,
      boolean isComplete,
      boolean hasVideo,
      double seconds,
      List<Video> videos) {}

  /** The size of a track's frames, and their visible area if the container declares one. */
  record Video(double pixels, Optional<Crop> crop) {
    static final Video UNKNOWN = new Video(0, Optional.empty());
  }

  /** An area in pixels. Its center lies {@code right} and {@code down} from that of the frame. */
  record Crop(double width, double height, double right, double down) {
    private Optional<Crop> ifValid() {
      return width >= 1 && height >= 1 ? Optional.of(this) : Optional.empty();
    }
  }

  private ClipStructure(RandomAccessFile file, ClipFormat format) {
    this.file = file;
    this.format = format;
  }

  static Summary of(Path path, ClipFormat format) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      ClipStructure found = new ClipStructure(file, format);
      boolean isComplete =
          switch (format) {
            case MP4 ->
                found.walkBoxes(0, file.length(), "")
                    && (found.hasIndex || found.headers > HEADERS_MAX);
            case WEBM -> found.walkElements(0, file.length(), 0);
            case WAV -> found.walkChunks();
            case OGG -> found.endsWithPage();
            case MP3, FLAC -> found.readFirstFrame();
            case AAC, AMR -> true;
          };
      return new Summary(found.format, isComplete, found.hasVideo, found.seconds, found.videos);
    } catch (EOFException e) {
      return new Summary(format, false, false, 0, List.of());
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
      if (!readBox(parent + "/" + type, at + size)) {
        return false;
      }
      at += size;
    }
    return true;
  }

  private boolean readBox(String path, long end) throws IOException {
    long start = file.getFilePointer();
    switch (path) {
      case "/moov", "/moov/trak/mdia" -> {
        hasIndex = true;
        return walkBoxes(start, end, path);
      }
      case "/moov/trak" -> {
        return readTrack(end, path);
      }
      case "/moov/mvhd" -> {
        file.skipBytes(file.readInt() >>> 24 == 1 ? 16 : 8);
        ticksPerSecond = readUnsigned();
      }
      case "/moov/trak/tkhd" -> {
        int versionAndFlags = file.readInt();
        boolean isWide = versionAndFlags >>> 24 == 1;
        isEnabled = (versionAndFlags & 1) != 0;
        file.skipBytes(isWide ? 24 : 16);
        ticks = isWide ? file.readLong() : file.readInt(); // -1 stands for an unknown duration.
      }
      case "/moov/trak/mdia/hdlr" -> {
        file.skipBytes(8);
        handler = readType();
      }
      // Players tolerate stray bytes from here on, so these do not make a file incomplete.
      case "/moov/trak/mdia/minf", "/moov/trak/mdia/minf/stbl" -> walkBoxes(start, end, path);
      case "/moov/trak/mdia/minf/stbl/stsd" -> {
        if (handler.equals("vide")) {
          readVideoEntry(start + 8, end);
        }
      }
      case "entry/clap" -> {
        Crop aperture = new Crop(readRatio(), readRatio(), readRatio(), readRatio());
        video = new Video(video.pixels(), aperture.ifValid());
      }
      default -> {}
    }
    return true;
  }

  private boolean readTrack(long end, String path) throws IOException {
    handler = "";
    video = Video.UNKNOWN;
    boolean isComplete = walkBoxes(file.getFilePointer(), end, path);
    if (handler.equals("vide")) {
      videos.add(video);
      hasVideo |= isEnabled;
    }
    if (isEnabled && handler.matches("vide|soun") && ticksPerSecond > 0) {
      seconds = Math.max(seconds, (double) ticks / ticksPerSecond);
    }
    return isComplete;
  }

  private void readVideoEntry(long start, long end) throws IOException {
    file.seek(start);
    long size = readUnsigned();
    file.seek(start + 32);
    double width = file.readUnsignedShort();
    video = new Video(width * file.readUnsignedShort(), Optional.empty());
    walkBoxes(start + 86, Math.min(start + size, end), "entry");
  }

  private double readRatio() throws IOException {
    double numerator = file.readInt();
    return numerator / Math.max(1, readUnsigned());
  }

  /** Reads WebM's elements before the first frame, and returns whether they end in their parent. */
  private boolean walkElements(long start, long end, int parent) throws IOException {
    for (long at = start; at < end && ++headers <= HEADERS_MAX; ) {
      file.seek(at);
      int id = (int) readMarkedNumber();
      long marked = readMarkedNumber();
      long marker = Long.highestOneBit(marked);
      long body = file.getFilePointer();
      // A recorder that cannot seek sets all bits of the size.
      at = marked == 2 * marker - 1 ? end : body + marked - marker;
      if (id == CLUSTER || at > end) {
        return at <= end;
      } else if (parent == 0 && id == SEGMENT) {
        // ffmpeg judges the inside, where it can skip stray bytes.
        walkElements(body, at, id);
        return true;
      } else if ((parent == SEGMENT && id == TRACKS) || (parent == TRACKS && id == TRACK_ENTRY)) {
        walkElements(body, at, id);
      } else if (parent == TRACK_ENTRY && id == VIDEO) {
        videoElements.clear();
        walkElements(body, at, id);
        videos.add(describeVideoElements());
      } else if (parent == VIDEO && at - body <= Long.BYTES) {
        videoElements.put(id, (double) readNumber(0, at - body));
      }
    }
    return true;
  }

  private Video describeVideoElements() {
    double width = videoElements.getOrDefault(PIXEL_WIDTH, 0.0);
    double height = videoElements.getOrDefault(PIXEL_HEIGHT, 0.0);
    double left = videoElements.getOrDefault(CROP_LEFT, 0.0);
    double right = videoElements.getOrDefault(CROP_RIGHT, 0.0);
    double top = videoElements.getOrDefault(CROP_TOP, 0.0);
    double bottom = videoElements.getOrDefault(CROP_BOTTOM, 0.0);
    Crop visible =
        new Crop(
            width - left - right, height - top - bottom, (left - right) / 2, (top - bottom) / 2);
    return new Video(
        width * height, visible.ifValid().filter(any -> left + right + top + bottom > 0));
  }

  /** Reads a number of up to eight bytes, whose first set bit marks its length. */
  private long readMarkedNumber() throws IOException {
    int first = file.readUnsignedByte();
    return readNumber(first, Integer.numberOfLeadingZeros(first | 1) - 24);
  }

  private long readNumber(long prefix, long bytes) throws IOException {
    long number = prefix;
    for (long i = 0; i < bytes; i++) {
      number = (number << 8) | file.readUnsignedByte();
    }
    return number;
  }

  /**
   * Finds the format and the duration after any ID3 tags. Returns whether anything follows them.
   */
  private boolean readFirstFrame() throws IOException {
    long at = 0;
    while (readType().startsWith("ID3") && ++headers <= HEADERS_MAX) {
      boolean hasFooter = (file.readShort() & 0x10) != 0;
      long size = 0;
      for (int i = 0; i < 4; i++) {
        size = (size << 7) | (file.readByte() & 0x7f);
      }
      at += size + (hasFooter ? 20 : 10);
      file.seek(at);
    }
    byte[] start = new byte[48];
    file.seek(at);
    boolean hasFrame = file.read(start) == start.length;
    ClipFormat found = ClipFormat.of(ByteString.copyFrom(start)).orElse(ClipFormat.MP3);
    if (found == ClipFormat.AAC) {
      format = found;
    } else if (found == ClipFormat.FLAC) {
      format = found;
      long rateAndSamples = ByteBuffer.wrap(start).getLong(18);
      seconds = (double) (rateAndSamples & 0xf_ffff_ffffL) / Math.max(1, rateAndSamples >>> 44);
    } else {
      seconds = mp3Seconds(start);
    }
    return hasFrame;
  }

  /** Most encoders write the number of frames into the first one. Returns 0 for the others. */
  private static double mp3Seconds(byte[] frame) {
    int version = (frame[1] >> 3) & 3; // 3 is MPEG-1. MPEG-2 halves its rates, and 2.5 again.
    int rateIndex = (frame[2] >> 2) & 3;
    boolean isMono = (frame[3] & 0xc0) == 0xc0;
    int tag = version == 3 ? (isMono ? 21 : 36) : (isMono ? 13 : 21);
    if (!new String(frame, tag, 4, StandardCharsets.ISO_8859_1).matches("Xing|Info")
        || (frame[tag + 7] & 1) == 0
        || rateIndex == 3) {
      return 0;
    }
    double rate = List.of(44_100, 48_000, 32_000).get(rateIndex);
    return ByteBuffer.wrap(frame).getInt(tag + 8) * ((version == 0 ? 2_304 : 1_152) / rate);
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
