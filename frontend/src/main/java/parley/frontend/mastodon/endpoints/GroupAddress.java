package parley.frontend.mastodon.endpoints;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.request.AppRequest;
import parley.log.TextLinks;
import parley.proto.v1.Group;
import parley.proto.v1.Post;

/**
 * Decides whether a status goes to a group, because apps can name a group only in the text. When in
 * doubt it refuses, so that a typing error publishes nothing.
 *
 * <p>Example: "@class5b Hi" goes to the group as "Hi". If a member writes "Hi @class5b" or "@clas5b
 * Hi", nothing is posted. Its methods block.
 */
final class GroupAddress {
  /** Includes invisible marks, which keyboards for right-to-left scripts insert. */
  private static final String SPACE = "[\\s\\p{Z}\\p{Cf}]";

  private static final Pattern FIRST_NAME =
      Pattern.compile(SPACE + "*+(?<name>[@\\uFF20][^\\s\\p{Z}]++)");
  private static final Pattern ANY_NAME =
      Pattern.compile("(?<![\\p{L}\\p{N}])[@\\uFF20][\\p{L}\\p{N}_.-]");
  private static final Pattern BLANK = Pattern.compile(SPACE + "*+");
  private static final Pattern GAP = Pattern.compile("[,:;.!]?(?:[\\s\\p{Z}]|$)");

  private final AppRequest request;
  private final String written;
  private final List<String> users;
  private final Supplier<List<String>> joined;

  /** The group of the status; empty for none. */
  private final String group;

  /** The users and groups that the text names. */
  private final List<TextLinks.Link> names;

  /** A reply or an edit keeps the group of its post. For any other status, that has the index 0. */
  GroupAddress(AppRequest request, StatusDraft draft, Post post) {
    this.request = request;
    written = draft.post().getText();
    users = AddressedText.names(request, written);
    // Most texts name only users, or the group itself, and need no list of groups.
    joined =
        Suppliers.memoize(
            () -> Lists.transform(request.groups().joinedOrRequested(), Group::getName));
    boolean isNew = post.getIndex() == 0;
    group = isNew ? firstGroup() : post.getGroup();
    names = namesIn(written);
    refuseMistakes(draft.post().getWarning());
    if (isNew
        && isGroup()
        && draft.audience().isDirect()
        && ANY_NAME.matcher(written).results().count() > 1) {
      throw AppErrors.impossible(
          Text.of(
              "All of @{name} would read this. For a private message, remove @{name}. For the"
                  + " group, choose another visibility.",
              group));
    }
  }

  boolean isGroup() {
    return !group.isEmpty();
  }

  String group() {
    return group;
  }

  /** Returns the text without the group's name, if that is among the names at its beginning. */
  String text() {
    int previousEnd = 0;
    for (TextLinks.Link name : names) {
      if (!BLANK.matcher(written).region(previousEnd, name.start()).matches()) {
        break;
      }
      int end = name.start() + name.text().length();
      Matcher gap = GAP.matcher(written).region(end, written.length());
      if (name.user().equals(group) && gap.lookingAt()) {
        // The comma in "@bob @class5b, @dora is ill" stays, because it ends a message's recipients.
        return previousEnd == 0
            ? written.substring(gap.end())
            : written.substring(0, previousEnd) + written.substring(end);
      }
      previousEnd = end;
    }
    return written;
  }

  /** Finds the group that the first word names, whether or not the author is a member. */
  private String firstGroup() {
    Matcher first = FIRST_NAME.matcher(written);
    if (first.lookingAt()) {
      String word = first.group("name");
      for (String reading : TextLinks.names(word)) {
        Optional<String> name =
            AddressedText.local(request, reading).filter(any -> word.startsWith(reading, 1));
        if (name.flatMap(each -> find(each, users)).isPresent()) {
          break;
        }
        Optional<Group> found = name.flatMap(request.groups()::named);
        if (found.isPresent()) {
          return found.get().getName();
        }
      }
    }
    return "";
  }

  private List<TextLinks.Link> namesIn(String text) {
    return TextLinks.in(text, name -> AddressedText.local(request, name).flatMap(this::resolve))
        .stream()
        .filter(TextLinks.Link::isName)
        .toList();
  }

  private Optional<String> resolve(String name) {
    return find(name, users)
        .or(() -> find(name, List.of(group)))
        .or(() -> find(name, joined.get()));
  }

  private static Optional<String> find(String name, List<String> among) {
    return among.stream().filter(name::equalsIgnoreCase).findFirst();
  }

  private void refuseMistakes(String warning) {
    Matcher first = FIRST_NAME.matcher(written);
    if (first.lookingAt()
        && (names.isEmpty() || names.get(0).start() != first.start("name"))
        && !joined.get().isEmpty()) {
      throw AppErrors.impossible(
          Text.of(
              "There is no {name} here. Correct the name, or write it without @.",
              "%.80s".formatted(first.group("name"))));
    }
    for (TextLinks.Link name : Iterables.concat(names, namesIn(warning))) {
      if (!name.user().equals(group) && !users.contains(name.user())) {
        throw AppErrors.impossible(
            Text.of(
                "This would not go to the group {name}. Begin a new post with @{name}, or write the"
                    + " name without @.",
                name.user()));
      }
    }
  }
}
