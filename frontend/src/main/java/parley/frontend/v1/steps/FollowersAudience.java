package parley.frontend.v1.steps;

import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostPlace;
import parley.log.GroupRef;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.ErrorReason;

/** Finds who reads a new followers-only post. The state machine checks the lock and the follow. */
public final class FollowersAudience {
  private FollowersAudience() {}

  /** Returns the author's followers, or the audience of the answered post. Blocks. */
  public static GroupRef find(Call call, CreatePostRequest post) {
    if (post.getAnnounce()) {
      throw new InvalidInput(
          "announce", "a followers-only post can't be an announcement: leave out 'announce'");
    }
    GroupAccess.requireReader(call, post.getAuthor());
    call.sync();
    long replyTo = post.getReplyTo();
    if (replyTo == 0) {
      return GroupRef.followers(
          call.actAs(new NamedUser("author", post.getAuthor())).id(), post.getAuthor());
    }
    PostPlace parent = call.ask(new Lookup().command(replyTo)).post(replyTo);
    if (parent.isNone()) {
      throw CallError.noPost("reply_to", replyTo);
    }
    if (!parent.group().isFollowers()) {
      throw new InvalidInput(
          "reply_to",
          ErrorReason.REPLY_KEEPS_AUDIENCE,
          "post {index} is not followers-only, and a reply keeps its audience: send an ordinary"
              + " reply or a direct message",
          replyTo);
    }
    return parent.group();
  }

  /** Returns the error for a sender whom the log has not admitted to this audience. */
  public static ApiError refusal(GroupRef audience) {
    return audience.thread() == 0
        ? new ApiError(
            ErrorReason.ACCOUNT_NOT_LOCKED,
            "anybody can follow '{name}': lock the account before posting to followers only",
            audience.followersOf())
        : CallError.noPost("index", audience.thread());
  }
}
