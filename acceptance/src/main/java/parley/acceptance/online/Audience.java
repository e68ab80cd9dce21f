package parley.acceptance.online;

import java.io.IOException;

/** Many live streams that report to a {@link DeliveryLog}. One thread controls them. */
public interface Audience extends AutoCloseable {
  /** Opens all streams, and returns when each has its first events. They then stay connected. */
  void open() throws IOException, InterruptedException;

  /** Returns how many streams are open at a host. */
  long streamsAt(int host);

  /** Returns the longest time that a stream has been without a connection since the last call. */
  double takeLongestOutageSeconds();

  @Override
  void close();
}
