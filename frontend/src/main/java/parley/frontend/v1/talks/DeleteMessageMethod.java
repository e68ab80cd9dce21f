package parley.frontend.v1.talks;

import java.util.List;
import parley.frontend.call.InputRules;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OpenReports;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.TokenScope;
import parley.proto.v1.DeleteMessageRequest;
import parley.proto.v1.DeleteMessageResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;

/**
 * Answers DeleteMessage. It reads the message first, because the state machine does not know who
 * wrote it.
 */
public record DeleteMessageMethod(TalkReader talks) {
  public static final List<Rpc<DeleteMessageMethod>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getDeleteMessageMethod(),
                  "DELETE /v1/users/{author}/messages/{index}",
                  DeleteMessageMethod::delete)
              .needs(TokenScope.WRITE_STATUSES));

  private DeleteMessageResponse delete(Call call, DeleteMessageRequest request) {
    NamedUser author = call.user("author", request.getAuthor());
    long index = request.getIndex();
    InputRules.checkIndex("index", index);
    boolean moderates = call.caller().administers() && !call.caller().proves(author.name());
    call.requireRule(request.getRule());
    call.sync();
    ApiError gone =
        CallError.nothingAt(
            ErrorReason.MESSAGE_NOT_FOUND, "message by " + ApiError.quote(author.name()), index);
    // An administrator learns of no message, unless an open report has it.
    if (moderates && !OpenReports.include(call, index)) {
      throw gone;
    }
    Reader reader = moderates ? Reader.HOST.withMessages() : talks.reader(call, author);
    Command.TalkMessage message =
        talks.messages(call, reader, new Lookup().command(index)).get(index);
    if (message == null || !message.author().equals(author.name())) {
      throw gone;
    }
    long talk = message.talkAt(index);
    // The author notifies only the people who are still in the talk.
    List<String> others =
        moderates
            ? message.others()
            : talks.find(call, reader, talk).reply().getTalksList().get(0).getOthersList();
    call.submit(
            Write.of(new Command.RemoveMessage(author.name(), index, talk, others))
                .underRule(request.getRule()))
        .failWith(gone, Outcome.NO_SUCH_POST, Outcome.INVALID_USER)
        .check();
    return DeleteMessageResponse.getDefaultInstance();
  }
}
