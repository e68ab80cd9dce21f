package parley.frontend.fake;

import java.util.stream.Stream;

/** Requests whose body a proxy and a server could delimit differently. */
public final class AmbiguousRequests {
  /** The name of {@link #all} for a {@code MethodSource}. */
  public static final String ALL = "parley.frontend.fake.AmbiguousRequests#all";

  private AmbiguousRequests() {}

  /** Returns the requests for {@link RawHttp#send}. A valid request follows each of them. */
  public static Stream<String> all() {
    return Stream.of(
            "1.1\nTransfer-Encoding: chunked, xchunked",
            "1.1\nTransfer-Encoding: xchunked",
            "1.1\nTransfer-Encoding: gzip, chunked",
            "1.1\nTransfer-Encoding: chunked, chunked",
            "1.1\nTransfer-Encoding: ,chunked",
            "1.1\nTransfer-Encoding: chunked;q=1",
            "1.1\nTransfer-Encoding: \"chunked\"",
            "1.1\nTransfer-Encoding:",
            "1.1\nTransfer-Encoding : chunked",
            "1.1\nTransfer-Encoding:\n chunked",
            "1.1\nTransfer-Encoding: chunked\nTransfer-Encoding: chunked",
            "1.1\nTransfer-Encoding: identity\ntransfer-encoding: chunked",
            "1.1\nTransfer-Encoding:\nTransfer-Encoding: chunked",
            "1.1\nTransfer-Encoding: chunked\nContent-Length: 5",
            "1.1\nContent-Length: 5\nTransfer-Encoding: identity",
            "1.1\nContent-Length: 5\nContent-Length: 0",
            "1.1\nSec-WebSocket-Key1: 1\nSec-WebSocket-Key2: 2",
            "1.0\nConnection: keep-alive\nTransfer-Encoding: chunked")
        .map(head -> "GET /livez HTTP/" + head + "\nHost: a.net\n\n0\n\n")
        .map(request -> request + "GET /livez HTTP/1.1\nHost: a.net\n\n");
  }
}
