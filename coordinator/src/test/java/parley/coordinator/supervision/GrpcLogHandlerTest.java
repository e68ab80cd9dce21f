package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import parley.common.HostNameResolver;

/** The log gets our own faults in full, but only one line a minute about strangers. */
class GrpcLogHandlerTest {
  private final Logger log = (Logger) LoggerFactory.getLogger(GrpcLogHandler.class);
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private final GrpcLogHandler library = new GrpcLogHandler();

  @BeforeEach
  void listen() {
    lines.start();
    log.addAppender(lines);
  }

  @AfterEach
  void leave() {
    log.detachAppender(lines);
  }

  @Test
  void whatStrangersBringAboutIsOneLineAMinute() {
    for (int i = 0; i < 100; i++) {
      publish(Level.INFO, "Transport failed", "Unexpected HTTP/1.x request:\n GET / HTTP/1.1");
    }
    assertThat(lines.list).hasSize(1);
    assertThat(lines.list.get(0).getFormattedMessage())
        .isEqualTo("Transport failed: Unexpected HTTP/1.x request: GET / HTTP/1.1");
    assertThat(lines.list.get(0).getThrowableProxy()).isNull();
  }

  @Test
  void faultsOfOursComeWhole() {
    publish(Level.SEVERE, "Exception while executing runnable", "one");
    publish(Level.SEVERE, "Exception while executing runnable", "two");
    assertThat(lines.list).hasSize(2).allMatch(line -> line.getThrowableProxy() != null);
  }

  @Test
  @Tag("system")
  void aChannelThatCannotStartAThreadTellsTheHandlerOfUncaughtErrors() throws Exception {
    Error limit = new OutOfMemoryError("unable to create native thread");
    ManagedChannel channel =
        Grpc.newChannelBuilder(
                HostNameResolver.target("localhost:1"), InsecureChannelCredentials.create())
            .offloadExecutor(lookUp -> {
              throw limit;
            })
            .build();
    List<Throwable> uncaught = new ArrayList<>();
    Thread caller = new Thread(() -> channel.getState(true));
    caller.setUncaughtExceptionHandler((thread, e) -> uncaught.add(e));
    java.util.logging.Logger grpc = java.util.logging.Logger.getLogger("io.grpc");
    grpc.addHandler(library);
    try {
      caller.start();
      caller.join();
    } finally {
      grpc.removeHandler(library);
      channel.shutdownNow();
    }

    assertThat(uncaught).containsExactly(limit);
  }

  private void publish(Level level, String message, String cause) {
    LogRecord record = new LogRecord(level, message);
    record.setLoggerName("io.grpc");
    record.setThrown(new IllegalStateException("outside", new IllegalStateException(cause)));
    library.publish(record);
  }
}
