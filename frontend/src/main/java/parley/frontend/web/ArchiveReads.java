package parley.frontend.web;

import com.google.common.collect.AbstractIterator;
import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import parley.frontend.archive.ArchiveSource;
import parley.frontend.pictures.ClipFile;
import parley.frontend.pictures.PictureSource;
import parley.proto.v1.DocumentPiece;
import parley.proto.v1.DownloadDocumentRequest;
import parley.proto.v1.ParleyGrpc;

/**
 * Reads for an archive on the thread of a blocking handler.
 *
 * @param request makes its calls with the member's token, if there is one
 */
record ArchiveReads(Request request, BlockingHandlers.Waiter waiter, PictureSource pictures)
    implements ArchiveSource {
  /** The rate limit delays each refusal by a second, so attempts need no pause. */
  private static final int ATTEMPTS_MAX = 30;

  @Override
  public <Q, R> R call(MethodDescriptor<Q, R> method, Q question) {
    return retrying(() -> waiter.await(() -> request.call(method, question)));
  }

  @Override
  public Optional<byte[]> file(String name) {
    return waiter.await(() -> pictures.read(name));
  }

  @Override
  public Optional<Iterator<ByteString>> clip(String name) {
    return waiter.await(() -> pictures.clip(name)).map(this::pieces);
  }

  private Iterator<ByteString> pieces(ClipFile clip) {
    return new AbstractIterator<>() {
      private int position;

      @Override
      protected ByteString computeNext() {
        if (position == clip.bytes()) {
          return endOfData();
        }
        ByteString piece = waiter.await(() -> clip.read(position, clip.bytes()));
        position += piece.size();
        return piece;
      }
    };
  }

  @Override
  public Optional<Iterator<ByteString>> document(long index, int position) {
    var question =
        DownloadDocumentRequest.newBuilder().setIndex(index).setPosition(position).build();
    try {
      return Optional.of(retrying(() -> new Download(waiter).open(request, question)));
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private static <T> T retrying(Supplier<T> read) {
    for (int attempt = 1; ; attempt++) {
      try {
        return read.get();
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() != Status.Code.RESOURCE_EXHAUSTED || attempt == ATTEMPTS_MAX) {
          throw e;
        }
      }
    }
  }

  /** Requests one piece of a document at a time. The connection's thread owns the fields. */
  private static final class Download extends ClientCall.Listener<DocumentPiece> {
    private final BlockingHandlers.Waiter waiter;
    private ClientCall<DownloadDocumentRequest, DocumentPiece> call;

    /** Stays completed once the call has ended. */
    private CompletableFuture<Optional<ByteString>> next = new CompletableFuture<>();

    Download(BlockingHandlers.Waiter waiter) {
      this.waiter = waiter;
    }

    /** Waits for the first message, which has no content. */
    Iterator<ByteString> open(Request request, DownloadDocumentRequest question) {
      waiter.await(() -> {
        call =
            request.parley().newCall(ParleyGrpc.getDownloadDocumentMethod(), CallOptions.DEFAULT);
        call.start(this, new Metadata());
        call.sendMessage(question);
        call.halfClose();
        return requestPiece();
      });
      return new AbstractIterator<>() {
        @Override
        protected ByteString computeNext() {
          return waiter.await(Download.this::requestPiece).orElseGet(this::endOfData);
        }
      };
    }

    private CompletionStage<Optional<ByteString>> requestPiece() {
      var piece = next;
      call.request(1);
      return piece;
    }

    @Override
    public void onMessage(DocumentPiece message) {
      var piece = next;
      next = new CompletableFuture<>();
      piece.complete(Optional.of(message.getPiece()));
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      if (status.isOk()) {
        next.complete(Optional.empty());
      } else {
        next.completeExceptionally(status.asRuntimeException(trailers));
      }
    }
  }
}
