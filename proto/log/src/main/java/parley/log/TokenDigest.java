package parley.log;

import com.google.protobuf.ByteString;

/** Identifies a token in the replicated state, as {@link LinkDigest} does a link. */
public record TokenDigest(ByteString sha256) {}
