package parley.frontend.v1.posts;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.UnaryCall;
import parley.frontend.call.Write;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostPlace;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostDetails;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Slice;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.Rpc;
import parley.log.Outcome;
import parley.log.PostCommands.React;
import parley.log.PostingKind;
import parley.log.TokenScope;
import parley.proto.store.ProfilesRequest;
import parley.proto.v1.AddReactionRequest;
import parley.proto.v1.AddReactionResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListReactedPostsRequest;
import parley.proto.v1.ListReactedPostsResponse;
import parley.proto.v1.ListReactorsRequest;
import parley.proto.v1.ListReactorsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Reaction;
import parley.proto.v1.RemoveReactionRequest;
import parley.proto.v1.RemoveReactionResponse;
import parley.proto.v1.User;

/**
 * Adds, removes and lists likes, boosts and bookmarks. A change first reads the user's earlier
 * reactions to the post.
 */
public record ReactionMethods(Pages pages) {
  public static final List<Rpc<ReactionMethods>> CALLS =
      List.of(
          Rpc.onLoop(
                  ParleyGrpc.getAddReactionMethod(),
                  "PUT /v1/users/{user}/reactions/{reaction}/{index}",
                  ReactionMethods::add)
              .fromAnywhere()
              .needs(AddReactionRequest.class, it -> scopesToWrite(it.getReaction())),
          Rpc.of(
                  ParleyGrpc.getRemoveReactionMethod(),
                  "DELETE /v1/users/{user}/reactions/{reaction}/{index}",
                  ReactionMethods::remove)
              .fromAnywhere()
              .needs(RemoveReactionRequest.class, it -> scopesToWrite(it.getReaction())),
          Rpc.of(
                  ParleyGrpc.getListReactedPostsMethod(),
                  "GET /v1/users/{user}/reactions/{reaction}",
                  ReactionMethods::listPosts)
              .needs(ListReactedPostsRequest.class, it -> scopesToRead(it.getReaction())),
          Rpc.of(
                  ParleyGrpc.getListReactorsMethod(),
                  "GET /v1/posts/{index}/reactions/{reaction}",
                  ReactionMethods::listReactors)
              .needs(TokenScope.READ_ACCOUNTS));

  /** The limit for lasting reactions of a user to one post. There is hardly ever a second one. */
  private static final int LASTING_MAX = 16;

  void add(UnaryCall<?, AddReactionResponse> call, AddReactionRequest request) {
    NamedUser user = new NamedUser("user", request.getUser());

    find(
        call,
        user,
        request.getReactionValue(),
        request.getIndex(),
        past -> {
          if (past.post().isNone()) {
            call.fail(CallError.noPost("index", request.getIndex()));
          } else if (past.kind() == React.Kind.BOOST && past.post().group().isFollowers()) {
            call.fail(
                new InvalidInput(
                    "reaction",
                    ErrorReason.FOLLOWERS_POST_NOT_BOOSTABLE,
                    "only followers read this post, so it can't be boosted"));
          } else if (past.kind() == React.Kind.BOOST && !past.post().group().isNone()) {
            call.fail(
                new InvalidInput(
                    "reaction",
                    ErrorReason.GROUP_POST_NOT_BOOSTABLE,
                    "only the members of its group read this post, so it can't be boosted"));
          } else if (!past.lasting().isEmpty()) {
            call.reply(added(false, past.lasting().get(0).ends()));
          } else {
            begin(call, user, past, request.getIndex());
          }
        });
  }

  private void begin(
      UnaryCall<?, AddReactionResponse> call, NamedUser user, PastReactions past, long post) {
    Runnable gone = () -> call.fail(CallError.noPost("index", post));
    call.submit(
        Write.of(past.next()).in(past.post().group()),
        result -> {
          if (result.succeeded()) {
            call.reply(added(result.isDone(), result.index()));
            return;
          }
          switch (result.outcome()) {
            case NOT_PROVEN -> call.fail(result.error());
            // One of the two was removed. If it is not the user, it is the author with all
            // posts.
            case INVALID_USER -> ReadBarrier.whenExisting(call, user, gone);
            default -> gone.run();
          }
        });
  }

