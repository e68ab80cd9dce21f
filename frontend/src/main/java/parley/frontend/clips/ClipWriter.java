package parley.frontend.clips;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.host.PictureFolder;
import parley.frontend.background.HostSteps;
import parley.frontend.call.CommandResult;
import parley.frontend.error.ApiError;
import parley.frontend.error.Bugs;
import parley.frontend.pictures.PictureFile;
import parley.frontend.pictures.PictureTranscoder;
import parley.frontend.pictures.TranscodedPicture;
import parley.frontend.replicas.PictureSender;
import parley.log.Command;
import parley.log.Picture;
import parley.proto.store.Clip;
import parley.proto.v1.ErrorReason;

/**
 * Converts one original, stores the result on two hosts, and adds it to the log. It holds one chunk
 * in memory at a time. Blocks, as {@link HostSteps} does.
 */
public record ClipWriter(
    HostSteps host, ClipConverter converter, PictureTranscoder transcoder, PictureSender files) {
  private static final Logger LOG = LoggerFactory.getLogger(ClipWriter.class);

  /** A conversion is too expensive to lose in a failover or in the restart of a replica. */
  private static final int STORE_ATTEMPTS_MAX = 30;

  private static final int STORE_PAUSE_MS = 2_000;

  /** Returns why the clip has failed; empty if it is ready. */
  Optional<ApiError> write(String user, Picture pending, ClipConverter.Job job) {
    try {
      Picture ready = store(pending, converter.convert(job), job.output());
      CommandResult result =
          host.withoutTimeout().submit(new Command.AddPicture(user, ready, pending.upload()));
      return result.isDone() ? Optional.empty() : Optional.of(Conversions.LOST);
    } catch (ApiError e) {
      return Optional.of(e);
    } catch (CancellationException | StatusRuntimeException e) {
      LOG.info("The conversion of clip {} has ended early: {}", pending.upload(), e.toString());
    } catch (IOException e) {
      LOG.error("Clip {} could not be converted.", pending.upload(), e);
    } catch (RuntimeException | StackOverflowError e) {
      Bugs.report("The conversion of clip " + pending.upload(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Optional.of(Conversions.LOST);
  }

  private Picture store(Picture pending, ClipConverter.Converted converted, Path output)
      throws IOException {
    long bytes = Files.size(output);
    if (bytes == 0 || bytes > (long) Picture.CHUNKS_MAX * Picture.CHUNK_BYTES) {
      throw new IOException("the converter has written %d bytes".formatted(bytes));
    }
    TranscodedPicture poster =
        host.services().platform().await(transcoder.transcode(converted.poster()));
    Clip.Builder clip =
        Clip.newBuilder()
            .setSoundOnly(converted.soundOnly())
            .setDurationMs(converted.durationMs())
            .setBytes((int) bytes)
            .setPoster(store(poster.file()));
    try (InputStream in = Files.newInputStream(output)) {
      for (long left = bytes; left > 0; left -= Picture.CHUNK_BYTES) {
        clip.addChunks(store(PictureFile.ofDocument(in.readNBytes(Picture.CHUNK_BYTES))));
      }
    }
    return Picture.ofClip(
        pending.file(),
        converted.width(),
        converted.height(),
        (int) bytes + poster.file().length,
        poster.blurhash(),
        clip.build());
  }

  /** Returns the file's name once enough hosts have synced it. */
  private ByteString store(byte[] file) {
    ByteString name = ByteString.fromHex(PictureFolder.nameOf(file));
    for (int attempt = 1; ; attempt++) {
      Storing storing = new Storing();
      host.loop().execute(() -> files.send(name, UnsafeByteOperations.unsafeWrap(file), storing));
      Status status = host.services().platform().await(storing.released);
      if (status.isOk()) {
        return name;
      } else if (ApiError.of(status).reason() == ErrorReason.DISK_FULL) {
        throw ApiError.of(status);
      } else if (attempt == STORE_ATTEMPTS_MAX) {
        throw status.asRuntimeException();
      }
      host.pause(STORE_PAUSE_MS);
    }
  }

  /** Waits for the slowest host, so that chunks do not pile up in memory behind it. */
  private static final class Storing implements PictureSender.Listener {
    private final CompletableFuture<Status> released = new CompletableFuture<>();
    private Status status = Status.OK;

    @Override
    public void onStored() {}

    @Override
    public void onRefused(Status why) {
      status = why;
    }

    @Override
    public void onReleased() {
      released.complete(status);
    }
  }
}
