package parley.frontend.v1.steps;

import io.grpc.Status;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.PublicProfile;
import parley.log.Command;
import parley.log.EntryCodec;

/**
 * Begins and ends relations between two users: follows, mutes and blocks. For a blocked user, the
 * other one does not exist. Owned by the loop.
 */
public final class Relations {
  private final FrontendServices services;
  private final ReadBarrier readings;

  public Relations(FrontendServices services, ReadBarrier readings) {
    this.services = services;
    this.readings = readings;
  }

  /**
   * Refuses names that are invalid or the same.
   *
   * @param verb what users can't do with themselves
   */
  public void check(NamedUser user, NamedUser other, String verb) throws InvalidInput {
    services.rules().checkAsked(user.field(), user.name());
    services.rules().checkAsked(other.field(), other.name());
    if (user.name().equals(other.name())) {
      throw new InvalidInput(
          other.field(),
          "%s and %s are both %s; users can't %s themselves"
              .formatted(user.field(), other.field(), InputRules.shown(other.name()), verb));
    }
  }

  /**
   * Begins or ends a relation. A repeated request changes nothing.
   *
   * @param response makes the response; takes whether something has changed
   */
  public <R> void change(
      UnaryCall<?, R> call,
      Command command,
      NamedUser user,
      NamedUser other,
      Function<Boolean, R> response) {
    boolean mutes = command instanceof Command.Mute mute && !mute.off();
    Runnable submit = () -> submit(call, command, user, other, response);
    if ((mutes || command instanceof Command.Follow) && services.full().getAsBoolean()) {
      call.fail(FrontendServices.NO_ROOM);
    } else if (mutes) {
      whenKnown(call, user, other, submit);
    } else {
      submit.run();
    }
  }

  private <R> void submit(
      UnaryCall<?, R> call,
      Command command,
      NamedUser user,
      NamedUser other,
      Function<Boolean, R> response) {
    services.submit(
        call,
        List.of(command),
        (done, outcome, index) -> {
          switch (outcome) {
            case DONE -> call.reply(response.apply(true));
            case ALREADY_FOLLOWING -> call.reply(response.apply(false));
            case NOT_FOLLOWING ->
                whenKnown(call, user, other, () -> call.reply(response.apply(false)));
            case INVALID_USER -> readings.whenExisting(call, user, () -> refuse(call, user, other));
            case NOT_PROVEN -> CallError.mayNotActAs(call.caller(), user.name()).end(call);
            default -> CallError.unexpected(outcome).end(call);
          }
        });
  }

  /**
   * Ends a follow on behalf of the followed user, as whom the caller must be allowed to act.
   *
   * @param then takes whether something has changed
   */
  public void removeFollower(
      UnaryCall<?, ?> call, NamedUser user, NamedUser follower, Consumer<Boolean> then) {
    Consumer<List<PublicProfile>> answer =
        found -> {
          if (found.isEmpty()) {
            CallError.noUser(follower).end(call);
          } else if (found.get(0).followsViewer()) {
            unfollowFor(call, follower, user, then);
          } else {
            then.accept(false);
          }
        };
    readings.whenCurrent(
        call,
        () -> readings.whenAdmitted(call, user, account -> find(call, user, follower, answer)));
  }

  /**
   * Sends an Unfollow with this host's authority, because the log takes it only in the follower's
   * name. Before format 7, the log refuses it if the follower is suspended. The error does not name
   * that reason, which only administrators may know.
   */
  private void unfollowFor(
      UnaryCall<?, ?> call, NamedUser follower, NamedUser followee, Consumer<Boolean> then) {
    services.submit(
        call,
        Principal.OPERATOR,
        List.of(new Command.Unfollow(follower.name(), followee.name())),
        (done, outcome, index) -> {
          switch (outcome) {
            case DONE -> then.accept(true);
            case NOT_FOLLOWING, INVALID_USER -> then.accept(false);
            case NOT_PROVEN ->
                call.fail(
                    Status.FAILED_PRECONDITION.withDescription(
                        "%s can't be removed from your followers now; a block ends the follow, too"
                            .formatted(InputRules.shown(follower.name()))));
            default -> CallError.unexpected(outcome).end(call);
          }
        });
  }

  /** Tells why the log has refused the other user. Only a user who blocks learns of the block. */
  private void refuse(PendingCall call, NamedUser user, NamedUser other) {
    find(
        call,
        user,
        other,
        found -> {
          boolean isBlocked = found.stream().anyMatch(PublicProfile::blockedByViewer);
          (isBlocked ? CallError.blocked(other) : CallError.noUser(other)).end(call);
        });
  }

  /** Continues if the other user exists for this one. The log's outcomes ignore most blocks. */
  private void whenKnown(PendingCall call, NamedUser user, NamedUser other, Runnable then) {
    if (!services.knows(EntryCodec.COMMUNITY_FORMAT)) {
      then.run();
      return;
    }
    Consumer<List<PublicProfile>> answer =
        found -> {
          if (found.isEmpty()) {
            readings.whenAdmitted(call, user, account -> CallError.noUser(other).end(call));
          } else {
            then.run();
          }
        };
    readings.whenCurrent(call, () -> find(call, user, other, answer));
  }

  /** Reads the other user as this one sees them; none if there is no such user. */
  private void find(
      PendingCall call, NamedUser user, NamedUser other, Consumer<List<PublicProfile>> then) {
    long asOf = services.timeline().appliedIndex();
    services
        .replicas()
        .as(call.readerAs(user.name()))
        .profiles(List.of(other.name()), List.of(), user.name(), asOf, call.callback(then));
  }
}
