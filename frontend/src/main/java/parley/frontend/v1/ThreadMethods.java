package parley.frontend.v1;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.FoundPosts;
import parley.frontend.replicas.IndexedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostQuery;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostDetails;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.log.PostingKind;
import parley.proto.v1.GetPostRequest;
import parley.proto.v1.GetThreadRequest;
import parley.proto.v1.GetThreadResponse;
import parley.proto.v1.Post;

/** Answers GetPost and GetThread: one post, and the conversation around it. Owned by the loop. */
final class ThreadMethods {
  private static final PostQuery.Filter WITH_BOOSTS = PostQuery.Filter.of(true, false, false);

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final Pages pages;
  private final PostDetails details;

  ThreadMethods(FrontendServices services, ReadBarrier readings, Pages pages, PostDetails details) {
    this.services = services;
    this.readings = readings;
    this.pages = pages;
    this.details = details;
  }

  void getPost(UnaryCall<?, Post> call, GetPostRequest request) throws InvalidInput {
    InputRules.checkIndex("index", request.getIndex());
    Viewer.check(services.rules(), request.getViewer());
    BiConsumer<Post, Viewer> found =
        (post, viewer) ->
            details.read(call, viewer, List.of(post), detailed -> call.reply(detailed.apply(post)));
    readings.whenCurrent(call, () -> find(call, request.getIndex(), request.getViewer(), found));
  }

  /**
   * Continues with the viewer and the post at this index, or the post that is boosted there. Ends
   * the call if there is no post.
   */
  private void find(PendingCall call, long index, String viewer, BiConsumer<Post, Viewer> then) {
    if (index > services.timeline().appliedIndex()) {
      CallError.noPost(index).end(call);
      return;
    }
    Consumer<FoundPosts> answer =
        found -> {
          if (found.posts().isEmpty()) {
            CallError.noPost(index).end(call);
          } else {
            Post post = PostMapping.encode(found.posts().get(0));
            Viewer.find(services, call, viewer, known -> then.accept(post, known));
          }
        };
    PostQuery query =
        new PostQuery(new PostQuery.Everybody(), index - 1, index, false, WITH_BOOSTS);
    services.replicas().as(call.reader()).posts(query, 1, NamedUser.NOBODY.callback(call, answer));
  }

  void getThread(UnaryCall<?, GetThreadResponse> call, GetThreadRequest request)
      throws InvalidInput {
    InputRules.checkIndex("index", request.getIndex());
    Viewer.check(services.rules(), request.getViewer());
    if (request.getWholeThread()) {
      whenResumed(call, request.getPageToken(), from -> readSlice(call, request, from));
    } else {
      pages.whenResumed(
          call,
          ResumeToken.THREAD,
          request.getPageToken(),
          from -> readThread(call, request, from));
    }
  }

  private void whenResumed(PendingCall call, String pageToken, Consumer<ThreadSlice.Position> then)
      throws InvalidInput {
    if (pageToken.isEmpty()) {
      readings.whenCurrent(
          call,
          () -> then.accept(new ThreadSlice.Position(0, 0, services.timeline().appliedIndex())));
      return;
    }
    ResumeToken.Place token = ResumeToken.WHOLE_THREAD.read("page_token", pageToken);
    long[] numbers = token.numbers();
    ThreadSlice.Position from =
        new ThreadSlice.Position(
            numbers[0], (int) Math.min(numbers[1], ThreadSlice.REPLIES_MAX), numbers[2]);
    readings.whenReached(
        call, token.field(), token.cluster(), from.asOf(), () -> then.accept(from));
  }

  private void readSlice(
      UnaryCall<?, GetThreadResponse> call, GetThreadRequest request, ThreadSlice.Position from) {
    findThread(
        call,
        request,
        (post, viewer) -> {
          Consumer<Lookup.Found> answer =
              found -> {
                ThreadSlice slice = ThreadSlice.of(post.getIndex(), from, found);
                GetThreadResponse.Builder page =
                    GetThreadResponse.newBuilder()
                        .addAllAncestors(slice.ancestors())
                        .addAllReplies(slice.replies());
                slice.next().map(this::token).ifPresent(page::setNextPageToken);
                if (request.getPageToken().isEmpty()) {
                  page.setPost(post);
                }
                reply(call, page, found, viewer);
              };
          Lookup lookup =
              ThreadSlice.ask(
                  new Lookup(services.timeline().appliedIndex()), post.getIndex(), from);
          services.replicas().as(viewer.reader(call)).lookup(lookup, call.callback(answer));
        });
  }

  private String token(ThreadSlice.Position next) {
    return ResumeToken.WHOLE_THREAD.of(
        services.timeline().cluster(), next.ancestor(), next.reply(), next.asOf());
  }

  /** Continues with the post of the request, unless older hosts know no threads. */
  private void findThread(
      UnaryCall<?, GetThreadResponse> call,
      GetThreadRequest request,
      BiConsumer<Post, Viewer> then) {
    find(
        call,
        request.getIndex(),
        request.getViewer(),
        (found, viewer) -> {
          Post post = found.toBuilder().clearBoost().build();
          if (services.hasConversations()) {
            then.accept(post, viewer);
          } else {
            call.reply(GetThreadResponse.newBuilder().setPost(post).build());
          }
        });
  }

