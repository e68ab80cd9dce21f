package parley.coordinator.zookeeper;

import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import parley.common.config.Host;
import parley.common.config.ProcessKind;

/**
 * The address of a host's service, as an entry of the registry. It has the JSON form of Curator's
 * service discovery.
 *
 * <p>This is a hint. The process may have died, or may be cut off. A client finds out when it
 * connects.
 *
 * @param port the service's gRPC port
 * @param webPort its HTTP port; 0 if it has none
 */
public record ServiceEntry(ProcessKind kind, Host host, int port, int webPort) {
  private static final String ROOT = "/parley/services";

  String path() {
    return "%s/%s/%s".formatted(ROOT, kind.label(), host.name());
  }

  /** Writes field by field, since Curator's serializer would take a tenth of a service's start. */
  byte[] json() {
    JsonObject payload = new JsonObject();
    payload.addProperty("host", host.id());
    if (webPort != 0) {
      payload.addProperty("webPort", webPort);
    }
    JsonObject entry = new JsonObject();
    entry.addProperty("name", kind.label());
    entry.addProperty("id", host.name());
    entry.addProperty("address", host.address());
    entry.addProperty("port", port);
    entry.addProperty("serviceType", "DYNAMIC");
    entry.add("payload", payload);
    return entry.toString().getBytes(StandardCharsets.UTF_8);
  }
}
