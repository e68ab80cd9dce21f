package parley.client.v1;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.rpc.BadRequest;
import com.google.rpc.Code;
import com.google.rpc.PreconditionFailure;
import com.google.rpc.ResourceInfo;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import parley.proto.v1.Cluster;
import parley.proto.v1.Notification;
import parley.proto.v1.Post;
import parley.proto.v1.WatchHomeTimelineResponse;
import parley.proto.v1.WatchHomeTimelineResponse.Inbox;
import parley.proto.v1.WatchHomeTimelineResponse.Removal;

/**
 * Holds the data of a fake cluster: users, follows and posts. Its frontends share it. Enforces the
 * rules of parley.v1, and refuses calls with the same status and details as the real cluster.
 * Thread-safe.
 */
public final class FakeCluster {

  private static final int TEXT_BYTES_MAX = 4_096;

  private static final int NAME_BYTES_MAX = 64;
  // Indexes have gaps, as in a real timeline.
  private static final int STEP = 3;

  /** A deletion, and the followers who learn of it. */
  private record Notice(Removal removal, List<String> followers) {}

  private record WriterKey(String author, String writer) {}

  private final Map<String, Map<String, Long>> followedSince = new LinkedHashMap<>();
  private final NavigableMap<Long, Post> posts = new TreeMap<>();
  private final Set<String> removedUsers = new HashSet<>();
  private final NavigableMap<Long, Notice> removals = new TreeMap<>();
  private final Map<WriterKey, List<Long>> indexes = new HashMap<>();
  private final FakeAccounts accounts = new FakeAccounts();
  private final FakeConversations conversations = new FakeConversations(posts);
  private final FakePictures pictures = new FakePictures();
  private final Collection<Runnable> changeListeners = new CopyOnWriteArrayList<>();
  private final List<String> hosts = new ArrayList<>();
  private String problem = "";
  private boolean isUpgraded;
  private long lastIndex;

  FakeAccounts accounts() {
    return accounts;
  }

  FakePictures pictures() {
    return pictures;
  }

  /** Adds a host, and returns its id. The first host is the primary. */
  synchronized int addHost(String address) {
    hosts.add(address);
    return hosts.size();
  }

  /** Sets what is wrong with the first host, in a line for people. */
  public synchronized void haveProblem(String words) {
    problem = words;
  }

  synchronized Cluster status(int answeringHost) {
    Cluster.Builder status = Cluster.newBuilder().setAnsweringHost(answeringHost);
    hosts.forEach(
        address -> status.addHostsBuilder().setId(status.getHostsCount()).setAddress(address));
    status.getHostsBuilderList().forEach(host -> host.setRole("standby"));
    status.getHostsBuilder(0).setRole("primary").setServing(true).setProblem(problem);
    status.getLastChangeBuilder().setText("Host 1 leads: host 2 had ended.");
    return status.build();
  }

  /** Returns how many files of pictures arrived completely. */
  public int uploads() {
    return pictures.files().size();
  }

  /** Creates a user with a password. */
  public synchronized void addUser(String name, String password) {
    createUser(name);
    accounts.protect(name, password);
  }

  /** Creates users without a password. */
  public synchronized void addUsers(String... names) {
    for (String name : names) {
      createUser(name);
    }
  }

  /** Returns the texts of one user's posts, oldest first. */
  public synchronized List<String> texts(String author) {
    return posts.values().stream()
        .filter(post -> post.getAuthor().equals(author))
        .map(Post::getText)
        .toList();
  }

  /** Refuses replies and warnings from now on, as during an upgrade. */
  public synchronized void beUpgraded() {
    isUpgraded = true;
  }

  /**
   * Forgets all writers and request ids, as a real cluster does after many posts of other users.
   */
  public synchronized void forgetWriters() {
    indexes.clear();
  }

  /** Posts a text as another program. */
  public long post(String author, String text) {
    return reply(author, 0, text);
  }

  /** Posts an answer as another program. */
  public synchronized long reply(String author, long index, String text) {
    return post(
        "program " + (lastIndex + STEP),
        1,
        Post.newBuilder()
            .setAuthor(author)
            .setText(text)
            .setAuthorTime(Timestamp.getDefaultInstance())
            .setReplyTo(index)
            .build());
  }

  /** Creates the next post of each of an author's writers, as if a delayed attempt had arrived. */
  public synchronized void postLate(String author, String text) {
    Post content = Post.newBuilder().setAuthor(author).setText(text).build();
    for (WriterKey key : List.copyOf(indexes.keySet())) {
      if (key.author().equals(author)) {
        post(key.writer(), indexes.get(key).size() + 1, content);
      }
    }
  }

  /** Begins or ends a reaction. Returns whether this changed anything. */
  public synchronized boolean react(String user, Reaction reaction, long post, boolean ends) {
    return react(user, Messages.reaction(reaction), post, ends);
  }

  synchronized boolean react(
      String user, parley.proto.v1.Reaction reaction, long post, boolean ends) {
    lastIndex += STEP;
    boolean changed = conversations.react(user, reaction, post, ends, lastIndex);
    changeListeners.forEach(Runnable::run);
    return changed;
  }

