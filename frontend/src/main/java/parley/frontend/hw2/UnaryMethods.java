package parley.frontend.hw2;

import io.grpc.Status;
import java.util.function.Consumer;
import java.util.function.Function;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Refusals;
import parley.frontend.call.UnaryCall;
import parley.frontend.call.Write;
import parley.frontend.presence.LocalPresence;
import parley.frontend.presence.UserPresence;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.timing.Wait;
import parley.log.Command;
import parley.log.Outcome;
import parley.proto.hw2.Reply;
import parley.proto.hw2.Request;

/** Answers Login, List, Join and Leave. Owned by the loop. */
final class UnaryMethods {
  private static final String USER_NAME = "user name";

  private final FrontendServices services;
  private final ListMethod listMethod;

  UnaryMethods(FrontendServices services) {
    this.services = services;
    this.listMethod = new ListMethod(services);
  }

  /** Claims the name, unless it is another user's. Then creates the user if necessary. */
  void login(UnaryCall<?, Reply> call, Request request) {
    String name = request.getUsername();
    try {
      services.rules().checkName(USER_NAME, name);
    } catch (InvalidInput e) {
      refuse(call, e);
      return;
    }
    call.whenCurrent(() -> login(call, name));
  }

  /** Refuses strangers in a closed community without a look at the name, which is a secret. */
  private void login(UnaryCall<?, Reply> call, String name) {
    if (call.caller().needsSecondFactor()) {
      call.fail(Refusals.SECOND_FACTOR_SETUP);
      return;
    }
    if (!services.access().mayRead(call.caller())) {
      call.reply(reply(Replies.LOGIN_REFUSED));
      return;
    }
    services
        .access()
        .read(
            name,
            call,
            privateAccount -> {
              if (services.access().admits(call.caller(), name, privateAccount)) {
                claim(call, name, presence -> call.reply(reply(Replies.loginKnown(name))));
              } else {
                call.reply(reply(Replies.LOGIN_REFUSED));
              }
            },
            () -> {
              if (services.full().getAsBoolean()) {
                call.fail(FrontendServices.NO_ROOM);
              } else {
                claim(call, name, presence -> create(call, name, presence));
              }
            });
  }

  private void claim(UnaryCall<?, Reply> call, String name, Consumer<UserPresence> then) {
    call.timer().begin(Wait.PRIMARY);
    LocalPresence.PendingLogin pending =
        services
            .presence()
            .login(
                call.connection(),
                name,
                presence -> {
                  call.timer().end(Wait.PRIMARY);
                  if (presence == null) {
                    call.reply(reply(Replies.LOGIN_REFUSED));
                  } else if (call.isPending()) {
                    call.guard(() -> then.accept(presence));
                  } else {
                    leaveAgain(presence);
                  }
                });
    call.onGone(() -> services.presence().forget(pending));
  }

  /** Lists all users, and those whom the caller follows. */
  void list(UnaryCall<?, byte[]> call, Request request) {
    String name = request.getUsername();
    try {
      services.rules().checkName(USER_NAME, name);
    } catch (InvalidInput e) {
      refuse(call, e);
      return;
    }
    whenKnown(
        call,
        name,
        privateAccount -> {
          if (services.access().admits(call.caller(), name, privateAccount)) {
            call.inTurn(() -> listMethod.answer(call, name));
          } else {
            call.fail(Replies.mayNotActAs(call.caller(), name));
          }
        });
  }

  /** Makes the caller follow a user. */
  void join(UnaryCall<?, Reply> call, Request request) {
    change(call, request, "Join", Replies::join, Command.Follow::new);
  }

  /** Makes the caller no longer follow a user. */
  void leave(UnaryCall<?, Reply> call, Request request) {
    change(call, request, "Leave", Replies::leave, Command.Unfollow::new);
  }

  private interface Change {
    Command by(String follower, String followee);
  }

  private void change(
      UnaryCall<?, Reply> call,
      Request request,
      String method,
      Function<Outcome, String> text,
      Change change) {
    String follower = request.getUsername();
    try {
      services.rules().checkName(USER_NAME, follower);
      if (request.getArgumentsCount() == 0) {
        throw new InvalidInput("arguments", method + " needs the name of a user as its argument");
      }
      services.rules().checkName("argument of " + method, request.getArguments(0));
    } catch (InvalidInput e) {
      refuse(call, e);
      return;
    }
    String followee = request.getArguments(0);
    Runnable invalid =
        () ->
            whenKnown(
                call,
                follower,
                privateAccount -> call.reply(reply(text.apply(Outcome.INVALID_USER))));
    Command command = change.by(follower, followee);
    if (follower.equals(followee)) {
      invalid.run();
    } else if (command instanceof Command.Follow && services.full().getAsBoolean()) {
      call.fail(FrontendServices.NO_ROOM);
    } else {
      call.submit(
          Write.of(command),
          result -> {
            switch (result.outcome()) {
              case INVALID_USER -> invalid.run();
              case NOT_PROVEN -> call.fail(Replies.mayNotActAs(call.caller(), follower));
              default -> call.reply(reply(text.apply(result.outcome())));
            }
          });
    }
  }

  private void create(UnaryCall<?, Reply> call, String name, UserPresence presence) {
    call.submit(
        Write.of(new Command.CreateUser(name)),
        result -> {
          call.reply(reply(Replies.login(result.outcome(), name)));
          if (!result.isDone() && !result.is(Outcome.USER_EXISTS)) {
            leaveAgain(presence);
          }
        });
    call.onGone(() -> leaveAgain(presence));
  }

  /** Ends a presence whose client never learned of it. */
  private void leaveAgain(UserPresence presence) {
    services.presence().leave(presence, () -> {});
  }

  private void whenKnown(UnaryCall<?, ?> call, String caller, Consumer<PrivateAccount> then) {
    services.access().find(caller, call, then, () -> call.fail(Replies.unknownUser(caller)));
  }

  private static Reply reply(String text) {
    return Reply.newBuilder().setMsg(text).build();
  }

  private static void refuse(UnaryCall<?, ?> call, InvalidInput why) {
    call.fail(Status.INVALID_ARGUMENT.withDescription(why.getMessage()));
  }
}
