package parley.frontend.clips;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import parley.frontend.clips.ClipProbe.Track;

/**
 * Decides what a stored clip is like, as ffmpeg's options. They mean the same in ffmpeg 5.1 to 7.1,
 * and none contains a space.
 */
final class ClipEncoding {
  static final Set<String> VIDEO_CODECS = Set.of("h264", "hevc", "vp8", "vp9", "av1");
  static final Set<String> SOUND_CODECS =
      Set.of(
          "aac",
          "mp3",
          "opus",
          "vorbis",
          "flac",
          "alac",
          "pcm_u8",
          "pcm_s16le",
          "pcm_s16be",
          "pcm_s24le",
          "pcm_s32le",
          "pcm_f32le",
          "pcm_alaw",
          "pcm_mulaw");

  /** ffprobe also opens the decoders of cover art and subtitles, and fails if it may not. */
  static final String DECODERS =
      String.join(",", VIDEO_CODECS)
          + ","
          + String.join(",", SOUND_CODECS)
          + ",libdav1d,mp3float,mjpeg,png,mov_text,webvtt";

  /** More threads shorten the wait little, and need more memory. */
  static final String THREADS = "-threads 2";

  static final int LONG_SIDE_MAX = 1_280;
  static final int WAVEFORM_WIDTH = 960;
  static final int WAVEFORM_HEIGHT = 240;

  /** Picks the most typical of six frames in the first seconds, which skips a fade from black. */
  static final String POSTER =
      "-an -vf framestep=15,thumbnail=6,scale=in_color_matrix=bt709:out_color_matrix=bt601"
          + ":out_range=pc,format=yuvj420p -frames:v 1 -c:v mjpeg -q:v 3 -f image2pipe";

  /** The filter holds all samples in memory, and needs at least one for each column. */
  static final String WAVEFORM =
      "-filter_complex aformat=s16:8000:mono,apad=whole_len=8000,showwavespic=s="
          + (WAVEFORM_WIDTH + "x" + WAVEFORM_HEIGHT)
          + ":colors=0x6688aa:scale=sqrt:draw=full -frames:v 1 -c:v png -f image2pipe";

  static final String CONTAINER =
      "-map_metadata -1 -map_chapters -1 -fflags +bitexact -flags +bitexact"
          + " -max_muxing_queue_size 4096 -movflags +faststart -f mp4";

  /** Keeps only slices and parameter sets. SEI units can hold any data, such as a position. */
  private static final String PICTURES_ONLY = " -bsf:v filter_units=pass_types=1|5|7|8";

  /**
   * Maps HDR's light to SDR's. The input ends at 1,015 nits, five times HDR's reference white.
   * Light up to half of that white stays as it is, and brighter light is compressed. As a table,
   * this takes half the time of ffmpeg's {@code tonemap}.
   */
  private static final String TONE_CURVE =
      "'st(0,5*pow(val/maxval,2.4));maxval*pow(if(lt(ld(0),0.5),ld(0),1-0.25/ld(0)),1/2.4)'";

  private static final int SHORT_SIDE_MAX = 720;
  private static final int FRAME_RATE_MAX = 30;
  private static final int COPIED_BITS_PER_SECOND_MAX = 3_000_000;
  private static final int COPIED_KEY_FRAME_DISTANCE_MAX = 300;
  private static final int SOUND_BITS_PER_CHANNEL = 64_000;

  /** With the index, the first frame then lies within the first megabyte. */
  private static final int FRAME_BYTES_MAX = 500_000;

  private ClipEncoding() {}

  /** Returns a size that no output of this duration exceeds. */
  static long bytesMax(double seconds, boolean hasVideo) {
    int bitsPerSecond = 3 * SOUND_BITS_PER_CHANNEL + (hasVideo ? COPIED_BITS_PER_SECOND_MAX : 0);
    return (long) (seconds * bitsPerSecond / Byte.SIZE) + 4 * FRAME_BYTES_MAX;
  }

  /** Sound is always re-encoded, which is cheap and drops data that hides between its frames. */
  static String sound(Track track) {
    int channels = track.number("channels") == 1 ? 1 : 2;
    return String.format(
        Locale.ROOT,
        "-map 0:%d -af aresample=48000:async=1 -ac %d -c:a aac -aac_coder fast -b:a %d",
        track.index(),
        channels,
        channels * SOUND_BITS_PER_CHANNEL);
  }

