package parley.frontend.https;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.Backoff;
import parley.common.FileProblem;
import parley.common.config.Settings;
import parley.frontend.loop.SystemPlatform;

/**
 * Gets a certificate for this host, and renews it in time. The key never leaves the host. Clients
 * see the old certificate until there is a new one.
 */
public final class CertificateRenewal {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);

  private static final int LOOK_S = 1;
  private static final long NEVER = Long.MAX_VALUE;

  /**
   * The next certificate is due when a third of this one's life is left, or a little more. An
   * authority may name another time.
   */
  private static final double LIFE_LEFT = 1 / 3.0;

  private static final double JITTER = 1 / 30.0;

  /**
   * With a wrong clock, each new certificate may look old. This limits how many a host requests.
   */
  private static final int PER_LIFE_MAX = 4;

  /** After five refusals within an hour, Let's Encrypt answers nothing more for a while. */
  private static final long REFUSED_MS = TimeUnit.HOURS.toMillis(2);

  private static final long REFUSED_MS_MAX = TimeUnit.HOURS.toMillis(24);
  private static final long UNREACHABLE_MS = TimeUnit.SECONDS.toMillis(10);
  private static final long UNREACHABLE_MS_MAX = TimeUnit.HOURS.toMillis(1);

  /** An authority that is well needs seconds. */
  private static final long WAITING_MS = TimeUnit.SECONDS.toMillis(1);

  private static final long WAITING_MS_MAX = TimeUnit.MINUTES.toMillis(1);

  /** An authority that revokes certificates says so a day before, or earlier. */
  private static final long WINDOW_MS = TimeUnit.HOURS.toMillis(12);

  private static final long WINDOW_FAILED_MS = TimeUnit.HOURS.toMillis(1);

  /** Operators start hosts one after the other, and an authority may ask the last one first. */
  private static final long OTHERS_MS = TimeUnit.MINUTES.toMillis(10);

  private static final long OTHERS_LOOK_MS = TimeUnit.SECONDS.toMillis(5);

  private final PublicCertificate certificate;
  private final Authority authority;
  private final Challenges challenges;
  private final LongSupplier clusterMs;
  private final LongSupplier clockMs;
  private final Random random = new Random();

  /** Each host draws its own value, so that hosts do not request certificates at the same time. */
  private final double share = random.nextDouble();

  private final Backoff refused = new Backoff(REFUSED_MS, REFUSED_MS_MAX, random);
  private final Backoff unreachable = new Backoff(UNREACHABLE_MS, UNREACHABLE_MS_MAX, random);
  private final Backoff waiting = new Backoff(WAITING_MS, WAITING_MS_MAX, random);

  // Times by `clockMs`.
  private final long startedMs;
  private long nextMs;
  private long nextByAgeMs;
  private long nextWindowMs;

  /** When the authority wants the certificate to be renewed; {@code NEVER} if it does not say. */
  private long windowMs = NEVER;

  /** The end of the time in which it wants this. */
  private long windowEndMs = NEVER;

  /** The shown certificate that this object has seen last. */
  private Optional<X509Certificate> known = Optional.empty();

  /** Whether it is from another authority, because an operator has changed the setting. */
  private boolean isForeign;

  /**
   * @param clusterMs the cluster's time; 0 while it is unknown
   * @param clockMs any clock that runs evenly
   */
  CertificateRenewal(
      PublicCertificate certificate,
      Authority authority,
      Challenges challenges,
      LongSupplier clusterMs,
      LongSupplier clockMs) {
    this.certificate = certificate;
    this.authority = authority;
    this.challenges = challenges;
    this.clusterMs = clusterMs;
    this.clockMs = clockMs;
    this.startedMs = clockMs.getAsLong();
    this.nextMs = startedMs;
    this.nextByAgeMs = startedMs;
    this.nextWindowMs = startedMs;
  }

  /**
   * Starts to renew a host's certificate, on a thread of its own.
   *
   * @param certificate its file contains the key, too
   * @param settings name the authority and the domain name to certify
   * @param clusterMs the cluster's time; 0 while it is unknown
   */
  public static void start(
      PublicCertificate certificate,
      Settings settings,
      Challenges challenges,
      LongSupplier clusterMs) {
    Authority authority = new AcmeAuthority(settings, certificate.file().getParent(), challenges);
    LongSupplier clockMs = () -> TimeUnit.NANOSECONDS.toMillis(SystemPlatform.now());
    PublicCertificate.every(
        LOOK_S,
        new CertificateRenewal(certificate, authority, challenges, clusterMs, clockMs)::look);
  }

  /**
   * Goes one step towards the next certificate if it is due. Only one thread at a time may call.
   */
  void look() {
    certificate.renew();
    try {
      meet(certificate.shown());
      certificate.setFlaw(flaw());
      if (nowMs() >= nextMs && isDue() && !waitsForOthers()) {
        ask();
      }
    } catch (Authority.Refusal e) {
      askAgain(refused, e.getMessage());
    } catch (IOException e) {
      askAgain(unreachable, FileProblem.words(e));
    } catch (UncheckedIOException e) {
      askAgain(unreachable, "the authority's answer has broken off: " + e.getCause().getMessage());
    } catch (RuntimeException e) {
      askAgain(refused, "an error of this host: " + e);
    }
  }

  private long nowMs() {
    return clockMs.getAsLong();
  }

  /** Finds out from which authority a certificate is, when it is shown for the first time. */
  private void meet(Optional<X509Certificate> shown) throws IOException {
    if (shown.equals(known) || !Files.exists(certificate.file())) {
      return;
    }
    Optional<URI> from = PemBlock.readNote(certificate.file(), PemBlock.AUTHORITY).map(URI::create);
    if (from.isEmpty()) {
      // Older releases did not write it, and asked this authority.
      ServerIdentity.read(certificate.file(), certificate.file())
          .write(certificate.file(), authority.address());
    }
    isForeign = from.isPresent() && !from.get().equals(authority.address());
    windowMs = NEVER;
    windowEndMs = NEVER;
    known = shown;
  }

  /** Returns why clients may refuse the shown certificate although it has not expired, or "". */
  private String flaw() {
    if (isForeign) {
      return "is not from %s, and browsers may refuse it".formatted(authority.address());
    }
    return nowMs() < windowEndMs ? "" : "must be replaced early, says %s".formatted(host());
  }

  private void ask() throws IOException {
    Authority.Answer answer = authority.ask(known.filter(old -> !isForeign));
    if (answer instanceof Authority.Waiting step) {
      certificate.waitFor(step.why());
      pause(waiting);
    } else if (answer instanceof Authority.Issued issued) {
      issued.identity().write(certificate.file(), authority.address());
      authority.forgetOrder();
      certificate.renew();
      long lifeMs = PublicCertificate.lifeMs(issued.identity().chain().get(0));
      nextByAgeMs = nowMs() + lifeMs / PER_LIFE_MAX;
      nextWindowMs = nowMs() + WINDOW_MS;
      refused.reset();
      unreachable.reset();
      waiting.reset();
    }
  }

  private void askAgain(Backoff pauses, String why) {
    long pauseMs = pause(pauses);
    long minutes = TimeUnit.MILLISECONDS.toMinutes(pauseMs);
    certificate.cannotRenew(
        why,
        "; this host asks again in %s, or at once after a restart"
            .formatted(minutes > 1 ? minutes + " minutes" : pauseMs / 1_000 + " seconds"));
  }

  /** Asks nothing for a while, which the authority may make longer. */
  private long pause(Backoff pauses) {
    long pauseMs = Math.max(pauses.nextMs(), authority.pauseMs());
    nextMs = nowMs() + pauseMs;
    return pauseMs;
  }

  /**
   * Returns whether to request a certificate now. An operator may delete the file to get a new one.
   */
  private boolean isDue() {
    if (known.isEmpty() || isForeign || !Files.exists(certificate.file())) {
      return true;
    }
    if (nowMs() >= nextWindowMs) {
      askForWindow(known.get());
    }
    return nowMs() >= windowMs || isOld(known.get());
  }

  private void askForWindow(X509Certificate shown) {
    try {
      authority.window(shown).ifPresent(this::choose);
      nextWindowMs = nowMs() + Math.max(WINDOW_MS, authority.pauseMs());
    } catch (IOException | UncheckedIOException e) {
      LOG.debug("{} does not say when to renew", host(), e);
      nextWindowMs = nowMs() + WINDOW_FAILED_MS;
    }
  }

  private void choose(Authority.Window window) {
    windowMs = nowMs() + window.startMs() + (long) (share * (window.endMs() - window.startMs()));
    windowEndMs = nowMs() + window.endMs();
  }

  /** Returns whether the certificate is too old to wait for the time that the authority wants. */
  private boolean isOld(X509Certificate shown) {
    long leftMs =
        windowMs == NEVER
            ? (long) ((LIFE_LEFT + JITTER * share) * PublicCertificate.lifeMs(shown))
            : PublicCertificate.warnMs(shown);
    long timeMs = clusterMs.getAsLong();
    return timeMs != 0 && nowMs() >= nextByAgeMs && shown.getNotAfter().getTime() - timeMs < leftMs;
  }

  private String host() {
    return authority.address().getHost();
  }

  /** Returns whether to wait, because the authority could ask a host that has not started yet. */
  private boolean waitsForOthers() throws IOException {
    boolean isFirst = known.isEmpty() || isForeign;
    if (!isFirst || nowMs() - startedMs > OTHERS_MS) {
      return false;
    }
    List<String> unprepared = challenges.unpreparedHosts();
    if (!unprepared.isEmpty()) {
      nextMs = nowMs() + OTHERS_LOOK_MS;
      certificate.cannotRenew(
          "the authority may ask any host, and port 80 does not answer yet at "
              + String.join(", ", unprepared),
          "");
    }
    return !unprepared.isEmpty();
  }
}
