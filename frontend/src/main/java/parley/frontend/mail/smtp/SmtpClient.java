package parley.frontend.mail.smtp;

import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.MailSettings;
import parley.frontend.outbound.Network;

/**
 * Sends mails over one SMTP connection, and replaces it after a failure. One thread sends; any
 * thread may close.
 *
 * <p>Each mail has one deadline, which closes the TCP socket. Unlike socket timeouts, that also
 * bounds a server that answers byte by byte.
 */
public final class SmtpClient implements MailTransport {
  private static final Logger LOG = LoggerFactory.getLogger(SmtpClient.class);
  private static final int DEADLINE_MS = 60_000;
  private static final int CONNECT_MS = 10_000;
  private static final int QUIT_MS = 2_000;

  private final MailSettings settings;
  private final Network network;
  private final int deadlineMs;

  private volatile Socket socket;
  private volatile boolean isAborted;

  /** Held during a mail or a QUIT. Guards the fields below. */
  private final ReentrantLock inUse = new ReentrantLock();

  private Session session;
  private SMTPTransport connection;
  private boolean isSenderAccepted;

  /** Creates a client without connecting. */
  public SmtpClient(MailSettings settings) {
    this(settings, Network.SYSTEM, DEADLINE_MS);
  }

  SmtpClient(MailSettings settings, Network network, int deadlineMs) {
    this.settings = settings;
    this.network = network;
    this.deadlineMs = deadlineMs;
  }

  @Override
  public String send(Mail mail) throws MailException {
    mail.validate();
    inUse.lock();
    isAborted = false;
    Deadline deadline = new Deadline(deadlineMs, this::abort);
    try {
      if (connection == null || !transferIfOpen(mail)) {
        connect();
        transfer(mail);
      }
      return SmtpFailures.oneLine(connection.getLastServerResponse());
    } catch (MessagingException | IOException e) {
      Exception failure =
          deadline.hasPassed()
              ? new SocketTimeoutException("no reply in " + deadlineMs + " ms")
              : e;
      quit();
      throw new SmtpFailures(settings, mail).of(failure);
    } finally {
      deadline.cancel();
      inUse.unlock();
    }
  }

  /**
   * Returns false if the session is over: servers end idle ones, and limit the mails in each. The
   * server then has no part of the mail. A NOOP would tell the same, but Exim drops a client after
   * ten.
   */
  private boolean transferIfOpen(Mail mail) throws MessagingException, IOException {
    try {
      transfer(mail);
      return true;
    } catch (MessagingException e) {
      if (isSenderAccepted || isAborted) {
        throw e;
      }
      LOG.debug("the mail server has ended the session, so {} needs a new one", mail);
      quit();
      return false;
    }
  }

  private void transfer(Mail mail) throws MessagingException, IOException {
    isSenderAccepted = false;
    MimeMail message = new MimeMail(session, settings, mail);
    connection.sendMessage(message, message.getAllRecipients());
  }

  private void connect() throws MessagingException, IOException, MailException {
    URI server = URI.create(settings.server());
    String host = server.getHost().replaceAll("[\\[\\]]", "");
    boolean usesOauth = !settings.oauthEndpoint().isEmpty();
    String password =
        usesOauth ? AccessTokens.request(settings, network) : settings.password().text();

    Properties properties = new Properties();
    properties.put("mail.smtp.localhost", greetingName());
    properties.put("mail.smtp.auth.mechanisms", usesOauth ? "XOAUTH2" : "PLAIN LOGIN");
    Socket stream = open(host, server.getPort());
    if (server.getScheme().equals("smtps")) {
      stream = network.secure(stream, host, server.getPort());
    } else if (!settings.isLoopback()) {
      // A relay on this machine rarely has a certificate for its loopback address.
      properties.put("mail.smtp.starttls.required", "true");
      properties.put("mail.smtp.ssl.checkserveridentity", "true");
      properties.put("mail.smtp.ssl.socketFactory", network.tls().sockets());
    }
    session = Session.getInstance(properties);
    connection =
        new SMTPTransport(session, null) {
          // Adds the credentials, for which connect(Socket) has no parameters.
          @Override
          public void connect(String unusedHost, int port, String user, String unusedPassword)
              throws MessagingException {
            boolean signsIn = !settings.user().isEmpty();
            super.connect(host, server.getPort(), settings.user(), signsIn ? password : null);
          }

          @Override
          protected void mailFrom() throws MessagingException {
            super.mailFrom();
            isSenderAccepted = true;
          }
        };
    connection.connect(stream);
  }

  /** Returns the name for EHLO. The default needs a DNS lookup, and is often just localhost. */
  private String greetingName() {
    return settings.fromAddress().substring(settings.fromAddress().indexOf('@') + 1);
  }

  private Socket open(String host, int port) throws IOException {
    IOException failure = new IOException("the connection was closed");
    for (InetAddress address : network.resolver().resolve(host)) {
      socket = new Socket(Proxy.NO_PROXY);
      if (isAborted) {
        break;
      }
      try {
        // STARTTLS verifies the socket's host name, which must not come from a reverse lookup.
        InetAddress named = InetAddress.getByAddress(host, address.getAddress());
        socket.connect(new InetSocketAddress(named, port), CONNECT_MS);
        socket.setTcpNoDelay(true);
        return socket;
      } catch (IOException e) {
        closeSocket();
        failure = e;
      }
    }
    throw failure;
  }

  @Override
  public void abort() {
    if (inUse.isLocked()) {
      isAborted = true;
      closeSocket();
    }
  }

  @Override
  public void close() {
    if (!inUse.tryLock()) {
      abort();
      return;
    }
    try {
      quit();
    } finally {
      inUse.unlock();
    }
  }

  /** Servers log a session without QUIT as an error, and some ban its client. */
  private void quit() {
    Deadline deadline = new Deadline(QUIT_MS, this::closeSocket);
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (MessagingException e) {
      LOG.debug("the mail server has not answered QUIT", e);
    } finally {
      deadline.cancel();
      connection = null;
      closeSocket();
    }
  }

  private void closeSocket() {
    try {
      if (socket != null) {
        socket.close();
      }
    } catch (IOException e) {
      LOG.debug("cannot close the connection to the mail server", e);
    }
  }

  /** Runs an action after a time, unless it is cancelled. */
  private static final class Deadline {
    private final CompletableFuture<Void> timer = new CompletableFuture<>();
    private final CompletableFuture<Void> watchdog;

    Deadline(int ms, Runnable onTimeout) {
      watchdog =
          timer
              .orTimeout(ms, TimeUnit.MILLISECONDS)
              .exceptionally(timeout -> {
                onTimeout.run();
                return null;
              });
    }

    boolean hasPassed() {
      return timer.isDone();
    }

    void cancel() {
      timer.complete(null);
      watchdog.join(); // A late timeout must not abort the next mail.
    }
  }
}
