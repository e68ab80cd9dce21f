package parley.client.v1;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import parley.client.v1.ParleyException.Kind;
import parley.proto.v1.AddPictureRequest;
import parley.proto.v1.ParleyGrpc;

/**
 * Sends a picture to a frontend. If the connection breaks before the whole file was sent, the
 * upload begins again over the next one. A file that was sent completely is never sent again,
 * because it may have crashed the frontend. Owned by the loop.
 */
final class PictureUpload extends ResumableCall {
  private static final int PIECE_BYTES = 64 << 10;

  private final AddPictureRequest opening;
  private final ByteString file;
  private final Duration patience;
  private final LongConsumer progress;
  private final Consumer<PictureUpload> onOver;
  private final CompletableFuture<Picture> answer;
  private Optional<Attempt> attempt = Optional.empty();
  private Future<?> timeout;
  private String problem = "";
  private boolean isSent;

  /**
   * Creates an upload that does nothing before {@link #begin}.
   *
   * @param patience the time without progress after which the upload fails
   * @param progress receives the number of bytes sent so far
   * @param answer completes on the loop
   */
  PictureUpload(
      Loop loop,
      Connector connector,
      AddPictureRequest.Opening opening,
      ByteString file,
      Duration patience,
      LongConsumer progress,
      CompletableFuture<Picture> answer,
      Consumer<PictureUpload> onOver) {
    super(loop, connector);
    this.opening = AddPictureRequest.newBuilder().setOpening(opening).build();
    this.file = file;
    this.patience = patience;
    this.progress = progress;
    this.answer = answer;
    this.onOver = onOver;
    this.timeout = loop.schedule(patience.toMillis(), this::onTimeout);
  }

  @Override
  AddPictureRequest opening() {
    return opening;
  }

  @Override
  void open(FrontendConnection frontendConnection) {
    if (isSent) {
      fail(notStored("the connection to the frontend broke"));
      return;
    }
    attempt.ifPresent(Attempt::abandon);
    Attempt opened = new Attempt(frontendConnection);
    attempt = Optional.of(opened);
    opened.open();
  }

  @Override
  void fail(ParleyException why) {
    end(() -> answer.completeExceptionally(why));
  }

  private void waitFurther() {
    timeout.cancel(false);
    timeout = loop().schedule(patience.toMillis(), this::onTimeout);
  }

  private void onTimeout() {
    String what = "no progress for %.1f s".formatted(patience.toMillis() / 1_000.0);
    if (isSent) {
      fail(notStored(what));
    } else {
      String why = problem.isEmpty() ? problem() : problem;
      fail(new ParleyException(Kind.UNREACHABLE, what + "; " + why, null));
    }
  }

  private static ParleyException notStored(String why) {
    return new ParleyException(
        Kind.UNREACHABLE, "the picture was sent, but may not have been stored: " + why, null);
  }

  private void onError(String where, Throwable failure) {
    Status status = Status.fromThrowable(failure);
    Optional<ParleyException> permanent =
        status.getCode() == Status.Code.RESOURCE_EXHAUSTED
            // The user's daily limit, or full disks. Both last longer than callers wait.
            ? Optional.of(RetryRules.failure(Kind.REFUSED, failure))
            : RetryRules.permanent(failure);
    if (permanent.isPresent()) {
      fail(permanent.get());
    } else if (isSent) {
      fail(notStored(where + RetryRules.words(status)));
    } else {
      problem = where + RetryRules.words(status);
      openLater();
    }
  }

  private void end(Runnable tell) {
    if (answer.isDone()) {
      return;
    }
    timeout.cancel(false);
    end();
    attempt.ifPresent(Attempt::abandon);
    onOver.accept(this);
    tell.run();
  }

  /** One AddPicture. */
  private final class Attempt
      implements ClientResponseObserver<AddPictureRequest, parley.proto.v1.Picture> {
    private final FrontendConnection frontendConnection;
    private ClientCallStreamObserver<AddPictureRequest> call;
    private int sent;
    private boolean isOver;

    Attempt(FrontendConnection frontendConnection) {
      this.frontendConnection = frontendConnection;
    }

    void open() {
      ParleyGrpc.newStub(frontendConnection.channel()).addPicture(this);
      call.onNext(opening);
      pump();
    }

    void abandon() {
      if (!isOver && frontendConnection.isOpen()) {
        call.cancel("given up", null);
      }
      isOver = true;
    }

    private void pump() {
      while (!isOver && !isSent && call.isReady()) {
        int end = Math.min(file.size(), sent + PIECE_BYTES);
        isSent = end == file.size();
        call.onNext(AddPictureRequest.newBuilder().setPiece(file.substring(sent, end)).build());
        sent = end;
        if (isSent) {
          call.onCompleted();
        }
        waitFurther();
        progress.accept(sent);
      }
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<AddPictureRequest> started) {
      call = started;
      started.setOnReadyHandler(this::pump);
    }

    @Override
    public void onNext(parley.proto.v1.Picture picture) {
      if (!isOver) {
        isOver = true;
        frontendConnection.heard();
        end(() -> answer.complete(Messages.picture(picture)));
      }
    }

    @Override
    public void onError(Throwable e) {
      if (!isOver) {
        isOver = true;
        PictureUpload.this.onError(frontendConnection.frontend() + ": ", e);
      }
    }

    @Override
    public void onCompleted() {
      // The answer came before.
    }
  }
}
