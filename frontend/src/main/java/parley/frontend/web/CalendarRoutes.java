package parley.frontend.web;

import java.util.concurrent.CompletionStage;
import parley.frontend.error.ApiError;
import parley.frontend.i18n.SheetNotice;
import parley.frontend.v1.posts.UpcomingMethod;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/** Serves events as {@link CalendarFile}s. */
final class CalendarRoutes {
  private CalendarRoutes() {}

  static void addTo(Router router) {
    router.add("GET /v1/posts/{index}/event.ics", CalendarRoutes::event);
  }

  private static CompletionStage<Response> event(Request request) {
    var getPost = ParleyGrpc.getGetPostMethod();
    return request
        .call(getPost, ParleyRoutes.question(request, getPost))
        .thenApply(post -> eventFile(request, post));
  }

  /** The file has no answer, because people pass it on, and it never follows a change. */
  private static Response eventFile(Request request, Post post) {
    if (!post.getPoll().getSheet().getEvent().hasStartTime()) {
      throw new ApiError(
              ErrorReason.POLL_NOT_FOUND,
              "post {} has no sign-up with a start time",
              post.getIndex())
          .toGrpc();
    }
    return new CalendarFile(request.origin(), request.language())
        .add(UpcomingMethod.describe(post).build(), SheetNotice.written(post).strip())
        .toResponse()
        .with("content-disposition", DocumentAnswer.disposition("event.ics"));
  }
}
