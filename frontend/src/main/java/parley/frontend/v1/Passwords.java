package parley.frontend.v1;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.OpenCalls;
import parley.frontend.call.UnaryCall;
import parley.frontend.loop.Platform;
import parley.log.EntryCodec;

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

  private static final Pattern SPACE = Pattern.compile("\\p{Zs}");

  /** The distance from a visible ASCII character to its full-width form. */
  private static final int FULL_WIDTH_OFFSET = 'Ａ' - 'A';

  private final PasswordQueue queue;

  /**
   * @param loop takes the results
   */
  Passwords(Platform platform, Executor loop) {
    // Leave half of the processors to posts.
    int parallelism = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    this.queue =
        new PasswordQueue(
            loop, platform.newPool("passwords", parallelism, parallelism), parallelism);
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
    if (toHash(password, true).isEmpty()) {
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

  /** Also maps full-width letters, half-width kana and ligatures to their plain forms. */
  private static String fold(String password) {
    return Normalizer.normalize(prepare(password), Normalizer.Form.NFKC);
  }

  /** Returns a text as a Japanese input method types it. */
  private static String widen(String password) {
    StringBuilder wide = new StringBuilder();
    password
        .chars()
        .forEach(c -> wide.append((char) (c > ' ' && c <= '~' ? c + FULL_WIDTH_OFFSET : c)));
    return wide.toString();
  }

  /**
   * Returns the bytes to hash for a new password; empty if it is too long. Folding can shorten a
   * text or lengthen it, so this takes the other form if the preferred one does not fit.
   */
  private static Optional<byte[]> toHash(String password, boolean prefersFolded) {
    return (prefersFolded
            ? fitting(fold(password), prepare(password))
            : fitting(prepare(password), fold(password)))
        .findFirst();
  }

  /**
   * Returns what the user's hash can be made of. Older releases did not fold passwords, and the
   * oldest hashed the characters that the device had sent. The result does not depend on the
   * account, so the time of a refusal reveals nothing about it.
   */
  private static Stream<byte[]> spellings(String password) {
    String folded = fold(password);
    return fitting(
        folded,
        prepare(password),
        password,
        Normalizer.normalize(password, Normalizer.Form.NFD),
        widen(folded));
  }

  private static Stream<byte[]> fitting(String... spellings) {
    return Stream.of(spellings)
        .distinct()
        .map(Passwords::bytes)
        .filter(bytes -> bytes.length <= BYTES_MAX);
  }

  /**
   * Makes the hash of a password that has passed {@link #check}. It is empty for an empty password.
   *
   * @param logFormat the newest format that all hosts know
   */
  void hash(UnaryCall<?, ?> call, String password, int logFormat, Consumer<String> then) {
    if (password.isEmpty()) {
      then.accept("");
      return;
    }
    // Releases before this format do not fold, so their hosts would refuse the password as typed.
    byte[] bytes = toHash(password, logFormat >= EntryCodec.SAFEGUARD_FORMAT).orElseThrow();
    work(
        call,
        () -> true,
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
   * @param mayStart asked when the comparison is about to start; must end the call if it says no
   */
  void verify(
      UnaryCall<?, ?> call,
      String password,
      String hash,
      BooleanSupplier mayStart,
      Consumer<Boolean> then) {
    byte[] expected = (hash.isEmpty() ? NOBODYS : hash).getBytes(StandardCharsets.US_ASCII);
    BCrypt.Verifyer verifyer =
        BCrypt.verifyer(
            BCrypt.Version.VERSION_2A, LongPasswordStrategies.truncate(BCrypt.Version.VERSION_2A));
    work(
        call,
        mayStart,
        () ->
            spellings(password).anyMatch(bytes -> verifyer.verify(bytes, expected).verified)
                && !hash.isEmpty(),
        then);
  }

  private <T> void work(
      UnaryCall<?, ?> call, BooleanSupplier mayStart, Supplier<T> work, Consumer<T> then) {
    PasswordQueue.Job job =
        new PasswordQueue.Job(
            () -> call.isPending() && mayStart.getAsBoolean(),
            () -> {
              T result = work.get();
              return () -> {
                if (call.isPending()) {
                  then.accept(result);
                }
              };
            });
    if (!queue.offer(call.address(), job)) {
      call.fail(OpenCalls.TOO_MANY);
    }
  }
}
