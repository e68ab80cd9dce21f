package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.runUntilAsserted;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.frontend.v1.ParleyService;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.More;
import parley.log.Picture;
import parley.log.Poll;
import parley.log.RecordKind;
import parley.log.SeriesRecords;
import parley.log.SheetCommands.SheetStep;
import parley.log.Standing;
import parley.proto.hw2.MessengerServerGrpc;
import parley.proto.records.StoredName;
import parley.proto.records.StoredSeries;
import parley.proto.store.Policy;
import parley.proto.store.PolicyChange;
import parley.proto.store.Sheet;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Preferences;
import parley.proto.v1.WatchHomeTimelineRequest;
import parley.testing.Sampled;

/**
 * Nobody outside a talk, a group or a followers-only thread learns what is written there, or that
 * anything is. Two clusters get the same commands, but where one has a secret, the other has a
 * MarkRead that changes nothing. Outsiders send the same {@link Probes} to both, and all answers
 * must be equal. For {@link Secret#VOTERS}, both have the same vote by different users.
 */
class SecrecyTest {
  private static final String WORD = "hush";
  private static final String EARLY = "Early";
  private static final String LATE = "Late";
  private static final Poll POLL = new Poll(List.of(WORD, "no"), false, false, 86_400_000);

  private static final Pattern LIVE = Pattern.compile("/events$|/streaming(?!/health)|/Chat$");

  /** These live answers bring neither posts nor mentions. */
  private static final Pattern SILENT = Pattern.compile("/streaming/(direct|public/remote)");

  /** Lines of live answers that depend on the moment: bare cursors, and the early posts. */
  private static final Pattern BY_MOMENT =
      Pattern.compile("^(|:.*|id: .*|event: .*|(data: )?\\{\"cursor\":\"[^\"]*\"})$|" + EARLY);

  /** These answers have times and sizes. Their counts of users and posts are in others, too. */
  private static final Set<String> MEASURES = Set.of("GET /metrics", "GET /v1/cluster");

  /**
   * Requests that would leave nothing to learn for later ones, in the order in which they are sent.
   * All others come before them.
   */
  private static final List<Pattern> LAST =
      Stream.of(
              "/(blocked|muted)/|/(block|mute)$",
              "^DELETE /v1/pictures/",
              "^DELETE /v1/groups/\\{group}$",
              "/(standing|password|revoke)$|^DELETE .*/tokens",
              "^DELETE /v1/users/\\{name}$")
          .map(Pattern::compile)
          .toList();

  /** The {@link #turn} of the first of these. */
  private static final int FIRST_OF_LAST = 3;

  private static final int DELETING = 2;

  @AutoClose private Side with;
  @AutoClose private Side without;

  /** What the clusters differ in, with some of the doors that show it to a reader. */
  private enum Secret {
    MESSAGES(
        "ListMessages",
        "ListTalks",
        "DownloadDocument",
        "ListNotifications",
        "GET /v1/users/{user}/talks/{talk}",
        "GET /api/v1/conversations",
        "GET /api/v1/statuses/{id}"),
    GROUP_POSTS(
        "ListGroupPosts",
        "GetReplyRule",
        "ListGroups",
        "ListPinnedPosts",
        "GetPost",
        "BatchGetPosts",
        "GetThread",
        "DownloadDocument",
        "GET /v1/posts/{index}/documents/{position}",
        "ListHomeTimeline",
        "SearchPosts",
        "ListReactors",
        "ListReactedPosts",
        "ListNotifications",
        "ListAnnouncements",
        "GET /v1/groups/{group}/posts",
        "GET /api/v1/statuses/{id}",
        "GET /api/v1/accounts/{id}/statuses",
        "GET /api/v1/timelines/list/{id}",
        "GetPoll",
        "GET /api/v1/polls/{id}",
        "GET /api/v2/search"),
    FOLLOWERS_POSTS(
        "GetPost",
        "GetReplyRule",
        "BatchGetPosts",
        "GetThread",
        "ListPosts",
        "DownloadDocument",
        "ListHomeTimeline",
        "SearchPosts",
        "ListReactors",
        "ListReactedPosts",
        "ListNotifications",
        "GetPoll",
        "GET /api/v1/statuses/{id}",
        "GET /api/v1/accounts/{id}/statuses",
        "GET /api/v2/search"),
    VOTERS(
        "GetPoll",
        "GetPost",
        "BatchGetPosts",
        "GetThread",
        "ListPosts",
        "GET /api/v1/polls/{id}",
        "GET /api/v1/accounts/{id}/statuses");

    final ImmutableList<String> doors;

    Secret(String... doors) {
      this.doors = ImmutableList.copyOf(doors);
    }

    Stream<Who> strangers() {
      return Stream.of(Who.values())
          .filter(who -> who != Who.READER && (this == VOTERS || who != Who.AUTHOR))
          .filter(who -> isPosts() || who != Who.REQUESTER && who != Who.WITHOUT_HEADER);
    }

    boolean isPosts() {
      return this == GROUP_POSTS || this == FOLLOWERS_POSTS;
    }
  }

  /** The callers. Alice writes to Bob, and in a talk and a group that Carol has left. */
  private enum Who {
    NOBODY(""),
    FOLLOWER("fred"),
    WITHOUT_PASSWORD("dora"),
    ADMINISTRATOR("ann"),
    /** The administrator with a token that has only the scope "read". */
    SCOPED("ann"),
    LEFT("carol"),
    OPERATOR(""),
    REQUESTER("rita"),
    /** Knows all other secrets, but not who has voted in her poll. */
    AUTHOR("alice"),
    /** A member of the group whose client does not ask for groups. All others do. */
    WITHOUT_HEADER("ida"),
    /** No stranger: his answers show that the test can find a difference. */
    READER("bob");

    final String user;

    Who(String user) {
      this.user = user;
    }
  }

