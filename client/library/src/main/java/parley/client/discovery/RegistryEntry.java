package parley.client.discovery;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import parley.client.ServerAddress;

/**
 * Reads the registry's entry of a service: JSON in the format of Curator's service discovery. It
 * reads only plain fields, and never creates the classes that the text may name.
 */
final class RegistryEntry {

  private RegistryEntry() {}

  /** Returns the address of the service. Empty if the data has none. */
  static Optional<ServerAddress> parse(byte[] data) {
    if (data == null) {
      return Optional.empty();
    }
    try {
      return JsonParser.parseString(new String(data, StandardCharsets.UTF_8))
                  instanceof JsonObject entry
              && entry.get("address") instanceof JsonPrimitive address
              && entry.get("port") instanceof JsonPrimitive port
          ? Optional.of(new ServerAddress(address.getAsString(), port.getAsInt()))
          : Optional.empty();
    } catch (JsonParseException | IllegalArgumentException notAnEntry) {
      return Optional.empty();
    }
  }
}
