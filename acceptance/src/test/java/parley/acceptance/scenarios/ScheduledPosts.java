package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ServiceProcess;
import parley.common.config.ProcessKind;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.ListPostsRequest;
import parley.proto.v1.ListScheduledPostsRequest;
import parley.proto.v1.Post;
import parley.proto.v1.SchedulePostRequest;
import parley.proto.v1.ScheduledPost;
import parley.proto.v1.SignInRequest;

/**
 * Scheduled posts appear once and on time, although the primary has a wrong clock and is killed.
 */
interface ScheduledPosts extends Scenario {
  String PASSWORD = "violet kettle march";
  int POSTS = 20;

  @Test
  default void thePrimaryIsKilledWhilePostsAreDue() throws Exception {
    int primary = hosts().awaitPrimary();
    ActiveFault clock = inject(Kind.SET_CLOCK.of(primary, 10));
    try (PlainParley parley = new PlainParley(hosts().frontend(primary % LocalCluster.COUNT + 1))) {
      parley
          .call()
          .createUser(
              CreateUserRequest.newBuilder().setName("planner").setPassword(PASSWORD).build());
      String token =
          parley
              .call()
              .signIn(SignInRequest.newBuilder().setName("planner").setPassword(PASSWORD).build())
              .getToken();
      ScheduledPost later =
          parley.call(token).schedulePost(request(System.currentTimeMillis() + 3_600_000));
      long firstMs = System.currentTimeMillis() + 20_000;
      List<Long> times = LongStream.range(0, POSTS).mapToObj(i -> firstMs + 100 * i).toList();
      times.forEach(dueMs -> parley.call(token).schedulePost(request(dueMs)));
      var own = ListScheduledPostsRequest.newBuilder().setUser("planner").build();
      Supplier<List<ScheduledPost>> waiting =
          () -> parley.call(token).listScheduledPosts(own).getScheduledPostsList();
      ServiceProcess replica = hosts().running(ProcessKind.TIMELINE_SERVICE, primary);
      ServiceProcess frontend = hosts().running(ProcessKind.FRONTEND, primary);

      PATIENCE.await("the first post appears", () -> waiting.get().size() <= POSTS);
      hosts().kill(replica);
      hosts().kill(frontend);
      PATIENCE.await("only the later post waits", () -> waiting.get().equals(List.of(later)));

      List<Post> posts =
          parley
              .call()
              .listPosts(
                  ListPostsRequest.newBuilder().setAuthor("planner").setPageSize(100).build())
              .getPostsList();
      assertThat(posts)
          .extracting(post -> Long.parseLong(post.getText()))
          .containsExactlyInAnyOrderElementsOf(times);
      assertThat(posts)
          .as("the promised minute, by the cluster's clock")
          .allSatisfy(post ->
              assertThat(post.getCreateTime().getSeconds() - Long.parseLong(post.getText()) / 1_000)
                  .isBetween(-1L, 60L));
    }
    clock.heal();
  }

  /** The text is the due time. */
  private static SchedulePostRequest request(long dueMs) {
    String text = Long.toString(dueMs);
    return SchedulePostRequest.newBuilder()
        .setPost(
            CreatePostRequest.newBuilder().setAuthor("planner").setText(text).setRequestId(text))
        .setPublishTime(
            Timestamp.newBuilder()
                .setSeconds(dueMs / 1_000)
                .setNanos((int) (dueMs % 1_000) * 1_000_000))
        .build();
  }
}
