package parley.frontend.v1.notifications;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Query;
import parley.frontend.v1.pages.AnnouncementReader;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Slice;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.Rpc;
import parley.log.Standing;
import parley.log.TokenScope;
import parley.proto.store.Profile;
import parley.proto.v1.ListAnnouncementsRequest;
import parley.proto.v1.ListAnnouncementsResponse;
import parley.proto.v1.ParleyGrpc;

/** Answers ListAnnouncements. {@link AnnouncementReader} decides who sees which. */
public record AnnouncementsMethod(Pages pages) {
  public static final List<Rpc<AnnouncementsMethod>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getListAnnouncementsMethod(),
                  "GET /v1/announcements",
                  AnnouncementsMethod::list)
              .needs(TokenScope.READ_STATUSES));

  private static final int LISTED_MAX = 100;

  private ListAnnouncementsResponse list(Call call, ListAnnouncementsRequest request) {
    call.rules().checkAskedIfAny("viewer", request.getViewer());
    int size = PageSize.of(request.getPageSize());
    Stretch range = pages.range(call, ResumeToken.ANNOUNCEMENTS, request.getPageToken());
    Slice<Posting> page =
        request.getWithPast()
            ? call.ask(AnnouncementReader.page(range, size))
            : new Slice<>(call.ask(current(call, range)), 0);
    Viewer viewer = Viewer.find(call, request.getViewer());
    Set<Long> dismissed =
        viewer.mayActAs()
            ? call.ask(
                call.readerAs(viewer.name()),
                AnnouncementReader.dismissed(viewer.name(), viewer.id(), page.entries()))
            : Set.of();
    List<Posting> listed = new ArrayList<>(page.entries());
    if (!request.getWithPast()) {
      listed.sort(Comparator.comparingLong(AnnouncementsMethod::postIndex).reversed());
    }
    return ListAnnouncementsResponse.newBuilder()
        .addAllPosts(pages.detailed(call, viewer, PostingPage.posts(listed)))
        .addAllVersions(listed.stream().map(Posting::index).toList())
        .addAllDismissed(
            listed.stream()
                .filter(one -> dismissed.contains(one.index()))
                .map(AnnouncementsMethod::postIndex)
                .toList())
        .addAllOfficial(official(call, listed))
        .setNextPageToken(range.token(page.next()))
        .build();
  }

  /** Reads the current announcements in a range, newest first. */
  static Query<List<Posting>> current(Call call, Stretch range) {
    return AnnouncementReader.current(
        range.behind(), range.upTo(), LISTED_MAX, call.services().time().nowMs());
  }

  private static List<Long> official(Call call, List<Posting> listed) {
    List<String> authors = listed.stream().map(Posting::user).distinct().toList();
    Set<String> official =
        call.ask(Queries.profiles(authors, "")).stream()
            .filter(author ->
                author.getStaff()
                    || Standing.of(author.getStandingValue()) == Standing.ADMINISTRATOR)
            .map(Profile::getName)
            .collect(Collectors.toSet());
    return listed.stream()
        .filter(one -> official.contains(one.user()))
        .map(AnnouncementsMethod::postIndex)
        .toList();
  }

  private static long postIndex(Posting announcement) {
    return announcement.post().orElseThrow().getIndex();
  }
}
