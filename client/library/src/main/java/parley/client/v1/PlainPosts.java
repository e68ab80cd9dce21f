package parley.client.v1;

import java.util.Objects;

/** Delivers posts to a listener that takes no details. */
record PlainPosts(TimelineListener listener) implements ConversationListener {
  PlainPosts {
    Objects.requireNonNull(listener);
  }

  @Override
  public void onPost(PostDetails post) {
    listener.onPost(post.post());
  }

  @Override
  public void onPostRemoved(String author, long index) {
    listener.onPostRemoved(author, index);
  }

  @Override
  public void onPostEdited(String author, long index) {
    listener.onPostEdited(author, index);
  }

  @Override
  public void onAuthorRemoved(String author) {
    listener.onAuthorRemoved(author);
  }
}