  /** Returns whether a stream's header describes what {@link #video} would produce. */
  static boolean fits(Track track) {
    Size size = Size.of(track);
    return track.has("codec_name", "h264")
        && track.has("profile", "Constrained Baseline", "Main", "High")
        && track.number("level") <= 41
        && track.has("pix_fmt", "yuv420p")
        && track.has("field_order", "progressive")
        && track.has("color_space", "bt709")
        && track.has("color_transfer", "bt709")
        && track.has("color_primaries", "bt709")
        && track.rotation().isEmpty()
        && size.width == track.number("width")
        && size.height == track.number("height")
        && track.number("avg_frame_rate") <= FRAME_RATE_MAX + 0.5
        && track.number("bit_rate") > 0
        && track.number("bit_rate") <= COPIED_BITS_PER_SECOND_MAX;
  }

  /**
   * Returns whether a stream starts quickly, allows seeking, and hides no frames that an editor has
   * trimmed.
   *
   * @param packets ffprobe's lines with the size and the flags of each frame
   */
  static boolean fits(List<String> packets) {
    int sinceKeyFrame = COPIED_KEY_FRAME_DISTANCE_MAX;
    for (String packet : packets) {
      String[] fields = packet.split(",", -1);
      if (!packet.matches("\\d{1,9},[K_]_+") || Integer.parseInt(fields[0]) > FRAME_BYTES_MAX) {
        return false;
      }
      sinceKeyFrame = fields[1].startsWith("K") ? 0 : sinceKeyFrame + 1;
      if (sinceKeyFrame > COPIED_KEY_FRAME_DISTANCE_MAX) {
        return false;
      }
    }
    return !packets.isEmpty();
  }

  static String copy(Track track) {
    return "-map 0:" + track.index() + " -c:v copy" + PICTURES_ONLY;
  }

  /** ffmpeg turns the frames upright itself. A complex filter passes on no data of the stream. */
  static String video(Track track) {
    Size size = Size.of(track);
    double rate = track.number("avg_frame_rate");
    return String.format(
            Locale.ROOT,
            "-filter_complex [0:%d]fps=%.3f,scale=%d:%d:%s,format=yuv420p,setsar=1,sidedata=delete,"
                + "setparams=range=tv:colorspace=bt709:color_trc=bt709:color_primaries=bt709[v]"
                + " -map [v] -c:v libx264 %s -preset veryfast -crf 24 -maxrate 2M -bufsize %d -g %d"
                + " -color_range tv -colorspace bt709 -color_trc bt709 -color_primaries bt709",
            track.index(),
            rate > 23 && rate < FRAME_RATE_MAX ? rate : FRAME_RATE_MAX,
            size.width,
            size.height,
            toBt709(track),
            THREADS,
            FRAME_BYTES_MAX * Byte.SIZE,
            2 * FRAME_RATE_MAX)
        + PICTURES_ONLY;
  }

  /** Returns the last options of the scaling filter, and any filters after it. */
  private static String toBt709(Track track) {
    if (track.has("color_transfer", "smpte2084", "arib-std-b67")) {
      return "out_range=tv,format=yuv420p10le,zscale=rin=tv:min=bt2020nc:pin=bt2020:tin="
          + track.text("color_transfer")
          + ":t=bt709:p=bt709:npl=1015,format=gbrp12le,lutrgb="
          + String.join(":", "r=" + TONE_CURVE, "g=" + TONE_CURVE, "b=" + TONE_CURVE)
          + ",zscale=m=bt709:r=tv";
    }
    boolean isSmall = Math.min(track.number("width"), track.number("height")) < SHORT_SIDE_MAX;
    String matrix =
        switch (track.text("color_space")) {
          case "bt709" -> "bt709";
          case "bt470bg", "smpte170m" -> "bt601";
          case "bt2020nc" -> "bt2020";
          default -> isSmall ? "bt601" : "bt709"; // Players guess likewise.
        };
    String scaled = "in_color_matrix=" + matrix + ":out_color_matrix=bt709:out_range=tv";
    return track.has("color_primaries", "bt2020", "smpte432")
        ? scaled
            + ",zscale=rin=tv:min=bt709:tin=bt709:pin="
            + track.text("color_primaries")
            + ":r=tv:m=bt709:t=bt709:p=bt709"
        : scaled;
  }

  /** The upright size of the output, in square pixels. */
  private record Size(int width, int height) {
    static Size of(Track track) {
      double aspect = track.number("sample_aspect_ratio");
      double width = track.number("width") * (aspect > 0 ? aspect : 1);
      double height = track.number("height");
      double scale =
          Math.min(
              1,
              Math.min(
                  LONG_SIDE_MAX / Math.max(width, height),
                  SHORT_SIDE_MAX / Math.min(width, height)));
      return Math.abs(Math.round(track.rotation().orElse(0.0))) % 180 == 90
          ? new Size(even(height * scale), even(width * scale))
          : new Size(even(width * scale), even(height * scale));
    }

    private static int even(double pixels) {
      return Math.max(2, (int) Math.round(pixels) & ~1);
    }
  }
}
