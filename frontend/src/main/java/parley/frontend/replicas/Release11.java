package parley.frontend.replicas;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Command.React;
import parley.log.More;
import parley.log.PostingKind;
import parley.proto.store.AccountRequest;
import parley.proto.store.FolloweesReply;
import parley.proto.store.FolloweesRequest;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;
import parley.proto.store.IndexedPost;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.proto.store.Profile;
import parley.proto.store.ProfilesRequest;
import parley.proto.store.UsersReply;
import parley.proto.store.UsersRequest;

/**
 * Completes the answers of a replica of release 1.1 with further questions, so that no caller sees
 * a difference during an upgrade. Such a replica ignores the fields that it does not know. Its
 * pages have no profiles of related posts and lookups, and are not {@code open_ended}.
 */
record Release11(HistoryRequest.Details details) {
  /** This many posts of any length fit into one answer. */
  private static final int RELATED_MAX = 100;

  private static final List<PostingKind> COUNTED =
      List.of(
          PostingKind.REPLIES,
          PostingKind.LIKES,
          PostingKind.LIKES_ENDED,
          PostingKind.BOOSTS,
          PostingKind.BOOSTS_ENDED,
          PostingKind.QUOTES);

  static Query<UsersReply> complete(UsersRequest.Builder request, UsersReply reply) {
    if (reply.getUnknownUser() && request.hasFolloweeId()) {
      return byName(
          request.getFolloweeId(),
          reply,
          name -> Queries.users(request.clearFolloweeId().setFollowee(name)));
    }
    return withLastPosts(request.getWithLastPosts(), reply.getProfilesList())
        .map(all -> reply.toBuilder().clearProfiles().addAllProfiles(all).build());
  }

  static Query<FolloweesReply> complete(FolloweesRequest.Builder request, FolloweesReply reply) {
    if (reply.getUnknownUser() && request.hasUserId()) {
      return byName(
          request.getUserId(),
          reply,
          name -> Queries.followees(request.clearUserId().setUser(name)));
    }
    if (!request.getWithProfiles() || reply.getProfilesCount() > 0) {
      return Query.answered(reply);
    }
    return Queries.profiles(
            ProfilesRequest.newBuilder()
                .addAllNames(reply.getNamesList())
                .setWithLastPosts(request.getWithLastPosts()))
        .map(all -> reply.toBuilder().addAllProfiles(all).build());
  }

  private static <A> Query<A> byName(int id, A unknown, Function<String, Query<A>> again) {
    return Queries.profiles(ProfilesRequest.newBuilder().addIds(id))
        .flatMap(
            found ->
                found.isEmpty() ? Query.answered(unknown) : again.apply(found.get(0).getName()));
  }

  static Query<List<Profile>> withLastPosts(boolean areWanted, List<Profile> users) {
    if (!areWanted || users.isEmpty() || users.get(0).hasLastPostMs()) {
      return Query.answered(users);
    }
    Lookup newest = new Lookup();
    users.forEach(user -> newest.list(PostingKind.POSTS.key(user.getId())));
    return newest.map(
        found ->
            Streams.zip(
                    users.stream(),
                    found.lists().stream(),
                    (user, posts) -> user.toBuilder().setLastPostMs(timeMs(posts, found)).build())
                .toList());
  }

  private static long timeMs(List<Long> newest, Lookup.Found found) {
    Command post = newest.isEmpty() ? null : found.commands().get(newest.get(0));
    return post == null ? 0 : post.timeMs();
  }

  /** Adds the page to the answer of a lookup. */
  Query<LookupReply> complete(LookupRequest request, LookupReply reply) {
    Lookup.Found found = Lookup.Found.of(request, reply);
    List<Long> boosted =
        request.getIndexesList().stream()
            .map(index -> found.post(index).index())
            .filter(post -> post != 0 && !found.commands().containsKey(post))
            .toList();
    return Lookup.of(boosted)
        .map(further -> Stream.concat(posts(found).stream(), posts(further).stream()).toList())
        .flatMap(posts -> complete(HistoryReply.newBuilder().addAllPosts(posts).build()))
        .map(page -> reply.toBuilder().setPage(page).build());
  }

  /** Adds the related posts to a page, and the details if the replica has sent none. */
  Query<HistoryReply> complete(HistoryReply reply) {
    HistoryReply.Builder page =
        reply.toBuilder().clearPosts().setHasDetails(true).setHasRelated(true);
    List<IndexedPost> posts = new ArrayList<>(reply.getPostsList());
    reply
        .getDetailedPostsList()
        .forEach(bytes -> posts.add(LoggedPost.parse(IndexedPost.parser(), bytes)));
    return count(reply.getPostsList(), page, page::addDetailedPosts)
        .flatMap(
            done -> addRelated(details.getWithParents() ? posts : List.of(), More::replyTo, page))
        .flatMap(parents -> addRelated(posts, More::quoteOf, page).map(quoted -> parents))
        .flatMap(parents -> addRelated(parents, More::quoteOf, page))
        // A page has the profiles of all its posts, or none.
        .map(done -> page.getRelatedPostsCount() > 0 ? page.clearProfiles() : page)
        .flatMap(
            done -> reply.getHasDetails() ? Query.answered(page.build()) : withReadIndex(page));
  }

