package parley.frontend.v1.pages;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.IndexedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PublicProfile;
import parley.log.Command;
import parley.proto.v1.Post;

/**
 * Reads the posts that the replies of a page answer, with the same few replica calls for any page.
 * Owned by the loop.
 */
record ParentPosts(FrontendServices services, PostDetails details) {
  /** This many posts of any length fit into one response. */
  private static final int PARENTS_MAX = 100;

  void read(PendingCall call, Viewer viewer, List<Post> page, Consumer<List<Post>> then) {
    List<Long> indexes = missingParents(page);
    if (indexes.isEmpty()) {
      then.accept(List.of());
      return;
    }
    Lookup lookup = new Lookup(services.timeline().appliedIndex());
    indexes.forEach(lookup::command);
    Consumer<List<Post>> addDetails =
        posts ->
            details.read(
                call,
                viewer,
                posts,
                detailed -> then.accept(posts.stream().map(detailed).toList()));
    Consumer<Lookup.Found> onAnswer =
        found -> withoutMuted(call, viewer, posts(indexes, found), addDetails);
    services.replicas().as(viewer.reader(call)).lookup(lookup, call.callback(onAnswer));
  }

  private static List<Long> missingParents(List<Post> page) {
    Set<Long> present = new HashSet<>();
    page.forEach(post -> present.add(post.getIndex()));
    return page.stream()
        .filter(post -> post.getReplyTo() != 0 && !post.hasBoost())
        .map(Post::getReplyTo)
        .filter(index -> !present.contains(index))
        .distinct()
        .limit(PARENTS_MAX)
        .toList();
  }

  private static List<Post> posts(List<Long> indexes, Lookup.Found found) {
    List<Post> posts = new ArrayList<>();
    for (long index : indexes) {
      if (found.commands().get(index) instanceof Command.Post post) {
        posts.add(PostMapping.encode(new IndexedPost(index, post, found.group(index))));
      }
    }
    return posts;
  }

  /** A lookup by index also finds the posts of muted users. */
  private void withoutMuted(
      PendingCall call, Viewer viewer, List<Post> posts, Consumer<List<Post>> then) {
    if (posts.isEmpty() || !viewer.mayActAs()) {
      then.accept(posts);
      return;
    }
    List<String> authors = posts.stream().map(Post::getAuthor).distinct().toList();
    Consumer<List<PublicProfile>> onAnswer =
        profiles -> {
          List<String> muted =
              profiles.stream()
                  .filter(PublicProfile::mutedByViewer)
                  .map(PublicProfile::name)
                  .toList();
          then.accept(posts.stream().filter(post -> !muted.contains(post.getAuthor())).toList());
        };
    long asOf = services.timeline().appliedIndex();
    services
        .replicas()
        .as(call.reader())
        .profiles(authors, List.of(), viewer.name(), asOf, call.callback(onAnswer));
  }
}
