package parley.frontend.clips;

import com.google.common.collect.EvictingQueue;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import parley.common.config.ClipSettings;
import parley.frontend.error.ApiError;
import parley.frontend.loop.FrontendLoop;
import parley.log.Picture;
import parley.proto.conversion.Conversion;
import parley.proto.conversion.ConversionRequest;
import parley.proto.v1.ClipLimits;
import parley.proto.v1.ErrorReason;

/**
 * Bounds the originals at this host, and converts them one at a time. Users take turns: nobody's
 * second clip goes before another user's first. The queue is lost with the frontend. Owned by the
 * loop.
 */
public final class ConversionQueue {
  /** These count from the start of an upload until the end of its conversion. */
  static final int PER_USER_MAX = 3;

  static final int PER_HOST_MAX = 32;

  /** A user who asks about an older failure only learns that the clip is lost. */
  private static final int FAILURES_KEPT = 256;

  private static final ApiError CANCELLED =
      new ApiError(ErrorReason.CLIP_LOST, "the conversion was cancelled; upload the file again");

  private final FrontendLoop loop;
  private final ClipSettings settings;
  private final Spool spool;
  private final ClipWriter writer;
  private final Executor thread;
  private final Set<Place> places = new HashSet<>();

  /** In the order of their arrival, or of their user's last turn if that was later. */
  private final List<Place> waiting = new ArrayList<>();

  private final Queue<Map.Entry<ByteString, ApiError>> failures =
      EvictingQueue.create(FAILURES_KEPT);
  private Optional<Place> running = Optional.empty();

  /** Creates an empty queue. */
  public ConversionQueue(FrontendLoop loop, ClipSettings settings, Spool spool, ClipWriter writer) {
    this.loop = loop;
    this.settings = settings;
    this.spool = spool;
    this.writer = writer;
    this.thread = writer.host().services().platform().newBlockingPool("clips", 1, 1);
  }

  /** One upload's right to keep an original here. */
  public final class Place {
    private final String user;
    private final Spool.Entry files = spool.create();
    private final CompletableFuture<Void> cancelled = new CompletableFuture<>();
    private final CompletableFuture<Optional<ApiError>> refusal = new CompletableFuture<>();
    private volatile boolean isConverting;

    // Both are null until the upload is complete.
    private Picture pending;
    private ClipFormat format;

    private Place(String user) {
      this.user = user;
    }

    /** Returns where the original goes. */
    public Spool.Entry files() {
      return files;
    }

    /** See {@link ClipConverter#inspect}. It follows all earlier writes. */
    public CompletionStage<Void> inspect(ClipFormat found) {
      format = found;
      return files.inspect(writer.converter(), found);
    }

    /**
     * Queues the inspected original of a clip that is in the log.
     *
     * @return completes with the probe's refusal, or with none. If other clips go first, it has
     *     none at once
     */
    public CompletionStage<Optional<ApiError>> enqueue(Picture added) {
      pending = added;
      waiting.add(this);
      startNext();
      if (waiting.contains(this)) {
        refusal.complete(Optional.empty());
      }
      return refusal;
    }

    /** Deletes the original, and ends its conversion if that has begun. */
    public void abandon() {
      if (pending == null) {
        free();
      } else {
        cancel(this);
      }
    }

    private void accept() {
      isConverting = true;
      refusal.complete(Optional.empty());
    }

    private void free() {
      if (places.remove(this)) {
        files.delete();
      }
    }

    private void fail(ApiError why) {
      refusal.complete(Optional.of(why));
      failures.add(Map.entry(ticket(pending), why));
    }
  }

  static ByteString ticket(Picture clip) {
    return ByteString.copyFrom(Hashing.sha256().hashBytes(clip.file().toByteArray()).asBytes());
  }

  /** Returns the size of the largest original. */
  public long uploadBytesMax() {
    return settings.uploadBytesMax();
  }

  /** Returns the limits for clients; empty if this host converts nothing. */
  public Optional<ClipLimits> limits() {
    return Optional.of(
            ClipLimits.newBuilder()
                .setVideoSeconds(settings.videoSecondsMax())
                .setSoundSeconds(settings.soundSecondsMax())
                .setSizeBytes(settings.uploadBytesMax())
                .build())
        .filter(any -> writer.converter().problem().isEmpty());
  }

  /**
   * Takes a place for a new upload.
   *
   * @throws ApiError if this host converts nothing, or if the user or the host has no place left
   */
  public Place admit(String user) {
    writer.converter().requireEnabled();
    if (places.stream().filter(place -> place.user.equals(user)).count() >= PER_USER_MAX) {
      throw new ApiError(
          ErrorReason.TOO_MANY_CONVERSIONS,
          "{limit} of your videos or sound files are still being prepared; wait until one is ready",
          PER_USER_MAX);
    }
    if (spool.size() >= PER_HOST_MAX) {
      throw new ApiError(
          ErrorReason.TOO_MANY_CONVERSIONS,
          "too many videos are being prepared; try again in a few minutes");
    }
    Place place = new Place(user);
    places.add(place);
    return place;
  }

  /** Returns the state of a conversion, after cancelling it if the request says so. */
  Conversion find(ConversionRequest request) {
    List<Place> order = Stream.concat(running.stream(), inTurn().stream()).toList();
    for (int ahead = 0; ahead < order.size(); ahead++) {
      Place place = order.get(ahead);
      if (ticket(place.pending).equals(request.getTicket())) {
        if (request.getCancel()) {
          cancel(place);
        }
        return place.isConverting
            ? Conversion.newBuilder().setConverting(true).build()
            : Conversion.newBuilder().setAhead(ahead).build();
      }
    }
    return failures.stream()
        .filter(failure -> failure.getKey().equals(request.getTicket()))
        .map(failure -> Conversions.encode(failure.getValue()))
        .findFirst()
        .orElse(Conversion.getDefaultInstance());
  }

  private void cancel(Place place) {
    place.cancelled.complete(null);
    if (waiting.remove(place)) {
      place.fail(CANCELLED);
      place.free();
    }
  }

  /** Ends the running conversion. Call it after the loop has ended. */
  public void close() {
    running.ifPresent(place -> place.cancelled.complete(null));
  }

  private List<Place> inTurn() {
    return waiting.stream().sorted(Comparator.comparingLong(this::ownAhead)).toList();
  }

  private long ownAhead(Place place) {
    return Stream.concat(
            running.stream(), waiting.stream().takeWhile(other -> !other.equals(place)))
        .filter(other -> other.user.equals(place.user))
        .count();
  }

  private void startNext() {
    if (running.isEmpty()) {
      start(inTurn().stream().findFirst());
    }
  }

  private void start(Optional<Place> next) {
    running = next;
    next.ifPresent(place -> {
      waiting.remove(place);
      var job =
          new ClipConverter.Job(
              place.files.original(),
              place.format,
              place.files.output(),
              place::accept,
              place.cancelled);
      thread.execute(() -> {
        Optional<ApiError> failure = writer.write(place.user, place.pending, job);
        loop.execute(() -> onEnd(place, failure));
      });
    });
  }

  private void onEnd(Place place, Optional<ApiError> failure) {
    failure.ifPresent(why -> place.fail(place.cancelled.isDone() ? CANCELLED : why));
    place.free();
    // The user's other clips move to the end. Otherwise two users would alternate before a third.
    waiting.sort(Comparator.comparing(other -> other.user.equals(place.user)));
    start(inTurn().stream().findFirst());
  }
}
