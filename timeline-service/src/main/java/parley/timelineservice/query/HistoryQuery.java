package parley.timelineservice.query;

import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.RecordKind;
import parley.log.SearchQuery;
import parley.log.TextLinks;
import parley.log.TimelineSettings;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.groups.Groups;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.TimelineReads.IndexedPost;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.records.Records;
import parley.timelineservice.state.values.Followees;

/**
 * Answers one request for posts: by one author, by the users whom a reader follows, in one group,
 * or by everybody. For one thread and one request.
 */
final class HistoryQuery {

  /** Half of the longest message for frontends. 1,024 posts of the usual length fit. */
  private static final int BYTES_MAX = 8 << 20;

  private final HistoryRequest request;
  private final TimelineReads reads;
  private final Community community;
  private final Optional<PageQuery> page;

  private final Visibility visibility;
  private final Optional<SearchQuery> search;

  /** The author or the reader; {@link Users#UNKNOWN} if everybody's posts are wanted. */
  private final int user;

  /** Empty unless the reader asks for a timeline of their own. */
  private final TimelineSettings settings;

  HistoryQuery(
      HistoryRequest request,
      TimelineReads reads,
      Optional<PageQuery> page,
      Visibility visibility) {
    this.page = page;
    this.request = request;
    this.reads = reads;
    community = reads.community();
    this.visibility = visibility;
    search =
        request.getWords().isBlank()
            ? Optional.empty()
            : Optional.of(SearchQuery.parse(request.getWords(), request.getOperators()));
    user =
        request.hasAuthorId()
            ? request.getAuthorId()
            : community.users().id(request.hasReader() ? request.getReader() : request.getAuthor());
    settings = new TimelineSettings(user);
  }

  HistoryReply.Builder answer() {

    List<String> from = search.map(query -> query.authors(me())).orElse(List.of());
    if (request.hasGroup() && !readsGroup(request.getGroup())) {
      return HistoryReply.newBuilder().setUnknownUser(true);
    }
    if (!from.isEmpty() && (isByAnybody() || visibility.knows(user))) {
      return posts(Optional.of(namedAuthor(from)));
    }
    if (isByAnybody()) {
      return posts(Optional.empty());
    }
    if (!visibility.knows(user)) {
      return HistoryReply.newBuilder().setUnknownUser(true);
    }
    return posts(Optional.of(authors()))
        .setHasPassword(community.accounts().packed(user).isProtected());
  }

  /**
   * Only a host has a role in a hidden group, or under a user's id, which names that user's
   * followers-only threads.
   */
  private boolean readsGroup(int id) {
    return visibility.role(id).isMember()
        && (community.groups().findEvenHidden(id).isPresent() || community.users().isThere(id));
  }

  private String me() {
    return request.getViewer().isEmpty() ? request.getCaller() : request.getViewer();
  }

  private boolean isByAnybody() {
    return request.getEverybody() || request.hasGroup();
  }

  /** Returns the user whom all names and the request agree on, even a muted one; or nobody. */
  private Followees namedAuthor(List<String> names) {
    int id = isByAnybody() ? community.users().idInAnyCase(names.get(0)) : user;
    boolean isFound =
        visibility.knows(id)
            && visibility.mayRead(community.users().name(id))
            && names.stream().allMatch(name -> community.users().idInAnyCase(name) == id);
    return isFound ? Followees.only(id) : new Followees(new int[0], new long[0]);
  }

  private HistoryReply.Builder posts(Optional<Followees> authors) {
    TimelineReads.Selection wanted =
        new TimelineReads.Selection(
            authors,
            request.getBehindIndex(),
            request.getUpToIndex(),
            request.getLimit(),
            request.getOldest(),
            request.getWithBoosts(),
            filter(authors),
            search,
            request.getList() == 0 ? settings.tags() : Set.of(),
            sources());
    TimelineReads.Found found = reads.posts(wanted);
    if (request.hasGroup() && found.posts().isEmpty() && Deed.isHost(request.getCaller())) {
      // A frontend deletes a group once it finds no post. Nobody could then delete a post that a
      // repair brings back. Any damage counts, because a rebuilt index lacks the unreadable posts.
      reads.requireUndamaged();
    }
    return page.flatMap(details -> details.answer(found, request.getOldest()))
        .orElseGet(() -> ReplyCodec.toProto(found, request.getOldest(), BYTES_MAX))
        .setIndexBehind(
            search.isPresent() && found.goOnAt() != 0 && reads.searchStatus().isBehind());
  }

