package parley.frontend.https;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;

/** Keeps a key pair of the curve P-256 in a file that only its owner may read. */
final class KeyFile {
  private static final String CURVE = "secp256r1";
  private static final String KIND = "EC";

  private KeyFile() {}

  static KeyPair create() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(KIND);
    generator.initialize(new ECGenParameterSpec(CURVE));
    return generator.generateKeyPair();
  }

  static void write(Path file, KeyPair keys, PemBlock... notes) throws IOException {
    List<PemBlock> blocks = new ArrayList<>(List.of(notes));
    blocks.add(new PemBlock(PemBlock.PRIVATE_KEY, keys.getPrivate().getEncoded()));
    blocks.add(new PemBlock(PemBlock.PUBLIC_KEY, keys.getPublic().getEncoded()));
    PemBlock.write(file, blocks);
  }

  static KeyPair read(Path file) throws IOException, GeneralSecurityException {
    KeyFactory keys = KeyFactory.getInstance(KIND);
    try {
      return new KeyPair(
          keys.generatePublic(new X509EncodedKeySpec(read(file, PemBlock.PUBLIC_KEY))),
          keys.generatePrivate(new PKCS8EncodedKeySpec(read(file, PemBlock.PRIVATE_KEY))));
    } catch (InvalidKeySpecException | IllegalArgumentException e) {
      throw new IOException("%s is damaged; delete it".formatted(file), e);
    }
  }

  private static byte[] read(Path file, String kind) throws IOException {
    return PemBlock.read(file, kind).stream()
        .findFirst()
        .map(PemBlock::content)
        .orElseGet(() -> new byte[0]);
  }
}
