package parley.frontend.mastodon.endpoints;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import parley.frontend.error.ApiError;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.FilterEntities;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.Form;
import parley.frontend.mastodon.request.Routes;
import parley.frontend.web.Response;
import parley.proto.v1.CreateFilterRequest;
import parley.proto.v1.DeleteFilterRequest;
import parley.proto.v1.Filter;
import parley.proto.v1.FilterChange;
import parley.proto.v1.FilterChange.KeywordChange;
import parley.proto.v1.ListFiltersRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UpdateFilterRequest;

/**
 * Serves filters with their keywords and statuses. The first version of the API shows each keyword
 * as a filter.
 */
final class FilterEndpoints {
  private static final Set<Filter.Context> CONTEXTS =
      EnumSet.range(Filter.Context.HOME, Filter.Context.ACCOUNT);
  private static final Set<Filter.Action> ACTIONS =
      EnumSet.range(Filter.Action.WARN, Filter.Action.BLUR);

  /** A keyword or a status, with its filter. */
  private record Part<T>(Filter filter, T value) {}

  private FilterEndpoints() {}

  /** Adds all routes but the two lists. */
  static void addTo(Routes routes) {
    add(routes, "POST", "v2/filters", r -> r.entities().filter(create(r, change(r))));
    add(routes, "GET", "v2/filters/{id}", r -> r.entities().filter(filter(r)));
    add(routes, "PUT PATCH", "v2/filters/{id}", FilterEndpoints::updateFilter);
    add(routes, "DELETE", "v2/filters/{id}", r -> delete(r, r.id()));
    add(
        routes,
        "GET",
        "v2/filters/{id}/keywords",
        r -> r.entities().filter(filter(r)).get("keywords"));
    add(routes, "POST", "v2/filters/{id}/keywords", FilterEndpoints::addKeyword);
    add(routes, "GET", "v2/filters/keywords/{id}", r -> FilterEntities.keyword(keyword(r).value));
    add(routes, "PUT PATCH", "v2/filters/keywords/{id}", FilterEndpoints::updateKeyword);
    add(routes, "DELETE", "v2/filters/keywords/{id}", FilterEndpoints::deleteKeyword);
    add(
        routes,
        "GET",
        "v2/filters/{id}/statuses",
        r -> r.entities().filter(filter(r)).get("statuses"));
    add(routes, "POST", "v2/filters/{id}/statuses", FilterEndpoints::addStatus);
    add(routes, "GET", "v2/filters/statuses/{id}", r -> FilterEntities.status(status(r).value));
    add(routes, "DELETE", "v2/filters/statuses/{id}", FilterEndpoints::deleteStatus);
    add(routes, "POST", "v1/filters", FilterEndpoints::createPhrase);
    add(routes, "GET", "v1/filters/{id}", r -> phrase(keyword(r)));
    add(routes, "PUT PATCH", "v1/filters/{id}", FilterEndpoints::updatePhrase);
    add(routes, "DELETE", "v1/filters/{id}", FilterEndpoints::deletePhrase);
  }

  private static void add(
      Routes routes, String methods, String path, Function<AppRequest, JsonElement> handler) {
    for (String method : methods.split(" ", -1)) {
      routes.add(
          method + " " + Routes.API + path, request -> Response.json(handler.apply(request)));
    }
  }

  static Response list(AppRequest request) {
    return Response.json(Json.array(Lists.transform(all(request), request.entities()::filter)));
  }

  static Response listPhrases(AppRequest request) {
    return Response.json(
        Json.array(
            parts(all(request), Filter::getKeywordsList).map(FilterEndpoints::phrase).toList()));
  }

  private static JsonObject updateFilter(AppRequest request) {
    FilterChange.Builder change = change(request);
    // Such an app sees BLUR as "warn", and sends that back with any other change.
    if (!request.knowsBlur()
        && change.getAction() == Filter.Action.WARN
        && filter(request).getAction() == Filter.Action.BLUR) {
      change.clearAction();
    }
    return request.entities().filter(update(request, request.id(), change));
  }

  private static JsonObject addKeyword(AppRequest request) {
    KeywordChange added = keywordChange(request.form()::field, "keyword").build();
    Filter filter = update(request, request.id(), FilterChange.newBuilder().addKeywords(added));
    return FilterEntities.keyword(
        Iterables.find(
            filter.getKeywordsList(), it -> it.getText().equals(added.getText().strip())));
  }

