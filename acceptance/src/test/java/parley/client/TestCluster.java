package parley.client;

import com.google.common.collect.Lists;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeConverter;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Loopback;
import parley.log.EntryCodec;
import parley.proto.v1.ListAnnouncementsRequest;
import parley.proto.v1.ListFolloweesRequest;
import parley.proto.v1.ListHomeTimelineRequest;
import parley.proto.v1.ListPostsRequest;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.ListUsersRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/**
 * Runs a real frontend behind each of some proxies, on one timeline in memory. Tests read the
 * timeline through it, past the proxies and their faults, and without the library under test.
 */
public final class TestCluster implements AutoCloseable {
  /** The cluster's time, in ms since 1970. It stands still unless a test sets another one. */
  public static final long NOW_MS = 1_800_000_000_000L;

  private static final int PAGE_MAX = 1_000;
  private static final int DEADLINE_S = 40;

  /** Without the page, because no test here needs it, and it takes time to start. */
  private final FakeCluster cluster = Loopback.cluster(Map.of("webPort", 0));

  private final List<FrontendProxy> proxies;
  private final List<Channel> channels = new ArrayList<>();
  private final Channel channel;

  /**
   * Returns when all frontends answer.
   *
   * @param proxies for the hosts 1 to 3 at most; they end with this cluster
   */
  public TestCluster(List<FrontendProxy> proxies) {
    this.proxies = proxies;
    cluster.store().setFormat(EntryCodec.FORMAT);
    cluster.store().setTime(NOW_MS);
    for (int host = 1; host <= proxies.size(); host++) {
      proxies.get(host - 1).passTo(cluster.frontend(host).port());
      channels.add(cluster.operator(host).channel());
    }
    channel = channels.get(0);
    awaitCurrent();
  }

  /** Returns when all frontends have applied all commands. Until then, an ended token may work. */
  public void awaitCurrent() {
    channels.forEach(each -> stub(each).listUsers(ListUsersRequest.getDefaultInstance()));
  }

  /** Returns the store, through which a test acts as other programs do. */
  public FakeStore store() {
    return cluster.store();
  }

  /** Returns the port of a host's frontend, for a further proxy. */
  public int port(int host) {
    return cluster.frontend(host).port();
  }

  /** Returns the converter of all hosts. */
  public FakeConverter converter() {
    return cluster.converter();
  }

  /** See {@link FakeCluster#spooled}. */
  public List<Path> spooled() throws IOException {
    return cluster.spooled();
  }

  /** Returns the first 1,000 users, oldest first. */
  public List<String> users() {
    var request = ListUsersRequest.newBuilder().setPageSize(PAGE_MAX);
    return names(stub(channel).listUsers(request.build()).getUsersList());
  }

  /** Returns the first 1,000 users that a user follows. */
  public List<String> followees(String user) {
    var request = ListFolloweesRequest.newBuilder().setUser(user).setPageSize(PAGE_MAX);
    return names(stub(channel).listFollowees(request.build()).getUsersList());
  }

  /** Returns the cursor for the present end of a user's home timeline. */
  public String cursor(String user) {
    var request = ListHomeTimelineRequest.newBuilder().setUser(user);
    return stub(channel).listHomeTimeline(request.build()).getCursor();
  }

  /** Returns the indexes of the announcements, newest first. */
  public List<Long> announcements() {
    var request = ListAnnouncementsRequest.getDefaultInstance();
    return Lists.transform(stub(channel).listAnnouncements(request).getPostsList(), Post::getIndex);
  }

  /** Returns the texts of {@link #posts}. */
  public List<String> texts(String author) {
    return posts(author).stream().map(Post::getText).toList();
  }

  /** Returns all posts of a user, oldest first. A user who does not exist has none. */
  public List<Post> posts(String author) {
    var request = ListPostsRequest.newBuilder().setAuthor(author).setPageSize(PAGE_MAX);
    List<Post> posts = new ArrayList<>();
    try {
      do {
        ListPostsResponse page = stub(channel).listPosts(request.build());
        posts.addAll(page.getPostsList());
        request.setPageToken(page.getNextPageToken());
      } while (!request.getPageToken().isEmpty());
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
        throw e;
      }
    }
    return Lists.reverse(posts);
  }

  private static List<String> names(List<User> users) {
    return users.stream().map(User::getName).toList();
  }

  private static ParleyGrpc.ParleyBlockingStub stub(Channel channel) {
    return ParleyGrpc.newBlockingStub(channel).withDeadlineAfter(DEADLINE_S, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    proxies.forEach(FrontendProxy::close);
    cluster.close();
  }
}
