package parley.frontend.v1.factors;

import java.util.List;
import java.util.stream.Stream;
import parley.frontend.call.Audience;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.Rpc;
import parley.log.TokenScope;
import parley.proto.records.PasskeyUsage;
import parley.proto.records.StoredPasskey;
import parley.proto.v1.AddPasskeyRequest;
import parley.proto.v1.CreatePasskeyChallengeRequest;
import parley.proto.v1.CreatePasskeyOptionsRequest;
import parley.proto.v1.DeletePasskeyRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.PasskeyOptions;
import parley.proto.v1.SecondFactors;
import parley.proto.v1.UpdatePasskeyRequest;

/** Answers the calls that begin a WebAuthn ceremony, and those that manage passkeys. */
public record PasskeyMethods(Worker worker) {
  public static final List<Rpc<PasskeyMethods>> CALLS =
      Stream.of(
              Rpc.of(
                      ParleyGrpc.getCreatePasskeyChallengeMethod(),
                      "POST /v1/passkey-challenges",
                      PasskeyMethods::createChallenge)
                  .needs(TokenScope.ANY)
                  .allow(Audience.ANYBODY),
              Rpc.of(
                      ParleyGrpc.getCreatePasskeyOptionsMethod(),
                      "POST /v1/users/{user}/passkey-options",
                      PasskeyMethods::createOptions)
                  .needs(TokenScope.ACCOUNT)
                  .allow(Audience.SIGNED_IN),
              Rpc.of(
                      ParleyGrpc.getAddPasskeyMethod(),
                      "POST /v1/users/{user}/passkeys",
                      PasskeyMethods::add)
                  .needs(TokenScope.ACCOUNT)
                  .allow(Audience.SIGNED_IN),
              Rpc.of(
                      ParleyGrpc.getUpdatePasskeyMethod(),
                      "PATCH /v1/users/{user}/passkeys/{id}",
                      PasskeyMethods::update)
                  .needs(TokenScope.ACCOUNT)
                  .allow(Audience.SIGNED_IN),
              Rpc.of(
                      ParleyGrpc.getDeletePasskeyMethod(),
                      "DELETE /v1/users/{user}/passkeys/{id}",
                      PasskeyMethods::delete)
                  .needs(TokenScope.ACCOUNT)
                  .allow(Audience.SIGNED_IN))
          .toList();

  /** WebAuthn allows 1,023 bytes. */
  private static final int ID_CHARS_MAX = 1_364;

  private PasskeyOptions createChallenge(Call call, CreatePasskeyChallengeRequest request) {
    SecondFactorCheck.checkSizes("", request.getTicket(), "");
    call.sync();
    Passkeys passkeys = new Passkeys(call, worker);
    List<StoredPasskey> allowed = List.of();
    if (!request.getTicket().isEmpty()) {
      String name = call.user("name", request.getName()).name();
      SecondFactorCheck.passwordIn(call, name, request.getTicket());
      allowed =
          Factors.of(name, call.account(name).orElse(PrivateAccount.NOBODYS))
              .stored()
              .getPasskeysList();
    }
    return PasskeyOptions.newBuilder().setJson(passkeys.requestOptions(allowed)).build();
  }

  private PasskeyOptions createOptions(Call call, CreatePasskeyOptionsRequest request) {
    OwnFactors own = OwnFactors.open(call, request.getUser());
    Passkeys passkeys = new Passkeys(call, worker);
    String json = passkeys.creationOptions(withRoom(own.readToChange()), own.communityName());
    return PasskeyOptions.newBuilder().setJson(json).build();
  }

  private static Factors withRoom(Factors factors) {
    if (factors.stored().getPasskeysCount() >= Passkeys.EACH_MAX) {
      throw new ApiError(
          ErrorReason.LIMIT_REACHED,
          "you can have at most {limit} passkeys: remove one first",
          Passkeys.EACH_MAX);
    }
    return factors;
  }

  private SecondFactors add(Call call, AddPasskeyRequest request) {
    String label = label(call, request.getLabel());
    OwnFactors own = OwnFactors.open(call, request.getUser());
    WebAuthn.Registration registration =
        new Passkeys(call, worker).register(own.user().name(), request.getPasskey());
    StoredPasskey passkey =
        registration.passkey().toBuilder()
            .setLabel(label)
            .setCreatedMs(call.services().time().nowMs())
            .build();
    PasskeyUsage usage = PasskeyUsage.newBuilder().setSignCount(registration.signCount()).build();
    // A retry after a failover finds the passkey, and must still end the other sessions.
    return own.add(
        now ->
            now.passkey(WebAuthn.id(passkey)).isPresent()
                ? now
                : withRoom(now)
                    .with(it -> it.addPasskeys(passkey))
                    .withUsage(it -> it.addPasskeys(usage)),
        request.getEndOtherSessions());
  }

  private static String label(Call call, String label) {
    call.rules().checkLabel("label", label);
    if (label.matches("[\\p{Z}\\p{C}]*")) {
      throw new InvalidInput("label", ErrorReason.FIELD_EMPTY, "the label is empty");
    }
    return label.strip();
  }

  private SecondFactors update(Call call, UpdatePasskeyRequest request) {
    String label = label(call, request.getLabel());
    OwnFactors own = OwnFactors.open(call, request.getUser());
    Factors saved =
        own.update(
            own::read,
            now -> {
              int at = find(now, request.getId());
              return now.with(
                  it -> it.setPasskeys(at, it.getPasskeys(at).toBuilder().setLabel(label)));
            });
    return own.describe(saved, List.of());
  }

  private SecondFactors delete(Call call, DeletePasskeyRequest request) {
    OwnFactors own = OwnFactors.open(call, request.getUser());
    Factors saved =
        own.update(
            own::readToChange,
            now -> {
              int at = find(now, request.getId());
              return now.with(it -> it.removePasskeys(at)).withUsage(it -> it.removePasskeys(at));
            });
    return own.describe(saved, List.of());
  }

  private static int find(Factors factors, String id) {
    InputRules.checkChars("id", id, ID_CHARS_MAX);
    return factors
        .passkey(id)
        .orElseThrow(() ->
            new ApiError(ErrorReason.PASSKEY_NOT_FOUND, "you have no passkey with the id '{}'", id)
                .at("id"));
  }
}
