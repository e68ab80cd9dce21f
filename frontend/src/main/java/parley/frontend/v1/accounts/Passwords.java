package parley.frontend.v1.accounts;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.frontend.call.FairRateLimit;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.OpenCalls;
import parley.frontend.loop.Platform;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.factors.Worker;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.proto.v1.ErrorReason;

/**
 * Hashes passwords, and compares them with hashes. Both are slow on purpose. So this runs on a few
 * threads beside the loop, whose queue is limited. The loop calls all methods.
 */
public final class Passwords implements Worker {
  private static final int BYTES_MIN = 8;

  /** Bcrypt ignores further bytes. */
  private static final int BYTES_MAX = 72;

  private static final Pattern SPACE = Pattern.compile("\\p{Zs}");

  /** The distance from a visible ASCII character to its full-width form. */
  private static final int FULL_WIDTH_OFFSET = 'Ａ' - 'A';

  private final int cost;

  /** The hash for users without a password, so that refusing them takes as long. */
  private final String nobodys;

  private final PasswordQueue queue;
  private final PasswordAttemptLimit attempts = new PasswordAttemptLimit();

  /**
   * @param loop takes the results
   */
  public Passwords(Platform platform, Executor loop) {
    this.cost = platform.passwordCost();
    this.nobodys =
        String.format(
            Locale.ROOT, "$2a$%02d$N9qo8uLOickgx2ZMRZoMyeIjZAgcfl7p92ldGxad68LJZdL17lhWy", cost);
    // Leave half of the processors to posts.
    int parallelism = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    this.queue =
        new PasswordQueue(
            loop, platform.newPool("passwords", parallelism, parallelism), parallelism);
  }

  /** Refuses a value that cannot be anybody's password. */
  static void checkGiven(String field, String password) {
    if (password.isEmpty()) {
      throw new InvalidInput(field, ErrorReason.FIELD_EMPTY, "the %s is empty".formatted(field));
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
  static void check(String field, String password, boolean required) {
    int bytes = bytes(prepare(password)).length;
    if (toHash(password).isEmpty()) {
      throw tooLong(field, prepare(password));
    }
    if (bytes == 0 && required) {
      throw missing(field);
    }
    if (bytes != 0 && bytes < BYTES_MIN) {
      throw new InvalidInput(
          field,
          ErrorReason.PASSWORD_TOO_SHORT,
          "the {} is too short: use at least {limit} characters",
          field,
          BYTES_MIN);
    }
  }

  /** Returns the error for an empty password where the user needs one. */
  static InvalidInput missing(String field) {
    return new InvalidInput(
        field,
        ErrorReason.FIELD_EMPTY,
        "the %s is empty; here every user needs one".formatted(field));
  }

  private static InvalidInput tooLong(String field, String password) {
    return new InvalidInput(
        field,
        ErrorReason.TOO_MANY_BYTES,
        "the {} is too long: it has {size} bytes, and the limit is {limit}",
        field,
        bytes(password).length,
        BYTES_MAX);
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
   * text or lengthen it, so this takes the unfolded form if the folded one does not fit.
   */
  private static Optional<byte[]> toHash(String password) {
    return fitting(fold(password), prepare(password)).findFirst();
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

  /** Returns a spelling of at most 72 bytes for a password that has passed {@link #checkGiven}. */
  static String shorten(String password) {
    return fitting(
            password,
            prepare(password),
            Normalizer.normalize(password, Normalizer.Form.NFD),
            fold(password))
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .findFirst()
        .orElseThrow();
  }

  private static Stream<byte[]> fitting(String... spellings) {
    return Stream.of(spellings)
        .distinct()
        .map(Passwords::bytes)
        .filter(bytes -> bytes.length <= BYTES_MAX);
  }

  /** Returns the hash of a password that has passed {@link #check}; empty for an empty password. */
  String hash(Call call, String password) {
    if (password.isEmpty()) {
      return "";
    }

    byte[] bytes = toHash(password).orElseThrow();
    BCrypt.Hasher hasher = BCrypt.with(LongPasswordStrategies.truncate(BCrypt.Version.VERSION_2A));
    return new String(run(call, () -> hasher.hash(cost, bytes)), StandardCharsets.US_ASCII);
  }

  /**
   * Fails unless the caller may act as a protected user, and knows the password. An account with
   * single sign-on needs none.
   */
  public void confirm(Call call, NamedUser user, String password) {
    if (!password.isEmpty()) {
      checkGiven("password", password);
    }
    call.sync();
    PrivateAccount account = call.actAs(user);
    if (!account.isProtected()) {
      throw SignInMethods.NO_PASSWORD;
    }
    if (!account.isLinked()) {
      checkGiven("password", password);
      if (verify(call, user.name(), password).isEmpty()) {
        throw SignInMethods.WRONG;
      }
    }
  }

  /**
   * Returns the user's account if the password is right. A wrong one counts against the limits of
   * attempts.
   */
  Optional<PrivateAccount> verify(Call call, String name, String password) {
    call.sync();
    PrivateAccount account = call.account(name).orElse(PrivateAccount.NOBODYS);
    PasswordAttemptLimit.Account target = PasswordAttemptLimit.Account.of(name, account.password());
    if (!work(
        call,
        () -> beginAttempt(call, target),
        () -> matches(password, account.isLinked() ? "" : account.password()))) {
      return Optional.empty();
    }
    attempts.wasRight(target, call.unary().address(), call.services().platform().nanoTime());
    return Optional.of(account);
  }

  /**
   * Counts an attempt, or ends the call and returns false. This runs when bcrypt starts, so calls
   * that wait in its queue, or that a busy host refuses, do not count as wrong.
   */
  private boolean beginAttempt(Call call, PasswordAttemptLimit.Account target) {
    long waitS =
        attempts.begin(target, call.unary().address(), call.services().platform().nanoTime());
    if (waitS > 0) {
      call.fail(
          FairRateLimit.refusal(
              ErrorReason.TOO_MANY_WRONG_PASSWORDS, "too many wrong passwords", waitS));
    }
    return waitS == 0;
  }

  private boolean matches(String password, String hash) {
    byte[] expected = (hash.isEmpty() ? nobodys : hash).getBytes(StandardCharsets.US_ASCII);
    BCrypt.Verifyer verifyer =
        BCrypt.verifyer(
            BCrypt.Version.VERSION_2A, LongPasswordStrategies.truncate(BCrypt.Version.VERSION_2A));
    return spellings(password).anyMatch(bytes -> verifyer.verify(bytes, expected).verified)
        && !hash.isEmpty();
  }

  @Override
  public <T> T run(Call call, Supplier<T> work) {
    return work(call, () -> true, work);
  }

  private <T> T work(Call call, BooleanSupplier mayStart, Supplier<T> work) {
    return call.await(then -> {
      PasswordQueue.Job job =
          new PasswordQueue.Job(
              () -> call.isPending() && mayStart.getAsBoolean(),
              () -> {
                try {
                  T result = work.get();
                  return () -> then.accept(result);
                } catch (RuntimeException | StackOverflowError e) {
                  return () -> call.onThrown(e);
                }
              });
      if (!queue.offer(call.unary().address(), job)) {
        call.fail(OpenCalls.TOO_MANY);
      }
    });
  }
}