  synchronized boolean mute(String user, String muted, long seconds) {
    checkUser("muted", muted);
    return conversations.mute(user, muted, seconds);
  }

  /** Returns how many seconds a mute lasts; 0 for ever. */
  public synchronized long muteSeconds(String user, String muted) {
    return conversations.muteSeconds(user, muted);
  }

  /** Reads or changes something about conversations. */
  synchronized <T> T inConversations(Function<FakeConversations, T> work) {
    return work.apply(conversations);
  }

  synchronized void createUser(String name) {
    checkName("name", name);
    if (removedUsers.contains(name)) {
      throw ofUser(
          Code.ALREADY_EXISTS,
          "the name '%s' belonged to a deleted user, and can't be used again".formatted(name),
          name);
    }
    if (followedSince.containsKey(name)) {
      throw ofUser(Code.ALREADY_EXISTS, "the name '%s' is already taken".formatted(name), name);
    }
    followedSince.put(name, new LinkedHashMap<>());
    lastIndex += STEP;
  }

  synchronized void checkUser(String field, String name) {
    checkName(field, name);
    if (!followedSince.containsKey(name)) {
      throw ofUser(Code.NOT_FOUND, "there is no user named '" + name + "'", name);
    }
  }

  public synchronized boolean follow(String follower, String followee) {
    checkUser("follower", follower);
    checkUser("followee", followee);
    if (follower.equals(followee)) {
      throw invalid(
          "followee",
          "follower and followee are both '%s'; users can't follow themselves".formatted(follower));
    }
    lastIndex += STEP;
    return followedSince.get(follower).putIfAbsent(followee, lastIndex) == null;
  }

  public synchronized boolean unfollow(String follower, String followee) {
    checkUser("follower", follower);
    checkUser("followee", followee);
    lastIndex += STEP;
    return followedSince.get(follower).remove(followee) != null;
  }

  synchronized void removePost(String author, long index) {
    Post post = posts.get(index);
    if (post == null || !post.getAuthor().equals(author)) {
      throw status(Code.NOT_FOUND, "there is no post by '%s' at index %d".formatted(author, index));
    }
    posts.remove(index);
    conversations.onRemoved(followedSince::containsKey);
    tellFollowers(author, index);
  }

  /** Deletes a picture with all posts that show it. Returns how many these were. */
  synchronized int removePicture(String name) {
    pictures.delete(name);
    List<Post> shown =
        posts.values().stream()
            .filter(
                post ->
                    post.getPicturesList().stream().anyMatch(each -> each.getName().equals(name)))
            .toList();
    shown.forEach(post -> removePost(post.getAuthor(), post.getIndex()));
    return shown.size();
  }

  synchronized void removeUser(String name) {
    checkUser("name", name);
    tellFollowers(name, 0);
    posts.values().removeIf(post -> post.getAuthor().equals(name));
    followedSince.remove(name);
    removedUsers.add(name);
    accounts.remove(name);
    followedSince.values().forEach(followees -> followees.remove(name));
    conversations.onRemoved(followedSince::containsKey);
  }

  private void tellFollowers(String author, long index) {
    lastIndex += STEP;
    Removal removal = Removal.newBuilder().setAuthor(author).setIndex(index).build();
    removals.put(lastIndex, new Notice(removal, followers(author)));
    changeListeners.forEach(Runnable::run);
  }

  public synchronized List<String> users() {
    return List.copyOf(followedSince.keySet());
  }

  public synchronized List<String> followees(String user) {
    checkUser("user", user);
    return List.copyOf(followedSince.get(user).keySet());
  }

