package parley.frontend.outbound;

import com.google.common.collect.Maps;
import com.nimbusds.oauth2.sdk.http.HTTPRequestSender;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.http.ReadOnlyHTTPRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Sends the requests of Nimbus to the identity provider, each at most once and within 10 s. The
 * operator chooses the provider, so private addresses are allowed. Thread-safe.
 */
public final class NimbusSender implements HTTPRequestSender, AutoCloseable {
  static final int BODY_BYTES_MAX = 512 * 1024;
  private static final int DEADLINE_MS = 10_000;

  private final OutboundClient client;

  /** Creates a sender without connecting. */
  public NimbusSender(Network network) {
    // A provider may revoke the whole grant if it receives a code or a refresh token twice.
    client =
        new OutboundClient(
            network,
            new OutboundClient.Policy(
                DEADLINE_MS, BODY_BYTES_MAX, DEADLINE_MS, /* mayResend= */ false));
  }

  /**
   * Blocks until the response arrives. Ignores the request's own timeouts.
   *
   * @throws IOException if no complete response arrives
   */
  @Override
  public HTTPResponse send(ReadOnlyHTTPRequest request) throws IOException {
    OutboundClient.Response response =
        client.send(
            new OutboundClient.Request(
                request.getMethod().name(),
                request.getURI(),
                Maps.transformValues(request.getHeaderMap(), values -> String.join(", ", values)),
                Objects.requireNonNullElse(request.getBody(), "")
                    .getBytes(StandardCharsets.UTF_8)));
    if (!response.isComplete()) {
      throw new IOException(
          "the response from %s (status %d) is incomplete or longer than %d bytes"
              .formatted(request.getURI().getHost(), response.status(), BODY_BYTES_MAX));
    }
    HTTPResponse result = new HTTPResponse(response.status());
    response.headers().forEach(result::setHeader);
    if (!response.body().isEmpty()) {
      result.setBody(response.body());
    }
    return result;
  }

  /** Closes all connections. Running and later requests fail. */
  @Override
  public void close() {
    client.close();
  }
}
