package parley.frontend.mastodon.endpoints;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.entities.MessageEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.web.Response;
import parley.proto.v1.GetThreadRequest;
import parley.proto.v1.GetThreadResponse;
import parley.proto.v1.ListMessagesResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Range;
import parley.proto.v1.TalkMessage;

/**
 * Answers with the context of a status: the thread of a post, or the talk around a message. Parts
 * are read asynchronously, so that a slow reader of a long context holds no thread.
 */
final class ContextEndpoint {
  /** Mastodon's limit for one context. {@link MoreReplies} leads to the rest. */
  private static final int REPLIES_MAX = 4_096;

  private static final int REPLIES_PER_PART = 200;

  /** Bounds a context whose replies are mostly hidden. */
  private static final int PARTS_MAX = 512;

  private static final int EARLIER_MESSAGES_MAX = 1_000;
  private static final int LATER_MESSAGES_MAX = 4_096;

  private static final int MESSAGES_PER_PART = 256;

  private ContextEndpoint() {}

  static Response answer(AppRequest request) {
    Optional<MoreReplies> more = MoreReplies.inPath(request);
    if (more.isPresent()) {
      return continuation(request, more.get()).response();
    }
    return MessageEndpoints.orMessage(
            request,
            request.id(),
            () -> request.await(() -> thread(request)),
            found -> talk(request, found.message()))
        .response();
  }

  private static CompletionStage<GetThreadResponse> page(
      AppRequest request, long post, String pageToken, int room) {
    return request.callAsync(
        ParleyGrpc.getGetThreadMethod(),
        GetThreadRequest.newBuilder()
            .setIndex(post)
            .setViewer(request.viewer())
            .setWholeThread(true)
            .setWithUsers(true)
            .setPageSize(Math.min(room, REPLIES_PER_PART))
            .setPageToken(pageToken)
            .build());
  }

  /** A thread that cannot fit into one context is cut early, because few readers want it all. */
  private static CompletionStage<ContextPart> thread(AppRequest request) {
    return page(request, request.id(), "", REPLIES_PER_PART)
        .thenCompose(first -> {
          Post post = first.getPost();
          int room = post.getReplyCount() > REPLIES_MAX ? REPLIES_PER_PART : REPLIES_MAX;
          return threadPart(request, post, first, room, PARTS_MAX);
        });
  }

  /**
   * Converts a page of a thread.
   *
   * @param room how many replies the context may still get, including those of this page
   * @param parts the same for parts
   */
  private static CompletionStage<ContextPart> threadPart(
      AppRequest request, Post post, GetThreadResponse page, int room, int parts) {
    String token = page.getNextPageToken();
    int left = room - page.getRepliesCount();
    boolean isLast = token.isEmpty() || left == 0 || parts == 1;
    Supplier<CompletionStage<ContextPart>> next =
        () ->
            page(request, post.getIndex(), token, left)
                .thenCompose(following -> threadPart(request, post, following, left, parts - 1));
    return request
        .read()
        .namingAsync(
            Stream.of(page.getAncestorsList(), page.getRepliesList()).flatMap(Entities::names),
            page.getUsersList())
        .thenApply(entities -> {
          List<JsonText> replies = new ArrayList<>(entities.statuses(repliesAcrossGaps(page)));
          if (isLast && !token.isEmpty()) {
            replies.add(new MoreReplies(post.getIndex(), token).status(request, post));
          }
          return new ContextPart(
              entities.statuses(page.getAncestorsList()),
              replies,
              isLast ? Optional.empty() : Optional.of(next));
        });
  }

  /** Reads the replies after a cut. Those whose parent is missing answer the opened status. */
  private static ContextPart continuation(AppRequest request, MoreReplies opened) {
    Post post = request.read().post(opened.post());
    List<JsonText> replies =
        request
            .await(() ->
                page(request, post.getIndex(), opened.pageToken(), REPLIES_PER_PART)
                    .thenCompose(page -> threadPart(request, post, page, REPLIES_PER_PART, 1)))
            .descendants();
    Set<JsonElement> ids = new HashSet<>();
    List<JsonText> attached = new ArrayList<>();
    for (JsonText each : replies) {
      JsonObject reply = each.tree().getAsJsonObject();
      if (!ids.contains(reply.get("in_reply_to_id"))) {
        reply.addProperty("in_reply_to_id", opened.id());
      }
      ids.add(reply.get("id"));
      attached.add(JsonText.of(reply));
    }
    return new ContextPart(
        request.read().statuses(List.of(post), List.of()), attached, Optional.empty());
  }

