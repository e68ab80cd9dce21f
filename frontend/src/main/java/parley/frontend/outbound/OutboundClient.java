package parley.frontend.outbound;

import com.google.common.base.CharMatcher;
import com.google.common.io.ByteStreams;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.IDN;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.config.TlsConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A blocking HTTP/1.1 client for servers that may be slow or hostile. It follows no redirects,
 * keeps no cookies, decompresses nothing, and logs no request. While unused, it has no thread and
 * no connection. Thread-safe.
 */
public final class OutboundClient implements AutoCloseable {
  /** Further concurrent requests wait for a connection. */
  public static final int CONNECTIONS_MAX = 32;

  private static final Logger LOG = LoggerFactory.getLogger(OutboundClient.class);
  private static final String PROXY = "parley.proxy";

  /** An address that does not answer leaves time for the next one. */
  private static final int CONNECT_MS = 4_000;

  private final Network network;
  private final Policy policy;
  private final ScheduledThreadPoolExecutor timer;

  /** Created on first use, because loading the library would delay each start. Guarded by this. */
  private Engine engine;

  private record Engine(CloseableHttpClient client, PoolingHttpClientConnectionManager pool) {}

  /**
   * The rules for each request.
   *
   * @param deadlineMs the limit for the whole request. It cannot interrupt a name lookup
   * @param headBytesMax for all headers of a response, and again for its chunk sizes and trailers
   * @param bodyBytesMax a longer response body is truncated
   * @param bodyPauseMsMax a response body is truncated if it pauses for longer
   * @param mayResend whether to resend a request if a reused connection ends without a response.
   *     The server may then receive it twice
   */
  public record Policy(
      int deadlineMs, int headBytesMax, int bodyBytesMax, int bodyPauseMsMax, boolean mayResend) {
    /** Creates the rules for an API, whose responses have few headers. */
    public Policy(int deadlineMs, int bodyBytesMax, int bodyPauseMsMax, boolean mayResend) {
      this(deadlineMs, 16_384, bodyBytesMax, bodyPauseMsMax, mayResend);
    }
  }

  /** A request. The client adds {@code Host}, {@code User-Agent} and {@code Content-Length}. */
  public record Request(String method, URI uri, Map<String, String> headers, byte[] body) {
    /** Omits the path and the headers, which may be secret. */
    @Override
    public String toString() {
      return method + " " + uri.getHost();
    }
  }

