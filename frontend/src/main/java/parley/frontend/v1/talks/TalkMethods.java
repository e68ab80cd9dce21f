package parley.frontend.v1.talks;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.FoundTalks;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.log.PostingKind;
import parley.proto.v1.LeaveTalkRequest;
import parley.proto.v1.LeaveTalkResponse;
import parley.proto.v1.ListMessagesRequest;
import parley.proto.v1.ListMessagesResponse;
import parley.proto.v1.ListTalksRequest;
import parley.proto.v1.ListTalksResponse;
import parley.proto.v1.Range;
import parley.proto.v1.Talk;
import parley.proto.v1.TalkMessage;

/** Answers ListTalks, ListMessages and LeaveTalk. Owned by the loop. */
public final class TalkMethods {
  /** This many messages or reports of any length fit into one answer of a replica. */
  static final int AT_ONCE = 100;

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final TalkReader talks;
  private final Pages pages;

  public TalkMethods(
      FrontendServices services, ReadBarrier readings, TalkReader talks, Pages pages) {
    this.services = services;
    this.readings = readings;
    this.talks = talks;
    this.pages = pages;
  }

  /**
   * Reads a request's field {@code people}. Leaves out the user, and names that come again.
   *
   * @return empty only for an empty field
   * @throws InvalidInput if no talk can have these people
   */
  static List<String> others(InputRules rules, String user, List<String> people)
      throws InvalidInput {
    List<String> others = people.stream().filter(name -> !name.equals(user)).distinct().toList();
    if (others.isEmpty() && !people.isEmpty()) {
      throw new InvalidInput("people", "you can't write to yourself: name somebody else");
    }
    if (others.size() >= Command.InTalk.PEOPLE_MAX) {
      throw new InvalidInput(
          "people",
          "%d people are too many: you can write to %d at once"
              .formatted(others.size(), Command.InTalk.PEOPLE_MAX - 1));
    }
    if (others.contains("")) {
      throw new InvalidInput("people", "one of the names is empty");
    }
    for (String name : others) {
      rules.checkAsked("people", name);
    }
    return others;
  }

