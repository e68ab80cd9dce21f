package parley.frontend.v1.pages;

import com.google.common.primitives.Ints;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.error.ApiError;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.proto.store.HistoryRequest;
import parley.proto.store.UsersReply;
import parley.proto.store.UsersRequest;
import parley.proto.v1.Post;
import parley.proto.v1.Range;
import parley.proto.v1.User;

/** Finds where the page of a request begins, and reads pages of posts. Owned by the loop. */
public final class Pages {
  private final FrontendLoop loop;
  private final FrontendServices services;
  private final ViewerMarks marks;
  private final PageDecoder decoder = new PageDecoder();

  public Pages(FrontendLoop loop, FrontendServices services, PersonalRulesCache personal) {
    this.loop = loop;
    this.services = services;
    this.marks = new ViewerMarks(personal);
  }

  /**
   * Waits until this frontend can read a page of users or replies.
   *
   * @param kind its first number says where the page begins; its last one is an index
   * @return the token's first number; 0 for the first page
   */
  public long resume(Call call, ResumeToken kind, String pageToken) {
    if (pageToken.isEmpty()) {
      call.sync();
      return 0;
    }
    ResumeToken.Place token = kind.read("page_token", pageToken);
    long[] numbers = token.numbers();
    call.syncTo(token.cluster(), numbers[numbers.length - 1]);
    return numbers[0];
  }

  /** Waits until this frontend has the part of the timeline that a request wants. */
  public Stretch range(Call call, ResumeToken kind, String pageToken, Range range) {
    return call.await(then -> whenHere(call, kind, pageToken, range, then));
  }

  /** Does the same for a list whose requests have no range. */
  public Stretch range(Call call, ResumeToken kind, String pageToken) {
    return range(call, kind, pageToken, Range.getDefaultInstance());
  }

  /** Reads the posts in a list of the posting index, with their details. */
  public static Query<Slice<Post>> posts(PostingPage list, PostDetails details, Stretch stretch) {
    return list.with(details)
        .read(stretch)
        .flatMap(page ->
            details
                .finish(PostingPage.posts(page.entries()))
                .map(posts -> new Slice<>(posts, page.next())));
  }

  /** Begins to collect the posts of one response. */
  public PostDetails details(PendingCall call, Viewer viewer) {
    return new PostDetails(marks, decoder, call, viewer);
  }

  /** Adds the details to posts that were not read as a page. */
  public List<Post> detailed(Call call, Viewer viewer, List<Post> posts) {
    return details(call, viewer).complete(call, posts);
  }

  /** A page of users. */
  public record Users(List<User> users, String nextPageToken) {}

  /**
   * Reads a page of users.
   *
   * @param user the user in the request; the call ends if there is no such user
   * @param from the result of {@link #resume}
   */
  public Users users(
      Call call, ResumeToken kind, NamedUser user, long from, UsersRequest.Builder which) {
    long asOf = call.asOf();
    UsersReply found =
        call.ask(Queries.users(which.setFrom(Ints.saturatedCast(from)).setWithProfiles(true)));
    user.requireKnown(found.getUnknownUser());
    return new Users(
        Profiles.encodeFor(call, which.getViewer(), found.getProfilesList()),
        found.getMore() ? kind.of(call.cluster(), found.getNext(), asOf) : "");
  }

  /** Reads a page of a list that only its user may read, with the relations to that user. */
  public Users ownUsers(
      Call call, ResumeToken kind, NamedUser user, String pageToken, UsersRequest.Builder which) {
    long from = resume(call, kind, pageToken);
    call.actAs(user);
    return users(call, kind, user, from, which.setViewer(user.name()));
  }

  /** Continues when this frontend has the part of the timeline that a request wants. */
  public void whenHere(
      PendingCall call, ResumeToken kind, String pageToken, Range range, Consumer<Stretch> then) {
    InputRules.checkIndexIfAny("range.before", range.getBefore());
    InputRules.checkIndexIfAny("range.after", range.getAfter());
    if (pageToken.isEmpty()) {
      if (call.isConfirmed()) {
        then.accept(first(kind, range));
      } else {
        call.whenCurrent(() -> then.accept(first(kind, range)));
      }
      return;
    }
    if (!range.equals(Range.getDefaultInstance())) {
      throw new InvalidInput("range", "use either a page_token or a range, not both");
    }
    ResumeToken.Place token = kind.read("page_token", pageToken);
    long before = token.numbers()[0];
    long asOf = kind == ResumeToken.HOME_TIMELINE ? token.numbers()[1] : before;
    long behind = token.numbers()[token.numbers().length - 1];
    if (before > asOf) {
      throw ResumeToken.invalid("page_token", pageToken);
    }
    // A search that timed out before its first answer continues before the index after the newest.
    boolean mayBeSearch = kind == ResumeToken.SEARCH || kind == ResumeToken.GROUP_POSTS;
    long needed = mayBeSearch ? Math.max(0, asOf - 1) : asOf;
    Stretch rest = new Stretch(kind, token.cluster(), behind, Math.max(0, before - 1), needed);
    ReadBarrier.whenReached(call, token.field(), token.cluster(), needed, () -> then.accept(rest));
  }

  /** Does the same, and also finds the user for whom posts are shown. */
  public void whenHere(
      PendingCall call,
      String viewer,
      ResumeToken kind,
      String pageToken,
      Range range,
      BiConsumer<Stretch, Viewer> then) {
    services.rules().checkAskedIfAny("viewer", viewer);
    whenHere(
        call,
        kind,
        pageToken,
        range,
        stretch -> Viewer.find(call, viewer, found -> then.accept(stretch, found)));
  }

  private Stretch first(ResumeToken kind, Range range) {
    long asOf = services.timeline().appliedIndex();
    // A page of the oldest posts has no token, so its caller must allow an early end.
    boolean mayEndEarly = !range.getOldest() || range.getAllowIncomplete();
    long upTo = range.getBefore() == 0 ? asOf : Math.min(asOf, range.getBefore() - 1);
    return new Stretch(
        kind,
        services.timeline().cluster(),
        range.getAfter(),
        upTo,
        range.getOldest(),
        asOf,
        range.getBefore() == 0,
        mayEndEarly);
  }

  /**
   * Reads a page of a timeline.
   *
   * @param which selects the posts, but not their range
   * @param unknown the error if its user or group does not exist for the reader
   */
  public void timeline(
      PendingCall call,
      Reader reader,
      HistoryRequest.Builder which,
      Stretch stretch,
      int size,
      PostDetails details,
      Supplier<ApiError> unknown,
      Consumer<TimelinePage> then) {
    new PostPage(call, reader, which, size, details, unknown, then).start(stretch, loop);
  }
}
