package parley.frontend.mastodon.request;

import java.math.BigInteger;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.web.Response;
import parley.proto.v1.Range;

/** The page of a list that an app wants, and the links to the pages next to it. */
public record PageLinks(AppRequest request, int limit) {
  private static final String OLDER = "max_id";
  private static final String NEWER = "min_id";
  private static final String NEWEST = "since_id";

  /** A search ends after so many results, because each page reads all results before it again. */
  public static final int RESULTS_MAX = 2_000;

  private static final byte[] EMPTY_LIST = {'[', ']'};
  private static final Pattern TOKEN = Pattern.compile("\\d{1,200}");

  /**
   * Reads the size of the page.
   *
   * @param most the largest size; the default is half of it
   */
  public static PageLinks of(AppRequest request, int most) {
    long asked = request.form().number("limit", most / 2);
    return new PageLinks(request, (int) Math.max(1, Math.min(asked, most)));
  }

  /** Returns the range that the app wants from a list whose ids are indexes. */
  public Range range() {
    // Ids begin with 1, and parley.v1 takes 0 for no limit. So 1 stands for an empty page.
    return Range.newBuilder()
        .setBefore(has(OLDER) ? Math.max(1, id(OLDER)) : 0)
        .setAfter(Math.max(id(NEWER), id(NEWEST)))
        .setOldest(has(NEWER))
        .setAllowIncomplete(has(NEWER))
        .build();
  }

  /** Returns the range that has only this index. */
  public static Range only(long index) {
    return Range.newBuilder().setAfter(index - 1).setBefore(index + 1).build();
  }

  private boolean has(String name) {
    return !request.form().value(name).isEmpty();
  }

  /** Reads the results of a search that the app wants: the page after the first {@code offset}. */
  public <T> List<T> results(ForwardPage.Source<T> source) {
    long offset = id("offset");
    if (offset >= RESULTS_MAX && ForwardPage.first(source, RESULTS_MAX + 1).size() > RESULTS_MAX) {
      throw AppErrors.impossible(
          "the offset is %d, but a search ends after %d results: narrow the search"
              .formatted(offset, RESULTS_MAX));
    }
    return offset >= RESULTS_MAX
        ? List.of()
        : ForwardPage.first(source, (int) offset + limit).stream()
            .skip(offset)
            .limit(limit)
            .toList();
  }

  /** Returns whether the app wants the items below the id 0. No list has any. */
  boolean isBelowAll() {
    return request.form().value(OLDER).equals("0");
  }

  /** Returns the page token that a link had in place of an id, for a {@link ForwardPage}. */
  String token() {
    String number = request.form().value(OLDER);
    return TOKEN.matcher(number).matches()
        ? new String(new BigInteger(number).toByteArray(), StandardCharsets.UTF_8)
        : number;
  }

  /** Writes a page token in digits, because some apps read only digits from a link. */
  private static String number(String token) {
    return new BigInteger(1, token.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /** Returns the id of the item behind the wanted {@link ForwardPage}; 0 if the app names none. */
  long first() {
    return Math.max(id(NEWER), id(NEWEST));
  }

  private long id(String name) {
    return request.form().number(name, 0);
  }

  /**
   * Answers with a page of a list whose ids are indexes.
   *
   * @param indexes the indexes in the answer of {@code parley.v1}, newest first
   * @param more whether there are older ones
   */
  public Response answer(List<Long> indexes, JsonText rendered, boolean more) {
    Response page = rendered.response();
    if (indexes.isEmpty()) {
      return page;
    }
    String newer = link(NEWER, Long.toString(indexes.get(0)), "prev");
    String older = link(OLDER, Long.toString(indexes.get(indexes.size() - 1)), "next");
    // Put the next page first, because toot reads only the first link.
    return linked(page, more || has(NEWER) ? older + ", " + newer : newer);
  }

  /** Does the same for a list of entities. */
  public Response answer(List<Long> indexes, List<JsonText> elements, boolean more) {
    return answer(indexes, JsonText.array(elements), more);
  }

  /**
   * Answers with a page of a list that is read forward.
   *
   * @param id see {@link ForwardPage#read}
   */
  public <T> Response answer(ForwardPage<T> page, ToLongFunction<T> id, List<JsonText> elements) {
    if (page.items().isEmpty()) {
      return JsonText.array(elements).response();
    }
    // Some libraries fail if a page has no links.
    String newer = link(NEWER, Long.toString(id.applyAsLong(page.items().get(0))), "prev");
    return linked(
        JsonText.array(elements).response(),
        page.next().isEmpty() ? newer : link(OLDER, number(page.next()), "next") + ", " + newer);
  }

  /** Answers with the wanted page of a complete list, whose ids descend. */
  public <T> Response slice(
      List<T> all, ToLongFunction<T> id, Function<List<T>, List<JsonText>> render) {
    long before = has(OLDER) ? id(OLDER) : Long.MAX_VALUE;
    long after = first();
    List<T> within =
        all.stream()
            .filter(item -> id.applyAsLong(item) > after && id.applyAsLong(item) < before)
            .toList();
    int excess = Math.max(0, within.size() - limit);
    List<T> page = within.stream().skip(has(NEWER) ? excess : 0).limit(limit).toList();
    return answer(page.stream().map(id::applyAsLong).toList(), render.apply(page), excess > 0);
  }

  private static Response linked(Response answer, String links) {
    // If there is a link, Mastodon.py reads the first item without a check for an empty list.
    return Arrays.equals(answer.body(), EMPTY_LIST) ? answer : answer.with("link", links);
  }

  private String link(String parameter, String id, String rel) {
    Map<String, List<String>> query = new TreeMap<>(request.http().query());
    query.keySet().removeAll(List.of(OLDER, NEWER, NEWEST, "access_token"));
    query.put(parameter, List.of(id));
    StringJoiner link =
        new StringJoiner(
            "&",
            "<" + request.http().origin() + request.http().path() + "?",
            ">; rel=\"" + rel + "\"");
    query.forEach(
        (name, values) -> values.forEach(value -> link.add(escape(name) + "=" + escape(value))));
    return link.toString();
  }

  private static String escape(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8);
  }
}
