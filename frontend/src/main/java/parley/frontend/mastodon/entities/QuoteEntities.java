package parley.frontend.mastodon.entities;

import static parley.frontend.mastodon.entities.Json.id;

import com.google.common.collect.ImmutableBiMap;
import java.util.List;
import java.util.Optional;
import parley.proto.v1.Post;
import parley.proto.v1.Quote;

/** Converts what one post quotes into the fields of its Status. */
public record QuoteEntities(Entities entities, Post post) {
  /** Mastodon's names of the quote policies. */
  public static final ImmutableBiMap<Post.Policy, String> POLICIES =
      ImmutableBiMap.of(
          Post.Policy.EVERYBODY,
          "public",
          Post.Policy.FOLLOWERS,
          "followers",
          Post.Policy.NOBODY,
          "nobody");

  static final JsonText NOT_QUOTABLE = approval(Post.Policy.NOBODY, "denied");
  private static final JsonText QUOTABLE = approval(Post.Policy.EVERYBODY, "automatic");

  /** Returns a QuoteApproval. A live stream does not know whether its reader follows the author. */
  JsonText approval() {
    if (Entities.visibility(post).equals(Entities.PRIVATE)) {
      return NOT_QUOTABLE;
    }
    if (post.getQuotePolicy() == Post.Policy.EVERYBODY) {
      return QUOTABLE;
    }
    boolean isKnown = post.hasViewerMayQuote() || post.getQuotePolicy() == Post.Policy.NOBODY;
    return approval(
        post.getQuotePolicy(),
        post.getViewerMayQuote() ? "automatic" : isKnown ? "denied" : "unknown");
  }

  private static JsonText approval(Post.Policy policy, String currentUser) {
    return JsonText.object(
        "automatic",
        policy == Post.Policy.NOBODY ? List.of() : List.of(POLICIES.get(policy)),
        "manual",
        List.of(),
        "current_user",
        currentUser);
  }

  /**
   * Returns a Quote; a ShallowQuote if the quoted post was not read; or null for no quote. A hidden
   * post counts as deleted, so that the state does not reveal a block.
   */
  JsonText quote() {
    if (!post.hasQuote()) {
      return post.getQuoteOf() == 0
          ? null
          : JsonText.object("state", "accepted", "quoted_status_id", id(post.getQuoteOf()));
    }
    String state =
        switch (post.getQuote().getState()) {
          case DETACHED -> "revoked";
          case MUTED -> quoted().isPresent() ? "muted_account" : "deleted";
          default -> quoted().isPresent() ? "accepted" : "deleted";
        };
    return JsonText.object("state", state)
        .with("quoted_status", quoted().map(entities::status).orElse(JsonText.NULL));
  }

  /** Returns a paragraph with a link, which apps hide if they show quotes; or an empty text. */
  String fallbackHtml() {
    if (post.getQuoteOf() == 0) {
      return "";
    }
    String url =
        quoted().map(entities::url).orElse(entities.origin() + "/posts/" + post.getQuoteOf());
    return post.getText().contains(url)
        ? ""
        : "<p class=\"quote-inline\">RE: " + Html.link(url, url) + "</p>";
  }

  private Optional<Post> quoted() {
    return Optional.of(post.getQuote())
        .filter(Quote::hasPost)
        .map(Quote::getPost)
        .filter(entities::isKnown);
  }
}
