package parley.log;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A right that a call needs and a token may have: one of Mastodon's OAuth scopes, {@link #ANY} or
 * {@link #ACCOUNT}. The log stores ordinals, so only append constants.
 */
public enum TokenScope {
  /** Every token has this scope, except a calendar address. */
  ANY,
  /** Only a token for the whole account has this scope. */
  ACCOUNT,
  READ,
  WRITE,
  FOLLOW,
  PUSH,
  READ_ACCOUNTS(READ),
  READ_BLOCKS(READ, FOLLOW),
  READ_BOOKMARKS(READ),
  READ_FAVOURITES(READ),
  READ_FILTERS(READ),
  READ_FOLLOWS(READ, FOLLOW),
  READ_LISTS(READ),
  READ_MUTES(READ, FOLLOW),
  READ_NOTIFICATIONS(READ),
  READ_SEARCH(READ),
  READ_STATUSES(READ),
  WRITE_ACCOUNTS(WRITE),
  WRITE_BLOCKS(WRITE, FOLLOW),
  WRITE_BOOKMARKS(WRITE),
  WRITE_CONVERSATIONS(WRITE),
  WRITE_FAVOURITES(WRITE),
  WRITE_FILTERS(WRITE),
  WRITE_FOLLOWS(WRITE, FOLLOW),
  WRITE_LISTS(WRITE),
  WRITE_MEDIA(WRITE),
  WRITE_MUTES(WRITE, FOLLOW),
  WRITE_NOTIFICATIONS(WRITE),
  WRITE_REPORTS(WRITE),
  WRITE_STATUSES(WRITE),
  PROFILE(READ_ACCOUNTS),
  /** Posting plain text to {@link TokenRights#group}. Apps cannot ask for it. */
  POST_GROUP(WRITE_STATUSES),
  /** Reading the own calendar, from {@link EntryCodec#ORGANIZER_FORMAT}. Apps cannot ask for it. */
  CALENDAR(READ_STATUSES),
  /** Reading the names of her people there, from {@link EntryCodec#TRANSACTION_FORMAT}. */
  CALENDAR_NAMES(READ_STATUSES);

  /** The scopes for which apps can ask. */
  public static final Set<TokenScope> OF_APPS =
      Collections.unmodifiableSet(EnumSet.range(READ, PROFILE));

  /** The bits of this scope and of all that include it. */
  final long grantedBy;

  TokenScope(TokenScope... wider) {
    grantedBy = Stream.of(wider).mapToLong(it -> it.grantedBy).reduce(bit(), (a, b) -> a | b);
  }

  /** Returns the name in OAuth, such as {@code read:statuses}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', ':');
  }

  long bit() {
    return 1L << ordinal();
  }
}
