package parley.frontend.v1.pages;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Query;
import parley.frontend.v1.personal.PersonalRules;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.proto.v1.Post;

/**
 * Marks posts with a viewer's pins, filter matches and thread mutes. These come from the cached
 * {@link PersonalRules}, so only a viewer with muted threads needs a question. Owned by the loop.
 */
record ViewerMarks(PersonalRulesCache personal) {

  private static final int ROOTS_AT_ONCE = 1_024;

  /** Reads a function that marks any of these posts. */
  Query<UnaryOperator<Post>> of(Viewer viewer, List<Post> posts) {
    return viewer.mayActAs()
        ? pins(viewer, posts)
            .flatMap(
                pins -> personal.of(viewer.name()).flatMap(rules -> marker(pins, rules, posts)))
        : Query.answered(UnaryOperator.identity());
  }

  /** Reads the pins of the viewer and of the posts' groups, which are usually cached. */
  private Query<Set<Long>> pins(Viewer viewer, List<Post> posts) {
    Set<String> owners = Sets.newHashSet(viewer.name());
    posts.forEach(post -> owners.add(post.getGroup()));
    owners.remove("");

    Query<Iterable<Long>> all = Query.answered(List.of());
    for (String owner : owners) {
      all = all.and(personal.of(owner).map(PersonalRules::pins), Iterables::concat);
    }
    return all.map(Sets::newHashSet);
  }

  private static Query<UnaryOperator<Post>> marker(
      Set<Long> pins, PersonalRules rules, List<Post> posts) {
    List<Long> replies =
        rules.hasMutedThreads()
            ? posts.stream().filter(post -> post.getReplyTo() != 0).map(Post::getIndex).toList()
            : List.of();
    Map<Long, Long> roots = new HashMap<>();
    Query<UnaryOperator<Post>> marker =
        Query.answered(post -> {
          long index = post.getIndex();
          Post own = pins.contains(index) ? post.toBuilder().setPinned(true).build() : post;
          return rules.mark(own, roots.getOrDefault(index, index));
        });
    for (List<Long> some : Lists.partition(replies, ROOTS_AT_ONCE)) {
      Lookup lookup = new Lookup().commands(some).withRoots();
      marker =
          marker.and(
              lookup,
              (mark, found) -> {
                roots.putAll(found.reply().getRootsMap());
                return mark;
              });
    }
    return marker;
  }
}
