package parley.acceptance.evaluation.reading;

import com.google.common.net.InetAddresses;
import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelPipeline;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpClientCodec;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpMethod;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObjectAggregator;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.http.websocketx.WebSocketClientProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.codec.http.websocketx.WebSocketClientProtocolHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http.websocketx.WebSocketClientProtocolHandler.ClientHandshakeStateEvent;
import io.grpc.netty.shaded.io.netty.handler.timeout.ReadTimeoutHandler;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import parley.client.ServerAddress;

/**
 * One user's live stream, from a loopback address of its own. After a failure it tries the next
 * host, with the pauses of the page's {@code transport/stream.js}. On its event loop only.
 */
public final class LiveStream {
  private static final String MARK = "Post number ";
  private static final int BUSY_ANSWER_S = 60;
  private static final int FIRST_ADDRESS = 0x7f_ff_00_01;

  /** The kinds of clients, with the seconds that they wait for a stream to open, and for data. */
  public enum Kind {
    PAGE(8, 15),
    /** The page of release 1.0, whose frontends reject {@code fewerNotices}. */
    OLDER_PAGE(8, 15),
    APP(60, 60);

    private final int answerS;
    private final int silenceS;

    Kind(int answerS, int silenceS) {
      this.answerS = answerS;
      this.silenceS = silenceS;
    }
  }

  /** Sums over all streams. Any thread may read them. */
  public static final class Counts {
    public final AtomicLong opened = new AtomicLong();

    /** Streams that were open and have ended. */
    public final AtomicLong broken = new AtomicLong();

    final AtomicLong failedAttempts = new AtomicLong();

    /** The sum of the newest post number of each stream. */
    final AtomicLong reached = new AtomicLong();

    final AtomicLong skipped = new AtomicLong();

    /** Posts that came twice or out of order. */
    final AtomicLong repeated = new AtomicLong();

    public final AtomicLong edits = new AtomicLong();

    /** The number of the newest acknowledged post. */
    volatile int posted;

    /** When a stream last opened, or received a post from before it opened. */
    volatile long lastCaughtUpNanos;

    volatile String lastError = "none";
  }

  private final Kind kind;
  private final int user;
  private final String token;
  private final List<ServerAddress> hosts;
  private final EventLoop loop;
  private final Counts counts;
  private final SplittableRandom random;
  private int connections;
  private int attempt;
  private int timeouts;
  private String cursor = "";
  private int newestPost;
  private int postedAtOpening;

  /**
   * @param hosts in the order in which they are tried
   */
  public LiveStream(
      Kind kind, int user, String token, List<ServerAddress> hosts, EventLoop loop, Counts counts) {
    this.kind = kind;
    this.user = user;
    this.token = token;
    this.hosts = hosts;
    this.loop = loop;
    this.counts = counts;
    this.random = new SplittableRandom(user);
  }

  /** Returns a text from which streams read the number of a post. Numbers begin with 1. */
  static String text(int number) {
    return MARK
        + number
        + ": the garden is quiet today, and we had coffee after a long walk with @"
        + Dataset.name(0);
  }

  /** Returns the name that the user with this number must have. */
  public static String userName(int user) {
    return Dataset.name(user);
  }

