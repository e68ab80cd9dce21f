package parley.frontend.mastodon.endpoints;

import com.google.gson.JsonObject;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.entities.MediaEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.web.Response;
import parley.proto.v1.Clip;
import parley.proto.v1.GetPictureRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;
import parley.proto.v1.UpdatePictureRequest;

/** Uploads and describes pictures and clips for posts that are not published yet. */
final class MediaEndpoints {
  static final String FILE = "file";
  private static final String DESCRIPTION = "description";

  private static final int ACCEPTED = 202;
  private static final int PROCESSING = 206;
  private static final Duration POLL = Duration.ofMillis(500);

  /** No app waits longer than these five minutes. */
  private static final int POLLS_MAX = 600;

  private static final Set<Status.Code> OUTAGES =
      Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);

  private MediaEndpoints() {}

  /** Uploads a file. A picture is complete with this answer. For a clip, the app then polls. */
  static Response create(AppRequest request, Map<String, Picture> uploaded) {
    return answerUpload(request, describe(request, file(uploaded)));
  }

  /** Does the same for older apps, which do not poll. */
  static Response createAndWait(AppRequest request, Map<String, Picture> uploaded) {
    Picture picture = describe(request, file(uploaded));
    for (int i = 0; i < POLLS_MAX && MediaEntities.isProcessing(picture); i++) {
      request.await(() -> request.http().after(POLL));
      picture = poll(request, picture.getId());
    }
    return answerUpload(request, picture);
  }

  private static Picture file(Map<String, Picture> uploaded) {
    return Optional.ofNullable(uploaded.get(FILE))
        .orElseThrow(() ->
            AppErrors.impossible("send the picture as multipart/form-data, in the field file"));
  }

  static Response one(AppRequest request) {
    return answer(request, poll(request, request.id()), PROCESSING);
  }

  static Response update(AppRequest request) {
    return answer(request, describe(request, find(request, request.id())), 200);
  }

  /**
   * Ends a clip's conversion. Hosts remove a file by themselves when nothing has shown it for two
   * days.
   */
  static Response remove(AppRequest request) {
    if (MediaEntities.isProcessing(find(request, request.id()))) {
      request.call(ParleyGrpc.getCancelClipMethod(), question(request, request.id()));
    }
    return Response.json(Json.object());
  }

  /** Reports an outage as a conversion that goes on, because apps give up a post at any error. */
  private static Picture poll(AppRequest request, long id) {
    try {
      return find(request, id);
    } catch (StatusRuntimeException e) {
      if (!OUTAGES.contains(e.getStatus().getCode())) {
        throw e;
      }
      return Picture.newBuilder()
          .setId(id)
          .setClip(Clip.newBuilder().setState(Clip.State.WAITING))
          .build();
    }
  }

  private static Picture find(AppRequest request, long id) {
    return request.call(ParleyGrpc.getGetPictureMethod(), question(request, id));
  }

  private static GetPictureRequest question(AppRequest request, long id) {
    return GetPictureRequest.newBuilder().setUser(request.self()).setId(id).build();
  }

  /** Gives a picture the description in the request, if there is a new one. */
  private static Picture describe(AppRequest request, Picture picture) {
    String description = request.form().field(DESCRIPTION).orElse(picture.getDescription());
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

  /** Converts the user's own pictures, which a redraft shows after their post is deleted. */
  static List<JsonObject> own(AppRequest request, List<Picture> pictures) {
    MediaEntities media = request.entities().media();
    return pictures.stream().map(picture -> media.ownAttachment(picture, request.token())).toList();
  }

  private static Response answerUpload(AppRequest request, Picture picture) {
    return Response.json(request.entities().media().attachment(picture))
        .withStatus(MediaEntities.isProcessing(picture) ? ACCEPTED : 200);
  }

  private static Response answer(AppRequest request, Picture picture, int statusWhileProcessing) {
    return Response.json(request.entities().media().ownAttachment(picture, request.token()))
        .withStatus(MediaEntities.isProcessing(picture) ? statusWhileProcessing : 200);
  }
}
