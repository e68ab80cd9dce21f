package parley.frontend.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.protobuf.ByteString;
import io.grpc.ForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status.Code;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.BugCheck;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.LogLines;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Photos;
import parley.frontend.fake.Simulation;
import parley.proto.store.HistoryReply;
import parley.proto.v1.ParleyGrpc;

/** A bug fails one call. The cluster fails each test in which a frontend halts. */
class BugsTest {
  /** The methods of {@link ServerCall} that throw next. */
  private final Queue<String> faults = new ArrayDeque<>();

  @AutoClose private final FakeCluster cluster = FakeCluster.intercepted(new Faults());
  private final FakeStore store = cluster.store();
  private final ParleyClient ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
  private long post;

  @BeforeEach
  void post() {
    post = ann.post("ann", "first", "first").getIndex();
  }

  @Test
  void aBugFailsOneCallWithOneLogEntryAndAMetric() throws Exception {
    long before = Bugs.count();
    try (LogLines log = new LogLines(Bugs.class)) {
      faults.add("getAuthority");
      assertInternal(() -> ann.post("ann", "fails", "fails"));
      assertThat(log.get()).hasSize(1);
    }
    ann.post("ann", "second", "second");
    assertThat(store.posts("ann")).containsExactly("first", "second");
    assertThat(cluster.browser(1).get("/metrics").body())
        .contains("parley_internal_errors_total " + (before + 1) + ".0");
  }

  @Test
  void aBlockingHandlerFreesItsThread() {
    Runnable edit =
        () ->
            ann.call(ParleyGrpc.getUpdatePostMethod(), "author: 'ann' text: 'new' index: " + post);
    // One client has at most 64 threads.
    for (int i = 0; i < 65; i++) {
      faults.add("getAuthority");
      assertInternal(edit);
    }
    edit.run();
  }

  @Test
  void aBugInTheCallbackOfAQuerySparesOtherCalls() throws Exception {
    store.alterReplies(reply ->
        reply instanceof HistoryReply page
            ? page.toBuilder().setDetailedPosts(0, ByteString.fromHex("ff")).build()
            : reply);
    var other = ann.begin(ParleyGrpc.getGetPostMethod(), "index: " + post);
    assertInternal(() -> ann.call(ParleyGrpc.getListPostsMethod(), "author: 'ann'"));
    assertThat(finished(other).get().getText()).isEqualTo("first");
  }

  @Test
  void aBugInTheCallbackOfAnOutcomeFreesTheUploadsPlace() throws Exception {
    byte[] photo = Photos.jpeg(9, 9);
    // There are four places.
    for (int i = 0; i < 5; i++) {
      faults.add("sendMessage");
      assertThat(ann.upload("ann", "", photo).end().getCode()).isEqualTo(Code.INTERNAL);
      BugCheck.expect(1);
    }
    assertThat(ann.upload("ann", "", photo).end().isOk()).isTrue();
  }

  @Test
  void aStreamThatCannotOpenEnds() {
    faults.add("getAuthority");
    assertThat(ann.posting("ann", 7).end().getCode()).isEqualTo(Code.INTERNAL);
    BugCheck.expect(1);
  }

  @Test
  void aFailedDeliverySparesTheUsersOtherStream() {
    store.createUsers("bob");
    store.follow("ann", "bob");
    var first = ann.watch("ann", "");
    Simulation.settle();
    var second = ann.watch("ann", "");
    Simulation.settle();

    faults.add("sendMessage");
    store.post("bob", "news");

    assertThat(first.end().getCode()).isEqualTo(Code.INTERNAL);
    runUntil(second::texts, List.of("news")::equals);
    BugCheck.expect(1);
  }

  @Test
  void aClusterFailsItsTestAfterABug() {
    FakeCluster other = new FakeCluster();
    Bugs.report("A test", new IllegalStateException("injected"));
    assertThatThrownBy(other::close).hasMessageContaining("unexpected exceptions");
  }

  private static void assertInternal(Runnable call) {
    assertRefused(Code.INTERNAL, "the frontend's log has the details", call);
    BugCheck.expect(1);
  }

  private final class Faults implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      return next.startCall(
          new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
            @Override
            public String getAuthority() {
              maybeThrow("getAuthority");
              return super.getAuthority();
            }

            @Override
            public void sendMessage(R message) {
              maybeThrow("sendMessage");
              super.sendMessage(message);
            }
          },
          headers);
    }

    private void maybeThrow(String method) {
      if (faults.remove(method)) {
        throw new IllegalStateException("injected");
      }
    }
  }
}
