package parley.frontend.v1.steps;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import parley.frontend.call.Destination;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Write;
import parley.frontend.replicas.Queries;
import parley.log.Command;
import parley.log.More;
import parley.log.Picture;
import parley.log.Poll;
import parley.log.RecordKind;
import parley.log.ScheduledPosts;
import parley.proto.records.StoredPost;
import parley.proto.store.RecordsReply;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ScheduledPost.Failure;

/**
 * One version of a scheduled post's record. Its commands take effect only if that version is still
 * current.
 *
 * @param index the index of the version's Put; 0 for a new record
 */
public record PendingPost(String author, long key, long index, StoredPost value) {
  private static final RecordKind KIND = RecordKind.SCHEDULED_POST;

  /** Reads the records with these keys, or all for none. The caller has the author's token. */
  public static List<PendingPost> read(Call call, String author, List<Long> keys) {
    return of(author, call.ask(Queries.records(author, List.of(KIND), keys)));
  }

  /** Decodes records, the earliest post first. */
  public static List<PendingPost> of(String author, List<RecordsReply.Record> records) {
    return records.stream()
        .flatMap(stored ->
            ScheduledPosts.decode(stored.getValue()).stream()
                .map(value -> new PendingPost(author, stored.getKey(), stored.getIndex(), value)))
        .sorted(Comparator.comparingLong(PendingPost::dueMs).thenComparingLong(PendingPost::id))
        .toList();
  }

  public long id() {
    return value.getId() == 0 ? index : value.getId();
  }

  public long dueMs() {
    return value.getDueMs();
  }

  public Destination destination() {
    return new Destination(ScheduledPosts.groupOf(value), value.getAnnounce());
  }

  public PendingPost movedTo(long dueMs, long cluster) {
    return with(
        value.toBuilder().setDueMs(dueMs).setCluster(cluster).clearFailure().clearFailureMs());
  }

  /** Returns the cluster time at which the post's sheet ends; empty without a sheet. */
  public Optional<Long> sheetEndsMs() {
    return more().poll().filter(it -> it.sheet().isPresent()).map(it -> dueMs() + it.endsMs());
  }

  /** The record holds the sheet's duration from its due time. */
  public PendingPost withSheetEnd(long endsMs) {
    Poll poll = more().poll().orElseThrow().delayedBy(endsMs - sheetEndsMs().orElseThrow());
    return with(value.toBuilder().setMore(more().withPoll(poll).encode()));
  }

  public PendingPost withText(String text, String warning) {
    return with(value.toBuilder().setText(text).setMore(more().withWarning(warning).encode()));
  }

  public PendingPost failed(Failure failure, long nowMs) {
    return with(value.toBuilder().setFailure(failure.getNumber()).setFailureMs(nowMs));
  }

  /** Returns a version that is at least as large as any later one. */
  private PendingPost largest() {
    return new PendingPost(author, key, Long.MAX_VALUE, value)
        .movedTo(-1, -1)
        .failed(Failure.RESTORED, -1);
  }

  private PendingPost with(StoredPost.Builder changed) {
    return new PendingPost(author, key, index, changed.setId(id()).build());
  }

  public Command.Put put() {
    return KIND.put(author, key, value.toByteString(), index);
  }

  public Command.Drop drop(boolean keepsPictures) {
    return new Command.Drop(author, KIND.number(), key, index, keepsPictures);
  }

  /**
   * Returns the post that consumes the record at this cluster time. If that is late, a poll keeps
   * its duration, and a sheet its end, as far as it then lasts the minimum.
   */
  public Command.Post post(long nowMs) {
    More more = more();
    long startMs =
        sheetEndsMs()
            .map(endsMs -> dueMs() + Math.max(0, nowMs + Poll.DURATION_MIN.toMillis() - endsMs))
            .orElse(nowMs);
    return new Command.Post(
            author, value.getText(), 0, 0, false, Command.PostKey.ofScheduled(key, index))
        .with(more.poll().map(poll -> more.withPoll(poll.delayedBy(startMs))).orElse(more));
  }

  /** Returns whether the post shows this upload with another description. */
  public boolean describesOtherwise(Picture picture) {
    return !withDescription(picture).more().equals(more());
  }

  /** Gives the post's picture the description of the same upload. */
  public PendingPost withDescription(Picture picture) {
    List<Picture> pictures =
        more().pictures().stream()
            .map(shown ->
                shown.upload() == picture.upload() ? shown.withAbout(picture.about()) : shown)
            .toList();
    return with(value.toBuilder().setMore(more().withPictures(pictures).encode()));
  }

  public More more() {
    return More.decode(value.getMore());
  }

  /**
   * Fails if the post, or any later version of its record, is too large. The error names the field.
   */
  public void checkSize(Call call, String field) {
    PendingPost largest = largest();
    int bytes = largest.value.getSerializedSize();
    if (bytes > KIND.valueBytesMax()) {
      throw new InvalidInput(
          field,
          ErrorReason.TOO_MANY_BYTES,
          "this needs {size} bytes, and a scheduled post can have {limit}: shorten its texts",
          bytes,
          KIND.valueBytesMax());
    }
    call.checkSize(Write.of(largest.put()).sizedBy(field));
    call.checkSize(Write.of(largest.post(largest.dueMs())).to(destination()).sizedBy(field));
  }
}
