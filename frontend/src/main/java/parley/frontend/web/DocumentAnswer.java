package parley.frontend.web;

import com.google.common.escape.Escaper;
import com.google.common.net.PercentEscaper;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import parley.proto.v1.Document;
import parley.proto.v1.DocumentPiece;
import parley.proto.v1.DownloadDocumentRequest;
import parley.proto.v1.ParleyGrpc;

/**
 * Sends a document to an HTTP client as fast as it reads, with headers that keep a browser from
 * displaying or running it. On the connection's thread only.
 */
final class DocumentAnswer extends ClientCall.Listener<DocumentPiece> {
  private static final Escaper RFC_8187 = new PercentEscaper("-._", false);

  private final ClientCall<?, DocumentPiece> call;
  private final CompletableFuture<Response> response = new CompletableFuture<>();
  private final CompletableFuture<Response.Outlet> client = new CompletableFuture<>();

  private DocumentAnswer(ClientCall<?, DocumentPiece> call) {
    this.call = call;
  }

  static CompletionStage<Response> download(Request request) {
    DownloadDocumentRequest question =
        ParleyRoutes.question(request, ParleyGrpc.getDownloadDocumentMethod());
    var call =
        request.parley().newCall(ParleyGrpc.getDownloadDocumentMethod(), CallOptions.DEFAULT);
    DocumentAnswer answer = new DocumentAnswer(call);
    call.start(answer, new Metadata());
    call.request(1);
    call.sendMessage(question);
    call.halfClose();
    return answer.response;
  }

  @Override
  public void onMessage(DocumentPiece message) {
    if (message.hasDocument()) {
      response.complete(head(message.getDocument()));
    }
    var _ = client.thenAccept(to -> to.send(message.getPiece(), () -> call.request(1)));
  }

  @Override
  public void onClose(Status status, Metadata details) {
    if (!status.isOk()) {
      response.completeExceptionally(status.asRuntimeException(details));
    }
    var _ = client.thenAccept(status.isOk() ? Response.Outlet::end : Response.Outlet::abort);
  }

  private Response head(Document document) {
    return Response.file(document.getSizeBytes(), client::complete)
        .with("content-disposition", disposition(document.getName()))
        .with("access-control-expose-headers", "content-disposition, date")
        .with(Web.POLICY, PictureRoutes.NOTHING);
  }

  /** Returns the header for any name, with an ASCII substitute for clients such as curl. */
  static String disposition(String name) {
    return "attachment; filename=\"%s\"; filename*=UTF-8''%s"
        .formatted(name.replaceAll("[^\\w .()-]", "_"), RFC_8187.escape(name));
  }
}