  /** Connects, and keeps reconnecting until the event loop shuts down. */
  public void connect() {
    Connection connection = new Connection(hosts.get(connections++ % hosts.size()));
    new Bootstrap()
        .group(loop)
        .channel(NioSocketChannel.class)
        .localAddress(InetAddresses.fromInteger(FIRST_ADDRESS + user), 0)
        .handler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel channel) {
                connection.attach(channel);
              }
            })
        .connect(connection.host.host(), connection.host.port())
        .addListener(connected -> {
          if (!connected.isSuccess()) {
            counts.lastError = connected.cause().toString();
          }
        });
  }

  private void onEvent(String event) {
    int mark = event.indexOf(MARK);
    if (event.contains("event: edited") || event.contains("\"status.update\"")) {
      counts.edits.incrementAndGet();
    } else if (mark >= 0 && !event.contains("\"notification\"")) {
      onPost(Integer.parseInt(event, mark + MARK.length(), event.indexOf(':', mark), 10));
    }
  }

  private void onPost(int number) {
    if (number <= newestPost) {
      counts.repeated.incrementAndGet();
    } else {
      if (number <= postedAtOpening) {
        counts.lastCaughtUpNanos = System.nanoTime();
      }
      counts.skipped.addAndGet(number - newestPost - 1);
      counts.reached.addAndGet(number - newestPost);
      newestPost = number;
    }
  }

  private final class Connection extends SimpleChannelInboundHandler<Object> {
    private final ServerAddress host;
    private final StringBuilder unread = new StringBuilder();
    private Future<?> deadline;
    private boolean isOpen;
    private ChannelPipeline pipeline;

    Connection(ServerAddress host) {
      this.host = host;
    }

    void attach(Channel channel) {
      pipeline = channel.pipeline();
      channel.pipeline().addLast(new HttpClientCodec());
      if (kind == Kind.APP) {
        WebSocketClientProtocolConfig socket =
            WebSocketClientProtocolConfig.newBuilder()
                .webSocketUri(
                    "ws://" + host + "/api/v1/streaming?stream=user&access_token=" + token)
                .handshakeTimeoutMillis(TimeUnit.SECONDS.toMillis(kind.answerS))
                .build();
        channel
            .pipeline()
            .addLast(new HttpObjectAggregator(4_096), new WebSocketClientProtocolHandler(socket));
      }
      channel.pipeline().addLast(this);
      deadline =
          loop.schedule(
              () -> {
                timeouts++;
                channel.close();
              },
              timeouts < 2 ? kind.answerS : BUSY_ANSWER_S,
              TimeUnit.SECONDS);
      channel.closeFuture().addListener(closed -> onClosed());
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      if (kind != Kind.APP) {
        context.writeAndFlush(pageRequest());
      }
    }

    /** Has a browser's headers, because the frontend keeps them while the stream is open. */
    private HttpRequest pageRequest() {
      String path =
          "/v1/users/"
              + token.substring(0, token.lastIndexOf('.'))
              + "/home/events?withOwn=true&withBoosts=true&fewerReplies=true&withInbox=true&withMessages=true"
              + "&withHiddenGroups=true&withFilters=true&withPostAlerts=true&withReportResults=true"
              + "&withTimedEvents=true&withAnnouncements=true&countAnnouncements=true"
              + (kind == Kind.PAGE ? "&fewerNotices=true" : "")
              + (cursor.isEmpty() ? "" : "&cursor=" + cursor);
      HttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, path);
      request
          .headers()
          .add("Host", host.toString())
          .add("Authorization", "Bearer " + token)
          .add("Accept", "text/event-stream")
          .add("Accept-Encoding", "gzip, deflate, br, zstd")
          .add("Accept-Language", "en-US,en;q=0.5")
          .add(
              "User-Agent",
              "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0")
          .add("Connection", "keep-alive")
          .add("Cache-Control", "no-cache")
          .add("Pragma", "no-cache")
          .add("Sec-Fetch-Dest", "empty")
          .add("Sec-Fetch-Mode", "cors")
          .add("Sec-Fetch-Site", "same-origin");
      return request;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event == ClientHandshakeStateEvent.HANDSHAKE_COMPLETE) {
        onOpen();
      }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Object message) {
      if (message instanceof TextWebSocketFrame frame) {
        onEvent(frame.text());
      } else if (message instanceof HttpContent part) {
        unread.append(part.content().toString(StandardCharsets.UTF_8));
        readEvents();
        if (part instanceof LastHttpContent) {
          counts.lastError = "the response ended: " + unread;
          context.close();
        }
      }
    }

    private void readEvents() {
      for (int end = unread.indexOf("\n\n"); end >= 0; end = unread.indexOf("\n\n")) {
        String event = unread.substring(0, end);
        unread.delete(0, end + 2);
        onOpen();
        int id = event.indexOf("id: ");
        if (id >= 0) {
          cursor = event.substring(id + "id: ".length(), event.indexOf('\n', id));
        }
        onEvent(event);
      }
    }

    private void onOpen() {
      if (!isOpen) {
        isOpen = true;
        attempt = 0;
        timeouts = 0;
        pipeline.addFirst(new ReadTimeoutHandler(kind.silenceS));
        deadline.cancel(false);
        postedAtOpening = counts.posted;
        counts.lastCaughtUpNanos = System.nanoTime();
        counts.opened.incrementAndGet();
      }
    }

    private void onClosed() {
      deadline.cancel(false);
      if (!loop.isShuttingDown()) {
        (isOpen ? counts.broken : counts.failedAttempts).incrementAndGet();
        double pauseMs =
            Math.min(15_000, 100 * Math.pow(2, Math.max(0, attempt++ - hosts.size() + 1)));
        loop.schedule(
            LiveStream.this::connect,
            (long) (pauseMs * random.nextDouble(0.5, 1.5)),
            TimeUnit.MILLISECONDS);
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable why) {
      counts.lastError = why.toString();
      context.close();
    }
  }
}
