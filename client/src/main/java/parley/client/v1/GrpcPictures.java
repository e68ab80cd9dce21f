package parley.client.v1;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import parley.client.v1.ParleyException.Kind;
import parley.common.terminal.FileProblem;
import parley.proto.v1.AddPictureRequest;

/** Makes the calls about pictures, for one user. */
record GrpcPictures(GrpcParleyClient client, String user) implements Pictures {
  private static final int FILE_BYTES_MAX = 8 << 20;

  GrpcPictures {
    Objects.requireNonNull(user);
  }

  @Override
  public CompletableFuture<Picture> upload(byte[] file, String description, LongConsumer sent) {
    if (file.length > FILE_BYTES_MAX) {
      return CompletableFuture.failedFuture(tooLarge("the picture"));
    }
    return client.upload(
        AddPictureRequest.Opening.newBuilder().setUser(user).setDescription(description).build(),
        ByteString.copyFrom(file),
        sent);
  }

  @Override
  public CompletableFuture<Picture> upload(Path file, String description, LongConsumer sent) {
    return client
        .inBackground(() -> read(file))
        .thenCompose(
            read ->
                upload(read, description, sent)
                    .exceptionallyCompose(e -> CompletableFuture.failedFuture(naming(file, e))));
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
