package parley.frontend.v1.scheduled;

import java.util.Comparator;
import java.util.List;
import parley.frontend.call.Destination;
import parley.frontend.replicas.IndexedPost;
import parley.frontend.replicas.UserRecord;
import parley.frontend.v1.pages.PostMapping;
import parley.log.Command;
import parley.log.More;
import parley.log.RecordKind;
import parley.log.ScheduledPosts;
import parley.proto.records.StoredPost;
import parley.proto.v1.ScheduledPost;
import parley.proto.v1.ScheduledPost.Failure;

/**
 * One version of a scheduled post's record. Its commands take effect only if that version is still
 * current.
 *
 * @param index the index of the version's Put; 0 for a new record
 */
record PendingPost(String author, long key, long index, StoredPost value) {
  /** Decodes records, the earliest post first. */
  static List<PendingPost> of(String author, List<UserRecord> records) {
    return records.stream()
        .flatMap(
            stored ->
                ScheduledPosts.decode(stored.value()).stream()
                    .map(value -> new PendingPost(author, stored.key(), stored.index(), value)))
        .sorted(Comparator.comparingLong(PendingPost::dueMs).thenComparingLong(PendingPost::id))
        .toList();
  }

  long id() {
    return value.getId() == 0 ? index : value.getId();
  }

  long dueMs() {
    return value.getDueMs();
  }

  Destination destination() {
    return new Destination(ScheduledPosts.groupOf(value), value.getAnnounce());
  }

  PendingPost movedTo(long dueMs, long cluster) {
    return with(
        value.toBuilder().setDueMs(dueMs).setCluster(cluster).clearFailure().clearFailureMs());
  }

  PendingPost failed(Failure failure, long nowMs) {
    return with(value.toBuilder().setFailure(failure.getNumber()).setFailureMs(nowMs));
  }

  /** Returns a version that is at least as large as any later one. */
  PendingPost largest() {
    return new PendingPost(author, key, Long.MAX_VALUE, value)
        .movedTo(-1, -1)
        .failed(Failure.RESTORED, -1);
  }

  private PendingPost with(StoredPost.Builder changed) {
    return new PendingPost(author, key, index, changed.setId(id()).build());
  }

  Command.Put put() {
    return RecordKind.SCHEDULED_POST.put(author, key, value.toByteString(), index);
  }

  Command.Drop drop(boolean keepsPictures) {
    return new Command.Drop(author, RecordKind.SCHEDULED_POST.number(), key, index, keepsPictures);
  }

  /** Returns the post that consumes the record. Its poll starts at this cluster time. */
  Command.Post post(long nowMs) {
    More more = More.decode(value.getMore());
    return new Command.Post(
            author, value.getText(), 0, 0, false, Command.PostKey.ofScheduled(key, index))
        .with(more.poll().map(poll -> more.withPoll(poll.delayedBy(nowMs))).orElse(more));
  }

  ScheduledPost encode() {
    Command.Post preview = value.getAnnounce() ? post(dueMs()).asAnnouncement() : post(dueMs());
    return ScheduledPost.newBuilder()
        .setId(id())
        .setPublishTime(PostMapping.time(dueMs()))
        .setPost(PostMapping.encode(new IndexedPost(0, preview, destination().group())))
        .setFailureValue(value.getFailure())
        .build();
  }
}