  /**
   * @param behind only replies to the post behind this index
   */
  private void readThread(
      UnaryCall<?, GetThreadResponse> call, GetThreadRequest request, long behind) {
    boolean isFirst = request.getPageToken().isEmpty();
    findThread(
        call,
        request,
        (post, viewer) ->
            lookUp(
                call,
                post.getIndex(),
                behind,
                viewer,
                around ->
                    findReplies(
                        call,
                        post.getIndex(),
                        behind,
                        around,
                        replies ->
                            reply(call, page(post, isFirst, around, replies), around, viewer))));
  }

  private void lookUp(
      PendingCall call, long post, long behind, Viewer viewer, Consumer<Lookup.Found> then) {
    long asOf = services.timeline().appliedIndex();
    Lookup lookup =
        new Lookup(asOf)
            .command(post)
            .list(PostingKind.REPLIES.key(post))
            .part(behind, asOf, true, ThreadReplies.LOOKED_UP)
            .withThreads();
    services.replicas().as(viewer.reader(call)).lookup(lookup, call.callback(then));
  }

  /** Selects the replies of a page. If some are hidden, it must ask which of them are direct. */
  private void findReplies(
      PendingCall call, long post, long behind, Lookup.Found around, Consumer<ThreadReplies> then) {
    if (around.lists().get(0).stream()
        .allMatch(
            index -> around.commands().containsKey(index) || around.gaps().containsKey(index))) {
      then.accept(ThreadReplies.of(post, around, Set.of()));
      return;
    }
    long asOf = services.timeline().appliedIndex();
    Lookup lookup =
        new Lookup(asOf)
            .list(PostingKind.REPLIES.key(post))
            .part(behind, asOf, true, ThreadReplies.LOOKED_UP);
    Consumer<Lookup.Found> answer =
        direct -> then.accept(ThreadReplies.of(post, around, Set.copyOf(direct.lists().get(0))));
    services.replicas().as(call.reader()).lookup(lookup, call.callback(answer));
  }

  private GetThreadResponse.Builder page(
      Post post, boolean isFirst, Lookup.Found around, ThreadReplies replies) {
    GetThreadResponse.Builder page = GetThreadResponse.newBuilder().addAllReplies(replies.posts());
    if (isFirst) {
      page.addAllAncestors(ancestors(post.getIndex(), around)).setPost(post);
    }
    if (replies.next() >= 0) {
      page.setNextPageToken(ResumeToken.THREAD.of(services.timeline().cluster(), replies.next()));
    }
    return page;
  }

  /** Adds the gaps and the details of all posts to a page, and sends it. */
  private void reply(
      UnaryCall<?, GetThreadResponse> call,
      GetThreadResponse.Builder page,
      Lookup.Found around,
      Viewer viewer) {
    GetThreadResponse plain = page.build();
    List<Post> all = new ArrayList<>(plain.getAncestorsList());
    if (plain.hasPost()) {
      all.add(plain.getPost());
    }
    all.addAll(plain.getRepliesList());
    details.read(
        call,
        viewer,
        all,
        detailed -> {
          page.clearAncestors().clearReplies().addAllGaps(gaps(all, around));
          plain.getAncestorsList().forEach(ancestor -> page.addAncestors(detailed.apply(ancestor)));
          if (plain.hasPost()) {
            page.setPost(detailed.apply(plain.getPost()));
          }
          plain.getRepliesList().forEach(reply -> page.addReplies(detailed.apply(reply)));
          call.reply(page.build());
        });
  }

  /**
   * Returns the deleted replies that these posts answer, directly or through other deleted ones.
   */
  private static List<GetThreadResponse.Gap> gaps(List<Post> posts, Lookup.Found around) {
    Map<Long, GetThreadResponse.Gap> gaps = new TreeMap<>();
    for (Post post : posts) {
      long index = post.getReplyTo();
      while (around.gaps().containsKey(index) && !gaps.containsKey(index)) {
        long parent = around.gaps().get(index);
        gaps.put(
            index, GetThreadResponse.Gap.newBuilder().setIndex(index).setReplyTo(parent).build());
        index = parent;
      }
    }
    return List.copyOf(gaps.values());
  }

  /**
   * Returns the posts above. They are all posts with a lower index, because replies have higher
   * ones.
   */
  private static List<Post> ancestors(long post, Lookup.Found around) {
    List<Post> nearestFirst = new ArrayList<>();
    int bytes = 0;
    for (Map.Entry<Long, Command> command :
        around.commands().headMap(post, false).descendingMap().entrySet()) {
      if (bytes < PageSize.BYTES_MAX && command.getValue() instanceof Command.Post ancestor) {
        Post encoded = PostMapping.encode(new IndexedPost(command.getKey(), ancestor));
        nearestFirst.add(encoded);
        bytes += encoded.getSerializedSize();
      }
    }
    return Lists.reverse(nearestFirst);
  }
}
