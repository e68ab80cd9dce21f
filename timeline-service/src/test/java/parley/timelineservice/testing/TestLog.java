package parley.timelineservice.testing;

import com.google.protobuf.ByteString;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.proto.store.CopyLogRequest;
import parley.proto.store.LogSlot;
import parley.proto.store.LogSlots;
import parley.proto.store.StoreGrpc;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.state.Script;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.wal.WriteAheadLog;

/** One user and two posts in three slots: on a stopped replica's disk, or told by a service. */
public class TestLog extends StoreGrpc.StoreImplBase {

  public static final List<List<Entry>> BATCHES =
      List.of(
          Script.register(7, 1, 0),
          Script.of(7, 1).create("ann").post("ann", "one").entries(),
          Script.of(7, 3).post("ann", "say \"two\", please").entries());

  /** Writes a replica's data as it is left where the last slot was still under way. */
  public static void write(Path timeline, List<List<Entry>> batches) {
    try (ReplicaStorage storage = ReplicaStorage.open(timeline, () -> 11)) {
      storage.write(List.of(new Write.Formed(Map.of(1, 11L, 2, 22L, 3, 33L))), List.of());
      for (int i = 0; i < batches.size(); i++) {
        Batch batch = new Batch(batches.get(i).size(), EntryCodec.encode(batches.get(i)));
        storage.write(List.of(new Write.Accepted(i + 1, new Epoch(1, 1, 11), batch, i)), List.of());
      }
    }
  }

  /** Changes one byte of a stored text, and empties the WAL, from which a start would repair it. */
  public static void damage(Path timeline, String text) throws IOException {
    Path entries = timeline.resolve("timeline.entries");
    byte[] bytes = Files.readAllBytes(entries);
    bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text)] ^= 1;
    Files.write(entries, bytes, StandardOpenOption.WRITE);
    for (String wal : WriteAheadLog.FILES) {
      Files.write(timeline.resolve(wal), new byte[0]);
    }
  }

  /** Serves at any port of an address. */
  public static Server serve(String address, BindableService service) throws IOException {
    return NettyServerBuilder.forAddress(new InetSocketAddress(address, 0))
        .addService(service)
        .build()
        .start();
  }

  /** Returns the log that this service tells. */
  protected List<List<Entry>> batches() {
    return BATCHES;
  }

  /** With a message per slot. */
  @Override
  public void copyLog(CopyLogRequest request, StreamObserver<LogSlots> observer) {
    int lastSlot = batches().size();
    for (int slot = (int) request.getFromSlot(); slot <= lastSlot; slot++) {
      List<Entry> entries = batches().get(slot - 1);
      LogSlot.Builder told =
          LogSlot.newBuilder()
              .setSlot(slot)
              .setEpoch("3@2")
              .setCount(entries.size())
              .setEntries(ByteString.copyFrom(EntryCodec.encode(entries)));
      observer.onNext(LogSlots.newBuilder().addSlots(told).setUpToSlot(lastSlot).build());
    }
    observer.onCompleted();
  }
}
