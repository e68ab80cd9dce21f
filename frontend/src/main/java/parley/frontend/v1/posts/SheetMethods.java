package parley.frontend.v1.posts;

import com.google.common.primitives.Longs;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostPlace;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.writing.PostChange;
import parley.log.EntryCodec;
import parley.log.Precondition;
import parley.log.TokenScope;
import parley.proto.store.Expected;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;
import parley.proto.v1.AnswerSheetRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListAnswerNamesRequest;
import parley.proto.v1.ListAnswerNamesResponse;
import parley.proto.v1.ListSheetAnswersRequest;
import parley.proto.v1.ListSheetAnswersResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.proto.v1.RemindSheetRequest;
import parley.proto.v1.RemoveAnswerNameRequest;
import parley.proto.v1.RemoveAnswerNameResponse;
import parley.proto.v1.RemoveSheetAnswerRequest;
import parley.proto.v1.UpdateSheetRequest;

/**
 * Answers the calls for sign-up sheets. Each reads the post, and sends a command that names what it
 * has read. Only the log decides who gets a place.
 */
public record SheetMethods(RandomGenerator random) {
  public static final List<Rpc<SheetMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getAnswerSheetMethod(),
                  "PUT /v1/posts/{index}/sheet/answers/{user}",
                  SheetMethods::answer)
              .seesGroups()
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getListSheetAnswersMethod(),
                  "GET /v1/posts/{index}/sheet/answers",
                  SheetMethods::list)
              .seesGroups()
              .needs(TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getUpdateSheetMethod(),
                  "PATCH /v1/posts/{index}/sheet",
                  SheetMethods::update)
              .seesGroups()
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getRemoveSheetAnswerMethod(),
                  "POST /v1/posts/{index}/sheet/removals",
                  SheetMethods::remove)
              .seesGroups()
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getRemindSheetMethod(),
                  "POST /v1/posts/{index}/sheet/reminders",
                  SheetMethods::remind)
              .seesGroups()
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getListAnswerNamesMethod(),
                  "GET /v1/users/{user}/answer-names",
                  SheetMethods::listNames)
              .needs(TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getRemoveAnswerNameMethod(),
                  "DELETE /v1/users/{user}/answer-names/{id}",
                  SheetMethods::removeName)
              .needs(TokenScope.WRITE_STATUSES));

  private Poll answer(Call call, AnswerSheetRequest request) {
    NamedUser user = call.user("user", request.getUser());
    InputRules.checkIndexIfAny("replaces", request.getReplaces());
    InputRules.checkCount(
        "choices",
        request.getChoicesCount(),
        parley.log.Poll.SHEET_OPTIONS_MAX,
        "choices",
        "per answer");
    NewAnswer.check(request);
    if (!request.getMember().isEmpty() && !request.getMember().equals(user.name())) {
      return answerFor(call, user, call.user("member", request.getMember()), request);
    }
    while (true) {
      Tally tally = read(call, user, request.getIndex());
      Poll present = tally.encode(call, user.name());
      AnswerNames names = new AnswerNames(call, user, random);
      NewAnswer answer = NewAnswer.of(tally, request, names);
      boolean confirms =
          (present.getSheet().getOwnAnswerOutdated() || !tally.results().getOwnAnswerBy().isEmpty())
              && present.getSheet().getMayWithdraw()
              && request.getReplaces() == tally.results().getOwnAnswer();
      // This comes first, so that a late retry learns that it counted.
      if (answer.changesNothing() && !confirms) {
        return present;
      }
      if (!present.getSheet().getMayWithdraw() || !answer.backsOut()) {
        tally.requireOpen(call);
      }
      Expected expected = prepare(answer, request, names);
      if (answer.maybeSend(call, user, expected)) {
        return Tally.current(call, tally.post().index(), user.name());
      }
    }
  }

  private Poll answerFor(Call call, NamedUser user, NamedUser member, AnswerSheetRequest request) {
    call.requireFormat(EntryCodec.TRANSACTION_FORMAT);
    while (true) {
      Tally tally = read(call, user, request.getIndex());
      Poll present = tally.encode(call, user.name());
      SheetReply.Row row = rowOf(call, member, tally.post().index());
      if (tally.isFinal(call) || tally.poll().isCancelled()) {
        throw tally.ended();
      }
      AnswerNames names = AnswerNames.forOrganizer(call, member, random);
      NewAnswer answer = NewAnswer.of(tally.withAnswer(row), request, names);
      boolean confirms =
          SheetMapping.encode(row, present.getSheet()).getOutdated()
              && request.getReplaces() == row.getIndex();
      if (answer.changesNothing() && !confirms) {
        return present;
      }
      // This refuses an organizer who may not write there, before she stores a name.
      Write notice = tally.write(call, user, new PostChange.AnswerGiven(member.name()));
      prepare(answer, request, names);
      if (answer.maybeSendFor(call, user, member.name(), notice.commands().get(0))) {
        return Tally.current(call, tally.post().index(), user.name());
      }
    }
  }

  private static SheetReply.Row rowOf(Call call, NamedUser member, long post) {
    var which = SheetRequest.newBuilder().setPart(SheetRequest.Part.MEMBER).setLimit(1);
    SheetReply found = call.ask(Lookup.sheets(which.setIndex(post).setMember(member.name())));
    if (found.getForbidden()) {
      throw authorOnly("answer for a member");
    } else if (found.getRowsCount() == 0) {
      throw new InvalidInput(
          "member",
          "you can't answer for %s: choose a member of the sign-up's group who could answer herself"
              .formatted(ApiError.quote(member.name())));
    }
    return found.getRows(0);
  }

  /** Checks what depends on the sheet, and stores the names. Returns the state to expect. */
  private static Expected prepare(NewAnswer answer, AnswerSheetRequest request, AnswerNames names) {
    Tally tally = answer.tally();
    if (request.getChoicesCount() > 0) {
      tally.checkChoices(request.getChoicesList().stream().sorted().toList());
    }
    if (request.getReplaces() != tally.results().getOwnAnswer()) {
      throw conflict();
    }
    Expected expected =
        request.getKeepIfOthersWait() ? answer.requireNobodyWaits() : Precondition.ANY_STATE;
    names.keepFor(tally.post().index());
    return expected;
  }

  static ApiError conflict() {
    return new ApiError(
        ErrorReason.ANSWER_CONFLICT,
        "your answer has changed in the meantime: read the sheet again before you replace it");
  }

  /** Returns the number in a page token; 0 for the first page. */
  static long position(String token) {
    return Optional.ofNullable(Longs.tryParse("0" + token))
        .orElseThrow(() ->
            new InvalidInput(
                "page_token",
                "the page_token %s is not valid: use one from a response"
                    .formatted(ApiError.quote(token))));
  }

  private ListSheetAnswersResponse list(Call call, ListSheetAnswersRequest request) {
    NamedUser user = call.user("user", request.getUser());
    int size = PageSize.of(request.getPageSize());
    long from = position(request.getPageToken());
    Tally tally = read(call, user, request.getIndex());
    long post = tally.post().index();
    var sheet = tally.encode(call, user.name()).getSheet();
    var part = request.getUnanswered() ? SheetRequest.Part.UNANSWERED : SheetRequest.Part.ANSWERS;
    SheetReply page = call.ask(Lookup.sheet(post, part, from, size));
    if (page.getForbidden()) {
      throw authorOnly("see these names");
    }
    var response =
        ListSheetAnswersResponse.newBuilder()
            .setNextPageToken(page.getNext() == 0 ? "" : Long.toString(page.getNext()));
    page.getRowsList().forEach(row -> response.addAnswers(SheetMapping.encode(row, sheet)));
    return response.build();
  }

  private Poll update(Call call, UpdateSheetRequest request) {
    NamedUser user = call.user("user", request.getUser());
    SheetMapping.check("event", request.getEvent());
    InputRules.checkCount(
        "options",
        request.getOptionsCount(),
        parley.log.Poll.SHEET_OPTIONS_MAX,
        "options",
        "per sign-up");
    while (true) {
      Tally tally = readOrganized(call, user, request.getIndex(), "change it");
      Optional<PostChange> change = new SheetCorrection(call, user.name(), tally).apply(request);
      if (change.isEmpty() || SeriesMethods.maybeCorrect(call, user, tally, change.get())) {
        return Tally.current(call, tally.post().index(), user.name());
      }
    }
  }

  private Poll remove(Call call, RemoveSheetAnswerRequest request) {
    NamedUser user = call.user("user", request.getUser());
    InputRules.checkIndex("answer", request.getAnswer());
    while (true) {
      Tally tally = read(call, user, request.getIndex());
      long post = tally.post().index();
      if (!tally.results().getManagesAnswers()) {
        throw authorOnly("remove answers");
      }
      Optional<PostChange> removal =
          call
              .ask(Lookup.sheet(post, SheetRequest.Part.ANSWERS, request.getAnswer(), 1))
              .getRowsList()
              .stream()
              .filter(row -> row.getIndex() == request.getAnswer())
              .findFirst()
              .map(row -> new PostChange.AnswerRemoval(row.getUser(), row.getIndex()));
      if (removal.isPresent() && tally.isFinal(call)) {
        throw tally.ended();
      }
      if (removal.isEmpty() || tally.maybeChange(call, user, removal.get())) {
        return Tally.current(call, post, user.name());
      }
    }
  }

  private Poll remind(Call call, RemindSheetRequest request) {
    NamedUser user = call.user("user", request.getUser());
    while (true) {
      Tally tally = readOrganized(call, user, request.getIndex(), "send reminders");
      PostPlace post = tally.post();
      if (post.group().isNone() || post.group().isFollowers()) {
        throw new InvalidInput(
            "index",
            "post %d is not in a group, so there is nobody to remind".formatted(post.index()));
      }
      tally.requireOpen(call);
      long nowMs = call.services().time().nowMs();
      Optional<Long> nextMs = SheetMapping.nextReminderMs(tally.results(), nowMs);
      if (nextMs.isPresent()) {
        throw new ApiError(
            ErrorReason.REMINDED_RECENTLY,
            "a sheet allows one reminder a day: try again after {}",
            Instant.ofEpochMilli(nextMs.get()));
      }
      if (tally.maybeChange(call, user, new PostChange.Reminder(tally.results().getReminder()))) {
        return Tally.current(call, post.index(), user.name());
      }
    }
  }

  private ListAnswerNamesResponse listNames(Call call, ListAnswerNamesRequest request) {
    return ListAnswerNamesResponse.newBuilder()
        .addAllNames(names(call, request.getUser()).list())
        .build();
  }

  private RemoveAnswerNameResponse removeName(Call call, RemoveAnswerNameRequest request) {
    InputRules.checkIndex("id", request.getId());
    names(call, request.getUser()).remove(request.getId());
    return RemoveAnswerNameResponse.getDefaultInstance();
  }

  private AnswerNames names(Call call, String name) {
    NamedUser user = call.user("user", name);
    call.sync();
    call.requireOwnToken(user, "use sign-up sheets");
    return new AnswerNames(call, user, random);
  }

  private static Tally read(Call call, NamedUser user, long index) {
    InputRules.checkIndex("index", index);
    call.sync();
    call.requireOwnToken(user, "use sign-up sheets");
    Tally tally = Tally.read(call, index);
    if (tally.poll().sheet().isEmpty()) {
      throw CallError.nothingAt(ErrorReason.POLL_NOT_FOUND, "sign-up sheet", index);
    }
    return tally;
  }

  private static Tally readOrganized(Call call, NamedUser user, long index, String action) {
    Tally tally = read(call, user, index);
    if (!tally.post().author().equals(user.name()) && !tally.results().getOrganizes()) {
      throw authorOnly(action);
    }
    return tally;
  }

  static ApiError authorOnly(String action) {
    return new ApiError(
        ErrorReason.SHEET_AUTHOR_ONLY,
        "only the author of the sign-up, or a manager with that right, can " + action);
  }
}
