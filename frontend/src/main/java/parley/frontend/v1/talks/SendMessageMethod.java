package parley.frontend.v1.talks;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostPlace;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ResentPosts;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.writing.ContentKeys;
import parley.frontend.v1.writing.Draft;
import parley.frontend.v1.writing.DraftRules;
import parley.frontend.v1.writing.PostPipeline;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.More;
import parley.log.TokenScope;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SendMessageRequest;
import parley.proto.v1.TalkMessage;

/**
 * Answers SendMessage. A message names all people of its talk, so this class reads them first.
 *
 * <p>Example: Carol leaves while Alice writes to her and to Bob ({@code SendMessageTest}).
 *
 * <ol>
 *   <li>A replica answers that Bob and Carol have a seat.
 *   <li>Carol leaves at index 700. The log then refuses the message, which names her.
 *   <li>This class reads the people again, and sends the message to Bob. Nobody joins a talk, so
 *       this happens at most once for each person.
 * </ol>
 */
public record SendMessageMethod(TalkReader talks) {
  public static final List<Rpc<SendMessageMethod>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getSendMessageMethod(),
                  "POST /v1/users/{author}/messages",
                  SendMessageMethod::send)
              .needs(TokenScope.WRITE_STATUSES));

  private static final ApiError UNHEARD =
      new ApiError(
          ErrorReason.NO_RECIPIENTS_LEFT,
          "Nobody else in this conversation can get your messages any more.");
  private static final ApiError UNREACHABLE =
      new ApiError(
          ErrorReason.RECIPIENT_UNREACHABLE, "One of these people can't get your messages.");
  private static final ApiError MANY_TALKS =
      new ApiError(
          ErrorReason.TOO_MANY_TALKS, "You have too many conversations. Leave some of them first.");
  private static final ApiError NO_ROOM =
      new ApiError(
          ErrorReason.MEMORY_FULL,
          "the hosts' memory is full: you can write in your conversations, but not begin one");

  private TalkMessage send(Call call, SendMessageRequest request) {
    NamedUser author = call.user("author", request.getAuthor());
    List<String> people = TalkMethods.others(call.rules(), author.name(), request.getPeopleList());
    InputRules.checkIndexIfAny("talk", request.getTalk());
    if (people.isEmpty() == (request.getTalk() == 0)) {
      throw new InvalidInput("people", "name either the people who get the message, or its talk");
    }
    Draft draft = DraftRules.validate(call.rules(), Draft.of(request));
    Reader reader = talks.currentReader(call, author);
    More more = PostPipeline.resolveFiles(call, draft, List.of()).more();
    return new Sending(talks, call, author, reader, people, draft)
        .send(request.getTalk(), draft.text(), more);
  }

  /** One message on its way. */
  private record Sending(
      TalkReader talks,
      Call call,
      NamedUser author,
      Reader reader,
      List<String> people,
      Draft draft) {
    TalkMessage send(long talk, String text, More wanted) {
      More more = wanted;
      if (more.isReply()) {
        long index = more.replyTo();
        PostPlace post = call.ask(new Lookup().command(index)).post(index);
        if (post.isNone()) {
          return originalOr(CallError.noPost("reply_to", index));
        }
        // The recipients may be outside the post's group.
        more =
            post.group().isNone()
                ? more.withReplyTo(post.index(), post.author())
                : more.withReplyTo(0, "");
      }
      Optional<ApiError> obstacle = findObstacle();
      if (obstacle.isPresent()) {
        return originalOr(obstacle.get());
      }
      Lookup.Found found =
          people.isEmpty()
              ? talks.find(call, reader, talk)
              : call.ask(reader, new Lookup().talkWith(people));
      return submit(found, text, more);
    }

    /** Sends the message in the talk that was found, or begins one. */
    private TalkMessage submit(Lookup.Found found, String text, More more) {
      Optional<parley.proto.store.Talk> talk = found.reply().getTalksList().stream().findFirst();
      // The community's rule comes first, so that a forbidden message cannot probe for secrets.
      if (found.reply().getTalkForbidden() || talk.isPresent() && talk.get().getReadOnly()) {
        return originalOr(forbidden());
      }
      if (talk.isEmpty() && call.services().full().getAsBoolean()) {
        return originalOr(NO_ROOM);
      }
      long id = talk.map(parley.proto.store.Talk::getTalk).orElse(0L);
      List<String> others =
          talk.<List<String>>map(parley.proto.store.Talk::getOthersList).orElse(people);
      // A talk goes on while one of its people can read it. No error tells why the others cannot.
      Optional<String> unreachable =
          id == 0 ? recipients().firstUnreachable(others) : Optional.empty();
      if (unreachable.isPresent()) {
        return originalOr(
            new ApiError(
                ErrorReason.RECIPIENT_UNREACHABLE,
                "{name} can't get your messages.",
                unreachable.get()));
      }

      if (id != 0 && recipients().areAllInactive(others)) {
        return originalOr(UNHEARD);
      }
      Command message = new Command.TalkMessage(author.name(), id, others, text, more, draft.key());
      CommandResult sent = call.submit(PostPipeline.write(message));
      if (draft.hasContentKey()
          && (sent.kind() == CommandResult.Kind.DUPLICATE || sent.isConflict())) {
        call.sync();
        ContentKeys.Earlier earlier = earlier();
        Sending next = new Sending(talks, call, author, reader, people, earlier.next());
        return show(earlier).orElseGet(() -> next.submit(found, text, more));
      }
      if (sent.succeeded()) {
        return encode(
            sent, talk.<List<String>>map(parley.proto.store.Talk::getHiddenList).orElse(List.of()));
      }
      return switch (sent.outcome()) {
        case NO_SUCH_POST ->
            submit(talks.find(call, talks.currentReader(call, author), id), text, more);
        case INVALID_USER -> explain(id == 0 ? UNREACHABLE : UNHEARD);
        case NOT_PROVEN -> explain(sent.error());
        case NOT_STAFF -> throw forbidden();
        case TOO_MANY -> throw MANY_TALKS;
        default -> throw sent.error();
      };
    }

    private TalkMessage encode(CommandResult sent, List<String> hidden) {
      TalkMessage message =
          TalkMapping.encode(sent.index(), (Command.TalkMessage) sent.command(), hidden::contains);
      if (sent.index() > 0) {
        return message;
      }
      call.sync();
      return original().orElse(message);
    }

    /** Fails with what has happened to the people meanwhile, or else with this error. */
    private TalkMessage explain(ApiError error) {
      talks.currentReader(call, author);
      return originalOr(findObstacle().orElseThrow(() -> error));
    }

    private Optional<ApiError> findObstacle() {
      return recipients().obstacle(reader, people);
    }

    private Recipients recipients() {
      return new Recipients(call, talks.personal(), author.name());
    }

    private ApiError forbidden() {
      call.sync();
      return call.services().settings().messages() == CommunitySettings.Messages.OFF
          ? new ApiError(ErrorReason.MESSAGES_OFF, "Messages are turned off in this community.")
          : new ApiError(
              ErrorReason.MESSAGES_NEED_STAFF,
              "In this community, each conversation must include a member of staff.");
    }

    /** Throws the error, unless an earlier call has sent this message. */
    private TalkMessage originalOr(ApiError error) {
      return original().orElseThrow(() -> error);
    }

    /** Looks for the key among the author's newest messages. */
    private Optional<TalkMessage> original() {
      return draft.hasContentKey()
          ? show(earlier())
          : show(call.ask(reader, ResentPosts.message(call.actAs(author).id(), draft.key())));
    }

    private ContentKeys.Earlier earlier() {
      return call.ask(reader, ContentKeys.earlier(call.unary(), draft, Lookup::of));
    }

    private Optional<TalkMessage> show(ContentKeys.Earlier earlier) {
      return earlier.first().flatMap(found -> show(found.commands()));
    }

    private Optional<TalkMessage> show(Map<Long, Command> same) {
      return call
          .ask(reader, talks.show(author.name(), List.of(), same))
          .messages()
          .values()
          .stream()
          .findAny();
    }
  }
}
