package parley.frontend.replicas;

import io.grpc.Status;
import java.util.function.Consumer;
import parley.frontend.delivery.AppliedRun;
import parley.frontend.loop.FrontendLoop;
import parley.log.EntryCodec;
import parley.proto.store.Applied;
import parley.proto.store.FollowRequest;
import parley.proto.store.StoreGrpc;

/**
 * Tails the timeline of one replica. It checks that runs are consecutive, and requests them one by
 * one.
 */
final class TailStream extends LoopCall<FollowRequest, Applied> {
  private final EventDecoder decoder;
  private final Consumer<AppliedRun> onRun;
  private final Consumer<Status> onBroken;
  private final int host;
  private long nextIndex;

  /**
   * @param credits how many runs to request at once, before {@link #request} asks for more
   * @param onBroken takes the reason when the stream has ended, unless it was cancelled
   */
  TailStream(
      FrontendLoop loop,
      int host,
      long fromIndex,
      int credits,
      EventDecoder decoder,
      Consumer<AppliedRun> onRun,
      Consumer<Status> onBroken) {
    super(loop, credits);
    this.host = host;
    this.nextIndex = fromIndex;
    this.decoder = decoder;
    this.onRun = onRun;
    this.onBroken = onBroken;
  }

  void open(Replicas replicas) {
    StoreGrpc.newStub(replicas.channel(host))
        .follow(
            FollowRequest.newBuilder().setFromIndex(nextIndex).setFormat(EntryCodec.FORMAT).build(),
            this);
  }

  int host() {
    return host;
  }

  @Override
  void onMessage(Applied message) {
    AppliedRun run;
    try {
      run = decoder.decode(message);
    } catch (IllegalArgumentException e) {
      reject(e.getMessage());
      return;
    }
    onRun(run);
  }

  @Override
  void onEnd(Status status) {
    onBroken.accept(status);
  }

  private void onRun(AppliedRun run) {
    if (run.firstIndex() != nextIndex) {
      reject("a run begins at index " + run.firstIndex() + ", not at " + nextIndex);
      return;
    }
    nextIndex += run.events().size();
    onRun.accept(run);
  }

  private void reject(String why) {
    cancel(why);
    onBroken.accept(Status.INTERNAL.withDescription(why));
  }
}
