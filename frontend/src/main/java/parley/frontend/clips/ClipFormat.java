package parley.frontend.clips;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The container formats that Parley converts. A file's first bytes decide, never its name, and the
 * converter may use no other demuxer.
 */
public enum ClipFormat {
  /** Also MOV, M4A and 3GP. HEIC and AVIF pictures have the same container. */
  MP4("mov", ".{4}(ftyp(?!he|mif|msf|avi)|moov|mdat|wide|free)"),
  WEBM("matroska", "\\x1a\\x45\\xdf\\xa3"),
  OGG("ogg", "OggS"),
  WAV("wav", "RIFF.{4}WAVE"),
  AAC("aac", "\\xff[\\xf0\\xf1\\xf8\\xf9]"),
  AMR("amr", "#!AMR(-WB)?\\n"),
  FLAC("flac", "fLaC"),
  /** An ID3 tag can also precede AAC or FLAC, which {@link ClipStructure} finds out. */
  MP3("mp3", "ID3|\\xff[\\xe2\\xe3\\xf2\\xf3\\xfa\\xfb]");

  /** {@link #of} needs so many bytes. */
  public static final int SIGNATURE_BYTES = 12;

  /** The most pixels of a frame in an original, which is enough for 4K. */
  public static final int PIXELS_MAX = 4_096 * 2_304;

  /** The highest frame rate that apps are told to send. The converter drops frames. */
  public static final int FRAMES_PER_SECOND_MAX = 120;

  /** The formats as part of a sentence. */
  public static final String NAMES = "MP4, MOV, WebM, M4A, MP3, AAC, AMR, FLAC, Ogg or WAV";

  /** The media types under which apps know these formats. */
  public static final List<String> MEDIA_TYPES =
      List.of(
          "video/mp4",
          "video/quicktime",
          "video/webm",
          "audio/mp4",
          "audio/m4a",
          "audio/x-m4a",
          "audio/mpeg",
          "audio/mp3",
          "audio/aac",
          "audio/amr",
          "audio/amr-wb",
          "audio/3gpp",
          "audio/flac",
          "audio/x-flac",
          "audio/ogg",
          "audio/webm",
          "audio/wav",
          "audio/x-wav",
          "audio/wave");

  private final String demuxer;
  private final Pattern signature;

  ClipFormat(String demuxer, String signature) {
    this.demuxer = demuxer;
    this.signature = Pattern.compile(signature, Pattern.DOTALL);
  }

  /** Returns the format of a file that begins with these bytes; empty if it is not a clip. */
  public static Optional<ClipFormat> of(ByteString start) {
    String text =
        start
            .substring(0, Math.min(start.size(), SIGNATURE_BYTES))
            .toString(StandardCharsets.ISO_8859_1);
    return Stream.of(values())
        .filter(format -> format.signature.matcher(text).lookingAt())
        .findFirst();
  }

  /** Returns ffmpeg's name for the format. */
  String demuxer() {
    return demuxer;
  }
}
