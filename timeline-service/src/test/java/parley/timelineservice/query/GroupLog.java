package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.log.GroupRole.MEMBER;
import static parley.log.GroupRole.NONE;
import static parley.log.GroupRole.REQUESTED;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Poll;
import parley.log.PostingKind;
import parley.log.Standing;
import parley.proto.store.HistoryRequest;
import parley.proto.store.LookupRequest;
import parley.timelineservice.state.Script;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.store.TestReplica;

/**
 * A log with a closed group. Ann manages it, bob is a member, cy has asked to join, dee was
 * removed, eve is deleted, and root is an administrator.
 */
public final class GroupLog {
  static final GroupRef CLASS = new GroupRef(6, "class");
  private static final Poll POLL = new Poll(List.of("zoo", "farm"), false, false, 9);
  private static final List<String> USERS = List.of("ann", "bob", "cy", "dee", "eve", "root");

  private final List<List<Entry>> batches = new ArrayList<>();
  private final boolean withSecrets;
  private long index;

  /**
   * @param withSecrets false to put commands without effect in place of all that members write
   */
  private GroupLog(boolean withSecrets) {
    this.withSecrets = withSecrets;
    batches.add(Script.register(TestReplica.PRODUCER, 1, 0));
    USERS.forEach(name ->
        add("", GroupRef.NONE, new Command.CreateUser(name, Command.Profile.EMPTY, "hash", 1)));
    add(Deed.host(1), GroupRef.NONE, new Command.SetStanding("root", Standing.ADMINISTRATOR));
    add("", GroupRef.NONE, new Command.CreateGroup("ann", "class", "Year Five", "", true, 1_000));
    List.of("bob", "dee", "eve")
        .forEach(name -> add("", CLASS, new Command.SetMembership("ann", name, MEMBER)));
    add(
        "",
        CLASS,
        new Command.SetMembership(
            "cy", "cy", REQUESTED, true, ByteString.EMPTY, List.of("ann"), 1));
    List.of("bob", "cy", "dee", "root")
        .forEach(name -> add("", GroupRef.NONE, new Command.Follow(name, "ann")));
    add("", GroupRef.NONE, post("ann", "public #trip"));
    long first = secret("", post("dee", "erased draft #trip").with(More.NONE.withPoll(POLL)));
    long gap = secret("", reply("ann", "erased reply", first, "dee"));
    secret("", reply("bob", "secret reply", gap, "ann"));
    secret("", reply("eve", "erased with eve", first, "dee"));
    secret(
        "",
        new Command.EditPost(
            "dee",
            first,
            "secret #trip",
            new More(0, "", List.of("bob", "cy"), "").withPoll(POLL)));
    secret("", new Command.RemovePost("ann", gap));
    for (String user : List.of("bob", "dee")) {
      secret("", new Command.React(user, "dee", first, Command.React.Kind.LIKE, 0, 1, 1));
      secret("", new Command.React(user, "dee", first, Command.React.Kind.BOOKMARK, 0, 2, 1));
      secret("", new Command.Vote(user, "dee", first, List.of(1), POLL.endsMs(), first, 1));
    }
    secret("ann", post("ann", "secret news"));
    add("", CLASS, new Command.SetMembership("ann", "dee", NONE));
    add("", GroupRef.NONE, new Command.RemoveUser("eve"));
    batches.add(List.of());
  }

  /** Returns a slot for each command, and an empty one at the end. */
  public static List<List<Entry>> batches() {
    return new GroupLog(true).batches;
  }

  static Command.Post post(String author, String text) {
    return new Command.Post(author, text, 0, 0, false);
  }

  private static Command reply(String author, String text, long post, String to) {
    return post(author, text).with(new More(post, to, List.of(), "")).withParent(post);
  }

  private long secret(String by, Command command) {
    return withSecrets
        ? add(by, CLASS, command)
        : add("", GroupRef.NONE, new Command.MarkPushed(0));
  }

  private long add(String by, GroupRef group, Command command) {
    index++;
    batches.add(
        List.of(
            new Entry(
                TestReplica.PRODUCER,
                index,
                true,
                new Deed(by, 0),
                group,
                command instanceof Command.Post ? command.at(index) : command)));
    return index;
  }

  /**
   * Asserts that a member reads the group, and that others cannot tell this log from one in which
   * members wrote nothing.
   */
  public static void assertIsIn(TestReplica replica) {
    MemoryTimeline whole = new MemoryTimeline();
    MemoryTimeline silent = new MemoryTimeline();
    batches().forEach(whole::apply);
    new GroupLog(false).batches.forEach(silent::apply);
    assertThat(replica.timeline.stateHash()).isEqualTo(whole.state().stateHash());
    // A start counts the posts in the background.
    TestReplica.eventually().until(() -> replica.reads.community().posts().count() > 0);
    for (String caller : List.of("", "cy", "dee", "root", "bob", Deed.host(1))) {
      boolean withGroups = !caller.equals("bob") && !Deed.isHost(caller);
      assertThat(answers(replica.reads, caller, withGroups))
          .as(caller)
          .containsExactlyElementsOf(answers(silent.reads(), caller, withGroups));
    }
    assertThat(answers(replica.reads, "bob", true).toString())
        .contains("secret #trip", "secret reply", "secret news", "voters: 2", "own_choices: 1")
        .doesNotContain("erased");
  }

  private static List<Message> answers(TimelineReads reads, String caller, boolean withGroups) {
    TimelineQueries queries = new TimelineQueries(1, reads);
    long last = reads.appliedIndex();
    List<Message> answers = new ArrayList<>();
    for (int limit : new int[] {1, 20}) {
      HistoryRequest.Builder history =
          HistoryRequest.newBuilder()
              .setCaller(caller)
              .setViewer(caller)
              .setWithGroups(withGroups)
              .setUpToIndex(last)
              .setLimit(limit)
              .setWithOwn(true);
      history.getDetailsBuilder().setAppliedIndex(last).setWithProfiles(true);
      for (String words : List.of("", "trip", "from:ann")) {
        history.setWords(words).setOperators(true);
        answers.add(queries.history(history.setEverybody(true).build()));
        answers.add(queries.history(history.setGroup(CLASS.id()).build()));
        for (String user : USERS) {
          answers.add(queries.history(history.setAuthor(user).build()));
          answers.add(queries.history(history.setReader(user).build()));
        }
      }
      LookupRequest.Builder lookup =
          LookupRequest.newBuilder()
              .setCaller(caller)
              .setViewer(caller)
              .setWithGroups(withGroups)
              .setUpToIndex(last)
              .setLimit(limit)
              .setWithPosts(true)
              .setWithRoots(true)
              .setAppliedIndex(last)
              .setWithThreads(limit > 1)
              .putPostAlerts(CLASS.id(), 13);
      for (long id = 0; id <= last; id++) {
        answers.add(
            queries.lookup(
                lookup
                    .clone()
                    .addIndexes(id)
                    .addPolls(id)
                    .addAllKeys(keys(id))
                    .addAllCountedKeys(keys(id))
                    .build()));
      }
    }
    return answers;
  }

  private static List<Long> keys(long id) {
    return Stream.concat(
            Stream.of(PostingKind.values()).map(kind -> kind.key(id)),
            Stream.of(
                PostingKind.tag("trip"),
                PostingKind.groupTag(PostingKind.tag("trip"), CLASS),
                PostingKind.optionVotes(id, 1),
                PostingKind.DEEDS.key(PostingKind.EVERYBODY),
                PostingKind.ANNOUNCEMENTS.key(PostingKind.EVERYBODY)))
        .toList();
  }
}
