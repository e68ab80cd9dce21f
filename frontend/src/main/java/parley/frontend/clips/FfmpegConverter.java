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
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.ClipSettings;
import parley.common.host.DiskReserve;
import parley.common.terminal.Printable;
import parley.coordinator.supervision.ClusterLock.Claim;
import parley.coordinator.supervision.HelperProcess;
import parley.coordinator.supervision.HelperProcess.Outcome;
import parley.coordinator.supervision.HelperProcess.Result;
import parley.coordinator.supervision.TenthProcess;
import parley.frontend.clips.ClipProbe.Track;
import parley.frontend.clips.ClipStructure.Crop;
import parley.frontend.error.ApiError;
import parley.proto.v1.ErrorReason;

/**
 * Converts clips with ffprobe and ffmpeg, which run one after the other as the cluster's {@link
 * TenthProcess}, each in a {@link Sandbox}. {@link ClipEncoding} chooses their options.
 *
 * <p>A <i>trial</i> converts a generated sample, once the host serves, or earlier if a conversion
 * fails through the host's fault. Only a trial turns clips or the sandbox off, so no upload can.
 */
public final class FfmpegConverter implements ClipConverter {
  private static final Logger LOG = LoggerFactory.getLogger(FfmpegConverter.class);

  /** Bounds how often a conversion starts, if its process is killed or loses the lock. */
  static final int STARTS_MAX = 6;

  /** Bounds the requests for the lock while ZooKeeper does not answer. */
  private static final int CLAIMS_MAX = 60;

  private static final int RETRY_MS = 2_000;
  private static final int TRIAL_POLL_MS = 5_000;

  /** The cause of a failed trial may pass, as a full disk does. */
  private static final int TRIAL_REPEAT_MS = 600_000;

  private static final String FFMPEG =
      "ffmpeg -v error -nostdin -y -filter_threads 1 -filter_complex_threads 1";

  /**
   * With an empty stream specifier, a list applies only to the decoders that ffprobe opens last.
   */
  private static final String FFPROBE_OPENS = "-codec_whitelist: " + ClipEncoding.OPENED_DECODERS;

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

  private static final Pattern NOT_OPENED =
      Pattern.compile("Codec \\((\\w+)\\) not on whitelist.*\n.*Could not open codec");

  private final ClipSettings settings;
  private final DiskReserve reserve;
  private final Path script;
  private final Path programs;
  private final Path trialFolder;
  private final TenthProcess tenth;
  private volatile Verdict verdict = Verdict.UNTRIED;

  /** The result of the last trial. */
  private enum Verdict {
    UNTRIED,
    CONFINED,
    UNCONFINED,
    FAILED
  }

  private FfmpegConverter(
      ClipSettings settings,
      DiskReserve reserve,
      Path script,
      Path programs,
      Path uploads,
      TenthProcess tenth) {
    this.settings = settings;
    this.reserve = reserve;
    this.script = script;
    this.programs = programs;
    this.trialFolder = uploads.resolve(Spool.TRIAL);
    this.tenth = tenth;
  }

  /**
   * Returns this host's converter at once. Its trial runs in the background.
   *
   * @param script {@code sandbox.sh}
   * @param path the folders that may contain ffmpeg, as in {@code PATH}
   * @param uploads the folder of the {@link Spool}
   * @param tenth ends the trial when the caller closes it
   */
  public static ClipConverter start(
      ClipSettings settings,
      DiskReserve reserve,
      Path script,
      String path,
      Path uploads,
      TenthProcess tenth) {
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
    var converter = new FfmpegConverter(settings, reserve, script, programs.get(), uploads, tenth);
    tenth.start("clip-trial", converter::repeatTrial);
    return converter;
  }

  private boolean hasPassed() {
    Verdict last = verdict;
    return last == Verdict.CONFINED || last == Verdict.UNCONFINED;
  }

  private void repeatTrial() throws InterruptedException {
    while (!hasPassed()) {
      tenth.pause(verdict == Verdict.FAILED ? TRIAL_REPEAT_MS : TRIAL_POLL_MS);
      try {
        tenth.tryRun(Claim.YIELDING, this::runTrial);
      } catch (IOException e) {
        LOG.debug("The trial of ffmpeg is postponed: {}", e.toString());
      }
    }
  }

