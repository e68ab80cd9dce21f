package parley.frontend.v1.notifications;

import com.google.protobuf.Empty;
import java.util.List;
import parley.frontend.call.InputRules;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostPlace;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OwnRecords;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.talks.TalkReader;
import parley.log.RecordKind;
import parley.log.TokenScope;
import parley.proto.v1.MuteThreadRequest;
import parley.proto.v1.MuteThreadResponse;
import parley.proto.v1.ParleyGrpc;

/** Mutes and unmutes threads and talks, each under the index at which it begins. */
public record ThreadMuteMethods(TalkReader talks) {
  public static final List<Rpc<ThreadMuteMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getMuteThreadMethod(),
                  "PUT /v1/users/{user}/muted-threads/{index}",
                  ThreadMuteMethods::mute)
              .fromAnywhere()
              .needs(TokenScope.WRITE_MUTES),
          Rpc.of(
                  ParleyGrpc.getUnmuteThreadMethod(),
                  "DELETE /v1/users/{user}/muted-threads/{index}",
                  ThreadMuteMethods::unmute)
              .fromAnywhere()
              .needs(TokenScope.WRITE_MUTES));

  private static final OwnRecords.Type<Empty> MUTES =
      new OwnRecords.Type<>(RecordKind.MUTED_THREAD, Empty.parser(), "muted threads");

  private MuteThreadResponse mute(Call call, MuteThreadRequest request) {
    NamedUser user = call.user("user", request.getUser());
    OwnRecords<Empty> mutes = MUTES.open(call, user);
    long root = root(call, user, request.getIndex());
    mutes.makeRoom(root, oldestFirst -> oldestFirst.keySet().stream());
    mutes.update(root, "index", old -> Empty.getDefaultInstance());
    return MuteThreadResponse.getDefaultInstance();
  }

  private MuteThreadResponse unmute(Call call, MuteThreadRequest request) {
    NamedUser user = call.user("user", request.getUser());
    MUTES.open(call, user).drop(root(call, user, request.getIndex()));
    return MuteThreadResponse.getDefaultInstance();
  }

  private long root(Call call, NamedUser user, long index) {
    InputRules.checkIndex("index", index);
    Lookup.Found found =
        call.ask(call.readerAs(user.name()), new Lookup().command(index).withRoots());
    PostPlace post = found.post(index);
    if (!post.isNone()) {
      boolean isBoost = post.index() != index;
      return isBoost ? root(call, user, post.index()) : found.root(index);
    }
    return talks.readIfProven(call, user, call.actAs(user), new Lookup().command(index)).stream()
        .findFirst()
        .orElseThrow(() -> CallError.noPost("index", index))
        .talkAt(index);
  }
}
