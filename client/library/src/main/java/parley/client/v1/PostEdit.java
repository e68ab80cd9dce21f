package parley.client.v1;

import com.google.protobuf.Timestamp;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import parley.proto.v1.GetPostRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UpdatePostRequest;

/**
 * Sends one edit together with the version of the post that it replaces. The client repeats a call
 * at another frontend if the first one stalls. Without the version, the first attempt could arrive
 * after a later edit, and undo it.
 */
record PostEdit(GrpcParleyClient client, UpdatePostRequest request) {

  CompletableFuture<PostDetails> send() {
    return version().thenCompose(this::replace);
  }

  /** Replaces a version. If another edit wins while this call waits, it replaces that one. */
  private CompletableFuture<PostDetails> replace(Optional<Timestamp> version) {
    UpdatePostRequest.Builder edit = request.toBuilder();
    version.ifPresent(edit::setReplaces);
    CompletableFuture<PostDetails> sent =
        client.call(ParleyGrpc.getUpdatePostMethod(), edit.build(), Messages.Received::new);
    return sent.exceptionallyCompose(failure ->
        ParleyException.Kind.REFUSED.isOf(failure)
            ? version().thenCompose(newest -> newest.equals(version) ? sent : replace(newest))
            : sent);
  }

  /** Reads the post's version; empty if there is no such post, which the edit then reports. */
  private CompletableFuture<Optional<Timestamp>> version() {
    return client.call(
        ParleyGrpc.getGetPostMethod(),
        GetPostRequest.newBuilder().setIndex(request.getIndex()).build(),
        post -> Optional.of(post.hasEditTime() ? post.getEditTime() : post.getCreateTime()),
        GrpcParleyClient.instead(Status.Code.NOT_FOUND, Optional.empty()));
  }
}
