package parley.frontend.v1.notifications;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.AnnouncementReader;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.Rpc;
import parley.log.Standing;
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
              AnnouncementsMethod::list));

  private static final int LISTED_MAX = 100;

  private ListAnnouncementsResponse list(Call call, ListAnnouncementsRequest request) {
    Viewer.check(call.rules(), request.getViewer());
    int size = PageSize.of(request.getPageSize());
    Stretch range = pages.range(call, ResumeToken.ANNOUNCEMENTS, request.getPageToken());
    Pages.Postings page =
        request.getWithPast()
            ? readPast(call, range, size)
            : new Pages.Postings(begin(call, call.reader(), range).get(), "");
    Viewer viewer = Viewer.find(call, request.getViewer());
    Set<Long> dismissed = dismissed(call, viewer, page.entries());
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
        .setNextPageToken(page.nextPageToken())
        .build();
  }

  /** Begins to read the current announcements in a range, newest first. */
  Supplier<List<Posting>> begin(Call call, Reader reader, Stretch range) {
    return call.begin(
        then -> reader(call, reader, LISTED_MAX).readCurrent(range.behind(), range.upTo(), then));
  }

  private static Pages.Postings readPast(Call call, Stretch range, int size) {
    AnnouncementReader reader = reader(call, call.reader(), size);
    return call.await(
        then ->
            reader.readPage(
                range, (found, next) -> then.accept(new Pages.Postings(found, range.token(next)))));
  }

  private static Set<Long> dismissed(Call call, Viewer viewer, List<Posting> listed) {
    AnnouncementReader own = reader(call, call.readerAs(viewer.name()), LISTED_MAX);
    return viewer.mayActAs()
        ? call.await(then -> own.readDismissed(viewer.id(), listed, then))
        : Set.of();
  }

  private static List<Long> official(Call call, List<Posting> listed) {
    List<String> authors = listed.stream().map(Posting::user).distinct().toList();
    Set<String> official =
        call.ask(Queries.profiles(authors, "")).stream()
            .filter(
                author ->
                    author.getStaff()
                        || Standing.of(author.getStandingValue()) == Standing.ADMINISTRATOR)
            .map(Profile::getName)
            .collect(Collectors.toSet());
    return listed.stream()
        .filter(one -> official.contains(one.user()))
        .map(AnnouncementsMethod::postIndex)
        .toList();
  }

  private static AnnouncementReader reader(Call call, Reader reader, int limit) {
    return new AnnouncementReader(call.services(), call::isPending, reader, limit);
  }

  private static long postIndex(Posting announcement) {
    return announcement.post().orElseThrow().getIndex();
  }
}
