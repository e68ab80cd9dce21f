package parley.frontend.push;

import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.spec.ECFieldFp;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.EllipticCurve;
import java.util.Arrays;

/** Keys of the curve P-256, and the uncompressed points as which Web Push writes them. */
final class P256 {
  private static final int NUMBER_BYTES = 32;
  private static final int POINT_BYTES = 1 + 2 * NUMBER_BYTES;
  private static final byte UNCOMPRESSED = 4;
  private static final ECParameterSpec CURVE = curve();

  private P256() {}

  static KeyPair draw() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(CURVE);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java has no P-256", e);
    }
  }

  /** Returns the point of a key. The key's encoding in X.509 ends with it. */
  static byte[] point(PublicKey key) {
    byte[] encoded = key.getEncoded();
    return Arrays.copyOfRange(encoded, encoded.length - POINT_BYTES, encoded.length);
  }

  /** Returns whether the bytes are a point of the curve, as RFC 8291 demands to check. */
  static boolean isPoint(byte[] point) {
    if (point.length != POINT_BYTES || point[0] != UNCOMPRESSED) {
      return false;
    }
    EllipticCurve curve = CURVE.getCurve();
    BigInteger prime = ((ECFieldFp) curve.getField()).getP();
    BigInteger x = number(point, 0);
    BigInteger y = number(point, 1);
    BigInteger right = x.pow(3).add(curve.getA().multiply(x)).add(curve.getB());
    return x.max(y).compareTo(prime) < 0 && y.pow(2).subtract(right).mod(prime).signum() == 0;
  }

  static PublicKey key(byte[] point) throws GeneralSecurityException {
    ECPoint at = new ECPoint(number(point, 0), number(point, 1));
    return KeyFactory.getInstance("EC").generatePublic(new ECPublicKeySpec(at, CURVE));
  }

  private static BigInteger number(byte[] point, int which) {
    return new BigInteger(1, point, 1 + which * NUMBER_BYTES, NUMBER_BYTES);
  }

  private static ECParameterSpec curve() {
    try {
      AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
      parameters.init(new ECGenParameterSpec("secp256r1"));
      return parameters.getParameterSpec(ECParameterSpec.class);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java has no P-256", e);
    }
  }
}
