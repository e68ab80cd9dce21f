package parley.timelineservice.rpc;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import parley.common.host.PictureFolder;
import parley.log.Picture;
import parley.proto.store.GetPictureRequest;
import parley.proto.store.PicturePiece;
import parley.proto.store.PutPictureReply;
import parley.timelineservice.pictures.PictureStore;

/**
 * Receives files of pictures from frontends, and sends files to frontends and hosts. Few are in
 * memory at a time. Other calls wait for their turn until their deadline, and send nothing
 * meanwhile.
 */
final class PictureTransfers implements AutoCloseable {

  static final int PIECE_BYTES = 256 * 1024;

  private static final int AT_ONCE = 3;
  private static final int TASKS_WAITING = 1_024;
  private static final int IDLE_SECONDS = 30;

  private static final String NO_DEADLINE = "Calls about pictures need a deadline";

  private final int host;
  private final PictureStore store;
  private final TurnQueue turns = new TurnQueue(AT_ONCE);

  /** Pictures have threads of their own. So a disk that hangs under them stops no other call. */
  private final ThreadPoolExecutor files =
      new ThreadPoolExecutor(
          AT_ONCE,
          AT_ONCE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(TASKS_WAITING),
          new DefaultThreadFactory("picture-files", true));

  PictureTransfers(int host, PictureStore store) {
    this.host = host;
    this.store = store;
    files.allowCoreThreadTimeOut(true);
  }

  /** Receives a file. The returned observer takes its pieces. */
  StreamObserver<PicturePiece> put(ServerCallStreamObserver<PutPictureReply> sender) {
    Upload upload = new Upload(sender);
    sender.disableAutoRequest();
    sender.setOnCancelHandler(() -> {});
    if (hasDeadline()) {
      turns.join(upload);
    } else {
      upload.fail(RpcErrors.invalid(NO_DEADLINE));
    }
    return upload;
  }

  /** Sends a file. */
  void get(GetPictureRequest request, ServerCallStreamObserver<PicturePiece> receiver) {
    Download download = new Download(Picture.name(request.getFile()), receiver);
    receiver.setOnReadyHandler(download.stream::wake);
    receiver.setOnCancelHandler(() -> turns.leave(download));
    receiver.setOnCloseHandler(() -> turns.leave(download));
    if (hasDeadline()) {
      turns.join(download);
    } else {
      receiver.onError(RpcErrors.invalid(NO_DEADLINE));
    }
  }

  /** Refuses further work. */
  @Override
  public void close() {
    files.shutdown();
  }

  /**
   * Returns whether the present call has a deadline. Without one, it could keep its turn for ever.
   */
  private static boolean hasDeadline() {
    return Context.current().getDeadline() != null;
  }

  private final class Upload implements StreamObserver<PicturePiece>, Runnable {
    private final ServerCallStreamObserver<PutPictureReply> sender;
    private ByteString file = ByteString.EMPTY;
    private ByteString bytes = ByteString.EMPTY;
    private boolean answered;

    Upload(ServerCallStreamObserver<PutPictureReply> sender) {
      this.sender = sender;
    }

    /** Begins to receive, when the turn has come. */
    @Override
    public void run() {
      sender.request(1);
    }

    @Override
    public void onNext(PicturePiece piece) {
      if (file.isEmpty()) {
        file = piece.getFile();
      }
      if (bytes.size() + piece.getBytes().size() > PictureFolder.FILE_BYTES_MAX) {
        fail(RpcErrors.invalid("Pictures have at most " + PictureFolder.FILE_BYTES_MAX + " bytes"));
        return;
      }
      bytes = bytes.concat(piece.getBytes());
      sender.request(1);
    }

    @Override
    public void onCompleted() {
      if (answered) {
        return;
      }
      try {
        files.execute(this::store);
      } catch (RejectedExecutionException e) {
        fail(e);
      }
    }

    private void store() {
      try {
        store.write(Picture.name(file), bytes.toByteArray());
      } catch (PictureStore.NoRoom e) {
        fail(RpcErrors.noRoom(host, e));
        return;
      } catch (IOException | RuntimeException e) {
        fail(e);
        return;
      }
      sender.onNext(PutPictureReply.getDefaultInstance());
      sender.onCompleted();
      turns.leave(this);
    }

    private void fail(Exception why) {
      answered = true;
      sender.onError(RpcErrors.of(why));
      turns.leave(this);
    }

    @Override
    public void onError(Throwable cancelled) {
      turns.leave(this);
    }
  }

  private final class Download implements PacedStream.Source<PicturePiece>, Runnable {
    private final String name;
    private final PacedStream<PicturePiece> stream;
    private volatile boolean hasTurn;
    private byte[] file;
    private int sent;

    Download(String name, ServerCallStreamObserver<PicturePiece> receiver) {
      this.name = name;
      stream = new PacedStream<>(receiver, this, files);
    }

    /** Begins to send, when the turn has come. */
    @Override
    public void run() {
      hasTurn = true;
      stream.wake();
    }

    @Override
    public Optional<PicturePiece> next() {
      if (!hasTurn) {
        return Optional.empty();
      }
      if (file == null) {
        file = read();
      }
      int length = Math.min(PIECE_BYTES, file.length - sent);
      sent += length;
      return Optional.of(
          PicturePiece.newBuilder()
              .setBytes(ByteString.copyFrom(file, sent - length, length))
              .build());
    }

    private byte[] read() {
      try {
        return store.read(name).orElseThrow(() -> RpcErrors.noPicture(host, name));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public boolean ended() {
      return file != null && sent == file.length;
    }
  }
}
