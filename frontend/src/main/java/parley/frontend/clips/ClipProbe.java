package parley.frontend.clips;

import com.google.common.primitives.Doubles;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The report of ffprobe on a file. It is as untrusted as the file, so only numbers and known words
 * may get from here into a command.
 */
record ClipProbe(Properties report) {
  static final int STREAMS_MAX = 32;

  /** The value of ffprobe's {@code -show_entries}. */
  static final String ENTRIES =
      "format=start_time,duration"
          + ":stream=codec_type,codec_name,profile,level,pix_fmt,width,height,duration,"
          + "sample_aspect_ratio,avg_frame_rate,bit_rate,field_order,channels,color_range,"
          + "color_space,color_transfer,color_primaries"
          + ":stream_disposition=attached_pic:stream_side_data=rotation";

  /** Reads ffprobe's format {@code flat}. */
  static ClipProbe read(Path file) throws IOException {
    Properties report = new Properties();
    try (Reader in = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
      report.load(in);
    }
    return new ClipProbe(report);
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
      return IntStream.range(0, STREAMS_MAX)
          .mapToObj(i -> text("side_data_list.side_data." + i + ".rotation"))
          .filter(angle -> !angle.isEmpty())
          .map(ClipProbe::parse)
          .findFirst();
    }
  }

  /** Returns the first video stream. Cover art is none. */
  Optional<Track> video() {
    return tracks("video").filter(track -> !track.has("disposition.attached_pic", "1")).findFirst();
  }

  Optional<Track> sound() {
    return tracks("audio").findFirst();
  }

  /** Returns the duration that the file declares; 0 if it declares none, as browsers' WebM. */
  double seconds() {
    return Stream.concat(video().stream(), sound().stream())
        .map(track -> track.number("duration"))
        .filter(seconds -> seconds > 0)
        .max(Double::compare)
        .orElseGet(() -> Math.max(0, parse(text("format.duration"))));
  }

  /** Returns the first timestamp. WebM and Ogg may count the time before it as duration. */
  double startSeconds() {
    return Math.max(0, parse(text("format.start_time")));
  }

  private Stream<Track> tracks(String type) {
    return IntStream.range(0, STREAMS_MAX)
        .mapToObj(index -> new Track(this, index))
        .filter(track -> track.has("codec_type", type));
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