  private RemoveReactionResponse remove(Call call, RemoveReactionRequest request) {
    NamedUser user = new NamedUser("user", request.getUser());
    PastReactions past =
        call.await(then -> find(call, user, request.getReactionValue(), request.getIndex(), then));
    List<React> ends = past.lasting();
    if (ends.isEmpty()
        && past.post().isNone()
        && call.caller().proves(user.name())
        && call.caller().readsGroups()) {
      ends = hiddenEnds(call, past, request.getIndex());
    }
    boolean changed = false;
    // The end of a reaction to a hidden post names no group, and so needs no role in one.
    for (CommandResult end : call.submitAll(Write.of(ends).in(past.post().group()))) {
      changed =
          end.failWith(CallError.noUser(user), Outcome.INVALID_USER).check(Outcome.NO_SUCH_POST);
    }
    return RemoveReactionResponse.newBuilder().setChanged(changed).build();
  }

  /**
   * Returns the ends of the user's reactions to a post that the user can no longer read. It
   * includes those to a deleted post, so that the answer does not tell whether the post still
   * exists.
   */
  private static List<React> hiddenEnds(Call call, PastReactions past, long post) {
    long list = past.kind().mine().mine(past.userId(), post);
    Lookup.Found found = call.ask(Reader.HOST.withGroups(), call.newest(list, LASTING_MAX));
    Stream<React> ofDeleted =
        found.lists().get(0).stream()
            .filter(began -> !found.commands().containsKey(began))
            .map(began -> new React(past.user(), "", post, past.kind(), began, 0, 0));
    return Stream.concat(ends(found, past.user(), post).stream(), ofDeleted).toList();
  }

  private void find(
      PendingCall call, NamedUser user, int reaction, long index, Consumer<PastReactions> then) {
    call.services().rules().checkAsked(user.field(), user.name());
    React.Kind kind = kind(reaction);
    InputRules.checkIndex("index", index);
    Consumer<PrivateAccount> admitted =
        account ->
            call.ask(
                call.readerAs(user.name()), read(user.name(), account.id(), kind, index), then);
    call.whenCurrent(() -> ReadBarrier.whenAdmitted(call, user, admitted));
  }

  private static Query<PastReactions> read(String user, int userId, React.Kind kind, long index) {
    long list = kind.mine().mine(userId, index);
    Lookup lookup =
        new Lookup()
            .command(index)
            .list(list)
            .part(0, Long.MAX_VALUE, false, LASTING_MAX)
            .length(list);
    return lookup.flatMap(found -> {
      PostPlace post = found.post(index);
      return post.isNone() || post.index() == index
          ? Query.answered(
              new PastReactions(
                  user, userId, kind, post, ends(found, user, index), found.length(list)))
          : read(user, userId, kind, post.index());
    });
  }

  /**
   * Returns the ends of the user's reactions. Another user may share their list, because its key is
   * a hash.
   */
  private static List<React> ends(Lookup.Found found, String user, long post) {
    List<React> ends = new ArrayList<>();
    for (long began : found.lists().get(0)) {
      if (found.commands().get(began) instanceof React react
          && react.name().equals(user)
          && react.index() == post) {
        ends.add(new React(user, react.author(), post, react.kind(), began, 0, 0));
      }
    }
    return ends;
  }

  private static AddReactionResponse added(boolean changed, long index) {
    return AddReactionResponse.newBuilder().setChanged(changed).setIndex(index).build();
  }

