package parley.frontend.v1.pages;

import com.google.common.collect.Lists;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.PendingCall;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.IndexedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PollResults;
import parley.frontend.replicas.PostViews;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ReplicaCallback;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.log.Command;
import parley.proto.v1.Post;

/**
 * Reads an edited post for many live streams in one replica call. The replica decides for each user
 * whether the post is shown, and with which reactions and votes. Each post has one call in flight,
 * and streams that ask meanwhile share the next one. Nothing is cached. Owned by the loop.
 */
public final class EditedPostReader {
  private static final int READERS_MAX = 1_024;

  /** The outcome for one user. */
  public sealed interface Result {}

  /**
   * The post as GetPost shows it to the user, before {@link PersonalRules#mark}.
   *
   * @param root the first post of its thread
   */
  public record Shown(Post post, long root, boolean followsAuthor) implements Result {}

  /** Why there is no post. */
  public enum Absent implements Result {
    /** It is deleted, or the user may not read it or has muted its author. */
    HIDDEN,
    /** The replica's release cannot read for many users. */
    UNSUPPORTED
  }

  private record Waiter(PendingCall call, String user, Consumer<Result> then) {}

  private final FrontendLoop loop;
  private final FrontendServices services;
  private final PersonalRulesCache personal;

  /** Has a queue, perhaps an empty one, for each post that is being read. */
  private final Map<Long, Queue<Waiter>> waiting = new HashMap<>();

  public EditedPostReader(
      FrontendLoop loop, FrontendServices services, PersonalRulesCache personal) {
    this.loop = loop;
    this.services = services;
    this.personal = personal;
  }

  /**
   * Reads a post, and continues in a later turn unless the call has ended.
   *
   * @param call may act as the user, and has no other read pending. For a post in a group, it has
   *     asked for groups with the user's token
   */
  public void read(PendingCall call, String user, long post, Consumer<Result> then) {
    if (!waiting.containsKey(post)) {
      waiting.put(post, new ArrayDeque<>());
      loop.execute(() -> askNext(post));
    }
    waiting.get(post).add(new Waiter(call, user, then));
  }

  private void askNext(long post) {
    Queue<Waiter> queue = waiting.get(post);
    List<Waiter> batch = new ArrayList<>();
    while (batch.size() < READERS_MAX && !queue.isEmpty()) {
      batch.add(queue.remove());
    }
    if (batch.isEmpty()) {
      waiting.remove(post);
      return;
    }
    Lookup lookup =
        new Lookup(services.timeline().appliedIndex())
            .postFor(post, Lists.transform(batch, Waiter::user))
            .poll(post)
            .withRoots();
    PostDetails.COUNTED.forEach(kind -> lookup.length(kind.key(post)));
    Consumer<PostViews> onAnswer =
        answer -> {
          askNext(post);
          // The text may be newer than this frontend's timeline, and so than the end of a token.
          services
              .access()
              .whenCurrent(() -> isWanted(batch), () -> distribute(post, batch, answer));
        };
    // Always wanted, because the rest of the queue waits for this answer.
    services
        .replicas()
        .as(Reader.HOST.withGroups())
        .postViews(lookup, new ReplicaCallback<>(() -> true, onAnswer));
  }

  private static boolean isWanted(List<Waiter> batch) {
    return batch.stream().anyMatch(waiter -> waiter.call.isPending());
  }

  private void distribute(long index, List<Waiter> batch, PostViews answer) {
    Lookup.Found found = answer.found();
    if (answer.views().isEmpty()) {
      complete(batch, i -> Absent.UNSUPPORTED);
    } else if (found.commands().get(index) instanceof Command.Post command) {
      Post post =
          PostDetails.details(Viewer.NOBODY, found)
              .apply(PostMapping.encode(new IndexedPost(index, command, found.group(index))));
      personal.read(
          post.getGroup().isEmpty() ? post.getAuthor() : post.getGroup(),
          () -> isWanted(batch),
          owner ->
              complete(
                  batch,
                  i ->
                      resultFor(
                          batch.get(i),
                          answer.views().get(i),
                          post,
                          found,
                          owner.pins().contains(index))));
    } else {
      complete(batch, i -> Absent.HIDDEN);
    }
  }

  private static void complete(List<Waiter> batch, IntFunction<Result> results) {
    for (int i = 0; i < batch.size(); i++) {
      if (batch.get(i).call.isPending()) {
        batch.get(i).then.accept(results.apply(i));
      }
    }
  }

  private Result resultFor(
      Waiter waiter, PostViews.View view, Post post, Lookup.Found found, boolean isPinned) {
    if (!view.isShown()) {
      return Absent.HIDDEN;
    }
    Post.Builder own =
        post.toBuilder()
            .setPinned(
                isPinned && (!post.getGroup().isEmpty() || post.getAuthor().equals(waiter.user)));
    PostMapping.addReactions(view.reactions(), own);
    PollResults votes = found.polls().get(post.getIndex());
    if (votes != null) {
      own.setPoll(
          PollMapping.withResults(
              post.getPoll(),
              new PollResults(votes.totals(), votes.voters(), view.ownChoices()),
              waiter.call.caller().proves(waiter.user),
              services.time().nowMs()));
    }
    return new Shown(own.build(), found.root(post.getIndex()), view.followsAuthor());
  }
}
