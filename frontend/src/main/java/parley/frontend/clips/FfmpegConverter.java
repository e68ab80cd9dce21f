package parley.frontend.clips;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.DiskReserve;
import parley.common.config.ClipSettings;
import parley.common.terminal.Printable;
import parley.coordinator.supervision.ClusterLock.Claim;
import parley.coordinator.supervision.HelperProcess;
import parley.coordinator.supervision.HelperProcess.Outcome;
import parley.coordinator.supervision.HelperProcess.Result;
import parley.coordinator.supervision.TenthProcess;
import parley.frontend.clips.ClipProbe.Track;
import parley.frontend.error.ApiError;
import parley.proto.v1.ErrorReason;

/**
 * Converts clips with ffprobe and ffmpeg, which run one after the other as the cluster's {@link
 * TenthProcess}, each in a {@link Sandbox}. {@link ClipEncoding} chooses their options.
 */
public final class FfmpegConverter implements ClipConverter {
  private static final Logger LOG = LoggerFactory.getLogger(FfmpegConverter.class);

  /** Bounds how often a conversion starts, if its process is killed or loses the lock. */
  static final int STARTS_MAX = 6;

  /** Bounds the requests for the lock while ZooKeeper does not answer. */
  private static final int CLAIMS_MAX = 60;

  private static final int RETRY_MS = 2_000;

  /** A recording that a phone stops at the limit is slightly longer. */
  private static final double SLACK_SECONDS = 0.5;

  private static final int CPU_SECONDS_MIN = 30;

  /** Bounds how long one clip keeps all others waiting. */
  private static final int CPU_SECONDS_PER_VIDEO_SECOND = 10;

  /** On a busy host, a process of low priority gets only a part of a processor. */
  private static final Duration WAIT_BEYOND_CPU_TIME = Duration.ofMinutes(15);

  private static final int REPORT_BYTES_MAX = 1 << 20;
  private static final int POSTER_BYTES_MAX = 4 << 20;

  /** The statuses of a sandbox that cannot be set up, and of a program that cannot be loaded. */
  private static final List<Integer> NOT_STARTED = List.of(125, 126, 127);

  /** The statuses after SIGXCPU and SIGXFSZ. ffmpeg catches the first, and exits with 255. */
  private static final List<Integer> OVER_LIMIT = List.of(128 + 24, 128 + 25, 255);

  private static final Pattern HOST_FAULT =
      Pattern.compile(
          "(?m)^(unshare|setpriv|prlimit|flock): |No space left|Unknown encoder|No such filter"
              + "|Unrecognized option");
  private static final Pattern TOO_BIG = Pattern.compile("max pixel count|Cannot allocate memory");

  /** ffmpeg reports these, but succeeds. */
  private static final Pattern TRUNCATED = Pattern.compile("ended prematurely|partial file");

  private final ClipSettings settings;
  private final DiskReserve reserve;
  private final Path programs;
  private final TenthProcess tenth;
  private final CompletableFuture<Optional<Sandbox>> sandbox;

  private FfmpegConverter(
      ClipSettings settings, DiskReserve reserve, Path script, Path programs, TenthProcess tenth) {
    this.settings = settings;
    this.reserve = reserve;
    this.programs = programs;
    this.tenth = tenth;
    sandbox =
        CompletableFuture.supplyAsync(
            () -> chooseSandbox(script, settings.mode()),
            trial -> new Thread(trial, "sandbox-trial").start());
  }

