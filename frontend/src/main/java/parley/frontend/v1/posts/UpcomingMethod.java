package parley.frontend.v1.posts;

import java.util.List;
import java.util.Optional;
import parley.frontend.call.InvalidInput;
import parley.frontend.i18n.SheetNotice;
import parley.frontend.i18n.SheetText;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.posts.UpcomingList.Position;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.TokenScope;
import parley.proto.v1.ListUpcomingRequest;
import parley.proto.v1.ListUpcomingResponse;
import parley.proto.v1.ListUpcomingResponse.Entry;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Sheet;

/** Answers ListUpcoming. */
public record UpcomingMethod() {
  public static final List<Rpc<UpcomingMethod>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getListUpcomingMethod(),
                  "GET /v1/users/{user}/upcoming",
                  UpcomingMethod::list)
              .seesGroups()
              .needs(ListUpcomingRequest.class, UpcomingMethod::scopes));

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
    UpcomingList list = new UpcomingList(call, request);
    if (request.getAny()) {
      return list.any();
    }
    return request.getPageSize() == 0 && after.isEmpty() ? list.unpaged() : list.page(after, size);
  }

  /** Copies field by field, so that a new field does not reach calendars' providers by accident. */
  private static ListUpcomingResponse calendar(Call call, ListUpcomingRequest request) {
    call.requireCalendars();
    var question =
        ListUpcomingRequest.newBuilder()
            .setForCalendar(true)
            .setWithSeries(request.getWithSeries());
    ListUpcomingResponse all =
        new UpcomingList(call, question.build()).calendar(request.getKnownVersion());
    var calendar = all.toBuilder().clearEntries();
    for (Entry entry : all.getEntriesList()) {
      if (entry.getEvent().hasStartTime()) {
        Entry.Builder copy =
            calendar
                .addEntriesBuilder()
                .setIndex(entry.getIndex())
                .setGroup(entry.getGroup())
                .setTitle(entry.getTitle())
                .setCreateTime(entry.getCreateTime())
                .setUpdateTime(entry.getUpdateTime())
                .setEvent(entry.getEvent())
                .setCancelled(entry.getCancelled())
                .setRevision(entry.getRevision())
                .setOwnAnswerVersion(entry.getOwnAnswerVersion())
                .setWaits(entry.getWaits())
                .setOnHold(entry.getOnHold())
                .addAllOwnPeople(entry.getOwnPeopleList())
                .addAllOwnAway(entry.getOwnAwayList())
                .addAllOwnChoices(entry.getOwnChoicesList());
        if (!call.caller().rights().allows(TokenScope.CALENDAR_NAMES)) {
          copy.getOwnPeopleBuilderList().forEach(it -> it.clearId().clearName());
          copy.getOwnAwayBuilderList().forEach(it -> it.clearId().clearName());
        }
        if (entry.hasSeries()) {
          copy.setSeries(entry.getSeries());
        }
      }
    }
    return calendar.build();
  }

  /** Returns the part of a sheet's entry that is the same for all readers, at any time. */
  public static Entry.Builder describe(Post post) {
    Sheet sheet = post.getPoll().getSheet();
    return (sheet.hasSeries()
            ? Entry.newBuilder().setSeries(sheet.getSeries())
            : Entry.newBuilder())
        .setIndex(post.getIndex())
        .setAuthor(post.getAuthor())
        .setGroup(post.getGroup())
        .setTitle(SheetText.title(SheetNotice.written(post), post.getWarning()))
        .setCreateTime(post.getCreateTime())
        .setUpdateTime(post.hasEditTime() ? post.getEditTime() : post.getCreateTime())
        .setEvent(sheet.getEvent())
        .setEndTime(post.getPoll().getEndTime())
        .setCancelled(sheet.getCancelled())
        .setRevision(sheet.getRevision());
  }
}
