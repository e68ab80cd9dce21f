package parley.frontend.v1.pages;

import com.google.common.base.Utf8;
import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import parley.frontend.notifications.NotificationSource;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Query;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.log.Precondition;
import parley.proto.store.Expected;
import parley.proto.store.Talk;
import parley.proto.v1.Post;

/**
 * Reads one page of a list of the posting index. It often needs several answers of a replica,
 * because some entries must not be shown. Use it once, on the loop.
 */
public final class PostingPage {
  /** This many posts of any length fit into one answer of a replica. */
  private static final int AT_ONCE = 100;

  /** A full page only needs to know whether one more entry follows. */
  private static final int LOOK_AHEAD = 8;

  /**
   * After this many answers, the page ends early. The next page continues there. A page of the
   * oldest entries has no token, so it never ends early.
   */
  private static final int ANSWERS_MAX = 20;

  /**
   * An entry of the list.
   *
   * @param index the index of the command
   * @param post the command's post, or the post that it reacts to or corrects; empty for other
   *     commands
   * @param root the first post of that post's thread, if the lookup is {@link Lookup#withRoots}
   */
  public record Posting(
      long index,
      Deed deed,
      Expected expected,
      GroupRef group,
      Command command,
      Optional<Post> post,
      long root,
      Source source)
      implements NotificationSource.Entry {
    /** Creates an entry for {@link PostingPage#with}. */
    public static Posting other(long index, GroupRef group, Command command, Optional<Post> post) {
      return new Posting(
          index, Deed.NONE, Precondition.ANY_STATE, group, command, post, index, Source.OTHERS);
    }

    /** Returns the user who acts, or whom a deed concerns. */
    public String user() {
      return command.user();
    }

    @Override
    public boolean isPostAlert() {
      return source == Source.POST_ALERTS;
    }

    private int bytes() {
      return command instanceof Command.TalkMessage message
          ? Utf8.encodedLength(message.text()) + message.more().size()
          : post.map(Post::getSerializedSize).orElse(0);
    }
  }

  /** Where an entry comes from. If several have it, the first one counts. */
  public enum Source {
    /** See {@link PostingPage#with}. */
    OTHERS,
    /** The lists that the page was created for, or {@link PostingPage#withTalkNews}. */
    KEYS,
    /** See {@link Lookup#postAlerts}. */
    POST_ALERTS
  }

  private final List<Long> keys;

  /** In the order of the search. */
  private final List<Posting> postings = new ArrayList<>();

  /** Entries that no list has, by index. */
  private final Map<Long, Posting> others = new HashMap<>();

  /** The posts without details, by index. Many reactions share one. */
  private final Map<Long, Post> plain = new HashMap<>();

  /** By the index of their news. */
  private final Map<Long, Talk> talks = new HashMap<>();

  private Optional<PostDetails> details = Optional.empty();
  private Predicate<Posting> isShown = posting -> true;
  private UnaryOperator<Lookup> options = UnaryOperator.identity();
  private int bytesMax = PageSize.BYTES_MAX;
  private boolean isCount;
  private boolean hasTalkNews;
  private long parent;
  private final int size;
  private boolean oldest;

  // The part that is still unread, and the limit of the last question.
  private long behind;
  private long upTo;
  private int limit;

  private int bytes;
  private int answers;

  /**
   * @param keys the keys of one list, or of several that are read as one
   */
  public PostingPage(List<Long> keys, int size) {
    this.keys = keys;
    this.size = size;
  }

  /** Leaves out the entries that must not be shown. */
  public PostingPage where(Predicate<Posting> test) {
    isShown = test;
    return this;
  }

  /** Adds to each lookup. */
  public PostingPage options(UnaryOperator<Lookup> change) {
    options = change;
    return this;
  }

  /** Lifts the limit of bytes, for a response without the posts. */
  public PostingPage anyLength() {
    bytesMax = Integer.MAX_VALUE;
    return this;
  }

  /** Does the same, and ends a full page without finding out whether further entries follow. */
  public PostingPage toCount() {
    isCount = true;
    return anyLength();
  }

  /**
   * Makes the page empty unless the reader may read this post. Even a page token would reveal it.
   */
  public PostingPage about(long post) {
    parent = post;
    return this;
  }

  /** Returns the posts of these entries. */
  public static List<Post> posts(List<Posting> postings) {
    return postings.stream().map(Posting::post).flatMap(Optional::stream).toList();
  }

  /** Adds entries from elsewhere, as if they were a further list. */
  public PostingPage with(List<Posting> entries) {
    entries.forEach(one -> others.put(one.index(), one));
    return this;
  }

  /**
   * Adds a further list: the newest message by somebody else in each talk of the reader, who must
   * be allowed to read messages.
   */
  public PostingPage withTalkNews() {
    hasTalkNews = true;
    return this;
  }

  /** Returns the talk of a message from {@link #withTalkNews}; empty for other entries. */
  public Optional<Talk> talk(Posting entry) {
    return Optional.ofNullable(talks.get(entry.index()));
  }

