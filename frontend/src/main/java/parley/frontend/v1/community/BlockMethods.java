package parley.frontend.v1.community;

import java.util.function.Function;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.ReplicaCallback;
import parley.frontend.replicas.UserPage;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.Relations;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.proto.v1.BlockUserRequest;
import parley.proto.v1.BlockUserResponse;
import parley.proto.v1.ListBlockedRequest;
import parley.proto.v1.ListBlockedResponse;
import parley.proto.v1.UnblockUserRequest;
import parley.proto.v1.UnblockUserResponse;

/**
 * Answers BlockUser, UnblockUser and ListBlocked. Only the user may read the list. Owned by the
 * loop.
 */
public final class BlockMethods {
  private final FrontendServices services;
  private final ReadBarrier readings;
  private final Pages pages;
  private final Relations relations;

  public BlockMethods(
      FrontendServices services, ReadBarrier readings, Pages pages, Relations relations) {
    this.services = services;
    this.readings = readings;
    this.pages = pages;
    this.relations = relations;
  }

  /** Answers BlockUser. */
  public void block(UnaryCall<?, BlockUserResponse> call, BlockUserRequest request)
      throws InvalidInput {
    change(
        call,
        new Command.Block(request.getUser(), request.getBlocked(), false),
        changed -> BlockUserResponse.newBuilder().setChanged(changed).build());
  }

  /** Answers UnblockUser. */
  public void unblock(UnaryCall<?, UnblockUserResponse> call, UnblockUserRequest request)
      throws InvalidInput {
    change(
        call,
        new Command.Block(request.getUser(), request.getBlocked(), true),
        changed -> UnblockUserResponse.newBuilder().setChanged(changed).build());
  }

  private <R> void change(UnaryCall<?, R> call, Command.Block block, Function<Boolean, R> response)
      throws InvalidInput {
    NamedUser user = new NamedUser("user", block.name());
    NamedUser blocked = new NamedUser("blocked", block.blocked());
    relations.check(user, blocked, "block");
    if (!block.off() && services.full().getAsBoolean()) {
      CallError.noRoom().end(call);
    } else {
      readings.whenKnown(
          call,
          EntryCodec.COMMUNITY_FORMAT,
          () -> relations.change(call, block, user, blocked, response));
    }
  }

  /** Answers ListBlocked. Until all hosts know blocks, the list is empty. */
  public void list(UnaryCall<?, ListBlockedResponse> call, ListBlockedRequest request)
      throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "user", request.getUser());
    int size = PageSize.of(request.getPageSize());
    pages.whenResumed(
        call,
        ResumeToken.BLOCKED,
        request.getPageToken(),
        from -> readings.whenAdmitted(call, user, account -> readPage(call, user, from, size)));
  }

  private void readPage(
      UnaryCall<?, ListBlockedResponse> call, NamedUser user, long from, int size) {
    long asOf = services.timeline().appliedIndex();
    ReplicaCallback<UserPage> then = user.callback(call, found -> call.reply(page(found, asOf)));
    services.replicas().as(call.reader()).blocked(user.name(), asOf, from, size, then);
  }

  private ListBlockedResponse page(UserPage found, long asOf) {
    return ListBlockedResponse.newBuilder()
        .addAllUsers(Profiles.encode(found.profiles()))
        .setNextPageToken(pages.next(ResumeToken.BLOCKED, found, asOf))
        .build();
  }
}
