package parley.frontend.mastodon.endpoints;

import com.google.gson.JsonArray;
import java.util.Optional;
import java.util.function.LongFunction;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.QuoteEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.Form;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.proto.v1.DetachQuoteRequest;
import parley.proto.v1.ListQuotesRequest;
import parley.proto.v1.ListQuotesResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Quote;
import parley.proto.v1.UpdatePostPolicyRequest;

/** Lists, revokes and limits the quotes of a status. */
final class QuoteEndpoints {
  static final String POLICY = "quote_approval_policy";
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
        request.read().statuses(page.items(), page.users()),
        !page.next().isEmpty());
  }

  /** Answers with the quoting status. */
  static Response revoke(AppRequest request) {
    String self = request.self();
    Post quoting = request.read().post(Form.id(request.http().part("index")));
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

  /** Changes who may quote a status. Nobody can quote a message, whatever the app asks for. */
  static Response setPolicy(AppRequest request) {
    request.self();
    Post.Policy policy = policy(request.form(), POLICY).orElseThrow(() -> unknownPolicy(POLICY));
    return MessageEndpoints.orMessage(
        request,
        request.id(),
        () ->
            StatusEndpoints.answer(
                request, applyPolicy(request, request.read().post(request.id()), policy)),
        message -> StatusEndpoints.one(request));
  }

  /** Stores a policy. Apps also send an unchanged one. */
  static Post applyPolicy(AppRequest request, Post old, Post.Policy policy) {
    UpdatePostPolicyRequest.Builder change =
        UpdatePostPolicyRequest.newBuilder().setAuthor(request.self()).setIndex(old.getIndex());
    if (policy != old.getQuotePolicy()) {
      change.setQuotePolicy(policy);
    }
    // Without a change, the call still checks the token and the author.
    return request.call(ParleyGrpc.getUpdatePostPolicyMethod(), change.build());
  }

  /** Reads a policy; empty if the field is missing or empty. */
  static Optional<Post.Policy> policy(Form form, String field) {
    String name = form.value(field);
    if (!name.isEmpty() && !QuoteEntities.POLICIES.containsValue(name)) {
      throw unknownPolicy(field);
    }
    return Optional.ofNullable(QuoteEntities.POLICIES.inverse().get(name));
  }

  private static RuntimeException unknownPolicy(String field) {
    return AppErrors.impossible("the %s must be public, followers or nobody".formatted(field));
  }
}
