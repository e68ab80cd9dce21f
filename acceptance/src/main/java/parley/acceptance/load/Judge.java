package parley.acceptance.load;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.history.Event;
import parley.acceptance.history.HistoryCheck;
import parley.acceptance.history.HistoryCheck.Findings;
import parley.acceptance.history.HostLog;
import parley.acceptance.history.PostText;
import parley.client.ReplicaStatus;
import parley.client.v1.Page;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Post;

/** Compares a history with the posts that the hosts have taken since it began. */
public final class Judge {
  private static final int SHOWN_MAX = 20;

  private final LocalCluster hosts;
  private final long index;

  /** Begins a history. It leaves out the posts that the hosts hold already. */
  public Judge(LocalCluster hosts) throws InterruptedException {
    this.hosts = hosts;
    this.index =
        hosts.replicas().stream().mapToLong(ReplicaStatus::appliedIndex).min().orElseThrow();
  }

  /** The last index before the history. */
  public long index() {
    return index;
  }

  /** Judges a history that is over, once all hosts serve and have applied the same. */
  public Findings judge(Path historyFile) throws IOException, InterruptedException {
    return judge(historyFile, author -> false);
  }

  /** Does the same without the posts of some authors, whom the history does not record. */
  public Findings judge(Path historyFile, Predicate<String> isForeign)
      throws IOException, InterruptedException {
    hosts.awaitServing(); // A frontend that starts draws a new key, without which no log is read.
    hosts.awaitLevel();
    List<HostLog> logs = new ArrayList<>();
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      HostLog log = new HostLog("host " + host);
      hosts.storedPosts(
          host,
          index,
          post -> {
            if (!isForeign.test(post.author())) {
              log.add(post.index(), post.author(), post.text());
            }
          });
      logs.add(log);
    }
    return new HistoryCheck(SHOWN_MAX).check(HistoryFile.read(historyFile), logs);
  }

  /**
   * Judges a history by the posts that each frontend lists for its users, without scanning the log.
   */
  public Findings judgeByAuthors(Path historyFile, List<String> authors)
      throws IOException, InterruptedException {
    hosts.awaitServing();
    List<HostLog> logs = new ArrayList<>();
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      HostLog log = new HostLog("host " + host);
      listedPosts(host, authors).forEach(post -> log.add(post.index(), post.author(), post.text()));
      logs.add(log);
    }
    return new HistoryCheck(SHOWN_MAX).check(HistoryFile.read(historyFile), logs);
  }

  /** Returns the posts that a host's frontend lists for these authors, oldest first. */
  public List<Post> listedPosts(int host, List<String> authors)
      throws IOException, InterruptedException {
    List<Post> posts = new ArrayList<>();
    try (ParleyClient client = ParleyClient.connect(hosts.frontend(host).toString())) {
      for (String author : authors) {
        Optional<String> token = Optional.of("");
        while (token.isPresent()) {
          Page<Post> page =
              ParleyClient.await(client.posts(author, new PageRequest(1_000, token.get())));
          posts.addAll(page.items());
          token = page.next();
        }
      }
    } catch (ParleyException e) {
      throw new IOException("host " + host + " did not list the posts: " + e.getMessage(), e);
    }
    posts.sort(Comparator.comparingLong(Post::index));
    return posts;
  }

  /**
   * Judges a history in which all readers follow everybody by the posts that the first reader
   * received. It does not ask the hosts.
   */
  public static Findings judgeByFirstReader(Path historyFile) throws IOException {
    HostLog log = new HostLog("the first reader");
    AtomicInteger reader = new AtomicInteger();
    HistoryFile.read(historyFile)
        .tell(event -> {
          if (event instanceof Event.Shown post && isOf(reader, post.stream())) {
            log.add(log.size() + 1, post.author(), PostText.of(post.number()));
          } else if (event instanceof Event.Delivered post && isOf(reader, post.stream())) {
            log.add(log.size() + 1, post.author(), PostText.of(post.number()));
          }
        });
    return new HistoryCheck(SHOWN_MAX).check(HistoryFile.read(historyFile), List.of(log));
  }

  private static boolean isOf(AtomicInteger reader, int stream) {
    return reader.compareAndSet(0, stream) || reader.get() == stream;
  }
}