  /** Synchronized, because a thread that has lost the cluster's lock may still be cleaning up. */
  private synchronized void runTrial(HelperProcess helper) throws Killed, InterruptedException {
    if (hasPassed()) {
      return;
    }
    Optional<String> failure = convertSample(helper, true);
    if (failure.isEmpty()) {
      verdict = Verdict.CONFINED;
      LOG.info("ffmpeg has converted a sample in its sandbox.");
    } else if (settings.mode() == ClipSettings.Mode.UNCONFINED
        && convertSample(helper, false).isEmpty()) {
      verdict = Verdict.UNCONFINED;
      LOG.warn("ffmpeg runs without a sandbox, as clips=unconfined allows: {}", failure.get());
    } else if (verdict != Verdict.FAILED) {
      verdict = Verdict.FAILED;
      LOG.warn(
          "This host accepts no videos or sound files, because ffmpeg cannot convert a sample in"
              + " its sandbox ({}). See 'The converter' in design/operators/security.md.",
          failure.get());
    }
  }

  /** Returns why the conversion has failed; empty if it has succeeded. */
  private Optional<String> convertSample(HelperProcess helper, boolean confines)
      throws Killed, InterruptedException {
    Job job =
        new Job(
            trialFolder.resolve("original"),
            ClipFormat.MP4,
            trialFolder.resolve("output"),
            () -> {},
            helper.cancelled());
    // The sample is tiny, and a disk that is nearly full says nothing about ffmpeg.
    Conversion sample = new Conversion(job, new DiskReserve(1), helper, confines);
    try {
      Files.createDirectories(trialFolder);
      sample.generateOriginal();
      sample.run();
      return Optional.empty();
    } catch (Killed e) {
      throw e;
    } catch (IOException | ApiError e) {
      return Optional.of(sample.failure.orElseGet(e::toString));
    } finally {
      Spool.deleteTree(trialFolder);
    }
  }

  @Override
  public Optional<String> problem() {
    return verdict == Verdict.FAILED
        ? Optional.of(
            "ffmpeg fails or cannot be confined; the frontend's log tells its operator why")
        : Optional.empty();
  }

  @Override
  public void inspect(Path original, ClipFormat format) throws IOException {
    ClipStructure.Summary found = ClipStructure.of(original, format);
    if (!found.isComplete()) {
      throw damaged();
    }
    requireShort(found.seconds(), found.hasVideo());
    if (found.video().pixels() > ClipFormat.PIXELS_MAX) {
      throw tooComplex();
    }
  }

  @Override
  public Converted convert(Job job) throws IOException, InterruptedException {
    AtomicReference<Converted> converted = new AtomicReference<>();
    int kills = 0;
    for (int claims = 0; claims < CLAIMS_MAX && kills < STARTS_MAX; claims++) {
      if (claims > 0) {
        tenth.pause(RETRY_MS);
      }
      try {
        if (tenth.run(
            Claim.INTERRUPTING, job.cancelled(), helper -> converted.set(attempt(job, helper)))) {
          return converted.get();
        }
      } catch (Killed e) {
        kills++;
        LOG.info("The converter was killed, or found the data folder locked");
      } finally {
        Files.deleteIfExists(scratch(job));
      }
      if (job.cancelled().toCompletableFuture().isDone()) {
        throw new CancellationException();
      }
    }
    throw new IOException(
        "the converter was killed %d times, or ZooKeeper does not answer".formatted(kills));
  }

  private Converted attempt(Job job, HelperProcess helper)
      throws IOException, InterruptedException {
    if (verdict == Verdict.UNTRIED) {
      try {
        return new Conversion(job, reserve, helper, true).run();
      } catch (Killed e) {
        throw e;
      } catch (IOException e) {
        LOG.info("A conversion has failed before the trial of ffmpeg: {}", e.toString());
        runTrial(helper);
      }
    }
    requireEnabled();
    return new Conversion(job, reserve, helper, verdict != Verdict.UNCONFINED).run();
  }

