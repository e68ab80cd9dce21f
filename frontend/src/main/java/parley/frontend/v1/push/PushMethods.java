package parley.frontend.v1.push;

import com.google.protobuf.ByteString;
import java.util.List;
import parley.frontend.call.AccessToken;
import parley.frontend.call.Audience;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.push.PushSettings;
import parley.frontend.push.Subscription;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.TokenScope;
import parley.proto.store.AccountRequest;
import parley.proto.v1.DeletePushRequest;
import parley.proto.v1.DeletePushResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.GetPushRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Push;
import parley.proto.v1.RenewPushKeyRequest;
import parley.proto.v1.RenewPushKeyResponse;
import parley.proto.v1.SetPushRequest;

/** Answers SetPush, GetPush and DeletePush, each for the token of its call, and RenewPushKey. */
public record PushMethods(PushKeys keys, PushSettings settings) {
  public static final List<Rpc<PushMethods>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getSetPushMethod(), "PUT /v1/users/{user}/push", PushMethods::set)
              .needs(TokenScope.PUSH),
          Rpc.of(ParleyGrpc.getGetPushMethod(), "GET /v1/users/{user}/push", PushMethods::get)
              .needs(TokenScope.PUSH),
          Rpc.of(
                  ParleyGrpc.getDeletePushMethod(),
                  "DELETE /v1/users/{user}/push",
                  PushMethods::delete)
              .needs(TokenScope.PUSH),
          Rpc.of(ParleyGrpc.getRenewPushKeyMethod(), "POST /v1/push-key", PushMethods::renewKey)
              .allow(Audience.ADMINISTRATORS));

  private static final ApiError OFF =
      new ApiError(
          ErrorReason.PUSH_DISABLED,
          "phones stay silent here, because the operator has set push=no");
  private static final ApiError NONE =
      new ApiError(ErrorReason.PUSH_NOT_FOUND, "this device has no push subscription");

  private Push set(Call call, SetPushRequest request) {
    Principal.SignedIn caller = owner(call, request.getUser());
    if (!settings.isOn()) {
      throw OFF;
    }
    check(
        caller,
        request.getEndpoint().isEmpty()
            ? change(call, caller, request)
            : add(call, caller, request));
    return current(call, caller);
  }

  private CommandResult add(Call call, Principal.SignedIn caller, SetPushRequest request) {
    Subscription wanted =
        PushRequests.subscription(request, settings, call.services().thisHost().page());
    String token =
        request.getWithToken() ? call.unary().token().map(AccessToken::text).orElse("") : "";
    call.requireRoom("push subscriptions");
    keys.current(call); // The key must exist before the first subscription.
    return call.submit(
        Write.of(new Command.SetPush(caller.name(), caller.token(), wanted.encode(), token, 0, 0))
            .sizedBy("endpoint"));
  }

  /** Changes the present subscription, and begins again if another call replaces it meanwhile. */
  private static CommandResult change(
      Call call, Principal.SignedIn caller, SetPushRequest request) {
    List<String> alerts = PushRequests.alerts(request);
    String policy = PushRequests.policy(request);
    CommandResult sent;
    do {
      call.sync();
      PrivateAccount.Subscribed present = find(call, caller);
      ByteString wanted = decode(present).wishing(alerts, policy, request.getRing()).encode();
      Command set =
          new Command.SetPush(
              caller.name(), caller.token(), wanted, present.accessToken(), present.index(), 0);
      sent = call.submit(Write.of(set).sizedBy("alerts"));
    } while (sent.isConflict());
    return sent;
  }

  private Push get(Call call, GetPushRequest request) {
    return current(call, owner(call, request.getUser()));
  }

  /** Works also with push=no. */
  private DeletePushResponse delete(Call call, DeletePushRequest request) {
    Principal.SignedIn caller = owner(call, request.getUser());
    check(caller, call.submit(Command.SetPush.end(caller.name(), caller.token(), 0)));
    return DeletePushResponse.getDefaultInstance();
  }

  private RenewPushKeyResponse renewKey(Call call, RenewPushKeyRequest request) {
    ByteString replaces = PushRequests.key("replaces", request.getReplaces());
    if (call.caller() != Principal.OPERATOR) {
      throw new ApiError(
          ErrorReason.OPERATORS_ONLY,
          "only an operator can replace the push key; on a host: parley push-key --renew");
    } else if (!settings.isOn()) {
      throw OFF;
    }
    return RenewPushKeyResponse.newBuilder().setPushKey(keys.renew(call, replaces)).build();
  }

  /** Returns the caller. Fails unless it has a token of this very user. */
  private static Principal.SignedIn owner(Call call, String name) {
    call.rules().checkAsked("user", name);
    if (call.caller() instanceof Principal.SignedIn caller && caller.mayActAs(name)) {
      return caller;
    }
    String text = "a push subscription belongs to a token: sign in as the user to do this";
    throw call.caller() == Principal.OPERATOR
        ? new ApiError(ErrorReason.WRONG_USER, text).with("name", name)
        : CallError.mayNotActAs(call.caller(), name);
  }

  private static void check(Principal.SignedIn caller, CommandResult sent) {
    ApiError ended = CallError.mayNotActAs(caller, caller.name());
    sent.failWith(ended, Outcome.NO_SUCH_TOKEN, Outcome.NOT_PROVEN, Outcome.INVALID_USER).check();
  }

  private Push current(Call call, Principal.SignedIn caller) {
    String key = keys.current(call);
    PrivateAccount.Subscribed present = find(call, caller);
    return encode(present.index(), decode(present), key);
  }

  private static PrivateAccount.Subscribed find(Call call, Principal.SignedIn caller) {
    return call
        .ask(Queries.account(AccountRequest.newBuilder().setName(caller.name()).setWithPush(true)))
        .orElseThrow(() -> CallError.noUser(new NamedUser("user", caller.name())))
        .subscriptions()
        .stream()
        .filter(one -> one.token().digest().equals(caller.token()))
        .findFirst()
        .orElseThrow(() -> NONE);
  }

  private static Subscription decode(PrivateAccount.Subscribed present) {
    return Subscription.decode(present.subscription()).orElseThrow(() -> NONE);
  }

  private static Push encode(long index, Subscription subscription, String key) {
    return Push.newBuilder()
        .setId(index)
        .setEndpoint(subscription.endpoint())
        .setStandard(subscription.standard())
        .addAllAlerts(subscription.alerts())
        .setPolicy(subscription.policy())
        .setServerKey(key)
        .build();
  }
}
