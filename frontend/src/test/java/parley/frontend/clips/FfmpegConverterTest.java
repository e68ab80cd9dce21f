package parley.frontend.clips;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.config.ClipSettings;
import parley.common.config.ClipSettings.Mode;
import parley.common.host.DiskReserve;
import parley.coordinator.supervision.ClusterLock;
import parley.coordinator.supervision.HostArguments;
import parley.coordinator.supervision.TenthProcess;
import parley.frontend.clips.ClipConverter.Converted;
import parley.frontend.error.ApiError;
import parley.proto.v1.ErrorReason;

/** Converts clips that ffmpeg generates, in the sandbox if the system allows one. */
@Tag("system")
class FfmpegConverterTest {
  private static final Path SCRIPT = Path.of("../scripts/sandbox.sh").toAbsolutePath();
  private static final String VIDEO = "-f lavfi -i testsrc2=s=160x90:r=30:d=2 ";
  private static final String SOUND = "-f lavfi -i sine=d=2 ";
  private static final String SECOND_TRACKS =
      "-disposition 0 -disposition:1 default -disposition:3 default ";
  private static final String BT709 =
      " -vf setparams=colorspace=bt709:color_trc=bt709:color_primaries=bt709 ";

  /** A green area of 64 by 32 pixels at 16, 32 of a red frame, which could be stored as it is. */
  private static final String FRAMED =
      "-f lavfi -i color=lime:s=64x32:d=0.2,pad=96:64:16:32:red" + BT709;

  @TempDir private Path folder;
  private ClipSettings settings = new ClipSettings(Mode.UNCONFINED, 180, 600, 300);
  private DiskReserve reserve = new DiskReserve(1);
  private Path script = SCRIPT;
  private final AtomicInteger accepted = new AtomicInteger();
  private final AtomicInteger turns = new AtomicInteger();
  private final CompletableFuture<Void> cancelled = new CompletableFuture<>();
  private ClusterLock lock =
      (claim, lost, task) -> {
        turns.incrementAndGet();
        task.run(lost);
        return true;
      };

  @AutoClose private TenthProcess tenth;

  @BeforeEach
  void needsFfmpeg() {
    tenth =
        new TenthProcess(
            new HostArguments(folder, 1, folder),
            (claim, lost, task) -> lock.run(claim, lost, task));
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/ffmpeg")), "ffmpeg is not installed");
  }

