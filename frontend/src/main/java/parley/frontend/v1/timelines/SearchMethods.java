package parley.frontend.v1.timelines;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostDetails;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.PostingKind;
import parley.log.SearchQuery;
import parley.log.TokenScope;
import parley.proto.store.HistoryRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListTrendingTagsRequest;
import parley.proto.v1.ListTrendingTagsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Range;
import parley.proto.v1.SearchPostsRequest;
import parley.proto.v1.SearchPostsResponse;

/**
 * Answers SearchPosts and ListTrendingTags. Replicas match words themselves; for a tag, the
 * frontend filters its list. Owned by the loop.
 */
public record SearchMethods(FrontendServices services, Pages pages) {
  public static final List<Rpc<SearchMethods>> CALLS =
      List.of(
          Rpc.onLoop(
                  ParleyGrpc.getSearchPostsMethod(), "GET /v1/posts:search", SearchMethods::search)
              .needs(TokenScope.READ_SEARCH),
          Rpc.onLoop(
                  ParleyGrpc.getListTrendingTagsMethod(),
                  "GET /v1/tags:trending",
                  SearchMethods::listTrendingTags)
              .needs(TokenScope.READ_STATUSES));

  private static final int TRENDING_POSTS = 200;

  /** The most further tags of each kind. */
  private static final int TAGS_MAX = 4;

  void search(UnaryCall<?, SearchPostsResponse> call, SearchPostsRequest request) {
    String words = request.getQuery();
    services.rules().checkText("query", words);
    services.rules().checkAskedIfAny("author", request.getAuthor());
    if (!request.getTag().isEmpty()) {
      searchTag(call, request);
      return;
    }
    if (words.isBlank()) {
      throw new InvalidInput("query", ErrorReason.FIELD_EMPTY, "the query has no words");
    }
    NamedUser author = new NamedUser("author", request.getAuthor());
    boolean all = author.name().isEmpty();
    int size = PageSize.of(request.getPageSize());
    pages.whenHere(
        call,
        request.getViewer(),
        ResumeToken.SEARCH,
        request.getPageToken(),
        request.getRange(),
        (stretch, viewer) -> {
          // A search in one user's posts also finds them if the viewer has muted this user.
          boolean isFor = all || viewer.reader(call).muting().equals(author.name());
          HistoryRequest.Builder which =
              HistoryRequest.newBuilder()
                  .setWords(words)
                  .setOperators(request.getOperators())
                  .setListed(true);
          pages.timeline(
              call,
              isFor ? viewer.reader(call) : call.reader(),
              all ? which.setEverybody(true) : which.setAuthor(author.name()),
              stretch,
              size,
              pages.details(call, viewer).withUsers(request.getWithUsers()),
              () -> CallError.noUser(author),
              page ->
                  call.reply(
                      SearchPostsResponse.newBuilder()
                          .addAllPosts(page.posts())
                          .addAllUsers(page.users())
                          .setNextPageToken(page.nextPageToken())
                          .setIncomplete(page.stoppedAt().isPresent())
                          .setResumeAfter(page.stoppedAt().orElse(0))
                          .setIndexBehind(page.isIndexBehind())
                          .build()));
        });
  }

  void listTrendingTags(
      UnaryCall<?, ListTrendingTagsResponse> call, ListTrendingTagsRequest request) {
    int size = PageSize.of(request.getPageSize());
    pages.whenHere(
        call,
        request.getViewer(),
        ResumeToken.SEARCH,
        "",
        Range.getDefaultInstance(),
        (stretch, viewer) ->
            pages.timeline(
                call,
                viewer.reader(call),
                HistoryRequest.newBuilder().setEverybody(true).setWords("#").setListed(true),
                stretch,
                TRENDING_POSTS,
                pages.details(call, viewer),
                () -> CallError.noUser(NamedUser.NOBODY),
                page -> call.reply(trendingTags(page.posts(), size))));
  }

