package parley.frontend.mastodon.endpoints;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.AddressPrefix;
import parley.frontend.mastodon.request.AppRequest;
import parley.log.TextLinks;
import parley.proto.v1.User;

/**
 * Decides who gets a message, because apps name its people only in its text. When in doubt it
 * refuses, so that nobody reads a message whom the author has not meant.
 *
 * <p>Example: "@bob @carol Hi" goes to Bob and Carol as "Hi". "@bob, @dora is ill" is refused,
 * because the comma ends the names at the beginning. No list has the author.
 *
 * @param first the users whose names stand at the beginning
 * @param further the users whom the rest names
 * @param text the rest
 */
record AddressedText(List<String> first, List<String> further, String text) {
  private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]*+");

  /** Matches what follows a name at the beginning. After a stop, no further one follows. */
  private static final Pattern GAP =
      Pattern.compile("/(?=[@\\uFF20])|(?<stop>[,:;.!])?(?:[\\s\\p{Z}]++|$)");

  /** Reads a text, and looks its names up. */
  static AddressedText read(AppRequest request, String written) {
    return of(written, request.self(), among(request, names(request, written)));
  }

  /** Returns the users whom the text of a post mentions. */
  static List<String> mentions(AppRequest request, String text) {
    return TextLinks.mentions(text, among(request, names(request, text)));
  }

  /**
   * Reads an answer to a message, and returns its text without the names at the beginning. Apps
   * take these names from the answered message. So it may name people who have since left, were
   * deleted, or are hidden by a block. They do not get the answer.
   */
  static String readAnswer(AppRequest request, String written, MessageEndpoints.Found answered) {
    List<String> expected = new ArrayList<>(answered.message().getPeopleList());
    expected.add(answered.message().getAuthor());

    // "@tom." means the person of the talk with this name, even if there is a user "tom".
    Predicate<String> isShortened = name -> expected.contains(name + ".");
    List<String> known = new ArrayList<>(expected);
    users(request, written).stream()
        .filter(user -> answered.hiddenPeople() == 0 || !user.getBlockedByViewer())
        .map(User::getName)
        .filter(isShortened.negate())
        .forEach(known::add);
    // The reader cannot learn who is hidden, only how many.
    List<String> hidden =
        localNames(request, written)
            .filter(name -> known.stream().noneMatch(name::equalsIgnoreCase))
            .filter(isShortened.negate())
            .limit(answered.hiddenPeople())
            .toList();
    known.addAll(hidden);
    expected.addAll(hidden);
    AddressedText text = of(written, request.self(), among(request, known));
    text.checkAnswerTo(answered.talk().getPeopleList(), expected);
    return text.text;
  }

  /** Reads the names of the users whom a text may name. */
  static List<String> names(AppRequest request, String text) {
    return users(request, text).stream().map(User::getName).toList();
  }

  private static List<User> users(AppRequest request, String text) {
    return request.read().named(localNames(request, text).toList(), request.viewer());
  }

  private static Stream<String> localNames(AppRequest request, String text) {
    return TextLinks.names(text).stream()
        .flatMap(name -> local(request, name).stream())
        .filter(request::mayBeName)
        .distinct();
  }

  static Optional<String> local(AppRequest request, String name) {
    return TextLinks.local(name, request.http().origin().replaceFirst("^https?://", ""));
  }

  /** Finds a written name among some users. Case matters only if two of them differ in it. */
  private static Function<String, Optional<String>> among(AppRequest request, List<String> users) {
    return written ->
        local(request, written)
            .flatMap(name ->
                users.contains(name)
                    ? Optional.of(name)
                    : users.stream().filter(name::equalsIgnoreCase).findFirst());
  }

  /**
   * Splits a text. Refuses it if a name at its beginning is nobody's, because the author would not
   * notice a typing error.
   *
   * @param users see {@link TextLinks#in}
   */
  static AddressedText of(String written, String author, Function<String, Optional<String>> users) {
    List<String> first = new ArrayList<>();
    List<String> further = new ArrayList<>();
    Matcher spaces = SPACES.matcher(written);
    int rest = spaces.lookingAt() ? spaces.end() : 0;
    boolean mayGoOn = true;
    for (TextLinks.Link link : TextLinks.in(written, users)) {
      if (!link.isName()) {
        continue;
      }
      Matcher gap =
          GAP.matcher(written).region(link.start() + link.text().length(), written.length());
      boolean isNext = mayGoOn && link.start() == rest;
      if (isNext && gap.lookingAt()) {
        first.add(link.user());
        rest = gap.end();
        mayGoOn = gap.group("stop") == null;
      } else {
        further.add(link.user());
        mayGoOn &= !isNext;
      }
    }
    Matcher unknown = AddressPrefix.WORD.matcher(written).region(rest, written.length());
    if (mayGoOn && unknown.lookingAt()) {
      throw unreachable("%.80s".formatted(unknown.group()));
    }
    return new AddressedText(
        without(author, first), without(author, further), written.substring(rest));
  }

  /** A user who blocks the author is unknown here, so all unreachable names get the same error. */
  static RuntimeException unreachable(String mention) {
    return AppErrors.impossible(
        Text.of("{name} can't get your messages. Check the name, or write it without @.", mention));
  }

  private static List<String> without(String author, List<String> names) {
    return names.stream().filter(name -> !name.equals(author)).distinct().toList();
  }

  /** Returns the people of a message that answers no message. */
  List<String> people() {
    if (first.isEmpty() && further.isEmpty()) {
      throw AppErrors.impossible(
          Text.of("Begin with the names of those who should read this, such as @bob."));
    }
    // "@bob? I saw @dora" begins with a name, too, although that name stays in the text.
    List<String> inText =
        AddressPrefix.WORD.matcher(text).lookingAt() ? further.stream().limit(1).toList() : further;
    List<String> people = first.isEmpty() ? inText : first;
    refuseOthers(
        further,
        people,
        name ->
            Text.of(
                "@{name} won't get this message. Write {name} without @, or put @{name} at the"
                    + " beginning.",
                name));
    return people;
  }

  /**
   * Refuses an answer whose author expects other readers than the talk has.
   *
   * @param people the others in the talk
   * @param expected all whom the answer may name, including these people
   */
  void checkAnswerTo(List<String> people, List<String> expected) {
    Function<String, Text> advice =
        name ->
            Text.of(
                "@{name} won't get this message. Write {name} without @, or begin a new"
                    + " conversation.",
                name);
    refuseOthers(first, expected, advice);
    refuseOthers(further, expected, advice);
    if (!first.isEmpty() && !first.containsAll(people)) {
      throw AppErrors.impossible(
          Text.of(
              "Everyone in this conversation reads an answer. Begin it with {names}, or write a"
                  + " new message.",
              AddressPrefix.withPeople(people, "")));
    }
  }

  private static void refuseOthers(
      List<String> named, List<String> people, Function<String, Text> advice) {
    for (String name : named) {
      if (!people.contains(name)) {
        // The @ keeps the name's first letter from becoming a capital.
        throw AppErrors.impossible(advice.apply(name));
      }
    }
  }
}
