package parley.frontend.v1;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.PublicProfile;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command.React;
import parley.log.PostingKind;
import parley.proto.v1.ListReactedPostsRequest;
import parley.proto.v1.ListReactedPostsResponse;
import parley.proto.v1.ListReactorsRequest;
import parley.proto.v1.ListReactorsResponse;
import parley.proto.v1.Post;
import parley.proto.v1.Range;

/**
 * Answers ListReactedPosts and ListReactors: reactions as lists of posts, and as lists of users.
 * Owned by the loop.
 */
final class ReactionListMethods {
  private final FrontendServices services;
  private final ReadBarrier readings;
  private final Pages pages;
  private final Profiles profiles;

  ReactionListMethods(
      FrontendServices services, ReadBarrier readings, Pages pages, Profiles profiles) {
    this.services = services;
    this.readings = readings;
    this.pages = pages;
    this.profiles = profiles;
  }

  void listPosts(UnaryCall<?, ListReactedPostsResponse> call, ListReactedPostsRequest request)
      throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "user", request.getUser());
    React.Kind kind = kind(request.getReactionValue());
    int size = PageSize.of(request.getPageSize());
    pages.whenHere(
        call,
        request.getViewer(),
        ResumeToken.REACTED_POSTS,
        request.getPageToken(),
        Range.getDefaultInstance(),
        (stretch, viewer) ->
            findList(call, user, kind, key -> readPosts(call, key, viewer, stretch, size)));
  }

  /** Continues with the key of a user's reactions. Only the user may read the bookmarks. */
  private void findList(PendingCall call, NamedUser user, React.Kind kind, LongConsumer then) {
    if (kind == React.Kind.BOOKMARK) {
      readings.whenAdmitted(call, user, account -> then.accept(kind.byUser().key(account.id())));
      return;
    }
    Consumer<List<PublicProfile>> answer =
        found -> {
          if (found.isEmpty()) {
            CallError.noUser(user).end(call);
          } else {
            then.accept(kind.byUser().key(found.get(0).id()));
          }
        };
    long asOf = services.timeline().appliedIndex();
    services
        .replicas()
        .as(call.reader())
        .profiles(List.of(user.name()), List.of(), "", asOf, call.callback(answer));
  }

  private void readPosts(
      UnaryCall<?, ListReactedPostsResponse> call,
      long key,
      Viewer viewer,
      Stretch stretch,
      int size) {
    PostingPage.Selection selection =
        new PostingPage.Selection(
            List.of(key),
            call.reader(),
            posting -> posting.post().isPresent(),
            size,
            PageSize.BYTES_MAX);
    pages.read(
        call,
        viewer,
        selection,
        stretch,
        (posts, next) -> call.reply(page(posts, stretch.token(next))));
  }

  private static ListReactedPostsResponse page(List<Post> posts, String next) {
    return ListReactedPostsResponse.newBuilder().addAllPosts(posts).setNextPageToken(next).build();
  }

  void listReactors(UnaryCall<?, ListReactorsResponse> call, ListReactorsRequest request)
      throws InvalidInput {
    InputRules.checkIndex("index", request.getIndex());
    Viewer.check(services.rules(), request.getViewer());
    React.Kind kind = kind(request.getReactionValue());
    if (kind == React.Kind.BOOKMARK) {
      throw new InvalidInput("reaction", "bookmarks are private: ask for LIKE or BOOST");
    }
    PostingKind list = kind == React.Kind.LIKE ? PostingKind.LIKES : PostingKind.BOOSTS;
    int size = PageSize.of(request.getPageSize());
    PostingPage.Selection selection =
        new PostingPage.Selection(
            List.of(list.key(request.getIndex())),
            call.reader(),
            posting -> true,
            size,
            Integer.MAX_VALUE);
    pages.whenHere(
        call,
        ResumeToken.REACTORS,
        request.getPageToken(),
        stretch -> readReactors(call, request.getViewer(), selection, stretch));
  }

  private void readReactors(
      UnaryCall<?, ListReactorsResponse> call,
      String viewer,
      PostingPage.Selection selection,
      Stretch stretch) {
    PostingPage.Receiver found =
        (postings, next) -> {
          List<String> names = postings.stream().map(Posting::user).toList();
          ListReactorsResponse.Builder page =
              ListReactorsResponse.newBuilder().setNextPageToken(stretch.token(next));
          profiles.read(
              call, names, List.of(), viewer, users -> call.reply(page.addAllUsers(users).build()));
        };
    new PostingPage(services, call::isPending, selection, found).read(stretch);
  }

  /** Returns the reaction for this number in a request. */
  static React.Kind kind(int reaction) throws InvalidInput {
    return React.Kind.of(reaction)
        .orElseThrow(
            () -> new InvalidInput("reaction", "the reaction must be LIKE, BOOST or BOOKMARK"));
  }
}
