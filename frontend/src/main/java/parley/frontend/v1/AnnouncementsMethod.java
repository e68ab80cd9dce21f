package parley.frontend.v1;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.PostDetails;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.PostingKind;
import parley.proto.v1.ListAnnouncementsRequest;
import parley.proto.v1.ListAnnouncementsResponse;
import parley.proto.v1.Post;

/** Answers ListAnnouncements. Mutes hide none of them, and blocks do. Owned by the loop. */
final class AnnouncementsMethod {
  private static final long SHOWN_MS = TimeUnit.DAYS.toMillis(7);
  private static final int LISTED_MAX = 100;

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final PostDetails details;

  AnnouncementsMethod(FrontendServices services, ReadBarrier readings, PostDetails details) {
    this.services = services;
    this.readings = readings;
    this.details = details;
  }

  void list(UnaryCall<?, ListAnnouncementsResponse> call, ListAnnouncementsRequest request)
      throws InvalidInput {
    Viewer.check(services.rules(), request.getViewer());
    readings.whenCurrent(call, () -> list(call, request.getViewer()));
  }

  private void list(UnaryCall<?, ListAnnouncementsResponse> call, String viewer) {
    Consumer<List<Posting>> found =
        postings ->
            Viewer.find(
                services, call, viewer, known -> reply(call, known, PostingPage.posts(postings)));
    read(call, call.reader(), 0, services.timeline().appliedIndex(), found);
  }

  /** Reads the current announcements in the index range (after, upTo], newest first. */
  void read(PendingCall call, Reader reader, long after, long upTo, Consumer<List<Posting>> then) {
    if (!services.knows(EntryCodec.TALK_FORMAT)) {
      then.accept(List.of());
      return;
    }
    // A page that left out the old ones would read on through all of them.
    PostingPage.Selection newest =
        new PostingPage.Selection(
            List.of(PostingKind.ANNOUNCEMENTS.key(PostingKind.EVERYBODY)),
            reader,
            posting -> true,
            LISTED_MAX,
            PageSize.BYTES_MAX);
    new PostingPage(
            services, call::isPending, newest, (postings, next) -> then.accept(recent(postings)))
        .read(after, upTo, false);
  }

  private List<Posting> recent(List<Posting> postings) {
    long sinceMs = services.time().nowMs() - SHOWN_MS;
    return postings.stream().filter(posting -> posting.command().timeMs() > sinceMs).toList();
  }

  private void reply(
      UnaryCall<?, ListAnnouncementsResponse> call, Viewer viewer, List<Post> posts) {
    details.read(
        call,
        viewer,
        posts,
        detailed ->
            readDismissed(
                call,
                viewer,
                posts,
                dismissed ->
                    call.reply(
                        ListAnnouncementsResponse.newBuilder()
                            .addAllPosts(posts.stream().map(detailed).toList())
                            .addAllDismissed(dismissed)
                            .build())));
  }

  private void readDismissed(
      PendingCall call, Viewer viewer, List<Post> posts, Consumer<List<Long>> then) {
    if (posts.isEmpty()
        || !viewer.isSomebody()
        || !viewer.mayActAs()
        || !services.knows(EntryCodec.SAFEGUARD_FORMAT)) {
      then.accept(List.of());
      return;
    }
    long asOf = services.timeline().appliedIndex();
    Lookup lookup = new Lookup(asOf).part(posts.get(posts.size() - 1).getIndex(), asOf, false, 1);
    posts.forEach(post -> lookup.list(PostingKind.DISMISSALS.mine(viewer.id(), post.getIndex())));
    // The keys are hashes, so check the commands themselves.
    Consumer<Lookup.Found> answer =
        found ->
            then.accept(
                found.commands().values().stream()
                    .flatMap(
                        command ->
                            command instanceof Command.MarkRead read
                                    && read.name().equals(viewer.name())
                                ? Stream.of(read.announcement())
                                : Stream.empty())
                    .toList());
    services.replicas().as(call.readerAs(viewer.name())).lookup(lookup, call.callback(answer));
  }
}
