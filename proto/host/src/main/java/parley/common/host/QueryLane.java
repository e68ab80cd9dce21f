package parley.common.host;

import com.google.common.primitives.Ints;
import com.google.protobuf.Message;
import parley.proto.store.CommunityRequest;
import parley.proto.store.ExpiredRequest;
import parley.proto.store.FolloweesRequest;
import parley.proto.store.GroupMembersRequest;
import parley.proto.store.GroupsRequest;
import parley.proto.store.HistoryRequest;
import parley.proto.store.LookupRequest;
import parley.proto.store.RecordsRequest;
import parley.proto.store.UsersRequest;

/**
 * Classifies the requests of {@code store.proto} by what they may cost. A frontend sends one
 * request of each expensive lane at a time, and a replica runs one expensive request at a time.
 */
public enum QueryLane {
  /** Small pages, and the reads that writes and live streams wait for. */
  ORDINARY,
  /** Searches in posts. */
  TEXT_SEARCH,
  /** Searches for people and groups. They run while a member types. */
  NAME_SEARCH,
  /** Large pages, and filters that may examine many users for each one that they return. */
  BULK;

  /** The largest ordinary page, in posts, users or groups. */
  public static final int PAGE_MAX = 256;

  /** The most requests in one {@code BatchRequest}. */
  public static final int BATCH_MAX = 16;

  public boolean isExpensive() {
    return this != ORDINARY;
  }

  /** Returns the lane of any request to a replica. */
  public static QueryLane of(Message request) {
    if (request instanceof HistoryRequest history) {
      return history.getWords().isEmpty() ? ofPage(history.getLimit()) : TEXT_SEARCH;
    } else if (request instanceof LookupRequest lookup) {
      if (lookup.getThreadCursor().getIndex() != 0) {
        return BULK; // One request of an app reads thousands of replies, page after page.
      }
      return lookup.getWithCommands()
          ? ofPage(Ints.max(lookup.getLimit(), lookup.getThreadEnd(), lookup.getSheet().getLimit()))
          : ORDINARY;
    } else if (request instanceof UsersRequest users) {
      return ofUsers(users);
    } else if (request instanceof FolloweesRequest followees) {
      // A live stream opens with the ids alone.
      return followees.getWithNames() ? ofPage(followees.getLimit()) : ORDINARY;
    } else if (request instanceof GroupsRequest groups) {
      return groups.getContaining().isEmpty() ? ORDINARY : NAME_SEARCH;
    } else if (request instanceof GroupMembersRequest members) {
      return ofPage(members.getLimit());
    } else if (request instanceof CommunityRequest community) {
      return community.getWithInvitations()
              && community.getInvitation() == 0
              && community.getInvitationsNaming().isEmpty()
          ? BULK
          : ORDINARY;
    } else if (request instanceof RecordsRequest records) {
      return records.getOwner().isEmpty() ? BULK : ORDINARY;
    }
    return request instanceof ExpiredRequest ? BULK : ORDINARY;
  }

  private static QueryLane ofUsers(UsersRequest request) {
    if (request.hasByGroups()
        || request.getDirectory().getByActivity()
        || request.getSignedOn()
        || request.getRequestingViewer()
        || request.getLimit() > PAGE_MAX) {
      return BULK;
    }
    return request.getContaining().isEmpty() ? ORDINARY : NAME_SEARCH;
  }

  private static QueryLane ofPage(int size) {
    return size > PAGE_MAX ? BULK : ORDINARY;
  }
}
