package parley.frontend.replicas;

import java.util.Map;
import java.util.Optional;

/**
 * The records of some owners, all with the same kind and key.
 *
 * @param resumeAfter the owner after whom the next page begins; empty on the last page
 */
public record RecordPage(Map<String, UserRecord> byOwner, Optional<String> resumeAfter) {}
