package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.Simulation.settle;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Standing;

/** Live streams share the work for a post, yet each gets what its user would read alone. */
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
}
