package parley.frontend.pictures;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.TimeUnit;
import javax.imageio.stream.ImageInputStreamImpl;
import parley.proto.v1.ErrorReason;

/**
 * Gives a decoder the bytes of a file. Throws an exception when the decoder's thread has worked for
 * too long. There is no other way to stop a decoder.
 */
final class TimedInput extends ImageInputStreamImpl {
  /** Reading the time costs as much as reading some hundred bytes. */
  private static final int BYTES_BETWEEN = 4 << 10;

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final byte[] bytes;
  private final int seconds;
  private final long endNanos;
  private int unchecked;

  /**
   * @param seconds the limit for the calling thread's processor time; waiting does not count
   */
  TimedInput(byte[] bytes, int seconds) {
    this.bytes = bytes;
    this.seconds = seconds;
    this.endNanos = THREADS.getCurrentThreadCpuTime() + TimeUnit.SECONDS.toNanos(seconds);
  }

  @Override
  public int read() throws IOException {
    return take(1) < 0 ? -1 : bytes[(int) streamPos++] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int taken = take(length);
    if (taken > 0) {
      System.arraycopy(bytes, (int) streamPos, into, offset, taken);
      streamPos += taken;
    }
    return taken;
  }

  @Override
  public long length() {
    return bytes.length;
  }

  /** Returns how many of the wanted bytes can be read now; -1 at the end. */
  private int take(int wanted) throws IOException {
    checkClosed();
    bitOffset = 0;
    if (streamPos >= bytes.length) {
      return -1;
    }
    int taken = (int) Math.min(wanted, bytes.length - streamPos);
    unchecked += taken;
    if (unchecked >= BYTES_BETWEEN) {
      unchecked = 0;
      checkTime();
    }
    return taken;
  }

  private void checkTime() throws UnreadablePictureException {
    if (THREADS.getCurrentThreadCpuTime() > endNanos) {
      throw new UnreadablePictureException(
          ErrorReason.PICTURE_TOO_LARGE,
          "to read this picture takes more than %d s; send a smaller one".formatted(seconds));
    }
  }
}