  private Query<HistoryReply> withReadIndex(HistoryReply.Builder page) {
    return details.getIsOwn()
        ? Queries.account(AccountRequest.newBuilder().setName(details.getViewer()))
            .map(
                found ->
                    page.setReadIndex(found.orElse(PrivateAccount.NOBODYS).reply().getReadIndex())
                        .build())
        : Query.answered(page.build());
  }

  private Query<List<IndexedPost>> addRelated(
      List<IndexedPost> posts, ToLongFunction<More> relation, HistoryReply.Builder page) {
    List<Long> wanted =
        Lists.reverse(posts).stream()
            .map(post -> relation.applyAsLong(More.decode(post.getPost().getMore())))
            .filter(index -> index != 0)
            .distinct()
            .limit(RELATED_MAX)
            .toList();
    String muting = details.getIsOwn() ? details.getViewer() : "";
    return Lookup.of(wanted)
        .as(reader -> reader.withoutMutedBy(muting))
        .flatMap(
            found -> {
              page.addAllMutedPosts(found.reply().getMutedList());
              wanted.stream()
                  .filter(index -> !(found.commands().get(index) instanceof Command.Post))
                  .forEach(page::addHiddenPosts);
              return count(posts(found), page, page::addRelatedPosts);
            });
  }

  private static List<IndexedPost> posts(Lookup.Found found) {
    List<IndexedPost> posts = new ArrayList<>();
    found
        .commands()
        .keySet()
        .forEach(index -> found.logged(index).map(LoggedPost::message).ifPresent(posts::add));
    return posts;
  }

  /** Passes on each post with its counts, and adds the results of its poll to the page. */
  private Query<List<IndexedPost>> count(
      List<IndexedPost> posts, HistoryReply.Builder page, Consumer<ByteString> counted) {
    if (posts.isEmpty()) {
      return Query.answered(posts);
    }
    Query<Lookup.Found> counts =
        Queries.profiles(
                details.getViewer().isEmpty() ? List.of() : List.of(details.getViewer()), "")
            .flatMap(viewer -> counts(posts, viewer));
    return counts
        .as(reader -> reader.withoutMutedBy(""))
        .map(
            found -> {
              page.putAllPolls(found.reply().getPollsMap());
              posts.forEach(post -> counted.accept(withCounts(post, found).toByteString()));
              return posts;
            });
  }

  private Lookup counts(List<IndexedPost> posts, List<Profile> viewer) {
    Lookup lookup = new Lookup();
    for (IndexedPost post : posts) {
      long index = ownIndex(post);
      COUNTED.forEach(kind -> lookup.length(kind.key(index)));
      for (React.Kind kind : React.Kind.values()) {
        if (!viewer.isEmpty() && (kind != React.Kind.BOOKMARK || details.getIsOwn())) {
          lookup.list(kind.mine().mine(viewer.get(0).getId(), index));
        }
      }
      if (More.decode(post.getPost().getMore()).poll().isPresent()) {
        lookup.poll(index);
      }
    }
    return lookup;
  }

  private static long ownIndex(IndexedPost post) {
    return post.hasBoost() ? post.getBoost().getIndex() : post.getIndex();
  }

  private IndexedPost withCounts(IndexedPost post, Lookup.Found found) {
    long index = ownIndex(post);
    int reactions = 0;
    // Two pairs of user and post may share a list, so check the reactions themselves.
    for (Command command : found.commands().values()) {
      if (command instanceof React react
          && react.index() == index
          && react.name().equals(details.getViewer())) {
        reactions |= 1 << react.kind().number();
      }
    }
    ToIntFunction<PostingKind> length = kind -> found.length(kind.key(index));
    return post.toBuilder()
        .setReplies(length.applyAsInt(PostingKind.REPLIES))
        .setQuotes(length.applyAsInt(PostingKind.QUOTES))
        .setLikes(length.applyAsInt(PostingKind.LIKES) - length.applyAsInt(PostingKind.LIKES_ENDED))
        .setBoosts(
            length.applyAsInt(PostingKind.BOOSTS) - length.applyAsInt(PostingKind.BOOSTS_ENDED))
        .setViewerReactions(reactions)
        .build();
  }
}