  private static Path scratch(Job job) {
    return job.output().resolveSibling(job.output().getFileName() + ".scratch");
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
        "the file has no video or sound in a supported encoding; export it with H.264 or AAC");
  }

  private static ApiError unsupported(String codec) {
    return codec.equals("unknown") || !codec.matches("\\w{1,24}")
        ? unsupported()
        : new ApiError(
            ErrorReason.CLIP_UNSUPPORTED,
            "Parley cannot read the encoding {encoding}; export the file with H.264 for video and"
                + " AAC for sound",
            ClipEncoding.displayName(codec));
  }

  private static ApiError tooComplex() {
    return new ApiError(
        ErrorReason.CLIP_TOO_COMPLEX,
        "the file needs too much time or memory to convert; export it with a lower resolution");
  }

  private static void requireUsableSize(Track video) {
    double pixels = video.number("width") * video.number("height");
    if (pixels > ClipFormat.PIXELS_MAX) {
      throw tooComplex();
    } else if (pixels < 1) {
      throw damaged();
    }
  }

  /**
   * Returns whether a result that is shorter than declared shows damage. A container's duration may
   * include a long last frame, or samples that players skip. Its structure shows a truncation.
   */
  private static boolean promisesDuration(ClipFormat format, String errors) {
    return switch (format) {
      case MP3, FLAC, WAV -> true;
      case WEBM, OGG -> errors.contains("[" + format.demuxer());
      case MP4, AAC, AMR -> false;
    };
  }

  /** A file, with the only demuxer and the only decoders that may read it. */
  private record Input(Path file, ClipFormat format, String decoders) {}

  /** Ends an attempt that may succeed if it is repeated. */
  private static final class Killed extends IOException {}

  /** The steps of one attempt at a job. */
  private final class Conversion {
    private final Job job;
    private final DiskReserve room;
    private final HelperProcess helper;
    private final Sandbox box;
    private final Path scratch;

    /** The status and the messages of a program that has failed. */
    private Optional<String> failure = Optional.empty();

    Conversion(Job job, DiskReserve room, HelperProcess helper, boolean confines) {
      this.job = job;
      this.room = room;
      this.helper = helper;
      box = new Sandbox(script, confines);
      scratch = scratch(job);
    }

    void generateOriginal() throws IOException, InterruptedException {
      Path noInput = Files.write(scratch, new byte[0]);
      launch(
          words(FFMPEG + " " + ClipEncoding.SAMPLE),
          noInput,
          job.original(),
          CPU_SECONDS_MIN,
          REPORT_BYTES_MAX);
    }

    Converted run() throws IOException, InterruptedException {
      ClipStructure.Summary structure =
          ClipStructure.hideUnusedTracks(job.original(), job.format());
      Input input = chooseDecoders(structure.format());
      String warnings = probe(input, "-of flat", ClipProbe.ENTRIES);
      ClipProbe original = ClipProbe.read(scratch, input.format());
      boolean hasVideo = original.video().isPresent();
      double declared = warnings.contains("Estimating duration") ? 0 : original.seconds();
      double secondsMin = declared - original.startSeconds();
      requireShort(secondsMin, hasVideo);
      original.video().ifPresent(FfmpegConverter::requireUsableSize);
      if (declared == 0) {
        requireNoLateFrame(input, original);
      }
      job.onAccepted().run();
      String errors = encode(input, original, structure.video().crop(), declared);

      Input output = new Input(job.output(), ClipFormat.MP4, "h264,aac");
      probe(output, "-of flat", ClipProbe.ENTRIES);
      ClipProbe result = ClipProbe.read(scratch, output.format());
      double seconds = result.seconds();
      requireShort(seconds, hasVideo);
      boolean isCut =
          seconds < secondsMin - SLACK_SECONDS && promisesDuration(input.format(), errors);
      if (isCut
          || TRUNCATED.matcher(errors).find()
          || seconds < 0.001
          || result.video().isPresent() != hasVideo) {
        throw damaged();
      }
      int width = side(result, "width", ClipEncoding.WAVEFORM_WIDTH);
      int height = side(result, "height", ClipEncoding.WAVEFORM_HEIGHT);
      return new Converted(
          poster(output, hasVideo), width, height, (int) (seconds * 1000), !hasVideo);
    }

    /** Lists the tracks without decoding any, and allows only the decoders of the used ones. */
    private Input chooseDecoders(ClipFormat format) throws IOException, InterruptedException {
      probe(new Input(job.original(), format, "none"), "-of flat", ClipProbe.ENTRIES);
      List<Track> used = ClipProbe.read(scratch, format).used().toList();
      if (used.isEmpty()) {
        throw unsupported();
      }
      for (Track track : used) {
        if (!ClipEncoding.decodes(track)) {
          throw unsupported(track.text("codec_name"));
        }
      }
      Stream<String> codecs = used.stream().map(track -> track.text("codec_name"));
      return new Input(job.original(), format, ClipEncoding.decoders(codecs));
    }

    /** Looks for a frame beyond the limit, which is much faster than to convert up to there. */
    private void requireNoLateFrame(Input input, ClipProbe original)
        throws IOException, InterruptedException {
      boolean hasVideo = original.video().isPresent();
      int lateSeconds = secondsMax(hasVideo) + 1;
      Track track = original.used().findFirst().orElseThrow(FfmpegConverter::damaged);
      String options =
          "-map 0:%s -c copy -copyinkf -ss %s -frames 1 -f framecrc"
              .formatted(track.index(), lateSeconds);
      execute(FFMPEG, input, options, scratch, CPU_SECONDS_MIN, REPORT_BYTES_MAX);
      if (report().stream().anyMatch(line -> line.startsWith("0,"))) {
        requireShort(lateSeconds, hasVideo);
      }
    }

    /** Writes the output, and returns the errors that ffmpeg has tolerated. */
    private String encode(Input input, ClipProbe original, Optional<Crop> crop, double declared)
        throws IOException, InterruptedException {
      String program = FFMPEG;
      List<String> options = new ArrayList<>();
      boolean hasVideo = original.video().isPresent();
      if (hasVideo) {
        Track video = original.video().get();
        if (crop.isEmpty() && canCopy(input, video)) {
          options.add(ClipEncoding.copy(video));
        } else {
          program += " " + ClipEncoding.decoding(video, crop);
          options.add(ClipEncoding.video(video, crop));
        }
      }
      original.sound().map(ClipEncoding::sound).ifPresent(options::add);
      // Going beyond the limit reveals an overlong file that declares a wrong duration.
      int cutSeconds = secondsMax(hasVideo) + 1;
      options.add("-t " + cutSeconds + " -max_error_rate 0.1 " + ClipEncoding.CONTAINER);
      double seconds = declared > 0 ? Math.min(declared, cutSeconds) : cutSeconds;
      long bytes = ClipEncoding.bytesMax(seconds, hasVideo);
      Optional<String> refusal = room.refusal(job.output(), bytes);
      if (refusal.isPresent()) {
        throw new ApiError(
            ErrorReason.DISK_FULL, "the file can't be converted: this host has " + refusal.get());
      }
      long cpuSeconds = ((long) seconds) * (hasVideo ? CPU_SECONDS_PER_VIDEO_SECOND : 1);
      return execute(
          program,
          input,
          String.join(" ", options),
          job.output(),
          CPU_SECONDS_MIN + cpuSeconds,
          bytes);
    }

    private boolean canCopy(Input input, Track video) throws IOException, InterruptedException {
      if (!ClipEncoding.fits(video)) {
        return false;
      }
      String options = "-of csv=p=0 -select_streams " + video.index();
      probe(input, options, "packet=size,flags");
      if (!ClipEncoding.fits(report())) {
        return false;
      }
      probe(input, options + " -skip_frame nokey -flags2 +ignorecrop", "frame=width,height");
      return ClipEncoding.showsWholeFrames(video, report());
    }

    private List<String> report() throws IOException {
      return Files.readAllLines(scratch, StandardCharsets.ISO_8859_1);
    }

    private int side(ClipProbe result, String entry, int ofWaveform) {
      int pixels = result.video().map(video -> (int) video.number(entry)).orElse(ofWaveform);
      if (pixels < 1 || pixels > ClipEncoding.LONG_SIDE_MAX) {
        throw damaged();
      }
      return pixels;
    }

    private byte[] poster(Input clip, boolean hasVideo) throws IOException, InterruptedException {
      execute(
          FFMPEG,
          clip,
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
    private String probe(Input input, String options, String entries)
        throws IOException, InterruptedException {
      return execute(
          "ffprobe -v warning",
          input,
          FFPROBE_OPENS + " " + options + " -show_entries " + entries + " -o",
          scratch,
          CPU_SECONDS_MIN,
          REPORT_BYTES_MAX);
    }

    /** Runs a program to its successful end, and returns its last messages. */
    private String execute(
        String program, Input input, String options, Path output, long cpuSeconds, long outputBytes)
        throws IOException, InterruptedException {
      List<String> command = words(program);
      command.addAll(
          words(
              "-protocol_whitelist file -codec_whitelist %s -max_pixels:V %s -max_streams %s %s -f %s"
                  .formatted(
                      input.decoders(),
                      ClipFormat.PIXELS_MAX,
                      ClipProbe.STREAMS_MAX,
                      ClipEncoding.THREADS,
                      input.format().demuxer())));
      command.addAll(List.of("-i", "file:" + input.file().toAbsolutePath()));
      command.addAll(words(options));
      return launch(command, input.file(), output, cpuSeconds, outputBytes);
    }

    private String launch(
        List<String> command, Path input, Path output, long cpuSeconds, long outputBytes)
        throws IOException, InterruptedException {
      command.set(0, programs.resolve(command.get(0)).toString());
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
      String ending =
          "%s ended with status %d: %s"
              .formatted(command.get(0), result.status(), Printable.of(result.output()));
      failure = Optional.of(ending);
      if (NOT_STARTED.contains(result.status()) || HOST_FAULT.matcher(result.output()).find()) {
        throw new IOException(ending);
      }
      // The messages can quote the file's metadata.
      LOG.debug("{}", ending);
      if (result.outcome() == Outcome.TIMED_OUT
          || OVER_LIMIT.contains(result.status())
          || TOO_BIG.matcher(result.output()).find()) {
        throw tooComplex();
      }
      Matcher refused = NOT_OPENED.matcher(result.output());
      throw refused.find() ? unsupported(refused.group(1)) : damaged();
    }
  }

  private static List<String> words(String text) {
    return new ArrayList<>(List.of(text.split(" ")));
  }
}
