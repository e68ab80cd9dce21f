package parley.client.v1;

import com.google.protobuf.Timestamp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import parley.log.TextLinks;
import parley.proto.v1.Boost;
import parley.proto.v1.GetThreadResponse;
import parley.proto.v1.Notification;
import parley.proto.v1.Post;
import parley.proto.v1.Reaction;

/**
 * Keeps the replies, reactions, notifications and mutes of a fake cluster. Belongs to a {@link
 * FakeCluster}, which guards it.
 */
final class FakeConversations {

  private record Reacted(String user, Reaction kind, long post) {}

  private final NavigableMap<Long, Post> posts;
  private final NavigableMap<Long, Reacted> reactions = new TreeMap<>();

  /** Each user's mutes, and how many seconds they last. */
  private final Map<String, Map<String, Long>> muted = new HashMap<>();

  private final Map<String, Long> readIndexes = new HashMap<>();

  /**
   * @param posts of the cluster, by index
   */
  FakeConversations(NavigableMap<Long, Post> posts) {
    this.posts = posts;
  }

  /**
   * Adds to a new post what the cluster finds in its text: tags, mentions and the answered author.
   */
  Post complete(Post post, Predicate<String> isUser) {
    Post.Builder complete =
        post.toBuilder()
            .addAllTags(TextLinks.tags(post.getText()))
            .addAllMentions(
                TextLinks.mentions(post.getText(), name -> Optional.of(name).filter(isUser)));
    if (post.getReplyTo() != 0) {
      Post answered = post("post.reply_to", post.getReplyTo());
      complete.setReplyTo(answered.getIndex()).setReplyToAuthor(answered.getAuthor());
    }
    return complete.build();
  }

  /** Returns the post at an index, or the one that was boosted there. */
  Post post(String field, long index) {
    Reacted reacted = reactions.get(index);
    Post post = posts.get(reacted == null ? index : reacted.post());
    if (post == null) {
      throw FakeCluster.noPost(field, "there is no post at index " + index);
    }
    return post;
  }

  /** Begins or ends a reaction. Returns whether this changed anything. */
  boolean react(String user, Reaction kind, long post, boolean ends, long index) {
    Reacted wanted = new Reacted(user, kind, post("index", post).getIndex());
    if (ends) {
      return reactions.values().removeIf(wanted::equals);
    }
    return !reactions.containsValue(wanted) && reactions.put(index, wanted) == null;
  }

  boolean mute(String user, String other, long seconds) {
    Long before = muted.computeIfAbsent(user, none -> new LinkedHashMap<>()).put(other, seconds);
    return before == null || before != seconds;
  }

  boolean unmute(String user, String other) {
    return muted.getOrDefault(user, Map.of()).remove(other) != null;
  }

  List<String> muted(String user) {
    return List.copyOf(muted.getOrDefault(user, Map.of()).keySet());
  }

  /** Returns how long a mute lasts; 0 for ever. */
  long muteSeconds(String user, String other) {
    return muted.get(user).get(other);
  }

  /** Removes reactions to deleted posts, and by deleted users. */
  void onRemoved(Predicate<String> isUser) {
    reactions
        .values()
        .removeIf(each -> !posts.containsKey(each.post()) || !isUser.test(each.user()));
  }

  /** Returns a post as pages show it. */
  Post shown(Post post, String viewer) {
    Post.Builder shown =
        post.toBuilder()
            .setReplyCount(replies(post).size())
            .setLikeCount(reactors(post.getIndex(), Reaction.LIKE).size())
            .setBoostCount(reactors(post.getIndex(), Reaction.BOOST).size());
    reactions.values().stream()
        .filter(each -> each.post() == post.getIndex() && each.user().equals(viewer))
        .forEach(each -> shown.addViewerReactions(each.kind()));
    return shown.build();
  }

  private List<Post> replies(Post post) {
    return posts.values().stream().filter(each -> each.getReplyTo() == post.getIndex()).toList();
  }

