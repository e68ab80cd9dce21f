package parley.timelineservice.query;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import parley.log.Command;
import parley.log.PostingKind;
import parley.proto.store.LookupRequest;
import parley.timelineservice.state.TimelineReads;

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
   * The most deleted replies that one question looks at. Replies below further ones are left out.
   */
  private static final int DELETED_MAX = 10_000;

  /** The most posts that one question reads to find the first posts of threads. */
  private static final int ANCESTORS_MAX = 10_000;

  /** A post, and the one that it answers; null for the post at which the walk begins. */
  private record Node(long index, boolean isDeleted, Node parent) {}

  private final LookupRequest request;
  private final TimelineReads reads;
  private final Map<Long, Long> gaps = new TreeMap<>();
  private int deletedLeft = DELETED_MAX;

  ThreadQuery(LookupRequest request, TimelineReads reads) {
    this.request = request;
    this.reads = reads;
  }

  /** Returns the parent of each gap that was found so far, by the gap's index. */
  Map<Long, Long> gaps() {
    return gaps;
  }

  /** Returns the replies and gaps below a post, depth first, up to the request's limit. */
  List<Long> below(long post) {
    List<Long> thread = new ArrayList<>();
    Deque<Node> next = new ArrayDeque<>(children(new Node(post, false, null), request.getLimit()));
    while (!next.isEmpty() && thread.size() < request.getLimit()) {
      Node node = next.remove();
      if (!node.isDeleted()) {
        thread.addAll(newGapsAbove(node));
        thread.add(node.index());
      }
      List<Node> children = children(node, request.getLimit() - thread.size());
      for (int i = children.size() - 1; i >= 0; i--) {
        next.addFirst(children.get(i));
      }
    }
    return thread.subList(0, Math.min(thread.size(), request.getLimit()));
  }

  /**
   * A deleted reply is listed only before its first remaining descendant, so most are never listed.
   */
  private Deque<Long> newGapsAbove(Node reply) {
    Deque<Long> above = new ArrayDeque<>();
    for (Node gap = reply.parent();
        gap.isDeleted() && !gaps.containsKey(gap.index());
        gap = gap.parent()) {
      gaps.put(gap.index(), gap.parent().index());
      above.addFirst(gap.index());
    }
    return above;
  }

  /**
   * Returns up to {@code limit} remaining replies to a post, and the deleted ones, in the request's
   * order.
   */
  private List<Node> children(Node post, int limit) {
    if (limit <= 0) {
      return List.of();
    }
    // Remaining replies first: one that is deleted between the two reads then appears in both.
    List<Long> remaining = list(PostingKind.REPLIES, post.index(), limit);
    Comparator<Long> order =
        request.getOldest() ? Comparator.naturalOrder() : Comparator.reverseOrder();
    Map<Long, Node> children = new TreeMap<>(order);
    remaining.forEach(index -> children.put(index, new Node(index, false, post)));
    deletedReplies(post.index()).forEach(index -> children.put(index, new Node(index, true, post)));
    return List.copyOf(children.values());
  }

  private List<Long> deletedReplies(long post) {
    List<Long> deleted = new ArrayList<>(list(PostingKind.DELETED_REPLIES, post, deletedLeft));
    deletedLeft -= deleted.size();
    for (long index : list(PostingKind.REPLY_REMOVALS, post, deletedLeft)) {
      deletedLeft--;
      Command.RemovePost removal = (Command.RemovePost) reads.withoutTexts(index).command();
      if (removal.parent() == post && removal.index() > request.getBehindIndex()) {
        deleted.add(removal.index());
      }
    }
    return deleted;
  }

  private List<Long> list(PostingKind kind, long post, int limit) {
    long[] key = {kind.key(post)};
    return reads
        .lists(
            new TimelineReads.Lists(
                key, request.getBehindIndex(), request.getUpToIndex(), limit, request.getOldest()))
        .get(0);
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
      for (TimelineReads.IndexedEntry found : reads.commands(level)) {
        parents.put(found.index(), LookupQuery.answered(found.entry().command()));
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
        .removeIf(
            root ->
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
            .lists(new TimelineReads.Lists(key, 0, request.getUpToIndex(), deletedLeft, true))
            .get(0)) {
      deletedLeft--;
      if (reads.withoutTexts(index).command() instanceof Command.RemovePost removal
          && removal.index() == post) {
        return removal.parent();
      }
    }
    return 0;
  }
}
