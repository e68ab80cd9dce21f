package parley.frontend.clips;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.frontend.clips.ClipProbe.Track;
import parley.frontend.clips.ClipStructure.Crop;

/**
 * Decides what a stored clip is like, as ffmpeg's options. They are for ffmpeg 5.1 to 7.1, and none
 * contains a space.
 */
final class ClipEncoding {
  /** Only these are ever decoded. */
  private static final Set<String> CODECS =
      Set.of(
          ("h264 hevc vp8 vp9 av1 aac mp3 opus vorbis flac alac amr_nb amr_wb adpcm_ima_wav"
                  + " adpcm_ms pcm_u8 pcm_s8 pcm_s16le pcm_s16be pcm_s24le pcm_s24be pcm_s32le"
                  + " pcm_s32be pcm_f32le pcm_f32be pcm_f64le pcm_f64be pcm_alaw pcm_mulaw")
              .split(" "));

  /** How MP4's and WebM's names for those codecs begin. This only ranks a file's tracks. */
  static final Pattern CODEC_LABELS =
      Pattern.compile(
          "avc|hvc1|hev1|dvh|vp0[89]|av01|mp4a|.mp3|Opus|fLaC|alac|samr|sawb|sowt|twos|.pcm|in24|in32"
              + "|fl32|fl64|.law|V_(MPEG4/ISO/AVC|MPEGH|VP[89]|AV1)"
              + "|A_(AAC|MPEG/L3|OPUS|VORBIS|FLAC|ALAC|PCM)");

  /** The other codecs' decoders have the codec's name. */
  private static final Map<String, String> DECODER_NAMES =
      Map.of("av1", "libdav1d,av1", "mp3", "mp3float,mp3", "amr_nb", "amrnb", "amr_wb", "amrwb");

  /**
   * ffprobe opens a decoder for every track, and fails if it may not. So it may also open those of
   * cover art, which is not hidden like an unused track, but never gets a frame.
   */
  static final String OPENED_DECODERS = decoders(CODECS.stream()) + ",mjpeg,png,bmp,gif,tiff,webp";

  /** Generates the sample of the trial, which is re-encoded because it has no color tags. */
  static final String SAMPLE =
      "-filter_complex testsrc2=s=64x64:d=0.2;sine=d=0.2 -c:v libx264 -threads 1 -f mp4";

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

  /** Any other tag counts as none. Some phones write a reserved one on ordinary video. */
  private static final Set<String> SCALABLE_COLOR_SPACES =
      Set.of("unknown", "gbr", "bt709", "fcc", "bt470bg", "smpte170m", "smpte240m", "bt2020nc");

  private static final int SHORT_SIDE_MAX = 720;
  private static final int FRAME_RATE_MAX = 30;
  private static final int COPIED_BITS_PER_SECOND_MAX = 3_000_000;
  private static final int COPIED_KEY_FRAME_DISTANCE_MAX = 300;
  private static final int SOUND_BITS_PER_CHANNEL = 64_000;

  /** With the index, the first frame then lies within the first megabyte. */
  private static final int FRAME_BYTES_MAX = 500_000;

  /** H.264 pads its frames to whole blocks. */
  private static final int BLOCK_PIXELS = 16;

  private ClipEncoding() {}

  static boolean decodes(Track track) {
    return CODECS.contains(track.text("codec_name"));
  }

  /** Returns the allowed decoders of some codecs, separated by commas. */
  static String decoders(Stream<String> codecs) {
    return codecs
        .filter(CODECS::contains)
        .map(codec -> DECODER_NAMES.getOrDefault(codec, codec))
        .collect(Collectors.joining(","));
  }

  /** Returns the name under which people know one of ffmpeg's codecs or decoders. */
  static String displayName(String codec) {
    return switch (codec) {
      case "mpeg4" -> "MPEG-4 Part 2";
      case "mpeg2video" -> "MPEG-2";
      case "h263" -> "H.263";
      case "mjpeg" -> "Motion JPEG";
      case "prores" -> "ProRes";
      case "dca" -> "DTS";
      case "ac3" -> "AC-3";
      case "eac3" -> "E-AC-3";
      default -> codec.replaceFirst("^lib", "").toUpperCase(Locale.ROOT);
    };
  }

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
    Size size = Size.of(track, Optional.empty());
    return track.has("codec_name", "h264")
        && track.has("profile", "Constrained Baseline", "Main", "High")
        && track.number("level") <= 41
        && track.has("pix_fmt", "yuv420p")
        && track.has("field_order", "progressive")
        && track.has("color_space", "bt709")
        && track.has("color_transfer", "bt709")
        && track.has("color_primaries", "bt709")
        && track.rotation().isEmpty()
        && !track.reportsCrop()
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

  /**
   * Returns whether a stream keeps its size, and has nothing but padding outside its visible area.
   *
   * @param keyFrames ffprobe's lines with the width and the height of each, before any cropping
   */
  static boolean showsWholeFrames(Track track, List<String> keyFrames) {
    String size = padded(track.number("width")) + "," + padded(track.number("height")) + ",";
    return !keyFrames.isEmpty()
        && keyFrames.stream().allMatch(line -> line.isEmpty() || (line + ",").startsWith(size));
  }

