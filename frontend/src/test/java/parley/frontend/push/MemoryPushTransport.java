package parley.frontend.push;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.frontend.outbound.OutboundClient;

/** Hands encrypted notifications to a {@link FakePushService} without a socket. */
public record MemoryPushTransport(
    PushSettings settings, FakePushService service, ScheduledExecutorService timers)
    implements PushTransport {
  @Override
  public void send(PushRequest request, Consumer<Answer> then) {
    timers.execute(() -> attempt(request, then));
  }

  private void attempt(PushRequest request, Consumer<Answer> then) {
    Optional<Endpoint> endpoint = settings.endpoint(request.subscription().endpoint());
    Answer silence = new Answer(Answer.Kind.SILENCE, "no response");
    if (endpoint.isEmpty()) {
      then.accept(new Answer(Answer.Kind.UNSENT, "not allowed"));
    } else if (service.hasVanished() || !endpoint.get().origin().equals(service.origin())) {
      then.accept(silence);
    } else {
      FakePhone.Reply reply = deliver(assertDoesNotThrow(() -> request.encode(endpoint.get())));
      if (reply.status() == Answer.NO_STATUS) {
        timers.schedule(() -> then.accept(silence), PushClient.DEADLINE_MS, TimeUnit.MILLISECONDS);
      } else {
        then.accept(
            Answer.of(
                reply.status(), reply.headers().getOrDefault("Retry-After", ""), request.nowMs()));
      }
    }
  }

  private FakePhone.Reply deliver(OutboundClient.Request request) {
    return service.take(
        request.method(),
        request.uri().toString().substring(service.origin().length()),
        Maps.transformValues(request.headers(), List::of),
        request.body());
  }

  @Override
  public void close() {}
}
