package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import example.WatchingProgram;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.imageio.ImageIO;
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
import parley.client.v1.ClientOptions;
import parley.client.v1.NewPost;
import parley.client.v1.Outbox;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Picture;
import parley.client.v1.Post;
import parley.client.v1.PostDetails;
import parley.common.config.ProcessKind;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.log.EntryCodec;
import parley.testing.Release;

/**
 * Hosts get another release one after the other, and users go on, as design/operators/upgrading.md
 * has it.
 */
class UpgradeIT {
  /** The first release whose data and clients every later one has to serve. */
  private static final String FIRST = "0.1";

  /** The last release whose log has no format for them. */
  private static final String WITHOUT_UNLISTED_POSTS = "0.2";

  private static final String WITHOUT_GROUPS = "0.3";
  private static final String WITHOUT_STAFF = "0.4";
  private static final String WITHOUT_QUOTES = "1.0";
  private static final String WITHOUT_CLIPS = "1.1";
  private static final String WITHOUT_SHEETS = "1.2";
  private static final String WITHOUT_CALENDARS = "1.3";
  private static final String WITHOUT_SERIES = "1.4";

  /** Keeps the log such that {@link #FIRST} knows all that is in it. */
  private static final String REVERSIBLE = "format.max=1\n";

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
  @Tag("operations")
  void hostsAreUpgradedAndPutBackWhileUsersPostAndThenTheyAnswerEachOther() throws Exception {
    old = EarlierRelease.build(FIRST);
    try (LocalCluster cluster = LocalCluster.create(old)) {
      hosts = cluster;
      commonSettings = settingsWithoutFormat();
      hosts.start();
      penfriends = Penfriends.of(hosts);
      whileAnnPosts(this::upgradeAndPutBack);
      answerEachOther();
      commandsOfTheOldReleaseGoOn();
      refusesToBePutBack(2);
      upgrade(2);
      everybodyHasSeenWhatEveryHostHolds();
      editWriteAndAnnounce();
    }
  }

  @Test
  @Tag("operations")
  void newFeaturesComeAsSoonAsAllHostsKnowThemWhileUsersPost() throws Exception {
    try (LocalCluster cluster = LocalCluster.create(EarlierRelease.build(WITHOUT_UNLISTED_POSTS))) {
      hosts = cluster;
      commonSettings = Files.readString(hosts.conf().resolve("parley.conf"));
      hosts.start();
      PATIENCE.await("all hosts serve", hosts::serving);
      penfriends = Penfriends.of(hosts);
      String token;
      try (ParleyClient anybody = ParleyClient.connect(hosts.frontends())) {
        ParleyClient.await(anybody.accounts().create("painter", "a good password"));
        token = ParleyClient.await(anybody.accounts().signIn("painter", "a good password", "test"));
      }
      try (ParleyClient painter =
          ParleyClient.connect(
              hosts.frontend(1).toString(), ClientOptions.DEFAULT.withToken(token))) {
        Picture picture = ParleyClient.await(painter.pictures("painter").upload(square(), "black"));
        upgrade(1);
        for (int host = 2; host <= LocalCluster.COUNT; host++) {
          assertThat(postUnlisted(painter, picture)).isFalse();
          assertThat(closeTheCommunity().errors()).contains("not all hosts run this release yet");
          assertThat(command("users")).as("everybody reads").contains("painter");
          penfriends.requireNotYet(1, phone);
          penfriends.requireNotYet(host, phone);
          NewPost listed = NewPost.of("listed, with a picture");
          ParleyClient.await(painter.pictures("painter").post(listed, List.of(picture)));
          upgrade(host);
        }
        PATIENCE.await("unlisted posts are taken", () -> postUnlisted(painter, picture));
        assertThat(ParleyClient.await(painter.publicTimeline(PageRequest.first(0))).items())
            .extracting(Post::text)
            .containsOnly("listed, with a picture", Penfriends.MISTYPED);
        for (int host = 1; host <= LocalCluster.COUNT; host++) {
          HttpRequest file =
              HttpRequest.newBuilder(
                      URI.create("http://%s/media/%s".formatted(hosts.web(host), picture.name())))
                  .build();
          assertThat(HttpClient.newHttpClient().send(file, BodyHandlers.ofByteArray()).statusCode())
              .isEqualTo(200);
        }
        editWriteAndAnnounce();
        closeTheCommunity().orThrow();
        assertThat(postUnlisted(painter, picture)).as("a token of the old release").isTrue();
        assertThat(command("check")).as("by the old command").contains("3 of 3 hosts accept posts");
        assertThat(
                hosts
                    .script("parley", "status", "--server", hosts.frontends())
                    .await(COMMAND_TIMEOUT)
                    .output())
            .contains("primary");
        assertThat(
                hosts
                    .script("parley", "users", "--server", hosts.frontends())
                    .await(COMMAND_TIMEOUT)
                    .errors())
            .contains("only members can read here");
      }
    }
  }

