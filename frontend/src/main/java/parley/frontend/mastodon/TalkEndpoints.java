package parley.frontend.mastodon;

import com.google.gson.JsonArray;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import parley.frontend.web.Response;
import parley.proto.v1.ListTalksRequest;
import parley.proto.v1.MarkReadRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Range;
import parley.proto.v1.Talk;
import parley.proto.v1.TalkMessage;

/** Lists a user's talks, which Mastodon calls conversations, and marks them as read. */
final class TalkEndpoints {
  private static final int PAGE_MAX = 40;

  private TalkEndpoints() {}

  /** Lists talks. As in Mastodon, pages go by the ids of their last messages. */
  static CompletionStage<Response> list(AppRequest request) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    return ForwardPage.find((size, token) -> read(pageLinks, size, token), pageLinks.limit(), "")
        .thenCompose(
            page -> {
              List<Long> indexes =
                  page.items().stream().map(talk -> talk.getLastMessage().getIndex()).toList();
              return conversations(request, page.items())
                  .thenApply(all -> pageLinks.answer(indexes, all, !page.next().isEmpty()));
            });
  }

  /** Leaves out talks without a message, because apps open a conversation by its last one. */
  private static CompletionStage<ForwardPage<Talk>> read(
      PageLinks pageLinks, int size, String token) {
    AppRequest request = pageLinks.request();
    return request
        .call(
            ParleyGrpc.getListTalksMethod(),
            ListTalksRequest.newBuilder()
                .setUser(request.self())
                .setPageSize(size)
                .setPageToken(token)
                .setRange(pageLinks.range(token))
                .build())
        .thenApply(
            found ->
                new ForwardPage<>(
                    found.getTalksList().stream().filter(Talk::hasLastMessage).toList(),
                    found.getNextPageToken()));
  }

  private static CompletionStage<JsonArray> conversations(AppRequest request, List<Talk> talks) {
    String self = request.self();
    return request
        .naming(Stream.concat(Stream.of(self), talks.stream().flatMap(Entities::names)))
        .thenApply(
            entities ->
                Json.array(talks.stream().map(talk -> entities.conversation(talk, self)).toList()));
  }

  /** Marks a talk as read up to its last message. */
  static CompletionStage<Response> markRead(AppRequest request) {
    return MessageEndpoints.list(request, request.id(), Range.getDefaultInstance(), 1)
        .thenCompose(found -> markRead(request, found.getTalk()))
        .thenCompose(talk -> conversations(request, List.of(talk)))
        .thenApply(one -> Response.json(one.get(0)));
  }

  private static CompletionStage<Talk> markRead(AppRequest request, Talk talk) {
    if (!talk.getUnread()) {
      return CompletableFuture.completedStage(talk);
    }
    return request
        .call(
            ParleyGrpc.getMarkReadMethod(),
            MarkReadRequest.newBuilder()
                .setUser(request.self())
                .setTalk(talk.getId())
                .setTalkIndex(talk.getLastMessage().getIndex())
                .build())
        .thenApply(done -> talk.toBuilder().setUnread(false).build());
  }

  /** Refuses, because Mastodon's users expect the conversation back with its next message. */
  static CompletionStage<Response> remove(AppRequest request) {
    return CompletableFuture.failedStage(
        AppRequest.impossible(
            "Conversations can't be hidden here. You can leave one for ever at %s/messages."
                .formatted(request.http().origin())));
  }

  /** Returns a talk as it is right after a new message. */
  static Talk after(TalkMessage message, String self) {
    return Talk.newBuilder()
        .setId(message.getTalk())
        .addAllPeople(
            Stream.concat(Stream.of(message.getAuthor()), message.getPeopleList().stream())
                .filter(name -> !name.equals(self))
                .toList())
        .setLastMessage(message)
        .setUnread(!message.getAuthor().equals(self))
        .build();
  }
}
