package parley.frontend.replicas;

import parley.log.GroupRef;
import parley.proto.store.HistoryRequest;

/**
 * A query for the newest or the oldest posts of a part of the timeline.
 *
 * @param whose the authors
 * @param behindIndex only posts behind this index
 * @param upToIndex only posts up to this index
 * @param oldest true for the oldest posts of this part, false for the newest
 */
public record PostQuery(
    Whose whose, long behindIndex, long upToIndex, boolean oldest, Filter filter) {

  /**
   * Further conditions for posts.
   *
   * @param words a {@link parley.log.SearchQuery}; empty for any post
   * @param operators whether the words may have operators
   * @param withBoosts also posts that these users have boosted
   * @param withOwn in a home timeline, also the reader's own posts and boosts
   * @param fewerReplies no replies to others; a home timeline still has replies to the reader, and
   *     to users whom the reader follows
   * @param listed no unlisted posts, except the reader's own in a search for words
   * @param timeLimited whether a search for words may end early, because its caller can continue it
   */
  public record Filter(
      String words,
      boolean operators,
      boolean withBoosts,
      boolean withOwn,
      boolean fewerReplies,
      boolean listed,
      boolean timeLimited) {
    /** Accepts all posts, and no boosts. */
    public static final Filter POSTS = of(false, false, false);

    /** Accepts the posts that strangers may find. */
    public static final Filter LISTED = search("", false, false);

    /** Returns the filter for a timeline, which includes unlisted posts. */
    public static Filter of(boolean withBoosts, boolean withOwn, boolean fewerReplies) {
      return new Filter("", false, withBoosts, withOwn, fewerReplies, false, false);
    }

    /** Returns the filter for a search. */
    public static Filter search(String words, boolean operators, boolean timeLimited) {
      return new Filter(words, operators, false, false, false, true, timeLimited);
    }

    /** Returns whether a replica may have to read many posts to find a few. */
    public boolean leavesOut() {
      return !words.isEmpty() || fewerReplies;
    }
  }

  /**
   * Asks for counts and reactions together with the posts.
   *
   * @param viewer the user whose reactions are marked; empty for nobody
   * @param isOwn whether the caller may act as the viewer
   */
  public record Details(long asOfIndex, String viewer, boolean isOwn, boolean withProfiles) {}

  /** The authors of the wanted posts. */
  public sealed interface Whose {}

  /** All users. */
  public record Everybody() implements Whose {}

  /**
   * All who have posted in a group. It counts as an unknown user unless the reader may read it.
   *
   * @param tag only posts with this hashtag; empty for all
   */
  public record InGroup(GroupRef group, String tag) implements Whose {}

  /** One user. */
  public record Author(String name) implements Whose {}

  /** One user, by an id from 0. Only for {@link ReaderQuestions#page}. */
  public record AuthorId(int id) implements Whose {}

  /**
   * All users whom a reader follows.
   *
   * @param sinceFollow only posts since the reader followed their author
   * @param asOfIndex only authors whom the reader followed by this index
   * @param list only the members of the reader's list with this key; 0 for the home timeline
   */
  public record Followees(String reader, boolean sinceFollow, long asOfIndex, long list)
      implements Whose {
    public Followees(String reader, boolean sinceFollow, long asOfIndex) {
      this(reader, sinceFollow, asOfIndex, 0);
    }
  }

  /** Creates a query that finds what an author has just posted in a group, or outside groups. */
  public static PostQuery newestNear(String author, GroupRef group, long upToIndex) {
    return newest(group.isNone() ? new Author(author) : new InGroup(group, ""), upToIndex);
  }

  /** Creates a query for the newest posts up to an index. */
  public static PostQuery newest(Whose whose, long upToIndex) {
    return new PostQuery(whose, 0, upToIndex, false, Filter.POSTS);
  }

  /**
   * Returns the same query without the part that a replica has looked at.
   *
   * @param index the newest index that remains; or, if the oldest posts are wanted, the last index
   *     that does not
   */
  public PostQuery from(long index) {
    return oldest
        ? new PostQuery(whose, index, upToIndex, oldest, filter)
        : new PostQuery(whose, behindIndex, index, oldest, filter);
  }

  PostQuery of(Whose others) {
    return new PostQuery(others, behindIndex, upToIndex, oldest, filter);
  }

  HistoryRequest.Builder request(Reader reader, int limit, long nowMs) {
    HistoryRequest.Builder request =
        HistoryRequest.newBuilder()
            .setBehindIndex(behindIndex)
            .setUpToIndex(upToIndex)
            .setLimit(limit)
            .setOldest(oldest)
            .setWords(filter.words())
            .setOperators(filter.operators())
            .setWithBoosts(filter.withBoosts())
            .setWithOwn(filter.withOwn())
            .setFewerReplies(filter.fewerReplies())
            .setCaller(reader.caller())
            .setWithGroups(reader.readsGroups())
            .setViewer(reader.muting())
            .setNowMs(nowMs)
            .setListed(filter.listed());
    if (whose instanceof Author author) {
      request.setAuthor(author.name());
    } else if (whose instanceof AuthorId author) {
      request.setAuthorId(author.id());
    } else if (whose instanceof InGroup in) {
      request.setGroup(in.group().id()).setTag(in.tag());
    } else if (whose instanceof Followees followees) {
      request
          .setReader(followees.reader())
          .setList(followees.list())
          .setSinceFollow(followees.sinceFollow())
          .setFollowedByIndex(followees.asOfIndex());
    } else {
      request.setEverybody(true);
    }
    return request;
  }
}
