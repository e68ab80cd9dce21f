package parley.frontend.v1.pictures;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiConsumer;
import parley.common.PictureFolder;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.PendingCall;
import parley.frontend.call.StreamCall;
import parley.frontend.call.StreamHandler;
import parley.frontend.error.ApiError;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.pictures.PictureTranscoder;
import parley.frontend.pictures.TranscodedPicture;
import parley.frontend.replicas.PictureSender;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.steps.UserNames;
import parley.proto.v1.AddPictureRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;

/**
 * Answers AddPicture, and shares out what all uploads need: memory, the drawing threads, and the
 * hosts' disks. Owned by the loop.
 */
public final class PictureUploads {
  public static final List<Rpc<Rpc.Opener<AddPictureRequest, Picture>>> CALLS =
      List.of(
          Rpc.stream(
              ParleyGrpc.getAddPictureMethod(),
              "POST /v1/users/{user}/pictures",
              ParleyGrpc.getAddPictureMethod().getResponseMarshaller()));

  private static final int TICK_MS = 5_000;

  private final FrontendLoop loop;
  private final FrontendServices services;
  private final ReadBarrier readings;
  private final PictureTranscoder transcoder;
  private final PictureSender sender;
  private final long dayBytesMax;
  private final UploadPlaces places;

  /**
   * A picture with the hash of its file. The drawing thread computes both, because they take long.
   */
  record Named(ByteString name, TranscodedPicture drawn) {}

  /**
   * @param transcoder draws the pictures anew
   * @param sender stores them on the hosts' disks
   * @param dayBytesMax how many bytes a user's pictures of one day may take on a host
   */
  public PictureUploads(
      FrontendLoop loop,
      FrontendServices services,
      PictureTranscoder transcoder,
      PictureSender sender,
      long dayBytesMax) {
    this.loop = loop;
    this.places = new UploadPlaces(loop::nanoTime);
    this.services = services;
    this.readings = new ReadBarrier(services);
    this.transcoder = transcoder;
    this.sender = sender;
    this.dayBytesMax = dayBytesMax;
  }

  /** Starts the timer. Call it before the loop starts, or on the loop. */
  public void start() {
    loop.every(TICK_MS, places::tick);
  }

  /** Returns the handler for a new call. */
  public StreamHandler<AddPictureRequest> open(
      UserNames userNames, StreamCall<AddPictureRequest, Picture> call) {
    return new PictureUpload(services, readings, userNames, this, places, call);
  }

  /**
   * Continues if the user's uploads of the last day are below the limit. Otherwise ends the call.
   */
  void whenBelowLimit(PendingCall call, int user, Runnable then) {
    UploadedPictures.readDaysBytes(
        services,
        call,
        user,
        dayBytesMax,
        bytes -> {
          if (bytes < dayBytesMax) {
            then.run();
          } else {
            String why =
                "your pictures of the last 24 hours take {limit} MB on each host, which is the"
                    + " limit; try again later";
            call.fail(
                new ApiError(ErrorReason.UPLOAD_QUOTA_REACHED, why, dayBytesMax >> 20).status());
          }
        });
  }

  /**
   * Draws a picture anew on another thread.
   *
   * @param then takes the picture or the failure, on the loop; the other one is null
   */
  void draw(byte[] file, BiConsumer<Named, Throwable> then) {
    transcoder
        .transcode(file)
        .thenApply(drawn -> new Named(nameOf(drawn), drawn))
        .whenComplete((named, why) -> loop.execute(() -> then.accept(named, why)));
  }

  private static ByteString nameOf(TranscodedPicture drawn) {
    return ByteString.copyFrom(HexFormat.of().parseHex(PictureFolder.nameOf(drawn.file())));
  }

  /** Sends a picture to the hosts' disks. */
  void store(Named picture, PictureSender.Listener listener) {
    sender.send(picture.name(), UnsafeByteOperations.unsafeWrap(picture.drawn().file()), listener);
  }
}
