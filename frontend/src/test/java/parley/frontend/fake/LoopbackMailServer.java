package parley.frontend.fake;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.server.SMTPServer;

/** A real SMTP server on a free port of 127.0.0.1. Thread-safe. */
public final class LoopbackMailServer implements AutoCloseable {
  public static final String FROM = "talk@example.org";

  /** A decoded mail. The lines of its text end with \n. */
  public record Received(String to, String subject, String text, MimeMessage message) {}

  private final List<Received> mails = new CopyOnWriteArrayList<>();
  private final Map<String, String> refusals = new ConcurrentHashMap<>();
  private final SMTPServer server;
  private volatile Consumer<Received> beforeReply = mail -> {};

  /** Starts a server without TLS and authentication. */
  public LoopbackMailServer() {
    this(options -> {});
  }

  public LoopbackMailServer(Consumer<SMTPServer.Builder> options) {
    SMTPServer.Builder builder =
        SMTPServer.port(0)
            .bindAddress(InetAddress.getLoopbackAddress())
            .hostName("localhost")
            .insertReceivedHeaders(false)
            .messageHandlerFactory(context -> new Handler());
    options.accept(builder);
    server = builder.build();
    server.start();
  }

  public int port() {
    return server.getPortAllocated();
  }

  /** Returns lines for parley.conf, which also needs web.address or https.name. */
  public String settings() {
    return "mail.server=smtp://127.0.0.1:%d\nmail.from=%s\n".formatted(port(), FROM);
  }

  /** Returns the accepted mails, oldest first. */
  public List<Received> mails() {
    return List.copyOf(mails);
  }

  public List<Received> mailsTo(String address) {
    return mails.stream().filter(mail -> mail.to().equals(address)).toList();
  }

  /** Answers a sender, recipient or subject with a reply such as {@code 550 5.1.1 Unknown}. */
  public void refuse(String addressOrSubject, String reply) {
    refusals.put(addressOrSubject, reply);
  }

  public void heal() {
    refusals.clear();
  }

  /** Runs an action after each mail is stored. The client waits for its reply meanwhile. */
  public void beforeReply(Consumer<Received> action) {
    beforeReply = action;
  }

  @Override
  public void close() {
    server.stop();
  }

  private final class Handler implements MessageHandler {
    private String to;

    @Override
    public void from(String address) throws RejectException {
      maybeRefuse(address);
    }

    @Override
    public void recipient(String address) throws RejectException {
      maybeRefuse(address);
      to = address;
    }

    @Override
    public String data(InputStream data) throws RejectException, IOException {
      try {
        MimeMessage message = new MimeMessage(null, data);
        maybeRefuse(message.getSubject());
        String text = message.getContent().toString().replace("\r\n", "\n");
        Received mail = new Received(to, message.getSubject(), text, message);
        mails.add(mail);
        beforeReply.accept(mail);
        return "Queued";
      } catch (MessagingException e) {
        throw new IOException(e);
      }
    }

    @Override
    public void done() {}

    private void maybeRefuse(String value) throws RejectException {
      String reply = refusals.get(value);
      if (reply != null) {
        throw new RejectException(Integer.parseInt(reply.substring(0, 3)), reply.substring(4));
      }
    }
  }
}
