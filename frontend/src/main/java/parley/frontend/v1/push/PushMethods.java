package parley.frontend.v1.push;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import parley.frontend.call.AccessToken;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.UnaryCall;
import parley.frontend.push.PushSettings;
import parley.frontend.push.Subscription;
import parley.frontend.replicas.OutcomeListener;
import parley.frontend.replicas.PushAccount;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.Submissions;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.proto.v1.DeletePushRequest;
import parley.proto.v1.DeletePushResponse;
import parley.proto.v1.GetPushRequest;
import parley.proto.v1.Push;
import parley.proto.v1.SetPushRequest;

/** Answers SetPush, GetPush and DeletePush, each for the token of its call. Owned by the loop. */
public final class PushMethods {
  private static final Status OFF =
      Status.FAILED_PRECONDITION.withDescription(
          "phones stay silent here, because the operator has set push=no");
  private static final Status NONE =
      Status.NOT_FOUND.withDescription("this device has no push subscription");
  private static final Status NO_TOKEN =
      Status.PERMISSION_DENIED.withDescription(
          "a push subscription belongs to a token: sign in as the user to do this");
  private static final Status NO_ROOM =
      Status.FAILED_PRECONDITION.withDescription(
          "the hosts' memory is full: you can post, but not add push subscriptions");

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final PushKeys keys;
  private final PushSettings settings;

  public PushMethods(
      FrontendServices services, ReadBarrier readings, PushKeys keys, PushSettings settings) {
    this.services = services;
    this.readings = readings;
    this.keys = keys;
    this.settings = settings;
  }

  /** Answers SetPush. */
  public void set(UnaryCall<?, Push> call, SetPushRequest request) throws InvalidInput {
    Optional<Principal.SignedIn> caller = owner(call, request.getUser());
    if (caller.isEmpty()) {
      return;
    }
    if (!settings.isOn()) {
      call.fail(OFF);
    } else if (request.getEndpoint().isEmpty()) {
      List<String> alerts = PushRequests.alerts(request);
      change(call, caller.get(), alerts, PushRequests.policy(request), request.getRing());
    } else {
      Subscription wanted =
          PushRequests.subscription(request, settings, services.thisHost().page());
      String token = request.getWithToken() ? call.token().map(AccessToken::text).orElse("") : "";
      add(call, caller.get(), wanted, token);
    }
  }

  private void add(
      UnaryCall<?, Push> call, Principal.SignedIn caller, Subscription wanted, String token) {
    if (services.full().getAsBoolean()) {
      call.fail(NO_ROOM);
      return;
    }
    Command set = new Command.SetPush(caller.name(), caller.token(), wanted.encode(), token, 0, 0);
    OutcomeListener listener =
        (done, outcome, index) -> onOutcome(call, caller, outcome, () -> reply(call, caller));
    keys.read(call, key -> Submissions.submitIfFits(services, call, "endpoint", set, listener));
  }

  /** Changes the present subscription, and begins again if another call replaces it meanwhile. */
  private void change(
      UnaryCall<?, Push> call,
      Principal.SignedIn caller,
      List<String> alerts,
      String policy,
      boolean ring) {
    OutcomeListener listener =
        (done, outcome, index) -> {
          if (outcome == Outcome.NO_SUCH_TOKEN) {
            change(call, caller, alerts, policy, ring);
          } else {
            onOutcome(call, caller, outcome, () -> reply(call, caller));
          }
        };
    BiConsumer<PushAccount.Subscribed, Subscription> found =
        (present, subscription) -> {
          ByteString wanted = subscription.wishing(alerts, policy, ring).encode();
          Command set =
              new Command.SetPush(
                  caller.name(), caller.token(), wanted, present.accessToken(), present.index(), 0);
          Submissions.submitIfFits(services, call, "alerts", set, listener);
        };
    readings.whenCurrent(call, EntryCodec.TALK_FORMAT, () -> find(call, caller, found));
  }

  /** Answers GetPush. */
  public void get(UnaryCall<?, Push> call, GetPushRequest request) throws InvalidInput {
    owner(call, request.getUser()).ifPresent(caller -> reply(call, caller));
  }

  /** Answers DeletePush, also with push=no. */
  public void delete(UnaryCall<?, DeletePushResponse> call, DeletePushRequest request)
      throws InvalidInput {
    owner(call, request.getUser()).ifPresent(caller -> delete(call, caller));
  }

  private void delete(UnaryCall<?, DeletePushResponse> call, Principal.SignedIn caller) {
    List<Command> end = List.of(Command.SetPush.end(caller.name(), caller.token(), 0));
    OutcomeListener listener =
        (done, outcome, index) ->
            onOutcome(
                call, caller, outcome, () -> call.reply(DeletePushResponse.getDefaultInstance()));
    readings.whenKnown(call, EntryCodec.TALK_FORMAT, () -> services.submit(call, end, listener));
  }

  /** Returns the caller. Ends the call instead, unless it has a token of this very user. */
  private Optional<Principal.SignedIn> owner(UnaryCall<?, ?> call, String name)
      throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "user", name);
    if (call.caller() instanceof Principal.SignedIn caller && caller.mayActAs(user.name())) {
      return Optional.of(caller);
    }
    call.fail(call.caller() == Principal.OPERATOR ? NO_TOKEN : call.caller().refusal(user.name()));
    return Optional.empty();
  }

  private static void onOutcome(
      UnaryCall<?, ?> call, Principal.SignedIn caller, Outcome outcome, Runnable then) {
    switch (outcome) {
      case DONE, NOT_FOLLOWING -> then.run();
      case NO_SUCH_TOKEN, NOT_PROVEN, INVALID_USER -> call.fail(caller.refusal(caller.name()));
      default -> CallError.unexpected(outcome).end(call);
    }
  }

  private void reply(UnaryCall<?, Push> call, Principal.SignedIn caller) {
    keys.read(
        call,
        key ->
            find(
                call,
                caller,
                (present, subscription) -> call.reply(encode(present.index(), subscription, key))));
  }

  /** Continues with the subscription of the caller's token, if there is one. */
  private void find(
      UnaryCall<?, ?> call,
      Principal.SignedIn caller,
      BiConsumer<PushAccount.Subscribed, Subscription> then) {
    Consumer<PushAccount> found =
        account -> {
          Optional<PushAccount.Subscribed> present = account.of(caller.token());
          present
              .flatMap(it -> Subscription.decode(it.subscription()))
              .ifPresentOrElse(it -> then.accept(present.orElseThrow(), it), () -> call.fail(NONE));
        };
    services
        .replicas()
        .pushAccount(
            caller.name(),
            services.timeline().appliedIndex(),
            new NamedUser("user", caller.name()).callback(call, found));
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
