package parley.frontend.v1.talks;

import io.grpc.Metadata;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.FoundTalks;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostPlace;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.PublicProfile;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.PostSender;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.RequestIds;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Outcome;
import parley.log.PostingKind;
import parley.log.Standing;
import parley.proto.v1.SendMessageRequest;
import parley.proto.v1.TalkMessage;

/**
 * Answers SendMessage. A message names all people of its talk, so this class reads them first.
 * Owned by the loop.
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
public final class SendMessageMethod {
  private static final long SEQUENCE = 1;

  /** A repeated message is looked for among this many of its author's newest ones. */
  private static final int NEWEST = 1_024;

  /** Keeps the request_ids of messages apart from those of posts. */
  private static final String ID_PREFIX = "\0message\0";

  private static final Status UNHEARD =
      Status.FAILED_PRECONDITION.withDescription(
          "Nobody else in this conversation can get your messages any more.");
  private static final Status UNREACHABLE =
      Status.NOT_FOUND.withDescription("One of these people can't get your messages.");
  private static final Status MANY_TALKS =
      Status.RESOURCE_EXHAUSTED.withDescription(
          "You have too many conversations. Leave some of them first.");
  private static final Status NO_ROOM =
      Status.FAILED_PRECONDITION.withDescription(
          "the hosts' memory is full: you can write in your conversations, but not begin one");

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final TalkReader talks;
  private final UploadedPictures pictures;
  private final PostSender sender;

  public SendMessageMethod(
      FrontendServices services,
      ReadBarrier readings,
      TalkReader talks,
      UploadedPictures pictures,
      PostSender sender) {
    this.services = services;
    this.readings = readings;
    this.talks = talks;
    this.pictures = pictures;
    this.sender = sender;
  }

  /** Answers SendMessage. */
  public void send(UnaryCall<?, TalkMessage> call, SendMessageRequest request) throws InvalidInput {
    NamedUser author = NamedUser.checked(services.rules(), "author", request.getAuthor());
    List<String> people =
        TalkMethods.others(services.rules(), author.name(), request.getPeopleList());
    InputRules.checkIndexIfAny("talk", request.getTalk());
    if (people.isEmpty() == (request.getTalk() == 0)) {
      throw new InvalidInput("people", "name either the people who get the message, or its talk");
    }
    services.rules().checkPost("", request.getText(), request.getWarning());
    RequestIds.check(request.getRequestId());
    UploadedPictures.checkShown(request.getPicturesList());
    More more = PostMapping.readMore("", request);
    Consumer<Reader> proven =
        reader -> new Sending(call, author, reader, request, people, more).findPictures();
    readings.whenKnown(call, EntryCodec.TALK_FORMAT, () -> talks.whenProven(call, author, proven));
  }

  /** One message on its way. Its methods stand in the order of its steps. */
  private final class Sending {
    private final UnaryCall<?, TalkMessage> call;
    private final NamedUser author;
    private final Reader reader;
    private final SendMessageRequest request;
    private final List<String> people;
    private final Command.PostKey key;
    private More more;

    Sending(
        UnaryCall<?, TalkMessage> call,
        NamedUser author,
        Reader reader,
        SendMessageRequest request,
        List<String> people,
        More more) {
      this.call = call;
      this.author = author;
      this.reader = reader;
      this.request = request;
      this.people = people;
      this.more = more;
      key = new Command.PostKey(RequestIds.writer(ID_PREFIX + request.getRequestId()), SEQUENCE);
    }

    void findPictures() {
      pictures.findShown(
          call,
          author,
          request.getPicturesList(),
          shown -> {
            more = more.withPictures(shown);
            findAnswered();
          });
    }

    private void findAnswered() {
      if (!more.isReply()) {
        findTalk();
        return;
      }
      Consumer<Lookup.Found> answer =
          found -> {
            PostPlace post = found.post(more.replyTo());
            if (post.isNone()) {
              refuse(CallError.noPostToReferTo(more.replyTo()));
            } else {
              more = more.withReplyTo(post.index(), post.author());
              findTalk();
            }
          };
      Lookup lookup = talks.lookup().command(more.replyTo());
      services.replicas().as(call.reader()).lookup(lookup, call.callback(answer));
    }

    private void findTalk() {
      if (people.isEmpty()) {
        findTalk(request.getTalk());
      } else {
        checkPeople(
            () -> talks.ask(reader, talks.lookup().talkWith(people), call.callback(this::submit)));
      }
    }

    private void findTalk(long index) {
      talks.find(call, reader, index, this::submit);
    }

    /** Continues if the author can begin a talk with the people of the request. */
    private void checkPeople(Runnable then) {
      talks.profiles(
          call,
          reader,
          people,
          found ->
              people.stream()
                  .flatMap(name -> obstacle(name, found).stream())
                  .findFirst()
                  .ifPresentOrElse(this::refuse, then));
    }

    /** Sends the message in the talk that was found, or begins one. */
    private void submit(FoundTalks found) {
      Optional<FoundTalks.Talk> talk = found.talks().stream().findFirst();
      if (talk.isEmpty() && services.full().getAsBoolean()) {
        refuse(new CallError(NO_ROOM, new Metadata()));
        return;
      }
      Command.TalkMessage message =
          new Command.TalkMessage(
              author.name(),
              talk.map(FoundTalks.Talk::id).orElse(0L),
              talk.map(FoundTalks.Talk::others).orElse(people),
              request.getText(),
              more,
              key);
      try {
        services.checkFits("text", call.caller(), message);
      } catch (InvalidInput e) {
        CallError.invalid(e).end(call);
        return;
      }
      List<String> hidden = talk.map(FoundTalks.Talk::hidden).orElse(List.of());
      sender.send(
          call,
          message,
          (sent, outcome, index) -> onOutcome((Command.TalkMessage) sent, hidden, outcome, index));
    }

    private void onOutcome(
        Command.TalkMessage sent, List<String> hidden, Outcome outcome, long index) {
      switch (outcome) {
        case DONE, ALREADY_POSTED -> reply(TalkMapping.encode(index, sent, hidden::contains));
        case NO_SUCH_POST -> talks.whenProven(call, author, proven -> findTalk(sent.talk()));
        case INVALID_USER -> explain(sent.talk() == 0 ? UNREACHABLE : UNHEARD);
        case NOT_PROVEN -> explain(call.caller().refusal(author.name()));
        case TOO_MANY -> call.fail(MANY_TALKS);
        default -> CallError.unexpected(outcome).end(call);
      }
    }

    /** Ends the call with what has happened to its people meanwhile, or else with this error. */
    private void explain(Status error) {
      talks.whenProven(call, author, proven -> checkPeople(() -> call.fail(error)));
    }

    /**
     * @param message its index is 0 if the outcome had none
     */
    private void reply(TalkMessage message) {
      if (message.getIndex() > 0) {
        call.reply(message);
      } else {
        readings.whenCurrent(call, () -> replyWithOriginal(() -> call.reply(message)));
      }
    }

    /** Ends the call with an error, unless an earlier call has sent this message. */
    private void refuse(CallError error) {
      replyWithOriginal(() -> error.end(call));
    }

    /** Looks for the key among the author's newest messages. */
    private void replyWithOriginal(Runnable otherwise) {
      long asOf = services.timeline().appliedIndex();
      Consumer<FoundTalks> answer =
          found ->
              TalkReader.only(Command.TalkMessage.class, found.commands()).entrySet().stream()
                  .filter(sent -> sent.getValue().key().equals(key))
                  .findAny()
                  .ifPresentOrElse(sent -> replyWith(sent.getKey(), sent.getValue()), otherwise);
      Consumer<PrivateAccount> ask =
          account -> {
            Lookup sent = talks.lookup().list(PostingKind.SENT.key(account.id()));
            talks.ask(reader, sent.part(0, asOf, false, NEWEST), call.callback(answer));
          };
      readings.whenAdmitted(call, author, ask);
    }

    private void replyWith(long index, Command original) {
      Consumer<TalkReader.Shown> answer = shown -> call.reply(shown.messages().get(index));
      talks.show(call, reader, List.of(), Map.of(index, original), answer);
    }
  }

  /** Returns why the author cannot write to a user, given the profiles that the author finds. */
  private static Optional<CallError> obstacle(String name, List<PublicProfile> found) {
    NamedUser named = new NamedUser("people", name);
    PublicProfile user =
        found.stream().filter(each -> each.name().equals(name)).findAny().orElse(null);
    if (user == null || user.standing() == Standing.WAITING) {
      return Optional.of(CallError.noUser(named));
    } else if (user.blockedByViewer()) {
      return Optional.of(CallError.blocked(named));
    }
    return user.hasPassword() ? Optional.empty() : Optional.of(CallError.noPasswordToRead(named));
  }
}
