package parley.frontend.v1.personal;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;
import com.google.protobuf.util.Timestamps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.frontend.i18n.SheetNotice;
import parley.log.TextFolding;
import parley.proto.v1.Filter;
import parley.proto.v1.FilterMatch;
import parley.proto.v1.LinkPreview;
import parley.proto.v1.Post;

/** The filters of one user, prepared for matching. Immutable. */
final class FilterSet {
  /** The limit for the {@link #chars} of all keywords of a user. */
  static final int CHARS_MAX = 10_000;

  /** Bounds the filters and keywords that are added to each post of a page. */
  private static final int REPORTED_MAX = 3;

  private static final Pattern HOST = Pattern.compile("://([^/?#]*)");

  private final KeywordMatcher matcher;

  /** Without keywords and posts. The two maps below lead to positions in this list. */
  private final List<Filter> summaries = new ArrayList<>();

  private final Map<Long, Integer> byKeyword = new HashMap<>();
  private final ListMultimap<Long, Integer> byPost = ArrayListMultimap.create();

  FilterSet(List<Filter> filters) {
    List<Filter.Keyword> keywords = new ArrayList<>();
    int chars = 0;
    for (Filter filter : filters) {
      // Concurrent changes of different filters can exceed the limit, because each is checked
      // alone.
      chars += chars(filter);
      if (chars <= 2 * CHARS_MAX) {
        keywords.addAll(filter.getKeywordsList());
      }
      int position = summaries.size();
      filter.getKeywordsList().forEach(keyword -> byKeyword.put(keyword.getId(), position));
      filter.getPostsList().forEach(post -> byPost.put(post.getIndex(), position));
      summaries.add(filter.toBuilder().clearKeywords().clearPosts().build());
    }
    matcher = new KeywordMatcher(keywords);
  }

  /** Returns the length of a filter's keywords after folding, which can lengthen a text. */
  static int chars(Filter filter) {
    return filter.getKeywordsList().stream()
        .mapToInt(keyword -> TextFolding.foldForFilter(keyword.getText(), true).length())
        .sum();
  }

  boolean isEmpty() {
    return summaries.isEmpty();
  }

  /** Estimates the memory of this object. */
  int bytes() {
    return matcher.bytes() + 300 * (summaries.size() + byKeyword.size() + byPost.size());
  }

  /** Returns the unexpired filters that match, in any context. */
  List<FilterMatch> match(Post post, long nowMs) {
    if (isEmpty()) {
      return List.of();
    }
    List<String> texts = new ArrayList<>(List.of(post.getWarning(), SheetNotice.written(post)));
    post.getPicturesList().forEach(picture -> texts.add(picture.getDescription()));
    post.getDocumentsList().forEach(document -> texts.add(document.getName()));
    post.getPoll().getOptionsList().forEach(option -> texts.add(option.getText()));
    if (post.getPoll().hasSheet()) {
      texts.add(post.getPoll().getSheet().getEvent().getLocation());
    }
    if (post.hasLinkPreview()) {
      LinkPreview card = post.getLinkPreview();
      Collections.addAll(texts, card.getTitle(), card.getDescription(), host(card));
    }
    Map<Integer, FilterMatch.Builder> matches = new TreeMap<>();
    for (Filter.Keyword keyword : matcher.find(texts)) {
      FilterMatch.Builder match =
          matches.computeIfAbsent(byKeyword.get(keyword.getId()), this::newMatch);
      if (match.getKeywordsCount() < REPORTED_MAX) {
        match.addKeywords(keyword.getText());
      }
    }
    byPost
        .get(post.getIndex())
        .forEach(position -> matches.computeIfAbsent(position, this::newMatch).setNamesPost(true));
    List<FilterMatch> reported = new ArrayList<>();
    SetMultimap<Filter.Action, Filter.Context> effects = HashMultimap.create();
    for (FilterMatch.Builder match : matches.values()) {
      Filter filter = match.getFilter();
      if (!isExpired(filter, nowMs)
          && (effects.putAll(filter.getAction(), filter.getContextsList())
              || reported.size() < REPORTED_MAX)) {
        reported.add(match.build());
      }
    }
    return reported;
  }

  /** A card shows the host after all redirects, which the post's own link may lack. */
  private static String host(LinkPreview card) {
    Matcher host = HOST.matcher(card.getUrl());
    return host.find() ? host.group(1) : "";
  }

  private FilterMatch.Builder newMatch(int position) {
    return FilterMatch.newBuilder().setFilter(summaries.get(position));
  }

  private static boolean isExpired(Filter filter, long nowMs) {
    return filter.hasExpireTime() && Timestamps.toMillis(filter.getExpireTime()) <= nowMs;
  }
}
