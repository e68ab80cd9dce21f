package parley.frontend.mastodon;

import com.google.gson.JsonObject;
import io.grpc.Status;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import parley.frontend.web.Response;
import parley.proto.v1.DeleteMessageRequest;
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
  /** With these errors, {@code parley.v1} says that the caller can read no message at an index. */
  private static final Set<Status.Code> NO_MESSAGE =
      Set.of(
          Status.Code.NOT_FOUND,
          Status.Code.UNAUTHENTICATED,
          Status.Code.PERMISSION_DENIED,
          Status.Code.FAILED_PRECONDITION);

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
  static <T> CompletionStage<T> orMessage(
      AppRequest request,
      long index,
      CompletionStage<T> attempt,
      Function<Found, CompletionStage<T>> then) {
    return attempt.exceptionallyCompose(
        why ->
            Status.fromThrowable(why).getCode() != Status.Code.NOT_FOUND
                ? attempt
                : find(request, index).thenCompose(found -> found.map(then).orElse(attempt)));
  }

  /**
   * Asks with messages, and again without them if the user has no password. Anybody may read the
   * rest in such a name.
   *
   * @param question takes whether it should ask for messages
   */
  static <T> CompletionStage<T> withThemIfAllowed(Function<Boolean, CompletionStage<T>> question) {
    return question
        .apply(true)
        .exceptionallyCompose(
            why ->
                Status.fromThrowable(why).getCode() == Status.Code.FAILED_PRECONDITION
                    ? question.apply(false)
                    : CompletableFuture.failedStage(why));
  }

  private static CompletionStage<Optional<Found>> find(AppRequest request, long index) {
    if (request.viewer().isEmpty()) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    return list(request, index, PageLinks.only(index), 1)
        .thenApply(
            page ->
                texts(page)
                    .findFirst()
                    .map(text -> new Found(text, page.getTalk(), page.getHiddenPeople())))
        .exceptionallyCompose(
            why ->
                NO_MESSAGE.contains(Status.fromThrowable(why).getCode())
                    ? CompletableFuture.completedStage(Optional.empty())
                    : CompletableFuture.failedStage(why));
  }

  /**
   * Reads messages of a talk.
   *
   * @param talk the index of any of its messages
   */
  static CompletionStage<ListMessagesResponse> list(
      AppRequest request, long talk, Range range, int size) {
    return request.call(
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
  static CompletionStage<JsonObject> status(AppRequest request, TalkMessage message) {
    return request
        .naming(Entities.names(message))
        .thenApply(
            entities ->
                StatusEndpoints.only(entities.messages(List.of(message)), message.getAuthor()));
  }

  /**
   * Sends a message to the people whom its text names.
   *
   * @param post the post that it refers to; 0 for none
   */
  static CompletionStage<Response> write(AppRequest request, long post) {
    return AddressedText.read(request)
        .thenCompose(
            written -> {
              List<String> people = written.people();
              SendMessageRequest.Builder message =
                  Draft.message(request, written.text()).addAllPeople(people).setReplyTo(post);
              return AllowedMentions.forPeople(request, people, () -> send(request, message));
            });
  }

  /** Sends an answer to a message. It stays in the talk, whichever visibility the app asks for. */
  static CompletionStage<Response> answer(AppRequest request, Found answered) {
    List<String> people = answered.talk().getPeopleList();
    return AddressedText.readAnswer(request, answered)
        .thenApply(text -> Draft.message(request, text).setTalk(answered.talk().getId()))
        .thenCompose(
            message -> AllowedMentions.forPeople(request, people, () -> send(request, message)));
  }

  private static CompletionStage<Response> send(
      AppRequest request, SendMessageRequest.Builder message) {
    return request
        .call(ParleyGrpc.getSendMessageMethod(), message.build())
        .exceptionallyCompose(why -> CompletableFuture.failedStage(shown(request, why)))
        .thenCompose(sent -> status(request, sent))
        .thenApply(Response::json);
  }

  /** Converts the error for a missing person or picture, because apps show no text with a 404. */
  private static Throwable shown(AppRequest request, Throwable why) {
    Status status = Status.fromThrowable(why);
    boolean lacksSomething =
        status.getCode() == Status.Code.NOT_FOUND && !request.isFromNobody(why);
    return lacksSomething ? AppRequest.impossible(status.getDescription()) : why;
  }

  /**
   * Deletes a message of the app's user, and answers with it. The answer lacks its pictures. Hosts
   * remove them with the message, so the app cannot send them again.
   */
  static CompletionStage<Response> remove(AppRequest request, TalkMessage message) {
    DeleteMessageRequest own =
        DeleteMessageRequest.newBuilder()
            .setAuthor(request.self())
            .setIndex(message.getIndex())
            .build();
    return status(request, message.toBuilder().clearPictures().build())
        .thenCompose(
            status ->
                request
                    .call(ParleyGrpc.getDeleteMessageMethod(), own)
                    .thenApply(done -> Response.json(status)));
  }
}
