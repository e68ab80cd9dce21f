package parley.frontend.clips;

import com.google.protobuf.ByteString;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out from a few headers whether a file is complete, how long it plays, and which part of its
 * frames is visible. It decodes nothing, so it needs no sandbox. ffmpeg would accept most truncated
 * files as shorter ones.
 *
 * <p>It also chooses the tracks of an MP4 or WebM file, and can hide the others.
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
  private static final int TRACK_TYPE = 0x83;
  private static final int CODEC_ID = 0x86;
  private static final int FLAG_DEFAULT = 0x88;
  private static final int VIDEO = 0xe0;
  private static final int PIXEL_WIDTH = 0xb0;
  private static final int PIXEL_HEIGHT = 0xba;
  private static final int CROP_BOTTOM = 0x54aa;
  private static final int CROP_TOP = 0x54bb;
  private static final int CROP_LEFT = 0x54cc;
  private static final int CROP_RIGHT = 0x54dd;

  /** WebM's type of a track with commands for a player, whose blocks ffmpeg skips. */
  private static final byte CONTROL_TRACK = 0x20;

  private static final int CODEC_ID_BYTES_MAX = 32;

  private final RandomAccessFile file;
  private final List<Track> tracks = new ArrayList<>();
  private final Map<Integer, Double> videoElements = new HashMap<>();
  private ClipFormat format;
  private int headers;
  private boolean hasIndex;
  private double seconds;
  private long ticksPerSecond;

  /** The track that is being read. */
  private Track track = new Track();

  private enum Kind {
    VIDEO,
    SOUND,
    OTHER
  }

  /** The headers of one track of an MP4 or WebM file. */
  private static final class Track {
    /** The positions of the bytes by which ffmpeg would choose a decoder. */
    final List<Long> labels = new ArrayList<>();

    Kind kind = Kind.OTHER;
    String codec = "";
    boolean isDefault = true;
    long ticks;
    Video video = Video.UNKNOWN;
  }

  /**
   * The values in the headers.
   *
   * @param format that of the content after any ID3 tags
   * @param hasVideo whether the duration is that of a video
   * @param seconds 0 if unknown
   * @param video describes the used video track
   */
  record Summary(
      ClipFormat format, boolean isComplete, boolean hasVideo, double seconds, Video video) {}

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
      return new ClipStructure(file, format).read();
    }
  }

  /**
   * Relabels a file's unused tracks as data, because ffmpeg opens a decoder for every other track.
   * Removing them would shift the samples in MP4's fragments. A second call changes nothing.
   */
  static Summary hideUnusedTracks(Path path, ClipFormat format) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      ClipStructure found = new ClipStructure(file, format);
      Summary summary = found.read();
      byte[] label =
          format == ClipFormat.MP4
              ? "free".getBytes(StandardCharsets.ISO_8859_1)
              : new byte[] {CONTROL_TRACK};
      List<Track> unused = new ArrayList<>(found.tracks);
      unused.removeAll(found.used());
      for (Track track : unused) {
        for (long at : track.labels) {
          file.seek(at);
          file.write(label);
        }
      }
      return summary;
    }
  }

  private Summary read() throws IOException {
    boolean isComplete;
    try {
      isComplete =
          switch (format) {
            case MP4 -> walkBoxes(0, file.length(), "") && (hasIndex || headers > HEADERS_MAX);
            case WEBM -> walkElements(0, file.length(), 0);
            case WAV -> walkChunks();
            case OGG -> endsWithPage();
            case MP3, FLAC -> readFirstFrame();
            case AAC, AMR -> true;
          };
    } catch (EOFException e) {
      isComplete = false;
    }
    if (ticksPerSecond > 0) {
      seconds =
          (double) used().stream().mapToLong(each -> each.ticks).reduce(0, Math::max)
              / ticksPerSecond;
    }
    Optional<Video> video = choose(Kind.VIDEO).map(shown -> shown.video);
    return new Summary(format, isComplete, video.isPresent(), seconds, video.orElse(Video.UNKNOWN));
  }

  private List<Track> used() {
    return Stream.concat(choose(Kind.VIDEO).stream(), choose(Kind.SOUND).stream()).toList();
  }

  /** Applies the rule of {@link ClipProbe}, which chooses among whatever is not hidden. */
  private Optional<Track> choose(Kind kind) {
    boolean needsDefault =
        format == ClipFormat.MP4
            && tracks.stream().anyMatch(each -> each.isDefault && each.kind != Kind.OTHER);
    return tracks.stream()
        .filter(each -> each.kind == kind && (each.isDefault || !needsDefault))
        .sorted(
            Comparator.comparing((Track each) -> !each.isDefault)
                .thenComparing(each -> !ClipEncoding.CODEC_LABELS.matcher(each.codec).lookingAt()))
        .findFirst();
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
        beginTrack();
        return walkBoxes(start, end, path);
      }
      case "/moov/mvhd" -> {
        file.skipBytes(file.readInt() >>> 24 == 1 ? 16 : 8);
        ticksPerSecond = readUnsigned();
      }
      case "/moov/trak/tkhd" -> {
        int versionAndFlags = file.readInt();
        boolean isWide = versionAndFlags >>> 24 == 1;
        track.isDefault = (versionAndFlags & 1) != 0;
        file.skipBytes(isWide ? 24 : 16);
        // -1 stands for an unknown duration.
        track.ticks = isWide ? file.readLong() : file.readInt();
      }
      case "/moov/trak/mdia/hdlr" ->
          track.kind =
              switch (readLabel(start + 8, end)) {
                case "vide" -> Kind.VIDEO;
                case "soun" -> Kind.SOUND;
                default -> Kind.OTHER;
              };
      // Players tolerate stray bytes from here on, so these do not make a file incomplete.
      case "/moov/trak/mdia/minf", "/moov/trak/mdia/minf/stbl" -> walkBoxes(start, end, path);
      case "/moov/trak/mdia/minf/stbl/stsd" -> {
        track.codec = readLabel(start + 12, end);
        if (track.kind == Kind.VIDEO) {
          readVideoEntry(start + 8, end);
        }
      }
      case "entry/clap" -> {
        Crop aperture = new Crop(readRatio(), readRatio(), readRatio(), readRatio());
        track.video = new Video(track.video.pixels(), aperture.ifValid());
      }
      default -> {}
    }
    return true;
  }

  private void beginTrack() {
    track = new Track();
    tracks.add(track);
  }

  /** Returns an empty text if the box ends too early. */
  private String readLabel(long at, long end) throws IOException {
    if (at + 4 > end) {
      return "";
    }
    track.labels.add(at);
    file.seek(at);
    return readType();
  }

  private void readVideoEntry(long start, long end) throws IOException {
    file.seek(start);
    long size = readUnsigned();
    file.seek(start + 32);
    double width = file.readUnsignedShort();
    track.video = new Video(width * file.readUnsignedShort(), Optional.empty());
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
      } else if (parent == SEGMENT && id == TRACKS) {
        walkElements(body, at, id);
      } else if (parent == TRACKS && id == TRACK_ENTRY) {
        beginTrack();
        walkElements(body, at, id);
      } else if (parent == TRACK_ENTRY) {
        readTrackElement(id, body, at);
      } else if (parent == VIDEO && at - body <= Long.BYTES) {
        videoElements.put(id, (double) readNumber(0, at - body));
      }
    }
    return true;
  }

  private void readTrackElement(int id, long start, long end) throws IOException {
    long bytes = end - start;
    boolean isNumber = bytes > 0 && bytes <= Long.BYTES;
    if (id == VIDEO) {
      videoElements.clear();
      walkElements(start, end, id);
      track.video = describeVideoElements();
    } else if (id == CODEC_ID && bytes > 0) {
      track.codec = readText((int) Math.min(bytes, CODEC_ID_BYTES_MAX));
    } else if (id == FLAG_DEFAULT && isNumber) {
      track.isDefault = readNumber(0, bytes) != 0;
    } else if (id == TRACK_TYPE && isNumber) {
      long type = readNumber(0, bytes);
      track.kind = type == 1 ? Kind.VIDEO : type == 2 ? Kind.SOUND : Kind.OTHER;
      track.labels.add(end - 1);
    }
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
    return readText(4);
  }

  private String readText(int bytes) throws IOException {
    byte[] text = new byte[bytes];
    file.readFully(text);
    return new String(text, StandardCharsets.ISO_8859_1);
  }
}
