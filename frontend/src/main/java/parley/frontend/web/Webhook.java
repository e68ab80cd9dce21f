package parley.frontend.web;

import com.google.common.hash.Hashing;
import io.grpc.Metadata;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import parley.frontend.call.AccessToken;
import parley.frontend.error.ApiError;
import parley.log.TokenScope;
import parley.proto.v1.CreateGroupPostRequest;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListTokensRequest;
import parley.proto.v1.ListTokensResponse;
import parley.proto.v1.ParleyGrpc;

/**
 * Answers {@code POST /hooks/TOKEN} like one of Slack's incoming webhooks, with a post in the
 * token's group. It has only the token's rights. No error repeats the path, because senders log
 * errors.
 *
 * @param textBytesMax longer texts are cut, because a sender cannot react to a refusal
 */
record Webhook(int textBytesMax) {
  private static final Pattern TOKEN = Pattern.compile("[\\w.-]+\\.[\\w-]{43}");
  private static final ApiError UNKNOWN =
      new ApiError(
          ErrorReason.SIGN_IN_REQUIRED,
          "this is no webhook's address: create a token that posts to one group");

  void addTo(Router router) {
    router.add("POST /hooks/{token}", this::answer);
    router.addArea(
        "/hooks/",
        request ->
            CompletableFuture.completedStage(
                Errors.answer(
                        ErrorReason.METHOD_NOT_ALLOWED,
                        "a webhook takes only POST /hooks/TOKEN, and a calendar only GET")
                    .withStatus(405)
                    .with("allow", "POST")));
  }

  private CompletionStage<Response> answer(Request request) {
    AccessToken token = token(request).orElseThrow(UNKNOWN::toGrpc);
    CreatePostRequest post =
        CreatePostRequest.newBuilder()
            .setAuthor(token.user())
            .setText(text(request))
            .setRequestId(requestId(request, token))
            .build();
    Request own = authorized(request, token);
    return own.call(
            ParleyGrpc.getListTokensMethod(),
            ListTokensRequest.newBuilder().setName(token.user()).build())
        .thenApply(
            tokens -> CreateGroupPostRequest.newBuilder().setGroup(group(tokens)).setPost(post))
        .thenCompose(create -> own.call(ParleyGrpc.getCreateGroupPostMethod(), create.build()))
        .thenApply(created -> Response.text("text/plain", "ok"));
  }

  /** Returns the token in a secret address, if it is well-formed. */
  static Optional<AccessToken> token(Request request) {
    return Optional.of(request.part("token"))
        .filter(TOKEN.asMatchPredicate())
        .map(AccessToken::new);
  }

  /** Returns the same request, whose calls have this token, and ask for groups. */
  static Request authorized(Request request, AccessToken token) {
    Metadata groups = new Metadata();
    groups.put(HttpRequestCalls.FEATURES, "groups");
    return request.withAuthorization("Bearer " + token.text()).withHeaders(groups);
  }

  /** Older tools send the JSON as a form's field, and curl labels plain JSON as a form. */
  private String text(Request request) {
    String body = request.body();
    String json =
        body.stripLeading().startsWith("{") ? body : request.value("payload").orElse(body);
    String text = SlackMessage.text(Request.parseJson(json), textBytesMax);
    if (text.isEmpty()) {
      throw Request.invalid("the message has no text: send 'text', 'blocks' or 'attachments'");
    }
    return text;
  }

  /** Two tools of one member may both number their messages from 1. */
  private static String requestId(Request request, AccessToken token) {
    return request
        .header("idempotency-key")
        .filter(key -> !key.isEmpty())
        .map(key -> Hashing.sha256().hashUnencodedChars(token.text() + key).toString())
        .orElseGet(() -> UUID.randomUUID().toString());
  }

  private static String group(ListTokensResponse tokens) {
    String name =
        tokens.getTokensList().stream()
            .filter(
                it -> it.getCurrent() && it.getScopesList().contains(TokenScope.POST_GROUP.word()))
            .findFirst()
            .orElseThrow(UNKNOWN::toGrpc)
            .getGroup();
    if (name.isEmpty()) {
      throw new ApiError(ErrorReason.GROUP_NOT_FOUND, "this webhook's group was deleted").toGrpc();
    }
    return name;
  }
}
