package parley.frontend.v1.talks;

import com.google.common.collect.Lists;
import com.google.protobuf.Int64Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Slice;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OwnRecords;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.PostingKind;
import parley.log.RecordKind;
import parley.log.TokenScope;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.HideTalkRequest;
import parley.proto.v1.HideTalkResponse;
import parley.proto.v1.LeaveTalkRequest;
import parley.proto.v1.LeaveTalkResponse;
import parley.proto.v1.ListMessagesRequest;
import parley.proto.v1.ListMessagesResponse;
import parley.proto.v1.ListTalksRequest;
import parley.proto.v1.ListTalksResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Talk;
import parley.proto.v1.TalkMessage;

/** Answers ListTalks, ListMessages, HideTalk and LeaveTalk. */
public record TalkMethods(TalkReader talks, Pages pages) {
  public static final List<Rpc<TalkMethods>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getListTalksMethod(), "GET /v1/users/{user}/talks", TalkMethods::list)
              .needs(TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getListMessagesMethod(),
                  "GET /v1/users/{user}/talks/{talk}",
                  TalkMethods::listMessages)
              .needs(TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getHideTalkMethod(),
                  "POST /v1/users/{user}/talks/{talk}/hide",
                  TalkMethods::hide)
              .needs(TokenScope.WRITE_CONVERSATIONS),
          Rpc.of(
                  ParleyGrpc.getLeaveTalkMethod(),
                  "DELETE /v1/users/{user}/talks/{talk}",
                  TalkMethods::leave)
              .needs(TokenScope.WRITE_CONVERSATIONS));

  /** This many messages or reports of any length fit into one answer of a replica. */
  static final int AT_ONCE = 100;

  private static final OwnRecords.Type<Int64Value> HIDDEN =
      new OwnRecords.Type<>(RecordKind.HIDDEN_TALK, Int64Value.parser(), "hidden conversations");

  /**
   * Reads a request's field {@code people}. Leaves out the user, and names that come again.
   *
   * @return empty only for an empty field
   * @throws InvalidInput if no talk can have these people
   */
  static List<String> others(InputRules rules, String user, List<String> people) {
    List<String> others = people.stream().filter(name -> !name.equals(user)).distinct().toList();
    if (others.isEmpty() && !people.isEmpty()) {
      throw new InvalidInput(
          "people",
          ErrorReason.SELF_NOT_ALLOWED,
          "you can't write to yourself: name somebody else");
    }
    if (others.size() >= Command.InTalk.PEOPLE_MAX) {
      throw new InvalidInput(
          "people",
          ErrorReason.TOO_MANY_ITEMS,
          "{size} people are too many: you can write to {limit} at once",
          others.size(),
          Command.InTalk.PEOPLE_MAX - 1);
    }
    if (others.contains("")) {
      throw new InvalidInput("people", ErrorReason.FIELD_EMPTY, "one of the names is empty");
    }
    for (String name : others) {
      rules.checkAsked("people", name);
    }
    return others;
  }

  private ListTalksResponse list(Call call, ListTalksRequest request) {
    NamedUser user = call.user("user", request.getUser());
    int size = Math.min(AT_ONCE, PageSize.of(request.getPageSize()));
    List<String> others = others(call.rules(), user.name(), request.getPeopleList());
    Stretch stretch =
        pages.range(call, ResumeToken.TALKS, request.getPageToken(), request.getRange());
    if (!request.getPageToken().isEmpty()) {
      // The token does not say which talks were hidden since.
      call.sync();
    }
    // The account, the hidden talks and the first talks share one call.
    Supplier<PrivateAccount> account = call.beginActingAs(user);
    Query<Map<Long, Int64Value>> hiddenTalks =
        request.getWithHidden() || !others.isEmpty()
            ? Query.answered(Map.of())
            : HIDDEN.all(user.name());
    Supplier<Map<Long, Int64Value>> hidden = talks.begin(call, user, account, hiddenTalks);
    Query<Lookup.Found> question =
        others.isEmpty()
            ? newest(stretch, size + 1).withoutUnread(request.getWithoutUnread())
            : new Lookup().talkWith(others);
    Lookup.Found first = talks.begin(call, user, account, question).get();
    Reader reader = talks.reader(call, user, account.get());
    Listed found =
        others.isEmpty()
            ? listed(call, reader, stretch, size + 1, hidden.get(), first)
            : talkWith(
                first, request.getWithoutUnread() ? 0 : call.ask(reader, TalkNews.countUnread()));
    TalkReader.Shown shown =
        call.ask(reader, talks.show(user.name(), found.talks(), found.commands()));
    return page(found, shown.messages(), stretch, others.isEmpty() ? size : 1);
  }

  /** The talks of a page, with their newest messages by index. */
  private record Listed(
      List<parley.proto.store.Talk> talks,
      Map<Long, Command> commands,
      int unread,
      boolean isIncomplete) {}

  /** Reads until it has {@code count} talks that are not hidden, or there are no more. */
  private static Listed listed(
      Call call,
      Reader reader,
      Stretch stretch,
      int count,
      Map<Long, Int64Value> hidden,
      Lookup.Found first) {
    List<parley.proto.store.Talk> listed = new ArrayList<>();
    NavigableMap<Long, Command> commands = new TreeMap<>();
    Lookup.Found found = first;
    Stretch rest = stretch;
    for (int limit = count; ; limit = AT_ONCE) {
      for (parley.proto.store.Talk talk : found.reply().getTalksList()) {
        long newest = talk.getNewestIndex();
        if (listed.size() < count
            && newest
                > hidden.getOrDefault(talk.getTalk(), Int64Value.getDefaultInstance()).getValue()) {
          listed.add(talk);
          commands.computeIfAbsent(newest, found.commands()::get);
        }
        rest = stretch.oldest() ? rest.after(newest) : rest.before(newest);
      }
      if (listed.size() == count || found.reply().getTalksList().size() < limit) {
        return new Listed(
            listed, commands, first.reply().getUnreadTalks(), found.reply().getTalksIncomplete());
      }
      found = call.ask(reader, newest(rest, AT_ONCE).withoutUnread(true));
    }
  }

  private static Lookup newest(Stretch stretch, int limit) {
    return new Lookup().talks().part(stretch.behind(), stretch.upTo(), stretch.oldest(), limit);
  }

  /** Finds no talk by the name of a hidden person, who does not exist for the reader. */
  private static Listed talkWith(Lookup.Found one, int unread) {
    List<parley.proto.store.Talk> seen =
        one.reply().getTalksList().stream().filter(talk -> talk.getHiddenList().isEmpty()).toList();
    return new Listed(seen, one.commands(), unread, false);
  }

  private static ListTalksResponse page(
      Listed found, Map<Long, TalkMessage> messages, Stretch stretch, int size) {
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
            stretch.token(isLast ? 0 : found.talks().get(page.size() - 1).getNewestIndex()))
        .setUnreadTalks(found.unread())
        .setIncomplete(found.isIncomplete())
        .build();
  }

  /** Includes the messages of muted users, so that the reader understands the answers to them. */
  private ListMessagesResponse listMessages(Call call, ListMessagesRequest request) {
    NamedUser user = call.user("user", request.getUser());
    InputRules.checkIndex("talk", request.getTalk());
    int size = PageSize.of(request.getPageSize());
    Stretch stretch =
        pages.range(call, ResumeToken.MESSAGES, request.getPageToken(), request.getRange());
    Reader reader = talks.reader(call, user);
    Lookup.Found found = talks.find(call, reader, request.getTalk());
    long list = PostingKind.TALK.key(found.reply().getTalksList().get(0).getTalk());
    Slice<Posting> page =
        call.ask(reader.withoutMutedBy(""), new PostingPage(List.of(list), size).read(stretch));
    List<Posting> postings = page.entries();
    Map<Long, Command> commands = new HashMap<>(found.commands());
    postings.forEach(posting -> commands.put(posting.index(), posting.command()));
    TalkReader.Shown shown =
        call.ask(reader, talks.show(user.name(), found.reply().getTalksList(), commands));
    return ListMessagesResponse.newBuilder()
        .addAllMessages(postings.stream().map(Posting::index).map(shown.messages()::get).toList())
        .setNextPageToken(stretch.token(page.next()))
        .setTalk(TalkMapping.encode(found.reply().getTalksList().get(0), shown.messages()))
        .addAllDeletedPeople(shown.deletedPeople())
        .setHiddenPeople(shown.hiddenPeople())
        .build();
  }

  /** Marks the talk as read first, so that the unread count never includes a hidden talk. */
  private HideTalkResponse hide(Call call, HideTalkRequest request) {
    NamedUser user = call.user("user", request.getUser());
    InputRules.checkIndex("talk", request.getTalk());
    Reader reader = talks.currentReader(call, user);
    parley.proto.store.Talk talk =
        talks.find(call, reader, request.getTalk()).reply().getTalksList().get(0);
    if (talk.getNewestIndex() > talk.getReadIndex()) {
      call.submit(new Command.MarkRead(user.name(), 0, 0, 0, talk.getTalk(), talk.getNewestIndex()))
          .failWith(CallError.noUser(user), Outcome.INVALID_USER)
          .check();
    }
    OwnRecords<Int64Value> hidden = HIDDEN.open(call, user);
    hidden.makeRoom(talk.getTalk(), all -> all.keySet().stream());
    hidden.update(talk.getTalk(), "talk", old -> Int64Value.of(talk.getNewestIndex()));
    return HideTalkResponse.getDefaultInstance();
  }

  /** Begins again if somebody else has left meanwhile. Nobody joins a talk, so this ends. */
  private LeaveTalkResponse leave(Call call, LeaveTalkRequest request) {
    NamedUser user = call.user("user", request.getUser());
    InputRules.checkIndex("talk", request.getTalk());
    Reader reader = talks.currentReader(call, user);
    parley.proto.store.Talk talk =
        talks.find(call, reader, request.getTalk()).reply().getTalksList().get(0);
    CommandResult sent =
        call.submit(new Command.LeaveTalk(user.name(), talk.getTalk(), talk.getOthersList(), 0));
    return sent.failWith(CallError.noUser(user), Outcome.INVALID_USER).check(Outcome.NO_SUCH_POST)
        ? LeaveTalkResponse.getDefaultInstance()
        : leave(call, request.toBuilder().setTalk(talk.getTalk()).build());
  }
}