  /** Answers ListTalks. */
  public void list(UnaryCall<?, ListTalksResponse> call, ListTalksRequest request)
      throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "user", request.getUser());
    int size = Math.min(AT_ONCE, PageSize.of(request.getPageSize()));
    List<String> others = others(services.rules(), user.name(), request.getPeopleList());
    whenHere(
        call,
        user,
        ResumeToken.TALKS,
        request.getPageToken(),
        request.getRange(),
        (stretch, reader) -> {
          if (others.isEmpty()) {
            readPage(call, reader, stretch, size);
          } else {
            readTalkWith(call, reader, stretch, others);
          }
        });
  }

  private void whenHere(
      PendingCall call,
      NamedUser user,
      ResumeToken kind,
      String pageToken,
      Range range,
      BiConsumer<Stretch, Reader> then)
      throws InvalidInput {
    BiConsumer<Stretch, PrivateAccount> admitted =
        (stretch, account) ->
            talks.ifProven(call, user, account, reader -> then.accept(stretch, reader));
    pages.whenHere(
        call,
        kind,
        pageToken,
        range,
        stretch -> readings.whenAdmitted(call, user, account -> admitted.accept(stretch, account)));
  }

  private void readPage(
      UnaryCall<?, ListTalksResponse> call, Reader reader, Stretch stretch, int size) {
    Lookup lookup =
        talks.lookup().talks().part(stretch.behind(), stretch.upTo(), stretch.oldest(), size + 1);
    talks.ask(reader, lookup, call.callback(found -> reply(call, reader, found, stretch, size)));
  }

  /** Finds no talk by the name of a hidden person, who does not exist for the reader. */
  private void readTalkWith(
      UnaryCall<?, ListTalksResponse> call, Reader reader, Stretch stretch, List<String> others) {
    BiConsumer<FoundTalks, FoundTalks> answer =
        (one, all) -> {
          List<FoundTalks.Talk> seen =
              one.talks().stream().filter(talk -> talk.hidden().isEmpty()).toList();
          reply(call, reader, new FoundTalks(seen, all.unread(), one.commands()), stretch, 1);
        };
    Consumer<FoundTalks> count =
        one ->
            talks.ask(
                reader,
                talks.lookup().unreadTalks(),
                call.callback(all -> answer.accept(one, all)));
    talks.ask(reader, talks.lookup().talkWith(others), call.callback(count));
  }

  private void reply(
      UnaryCall<?, ListTalksResponse> call,
      Reader reader,
      FoundTalks found,
      Stretch stretch,
      int size) {
    talks.show(
        call,
        reader,
        found.talks(),
        found.commands(),
        shown -> call.reply(page(found, shown.messages(), stretch, size)));
  }

  private static ListTalksResponse page(
      FoundTalks found, Map<Long, TalkMessage> messages, Stretch stretch, int size) {
    List<Talk> page = new ArrayList<>();
    int most = Math.min(size, found.talks().size());
    for (int bytes = 0; page.size() < most && bytes < PageSize.BYTES_MAX; ) {
      Talk talk = TalkMapping.encode(found.talks().get(page.size()), messages);
      page.add(talk);
      bytes += talk.getSerializedSize();
    }
    boolean isLast = stretch.oldest() || page.size() == found.talks().size();
    return ListTalksResponse.newBuilder()
        .addAllTalks(stretch.oldest() ? Lists.reverse(page) : page)
        .setNextPageToken(
            stretch.token(isLast ? 0 : found.talks().get(page.size() - 1).newestIndex()))
        .setUnreadTalks(found.unread())
        .build();
  }

  /** Answers ListMessages. */
  public void listMessages(UnaryCall<?, ListMessagesResponse> call, ListMessagesRequest request)
      throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "user", request.getUser());
    InputRules.checkIndex("talk", request.getTalk());
    int size = PageSize.of(request.getPageSize());
    whenHere(
        call,
        user,
        ResumeToken.MESSAGES,
        request.getPageToken(),
        request.getRange(),
        (stretch, reader) ->
            talks.find(
                call,
                reader,
                request.getTalk(),
                found -> readMessages(call, reader, found, stretch, size)));
  }

  /** Includes the messages of muted users, so that the reader understands the answers to them. */
  private void readMessages(
      UnaryCall<?, ListMessagesResponse> call,
      Reader reader,
      FoundTalks found,
      Stretch stretch,
      int size) {
    PostingPage.Selection selection =
        new PostingPage.Selection(
            List.of(PostingKind.TALK.key(found.talks().get(0).id())),
            reader.withoutMutedBy(""),
            posting -> true,
            size,
            PageSize.BYTES_MAX);
    PostingPage.Receiver answer =
        (postings, next) -> replyWithMessages(call, reader, found, postings, stretch.token(next));
    new PostingPage(services, call::isPending, selection, answer).read(stretch);
  }

  private void replyWithMessages(
      UnaryCall<?, ListMessagesResponse> call,
      Reader reader,
      FoundTalks found,
      List<Posting> postings,
      String nextPageToken) {
    Map<Long, Command> commands = new HashMap<>(found.commands());
    postings.forEach(posting -> commands.put(posting.index(), posting.command()));
    Consumer<TalkReader.Shown> answer =
        shown ->
            call.reply(
                ListMessagesResponse.newBuilder()
                    .addAllMessages(
                        postings.stream().map(Posting::index).map(shown.messages()::get).toList())
                    .setNextPageToken(nextPageToken)
                    .setTalk(TalkMapping.encode(found.talks().get(0), shown.messages()))
                    .addAllDeletedPeople(shown.deletedPeople())
                    .setHiddenPeople(shown.hiddenPeople())
                    .build());
    talks.show(call, reader, found.talks(), commands, answer);
  }

  /** Answers LeaveTalk. */
  public void leave(UnaryCall<?, LeaveTalkResponse> call, LeaveTalkRequest request)
      throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "user", request.getUser());
    InputRules.checkIndex("talk", request.getTalk());
    findToLeave(call, user, request.getTalk());
  }

  private void findToLeave(UnaryCall<?, LeaveTalkResponse> call, NamedUser user, long index) {
    Consumer<FoundTalks> leave = found -> leave(call, user, found.talks().get(0));
    talks.whenProven(call, user, reader -> talks.find(call, reader, index, leave));
  }

  /** Begins again if somebody else has left meanwhile. Nobody joins a talk, so this ends. */
  private void leave(UnaryCall<?, LeaveTalkResponse> call, NamedUser user, FoundTalks.Talk talk) {
    services.submit(
        call,
        List.of(new Command.LeaveTalk(user.name(), talk.id(), talk.others(), 0)),
        (command, outcome, index) -> {
          switch (outcome) {
            case DONE -> call.reply(LeaveTalkResponse.getDefaultInstance());
            case NO_SUCH_POST -> findToLeave(call, user, talk.id());
            case INVALID_USER -> CallError.noUser(user).end(call);
            case NOT_PROVEN -> CallError.mayNotActAs(call.caller(), user.name()).end(call);
            default -> CallError.unexpected(outcome).end(call);
          }
        });
  }
}
