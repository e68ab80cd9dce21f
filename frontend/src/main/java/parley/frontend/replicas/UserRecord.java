package parley.frontend.replicas;

import com.google.protobuf.ByteString;
import parley.log.RecordKind;

/**
 * A record as a replica has returned it.
 *
 * @param index the index of its Put; pass it as {@code replaces} to make the next write conditional
 * @param value empty if it was erased: a secret after a restore, or a value that a later command
 *     replaces
 */
public record UserRecord(RecordKind kind, long key, long index, ByteString value) {}
