package parley.timelineservice.state;

import java.util.Optional;

/**
 * Yields one copy of a replica's applied state (R19), in pieces that only the storage understands.
 * For one thread, which nobody interrupts.
 */
public interface StateSource extends AutoCloseable {
  /** Another host refuses the copy, or has stopped sending it. */
  class Unavailable extends RuntimeException {
    public Unavailable(String why, Throwable cause) {
      super(why, cause);
    }
  }

  /** Returns the next piece of about 256 KB, or empty after the last. May block. */
  Optional<byte[]> next();

  /** Ends the copy, whether or not it is complete. */
  @Override
  void close();
}