  @ParameterizedTest
  @CsvSource({
    "-c:v libx264 -pix_fmt yuv444p -s 161x91 -vf setsar=1 -aspect 161:91 -f mov, 160, 90",
    "-c:v libx264 -vf setsar=2 -f mp4, 320, 90",
    "-c:v libx264 -movflags frag_keyframe+empty_moov -f mp4, 160, 90",
    "-c:v libvpx -c:a libvorbis -r 60 -f webm, 160, 90",
    "-c:v libvpx-vp9 -deadline realtime -c:a libopus -live 1 -f webm, 160, 90"
  })
  void videoBecomesH264WithAac(String encoding, int width, int height) throws Exception {
    Converted clip = convert(generate(VIDEO + SOUND + encoding));

    assertThat(List.of(clip.width(), clip.height())).containsExactly(width, height);
    assertThat(clip.durationMs()).isCloseTo(2_000, within(200));
    assertThat(clip.soundOnly()).isFalse();
    assertThat(poster(clip).getWidth()).isEqualTo(width);
    assertThat(describeOutput())
        .contains("codec_name=h264", "pix_fmt=yuv420p\n", "sample_aspect_ratio=1:1")
        .contains("color_space=bt709", "r_frame_rate=30/1", "codec_name=aac", "nb_streams=2");
    assertThat(text(output())).containsSubsequence("ftyp", "moov", "mdat");
    assertThat(accepted).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-f mp3",
        "-f ogg",
        "-c:a libopus -f ogg",
        "-f wav",
        "-f ipod",
        "-f adts",
        "-write_id3v2 1 -f adts",
        "-f flac",
        "-c:a pcm_s24be -f mov",
        "-c:a adpcm_ima_wav -f wav"
      })
  void soundBecomesM4aWithWaveform(String encoding) throws Exception {
    Converted clip = convert(generate(SOUND + "-metadata artist=Secret " + encoding));

    assertThat(clip.soundOnly()).isTrue();
    assertThat(clip.durationMs()).isCloseTo(2_000, within(200));
    assertThat(poster(clip).getWidth()).isEqualTo(clip.width());
    assertThat(describeOutput()).contains("codec_name=aac", "nb_streams=1");
    assertThat(text(output())).doesNotContain("Secret");
  }

  @ParameterizedTest
  @ValueSource(strings = {"5 -f ogg", "5 -f webm", "3600 -f webm"})
  void timestampsNeedNotStartAtZero(String offsetAndFormat) throws Exception {
    Path original = generate(SOUND + "-c:a libopus -output_ts_offset " + offsetAndFormat);

    assertThat(convert(original).durationMs()).isCloseTo(2_000, within(200));
  }

  @ParameterizedTest
  @CsvSource({"AMR, 60, 31", "AMR-WB, 4, 17"})
  void amrConverts(String signature, int mode, int frameBytes) throws Exception {
    // Debian's ffmpeg cannot encode AMR. A frame lasts 20 ms.
    String frame = Character.toString(mode) + "\0".repeat(frameBytes);
    Path original =
        Files.writeString(folder.resolve("note"), "#!" + signature + "\n" + frame.repeat(100));

    assertThat(convert(original).durationMs()).isCloseTo(2_000, within(200));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mjpeg -f mp3",
        "bmp -f mp3",
        "png -s 3200x3200 -disposition:v attached_pic -f flac"
      })
  void coverArtIsNotVideo(String encoding) throws Exception {
    String cover = "-f lavfi -i color=s=64x64:r=1:d=1 -map 0 -map 1 -c:v " + encoding;

    assertThat(convert(generate(SOUND + cover)).soundOnly()).isTrue();
    assertThat(describeOutput()).contains("nb_streams=1");
  }

  @ParameterizedTest
  @CsvSource({
    "-c:a:1 ac3 -f mp4, 1",
    "-disposition:a:0 0 -disposition:a:1 default -f mp4, 2",
    "-disposition:a:0 0 -disposition:a:1 default -f matroska, 2",
    "-c:a:0 eac3 -disposition:a default -f mp4, 2"
  })
  void publishesTheDefaultSoundAndIgnoresOtherTracks(String options, int channels)
      throws Exception {
    wrapSandbox("echo \"$@\" >>" + folder.resolve("commands"));

    convert(generate(VIDEO + SOUND + "-map 0 -map 1 -map 1 -ac:a:1 2 " + options));

    assertThat(describeOutput()).contains("nb_streams=2", "channels=" + channels);
    assertThat(Files.readAllLines(folder.resolve("commands")))
        .filteredOn(command -> command.contains("the original"))
        .isNotEmpty()
        .allMatch(command -> command.matches(".* -codec_whitelist (none|h264,(aac|vorbis)) .*"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-c:v:0 prores -c:a:0 ac3 -disposition default -f mov",
        "-c:v:0 ffv1 -c:a:0 wavpack -disposition default -f matroska",
        SECOND_TRACKS + "-s:v:0 4096x2400 -f mp4",
        SECOND_TRACKS + "-s:v:0 4096x2400 -f matroska",
        SECOND_TRACKS + "-movflags frag_keyframe+empty_moov+omit_tfhd_offset -f mp4"
      })
  void ffmpegSeesNoUnusedTrack(String options) throws Exception {
    String unused = "-f lavfi -i color=red:s=64x64:r=1:d=1 ";
    String used = "-f lavfi -i color=0x20c040:s=96x64:d=2 ";
    Path original =
        generate(
            unused
                + used
                + SOUND
                + "-map 0 -map 1 -map 2 -map 2 -ac:a:1 2 -preset ultrafast "
                + options);

    Converted clip = convert(original);

    assertColor(clip, new Color(0x20c040));
    assertThat(clip.durationMs()).isCloseTo(2_000, within(200));
    assertThat(describeOutput()).contains("nb_streams=2", "channels=2");
    assertThat(run("/usr/bin/ffprobe -v error -show_streams", original).lines())
        .filteredOn(line -> line.matches("codec_name=(?!unknown).*"))
        .hasSize(2);
    assertThat(convert(original).poster()).as("a repeated attempt").isEqualTo(clip.poster());
  }

  @ParameterizedTest
  @ValueSource(strings = {"-c:s mov_text -f mp4", "-f matroska"})
  void subtitlesAndChaptersAreIgnored(String encoding) throws Exception {
    Path subtitles =
        Files.writeString(folder.resolve("a.srt"), "1\n00:00:00,000 --> 00:00:01,000\nSecret\n");
    Path chapters =
        Files.writeString(
            folder.resolve("chapters"),
            ";FFMETADATA1\n[CHAPTER]\nTIMEBASE=1/1\nSTART=0\nEND=1\ntitle=Secret\n");

    convert(generate(VIDEO + "-i " + subtitles + " -i " + chapters + " " + encoding));

    assertThat(describeOutput()).contains("nb_streams=1");
    assertThat(text(output())).doesNotContain("Secret");
  }

  @Test
  void disabledSoundIsNeitherPublishedNorTooLong() throws Exception {
    settings = new ClipSettings(Mode.UNCONFINED, 2, 2, 300);
    Path original = generate(VIDEO + "-f lavfi -i sine=d=4 -f mov");
    patch(original, "tkhd", 7, "02");

    assertThat(convert(original).soundOnly()).isFalse();
    assertThat(describeOutput()).contains("nb_streams=1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-bsf:v h264_metadata=matrix_coefficients=3 -f mp4",
        "-bsf:v h264_metadata=matrix_coefficients=8 -f mp4",
        "-bsf:v h264_metadata=matrix_coefficients=3:colour_primaries=0:transfer_characteristics=3"
            + " -f mp4",
        "-c:v libx265 -x265-params log-level=none:pools=none -bsf:v"
            + " hevc_metadata=matrix_coefficients=3 -f mp4"
      })
  void reservedAndRareColorTagsCountAsNone(String encoding) throws Exception {
    Path original = generate("-f lavfi -i color=0x20c040:s=96x64:d=0.2 " + encoding);

    assertColor(convert(original), new Color(0x20c040));
  }

  @Test
  void storesNothingThatTheStreamCrops() throws Exception {
    String crop = "-bsf:v h264_metadata=crop_top=32:crop_left=16:crop_right=16 -f mp4";

    assertOnlyGreenIsStored(convert(generate(FRAMED + crop)), 64, 32);
  }

  @ParameterizedTest
  @CsvSource({"1, 0, 0, 1", "0, 1, -1, 0", "1, 0, 0, -1"})
  void storesOnlyTheCleanApertureHoweverItIsTurned(int a, int b, int c, int d) throws Exception {
    Path original = generate(FRAMED + "-f mp4");
    patch(
        original,
        "tkhd",
        44,
        "%08x%08x%08x%08x%08x".formatted(a << 16, b << 16, 0, c << 16, d << 16));
    ByteBuffer box = ByteBuffer.allocate(40).putInt(40).put("clap".getBytes(ISO_8859_1));
    Stream.of(64, 32, 0, 16).forEach(pixels -> box.putInt(pixels).putInt(1));
    String text = text(original);
    int at = text.lastIndexOf("avcC") - 4;
    String longer =
        text.substring(0, at) + new String(box.array(), ISO_8859_1) + text.substring(at);
    ByteBuffer file = ByteBuffer.wrap(longer.getBytes(ISO_8859_1));
    Stream.of("moov", "trak", "mdia", "minf", "stbl", "stsd", "avc1")
        .map(parent -> text.lastIndexOf(parent) - 4)
        .forEach(size -> file.putInt(size, file.getInt(size) + box.capacity()));

    Converted clip = convert(Files.write(original, file.array()));

    assertOnlyGreenIsStored(clip, a == 0 ? 32 : 64, a == 0 ? 64 : 32);
  }

  @Test
  void storesNothingThatWebmCrops() throws Exception {
    Path original =
        generate(
            FRAMED
                + "-c:v libvpx -colorspace bt709 -color_trc bt709 -color_primaries bt709"
                + " -color_range tv -f webm");
    // Margins at the top, left and right, and a void element, replace the element for colors.
    String colors = "U\260";
    int size = text(original).charAt(text(original).indexOf(colors) + 2);
    String margins = "54bb8120" + "54cc8110" + "54dd8110" + "ec%02x".formatted(size - 11);
    patch(original, colors + Character.toString(size), 0, margins);

    assertOnlyGreenIsStored(convert(original), 64, 32);
  }

  @ParameterizedTest
  @ValueSource(strings = {"matroska", "mp4"})
  void framesOfAnotherShapeArePadded(String format) throws Exception {
    String recipe = "-f lavfi -i color=white:d=0.4:s=%s -bf 0" + BT709 + "-f h264";
    byte[] wide = Files.readAllBytes(generate(recipe.formatted("64x32")));
    byte[] tall = Files.readAllBytes(generate(recipe.formatted("32x64")));
    Path both = Files.write(folder.resolve("both.h264"), Bytes.concat(wide, tall));

    convert(generate("-fflags +genpts -r 25 -i " + both + " -c copy -f " + format));

    assertThat(new Color(storedFrame(0).getRGB(0, 0)).getGreen()).isGreaterThan(200);
    BufferedImage turned = storedFrame(0.6);
    assertThat(new Color(turned.getRGB(20, 16)).getGreen()).isLessThan(50);
    assertThat(new Color(turned.getRGB(32, 16)).getGreen()).isGreaterThan(200);
  }

  @Test
  void interlacedVideoIsNotCombed() throws Exception {
    convert(
        generate(
            "-f lavfi -i color=s=64x64:r=50:d=0.16,geq=16+30*N:128:128,tinterlace=interleave_top"
                + " -flags +ildct+ilme -crf 5 -f mp4"));

    BufferedImage frame = storedFrame(0.04);
    assertThat(new Color(frame.getRGB(32, 32)).getGreen())
        .isCloseTo(new Color(frame.getRGB(32, 33)).getGreen(), within(8));
  }

  @Test
  void lastFrameMayLastLong() throws Exception {
    Path original = generate("-f lavfi -i color=s=64x64:d=1 -c:v libvpx -f webm");
    patch(original, "D\211\210", 3, Long.toHexString(Double.doubleToLongBits(4_900)));

    assertThat(convert(original).durationMs()).isBetween(900, 5_000);
  }

  @Test
  void opusMaySkipItsStart() throws Exception {
    Path packets = Files.move(generate(SOUND + "-c:a libopus -f webm"), folder.resolve("packets"));
    patch(packets, "OpusHead", 10, "ffff"); // In Ogg, this would break a checksum.

    assertThat(convert(generate("-i " + packets + " -c copy -f ogg")).durationMs())
        .isCloseTo(640, within(200));
  }

  @Test
  void silentRotatedVideoIsTurnedUprightAndScaledDown() throws Exception {
    Path original =
        generate("-f lavfi -i color=red:s=960x1080:d=0.1,pad=1920:1080:0:0:blue -f mp4");
    // A phone that is held upright asks players for a quarter turn clockwise.
    ByteBuffer file = ByteBuffer.wrap(Files.readAllBytes(original));
    int matrix = text(original).lastIndexOf("tkhd") + 44;
    file.putInt(matrix, 0).putInt(matrix + 4, 1 << 16);
    file.putInt(matrix + 12, -1 << 16).putInt(matrix + 16, 0);

    Converted clip = convert(Files.write(original, file.array()));

    assertThat(List.of(clip.width(), clip.height())).containsExactly(720, 1_280);
    assertThat(new Color(poster(clip).getRGB(600, 100)).getRed()).isGreaterThan(200);
    assertThat(new Color(poster(clip).getRGB(100, 1_200)).getBlue()).isGreaterThan(200);
    assertThat(describeOutput()).contains("nb_streams=1").doesNotContain("rotation");
  }

  @ParameterizedTest
  @ValueSource(strings = {"arib-std-b67", "smpte2084", "bt709"})
  void hdrAndWideGamutKeepTheirColors(String transfer) throws Exception {
    Converted clip =
        convert(
            generate(
                "-f lavfi -i color=0xa05028:s=128x72:d=0.2,format=gbrp -vf"
                    + " zscale=tin=bt709:pin=bt709:npl=203:p=bt2020:m=bt2020nc:r=tv:t="
                    + transfer
                    + ",format=yuv420p10le -c:v libx265 -x265-params log-level=none:pools=none"
                    + " -colorspace bt2020nc -color_primaries bt2020 -f mov -color_trc "
                    + transfer));

    assertColor(clip, new Color(0xa05028));
    assertThat(describeOutput())
        .contains("pix_fmt=yuv420p\n", "color_transfer=bt709", "color_primaries=bt709");
  }

  @Test
  void posterSkipsBlackStartAndKeepsColors() throws Exception {
    String fade = "-f lavfi -i color=0x20c040:s=160x90:d=3,fade=in:d=0.4 -f mp4";

    assertColor(convert(generate(fade)), new Color(0x20c040));
  }

  @ParameterizedTest
  @CsvSource({"30, Main", "400, High"})
  void remuxesOnlyWhatFitsAndKeepsNoMetadata(int keyFrameDistance, String profile)
      throws Exception {
    Path original =
        generate(
            "-f lavfi -i color=s=64x64:r=30:d=11 "
                + SOUND
                + "-profile:v main -sc_threshold 0 -g "
                + keyFrameDistance
                + BT709
                + "-metadata location=+48.8577+002.2950/ -metadata title=Secret1"
                + " -metadata:s handler_name=Secret2 -timecode 01:00:00:00 -bsf:v h264_metadata="
                + "sei_user_data=086f3693-b7b3-4f2c-9653-21492feee5b8+Secret3 -f mov");
    assertThat(text(original)).contains("+48.8577", "Secret1", "Secret2", "Secret3", "tmcd");

    convert(original);

    assertThat(text(output())).doesNotContain("48.8577", "loci", "Secret", "tmcd", "x264 - core");
    assertThat(describeOutput()).contains("profile=" + profile, "nb_streams=2");
  }

  @Test
  void firstFrameOfThreeMinutesLiesInFirstMegabyte() throws Exception {
    Path loop = generate("-f lavfi -i testsrc2=s=160x90:r=30:d=1 -b:v 600k" + BT709 + "-f mp4");
    Path second = Files.move(loop, folder.resolve("second"));
    convert(generate("-stream_loop 179 -i " + second + " -c copy -f mp4"));
    assertThat(Files.size(output())).isGreaterThan(2_000_000);

    Files.write(output(), Arrays.copyOf(Files.readAllBytes(output()), 1_000_000));

    assertThat(generate("-i " + output() + " -frames:v 1 -f rawvideo")).hasSize(160 * 90 * 3 / 2);
  }

  @ParameterizedTest
  @CsvSource({
    VIDEO + "-f mp4, true",
    VIDEO + "-movflags faststart -f mp4, true",
    VIDEO + "-g 10 -movflags frag_keyframe+empty_moov -f mp4, true",
    SOUND + "-f wav, true",
    "-f lavfi -i anoisesrc=d=4 -f ogg, true",
    SOUND + "-f mp3, false",
    SOUND + "-f flac, false",
    VIDEO + "-c:v libvpx -f webm, true",
    VIDEO + "-c:v libvpx -live 1 -f webm, false"
  })
  void truncatedFileFails(String recipe, boolean duringUpload) throws Exception {
    byte[] whole = Files.readAllBytes(generate(recipe));
    Path cut = Files.write(folder.resolve("cut"), Arrays.copyOf(whole, whole.length * 6 / 10));

    assertFails(ErrorReason.CLIP_DAMAGED, () -> convert(cut));
    assertThat(accepted).hasValue(duringUpload ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({
    VIDEO + "-f mp4, 1, true",
    "-f lavfi -i color=s=64x64:d=3 -c:v libvpx -live 1 -f webm, 1, false",
    "-f lavfi -i sine=d=4 -f wav, 3, true",
    "-f lavfi -i sine=d=4 -f mp3, 3, true",
    "-f lavfi -i sine=d=4 -ar 8000 -ac 2 -f mp3, 3, true",
    "-f lavfi -i sine=d=4 -f flac, 3, true",
    "-f lavfi -i sine=d=4 -f ogg, 3, false",
    "-f lavfi -i sine=d=5 -write_xing 0 -f mp3, 3, false",
    "-f lavfi -i sine=d=5 -f adts, 3, false"
  })
  void overlongFileFailsBeforeItsConversion(String recipe, String limit, boolean byHeaders)
      throws Exception {
    settings = new ClipSettings(Mode.UNCONFINED, 1, 3, 300);
    Path original = generate(recipe);

    assertThatThrownBy(() -> convert(original))
        .isInstanceOfSatisfying(
            ApiError.class,
            e -> {
              assertThat(e.reason()).isEqualTo(ErrorReason.CLIP_TOO_LONG);
              assertThat(e.metadata()).containsEntry("limit", limit);
            });
    assertThat(accepted).hasValue(0);
    assertThat(turns).hasValue(byHeaders ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({
    VIDEO + "-c:v mpeg4 -f mov, MPEG-4 Part 2",
    VIDEO + "-c:v mjpeg -f mov, Motion JPEG",
    VIDEO + SOUND + "-c:a ac3 -f mp4, AC-3"
  })
  void refusalNamesTheEncoding(String recipe, String encoding) throws Exception {
    Path original = generate(recipe);

    assertThatThrownBy(() -> convert(original))
        .hasMessageContaining(encoding)
        .isInstanceOfSatisfying(
            ApiError.class,
            e -> {
              assertThat(e.reason()).isEqualTo(ErrorReason.CLIP_UNSUPPORTED);
              assertThat(e.metadata()).containsEntry("encoding", encoding);
            });
    assertThat(accepted).hasValue(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mp4", "matroska"})
  void tooManyPixelsAreRefusedWithoutAProcess(String format) throws Exception {
    Path original =
        generate("-f lavfi -i color=s=4096x2400:r=1:d=1 -preset ultrafast -f " + format);

    assertFails(ErrorReason.CLIP_TOO_COMPLEX, () -> convert(original));
    assertThat(turns).hasValue(0);
  }

  @Test
  void playlistInDisguiseIsNotFollowed() throws Exception {
    Path other = generate(SOUND + "-f mp3");
    String playlist = "ID3\3\0\0\0\0\0\0#EXTM3U\n#EXT-X-TARGETDURATION:2\n#EXTINF:2,\n%s\n";
    Path original = Files.writeString(folder.resolve("list.m3u8"), playlist.formatted(other));

    assertFails(ErrorReason.CLIP_DAMAGED, () -> convert(original));
  }

  @Test
  void outputRespectsDiskReserve() throws Exception {
    reserve = new DiskReserve(Long.MAX_VALUE);
    Path original = generate(SOUND + "-f wav");

    assertFails(ErrorReason.DISK_FULL, () -> convert(original));
  }

  @Test
  void conversionThatLosesTheLockIsRepeated() throws Exception {
    AtomicInteger claims = new AtomicInteger();
    lock =
        (claim, lost, task) -> {
          task.run(claims.incrementAndGet() == 1 ? CompletableFuture.completedFuture(null) : lost);
          return true;
        };

    assertThat(convert(generate(SOUND + "-f wav")).soundOnly()).isTrue();
    assertThat(claims).hasValue(2);
  }

  @Test
  void cancelledConversionEnds() throws Exception {
    Path original = generate(SOUND + "-f wav");
    cancelled.complete(null);

    assertThatThrownBy(() -> convert(original)).isInstanceOf(CancellationException.class);
  }

  @Test
  void saysThatFfmpegIsMissing() {
    assertThat(converter(folder.toString()).problem()).get().asString().contains("install");
  }

  @Test
  void withoutSandboxOnlyTheSettingAllowsConversions() throws Exception {
    wrapSandbox("[ $1 = unconfined ] || { echo 'unshare: cannot change root directory'; exit 1; }");
    Path original = generate(SOUND + "-f wav");
    assertThat(convert(original).soundOnly()).isTrue();

    settings = new ClipSettings(Mode.YES, 180, 600, 300);
    ClipConverter strict = converter("/usr/bin");

    assertFails(ErrorReason.CLIPS_DISABLED, () -> convert(strict, original));
    assertThat(strict.problem()).get().asString().contains("cannot be confined");
    assertThat(folder.resolve(Spool.TRIAL)).doesNotExist();
  }

  @Test
  void failureOfOneFileDoesNotTurnClipsOff() throws Exception {
    wrapSandbox("case $4 in *'the original') exit 125; esac");
    Path original = generate(SOUND + "-f wav");
    ClipConverter converter = converter("/usr/bin");

    assertThatThrownBy(() -> convert(converter, original)).isInstanceOf(IOException.class);
    assertThat(converter.problem()).isEmpty();
  }

  /** Runs a shell command before each call of the sandbox. */
  private void wrapSandbox(String command) throws IOException {
    script = folder.resolve("wrapper.sh");
    Files.writeString(script, "#!/bin/sh\n" + command + "\nexec '" + SCRIPT + "' \"$@\"\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
  }

  /** Overwrites bytes at an offset from the last occurrence of a text. */
  private static void patch(Path file, String mark, int offset, String hex) throws IOException {
    int at = text(file).lastIndexOf(mark);
    assertThat(at).isNotNegative();
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    Files.write(file, bytes.put(at + offset, HexFormat.of().parseHex(hex)).array());
  }

  /** Returns a frame of the output, including what players would crop. */
  private BufferedImage storedFrame(double seconds) throws IOException, InterruptedException {
    String recipe =
        "-flags2 +ignorecrop -i %s -ss %s -frames:v 1 -c:v png -f image2pipe"
            .formatted(output(), seconds);
    return ImageIO.read(generate(recipe).toFile());
  }

  private void assertOnlyGreenIsStored(Converted clip, int width, int height) throws Exception {
    BufferedImage frame = storedFrame(0);
    assertThat(List.of(clip.width(), clip.height(), frame.getWidth(), frame.getHeight()))
        .containsExactly(width, height, width, height);
    assertThat(Arrays.stream(frame.getRGB(0, 0, width, height, null, 0, width)).distinct())
        .allMatch(pixel -> new Color(pixel).getGreen() > 150);
  }

  private ClipConverter converter(String path) {
    return FfmpegConverter.start(settings, reserve, script, path, folder, tenth);
  }

  private Converted convert(Path original) throws IOException, InterruptedException {
    return convert(converter("/usr/bin"), original);
  }

  private Converted convert(ClipConverter converter, Path original)
      throws IOException, InterruptedException {
    ClipFormat format =
        ClipFormat.of(ByteString.copyFrom(Files.readAllBytes(original))).orElseThrow();
    converter.inspect(original, format);
    return converter.convert(
        new ClipConverter.Job(original, format, output(), accepted::incrementAndGet, cancelled));
  }

  private Path output() {
    return folder.resolve("output");
  }

  private Path generate(String recipe) throws IOException, InterruptedException {
    Path file = folder.resolve("the original");
    run("/usr/bin/ffmpeg -v error -nostdin -y " + recipe, file);
    return file;
  }

  private String describeOutput() throws IOException, InterruptedException {
    return run("/usr/bin/ffprobe -v error -show_streams -show_format", output());
  }

  private static String run(String words, Path file) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(words.split(" ")));
    command.add(file.toString());
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), ISO_8859_1);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  private static String text(Path file) throws IOException {
    return Files.readString(file, ISO_8859_1);
  }

  private static BufferedImage poster(Converted clip) throws IOException {
    return ImageIO.read(new ByteArrayInputStream(clip.poster()));
  }

  private static void assertColor(Converted clip, Color expected) throws IOException {
    assertThat(new Color(poster(clip).getRGB(32, 32)).getRGBColorComponents(null))
        .containsExactly(expected.getRGBColorComponents(null), within(0.03f));
  }

  private static void assertFails(ErrorReason reason, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(ApiError.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }
}
