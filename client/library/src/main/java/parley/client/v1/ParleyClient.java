package parley.client.v1;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import parley.client.ServerAddress;

/**
 * Talks to a cluster through one frontend at a time.
 *
 * <p>A call that fails is repeated, also at another frontend, until it succeeds, is refused or
 * times out. Posts wait in an {@link Outbox}. A {@link Subscription} resumes after the last post
 * that it delivered. The client notices a broken connection at once, and a frontend that hangs or
 * is cut off within three seconds.
 *
 * <p>Thread-safe. Only {@link #await} and {@link Outbox#post} block. Futures complete on the
 * client's own thread, so do not block there.
 */
public interface ParleyClient extends AutoCloseable {

  /**
   * Returns a client for the frontends that a target names. The client connects in the background.
   * If it reaches no frontend, the first call fails.
   *
   * @param target a list of addresses, such as {@code 10.0.0.1:3055,10.0.0.2:3055}, where the port
   *     may be left out. Without TLS, also ZooKeeper's servers, such as {@code
   *     zk://10.0.0.1:2181,10.0.0.2:2181/parley/services/frontend}, or any other target that gRPC
   *     resolves
   * @throws IllegalArgumentException if the target is wrong; the message says why
   */
  static ParleyClient connect(String target, ClientOptions options) {
    return GrpcParleyClient.connect(target, options, new Loop());
  }

  /** Connects with {@link ClientOptions#DEFAULT}. */
  static ParleyClient connect(String target) {
    return connect(target, ClientOptions.DEFAULT);
  }

  /** Returns the part of this client that manages passwords, tokens and profiles. */
  Accounts accounts();

  /**
   * Creates a user without a password. Returns false if the user already exists, perhaps from an
   * earlier attempt of this call. Refused if a deleted user had this name. Unless the community is
   * open and everybody may join, new users need {@link Community#signUp}.
   */
  CompletableFuture<Boolean> createUser(String name);

  /**
   * Deletes a user with all posts, which can't be undone. Returns false if there is no such user,
   * perhaps after an earlier attempt of this call.
   */
  CompletableFuture<Boolean> deleteUser(String name);

  /** Tells whether a user exists. */
  CompletableFuture<Boolean> userExists(String name);

  /** Lists all users in order of creation. */
  CompletableFuture<Page<String>> users(PageRequest page);

  /**
   * Adds the followee's posts to the follower's home timeline. Returns false if they were there
   * before, perhaps from an earlier attempt of this call. Fails with the reason {@code
   * ACCOUNT_LOCKED} if the followee approves followers.
   */
  CompletableFuture<Boolean> follow(String follower, String followee);

  /**
   * Follows a user, or sends a follow request if the account is locked. {@link #unfollow} withdraws
   * the request.
   */
  default CompletableFuture<FollowResult> followOrRequest(String follower, String followee) {
    throw new UnsupportedOperationException("this client has no follow requests");
  }

  /**
   * Removes the followee's posts from the follower's home timeline. Returns false if they were not
   * there, perhaps after an earlier attempt of this call.
   */
  CompletableFuture<Boolean> unfollow(String follower, String followee);

  /** Lists the users that a user follows, in the order in which they were followed. */
  CompletableFuture<Page<String>> followees(String user, PageRequest page);

  /** Lists the followers of a user, the oldest account first. */
  CompletableFuture<Page<String>> followers(String user, PageRequest page);

  /** Lists the posts of one user, newest first. */
  CompletableFuture<Page<Post>> posts(String author, PageRequest page);

  /** Lists the posts of all users, newest first. */
  CompletableFuture<Page<Post>> publicTimeline(PageRequest page);

  /**
   * Finds posts that contain all of some words and quoted phrases, newest first. Ignores case and
   * accents. A page may be empty although more pages follow.
   *
   * @param author searches all posts of this user; empty: of all users
   */
  CompletableFuture<Page<Post>> search(String words, String author, PageRequest page);

  /**
   * Deletes a post, which can't be undone. Returns false if this author has no post at the index,
   * perhaps after an earlier attempt of this call.
   */
  CompletableFuture<Boolean> deletePost(String author, long index);

