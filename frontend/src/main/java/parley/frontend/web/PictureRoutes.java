package parley.frontend.web;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;
import parley.frontend.call.OpenCalls;
import parley.frontend.error.ApiError;
import parley.frontend.loop.Platform;
import parley.frontend.pictures.LetterAvatar;
import parley.frontend.pictures.PictureFile;
import parley.frontend.pictures.PictureSource;
import parley.proto.v1.ErrorReason;

/**
 * Serves pictures at {@code /media/NAME}, and smaller ones at {@code /media/NAME/small}. A user
 * without a picture has a letter at {@code /avatars/USERNAME}.
 */
final class PictureRoutes {
  /**
   * A picture never changes, but browsers must forget a removed one within an hour. Shared caches
   * keep none, because it may be for members.
   */
  private static final String KEEP = "private, max-age=3600";

  /** Forbids a browser to run anything inside a file. */
  static final String NOTHING = "default-src 'none'; sandbox";

  /** Further requests are told that the host is busy. */
  private static final int AVATARS_QUEUED_MAX = 4_096;

  private PictureRoutes() {}

  static void addTo(Router router, PictureSource source, Platform platform) {
    Executor drawing = platform.newPool("avatars", 1, AVATARS_QUEUED_MAX);
    PictureSource pictures =
        name -> source.read(name).thenApply(file -> file.filter(PictureFile::isPicture));
    add(router, pictures, "/media/{name}", PictureFile::large);
    add(router, pictures, "/media/{name}/small", PictureFile::small);
    add(router, name -> avatar(name, drawing), "/avatars/{name}", UnaryOperator.identity());
  }

  static CompletableFuture<Optional<byte[]>> avatar(String name, Executor drawing) {
    try {
      return CompletableFuture.supplyAsync(() -> LetterAvatar.of(name), drawing);
    } catch (RejectedExecutionException full) {
      return CompletableFuture.failedFuture(ApiError.of(OpenCalls.TOO_MANY).toGrpc());
    }
  }

  private static void add(
      Router router, PictureSource source, String path, UnaryOperator<byte[]> part) {
    router.add("GET " + path, request -> answer(request, source, part));
  }

  private static CompletionStage<Response> answer(
      Request request, PictureSource source, UnaryOperator<byte[]> part) {
    // The name is a hash of the content, so it serves as the tag.
    String tag = "\"" + request.part("name") + "\"";
    boolean isKnown = request.header("if-none-match").orElse("").contains(tag);
    return source
        .read(request.part("name"))
        .thenApply(
            found ->
                found
                    .map(
                        file ->
                            isKnown
                                ? new Response(304, Map.of(), new byte[0], null)
                                : picture(part.apply(file)))
                    .map(
                        shown ->
                            shown
                                .with("etag", tag)
                                .with("cache-control", KEEP)
                                .with(Web.POLICY, NOTHING))
                    .orElseGet(
                        () ->
                            Errors.answer(
                                ErrorReason.PICTURE_NOT_FOUND,
                                "there is no such picture, or no longer")));
  }

  private static Response picture(byte[] picture) {
    return Response.of(PictureFile.type(picture), picture);
  }
}
