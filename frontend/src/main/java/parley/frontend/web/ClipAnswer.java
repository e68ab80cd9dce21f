package parley.frontend.web;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.pictures.ClipFile;

/**
 * Sends a clip, or one byte range of it, as fast as the client reads. Players need ranges to seek,
 * and Apple's play nothing without them. It holds one piece at a time.
 */
final class ClipAnswer {
  private static final Logger LOG = LoggerFactory.getLogger(ClipAnswer.class);

  /** HTTP lets a server ignore any other header, such as one with several ranges. */
  private static final Pattern RANGE =
      Pattern.compile("bytes=(?=.*\\d)(?<first>\\d*)-(?<last>\\d*)");

  private final Request request;
  private final ClipFile file;
  private final int end;

  // Owned by the connection's thread.
  private int offset;
  private int heldBytes;

  /** The bytes {@code [from, to)}; none if the request lies outside the file. */
  private record Range(int from, int to) {}

  private ClipAnswer(Request request, ClipFile file, Range range) {
    this.request = request;
    this.file = file;
    this.offset = range.from();
    this.end = range.to();
  }

  /** Answers after the first read, so that a missing file still gets its status. */
  static CompletionStage<Response> of(Request request, ClipFile file, String tag) {
    Optional<Range> asked =
        request
            .header("range")
            .filter(any -> request.header("if-range").orElse(tag).equals(tag))
            .flatMap(header -> range(header, file.bytes()));
    Range range = asked.orElse(new Range(0, file.bytes()));
    if (range.from() >= range.to()) {
      return CompletableFuture.completedStage(
          Response.text("text/plain", "the file has %d bytes\n".formatted(file.bytes()))
              .withStatus(416)
              .with("content-range", "bytes */" + file.bytes()));
    }
    ClipAnswer answer = new ClipAnswer(request, file, range);
    return file.read(range.from(), range.to())
        .thenApply(first -> {
          Response whole =
              Response.file(range.to() - range.from(), client -> answer.send(client, first))
                  .with("content-type", file.type())
                  .with("accept-ranges", "bytes");
          return asked.isEmpty()
              ? whole
              : whole
                  .withStatus(206)
                  .with(
                      "content-range",
                      "bytes " + range.from() + "-" + (range.to() - 1) + "/" + file.bytes());
        });
  }

  private static Optional<Range> range(String header, int bytes) {
    Matcher range = RANGE.matcher(header);
    if (!range.matches()) {
      return Optional.empty();
    }
    int last = atMost(range.group("last"), bytes);
    return Optional.of(
        range.group("first").isEmpty()
            ? new Range(bytes - last, bytes)
            : new Range(atMost(range.group("first"), bytes), Math.min(last + 1, bytes)));
  }

  /** Returns the limit for a number that is missing or larger. */
  private static int atMost(String digits, int limit) {
    Long number = Longs.tryParse(digits);
    return number == null ? limit : (int) Math.min(number, limit);
  }

  private void send(Response.Outlet client, ByteString piece) {
    if (file.heldBytes() != heldBytes) {
      request.hold(file.heldBytes() - heldBytes);
      heldBytes = file.heldBytes();
    }
    offset += piece.size();
    if (offset == end) {
      client.send(piece, () -> {});
      client.end();
    } else {
      client.send(piece, () -> sendNext(client));
    }
  }

  private void sendNext(Response.Outlet client) {
    var _ =
        file.read(offset, end)
            .whenCompleteAsync(
                (piece, why) -> {
                  if (request.ended().isDone()) {
                    return;
                  }
                  if (why == null) {
                    send(client, piece);
                  } else {
                    LOG.debug("A download of a clip is aborted: {}", why.toString());
                    client.abort();
                  }
                },
                request.thread());
  }
}