  private static int padded(double pixels) {
    return BLOCK_PIXELS * (int) Math.ceil(pixels / BLOCK_PIXELS);
  }

  /** Returns the options for the input of {@link #video}. */
  static String decoding(Track track, Optional<Crop> crop) {
    // Otherwise a decoder leaves up to 64 columns that were cropped on the left.
    String options = "-flags:v +unaligned";
    if (crop.isPresent() && track.reportsCrop()) {
      options += " -apply_cropping codec";
    }
    if (track.probe().isFromFfmpeg7()
        && !SCALABLE_COLOR_SPACES.contains(track.text("color_space"))) {
      // The filters reject such a frame, so the tag must go before the decoder. 2 is "unspecified".
      String filter = " -bsf:" + track.index() + " ";
      options +=
          " -colorspace:v 2"
              + switch (track.text("codec_name")) {
                case "h264", "hevc", "av1" ->
                    filter + track.text("codec_name") + "_metadata=matrix_coefficients=2";
                case "vp9" -> filter + "vp9_metadata=color_space=unknown";
                default -> "";
              };
    }
    return options;
  }

  static String copy(Track track) {
    return "-map 0:" + track.index() + " -c:v copy" + PICTURES_ONLY;
  }

  /** ffmpeg turns the frames upright itself. A complex filter passes on no data of the stream. */
  static String video(Track track, Optional<Crop> crop) {
    Size size = Size.of(track, crop);
    double rate = track.number("avg_frame_rate");
    return String.format(
            Locale.ROOT,
            "-filter_complex [0:%d]%sfps=%.3f,%s%s:%s,format=yuv420p,pad=%d:%d:-1:-1,"
                + "setsar=1,sidedata=delete,"
                + "setparams=range=tv:colorspace=bt709:color_trc=bt709:color_primaries=bt709[v]"
                + " -map [v] -c:v libx264 %s -preset veryfast -crf 24 -maxrate 2M -bufsize %d -g %d"
                + " -color_range tv -colorspace bt709 -color_trc bt709 -color_primaries bt709",
            track.index(),
            deinterlace(track),
            rate > 23 && rate < FRAME_RATE_MAX ? rate : FRAME_RATE_MAX,
            crop.map(area -> crop(track, area)).orElse(""),
            scale(size),
            toBt709(track),
            size.width,
            size.height,
            THREADS,
            FRAME_BYTES_MAX * Byte.SIZE,
            2 * FRAME_RATE_MAX)
        + PICTURES_ONLY;
  }

  private static String deinterlace(Track track) {
    if (!track.has("field_order", "tt", "bb", "tb", "bt")) {
      return "";
    }
    // After a quarter turn, the fields are columns.
    return track.isSideways() ? "transpose,yadif,transpose," : "yadif,";
  }

  /** The container describes the stored frames, but the filter gets upright ones. */
  private static String crop(Track track, Crop area) {
    return String.format(
        Locale.ROOT,
        "crop='min(iw,%.0f)':'min(ih,%.0f)':(iw-ow)/2%+.1f:(ih-oh)/2%+.1f:exact=1,",
        track.isSideways() ? area.height() : area.width(),
        track.isSideways() ? area.width() : area.height(),
        area.right() * track.matrix(0, 0) + area.down() * track.matrix(1, 0),
        area.right() * track.matrix(0, 1) + area.down() * track.matrix(1, 1));
  }

  /** Frames of the first one's shape fill the output. Others fit into it, as when a phone turns. */
  private static String scale(Size size) {
    return String.format(
        Locale.ROOT,
        "scale='2*max(1,round(%1$d/2*min(1,a/%3$.9f)))':'2*max(1,round(%2$d/2*min(1,%3$.9f/a)))'",
        size.width,
        size.height,
        size.inputShape);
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

  /**
   * The upright size of the output, in square pixels.
   *
   * @param inputShape the columns of the upright, cropped input, divided by its rows
   */
  private record Size(int width, int height, double inputShape) {
    static Size of(Track track, Optional<Crop> crop) {
      double columns = track.number("width");
      double height = track.number("height");
      double aspect = track.number("sample_aspect_ratio");
      if (crop.isPresent()) {
        double displayed = aspect * columns / height;
        columns = Math.min(columns, Math.rint(crop.get().width()));
        height = Math.min(height, Math.rint(crop.get().height()));
        // ffmpeg may take the size of the visible area for a request to squeeze the whole frame.
        aspect = Math.abs(displayed * height / columns - 1) < 0.01 ? 1 : aspect;
      }
      double width = columns * (aspect > 0 ? aspect : 1);
      double scale =
          Math.min(
              1,
              Math.min(
                  LONG_SIDE_MAX / Math.max(width, height),
                  SHORT_SIDE_MAX / Math.min(width, height)));
      return track.isSideways()
          ? new Size(even(height * scale), even(width * scale), height / columns)
          : new Size(even(width * scale), even(height * scale), columns / height);
    }

    private static int even(double pixels) {
      return Math.max(2, (int) Math.round(pixels) & ~1);
    }
  }
}