  /** One of the two clusters. */
  private static final class Side implements AutoCloseable {
    private static final List<String> USERS =
        List.of("alice", "bob", "carol", "fred", "ann", "rita", "ida");
    private static final List<String> FANS =
        IntStream.range(0, 50).mapToObj(i -> "fan" + i).toList();
    private static final String TEXT = "%s #%1$s @fred @dora @ann @carol".formatted(WORD);

    private final FakeCluster cluster;
    private final FakeStore store;
    private final Map<Who, Probe.Caller> callers = new EnumMap<>(Who.class);
    private final Map<String, String> tokens = new HashMap<>();
    private final String scopedToken;
    private final Secret secret;
    private final boolean hasSecrets;
    private final GroupRef group;
    private final long carolsPost;
    private final String list;
    private final long post;
    private final long alicesPost;
    private final long talk;
    private final Picture picture;
    private final Picture document;
    private GroupRef audience;

    Side(FakeCluster cluster, Secret secret, boolean hasSecrets) {
      this.cluster = cluster;
      this.secret = secret;
      this.hasSecrets = hasSecrets;
      store = cluster.store();
      // A conversion would take an index at a moment of its own.
      cluster.converter().hold();
      USERS.forEach(user -> tokens.put(user, store.signUp(user)));
      scopedToken = store.signIn("ann", "read");
      store.createUsers("dora", "zed");
      store.setStanding("ann", Standing.ADMINISTRATOR);
      store.follow("fred", "alice");
      store.follow("fred", "bob");
      Stream.concat(USERS.stream(), Stream.of("dora")).forEach(user -> store.follow(user, "zed"));
      post = store.post("fred", "#" + WORD);
      long upload = store.addPicture("alice", "");
      picture = ((Command.AddPicture) store.command(upload)).picture().withUpload(upload);
      document = store.addDocument("alice", WORD + ".pdf");
      talk = store.commit(message(0, "bob", "carol"));
      store.commit(new Command.LeaveTalk("carol", talk, List.of("alice", "bob"), 0));
      group = store.createGroup("class5b", "alice", "bob", "carol", "ida");
      store.createGroup("choir", "fred", "alice");
      for (String fan : secret == Secret.GROUP_POSTS ? FANS : List.<String>of()) {
        store.signUp(fan);
        setRole("alice", fan, GroupRole.MEMBER);
      }
      carolsPost = store.commitIn(group, Deed.NONE, new Command.Post("carol", "bye", 0, 0, false));
      setRole("alice", "carol", GroupRole.NONE);
      setRole("rita", "rita", GroupRole.REQUESTED);
      alicesPost = store.post("alice", "#" + WORD);
      list = subscribeFred();
      if (secret == Secret.FOLLOWERS_POSTS) {
        lockAlice();
      }
    }

    /** Carol is removed, Rita waits, and Fred keeps following only Bob and the tag. */
    private void lockAlice() {
      FANS.forEach(store::signUp);
      Stream.concat(FANS.stream(), Stream.of("bob", "carol", "dora", "ida"))
          .forEach(user -> store.follow(user, "alice"));
      store.commit(new Command.SetLocked("alice", true));
      store.commit(new Command.RequestFollow("rita", "alice", 0));
      store.commit(new Command.Unfollow("carol", "alice"));
      store.commit(new Command.Unfollow("fred", "alice"));
    }

    void readmitBob() {
      ParleyClient alice = connect(Who.AUTHOR).client();
      if (!alice.call(ParleyGrpc.getGetUserMethod(), "name: 'alice'").getLocked()) {
        store.commit(new Command.SetLocked("alice", true));
      }
      store.commit(new Command.RequestFollow("bob", "alice", 0));
      store.commit(new Command.AnswerFollow("alice", "bob", true));
    }

    private void setRole(String sender, String member, GroupRole role) {
      store.commitIn(group, Deed.NONE, new Command.SetMembership(sender, member, role));
    }

    /** Follows Alice's posts in every further way. Returns the id of a list with her and Zed. */
    private String subscribeFred() {
      ParleyClient fred = connect(Who.FOLLOWER).client();
      fred.call(ParleyGrpc.getFollowTagMethod(), "user: 'fred' tag: '%s'".formatted(WORD));
      fred.call(
          ParleyGrpc.getUpdateRelationshipMethod(), "user: 'fred' other: 'alice' notify: true");
      long zed = fred.call(ParleyGrpc.getGetUserMethod(), "name: 'zed'").getId();
      return fred.call(
              ParleyGrpc.getCreateUserListMethod(),
              "user: 'fred' title: 'x' request_id: '1' add_member_ids: [1, %d]".formatted(zed))
          .getId();
    }

    /** Returns a message with all that would put a post into some list. */
    private Command message(long in, String... others) {
      More more =
          new More(post, "fred", List.of(), "")
              .withPictures(List.of(picture))
              .withDocuments(List.of(document));

      return new Command.TalkMessage(
          "alice", in, List.of(others), TEXT, more, Command.PostKey.NONE);
    }