  private ListReactedPostsResponse listPosts(Call call, ListReactedPostsRequest request) {
    NamedUser user = call.user("user", request.getUser());
    React.Kind kind = kind(request.getReactionValue());
    int size = PageSize.of(request.getPageSize());
    call.rules().checkAskedIfAny("viewer", request.getViewer());
    Stretch stretch = pages.range(call, ResumeToken.REACTED_POSTS, request.getPageToken());
    Viewer viewer = Viewer.find(call, request.getViewer());
    PostingPage reacted =
        new PostingPage(List.of(kind.byUser().key(ownerId(call, user, kind))), size)
            .where(posting -> posting.post().isPresent());
    PostDetails details = pages.details(call, viewer).withUsers(request.getWithUsers());
    Slice<Post> page = call.ask(Pages.posts(reacted, details, stretch));
    return ListReactedPostsResponse.newBuilder()
        .addAllPosts(page.entries())
        .addAllUsers(details.users())
        .setNextPageToken(stretch.token(page.next()))
        .build();
  }

  private static long ownerId(Call call, NamedUser user, React.Kind kind) {
    OptionalInt own = call.services().access().provenId(call.caller(), user.name());
    if (own.isPresent()) {
      return own.getAsInt();
    }
    // Only the user may read the bookmarks.
    return kind == React.Kind.BOOKMARK
        ? call.actAs(user).id()
        : call.profile(call.reader(), user.name(), "")
            .orElseThrow(() -> CallError.noUser(user))
            .getId();
  }

  private ListReactorsResponse listReactors(Call call, ListReactorsRequest request) {
    InputRules.checkIndex("index", request.getIndex());
    call.rules().checkAskedIfAny("viewer", request.getViewer());
    React.Kind kind = kind(request.getReactionValue());
    if (kind == React.Kind.BOOKMARK) {
      throw new InvalidInput("reaction", "bookmarks are private: ask for LIKE or BOOST");
    }
    PostingKind list = kind == React.Kind.LIKE ? PostingKind.LIKES : PostingKind.BOOSTS;
    int size = PageSize.of(request.getPageSize());
    Stretch stretch = pages.range(call, ResumeToken.REACTORS, request.getPageToken());
    PostingPage reactions =
        new PostingPage(List.of(list.key(request.getIndex())), size)
            .about(request.getIndex())
            .anyLength();
    // The users of a page have their last posts, but no relations to a viewer.
    PostDetails details = pages.details(call, Viewer.NOBODY).withUsers(true);
    if (request.getWithLastPosts() && request.getViewer().isEmpty()) {
      reactions.with(details);
    }
    Slice<PostingPage.Posting> page = call.ask(reactions.read(stretch));
    List<String> names = page.entries().stream().map(PostingPage.Posting::user).toList();
    Map<String, User> known = Maps.uniqueIndex(details.users(), User::getName);
    ProfilesRequest.Builder which =
        ProfilesRequest.newBuilder()
            .addAllNames(names)
            .setWithLastPosts(request.getWithLastPosts());
    return ListReactorsResponse.newBuilder()
        .addAllUsers(
            known.keySet().containsAll(names)
                ? Lists.transform(names, known::get)
                : Profiles.read(call, which, request.getViewer()))
        .setNextPageToken(stretch.token(page.next()))
        .build();
  }

  /** Returns the reaction for this number in a request. */
  static React.Kind kind(int reaction) {
    return React.Kind.of(reaction)
        .orElseThrow(
            () -> new InvalidInput("reaction", "the reaction must be LIKE, BOOST or BOOKMARK"));
  }

  private static List<TokenScope> scopesToRead(Reaction reaction) {
    return List.of(
        switch (reaction) {
          case LIKE -> TokenScope.READ_FAVOURITES;
          case BOOKMARK -> TokenScope.READ_BOOKMARKS;
          default -> TokenScope.READ_STATUSES;
        });
  }

  private static List<TokenScope> scopesToWrite(Reaction reaction) {
    return List.of(
        switch (reaction) {
          case LIKE -> TokenScope.WRITE_FAVOURITES;
          case BOOKMARK -> TokenScope.WRITE_BOOKMARKS;
          default -> TokenScope.WRITE_STATUSES;
        });
  }
}
