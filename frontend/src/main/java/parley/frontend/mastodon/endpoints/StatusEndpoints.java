package parley.frontend.mastodon.endpoints;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.function.LongFunction;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.web.Response;
import parley.proto.v1.DeletePostRequest;
import parley.proto.v1.GroupRole;
import parley.proto.v1.MuteThreadRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.PinPostRequest;
import parley.proto.v1.Post;
import parley.proto.v1.Reaction;
import parley.proto.v1.Standing;

/** Reads and deletes posts. It hands messages on to {@link MessageEndpoints}. */
final class StatusEndpoints {
  private static final int PAGE_MAX = 40;

  private StatusEndpoints() {}

  static Response one(AppRequest request) {
    return MoreReplies.inPath(request)
        .map(more -> more.status(request, request.read().post(more.post())))
        .orElseGet(() -> inPath(request))
        .response();
  }

  static Response mute(AppRequest request) {
    request.call(ParleyGrpc.getMuteThreadMethod(), thread(request));
    return one(request);
  }

  /** Succeeds for a thread that is not muted. */
  static Response unmute(AppRequest request) {
    if (isSet(request, "muted")) {
      request.call(ParleyGrpc.getUnmuteThreadMethod(), thread(request));
    }
    return one(request);
  }

  static Response pin(AppRequest request) {
    MessageEndpoints.refusingMessage(
        request,
        () -> request.call(ParleyGrpc.getPinPostMethod(), pinRequest(request)),
        Text.of("Messages can't be pinned."));
    return one(request);
  }

  /** Succeeds for a status that is not pinned. */
  static Response unpin(AppRequest request) {
    if (isSet(request, "pinned")) {
      request.call(ParleyGrpc.getUnpinPostMethod(), pinRequest(request));
    }
    return one(request);
  }

  /** An open community shows the status also for a token that has ended, but with no flag set. */
  private static boolean isSet(AppRequest request, String flag) {
    boolean isSet = inPath(request).tree().getAsJsonObject().get(flag).getAsBoolean();
    if (!isSet && !request.user().isEmpty()) {
      AccountEndpoints.token(request);
    }
    return isSet;
  }

  private static PinPostRequest pinRequest(AppRequest request) {
    return PinPostRequest.newBuilder().setUser(request.self()).setIndex(request.id()).build();
  }

  private static MuteThreadRequest thread(AppRequest request) {
    return MuteThreadRequest.newBuilder().setUser(request.self()).setIndex(request.id()).build();
  }

  /** Reads the post or the message whose id is in the path. */
  private static JsonText inPath(AppRequest request) {
    // If there is no post, GetPost says why.
    return request.read().findStatuses(List.of(request.id())).stream()
        .findFirst()
        .orElseGet(() ->
            MessageEndpoints.orMessage(
                request,
                request.id(),
                () -> status(request, request.read().post(request.id())),
                found -> MessageEndpoints.status(request, found.message())));
  }

  /**
   * Returns a list that belongs to the post in the path. Only an empty page reads the post, to tell
   * a missing one, or to follow a boost.
   */
  static <T> ForwardPage.Source<T> listOf(
      AppRequest request, LongFunction<ForwardPage.Source<T>> list) {
    long id = request.id();
    return (size, token) -> {
      ForwardPage<T> page = list.apply(id).read(size, token);
      long post = page.items().isEmpty() ? request.read().post(id).getIndex() : id;
      return post == id ? page : list.apply(post).read(size, token);
    };
  }

  /** Reads some posts by their ids, and leaves out those that do not exist. */
  static Response some(AppRequest request) {
    List<Long> ids = request.form().ids("id");
    if (ids.size() > PAGE_MAX) {
      throw AppErrors.impossible("ask for %d posts at most".formatted(PAGE_MAX));
    }
    return JsonText.array(request.read().findStatuses(ids)).response();
  }