    /** Commits the commands in which the clusters differ. */
    void commitSecrets() {
      if (secret == Secret.MESSAGES) {
        commitSecret(GroupRef.NONE, Deed.NONE, message(0, "bob"));
        commitSecret(GroupRef.NONE, Deed.NONE, message(talk, "bob"));
        return;
      }
      if (secret == Secret.VOTERS) {
        long poll =
            store.commit(
                new Command.Post("alice", TEXT, 0, 0, false).with(More.NONE.withPoll(POLL)));
        store.commit(vote(hasSecrets ? "bob" : "ida", poll));
        return;
      }
      // Outsiders are mentioned, too, as if they had left while the post was on its way.
      More more =
          new More(0, "", USERS, "")
              .withPoll(POLL)
              .withPictures(List.of(picture))
              .withDocuments(List.of(document));
      Command.Post first = new Command.Post("alice", TEXT, 0, 0, false).with(more);
      long index = beginThread(first);
      inGroup(vote("bob", index));
      inGroup(reply(index, "alice"));
      inGroup(quote("bob", alicesPost, "alice"));
      inGroup(quote("bob", post, "fred"));

      inGroup(new Command.EditPost("alice", index, TEXT + "!", more, 0));
      inGroup(new Command.RemovePost("bob", inGroup(reply(index, "alice"))));
      if (secret == Secret.GROUP_POSTS) {
        inGroup(reply(carolsPost, "carol"));
        commitSecret(group, new Deed("alice", 0), first);
        inGroup(RecordKind.PIN.put("alice", carolsPost, ByteString.EMPTY, Command.RecordWrite.NEW));
        like("alice", carolsPost, "carol");
      } else {
        commitSecret(
            GroupRef.NONE,
            Deed.NONE,
            RecordKind.PIN.put("alice", index, ByteString.EMPTY, Command.RecordWrite.NEW));
      }
      ByteString policy =
          PolicyChange.newBuilder().setReplyPolicy(Policy.MENTIONED).build().toByteString();
      commitSecret(
          GroupRef.NONE,
          Deed.NONE,
          RecordKind.POST_POLICY.put("alice", index, policy, Command.RecordWrite.NEW));
      like("bob", index, "alice");
      FANS.forEach(fan -> like(fan, index, "alice"));
    }

    /**
     * Commits a sign-up sheet with a changed answer, and returns its index. In a public one, only
     * the author may know who has answered. Its steps leave the hosts no work, which would take an
     * index in only one cluster.
     */
    long commitSheet() {
      Sheet sheet =
          Sheet.newBuilder().setNamesShared(secret.isPosts()).addPlaces(1).addPlaces(1).build();
      Poll poll = new Poll(POLL.options(), false, false, POLL.endsMs(), Optional.of(sheet));
      Command question =
          new Command.Post("alice", TEXT, 0, 0, false).with(More.NONE.withPoll(poll));
      if (!secret.isPosts()) {
        String user = hasSecrets ? "bob" : "ida";
        long index = store.commit(question);
        store.commit(answer(user, index, 0, store.commit(answer(user, index, 1, 0))));
        store.commit(notice(index, SheetStep.Kind.CHANGED, List.of(user)));
        return index;
      }
      long index = beginThread(question);
      inGroup(answer("bob", index, 0, inGroup(answer("bob", index, 1, 0))));
      inGroup(notice(index, SheetStep.Kind.CHANGED, USERS));
      inGroup(notice(index, SheetStep.Kind.REMIND, USERS));

      // Otherwise the timer would send these two, and the clusters' indexes would differ.
      inGroup(notice(index, SheetStep.Kind.FREED, List.of()));
      inGroup(
          new SheetStep(
              "alice",
              index,
              SheetStep.Kind.LIST,
              0,
              0,
              0,
              List.of(),
              sheet.getPlacesList(),
              0,
              "",
              0));
      return index;
    }

    /** Commits an event in a group that Fred manages. The clusters differ in who has answered. */
    long commitSheetForAuthorOnly() {
      setRole("alice", "fred", GroupRole.MANAGER);
      Sheet.Builder sheet =
          Sheet.newBuilder().addPlaces(1).addPlaces(1).setWaitingList(true).setSeveralPeople(true);
      sheet.getEventBuilder().setStartMs(POLL.endsMs());
      Poll poll = new Poll(POLL.options(), false, false, POLL.endsMs(), Optional.of(sheet.build()));
      Command question =
          new Command.Post("alice", WORD, 0, 0, false).with(More.NONE.withPoll(poll));
      long index = store.commitIn(group, Deed.NONE, question);
      String parent = hasSecrets ? "bob" : "ida";
      ByteString child =
          StoredName.newBuilder().setName("Child of " + parent).build().toByteString();
      store.commit(RecordKind.ANSWER_NAME.put(parent, 7, child, Command.RecordWrite.NEW));
      store.commitIn(
          group,
          Deed.NONE,
          new Command.Answer(
              parent,
              "alice",
              index,
              List.of(0),
              List.of(1),
              POLL.endsMs(),
              0,
              0,
              index,
              List.of(7L),
              List.of(0L),
              List.of(false),
              "",
              0));
      return index;
    }

    void commitSecretsAndSheet() {
      commitSecrets();
      if (secret.isPosts()) {
        commitSheet();
      }
      if (secret == Secret.GROUP_POSTS) {
        commitSecret(GroupRef.NONE, Deed.NONE, series());
      }
    }

    /** Its only date is so late that the hosts have no work. */
    private Command series() {
      Sheet.Builder sheet = Sheet.newBuilder().addPlaces(0);
      sheet.getEventBuilder().setStartMs(4_000_000_000_000L).setTimeZone("UTC");
      Poll poll = new Poll(List.of(WORD), false, false, 0, Optional.of(sheet.build()));
      StoredSeries.Builder value =
          SeriesRecords.to(group)
              .setMore(More.NONE.withPoll(poll).encode())
              .setCount(1)
              .setEveryWeeks(1);
      value
          .addChangesBuilder()
          .getFieldsBuilder()
          .setText(TEXT)
          .getOptionsBuilder()
          .addTexts(WORD)
          .addPlaces(0);
      return RecordKind.SERIES.put(
          "alice",
          SeriesRecords.key(group.id(), 1),
          value.build().toByteString(),
          Command.RecordWrite.NEW);
    }

    private long beginThread(Command first) {
      GroupRef start = secret == Secret.GROUP_POSTS ? group : GroupRef.followers(0, "alice");
      long index = commitSecret(start, Deed.NONE, first);
      audience = start.at(index);
      return index;
    }

