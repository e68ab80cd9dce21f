package parley.frontend.cost;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.common.primitives.Bytes;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodySubscribers;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import parley.frontend.fake.Browser;
import parley.frontend.fake.ClientStream;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;

/**
 * A request that has been sent over gRPC or HTTP.
 *
 * @param response returns the status and all that has arrived so far
 * @param bytes returns the size of what has arrived so far
 */
record Exchange(Future<?> end, Supplier<String> response, IntSupplier bytes, Runnable cancel) {
  /** Ends the request, and returns the response as it was until then. */
  String finish() {
    String received = response.get();
    cancel.run();
    Simulation.settle();
    return received;
  }

  static <Q, R> Exchange call(
      ParleyClient client, MethodDescriptor<Q, R> method, String... messages) {
    ClientStream<Q, R> stream = new ClientStream<>(Integer.MAX_VALUE);
    ClientCalls.asyncBidiStreamingCall(
        client.channel().newCall(method, CallOptions.DEFAULT), stream);
    for (String message : messages) {
      stream.send(ParleyClient.request(method, message));
    }
    stream.halfClose();
    return new Exchange(
        stream.ending(),
        () ->
            (stream.hasEnded() && !stream.end().isOk() ? stream.end() + " " : "OK ")
                + stream.received().stream().map(Object::toString).collect(joining()),
        () -> stream.received().stream().mapToInt(one -> ((Message) one).getSerializedSize()).sum(),
        stream::cancel);
  }

  static Exchange form(Browser browser, HttpRequest.Builder request, String method, String form) {
    return send(
        browser,
        request
            .header("content-type", "application/x-www-form-urlencoded")
            .method(
                method, form.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(form)));
  }

  static Exchange upload(Browser browser, HttpRequest.Builder request, byte[] file) {
    String head =
        "--boundary\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a\"\r\n\r\n";
    byte[] body = Bytes.concat(head.getBytes(UTF_8), file, "\r\n--boundary--\r\n".getBytes(UTF_8));
    return send(
        browser,
        request
            .header("content-type", "multipart/form-data; boundary=boundary")
            .POST(BodyPublishers.ofByteArray(body)));
  }

  private static Exchange send(Browser browser, HttpRequest.Builder request) {
    AtomicInteger status = new AtomicInteger();
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    Future<?> end =
        browser
            .client()
            .sendAsync(
                request.header("accept", "application/json").build(),
                head -> {
                  status.set(head.statusCode());
                  return BodySubscribers.ofByteArrayConsumer(
                      part -> part.ifPresent(body::writeBytes));
                });
    return new Exchange(
        end, () -> status + " " + body.toString(UTF_8), body::size, () -> end.cancel(true));
  }
}
