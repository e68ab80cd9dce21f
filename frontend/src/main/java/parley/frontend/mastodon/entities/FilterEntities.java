package parley.frontend.mastodon.entities;

import com.google.common.collect.Lists;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Locale;
import parley.proto.v1.Filter;
import parley.proto.v1.FilterMatch;

/** Converts filters into Mastodon's objects. */
public final class FilterEntities {
  private FilterEntities() {}

  /**
   * @param knowsBlur see {@link Entities}
   */
  static JsonObject filter(Filter filter, boolean knowsBlur) {
    boolean isUnknown = filter.getAction() == Filter.Action.BLUR && !knowsBlur;
    return Json.object(
        "id",
        Long.toString(filter.getId()),
        "title",
        filter.getTitle(),
        "context",
        Lists.transform(filter.getContextsList(), FilterEntities::name),
        "expires_at",
        filter.hasExpireTime() ? Json.time(filter.getExpireTime()) : null,
        "filter_action",
        name(isUnknown ? Filter.Action.WARN : filter.getAction()),
        "keywords",
        Lists.transform(filter.getKeywordsList(), FilterEntities::keyword),
        "statuses",
        Lists.transform(filter.getPostsList(), FilterEntities::status));
  }

  public static JsonObject keyword(Filter.Keyword keyword) {
    return Json.object(
        "id",
        Long.toString(keyword.getId()),
        "keyword",
        keyword.getText(),
        "whole_word",
        keyword.getWholeWord());
  }

  public static JsonObject status(Filter.SinglePost post) {
    return Json.object(
        "id", Long.toString(post.getId()), "status_id", Long.toString(post.getIndex()));
  }

  /** Converts a keyword into a V1::Filter. */
  public static JsonObject phrase(Filter filter, Filter.Keyword keyword) {
    JsonObject phrase =
        Json.part(
            filter(filter.toBuilder().clearKeywords().clearPosts().build(), true),
            "context",
            "expires_at");
    phrase.addProperty("id", Long.toString(keyword.getId()));
    phrase.addProperty("phrase", keyword.getText());
    phrase.addProperty("whole_word", keyword.getWholeWord());
    phrase.addProperty("irreversible", filter.getAction() == Filter.Action.HIDE);
    return phrase;
  }

  /** Converts a match of the post at this index into a FilterResult. */
  static JsonObject result(FilterMatch match, long index, boolean knowsBlur) {
    return Json.object(
        "filter",
        filter(match.getFilter(), knowsBlur),
        "keyword_matches",
        match.getKeywordsCount() == 0 ? null : match.getKeywordsList(),
        "status_matches",
        match.getNamesPost() ? List.of(Long.toString(index)) : null);
  }

  /** Returns Mastodon's name for a context or an action. */
  public static String name(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