  /**
   * Returns the authors whose posts are wanted, and for each one the index after which they count.
   */
  private Followees authors() {
    Followees followees =
        request.hasReader()
            ? community.follows().followees(user, 0, Integer.MAX_VALUE)
            : new Followees(new int[0], new long[0]);
    if (request.hasReader() && request.getReader().equals(request.getViewer())) {
      readSettings(followees);
    }
    boolean withUser = !request.hasReader() || request.getWithOwn() || request.getList() != 0;
    int[] ids = new int[followees.ids().length + 1];
    long[] since = new long[ids.length];
    int count = 0;
    for (int i = withUser ? -1 : 0; i < followees.ids().length; i++) {
      int id = i < 0 ? user : followees.ids()[i];
      long follow = i < 0 ? 0 : followees.since()[i];
      if (isInTime(follow) && isSelected(id) && visibility.shows(id)) {
        ids[count] = id;
        since[count++] = Math.max(request.getSinceFollow() ? follow : 0, request.getBehindIndex());
      }
    }
    return new Followees(Arrays.copyOf(ids, count), Arrays.copyOf(since, count));
  }

  private boolean isInTime(long follow) {
    return request.getFollowedByIndex() == 0 || follow <= request.getFollowedByIndex();
  }

  /**
   * Groups appear in a home timeline and in a search among everybody, but never in a list, a
   * profile or the public timeline. Followers-only threads also appear in lists, and in their
   * owner's profile.
   */
  private TimelineReads.Sources sources() {
    if (request.hasGroup()) {
      return TimelineReads.Sources.only(request.getGroup());
    }
    boolean isHome = request.hasReader() && request.getList() == 0 && search.isEmpty();
    boolean searchesAll = request.getEverybody() && search.isPresent();
    int reader = request.hasReader() ? user : visibility.callerId();
    SortedMap<Integer, Long> since = new TreeMap<>();
    if (isHome || searchesAll) {
      for (Groups.Membership own : visibility.groupsOf(reader)) {
        if (isInTime(own.since())
            && (request.getWithHiddenGroups() || !settings.hidesGroup(own.group().id()))) {
          since.put(own.group().id(), request.getSinceFollow() ? own.since() : 0);
        }
      }
    }
    for (GroupRef audience : visibility.audiencesOf(reader)) {
      if (request.hasReader() || searchesAll || audience.id() == user) {
        since.put(
            audience.id(),
            Math.min(request.getUpToIndex(), visibility.readsThreadsAfter(audience.id())));
      }
    }
    return new TimelineReads.Sources(
        true, new Followees(Ints.toArray(since.keySet()), Longs.toArray(since.values())), false);
  }

  private void readSettings(Followees followees) {
    for (RecordKind kind : TimelineSettings.KINDS) {
      if (visibility.mayRead(kind)) {
        for (Records.Stored stored : community.records().of(request.getReader(), kind.number())) {
          TimelineSettings.Update.of(stored.put())
              .ifPresent(
                  update -> settings.apply(update, index -> followedSince(followees, index)));
        }
      }
    }
  }

  private static IntPredicate followedSince(Followees followees, long index) {
    BitSet followed = new BitSet();
    for (int i = 0; i < followees.ids().length; i++) {
      followed.set(followees.ids()[i], followees.since()[i] <= index);
    }
    return followed::get;
  }

  private boolean isSelected(int author) {
    return request.getList() == 0
        ? !settings.hidesFromHome(author)
        : settings.listMatches(request.getList(), list -> list.has(author));
  }

  private Optional<Predicate<IndexedPost>> filter(Optional<Followees> authors) {
    List<Predicate<IndexedPost>> filters = new ArrayList<>();
    filters.add(visibility::mayRead);
    search.ifPresent(query ->
        filters.add(
            post -> query.matches(post.post()) && !query.excludes(post.post().author(), me())));
    if (search.isPresent() && authors.isPresent() && !request.getWithBoosts()) {
      // Groups and recent edits bring candidates of any author.
      filters.add(post ->
          Arrays.stream(authors.get().ids())
              .anyMatch(id -> id == community.users().id(post.post().author())));
    }
    Predicate<IndexedPost> ifPublic = publicFilter(authors);
    filters.add(post -> {
      if (post.group().isFollowers()) {
        return (authors.isEmpty() || isByOneOf(authors.get(), post)) && ifPublic.test(post);
      }
      return post.group().isNone() ? ifPublic.test(post) : isWantedInGroup(post.post());
    });
    return filters.stream().reduce(Predicate::and);
  }

