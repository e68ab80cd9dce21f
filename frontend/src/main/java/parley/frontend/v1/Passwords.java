package parley.frontend.v1;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;

/**
 * Hashes passwords, and compares them with hashes. Both are slow on purpose. So this runs on a few
 * threads beside the loop, whose queue is limited. The loop calls all methods.
 */
final class Passwords {
  private static final int BYTES_MIN = 8;

  /** Bcrypt ignores further bytes. */
  private static final int BYTES_MAX = 72;

  /** One hash takes about 50 ms on a machine of 2020. */
  private static final int COST = 10;

  /** The hash for users without a password, so that refusing them takes as long. */
  private static final String NOBODYS =
      "$2a$10$N9qo8uLOickgx2ZMRZoMyeIjZAgcfl7p92ldGxad68LJZdL17lhWy";

  private static final int WAITING_MAX = 100;
  private static final int IDLE_S = 10;

  private static final Pattern SPACE = Pattern.compile("\\p{Zs}");

  private final Executor loop;
  private final ThreadPoolExecutor threads;

  /**
   * @param loop takes the results
   */
  Passwords(Executor loop) {
    this.loop = loop;
    // Leave half of the processors to posts.
    int count = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    this.threads =
        new ThreadPoolExecutor(
            count,
            count,
            IDLE_S,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING_MAX),
            task -> {
              Thread thread = new Thread(task, "passwords");
              thread.setDaemon(true);
              return thread;
            });
    threads.allowCoreThreadTimeOut(true);
  }

  /** Refuses a value that cannot be anybody's password. */
  static void checkGiven(String field, String password) throws InvalidInput {
    if (password.isEmpty()) {
      throw new InvalidInput(field, "the %s is empty".formatted(field));
    }
    if (spellings(password).findAny().isEmpty()) {
      throw tooLong(field, prepare(password));
    }
  }

  /**
   * Refuses a value that cannot be a new password.
   *
   * @param required whether the user needs a password; if not, an empty value stands for none
   */
  static void check(String field, String password, boolean required) throws InvalidInput {
    int bytes = bytes(prepare(password)).length;
    if (bytes > BYTES_MAX) {
      throw tooLong(field, prepare(password));
    }
    if (bytes == 0 && required) {
      throw missing(field);
    }
    if (bytes != 0 && bytes < BYTES_MIN) {
      throw new InvalidInput(
          field, "the %s is too short: use at least %d characters".formatted(field, BYTES_MIN));
    }
  }

  /** Returns the error for an empty password where the user needs one. */
  static InvalidInput missing(String field) {
    return new InvalidInput(field, "the %s is empty; here every user needs one".formatted(field));
  }

  private static InvalidInput tooLong(String field, String password) {
    return new InvalidInput(
        field,
        "the %s is too long: it has %d bytes, and the limit is %d"
            .formatted(field, bytes(password).length, BYTES_MAX));
  }

  private static byte[] bytes(String password) {
    return password.getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Returns the same text however a device encodes what the user types: some send "ü" as two
   * characters. These are the mappings of the profile OpaqueString (RFC 8265). Unlike there, no
   * character is refused, because people have emoji in their passwords.
   */
  private static String prepare(String password) {
    return Normalizer.normalize(SPACE.matcher(password).replaceAll(" "), Normalizer.Form.NFC);
  }

  /**
   * Returns what the user's hash can be made of. Older releases hashed the characters that the
   * device had sent, composed or not.
   */
  private static Stream<byte[]> spellings(String password) {
    return Stream.of(
            prepare(password), password, Normalizer.normalize(password, Normalizer.Form.NFD))
        .distinct()
        .map(Passwords::bytes)
        .filter(bytes -> bytes.length <= BYTES_MAX);
  }

  /** Makes the hash of a new password. It is empty for an empty password. */
  void hash(UnaryCall<?, ?> call, String password, Consumer<String> then) {
    if (password.isEmpty()) {
      then.accept("");
      return;
    }
    byte[] bytes = bytes(prepare(password));
    work(
        call,
        () ->
            new String(
                BCrypt.with(LongPasswordStrategies.truncate(BCrypt.Version.VERSION_2A))
                    .hash(COST, bytes),
                StandardCharsets.US_ASCII),
        then);
  }

  /**
   * Compares a password with a hash.
   *
   * @param hash empty if the user has no password; then every password is wrong
   */
  void verify(UnaryCall<?, ?> call, String password, String hash, Consumer<Boolean> then) {
    byte[] expected = (hash.isEmpty() ? NOBODYS : hash).getBytes(StandardCharsets.US_ASCII);
    BCrypt.Verifyer verifyer =
        BCrypt.verifyer(
            BCrypt.Version.VERSION_2A, LongPasswordStrategies.truncate(BCrypt.Version.VERSION_2A));
    work(
        call,
        () ->
            spellings(password).anyMatch(bytes -> verifyer.verify(bytes, expected).verified)
                && !hash.isEmpty(),
        then);
  }

  private <T> void work(UnaryCall<?, ?> call, Supplier<T> work, Consumer<T> then) {
    try {
      threads.execute(
          () -> {
            T result = work.get();
            loop.execute(
                () -> {
                  if (call.isPending()) {
                    then.accept(result);
                  }
                });
          });
    } catch (RejectedExecutionException e) {
      call.fail(
          Status.RESOURCE_EXHAUSTED.withDescription(
              "this host is busy; try again later, or at another host"));
    }
  }
}
