package parley.frontend.v1.personal;

import com.google.common.collect.Iterables;
import com.google.protobuf.util.Timestamps;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.log.TextFolding;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Filter;
import parley.proto.v1.FilterChange;
import parley.proto.v1.FilterChange.KeywordChange;

/**
 * Validates a change and applies it to a filter. Repeating a change adds nothing twice.
 *
 * @param otherChars the {@link FilterSet#chars} of the user's other filters
 */
record FilterEditor(FilterChange change, int otherChars, long nowMs, RandomGenerator random) {
  /** Apps that parse an id as a JavaScript number keep it exact. */
  static final long ID_MAX = 1L << 52;

  private static final String KEYWORDS = "change.keywords";
  private static final int TEXT_CHARS_MAX = 100;
  private static final int KEYWORDS_MAX = 200;
  private static final int POSTS_MAX = 100;
  private static final long SECONDS_MAX = TimeUnit.DAYS.toSeconds(36_500);

  Filter create(long id) {
    return edit(
        Filter.newBuilder()
            .setId(id)
            .setAction(Filter.Action.WARN)
            .setCreateTime(Timestamps.fromMillis(nowMs))
            .build());
  }

  Filter edit(Filter old) {
    Filter.Builder filter = old.toBuilder();
    filter.setTitle(
        checked("change.title", change.hasTitle() ? change.getTitle() : old.getTitle()));
    editEffect(filter);
    editExpiry(filter);
    InputRules.checkCount(
        KEYWORDS, change.getKeywordsCount(), 2 * KEYWORDS_MAX, "changes", "for one call");
    change.getKeywordsList().forEach(keyword -> editKeyword(filter, keyword));
    InputRules.checkCount(
        KEYWORDS, filter.getKeywordsCount(), KEYWORDS_MAX, "keywords", "for one filter");
    editPosts(filter);
    int chars = FilterSet.chars(filter.build());
    if (chars > FilterSet.chars(old)) {
      InputRules.checkCount(
          KEYWORDS, otherChars + chars, FilterSet.CHARS_MAX, "characters", "for all your keywords");
    }
    return filter.build();
  }

  private void editEffect(Filter.Builder filter) {
    List<Filter.Context> contexts =
        (change.getContextsCount() > 0 ? change.getContextsList() : filter.getContextsList())
            .stream().distinct().toList();
    if (contexts.isEmpty()
        || contexts.contains(Filter.Context.CONTEXT_UNSPECIFIED)
        || contexts.contains(Filter.Context.UNRECOGNIZED)) {
      throw new InvalidInput(
          "change.contexts",
          "a filter needs one or more of the contexts HOME, NOTIFICATIONS, PUBLIC, THREAD and"
              + " ACCOUNT");
    }
    filter.clearContexts().addAllContexts(contexts);
    if (change.getAction() == Filter.Action.UNRECOGNIZED) {
      throw new InvalidInput("change.action", "the action can be WARN, HIDE or BLUR");
    } else if (change.getAction() != Filter.Action.ACTION_UNSPECIFIED) {
      filter.setAction(change.getAction());
    }
  }

  private void editExpiry(Filter.Builder filter) {
    long seconds = change.getSeconds();
    if (seconds < -SECONDS_MAX || seconds > SECONDS_MAX) {
      throw new InvalidInput(
          "change.seconds",
          "the seconds are %d; use 0 for a filter that never expires, or up to %d"
              .formatted(seconds, SECONDS_MAX));
    } else if (seconds != 0) {
      filter.setExpireTime(Timestamps.fromMillis(nowMs + TimeUnit.SECONDS.toMillis(seconds)));
    } else if (change.hasSeconds()) {
      filter.clearExpireTime();
    }
  }

  private void editKeyword(Filter.Builder filter, KeywordChange edit) {
    InputRules.checkIndexIfAny(KEYWORDS + ".id", edit.getId());
    int at =
        Iterables.indexOf(
            filter.getKeywordsList(),
            old ->
                edit.getId() == 0
                    ? old.getText().equals(edit.getText().strip())
                    : old.getId() == edit.getId());
    if (edit.getRemove()) {
      if (at >= 0) {
        filter.removeKeywords(at);
      }
      return;
    }
    if (at < 0 && edit.getId() != 0) {
      throw new ApiError(
              ErrorReason.FILTER_NOT_FOUND,
              "the filter has no keyword with the id {id}",
              edit.getId())
          .at(KEYWORDS);
    }
    Filter.Keyword.Builder keyword =
        at < 0
            ? filter.addKeywordsBuilder().setId(random.nextLong(1, ID_MAX)).setWholeWord(true)
            : filter.getKeywordsBuilder(at);
    keyword.setText(
        checked(KEYWORDS + ".text", edit.hasText() ? edit.getText() : keyword.getText()));
    if (edit.hasWholeWord()) {
      keyword.setWholeWord(edit.getWholeWord());
    }
  }

  private void editPosts(Filter.Builder filter) {
    Map<Long, Long> ids = new LinkedHashMap<>();
    filter.getPostsList().forEach(post -> ids.put(post.getIndex(), post.getId()));
    change
        .getRemovePostsList()
        .forEach(index -> InputRules.checkIndex("change.remove_posts", index));
    change.getRemovePostsList().forEach(ids::remove);
    for (long index : change.getAddPostsList()) {
      InputRules.checkIndex("change.add_posts", index);
      ids.putIfAbsent(index, 1 + Math.floorMod(filter.getId() + index, ID_MAX));
    }
    InputRules.checkCount("change.add_posts", ids.size(), POSTS_MAX, "posts", "for one filter");
    filter.clearPosts();
    ids.forEach((index, id) -> filter.addPostsBuilder().setIndex(index).setId(id));
  }

  private static String checked(String field, String written) {
    String text = written.strip();
    InputRules.checkChars(field, text, TEXT_CHARS_MAX);
    InputRules.checkOneLine(field, text);
    if (TextFolding.fold(text).isBlank()) {
      throw new InvalidInput(
          field, ErrorReason.FIELD_EMPTY, "the title and the keywords of a filter can't be empty");
    }
    return text;
  }
}