  private boolean isByOneOf(Followees authors, IndexedPost post) {
    int position = Ints.indexOf(authors.ids(), community.users().id(post.post().author()));
    return position >= 0 && post.index() > authors.since()[position];
  }

  private boolean isWantedInGroup(Command.Post post) {
    return !(visibility.hasMutes() && visibility.isMuted(community.users().idEver(post.author())))
        && (request.getWithOwn() || !post.author().equals(request.getReader()))
        && (request.getTag().isEmpty()
            || TextLinks.tags(post.text()).contains(TextLinks.tag(request.getTag())));
  }

  private Predicate<IndexedPost> publicFilter(Optional<Followees> authors) {
    List<Predicate<IndexedPost>> filters = new ArrayList<>();
    if (request.getListed()) {
      filters.add(post -> isListed(post.post()));
    }
    if (isPublicTimeline() && community.settings().values().onlyStaffStartPosts()) {
      // Otherwise any member could reach everyone by replying.
      filters.add(post -> !isUnofficialReply(post.post()));
    }
    if (request.getList() != 0) {
      filters.add(post -> post.boost().isPresent() || isForList(post.post()));
    } else if (settings.hasTags()) {
      BitSet followed = new BitSet();
      Arrays.stream(authors.orElseThrow().ids()).forEach(followed::set);
      filters.add(post -> post.boost().isPresent() || isForHome(post.post(), followed));
    } else if (request.getFewerReplies()) {
      filters.add(post -> post.boost().isPresent() || isForReader(post.post()));
    }
    if (request.hasReader() && request.getWithBoosts()) {
      filters.add(post -> post.boost().filter(this::isHiddenByReader).isEmpty());
    }
    // Muted users are not among the authors, but an author may have boosted their posts. Among
    // everybody, a muted user may also have boosted the post of another.
    if (visibility.hasMutes() && (authors.isEmpty() || request.getWithBoosts())) {
      filters.add(post -> visibility.shows(community.users().idEver(post.post().author())));
      filters.add(post -> post.boost().map(this::isShown).orElse(true));
    }
    return filters.stream().reduce(Predicate::and).orElse(post -> true);
  }

  private boolean isPublicTimeline() {
    return request.getEverybody() && request.getListed() && search.isEmpty();
  }

  private boolean isUnofficialReply(Command.Post post) {
    return More.decode(post.more()).replyTo() != 0
        && !community.standings().isOfficial(post.author());
  }

  private boolean isHiddenByReader(Command.React boost) {
    return settings.hidesBoosts(community.users().idEver(boost.name()));
  }

  private boolean isShown(Command.React boost) {
    return visibility.shows(community.users().idEver(boost.name()));
  }

  private boolean isListed(Command.Post post) {
    boolean isOwnSearch = search.isPresent() && post.author().equals(request.getViewer());
    return isOwnSearch || !More.decode(post.more()).unlisted();
  }

  /**
   * Returns whether a post is for this reader. Any post is, unless it is a reply. A reply must come
   * from the reader, or answer its own author, the reader, or a user whom the reader follows.
   */
  private boolean isForReader(Command.Post post) {
    String answered = More.decode(post.more()).replyToAuthor();
    if (answered.isEmpty()
        || answered.equals(post.author())
        || post.author().equals(request.getReader())) {
      return true;
    }
    int to = community.users().id(answered);
    return request.hasReader()
        && to != Users.UNKNOWN
        && (to == user || community.follows().since(user, to) != 0);
  }

  private boolean isForList(Command.Post post) {
    String answered = More.decode(post.more()).replyToAuthor();
    int to = community.users().id(answered);
    boolean isFollowed = to != Users.UNKNOWN && community.follows().since(user, to) != 0;
    return answered.isEmpty()
        || settings.listMatches(
            request.getList(),
            list -> list.showsReply(community.users().id(post.author()), to, isFollowed));
  }

  /** Returns whether a post belongs in the home timeline, by its author or by a followed tag. */
  private boolean isForHome(Command.Post post, BitSet authors) {
    int author = community.users().idEver(post.author());
    if (authors.get(author) && (!request.getFewerReplies() || isForReader(post))) {
      return true;
    }
    long asOf = request.getFollowedByIndex() == 0 ? Long.MAX_VALUE : request.getFollowedByIndex();
    return author != user
        && isSelected(author)
        && visibility.shows(author)
        && settings.followsAny(TimelineSettings.tagsOf(post), asOf);
  }
}
