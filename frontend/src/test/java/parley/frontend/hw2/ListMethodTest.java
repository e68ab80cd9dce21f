package parley.frontend.hw2;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.proto.hw2.ListReply;
import parley.proto.hw2.Request;

/** List fills one message: first with the users whom its caller follows, then with others. */
class ListMethodTest {
  private static final int USERS = 80_000;

  /** Long, so that fewer users fill a message. */
  private static final String NAME = "u".repeat(55);

  @AutoClose private final FakeCluster cluster = new FakeCluster();

  private static String[] names(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> NAME + i).toArray(String[]::new);
  }

  @Test
  @Tag("exhaustive")
  void whomOneFollowsIsToldAndOfAllOthersAsManyAsFit() {
    String[] names = names(0, USERS);
    cluster.store().createUsers(names);
    cluster.store().follow(names[1], names[USERS - 1]);
    cluster.store().follow(names[1], names[0]);

    AtomicReference<Metadata> headers = new AtomicReference<>();
    ListReply reply =
        cluster
            .client(1)
            .stub()
            .withInterceptors(
                MetadataUtils.newCaptureMetadataInterceptor(headers, new AtomicReference<>()))
            .list(Request.newBuilder().setUsername(names[1]).build());

    assertThat(headers.get().get(ListMethod.TRUNCATED)).contains("4 MB");

    assertThat(reply.getJoinedRoomsList()).containsExactly(names[USERS - 1], names[0]);
    int told = reply.getAllRoomsCount();
    assertThat(reply.getAllRoomsList()).isEqualTo(List.of(names).subList(0, told));
    assertThat(reply.getSerializedSize())
        .isBetween(ListMethod.BYTES_MAX - 70 * ListMethod.PORTION, ListMethod.BYTES_MAX);
  }

  @Test
  void usersWhoCameSinceTheLastListAreThere() {
    int known = 0;
    for (int users : List.of(1, 99, 100, 101, 1_250)) {
      cluster.store().createUsers(names(known, users));
      known = users;
      assertThat(cluster.client(1).list(NAME + 0).getAllRoomsList())
          .containsExactly(names(0, users));
    }
  }

  @Test
  @Tag("exhaustive")
  void whoFollowsMoreThanFitIsToldAsManyAsDo() {
    String[] names = names(0, USERS);
    cluster.store().createUsers(names);
    for (int followee = 1; followee < USERS; followee++) {
      cluster.store().follow(names[0], names[followee]);
    }

    ListReply reply = cluster.client(1).list(names[0]);

    assertThat(reply.getJoinedRoomsList())
        .isEqualTo(List.of(names).subList(1, 1 + reply.getJoinedRoomsCount()));
    assertThat(reply.getSerializedSize())
        .isBetween(ListMethod.BYTES_MAX - 70, ListMethod.BYTES_MAX);
  }
}
