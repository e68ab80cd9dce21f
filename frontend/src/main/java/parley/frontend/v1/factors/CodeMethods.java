package parley.frontend.v1.factors;

import com.google.common.net.UrlEscapers;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.Stream;
import parley.frontend.call.Audience;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.v1.pages.QrCodes;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.TokenScope;
import parley.proto.v1.AuthenticatorSecret;
import parley.proto.v1.CreateAuthenticatorSecretRequest;
import parley.proto.v1.DeleteAuthenticatorRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.GetSecondFactorsRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.RenewRecoveryCodesRequest;
import parley.proto.v1.SecondFactors;
import parley.proto.v1.SetAuthenticatorRequest;

/** Answers GetSecondFactors, and the calls that manage one-time codes and recovery codes. */
public final class CodeMethods {
  public static final List<Rpc<CodeMethods>> CALLS =
      Stream.of(
              Rpc.of(
                  ParleyGrpc.getGetSecondFactorsMethod(),
                  "GET /v1/users/{user}/second-factors",
                  CodeMethods::get),
              Rpc.of(
                  ParleyGrpc.getCreateAuthenticatorSecretMethod(),
                  "POST /v1/users/{user}/authenticator-secrets",
                  CodeMethods::createSecret),
              Rpc.of(
                  ParleyGrpc.getSetAuthenticatorMethod(),
                  "PUT /v1/users/{user}/authenticator",
                  CodeMethods::setAuthenticator),
              Rpc.of(
                  ParleyGrpc.getDeleteAuthenticatorMethod(),
                  "DELETE /v1/users/{user}/authenticator",
                  CodeMethods::deleteAuthenticator),
              Rpc.of(
                  ParleyGrpc.getRenewRecoveryCodesMethod(),
                  "POST /v1/users/{user}/recovery-codes",
                  CodeMethods::renewRecoveryCodes))
          .map(rpc -> rpc.needs(TokenScope.ACCOUNT).allow(Audience.SIGNED_IN))
          .toList();

  private static final int SECRET_BYTES_MIN = 16;
  private static final int SECRET_BYTES_MAX = 64;

  private SecondFactors get(Call call, GetSecondFactorsRequest request) {
    NamedUser user = call.user("user", request.getUser());
    call.sync();
    return new OwnFactors(call, user)
        .describe(Factors.of(user.name(), call.actAs(user)), List.of());
  }

  private AuthenticatorSecret createSecret(Call call, CreateAuthenticatorSecretRequest request) {
    OwnFactors own = OwnFactors.open(call, request.getUser());
    String user = own.readToChange().user();
    String secret = Secrets.BASE32.encode(Secrets.random(Totp.SECRET_BYTES).toByteArray());
    // Authenticator apps show a plus sign as it is.
    String issuer =
        UrlEscapers.urlFormParameterEscaper().escape(own.communityName()).replace("+", "%20");
    String uri = "otpauth://totp/%s:%s?secret=%s&issuer=%s".formatted(issuer, user, secret, issuer);
    return AuthenticatorSecret.newBuilder()
        .setSecret(secret)
        .setUri(uri)
        .setQrCode(QrCodes.encode(ByteString.copyFromUtf8(uri)))
        .build();
  }

  private SecondFactors setAuthenticator(Call call, SetAuthenticatorRequest request) {
    ByteString secret = decodeSecret(request.getSecret());
    OwnFactors own = OwnFactors.open(call, request.getUser());
    long step =
        Totp.stepOf(secret, Secrets.normalize(request.getCode()), call.services().time().nowMs())
            .orElseThrow(() ->
                new ApiError(
                        ErrorReason.WRONG_CODE,
                        "wrong code: enter the present code of your authenticator app, and"
                            + " check your phone's clock")
                    .at("code"));
    return own.add(
        now -> {
          // Setting the same secret again must not bring used codes back.
          long used = secret.equals(now.codeSecret()) ? now.usage().getLastStep() : 0;
          return now.withCodeSecret(secret)
              .withUsage(it -> it.setLastStep(Math.max(step, used)).clearWrongCodes());
        },
        request.getEndOtherSessions());
  }

  private static ByteString decodeSecret(String typed) {
    String text = Secrets.normalize(typed);
    ByteString secret =
        Secrets.BASE32.canDecode(text)
            ? ByteString.copyFrom(Secrets.BASE32.decode(text))
            : ByteString.EMPTY;
    if (secret.size() < SECRET_BYTES_MIN
        || secret.size() > SECRET_BYTES_MAX
        || !Secrets.isIntact(secret)) {
      throw new InvalidInput(
          "secret", "the secret is not valid: use one from CreateAuthenticatorSecret");
    }
    return secret;
  }

  private SecondFactors deleteAuthenticator(Call call, DeleteAuthenticatorRequest request) {
    OwnFactors own = OwnFactors.open(call, request.getUser());
    return own.describe(
        own.update(own::readToChange, now -> now.withCodeSecret(ByteString.EMPTY)), List.of());
  }

  private SecondFactors renewRecoveryCodes(Call call, RenewRecoveryCodesRequest request) {
    OwnFactors own = OwnFactors.open(call, request.getUser());
    List<String> codes = Secrets.recoveryCodes();
    Factors saved =
        own.update(
            own::readToChange,
            now -> {
              if (now.isEmpty()) {
                throw new ApiError(
                    ErrorReason.NO_SECOND_FACTOR,
                    "recovery codes need a second factor: add a passkey or an authenticator app"
                        + " first");
              }
              return OwnFactors.withRecoveryCodes(now, codes);
            });
    return own.describe(saved, codes);
  }
}
