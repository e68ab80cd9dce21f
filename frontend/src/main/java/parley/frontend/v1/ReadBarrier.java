package parley.frontend.v1;

import io.grpc.Metadata;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.ReadIndex;
import parley.frontend.replicas.ReplicaCallback;
import parley.log.EntryCodec;
import parley.proto.v1.Range;

/**
 * Delays calls until this frontend's timeline is recent enough for them. Ends calls that name
 * unknown users. Owned by the loop.
 */
final class ReadBarrier {
  private final FrontendServices services;

  ReadBarrier(FrontendServices services) {
    this.services = services;
  }

  /** Continues when this frontend has applied everything that was committed before. */
  void whenCurrent(PendingCall call, Runnable then) {
    services
        .reads()
        .read(
            new ReadIndex.Read() {
              @Override
              public void onCurrent() {
                if (call.isPending()) {
                  then.run();
                }
              }

              @Override
              public boolean isWanted() {
                return call.isPending();
              }
            });
  }

  /**
   * Continues if all hosts know this format of the log. A frontend that has just started must read
   * the timeline first to know this.
   */
  void whenKnown(PendingCall call, int format, Runnable then) {
    if (services.knows(format)) {
      then.run();
    } else {
      whenCurrent(call, format, then);
    }
  }

  /** Continues when this frontend is up to date, if all hosts know this format of the log. */
  void whenCurrent(PendingCall call, int format, Runnable then) {
    whenCurrent(
        call,
        () -> {
          if (services.knows(format)) {
            then.run();
          } else {
            call.fail(FrontendServices.notYet(format), new Metadata());
          }
        });
  }

  /** Continues if all hosts know replies, reactions and mutes. */
  void whenConversing(PendingCall call, Runnable then) {
    whenKnown(call, EntryCodec.CONVERSATION_FORMAT, then);
  }

  /** Continues when this frontend is up to date, if all hosts know pictures. */
  void whenCurrentWithPictures(PendingCall call, Runnable then) {
    whenCurrent(call, EntryCodec.PICTURE_FORMAT, then);
  }

  /** Continues if the user exists. */
  void whenKnown(PendingCall call, Runnable then, NamedUser user) {
    services
        .access()
        .find(
            user.name(),
            call::isPending,
            privateAccount -> then.run(),
            () -> CallError.noUser(user).end(call));
  }

  /**
   * Continues if the user exists, and the caller may act in this name. Reads the newest state that
   * this frontend has applied.
   */
  void whenAdmitted(PendingCall call, NamedUser user, Consumer<PrivateAccount> then) {
    services
        .access()
        .read(
            user.name(),
            call::isPending,
            privateAccount -> {
              if (services.access().admits(call.caller(), user.name(), privateAccount)) {
                then.accept(privateAccount);
              } else {
                CallError.mayNotActAs(call.caller(), user.name()).end(call);
              }
            },
            () -> CallError.noUser(user).end(call));
  }

  /** Continues with the user for whom posts are shown, or with nobody if there is no such user. */
  void withViewer(PendingCall call, String name, Consumer<Viewer> then) {
    if (name.isEmpty() || !services.hasConversations()) {
      then.accept(Viewer.NOBODY);
      return;
    }
    services
        .access()
        .read(
            name,
            call::isPending,
            privateAccount ->
                then.accept(
                    new Viewer(
                        name,
                        privateAccount.id(),
                        services.access().admits(call.caller(), name, privateAccount))),
            () -> then.accept(Viewer.NOBODY));
  }

  /** Creates a callback for a replica's answer. It ends the call if the user does not exist. */
  static <T> ReplicaCallback<T> asker(PendingCall call, NamedUser user, Consumer<T> then) {
    return new ReplicaCallback<>(call::isPending, then, () -> CallError.noUser(user).end(call));
  }

  /**
   * Continues when this frontend has applied an index that a client names.
   *
   * <p>The client has the index from a response. So it is wrong if it is still missing when this
   * frontend is up to date. It is also wrong if it belongs to another cluster.
   *
   * @param named the token with the index
   */
  void whenReached(ResumeToken.Place named, long index, PendingCall call, Runnable then) {
    if (isHere(named, index)) {
      then.run();
      return;
    }
    whenCurrent(
        call,
        () -> {
          if (isHere(named, index)) {
            then.run();
          } else {
            String why =
                named.cluster() == services.timeline().cluster()
                    ? "is beyond the end of the timeline"
                    : "is from before this cluster was restored: start again without it";
            CallError.invalid(
                    new InvalidInput(named.field(), "the %s %s".formatted(named.field(), why)))
                .end(call);
          }
        });
  }

  /** Continues when this frontend has the part of the timeline that a request wants. */
  void whenHere(
      PendingCall call, ResumeToken kind, String pageToken, Range range, Consumer<Stretch> then)
      throws InvalidInput {
    checkBound("range.before", range.getBefore());
    checkBound("range.after", range.getAfter());
    if (pageToken.isEmpty()) {
      whenCurrent(
          call,
          () -> {
            long asOf = services.timeline().appliedIndex();
            long upTo = range.getBefore() == 0 ? asOf : Math.min(asOf, range.getBefore() - 1);
            then.accept(
                new Stretch(
                    kind,
                    services.timeline().cluster(),
                    range.getAfter(),
                    upTo,
                    range.getOldest(),
                    asOf));
          });
      return;
    }
    if (!range.equals(Range.getDefaultInstance())) {
      throw new InvalidInput("range", "use either a page_token or a range, not both");
    }
    ResumeToken.Place token = kind.read("page_token", pageToken);
    long before = token.numbers()[0];
    long asOf = kind == ResumeToken.HOME_TIMELINE ? token.numbers()[1] : before;
    long behind = token.numbers()[token.numbers().length - 1];
    if (before > asOf) {
      throw new InvalidInput(
          "page_token",
          "the page_token %s is not valid: use one from a response"
              .formatted(InputRules.shown(pageToken)));
    }
    whenReached(
        token,
        asOf,
        call,
        () ->
            then.accept(
                new Stretch(kind, token.cluster(), behind, Math.max(0, before - 1), false, asOf)));
  }

  /** Does the same, and also finds the user for whom posts are shown. */
  void whenHere(
      PendingCall call,
      String viewer,
      ResumeToken kind,
      String pageToken,
      Range range,
      BiConsumer<Stretch, Viewer> then)
      throws InvalidInput {
    Viewer.check(services.rules(), viewer);
    whenHere(
        call,
        kind,
        pageToken,
        range,
        stretch -> withViewer(call, viewer, found -> then.accept(stretch, found)));
  }

  static void checkBound(String field, long index) throws InvalidInput {
    if (index < 0) {
      throw new InvalidInput(field, "the %s is %d; indexes start at 1".formatted(field, index));
    }
  }

  private boolean isHere(ResumeToken.Place named, long index) {
    AppliedTimeline timeline = services.timeline();
    return timeline.isStarted()
        && timeline.cluster() == named.cluster()
        && timeline.appliedIndex() >= index;
  }
}
