package parley.frontend.v1.writing;

import parley.frontend.replicas.LoggedPost;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.More;

/** A post as of {@code readIndex}. The log refuses a change of it after a newer one. */
public record PublishedPost(long index, Command.Post post, GroupRef group, long readIndex) {
  public PublishedPost(LoggedPost found, long readIndex) {
    this(found.index(), found.post(), found.group(), readIndex);
  }

  public More more() {
    return More.decode(post.more());
  }
}
