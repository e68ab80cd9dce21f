package parley.frontend.mastodon.endpoints;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.entities.MessageEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.proto.v1.DeleteMessageRequest;
import parley.proto.v1.ListMessagesRequest;
import parley.proto.v1.ListMessagesResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Range;
import parley.proto.v1.Talk;
import parley.proto.v1.TalkMessage;

/**
 * Reads and deletes messages. Apps know them as statuses with the visibility "direct", under the
 * paths of posts. So {@link StatusEndpoints} comes here when it finds no post at an index.
 */
final class MessageEndpoints {
  /**
   * A message that the app's user may read, and its talk as it is now.
   *
   * @param hiddenPeople how many people of the two a block hides from the user
   */
  record Found(TalkMessage message, Talk talk, int hiddenPeople) {}

  private MessageEndpoints() {}

  /**
   * Goes on with the message at an index if the first attempt has found nothing there. Without such
   * a message the first error stands. So strangers cannot tell a message from an empty index.
   */
  static <T> T orMessage(
      AppRequest request, long index, Supplier<T> attempt, Function<Found, T> then) {
    try {
      return attempt.get();
    } catch (StatusRuntimeException e) {
      if (!AppErrors.hasCode(e, Status.Code.NOT_FOUND)) {
        throw e;
      }
      return then.apply(find(request, index).orElseThrow(() -> e));
    }
  }

  /**
   * Makes an attempt that needs a post at the index in the path. Refuses with this text if the user
   * can read a message there.
   */
  static <T> T refusingMessage(AppRequest request, Supplier<T> attempt, Text refusal) {
    return orMessage(
        request,
        request.id(),
        attempt,
        message -> {
          throw AppErrors.impossible(refusal);
        });
  }

  private static Optional<Found> find(AppRequest request, long index) {
    if (request.viewer().isEmpty()) {
      return Optional.empty();
    }
    return AppErrors.unless(
            AppErrors.NOT_READABLE, () -> list(request, index, PageLinks.only(index), 1))
        .flatMap(page ->
            texts(page)
                .findFirst()
                .map(text -> new Found(text, page.getTalk(), page.getHiddenPeople())));
  }

  /**
   * Reads messages of a talk.
   *
   * @param talk the index of any of its messages
   */
  static ListMessagesResponse list(AppRequest request, long talk, Range range, int size) {
    return request.await(() -> listAsync(request, talk, range, size));
  }

  static CompletionStage<ListMessagesResponse> listAsync(
      AppRequest request, long talk, Range range, int size) {
    return request.callAsync(
        ParleyGrpc.getListMessagesMethod(),
        ListMessagesRequest.newBuilder()
            .setUser(request.self())
            .setTalk(talk)
            .setRange(range)
            .setPageSize(size)
            .build());
  }

  /** Returns a page's messages, the oldest first. Mastodon cannot say that somebody has left. */
  static Stream<TalkMessage> texts(ListMessagesResponse page) {
    return page.getMessagesList().stream()
        .filter(message -> message.getKind() == TalkMessage.Kind.TEXT)
        .sorted(Comparator.comparingLong(TalkMessage::getIndex));
  }

  /** Converts one message. */
  static JsonText status(AppRequest request, TalkMessage message) {
    Entities entities = request.read().naming(MessageEntities.names(message));
    return entities.messages().statuses(List.of(message)).stream()
        .findFirst()
        .orElseThrow(() -> StatusEndpoints.authorDeleted(message.getAuthor()));
  }

  /**
   * Deletes a message of the app's user, and answers with it. The answer lacks its pictures. Hosts
   * remove them with the message, so the app cannot send them again.
   */
  static Response remove(AppRequest request, TalkMessage message) {
    JsonText status = status(request, message.toBuilder().clearPictures().build());
    request.call(
        ParleyGrpc.getDeleteMessageMethod(),
        DeleteMessageRequest.newBuilder()
            .setAuthor(request.self())
            .setIndex(message.getIndex())
            .build());
    return status.response();
  }
}
