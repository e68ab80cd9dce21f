package parley.frontend.mastodon;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import parley.frontend.web.Response;
import parley.proto.v1.AddPictureRequest.Opening;
import parley.proto.v1.GetPictureRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;
import parley.proto.v1.UpdatePictureRequest;

/** Uploads and describes pictures for posts that do not exist yet. */
final class MediaEndpoints {
  private static final String DESCRIPTION = "description";

  private MediaEndpoints() {}

  /**
   * Uploads a picture. It is complete with this answer, although Mastodon lets apps wait for it.
   */
  static CompletionStage<Response> create(AppRequest request) {
    return upload(request, "file")
        .thenCompose(
            picture ->
                describe(
                    request,
                    picture.orElseThrow(
                        () ->
                            AppRequest.impossible(
                                "send the picture as multipart/form-data, in the field file"))))
        .thenApply(picture -> answer(request, picture));
  }

  /** Uploads a picture from a field of the form; empty if the field has none. */
  static CompletionStage<Optional<Picture>> upload(AppRequest request, String field) {
    String self = request.self();
    return request
        .http()
        .upload(
            field,
            () ->
                Opening.newBuilder()
                    .setUser(self)
                    .setDescription(request.value(DESCRIPTION))
                    .build());
  }

  static CompletionStage<Response> one(AppRequest request) {
    return find(request).thenApply(picture -> answer(request, picture));
  }

  static CompletionStage<Response> update(AppRequest request) {
    return find(request)
        .thenCompose(picture -> describe(request, picture))
        .thenApply(picture -> answer(request, picture));
  }

  /**
   * Only checks that the picture exists. Hosts remove it by themselves when nothing has shown it
   * for two days.
   */
  static CompletionStage<Response> remove(AppRequest request) {
    return find(request).thenApply(picture -> Response.json(Json.object()));
  }

  private static CompletionStage<Picture> find(AppRequest request) {
    return request.call(
        ParleyGrpc.getGetPictureMethod(),
        GetPictureRequest.newBuilder().setUser(request.self()).setId(request.id()).build());
  }

  /** Gives a picture the description in the request, if there is a new one. */
  private static CompletionStage<Picture> describe(AppRequest request, Picture picture) {
    String description = request.field(DESCRIPTION).orElse(picture.getDescription());
    return description.equals(picture.getDescription())
        ? CompletableFuture.completedStage(picture)
        : request.call(
            ParleyGrpc.getUpdatePictureMethod(),
            UpdatePictureRequest.newBuilder()
                .setUser(request.self())
                .setId(picture.getId())
                .setDescription(description)
                .setUnlessPosted(true)
                .build());
  }

  private static Response answer(AppRequest request, Picture picture) {
    return Response.json(request.entities().attachment(picture));
  }
}
