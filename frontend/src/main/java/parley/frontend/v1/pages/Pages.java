package parley.frontend.v1.pages;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.FoundPosts;
import parley.frontend.replicas.PollResults;
import parley.frontend.replicas.PostQuery;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ReaderQuestions;
import parley.frontend.replicas.ReplicaCallback;
import parley.frontend.replicas.UserPage;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.proto.v1.Post;
import parley.proto.v1.Range;

/** Finds where the page of a request begins, and reads pages of posts. Owned by the loop. */
public final class Pages {
  private final FrontendLoop loop;
  private final FrontendServices services;
  private final ReadBarrier readings;
  private final PostDetails details;
  private final PageDecoder decoder = new PageDecoder();

  public Pages(
      FrontendLoop loop, FrontendServices services, ReadBarrier readings, PostDetails details) {
    this.loop = loop;
    this.services = services;
    this.readings = readings;
    this.details = details;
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

  /** A page of a list of the posting index, newest first. */
  public record Postings(List<PostingPage.Posting> entries, String nextPageToken) {}

  /** Reads a page of a list of the posting index. */
  public Postings postings(Call call, Reader reader, long list, Stretch stretch, int size) {
    return postings(
        call,
        new PostingPage.Selection(List.of(list), reader, posting -> true, size, PageSize.BYTES_MAX),
        stretch,
        List.of());
  }

  /** Does the same for any selection, {@linkplain PostingPage#with with} entries from elsewhere. */
  public Postings postings(
      Call call,
      PostingPage.Selection selection,
      Stretch stretch,
      List<PostingPage.Posting> others) {
    return call.await(
        then ->
            new PostingPage(
                    services,
                    call::isPending,
                    selection,
                    (found, next) -> then.accept(new Postings(found, stretch.token(next))))
                .with(others)
                .read(stretch));
  }

  /** Returns a function that adds counts and the viewer's reactions to any of these posts. */
  public UnaryOperator<Post> details(Call call, Viewer viewer, List<Post> posts) {
    return call.await(then -> details.read(call, viewer, posts, then));
  }

  /**
   * Continues with the posts that the replies of a page answer, if the page lacks them. Leaves out
   * those that the caller may not read, and those of users whom the viewer has muted.
   */
  public void parents(PendingCall call, Viewer viewer, List<Post> page, Consumer<List<Post>> then) {
    new ParentPosts(services, details).read(call, viewer, page, then);
  }

  /** Returns the posts with their counts and the viewer's reactions. */
  public List<Post> detailed(Call call, Viewer viewer, List<Post> posts) {
    return posts.stream().map(details(call, viewer, posts)).toList();
  }

  /**
   * Returns the token for the users behind a page that was read as of this index, or "" at the end.
   */
  public String next(ResumeToken kind, UserPage page, long asOf) {
    return page.more() ? kind.of(services.timeline().cluster(), page.next(), asOf) : "";
  }

  /** Continues when this frontend has the part of the timeline that a request wants. */
  public void whenHere(
      PendingCall call, ResumeToken kind, String pageToken, Range range, Consumer<Stretch> then) {
    InputRules.checkIndexIfAny("range.before", range.getBefore());
    InputRules.checkIndexIfAny("range.after", range.getAfter());
    if (pageToken.isEmpty()) {
      readings.whenCurrent(call, () -> then.accept(first(kind, range)));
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
    Stretch rest =
        new Stretch(kind, token.cluster(), behind, Math.max(0, before - 1), false, needed);
    readings.whenReached(call, token.field(), token.cluster(), needed, () -> then.accept(rest));
  }

  /** Does the same, and also finds the user for whom posts are shown. */
  public void whenHere(
      PendingCall call,
      String viewer,
      ResumeToken kind,
      String pageToken,
      Range range,
      BiConsumer<Stretch, Viewer> then) {
    Viewer.check(services.rules(), viewer);
    whenHere(
        call,
        kind,
        pageToken,
        range,
        stretch -> Viewer.find(services, call, viewer, found -> then.accept(stretch, found)));
  }

  private Stretch first(ResumeToken kind, Range range) {
    long asOf = services.timeline().appliedIndex();
    long upTo = range.getBefore() == 0 ? asOf : Math.min(asOf, range.getBefore() - 1);
    return new Stretch(
        kind, services.timeline().cluster(), range.getAfter(), upTo, range.getOldest(), asOf);
  }

  /**
   * Reads a page of posts with their details, as of the newest index that this frontend has
   * applied.
   *
   * @param user the user in the query; the call ends if there is no such user
   * @param reader who reads the posts
   */
  public void read(
      PendingCall call,
      NamedUser user,
      Viewer viewer,
      Reader reader,
      PostQuery query,
      int size,
      boolean withUsers,
      Consumer<TimelinePage> then) {
    PostQuery.Details wanted =
        new PostQuery.Details(
            services.timeline().appliedIndex(), viewer.name(), viewer.mayActAs(), withUsers);
    ReaderQuestions questions = services.replicas().as(reader);
    Runnable unknown =
        () ->
            call.fail(
                query.whose() instanceof PostQuery.InGroup in
                    ? GroupAccess.notMember(in.group())
                    : CallError.noUser(user));
    Map<Long, PollResults> polls = new HashMap<>();
    Consumer<FoundPosts> keepPolls =
        answer -> answer.details().ifPresent(it -> polls.putAll(it.polls()));
    PostPage.Source source =
        (rest, limit, isWanted, page) ->
            questions.page(
                rest,
                limit,
                wanted,
                new ReplicaCallback<>(
                    () -> call.isPending() && isWanted.getAsBoolean(),
                    keepPolls.andThen(page),
                    unknown));
    Consumer<TimelinePage> found =
        page -> {
          if (page.readIndex().isPresent()) {
            TimelinePage counted =
                polls.isEmpty() ? page : page.map(details.results(call, viewer, polls));
            details.readMarks(
                call, viewer, page.posts(), marked -> then.accept(counted.map(marked)));
          } else {
            // A replica of release 0.3 or older has answered, or the posts are very long.
            addDetails(
                call,
                viewer,
                page.posts(),
                page.next(),
                (posts, next) ->
                    then.accept(
                        new TimelinePage(
                            posts, next, List.of(), OptionalLong.empty(), page.stoppedAt())));
          }
        };
    // Blocks hide posts from a signed-in user, even if the request names no viewer.
    boolean mayMeetBlocks =
        call.caller() instanceof Principal.SignedIn
            && (query.whose() instanceof PostQuery.Everybody
                || query.whose() instanceof PostQuery.InGroup
                || query.filter().withBoosts());
    boolean leavesOut = query.filter().leavesOut() || !reader.muting().isEmpty() || mayMeetBlocks;
    new PostPage(size, leavesOut, source, decoder, found).start(query, loop);
  }

  /** Does the same for the posts in a list of the posting index. */
  public void read(
      PendingCall call,
      Viewer viewer,
      PostingPage.Selection selection,
      Stretch stretch,
      PostPage.Receiver then) {
    PostingPage.Receiver found =
        (postings, next) -> addDetails(call, viewer, PostingPage.posts(postings), next, then);
    new PostingPage(services, call::isPending, selection, found).read(stretch);
  }

  private void addDetails(
      PendingCall call, Viewer viewer, List<Post> posts, long next, PostPage.Receiver then) {
    details.read(
        call, viewer, posts, detailed -> then.accept(posts.stream().map(detailed).toList(), next));
  }

  /**
   * Returns whether a search may end early. Oldest-first pages have no token, so their caller must
   * allow it.
   */
  public static boolean isResumable(Range range) {
    return !range.getOldest() || range.getAllowIncomplete();
  }
}