  private static JsonObject updateKeyword(AppRequest request) {
    return FilterEntities.keyword(
        editKeyword(request, keyword(request).filter, "keyword", FilterChange.newBuilder()).value);
  }

  private static Part<Filter.Keyword> editKeyword(
      AppRequest request, Filter old, String textField, FilterChange.Builder change) {
    change.addKeywords(keywordChange(request.form()::field, textField).setId(request.id()));
    return keyword(request, List.of(update(request, old.getId(), change)));
  }

  private static JsonObject deleteKeyword(AppRequest request) {
    KeywordChange.Builder removal = KeywordChange.newBuilder().setId(request.id()).setRemove(true);
    update(
        request, keyword(request).filter.getId(), FilterChange.newBuilder().addKeywords(removal));
    return Json.object();
  }

  private static JsonObject addStatus(AppRequest request) {
    long id = filter(request).getId();
    if (!request.form().has("status_id")) {
      throw AppErrors.impossible("name the post in status_id");
    }
    long named = Form.id(request.form().value("status_id"));
    long index =
        MessageEndpoints.orMessage(
            request, named, () -> request.read().post(named).getIndex(), message -> named);
    Filter filter = update(request, id, FilterChange.newBuilder().addAddPosts(index));
    return FilterEntities.status(
        Iterables.find(filter.getPostsList(), it -> it.getIndex() == index));
  }

  private static JsonObject deleteStatus(AppRequest request) {
    Part<Filter.SinglePost> status = status(request);
    update(
        request,
        status.filter.getId(),
        FilterChange.newBuilder().addRemovePosts(status.value.getIndex()));
    return Json.object();
  }

  private static JsonObject createPhrase(AppRequest request) {
    FilterChange.Builder change =
        phraseChange(request, false).setTitle(request.form().value("phrase"));
    Filter filter =
        create(request, change.addKeywords(keywordChange(request.form()::field, "phrase")));
    return FilterEntities.phrase(filter, filter.getKeywords(0));
  }

  private static JsonObject updatePhrase(AppRequest request) {
    Filter old = keyword(request).filter;
    FilterChange.Builder change = phraseChange(request, old.getAction() == Filter.Action.HIDE);
    boolean movesContexts =
        change.getContextsCount() > 0
            && !Set.copyOf(change.getContextsList()).equals(Set.copyOf(old.getContextsList()));
    if (old.getKeywordsCount() > 1 && old.hasExpireTime() && change.getSeconds() < 0) {
      // The app only sends back the remaining time of an expired filter.
      change.clearSeconds();
    }
    boolean movesExpiry = change.getSeconds() != 0 || (change.hasSeconds() && old.hasExpireTime());
    if (old.getKeywordsCount() == 1) {
      request.form().field("phrase").ifPresent(change::setTitle);
    } else if (movesContexts || movesExpiry || change.getActionValue() != 0) {
      throw AppErrors.impossible(
          Text.of(
              "This change would affect other keywords of the same filter. Use the web page or a"
                  + " newer app."));
    }
    return phrase(editKeyword(request, old, "phrase", change));
  }

  /** An empty filter would count against the limit, and an old app could never delete it. */
  private static JsonObject deletePhrase(AppRequest request) {
    DeleteFilterRequest ifAlone =
        DeleteFilterRequest.newBuilder()
            .setUser(request.self())
            .setId(keyword(request).filter.getId())
            .setOnlyKeyword(request.id())
            .build();
    return request.call(ParleyGrpc.getDeleteFilterMethod(), ifAlone).getKept()
        ? deleteKeyword(request)
        : Json.object();
  }

  private static JsonObject phrase(Part<Filter.Keyword> keyword) {
    return FilterEntities.phrase(keyword.filter, keyword.value);
  }

  private static FilterChange.Builder change(AppRequest request) {
    FilterChange.Builder change = scopeChange(request);
    request.form().field("title").ifPresent(change::setTitle);
    for (Map<String, String> fields : request.form().unevenObjects("keywords_attributes")) {
      String id = fields.getOrDefault("id", "");
      change.addKeywords(
          keywordChange(name -> Optional.ofNullable(fields.get(name)), "keyword")
              .setId(id.isEmpty() ? 0 : Form.id(id))
              .setRemove(Form.isTrue(fields.getOrDefault("_destroy", ""), false)));
    }
    boolean hasOtherSettings = !change.build().equals(FilterChange.getDefaultInstance());
    known(ACTIONS, request.form().all("filter_action"), hasOtherSettings)
        .forEach(change::setAction);
    return change;
  }

