package parley.timelineservice.rpc;

import io.grpc.BindableService;
import parley.timelineservice.state.reads.TimelineReads;

/** Gives the tests of other modules a replica's real queries. */
public final class DirectQueries {
  private DirectQueries() {}

  /** Returns a service that answers on the thread that asks. */
  public static BindableService of(int host, TimelineReads reads) {
    return new QueryService(host, reads, Runnable::run);
  }
}
