package parley.frontend.push;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECPrivateKeySpec;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** The encryption gives the bytes of the example in RFC 8291, section 5. */
class EncryptionTest {
  private static final byte[] PHONE =
      bytes(
          "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4");
  private static final byte[] AUTH = bytes("BTBZMqHH6r4Tts7J_aSIgg");
  private static final byte[] SENDER_SECRET = bytes("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw");
  private static final byte[] BODY =
      bytes(
          "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27ml"
              + "mlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPT"
              + "pK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN");

  @Test
  void exampleOfTheStandard() throws Exception {
    byte[] salt = Arrays.copyOf(BODY, 16);
    ECPublicKey sender = (ECPublicKey) P256.key(Arrays.copyOfRange(BODY, 21, 86));
    ECPrivateKeySpec secret =
        new ECPrivateKeySpec(new BigInteger(1, SENDER_SECRET), sender.getParams());
    KeyPair pair = new KeyPair(sender, KeyFactory.getInstance("EC").generatePrivate(secret));
    byte[] text = "When I grow up, I want to be a watermelon".getBytes(UTF_8);

    assertThat(new Encryption(pair, salt).standard(PHONE, AUTH, text)).isEqualTo(BODY);
  }

  @Test
  void eachMessageHasItsOwnKeyAndSalt() {
    Encryption one = Encryption.draw();
    Encryption other = Encryption.draw();

    assertThat(one.point()).isNotEqualTo(other.point());
    assertThat(one.salt()).isNotEqualTo(other.salt());
  }

  @Test
  void pointBesideTheCurveIsNoKey() {
    byte[] beside = PHONE.clone();
    beside[64]++;

    assertThat(P256.isPoint(PHONE)).isTrue();
    assertThat(P256.isPoint(beside)).isFalse();
    assertThat(P256.isPoint(Arrays.copyOf(PHONE, 33))).isFalse();
  }

  private static byte[] bytes(String base64) {
    return Base64.getUrlDecoder().decode(base64);
  }
}
