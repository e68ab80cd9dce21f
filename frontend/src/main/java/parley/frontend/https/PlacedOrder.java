package parley.frontend.https;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.Optional;

/**
 * An order for a certificate, which an authority may take long to fill. A file keeps it, so that a
 * host that starts again asks for this certificate, not for another one.
 *
 * @param authority the directory of its ACME server
 * @param address the order's own address there
 * @param keys the keys to certify
 */
record PlacedOrder(URI authority, URI address, KeyPair keys) {
  private static final String ADDRESS = "ORDER";

  void write(Path file) throws IOException {
    KeyFile.write(
        file,
        keys,
        PemBlock.note(PemBlock.AUTHORITY, authority.toString()),
        PemBlock.note(ADDRESS, address.toString()));
  }

  static Optional<PlacedOrder> read(Path file) throws IOException, GeneralSecurityException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    Optional<URI> authority = PemBlock.readNote(file, PemBlock.AUTHORITY).map(URI::create);
    Optional<URI> address = PemBlock.readNote(file, ADDRESS).map(URI::create);
    KeyPair keys = KeyFile.read(file);
    return authority.flatMap(from -> address.map(at -> new PlacedOrder(from, at, keys)));
  }
}
