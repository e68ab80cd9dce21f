package parley.frontend.v1;

import java.util.List;
import java.util.function.Consumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.CommandLane;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostPlace;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ReplicaCallback;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command.React;
import parley.log.Outcome;
import parley.proto.v1.AddReactionRequest;
import parley.proto.v1.AddReactionResponse;
import parley.proto.v1.RemoveReactionRequest;
import parley.proto.v1.RemoveReactionResponse;

/**
 * Answers AddReaction and RemoveReaction. Both first read the user's earlier reactions to the post.
 * Owned by the loop.
 */
final class ReactionMethods {
  /** The limit for lasting reactions of a user to one post. There is hardly ever a second one. */
  private static final int LASTING_MAX = 16;

  private final FrontendServices services;
  private final ReadBarrier readings;

  ReactionMethods(FrontendServices services, ReadBarrier readings) {
    this.services = services;
    this.readings = readings;
  }

  void add(UnaryCall<?, AddReactionResponse> call, AddReactionRequest request) throws InvalidInput {
    NamedUser user = new NamedUser("user", request.getUser());
    CallError gone = CallError.noPost(request.getIndex());
    find(
        call,
        user,
        request.getReactionValue(),
        request.getIndex(),
        past -> {
          if (past.post().isNone()) {
            gone.end(call);
          } else if (!past.lasting().isEmpty()) {
            call.reply(added(false, past.lasting().get(0)));
          } else {
            begin(call, user, past.next(), gone);
          }
        });
  }

  private void begin(
      UnaryCall<?, AddReactionResponse> call, NamedUser user, React react, CallError gone) {
    CommandLane commands =
        services.commands(
            call.caller(),
            (command, outcome, index) -> {
              switch (outcome) {
                case DONE, ALREADY_POSTED -> call.reply(added(outcome == Outcome.DONE, index));
                case NOT_PROVEN -> CallError.mayNotActAs(call.caller(), user.name()).end(call);
                // One of the two was removed. If it is not the user, it is the author with all
                // posts.
                case INVALID_USER -> readings.whenExisting(call, user, () -> gone.end(call));
                default -> gone.end(call);
              }
            });
    commands.add(react);
    call.onGone(commands::withdraw);
  }

  void remove(UnaryCall<?, RemoveReactionResponse> call, RemoveReactionRequest request)
      throws InvalidInput {
    NamedUser user = new NamedUser("user", request.getUser());
    find(
        call,
        user,
        request.getReactionValue(),
        request.getIndex(),
        past -> {
          if (past.lasting().isEmpty()) {
            call.reply(removed(false));
          } else {
            end(call, user, past.ends());
          }
        });
  }

  private void end(
      UnaryCall<?, RemoveReactionResponse> call, NamedUser user, List<React> reactions) {
    React last = reactions.get(reactions.size() - 1);
    CommandLane commands =
        services.commands(
            call.caller(),
            (command, outcome, index) -> {
              switch (outcome) {
                case NOT_PROVEN -> CallError.mayNotActAs(call.caller(), user.name()).end(call);
                case INVALID_USER -> CallError.noUser(user).end(call);
                default -> {
                  if (((React) command).ends() == last.ends()) {
                    call.reply(removed(outcome == Outcome.DONE));
                  }
                }
              }
            });
    reactions.forEach(commands::add);
    call.onGone(commands::withdraw);
  }

  private void find(
      UnaryCall<?, ?> call, NamedUser user, int reaction, long index, Consumer<PastReactions> then)
      throws InvalidInput {
    services.rules().checkAsked(user.field(), user.name());
    React.Kind kind = ReactionListMethods.kind(reaction);
    InputRules.checkIndex("index", index);
    readings.whenCurrent(
        call,
        () ->
            readings.whenConversing(
                call,
                () ->
                    readings.whenAdmitted(
                        call,
                        user,
                        account -> read(call, user.name(), account.id(), kind, index, then))));
  }

  private void read(
      PendingCall call,
      String user,
      int userId,
      React.Kind kind,
      long index,
      Consumer<PastReactions> then) {
    long asOf = services.timeline().appliedIndex();
    long list = kind.mine().mine(userId, index);
    services
        .replicas()
        .as(Reader.of(user))
        .lookup(
            new Lookup(asOf)
                .command(index)
                .list(list)
                .part(0, asOf, false, LASTING_MAX)
                .length(list),
            new ReplicaCallback<>(
                call::isPending,
                found -> {
                  PostPlace post = found.post(index);
                  if (!post.isNone() && post.index() != index) {
                    read(call, user, userId, kind, post.index(), then);
                    return;
                  }
                  // Another user may share this list, because its key is a hash.
                  List<Long> lasting =
                      found.lists().get(0).stream()
                          .filter(
                              began ->
                                  found.commands().get(began) instanceof React react
                                      && react.name().equals(user)
                                      && react.index() == index)
                          .toList();
                  then.accept(
                      new PastReactions(user, userId, kind, post, lasting, found.lengths().get(0)));
                },
                () -> {}));
  }

  private static AddReactionResponse added(boolean changed, long index) {
    return AddReactionResponse.newBuilder().setChanged(changed).setIndex(index).build();
  }

  private static RemoveReactionResponse removed(boolean changed) {
    return RemoveReactionResponse.newBuilder().setChanged(changed).build();
  }
}
