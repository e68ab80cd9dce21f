package parley.frontend.v1.posts;

import java.util.List;
import parley.frontend.call.InputRules;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostDetails;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Slice;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.writing.PostPipeline;
import parley.frontend.v1.writing.PublishedPost;
import parley.log.More;
import parley.log.Outcome;
import parley.log.PostingKind;
import parley.log.TokenScope;
import parley.proto.v1.DetachQuoteRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListQuotesRequest;
import parley.proto.v1.ListQuotesResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/** Lists the quotes of a post, and detaches one. */
public record QuoteMethods(Pages pages) {
  public static final List<Rpc<QuoteMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getListQuotesMethod(),
                  "GET /v1/posts/{index}/quotes",
                  QuoteMethods::list)
              .needs(TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getDetachQuoteMethod(),
                  "DELETE /v1/users/{user}/quotes/{index}",
                  QuoteMethods::detach)
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES));

  private ListQuotesResponse list(Call call, ListQuotesRequest request) {
    long index = request.getIndex();
    InputRules.checkIndex("index", index);
    call.rules().checkAskedIfAny("viewer", request.getViewer());
    int size = PageSize.of(request.getPageSize());
    Stretch stretch =
        pages.range(call, ResumeToken.QUOTES, request.getPageToken(), request.getRange());
    Viewer viewer = Viewer.find(call, request.getViewer());
    PostDetails details = pages.details(call, viewer).withUsers(request.getWithUsers());
    PostingPage quotes = new PostingPage(List.of(PostingKind.QUOTES.key(index)), size).about(index);
    Slice<Post> page = call.ask(viewer.reader(call), Pages.posts(quotes, details, stretch));
    return ListQuotesResponse.newBuilder()
        .addAllPosts(page.entries())
        .addAllUsers(details.users())
        .setNextPageToken(stretch.token(page.next()))
        .build();
  }

  private Post detach(Call call, DetachQuoteRequest request) {
    NamedUser user = call.user("user", request.getUser());
    InputRules.checkIndex("index", request.getIndex());
    call.sync();
    Viewer viewer = new Viewer(user.name(), call.actAs(user).id(), true);
    Post detached = PostMapping.encode(amend(call, user.name(), request.getIndex()));
    return pages.detailed(call, viewer, List.of(detached)).get(0);
  }

  /**
   * Amends the quoting post, which erases the quoted index like any earlier text. The log refuses
   * the amendment after a newer edit, and an edit that has not seen it, so neither undoes the
   * other.
   */
  private static LoggedPost amend(Call call, String user, long index) {
    ApiError noQuote =
        new ApiError(
                ErrorReason.POST_NOT_FOUND,
                "there is no post at index {index} that quotes '{name}'",
                index,
                user)
            .at("index");
    while (true) {
      long readIndex = call.asOf();
      LoggedPost found =
          call.ask(call.readerAs(user), Lookup.post(index)).orElseThrow(() -> noQuote);
      More more = More.decode(found.post().more());
      if (more.isQuoteDetached()) {
        return found;
      }
      if (!more.quotedAuthor().equals(user)) {
        throw noQuote;
      }
      More detached = more.withQuoteDetached();
      call.submit(PostPipeline.amendment(new PublishedPost(found, readIndex), detached))
          .failWith(noQuote, Outcome.NO_SUCH_POST, Outcome.INVALID_USER)
          .checkOrConflict();
      call.sync();
    }
  }
}
