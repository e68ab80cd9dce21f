package parley.frontend.v1.factors;

import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.Call;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.Outcome;

/**
 * Issues values that every frontend recognizes for ten minutes, and that nobody else can forge or
 * predict. They are not stored, so a stranger's request writes nothing to the log.
 *
 * @param nowMs cluster time
 */
record Challenges(ByteString key, long nowMs) {
  static final long LIFETIME_MS = TimeUnit.MINUTES.toMillis(10);
  static final BaseEncoding BASE64 = BaseEncoding.base64Url().omitPadding();

  private static final int KEY_BYTES = 32;
  private static final int NONCE_BYTES = 16;
  private static final int SIGNED_BYTES = Long.BYTES + NONCE_BYTES;

  /** Reads the cluster's key, and creates one if there is none. Sync first. */
  static Challenges of(Call call) {
    while (true) {
      CommunityView view =
          call.ask(
              Reader.HOST,
              (replica, then) -> replica.community(ByteString.EMPTY, call.asOf(), then));
      if (Secrets.isIntact(view.signingKey())) {
        return new Challenges(view.signingKey(), call.services().time().nowMs());
      }
      Command set = new Command.SetSigningKey(Secrets.random(KEY_BYTES), view.signingKeyIndex());
      call.submitAsFrontend(GroupRef.NONE, set).check(Outcome.OUT_OF_SEQUENCE);
      call.sync();
    }
  }

  /** Returns a new value in base64url, which is valid only for this purpose. */
  String issue(String purpose) {
    ByteString signed =
        ByteString.copyFrom(Longs.toByteArray(nowMs)).concat(Secrets.random(NONCE_BYTES));
    return BASE64.encode(signed.concat(ByteString.copyFrom(mac(purpose, signed))).toByteArray());
  }

  /** Returns when a value was issued; empty if it is forged or expired, or has another purpose. */
  OptionalLong issuedMs(String purpose, String value) {
    if (!BASE64.canDecode(value)) {
      return OptionalLong.empty();
    }
    ByteString bytes = ByteString.copyFrom(BASE64.decode(value));
    if (bytes.size() <= SIGNED_BYTES
        || !MessageDigest.isEqual(
            mac(purpose, bytes.substring(0, SIGNED_BYTES)),
            bytes.substring(SIGNED_BYTES).toByteArray())) {
      return OptionalLong.empty();
    }
    long issuedMs = bytes.asReadOnlyByteBuffer().getLong();
    return Math.abs(nowMs - issuedMs) < LIFETIME_MS
        ? OptionalLong.of(issuedMs)
        : OptionalLong.empty();
  }

  private byte[] mac(String purpose, ByteString signed) {
    return Hashing.hmacSha256(key.toByteArray())
        .newHasher()
        .putBytes(signed.toByteArray())
        .putString(purpose, StandardCharsets.UTF_8)
        .hash()
        .asBytes();
  }
}
