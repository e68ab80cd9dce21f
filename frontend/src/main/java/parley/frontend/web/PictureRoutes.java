package parley.frontend.web;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import parley.frontend.call.OpenCalls;
import parley.frontend.error.ApiError;
import parley.frontend.loop.Platform;
import parley.frontend.pictures.LetterAvatar;
import parley.frontend.pictures.PictureFile;
import parley.frontend.pictures.PictureSource;
import parley.frontend.pictures.RedraftKey;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.GetLogoRequest;
import parley.proto.v1.ParleyGrpc;

/**
 * Serves pictures at {@code /media/NAME}, and smaller ones at {@code /media/NAME/small}. For a
 * clip, these are its preview, and {@code /media/NAME.mp4} or {@code .m4a} is the clip itself. The
 * parameter {@code download} makes a browser save a file, and a {@link RedraftKey} opens one of a
 * deleted post. A user without a picture has a letter at {@code /avatars/USERNAME}.
 */
final class PictureRoutes {
  /**
   * A picture never changes, but browsers must forget a removed one within an hour. Shared caches
   * keep none, because it may be for members.
   */
  private static final String KEEP = "private, max-age=3600";

  /** Forbids a browser to run anything inside a file. */
  static final String NOTHING = "default-src 'none'; sandbox";

  /** A browser's own player cannot load a file under {@link #NOTHING}. */
  private static final String ONLY_MEDIA = "default-src 'none'; media-src 'self'";

  /** Further requests are told that the host is busy. */
  private static final int AVATARS_QUEUED_MAX = 4_096;

  private PictureRoutes() {}

  static void addTo(Router router, PictureSource source, Platform platform) {
    Executor drawing = platform.newPool("avatars", 1, AVATARS_QUEUED_MAX);
    addMedia(router, "/media/", request -> source);
    addMedia(router, RedraftKey.folder("{key}"), request -> source.withKey(request.part("key")));
    router.add("GET /logo.png", PictureRoutes::logo);
    router.add(
        "GET /avatars/{name}",
        request -> answer(request, name -> avatar(name, drawing), UnaryOperator.identity()));
  }

  private static void addMedia(
      Router router, String folder, Function<Request, PictureSource> source) {
    router.add("GET " + folder + "{name}", request -> media(request, source.apply(request)));
    router.add(
        "GET " + folder + "{name}/small",
        request -> answer(request, onlyPictures(source.apply(request)), PictureFile::small));
  }

  private static PictureSource onlyPictures(PictureSource source) {
    return name -> source.read(name).thenApply(file -> file.filter(PictureFile::isPicture));
  }

  /** Serves the community's logo to anybody, or else Parley's icon. */
  private static CompletionStage<Response> logo(Request request) {
    return request
        .call(ParleyGrpc.getGetLogoMethod(), GetLogoRequest.getDefaultInstance())
        .thenApply(logo ->
            logo.getPng().isEmpty()
                ? Response.redirect("/icon-192.png")
                : picture(logo.getPng().toByteArray())
                    .with("cache-control", KEEP)
                    .with(Web.POLICY, NOTHING));
  }

  static CompletableFuture<Optional<byte[]>> avatar(String name, Executor drawing) {
    try {
      return CompletableFuture.supplyAsync(() -> LetterAvatar.of(name), drawing);
    } catch (RejectedExecutionException full) {
      return CompletableFuture.failedFuture(ApiError.of(OpenCalls.TOO_MANY).toGrpc());
    }
  }

  private static CompletionStage<Response> media(Request request, PictureSource clips) {
    PictureSource pictures = onlyPictures(clips);
    String asked = request.part("name");
    String name = asked.split("\\.", 2)[0];
    if (!name.equals(asked)) {
      return clips
          .clip(name)
          .thenCompose(found ->
              answer(
                  request,
                  found.filter(clip -> asked.equals(name + clip.extension())),
                  ONLY_MEDIA,
                  clip -> ClipAnswer.of(request, clip, tag(request))));
    }
    if (!request.header("accept").orElse("").contains("text/html")) {
      return answer(request, pictures, PictureFile::large);
    }
    // A client that knows no clips links to the preview, and the person who follows wants the clip.
    return clips
        .clip(name)
        .thenCompose(found ->
            found.isPresent()
                ? CompletableFuture.completedStage(
                    Response.redirect(name + found.get().extension()))
                : answer(request, pictures, PictureFile::large));
  }

  private static CompletionStage<Response> answer(
      Request request, PictureSource source, UnaryOperator<byte[]> part) {
    return source
        .read(request.part("name"))
        .thenCompose(found ->
            answer(
                request,
                found,
                NOTHING,
                file -> CompletableFuture.completedStage(picture(part.apply(file)))));
  }

  private static <F> CompletionStage<Response> answer(
      Request request,
      Optional<F> file,
      String policy,
      Function<F, CompletionStage<Response>> content) {
    if (file.isEmpty()) {
      return CompletableFuture.completedStage(
          Errors.answer(ErrorReason.PICTURE_NOT_FOUND, "there is no such picture, or no longer"));
    }
    boolean isKnown = request.header("if-none-match").orElse("").contains(tag(request));
    boolean isSaved = request.query().containsKey("download");
    return (isKnown
            ? CompletableFuture.completedStage(new Response(304, Map.of(), new byte[0], null))
            : content.apply(file.get()))
        .thenApply(it ->
            it.status() < 400 ? it.with("etag", tag(request)).with("cache-control", KEEP) : it)
        .thenApply(it -> it.with(Web.POLICY, policy))
        .thenApply(it -> isSaved ? it.with("content-disposition", "attachment") : it);
  }

  /** The name is a hash, and its file never changes. */
  private static String tag(Request request) {
    return "\"" + request.part("name") + "\"";
  }

  private static Response picture(byte[] picture) {
    return Response.of(PictureFile.type(picture), picture);
  }
}
