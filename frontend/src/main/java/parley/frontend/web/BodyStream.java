package parley.frontend.web;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;

/**
 * Reads a request's body line by line, or in pieces, while its client is already answered. The
 * client can send only as much as is read. On the connection's thread only.
 */
final class BodyStream {
  private static final int LINE_BYTES_MAX = 128 << 10;

  private final ByteBuf received;
  private final Runnable reader;
  private Runnable listener = () -> {};

  /** There is no end of a line before this position. */
  private int searched;

  private boolean complete;

  /**
   * @param received the buffer to which the connection adds the body
   * @param reader lets the connection read on
   */
  BodyStream(ByteBuf received, Runnable reader) {
    this.received = received;
    this.reader = reader;
  }

  /** Sets the task to run whenever a further piece of the body has arrived. */
  void onMore(Runnable task) {
    listener = task;
  }

  /** Handles the received part, and lets the connection read on. */
  void resume() {
    listener.run();
    reader.run();
  }

  /** Returns all received bytes; null if there are none. */
  byte[] pollBytes() {
    if (!received.isReadable()) {
      return null;
    }
    byte[] bytes = ByteBufUtil.getBytes(received);
    received.clear();
    searched = 0;
    return bytes;
  }

  /** Returns the next line that is not blank; null if it is still incomplete. */
  String pollLine() {
    while (received.isReadable()) {
      int end = received.indexOf(searched, received.writerIndex(), (byte) '\n');
      if (end < 0 && !complete) {
        received.discardReadBytes();
        searched = received.writerIndex();
        if (searched > LINE_BYTES_MAX) {
          throw Request.invalid("a line may have up to %d KB".formatted(LINE_BYTES_MAX >> 10));
        }
        return null;
      }
      int length = (end < 0 ? received.writerIndex() : end) - received.readerIndex();
      Request.checkText(received, received.readerIndex(), length);
      String line = received.readCharSequence(length, StandardCharsets.UTF_8).toString();
      received.skipBytes(end < 0 ? 0 : 1);
      searched = received.readerIndex();
      if (!line.isBlank()) {
        return line;
      }
    }
    return null;
  }

  /** Returns whether the connection may read on, because all complete lines are handled. */
  boolean isWanted() {
    return !complete && searched == received.writerIndex();
  }

  /** Returns whether the client has sent everything, and all of it is handled. */
  boolean isOver() {
    return complete && !received.isReadable();
  }

  /** Returns whether the client has sent everything. */
  boolean isComplete() {
    return complete;
  }

  void arrived(boolean last) {
    complete = last;
    listener.run();
  }
}
