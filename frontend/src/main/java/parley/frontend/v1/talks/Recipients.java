package parley.frontend.v1.talks;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.log.Standing;
import parley.proto.store.Profile;
import parley.proto.v1.ErrorReason;

/**
 * Decides whether people can get an author's messages. A block, a suspension and a member's own
 * setting are secret. So it reads as the host, and does not tell them apart.
 */
record Recipients(Call call, PersonalRulesCache personal, String author) {
  /** Returns a reason that the author may know: a wrong name, an own block, or no password. */
  Optional<ApiError> obstacle(Reader reader, List<String> names) {
    return call.ask(
        reader,
        Queries.profiles(names, author)
            .and(
                Queries.profiles(names, "").as(any -> Reader.HOST),
                (seen, existing) ->
                    names.stream()
                        .flatMap(name -> obstacle(name, seen, existing).stream())
                        .findFirst()));
  }

  private static Optional<ApiError> obstacle(
      String name, List<Profile> seen, List<Profile> existing) {
    NamedUser named = new NamedUser("people", name);
    if (existing.stream()
        .noneMatch(user -> user.getName().equals(name) && standing(user) != Standing.WAITING)) {
      return Optional.of(CallError.noUser(named));
    }
    String text =
        "{name} has no password, so anybody could read this. Ask an administrator for a link that"
            + " sets one.";
    return seen.stream()
        .filter(user ->
            user.getName().equals(name) && (user.getBlockedByViewer() || !user.getHasPassword()))
        .findAny()
        .map(user ->
            user.getBlockedByViewer()
                ? CallError.blocked(named)
                : CallError.unmet(ErrorReason.USER_HAS_NO_PASSWORD, text, named));
  }

  /** Returns whether none of a conversation's other people can sign in. */
  boolean areAllInactive(List<String> names) {
    return call.ask(Reader.HOST, inactive(names)).containsAll(names);
  }

  /** Finds the first of some people with whom the author cannot begin a conversation. */
  Optional<String> firstUnreachable(List<String> names) {
    List<Supplier<Boolean>> declining =
        names.stream().map(name -> call.begin(Reader.HOST, declines(name))).toList();
    List<String> inactive = call.ask(Reader.HOST, inactive(names));
    return IntStream.range(0, names.size())
        .filter(i -> declining.get(i).get() || inactive.contains(names.get(i)))
        .mapToObj(names::get)
        .findFirst();
  }

  private Query<Boolean> declines(String name) {
    return Queries.profiles(List.of(author), name)
        .and(
            personal.of(name),
            (senders, rules) ->
                senders.stream()
                    .anyMatch(sender ->
                        sender.getBlockedByViewer()
                            || rules.defaults().getLimitNewTalks() && !isTrusted(sender)));
  }

  private static boolean isTrusted(Profile sender) {
    return sender.getFollowedByViewer()
        || sender.getStaff()
        || standing(sender) == Standing.ADMINISTRATOR;
  }

  private static Query<List<String>> inactive(List<String> names) {
    return Queries.profiles(names, "")
        .map(users ->
            users.stream()
                .filter(user -> !standing(user).isMember())
                .map(Profile::getName)
                .toList());
  }

  private static Standing standing(Profile user) {
    return Standing.of(user.getStandingValue());
  }
}