  /**
   * Attaches each reply to a deleted post to the nearest remaining post above it, because Phanpy
   * hides a descendant whose parent is missing. The reply still names the account that it answered.
   */
  private static List<Post> repliesAcrossGaps(GetThreadResponse page) {
    Map<Long, Long> remainingAbove = new HashMap<>();
    LongUnaryOperator remaining = index -> remainingAbove.getOrDefault(index, index);
    // Gaps come by ascending index, so a gap's parent is resolved before the gap.
    for (GetThreadResponse.Gap gap : page.getGapsList()) {
      remainingAbove.put(gap.getIndex(), remaining.applyAsLong(gap.getReplyTo()));
    }
    return page.getRepliesList().stream()
        .map(reply ->
            remainingAbove.containsKey(reply.getReplyTo())
                ? reply.toBuilder().setReplyTo(remainingAbove.get(reply.getReplyTo())).build()
                : reply)
        .toList();
  }

  /** Reads the first part of a talk. The post that the message refers to comes first. */
  private static ContextPart talk(AppRequest request, TalkMessage asked) {
    List<JsonText> ancestors =
        new ArrayList<>(
            asked.getReplyTo() == 0
                ? List.of()
                : request.read().findStatuses(List.of(asked.getReplyTo())));
    long start = findStart(request, asked);
    ContextPart part = request.await(() -> messages(request, asked, start, LATER_MESSAGES_MAX));
    ancestors.addAll(part.ancestors());
    return new ContextPart(ancestors, part.descendants(), part.next());
  }

  /** Returns the index after which the earlier messages of the context begin. */
  private static long findStart(AppRequest request, TalkMessage asked) {
    long oldest = asked.getIndex();
    int left = EARLIER_MESSAGES_MAX;
    while (left > 0) {
      ListMessagesResponse page =
          MessageEndpoints.list(
              request, asked.getTalk(), Range.newBuilder().setBefore(oldest).build(), left);
      int found = page.getMessagesCount();
      oldest = found == 0 ? oldest : page.getMessages(found - 1).getIndex();
      left = found == 0 || page.getNextPageToken().isEmpty() ? 0 : left - found;
    }
    return oldest - 1;
  }

  /**
   * Reads the part of a talk that follows an index.
   *
   * @param room how many descendants the context may still get
   */
  private static CompletionStage<ContextPart> messages(
      AppRequest request, TalkMessage asked, long after, int room) {
    Range range = Range.newBuilder().setAfter(after).setOldest(true).build();
    return MessageEndpoints.listAsync(
            request, asked.getTalk(), range, Math.min(MESSAGES_PER_PART, room))
        .thenCompose(page -> talkPart(request, asked, page, room));
  }

  private static CompletionStage<ContextPart> talkPart(
      AppRequest request, TalkMessage asked, ListMessagesResponse page, int room) {
    List<TalkMessage> earlier =
        MessageEndpoints.texts(page).filter(each -> each.getIndex() < asked.getIndex()).toList();
    List<TalkMessage> later =
        MessageEndpoints.texts(page)
            .filter(each -> each.getIndex() > asked.getIndex())
            .map(each -> answering(asked, each))
            .toList();
    int left = room - later.size();
    long newest = page.getMessagesCount() == 0 ? 0 : page.getMessages(0).getIndex();
    boolean isLast =
        left == 0
            || page.getMessagesCount() == 0
            || page.getTalk().hasLastMessage()
                && newest >= page.getTalk().getLastMessage().getIndex();
    return request
        .read()
        .namingAsync(
            Stream.concat(earlier.stream(), later.stream()).flatMap(MessageEntities::names))
        .thenApply(entities ->
            new ContextPart(
                entities.messages().statuses(earlier),
                entities.messages().statuses(later),
                isLast
                    ? Optional.empty()
                    : Optional.of(() -> messages(request, asked, newest, left))));
  }

  /** Phanpy hides a later status unless it answers the asked one, or another later one. */
  private static TalkMessage answering(TalkMessage asked, TalkMessage later) {
    return later.toBuilder()
        .setReplyTo(asked.getIndex())
        .setReplyToAuthor(asked.getAuthor())
        .build();
  }
}
