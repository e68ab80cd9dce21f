package parley.frontend.mastodon.endpoints;

import com.google.gson.JsonArray;
import java.util.function.LongFunction;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.QuoteEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.proto.v1.DetachQuoteRequest;
import parley.proto.v1.ListQuotesRequest;
import parley.proto.v1.ListQuotesResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Quote;

/** Lists and revokes the quotes of a status. */
final class QuoteEndpoints {
  private static final int PAGE_MAX = 40;

  private QuoteEndpoints() {}

  /** A message has no quotes. */
  static Response list(AppRequest request) {
    return MessageEndpoints.orMessage(
        request, request.id(), () -> quotes(request), message -> Response.json(new JsonArray()));
  }

  private static Response quotes(AppRequest request) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    ListQuotesRequest.Builder question =
        ListQuotesRequest.newBuilder()
            .setViewer(request.viewer())
            .setRange(pageLinks.range())
            .setWithUsers(true);
    LongFunction<ForwardPage.Source<Post>> quotes =
        post ->
            ForwardPage.source(
                request,
                ParleyGrpc.getListQuotesMethod(),
                question.setIndex(post).build(),
                ListQuotesResponse::getPostsList,
                ListQuotesResponse::getUsersList);
    ForwardPage<Post> page =
        ForwardPage.find(StatusEndpoints.listOf(request, quotes), pageLinks.limit(), "");
    return pageLinks.answer(
        page.items().stream().map(Post::getIndex).toList(),
        request.statuses(page.items(), page.users()),
        !page.next().isEmpty());
  }

  /** Answers with the quoting status. */
  static Response revoke(AppRequest request) {
    String self = request.self();
    Post quoting = request.post(AppRequest.id(request.http().part("index")));
    if (quoting.getQuoteOf() != request.id()
        && quoting.getQuote().getState() != Quote.State.DETACHED) {
      throw AppErrors.notFound(
          "the status %d does not quote %d".formatted(quoting.getIndex(), request.id()));
    }
    return StatusEndpoints.answer(
        request,
        request.call(
            ParleyGrpc.getDetachQuoteMethod(),
            DetachQuoteRequest.newBuilder().setUser(self).setIndex(quoting.getIndex()).build()));
  }

  /** Accepts only the policy that holds anyway. */
  static Response setPolicy(AppRequest request) {
    request.self();
    Response status = StatusEndpoints.one(request);
    if (!request.value("quote_approval_policy").equals(QuoteEntities.POLICY)) {
      throw AppErrors.impossible(
          Text.of("Every public post can be quoted here. You can remove yours from a quote."));
    }
    return status;
  }
}