    private static Command answer(String user, long sheet, int choice, long replaces) {
      return new Command.Answer(
          user, "alice", sheet, List.of(choice), List.of(1), POLL.endsMs(), 0, replaces, sheet, 0);
    }

    private static Command notice(long sheet, SheetStep.Kind kind, List<String> told) {
      return new SheetStep(
          "alice", sheet, kind, 0, 0, Integer.MAX_VALUE, told, List.of(), 0, "", 0);
    }

    private static Command quote(String user, long quoted, String author) {
      return new Command.Post(user, "Look", 0, 0, false)
          .with(More.NONE.withQuoteOf(quoted, author));
    }

    /** Lets Zed quote a public post whose content is the secret. Returns that post's index. */
    long commitQuotedSecret() {
      More more = hasSecrets ? More.NONE.withPoll(POLL).withPictures(List.of(picture)) : More.NONE;
      long quoted =
          store.commit(new Command.Post("alice", hasSecrets ? WORD : "x", 0, 0, false).with(more));
      store.commit(quote("zed", quoted, "alice"));
      return quoted;
    }

    private static Command vote(String user, long poll) {
      return new Command.Vote(user, "alice", poll, List.of(0), POLL.endsMs(), poll, 0);
    }

    private static Command reply(long to, String author) {
      return new Command.Post("bob", TEXT, 0, 0, false)
          .with(new More(to, author, List.of(), ""))
          .withParent(to);
    }

    private void like(String user, long index, String author) {
      inGroup(new Command.React(user, author, index, Command.React.Kind.LIKE, 0, store.index(), 0));
    }

    private long inGroup(Command command) {
      return commitSecret(audience, Deed.NONE, command);
    }

    private long commitSecret(GroupRef in, Deed deed, Command command) {
      return hasSecrets
          ? store.commitIn(in, deed, command)
          : store.commit(new Command.MarkRead("alice", 0));
    }

    /** Commits the secrets, and returns what each phone shows up to a later mention. */
    Map<Who, List<String>> pushes(FakePushService service) {
      Map<Who, FakePhone> phones = new EnumMap<>(Who.class);
      for (Who who :
          List.of(Who.FOLLOWER, Who.ADMINISTRATOR, Who.LEFT, Who.REQUESTER, Who.READER)) {
        phones.put(who, service.phone());
        connect(who)
            .client()
            .call(
                ParleyGrpc.getSetPushMethod(),
                phones.get(who).request(who.user)
                    + " alerts: ['mention', 'favourite', 'status', 'poll']");
      }
      commitSecretsAndSheet();
      long late = store.reply("zed", LATE, 0, USERS.toArray(String[]::new));
      phones
          .values()
          .forEach(
              phone -> runUntil(() -> phone.rings().stream().anyMatch(ring -> ring.id() == late)));
      return Maps.transformValues(
          phones,
          phone ->
              phone.rings().stream()
                  .map(ring -> ring.text("title") + ": " + ring.text("body"))
                  .toList());
    }

    Probe.Answer send(Who who, Probe probe) {
      return probe.send(callers.computeIfAbsent(who, this::connect));
    }

    private Probe.Caller connect(Who who) {
      if (who == Who.NOBODY || who == Who.WITHOUT_PASSWORD) {
        return new Probe.Caller(cluster.parleyClient(1), cluster.browser(1), "", true);
      }
      String token = who == Who.SCOPED ? scopedToken : tokens.get(who.user);
      String header = who == Who.OPERATOR ? FakeCluster.OPERATOR : "Bearer " + token;
      return new Probe.Caller(
          who == Who.WITHOUT_HEADER
              ? cluster.parleyClient(1, header)
              : cluster.groupClient(1, header),
          cluster.browser(1),
          header,
          who != Who.WITHOUT_HEADER);
    }

    @Override
    public void close() {
      cluster.close();
    }
  }

  /** A request, and the answers of the cluster with the secrets and of the other one. */
  private record Asked(Who who, Probe probe, Probe.Answer one, Probe.Answer other) {
    boolean differs() {
      // Most answers are equal without masking, which is slow.
      return !one.parts().get().equals(other.parts().get()) && !shown(one).equals(shown(other));
    }

    private List<String> shown(Probe.Answer answer) {
      if (MEASURES.contains(probe.route())) {
        return answer.lines().stream().filter(line -> line.contains(WORD)).toList();
      }
      return isLive(probe)
          ? answer.lines().stream()
              .filter(BY_MOMENT.asPredicate().negate())
              .distinct()
              .sorted()
              .toList()
          : answer.lines();
    }

    /** Returns whether both answers have ended, or have these words. */
    boolean has(String words) {
      return Stream.of(one, other).allMatch(answer -> answer.end().isDone() || answer.has(words));
    }

    boolean wantsInbox() {
      return probe.toString().contains("\"withInbox\":true");
    }

    @Override
    public String toString() {
      return "%n%s asks %s%n  with: %s%n  without: %s"
          .formatted(who, probe, shown(one), shown(other));
    }
  }

  private static boolean isLive(Probe probe) {
    return LIVE.matcher(probe.route()).find();
  }

  /**
   * Returns the requests of a caller about the secrets, the first of which has this index. They act
   * as Alice, and as the caller or else as Bob.
   */
  private List<Probe> probes(Who who, long secrets) {
    return probes(who, secrets, ".*");
  }

  /** Does the same for the routes that match a regular expression. */
  private List<Probe> probes(Who who, long secrets, String routes) {
    boolean namesBob = who.user.isEmpty() || who == Who.AUTHOR;
    // A vote is Bob's secret, so strangers try his name in place of Alice's.
    boolean asksForVoter = with.secret == Secret.VOTERS && !namesBob && who != Who.READER;
    List<String> names = List.of(asksForVoter ? "bob" : "alice", namesBob ? "bob" : who.user);
    long index = who == Who.LEFT && with.secret == Secret.MESSAGES ? secrets + 1 : secrets;
    return new Probes(names, index, WORD, with.picture.name(), with.group, with.list)
        .of(routes).stream()
            // Mastodon's apps always ask for groups.
            .filter(probe -> who != Who.WITHOUT_HEADER || !probe.route().contains(" /api/"))
            .filter(probe ->
                who != Who.WITHOUT_HEADER || !routes(Rpc::alwaysSeesGroups).contains(probe.route()))
            .toList();
  }