  @Test
  @Tag("system")
  void hostsOfTheLastReleaseAreUpgradedAndPutBackWhileUsersPost() throws Exception {
    upgradeWithRollback(Release.last());
  }

  @Test
  @Tag("operations")
  void groupsWaitUntilAllHostsKnowThem() throws Exception {
    upgradeWithRollback(Release.of(WITHOUT_GROUPS));
  }

  @Test
  @Tag("operations")
  void staffAndLockedAccountsWaitUntilAllHostsKnowThem() throws Exception {
    upgradeWithRollback(Release.of(WITHOUT_STAFF));
  }

  @Test
  @Tag("operations")
  void formatsForQuotesAndSecondFactorsWaitUntilAllHostsKnowThem() throws Exception {
    upgradeWithRollback(Release.of(WITHOUT_QUOTES));
  }

  @Test
  @Tag("operations")
  void formatsForClipsAndReplyPoliciesWaitUntilAllHostsKnowThem() throws Exception {
    upgradeWithRollback(Release.of(WITHOUT_CLIPS));
  }

  @Test
  @Tag("operations")
  void formatsForScopesAndSheetsWaitUntilAllHostsKnowThem() throws Exception {
    upgradeWithRollback(Release.of(WITHOUT_SHEETS));
  }

  @Test
  @Tag("operations")
  void formatsForRestoresAndCalendarsWaitUntilAllHostsKnowThem() throws Exception {
    upgradeWithRollback(Release.of(WITHOUT_CALENDARS));
  }

  @Test
  @Tag("operations")
  void formatsForHealthAndSeriesWaitUntilAllHostsKnowThem() throws Exception {
    upgradeWithRollback(Release.of(WITHOUT_SERIES));
  }

