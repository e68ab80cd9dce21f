package parley.frontend.web;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReferenceArray;
import parley.frontend.call.EncodedMarshaller;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.WatchHomeTimelineRequest;
import parley.proto.v1.WatchHomeTimelineResponse;

/**
 * Serves live home timelines as server-sent events. A client resumes after the id of its last one,
 * which is a cursor. Each connection calls on its own thread.
 */
final class HomeEvents implements Router.Handler {
  private static final MethodDescriptor<WatchHomeTimelineRequest, byte[]> WATCH =
      ParleyGrpc.getWatchHomeTimelineMethod().toBuilder(
              ParleyGrpc.getWatchHomeTimelineMethod().getRequestMarshaller(),
              new EncodedMarshaller())
          .build();

  private static final int CACHED_EVENTS = 128;

  private record Event(ByteString message, String text) {}

  /** By the hashes of their messages. Streams that get the same message share its conversion. */
  private final AtomicReferenceArray<Event> cache = new AtomicReferenceArray<>(CACHED_EVENTS);

  private final ReconnectDelays delays = new ReconnectDelays();

  @Override
  public CompletionStage<Response> answer(Request request) {
    WatchHomeTimelineRequest question = ParleyRoutes.question(request, WATCH);
    String last = request.header("last-event-id").orElse("");
    int retryMs = delays.assignMs(request.ended());
    AtomicBoolean isRetryDue = new AtomicBoolean(retryMs > 0);
    return request.stream(
        WATCH,
        last.isEmpty() ? question : question.toBuilder().setCursor(last).build(),
        "text/event-stream",
        message -> {
          String event = cachedEvent(message);
          return CompletableFuture.completedStage(
              isRetryDue.getAndSet(false) ? "retry: " + retryMs + "\n" + event : event);
        },
        HomeEvents::lastEvent);
  }

  /** Tells of damage, because each new stream from the same cursor would open and end again. */
  private static String lastEvent(StatusRuntimeException why) {
    return why.getStatus().getCode() == Status.Code.DATA_LOSS
        ? "event: lost\ndata: %s\n\n"
            .formatted(new String(Errors.answer(why).body(), StandardCharsets.UTF_8))
        : "";
  }

  private String cachedEvent(byte[] encoded) {
    ByteString message = UnsafeByteOperations.unsafeWrap(encoded);
    int slot = Math.floorMod(message.hashCode(), CACHED_EVENTS);
    Event event = cache.get(slot);
    if (event == null || !event.message.equals(message)) {
      try {
        event = new Event(message, event(WatchHomeTimelineResponse.parseFrom(encoded)));
      } catch (InvalidProtocolBufferException e) {
        throw new IllegalStateException("this frontend has encoded a malformed response", e);
      }
      cache.set(slot, event);
    }
    return event.text;
  }

  private static String event(WatchHomeTimelineResponse message) {
    // An inbox has no id, which would replace the client's last cursor.
    String head =
        message.hasInbox()
            ? "event: inbox"
            : "id: " + message.getCursor() + "\nevent: " + kind(message);
    return head + "\ndata: " + JsonMessages.print(message) + "\n\n";
  }

  private static String kind(WatchHomeTimelineResponse message) {
    if (message.hasPost()) {
      return "post";
    } else if (message.hasRemoved()) {
      return "removed";
    } else if (message.hasEdited()) {
      return "edited";
    } else if (message.hasAmended()) {
      return "amended";
    }
    return message.hasMessage() ? "message" : "cursor";
  }
}
