package parley.frontend.web;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import parley.proto.v1.AddDocumentRequest;
import parley.proto.v1.AddPictureRequest;
import parley.proto.v1.AddPictureRequest.Opening;
import parley.proto.v1.Document;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;

/**
 * Sends a file from a request's body to AddPicture or AddDocument, as fast as the service takes it.
 * On the connection's thread only.
 */
final class UploadBody<Q, R> extends ClientCall.Listener<R> {
  private final BodyStream body;
  private final ClientCall<Q, R> call;
  private final Supplier<Q> opening;
  private final Function<ByteString, Q> pieces;
  private final Queue<Q> messages = new ArrayDeque<>();
  private final CompletableFuture<Optional<R>> answer = new CompletableFuture<>();

  /** Handles received parts of the body. */
  private Consumer<byte[]> reader = this::add;

  private boolean isOpen;
  private boolean isOver;
  private R reply;

  private UploadBody(
      Request request,
      MethodDescriptor<Q, R> method,
      Supplier<Q> opening,
      Function<ByteString, Q> pieces) {
    this.body = request.bodyStream();
    this.call = request.parley().newCall(method, CallOptions.DEFAULT);
    this.opening = opening;
    this.pieces = pieces;
  }

  static UploadBody<AddPictureRequest, Picture> picture(
      Request request, Supplier<Opening> opening) {
    return new UploadBody<>(
        request,
        ParleyGrpc.getAddPictureMethod(),
        () -> AddPictureRequest.newBuilder().setOpening(opening.get()).build(),
        piece -> AddPictureRequest.newBuilder().setPiece(piece).build());
  }

  static UploadBody<AddDocumentRequest, Document> document(
      Request request, AddDocumentRequest.Opening opening) {
    return new UploadBody<>(
        request,
        ParleyGrpc.getAddDocumentMethod(),
        () -> AddDocumentRequest.newBuilder().setOpening(opening).build(),
        piece -> AddDocumentRequest.newBuilder().setPiece(piece).build());
  }

  /** Uploads a body that is the file itself. */
  CompletionStage<R> uploadWhole() {
    open();
    return begin().thenApply(Optional::orElseThrow);
  }

  /**
   * Uploads a file from a form. The form's other fields become values of the request.
   *
   * @param opening called when the file begins; fields before it are known by then
   * @return empty if the form has no such file
   */
  static CompletionStage<Optional<Picture>> upload(
      Request request, String field, Supplier<Opening> opening) {
    UploadBody<AddPictureRequest, Picture> upload = picture(request, opening);
    upload.reader = request.formFile(field, upload::add)::take;
    return upload.begin();
  }

  private CompletionStage<Optional<R>> begin() {
    body.onMore(this::proceed);
    return answer;
  }

  private void open() {
    isOpen = true;
    call.start(this, new Metadata());
    call.request(1);
    messages.add(opening.get());
  }

  private void add(byte[] piece) {
    if (!isOpen) {
      open();
    }
    messages.add(pieces.apply(UnsafeByteOperations.unsafeWrap(piece)));
  }

  @Override
  public void onReady() {
    body.resume();
  }

  /** Passes on the received parts, as far as the service takes them. */
  private void proceed() {
    try {
      while (!isOver && sendAll()) {
        byte[] bytes = body.pollBytes();
        if (bytes == null) {
          break;
        }
        reader.accept(bytes);
      }
      if (!isOver && messages.isEmpty() && body.isOver()) {
        isOver = true;
        end();
      }
    } catch (StatusRuntimeException e) {
      isOver = true;
      answer.completeExceptionally(e);
    }
  }

  private boolean sendAll() {
    while (!messages.isEmpty() && call.isReady()) {
      call.sendMessage(messages.remove());
    }
    return messages.isEmpty();
  }

  private void end() {
    if (isOpen) {
      call.halfClose();
    } else {
      answer.complete(Optional.empty());
    }
  }

  @Override
  public void onMessage(R added) {
    reply = added;
  }

  @Override
  public void onClose(Status status, Metadata details) {
    isOver = true;
    if (status.isOk()) {
      answer.complete(Optional.of(reply));
    } else {
      answer.completeExceptionally(status.asRuntimeException(details));
    }
  }
}
