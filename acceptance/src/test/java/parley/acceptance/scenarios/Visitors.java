package parley.acceptance.scenarios;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.StoredPost;
import parley.client.v1.Conversations;
import parley.client.v1.NewPost;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Post;
import parley.client.v1.PostDetails;
import parley.client.v1.Reaction;

/**
 * Two users of a program that knows one host only: a guest posts there, and a reader watches there
 * what the guests of all hosts post.
 */
record Visitors(int host, ParleyClient client, Queue<StoredPost> heard) implements AutoCloseable {

  /**
   * Begins to watch.
   *
   * @param other whose posts the reader sees, too
   */
  static Visitors of(int host, LocalCluster hosts, String other) throws Exception {
    ParleyClient client = ParleyClient.connect(hosts.frontend(host).toString());
    Visitors visitors = new Visitors(host, client, new ConcurrentLinkedQueue<>());
    String reader = "reader" + host;
    ParleyClient.await(client.createUser(reader));
    ParleyClient.await(client.follow(reader, other));
    for (String guest : guests()) {
      ParleyClient.await(client.createUser(guest));
      ParleyClient.await(client.follow(reader, guest));
    }
    ParleyClient.await(client.watch(reader, Optional.empty(), visitors::hear).started());
    return visitors;
  }

  /** The guests of all hosts. */
  static List<String> guests() {
    return IntStream.rangeClosed(1, LocalCluster.COUNT).mapToObj(host -> "guest" + host).toList();
  }

  private void hear(Post post) {
    heard.add(new StoredPost(post.index(), post.author(), post.text()));
  }

  /** Returns the index. */
  long post(String text) throws InterruptedException, ParleyException {
    return post(NewPost.of(text));
  }

  private long post(NewPost post) throws InterruptedException, ParleyException {
    try (Outbox outbox = client.outbox("guest" + host)) {
      return ParleyClient.await(outbox.post(post).committed());
    }
  }

  void reply(long post, String text) throws InterruptedException, ParleyException {
    post(NewPost.of(text).inReplyTo(post));
  }

  void like(long post) throws InterruptedException, ParleyException {
    ParleyClient.await(conversations().add(Reaction.LIKE, post));
  }

  /** A post with what others made of it. */
  PostDetails read(long post) throws InterruptedException, ParleyException {
    return ParleyClient.await(conversations().thread(post, "")).post().orElseThrow();
  }

  private Conversations conversations() {
    return client.conversations("guest" + host);
  }

  @Override
  public void close() {
    client.close();
  }
}
