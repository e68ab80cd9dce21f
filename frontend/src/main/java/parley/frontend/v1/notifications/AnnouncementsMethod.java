package parley.frontend.v1.notifications;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.AnnouncementReader;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.PostingKind;
import parley.proto.v1.ListAnnouncementsRequest;
import parley.proto.v1.ListAnnouncementsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/** Answers ListAnnouncements. {@link AnnouncementReader} decides who sees which. */
public record AnnouncementsMethod(Pages pages) {
  public static final List<Rpc<AnnouncementsMethod>> CALLS =
      List.of(
          Rpc.of(
              ParleyGrpc.getListAnnouncementsMethod(),
              "GET /v1/announcements",
              AnnouncementsMethod::list));

  private static final long SHOWN_MS = TimeUnit.DAYS.toMillis(7);
  private static final int LISTED_MAX = 100;

  private ListAnnouncementsResponse list(Call call, ListAnnouncementsRequest request) {
    Viewer.check(call.rules(), request.getViewer());
    Stretch all = pages.range(call, ResumeToken.NOTIFICATIONS, "");
    List<Post> posts = PostingPage.posts(read(call, call.reader(), all));
    Viewer viewer = Viewer.find(call, request.getViewer());
    return ListAnnouncementsResponse.newBuilder()
        .addAllPosts(pages.detailed(call, viewer, posts))
        .addAllDismissed(dismissed(call, viewer, posts))
        .build();
  }

  /** Reads the current announcements in a range, newest first. */
  List<Posting> read(Call call, Reader reader, Stretch range) {
    if (!call.knows(EntryCodec.TALK_FORMAT)) {
      return List.of();
    }
    AnnouncementReader newest =
        new AnnouncementReader(call.services(), call::isPending, reader, LISTED_MAX);
    // A page that left out the old ones would read on through all of them.
    List<Posting> postings = call.await(then -> newest.read(range.behind(), range.upTo(), then));
    long sinceMs = call.services().time().nowMs() - SHOWN_MS;
    return postings.stream().filter(posting -> posting.command().timeMs() > sinceMs).toList();
  }

  private static List<Long> dismissed(Call call, Viewer viewer, List<Post> posts) {
    if (posts.isEmpty() || !viewer.mayActAs() || !call.knows(EntryCodec.SAFEGUARD_FORMAT)) {
      return List.of();
    }
    long asOf = call.asOf();
    Lookup lookup = new Lookup(asOf).part(posts.get(posts.size() - 1).getIndex(), asOf, false, 1);
    posts.forEach(post -> lookup.list(PostingKind.DISMISSALS.mine(viewer.id(), post.getIndex())));
    // The keys are hashes, so check the commands themselves.
    List<Long> dismissed = new ArrayList<>();
    for (Command command : call.lookUp(call.readerAs(viewer.name()), lookup).commands().values()) {
      if (command instanceof Command.MarkRead read && read.name().equals(viewer.name())) {
        dismissed.add(read.announcement());
      }
    }
    return dismissed;
  }
}
