package parley.frontend.mastodon.endpoints;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.AccountEntities;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.mastodon.request.GroupLookup;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.log.TextLinks;
import parley.proto.v1.BatchGetUsersRequest;
import parley.proto.v1.Group;
import parley.proto.v1.ListGroupPostsRequest;
import parley.proto.v1.ListHomeTimelineRequest;
import parley.proto.v1.ListPinnedPostsRequest;
import parley.proto.v1.ListPostsRequest;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.ListPublicTimelineRequest;
import parley.proto.v1.ListPublicTimelineResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Range;
import parley.proto.v1.SearchPostsRequest;
import parley.proto.v1.SearchPostsResponse;
import parley.proto.v1.User;

/**
 * Answers with pages of timelines. These are the most frequent requests, so they stay on the
 * connection's thread, which saves the thread switches of a blocking handler.
 */
final class TimelineEndpoints {
  private static final int PAGE_MAX = 40;
  private static final int TAGS_MAX = 4;

  /** If a filter empties a page, at most this many further pages are read. */
  private static final int FURTHER_PAGES_MAX = 100;

  private static final int FURTHER_PAGE_SIZE = 100;

  private static final CompletionStage<Response> EMPTY =
      CompletableFuture.completedStage(Response.json(new JsonArray()));

  private TimelineEndpoints() {}

  /** Lists the home timeline of the app's user. */
  static CompletionStage<Response> home(AppRequest request) {
    return own(request, "");
  }

  static CompletionStage<Response> list(AppRequest request) {
    String id = request.http().part("id");
    return GroupLookup.isListId(id)
        ? request
            .groups()
            .ofListAsync(id)
            .thenCompose(group -> ofGroup(PageLinks.of(request, PAGE_MAX), group))
        : own(request, id);
  }

