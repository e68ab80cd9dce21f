package parley.frontend.mastodon.endpoints;

import java.util.Map;
import java.util.Optional;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.web.Response;
import parley.proto.v1.GetPictureRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;
import parley.proto.v1.UpdatePictureRequest;

/** Uploads and describes pictures for posts that are not published yet. */
final class MediaEndpoints {
  static final String FILE = "file";
  private static final String DESCRIPTION = "description";

  private MediaEndpoints() {}

  /**
   * Uploads a picture. It is complete with this answer, although Mastodon lets apps wait for it.
   */
  static Response create(AppRequest request, Map<String, Picture> uploaded) {
    Picture picture =
        Optional.ofNullable(uploaded.get(FILE))
            .orElseThrow(
                () ->
                    AppErrors.impossible(
                        "send the picture as multipart/form-data, in the field file"));
    return answer(request, describe(request, picture));
  }

  static Response one(AppRequest request) {
    return answer(request, find(request));
  }

  static Response update(AppRequest request) {
    return answer(request, describe(request, find(request)));
  }

  /**
   * Only checks that the picture exists. Hosts remove it by themselves when nothing has shown it
   * for two days.
   */
  static Response remove(AppRequest request) {
    find(request);
    return Response.json(Json.object());
  }

  private static Picture find(AppRequest request) {
    return request.call(
        ParleyGrpc.getGetPictureMethod(),
        GetPictureRequest.newBuilder().setUser(request.self()).setId(request.id()).build());
  }

  /** Gives a picture the description in the request, if there is a new one. */
  private static Picture describe(AppRequest request, Picture picture) {
    String description = request.field(DESCRIPTION).orElse(picture.getDescription());
    return description.equals(picture.getDescription())
        ? picture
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
    return Response.json(request.entities().media().attachment(picture));
  }
}