  /** Lets the replica add the details of the page's posts. */
  public PostingPage with(PostDetails collector) {
    details = Optional.of(collector);
    return this;
  }

  /** Reads the page at the beginning of this part of the list. */
  public Query<Slice<Posting>> read(Stretch stretch) {
    return firstQuestion(stretch).flatMap(this::resume);
  }

  /** Reads the newest entries between two indexes. */
  public Query<Slice<Posting>> read(long behindIndex, long upToIndex) {
    behind = behindIndex;
    upTo = upToIndex;
    return question(false).flatMap(this::resume);
  }

  /** Returns the first question, for a caller who asks it and then calls {@link #resume}. */
  public Query<Lookup.Found> firstQuestion(Stretch stretch) {
    behind = stretch.behind();
    upTo = stretch.upTo();
    oldest = stretch.oldest();
    return question(stretch.isOpen());
  }

  private Query<Lookup.Found> question(boolean isOpen) {
    // Many entries may be hidden, so each further answer is twice as long.
    limit = (int) Math.min(AT_ONCE, (size + 1L) << Math.min(answers, ANSWERS_MAX));
    if (answers == 1 && postings.size() == size) {
      limit = Math.min(limit, LOOK_AHEAD);
    }
    Lookup lookup = new Lookup().part(behind, upTo, oldest, limit).openEnded(isOpen).withPosts();
    keys.forEach(lookup::list);
    if (isCount) {
      lookup.usuallyShort();
    }
    if (hasTalkNews) {
      lookup.talksWithNews();
    }
    details.map(PostDetails::request).ifPresent(lookup::details);
    return options.apply(parent == 0 ? lookup : lookup.command(parent));
  }

  /** Takes an answer, and reads on until it is known whether further entries follow. */
  public Query<Slice<Posting>> resume(Lookup.Found found) {
    if (parent != 0 && found.logged(parent).isEmpty()) {
      return Query.answered(new Slice<>(List.of(), 0));
    }
    upTo = Math.max(upTo, found.reply().getIndex());
    details.ifPresent(collector -> collector.add(found));
    List<List<Long>> lists = new ArrayList<>(found.lists());
    lists.add(others.keySet().stream().filter(index -> index > behind && index <= upTo).toList());
    lists.add(Lists.transform(found.reply().getTalksList(), Talk::getNewsIndex));
    found.reply().getTalksList().forEach(talk -> talks.put(talk.getNewsIndex(), talk));
    List<Long> indexes = joined(lists);
    long last = add(indexes, found);
    if (last != 0 || indexes.size() < limit || isCount && postings.size() == size) {
      return end(last);
    }
    long reached = indexes.get(limit - 1);
    if (++answers == ANSWERS_MAX && !oldest) {
      return end(reached);
    }
    return oldest ? read(reached, upTo) : read(behind, reached - 1);
  }

  /** Joins lists into one of the same order, and keeps its beginning, for which they suffice. */
  private List<Long> joined(List<List<Long>> lists) {
    Comparator<Long> order = oldest ? Comparator.naturalOrder() : Comparator.reverseOrder();
    return lists.stream().flatMap(List::stream).distinct().sorted(order).limit(limit).toList();
  }

  /**
   * Adds entries while there is room. Returns where the next page begins, or 0 if all entries fit.
   */
  private long add(List<Long> indexes, Lookup.Found found) {
    for (long index : indexes) {
      Posting posting = others.get(index);
      if (posting == null && found.commands().containsKey(index)) {
        posting = posting(index, found);
      }
      if (posting != null && isShown.test(posting)) {
        if (postings.size() == size || bytes >= bytesMax) {
          return postings.get(postings.size() - 1).index();
        }
        postings.add(posting);
        bytes += posting.bytes();
      }
    }
    return 0;
  }

  private Posting posting(long index, Lookup.Found found) {
    Command command = found.commands().get(index);
    Entry entry = found.entries().get(index);
    Optional<Post> post = post(index, command, found);
    long root = found.root(post.map(Post::getIndex).orElse(0L));
    return new Posting(
        index,
        entry.deed(),
        entry.precondition().expected(),
        found.group(index),
        command,
        post,
        root,
        source(index, found));
  }

  private Source source(long index, Lookup.Found found) {
    return found.lists().size() == keys.size()
            || talks.containsKey(index)
            || found.lists().stream().limit(keys.size()).anyMatch(list -> list.contains(index))
        ? Source.KEYS
        : Source.POST_ALERTS;
  }

  private Optional<Post> post(long index, Command command, Lookup.Found found) {
    long at = command instanceof Command.OfPost about ? about.index() : index;
    return details.isPresent()
        ? Optional.ofNullable(details.get().posts().get(at))
        : found.logged(at).map(post -> plain.computeIfAbsent(at, any -> PostMapping.encode(post)));
  }

  private Query<Slice<Posting>> end(long next) {
    return Query.answered(
        oldest ? new Slice<>(Lists.reverse(postings), 0) : new Slice<>(postings, next));
  }
}