  /** Counts authors, so that nobody promotes a tag alone. Among equals, the newest tag wins. */
  private static ListTrendingTagsResponse trendingTags(List<Post> newestFirst, int size) {
    SetMultimap<String, String> authors = LinkedHashMultimap.create();
    for (Post post : newestFirst) {
      post.getTagsList().forEach(tag -> authors.put(tag, post.getAuthor()));
    }
    List<String> tags =
        authors.keySet().stream()
            .sorted(Comparator.comparingInt(tag -> -authors.get(tag).size()))
            .limit(size)
            .toList();
    return ListTrendingTagsResponse.newBuilder().addAllTags(tags).build();
  }

  private void searchTag(UnaryCall<?, SearchPostsResponse> call, SearchPostsRequest request) {
    int size = PageSize.of(request.getPageSize());
    Wish wish = Wish.of(request);
    pages.whenHere(
        call,
        request.getViewer(),
        ResumeToken.TAG,
        request.getPageToken(),
        request.getRange(),
        (stretch, viewer) -> {
          String me = viewer.mayActAs() ? viewer.name() : call.reader().caller();
          Reader reader = wish.from(me).isEmpty() ? viewer.reader(call) : call.reader();
          PostDetails details = pages.details(call, viewer).withUsers(request.getWithUsers());
          PostingPage tagged =
              new PostingPage(wish.tags().stream().map(PostingKind::tag).toList(), size)
                  .where(posting -> wish.accepts(posting, me));
          call.ask(
              // A profile never shows the posts of groups.
              wish.author().isEmpty() ? reader : call.reader().withoutGroups(),
              Pages.posts(tagged, details, stretch),
              page ->
                  call.reply(
                      SearchPostsResponse.newBuilder()
                          .addAllPosts(page.entries())
                          .addAllUsers(details.users())
                          .setNextPageToken(stretch.token(page.next()))
                          .build()));
        });
  }

  /**
   * Accepts the posts that a request for tags wants.
   *
   * @param tags a post needs one of these. The lists of the posting index do not suffice, because
   *     other tags may share them
   * @param also a post needs all of these
   * @param not a post may have none of these
   * @param author empty for everybody
   */
  private record Wish(
      List<String> tags,
      List<String> also,
      List<String> not,
      String author,
      Optional<SearchQuery> query) {

    static Wish of(SearchPostsRequest request) {
      List<String> tags = new ArrayList<>();
      tags.add(InputRules.tag("tag", request.getTag()));
      tags.addAll(tags("or_tags", request.getOrTagsList()));
      return new Wish(
          tags,
          tags("and_tags", request.getAndTagsList()),
          tags("not_tags", request.getNotTagsList()),
          request.getAuthor(),
          request.getQuery().isBlank()
              ? Optional.empty()
              : Optional.of(SearchQuery.parse(request.getQuery(), request.getOperators())));
    }

    private static List<String> tags(String field, List<String> named) {
      InputRules.checkCount(field, named.size(), TAGS_MAX, "tags", "in " + field);
      List<String> tags = new ArrayList<>();
      for (String one : named) {
        tags.add(InputRules.tag(field, one));
      }
      return tags;
    }

    List<String> from(String me) {
      return query.map(words -> words.authors(me)).orElse(List.of());
    }

    boolean accepts(PostingPage.Posting posting, String me) {
      return posting.command() instanceof Command.Post post
          && posting.post().filter(this::hasTags).isPresent()
          && (author.isEmpty() || author.equals(post.author()))
          && from(me).stream().allMatch(post.author()::equalsIgnoreCase)
          && query
              .map(words -> words.matches(post) && !words.excludes(post.author(), me))
              .orElse(true);
    }

    private boolean hasTags(Post post) {
      List<String> present = post.getTagsList();
      return !Collections.disjoint(present, tags)
          && present.containsAll(also)
          && Collections.disjoint(present, not);
    }
  }
}
