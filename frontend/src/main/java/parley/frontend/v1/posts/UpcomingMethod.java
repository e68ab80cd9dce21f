package parley.frontend.v1.posts;

import java.util.List;
import java.util.Optional;
import parley.frontend.call.InvalidInput;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.posts.UpcomingList.Position;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.TokenScope;
import parley.proto.v1.ListUpcomingRequest;
import parley.proto.v1.ListUpcomingResponse;
import parley.proto.v1.ParleyGrpc;

/** Answers ListUpcoming. */
public final class UpcomingMethod {
  public static final List<Rpc<UpcomingMethod>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getListUpcomingMethod(),
                  "GET /v1/users/{user}/upcoming",
                  UpcomingMethod::list)
              .seesGroups()
              .needs(ListUpcomingRequest.class, UpcomingMethod::scopes));

  private final PlannedEntries planned = new PlannedEntries();

  private static List<TokenScope> scopes(ListUpcomingRequest request) {
    return List.of(request.getForCalendar() ? TokenScope.CALENDAR : TokenScope.READ_STATUSES);
  }

  private ListUpcomingResponse list(Call call, ListUpcomingRequest request) {
    NamedUser user = call.user("user", request.getUser());
    call.rules().checkAskedIfAny("group", request.getGroup());
    if (request.getPast() && request.getGroup().isEmpty()) {
      throw new InvalidInput("past", "past events are listed by group: name one");
    }
    int size = PageSize.of(request.getPageSize());
    Optional<Position> after = Position.parse(request.getPageToken());
    call.sync();
    call.requireOwnToken(user, "use sign-up sheets");
    if (request.getForCalendar()) {
      return calendar(call, request);
    }
    UpcomingList list = new UpcomingList(call, request, planned);
    if (request.getAny()) {
      return list.any();
    }
    return request.getPageSize() == 0 && after.isEmpty() ? list.unpaged() : list.page(after, size);
  }

  private ListUpcomingResponse calendar(Call call, ListUpcomingRequest request) {
    call.requireCalendars();
    var question =
        ListUpcomingRequest.newBuilder()
            .setForCalendar(true)
            .setWithSeries(request.getWithSeries());
    return new UpcomingList(call, question.build(), planned).calendar(request.getKnownVersion());
  }
}