  private void upgradeWithRollback(Release release) throws Exception {
    old = EarlierRelease.build(release.number());
    try (LocalCluster cluster = LocalCluster.create(old)) {
      hosts = cluster;
      commonSettings = settingsWithoutFormat();
      hosts.start();
      penfriends = Penfriends.of(hosts);
      penfriends.awaitPushKey();
      whileAnnPosts(
          () -> {
            upgrade(1);
            answerEachOther();
            install(1, old, "");
            upgrade(2);
            upgrade(3);
            answerEachOther();
            if (release.format() < EntryCodec.GROUP_FORMAT) {
              penfriends.requireNoGroupsYet(1);
              penfriends.requireNoGroupsYet(2);
            }
            if (release.format() < EntryCodec.STAFF_FORMAT) {
              assertThat(asOperator(2, "community", "--posters", "staff").errors())
                  .contains("not all hosts run this release yet");
            }
            if (release.format() < EntryCodec.PROTECTED_FORMAT) {
              new LockedAuthor(penfriends).requireNotYet(1, 2);
            }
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

  private String settingsWithoutFormat() throws IOException {
    return Files.readString(hosts.conf().resolve("parley.conf"))
        .replaceAll("(?m)^format\\.max=.*\\R", "");
  }

  /** Uses the accounts, the tokens and the post that the old release has stored. */
  private void editWriteAndAnnounce() throws Exception {
    penfriends.awaitPushKey();
    Path oldLibrary = hosts.program("client").resolveSibling("*");
    Path program =
        Path.of(WatchingProgram.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    penfriends.editAndWriteWhileReleasedClientsWatch(
        oldLibrary + File.pathSeparator + program, folder);
    asOperator("member", Penfriends.WRITER, "--administrator").orThrow();
    penfriends.announceTo(phone);
  }

  private CommandRun.Result closeTheCommunity() throws Exception {
    return asOperator("community", "--readers", "members", "--yes");
  }

  private CommandRun.Result asOperator(String... arguments) throws Exception {
    return asOperator(1, arguments);
  }

  private CommandRun.Result asOperator(int host, String... arguments) throws Exception {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(
        List.of(
            "--server", hosts.frontend(host).toString(), "--data", hosts.data(host).toString()));
    return hosts.scriptOn(host, "parley", all.toArray(String[]::new)).await(COMMAND_TIMEOUT);
  }

  private static byte[] square() throws IOException {
    ByteArrayOutputStream square = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(30, 30, BufferedImage.TYPE_INT_RGB), "png", square);
    return square.toByteArray();
  }

  /** Returns false if the hosts say that it is too early. */
  private static boolean postUnlisted(ParleyClient painter, Picture picture) throws Exception {
    NewPost unlisted = NewPost.of("for those who look").asUnlisted();
    try {
      ParleyClient.await(painter.pictures("painter").post(unlisted, List.of(picture)));
      return true;
    } catch (ParleyException e) {
      assertThat(e).hasMessageContaining("not all hosts run this release yet");
      return false;
    }
  }

  private void upgradeAndPutBack() throws Exception {
    upgrade(1);
    upgrade(2);
    long question = visitors.get(0).post("who still has the old release?");
    visitors.get(1).requireOnlyPosts(question);
    visitors.get(2).post("I have");
    penfriends.requireNotYet(2, phone);
    penfriends.requireNotYet(3, phone);

    install(3, RealHosts.home(), REVERSIBLE);
    install(1, old, "");
    visitors.get(2).requireOnlyPosts(question);
    visitors.get(0).post("and I again");
    for (String user : List.of("ann", "guest1", "guest2", "guest3")) {
      Post[] elsewhere = visitors.get(1).posts(user).toArray(Post[]::new);
      // Ann has gone on meanwhile.
      assertThat(visitors.get(0).posts(user)).as(user).endsWith(elsewhere);
    }
    assertThat(log(3)).doesNotContain(RAISED);

    upgrade(1);
    upgrade(3);
    PATIENCE.await("the log is told", () -> log(3).contains(RAISED));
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
      PATIENCE.await("host %d takes likes".formatted(each.host()), () -> each.like(question));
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
    // It may meet a command that it does not know before the one that says so.
    assertThat(refused.toString())
        .containsAnyOf(
            "The log is of format %d by now".formatted(EntryCodec.FORMAT),
            "holds no command that this release knows");
  }

  private void upgrade(int host) throws Exception {
    install(host, RealHosts.home(), "");
  }

  /** All hosts have the same file, and read it when they start. */
  private void install(int host, Path release, String settings) throws Exception {
    stopWithTheNewScript(host);
    Path file = hosts.conf().resolve("parley.conf");
    String push = release.equals(old) ? "" : "push.local=" + pushService.origin() + "\n";
    boolean lacksCompiler =
        release.equals(RealHosts.home()) && !commonSettings.contains("jvm.compiler=");
    String compiler = lacksCompiler ? "jvm.compiler=c1\n" : "";
    // Earlier releases would take this value for the name of a folder.
    String backups = release.equals(RealHosts.home()) ? "backup.folder=none\n" : "";
    Files.writeString(file, commonSettings + settings + push + compiler + backups);
    hosts.install(host, release);
    if (release.equals(RealHosts.home())) {
      startAndCount(host);
    } else {
      start(host);
    }
    // The scripts of earlier releases refuse a setting that they do not know.
    Files.writeString(file, commonSettings + settings);
  }

  private void stopWithTheNewScript(int host) throws Exception {
    boolean hasExitHook =
        EarlierRelease.WITH_EXIT_HOOK.stream().anyMatch(hosts.home(host)::endsWith);
    int logged = log(host).length();
    hosts.install(host, RealHosts.home());
    hosts.stop(host).orThrow();
    assertThat(log(host).substring(logged).contains("is told to stop"))
        .as("the timeline service of host %d got SIGTERM", host)
        .isEqualTo(!hasExitHook);
  }

  private void start(int host) throws Exception {
    hosts.start(host).orThrow();
    PATIENCE.await("all hosts serve", hosts::serving);
  }

  private void startAndCount(int host) throws Exception {
    // Earlier releases make their class archives without regard to the limit.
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
