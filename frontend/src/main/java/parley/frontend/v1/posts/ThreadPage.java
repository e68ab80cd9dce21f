package parley.frontend.v1.posts;

import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.PostDetails;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.Call;
import parley.log.PostingKind;
import parley.proto.store.ThreadCursor;
import parley.proto.v1.GetThreadResponse;
import parley.proto.v1.Post;

/** Reads one page of a thread, and makes the response. Use it once, in a handler. */
final class ThreadPage {
  private final Call call;
  private final Viewer viewer;
  private final PostDetails details;
  private final long post;
  private final boolean isFirst;
  private List<Post> ancestors = List.of();
  private List<Post> replies;
  private Map<Long, Long> gaps;
  private String nextToken = "";

  ThreadPage(Call call, Viewer viewer, PostDetails details, long post, boolean isFirst) {
    this.call = call;
    this.viewer = viewer;
    this.details = details;
    this.post = post;
    this.isFirst = isFirst;
  }

  PostDetails details() {
    return details;
  }

  private Lookup.Found lookUp(Lookup lookup) {
    Lookup.Found found = details.lookUp(call, viewer.reader(call), lookup.openEnded(isFirst));
    gaps = found.reply().getGapsMap();
    return found;
  }

  ThreadPage withSlice(ThreadSlice.Position from, int size, boolean pagesAncestors) {
    Lookup.Found found = lookUp(ThreadSlice.ask(post, from, size, call.asOf()));
    ThreadSlice slice =
        pagesAncestors
            ? ThreadSlice.of(post, from, found.reply(), details.posts())
            : ThreadSlice.replies(post, from, found.reply(), details.posts(), PageSize.BYTES_MAX);
    ancestors = pagesAncestors ? slice.ancestors() : nearestAncestors();
    replies = slice.replies();
    nextToken = slice.next().map(next -> next.token(call)).orElse("");
    return this;
  }

  /** Reads the direct replies after an index, each with the replies below it. */
  ThreadPage withBranches(long after) {
    Lookup.Found around = lookUp(directReplies(after).command(post).withThreads());
    List<Long> order = around.lists().get(0);
    Set<Long> direct = new HashSet<>();
    if (!Sets.union(details.posts().keySet(), gaps.keySet()).containsAll(order)) {
      // The answer does not tell which of the hidden replies are direct.
      direct.addAll(call.ask(directReplies(after)).lists().get(0));
    }
    ThreadReplies branches = ThreadReplies.of(post, around.reply(), details.posts(), direct);
    replies = branches.posts();
    ancestors = isFirst ? nearestAncestors() : List.of();
    if (branches.cutAfter() > 0) {
      ThreadCursor cursor = ThreadSlice.after(order.get(branches.cutAfter() - 1));
      nextToken = new ThreadSlice.Position(post, cursor).token(call);
    } else if (branches.next() >= 0) {
      nextToken = ResumeToken.THREAD.of(call.cluster(), branches.next());
    }
    return this;
  }

  private Lookup directReplies(long after) {
    return new Lookup()
        .list(PostingKind.REPLIES.key(post))
        .part(after, call.asOf(), true, ThreadReplies.LOOKED_UP);
  }

  /** Replies have higher indexes than the post, so all lower ones are its ancestors. */
  private List<Post> nearestAncestors() {
    List<Post> nearestFirst = new ArrayList<>();
    int bytes = 0;
    for (Post ancestor : details.posts().headMap(post, false).descendingMap().values()) {
      if (bytes < PageSize.BYTES_MAX) {
        nearestFirst.add(ancestor);
        bytes += ancestor.getSerializedSize();
      }
    }
    return Lists.reverse(nearestFirst);
  }

  GetThreadResponse response(Post opened) {
    List<Post> shown = new ArrayList<>(ancestors);
    if (isFirst) {
      shown.add(opened);
    }
    shown.addAll(replies);
    List<Post> detailed = details.complete(call, shown);
    GetThreadResponse.Builder page = GetThreadResponse.newBuilder();
    if (isFirst) {
      page.setPost(detailed.get(ancestors.size()));
    }
    return page.addAllAncestors(detailed.subList(0, ancestors.size()))
        .addAllReplies(detailed.subList(shown.size() - replies.size(), shown.size()))
        .addAllGaps(gapsAbove(shown))
        .addAllUsers(details.users())
        .setNextPageToken(nextToken)
        .build();
  }

  /**
   * Returns the deleted replies that these posts answer, directly or through other deleted ones.
   */
  private Collection<GetThreadResponse.Gap> gapsAbove(List<Post> posts) {
    Map<Long, GetThreadResponse.Gap> found = new TreeMap<>();
    for (Post reply : posts) {
      long index = reply.getReplyTo();
      while (gaps.containsKey(index) && !found.containsKey(index)) {
        long parent = gaps.get(index);
        found.put(
            index, GetThreadResponse.Gap.newBuilder().setIndex(index).setReplyTo(parent).build());
        index = parent;
      }
    }
    return found.values();
  }
}
