package parley.log;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rights of a token, which frontends enforce. Anything but {@link #WHOLE} needs {@link
 * EntryCodec#SCOPE_FORMAT}.
 *
 * @param scopes one bit for each {@link TokenScope}; 0 for the whole account
 * @param isScript whether the user has created the token for a script, so that it is no sign-in
 * @param group the group's id if {@link #isForOneGroup}; otherwise 0
 */
public record TokenRights(long scopes, boolean isScript, int group) {
  /** The most tokens for scripts that a user can have. Outcomes in the log depend on it. */
  public static final int SCRIPTS_MAX = 20;

  /** All that the user may do. */
  public static final TokenRights WHOLE = new TokenRights(0);

  /** A calendar address. Another company holds it, so it lacks even {@link TokenScope#ANY}. */
  public static final TokenRights CALENDAR = new TokenRights(TokenScope.CALENDAR.bit(), true, 0);

  /** The same for an address that may name the people for whom its owner answers. */
  public static final TokenRights CALENDAR_WITH_NAMES =
      new TokenRights(CALENDAR.scopes | TokenScope.CALENDAR_NAMES.bit(), true, 0);

  /** Creates the rights of a sign-in. */
  public TokenRights(long scopes) {
    this(scopes, false, 0);
  }

  /** Returns the rights of a script with these scopes. */
  public static TokenRights ofScript(TokenScope... granted) {
    return new TokenRights(of(List.of(granted)).scopes, true, 0);
  }

  /** Returns the rights of a script that posts only to this group. */
  public static TokenRights ofWebhook(GroupRef group) {
    return new TokenRights(ofScript(TokenScope.POST_GROUP).scopes, true, group.id());
  }

  /** Returns limited rights. Even without any scope, they differ from {@link #WHOLE}. */
  public static TokenRights of(Collection<TokenScope> granted) {
    return new TokenRights(
        granted.stream().mapToLong(TokenScope::bit).reduce(TokenScope.ANY.bit(), (a, b) -> a | b));
  }

  /**
   * Reads OAuth's {@code scope}, such as "read write:statuses". A blank text means the whole
   * account. Unknown words grant nothing. Some apps separate the words with pluses or commas.
   */
  public static TokenRights parse(String scope) {
    List<String> asked = List.of(scope.split("[\\s+,]+"));
    return scope.isBlank()
        ? WHOLE
        : of(TokenScope.OF_APPS.stream().filter(it -> asked.contains(it.word())).toList());
  }

  public boolean isWhole() {
    return scopes == 0;
  }

  public boolean isForOneGroup() {
    return (scopes & TokenScope.POST_GROUP.bit()) != 0;
  }

  /** Returns whether the token has this scope, or one that includes it. */
  public boolean allows(TokenScope needed) {
    return isWhole() || needed != TokenScope.ACCOUNT && (scopes & needed.grantedBy) != 0;
  }

  /** Returns the OAuth names of the scopes, as they were granted; none for the whole account. */
  public List<String> words() {
    return Stream.of(TokenScope.values())
        .filter(scope -> scope != TokenScope.ANY && (scopes & scope.bit()) != 0)
        .map(TokenScope::word)
        .toList();
  }
}
