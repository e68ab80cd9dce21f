package parley.frontend.mastodon.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.Simulation.settle;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeStore;
import parley.frontend.mastodon.MastodonTest;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.More;
import parley.log.Standing;
import parley.proto.store.StoreGrpc;
import parley.testing.Sampled;

/** Live streams share the work for a post, yet each gets what its user would read alone. */
@Tag("exhaustive")
class SharedStatusesTest extends MastodonTest {
  private static final int READERS = 6;

  private final FakeStore store = cluster.store();
  private final List<String> tokens = new ArrayList<>();
  private final List<BufferedReader> streams = new ArrayList<>();
  private final long question = store.post("alice", "Who comes?");

  SharedStatusesTest() {
    for (int i = 0; i < READERS; i++) {
      tokens.add(newUser("reader" + i));
      store.follow("reader" + i, "alice");
    }
  }

  private void openStreams() throws Exception {
    for (String token : tokens) {
      streams.add(listen(token, "user"));
    }
    settle();
  }

  /** Returns the next status of each stream, after comparing it with its user's own read. */
  private List<JsonElement> received(String event) throws Exception {
    List<JsonElement> statuses = new ArrayList<>();
    for (int i = 0; i < streams.size(); i++) {
      JsonElement status = JsonParser.parseString(next(streams.get(i), event));
      assertThat(status)
          .isEqualTo(json(tokens.get(i), "GET /api/v1/statuses/" + fields(status, "id")));
      statuses.add(status);
    }
    return statuses;
  }

  private List<Integer> mentionCounts() throws Exception {
    return received("update").stream()
        .map(status -> status.getAsJsonObject().getAsJsonArray("mentions").size())
        .toList();
  }

  @Test
  @Sampled
  void oneReadServesAllFollowers() throws Exception {
    openStreams();
    store.reply("alice", "The frontend resolves the name @bob once", question, "bob");
    received("update");
    int before = store.calls("Profiles");
    store.reply("alice", "@bob does", question, "bob");
    settle();
    assertThat(store.calls("Profiles") - before).isEqualTo(1);
    assertThat(mentionCounts()).containsOnly(1);
  }

  @ParameterizedTest
  @CsvSource({"0, true", "0, false", "3, true", "3, false"})
  void aBlockHidesAMentionFromThatReaderOnly(int blocked, boolean beforeOpening) throws Exception {
    Command block = new Command.Block("bob", "reader" + blocked, false);
    if (beforeOpening) {
      store.commit(block);
      openStreams();
    } else {
      openStreams();
      store.commit(block);
    }
    store.reply("alice", "@bob does", question, "bob");
    assertThat(mentionCounts()).containsOnlyOnce(0).element(blocked).isEqualTo(0);
  }

  @ParameterizedTest
  @CsvSource({"0", "3"})
  void onlyAnAdministratorSeesAUserWhoWaits(int administrator) throws Exception {
    store.setStanding("reader" + administrator, Standing.ADMINISTRATOR);
    setCommunity(true, Joiners.APPROVED);
    store.signUpWaiting("wanda");
    openStreams();
    store.reply("alice", "@wanda does", question, "wanda");
    assertThat(mentionCounts()).containsOnlyOnce(1).element(administrator).isEqualTo(1);
  }

  @Test
  void anEditShowsEachReaderTheirOwnReactions() throws Exception {
    json(tokens.get(0), "POST /api/v1/statuses/" + question + "/bookmark");
    openStreams();
    json(alice, "PUT /api/v1/statuses/" + question, "status", "Who comes today?");
    assertThat(received("status.update"))
        .map(status -> fields(status, "bookmarked"))
        .startsWith("true")
        .containsOnlyOnce("true");
  }

  @Test
  void theOthersGoOnIfTheReadingStreamCloses() throws Exception {
    openStreams();
    store.hold();
    store.post("alice", "for those who stay");
    settle();
    assertThat(streams.get(1).ready()).isFalse();
    tokens.remove(0);
    streams.remove(0).close();
    settle();
    store.release();
    assertThat(received("update"))
        .map(status -> fields(status, "text"))
        .containsOnly("for those who stay");
  }

  private static Command edit(long post, String text) {
    return new Command.EditPost("alice", post, text, More.NONE);
  }

