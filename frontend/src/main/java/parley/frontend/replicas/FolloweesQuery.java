package parley.frontend.replicas;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import parley.frontend.delivery.Followees;
import parley.log.GroupRole;
import parley.log.TimelineSettings;
import parley.proto.store.FolloweesReply;
import parley.proto.store.FolloweesRequest;

/** Reads all whom a user follows, with everything else that decides about a live timeline. */
public final class FolloweesQuery {
  /** Enough for most users, and small enough to share a call. */
  private static final int FIRST_PAGE = 1_024;

  private static final int AT_ONCE = 100_000;

  private FolloweesQuery() {}

  /**
   * Returns the query, whose answer is empty for an unknown user.
   *
   * @param index the replica must have applied at least this
   */
  public static Query<Optional<Followees>> of(String user, long index) {
    return readOn(
        FolloweesRequest.newBuilder().setUser(user).setAppliedIndex(index).setLimit(FIRST_PAGE),
        new ArrayList<>());
  }

  private static Query<Optional<Followees>> readOn(
      FolloweesRequest.Builder request, List<FolloweesReply> pages) {
    return Queries.followees(request)
        .flatMap(page -> {
          if (page.getUnknownUser()) {
            return Query.answered(Optional.empty());
          }
          pages.add(page);
          return page.getMore()
              ? readOn(
                  request.setLimit(AT_ONCE).setBehindIndex(Iterables.getLast(page.getSinceList())),
                  pages)
              : Query.answered(Optional.of(join(pages)));
        });
  }

  /**
   * Later pages may include newer changes. A subscription replays events from the first page's
   * index on, which brings all pages to the same state.
   */
  private static Followees join(List<FolloweesReply> pages) {
    FolloweesReply first = pages.get(0);
    Map<Integer, Long> mutedUntilMs = new HashMap<>();
    for (int i = 0; i < first.getMutedCount(); i++) {
      mutedUntilMs.put(first.getMuted(i), first.getMutedUntilMs(i));
    }
    FolloweesReply all =
        pages.stream().reduce((one, next) -> one.toBuilder().mergeFrom(next).build()).orElseThrow();
    return new Followees(
        first.getUser(),
        first.getIndex(),
        Ints.toArray(all.getIdsList()),
        Longs.toArray(all.getSinceList()),
        mutedUntilMs,
        first.getBlockedList(),
        first.getBlockedByList(),
        first.getSettingsList().stream()
            .map(one -> new TimelineSettings.Update(one.getKind(), one.getKey(), one.getValue()))
            .toList(),
        first.getGroupsList().stream().map(FolloweesQuery::membership).toList(),
        first.getApprovedList());
  }

  private static Followees.Membership membership(FolloweesReply.Membership own) {
    return new Followees.Membership(
        own.getGroup().getId(), GroupRole.of(own.getRoleValue()), own.getSince(), own.getHidden());
  }
}
