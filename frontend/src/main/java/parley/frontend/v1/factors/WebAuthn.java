package parley.frontend.v1.factors;

import com.google.common.primitives.Ints;
import com.google.gson.Gson;
import com.google.protobuf.ByteString;
import com.webauthn4j.WebAuthnManager;
import com.webauthn4j.converter.AttestedCredentialDataConverter;
import com.webauthn4j.converter.util.ObjectConverter;
import com.webauthn4j.credential.CredentialRecordImpl;
import com.webauthn4j.data.AuthenticationData;
import com.webauthn4j.data.AuthenticationParameters;
import com.webauthn4j.data.AuthenticatorTransport;
import com.webauthn4j.data.PublicKeyCredentialParameters;
import com.webauthn4j.data.PublicKeyCredentialType;
import com.webauthn4j.data.RegistrationData;
import com.webauthn4j.data.RegistrationParameters;
import com.webauthn4j.data.attestation.authenticator.AttestedCredentialData;
import com.webauthn4j.data.attestation.authenticator.AuthenticatorData;
import com.webauthn4j.data.attestation.statement.COSEAlgorithmIdentifier;
import com.webauthn4j.data.client.CollectedClientData;
import com.webauthn4j.server.ServerProperty;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import parley.proto.records.StoredPasskey;

/**
 * Writes the options of WebAuthn ceremonies, and verifies their responses with webauthn4j. It does
 * not judge challenges. Verifying is too slow for the loop, and any thread may do it.
 *
 * @param domain the relying party's id
 */
record WebAuthn(String domain) {
  /** Lets ten passkeys fit into one command. */
  private static final int CREDENTIAL_BYTES_MAX = 1_600;

  private static final Set<String> TRANSPORTS =
      Set.of("usb", "nfc", "ble", "smart-card", "hybrid", "internal");
  private static final String TYPE = "public-key";
  private static final Gson GSON = new Gson();

  /** Loads the library only when somebody uses a passkey. */
  private static final class Library {
    static final ObjectConverter CONVERTER = new ObjectConverter();

    /** Attestation would only tell the maker of an authenticator, and any maker is welcome. */
    static final WebAuthnManager MANAGER =
        WebAuthnManager.createNonStrictWebAuthnManager(CONVERTER);

    static final AttestedCredentialDataConverter CREDENTIALS =
        new AttestedCredentialDataConverter(CONVERTER);
  }

  /** ES256, EdDSA and RS256. */
  private static final List<Long> ALGORITHMS = List.of(-7L, -8L, -257L);

  /** A verified new passkey, without a label and a time. */
  record Registration(StoredPasskey passkey, long signCount, String challenge) {}

  /**
   * A response to a sign-in challenge, which is not verified yet.
   *
   * @param user the user's id; empty if the authenticator does not store it
   */
  record Assertion(
      AuthenticationData data,
      String id,
      OptionalInt user,
      String challenge,
      boolean userVerified,
      long signCount) {}

  static String id(StoredPasskey passkey) {
    return Challenges.BASE64.encode(passkey.getCredentialId().toByteArray());
  }

  String creationOptions(String challenge, String community, Factors owner) {
    String handle = Challenges.BASE64.encode(Ints.toByteArray(owner.account().id()));
    return GSON.toJson(
        Map.of(
            "challenge", challenge,
            "rp", Map.of("id", domain, "name", community),
            "user", Map.of("id", handle, "name", owner.user(), "displayName", owner.user()),
            "pubKeyCredParams",
                ALGORITHMS.stream().map(alg -> Map.of("type", TYPE, "alg", alg)).toList(),
            "excludeCredentials", descriptors(owner.stored().getPasskeysList()),
            "authenticatorSelection",
                Map.of("residentKey", "preferred", "userVerification", "preferred"),
            "attestation", "none",
            "timeout", Challenges.LIFETIME_MS));
  }

