package parley.frontend.web;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import parley.frontend.clips.ClipFormat;
import parley.proto.v1.AddDocumentRequest;
import parley.proto.v1.AddPictureRequest;
import parley.proto.v1.AddPictureRequest.Opening;
import parley.proto.v1.Document;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;

/**
 * Sends the files in a request's body to AddPicture, AddClip or AddDocument, as fast as the service
 * takes them. It uploads one at a time, so a request never holds one upload place while it waits
 * for another. On the connection's thread only.
 */
final class UploadBody<Q, R> extends ClientCall.Listener<R> {
  /** Stands for the field of a file that is the whole body. */
  private static final String WHOLE = "";

  private static final int SKIPPED_BYTES_MAX = 64 << 20;

  /** Leaves room for a thumbnail and the fields beside a file. */
  private static final int OTHER_PARTS_BYTES = 10 << 20;

  /** After these errors, the rest of the form could have no effect. */
  private static final Set<Status.Code> FINAL_ERRORS =
      Set.of(Status.Code.UNAUTHENTICATED, Status.Code.PERMISSION_DENIED, Status.Code.CANCELLED);

  /** A file, with its messages that are not sent yet. */
  private static final class Part<Q> {
    private final String field;
    private final Queue<Q> messages = new ArrayDeque<>();

    /** The first bytes, which decide about the call. */
    private ByteString start = ByteString.EMPTY;

    Part(String field, Q opening) {
      this.field = field;
      messages.add(opening);
    }
  }

  private final BodyStream body;
  private final Function<ByteString, ClientCall<Q, R>> calls;
  private final Supplier<Q> opening;
  private final Function<ByteString, Q> pieces;
  private final Deque<Part<Q>> parts = new ArrayDeque<>();
  private final Map<String, R> replies = new HashMap<>();
  private final CompletableFuture<Map<String, R>> answer = new CompletableFuture<>();

  /** Handles received parts of the body. */
  private Consumer<byte[]> reader = piece -> add(WHOLE, piece);

  /** Uploads the first of the {@link #parts}; null until its start has arrived. */
  private ClientCall<Q, R> call;

  /** Why a file was refused, while the rest of the form is read. */
  private StatusRuntimeException refusal;

  /** How much more of the form's files to discard after a refusal. */
  private int skippableBytes;

  private boolean isHalfClosed;
  private boolean isOver;

  private UploadBody(
      Request request,
      Function<ByteString, MethodDescriptor<Q, R>> method,
      Supplier<Q> opening,
      Function<ByteString, Q> pieces) {
    this.body = request.bodyStream();
    this.calls = start -> request.parley().newCall(method.apply(start), CallOptions.DEFAULT);
    this.opening = opening;
    this.pieces = pieces;
  }

  static UploadBody<AddPictureRequest, Picture> picture(
      Request request, Predicate<ByteString> isClip, Supplier<Opening> opening) {
    return new UploadBody<>(
        request,
        start ->
            isClip.test(start) ? ParleyGrpc.getAddClipMethod() : ParleyGrpc.getAddPictureMethod(),
        () -> AddPictureRequest.newBuilder().setOpening(opening.get()).build(),
        piece -> AddPictureRequest.newBuilder().setPiece(piece).build());
  }

  static UploadBody<AddDocumentRequest, Document> document(
      Request request, AddDocumentRequest.Opening opening) {
    return new UploadBody<>(
        request,
        start -> ParleyGrpc.getAddDocumentMethod(),
        () -> AddDocumentRequest.newBuilder().setOpening(opening).build(),
        piece -> AddDocumentRequest.newBuilder().setPiece(piece).build());
  }

  /** Uploads a body that is the file itself. */
  CompletionStage<R> uploadWhole() {
    open(WHOLE);
    startCall();
    return begin().thenApply(added -> added.get(WHOLE));
  }

  /** Implements {@link Request#upload}. The form's other fields become values of the request. */
  static CompletionStage<Map<String, Picture>> upload(
      Request request, List<String> fields, boolean readsAll, Supplier<Opening> opening) {
    // A lower bound for the file's size lets the service refuse a huge one at once.
    long bytesMin =
        readsAll
            ? 0
            : Math.max(
                0,
                request.header("content-length").map(Longs::tryParse).orElse(0L)
                    - OTHER_PARTS_BYTES);
    // Apps name the type of a file carelessly. A form that is read to its end is a profile's.
    UploadBody<AddPictureRequest, Picture> upload =
        picture(
            request,
            start -> !readsAll && ClipFormat.of(start).isPresent(),
            () -> opening.get().toBuilder().setSizeBytes(bytesMin).build());
    upload.skippableBytes = readsAll ? SKIPPED_BYTES_MAX : 0;
    upload.reader = request.formFile(fields, upload::add)::take;
    return upload.begin();
  }

  private CompletionStage<Map<String, R>> begin() {
    body.onMore(this::proceed);
    return answer;
  }

  private void open(String field) {
    if (replies.containsKey(field) || parts.stream().anyMatch(part -> part.field.equals(field))) {
      throw Request.invalid(
          "the form has several files in the field %s: send one".formatted(field));
    }
    parts.add(new Part<>(field, opening.get()));
  }

  private void startCall() {
    isHalfClosed = false;
    call = calls.apply(parts.getFirst().start);
    call.start(this, new Metadata());
    call.request(1);
  }

  private void add(String field, byte[] piece) {
    if (refusal != null) {
      skippableBytes -= piece.length;
      return;
    }
    if (parts.isEmpty() || !parts.getLast().field.equals(field)) {
      open(field);
    }
    Part<Q> part = parts.getLast();
    ByteString bytes = UnsafeByteOperations.unsafeWrap(piece);
    if (part.start.size() < ClipFormat.SIGNATURE_BYTES) {
      part.start = part.start.concat(bytes);
    }
    part.messages.add(pieces.apply(bytes));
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
      if (refusal != null && (skippableBytes <= 0 || body.isOver())) {
        throw refusal;
      }
      if (parts.isEmpty() && body.isOver()) {
        answer.complete(replies);
      }
    } catch (StatusRuntimeException e) {
      isOver = true;
      answer.completeExceptionally(e);
    }
  }

  /** Sends what the service takes of the first file. Returns whether to read more of the body. */
  private boolean sendAll() {
    if (parts.isEmpty()) {
      return true;
    }
    boolean isComplete = parts.size() > 1 || body.isOver();
    if (call == null) {
      if (!isComplete && parts.getFirst().start.size() < ClipFormat.SIGNATURE_BYTES) {
        return true;
      }
      startCall();
    }
    Queue<Q> messages = parts.getFirst().messages;
    while (!messages.isEmpty() && call.isReady()) {
      call.sendMessage(messages.remove());
    }
    if (!isHalfClosed && messages.isEmpty() && isComplete) {
      isHalfClosed = true;
      call.halfClose();
    }
    return messages.isEmpty() && !isHalfClosed;
  }

  @Override
  public void onMessage(R added) {
    replies.put(parts.getFirst().field, added);
  }

  @Override
  public void onClose(Status status, Metadata details) {
    if (!status.isOk() && skippableBytes > 0 && !FINAL_ERRORS.contains(status.getCode())) {
      refusal = status.asRuntimeException(details);
      parts.clear();
      body.resume();
    } else if (!status.isOk()) {
      isOver = true;
      answer.completeExceptionally(status.asRuntimeException(details));
    } else if (parts.size() == 1) {
      isOver = true;
      answer.complete(replies);
    } else {
      parts.removeFirst();
      call = null;
      body.resume();
    }
  }
}
