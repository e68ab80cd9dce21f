package parley.client.cli.shared;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import parley.client.v1.Community;
import parley.client.v1.Conversations;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Reaction;
import parley.common.terminal.Printable;

/**
 * The result of beginning or ending something, such as a follow.
 *
 * @param verb such as "follow"
 * @param ends whether the user wanted to end it
 * @param changed false if it was so before
 */
public record Change(String user, String verb, String object, boolean ends, boolean changed) {

  /** Follows or unfollows another user. */
  public static Change follow(ParleyClient client, String user, String followee, boolean ends)
      throws InterruptedException, ParleyException {
    CompletableFuture<Boolean> changed =
        ends ? client.unfollow(user, followee) : client.follow(user, followee);
    return new Change(user, "follow", followee, ends, ParleyClient.await(changed));
  }

  /** Says how to send a follow request; empty unless the call failed for a locked account. */
  public static Optional<String> lockAdvice(ParleyException why, String follower) {
    return why.reason()
        .filter("ACCOUNT_LOCKED"::equals)
        .map(reason -> why.metadata().get("name"))
        .map(followee ->
            "'%2$s' approves followers; to send a request: parley follow --request %1$s %2$s"
                .formatted(Printable.of(follower), Printable.of(followee)));
  }

  /** Mutes or unmutes another user. */
  public static Change mute(ParleyClient client, String user, String muted, boolean ends)
      throws InterruptedException, ParleyException {
    Conversations conversations = client.conversations(user);
    CompletableFuture<Boolean> changed =
        ends ? conversations.unmute(muted) : conversations.mute(muted);
    return new Change(user, "mute", muted, ends, ParleyClient.await(changed));
  }

  /** Mutes another user for some time. */
  public static Change mute(ParleyClient client, String user, String muted, Duration time)
      throws InterruptedException, ParleyException {
    CompletableFuture<Boolean> changed = client.conversations(user).mute(muted, time);
    return new Change(user, "mute", muted, false, ParleyClient.await(changed));
  }

  /** Blocks another user, or ends the block. */
  public static Change block(ParleyClient client, String user, String blocked, boolean ends)
      throws InterruptedException, ParleyException {
    Community community = client.community();
    CompletableFuture<Boolean> changed =
        ends ? community.unblock(user, blocked) : community.block(user, blocked);
    return new Change(user, "block", blocked, ends, ParleyClient.await(changed));
  }

  /** Adds or removes a reaction to a post. */
  public static Change react(
      ParleyClient client, String user, Reaction reaction, long post, boolean ends)
      throws InterruptedException, ParleyException {
    Conversations conversations = client.conversations(user);
    CompletableFuture<Boolean> changed =
        ends ? conversations.remove(reaction, post) : conversations.add(reaction, post);
    String verb =
        switch (reaction) {
          case LIKE -> "like";
          case BOOST -> "boost";
          case BOOKMARK -> "bookmark";
        };
    return new Change(user, verb, "post " + post, ends, ParleyClient.await(changed));
  }

  /** Returns a sentence, such as "alice now follows bob". */
  public String words() {
    String what;
    if (ends) {
      what = changed ? "no longer %ss" : "does not %s";
    } else {
      what = changed ? "now %ss" : "already %ss";
    }
    return Printable.of(user) + " " + what.formatted(verb) + " " + Printable.of(object);
  }
}