  /**
   * Returns this host's converter at once, and tries the sandbox in the background.
   *
   * @param script {@code sandbox.sh}
   * @param path the folders that may contain ffmpeg, as in {@code PATH}
   */
  public static ClipConverter start(
      ClipSettings settings, DiskReserve reserve, Path script, String path, TenthProcess tenth) {
    if (settings.mode() == ClipSettings.Mode.NO) {
      return ClipConverter.off("its operator has set clips=no");
    }
    Optional<Path> programs =
        Stream.of(path.split(":"))
            .map(Path::of)
            .filter(Path::isAbsolute)
            .filter(folder -> Files.isExecutable(folder.resolve("ffmpeg")))
            .filter(folder -> Files.isExecutable(folder.resolve("ffprobe")))
            .findFirst();
    if (programs.isEmpty()) {
      String problem = "ffmpeg is missing; its operator can install it, and restart Parley";
      LOG.info("This host accepts no videos or sound files: {}.", problem);
      return ClipConverter.off(problem);
    }
    return new FfmpegConverter(settings, reserve, script, programs.get(), tenth);
  }

  private static Optional<Sandbox> chooseSandbox(Path script, ClipSettings.Mode mode) {
    Sandbox confined = new Sandbox(script, true);
    Optional<String> problem = confined.problem();
    if (problem.isEmpty()) {
      return Optional.of(confined);
    } else if (mode == ClipSettings.Mode.UNCONFINED) {
      LOG.warn("ffmpeg runs without a sandbox, as clips=unconfined allows: {}", problem.get());
      return Optional.of(new Sandbox(script, false));
    }
    LOG.warn(
        "This host accepts no videos or sound files, because ffmpeg cannot be confined ({}). Allow"
            + " user namespaces, or set clips=unconfined; see design/operators/security.md.",
        problem.get());
    return Optional.empty();
  }

  @Override
  public Optional<String> problem() {
    return sandbox.isDone() && sandbox.join().isEmpty()
        ? Optional.of("ffmpeg cannot be confined; the frontend's log tells its operator why")
        : Optional.empty();
  }

  @Override
  public void inspect(Path original, ClipFormat format) throws IOException {
    ClipStructure.Summary found = ClipStructure.of(original, format);
    if (!found.isComplete()) {
      throw damaged();
    }
    requireShort(found.seconds(), found.hasVideo());
  }

  @Override
  public Converted convert(Job job) throws IOException, InterruptedException {
    Sandbox chosen = sandbox.join().orElseThrow(() -> new IOException(problem().orElseThrow()));
    Conversion conversion = new Conversion(job, chosen);
    for (int claims = 0; claims < CLAIMS_MAX && conversion.starts < STARTS_MAX; claims++) {
      if (claims > 0) {
        tenth.pause(RETRY_MS);
      }
      try {
        if (tenth.run(Claim.INTERRUPTING, job.cancelled(), conversion)) {
          return conversion.converted;
        }
      } catch (Killed e) {
        LOG.info("The converter was killed, or found the data folder locked");
      } finally {
        Files.deleteIfExists(conversion.scratch);
      }
      if (job.cancelled().toCompletableFuture().isDone()) {
        throw new CancellationException();
      }
    }
    throw new IOException(
        "the converter was killed %d times, or ZooKeeper does not answer"
            .formatted(conversion.starts));
  }

  private int secondsMax(boolean hasVideo) {
    return hasVideo ? settings.videoSecondsMax() : settings.soundSecondsMax();
  }

  private void requireShort(double seconds, boolean hasVideo) {
    if (seconds > secondsMax(hasVideo) + SLACK_SECONDS) {
      throw new ApiError(
          ErrorReason.CLIP_TOO_LONG,
          "the recording is longer than {limit} seconds; shorten it",
          secondsMax(hasVideo));
    }
  }

  private static ApiError damaged() {
    return new ApiError(
        ErrorReason.CLIP_DAMAGED, "the file is incomplete or damaged; save or export it again");
  }

  private static ApiError unsupported() {
    return new ApiError(
        ErrorReason.CLIP_UNSUPPORTED,
        "the file has no video or sound in a supported encoding; export it as MP4 with H.264");
  }

  private static ApiError tooComplex() {
    return new ApiError(
        ErrorReason.CLIP_TOO_COMPLEX,
        "the file needs too much time or memory to convert; export it with a lower resolution");
  }

