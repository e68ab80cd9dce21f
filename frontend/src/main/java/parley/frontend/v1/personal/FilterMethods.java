package parley.frontend.v1.personal;

import com.google.protobuf.util.Timestamps;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import parley.frontend.call.InputRules;
import parley.frontend.error.ApiError;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OwnRecords;
import parley.frontend.v1.steps.RequestIds;
import parley.frontend.v1.steps.Rpc;
import parley.log.RecordKind;
import parley.log.TokenScope;
import parley.proto.v1.CreateFilterRequest;
import parley.proto.v1.DeleteFilterRequest;
import parley.proto.v1.DeleteFilterResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Filter;
import parley.proto.v1.FilterChange;
import parley.proto.v1.ListFiltersRequest;
import parley.proto.v1.ListFiltersResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UpdateFilterRequest;

/** Lists, creates, changes and deletes filters. Each is one record, so its changes are atomic. */
public record FilterMethods(RandomGenerator random) {
  public static final List<Rpc<FilterMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getListFiltersMethod(),
                  "GET /v1/users/{user}/filters",
                  FilterMethods::list)
              .needs(TokenScope.READ_FILTERS),
          Rpc.of(
                  ParleyGrpc.getCreateFilterMethod(),
                  "POST /v1/users/{user}/filters",
                  FilterMethods::create)
              .fromAnywhere()
              .needs(TokenScope.WRITE_FILTERS),
          Rpc.of(
                  ParleyGrpc.getUpdateFilterMethod(),
                  "PATCH /v1/users/{user}/filters/{id}",
                  FilterMethods::update)
              .needs(TokenScope.WRITE_FILTERS),
          Rpc.of(
                  ParleyGrpc.getDeleteFilterMethod(),
                  "DELETE /v1/users/{user}/filters/{id}",
                  FilterMethods::delete)
              .needs(TokenScope.WRITE_FILTERS));

  static final OwnRecords.Type<Filter> FILTERS =
      new OwnRecords.Type<>(RecordKind.FILTER, Filter.parser(), "filters");

  private ListFiltersResponse list(Call call, ListFiltersRequest request) {
    Collection<Filter> all =
        FILTERS.open(call, call.user("user", request.getUser())).all().values();
    return ListFiltersResponse.newBuilder().addAllFilters(oldestFirst(all.stream())).build();
  }

  /** Sorts stored filters, and leaves out erased ones. */
  static List<Filter> oldestFirst(Stream<Filter> stored) {
    return stored
        .filter(filter -> filter.getId() != 0)
        .sorted(
            Comparator.comparing(Filter::getCreateTime, Timestamps.comparator())
                .thenComparingLong(Filter::getId))
        .toList();
  }

  private Filter create(Call call, CreateFilterRequest request) {
    NamedUser user = call.user("user", request.getUser());
    RequestIds.check(request.getRequestId());
    long id = 1 + Math.floorMod(RequestIds.writer(request.getRequestId()), FilterEditor.ID_MAX);
    OwnRecords<Filter> filters = FILTERS.open(call, user);
    FilterEditor editor = editor(call, filters, id, request.getChange());
    return filters.update(id, "change", old -> old.orElseGet(() -> editor.create(id)));
  }

  private Filter update(Call call, UpdateFilterRequest request) {
    long id = request.getId();
    InputRules.checkIndex("id", id);
    OwnRecords<Filter> filters = FILTERS.open(call, call.user("user", request.getUser()));
    FilterEditor editor = editor(call, filters, id, request.getChange());
    return filters.update(id, "change", old -> editor.edit(old.orElseThrow(() -> notFound(id))));
  }

  private DeleteFilterResponse delete(Call call, DeleteFilterRequest request) {
    InputRules.checkIndex("id", request.getId());
    InputRules.checkIndexIfAny("only_keyword", request.getOnlyKeyword());
    OwnRecords<Filter> filters = FILTERS.open(call, call.user("user", request.getUser()));
    if (request.getOnlyKeyword() != 0) {
      boolean isDeleted =
          filters.dropIf(request.getId(), filter -> hasOnly(filter, request.getOnlyKeyword()));
      return DeleteFilterResponse.newBuilder().setKept(!isDeleted).build();
    }
    if (!filters.drop(request.getId())) {
      throw notFound(request.getId());
    }
    return DeleteFilterResponse.getDefaultInstance();
  }

  private static boolean hasOnly(Filter filter, long keyword) {
    return filter.getPostsCount() == 0
        && filter.getKeywordsCount() == 1
        && filter.getKeywords(0).getId() == keyword;
  }

  private FilterEditor editor(Call call, OwnRecords<Filter> filters, long id, FilterChange change) {
    int otherChars =
        filters.all().values().stream()
            .filter(other -> other.getId() != id)
            .mapToInt(FilterSet::chars)
            .sum();
    return new FilterEditor(change, otherChars, call.services().time().nowMs(), random);
  }

  private static ApiError notFound(long id) {
    return new ApiError(ErrorReason.FILTER_NOT_FOUND, "you have no filter with the id {id}", id)
        .at("id");
  }
}