  private static CompletionStage<Response> own(AppRequest request, String list) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    return request
        .callAsync(
            ParleyGrpc.getListHomeTimelineMethod(),
            ListHomeTimelineRequest.newBuilder()
                .setList(list)
                .setUser(request.self())
                .setPageSize(pageLinks.limit())
                .setRange(pageLinks.range())
                .setWithBoosts(true)
                .setFewerReplies(true)
                .setWithOwn(true)
                .setWithUsers(true)
                .build())
        .thenCompose(found ->
            render(
                pageLinks,
                found.getPostsList(),
                found.getUsersList(),
                !found.getNextPageToken().isEmpty()));
  }

  static CompletionStage<Response> publicTimeline(AppRequest request) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    if (request.form().flag("remote")) {
      return EMPTY;
    }
    return page(
        pageLinks,
        ParleyGrpc.getListPublicTimelineMethod(),
        ListPublicTimelineRequest.newBuilder()
            .setPageSize(pageLinks.limit())
            .setRange(pageLinks.range())
            .setViewer(request.viewer())
            .setWithUsers(true)
            .build(),
        ListPublicTimelineResponse::getPostsList,
        ListPublicTimelineResponse::getUsersList);
  }

  static CompletionStage<Response> ofOneUser(AppRequest request) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);

    long id = request.id();
    if (!request.form().flag("pinned") && request.form().value("tagged").isEmpty()) {
      return ofAuthor(pageLinks, id, request.form().flag("only_media"))
          .exceptionallyCompose(why ->
              AppErrors.hasCode(why, Status.Code.NOT_FOUND)
                  ? ofGroupAccount(pageLinks, id)
                  : CompletableFuture.failedStage(why));
    }
    // Reading only the name takes one call to a replica less than reading the account.
    return request
        .callAsync(
            ParleyGrpc.getBatchGetUsersMethod(),
            BatchGetUsersRequest.newBuilder().addIds(id).build())
        .thenCompose(found ->
            found.getUsersCount() > 0
                ? pinnedOrTagged(pageLinks, found.getUsers(0).getName())
                : ofGroupAccount(pageLinks, id));
  }

  private static CompletionStage<Response> ofGroupAccount(PageLinks pageLinks, long id) {
    return pageLinks
        .request()
        .groups()
        .withIdAsync(id)
        .thenApply(found -> found.orElseThrow(() -> AppErrors.notFound("no user has the id " + id)))
        .thenCompose(group -> {
          if (!AccountEntities.isMember(group)) {
            return EMPTY;
          }
          return pageLinks.request().form().flag("pinned")
              ? pinned(pageLinks, group.getName())
              : ofGroup(pageLinks, group);
        });
  }

  /** Answers with all pins at once. They are not ordered by id, so any other page is empty. */
  private static CompletionStage<Response> pinned(PageLinks pageLinks, String owner) {
    AppRequest request = pageLinks.request();
    if (!pageLinks.range().equals(Range.getDefaultInstance())) {
      return EMPTY;
    }
    String tag = TextLinks.tag(request.form().value("tagged"));
    return page(
        pageLinks,
        ParleyGrpc.getListPinnedPostsMethod(),
        ListPinnedPostsRequest.newBuilder()
            .setOwner(owner)
            .setViewer(request.viewer())
            .setWithUsers(true)
            .build(),
        found ->
            found.getPostsList().stream()
                .filter(post -> tag.isEmpty() || post.getTagsList().contains(tag))
                .toList(),
        ListPostsResponse::getUsersList);
  }

  private static CompletionStage<Response> ofGroup(PageLinks pageLinks, Group group) {
    AppRequest request = pageLinks.request();
    boolean onlyMedia =
        request.form().flag("only_media") && request.form().value("tagged").isEmpty();
    return page(
        pageLinks,
        ParleyGrpc.getListGroupPostsMethod(),
        ListGroupPostsRequest.newBuilder()
            .setGroup(group.getName())
            .setOnlyMedia(onlyMedia)
            .setTag(request.form().value("tagged"))
            .setPageSize(pageLinks.limit())
            .setRange(pageLinks.range())
            .setViewer(request.viewer())
            .setWithUsers(true)
            .build(),
        ListPostsResponse::getPostsList,
        ListPostsResponse::getUsersList);
  }

  private static CompletionStage<Response> pinnedOrTagged(PageLinks pageLinks, String author) {
    AppRequest request = pageLinks.request();
    return request.form().flag("pinned")
        ? pinned(pageLinks, author)
        : search(
            pageLinks,
            SearchPostsRequest.newBuilder()
                .setTag(request.form().value("tagged"))
                .setAuthor(author));
  }

  private static CompletionStage<Response> ofAuthor(
      PageLinks pageLinks, long id, boolean onlyMedia) {
    AppRequest request = pageLinks.request();
    return page(
        pageLinks,
        ParleyGrpc.getListPostsMethod(),
        ListPostsRequest.newBuilder()
            .setAuthorId(id)
            .setOnlyMedia(onlyMedia)
            .setPageSize(pageLinks.limit())
            .setRange(pageLinks.range())
            .setViewer(request.viewer())
            .setWithBoosts(!request.form().flag("exclude_reblogs"))
            .setWithoutReplies(request.form().flag("exclude_replies"))
            .setWithUsers(true)
            .build(),
        ListPostsResponse::getPostsList,
        ListPostsResponse::getUsersList);
  }

  /** Lists the posts with a tag, or with several. */
  static CompletionStage<Response> tagged(AppRequest request) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    if (request.form().flag("remote")) {
      return EMPTY;
    }
    return search(
        pageLinks,
        SearchPostsRequest.newBuilder()
            .setTag(request.http().part("tag"))
            .addAllOrTags(tags(request, "any"))
            .addAllAndTags(tags(request, "all"))
            .addAllNotTags(tags(request, "none")));
  }

  private static CompletionStage<Response> search(
      PageLinks pageLinks, SearchPostsRequest.Builder search) {
    search
        .setPageSize(pageLinks.limit())
        .setRange(pageLinks.range())
        .setViewer(pageLinks.request().viewer())
        .setWithUsers(true);
    return page(
        pageLinks,
        ParleyGrpc.getSearchPostsMethod(),
        search.build(),
        SearchPostsResponse::getPostsList,
        SearchPostsResponse::getUsersList);
  }

  /** Reads further tags. Like Mastodon, it ignores all after the fourth. */
  private static List<String> tags(AppRequest request, String field) {
    return request.form().all(field).stream().limit(TAGS_MAX).toList();
  }

  /**
   * Answers with the first page that has a wanted post, because apps take an empty page for the
   * last one.
   */
  private static <Q extends Message, R extends Message> CompletionStage<Response> page(
      PageLinks pageLinks,
      MethodDescriptor<Q, R> method,
      Q question,
      Function<R, List<Post>> posts,
      Function<R, List<User>> users) {
    return page(pageLinks, method, question, posts, users, FURTHER_PAGES_MAX);
  }

  private static <Q extends Message, R extends Message> CompletionStage<Response> page(
      PageLinks pageLinks,
      MethodDescriptor<Q, R> method,
      Q question,
      Function<R, List<Post>> posts,
      Function<R, List<User>> users,
      int pagesLeft) {
    AppRequest request = pageLinks.request();
    boolean isAlbum = request.form().flag("only_media");
    boolean hasReplies = !request.form().flag("exclude_replies");
    return request
        .callAsync(method, question)
        .thenCompose(found -> {
          List<Post> all = posts.apply(found);
          List<Post> wanted =
              all.stream()
                  .filter(post -> !isAlbum || post.getPicturesCount() > 0)
                  .filter(post -> hasReplies || !answersAnother(post))
                  .toList();
          String next = ForwardPage.nextToken(found);
          boolean isOldest = pageLinks.range().getOldest();
          if (wanted.isEmpty() && (isOldest ? !all.isEmpty() : !next.isEmpty())) {
            if (pagesLeft == 0) {
              throw noMatch(all, isOldest);
            }
            Q following =
                ForwardPage.forPage(
                    isOldest ? after(question, pageLinks.range(), all.get(0)) : question,
                    FURTHER_PAGE_SIZE,
                    next);
            return page(pageLinks, method, following, posts, users, pagesLeft - 1);
          }
          // Pins come on the first page, whatever the limit is.
          int excess =
              pagesLeft == FURTHER_PAGES_MAX ? 0 : Math.max(0, wanted.size() - pageLinks.limit());
          List<Post> nearest =
              isOldest
                  ? wanted.subList(excess, wanted.size())
                  : wanted.subList(0, wanted.size() - excess);
          return render(pageLinks, nearest, users.apply(found), excess > 0 || !next.isEmpty());
        });
  }

  /** Continues a request for the oldest posts, which has no page token. */
  @SuppressWarnings("unchecked") // A message builds its own type.
  private static <Q extends Message> Q after(Q question, Range range, Post newest) {
    return (Q)
        question.toBuilder()
            .setField(
                question.getDescriptorForType().findFieldByName("range"),
                range.toBuilder().setAfter(Entities.index(newest)).build())
            .build();
  }

  private static RuntimeException noMatch(List<Post> lastPage, boolean isOldest) {
    String advice = "use fewer filters, or a lower max_id";
    if (!lastPage.isEmpty()) {
      advice =
          isOldest
              ? "continue with min_id=" + Entities.index(lastPage.get(0))
              : "continue with max_id=" + Entities.index(lastPage.get(lastPage.size() - 1));
    }
    return AppErrors.impossible(
        "the next %d pages have no post that matches: %s".formatted(FURTHER_PAGES_MAX, advice));
  }

  private static boolean answersAnother(Post post) {
    return !post.hasBoost() && !List.of("", post.getAuthor()).contains(post.getReplyToAuthor());
  }

  /**
   * @param users all users whom the posts name; none if they did not come with the posts
   */
  private static CompletionStage<Response> render(
      PageLinks pageLinks, List<Post> posts, List<User> users, boolean more) {
    AppRequest request = pageLinks.request();
    CompletionStage<Entities> named =
        users.isEmpty()
            ? request.read().namingAsync(Entities.names(posts))
            : CompletableFuture.completedStage(request.entities(users));
    return named.thenApply(entities ->
        pageLinks.answer(Lists.transform(posts, Entities::index), entities.statuses(posts), more));
  }
}