  /** Ends an attempt that may succeed if it is repeated. */
  private static final class Killed extends IOException {}

  /** The steps of one job. Each attempt repeats them all. */
  private final class Conversion implements TenthProcess.Job {
    private final Job job;
    private final Sandbox box;
    private final Path scratch;
    private int starts;
    private HelperProcess helper;
    private Converted converted;

    Conversion(Job job, Sandbox box) {
      this.job = job;
      this.box = box;
      scratch = job.output().resolveSibling(job.output().getFileName() + ".scratch");
    }

    @Override
    public void run(HelperProcess turn) throws IOException, InterruptedException {
      helper = turn;
      if (starts++ == 0) {
        job.onStart().run();
      }
      String warnings = probe(job.original(), job.format(), "-of flat", ClipProbe.ENTRIES);
      ClipProbe original = ClipProbe.read(scratch);
      boolean hasVideo = original.video().isPresent();
      double declared = warnings.contains("Estimating duration") ? 0 : original.seconds();
      double secondsMin = declared - original.startSeconds();
      requireShort(secondsMin, hasVideo);
      encode(original, declared);

      probe(job.output(), ClipFormat.MP4, "-of flat", ClipProbe.ENTRIES);
      ClipProbe result = ClipProbe.read(scratch);
      double seconds = result.seconds();
      requireShort(seconds, hasVideo);
      // MP4's structure shows a truncation, and its last frame may declare any duration.
      boolean isShorter = job.format() != ClipFormat.MP4 && seconds < secondsMin - SLACK_SECONDS;
      if (isShorter || seconds < 0.001 || result.video().isPresent() != hasVideo) {
        throw damaged();
      }
      int width = side(result, "width", ClipEncoding.WAVEFORM_WIDTH);
      int height = side(result, "height", ClipEncoding.WAVEFORM_HEIGHT);
      converted = new Converted(poster(hasVideo), width, height, (int) (seconds * 1000), !hasVideo);
    }

    private void encode(ClipProbe original, double declared)
        throws IOException, InterruptedException {
      List<String> options = new ArrayList<>();
      boolean hasVideo = original.video().isPresent();
      if (hasVideo) {
        options.add(videoOptions(original.video().get()));
      }
      Optional<Track> sound = original.sound();
      if (sound.isPresent()
          ? !ClipEncoding.SOUND_CODECS.contains(sound.get().text("codec_name"))
          : !hasVideo) {
        throw unsupported();
      }
      sound.map(ClipEncoding::sound).ifPresent(options::add);
      // Going beyond the limit reveals an overlong file that declares no duration, or a wrong one.
      int cutSeconds = secondsMax(hasVideo) + 1;
      options.add("-t " + cutSeconds + " -max_error_rate 0.1 " + ClipEncoding.CONTAINER);
      double seconds = declared > 0 ? Math.min(declared, cutSeconds) : cutSeconds;
      long bytes = ClipEncoding.bytesMax(seconds, hasVideo);
      Optional<String> refusal = reserve.refusal(job.output(), bytes);
      if (refusal.isPresent()) {
        throw new ApiError(
            ErrorReason.DISK_FULL, "the file can't be converted: this host has " + refusal.get());
      }
      long cpuSeconds = ((long) seconds) * (hasVideo ? CPU_SECONDS_PER_VIDEO_SECOND : 1);
      String errors =
          execute(
              "ffmpeg -v error -nostdin -y -filter_complex_threads 1",
              job.original(),
              job.format(),
              String.join(" ", options),
              job.output(),
              CPU_SECONDS_MIN + cpuSeconds,
              bytes);
      if (TRUNCATED.matcher(errors).find()) {
        throw damaged();
      }
    }

