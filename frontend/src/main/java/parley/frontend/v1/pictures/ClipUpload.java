package parley.frontend.v1.pictures;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.StreamCall;
import parley.frontend.clips.ClipFormat;
import parley.frontend.clips.ConversionQueue;
import parley.frontend.error.ApiError;
import parley.frontend.pictures.PictureFile;
import parley.frontend.v1.steps.UserNames;
import parley.proto.v1.AddPictureRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Picture;

/**
 * Answers one AddClip. The original goes to this host's disk piece by piece, and then waits in the
 * {@link ConversionQueue}. For now, the hosts store only a file of random bytes. It names the clip,
 * and lets them clean up a failed one like any unused picture.
 */
final class ClipUpload extends FileUpload<AddPictureRequest, Picture> {
  /** An upload must bring {@link #PROGRESS_BYTES} in this time, or it loses its place. */
  private static final int PROGRESS_S = 60;

  private static final int PROGRESS_BYTES = 256 << 10;

  /**
   * Bounds the wait for the probe. Some apps show only an error of the upload, and poll for ever
   * after a later one.
   */
  private static final int PROBE_WAIT_MS = 3_000;

  private final PictureUploads uploads;
  private final ConversionQueue queue;
  private String description;
  private long announcedBytes;
  private boolean isAnswered;
  private ByteString signature = ByteString.EMPTY;

  /** Completes when all received pieces are written, and fails if one was not. */
  private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);

  /** Null until the upload has one. */
  private ConversionQueue.Place place;

  ClipUpload(
      UserNames userNames,
      PictureUploads uploads,
      ConversionQueue queue,
      StreamCall<AddPictureRequest, Picture> client) {
    super(userNames, uploads, client);
    this.uploads = uploads;
    this.queue = queue;
  }

  @Override
  protected void onFirst(AddPictureRequest message) {
    checkOpening(message.hasOpening(), message.getOpening().getUser());
    description = message.getOpening().getDescription();
    InputRules.checkDescription("opening.description", description);
    announcedBytes = message.getOpening().getSizeBytes();
    checkSize("opening.size_bytes", announcedBytes);
    start();
  }

  @Override
  protected void onFurther(AddPictureRequest message) {
    receive(message.hasPiece(), message.getPiece());
  }

  @Override
  void checkSize(String field, long bytes) {
    if (bytes > queue.uploadBytesMax()) {
      throw new InvalidInput(
          field,
          ErrorReason.FILE_TOO_LARGE,
          "the file has more than {limit} MB: shorten it, or record in a lower quality",
          queue.uploadBytesMax() >> 20);
    }
  }

  @Override
  void takePlace(String name) {
    try {
      place = queue.admit(name);
    } catch (ApiError refusal) {
      fail(refusal);
      return;
    }
    requireProgress();
    begin();
  }

  private void requireProgress() {
    long before = receivedBytes();
    client()
        .after(
            TimeUnit.SECONDS.toMillis(PROGRESS_S),
            () -> {
              if (!isPending() || hasArrived()) {
                return;
              }
              if (receivedBytes() - before >= PROGRESS_BYTES) {
                requireProgress();
              } else {
                fail(
                    new ApiError(
                        ErrorReason.UPLOAD_TOO_SLOW,
                        "hardly any of the file arrived within {seconds} s; try again with a better"
                            + " connection",
                        PROGRESS_S));
              }
            });
  }

  @Override
  void leavePlace() {
    if (place != null && !isAnswered) {
      place.abandon();
    }
  }

  @Override
  void keep(ByteString piece) {
    if (signature.size() < ClipFormat.SIGNATURE_BYTES) {
      signature = signature.concat(piece);
      if (signature.size() >= ClipFormat.SIGNATURE_BYTES && ClipFormat.of(signature).isEmpty()) {
        throw unsupported();
      }
    }
    client().hold(piece.size());
    CompletableFuture<Void> appended =
        place.files().append(piece, Math.max(0, announcedBytes - receivedBytes()));
    written = CompletableFuture.allOf(written, appended);
    uploads.whenDone(
        appended,
        (done, why) -> {
          client().hold(-piece.size());
          if (why != null && isPending()) {
            onFailed(why);
          } else if (isPending()) {
            client().request(1);
          }
        });
  }

  private static InvalidInput unsupported() {
    return new InvalidInput(
        "piece",
        ErrorReason.CLIP_UNSUPPORTED,
        "this is not a video or a sound file that Parley can read; send " + ClipFormat.NAMES);
  }

  @Override
  CompletionStage<Prepared> prepare() {
    CompletionStage<Void> inspected =
        ClipFormat.of(signature)
            .map(place::inspect)
            .orElseGet(() -> CompletableFuture.failedStage(unsupported()));
    byte[] file = PictureFile.ofDocument(new byte[0]);
    var pending =
        parley.log.Picture.ofPendingClip(hash(file), description, services.thisHost().id());
    return written.thenCompose(done -> inspected).thenApply(done -> new Prepared(pending, file));
  }

  @Override
  void onAdded(parley.log.Picture added) {
    uploads.whenDone(place.enqueue(added), (refusal, never) -> guard(() -> finish(added, refusal)));
    client().after(PROBE_WAIT_MS, () -> finish(added, Optional.empty()));
  }

  private void finish(parley.log.Picture added, Optional<ApiError> refusal) {
    if (isPending()) {
      isAnswered = true;
      refusal.ifPresentOrElse(this::fail, () -> answer(PictureMethods.encode(added)));
    }
  }
}
