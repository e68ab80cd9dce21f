package parley.log;

import com.google.protobuf.ByteString;

/**
 * Identifies a link in the replicated state, which knows no types of the wire.
 *
 * @param sha256 of the link's code and the cluster's identity; empty for no link
 */
public record LinkDigest(ByteString sha256) {}
