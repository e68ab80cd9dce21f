package parley.client.v1;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import parley.proto.v1.GetRetentionPreviewRequest;
import parley.proto.v1.GetRetentionRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.ResumeRetentionRequest;
import parley.proto.v1.SetRetentionRequest;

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