  /**
   * @param allowed empty to let the browser offer all passkeys that it has for the domain
   */
  String requestOptions(String challenge, List<StoredPasskey> allowed) {
    return GSON.toJson(
        Map.of(
            "challenge",
            challenge,
            "rpId",
            domain,
            "allowCredentials",
            descriptors(allowed),
            "userVerification",
            allowed.isEmpty() ? "required" : "discouraged",
            "timeout",
            Challenges.LIFETIME_MS));
  }

  private static List<Map<String, Object>> descriptors(List<StoredPasskey> passkeys) {
    return passkeys.stream()
        .map(
            key ->
                Map.<String, Object>of(
                    "type",
                    TYPE,
                    "id",
                    id(key),
                    "transports",
                    List.copyOf(key.getTransportsList())))
        .toList();
  }

  /** Throws a {@link RuntimeException} for an invalid response, like the two methods below. */
  Registration register(String json) {
    RegistrationData data = Library.MANAGER.parseRegistrationResponseJSON(json);
    List<PublicKeyCredentialParameters> algorithms =
        ALGORITHMS.stream()
            .map(COSEAlgorithmIdentifier::create)
            .map(alg -> new PublicKeyCredentialParameters(PublicKeyCredentialType.PUBLIC_KEY, alg))
            .toList();
    Library.MANAGER.verify(
        data,
        new RegistrationParameters(server(data.getCollectedClientData()), algorithms, false, true));
    AuthenticatorData<?> authenticator = data.getAttestationObject().getAuthenticatorData();
    AttestedCredentialData credential = authenticator.getAttestedCredentialData();
    byte[] encoded = Library.CREDENTIALS.convert(credential);
    if (encoded.length > CREDENTIAL_BYTES_MAX) {
      throw new IllegalArgumentException("the credential has %d bytes".formatted(encoded.length));
    }
    StoredPasskey.Builder passkey =
        StoredPasskey.newBuilder()
            .setCredentialId(ByteString.copyFrom(credential.getCredentialId()))
            .setCredentialData(ByteString.copyFrom(encoded))
            .setUserVerified(authenticator.isFlagUV())
            .setBackupEligible(authenticator.isFlagBE());
    Stream.ofNullable(data.getTransports())
        .flatMap(Set::stream)
        .map(AuthenticatorTransport::getValue)
        .filter(TRANSPORTS::contains)
        .sorted()
        .forEach(passkey::addTransports);
    return new Registration(
        passkey.build(), authenticator.getSignCount(), challenge(data.getCollectedClientData()));
  }

  Assertion parse(String json) {
    AuthenticationData data = Library.MANAGER.parseAuthenticationResponseJSON(json);
    byte[] handle = data.getUserHandle();
    return new Assertion(
        data,
        Challenges.BASE64.encode(data.getCredentialId()),
        handle != null && handle.length == Integer.BYTES
            ? OptionalInt.of(Ints.fromByteArray(handle))
            : OptionalInt.empty(),
        challenge(data.getCollectedClientData()),
        data.getAuthenticatorData().isFlagUV(),
        data.getAuthenticatorData().getSignCount());
  }

  /** Returns the assertion if this passkey has signed it on the community's page. */
  Assertion verify(Assertion assertion, StoredPasskey passkey, long lastSignCount) {
    var record =
        new CredentialRecordImpl(
            null,
            passkey.getUserVerified(),
            passkey.getBackupEligible(),
            false,
            lastSignCount,
            Library.CREDENTIALS.convert(passkey.getCredentialData().toByteArray()),
            null,
            null,
            null,
            null);
    ServerProperty server = server(assertion.data().getCollectedClientData());
    Library.MANAGER.verify(
        assertion.data(), new AuthenticationParameters(server, record, null, false, true));
    return assertion;
  }

  /** Accepts any port, because hosts on one machine have different ones. */
  private ServerProperty server(CollectedClientData client) {
    return ServerProperty.builder()
        .rpId(domain)
        .originPredicate(
            origin ->
                domain.equals(origin.getHost())
                    && (origin.getScheme().equals("https") || domain.equals("localhost")))
        .challenge(client.getChallenge())
        .build();
  }

  private static String challenge(CollectedClientData client) {
    return Challenges.BASE64.encode(client.getChallenge().getValue());
  }
}
