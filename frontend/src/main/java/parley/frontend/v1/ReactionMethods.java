package parley.frontend.v1;

import java.util.List;
import java.util.function.Consumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostPlace;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command.React;
import parley.log.EntryCodec;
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
    services.submit(
        call,
        List.of(react),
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
    services.submit(
        call,
        reactions,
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
  }

  private void find(
      UnaryCall<?, ?> call, NamedUser user, int reaction, long index, Consumer<PastReactions> then)
      throws InvalidInput {
    services.rules().checkAsked(user.field(), user.name());
    React.Kind kind = ReactionListMethods.kind(reaction);
    InputRules.checkIndex("index", index);
    Consumer<PrivateAccount> admitted =
        account -> read(call, user.name(), account.id(), kind, index, then);
    readings.whenCurrent(
        call, EntryCodec.CONVERSATION_FORMAT, () -> readings.whenAdmitted(call, user, admitted));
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
    Lookup lookup =
        new Lookup(asOf).command(index).list(list).part(0, asOf, false, LASTING_MAX).length(list);
    Consumer<Lookup.Found> answer =
        found -> {
          PostPlace post = found.post(index);
          if (post.isNone() || post.index() == index) {
            List<Long> lasting = lasting(found, user, index);
            then.accept(new PastReactions(user, userId, kind, post, lasting, found.length(list)));
          } else {
            read(call, user, userId, kind, post.index(), then);
          }
        };
    services.replicas().as(call.readerAs(user)).lookup(lookup, call.callback(answer));
  }

  /** Picks the user's reactions. Another user may share their list, because its key is a hash. */
  private static List<Long> lasting(Lookup.Found found, String user, long post) {
    return found.lists().get(0).stream()
        .filter(
            began ->
                found.commands().get(began) instanceof React react
                    && react.name().equals(user)
                    && react.index() == post)
        .toList();
  }

  private static AddReactionResponse added(boolean changed, long index) {
    return AddReactionResponse.newBuilder().setChanged(changed).setIndex(index).build();
  }

  private static RemoveReactionResponse removed(boolean changed) {
    return RemoveReactionResponse.newBuilder().setChanged(changed).build();
  }
}
