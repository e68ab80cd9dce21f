package parley.frontend.mastodon.endpoints;

import com.google.rpc.ErrorInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import parley.frontend.error.ApiError;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.entities.MessageEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.proto.v1.DeleteMessageRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListMessagesRequest;
import parley.proto.v1.ListMessagesResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Range;
import parley.proto.v1.SendMessageRequest;
import parley.proto.v1.Talk;
import parley.proto.v1.TalkMessage;

/**
 * Reads, sends and deletes messages. Apps know them as statuses with the visibility "direct", under
 * the paths of posts. So {@link StatusEndpoints} comes here when it finds no post at an index.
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
        .flatMap(
            page ->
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
    return request
        .naming(MessageEntities.names(message))
        .messages()
        .statuses(List.of(message))
        .stream()
        .findFirst()
        .orElseThrow(() -> StatusEndpoints.authorDeleted(message.getAuthor()));
  }

  /**
   * Sends a message to the people whom its text names.
   *
   * @param post the post that it refers to; 0 for none
   */
  static Response write(AppRequest request, String text, long post) {
    AddressedText written = AddressedText.read(request, text);
    List<String> people = written.people();
    SendMessageRequest message =
        Draft.message(request, written.text()).addAllPeople(people).setReplyTo(post).build();
    return AllowedMentions.forPeople(request, people, () -> send(request, message));
  }

  /** Sends an answer to a message. It stays in the talk, whichever visibility the app asks for. */
  static Response answer(AppRequest request, Found answered) {
    Talk talk = answered.talk();
    String text = AddressedText.readAnswer(request, answered);
    SendMessageRequest message = Draft.message(request, text).setTalk(talk.getId()).build();
    return AllowedMentions.forPeople(request, talk.getPeopleList(), () -> send(request, message));
  }

  private static Response send(AppRequest request, SendMessageRequest message) {
    TalkMessage sent;
    try {
      sent = request.call(ParleyGrpc.getSendMessageMethod(), message);
    } catch (StatusRuntimeException e) {
      Optional<String> unreachable =
          ApiError.detail(e, ErrorInfo.class)
              .filter(info -> AppErrors.reason(e) == ErrorReason.RECIPIENT_UNREACHABLE)
              .map(info -> info.getMetadataMap().get("name"));
      if (unreachable.isPresent()) {
        throw AddressedText.unreachable("@" + unreachable.get());
      }
      if (AppErrors.reason(e) == ErrorReason.NO_RECIPIENTS_LEFT && message.getPeopleCount() > 0) {
        throw AddressedText.unreachable("@" + message.getPeople(0));
      }
      // Apps show no text with a 404, but the user must learn which person or picture is missing.
      boolean isMissing = AppErrors.hasCode(e, Status.Code.NOT_FOUND) && !request.isFromNobody(e);
      throw isMissing ? AppErrors.impossible(e.getStatus().getDescription()) : e;
    }
    return status(request, sent).response();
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