  synchronized List<String> followers(String user) {
    checkUser("user", user);
    return followedSince.entrySet().stream()
        .filter(entry -> entry.getValue().containsKey(user))
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Creates a post once for each writer and sequence.
   *
   * @return the index, also for a repeated post
   */
  synchronized long post(String writer, long sequence, Post content) {
    String author = content.getAuthor();
    checkUser("author", author);
    checkBytes("post.text", content.getText() + content.getWarning(), TEXT_BYTES_MAX);
    if (isUpgraded && (content.getReplyTo() != 0 || !content.getWarning().isEmpty())) {
      throw status(Code.FAILED_PRECONDITION, "not all hosts run this release yet");
    }
    List<Long> known =
        indexes.computeIfAbsent(new WriterKey(author, writer), k -> new ArrayList<>());
    if (sequence <= known.size()) {
      return known.get((int) sequence - 1);
    }
    if (sequence > known.size() + 1) {
      throw status(
          Code.FAILED_PRECONDITION,
          "post %d is out of order: an earlier post of this writer is missing, or the writer is unknown"
              .formatted(sequence),
          PreconditionFailure.newBuilder()
              .addViolations(PreconditionFailure.Violation.newBuilder().setSubject("post.sequence"))
              .build());
    }
    Post post = conversations.complete(content, followedSince::containsKey);
    lastIndex += STEP;
    known.add(lastIndex);
    posts.put(lastIndex, post.toBuilder().setIndex(lastIndex).build());
    changeListeners.forEach(Runnable::run);
    return lastIndex;
  }

  /** Returns one user's posts, newest first. */
  synchronized List<Post> postsOf(String author, boolean withBoosts) {
    checkUser("author", author);
    return List.copyOf(by(author::equals, withBoosts).descendingMap().values());
  }

  /** Returns all posts, newest first. */
  synchronized List<Post> allPosts() {
    return List.copyOf(posts.descendingMap().values());
  }

  /** Returns a home timeline, newest first, with posts from before each follow. */
  synchronized List<Post> homeTimeline(String user, boolean withBoosts) {
    checkUser("user", user);
    return List.copyOf(seenBy(user, withBoosts).descendingMap().values());
  }

  private NavigableMap<Long, Post> seenBy(String user, boolean withBoosts) {
    Set<String> followees = new HashSet<>(followedSince.get(user).keySet());
    conversations.muted(user).forEach(followees::remove);
    return by(followees::contains, withBoosts);
  }

  /** Returns the posts of some users, and their boosts if asked for, by index. */
  private NavigableMap<Long, Post> by(Predicate<String> users, boolean withBoosts) {
    NavigableMap<Long, Post> found = new TreeMap<>(posts);
    found.values().removeIf(post -> !users.test(post.getAuthor()));
    if (withBoosts) {
      found.putAll(conversations.boosted(users));
    }
    return found;
  }

  /** Returns a user's notifications, newest first. */
  synchronized List<Notification> notifications(String user) {
    checkUser("user", user);
    Map<Long, String> followers = new HashMap<>();
    followers(user)
        .forEach(follower -> followers.put(followedSince.get(follower).get(user), follower));
    return conversations.notifications(user, followers);
  }

  /**
   * Returns the first event of a home timeline after an index: a post or a deletion, with its own
   * index.
   */
  synchronized Optional<Map.Entry<Long, WatchHomeTimelineResponse.Builder>> next(
      String user, boolean withBoosts, long behind) {
    NavigableMap<Long, WatchHomeTimelineResponse.Builder> next = new TreeMap<>();
    seenBy(user, withBoosts).tailMap(behind, false).entrySet().stream()
        .filter(entry -> entry.getKey() > followedSince(user, entry.getValue()))
        .findFirst()
        .ifPresent(
            entry ->
                next.put(
                    entry.getKey(),
                    WatchHomeTimelineResponse.newBuilder().setPost(entry.getValue())));
    removals.tailMap(behind, false).entrySet().stream()
        .filter(entry -> entry.getValue().followers().contains(user))
        .findFirst()
        .ifPresent(
            entry ->
                next.put(
                    entry.getKey(),
                    WatchHomeTimelineResponse.newBuilder().setRemoved(entry.getValue().removal())));
    return Optional.ofNullable(next.firstEntry());
  }

  /** Returns the unread notifications of a user. */
  synchronized Inbox inbox(String user) {
    long read = conversations.readIndex(user);
    List<Notification> unread =
        notifications(user).stream().filter(each -> each.getIndex() > read).toList();
    return Inbox.newBuilder()
        .setUnread(unread.size())
        .setNewestIndex(unread.isEmpty() ? 0 : unread.get(0).getIndex())
        .setReadIndex(read)
        .build();
  }

  synchronized void markRead(String user, long notificationsIndex) {
    conversations.markRead(user, notificationsIndex);
    changeListeners.forEach(Runnable::run);
  }

  synchronized long lastIndex() {
    return lastIndex;
  }

  /** Sets a listener for all changes. It must not block. */
  void onChange(Runnable listener) {
    changeListeners.add(listener);
  }

  static StatusRuntimeException invalid(String field, String why) {
    return status(Code.INVALID_ARGUMENT, why, about(field, why));
  }

  private static void checkName(String field, String name) {
    if (name.isEmpty()) {
      throw invalid(field, "the " + field + " is empty");
    }
    checkBytes(field, name, NAME_BYTES_MAX);
  }

  private static void checkBytes(String field, String text, int max) {
    int bytes = text.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > max) {
      throw invalid(
          field,
          "the %s is too long: it has %d bytes, and the limit is %d".formatted(field, bytes, max));
    }
  }

  private long followedSince(String user, Post post) {
    String followee = post.hasBoost() ? post.getBoost().getUser() : post.getAuthor();
    return followedSince.get(user).get(followee);
  }

  static StatusRuntimeException noPost(String field, String why) {
    return status(Code.NOT_FOUND, why, about(field, why));
  }

  private static BadRequest about(String field, String why) {
    return BadRequest.newBuilder()
        .addFieldViolations(
            BadRequest.FieldViolation.newBuilder().setField(field).setDescription(why))
        .build();
  }

  private static StatusRuntimeException ofUser(Code code, String text, String name) {
    return status(code, text, ResourceInfo.newBuilder().setResourceName(name).build());
  }

  static StatusRuntimeException status(Code code, String text, Message... details) {
    com.google.rpc.Status.Builder status =
        com.google.rpc.Status.newBuilder().setCode(code.getNumber()).setMessage(text);
    for (Message detail : details) {
      status.addDetails(Any.pack(detail));
    }
    return StatusProto.toStatusRuntimeException(status.build());
  }
}
