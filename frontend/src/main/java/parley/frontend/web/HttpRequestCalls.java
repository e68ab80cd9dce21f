package parley.frontend.web;

import com.google.common.base.CharMatcher;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import parley.frontend.error.ApiError;
import parley.proto.v1.ErrorReason;

/**
 * Makes the calls of one HTTP request in the name of its client, and ends them with the request. On
 * the connection's thread only.
 */
final class HttpRequestCalls implements ClientInterceptor {
  static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
  static final Metadata.Key<String> FEATURES =
      Metadata.Key.of("parley-features", Metadata.ASCII_STRING_MARSHALLER);

  /** Stays below the minute for which browsers and proxies wait. */
  private static final int DEADLINE_S = 30;

  private static final Status LATE_READ =
      new ApiError(
              ErrorReason.TIMED_OUT,
              "the hosts have not answered within {seconds} s; try again",
              DEADLINE_S)
          .status();

  private static final Status LATE_WRITE =
      new ApiError(
              ErrorReason.TIMED_OUT,
              "the hosts have not answered within {seconds} s; look whether your change was made"
                  + " all the same, and try again",
              DEADLINE_S)
          .status();

  private static final CharMatcher SURROGATE =
      CharMatcher.inRange(Character.MIN_SURROGATE, Character.MAX_SURROGATE);

  private final HttpCaller httpCaller;
  private final String authorization;
  private final String features;
  private final ScheduledExecutorService timers;
  private final List<ClientCall<?, ?>> calls = new ArrayList<>();

  /**
   * @param authorization the header; null if there is none
   * @param timers runs its tasks on the connection's thread
   */
  HttpRequestCalls(
      HttpCaller httpCaller,
      String authorization,
      String features,
      ScheduledExecutorService timers) {
    this.timers = timers;
    this.httpCaller = httpCaller;
    this.authorization = authorization;
    this.features = features;
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel parley) {
    ClientCall<Q, R> call = parley.newCall(method, options.withExecutor(httpCaller.thread()));
    calls.add(call);
    return new SimpleForwardingClientCall<>(call) {
      private Future<?> deadline = CompletableFuture.completedFuture(null);
      private boolean isLate;

      private void expire() {
        isLate = true;
        call.cancel("the deadline has passed", null);
      }

      @Override
      public void start(Listener<R> listener, Metadata headers) {
        headers.put(InProcessServer.CALLER, httpCaller);
        if (!features.isEmpty()) {
          headers.put(FEATURES, features);
        }
        if (authorization != null && !headers.containsKey(AUTHORIZATION)) {
          headers.put(AUTHORIZATION, authorization);
        }
        if (method.getType() == MethodDescriptor.MethodType.UNARY) {
          deadline = timers.schedule(this::expire, DEADLINE_S, TimeUnit.SECONDS);
        }
        super.start(
            new SimpleForwardingClientCallListener<>(listener) {
              @Override
              public void onClose(Status status, Metadata trailers) {
                calls.remove(call);
                deadline.cancel(false);
                if (isLate && !status.isOk()) {
                  Status late = method.isSafe() ? LATE_READ : LATE_WRITE;
                  super.onClose(late, ApiError.trailers(late));
                } else {
                  super.onClose(status, trailers);
                }
              }
            },
            headers);
      }

      @Override
      public void sendMessage(Q message) {
        checkCharacters(message);
        super.sendMessage(message);
      }
    };
  }

  /** Refuses half characters, which JSON can have. UTF-8 would replace them by question marks. */
  private static void checkCharacters(Object value) {
    if (value instanceof Message message) {
      for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
        boolean mayHaveText =
            field.getJavaType() == JavaType.STRING
                || field.getJavaType() == JavaType.MESSAGE
                    && (field.isRepeated() || message.hasField(field));
        if (mayHaveText) {
          checkCharacters(message.getField(field));
        }
      }
    } else if (value instanceof List<?> values) {
      values.forEach(HttpRequestCalls::checkCharacters);
    } else if (value instanceof String text
        && SURROGATE.matchesAnyOf(text)
        && !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw Request.invalid("a text ends or begins in the middle of a character");
    }
  }

  void end() {
    // Use a copy, because a call that ends leaves the list.
    List.copyOf(calls).forEach(call -> call.cancel("the HTTP request has ended", null));
  }
}
