package parley.frontend.v1.factors;

import com.google.common.io.BaseEncoding;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import parley.frontend.call.Write;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.Call;
import parley.log.Command;

/**
 * Issues values that every frontend recognizes for ten minutes, and that nobody else can read,
 * forge or predict. They are not stored, so a stranger's request writes nothing to the log.
 *
 * @param nowMs cluster time
 */
record Challenges(ByteString key, long nowMs) {
  static final long LIFETIME_MS = TimeUnit.MINUTES.toMillis(10);
  static final BaseEncoding BASE64 = BaseEncoding.base64Url().omitPadding();

  private static final int KEY_BYTES = 32;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;

  /** The content of a valid value. */
  record Issued(long timeMs, String text) {}

  /** Reads the cluster's key, and creates one if there is none. Sync first. */
  static Challenges of(Call call) {
    while (true) {
      CommunityView view = call.ask(Reader.HOST, Queries.community(ByteString.EMPTY));
      if (Secrets.isIntact(view.reply().getChallengeKey())) {
        return new Challenges(view.reply().getChallengeKey(), call.services().time().nowMs());
      }
      Command set =
          new Command.SetChallengeKey(
              Secrets.random(KEY_BYTES), view.reply().getChallengeKeyIndex());
      call.submit(Write.of(set).byFrontend()).checkOrConflict();
      call.sync();
    }
  }

  /** Encrypts a text, which may be empty. The result is base64url, and only fits this purpose. */
  String issue(String purpose, String text) {
    ByteString nonce = Secrets.random(NONCE_BYTES);
    byte[] plain = Bytes.concat(Longs.toByteArray(nowMs), text.getBytes(StandardCharsets.UTF_8));
    byte[] sealed = crypt(Cipher.ENCRYPT_MODE, purpose, nonce, plain).orElseThrow();
    return BASE64.encode(Bytes.concat(nonce.toByteArray(), sealed));
  }

  /** Opens a value; empty if it is forged or expired, or has another purpose. */
  Optional<Issued> open(String purpose, String value) {
    ByteString bytes =
        BASE64.canDecode(value) ? ByteString.copyFrom(BASE64.decode(value)) : ByteString.EMPTY;
    if (bytes.size() < NONCE_BYTES + TAG_BYTES) {
      return Optional.empty();
    }
    byte[] sealed = bytes.substring(NONCE_BYTES).toByteArray();
    return crypt(Cipher.DECRYPT_MODE, purpose, bytes.substring(0, NONCE_BYTES), sealed)
        .map(ByteBuffer::wrap)
        .map(plain -> new Issued(plain.getLong(), StandardCharsets.UTF_8.decode(plain).toString()))
        .filter(issued -> Math.abs(nowMs - issued.timeMs) < LIFETIME_MS);
  }

  private Optional<byte[]> crypt(int mode, String purpose, ByteString nonce, byte[] input) {
    try {
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(
          mode,
          new SecretKeySpec(key.toByteArray(), "AES"),
          new GCMParameterSpec(Byte.SIZE * TAG_BYTES, nonce.toByteArray()));
      cipher.updateAAD(purpose.getBytes(StandardCharsets.UTF_8));
      return Optional.of(cipher.doFinal(input));
    } catch (AEADBadTagException e) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has AES-GCM", e);
    }
  }
}