  /** Returns the users who reacted to a post, newest reaction first. */
  List<String> reactors(long post, Reaction kind) {
    return reactions.descendingMap().values().stream()
        .filter(each -> each.post() == post && each.kind() == kind)
        .map(Reacted::user)
        .toList();
  }

  /** Returns the posts that a user has reacted to, newest reaction first. */
  List<Post> reactedPosts(String user, Reaction kind) {
    return reactions.descendingMap().values().stream()
        .filter(each -> each.user().equals(user) && each.kind() == kind)
        .filter(each -> posts.containsKey(each.post()))
        .map(each -> shown(posts.get(each.post()), user))
        .toList();
  }

  /** Returns the posts that some users have boosted, by the indexes of the boosts. */
  NavigableMap<Long, Post> boosted(Predicate<String> by) {
    NavigableMap<Long, Post> boosted = new TreeMap<>();
    reactions.forEach(
        (index, each) -> {
          if (each.kind() == Reaction.BOOST && by.test(each.user())) {
            Boost boost =
                Boost.newBuilder()
                    .setUser(each.user())
                    .setIndex(index)
                    .setTime(Timestamp.getDefaultInstance())
                    .build();
            boosted.put(index, posts.get(each.post()).toBuilder().setBoost(boost).build());
          }
        });
    return boosted;
  }

  GetThreadResponse thread(long index, String viewer) {
    Post post = post("index", index);
    GetThreadResponse.Builder thread = GetThreadResponse.newBuilder().setPost(shown(post, viewer));
    for (Post above = posts.get(post.getReplyTo());
        above != null;
        above = posts.get(above.getReplyTo())) {
      thread.addAncestors(0, shown(above, viewer));
    }
    addReplies(post, viewer, thread);
    return thread.build();
  }

  private void addReplies(Post post, String viewer, GetThreadResponse.Builder thread) {
    for (Post reply : replies(post)) {
      thread.addReplies(shown(reply, viewer));
      addReplies(reply, viewer, thread);
    }
  }

  /**
   * Returns the notifications of a user, newest first.
   *
   * @param followers of the user, by the indexes of the follows
   */
  List<Notification> notifications(String user, Map<Long, String> followers) {
    List<Notification> all = new ArrayList<>();
    for (Post post : posts.values()) {
      boolean isReply = post.getReplyToAuthor().equals(user);
      if (isReply || post.getMentionsList().contains(user)) {
        Notification.Kind kind = isReply ? Notification.Kind.REPLY : Notification.Kind.MENTION;
        all.add(notification(post.getIndex(), kind, post.getAuthor()).setPost(post).build());
      }
    }
    reactions.forEach(
        (index, each) -> {
          Post post = posts.get(each.post());
          if (post.getAuthor().equals(user) && each.kind() != Reaction.BOOKMARK) {
            Notification.Kind kind =
                each.kind() == Reaction.LIKE ? Notification.Kind.LIKED : Notification.Kind.BOOSTED;
            all.add(notification(index, kind, each.user()).setPost(post).build());
          }
        });
    followers.forEach(
        (index, follower) ->
            all.add(notification(index, Notification.Kind.FOLLOWED, follower).build()));
    return all.stream()
        .filter(each -> !each.getUser().equals(user) && !muted(user).contains(each.getUser()))
        .sorted((one, other) -> Long.compare(other.getIndex(), one.getIndex()))
        .toList();
  }

  private static Notification.Builder notification(
      long index, Notification.Kind kind, String user) {
    return Notification.newBuilder()
        .setIndex(index)
        .setKind(kind)
        .setUser(user)
        .setTime(Timestamp.getDefaultInstance());
  }

  /** Returns the index up to which a user has read the notifications. */
  long readIndex(String user) {
    return readIndexes.getOrDefault(user, 0L);
  }

  void markRead(String user, long index) {
    readIndexes.merge(user, index, Math::max);
  }
}
