package parley.frontend.mastodon;

import com.google.gson.JsonArray;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import parley.frontend.web.Response;
import parley.proto.v1.GetThreadRequest;
import parley.proto.v1.GetThreadResponse;
import parley.proto.v1.ListMessagesResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Range;
import parley.proto.v1.TalkMessage;

/** Answers with the context of a status: the thread of a post, or the talk around a message. */
final class ContextEndpoint {
  // GetThread has the same two limits for posts.
  private static final int EARLIER_MESSAGES_MAX = 1_000;
  private static final int LATER_MESSAGES_MAX = 4_096;

  private static final int MESSAGES_PER_PART = 256;

  private ContextEndpoint() {}

  static CompletionStage<Response> answer(AppRequest request) {
    return MessageEndpoints.orMessage(
            request, request.id(), thread(request, ""), found -> talk(request, found.message()))
        .thenApply(ContextPart::response);
  }

  private static CompletionStage<ContextPart> thread(AppRequest request, String pageToken) {
    return request
        .call(
            ParleyGrpc.getGetThreadMethod(),
            GetThreadRequest.newBuilder()
                .setIndex(request.id())
                .setViewer(request.viewer())
                .setWholeThread(true)
                .setPageToken(pageToken)
                .build())
        .thenCompose(page -> threadPart(request, page));
  }

  private static CompletionStage<ContextPart> threadPart(
      AppRequest request, GetThreadResponse page) {
    String next = page.getNextPageToken();
    return request
        .naming(Stream.of(page.getAncestorsList(), page.getRepliesList()).flatMap(Entities::names))
        .thenApply(
            entities ->
                new ContextPart(
                    entities.statuses(page.getAncestorsList()),
                    entities.statuses(repliesAcrossGaps(page)),
                    next.isEmpty() ? Optional.empty() : Optional.of(() -> thread(request, next))));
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
        .map(
            reply ->
                reply.toBuilder().setReplyTo(remaining.applyAsLong(reply.getReplyTo())).build())
        .toList();
  }

  /** Reads the first part of a talk. The post that the message refers to comes first. */
  private static CompletionStage<ContextPart> talk(AppRequest request, TalkMessage asked) {
    CompletionStage<JsonArray> referred =
        asked.getReplyTo() == 0
            ? CompletableFuture.completedStage(new JsonArray())
            : request.findPost(asked.getReplyTo()).thenCompose(request::statuses);
    return findStart(request, asked, asked.getIndex(), EARLIER_MESSAGES_MAX)
        .thenCompose(start -> messages(request, asked, start, LATER_MESSAGES_MAX))
        .thenCombine(
            referred,
            (part, ancestors) -> {
              ancestors.addAll(part.ancestors());
              return new ContextPart(ancestors, part.descendants(), part.next());
            });
  }

  /** Goes back by up to {@code count} messages, and returns the index after which they begin. */
  private static CompletionStage<Long> findStart(
      AppRequest request, TalkMessage asked, long before, int count) {
    return MessageEndpoints.list(
            request, asked.getTalk(), Range.newBuilder().setBefore(before).build(), count)
        .thenCompose(
            page -> {
              int found = page.getMessagesCount();
              long oldest = found == 0 ? before : page.getMessages(found - 1).getIndex();
              return found == 0 || found == count || page.getNextPageToken().isEmpty()
                  ? CompletableFuture.completedStage(oldest - 1)
                  : findStart(request, asked, oldest, count - found);
            });
  }

  /**
   * Reads the part of a talk that follows an index.
   *
   * @param room how many descendants the context may still get
   */
  private static CompletionStage<ContextPart> messages(
      AppRequest request, TalkMessage asked, long after, int room) {
    Range range = Range.newBuilder().setAfter(after).setOldest(true).build();
    return MessageEndpoints.list(request, asked.getTalk(), range, Math.min(MESSAGES_PER_PART, room))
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
        .naming(Stream.concat(earlier.stream(), later.stream()).flatMap(Entities::names))
        .thenApply(
            entities ->
                new ContextPart(
                    entities.messages(earlier),
                    entities.messages(later),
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
