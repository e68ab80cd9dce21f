package parley.frontend.v1.pages;

import com.google.common.collect.Lists;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.proto.v1.Post;

/**
 * Marks posts with a viewer's pins, filter matches and thread mutes. These come from the cached
 * {@link PersonalRules}, so only a viewer with muted threads needs a question. Owned by the loop.
 */
record ViewerMarks(FrontendServices services, PersonalRulesCache personal) {
  private static final int ROOTS_AT_ONCE = 1_024;

  /** Continues with a function that marks any of these posts. */
  void read(PendingCall call, Viewer viewer, List<Post> posts, Consumer<UnaryOperator<Post>> then) {
    if (!viewer.mayActAs()) {
      then.accept(UnaryOperator.identity());
      return;
    }
    readPins(
        call,
        viewer,
        posts,
        pins ->
            readRules(
                call,
                viewer,
                posts,
                marked ->
                    then.accept(
                        pins.isEmpty()
                            ? marked
                            : post ->
                                marked.apply(
                                    pins.contains(post.getIndex())
                                        ? post.toBuilder().setPinned(true).build()
                                        : post))));
  }

  /** Continues with the pins of the viewer and of the posts' groups, which are usually cached. */
  private void readPins(
      PendingCall call, Viewer viewer, List<Post> posts, Consumer<Set<Long>> then) {
    Set<String> unread = new HashSet<>();
    unread.add(viewer.name());
    posts.forEach(post -> unread.add(post.getGroup()));
    unread.remove("");
    Set<Long> pins = new HashSet<>();
    for (String owner : List.copyOf(unread)) {
      personal.read(
          owner,
          call::isPending,
          rules -> {
            pins.addAll(rules.pins());
            unread.remove(owner);
            if (unread.isEmpty()) {
              then.accept(pins);
            }
          });
    }
  }

  private void readRules(
      PendingCall call, Viewer viewer, List<Post> posts, Consumer<UnaryOperator<Post>> then) {
    personal.read(
        viewer.name(),
        call::isPending,
        rules -> {
          if (rules.hasMutedThreads()) {
            List<Long> replies =
                posts.stream().filter(post -> post.getReplyTo() != 0).map(Post::getIndex).toList();
            Map<Long, Long> roots = new HashMap<>();
            readRoots(
                call,
                Lists.partition(replies, ROOTS_AT_ONCE).iterator(),
                roots,
                () ->
                    then.accept(
                        post ->
                            rules.mark(
                                post, roots.getOrDefault(post.getIndex(), post.getIndex()))));
          } else {
            then.accept(
                rules.hasFilters() ? post -> rules.mark(post, 0) : UnaryOperator.identity());
          }
        });
  }

  private void readRoots(
      PendingCall call, Iterator<List<Long>> replies, Map<Long, Long> roots, Runnable then) {
    if (!replies.hasNext()) {
      then.run();
      return;
    }
    call.ask(
        call.reader(),
        new Lookup().commands(replies.next()).withRoots(),
        found -> {
          roots.putAll(found.reply().getRootsMap());
          readRoots(call, replies, roots, then);
        });
  }
}
