package parley.frontend.v1.posts;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.i18n.SheetText;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.writing.PostChange;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.Poll;
import parley.log.Precondition;
import parley.proto.store.Expected;
import parley.proto.store.PollResults;
import parley.proto.store.Sheet;
import parley.proto.store.SheetClaim;
import parley.proto.v1.AnswerSheetRequest;
import parley.proto.v1.AnswerSheetRequest.Person;
import parley.proto.v1.ErrorReason;

/**
 * The answer that a member wants in place of the one in a tally. A choice that stays keeps its
 * ticket, and so its place or its position. Immutable.
 */
record NewAnswer(Tally tally, List<Choice> choices) {
  private static final int NAME_CHARS_MAX = 50;

  /** One option of one person, who is 0 for the member herself. */
  record Choice(long person, int option, boolean mayWait) {}

  /** Validates the people of a request, as far as that needs no read. */
  static void check(AnswerSheetRequest request) {
    InputRules.checkCount(
        "people", request.getPeopleCount(), Command.Answer.PEOPLE_MAX, "people", "per answer");
    InputRules.checkCount(
        "people.choices",
        request.getPeopleList().stream().mapToInt(Person::getChoicesCount).sum(),
        Poll.SHEET_OPTIONS_MAX,
        "choices",
        "per answer");
    if (request.getPeopleCount() > 0 && request.getChoicesCount() > 0) {
      throw new InvalidInput("people", "the answer has both 'choices' and 'people': send one");
    }
    request.getPeopleList().forEach(person -> check("people", person));
  }

  /** Does the same for one person at a path of a request. */
  static void check(String field, Person person) {
    InputRules.checkIndexIfAny(field + ".id", person.getId());
    String name = person.getName().strip();
    InputRules.checkOneLine(field + ".name", name);
    if (!person.getName().isEmpty()
        && (PollMapping.isBlank(name) || name.codePointCount(0, name.length()) > NAME_CHARS_MAX)) {
      throw new InvalidInput(
          field + ".name",
          "the name %s needs 1 to %d characters".formatted(ApiError.quote(name), NAME_CHARS_MAX));
    }
  }

  /** Takes the people of a {@linkplain #check checked} request, or else its choices. */
  static NewAnswer of(Tally tally, AnswerSheetRequest request, AnswerNames names) {
    return request.getPeopleCount() == 0
        ? of(tally, request.getChoicesList())
        : of(tally, request.getPeopleList(), names);
  }

  /** Takes the options of a client that knows no people. Her people keep those that they have. */
  static NewAnswer of(Tally tally, List<Integer> options) {
    List<SheetClaim> before = tally.results().getOwnClaimsList();
    List<Choice> choices = new ArrayList<>();
    for (int option : options.stream().sorted().toList()) {
      List<SheetClaim> kept = before.stream().filter(it -> it.getOption() == option).toList();
      kept.forEach(it -> choices.add(new Choice(it.getPerson(), option, false)));
      if (kept.isEmpty()) {
        choices.add(new Choice(0, option, false));
      }
    }
    InputRules.checkCount(
        "choices", choices.size(), Poll.SHEET_OPTIONS_MAX, "choices", "per answer");
    return new NewAnswer(tally, choices);
  }

  /** A person without choices drops out. */
  private static NewAnswer of(Tally tally, List<Person> people, AnswerNames names) {
    Set<Long> ids = new HashSet<>();
    List<Choice> choices = new ArrayList<>();
    for (Person person : people.stream().filter(it -> it.getChoicesCount() > 0).toList()) {
      tally.checkChoices(person.getChoicesList());
      long id =
          idOf(
              "people",
              person,
              tally.sheet(),
              names,
              Lists.transform(tally.results().getOwnClaimsList(), SheetClaim::getPerson));
      if (!ids.add(id)) {
        throw new InvalidInput("people", "the answer has a person twice: remove one");
      }
      person.getChoicesList().stream()
          .sorted()
          .forEach(it -> choices.add(new Choice(id, it, person.getMayWait())));
    }
    return new NewAnswer(tally, choices);
  }

  /** Returns the id of a person. Ids that are in use stay valid after their name is removed. */
  static long idOf(String field, Person person, Sheet sheet, AnswerNames names, List<Long> inUse) {
    long id = person.getId();
    if (id == 0 && person.getName().isEmpty()) {
      return 0;
    } else if (!sheet.getSeveralPeople()) {
      throw new InvalidInput(field, "this sign-up takes one answer per member: name nobody");
    } else if (id == 0) {
      return names.use(person.getName().strip());
    } else if (names.use(id) || inUse.contains(id)) {
      return id;
    }
    throw new InvalidInput(
        field + ".id",
        "the member has no name with the id %d: it may have been removed, so send the name"
            .formatted(id));
  }

  private Optional<SheetClaim> before(Choice choice) {
    return tally.results().getOwnClaimsList().stream()
        .filter(it -> it.getPerson() == choice.person && it.getOption() == choice.option)
        .findFirst();
  }

