package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import example.WatchingProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.EarlierRelease;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProcessCounter;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.cluster.StoredPost;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;
import parley.client.v1.PostDetails;
import parley.common.config.ProcessKind;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.log.EntryCodec;
import parley.testing.Release;

/** Upgrades hosts from the last release one at a time, with a rollback, while users go on. */
class UpgradeIT {
  private static final String RAISED = "The log is of format " + EntryCodec.FORMAT + " ";
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(60);
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofSeconds(60)).lookingEvery(Duration.ofMillis(50));
  private static final ProgressWait ARCHIVE_PATIENCE =
      new ProgressWait(Duration.ofMinutes(10)).lookingEvery(Duration.ofMillis(100));
  private static final Duration COUNT_EVERY = Duration.ofMillis(100);

  private final List<String> posted = new ArrayList<>();
  private final List<Visitors> visitors = new ArrayList<>();
  @AutoClose private final FakePushService pushService = new FakePushService();
  private final FakePhone phone = pushService.phone();
  @TempDir private Path folder;
  private Penfriends penfriends;
  private long longestNanos;
  private LocalCluster hosts;
  private Path old;
  private String commonSettings;

  @AfterEach
  void goAway() {
    visitors.forEach(Visitors::close);
  }

  @Test
  @Tag("system")
  void hostsOfTheLastReleaseAreUpgradedAndPutBackWhileUsersPost() throws Exception {
    upgradeFrom(Release.last());
  }

  /** Goes when the floor rises above this release's format. */
  @Test
  @Tag("operations")
  void soAreHostsOfTheReleaseAtTheFloor() throws Exception {
    upgradeFrom(Release.of("1.5"));
  }

  private void upgradeFrom(Release release) throws Exception {
    old = EarlierRelease.build(release.number());
    try (LocalCluster cluster = LocalCluster.create(old)) {
      hosts = cluster;
      commonSettings = Files.readString(hosts.conf().resolve("parley.conf"));
      hosts.start();
      penfriends = Penfriends.of(hosts);
      penfriends.awaitPushKey();
      whileAnnPosts(() -> {
        upgrade(1);
        answerEachOther();
        install(1, old);
        upgrade(2);
        upgrade(3);
        answerEachOther();
        if (release.format() < EntryCodec.FORMAT) {
          assertThat(log(3)).doesNotContain(RAISED);
        }
        upgrade(1);
        PATIENCE.await("the log has the newest format", () -> log(3).contains(RAISED));
      });
      answerEachOther();
      commandsOfTheOldReleaseGoOn();
      everybodyHasSeenWhatEveryHostHolds();
      editWriteAndAnnounce();
      lockAnAccount();
      reservePostsForStaff();
      if (release.format() < EntryCodec.FORMAT) {
        refusesToBePutBack(2);
      }
    }
  }

  private void lockAnAccount() throws Exception {
    new LockedAuthor(penfriends).writeAndReadAtEveryHost();
    assertThat(command("timeline", Penfriends.NEIGHBOUR))
        .as("a follower without a password, by the old command")
        .contains(WatchingProgram.LAST)
        .doesNotContain(LockedAuthor.SECRET);
    assertThat(
            hosts
                .script("parley", "follow", "--server", hosts.frontends(), "ann", Penfriends.WRITER)
                .await(COMMAND_TIMEOUT)
                .errors())
        .as("by the old command")
        .contains("approv");
  }

  private void reservePostsForStaff() throws Exception {
    assertThat(asOperator("member", Penfriends.WRITER, "--staff").output())
        .contains("is now staff");
    asOperator("community", "--posters", "staff").orThrow();
    assertThat(
            hosts
                .script("parley", "post", "--server", hosts.frontends(), "ann", "refused")
                .await(COMMAND_TIMEOUT)
                .errors())
        .as("by the old command")
        .contains("only staff can start a post");
  }

  /** Uses the accounts, the tokens and the post that the old release has stored. */
  private void editWriteAndAnnounce() throws Exception {
    penfriends.awaitPushKey();
    Path oldLibrary = hosts.program("library").resolveSibling("*");
    Path program =
        Path.of(WatchingProgram.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    penfriends.editAndWriteWhileReleasedClientsWatch(
        oldLibrary + File.pathSeparator + program, folder);
    asOperator("member", Penfriends.WRITER, "--administrator").orThrow();
    penfriends.announceTo(phone);
  }

  private CommandRun.Result asOperator(String... arguments) throws Exception {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(
        List.of("--server", hosts.frontend(1).toString(), "--data", hosts.data(1).toString()));
    return hosts.scriptOn(1, "parley", all.toArray(String[]::new)).await(COMMAND_TIMEOUT);
  }

  private interface Steps {
    void run() throws Exception;
  }

  private void whileAnnPosts(Steps steps) throws Exception {
    AtomicBoolean done = new AtomicBoolean();
    try (ParleyClient client = ParleyClient.connect(hosts.frontends())) {
      ParleyClient.await(client.createUser("ann"));
      for (int host = 1; host <= LocalCluster.COUNT; host++) {
        visitors.add(Visitors.of(host, hosts, "ann"));
      }
      CompletableFuture<Void> posting =
          CompletableFuture.runAsync(() -> postUntil(done, client.outbox("ann")));

      steps.run();
      done.set(true);
      posting.join();
    }
    System.out.printf(
        "%d posts, one after the other; the longest took %d ms%n",
        posted.size(), Duration.ofNanos(longestNanos).toMillis());
  }

  private void postUntil(AtomicBoolean done, Outbox outbox) {
    while (!done.get()) {
      String text = "post " + posted.size();
      long began = System.nanoTime();
      try {
        ParleyClient.await(outbox.post(text).committed());
      } catch (Exception e) {
        throw new IllegalStateException(text + " was not taken", e);
      }
      longestNanos = Math.max(longestNanos, System.nanoTime() - began);
      posted.add(text);
    }
  }

  private void answerEachOther() throws Exception {
    long question = visitors.get(0).post("does everybody have the new release?");
    for (Visitors each : visitors) {
      each.like(question);
      each.reply(question, "I have");
    }
    for (Visitors each : visitors) {
      PostDetails post = each.read(question);
      assertThat(post.likeCount()).isEqualTo(visitors.size());
      assertThat(post.replyCount()).isEqualTo(visitors.size());
    }
  }

  /** People upgrade their own machines when they like. */
  private void commandsOfTheOldReleaseGoOn() throws Exception {
    String text = "by an old command";
    command("post", "ann", text);
    posted.add(text);
    assertThat(command("timeline", "reader1")).contains(text, "I have");
    assertThat(command("users")).contains("ann", "guest1");
    assertThat(command("status")).contains("primary", "standby");
  }

  private String command(String name, String... arguments) throws Exception {
    List<String> all = new ArrayList<>(List.of(name, "--server", hosts.frontends()));
    all.addAll(List.of(arguments));
    return hosts
        .script("parley", all.toArray(String[]::new))
        .await(COMMAND_TIMEOUT)
        .orThrow()
        .output();
  }

  private void everybodyHasSeenWhatEveryHostHolds() throws Exception {
    PATIENCE.await("all replicas have applied the same", hosts::level);
    List<StoredPost> posts = hosts.storedPosts(1);
    assertThat(posts.stream().filter(post -> post.author().equals("ann")).map(StoredPost::text))
        .containsExactlyElementsOf(posted);
    List<StoredPost> followed =
        posts.stream().filter(post -> !post.author().equals(Penfriends.WRITER)).toList();
    for (Visitors each : visitors) {
      Queue<StoredPost> heard = each.heard();
      PATIENCE.await("all posts have arrived", () -> heard.size() >= followed.size());
      assertThat(heard).as("through host %d", each.host()).containsExactlyElementsOf(followed);
      assertThat(hosts.storedPosts(each.host())).as("at host %d", each.host()).isEqualTo(posts);
    }
  }

  private void refusesToBePutBack(int host) throws Exception {
    hosts.stop(host).orThrow();
    hosts.install(host, old);
    CommandRun.Result refused = hosts.start(host);
    assertThat(refused.status()).isNotZero();

    assertThat(refused.toString()).contains("is of format " + EntryCodec.FORMAT);
  }

  private void upgrade(int host) throws Exception {
    install(host, RealHosts.home());
  }

  /** All hosts have the same file, and read it when they start. */
  private void install(int host, Path release) throws Exception {
    stopWithTheNewScript(host);
    hosts.install(host, release);
    if (release.equals(RealHosts.home())) {
      // Release 1.5 would take "none" for the name of a folder.
      hosts.addSettings("push.local=" + pushService.origin(), "backup.folder=none");
      startAndCount(host);
    } else {
      start(host);
    }
    // The scripts of the last release refuse a setting that they do not know.
    Files.writeString(hosts.conf().resolve("parley.conf"), commonSettings);
  }

  private void stopWithTheNewScript(int host) throws Exception {
    int logged = log(host).length();
    hosts.install(host, RealHosts.home());
    hosts.stop(host).orThrow();
    assertThat(log(host).substring(logged))
        .as("the timeline service of host %d got SIGTERM", host)
        .contains("is told to stop");
  }

  private void start(int host) throws Exception {
    hosts.start(host).orThrow();
    PATIENCE.await("all hosts serve", hosts::serving);
  }

  private void startAndCount(int host) throws Exception {
    // A start script may have left a process that makes a class archive.
    ARCHIVE_PATIENCE.await(
        "only services run", () -> hosts.startedProcesses().size() == hosts.processes().size());
    try (ProcessCounter counter = new ProcessCounter(hosts, COUNT_EVERY)) {
      start(host);
      counter.requireNoViolation();
      System.out.printf("upgrade of host %d: at most %d processes%n", host, counter.highest());
    }
  }

  private String log(int host) throws IOException {
    return Files.readString(hosts.log(ProcessKind.TIMELINE_SERVICE, host));
  }
}
