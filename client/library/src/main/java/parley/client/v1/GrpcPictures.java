package parley.client.v1;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import parley.client.v1.ParleyException.Kind;
import parley.client.v1.RetryRules.Repeat;
import parley.common.FileProblem;
import parley.proto.v1.AddPictureRequest;
import parley.proto.v1.Clip;
import parley.proto.v1.GetPictureRequest;
import parley.proto.v1.ParleyGrpc;

/** Makes the calls about pictures and clips, for one user. */
record GrpcPictures(GrpcParleyClient client, String user) implements Pictures {
  private static final int FILE_BYTES_MAX = 8 << 20;
  private static final int BLOCK_BYTES = 1 << 20;
  private static final int POLL_MS = 500;

  GrpcPictures {
    Objects.requireNonNull(user);
  }

  @Override
  public CompletableFuture<Picture> upload(byte[] file, String description, LongConsumer sent) {
    if (file.length > FILE_BYTES_MAX) {
      return CompletableFuture.failedFuture(tooLarge("the picture"));
    }
    ByteString copy = ByteString.copyFrom(file);
    return client.upload(
        new PictureUpload.Source(
            ParleyGrpc.getAddPictureMethod(),
            opening(description).build(),
            copy.size(),
            offset -> CompletableFuture.completedFuture(copy.substring((int) offset))),
        sent);
  }

  private AddPictureRequest.Opening.Builder opening(String description) {
    return AddPictureRequest.Opening.newBuilder().setUser(user).setDescription(description);
  }

  @Override
  public CompletableFuture<Picture> upload(Path file, String description, LongConsumer sent) {
    return client
        .inBackground(() -> read(file))
        .thenCompose(read ->
            upload(read, description, sent)
                .exceptionallyCompose(e -> CompletableFuture.failedFuture(naming(file, e))));
  }

  @Override
  public CompletableFuture<Long> uploadClip(Path file, String description, LongConsumer sent) {
    CompletableFuture<Long> id = new CompletableFuture<>();
    var unused =
        client
            .inBackground(() -> size(file))
            .thenCompose(size -> {
              CompletableFuture<Picture> upload =
                  client.upload(
                      new PictureUpload.Source(
                          ParleyGrpc.getAddClipMethod(),
                          opening(description).setSizeBytes(size).build(),
                          size,
                          offset -> client.inBackground(() -> readBlock(file, offset, size))),
                      sent);
              var unusedLink = id.whenComplete((done, why) -> upload.cancel(false));
              return upload.exceptionallyCompose(
                  e -> CompletableFuture.failedFuture(naming(file, e)));
            })
            .thenAccept(pending -> id.complete(pending.id()))
            .exceptionally(why -> fail(id, why));
    return id;
  }

  private static Void fail(CompletableFuture<?> result, Throwable why) {
    result.completeExceptionally(why instanceof CompletionException ? why.getCause() : why);
    return null;
  }

  private static long size(Path file) throws ParleyException {
    try {
      BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
      // A pipe has no size, and could not be read again for another frontend.
      if (!attributes.isRegularFile()) {
        throw new ParleyException(
            Kind.INVALID, file + " is not a regular file; name a video or a sound file", null);
      }
      return attributes.size();
    } catch (IOException e) {
      throw new ParleyException(Kind.INVALID, FileProblem.words(e), e);
    }
  }

  /** Opens the file for each block, so that an upload has nothing to close. */
  private static ByteString readBlock(Path file, long offset, long size) throws ParleyException {
    try (SeekableByteChannel channel = Files.newByteChannel(file)) {
      byte[] block = Channels.newInputStream(channel.position(offset)).readNBytes(BLOCK_BYTES);
      if (channel.size() != size || block.length != Math.min(BLOCK_BYTES, size - offset)) {
        throw new ParleyException(
            Kind.INVALID,
            "the file has changed during its upload; try again when it is complete",
            null);
      }
      return UnsafeByteOperations.unsafeWrap(block);
    } catch (IOException e) {
      throw new ParleyException(Kind.INVALID, FileProblem.words(e), e);
    }
  }

  @Override
  public CompletableFuture<Picture> awaitClip(long id, Consumer<Conversion> states) {
    CompletableFuture<Picture> ready = new CompletableFuture<>();
    poll(id, states, ready);
    return ready;
  }

  private void poll(long id, Consumer<Conversion> states, CompletableFuture<Picture> ready) {
    if (ready.isDone()) {
      return;
    }
    var unused =
        client
            // A conversion that has failed on a full disk stays failed.
            .call(ParleyGrpc.getGetPictureMethod(), request(id), Repeat.UNLESS_FULL, found -> found)
            .thenCompose(found -> {
              Clip clip = found.getClip();
              if (!found.hasClip() || clip.getState() == Clip.State.READY) {
                ready.complete(Messages.picture(found));
                return CompletableFuture.<Void>completedFuture(null);
              }
              Conversion state =
                  new Conversion(clip.getState() != Clip.State.WAITING, clip.getAhead());
              // The client's own timers end with it, and would leave the result open.
              return client
                  .inBackground(Executors.callable(() -> states.accept(state)))
                  .thenRunAsync(
                      () -> poll(id, states, ready),
                      CompletableFuture.delayedExecutor(POLL_MS, TimeUnit.MILLISECONDS));
            })
            .exceptionally(why -> fail(ready, why));
  }

  @Override
  public CompletableFuture<Void> cancelClip(long id) {
    return client.call(ParleyGrpc.getCancelClipMethod(), request(id), done -> null);
  }

  private GetPictureRequest request(long id) {
    return GetPictureRequest.newBuilder().setUser(user).setId(id).build();
  }

  /** Adds the file's name to a refusal, because the cluster does not know the name. */
  private static Throwable naming(Path file, Throwable failure) {
    return failure instanceof ParleyException refused && refused.kind() == Kind.INVALID
        ? new ParleyException(Kind.INVALID, file + ": " + refused.getMessage(), refused)
        : failure;
  }

  private static byte[] read(Path file) throws ParleyException {
    if (Files.isDirectory(file)) {
      throw new ParleyException(Kind.INVALID, file + " is a folder, not a picture", null);
    }
    try (InputStream input = Files.newInputStream(file)) {
      // Only so far, because the file may be a film, or a device without an end.
      byte[] read = input.readNBytes(FILE_BYTES_MAX + 1);
      if (read.length > FILE_BYTES_MAX) {
        throw tooLarge(file.toString());
      }
      return read;
    } catch (IOException e) {
      throw new ParleyException(Kind.INVALID, FileProblem.words(e), e);
    }
  }

  private static ParleyException tooLarge(String what) {
    return new ParleyException(
        Kind.INVALID, what + " is too large: files of pictures have up to 8 MB", null);
  }

  @Override
  public CompletableFuture<Long> post(NewPost post, List<Picture> pictures) {
    return client.post(user, post.single(pictures));
  }
}
