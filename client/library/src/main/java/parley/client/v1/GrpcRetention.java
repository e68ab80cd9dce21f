package parley.client.v1;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import parley.proto.v1.DeleteUserRequest;
import parley.proto.v1.GetRetentionPreviewRequest;
import parley.proto.v1.GetRetentionRequest;
import parley.proto.v1.ListPendingDeletionsRequest;
import parley.proto.v1.ListPendingDeletionsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.ResumeRetentionRequest;
import parley.proto.v1.SetRetentionRequest;
import parley.proto.v1.UndoDeletionRequest;
import parley.proto.v1.UndoDeletionResponse;

/** Makes the calls about retention. */
record GrpcRetention(GrpcParleyClient client) implements Retention {

  @Override
  public CompletableFuture<Rules> rules(String group) {
    return client.call(
        ParleyGrpc.getGetRetentionMethod(),
        GetRetentionRequest.newBuilder().setGroup(group).build(),
        GrpcRetention::decode);
  }

  @Override
  public CompletableFuture<Preview> preview(String group, int days) {
    return client.call(
        ParleyGrpc.getGetRetentionPreviewMethod(),
        GetRetentionPreviewRequest.newBuilder().setGroup(group).setDays(days).build(),
        totals ->
            new Preview(
                totals.getPosts(),
                totals.getMessages(),
                totals.getFiles(),
                totals.getPinnedPosts(),
                totals.getIncomplete(),
                Instant.ofEpochSecond(totals.getNow().getSeconds())));
  }

  @Override
  public CompletableFuture<Rules> set(String group, int days) {
    return client.call(
        ParleyGrpc.getSetRetentionMethod(),
        SetRetentionRequest.newBuilder().setGroup(group).setDays(days).build(),
        GrpcRetention::decode);
  }

  @Override
  public CompletableFuture<Rules> resume() {
    return client.call(
        ParleyGrpc.getResumeRetentionMethod(),
        ResumeRetentionRequest.getDefaultInstance(),
        GrpcRetention::decode);
  }

  @Override
  public CompletableFuture<Void> deleteUserLater(String name) {
    DeleteUserRequest request = DeleteUserRequest.newBuilder().setName(name).setWait(true).build();
    return client.call(ParleyGrpc.getDeleteUserMethod(), request, done -> null);
  }

  @Override
  public CompletableFuture<Page<PendingDeletion>> pendingDeletions(PageRequest page) {
    return client.call(
        ParleyGrpc.getListPendingDeletionsMethod(),
        ListPendingDeletionsRequest.newBuilder()
            .setPageSize(page.size())
            .setPageToken(page.token())
            .build(),
        GrpcRetention::decodePage);
  }

  @Override
  public CompletableFuture<Boolean> undoDeletion(String name) {
    return client.call(
        ParleyGrpc.getUndoDeletionMethod(),
        UndoDeletionRequest.newBuilder().setName(name).build(),
        UndoDeletionResponse::getChanged);
  }

  private static Page<PendingDeletion> decodePage(ListPendingDeletionsResponse page) {
    return new Page<>(
        page.getDeletionsList().stream()
            .map(one ->
                new PendingDeletion(
                    one.getName(),
                    one.getGroup(),
                    one.getBy(),
                    one.getPendingMinutes(),
                    one.getErasing(),
                    page.getSuspensionValue() != 0))
            .toList(),
        Optional.of(page.getNextPageToken()).filter(token -> !token.isEmpty()));
  }

  private static Rules decode(parley.proto.v1.Retention message) {
    return new Rules(
        decodeRule(message.getCommunity()),
        message.hasGroup() ? Optional.of(decodeRule(message.getGroup())) : Optional.empty(),
        switch (message.getSuspension()) {
          case SUSPENSION_UNSPECIFIED -> Optional.empty();
          case RESTORE -> Optional.of(Suspension.RESTORE);
          case CLOCK_JUMP, UNRECOGNIZED -> Optional.of(Suspension.CLOCK_JUMP);
        });
  }

  private static Rule decodeRule(parley.proto.v1.Retention.Rule rule) {
    return new Rule(rule.getDays(), rule.getPendingDays(), rule.getPendingMinutes());
  }
}
