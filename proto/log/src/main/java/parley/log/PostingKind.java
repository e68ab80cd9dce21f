package parley.log;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import java.util.List;

/**
 * The kinds of lists in the posting index. Each list has ascending indexes of commands. A key of 64
 * bits identifies one list: the first byte is its kind, and the others are an id.
 */
public enum PostingKind {
  /**
   * The public posts of a user, and under {@link #groupPosts} the others. This kind is the first,
   * because it finds everything that is deleted with a user.
   */
  POSTS,
  /** The replies to the post at an index. */
  REPLIES,
  /**
   * The posts that mention a user without answering or quoting that user. In a frontend's lookup,
   * this key stands for all {@link #NOTICE_KINDS}.
   */
  NOTICES,
  /** The likes of the post at an index, ended ones included. */
  LIKES,
  /** The ends of these likes. The difference of both lists is the number of likes. */
  LIKES_ENDED,
  /** The boosts of the post at an index, ended ones included. */
  BOOSTS,
  /** The ends of these boosts. */
  BOOSTS_ENDED,
  /** The likes of one post by one user, ended ones included. The id is {@link #mine}. */
  MY_LIKES,
  /** The same for boosts. */
  MY_BOOSTS,
  /** The same for bookmarks. */
  MY_BOOKMARKS,
  /** All likes of a user, ended ones included. */
  LIKED,
  /** The same for boosts. */
  BOOSTED,
  /** The same for bookmarks. */
  BOOKMARKED,
  /** The listed posts with a hashtag. The id is a hash of {@link TextLinks#tag}. */
  TAG,
  /**
   * The uploads of a file, and the posts, edits, messages, profiles and reports that show it. See
   * {@link #picture}.
   */
  PICTURE,
  /** The uploads of a user, or, under {@link #EVERYBODY}, of all users. */
  UPLOADS,
  /** Under {@link #EVERYBODY}: all entries with a {@link Deed}, except announcements in groups. */
  DEEDS,
  /**
   * Under {@link #EVERYBODY}: the posts that administrators have sent to everybody. Under a group's
   * id: those of its managers. Both include their {@link #CORRECTIONS}.
   */
  ANNOUNCEMENTS,
  /** The messages of the talk that begins at an index, and who has left it. */
  TALK,
  /** The messages of a user. */
  SENT,
  /** The edits of a user. They come before {@link #EDITS}, as posts come before their lists. */
  EDITED,
  /**
   * The edits whose text belongs in another list. A list cannot take an old index, so an edited
   * post is found through its edit. See {@link #edits}.
   */
  EDITS,
  /**
   * The deleted replies whose {@link Command.Post#parent} is the post at an index. A reply is
   * entered when it is posted, and readers get it only once it is deleted.
   */
  DELETED_REPLIES,
  /**
   * The removals that name a {@link Command.RemovePost#parent}, under that post and under the
   * removed one.
   */
  REPLY_REMOVALS,
  /** The dismissals of one version of an announcement by one user. The id is {@link #mine}. */
  DISMISSALS,
  /** The posts of a group. Under a user's id: those in that user's followers-only threads. */
  GROUP,
  /** The votes in the poll of the post at an index, or the answers on its sheet. */
  VOTES,
  /** The votes for one option of a poll. See {@link #optionVotes}. */
  OPTION_VOTES,
  /** The vote of one user in one poll. The id is {@link #mine}. */
  MY_VOTES,
  /** The corrections of the announcement at an index. See {@link Entry#isCorrection}. */
  CORRECTIONS,
  /** The posts of one group with a hashtag. See {@link #groupTag}. */
  GROUP_TAG,
  /**
   * Under {@link #EVERYBODY}: all posts with a poll. Under a post's index: its {@link
   * Command.EndPoll}s. Only hosts read these.
   */
  POLLS,
  /** The replies of others to a user's posts. */
  REPLY_NOTICES,
  /** The {@link #LIKES} of all of a user's posts, except the user's own. */
  LIKE_NOTICES,
  /** The same for boosts. */
  BOOST_NOTICES,
  /** The follows of a user by others, ended ones included. */
  FOLLOW_NOTICES,
  /** The requests to follow a user, answered ones included. */
  REQUEST_NOTICES,
  /** A user's remaining notifications, such as ended polls, moderation, reports and sign-ups. */
  OTHER_NOTICES,
  /** Under {@link #EVERYBODY}: every {@link Command.SetRetentionClock}. */
  RETENTION_TICKS,
  /**
   * The public posts that quote the post at an index, detached ones included. In a frontend's
   * lookup, this key also stands for {@link #GROUP_QUOTES}.
   */
  QUOTES,
  /** The same for the posts in all groups and followers-only threads. */
  GROUP_QUOTES,
  /** The posts of others that quote a user without answering that user. */
  QUOTE_NOTICES,
  /** The public posts of a user with pictures or a clip. */
  MEDIA,
  /** The same for a group. Under a user's id: that user's own followers-only posts. */
  GROUP_MEDIA,
  /** The step that has closed the sign-up sheet at an index, with its totals. */
  SHEET_TOTALS,
  /** The same steps for all sheets of a group, or of an author. */
  CLOSED_SHEETS,
  /** A user's answers on sheets that are in no group. */
  ANSWERED;

  /**
   * Each notification of a user is in exactly one of these lists, so that a frequent kind cannot
   * bury a rare one.
   */
  public static final List<PostingKind> NOTICE_KINDS =
      List.of(
          NOTICES,
          REPLY_NOTICES,
          QUOTE_NOTICES,
          LIKE_NOTICES,
          BOOST_NOTICES,
          FOLLOW_NOTICES,
          REQUEST_NOTICES,
          OTHER_NOTICES);

