package parley.timelineservice.testing;

import java.util.concurrent.ThreadLocalRandom;

/**
 * Draws addresses of this machine, for servers that come back at the same port. At 127.0.0.1 the
 * port could be taken meanwhile: all connections within this machine come from there.
 */
public final class OwnAddress {

  private OwnAddress() {}

  /** Returns an address such as 127.1.2.3, where nothing else listens. */
  public static String draw() {
    int host = ThreadLocalRandom.current().nextInt(1 << 16, (1 << 24) - 1);
    return "127.%d.%d.%d".formatted(host >> 16, host >> 8 & 255, host & 255);
  }
}
