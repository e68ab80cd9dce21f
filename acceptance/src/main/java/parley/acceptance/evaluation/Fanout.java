package parley.acceptance.evaluation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.WarmUp;
import parley.acceptance.evaluation.reading.Idleness;
import parley.acceptance.history.HistoryCheck.Findings;
import parley.acceptance.load.Judge;
import parley.acceptance.load.Load;
import parley.acceptance.load.Pace;
import parley.acceptance.load.PauseMeter;
import parley.acceptance.load.UserPlan;
import parley.client.ServerAddress;
import parley.client.v1.ParleyClient;

/**
 * The experiment that the first users of {@code hw2} did: authors post at an even pace, and it
 * counts when their followers, at other hosts, have the last post.
 *
 * @param authorsAt the host of each author
 * @param followersAt the host of each follower, who follows all authors
 * @param posts of each author
 * @param intervalNanos between two posts of an author; 0 for as fast as the service takes them
 */
record Fanout(List<Integer> authorsAt, List<Integer> followersAt, int posts, long intervalNanos) {
  private static final ProgressWait PATIENCE = new ProgressWait(Duration.ofSeconds(60));
  private static final AtomicInteger WARM_UP_ROUNDS = new AtomicInteger();
  private static final Function<Set<Integer>, ParleyClient> NO_LIBRARY =
      hosts -> {
        throw new IllegalStateException("all users of this experiment are existing clients");
      };

  /** Runs when half of the posts have been sent. */
  interface Halfway {
    void run(Load load) throws IOException, InterruptedException;
  }

  /** Judges a history. */
  interface Judgement {
    Findings judge(Path history) throws IOException, InterruptedException;
  }

  record Outcome(PauseMeter delays, Findings findings) {}

  /** Posts until the hosts' compilers have finished, and waits for their background work. */
  static void warmUp(LocalCluster hosts) throws IOException, InterruptedException {
    WarmUp.run(hosts, () -> warmUpRound(hosts::frontend));
    new Idleness(hosts).await();
  }

  /** Posts for {@link WarmUp#ROUND_SECONDS}, as new users. */
  static void warmUpRound(IntFunction<ServerAddress> frontends)
      throws IOException, InterruptedException {
    List<Integer> all = List.of(1, 2, 3);
    new Fanout(all, all, 500 * WarmUp.ROUND_SECONDS, TimeUnit.MILLISECONDS.toNanos(2))
        .run("warmup%d.".formatted(WARM_UP_ROUNDS.incrementAndGet()), frontends);
  }

  /** Posts everything; all followers must get the same, and each author's posts once, in order. */
  PauseMeter run(String name, IntFunction<ServerAddress> frontends)
      throws IOException, InterruptedException {
    return run(name, frontends, load -> {}, () -> {}, Judge::judgeByFirstReader).delays();
  }

  /**
   * The same, with something happening halfway.
   *
   * @param name a name that no other user of the service has
   * @param awaitRecovery runs after the last post is sent, and before the followers leave
   */
  Outcome run(
      String name,
      IntFunction<ServerAddress> frontends,
      Halfway halfway,
      Runnable awaitRecovery,
      Judgement judgement)
      throws IOException, InterruptedException {
    Path history = Files.createTempFile("parley-history-", ".gz");
    int all = authorsAt.size() * posts;
    try (Load load = Load.start(name, frontends, NO_LIBRARY, users(name), history)) {
      await(load, all / 2);
      halfway.run(load);
      await(load, all);
      awaitRecovery.run();
      List<String> stalls = load.finish(PATIENCE);
      Findings findings = judgement.judge(history);
      if (!stalls.isEmpty() || !findings.verdict().isClean()) {
        throw new IOException(stalls + " " + findings + " " + findings.verdict().examples());
      }
      return new Outcome(load.delays(), findings);
    } finally {
      Files.delete(history);
    }
  }

  private static void await(Load load, int sent) {
    PATIENCE.await(
        sent + " posts have been sent",
        () -> {
          load.requireAlive();
          return load.posts() >= sent;
        },
        load::posts);
  }

  private List<UserPlan> users(String name) {
    List<UserPlan> users = new ArrayList<>();
    List<String> authors = new ArrayList<>();
    for (int host : authorsAt) {
      long first = authors.size() * intervalNanos / authorsAt.size();
      Pace pace =
          Pace.of(
              LongStream.concat(
                  LongStream.of(first), LongStream.range(1, posts).map(post -> intervalNanos)));
      authors.add(name + "author" + authors.size());
      users.add(UserPlan.existing(authors.get(authors.size() - 1), host, true, List.of(), pace));
    }
    for (int host : followersAt) {
      String follower = name + "follower" + users.size();
      users.add(UserPlan.existing(follower, host, false, authors, Pace.NEVER));
    }
    return users;
  }
}
