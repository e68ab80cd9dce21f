package parley.frontend.v1.talks;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import parley.frontend.call.Destination;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostPlace;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pictures.Documents;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.CommandResult;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.PostSender;
import parley.frontend.v1.steps.RequestIds;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.PostingKind;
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
public record SendMessageMethod(TalkReader talks, PostSender sender) {
  public static final List<Rpc<SendMessageMethod>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getSendMessageMethod(),
                  "POST /v1/users/{author}/messages",
                  SendMessageMethod::send)
              .since(EntryCodec.TALK_FORMAT));

  private static final long SEQUENCE = 1;

  /** A repeated message is looked for among this many of its author's newest ones. */
  private static final int NEWEST = 1_024;

  /** Keeps the request_ids of messages apart from those of posts. */
  private static final String ID_PREFIX = "\0message\0";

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
    call.rules().checkPost("", request.getText(), request.getWarning());
    RequestIds.check(request.getRequestId());
    UploadedPictures.checkShown(request.getPicturesList());
    Documents.check(request.getDocumentsList());
    More more = PostMapping.readMore("", request);
    Reader reader = talks.currentReader(call, author);
    more =
        more.withPictures(
                UploadedPictures.findShown(call, author, request.getPicturesList(), List.of()))
            .withDocuments(Documents.find(call, author, request.getDocumentsList()));
    Command.PostKey key =
        new Command.PostKey(RequestIds.writer(ID_PREFIX + request.getRequestId()), SEQUENCE);
    Sending sending = new Sending(talks, sender, call, author, reader, people, key);
    return sending.send(request.getTalk(), request.getText(), more);
  }

  /** One message on its way. */
  private record Sending(
      TalkReader talks,
      PostSender sender,
      Call call,
      NamedUser author,
      Reader reader,
      List<String> people,
      Command.PostKey key) {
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
      CommandResult sent =
          sender.submit(
              call,
              Destination.COMMUNITY,
              new Command.TalkMessage(author.name(), id, others, text, more, key));
      return switch (sent.outcome()) {
        case DONE, ALREADY_POSTED ->
            encode(
                sent,
                talk.<List<String>>map(parley.proto.store.Talk::getHiddenList).orElse(List.of()));
        case NO_SUCH_POST ->
            submit(talks.find(call, talks.currentReader(call, author), id), text, more);
        case INVALID_USER -> explain(id == 0 ? UNREACHABLE : UNHEARD);
        case NOT_PROVEN -> explain(CallError.mayNotActAs(call.caller(), author.name()));
        case NOT_STAFF -> throw forbidden();
        case TOO_MANY -> throw MANY_TALKS;
        default -> throw CallError.unexpected(sent.outcome());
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
      Lookup newest = call.newest(PostingKind.SENT.key(call.actAs(author).id()), NEWEST);
      Map<Long, Command> same =
          Map.copyOf(
              Maps.filterValues(talks.messages(call, reader, newest), it -> it.key().equals(key)));
      return call
          .ask(reader, talks.show(author.name(), List.of(), same))
          .messages()
          .values()
          .stream()
          .findAny();
    }
  }
}
