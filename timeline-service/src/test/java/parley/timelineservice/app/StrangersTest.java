package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.UnknownFieldSet;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.proto.store.Entry;
import parley.proto.store.FollowRequest;
import parley.proto.store.StatusRequest;
import parley.proto.store.StoreGrpc;
import parley.timelineservice.testing.OwnAddress;

/** What strangers say to the timeline services costs them their calls, and nobody else anything. */
@Tag("system")
class StrangersTest {

  private static final int POSTS = 40;
  private static final int CALLS_PER_POST = 20;

  private static final int USERS = 200;
  private static final int AT_ONCE = 1_000;

  /** Readers of the whole timeline, which together would be larger than the process may be. */
  private static final int FOLLOWERS = 100;

  /** Of five bytes each: together not longer than a request may be. */
  private static final int UNKNOWN_FIELDS = 800_000;

  @TempDir Path folder;

  @Test
  void whateverStrangersSendNobodyHaltsAndAFrontendIsServedBesideThem() throws Exception {
    try (ThreeReplicas replicas = new ThreeReplicas(folder);
        Strangers strangers = new Strangers(replicas.addresses(), ThreeReplicas.INCARNATION, 1)) {
      replicas.begin();
      List<String> texts = new ArrayList<>();
      for (int post = 0; post < POSTS; post++) {
        for (int call = 0; call < CALLS_PER_POST; call++) {
          strangers.call(replicas.nextSequence());
        }
        texts.add("post " + post);
        replicas.post("post " + post);
      }
      replicas.nobodyHalted();
      assertThat(strangers.ends()).containsKey(Status.Code.INVALID_ARGUMENT);
      assertThat(strangers.ends())
          .as("what a host could not cope with")
          .doesNotContainKeys(Status.Code.INTERNAL, Status.Code.UNKNOWN);
      await()
          .atMost(ThreeReplicas.PATIENCE)
          .untilAsserted(() ->
              assertThat(replicas.running())
                  .allSatisfy(r -> assertThat(ThreeReplicas.texts(r)).containsSubsequence(texts)));
    }
  }

  @Test
  void requestsThatTakeMuchMemoryDoNotEndTheProcess() throws Exception {
    String address = OwnAddress.draw() + ":3056";
    ManagedChannel stranger = NettyChannelBuilder.forTarget(address).usePlaintext().build();
    StoreClient frontend = new StoreClient(List.of(address), 1, ThreeReplicas.INCARNATION);
    try (SmallProcess process = new SmallProcess(folder.resolve("data"), address)) {
      await().atMost(ThreeReplicas.PATIENCE).until(() -> frontend.register(0) != null);
      List<Entry> commands = crowd();
      for (int from = 0; from < commands.size(); from += AT_ONCE) {
        int to = Math.min(from + AT_ONCE, commands.size());
        frontend.commit(1 + from, commands.subList(from, to));
      }

      for (int i = 0; i < FOLLOWERS; i++) {
        askAndNeverRead(
            stranger,
            StoreGrpc.getFollowMethod(),
            FollowRequest.newBuilder().setFormat(EntryCodec.FORMAT).setFromIndex(1).build());
      }
      UnknownFieldSet.Builder unknown = UnknownFieldSet.newBuilder();
      for (int field = 0; field < UNKNOWN_FIELDS; field++) {
        unknown.mergeVarintField((1 << 22) + field, 1);
      }
      assertThat(
              StoreGrpc.newBlockingStub(stranger)
                  .status(StatusRequest.newBuilder().setUnknownFields(unknown.build()).build())
                  .getUsers())
          .isEqualTo(USERS);

      assertThat(process.isAlive()).isTrue();
      frontend.commit(commands.size() + 1, commands.subList(0, 1));
    } finally {
      frontend.close();
      stranger.shutdownNow();
    }
  }

  private static <Q, A> void askAndNeverRead(
      ManagedChannel channel, MethodDescriptor<Q, A> method, Q request) {
    ClientCall<Q, A> call = channel.newCall(method, CallOptions.DEFAULT);
    call.start(new ClientCall.Listener<>() {}, new Metadata());
    call.sendMessage(request);
    call.halfClose();
  }

  /** Everybody follows everybody else. */
  private static List<Entry> crowd() {
    List<Command> commands = new ArrayList<>();
    for (int user = 0; user < USERS; user++) {
      commands.add(new Command.CreateUser("u" + user));
    }
    for (int follow = 0; follow < USERS * USERS; follow++) {
      commands.add(new Command.Follow("u" + follow / USERS, "u" + follow % USERS));
    }
    return commands.stream()
        .map(command -> EntryCodec.message(new parley.log.Entry(0, 0, command)))
        .toList();
  }
}
