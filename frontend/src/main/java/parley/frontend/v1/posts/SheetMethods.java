package parley.frontend.v1.posts;

import com.google.common.collect.Lists;
import com.google.common.primitives.Longs;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.i18n.SheetText;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostPlace;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.writing.PostChange;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.log.TokenScope;
import parley.proto.store.Sheet;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;
import parley.proto.v1.AnswerSheetRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListSheetAnswersRequest;
import parley.proto.v1.ListSheetAnswersResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.proto.v1.RemindSheetRequest;
import parley.proto.v1.RemoveSheetAnswerRequest;
import parley.proto.v1.UpdateSheetRequest;

/**
 * Answers the calls for sign-up sheets. Each reads the post, and sends a command that names what it
 * has read. Only the log decides who gets a place.
 */
public record SheetMethods() {
  public static final List<Rpc<SheetMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getAnswerSheetMethod(),
                  "PUT /v1/posts/{index}/sheet/answers/{user}",
                  SheetMethods::answer)
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES)
              .since(EntryCodec.SHEET_FORMAT),
          Rpc.of(
                  ParleyGrpc.getListSheetAnswersMethod(),
                  "GET /v1/posts/{index}/sheet/answers",
                  SheetMethods::list)
              .needs(TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getUpdateSheetMethod(),
                  "PATCH /v1/posts/{index}/sheet",
                  SheetMethods::update)
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES)
              .since(EntryCodec.SHEET_FORMAT),
          Rpc.of(
                  ParleyGrpc.getRemoveSheetAnswerMethod(),
                  "POST /v1/posts/{index}/sheet/removals",
                  SheetMethods::remove)
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES)
              .since(EntryCodec.ORGANIZER_FORMAT),
          Rpc.of(
                  ParleyGrpc.getRemindSheetMethod(),
                  "POST /v1/posts/{index}/sheet/reminders",
                  SheetMethods::remind)
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES)
              .since(EntryCodec.SHEET_FORMAT));

  private Poll answer(Call call, AnswerSheetRequest request) {
    NamedUser user = call.user("user", request.getUser());
    InputRules.checkIndexIfAny("replaces", request.getReplaces());
    InputRules.checkCount(
        "choices",
        request.getChoicesCount(),
        parley.log.Poll.SHEET_OPTIONS_MAX,
        "choices",
        "per answer");
    List<Integer> choices = request.getChoicesList().stream().sorted().toList();
    Tally tally;
    do {
      tally = read(call, user, request.getIndex());
      Poll present = tally.encode(call, user.name());
      boolean confirms =
          present.getSheet().getOwnAnswerOutdated()
              && present.getSheet().getMayWithdraw()
              && request.getReplaces() == tally.results().getOwnAnswer();
      // This comes first, so that a late retry learns that it counted.
      if (choices.equals(present.getOwnChoicesList()) && !confirms) {
        return present;
      }
      if (!present.getSheet().getMayWithdraw() || !backsOut(tally, choices)) {
        tally.requireOpen(call);
      }
      if (!choices.isEmpty()) {
        tally.checkChoices(choices);
      }
      if (request.getReplaces() != tally.results().getOwnAnswer()) {
        throw conflict();
      }
    } while (!maybeAnswer(call, user, tally, choices));
    return Tally.current(call, tally.post().index(), user.name());
  }

  /** Returns whether a user who has answered promises nothing new. She may until the event. */
  private static boolean backsOut(Tally tally, List<Integer> choices) {
    List<String> options = tally.poll().options();
    return tally.results().getCorrectable()
        && tally.results().getOwnAnswer() != 0
        && choices.stream()
            .filter(choice -> !tally.results().getOwnChoicesList().contains(choice))
            .allMatch(
                choice ->
                    choice >= 0
                        && choice < options.size()
                        && SheetText.declines(options.get(choice)));
  }

  static ApiError conflict() {
    return new ApiError(
        ErrorReason.ANSWER_CONFLICT,
        "your answer has changed in the meantime: read the sheet again before you replace it");
  }

  /**
   * Replaces the answer in the tally with valid choices. Returns false if the tally is outdated.
   */
  static boolean maybeAnswer(Call call, NamedUser user, Tally tally, List<Integer> choices) {
    Sheet sheet = tally.poll().sheet().orElseThrow();
    long replaces = tally.results().getOwnAnswer();
    if (replaces == 0) {
      call.requireRoom("answers");
    }
    List<Integer> sorted = choices.stream().sorted().toList();
    Command answer =
        new Command.Answer(
            user.name(),
            tally.post().author(),
            tally.post().index(),
            sorted,
            Lists.transform(sorted, sheet::getPlaces),
            Math.max(
                tally.poll().endsMs(),
                backsOut(tally, choices) ? sheet.getEvent().getStartMs() : 0),
            sheet.getRevision(),
            replaces,
            tally.checkedIndex(),
            0);
    ApiError tooMany =
        tally.results().getVoters() >= Command.Answer.PER_SHEET_MAX
            ? new ApiError(
                ErrorReason.OPTION_FULL,
                "a sheet takes at most {} answers",
                Command.Answer.PER_SHEET_MAX)
            : new ApiError(
                ErrorReason.LIMIT_REACHED,
                "you can answer at most {limit} sheets at a time: withdraw an answer, or wait until"
                    + " one is final",
                Command.Answer.PER_USER_MAX);
    return tally
        .submit(call, answer)
        .failWith(
            new ApiError(
                ErrorReason.OPTION_FULL, "an option has no free place: choose another one"),
            Outcome.OPTION_FULL)
        .failWith(tooMany, Outcome.TOO_MANY)
        .checkOrConflict();
  }

  private ListSheetAnswersResponse list(Call call, ListSheetAnswersRequest request) {
    NamedUser user = call.user("user", request.getUser());
    int size = PageSize.of(request.getPageSize());
    Long from = Longs.tryParse("0" + request.getPageToken());
    if (from == null) {
      throw new InvalidInput(
          "page_token",
          "the page_token %s is not valid: use one from a response"
              .formatted(ApiError.quote(request.getPageToken())));
    }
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
    for (SheetReply.Row row : page.getRowsList()) {
      var answer =
          response
              .addAnswersBuilder()
              .setUser(row.getUser())
              .setDisplayName(row.getDisplayName())
              .addAllChoices(row.getChoicesList())
              .setIndex(row.getIndex())
              .setOutdated(SheetMapping.isOutdated(sheet, row.getRevision(), row.getChoicesList()));
      PostMapping.timeIfAny(row.getTimeMs()).ifPresent(answer::setTime);
    }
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
    if (request.hasText()
        || request.hasEndTime()
        || request.getOptionsCount() > 0
        || request.getCancel()) {
      call.requireFormat(EntryCodec.ORGANIZER_FORMAT);
    }
    while (true) {
      Tally tally = readOrganized(call, user, request.getIndex(), "change it");
      Optional<PostChange> change = new SheetCorrection(call, user.name(), tally).apply(request);
      if (change.isEmpty() || tally.maybeChange(call, user, change.get())) {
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

  private static ApiError authorOnly(String action) {
    return new ApiError(
        ErrorReason.SHEET_AUTHOR_ONLY,
        "only the author of the sign-up, or a manager with that right, can " + action);
  }
}
