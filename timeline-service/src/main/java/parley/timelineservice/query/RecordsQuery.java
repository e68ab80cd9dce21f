package parley.timelineservice.query;

import com.google.protobuf.ByteString;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import parley.log.Command;
import parley.log.Deed;
import parley.log.RecordKind;
import parley.proto.store.RecordsReply;
import parley.proto.store.RecordsRequest;
import parley.proto.v1.Preferences;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.records.Records;

/**
 * Answers one request for an owner's records, or for the owners of a key.
 *
 * @param visibility has the owner as its viewer
 */
record RecordsQuery(RecordsRequest request, Records records, Visibility visibility) {
  private static final int KEYS_MAX = 10_000;
  private static final int PAGE_RECORDS_MAX = 1_000;
  private static final int PAGE_BYTES_MAX = 2 << 20;

  /** Replaces preferences that an old backup has lost. The defaults would widen the audience. */
  private static final ByteString NARROWEST_AUDIENCE =
      Preferences.newBuilder()
          .setFollowersOnly(true)
          .setUnlisted(true)
          .setLimitNewTalks(true)
          .build()
          .toByteString();

  RecordsReply answer() {
    if (request.getOwner().isEmpty()) {
      return owners();
    }
    if (request.getKeysCount() > KEYS_MAX) {
      throw QueryException.invalid(
          "the request has %d keys; the limit is %d".formatted(request.getKeysCount(), KEYS_MAX));
    }
    Set<Long> keys = Set.copyOf(request.getKeysList());
    RecordsReply.Builder reply = RecordsReply.newBuilder();
    for (int kind : new LinkedHashSet<>(request.getKindsList())) {
      if (visibility.mayRead(known(kind))) {
        for (Records.Stored stored : records.of(request.getOwner(), kind)) {
          if (keys.isEmpty() || keys.contains(stored.put().key())) {
            reply.addRecords(message(stored));
          }
        }
      }
    }
    return reply.build();
  }

  private static RecordsReply.Record.Builder message(Records.Stored stored) {
    return RecordsReply.Record.newBuilder()
        .setIndex(stored.index())
        .setKind(stored.put().kind())
        .setKey(stored.put().key())
        .setValue(valueOf(stored.put()));
  }

  private static ByteString valueOf(Command.Put put) {
    ByteString value = put.content();
    boolean isErased = value.isEmpty() && put.bytes() > 0;
    return isErased && put.kind() == RecordKind.PREFERENCES.number() ? NARROWEST_AUDIENCE : value;
  }

  /** Refuses an unknown kind, because an empty answer would look as if the records were lost. */
  private static RecordKind known(int kind) {
    return RecordKind.of(kind)
        .orElseThrow(() ->
            QueryException.invalid("record kind %d is unknown; upgrade this host".formatted(kind)));
  }

  private RecordsReply page(RecordKind kind, long key) {
    int limit = Math.min(PAGE_RECORDS_MAX, PAGE_BYTES_MAX / Math.max(1, kind.valueBytesMax()));
    RecordsReply.Builder reply = RecordsReply.newBuilder();
    records
        .page(kind.number(), key, request.getAfterOwner(), limit)
        .forEach((owner, stored) -> reply.addOwners(owner).addRecords(message(stored)));
    return reply.setMoreOwners(reply.getOwnersCount() == limit).build();
  }

  private RecordsReply owners() {
    if (request.getKindsCount() != 1 || request.getKeysCount() > 1) {
      throw QueryException.invalid(
          "a request without an owner needs exactly one kind and at most one key");
    }
    if (!Deed.isHost(request.getCaller())) {
      return RecordsReply.getDefaultInstance();
    }
    int kind = request.getKinds(0);
    if (request.getWithRecords() && request.getKeysCount() == 1) {
      return page(known(kind), request.getKeys(0));
    }
    String after = request.getAfterOwner();
    List<String> owners =
        request.getKeysCount() == 0
            ? records.owners(kind, after, TimelineQueries.MAX_NAMES)
            : records.owners(kind, request.getKeys(0), after, TimelineQueries.MAX_NAMES);
    return RecordsReply.newBuilder()
        .addAllOwners(owners)
        .setMoreOwners(owners.size() == TimelineQueries.MAX_NAMES)
        .build();
  }
}
