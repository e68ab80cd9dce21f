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
import com.webauthn4j.data.extension.client.CredentialPropertiesOutput;
import com.webauthn4j.server.ServerProperty;
import com.webauthn4j.verifier.exception.BadOriginException;
import com.webauthn4j.verifier.exception.BadRpIdException;
import com.webauthn4j.verifier.exception.BadSignatureException;
import com.webauthn4j.verifier.exception.BadTopOriginException;
import com.webauthn4j.verifier.exception.CrossOriginException;
import com.webauthn4j.verifier.exception.NotAllowedAlgorithmException;
import com.webauthn4j.verifier.exception.UserNotPresentException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
   * @param backupEligible whether the authenticator now says that the passkey can be backed up
   */
  record Assertion(
      AuthenticationData data,
      String id,
      OptionalInt user,
      String challenge,
      boolean userVerified,
      boolean backupEligible,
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
            "extensions", Map.of("credProps", true),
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
        .map(key ->
            Map.<String, Object>of(
                "type", TYPE, "id", id(key), "transports", List.copyOf(key.getTransportsList())))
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
    Optional.ofNullable(data.getClientExtensions())
        .map(extensions -> extensions.getCredProps())
        .map(CredentialPropertiesOutput::getRk)
        .ifPresent(passkey::setDiscoverable);
    long signCount = authenticator.isFlagBE() ? 0 : authenticator.getSignCount();
    return new Registration(passkey.build(), signCount, challenge(data.getCollectedClientData()));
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
        data.getAuthenticatorData().isFlagBE(),
        data.getAuthenticatorData().getSignCount());
  }

  /**
   * Returns the assertion if this passkey has signed it on the community's page. It does not judge
   * the signature counter. It accepts any backup flag, because passkey managers change that flag.
   */
  Assertion verify(Assertion assertion, StoredPasskey passkey) {
    var record =
        new CredentialRecordImpl(
            null,
            passkey.getUserVerified(),
            assertion.backupEligible(),
            false,
            0,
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

  /** Tells the user why one of the three methods above has thrown, and what to do. */
  String explain(RuntimeException failure) {
    if (failure instanceof BadOriginException
        || failure instanceof BadRpIdException
        || failure instanceof CrossOriginException
        || failure instanceof BadTopOriginException) {
      return "it was used on another page; try again on the community's own page at " + domain;
    } else if (failure instanceof BadSignatureException) {
      return "its signature is wrong; try again, or use another way to sign in";
    } else if (failure instanceof UserNotPresentException) {
      return "nobody has confirmed its use; try again, and confirm on the device";
    } else if (failure instanceof NotAllowedAlgorithmException) {
      return "its algorithm is not ES256, EdDSA or RS256; use another device or security key";
    }
    return "its response is invalid; try again, or use another device or browser";
  }

  /** Accepts any port, because hosts on one machine have different ones. */
  private ServerProperty server(CollectedClientData client) {
    return ServerProperty.builder()
        .rpId(domain)
        .originPredicate(origin ->
            domain.equals(origin.getHost())
                && (origin.getScheme().equals("https") || domain.equals("localhost")))
        .challenge(client.getChallenge())
        .build();
  }

  private static String challenge(CollectedClientData client) {
    return Challenges.BASE64.encode(client.getChallenge().getValue());
  }
}
