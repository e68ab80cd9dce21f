package parley.testing;

import java.util.regex.Pattern;

/** Library calls that can make a test's result differ from run to run. */
enum Hazard {
  SLEEP("java.lang.Thread.sleep.*", ".*TimeUnit.sleep.*", ".*sleepUninterruptibly.*"),
  TIMED_WAIT(
      "org.awaitility.Awaitility.*",
      "(java|com.google|io.grpc).*\\.(get|await|poll|offer|try|join)\\w*\\(.*(TimeUnit|Duration)\\)",
      "java.lang.(Object.wait|Thread.join)\\(long.*",
      ".*LockSupport.park(Nanos|Until).*",
      ".*withDeadlineAfter.*",
      "org.assertj.*(succeeds|fails)Within.*",
      "org.junit.*(assertTimeout.*|\\.Timeout)"),
  CLOCK(
      "java.lang.System.(nanoTime|currentTimeMillis)\\(\\)",
      "java.time.\\w+.now\\((java.time.ZoneId)?\\)",
      "java.time.(Clock|InstantSource).system.*",
      "java.util.Date.<init>\\(\\)",
      "com.google.common.base.(Stopwatch.create\\w+|Ticker.systemTicker)\\(\\)"),
  THREAD_OR_TIMER(
      "java.lang.Thread.start\\(\\)",
      "java.util.Timer.<init>.*",
      "java.util.concurrent.(Executors.new|\\w*ThreadPoolExecutor.<init>|ForkJoinPool).*",
      ".*CompletableFuture.(\\w+Timeout|delayedExecutor|\\w+Async\\([^,]*\\)).*"),
  SOCKET(
      "java.net.(Server|Datagram|Multicast)?Socket\\..*",
      "java.nio.channels.\\w*(Socket|Datagram)Channel.open.*",
      "javax.net.*SocketFactory.create.*",
      "java.net.http.HttpClient.new.*",
      "com.sun.net.httpserver.Https?Server.create.*",
      "io.grpc.(ManagedChannel|Server|netty.*)Builder.for(Address|Port|Target).*",
      "io.grpc.Grpc.new.*",
      ".*netty.bootstrap.*\\.(bind|connect)\\(.*",
      "org.apache.*(ZooKeeper.<init>|CuratorFrameworkFactory|ServerCnxnFactory).*"),
  CHILD_PROCESS("java.lang.(ProcessBuilder.start|Runtime.exec).*"),
  FRESH_SEED(
      "java.util.(Splittable)?Random.<init>\\(\\)",
      "java.security.SecureRandom.(<init>|getInstanceStrong).*",
      "java.util.concurrent.ThreadLocalRandom.current\\(\\)",
      "java.util.random.RandomGenerator.(of|getDefault)\\(.*",
      "java.(lang.Math.random|util.UUID.randomUUID)\\(\\)",
      "java.util.Collections.shuffle\\(java.util.List\\)");

  private final Pattern signatures;

  Hazard(String... signatures) {
    this.signatures = Pattern.compile(String.join("|", signatures));
  }

  /** Takes a full signature, such as {@code java.lang.Thread.sleep(long)}, or an annotation. */
  boolean matches(String signature) {
    return signatures.matcher(signature).matches();
  }
}
