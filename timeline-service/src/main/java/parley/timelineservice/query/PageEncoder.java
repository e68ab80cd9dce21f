package parley.timelineservice.query;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import parley.log.More;
import parley.log.Standing;
import parley.proto.store.IndexedPost;
import parley.proto.store.Profile;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.values.PackedAccount;

/**
 * Encodes the posts and profiles of pages. It keeps the profiles, which cost a read of the log, and
 * reuses one only after comparing all that it was made of with the current values. So nothing needs
 * invalidation. Any thread may call it.
 */
final class PageEncoder {
  private static final int HEAP_SHARE = 30;
  private static final long BYTES_MAX = 32L << 20;
  private static final int ENTRY_BYTES = 400;

  /**
   * @param viewerReactions as in {@code store.proto}
   */
  record Counts(int replies, int likes, int boosts, int quotes, int viewerReactions) {}

  /**
   * @param authors the ids of the author, and of the user who boosts
   * @param addressed the answered and mentioned users. They have no ids here, because a declined
   *     user's name may pass to another one
   */
  record EncodedPost(int[] authors, List<String> addressed, More more, ByteString bytes) {}

  private record EncodedProfile(
      long profileIndex,
      long passwordIndex,
      int followers,
      int followees,
      int posts,
      Standing standing,
      boolean staff,
      boolean locked,
      long lastPost,
      ByteString bytes) {}

  private final TimelineReads reads;
  private final Cache<Integer, EncodedProfile> profiles =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .maximumWeight(Math.min(BYTES_MAX, Runtime.getRuntime().maxMemory() / HEAP_SHARE))
          .weigher((Integer id, EncodedProfile profile) -> ENTRY_BYTES + 3 * profile.bytes.size())
          .build();

  PageEncoder(TimelineReads reads) {
    this.reads = reads;
  }

  EncodedPost post(TimelineReads.IndexedPost found, Counts counts, PolicyQuery policies) {
    More more = More.decode(found.post().more());
    List<String> addressed = new ArrayList<>(more.mentions());
    if (more.isReply()) {
      addressed.add(more.replyToAuthor());
    }
    int author = reads.community().users().idEver(found.post().author());
    int[] authors =
        found
            .boost()
            .map(boost -> new int[] {author, reads.community().users().idEver(boost.name())})
            .orElse(new int[] {author});
    IndexedPost.Builder post = ReplyCodec.toProto(found);
    long index = found.boost().isPresent() ? found.boost().get().index() : found.index();
    policies.describe(index, found.post().author(), more, post);
    ByteString bytes =
        post.setReplies(counts.replies)
            .setLikes(counts.likes)
            .setBoosts(counts.boosts)
            .setQuotes(counts.quotes)
            .setViewerReactions(counts.viewerReactions)
            .build()
            .toByteString();
    return new EncodedPost(authors, addressed, more, bytes);
  }

  /**
   * @param id of a user whom the caller knows
   * @param lastPost the index of the user's newest post; 0 to leave its time out
   */
  ByteString profile(int id, long lastPost, Visibility visibility) {
    Community community = reads.community();
    Community.Member user = community.member(id);
    PackedAccount account = community.accounts().packed(id);
    int postCount = reads.postCount(id);
    Standing standing = visibility.standing(id);
    boolean staff = community.standings().isStaff(user.name());
    boolean locked = community.locks().isLocked(user.name());
    long shownPost = visibility.mayRead(user.name()) ? lastPost : 0;
    EncodedProfile known = profiles.getIfPresent(id);
    if (known != null
        && known.profileIndex == account.profileIndex()
        && known.passwordIndex == account.passwordIndex()
        && known.followers == user.followers()
        && known.followees == user.followees()
        && known.posts == postCount
        && known.standing == standing
        && known.staff == staff
        && known.locked == locked
        && known.lastPost == shownPost) {
      return known.bytes;
    }
    Profile.Builder profile =
        ReplyCodec.toProto(id, user, account)
            .setPosts(postCount)
            .setStanding(standing.message())
            .setStaff(staff)
            .setLocked(locked);
    ByteString bytes =
        profile.setLastPostMs(ProfilesQuery.timeMs(reads, shownPost)).build().toByteString();
    profiles.put(
        id,
        new EncodedProfile(
            account.profileIndex(),
            account.passwordIndex(),
            user.followers(),
            user.followees(),
            postCount,
            standing,
            staff,
            locked,
            shownPost,
            bytes));
    return bytes;
  }
}
