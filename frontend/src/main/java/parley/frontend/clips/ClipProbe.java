package parley.frontend.clips;

import com.google.common.primitives.Doubles;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The report of ffprobe on a file. It is as untrusted as the file, so only numbers and known words
 * may get from here into a command.
 */
record ClipProbe(Properties report, ClipFormat format) {
  static final int STREAMS_MAX = 32;

  /** The value of ffprobe's {@code -show_entries}. */
  static final String ENTRIES =
      "format=start_time,duration:library_version=major"
          + ":stream=codec_type,codec_name,profile,level,pix_fmt,width,height,duration,"
          + "sample_aspect_ratio,avg_frame_rate,bit_rate,field_order,channels,color_range,"
          + "color_space,color_transfer,color_primaries"
          + ":stream_disposition=attached_pic,default:stream_side_data=rotation,displaymatrix,crop_top";

  /** Reads ffprobe's format {@code flat}. */
  static ClipProbe read(Path file, ClipFormat format) throws IOException {
    Properties report = new Properties();
    try (Reader in = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
      report.load(in);
    }
    return new ClipProbe(report, format);
  }

  /** One stream of the file. */
  record Track(ClipProbe probe, int index) {
    /** Returns an empty text for a missing entry. */
    String text(String entry) {
      return probe.text("streams.stream." + index + "." + entry);
    }

    boolean has(String entry, String... values) {
      return List.of(values).contains(text(entry));
    }

    double number(String entry) {
      return parse(text(entry));
    }

    /** Returns the angle in degrees; empty if the frames are shown as they are stored. */
    Optional<Double> rotation() {
      return sideData("rotation").map(ClipProbe::parse);
    }

    boolean isSideways() {
      return Math.abs(Math.round(rotation().orElse(0.0))) % 180 == 90;
    }

    /** Returns -1, 0 or 1 from the matrix that turns and mirrors the frames. */
    double matrix(int row, int column) {
      // Each row has a label and three numbers.
      return sideData("displaymatrix")
          .flatMap(
              rows -> Stream.of(rows.strip().split("\\s+")).skip(4L * row + column + 1).findFirst())
          .map(number -> Math.signum(parse(number)))
          .orElse(row == column ? 1.0 : 0.0);
    }

    /** Returns whether ffmpeg would apply the container's crop, as it does since 7.1. */
    boolean reportsCrop() {
      return sideData("crop_top").isPresent();
    }

    private boolean isDefault() {
      return has("disposition.default", "1");
    }

    private Optional<String> sideData(String entry) {
      return IntStream.range(0, STREAMS_MAX)
          .mapToObj(i -> text("side_data_list.side_data." + i + "." + entry))
          .filter(value -> !value.isEmpty())
          .findFirst();
    }
  }

  /** Returns the video stream that a player shows. */
  Optional<Track> video() {
    return choose("video");
  }

  Optional<Track> sound() {
    return choose("audio");
  }

  Stream<Track> used() {
    return Stream.concat(video().stream(), sound().stream());
  }

  /**
   * Prefers a default track, and among equals one that Parley decodes. In MP4, all other tracks are
   * disabled, which is how editors mute a video. Some writers enable no track at all.
   */
  private Optional<Track> choose(String type) {
    boolean needsDefault =
        format == ClipFormat.MP4 && tracks("video", "audio").anyMatch(Track::isDefault);
    return tracks(type)
        .filter(track -> track.isDefault() || !needsDefault)
        .min(
            Comparator.comparing((Track track) -> !track.isDefault())
                .thenComparing(track -> !ClipEncoding.decodes(track))
                .thenComparingInt(Track::index));
  }

  /** Returns whether the report is from ffmpeg 7 or newer, by the version of libavutil. */
  boolean isFromFfmpeg7() {
    return parse(text("library_versions.library_version.0.major")) >= 59;
  }

  /** Returns the duration that the file declares; 0 if it declares none, as browsers' WebM. */
  double seconds() {
    return used()
        .map(track -> track.number("duration"))
        .filter(seconds -> seconds > 0)
        .max(Double::compare)
        .orElseGet(() -> Math.max(0, parse(text("format.duration"))));
  }

  /** Returns the first timestamp. WebM and Ogg may count the time before it as duration. */
  double startSeconds() {
    return Math.max(0, parse(text("format.start_time")));
  }

  /** Returns the streams of some types. Cover art is not video. */
  Stream<Track> tracks(String... types) {
    return IntStream.range(0, STREAMS_MAX)
        .mapToObj(index -> new Track(this, index))
        .filter(
            track -> track.has("codec_type", types) && !track.has("disposition.attached_pic", "1"));
  }

  private String text(String key) {
    return report.getProperty(key, "").replace("\"", "");
  }

  /** Returns the value of a number or a ratio; 0 for anything else. */
  private static double parse(String text) {
    String[] parts = text.split("[/:]", 2);
    Double value = Doubles.tryParse(parts[0]);
    Double divisor = Doubles.tryParse(parts.length == 2 ? parts[1] : "1");
    return value != null && divisor != null && Double.isFinite(value / divisor)
        ? value / divisor
        : 0;
  }
}