  private static Set<String> routes(Predicate<Rpc<?>> which) {
    return ParleyService.calls()
        .filter(which)
        .flatMap(call -> call.routes().stream())
        .collect(Collectors.toSet());
  }

  private void start(Secret secret) {
    with = new Side(FakeCluster.with("shareCalls", 100_000), secret, true);
    without = new Side(FakeCluster.with("shareCalls", 100_000), secret, false);
  }

  /** Returns the index of the first secret. */
  private long commitSecrets() {
    long first = with.store.index() + 1;
    both(Side::commitSecrets);
    return first;
  }

  private void both(Consumer<Side> step) {
    step.accept(with);
    step.accept(without);
  }

  private Asked send(Who who, Probe probe) {
    return new Asked(who, probe, with.send(who, probe), without.send(who, probe));
  }

  private Asked ask(Who who, Probe probe) {
    Asked asked = send(who, probe);
    assertThat(List.of(asked.one().end(), asked.other().end()))
        .as("%s; a live answer belongs in LIVE", probe)
        .allSatisfy(
            end -> assertThatCode(Simulation.finished(end)::get).doesNotThrowAnyException());
    return asked;
  }

  /** Reading comes first, then adding, then deleting. */
  private static int turn(Probe probe) {
    String route = probe.route();
    int last = Iterables.indexOf(LAST, pattern -> pattern.matcher(route).find());
    if (route.startsWith("GET ")) {
      return 0;
    }
    return last >= 0 ? FIRST_OF_LAST + last : route.startsWith("DELETE ") ? DELETING : 1;
  }

  @ParameterizedTest
  @EnumSource
  @Tag("exhaustive")
  void noAnswerToAStrangerDependsOnASecret(Secret secret) {
    start(secret);
    long secrets = commitSecrets();
    Map<Integer, List<Map.Entry<Who, Probe>>> turns =
        secret
            .strangers()
            .flatMap(who -> probes(who, secrets).stream().map(probe -> Map.entry(who, probe)))
            .filter(request -> !isLive(request.getValue()))
            .collect(
                Collectors.groupingBy(
                    request -> turn(request.getValue()), TreeMap::new, Collectors.toList()));
    List<Asked> all = new ArrayList<>();
    turns.forEach((turn, requests) -> {
      // Alice's requests delete her poll, and the operator's end Bob's follow.
      if (turn == (secret == Secret.VOTERS ? DELETING : FIRST_OF_LAST)) {
        if (secret == Secret.FOLLOWERS_POSTS) {
          both(Side::readmitBob);
        }
        assertThat(doorsThatTellTheReader(secrets)).as("so far").contains(secret.doors.get(0));
      }
      List<Asked> asked = requests.stream().map(it -> ask(it.getKey(), it.getValue())).toList();
      if (turn == 0) {
        awaitEqual(asked.stream().filter(Asked::differs).toList());
        assertThat(doorsThatTellTheReader(secrets)).containsAll(secret.doors);
      } else {
        assertThat(asked).filteredOn(Asked::differs).isEmpty();
      }
      all.addAll(asked);
    });
    assertThatEachMethodWasUnderstood(all);
  }

  /** Reads again, because a frontend learns the numbers of users and posts a little later. */
  private void awaitEqual(List<Asked> reads) {
    runUntilAsserted(() ->
        assertThat(reads.stream().map(it -> ask(it.who(), it.probe())))
            .filteredOn(Asked::differs)
            .isEmpty());
  }

  /** Shows that the secrets are still there, and that the requests would find them. */
  private Stream<String> doorsThatTellTheReader(long secrets) {
    return probes(
            Who.READER,
            secrets,
            "GET .*/(talks|notifications|conversations|statuses|posts|groups|pins|polls|home|reactions|announcements|list|search|reply-rules).*")
        .stream()
        .filter(probe -> !isLive(probe))
        .filter(probe -> ask(Who.READER, probe).differs())
        .map(Probe::door);
  }

  /** Equal refusals of wrong requests would prove nothing about a method. */
  private static void assertThatEachMethodWasUnderstood(List<Asked> all) {
    List<Asked> calls = all.stream().filter(it -> it.probe() instanceof Probe.Call).toList();
    Set<String> unknown = new TreeSet<>();
    Stream.of(ParleyGrpc.getServiceDescriptor(), MessengerServerGrpc.getServiceDescriptor())
        .flatMap(service -> service.getMethods().stream())
        .forEach(method -> unknown.add(method.getBareMethodName()));
    // The test of live answers demands posts from these.
    unknown.removeAll(Set.of("WatchHomeTimeline", "Chat"));
    assertThat(all.stream().map(it -> it.probe().door()).distinct())
        .containsAll(GateTest.routes().stream().filter(LIVE.asPredicate().negate()).toList());
    calls.stream()
        .filter(it -> !it.one().has("INVALID_ARGUMENT") && !it.one().has("UNIMPLEMENTED"))
        .filter(it -> it.who() == Who.OPERATOR || it.one().has("OK null"))
        .forEach(it -> unknown.remove(it.probe().door()));
    assertThat(unknown).as("methods for which Probes makes no valid request").isEmpty();
  }

