package parley.frontend.web;

import static java.util.stream.Collectors.toMap;

import com.google.common.collect.Maps;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ClientCalls;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscribers;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.frontend.fake.Browser;
import parley.frontend.fake.ClientStream;
import parley.frontend.fake.ParleyClient;

/** A request that a test sends to several clusters, to compare their answers. */
sealed interface Probe {
  /** Returns the name of the method, or the route as the router has it. */
  String door();

  /** Returns the route by which the request is served, or would be over HTTP. */
  String route();

  /** Sends the request, and does not wait. */
  Answer send(Caller caller);

  /**
   * Somebody at one cluster.
   *
   * @param authorization the header of this name; empty for none
   */
  record Caller(
      ParleyClient client, Browser browser, String authorization, boolean asksForGroups) {}

  /**
   * An answer, which may still grow.
   *
   * @param parts returns its messages or lines so far, and its status and headers
   * @param end completes when the answer is whole
   */
  record Answer(Supplier<List<String>> parts, Future<?> end) {
    /** Times, the port, and secrets that a frontend draws by chance. */
    private static final Pattern BY_CHANCE =
        Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|(?<=127\\.0\\.0\\.1:)\\d+|[\\w-]{32,}");

    /** Returns the parts so far, without what differs between any two clusters. */
    List<String> lines() {
      return parts.get().stream().map(part -> BY_CHANCE.matcher(part).replaceAll("…")).toList();
    }

    boolean has(String words) {
      return parts.get().stream().anyMatch(part -> part.contains(words));
    }
  }

  /**
   * A call of gRPC.
   *
   * @param messages all that the client sends
   * @param staysOpen whether the client leaves its side of the stream open
   */
  record Call(MethodDescriptor<?, ?> method, List<Message> messages, boolean staysOpen)
      implements Probe {
    private static final Map<MethodDescriptor<?, ?>, String> ROUTES =
        ParleyRoutes.ROUTES.stream()
            .collect(
                toMap(ParleyRoutes.Route::call, ParleyRoutes.Route::path, (first, later) -> first));

    @Override
    public String door() {
      return method.getBareMethodName();
    }

    @Override
    public String route() {
      return ROUTES.getOrDefault(method, "POST " + method.getFullMethodName());
    }

    @Override
    @SuppressWarnings("unchecked") // The messages are built from the method's own prototype.
    public Answer send(Caller caller) {
      ClientStream<Message, Message> stream = new ClientStream<>(Integer.MAX_VALUE);
      MethodDescriptor<Message, Message> typed = (MethodDescriptor<Message, Message>) method;
      ClientCalls.asyncBidiStreamingCall(
          caller.client().channel().newCall(typed, CallOptions.DEFAULT), stream);
      messages.forEach(stream::send);
      if (!staysOpen) {
        stream.halfClose();
      }
      return new Answer(() -> parts(stream), stream.ending());
    }

    private static List<String> parts(ClientStream<?, Message> stream) {
      Stream<String> end =
          stream.hasEnded()
              ? Stream.of(
                  stream.end().getCode() + " " + stream.end().getDescription(),
                  StatusProto.fromStatusAndTrailers(stream.end(), stream.trailers())
                      .getDetailsList()
                      .toString())
              : Stream.empty();
      return Stream.concat(stream.received().stream().map(JsonMessages::print), end).toList();
    }

    @Override
    public String toString() {
      return door() + " " + messages.stream().map(JsonMessages::print).toList();
    }
  }

  /**
   * A request of HTTP.
   *
   * @param address the path and the query
   * @param json the body; empty for none
   */
  record Http(String route, String address, String json) implements Probe {
    private static final Set<String> BY_TIME_OR_SIZE =
        Set.of("connection", "content-length", "date", "x-ratelimit-reset");

    @Override
    public String door() {
      return route;
    }

    @Override
    public Answer send(Caller caller) {
      HttpRequest.Builder request =
          caller
              .browser()
              .request(address)
              .header("content-type", "application/json")
              .method(
                  route.split(" ", 2)[0],
                  json.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(json));
      if (!caller.authorization().isEmpty()) {
        request.header("authorization", caller.authorization());
      }
      if (caller.asksForGroups()) {
        request.header("parley-features", "groups");
      }
      Queue<String> parts = new ConcurrentLinkedQueue<>();
      BodyHandler<Void> collect =
          head -> {
            parts.add(
                head.statusCode()
                    + " "
                    + Maps.filterKeys(head.headers().map(), key -> !BY_TIME_OR_SIZE.contains(key)));
            if (route.equals(ArchiveRoute.ROUTE) && head.statusCode() == 200) {
              return BodySubscribers.mapping(
                  BodySubscribers.ofByteArray(),
                  zip -> {
                    parts.add(ArchiveTest.unzip(zip).toString());
                    return null;
                  });
            }
            return BodySubscribers.fromLineSubscriber(new Lines(parts));
          };
      return new Answer(
          () -> List.copyOf(parts), caller.browser().client().sendAsync(request.build(), collect));
    }

    private record Lines(Queue<String> lines) implements Flow.Subscriber<String> {
      @Override
      public void onSubscribe(Flow.Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
      }

      @Override
      public void onNext(String line) {
        lines.add(line);
      }

      @Override
      public void onError(Throwable error) {
        lines.add(error.toString());
      }

      @Override
      public void onComplete() {}
    }
  }
}
