package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.host.PictureFolder;
import parley.proto.store.PicturePiece;
import parley.proto.store.PutPictureReply;
import parley.proto.store.StatusReply;
import parley.proto.store.StatusRequest;
import parley.proto.store.StoreGrpc;
import parley.timelineservice.pictures.PictureStore;
import parley.timelineservice.testing.OwnAddress;

/** Files of pictures between frontends and hosts, over the network. */
@Tag("system")
class PictureTransfersTest {

  @TempDir private Path data;
  private final List<AutoCloseable> open = new ArrayList<>();
  private FakeHost server;
  private PictureFolder folder;
  private StoreGrpc.StoreStub host;

  @BeforeEach
  void start() throws IOException {
    server = new FakeHost(1, data);
    open.add(server);
    folder = new PictureFolder(data.resolve("pictures"));
    host = server.connect(serve(folder));
  }

  @AfterEach
  void stop() throws Exception {
    for (int i = open.size() - 1; i >= 0; i--) {
      open.get(i).close();
    }
  }

  /** Returns where the host listens. */
  private String serve(PictureFolder pictures) throws IOException {
    server.pictures = new PictureStore(pictures, 1);
    return server.serve(OwnAddress.draw(), 0);
  }

  private PeerPictures peers(String... addresses) {
    Map<Integer, String> byHost = new TreeMap<>();
    for (String address : addresses) {
      byHost.put(byHost.size() + 2, address);
    }
    PeerPictures peers = new PeerPictures(server.threads, byHost, FakeHost.EVERYBODY);
    open.add(peers);
    return peers;
  }

  private static byte[] picture(int length) {
    byte[] picture = new byte[length];
    new Random(length).nextBytes(picture);
    return picture;
  }

  private static ByteString hash(String name) {
    return ByteString.copyFrom(HexFormat.of().parseHex(name));
  }

  private static ScriptedClient<PicturePiece, PutPictureReply> begin(StoreGrpc.StoreStub host) {
    ScriptedClient<PicturePiece, PutPictureReply> client =
        new ScriptedClient<>(ScriptedClient.EVERYTHING);
    host.putPicture(client);
    return client;
  }

  private static Status put(StoreGrpc.StoreStub host, String name, byte[] picture) {
    var client = begin(host);
    client.send(PicturePiece.newBuilder().setFile(hash(name)).build());
    for (int at = 0; at < picture.length; at += PictureTransfers.PIECE_BYTES) {
      int length = Math.min(PictureTransfers.PIECE_BYTES, picture.length - at);
      client.send(
          PicturePiece.newBuilder().setBytes(ByteString.copyFrom(picture, at, length)).build());
    }
    client.halfClose();
    return client.awaitEnd();
  }

  @Test
  void otherHostsGetWhatAFrontendHasSent() throws Exception {
    String other = serve(new PictureFolder(data.resolve("none")));
    String full = serve(folder);
    for (int length : new int[] {1, 300_000, PictureFolder.FILE_BYTES_MAX}) {
      byte[] picture = picture(length);
      String name = PictureFolder.nameOf(picture);
      assertThat(put(host, name, picture).isOk()).isTrue();
      assertThat(folder.read(name)).contains(picture);
      assertThat(peers(other, full).read(name)).contains(picture);
      assertThat(peers(full, other).read(name)).contains(picture);
      assertThat(peers(other).read(name)).isEmpty();
    }
  }

  @Test
  void hostThatCannotBeAskedMayHaveTheFile() throws Exception {
    String gone = serve(folder);
    server.stopServing();
    String other = serve(new PictureFolder(data.resolve("none")));
    PeerPictures peers = peers(gone, other);
    String name = PictureFolder.nameOf(picture(1));

    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> peers.read(name))
          .isInstanceOf(IOException.class)
          .hasMessageStartingWith("host 2: ");
    }
  }

  @Test
  void damagedFileIsNotSent() throws Exception {
    byte[] picture = picture(1_000);
    String name = PictureFolder.nameOf(picture);
    put(host, name, picture);
    Path file = folder.path().resolve(name.substring(0, 2)).resolve(name);
    Files.write(file, picture(999));

    assertThat(peers(serve(folder)).read(name)).isEmpty();
    assertThat(put(host, name, picture).isOk()).isTrue();
    assertThat(folder.read(name)).contains(picture);
  }

  @Test
  void fileThatIsTooLongOrAnotherOneIsRefused() {
    byte[] tooLong = picture(PictureFolder.FILE_BYTES_MAX + 1);
    byte[] picture = picture(10);
    for (Status refused :
        List.of(
            put(host, PictureFolder.nameOf(tooLong), tooLong),
            put(host, PictureFolder.nameOf(picture(11)), picture),
            put(host, "", picture),
            put(host.withDeadline(null), PictureFolder.nameOf(picture), picture))) {
      assertThat(refused.getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
      assertThat(refused.getDescription()).isNotEmpty();
    }
    assertThat(folder.path()).doesNotExist();
  }

  @Test
  void picturesNeverTakeWhatTheDiskKeepsFreeForPosts() throws Exception {
    server.pictures = new PictureStore(folder, Long.MAX_VALUE);
    StoreGrpc.StoreStub full = server.connect(server.serve(OwnAddress.draw(), 0));
    byte[] picture = picture(10);

    Status refused = put(full, PictureFolder.nameOf(picture), picture);

    assertThat(refused.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    assertThat(refused.getDescription())
        .startsWith("Host 1 has no room for pictures: ")
        .contains("pictures.disk.free.mb");
    assertThat(folder.path()).doesNotExist();
  }

  @Test
  void picturesThatHangOnTheirDiskStopNoOtherCall() throws Exception {
    byte[] picture = picture(10);
    PicturePiece whole =
        PicturePiece.newBuilder()
            .setFile(hash(PictureFolder.nameOf(picture)))
            .setBytes(ByteString.copyFrom(picture))
            .build();
    var senders = List.of(begin(host), begin(host), begin(host));

    // The store holds this lock while it writes a file.
    PictureStore lock = server.pictures;
    synchronized (lock) {
      for (var sender : senders) {
        sender.send(whole);
        sender.halfClose();
      }
      StatusReply status = FakeHost.blocking(host).status(StatusRequest.getDefaultInstance());
      assertThat(status.getPictures()).isZero();
    }

    assertThat(senders).allMatch(sender -> sender.awaitEnd().isOk());
  }

  @Test
  void sendersThatStopLeaveTheirTurnsToOthers() {
    List<ScriptedClient<?, ?>> idle = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      idle.add(begin(host));
    }
    byte[] picture = picture(10);
    var waiting = begin(host);
    waiting.send(
        PicturePiece.newBuilder()
            .setFile(hash(PictureFolder.nameOf(picture)))
            .setBytes(ByteString.copyFrom(picture))
            .build());
    waiting.halfClose();
    assertThat(waiting.end).isNotDone();

    idle.forEach(ScriptedClient::cancel);

    assertThat(waiting.awaitEnd().isOk()).isTrue();
  }
}
