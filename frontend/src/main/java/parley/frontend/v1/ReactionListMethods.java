package parley.frontend.v1;

import java.util.List;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.log.Command.React;
import parley.log.PostingKind;
import parley.proto.v1.ListReactedPostsRequest;
import parley.proto.v1.ListReactedPostsResponse;
import parley.proto.v1.ListReactorsRequest;
import parley.proto.v1.ListReactorsResponse;
import parley.proto.v1.Range;

/**
 * Answers ListReactedPosts and ListReactors: reactions as lists of posts, and as lists of users.
 * Owned by the loop.
 */
final class ReactionListMethods {
  private final FrontendServices services;
  private final Pages pages;
  private final UserMethods userMethods;

  ReactionListMethods(FrontendServices services, Pages pages, UserMethods userMethods) {
    this.services = services;
    this.pages = pages;
    this.userMethods = userMethods;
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
            services
                .access()
                .read(
                    user.name(),
                    call::isPending,
                    privateAccount -> {
                      if (kind == React.Kind.BOOKMARK
                          && !services
                              .access()
                              .admits(call.caller(), user.name(), privateAccount)) {
                        CallError.mayNotActAs(call.caller(), user.name()).end(call);
                      } else {
                        readPosts(
                            call, kind.byUser().key(privateAccount.id()), viewer, stretch, size);
                      }
                    },
                    () -> CallError.noUser(user).end(call)));
  }

  private void readPosts(
      UnaryCall<?, ListReactedPostsResponse> call,
      long key,
      Viewer viewer,
      Stretch stretch,
      int size) {
    pages.read(
        call,
        viewer,
        new PostingPage.Selection(
            List.of(key),
            call.reader(),
            posting -> posting.post().isPresent(),
            size,
            PageSize.BYTES_MAX),
        stretch,
        (posts, next) ->
            call.reply(
                ListReactedPostsResponse.newBuilder()
                    .addAllPosts(posts)
                    .setNextPageToken(stretch.token(next))
                    .build()));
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
    pages.whenHere(
        call,
        ResumeToken.REACTORS,
        request.getPageToken(),
        Range.getDefaultInstance(),
        stretch ->
            new PostingPage(
                    services,
                    call::isPending,
                    new PostingPage.Selection(
                        List.of(list.key(request.getIndex())),
                        call.reader(),
                        posting -> true,
                        size,
                        Integer.MAX_VALUE),
                    (postings, next) ->
                        userMethods.read(
                            call,
                            postings.stream().map(Posting::user).toList(),
                            List.of(),
                            request.getViewer(),
                            users ->
                                call.reply(
                                    ListReactorsResponse.newBuilder()
                                        .addAllUsers(users)
                                        .setNextPageToken(stretch.token(next))
                                        .build())))
                .read(stretch));
  }

  /** Returns the reaction for this number in a request. */
  static React.Kind kind(int reaction) throws InvalidInput {
    return React.Kind.of(reaction)
        .orElseThrow(
            () -> new InvalidInput("reaction", "the reaction must be LIKE, BOOST or BOOKMARK"));
  }
}
