package parley.frontend.clips;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.imageio.ImageIO;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.DiskReserve;
import parley.common.config.ClipSettings;
import parley.common.config.ClipSettings.Mode;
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
  private static final String BT709 =
      " -vf setparams=colorspace=bt709:color_trc=bt709:color_primaries=bt709 ";

  @TempDir private Path folder;
  private ClipSettings settings = new ClipSettings(Mode.UNCONFINED, 180, 600, 300);
  private DiskReserve reserve = new DiskReserve(1);
  private Path script = SCRIPT;
  private final AtomicInteger starts = new AtomicInteger();
  private final CompletableFuture<Void> cancelled = new CompletableFuture<>();
  private ClusterLock lock =
      (claim, lost, task) -> {
        task.run(lost);
        return true;
      };

  @BeforeEach
  void needsFfmpeg() {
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
    assertThat(starts).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-f mp3", "-f ogg", "-c:a libopus -f ogg", "-f wav", "-f ipod"})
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

  @Test
  void coverArtIsNotVideo() throws Exception {
    String cover = "-f lavfi -i color=s=64x64:r=1:d=1 -map 0 -map 1 -c:v mjpeg -f mp3";

    assertThat(convert(generate(SOUND + cover)).soundOnly()).isTrue();
    assertThat(describeOutput()).contains("nb_streams=1");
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
    VIDEO + "-c:v libvpx -f webm, false",
    VIDEO + "-c:v libvpx -live 1 -f webm, false"
  })
  void truncatedFileFails(String recipe, boolean duringUpload) throws Exception {
    byte[] whole = Files.readAllBytes(generate(recipe));
    Path cut = Files.write(folder.resolve("cut"), Arrays.copyOf(whole, whole.length * 6 / 10));

    assertFails(ErrorReason.CLIP_DAMAGED, () -> convert(cut));
    assertThat(starts).hasValue(duringUpload ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({
    VIDEO + "-f mp4, 1, true",
    VIDEO + "-c:v libvpx -live 1 -f webm, 1, false",
    "-f lavfi -i sine=d=4 -f wav, 3, true",
    "-f lavfi -i sine=d=4 -f mp3, 3, false"
  })
  void overlongFileFails(String recipe, String limit, boolean duringUpload) throws Exception {
    settings = new ClipSettings(Mode.UNCONFINED, 1, 3, 300);
    Path original = generate(recipe);

    assertThatThrownBy(() -> convert(original))
        .isInstanceOfSatisfying(
            ApiError.class,
            e -> {
              assertThat(e.reason()).isEqualTo(ErrorReason.CLIP_TOO_LONG);
              assertThat(e.metadata()).containsEntry("limit", limit);
            });
    assertThat(starts).hasValue(duringUpload ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({
    VIDEO + "-c:v mpeg4 -f mp4, CLIP_UNSUPPORTED",
    VIDEO + "-c:v mjpeg -f mov, CLIP_UNSUPPORTED",
    SOUND + "-c:a ac3 -f mp4, CLIP_UNSUPPORTED",
    "-f lavfi -i color=s=4096x2400:r=1:d=1 -preset ultrafast -f mp4, CLIP_TOO_COMPLEX"
  })
  void refusesOtherCodecsAndTooManyPixels(String recipe, ErrorReason reason) throws Exception {
    Path original = generate(recipe);

    assertFails(reason, () -> convert(original));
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
    script = folder.resolve("no-namespaces.sh");
    Files.writeString(script, "#!/bin/sh\n[ $1 = unconfined ] && exec " + SCRIPT + " \"$@\"\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    Path original = generate(SOUND + "-f wav");
    assertThat(convert(original).soundOnly()).isTrue();

    settings = new ClipSettings(Mode.YES, 180, 600, 300);
    ClipConverter strict = converter("/usr/bin");

    await().atMost(Duration.ofMinutes(1)).until(() -> strict.problem().isPresent());
    assertThatThrownBy(() -> convert(original)).hasMessageContaining("cannot be confined");
  }

  private ClipConverter converter(String path) {
    TenthProcess tenth = new TenthProcess(new HostArguments(folder, 1, folder), lock);
    return FfmpegConverter.start(settings, reserve, script, path, tenth);
  }

  private Converted convert(Path original) throws IOException, InterruptedException {
    ClipFormat format =
        ClipFormat.of(ByteString.copyFrom(Files.readAllBytes(original))).orElseThrow();
    ClipConverter converter = converter("/usr/bin");
    converter.inspect(original, format);
    return converter.convert(
        new ClipConverter.Job(original, format, output(), starts::incrementAndGet, cancelled));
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
