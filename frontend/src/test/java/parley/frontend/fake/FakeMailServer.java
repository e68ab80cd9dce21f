package parley.frontend.fake;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import parley.common.config.MailSettings;
import parley.common.config.Secret;
import parley.frontend.mail.smtp.Mail;
import parley.frontend.mail.smtp.MailException;
import parley.frontend.mail.smtp.MailTransport;

/** A mail server in memory, which all frontends of a cluster share. Thread-safe. */
public final class FakeMailServer implements MailTransport {
  /** The start of all links in mails. */
  public static final String ORIGIN = "https://talk.example.org";

  private final List<Mail> attempts = new CopyOnWriteArrayList<>();
  private final List<Mail> accepted = new CopyOnWriteArrayList<>();
  private final Map<String, MailException.Kind> failures = new ConcurrentHashMap<>();
  private volatile MailException.Kind failureOfAll;
  private volatile boolean isConnected;

  /** Returns a value for the setting {@code mail} of a {@link FakeCluster}. */
  public static MailSettings settings(int perHour, int delaySeconds) {
    return new MailSettings(
        "smtp://mail.invalid:587",
        "talk@example.org",
        "",
        new Secret(""),
        "",
        "",
        perHour,
        delaySeconds,
        ORIGIN);
  }

  /** Creates a cluster that mails to this server, with the default rate and delay. */
  public FakeCluster cluster() {
    return cluster(Map.of());
  }

  /** Does the same with further settings, by the names of their components. */
  public FakeCluster cluster(Map<String, Object> own) {
    return cluster(new MemoryNetwork(), own);
  }

  /** Does the same for a cluster that can also reach a push service. */
  public FakeCluster cluster(FakePushService push, Map<String, Object> own) {
    return cluster(new MemoryNetwork(push), own);
  }

  FakeCluster cluster(MemoryNetwork network, Map<String, Object> own) {
    Map<String, Object> all =
        new HashMap<>(Map.of("mail", settings(1_500, 600), "webAddress", ORIGIN));
    all.putAll(own);
    network.useMailServer(this);
    return new FakeCluster(network, all);
  }

  /** Returns the accepted mails, oldest first. */
  public List<Mail> mails() {
    return List.copyOf(accepted);
  }

  public List<Mail> mailsTo(String address) {
    return accepted.stream().filter(mail -> mail.to().equals(address)).toList();
  }

  /** Returns the accepted and the refused mails. */
  public List<Mail> attempts() {
    return List.copyOf(attempts);
  }

  /** Refuses every mail until {@link #heal}. */
  public void fail(MailException.Kind kind) {
    failureOfAll = kind;
  }

  /** Refuses the mails to one address until {@link #heal}. */
  public void fail(String address, MailException.Kind kind) {
    failures.put(address, kind);
  }

  public void heal() {
    failureOfAll = null;
    failures.clear();
  }

  @Override
  public String send(Mail mail) throws MailException {
    attempts.add(mail);
    mail.validate();
    MailException.Kind failure = failures.getOrDefault(mail.to(), failureOfAll);
    if (failure != null) {
      throw new MailException(failure, "mail.server refuses the mail: " + failure);
    }
    accepted.add(mail);
    isConnected = true;
    return "250 Ok";
  }

  @Override
  public void abort() {}

  @Override
  public void close() {
    isConnected = false;
  }

  /** Returns whether the session of the last accepted mail is still open. */
  public boolean isConnected() {
    return isConnected;
  }
}
