package parley.frontend.web;

import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import parley.frontend.v1.ParleyService;
import parley.frontend.v1.steps.Rpc;
import parley.proto.v1.AddDocumentRequest;
import parley.proto.v1.AddPictureRequest.Opening;
import parley.proto.v1.CreateGroupPostRequest;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SendMessageRequest;

/**
 * Maps {@code parley.v1} to HTTP: a path for each call. The request's fields come from the path,
 * the query and the JSON body. The answer is the response in JSON.
 */
final class ParleyRoutes {
  /**
   * The header that names a post or a message for all attempts to send it, like {@code request_id}.
   */
  static final String POST_KEY = "idempotency-key";

  /** The field that {@link #POST_KEY} sets, by the type of the request. */
  static final Map<Descriptor, String> KEY_FIELDS =
      Map.of(
          CreatePostRequest.getDescriptor(), "requestId",
          CreateGroupPostRequest.getDescriptor(), "post.requestId",
          SendMessageRequest.getDescriptor(), "requestId");

  /**
   * @param path the method and the path: see {@link Router}
   */
  record Route(String path, Rpc<?> declared) {
    MethodDescriptor<? extends Message, ? extends Message> call() {
      return declared.method();
    }
  }

  static final List<Route> ROUTES =
      ParleyService.calls()
          .flatMap(call -> call.routes().stream().map(path -> new Route(path, call)))
          .toList();

  private ParleyRoutes() {}

  static void addTo(Router router) {
    HomeEvents events = new HomeEvents();
    for (Route route : ROUTES) {
      if (route.declared().alwaysNeedsProof()) {
        router.needsProof(route.path());
      }
      switch (route.call().getType()) {
        case UNARY -> router.add(route.path(), request -> answer(request, route.call()));
        case SERVER_STREAMING -> {
          if (route.call() == ParleyGrpc.getDownloadDocumentMethod()) {
            router.add(route.path(), DocumentAnswer::download);
          } else {
            router.addLive(route.path(), events);
          }
        }
        case CLIENT_STREAMING ->
            router.addStreamed(route.path(), "", request -> upload(request, route.call()));
        default -> router.addStreamed(route.path(), "", PostStreamLines::answer);
      }
    }
  }

  /**
   * Adds a picture, a clip or a document. The path and the query name its user, and the body is the
   * file.
   */
  private static CompletionStage<Response> upload(Request request, MethodDescriptor<?, ?> call) {
    boolean isDocument = call == ParleyGrpc.getAddDocumentMethod();
    boolean isClip = call == ParleyGrpc.getAddClipMethod();
    if (request
        .header("content-type")
        .orElse("")
        .toLowerCase(Locale.ROOT)
        .startsWith("multipart/")) {
      return CompletableFuture.completedStage(
          Errors.answer(
                  ErrorReason.MALFORMED_REQUEST,
                  "the body must be the %s itself, not a form; for example: curl --data-binary @%s"
                      .formatted(
                          isDocument ? "document" : isClip ? "file" : "picture",
                          isDocument ? "letter.pdf" : isClip ? "cat.mp4" : "cat.jpg"))
              .withStatus(415));
    }
    UploadBody<?, ? extends Message> body =
        isDocument ? document(request) : picture(request, isClip);
    return body.uploadWhole().thenApply(added -> Response.json(JsonMessages.print(added)));
  }

  private static UploadBody<?, ? extends Message> picture(Request request, boolean isClip) {
    Opening.Builder opening = Opening.newBuilder();
    setFields(opening, request);
    if (isClip) {
      request.header("content-length").map(Longs::tryParse).ifPresent(opening::setSizeBytes);
    }
    return UploadBody.picture(request, start -> isClip, opening::build);
  }

  private static UploadBody<?, ? extends Message> document(Request request) {
    AddDocumentRequest.Opening.Builder opening = AddDocumentRequest.Opening.newBuilder();
    setFields(opening, request);
    request
        .header("content-length")
        .map(Longs::tryParse)
        .map(Ints::saturatedCast)
        .ifPresent(opening::setSizeBytes);
    return UploadBody.document(request, opening.build());
  }

  private static <Q extends Message, R extends Message> CompletionStage<Response> answer(
      Request request, MethodDescriptor<Q, R> call) {
    String type = request.header("content-type").orElse("json");
    String body = request.body().strip();
    // Many programs call every body a form, even JSON.
    if (!type.contains("json") && !body.isEmpty() && !body.startsWith("{")) {
      return CompletableFuture.completedStage(
          Errors.answer(ErrorReason.MALFORMED_REQUEST, "JSON is taken here, not " + type)
              .withStatus(415));
    }
    return request
        .call(call, question(request, call))
        .thenApply(reply -> Response.json(ProtoJson.bytes(reply)));
  }

  /**
   * Creates the message for a request. A field in the path wins over the query, and that over the
   * body.
   */
  @SuppressWarnings("unchecked")
  static <Q extends Message> Q question(Request request, MethodDescriptor<Q, ?> call) {
    Q prototype = ((PrototypeMarshaller<Q>) call.getRequestMarshaller()).getMessagePrototype();
    Message.Builder question = prototype.newBuilderForType();
    String body = request.body();
    if (!body.isBlank()) {
      JsonMessages.read(body, question);
    }
    setFields(question, request);
    String keyField = KEY_FIELDS.get(question.getDescriptorForType());
    if (keyField != null) {
      request.header(POST_KEY).ifPresent(key -> JsonMessages.set(question, keyField, List.of(key)));
    }
    return (Q) question.build();
  }

  /** Sets the fields that the address has. */
  private static void setFields(Message.Builder question, Request request) {
    request
        .query()
        .forEach((name, values) -> {
          if (!name.equals(Request.TOKEN) && !name.equals(Request.FEATURES)) {
            JsonMessages.set(question, name, values);
          }
        });
    for (Map.Entry<String, String> part : request.parts().entrySet()) {
      JsonMessages.set(question, part.getKey(), List.of(part.getValue()));
    }
  }
}
