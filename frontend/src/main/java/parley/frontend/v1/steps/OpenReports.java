package parley.frontend.v1.steps;

import java.util.List;
import parley.frontend.replicas.Queries;
import parley.log.Command;
import parley.proto.store.CommunityRequest;

/**
 * Reads the open reports, which let administrators delete what they cannot otherwise read. Blocks.
 */
public final class OpenReports {
  /** This many reports of any length fit into one answer of a replica. */
  private static final int REPORTS_AT_ONCE = 100;

  private OpenReports() {}

  /** Returns whether an open report that the caller may read has a copy of this post or message. */
  public static boolean include(Call call, long index) {
    List<Long> page = upTo(call, call.asOf(), REPORTS_AT_ONCE);
    while (!page.isEmpty() && page.get(0) > index) {
      if (call.commands(call.reader(), page).values().stream()
          .anyMatch(it -> it instanceof Command.Report report && report.posts().contains(index))) {
        return true;
      }
      page = upTo(call, page.get(page.size() - 1) - 1, REPORTS_AT_ONCE);
    }
    return false;
  }

  /**
   * Returns the indexes of the open reports up to an index that the caller may read, newest first.
   */
  public static List<Long> upTo(Call call, long upToIndex, int limit) {
    CommunityRequest.Builder which =
        CommunityRequest.newBuilder().setReportsUpTo(upToIndex).setReportsLimit(limit);
    // Replicas take 0 for the newest index.
    return upToIndex == 0 ? List.of() : call.ask(Queries.community(which)).reply().getReportsList();
  }
}
