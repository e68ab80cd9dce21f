package parley.frontend.v1.pictures;

import com.google.protobuf.UnsafeByteOperations;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.PendingCall;
import parley.frontend.call.StreamCall;
import parley.frontend.call.StreamHandler;
import parley.frontend.clips.ConversionQueue;
import parley.frontend.error.ApiError;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.pictures.PictureTranscoder;
import parley.frontend.replicas.PictureSender;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.steps.UserNames;
import parley.log.TokenScope;
import parley.proto.v1.AddDocumentRequest;
import parley.proto.v1.AddPictureRequest;
import parley.proto.v1.Document;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;

/**
 * Answers AddPicture, AddDocument and AddClip, and shares out what all uploads need: memory, the
 * drawing threads, and the hosts' disks. Owned by the loop.
 */
public final class PictureUploads {
  public static final List<Rpc<Rpc.Opener<AddPictureRequest, Picture>>> CALLS =
      List.of(
          Rpc.stream(
                  ParleyGrpc.getAddPictureMethod(),
                  "POST /v1/users/{user}/pictures",
                  ParleyGrpc.getAddPictureMethod().getResponseMarshaller())
              .fromAnywhere()
              .needs(TokenScope.WRITE_MEDIA));

  public static final List<Rpc<Rpc.Opener<AddDocumentRequest, Document>>> DOCUMENT_CALLS =
      List.of(
          Rpc.stream(
                  ParleyGrpc.getAddDocumentMethod(),
                  "POST /v1/users/{user}/documents",
                  ParleyGrpc.getAddDocumentMethod().getResponseMarshaller())
              .fromAnywhere()
              .needs(TokenScope.WRITE_MEDIA));

  public static final List<Rpc<Rpc.Opener<AddPictureRequest, Picture>>> CLIP_CALLS =
      List.of(
          Rpc.stream(
                  ParleyGrpc.getAddClipMethod(),
                  "POST /v1/users/{user}/clips",
                  ParleyGrpc.getAddClipMethod().getResponseMarshaller())
              .fromAnywhere()
              .needs(TokenScope.WRITE_MEDIA));

  private static final int TICK_MS = 5_000;

  private final FrontendLoop loop;
  private final Executor hashing;
  private final PictureTranscoder transcoder;
  private final PictureSender sender;
  private final long dayBytesMax;
  private final UploadPlaces places;

  /**
   * @param transcoder draws the pictures anew
   * @param sender stores them on the hosts' disks
   * @param dayBytesMax how many bytes a user's uploads of one day may take on a host
   */
  public PictureUploads(
      FrontendLoop loop,
      FrontendServices services,
      PictureTranscoder transcoder,
      PictureSender sender,
      long dayBytesMax) {
    this.loop = loop;
    this.places = new UploadPlaces(loop::nanoTime);
    this.hashing = services.platform().newPool("documents", 1, UploadPlaces.PLACES);
    this.transcoder = transcoder;
    this.sender = sender;
    this.dayBytesMax = dayBytesMax;
  }

  /** Starts the timer. Call it before the loop starts, or on the loop. */
  public void start() {
    loop.every(TICK_MS, places::tick);
  }

  public PictureTranscoder transcoder() {
    return transcoder;
  }

  /** Returns the handler for a new call. */
  public StreamHandler<AddPictureRequest> open(
      UserNames userNames, StreamCall<AddPictureRequest, Picture> call) {
    return new PictureUpload(userNames, this, transcoder, call);
  }

  /** Does the same for a document. */
  public StreamHandler<AddDocumentRequest> openDocument(
      UserNames userNames, StreamCall<AddDocumentRequest, Document> call) {
    return new DocumentUpload(userNames, this, hashing, call);
  }

  /** Does the same for a clip, which then waits in this queue. */
  public StreamHandler<AddPictureRequest> openClip(
      UserNames userNames, ConversionQueue queue, StreamCall<AddPictureRequest, Picture> call) {
    return new ClipUpload(userNames, this, queue, call);
  }

  UploadPlaces places() {
    return places;
  }

  /**
   * Continues if the user's uploads of the last day are below the limit. Otherwise ends the call.
   */
  void whenBelowLimit(PendingCall call, int user, Runnable then) {
    UploadedPictures.readDaysBytes(
        call,
        user,
        dayBytesMax,
        bytes -> {
          if (bytes < dayBytesMax) {
            then.run();
          } else {
            String why =
                "your uploads of the last 24 hours take {limit} MB on each host, which is the"
                    + " limit; try again later";
            call.fail(
                new ApiError(ErrorReason.UPLOAD_QUOTA_REACHED, why, dayBytesMax >> 20).status());
          }
        });
  }

  /** Continues on the loop with either the result or the failure. The other one is null. */
  <T> void whenDone(CompletionStage<T> work, BiConsumer<T, Throwable> then) {
    work.whenComplete((result, why) -> loop.execute(() -> then.accept(result, why)));
  }

  /** Sends a file to the hosts' disks. */
  void store(FileUpload.Prepared prepared, PictureSender.Listener listener) {
    sender.send(
        prepared.picture().file(), UnsafeByteOperations.unsafeWrap(prepared.file()), listener);
  }
}
