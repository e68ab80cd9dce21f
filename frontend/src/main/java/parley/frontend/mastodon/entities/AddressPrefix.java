package parley.frontend.mastodon.entities;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import parley.proto.v1.Post;

/**
 * Writes the group or the recipients at the beginning of a text, where apps expect them. {@code
 * GroupAddress} and {@code AddressedText} read them back.
 */
public final class AddressPrefix {
  /** Matches a word that begins like a mention. */
  public static final Pattern WORD = Pattern.compile("[@\\uFF20][^\\s\\p{Z}]++");

  private AddressPrefix() {}

  /** Prepends the post's group, so that "delete and redraft" reaches the same group. */
  public static String withGroup(Post post, String text) {
    return post.getGroup().isEmpty()
        ? text
        : "@" + post.getGroup() + (text.isEmpty() ? "" : " " + text);
  }

  /** Prepends the recipients, so that "delete and redraft" reaches the same people. */
  public static String withPeople(List<String> people, String text) {
    String names = people.stream().map(name -> "@" + name).collect(Collectors.joining(" "));
    String gap = WORD.matcher(text.strip()).lookingAt() ? ": " : " ";
    return names.isEmpty() || text.isEmpty() ? names + text : names + gap + text;
  }
}
