package parley.frontend.mail;

import com.google.protobuf.ByteString;
import java.util.Optional;
import parley.frontend.background.HostSteps;
import parley.log.RecordKind;
import parley.log.StoredValues;
import parley.proto.records.MailJob;
import parley.proto.records.MailRequests;
import parley.proto.store.RecordsReply;

/** Erases the address and the code of a pending verification when it expires. */
public final class Verifications {
  /** The key of {@link MailRequests} among the records of {@link RecordKind#MAIL_STATE}. */
  public static final long REQUESTS_KEY = 1;

  private Verifications() {}

  /** Returns whether a verification is pending, and has neither expired nor been restored. */
  public static boolean isLive(MailRequests requests, long cluster, long nowMs) {
    return requests.getPending().getCluster() == cluster
        && nowMs < requests.getPending().getUntilMs();
  }

  /**
   * Erases a user's verification if it has expired, or else returns the milliseconds until it does.
   * The log refuses the write if the record has changed or the user is suspended, so call this
   * again after each change of either. Blocks.
   */
  static Optional<Long> expire(HostSteps host, String user) {
    Optional<RecordsReply.Record> stored = host.record(user, RecordKind.MAIL_STATE, REQUESTS_KEY);
    MailRequests requests = decode(stored);
    if (requests.getPending().getAddress().isEmpty()) {
      return Optional.empty();
    }
    long nowMs = host.nowMs();
    if (isLive(requests, host.cluster(), nowMs)) {
      return Optional.of(requests.getPending().getUntilMs() - nowMs);
    }
    MailRequests erased = requests.toBuilder().setPending(MailJob.getDefaultInstance()).build();
    host.submit(
        RecordKind.MAIL_STATE.put(
            user, REQUESTS_KEY, erased.toByteString(), stored.orElseThrow().getIndex()));
    return Optional.empty();
  }

  static boolean isPending(RecordsReply.Record stored) {
    return !decode(Optional.of(stored)).getPending().getAddress().isEmpty();
  }

  /** Decodes the record under {@link #REQUESTS_KEY}. A missing one has no fields. */
  public static MailRequests decode(Optional<RecordsReply.Record> stored) {
    return StoredValues.decode(
        MailRequests.parser(), stored.map(RecordsReply.Record::getValue).orElse(ByteString.EMPTY));
  }
}
