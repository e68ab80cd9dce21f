package parley.frontend.v1.pictures;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import java.util.concurrent.CompletionStage;
import parley.frontend.call.OpenCalls;
import parley.frontend.call.StreamCall;
import parley.frontend.error.ApiError;
import parley.frontend.v1.steps.UserNames;
import parley.proto.v1.ErrorReason;

/** An upload whose file fits into memory. It needs one of the {@link UploadPlaces}. */
abstract class BufferedUpload<Q extends Message, R> extends FileUpload<Q, R>
    implements UploadPlaces.Upload {
  private static final Status GIVES_WAY =
      new ApiError(
              ErrorReason.UPLOAD_TOO_SLOW,
              "others wait, and the file did not arrive within {seconds} s; try again, or send a"
                  + " smaller one",
              UploadPlaces.ARRIVAL_S)
          .status();

  private final UploadPlaces places;

  /** The part of the file that has arrived; empty once it is being prepared. */
  private ByteString received = ByteString.EMPTY;

  BufferedUpload(UserNames userNames, PictureUploads uploads, StreamCall<Q, R> client) {
    super(userNames, uploads, client);
    this.places = uploads.places();
  }

  /** Converts the received file on another thread. */
  abstract CompletionStage<Prepared> convert(ByteString file);

  @Override
  final void takePlace(String name) {
    places.join(this);
  }

  @Override
  final void leavePlace() {
    received = ByteString.EMPTY;
    places.leave(this);
  }

  @Override
  final void keep(ByteString piece) {
    hold(piece.size());
    received = received.concat(piece);
    client().request(1);
  }

  @Override
  final CompletionStage<Prepared> prepare() {
    ByteString file = received;
    received = ByteString.EMPTY;
    return convert(file);
  }

  @Override
  public final void giveWay() {
    if (!hasArrived()) {
      fail(GIVES_WAY);
    }
  }

  @Override
  public final void giveUp(Status status) {
    super.giveUp(places.isWaiting(this) ? OpenCalls.TOO_MANY : status);
  }
}