    private String videoOptions(Track video) throws IOException, InterruptedException {
      double pixels = video.number("width") * video.number("height");
      if (!ClipEncoding.VIDEO_CODECS.contains(video.text("codec_name"))) {
        throw unsupported();
      } else if (pixels > ClipFormat.PIXELS_MAX) {
        throw tooComplex();
      } else if (pixels < 1) {
        throw damaged();
      } else if (ClipEncoding.fits(video)) {
        String options = "-of csv=p=0 -select_streams " + video.index();
        probe(job.original(), job.format(), options, "packet=size,flags");
        if (ClipEncoding.fits(Files.readAllLines(scratch, StandardCharsets.ISO_8859_1))) {
          return ClipEncoding.copy(video);
        }
      }
      return ClipEncoding.video(video);
    }

    private int side(ClipProbe result, String entry, int ofWaveform) {
      int pixels = result.video().map(video -> (int) video.number(entry)).orElse(ofWaveform);
      if (pixels < 1 || pixels > ClipEncoding.LONG_SIDE_MAX) {
        throw damaged();
      }
      return pixels;
    }

    private byte[] poster(boolean hasVideo) throws IOException, InterruptedException {
      execute(
          "ffmpeg -v error -nostdin -y -filter_threads 1 -filter_complex_threads 1",
          job.output(),
          ClipFormat.MP4,
          ClipEncoding.THREADS + " " + (hasVideo ? ClipEncoding.POSTER : ClipEncoding.WAVEFORM),
          scratch,
          4 * CPU_SECONDS_MIN,
          POSTER_BYTES_MAX);
      if (Files.size(scratch) == 0) {
        throw damaged();
      }
      return Files.readAllBytes(scratch);
    }

    /** Writes a report to the scratch file, and returns ffprobe's warnings. */
    private String probe(Path file, ClipFormat format, String options, String entries)
        throws IOException, InterruptedException {
      return execute(
          "ffprobe -v warning",
          file,
          format,
          options + " -show_entries " + entries + " -o",
          scratch,
          CPU_SECONDS_MIN,
          REPORT_BYTES_MAX);
    }

    /** Runs a program to its successful end, and returns its last messages. */
    private String execute(
        String program,
        Path input,
        ClipFormat format,
        String options,
        Path output,
        long cpuSeconds,
        long outputBytes)
        throws IOException, InterruptedException {
      List<String> command = words(program);
      command.set(0, programs.resolve(command.get(0)).toString());
      command.addAll(
          words(
              "-protocol_whitelist file -codec_whitelist %s -max_pixels %s -max_streams %s %s -f %s"
                  .formatted(
                      ClipEncoding.DECODERS,
                      ClipFormat.PIXELS_MAX,
                      ClipProbe.STREAMS_MAX,
                      ClipEncoding.THREADS,
                      format.demuxer())));
      command.addAll(List.of("-i", "file:" + input.toAbsolutePath()));
      command.addAll(words(options));
      command.add("file:" + output.toAbsolutePath());
      Files.write(output, new byte[0]);
      Result result =
          helper.run(
              box.command(cpuSeconds, outputBytes, input, output, command),
              WAIT_BEYOND_CPU_TIME.plusSeconds(cpuSeconds));
      if (result.outcome() == Outcome.SUCCEEDED) {
        return result.output();
      } else if (result.outcome() == Outcome.POSTPONED) {
        throw new Killed();
      }
      String failure =
          "%s ended with status %d: %s"
              .formatted(command.get(0), result.status(), Printable.of(result.output()));
      if (NOT_STARTED.contains(result.status()) || HOST_FAULT.matcher(result.output()).find()) {
        throw new IOException(failure);
      }
      // The messages can quote the file's metadata.
      LOG.debug("{}", failure);
      if (result.outcome() == Outcome.TIMED_OUT
          || OVER_LIMIT.contains(result.status())
          || TOO_BIG.matcher(result.output()).find()) {
        throw tooComplex();
      }
      throw result.output().contains("not on whitelist") ? unsupported() : damaged();
    }
  }

  private static List<String> words(String text) {
    return new ArrayList<>(List.of(text.split(" ")));
  }
}