  private static FilterChange.Builder phraseChange(AppRequest request, boolean wasHiding) {
    FilterChange.Builder change = scopeChange(request);
    boolean hides = request.form().flag("irreversible", wasHiding);
    return hides == wasHiding
        ? change
        : change.setAction(hides ? Filter.Action.HIDE : Filter.Action.WARN);
  }

  private static FilterChange.Builder scopeChange(AppRequest request) {
    FilterChange.Builder change = FilterChange.newBuilder();
    change.addAllContexts(known(CONTEXTS, request.form().all("context"), false));
    if (request.form().hasList("context") && change.getContextsCount() == 0) {
      throw AppErrors.impossible(Text.of("Choose at least one place where the filter applies."));
    }
    return request.form().names("expires_in")
        ? change.setSeconds(request.form().signedNumber("expires_in", 0))
        : change;
  }

  private static KeywordChange.Builder keywordChange(
      Function<String, Optional<String>> fields, String textField) {
    KeywordChange.Builder change = KeywordChange.newBuilder();
    fields.apply(textField).ifPresent(change::setText);
    fields.apply("whole_word").ifPresent(sent -> change.setWholeWord(Form.isTrue(sent, true)));
    return change;
  }

  /**
   * Returns the named options, without those of Mastodon's forks.
   *
   * @param isOptional whether all names may be unknown
   */
  private static <E extends Enum<E>> List<E> known(
      Set<E> values, List<String> names, boolean isOptional) {
    Map<String, E> byName = Maps.uniqueIndex(values, FilterEntities::name);
    List<E> known = names.stream().filter(byName::containsKey).map(byName::get).toList();
    if (known.isEmpty() && !names.isEmpty() && !isOptional) {
      throw AppErrors.impossible(
          "a filter has no option %s; use one of %s"
              .formatted(ApiError.quote(names.get(0)), byName.keySet()));
    }
    return known;
  }

  private static Filter filter(AppRequest request) {
    return inPath(request, all(request).stream(), Filter::getId);
  }

  private static Part<Filter.Keyword> keyword(AppRequest request) {
    return keyword(request, all(request));
  }

  private static Part<Filter.Keyword> keyword(AppRequest request, List<Filter> filters) {
    return inPath(request, parts(filters, Filter::getKeywordsList), part -> part.value.getId());
  }

  private static Part<Filter.SinglePost> status(AppRequest request) {
    return inPath(request, parts(all(request), Filter::getPostsList), part -> part.value.getId());
  }

  private static <T> Stream<Part<T>> parts(List<Filter> filters, Function<Filter, List<T>> of) {
    return filters.stream()
        .flatMap(filter -> of.apply(filter).stream().map(it -> new Part<>(filter, it)));
  }

  private static <T> T inPath(AppRequest request, Stream<T> all, ToLongFunction<T> idOf) {
    long id = request.id();
    return all.filter(each -> idOf.applyAsLong(each) == id)
        .findFirst()
        .orElseThrow(() -> AppErrors.notFound("nothing in your filters has the id " + id));
  }

  private static List<Filter> all(AppRequest request) {
    var own = ListFiltersRequest.newBuilder().setUser(request.self());
    return request.call(ParleyGrpc.getListFiltersMethod(), own.build()).getFiltersList();
  }

  private static Filter create(AppRequest request, FilterChange.Builder change) {
    var create = CreateFilterRequest.newBuilder().setUser(request.self()).setChange(change);
    return request.call(
        ParleyGrpc.getCreateFilterMethod(),
        create.setRequestId(UUID.randomUUID().toString()).build());
  }

  private static Filter update(AppRequest request, long id, FilterChange.Builder change) {
    var update = UpdateFilterRequest.newBuilder().setUser(request.self()).setId(id);
    return request.call(ParleyGrpc.getUpdateFilterMethod(), update.setChange(change).build());
  }

  private static JsonObject delete(AppRequest request, long id) {
    var delete = DeleteFilterRequest.newBuilder().setUser(request.self()).setId(id);
    request.call(ParleyGrpc.getDeleteFilterMethod(), delete.build());
    return Json.object();
  }
}
