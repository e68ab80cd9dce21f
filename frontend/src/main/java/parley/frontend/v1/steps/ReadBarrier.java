package parley.frontend.v1.steps;

import java.util.function.Consumer;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.replicas.PrivateAccount;
import parley.proto.v1.ErrorReason;

/**
 * Delays calls until this frontend's timeline is recent enough for them. Ends calls that name
 * unknown users. Owned by the loop.
 */
public final class ReadBarrier {
  private ReadBarrier() {}

  /** Continues if the user exists. */
  public static void whenExisting(PendingCall call, NamedUser user, Runnable then) {
    call.services()
        .access()
        .find(
            user.name(),
            call,
            privateAccount -> then.run(),
            () -> call.fail(CallError.noUser(user)));
  }

  /**
   * Continues if the user exists, and the caller may act in this name. Reads the newest state that
   * this frontend has applied. In a closed community, the error does not tell whether another user
   * exists, who may be hidden from the caller.
   */
  public static void whenAdmitted(PendingCall call, NamedUser user, Consumer<PrivateAccount> then) {
    if (call.services().access().isClosed() && !call.caller().mayActAs(user.name())) {
      call.fail(CallError.mayNotActAs(call.caller(), user.name()));
      return;
    }
    call.services()
        .access()
        .read(
            user.name(),
            call,
            privateAccount -> {
              if (call.services().access().admits(call.caller(), user.name(), privateAccount)) {
                then.accept(privateAccount);
              } else {
                call.fail(CallError.mayNotActAs(call.caller(), user.name()));
              }
            },
            () -> call.fail(CallError.noUser(user)));
  }

  /**
   * Continues when this frontend has applied an index that a client names.
   *
   * <p>The client has the index from a response. So it is wrong if it is still missing when this
   * frontend is up to date. It is also wrong if it belongs to another cluster.
   *
   * @param field the request's field with the index and the cluster
   */
  public static void whenReached(
      PendingCall call, String field, long cluster, long index, Runnable then) {
    if (isHere(call, cluster, index)) {
      then.run();
      return;
    }
    call.whenCurrent(() -> {
      if (isHere(call, cluster, index)) {
        then.run();
      } else {
        String why =
            cluster == call.services().timeline().cluster()
                ? "is beyond the end of the timeline"
                : "is from before this cluster was restored: start again without it";
        call.fail(
            new InvalidInput(field, ErrorReason.INVALID_CURSOR, "the %s %s".formatted(field, why)));
      }
    });
  }

  private static boolean isHere(PendingCall call, long cluster, long index) {
    AppliedTimeline timeline = call.services().timeline();
    return timeline.isStarted()
        && timeline.cluster() == cluster
        && timeline.appliedIndex() >= index;
  }
}
