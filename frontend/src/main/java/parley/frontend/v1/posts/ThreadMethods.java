package parley.frontend.v1.posts;

import java.util.List;
import java.util.function.LongFunction;
import parley.frontend.call.InputRules;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostDetails;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.Rpc;
import parley.log.TokenScope;
import parley.proto.v1.BatchGetPostsRequest;
import parley.proto.v1.BatchGetPostsResponse;
import parley.proto.v1.GetPostRequest;
import parley.proto.v1.GetThreadRequest;
import parley.proto.v1.GetThreadResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/** Answers GetPost, BatchGetPosts and GetThread: single posts, and the conversation around one. */
public record ThreadMethods(Pages pages) {
  public static final List<Rpc<ThreadMethods>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getGetPostMethod(), "GET /v1/posts/{index}", ThreadMethods::getPost)
              .needs(TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getBatchGetPostsMethod(),
                  "GET /v1/posts:batchGet",
                  ThreadMethods::batchGet)
              .needs(TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getGetThreadMethod(),
                  "GET /v1/posts/{index}/thread",
                  ThreadMethods::getThread)
              .needs(TokenScope.READ_STATUSES));

  /** This many posts of any length fit into one answer of a replica. */
  private static final int BATCH_MAX = 100;

  private static final int WHOLE_THREAD_PAGE = 256;

  private Post getPost(Call call, GetPostRequest request) {
    InputRules.checkIndex("index", request.getIndex());
    PostDetails details = details(call, request.getViewer());
    return details.complete(call, List.of(find(call, details, request.getIndex()))).get(0);
  }

  private BatchGetPostsResponse batchGet(Call call, BatchGetPostsRequest request) {
    InputRules.checkCount("indexes", request.getIndexesCount(), BATCH_MAX, "posts", "per call");
    request.getIndexesList().forEach(index -> InputRules.checkIndex("indexes", index));
    PostDetails details = details(call, request.getViewer()).withUsers(request.getWithUsers());
    List<Post> posts = details.complete(call, find(call, details, request.getIndexesList()));
    return BatchGetPostsResponse.newBuilder()
        .addAllPosts(posts)
        .addAllUsers(posts.isEmpty() ? List.of() : details.users())
        .build();
  }

  private PostDetails details(Call call, String viewer) {
    call.rules().checkAskedIfAny("viewer", viewer);
    call.sync();
    return pages.details(call, Viewer.find(call, viewer));
  }

  /** Returns the post at this index, or the post that is boosted there. */
  private static Post find(Call call, PostDetails details, long index) {
    return find(call, details, List.of(index)).stream()
        .findFirst()
        .orElseThrow(() -> CallError.noPost("index", index));
  }

  private static List<Post> find(Call call, PostDetails details, List<Long> indexes) {
    Lookup.Found found = details.lookUp(call, call.reader(), new Lookup().commands(indexes));
    return indexes.stream().flatMap(index -> details.postAt(index, found).stream()).toList();
  }

  private GetThreadResponse getThread(Call call, GetThreadRequest request) {
    long index = request.getIndex();
    InputRules.checkIndex("index", index);
    call.rules().checkAskedIfAny("viewer", request.getViewer());
    String token = request.getPageToken();
    int size = pageSize(request);
    boolean isSliced =
        request.getWholeThread()
            || (token.isEmpty()
                ? request.getPageSize() > 0
                : ResumeToken.WHOLE_THREAD.isKindOf(token));
    ThreadSlice.Position from = isSliced ? ThreadSlice.Position.resume(call, token) : null;
    long after = from == null ? pages.resume(call, ResumeToken.THREAD, token) : 0;
    Viewer viewer = Viewer.find(call, request.getViewer());
    LongFunction<ThreadPage> read =
        post -> {
          ThreadPage page =
              new ThreadPage(
                  call,
                  viewer,
                  pages.details(call, viewer).withUsers(request.getWithUsers()),
                  post,
                  token.isEmpty());
          return from == null
              ? page.withBranches(after)
              : page.withSlice(from, size, request.getWholeThread());
        };
    // A first page brings the post itself. Only a boost, or a post that it lacks, needs two
    // questions.
    ThreadPage page = token.isEmpty() && index <= call.asOf() ? read.apply(index) : null;
    Post post = page == null ? null : page.details().posts().get(index);
    if (post == null) {
      post = find(call, pages.details(call, viewer), index).toBuilder().clearBoost().build();
      page = read.apply(post.getIndex());
    }
    return page.response(post);
  }

  private static int pageSize(GetThreadRequest request) {
    if (request.getPageSize() != 0) {
      return PageSize.of(request.getPageSize());
    }
    return request.getWholeThread() ? WHOLE_THREAD_PAGE : PageSize.MAX;
  }
}
