package parley.frontend.replicas;

import com.google.common.collect.Iterables;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import parley.proto.store.RecordsReply;

/** The records of some owners, all with the same kind and key. */
public record RecordPage(RecordsReply reply) {
  public Map<String, RecordsReply.Record> byOwner() {
    Map<String, RecordsReply.Record> found = new HashMap<>();
    for (int i = 0; i < reply.getOwnersCount(); i++) {
      found.put(reply.getOwners(i), reply.getRecords(i));
    }
    return found;
  }

  /** Returns the owner after whom the next page begins; empty on the last page. */
  public Optional<String> resumeAfter() {
    return reply.getMoreOwners()
        ? Optional.of(Iterables.getLast(reply.getOwnersList()))
        : Optional.empty();
  }
}
