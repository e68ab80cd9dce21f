package parley.frontend.mastodon.entities;

import static parley.frontend.mastodon.entities.Json.id;

import java.util.List;
import java.util.Optional;
import parley.proto.v1.Post;
import parley.proto.v1.Quote;

/** Converts what one post quotes into the fields of its Status. */
public record QuoteEntities(Entities entities, Post post) {
  /** The only quote policy: anybody who may read a public post may quote it. */
  public static final String POLICY = "public";

  private static final JsonText QUOTABLE =
      JsonText.object(
          "automatic", List.of(POLICY), "manual", List.of(), "current_user", "automatic");
  private static final JsonText NOT_QUOTABLE =
      JsonText.object("automatic", List.of(), "manual", List.of(), "current_user", "denied");

  /** Returns a QuoteApproval. */
  static JsonText approval(boolean isQuotable) {
    return isQuotable ? QUOTABLE : NOT_QUOTABLE;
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
