package parley.client.v1;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import parley.client.v1.ParleyException.Kind;
import parley.proto.v1.AddPictureRequest;

/**
 * Sends a picture or a clip to a frontend. If the connection breaks before the whole file was sent,
 * the upload begins again over the next one. A file that was sent completely is never sent again,
 * because it may have crashed the frontend. Owned by the loop.
 */
final class PictureUpload extends ResumableCall {
  private static final int PIECE_BYTES = 64 << 10;

  /**
   * A file, and the call that takes it.
   *
   * @param blocks reads at least one byte from an offset on. It fails with a {@link
   *     ParleyException}
   */
  record Source(
      MethodDescriptor<AddPictureRequest, parley.proto.v1.Picture> method,
      AddPictureRequest.Opening opening,
      long size,
      LongFunction<CompletableFuture<ByteString>> blocks) {}

  private final AddPictureRequest opening;
  private final Source file;
  private final Duration patience;
  private final LongConsumer progress;
  private final Consumer<PictureUpload> onOver;
  private final CompletableFuture<Picture> answer;
  private Optional<Attempt> attempt = Optional.empty();
  private Future<?> timeout;
  private String problem = "";
  private boolean isSent;
  private boolean hasEnded;

  /**
   * Creates an upload that does nothing before {@link #begin}.
   *
   * @param patience the time without progress after which the upload fails
   * @param progress receives the number of bytes sent so far
   * @param answer completes on the loop. Cancelling it ends the upload
   */
  PictureUpload(
      Loop loop,
      Connector connector,
      Source file,
      Duration patience,
      LongConsumer progress,
      CompletableFuture<Picture> answer,
      Consumer<PictureUpload> onOver) {
    super(loop, connector);
    this.opening = AddPictureRequest.newBuilder().setOpening(file.opening()).build();
    this.file = file;
    this.patience = patience;
    this.progress = progress;
    this.answer = answer;
    this.onOver = onOver;
    this.timeout = loop.schedule(patience.toMillis(), this::onTimeout);
    var unused = answer.whenComplete((picture, why) -> loop.execute(() -> end(() -> {})));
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
        Kind.UNREACHABLE, "the file was sent, but may not have been stored: " + why, null);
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
    if (hasEnded) {
      return;
    }
    hasEnded = true;
    timeout.cancel(false);
    end();
    attempt.ifPresent(Attempt::abandon);
    onOver.accept(this);
    tell.run();
  }

  /** One AddPicture or AddClip. */
  private final class Attempt
      implements ClientResponseObserver<AddPictureRequest, parley.proto.v1.Picture> {
    private final FrontendConnection frontendConnection;
    private ClientCallStreamObserver<AddPictureRequest> call;
    private long sent;

    /** Bytes that were read, but not sent. */
    private ByteString block = ByteString.EMPTY;

    private boolean isReading;
    private boolean isOver;

    Attempt(FrontendConnection frontendConnection) {
      this.frontendConnection = frontendConnection;
    }

    void open() {
      ClientCalls.asyncClientStreamingCall(
          frontendConnection.channel().newCall(file.method(), CallOptions.DEFAULT), this);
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
      while (!isOver && !isSent && !isReading && call.isReady()) {
        if (block.isEmpty() && sent < file.size()) {
          isReading = true;
          var unused =
              file.blocks()
                  .apply(sent)
                  .whenComplete((read, why) -> loop().execute(() -> onRead(read, why)));
          return;
        }
        ByteString piece = block.substring(0, Math.min(block.size(), PIECE_BYTES));
        block = block.substring(piece.size());
        sent += piece.size();
        isSent = sent == file.size();
        call.onNext(AddPictureRequest.newBuilder().setPiece(piece).build());
        if (isSent) {
          call.onCompleted();
        }
        waitFurther();
        progress.accept(sent);
      }
    }

    private void onRead(ByteString read, Throwable why) {
      isReading = false;
      if (why != null) {
        end(() -> answer.completeExceptionally(why));
      } else {
        block = read;
        pump();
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