  /**
   * Answers with one post. A new one is read again if it lacks the quoted post or the viewer's
   * right to quote.
   */
  static Response answer(AppRequest request, Post post) {
    List<JsonText> whole =
        (post.getQuoteOf() == 0 || post.hasQuote())
                && (post.getQuotePolicy() == Post.Policy.EVERYBODY || post.hasViewerMayQuote())
            ? List.of()
            : request.read().findStatuses(List.of(post.getIndex()));
    return (whole.isEmpty() ? status(request, post) : whole.get(0)).response();
  }

  private static JsonText status(AppRequest request, Post post, Object... changes) {
    Entities entities = request.read().naming(Entities.names(List.of(post)));
    if (!entities.isKnown(post)) {
      throw authorDeleted(post.getAuthor());
    }
    return entities.status(post, changes);
  }

  /** Returns the error for a status whose author was removed while it was read. */
  static RuntimeException authorDeleted(String author) {
    return AppErrors.notFound("the account %s was deleted".formatted(author));
  }

  /** Answers with the text as its author has written it. */
  static Response source(AppRequest request) {
    return Response.json(
        Json.part(Entities.unboosted(inPath(request)), "id", "text", "spoiler_text"));
  }

  /**
   * Answers with the present version. Hosts erase all others, so an edited post has a placeholder
   * before it. Apps call the first version the original.
   */
  static Response history(AppRequest request) {
    JsonObject status = Entities.unboosted(inPath(request));
    JsonObject present = Entities.version(status);
    boolean isEdited = !status.get("edited_at").isJsonNull();
    return Response.json(
        Json.array(
            isEdited
                ? List.of(erasedVersion(status, request.language()), present)
                : List.of(present)));
  }

  private static JsonObject erasedVersion(JsonObject status, Language language) {
    return Json.object(
        "content",
            "<p>"
                + Text.of("The earlier text was erased when this post was edited.").html(language)
                + "</p>",
        "spoiler_text", "",
        "sensitive", false,
        "created_at", status.get("created_at"),
        "account", status.get("account"),
        "media_attachments", List.of(),
        "emojis", List.of());
  }

  static Response remove(AppRequest request) {
    return MessageEndpoints.orMessage(
        request,
        request.id(),
        () -> removePost(request),
        found -> MessageEndpoints.remove(request, found.message()));
  }

  /**
   * Deletes a post, or takes back the user's boost. Answers with the post, so that the app can
   * offer to write it anew, with the same pictures. A post with documents loses all its files, so
   * its redraft is refused until the author has deleted their lines.
   */
  private static Response removePost(AppRequest request) {
    String self = request.self();
    Post post =
        request.groups().ownPost(request.id()).orElseGet(() -> request.read().post(request.id()));
    boolean losesFiles = post.getDocumentsCount() > 0 && !post.hasBoost();
    Post shown = losesFiles ? post.toBuilder().clearPictures().build() : post;
    JsonText status =
        !post.hasBoost() && post.getAuthor().equals(self)
            ? status(
                request,
                shown,
                "text",
                RedraftText.of(post),
                "media_attachments",
                MediaEndpoints.own(request, shown.getPicturesList()))
            : status(request, shown);
    if (post.hasBoost() && Entities.bringer(post).equals(self)) {
      ReactionEndpoints.remove(request, Reaction.BOOST, post.getIndex());
    } else {
      delete(request, post);
    }
    return status.response();
  }

  /**
   * Deletes a post of the app's user, or another one for an administrator or the group's manager.
   * Other users find no such post of their own. They must not name its author, who may have no
   * password.
   */
  private static void delete(AppRequest request, Post post) {
    boolean moderates =
        !post.getAuthor().equals(request.self())
            && (request.read().community().getStanding() == Standing.ADMINISTRATOR
                || request
                    .groups()
                    .named(post.getGroup())
                    .filter(group -> group.getRole() == GroupRole.MANAGER)
                    .isPresent());
    request.call(
        ParleyGrpc.getDeletePostMethod(),
        DeletePostRequest.newBuilder()
            .setAuthor(moderates ? post.getAuthor() : request.self())
            .setIndex(request.id())
            .setKeepPictures(!moderates && !request.form().flag("delete_media"))
            .build());
  }
}