  /**
   * A response with any status.
   *
   * @param headers the last value of each header, by its name in lower case
   * @param isComplete false if the body is truncated, because it was too long, too slow or broken
   */
  public record Response(
      int status, Map<String, String> headers, byte[] bytes, boolean isComplete) {
    /** Decodes the body as UTF-8. */
    public String body() {
      return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Returns the header with this lower-case name; empty if there is none. */
    public String header(String name) {
      return headers.getOrDefault(name, "");
    }

    /** Omits the headers and the body, which may be secret. */
    @Override
    public String toString() {
      return "status " + status;
    }
  }

  /** Creates a client without connecting. */
  public OutboundClient(Network network, Policy policy) {
    this.network = network;
    this.policy = policy;
    timer =
        new ScheduledThreadPoolExecutor(
            1, new ThreadFactoryBuilder().setNameFormat("outbound-timer").setDaemon(true).build());
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(BoundedConnection.IDLE_MS, TimeUnit.MILLISECONDS);
    timer.allowCoreThreadTimeOut(true);
  }

  /** Like {@link #send(Request, Proxy)}, with the network's proxy for the request. */
  public Response send(Request request) throws IOException {
    return send(request, network.proxies().apply(request.uri()));
  }

  /**
   * Sends a request, and waits for the response.
   *
   * @throws SocketTimeoutException if no status arrives before the deadline
   * @throws IOException if the server sends no valid response, or the proxy refuses the tunnel. The
   *     request may still have arrived. The message quotes neither the request nor the response
   */
  public Response send(Request request, Proxy proxy) throws IOException {
    Engine current = engine();
    HttpUriRequestBase call = new HttpUriRequestBase(request.method(), request.uri());
    request.headers().forEach(call::addHeader);
    if (request.body().length > 0) {
      call.setEntity(new ByteArrayEntity(request.body(), null));
    }
    try {
      // A timeout for each read would let a response trickle in for hours.
      Future<?> deadline = timer.schedule(call::cancel, policy.deadlineMs(), TimeUnit.MILLISECONDS);
      try {
        return read(open(current.client(), call, proxy));
      } finally {
        deadline.cancel(false);
      }
    } catch (IOException | RuntimeException e) {
      // The library reports a cancellation with many exceptions, some of them unchecked.
      if (call.isCancelled()) {
        throw new SocketTimeoutException("no answer within %d ms".formatted(policy.deadlineMs()));
      } else if (timer.isShutdown()) {
        throw new IOException("the HTTP client is closed", e);
      }
      throw e;
    } finally {
      // Closing the response would read it to its end. A complete one has left its connection.
      call.cancel();
      // Only this makes the pool forget servers to which it has no connection.
      current.pool().closeExpired();
    }
  }

  private static ClassicHttpResponse open(
      CloseableHttpClient client, HttpUriRequestBase call, Proxy proxy) throws IOException {
    while (true) {
      HttpClientContext context = HttpClientContext.create();
      if (proxy.type() == Proxy.Type.HTTP && proxy.address() instanceof InetSocketAddress at) {
        context.setAttribute(
            PROXY, new HttpHost("http", at.getAddress(), at.getHostString(), at.getPort()));
      }
      try {
        return client.executeOpen(null, call, context);
      } catch (BoundedConnection.StaleException e) {
        if (call.isCancelled()) {
          throw e;
        }
        LOG.debug("{} closed an idle connection; trying another", call.getAuthority());
      }
    }
  }

  private Response read(ClassicHttpResponse response) {
    Map<String, String> headers = new HashMap<>();
    for (Header header : response.getHeaders()) {
      headers.put(header.getName().toLowerCase(Locale.ROOT), header.getValue());
    }
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    boolean isComplete = response.getEntity() == null || copy(response.getEntity(), body);
    return new Response(response.getCode(), headers, body.toByteArray(), isComplete);
  }

  /** Copies what arrives within the limits, and returns whether that is the whole body. */
  private boolean copy(HttpEntity entity, ByteArrayOutputStream body) {
    try {
      InputStream in = entity.getContent();
      ByteStreams.limit(in, policy.bodyBytesMax()).transferTo(body);
      return in.read() < 0;
    } catch (IOException | IllegalStateException brokenOrCancelled) {
      return false;
    }
  }

  private synchronized Engine engine() {
    if (engine == null) {
      PoolingHttpClientConnectionManager pool = createPool();
      engine = new Engine(createClient(pool), pool);
    }
    return engine;
  }

  private PoolingHttpClientConnectionManager createPool() {
    return PoolingHttpClientConnectionManagerBuilder.create()
        .setDnsResolver(
            new DnsResolver() {
              @Override
              public InetAddress[] resolve(String name) throws UnknownHostException {
                return network.resolver().resolve(ascii(name)).toArray(InetAddress[]::new);
              }

              @Override
              public String resolveCanonicalHostname(String name) {
                return name;
              }
            })
        .setTlsSocketStrategy(
            (plain, host, port, config, context) -> network.secure(plain, ascii(host), port))
        .setConnectionFactory(unbound -> new BoundedConnection(policy, timer))
        .setMaxConnTotal(CONNECTIONS_MAX)
        .setMaxConnPerRoute(CONNECTIONS_MAX)
        .setDefaultConnectionConfig(
            ConnectionConfig.custom()
                .setConnectTimeout(CONNECT_MS, TimeUnit.MILLISECONDS)
                .setValidateAfterInactivity(TimeValue.ZERO_MILLISECONDS)
                .build())
        .setDefaultTlsConfig(
            TlsConfig.custom()
                .setHandshakeTimeout(policy.deadlineMs(), TimeUnit.MILLISECONDS)
                .build())
        .build();
  }

  /** Undoes the library's decoding of Punycode, which name servers and certificates need. */
  private static String ascii(String host) {
    return CharMatcher.ascii().matchesAllOf(host) ? host : IDN.toASCII(host);
  }

  private static CloseableHttpClient createClient(PoolingHttpClientConnectionManager pool) {
    return HttpClients.custom()
        .setConnectionManager(pool)
        .setRoutePlanner(
            new DefaultRoutePlanner(null) {
              @Override
              protected HttpHost determineProxy(HttpHost target, HttpContext context) {
                return (HttpHost) context.getAttribute(PROXY);
              }
            })
        .setDefaultRequestConfig(
            RequestConfig.custom()
                .setAuthenticationEnabled(false)
                .setProtocolUpgradeEnabled(false)
                .build())
        // The default would load a list of all public suffixes.
        .setDefaultCookieSpecRegistry(name -> null)
        .setUserAgent("Parley")
        .disableRedirectHandling()
        .disableAutomaticRetries()
        .disableCookieManagement()
        .disableContentCompression()
        .disableAuthCaching()
        .disableConnectionState()
        .build();
  }

  /** Closes all connections. Running and later requests fail. */
  @Override
  public synchronized void close() {
    timer.shutdownNow();
    if (engine != null) {
      engine.client().close(CloseMode.IMMEDIATE);
    }
  }
}