  /** An id that no user has. */
  public static final long EVERYBODY = (1L << 56) - 1;

  /** The id under which {@link #POLLS} lists only the sign-up sheets. No post has this index. */
  public static final long SHEETS = 0;

  private static final int ID_BITS = 56;
  private static final int OPTION_BITS = 4;
  private static final long IN_GROUPS = 1L << Integer.SIZE;
  private static final PostingKind[] ALL = values();

  /** Returns the key of a list. The id is a user's id or a post's index, of which 56 bits count. */
  public long key(long id) {
    return (long) ordinal() << ID_BITS | id & (1L << ID_BITS) - 1;
  }

  /**
   * Returns the key of a list about one user and one post. Another pair may have the same key, so
   * read the command that the list leads to.
   */
  public long mine(int user, long post) {
    return key(Hash64.mix(Hash64.mix(user) ^ post));
  }

  /**
   * Returns the key of the posts with a tag, in any spelling. Another tag may have the same key.
   */
  public static long tag(String tag) {
    return TAG.key(Hash64.of(TextLinks.tag(tag)));
  }

  /**
   * Returns the counterpart of a {@link #tag} key in a group. Another pair may have the same key.
   */
  public static long groupTag(long tagKey, GroupRef group) {
    return GROUP_TAG.mine(group.id(), tagKey);
  }

  /**
   * Returns the key of the uploads, posts and profiles with a file. Another file may have the same
   * key.
   */
  public static long picture(ByteString file) {
    return PICTURE.key(file.asReadOnlyByteBuffer().getLong());
  }

  /** Returns the same key for a {@link Picture#name}. */
  public static long picture(String name) {
    return picture(ByteString.copyFrom(HexFormat.of().parseHex(name)));
  }

  /** Returns the key of the entry that adds the converted files of the clip with this id. */
  public static long conversion(long clip) {
    return PICTURE.key(clip);
  }

  /** Returns the key of the votes for an option, from 0, in the poll of the post at an index. */
  public static long optionVotes(long post, int option) {
    return OPTION_VOTES.key(post << OPTION_BITS | option);
  }

  /** Tells whether a list has votes or totals. Comparing such lists would reveal who chose what. */
  public static boolean hasVotes(long key) {
    return VOTES.has(key)
        || OPTION_VOTES.has(key)
        || MY_VOTES.has(key)
        || SHEET_TOTALS.has(key)
        || CLOSED_SHEETS.has(key)
        || ANSWERED.has(key);
  }

  /** Tells whether a list has replies or quotes. Its length leaves out the deleted ones. */
  public static boolean hasResponses(long key) {
    return REPLIES.has(key) || QUOTES.has(key) || GROUP_QUOTES.has(key);
  }

  /** Tells whether an edit can bring a post into a list, or take it out. */
  public static boolean followsText(long key) {
    return TAG.has(key)
        || GROUP_TAG.has(key)
        || NOTICES.has(key)
        || REPLY_NOTICES.has(key)
        || QUOTE_NOTICES.has(key)
        || PICTURE.has(key)
        || hasMedia(key);
  }

  /** Tells whether a list has the posts of a user or a group with pictures or a clip. */
  public static boolean hasMedia(long key) {
    return MEDIA.has(key) || GROUP_MEDIA.has(key);
  }

  /** Returns the key of the edits of a list that {@link #followsText}. */
  public static long edits(long key) {
    return EDITS.key(Hash64.mix(key));
  }

  /**
   * Returns the key of a user's posts in all groups. Only that user and hosts may read the list.
   */
  public static long groupPosts(int user) {
    return POSTS.key(IN_GROUPS + user);
  }

  /** Tells whether a key is one of {@link #groupPosts}. Its low 32 bits are the user's id. */
  public static boolean isGroupPosts(long key) {
    return key == groupPosts((int) key);
  }

  /**
   * Returns the key of a user's notifications or reactions in a group, or outside groups. Each
   * group has its own list, so that no index reaches a former member.
   */
  public long key(int user, GroupRef group) {
    return group.isNone() ? key(user) : mine(user, group.id());
  }

  /** Returns the kind of a key. */
  public static PostingKind of(long key) {
    return ALL[(int) (key >>> ID_BITS)];
  }

  /** Tells whether a key has this kind. Keys of later releases have none. */
  public boolean has(long key) {
    return key >>> ID_BITS == ordinal();
  }

  /**
   * Returns an index that is lower than all indexes in a list. Reactions to a post and replies have
   * higher indexes than the post. 0 for lists that are not about one post or talk.
   */
  public static long behind(long key) {
    if (TALK.has(key)) {
      return Math.max(0, (key & (1L << ID_BITS) - 1) - 1);
    }
    if (OPTION_VOTES.has(key)) {
      return (key & (1L << ID_BITS) - 1) >>> OPTION_BITS;
    }
    boolean isOfPost =
        hasResponses(key)
            || DELETED_REPLIES.has(key)
            || REPLY_REMOVALS.has(key)
            || LIKES.has(key)
            || LIKES_ENDED.has(key)
            || BOOSTS.has(key)
            || BOOSTS_ENDED.has(key)
            || VOTES.has(key)
            || SHEET_TOTALS.has(key)
            || CORRECTIONS.has(key);
    return isOfPost ? key & (1L << ID_BITS) - 1 : 0;
  }
}