  private List<Choice> added() {
    return choices.stream().filter(it -> before(it).isEmpty()).toList();
  }

  boolean changesNothing() {
    return added().isEmpty()
        && Set.copyOf(choices).size() == choices.size()
        && choices.size() == tally.results().getOwnClaimsList().size();
  }

  /** Returns whether a member who has answered promises nothing new. She may until the event. */
  boolean backsOut() {
    List<String> options = tally.poll().options();
    return tally.results().getOwnAnswer() != 0
        && added().stream()
            .allMatch(it ->
                it.option >= 0
                    && it.option < options.size()
                    && SheetText.declines(options.get(it.option)));
  }

  /**
   * Fails if somebody waits for a choice that this answer drops. Otherwise returns the state in
   * which that stays so: only a new answer or an edit can make somebody wait.
   */
  Expected requireNobodyWaits() {
    Expected expected = Precondition.ANY_STATE;
    for (SheetClaim claim : tally.results().getOwnClaimsList()) {
      int option = claim.getOption();
      if (choices.stream().anyMatch(it -> it.person == claim.getPerson() && it.option == option)) {
        continue;
      }
      if (tally.results().getWaiting(option) > 0) {
        throw CallError.stateChanged(
            "keep_if_others_wait", "somebody waits for option %d".formatted(option));
      }
      if (sheet().getWaitingList() && sheet().getPlaces(option) != 0) {
        expected = Expected.newBuilder().setNoNewerAnswer(true).build();
      }
    }
    return expected;
  }

  /** Sends an answer whose choices are valid. Returns false if the tally is outdated. */
  boolean maybeSend(Call call, NamedUser user, Expected expected) {
    long endsMs = Math.max(tally.poll().endsMs(), backsOut() ? sheet().getEvent().getStartMs() : 0);
    return maybeSend(call, Write.of(command(user.name(), "", endsMs)).expecting(expected));
  }

  /** Does the same for an organizer. The member never has an answer of which she is not told. */
  boolean maybeSendFor(Call call, NamedUser organizer, String member, Command notice) {
    if (choices.isEmpty()) {
      long answer = tally.results().getOwnAnswer();
      return tally.maybeChange(call, organizer, new PostChange.AnswerRemoval(member, answer));
    }
    Command answer = command(member, organizer.name(), tally.poll().closesMs());
    return maybeSend(call, Write.of(answer, notice).by(Principal.OPERATOR).together());
  }

  private boolean maybeSend(Call call, Write write) {
    if (tally.results().getOwnAnswer() == 0) {
      call.requireRoom("answers");
    }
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
    CommandResult result = tally.submit(call, write).failWith(tooMany, Outcome.TOO_MANY);
    // Somebody has taken a place since the read, so whoever may wait tries again.
    boolean waitsNext = result.is(Outcome.OPTION_FULL) && added().stream().allMatch(this::mayWait);
    ApiError full =
        sheet().getWaitingList()
            ? new ApiError(
                ErrorReason.OPTION_FULL,
                "an option has no free place: join its waiting list with '{wait_field}', or choose"
                    + " another one",
                "people.may_wait")
            : new ApiError(
                ErrorReason.OPTION_FULL, "an option has no free place: choose another one");
    return !waitsNext && result.failWith(full, Outcome.OPTION_FULL).checkOrConflict();
  }

  private Sheet sheet() {
    return tally.poll().sheet().orElseThrow();
  }

  /** Returns whether the log can accept this choice, however many others there are. */
  private boolean mayWait(Choice choice) {
    return sheet().getWaitingList() && choice.mayWait || sheet().getPlaces(choice.option) == 0;
  }

  private Command command(String user, String by, long endsMs) {
    Sheet sheet = sheet();
    List<Choice> withTickets = sheet.getWaitingList() ? choices : List.of();
    return new Command.Answer(
        user,
        tally.post().author(),
        tally.post().index(),
        Lists.transform(choices, Choice::option),
        Lists.transform(choices, it -> sheet.getPlaces(it.option)),
        endsMs,
        sheet.getRevision(),
        tally.results().getOwnAnswer(),
        tally.checkedIndex(),
        Lists.transform(withTickets, Choice::person),
        Lists.transform(withTickets, it -> before(it).map(SheetClaim::getTicket).orElse(0L)),
        Lists.transform(
            withTickets,
            it -> before(it).map(SheetClaim::getWaited).orElseGet(() -> it.mayWait && isFull(it))),
        by,
        0);
  }

  /** Returns whether the others and the earlier choices leave no place for an added one. */
  private boolean isFull(Choice choice) {
    int option = choice.option;
    PollResults results = tally.results();
    long others =
        results.getTotals(option)
            + results.getWaiting(option)
            - results.getOwnClaimsList().stream().filter(it -> it.getOption() == option).count();
    long own =
        choices.stream()
            .filter(it ->
                it.option == option
                    && (before(it).isPresent() || choices.indexOf(it) < choices.indexOf(choice)))
            .count();
    return sheet().getPlaces(option) != 0 && others + own >= sheet().getPlaces(option);
  }
}
