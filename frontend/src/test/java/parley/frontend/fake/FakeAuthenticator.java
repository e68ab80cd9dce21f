package parley.frontend.fake;

import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import com.google.common.primitives.Longs;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import parley.proto.v1.ParleyGrpc;

/**
 * An authenticator app whose clock is that of a {@link FakeStore}.
 *
 * @param secret in Base32
 * @param recoveryCodes those that its setup has returned
 */
public record FakeAuthenticator(FakeStore store, String secret, List<String> recoveryCodes) {
  /** Turns on one-time codes for the client's user. This uses up the code of the step before. */
  public static FakeAuthenticator setUp(FakeStore store, ParleyClient client, String user) {
    if (store.timeMs() == 0) {
      throw new IllegalStateException("set the store's time before the user signs in");
    }
    String request = "user: '%s'".formatted(user);
    String secret =
        client.call(ParleyGrpc.getCreateAuthenticatorSecretMethod(), request).getSecret();
    String code = new FakeAuthenticator(store, secret, List.of()).code(-1);
    String confirmed = request + " secret: '%s' code: '%s'".formatted(secret, code);
    return new FakeAuthenticator(
        store,
        secret,
        client.call(ParleyGrpc.getSetAuthenticatorMethod(), confirmed).getRecoveryCodesList());
  }

  /** Returns the code that the app shows now. */
  public String code() {
    return code(0);
  }

  /** Returns the code of an app whose clock is off by some steps of 30 seconds. */
  public String code(int stepsAhead) {
    byte[] mac =
        Hashing.hmacSha1(BaseEncoding.base32().decode(secret))
            .hashBytes(Longs.toByteArray(store.timeMs() / 30_000 + stepsAhead))
            .asBytes();
    int number = ByteBuffer.wrap(mac).getInt(mac[19] & 15) & Integer.MAX_VALUE;
    return String.format(Locale.ROOT, "%06d", number % 1_000_000);
  }

  /** Returns six digits that the hosts do not accept now. */
  public String wrongCode() {
    List<String> right = List.of(code(-1), code(0), code(1));
    return List.of("111111", "222222", "333333", "444444").stream()
        .filter(code -> !right.contains(code))
        .findFirst()
        .orElseThrow();
  }

  /** Waits until the app shows another code, and returns it. */
  public String nextCode() {
    store.setTime(store.timeMs() + 30_000);
    Simulation.advance(Duration.ofSeconds(1));
    return code();
  }
}