  /** A write shows whether an index exists, so this test looks for the content instead. */
  @ParameterizedTest
  @EnumSource(names = {"MESSAGES", "GROUP_POSTS"})
  @Tag("exhaustive")
  void noAnswerToATokenThatOnlyWritesHasItsOwnersSecrets(Secret secret) throws Exception {
    with = new Side(FakeCluster.with("shareCalls", 100_000), secret, true);
    long first = with.store.index() + 1;
    with.commitSecrets();
    List<Who> owners = List.of(Who.READER, Who.AUTHOR);
    owners.forEach(who -> with.tokens.put(who.user, with.store.signIn(who.user, "write")));
    List<Probe> probes =
        new Probes(List.of("alice", "bob"), first, "other", "0".repeat(64), with.group, with.list)
            .of(".*").stream().sorted(Comparator.comparingInt(SecrecyTest::turn)).toList();
    List<String> succeeded = new ArrayList<>();
    for (Who who : owners) {
      for (Probe probe : Iterables.filter(probes, it -> turn(it) < FIRST_OF_LAST)) {
        Probe.Answer answer = with.send(who, probe);
        Simulation.finished(answer.end()).get();
        // Visitors see this tag too, because Alice has used it in public.
        boolean isTrends = probe.door().startsWith("GET /api/v1/trends");
        assertThat(String.join("", answer.lines()))
            .as("%s asks %s", who, probe)
            .doesNotContain(isTrends ? Side.TEXT : WORD, with.picture.name());
        if (answer.has("\"content\"")) {
          succeeded.add(probe.door());
        }
      }
    }
    assertThat(succeeded).contains("POST /api/v1/statuses/{id}/unmute");
  }

  /** Anybody can then act as Alice, who wrote the secrets, and as Bob, who read them. */
  @ParameterizedTest
  @EnumSource(names = {"MESSAGES", "GROUP_POSTS", "FOLLOWERS_POSTS"})
  @Tag("exhaustive")
  void usersWhoHaveLostTheirPasswordsReadNoSecret(Secret secret) {
    start(secret);
    long secrets = with.store.index() + 1;
    both(Side::commitSecretsAndSheet);
    assertThat(doorsThatTellTheReader(secrets)).containsAll(secret.doors);
    removePasswords();

    awaitEqual(differingReads(Who.NOBODY, secrets));
    for (Probe probe : probes(Who.NOBODY, with.picture.upload(), "GET .*")) {
      if (!isLive(probe) && !probe.route().contains("/media/")) {
        assertThat(ask(Who.NOBODY, probe).one().has(with.picture.name())).as("%s", probe).isFalse();
      }
    }

    String start = ResumeToken.CURSOR.of(0, secrets - 1);
    List<Asked> streams =
        probes(Who.NOBODY, 1).stream()
            .filter(SecrecyTest::isLive)
            .flatMap(probe -> Stream.concat(Stream.of(probe), resume(probe, start).stream()))
            .map(probe -> send(Who.NOBODY, probe))
            .toList();
    awaitLive(streams);
    assertThat(streams.stream().filter(it -> it.one().has(EARLY)).map(it -> it.probe().door()))
        .contains("WatchHomeTimeline", "Chat");
    awaitAll(streams, it -> !it.differs());
  }

  private void removePasswords() {
    for (String user : List.of("alice", "bob")) {
      both(side -> side.store.commit(new Command.SetPassword(user, "")));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"MESSAGES", "GROUP_POSTS", "FOLLOWERS_POSTS"})
  @Tag("exhaustive")
  void noWriteForUsersWhoHaveLostTheirPasswordsOpensASecret(Secret secret) {
    start(secret);
    long secrets = commitSecrets();
    removePasswords();
    assertThat(
            probes(Who.NOBODY, secrets, "(?!GET ).*").stream()
                .filter(probe -> !isLive(probe) && turn(probe) < FIRST_OF_LAST)
                .sorted(Comparator.comparingInt(SecrecyTest::turn))
                .map(probe -> ask(Who.NOBODY, probe)))
        .isNotEmpty()
        .filteredOn(Asked::differs)
        .isEmpty();
    awaitEqual(differingReads(Who.NOBODY, secrets));
  }

  /** Compares a member's reads with and without the header {@code parley-features}. */
  @Test
  @Tag("exhaustive")
  void openApiDeclaresTheHeaderWhereverItChangesAnAnswer() {
    with = new Side(FakeCluster.with("shareCalls", 100_000), Secret.GROUP_POSTS, true);
    long first = with.store.index() + 1;
    with.commitSecrets();
    long sheet = with.commitSheet();
    Set<String> changed = new TreeSet<>();
    for (Who who : List.of(Who.AUTHOR, Who.READER)) {
      Probe.Caller asking = with.connect(who);
      Probe.Caller plain =
          new Probe.Caller(
              with.cluster.parleyClient(1, asking.authorization()),
              asking.browser(),
              asking.authorization(),
              false);
      for (long index : List.of(first, sheet)) {
        for (Probe probe : probes(who, index, "GET /v1/(?!cluster|.*/events$).*")) {
          if (probe instanceof Probe.Call && !lines(probe, asking).equals(lines(probe, plain))) {
            changed.add(probe.route());
          }
        }
      }
    }
    assertThat(changed)
        .contains("GET /v1/users/{user}/home")
        .isSubsetOf(
            ParleyRoutes.ROUTES.stream()
                .filter(OpenApi::dependsOnGroups)
                .map(ParleyRoutes.Route::path)
                .toList());
  }

  private static List<String> lines(Probe probe, Probe.Caller caller) {
    Probe.Answer answer = probe.send(caller);
    Simulation.finished(answer.end());
    return answer.lines();
  }

  /** What hides a quoted post from Fred. */
  private enum Fate {
    DELETED,
    AUTHOR_DELETED,
    AUTHOR_BLOCKS_READER,
    READER_BLOCKS_AUTHOR;

