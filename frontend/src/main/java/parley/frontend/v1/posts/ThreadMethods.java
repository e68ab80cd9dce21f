package parley.frontend.v1.posts;

import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import parley.frontend.call.InputRules;
import parley.frontend.replicas.FoundPosts;
import parley.frontend.replicas.IndexedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostQuery;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.PostingKind;
import parley.proto.v1.GetPostRequest;
import parley.proto.v1.GetThreadRequest;
import parley.proto.v1.GetThreadResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/** Answers GetPost and GetThread: one post, and the conversation around it. */
public record ThreadMethods(Pages pages) {
  public static final List<Rpc<ThreadMethods>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getGetPostMethod(), "GET /v1/posts/{index}", ThreadMethods::getPost),
          Rpc.of(
              ParleyGrpc.getGetThreadMethod(),
              "GET /v1/posts/{index}/thread",
              ThreadMethods::getThread));

  private static final PostQuery.Filter WITH_BOOSTS = PostQuery.Filter.of(true, false, false);

  private static final int WHOLE_THREAD_PAGE = 256;

  private Post getPost(Call call, GetPostRequest request) {
    InputRules.checkIndex("index", request.getIndex());
    Viewer.check(call.rules(), request.getViewer());
    call.sync();
    Post post = find(call, request.getIndex());
    return pages.detailed(call, Viewer.find(call, request.getViewer()), List.of(post)).get(0);
  }

  /** Returns the post at this index, or the post that is boosted there. */
  private static Post find(Call call, long index) {
    if (index <= call.asOf()) {
      var query = new PostQuery(new PostQuery.Everybody(), index - 1, index, false, WITH_BOOSTS);
      FoundPosts found = call.ask(call.reader(), (replica, then) -> replica.posts(query, 1, then));
      if (!found.posts().isEmpty()) {
        return PostMapping.encode(found.posts().get(0));
      }
    }
    if (index <= call.asOf()
        && call.caller().readsGroups()
        && call.knows(EntryCodec.GROUP_FORMAT)) {
      Lookup.Found found = call.lookUp(call.reader(), new Lookup(call.asOf()).command(index));
      if (found.commands().get(index) instanceof Command.Post post) {
        return PostMapping.encode(new IndexedPost(index, post, found.group(index)));
      }
    }
    throw CallError.noPost("index", index);
  }

  private GetThreadResponse getThread(Call call, GetThreadRequest request) {
    InputRules.checkIndex("index", request.getIndex());
    Viewer.check(call.rules(), request.getViewer());
    String token = request.getPageToken();
    int size = pageSize(request);
    boolean isSliced =
        request.getWholeThread()
            || (token.isEmpty()
                ? request.getPageSize() > 0
                : ResumeToken.WHOLE_THREAD.isKindOf(token));
    ThreadSlice.Position from = isSliced ? ThreadSlice.Position.resume(call, token) : null;
    long after = from == null ? pages.resume(call, ResumeToken.THREAD, token) : 0;
    Post post = find(call, request.getIndex()).toBuilder().clearBoost().build();
    Viewer viewer = Viewer.find(call, request.getViewer());
    GetThreadResponse.Builder page = GetThreadResponse.newBuilder();
    if (!call.services().hasConversations()) {
      return page.setPost(post).build();
    }
    if (token.isEmpty()) {
      page.setPost(post);
    }
    Lookup.Found around =
        from == null
            ? addBranches(call, viewer, post.getIndex(), after, page)
            : addSlice(call, viewer, post.getIndex(), from, size, request.getWholeThread(), page);
    List<Post.Builder> posts = new ArrayList<>(page.getAncestorsBuilderList());
    if (page.hasPost()) {
      posts.add(page.getPostBuilder());
    }
    posts.addAll(page.getRepliesBuilderList());
    List<Post> plain = posts.stream().map(Post.Builder::build).toList();
    Iterator<Post> detailed = pages.detailed(call, viewer, plain).iterator();
    posts.forEach(each -> each.clear().mergeFrom(detailed.next()));
    return page.addAllGaps(gaps(plain, around)).build();
  }

  private static int pageSize(GetThreadRequest request) {
    if (request.getPageSize() != 0) {
      return PageSize.of(request.getPageSize());
    }
    return request.getWholeThread() ? WHOLE_THREAD_PAGE : PageSize.MAX;
  }

  private static Lookup.Found addSlice(
      Call call,
      Viewer viewer,
      long post,
      ThreadSlice.Position from,
      int size,
      boolean pagesAncestors,
      GetThreadResponse.Builder page) {
    Lookup.Found found =
        call.lookUp(
            viewer.reader(call), ThreadSlice.ask(new Lookup(call.asOf()), post, from, size));
    ThreadSlice slice =
        pagesAncestors
            ? ThreadSlice.of(post, from, size, found)
            : ThreadSlice.replies(post, from, size, found, PageSize.BYTES_MAX);
    page.addAllAncestors(pagesAncestors ? slice.ancestors() : ancestors(post, found))
        .addAllReplies(slice.replies());
    slice.next().ifPresent(next -> page.setNextPageToken(next.token(call.cluster())));
    return found;
  }

  /** Adds the direct replies after an index, each with the replies below it. */
  private static Lookup.Found addBranches(
      Call call, Viewer viewer, long post, long after, GetThreadResponse.Builder page) {
    Lookup.Found around =
        call.lookUp(viewer.reader(call), replies(call, post, after).command(post).withThreads());
    Set<Long> direct = new HashSet<>();
    if (!Sets.union(around.commands().keySet(), around.gaps().keySet())
        .containsAll(around.lists().get(0))) {
      // The answer does not tell which of the hidden replies are direct.
      direct.addAll(call.lookUp(call.reader(), replies(call, post, after)).lists().get(0));
    }
    ThreadReplies replies = ThreadReplies.of(post, around, direct);
    page.addAllReplies(replies.posts());
    if (page.hasPost()) {
      page.addAllAncestors(ancestors(post, around));
    }
    if (replies.cutAfter() > 0) {
      var cursor =
          new Lookup.ThreadCursor(around.lists().get(0).get(replies.cutAfter() - 1), false);
      // Only the first page knows how many replies precede the cursor.
      int count = after == 0 ? replies.cutAfter() : ThreadSlice.COUNTED_MAX;
      page.setNextPageToken(
          new ThreadSlice.Position(post, count, call.asOf(), cursor).token(call.cluster()));
    } else if (replies.next() >= 0) {
      page.setNextPageToken(ResumeToken.THREAD.of(call.cluster(), replies.next()));
    }
    return around;
  }

  private static Lookup replies(Call call, long post, long after) {
    return new Lookup(call.asOf())
        .list(PostingKind.REPLIES.key(post))
        .part(after, call.asOf(), true, ThreadReplies.LOOKED_UP);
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
        Post encoded =
            PostMapping.encode(
                new IndexedPost(command.getKey(), ancestor, around.group(command.getKey())));
        nearestFirst.add(encoded);
        bytes += encoded.getSerializedSize();
      }
    }
    return Lists.reverse(nearestFirst);
  }
}
