package parley.timelineservice.rpc;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import parley.common.StatusWords;
import parley.common.host.PerHost;
import parley.common.host.PictureFolder;
import parley.proto.store.GetPictureRequest;
import parley.proto.store.PicturePiece;
import parley.proto.store.StoreGrpc;
import parley.timelineservice.pictures.OtherHosts;

/**
 * Copies files of pictures from the other hosts. It has connections of its own, since heartbeats
 * would have to wait behind the files. For one thread.
 */
public final class PeerPictures implements OtherHosts, AutoCloseable {

  private static final long FILE_SECONDS_MAX = 30;

  private record Peer(int host, PeerChannel channel) {}

  private final PerHost<String, Peer> peers;
  private int reads;

  /**
   * @param addresses the other hosts' {@code address:port} by host number; may change
   * @param access how this host shows itself to the others
   */
  public PeerPictures(RpcThreads threads, Map<Integer, String> addresses, Access access) {
    peers =
        new PerHost<>(
            addresses,
            (host, address) ->
                new Peer(
                    host,
                    new PeerChannel(threads, address, 2 * PictureTransfers.PIECE_BYTES, access)),
            peer -> peer.channel().close());
  }

  @Override
  public Optional<byte[]> read(String name) throws IOException {
    peers.update();
    List<Peer> order = new ArrayList<>(peers.byHost().values());
    // Begin with another host each time, so that they share the work.
    Collections.rotate(order, ++reads);
    IOException unknown = null;
    for (Peer peer : order) {
      try {
        return Optional.of(read(name, peer.channel()));
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
          unknown =
              new IOException("host %d: %s".formatted(peer.host(), StatusWords.of(e.getStatus())));
        }
      }
    }
    if (unknown != null) {
      throw unknown;
    }
    return Optional.empty();
  }

  private static byte[] read(String name, PeerChannel channel) {
    Context.CancellableContext context = Context.current().withCancellation();
    Context before = context.attach();
    try {
      Iterator<PicturePiece> pieces =
          StoreGrpc.newBlockingStub(channel.channel())
              .withDeadlineAfter(FILE_SECONDS_MAX, TimeUnit.SECONDS)
              .getPicture(
                  GetPictureRequest.newBuilder()
                      .setFile(ByteString.copyFrom(HexFormat.of().parseHex(name)))
                      .build());
      ByteString file = ByteString.EMPTY;
      while (pieces.hasNext() && file.size() <= PictureFolder.FILE_BYTES_MAX) {
        file = file.concat(pieces.next().getBytes());
      }
      byte[] bytes = file.toByteArray();
      if (!PictureFolder.nameOf(bytes).equals(name)) {
        throw Status.DATA_LOSS.withDescription("it sent another file").asRuntimeException();
      }
      return bytes;
    } finally {
      context.detachAndCancel(before, null);
    }
  }

  /** Ends all connections, and a copy that is under way. */
  @Override
  public void close() {
    peers.close();
  }
}