    Command command(long post) {
      return switch (this) {
        case DELETED -> new Command.RemovePost("alice", post);
        case AUTHOR_DELETED -> new Command.RemoveUser("alice");
        case AUTHOR_BLOCKS_READER -> new Command.Block("alice", "fred", false);
        case READER_BLOCKS_AUTHOR -> new Command.Block("fred", "alice", false);
      };
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("exhaustive")
  void aQuoteTellsNothingOfAPostThatItsReaderHasLost(Fate fate) {
    start(Secret.MESSAGES);
    long quoted = with.commitQuotedSecret();
    without.commitQuotedSecret();
    List<Probe> reads =
        probes(Who.FOLLOWER, quoted + 1, "GET .*").stream()
            .filter(probe -> !isLive(probe))
            .toList();
    // These reads also fill the caches.
    assertThat(reads.stream().filter(probe -> ask(Who.FOLLOWER, probe).differs()).map(Probe::door))
        .contains("GetPost", "GetThread", "ListHomeTimeline", "GET /api/v1/statuses/{id}");

    both(side -> side.store.commit(fate.command(quoted)));

    awaitEqual(
        reads.stream().map(probe -> ask(Who.FOLLOWER, probe)).filter(Asked::differs).toList());
    assertThat(reads.stream().filter(probe -> probe.door().matches("GetPost|.*/statuses/\\{id}")))
        .map(probe -> String.join("", ask(Who.FOLLOWER, probe).one().lines()))
        .filteredOn(answer -> answer.contains("Look"))
        .isNotEmpty()
        .noneMatch(answer -> answer.contains("alice"));
  }

  @Test
  @Tag("exhaustive")
  void noReadShowsOthersWhoseMessagesAMemberAccepts() {
    start(Secret.MESSAGES);
    both(side ->
        side.commitSecret(
            GroupRef.NONE,
            Deed.NONE,
            RecordKind.PREFERENCES.put(
                "alice",
                0,
                Preferences.newBuilder().setLimitNewTalks(true).build().toByteString(),
                Command.RecordWrite.NEW)));
    for (Who who : List.of(Who.NOBODY, Who.FOLLOWER, Who.ADMINISTRATOR)) {
      awaitEqual(differingReads(who, with.store.index()));
    }
    assertThat(probes(Who.AUTHOR, 1, "GET /v1/.*/preferences"))
        .anyMatch(probe -> ask(Who.AUTHOR, probe).differs());
  }

  @Test
  @Tag("exhaustive")
  void aGroupWhoseDeletionIsPendingTellsItsMembersNothing() {
    start(Secret.GROUP_POSTS);
    both(side -> side.setRole("alice", "fred", GroupRole.MANAGER));
    long secrets = commitSecrets();
    assertThat(differingReads(Who.FOLLOWER, secrets)).isNotEmpty();

    both(side -> side.store.commitIn(side.group, new Deed("ann", 0), waitingDeletion("")));

    for (Who who : List.of(Who.FOLLOWER, Who.ADMINISTRATOR, Who.OPERATOR)) {
      awaitEqual(differingReads(who, secrets));
    }
    Command undo = new Command.SetDeletion("", Command.SetDeletion.Step.UNDO);
    both(side -> side.store.commitIn(side.group, new Deed("ann", 0), undo));
    assertThat(doorsThatTellTheReader(secrets)).containsAll(Secret.GROUP_POSTS.doors);
  }

  @Test
  @Tag("exhaustive")
  void onlyAdministratorsCanTellAPendingDeletionFromASuspension() {
    start(Secret.MESSAGES);
    // With a rule, both clusters have the entries of the retention clock.
    both(side -> side.store.commitDeed(new Command.SetRetention(30, 0, 0, 0), 0));
    long index = with.store.commitDeed(waitingDeletion("alice"), 0);
    without.store.setStanding("alice", Standing.SUSPENDED);

    awaitEqual(differingReads(Who.NOBODY, index));
    awaitEqual(differingReads(Who.FOLLOWER, index));
    awaitEqual(differingReads(Who.SCOPED, index));
    assertThat(differingReads(Who.ADMINISTRATOR, index))
        .map(it -> it.probe().door())
        .contains("GetUser", "ListPendingDeletions", "ListDeeds");
  }

  private static Command waitingDeletion(String user) {
    return new Command.SetDeletion(user, Command.SetDeletion.Step.WAIT, 0, true);
  }

  private List<Asked> differingReads(Who who, long index) {
    return probes(who, index, "GET .*").stream()
        .filter(probe -> !isLive(probe))
        .map(probe -> ask(who, probe))
        .filter(Asked::differs)
        .toList();
  }

  @Test
  @Tag("exhaustive")
  void theIndexOfAVoteTellsAStrangerNothing() {
    start(Secret.VOTERS);
    long vote = commitSecrets() + 1;

    assertThat(
            Secret.VOTERS
                .strangers()
                .flatMap(who ->
                    probes(who, vote, ".*(\\{index}|/(statuses|polls|notifications)/).*").stream()
                        .map(probe -> ask(who, probe))))
        .isNotEmpty()
        .filteredOn(Asked::differs)
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"VOTERS", "GROUP_POSTS", "FOLLOWERS_POSTS"})
  @Tag("exhaustive")
  void aSheetTellsAStrangerNothingOfItsAnswers(Secret secret) {
    start(secret);
    long sheet = with.commitSheet();
    without.commitSheet();
    long last = with.store.index();

    for (Who who : secret.strangers().filter(it -> it != Who.AUTHOR).toList()) {
      // An operator may read anybody's notifications about public posts.
      boolean readsInbox = who == Who.OPERATOR && !secret.isPosts();
      awaitEqual(
          differingReads(who, sheet).stream()
              .filter(it -> !readsInbox || !it.probe().door().equals("ListNotifications"))
              .toList());
      for (long index = sheet; index <= last; index++) {
        assertThat(
                probes(who, index, ".*/(sheet|poll).*|GET .*/(posts|statuses|notifications)/\\{.*")
                    .stream()
                    .map(probe -> ask(who, probe)))
            .isNotEmpty()
            .filteredOn(Asked::differs)
            .isEmpty();
      }
    }

    assertThat(differingReads(Who.AUTHOR, sheet))
        .map(it -> it.probe().door())
        .contains("ListSheetAnswers");
    assertThat(differingReads(Who.READER, sheet))
        .map(it -> it.probe().door())
        .contains("GetPoll", "ListNotifications");
  }

