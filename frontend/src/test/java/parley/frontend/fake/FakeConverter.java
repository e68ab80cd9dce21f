package parley.frontend.fake;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import parley.frontend.clips.ClipConverter;
import parley.frontend.clips.ClipFormat;

/**
 * Stands for ffmpeg at all hosts of a {@link FakeCluster}. Its output is a copy of the original, so
 * a test can compare a download with its upload. MP4 and WebM count as video, all else as sound.
 */
public final class FakeConverter implements ClipConverter {
  public static final int WIDTH = 1_280;
  public static final int HEIGHT = 720;
  public static final int DURATION_MS = 2_500;

  private final Consumer<CompletableFuture<?>> await;
  private final List<Long> begun = new CopyOnWriteArrayList<>();
  private final Semaphore permits = new Semaphore(0);
  private volatile CompletableFuture<Void> change = new CompletableFuture<>();
  private volatile CompletableFuture<Optional<RuntimeException>> probe =
      CompletableFuture.completedFuture(Optional.empty());
  private volatile boolean isHolding;
  private volatile Optional<RuntimeException> failure = Optional.empty();
  private volatile Optional<String> problem = Optional.empty();

  FakeConverter(Consumer<CompletableFuture<?>> await) {
    this.await = await;
  }

  /** Returns a file that begins like an MP4 video, and continues with random bytes. */
  public static byte[] video(int bytes) {
    return file("\0\0\0\0ftypisom", bytes);
  }

  /** Does the same for an Ogg sound file. */
  public static byte[] sound(int bytes) {
    return file("OggS", bytes);
  }

  private static byte[] file(String signature, int bytes) {
    byte[] file = new byte[bytes];
    new Random(bytes).nextBytes(file);
    System.arraycopy(signature.getBytes(StandardCharsets.US_ASCII), 0, file, 0, signature.length());
    return file;
  }

  /** From now on, a conversion begins but does not end. */
  public void hold() {
    isHolding = true;
  }

  /** From now on, probes wait until the caller completes the result, with a refusal or none. */
  public CompletableFuture<Optional<RuntimeException>> holdProbes() {
    probe = new CompletableFuture<>();
    return probe;
  }

  /** Lets one held conversion end. */
  public void releaseOne() {
    permits.release();
    wake();
  }

  /** Lets all conversions end. */
  public void release() {
    isHolding = false;
    wake();
  }

  private void wake() {
    CompletableFuture<Void> awaited = change;
    change = new CompletableFuture<>();
    awaited.complete(null);
  }

  /** Lets the next conversion that ends fail. */
  public void failNext(RuntimeException why) {
    failure = Optional.of(why);
  }

  /** From now on, no host accepts clips. */
  public void turnOff(String why) {
    problem = Optional.of(why);
  }

  /** Returns the sizes of the originals in the order in which their conversions began. */
  public List<Long> begun() {
    return List.copyOf(begun);
  }

  @Override
  public Optional<String> problem() {
    return problem;
  }

  @Override
  public Converted convert(Job job) throws IOException {
    begun.add(Files.size(job.original()));
    await.accept(CompletableFuture.anyOf(probe, job.cancelled().toCompletableFuture()));
    Optional<RuntimeException> refusal = probe.getNow(Optional.empty());
    if (refusal.isPresent()) {
      throw refusal.get();
    }
    job.onAccepted().run();
    CompletableFuture<?> cancelled = job.cancelled().toCompletableFuture();
    for (var next = change; isHolding && !cancelled.isDone() && !permits.tryAcquire(); ) {
      await.accept(CompletableFuture.anyOf(next, cancelled));
      next = change;
    }
    if (cancelled.isDone()) {
      throw new CancellationException();
    }
    Optional<RuntimeException> why = failure;
    failure = Optional.empty();
    if (why.isPresent()) {
      throw why.get();
    }
    Files.copy(job.original(), job.output());
    boolean isVideo = job.format() == ClipFormat.MP4 || job.format() == ClipFormat.WEBM;
    return new Converted(Photos.jpeg(64, 36), WIDTH, HEIGHT, DURATION_MS, !isVideo);
  }
}