  private int replicaCalls() {
    return StoreGrpc.getServiceDescriptor().getMethods().stream()
        .mapToInt(method -> store.calls(method.getBareMethodName()))
        .sum();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 30})
  void theReplicaCallsForAnEditDoNotGrowWithItsReaders(int furtherReaders) throws Exception {
    IntStream.range(0, furtherReaders).forEach(i -> tokens.add(newUser("further" + i)));
    openStreams();
    store.commit(edit(question, "The frontend reads the author's name and pins once"));
    received("status.update");
    int before = replicaCalls();

    store.commit(edit(question, "Who comes today?"));
    settle();

    // The post for all readers, and its author's profile.
    assertThat(replicaCalls() - before).isEqualTo(2);
    assertThat(received("status.update"))
        .map(status -> fields(status, "text"))
        .containsOnly("Who comes today?");
  }

  @Test
  void anEditKeepsEachReadersFlagsVoteAndFilters() throws Exception {
    String id =
        fields(
            json(
                alice,
                "POST /api/v1/statuses?in_reply_to_id=" + question,
                "status",
                "When?",
                "poll[options][]",
                "Mon",
                "poll[options][]",
                "Tue",
                "poll[expires_in]",
                "3600"),
            "id");
    String path = " /api/v1/statuses/" + id;
    json(tokens.get(0), "POST" + path + "/favourite");
    json(tokens.get(1), "POST" + path + "/reblog");
    json(tokens.get(2), "POST /api/v1/statuses/" + question + "/mute");
    json(tokens.get(3), "POST /api/v1/polls/" + id + "/votes", "choices[]", "1");
    json(
        tokens.get(4),
        "POST /api/v2/filters",
        "title",
        "No tea",
        "context[]",
        "home",
        "keywords_attributes[][keyword]",
        "tea");
    json(tokens.get(5), "POST" + path + "/favourite");
    json(tokens.get(5), "POST" + path + "/unfavourite");
    json(alice, "POST" + path + "/pin");
    tokens.add(alice);
    openStreams();

    json(
        alice,
        "PUT" + path,
        "status",
        "When? With tea",
        "poll[options][]",
        "Mon",
        "poll[options][]",
        "Tue",
        "poll[expires_in]",
        "3600");

    assertThat(received("status.update")).doesNotHaveDuplicates();
  }

  @Test
  void readersWhoLoseAccessDuringTheReadNeverGetTheNewerText() throws Exception {
    GroupRef group =
        store.createGroup("choir", "alice", "reader0", "reader1", "reader2", "reader3", "reader4");
    long post = Long.parseLong(post(alice, "@choir Sing"));
    json(alice, "POST /api/v1/statuses/" + post + "/pin");
    IntStream.range(0, READERS).forEach(i -> store.follow("reader" + i, "bob"));
    openStreams();
    store.beforeNext(
        "Lookup",
        () -> {
          store.commitIn(
              group, Deed.NONE, new Command.SetMembership("alice", "reader1", GroupRole.NONE));
          store.commit(new Command.Block("alice", "reader2", false));
          store.commit(new Command.Block("reader3", "alice", false));
          store.commit(new Command.Mute("reader4", "alice", false, 0));
          store.commitIn(group, Deed.NONE, edit(post, "Secret"));
          store.post("bob", "Later");
        });

    store.commitIn(group, Deed.NONE, edit(post, "Sing louder"));

    for (int edits = 0; edits < 2; edits++) {
      assertThat(
              fields(
                  JsonParser.parseString(next(streams.get(0), "status.update")), "text", "pinned"))
          .isEqualTo("@choir Secret true");
    }
    for (BufferedReader stream : streams) {
      assertThat(next(stream, "update")).contains("Later");
    }
  }

  @Test
  void aLaggingFrontendSendsNoTextThatIsNewerThanASuspension() throws Exception {
    openStreams();
    store.beforeNext(
        "Lookup",
        () -> {
          store.stopTails(1, 2, 3);
          store.setStanding("reader0", Standing.SUSPENDED);
          store.commit(edit(question, "Secret"));
        });
    store.commit(edit(question, "Who comes today?"));
    settle();
    store.resumeTails();

    assertThat(next(streams.get(1), "status.update")).contains("Secret");
    assertThat(streams.get(0).lines()).noneMatch(line -> line.contains("Secret"));
  }

  @Test
  void aPostThatIsDeletedDuringTheReadBringsOnlyItsDeletion() throws Exception {
    openStreams();
    store.beforeNext("Lookup", () -> store.commit(new Command.RemovePost("alice", question)));
    store.commit(edit(question, "Who comes today?"));
    assertThat(next(streams.get(0), "delete")).isEqualTo(Long.toString(question));
  }
}
