package parley.frontend.v1;

import parley.frontend.call.FrontendServices;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.PostQuery;
import parley.frontend.replicas.Reader;

/** Reads pages of posts with their details. Owned by the loop. */
final class PostPages {
  private final FrontendServices services;
  private final PostDetails details;

  PostPages(FrontendServices services, PostDetails details) {
    this.services = services;
    this.details = details;
  }

  /**
   * Reads a page as of the newest index that this frontend has applied.
   *
   * @param user the user in the query; the call ends if there is no such user
   * @param reader who reads the posts
   */
  void read(
      PendingCall call,
      NamedUser user,
      Viewer viewer,
      Reader reader,
      PostQuery query,
      int size,
      PostPage.Receiver then) {
    new PostPage(
            size,
            query.filter().leavesOut() || !reader.muting().isEmpty(),
            (rest, limit, page) ->
                services
                    .replicas()
                    .as(reader)
                    .posts(rest, limit, ReadBarrier.asker(call, user, page)),
            (posts, next) ->
                details.add(call, viewer, posts, detailed -> then.accept(detailed, next)))
        .read(query);
  }

  /** Reads a page of posts from a list of the posting index. */
  void read(
      PendingCall call,
      Viewer viewer,
      PostingPage.Selection selection,
      Stretch stretch,
      PostPage.Receiver then) {
    new PostingPage(
            services,
            call::isPending,
            selection,
            (postings, next) ->
                details.add(
                    call, viewer, PostingPage.posts(postings), posts -> then.accept(posts, next)))
        .read(stretch);
  }
}
