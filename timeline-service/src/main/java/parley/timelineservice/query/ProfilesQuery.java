package parley.timelineservice.query;

import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import parley.log.PostingKind;
import parley.proto.store.Profile;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;

/**
 * Reads the profiles of users whom the caller knows, with their relations to a viewer. For one
 * thread and one request.
 *
 * @param viewerName empty for nobody
 */
record ProfilesQuery(TimelineReads reads, Visibility visibility, String viewerName) {
  List<Profile> profiles(List<Integer> ids, boolean withLastPosts) {
    int named = reads.community().users().id(viewerName);
    int viewer = visibility.knows(named) ? named : Users.UNKNOWN;
    long[] lastPosts =
        withLastPosts ? lastPosts(reads, Ints.toArray(ids), reads.appliedIndex()) : null;
    List<Profile> profiles = new ArrayList<>(ids.size());
    for (int id : ids) {
      Profile.Builder profile = profile(id, viewer);
      if (withLastPosts) {
        profile.setLastPostMs(
            visibility.mayRead(profile.getName()) ? timeMs(reads, lastPosts[profiles.size()]) : 0);
      }
      profiles.add(profile.build());
    }
    return profiles;
  }

  /** Returns the index of each user's newest public post; 0 for none. */
  static long[] lastPosts(TimelineReads reads, int[] users, long upToIndex) {
    long[] keys = new long[users.length];
    Arrays.setAll(keys, i -> PostingKind.POSTS.key(users[i]));
    List<List<Long>> lists = reads.lists(new TimelineReads.Lists(keys, 0, upToIndex, 1, false));
    long[] indexes = new long[users.length];
    Arrays.setAll(indexes, i -> lists.get(i).isEmpty() ? 0 : lists.get(i).get(0));
    return indexes;
  }

  /** Returns the cluster time of the command at an index; 0 if there is none. */
  static long timeMs(TimelineReads reads, long index) {
    List<TimelineReads.IndexedEntry> found =
        index == 0 ? List.of() : reads.commands(new TreeSet<>(List.of(index)));
    return found.isEmpty() ? 0 : found.get(0).entry().command().timeMs();
  }

  private Profile.Builder profile(int id, int viewer) {
    Community community = reads.community();
    Community.Member user = community.member(id);
    return ReplyCodec.toProto(id, user, community.accounts().packed(id))
        .setPosts(reads.postCount(id))
        .setStaff(community.standings().isStaff(user.name()))
        .setFollowedByViewer(community.follows().has(viewer, id))
        .setFollowsViewer(community.follows().has(id, viewer))
        .setLocked(community.locks().isLocked(user.name()))
        .setRequestedByViewer(visibility.isRequested(id))
        .setRequestsViewer(visibility.isRequesting(id))
        .setFollowRequests(visibility.followRequests(id))
        .setMembershipEnded(visibility.membershipEnded(id))
        .setDeletionPending(visibility.isDeletionPending(id))
        .setWasMember(visibility.wasMember(id))
        .setMutedByViewer(visibility.isMuted(id))
        .setMutedUntilMs(visibility.mutedUntilMs(id))
        .setNotificationsKept(visibility.keepsNotifications(id))
        .setBlockedByViewer(visibility.isBlocked(id))
        .setStanding(visibility.standing(id).message())
        .setHasSecondFactor(visibility.hasSecondFactor(id))
        .setWorkingLinks(visibility.workingLinks(id))
        .setJoinReason(visibility.joinReason(id));
  }
}
