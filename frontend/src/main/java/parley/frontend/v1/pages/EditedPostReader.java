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
import parley.frontend.error.Requester;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.personal.PersonalRules;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.log.PolicyRule;
import parley.proto.store.HistoryRequest;
import parley.proto.store.Policy;
import parley.proto.store.PollResults;
import parley.proto.store.PostView;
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

  /** The post is deleted, or the user may not read it or has muted its author. */
  public record Hidden() implements Result {}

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
        new Lookup()
            .postFor(post, Lists.transform(batch, Waiter::user))
            .details(HistoryRequest.Details.getDefaultInstance())
            .withRoots();
    Consumer<Lookup.Found> onAnswer =
        answer -> {
          askNext(post);
          // The text may be newer than this frontend's timeline, and so than the end of a token.
          services.reads().whenCurrent(requester(batch), () -> distribute(post, batch, answer));
        };
    // Always wanted, because the rest of the queue waits for this answer.
    Requester reading =
        Requester.of(
            () -> true,
            why -> {
              requester(batch).abort(why);
              askNext(post);
            });
    services.ask(Reader.HOST.withGroups(), lookup, reading, onAnswer);
  }

  private static Requester requester(List<Waiter> batch) {
    return Requester.of(
        () -> batch.stream().anyMatch(waiter -> waiter.call.isPending()),
        why -> batch.forEach(waiter -> waiter.call.abort(why)));
  }

  private void distribute(long index, List<Waiter> batch, Lookup.Found found) {
    if (found.logged(index).isPresent()) {
      Post post = PostMapping.decode(found.reply().getPage().getDetailedPosts(0));
      personal.read(
          post.getGroup().isEmpty() ? post.getAuthor() : post.getGroup(),
          requester(batch),
          owner ->
              complete(
                  batch,
                  i ->
                      resultFor(
                          batch.get(i),
                          found.reply().getPostViews(i),
                          post,
                          found,
                          owner.pins().contains(index))));
    } else {
      complete(batch, i -> new Hidden());
    }
  }

  private static void complete(List<Waiter> batch, IntFunction<Result> results) {
    for (int i = 0; i < batch.size(); i++) {
      int position = i;
      Waiter waiter = batch.get(i);
      if (waiter.call.isPending()) {
        waiter.call.guard(() -> waiter.then.accept(results.apply(position)));
      }
    }
  }

  private Result resultFor(
      Waiter waiter, PostView view, Post post, Lookup.Found found, boolean isPinned) {
    if (!view.getShown()) {
      return new Hidden();
    }
    Post.Builder own =
        post.toBuilder()
            .setPinned(
                isPinned && (!post.getGroup().isEmpty() || post.getAuthor().equals(waiter.user)));
    PostMapping.addReactions(view.getReactions(), own);
    if (post.hasViewerMayQuote()) {
      own.setViewerMayQuote(
          PolicyRule.admits(
              Policy.forNumber(post.getQuotePolicyValue()),
              post.getAuthor().equals(waiter.user),
              false,
              view.getFollowsAuthor()));
    }
    PollResults votes = found.reply().getPage().getPollsMap().get(post.getIndex());
    if (votes != null) {
      own.setPoll(
          PollMapping.withResults(
              post.getPoll(),
              votes.toBuilder()
                  .setOwnAnswer(view.getOwnAnswer())
                  .clearOwnClaims()
                  .addAllOwnClaims(view.getOwnClaimsList())
                  .clearOwnChoices()
                  .addAllOwnChoices(view.getOwnChoicesList())
                  .build(),
              waiter.call.caller().proves(waiter.user),
              services.time().nowMs()));
    }
    return new Shown(own.build(), found.root(post.getIndex()), view.getFollowsAuthor());
  }
}