  /**
   * Corrects a post, and returns it as it is then. The post keeps its index, its time, its replies
   * and its reactions. The hosts erase the old text. Of two edits at once, the later one counts.
   *
   * @param content replaces the text, the warning and the language, and says whether the pictures
   *     are sensitive. Its other parts are ignored
   * @param pictures replace those of the post. To keep them, pass {@link PostDetails#pictures}
   */
  default CompletableFuture<PostDetails> updatePost(
      String author, long index, NewPost content, List<Picture> pictures) {
    throw new UnsupportedOperationException("this client has no edits");
  }

  /** Lists the posts of the users that a user follows, newest first. */
  CompletableFuture<HomeTimeline> homeTimeline(String user, PageRequest page);

  /**
   * Returns the part of this client that is about conversations, for one user.
   *
   * @param user empty for a program that only reads
   */
  default Conversations conversations(String user) {
    throw new UnsupportedOperationException("this client has no conversations");
  }

  /** Returns the part of this client that is about pictures, for one user. */
  default Pictures pictures(String user) {
    throw new UnsupportedOperationException("this client has no pictures");
  }

  /** Returns the part of this client that is about messages for a few, for one user. */
  default Talks talks(String user) {
    throw new UnsupportedOperationException("this client has no talks");
  }

  /** Returns the calls for groups, as one user. They need {@link ClientOptions#withGroups}. */
  default Groups groups(String user) {
    return new Groups(this, user);
  }

  /** Returns the part of this client that is about members, links, blocks and reports. */
  default Community community() {
    throw new UnsupportedOperationException("this client has no community");
  }

  /**
   * Deletes a picture at once, with all posts that show it, and removes it from profiles. Only an
   * administrator or an operator may do that, see {@link ClientOptions#withOperatorKey}.
   *
   * @param name as in {@link Picture#name}
   * @return how many posts were deleted; empty if there is no such picture, perhaps after an
   *     earlier attempt of this call
   */
  default CompletableFuture<OptionalInt> deletePicture(String name) {
    throw new UnsupportedOperationException("this client has no pictures");
  }

  /**
   * Calls any unary method of parley.proto, such as {@code ParleyGrpc.getGetUserMethod()}.
   *
   * <p>If an answer is lost, the client retries reads, writes that only set a state (follows,
   * mutes, blocks, reactions, read markers, profiles, picture descriptions, push), and requests
   * with a {@code request_id}, which it fills in if it is empty. Any other write then fails with
   * {@link ParleyException.Kind#UNREACHABLE}, and may have had its effect.
   *
   * @throws IllegalArgumentException if the method is a stream
   */
  default <Q extends Message, R> CompletableFuture<R> call(
      MethodDescriptor<Q, R> method, Q request) {
    throw new UnsupportedOperationException("this client has no generic calls");
  }

  /** Opens an outbox for the posts of one author. The author must exist. */
  Outbox outbox(String author);

  /**
   * Delivers the new posts of a home timeline, oldest first.
   *
   * @param cursor delivers the posts after this one; empty: only posts made from now on
   * @param listener runs on the client's threads
   */
  Subscription watch(String user, Optional<String> cursor, TimelineListener listener);

  /**
   * Reports when the connection is made or lost. The listener runs on a thread of the client, so it
   * must not block.
   */
  void onConnection(Consumer<ConnectionEvent> listener);

  /** Returns the frontend that this client is connected to at the moment. */
  Optional<ServerAddress> frontend();

  /**
   * Waits for the result of a call.
   *
   * @throws ParleyException if the call has failed
   */
  static <T> T await(CompletableFuture<T> call) throws InterruptedException, ParleyException {
    try {
      return call.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof ParleyException why) {
        // A new exception, so that its stack shows the waiting caller.
        throw new ParleyException(why.kind(), why.getMessage(), why);
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  /**
   * Fails all calls that are not answered yet, and closes outboxes, subscriptions and the
   * connection.
   */
  @Override
  void close();
}
