package parley.frontend.https;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.FileProblem;

/**
 * Answers authorities that check whether a domain name belongs to this cluster. The answer to each
 * token is a file. An authority may ask any host for any other's token, so hosts ask each other.
 */
public final class Challenges {
  private static final Logger LOG = LoggerFactory.getLogger(Challenges.class);

  /** Authorities read this path, and {@code certbot --webroot} puts files there. */
  static final String PATH = "/.well-known/acme-challenge/";

  /** A host adds this header when it asks another one, which then asks no further host. */
  static final String ASKED_BY_HOST = "parley-asked-by-host";

  private static final Pattern TOKEN = Pattern.compile("[\\w-]{16,128}");
  private static final int ANSWER_BYTES_MAX = 1 << 10;
  private static final int CONNECT_MS = 1_000;
  private static final int ANSWER_MS = 4_000;
  private static final int THREADS = 8;
  private static final int WAITING_MAX = 64;

  private final Path folder;
  private final Collection<InetSocketAddress> otherHosts;

  /** Separate threads, because disks and other hosts may be slow, and anybody may ask. */
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          10,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(WAITING_MAX),
          new DefaultThreadFactory("challenges", true));

  /**
   * Creates the folder.
   *
   * @param webroot the folder that certbot gets as its webroot
   * @param otherHosts the addresses of the other hosts' port 80; may be a view that changes
   */
  public Challenges(Path webroot, Collection<InetSocketAddress> otherHosts) {
    this.folder = webroot.resolve(PATH.substring(1));
    this.otherHosts = otherHosts;
    threads.allowCoreThreadTimeOut(true);
    try {
      makeFolder();
    } catch (IOException e) {
      LOG.warn("There is no folder for certbot: {}", FileProblem.words(e));
    }
  }

  /** Creates the folder for its owner only, because keys are next to it. */
  private void makeFolder() throws IOException {
    Files.createDirectories(
        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  /** Sets the answer for a token. */
  void put(String token, String answer) throws IOException {
    makeFolder();
    Files.writeString(file(token), answer);
  }

  void remove(String token) throws IOException {
    Files.deleteIfExists(file(token));
  }

  private Path file(String token) throws IOException {
    if (!TOKEN.matcher(token).matches()) {
      throw new IOException("'%s' is no token that this host could answer for".formatted(token));
    }
    return folder.resolve(token);
  }

  /**
   * Finds the answer for a token. Completes on any thread.
   *
   * @param isAskedByHost whether another host asks, which has looked at its own files already
   * @return empty if no host has the answer, or if there are too many requests
   */
  CompletionStage<Optional<byte[]>> find(String token, boolean isAskedByHost) {
    if (!TOKEN.matcher(token).matches()) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    try {
      return CompletableFuture.supplyAsync(
          () -> read(token).or(() -> isAskedByHost ? Optional.empty() : askOthers(token)), threads);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.completedStage(Optional.empty());
    }
  }

  private Optional<byte[]> read(String token) {
    try (InputStream in = Files.newInputStream(folder.resolve(token))) {
      return Optional.of(in.readNBytes(ANSWER_BYTES_MAX));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      LOG.warn("An authority that asks for a file is not told it: {}", FileProblem.words(e));
      return Optional.empty();
    }
  }

  private Optional<byte[]> askOthers(String token) {
    return otherHosts.stream().flatMap(host -> ask(host, token, true).stream()).findFirst();
  }

  /**
   * Finds the hosts that could not answer an authority for this one.
   *
   * @return their addresses
   */
  List<String> unpreparedHosts() throws IOException {
    String token = UUID.randomUUID().toString();
    put(token, token);
    try {
      return otherHosts.stream()
          .filter(host ->
              ask(host, token, false)
                  .filter(told -> new String(told, StandardCharsets.UTF_8).equals(token))
                  .isEmpty())
          .map(InetSocketAddress::getHostString)
          .toList();
    } finally {
      remove(token);
    }
  }

  private static Optional<byte[]> ask(InetSocketAddress host, String token, boolean asHost) {
    String address =
        "http://%s:%d%s%s".formatted(host.getHostString(), host.getPort(), PATH, token);
    try {
      HttpURLConnection connection =
          (HttpURLConnection) URI.create(address).toURL().openConnection(Proxy.NO_PROXY);
      connection.setConnectTimeout(CONNECT_MS);
      connection.setReadTimeout(ANSWER_MS);
      connection.setInstanceFollowRedirects(false);
      if (asHost) {
        connection.setRequestProperty(ASKED_BY_HOST, "yes");
      }
      try {
        return connection.getResponseCode() == HttpURLConnection.HTTP_OK
            ? Optional.of(connection.getInputStream().readNBytes(ANSWER_BYTES_MAX))
            : Optional.empty();
      } finally {
        connection.disconnect();
      }
    } catch (IOException e) {
      LOG.debug("{} does not answer", address, e);
      return Optional.empty();
    }
  }
}
