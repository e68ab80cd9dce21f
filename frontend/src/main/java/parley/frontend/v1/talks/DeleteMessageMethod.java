package parley.frontend.v1.talks;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.proto.v1.DeleteMessageRequest;
import parley.proto.v1.DeleteMessageResponse;

/**
 * Answers DeleteMessage. It reads the message first, because the state machine does not know who
 * wrote it. Owned by the loop.
 */
public final class DeleteMessageMethod {
  private final FrontendServices services;
  private final ReadBarrier readings;
  private final TalkReader talks;

  public DeleteMessageMethod(FrontendServices services, ReadBarrier readings, TalkReader talks) {
    this.services = services;
    this.readings = readings;
    this.talks = talks;
  }

  /** Answers DeleteMessage. */
  public void delete(UnaryCall<?, DeleteMessageResponse> call, DeleteMessageRequest request)
      throws InvalidInput {
    NamedUser author = NamedUser.checked(services.rules(), "author", request.getAuthor());
    InputRules.checkIndex("index", request.getIndex());
    Deletion deletion = new Deletion(call, author.name(), request.getIndex(), request.getRule());
    Runnable find =
        call.caller().administers() && !call.caller().proves(author.name())
            ? () -> readings.whenCurrent(call, deletion::findReports)
            : () -> talks.whenProven(call, author, deletion::findOwn);
    readings.whenRuleExists(call, request.getRule(), find);
  }

  /** One call on its way. */
  private final class Deletion {
    private final UnaryCall<?, DeleteMessageResponse> call;
    private final String author;
    private final long index;
    private final int rule;

    Deletion(UnaryCall<?, DeleteMessageResponse> call, String author, long index, int rule) {
      this.call = call;
      this.author = author;
      this.index = index;
      this.rule = rule;
    }

    /** Tells only the people who are still in the talk. */
    void findOwn(Reader reader) {
      findMessage(
          reader,
          message -> {
            long talk = message.talkAt(index);
            talks.find(call, reader, talk, found -> remove(talk, found.talks().get(0).others()));
          });
    }

    void findReports() {
      Consumer<CommunityView> answer =
          view -> findReported(view.reports().stream().filter(report -> report > index).toList());
      long asOf = services.timeline().appliedIndex();
      services
          .replicas()
          .as(call.reader())
          .community(ByteString.EMPTY, asOf, call.callback(answer));
    }

    /** An administrator learns of no message, unless one of these open reports has it. */
    private void findReported(List<Long> reports) {
      if (reports.isEmpty()) {
        endWithoutMessage();
        return;
      }
      int some = Math.min(TalkMethods.AT_ONCE, reports.size());
      Lookup lookup = talks.lookup();
      reports.subList(0, some).forEach(lookup::command);
      Consumer<Lookup.Found> answer =
          found -> {
            if (found.commands().values().stream().anyMatch(this::reportsIt)) {
              findMessage(
                  Reader.HOST.withMessages(),
                  message -> remove(message.talkAt(index), message.others()));
            } else {
              findReported(reports.subList(some, reports.size()));
            }
          };
      services.replicas().as(call.reader()).lookup(lookup, call.callback(answer));
    }

    private boolean reportsIt(Command command) {
      return command instanceof Command.Report report && report.copiedMessages().contains(index);
    }

    private void findMessage(Reader reader, Consumer<Command.TalkMessage> then) {
      talks.read(
          call,
          reader,
          List.of(index),
          found ->
              Optional.ofNullable(found.get(index))
                  .filter(message -> message.author().equals(author))
                  .ifPresentOrElse(then, this::endWithoutMessage));
    }

    private void remove(long talk, List<String> others) {
      services.submit(
          call,
          rule,
          List.of(new Command.RemoveMessage(author, index, talk, others)),
          (command, outcome, at) -> {
            switch (outcome) {
              case DONE -> call.reply(DeleteMessageResponse.getDefaultInstance());
              case NOT_PROVEN -> CallError.mayNotActAs(call.caller(), author).end(call);
              case NO_SUCH_POST, INVALID_USER -> endWithoutMessage();
              default -> CallError.unexpected(outcome).end(call);
            }
          });
    }

    private void endWithoutMessage() {
      CallError.nothingAt("message by " + InputRules.shown(author), index).end(call);
    }
  }
}
