package parley.timelineservice.query;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import parley.concurrent.Cancellation;
import parley.log.Command;
import parley.log.More;
import parley.log.PostingKind;
import parley.proto.store.LookupRequest;
import parley.proto.store.ThreadCursor;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Walks the threads of one {@link LookupQuery}, across deleted replies. A deleted reply that links
 * other posts is a <em>gap</em>.
 *
 * <p>The log keeps a deleted reply's parent either in the reply ({@link Command.Post#parent}) or in
 * its removal ({@link Command.RemovePost#parent}). If it has neither, the thread ends there, even
 * while this host's posting index still knows the parent: a host that copies the log later could
 * not show more. For one thread and one question.
 */
final class ThreadQuery {

  /**
   * The most steps of one walk that find no reply. A walk with a cursor then ends its page, and one
   * without leaves out the replies below further deleted ones.
   */
  private static final int IDLE_STEPS_MAX = 10_000;

  private static final int CHILDREN_AT_ONCE = 128;

  /** The most removals of replies from before format 7 that one question reads. */
  private static final int REMOVALS_MAX = 10_000;

  /** The most posts that one question reads to find the first posts of threads. */
  private static final int ANCESTORS_MAX = 10_000;

  /** A post on the path of the walk. */
  private static final class Node {
    final long index;
    final long parentIndex;
    final boolean isDeleted;
    final Deque<Node> nextChildren = new ArrayDeque<>();

    /** Where the children after {@link #nextChildren} are. */
    IndexRange unread;

    /** Null until the walk needs it, if an earlier page has reached this post. */
    Node parent;

    boolean isOnEarlierPage;

    Node(long index, long parentIndex, boolean isDeleted, IndexRange unread) {
      this.index = index;
      this.parentIndex = parentIndex;
      this.isDeleted = isDeleted;
      this.unread = unread;
    }
  }

  private final LookupRequest request;
  private final TimelineReads reads;
  private final Map<Long, Long> gaps = new TreeMap<>();
  private final Map<Long, List<Long>> removedReplies = new HashMap<>();
  private int removalsLeft = REMOVALS_MAX;
  private int idleSteps;
  private ThreadCursor next = ThreadCursor.getDefaultInstance();

  ThreadQuery(LookupRequest request, TimelineReads reads) {
    this.request = request;
    this.reads = reads;
  }

  /** Returns the parent of each gap that was found so far, by the gap's index. */
  Map<Long, Long> gaps() {
    return gaps;
  }

  /** Returns where the walk of {@link #below} continues; with index 0 if it is complete. */
  ThreadCursor next() {
    return next;
  }

  /**
   * Returns the replies and gaps below a post, depth first, from the request's cursor up to its
   * limit. With a cursor, the gaps above the last reply may exceed the limit.
   */
  List<Long> below(long post) {
    List<Long> thread = new ArrayList<>();
    ThreadCursor.Builder cursor = request.getThreadCursor().toBuilder();
    Node node = resume(post, cursor.getIndex() == 0 ? post : cursor.getIndex());
    if (node != null && cursor.getSkipsReplies()) {
      node = parent(post, node);
    }
    while (node != null && !(request.hasThreadCursor() && idleSteps >= IDLE_STEPS_MAX)) {
      Cancellation.check();
      Node child = nextChild(node);
      if (child == null) {
        cursor.setIndex(node.index).setSkipsReplies(true);
        node = parent(post, node);
        continue;
      }
      if (child.isDeleted) {
        idleSteps++;
      } else if (thread.size() < request.getLimit()) {
        thread.addAll(newGapsAbove(post, child));
        thread.add(child.index);
      } else {
        break;
      }
      cursor.setIndex(child.index).setSkipsReplies(false);
      node = child;
    }
    next = node == null ? ThreadCursor.getDefaultInstance() : cursor.build();
    return request.hasThreadCursor()
        ? thread
        : thread.subList(0, Math.min(thread.size(), request.getLimit()));
  }

  /** Reads a node on the path from a post to the cursor; null for an index that cannot be there. */
  private Node resume(long post, long index) {
    if (index == post) {
      return new Node(post, 0, false, IndexRange.of(request));
    }
    if (index < post || index > reads.appliedIndex()) {
      return null;
    }
    idleSteps++;
    List<TimelineReads.IndexedEntry> found = reads.commands(new TreeSet<>(List.of(index)));
    long parent =
        found.isEmpty()
            ? parentOfDeleted(index)
            : LookupQuery.answered(found.get(0).entry().command());
    Node node = new Node(index, parent, found.isEmpty(), IndexRange.of(request));
    node.isOnEarlierPage = true;
    return node;
  }

  /** Returns null above the post. It reads the path lazily, so a deep cursor costs no more. */
  private Node parent(long post, Node node) {
    if (node.parent == null && node.index != post) {
      node.parent = resume(post, node.parentIndex);
      if (node.parent != null) {
        node.parent.unread = node.parent.unread.after(node.index);
      }
    }
    return node.parent;
  }

  /**
   * A deleted reply is listed only before its first remaining descendant, so most are never listed.
   */
  private Deque<Long> newGapsAbove(long post, Node reply) {
    Deque<Long> above = new ArrayDeque<>();
    for (Node gap = reply.parent;
        gap != null
            && gap.isDeleted
            && !gaps.containsKey(gap.index)
            && gaps.size() < IDLE_STEPS_MAX;
        gap = parent(post, gap)) {
      gaps.put(gap.index, gap.parentIndex);
      if (!gap.isOnEarlierPage) {
        above.addFirst(gap.index);
      }
    }
    return above;
  }

  /** Returns the next reply to a post, which may be deleted; null after the last one. */
  private Node nextChild(Node post) {
    if (post.nextChildren.isEmpty() && !post.unread.isEmpty()) {
      readChildren(post);
    }
    return post.nextChildren.poll();
  }

  private void readChildren(Node post) {
    // Remaining replies first: one that is deleted between the two reads then appears in both.
    List<Long> remaining =
        post.unread.list(reads, PostingKind.REPLIES.key(post.index), CHILDREN_AT_ONCE);
    IndexRange covered = coveredBy(remaining, post.unread);
    Map<Long, Boolean> isDeleted = new TreeMap<>(covered.order());
    remaining.forEach(index -> isDeleted.put(index, false));
    if (idleSteps < IDLE_STEPS_MAX) {
      List<Long> deleted =
          covered.list(reads, PostingKind.DELETED_REPLIES.key(post.index), CHILDREN_AT_ONCE);
      covered = coveredBy(deleted, covered);
      deleted.forEach(index -> isDeleted.put(index, true));
      removedReplies
          .computeIfAbsent(post.index, this::readRemovals)
          .forEach(index -> isDeleted.put(index, true));
    }
    for (Map.Entry<Long, Boolean> reply : isDeleted.entrySet()) {
      if (covered.contains(reply.getKey())) {
        Node child = new Node(reply.getKey(), post.index, reply.getValue(), IndexRange.of(request));
        child.parent = post;
        post.nextChildren.add(child);
      }
    }
    post.unread = post.unread.after(covered.last());
  }

  /** Returns the part of a range of which a batch has all indexes. */
  private static IndexRange coveredBy(List<Long> batch, IndexRange range) {
    return batch.size() < CHILDREN_AT_ONCE ? range : range.through(batch.get(batch.size() - 1));
  }

  /** Returns the deleted replies to a post whose parent only their removal names. */
  private List<Long> readRemovals(long post) {
    List<Long> deleted = new ArrayList<>();
    for (long index :
        IndexRange.of(request).list(reads, PostingKind.REPLY_REMOVALS.key(post), removalsLeft)) {
      removalsLeft--;
      Command.RemovePost removal = (Command.RemovePost) reads.withoutTexts(index).command();
      if (removal.parent() == post) {
        deleted.add(removal.index());
      }
    }
    return deleted;
  }

  /** Returns the parents of those of these posts that are deleted, and notes these as gaps. */
  SortedSet<Long> aboveDeleted(SortedSet<Long> posts) {
    SortedSet<Long> deleted = new TreeSet<>(posts.subSet(1L, reads.appliedIndex() + 1));
    reads.commands(deleted).forEach(remaining -> deleted.remove(remaining.index()));
    SortedSet<Long> parents = new TreeSet<>();
    for (long post : deleted) {
      long parent = parentOfDeleted(post);
      if (parent != 0) {
        gaps.put(post, parent);
        parents.add(parent);
      }
    }
    return parents;
  }

  /** Returns the first post of the thread, for each of these commands that is a reply. */
  Map<Long, Long> roots(SortedSet<Long> indexes) {
    Map<Long, Long> parents = new TreeMap<>();
    SortedSet<Long> level = indexes;
    while (!level.isEmpty() && parents.size() < ANCESTORS_MAX) {
      Cancellation.check();
      for (TimelineReads.IndexedEntry found : reads.commands(level)) {
        parents.put(
            found.index(),
            found.entry().command() instanceof Command.Post post
                ? More.decode(post.more()).highestAncestor()
                : 0L);
      }
      SortedSet<Long> above = new TreeSet<>();
      level.forEach(post -> above.add(parents.computeIfAbsent(post, this::parentOfDeleted)));
      above.removeIf(post -> post == 0 || parents.containsKey(post));
      level = above;
    }
    // A parent has a lower index, so its root is known first.
    Map<Long, Long> roots = new HashMap<>();
    parents.forEach((post, parent) -> roots.put(post, parent == 0 ? post : roots.get(parent)));
    roots
        .entrySet()
        .removeIf(root ->
            root.getValue() == null
                || root.getValue().equals(root.getKey())
                || !indexes.contains(root.getKey()));
    return roots;
  }

  private long parentOfDeleted(long post) {
    if (reads.withoutTexts(post).command() instanceof Command.RemovedPost removed
        && removed.parent() != 0) {
      return removed.parent();
    }
    long[] key = {PostingKind.REPLY_REMOVALS.key(post)};
    for (long index :
        reads
            .lists(new TimelineReads.Lists(key, 0, request.getUpToIndex(), removalsLeft, true))
            .get(0)) {
      removalsLeft--;
      if (reads.withoutTexts(index).command() instanceof Command.RemovePost removal
          && removal.index() == post) {
        return removal.parent();
      }
    }
    return 0;
  }
}