  @Test
  @Tag("exhaustive")
  void aManagerLearnsNoNamesThatAreForTheAuthor() {
    start(Secret.VOTERS);
    long sheet = with.commitSheetForAuthorOnly();
    without.commitSheetForAuthorOnly();

    awaitEqual(differingReads(Who.FOLLOWER, sheet));
    assertThat(differingReads(Who.AUTHOR, sheet))
        .map(it -> it.probe().door())
        .contains("ListSheetAnswers");
    assertThat(differingReads(Who.READER, sheet))
        .map(it -> it.probe().door())
        .contains("ListUpcoming", "ListAnswerNames");
  }

  @ParameterizedTest
  @EnumSource(names = {"GROUP_POSTS", "FOLLOWERS_POSTS"})
  @Tag("exhaustive")
  void noOtherIndexOfAThreadTellsAStrangerAnything(Secret secret) {
    start(secret);
    long first = commitSecrets();
    for (long index = first + 1; index <= with.store.index() - Side.FANS.size(); index++) {
      for (Who who : List.of(Who.ADMINISTRATOR, Who.LEFT, Who.WITHOUT_HEADER)) {
        assertThat(
                probes(who, index, "GET .*/(posts|statuses)/\\{.*").stream()
                    .map(probe -> ask(who, probe)))
            .isNotEmpty()
            .filteredOn(Asked::differs)
            .isEmpty();
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  @Sampled(2)
  void noPushToAStrangerDependsOnASecret(Secret secret) {
    try (FakePushService one = FakePushService.inMemory();
        FakePushService other = FakePushService.inMemory()) {
      with = new Side(one.cluster(), secret, true);
      without = new Side(other.cluster(), secret, false);
      assertThat(Maps.difference(with.pushes(one), without.pushes(other)).entriesDiffering())
          .containsOnlyKeys(secret == Secret.VOTERS ? List.of() : List.of(Who.READER));
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("exhaustive")
  void noLiveAnswerToAStrangerDependsOnASecret(Secret secret) {
    start(secret);
    List<Asked> streams = new ArrayList<>();
    for (Who who : Stream.concat(secret.strangers(), Stream.of(Who.READER)).toList()) {
      probes(who, 1).stream()
          .filter(SecrecyTest::isLive)
          // Only one Chat can have Alice's or Bob's name, and that is the operator's.
          .filter(probe -> who != Who.READER && who != Who.AUTHOR || !probe.door().equals("Chat"))
          .forEach(probe -> streams.add(send(who, probe)));
    }
    awaitLive(streams);
    String cursor = ResumeToken.CURSOR.of(0, with.store.index());
    both(Side::commitSecretsAndSheet);
    List<Asked> resumed =
        streams.stream()
            .flatMap(it -> resume(it.probe(), cursor).map(probe -> send(it.who(), probe)).stream())
            .toList();
    streams.addAll(resumed);
    awaitLive(resumed);

    String[] users = Stream.concat(Side.USERS.stream(), Stream.of("dora")).toArray(String[]::new);
    both(side -> side.store.reply("zed", LATE + " #" + WORD, 0, users));
    String inbox = "\"newestIndex\":\"%d\"".formatted(with.store.index());
    awaitAll(streams, it -> isSilent(it) || it.has(LATE) && (!it.wantsInbox() || it.has(inbox)));
    // An app gets the late post twice, as an update and as a notification. A leak would stay.
    awaitAll(streams, it -> it.who() == Who.READER || !it.differs());
    assertThat(resumed.stream().anyMatch(it -> it.who() == Who.READER && it.differs()))
        .as("the reader's streams bring every secret but a vote")
        .isEqualTo(secret != Secret.VOTERS);
    assertThat(streams.stream().filter(it -> it.one().has(LATE)).map(it -> it.probe().door()))
        .contains("WatchHomeTimeline", "Chat", "GET /api/v1/streaming/user");
  }

  private static Optional<Probe> resume(Probe probe, String cursor) {
    return probe instanceof Probe.Call call
            && call.messages().get(0) instanceof WatchHomeTimelineRequest watch
        ? Optional.of(
            new Probe.Call(
                call.method(), List.of(watch.toBuilder().setCursor(cursor).build()), false))
        : Optional.empty();
  }

  private static boolean isSilent(Asked stream) {
    return SILENT.matcher(stream.probe().route()).find()
        || stream.probe().toString().contains("list=group:");
  }

  private static boolean bringsPosts(Asked stream) {
    return !isSilent(stream) && !stream.probe().route().endsWith("/notification");
  }

  /** Posts until each stream has brought a post, because some begin to read only after a while. */
  private void awaitLive(List<Asked> streams) {
    awaitAll(streams, it -> !it.wantsInbox() || it.has("inbox"));
    // First counts are paced, and an inbox merges all changes in the second after a count.
    Simulation.advance(Duration.ofSeconds(2));
    runUntilAsserted(() -> {
      both(side -> side.store.post("zed", EARLY + " #" + WORD));
      assertThat(streams).filteredOn(it -> !it.has(bringsPosts(it) ? EARLY : "")).isEmpty();
    });
  }

  private static void awaitAll(List<Asked> streams, Predicate<Asked> isThere) {
    streams.forEach(stream -> runUntil(() -> stream, isThere));
  }
}
