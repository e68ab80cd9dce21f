package parley.frontend.fake;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import parley.proto.v1.AddPasskeyRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SecondFactors;

/** A browser with one ES256 passkey. It encodes WebAuthn's messages without the hosts' library. */
public final class FakePasskey {
  /** The value of the setting {@code webAddress} that the passkey expects. */
  public static final String ORIGIN = "https://talk.example.org";

  private static final BaseEncoding BASE64 = BaseEncoding.base64Url().omitPadding();
  private static final int PRESENT = 0x01;
  private static final int VERIFIED = 0x04;
  private static final int BACKUP_ELIGIBLE = 0x08;
  private static final int ATTESTED = 0x40;

  private final KeyPair keys;
  private final byte[] id;
  private String origin = ORIGIN;
  private boolean verifiesUser = true;
  private boolean isBackupEligible;
  private Map<String, Object> properties;
  private String userHandle = "";
  private int signCount;
  private int signCountStep;

  /** Creates a passkey that verifies its user, and has no counter, like those of phones. */
  public FakePasskey() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      keys = generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
    id = sha256(keys.getPublic().getEncoded());
  }

  public FakePasskey verifyingUser(boolean verifies) {
    verifiesUser = verifies;
    return this;
  }

  /** Lets the browser show another page. */
  public FakePasskey at(String otherOrigin) {
    origin = otherOrigin;
    return this;
  }

  /** Sets the signature counter, which then counts. */
  public FakePasskey countingFrom(int count) {
    signCount = count;
    signCountStep = 1;
    return this;
  }

  /** Lets the signature counter stay at 0. */
  public FakePasskey withoutCounter() {
    signCount = 0;
    signCountStep = 0;
    return this;
  }

  public FakePasskey backupEligible(boolean isEligible) {
    isBackupEligible = isEligible;
    return this;
  }

  /** Sets the result of the extension {@code credProps}, for options that ask for it. */
  public FakePasskey withProperties(Map<String, Object> credProps) {
    properties = credProps;
    return this;
  }

  public String id() {
    return BASE64.encode(id);
  }

  /** Adds the passkey to the account of the client's user. */
  public SecondFactors addTo(ParleyClient client, String user) {
    String options =
        client
            .call(ParleyGrpc.getCreatePasskeyOptionsMethod(), "user: '%s'".formatted(user))
            .getJson();
    return ParleyGrpc.newBlockingStub(client.channel())
        .addPasskey(
            AddPasskeyRequest.newBuilder()
                .setUser(user)
                .setLabel("phone")
                .setPasskey(create(options))
                .build());
  }

  /** Answers a new challenge from this client's frontend. */
  public String get(ParleyClient client) {
    return get(client.call(ParleyGrpc.getCreatePasskeyChallengeMethod(), "").getJson());
  }

  /** Plays {@code navigator.credentials.get}. The result has no single quote and no backslash. */
  public String get(String optionsJson) {
    JsonObject options = JsonParser.parseString(optionsJson).getAsJsonObject();
    byte[] client = clientData("webauthn.get", options);
    byte[] authenticator = authenticatorData(options.get("rpId").getAsString(), 0);
    return credential(
        Map.of(
            "clientDataJSON", BASE64.encode(client),
            "authenticatorData", BASE64.encode(authenticator),
            "signature", BASE64.encode(sign(Bytes.concat(authenticator, sha256(client)))),
            "userHandle", userHandle),
        Map.of());
  }

  /** Plays {@code navigator.credentials.create}. */
  public String create(String optionsJson) {
    JsonObject options = JsonParser.parseString(optionsJson).getAsJsonObject();
    userHandle = options.getAsJsonObject("user").get("id").getAsString();
    byte[] point = keys.getPublic().getEncoded();
    byte[] authenticator =
        Bytes.concat(
            authenticatorData(options.getAsJsonObject("rp").get("id").getAsString(), ATTESTED),
            new byte[16],
            new byte[] {0, (byte) id.length},
            id,
            // A COSE key in CBOR: {kty: EC2, alg: ES256, crv: P-256, x: …, y: …}
            hex("a5010203262001215820"),
            Arrays.copyOfRange(point, point.length - 64, point.length - 32),
            hex("225820"),
            Arrays.copyOfRange(point, point.length - 32, point.length));
    // {fmt: "none", attStmt: {}, authData: …}
    byte[] attestation =
        Bytes.concat(
            hex("a363666d74646e6f6e656761747453746d74a068617574684461746158"),
            new byte[] {(byte) authenticator.length},
            authenticator);
    boolean isAsked =
        options.has("extensions") && options.getAsJsonObject("extensions").has("credProps");
    return credential(
        Map.of(
            "clientDataJSON", BASE64.encode(clientData("webauthn.create", options)),
            "attestationObject", BASE64.encode(attestation),
            "transports", List.of("internal")),
        isAsked && properties != null ? Map.of("credProps", properties) : Map.of());
  }

  private String credential(Map<String, Object> response, Map<String, Object> extensions) {
    return new Gson()
        .toJson(
            Map.of(
                "id",
                id(),
                "rawId",
                id(),
                "type",
                "public-key",
                "response",
                response,
                "clientExtensionResults",
                extensions));
  }

  private byte[] clientData(String type, JsonObject options) {
    String challenge = options.get("challenge").getAsString();
    return new Gson()
        .toJson(Map.of("type", type, "challenge", challenge, "origin", origin))
        .getBytes(UTF_8);
  }

  private byte[] authenticatorData(String domain, int flags) {
    signCount += signCountStep;
    return Bytes.concat(
        sha256(domain.getBytes(UTF_8)),
        new byte[] {
          (byte)
              (flags
                  | PRESENT
                  | (verifiesUser ? VERIFIED : 0)
                  | (isBackupEligible ? BACKUP_ELIGIBLE : 0))
        },
        Ints.toByteArray(signCount));
  }

  private byte[] sign(byte[] data) {
    try {
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(keys.getPrivate());
      signature.update(data);
      return signature.sign();
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static byte[] sha256(byte[] data) {
    return Hashing.sha256().hashBytes(data).asBytes();
  }

  private static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits);
  }
}
