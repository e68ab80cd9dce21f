package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import java.util.List;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Standing;

/** Suggested people and trending hashtags show only what the reader may read. */
class SuggestionsTest extends MastodonTest {
  private static final String STATUSES = "POST /api/v1/statuses";

  private final FakeStore store = cluster.store();

  private List<String> people(String token, String parameters) throws Exception {
    return fieldsOfEach(json(token, "GET /api/v2/suggestions" + parameters), "account.username");
  }

  private List<String> tags(String token, String parameters) throws Exception {
    return fieldsOfEach(json(token, "GET /api/v1/trends/tags" + parameters), "name");
  }

  @Test
  void recentAuthorsPrecedeNewMembers() throws Exception {
    store.createUsers("cy", "dora", "eve");
    store.post("cy", "first");
    store.post("bob", "second");

    assertThat(people(alice, "")).containsExactly("bob", "cy", "eve", "dora");
    assertThat(people(alice, "?limit=2&offset=1")).containsExactly("cy", "eve");
    assertThat(people(alice, "?offset=9999999999")).isEmpty();
    assertThat(people("", "")).containsExactly("bob", "cy", "eve", "dora", "alice");
    assertThat(fieldsOfEach(json(alice, "GET /api/v1/suggestions?limit=1"), "username"))
        .containsExactly("bob");
  }

  @Test
  void nobodyIsSuggestedWhomTheReaderFollowsOrCannotSee() throws Exception {
    for (String name : List.of("followed", "muted", "blocked", "blocker", "gone")) {
      post(newUser(name), "hello");
    }
    post(alice, "hello");
    store.follow("alice", "followed");
    store.commit(new Command.Mute("alice", "muted", false));
    store.commit(new Command.Block("alice", "blocked", false));
    store.commit(new Command.Block("blocker", "alice", false));
    store.commit(new Command.RemoveUser("gone"));
    store.createGroup("club", "bob");
    store.setCommunity(false, Joiners.APPROVED);
    store.signUpWaiting("waiting");

    assertThat(people(alice, "")).containsExactly("bob");
  }

  @Test
  void suggestionsRevealASuspensionOnlyToAdministrators() throws Exception {
    post(newUser("cy"), "hello");
    store.setStanding("cy", Standing.SUSPENDED);
    store.setStanding("bob", Standing.ADMINISTRATOR);

    assertThat(people(alice, "")).containsExactly("cy", "bob");
    assertThat(people(bob, "")).containsExactly("alice");
  }

  @Test
  void privatePostsDoNotRankTheirAuthor() throws Exception {
    String cy = newUser("cy");
    post(cy, "hello");
    store.createGroup("club", "bob");
    post(bob, "@club hello");
    json(bob, STATUSES, "status", "@cy hello", "visibility", "direct");

    assertThat(people(alice, "")).containsExactly("cy", "bob");
  }

  @Test
  void tagsAreRankedByTheirAuthors() throws Exception {
    post(alice, "#Rowing");
    post(bob, "#rowing #spam");
    post(bob, "#spam");
    post(bob, "#spam");
    post(alice, "#cake");

    assertThat(tags(alice, "")).containsExactly("rowing", "cake", "spam");
    assertThat(tags("", "?limit=1&offset=1")).containsExactly("cake");
  }

  @Test
  void onlyTagsOfPostsThatTheReaderMayReadTrend() throws Exception {
    String cy = newUser("cy");
    store.createGroup("club", "bob", "cy");
    store.commit(new Command.SetLocked("bob", true));
    post(bob, "#open");
    post(bob, "@club #group");
    json(bob, STATUSES, "status", "#followers", "visibility", "private");
    json(bob, STATUSES, "status", "#unlisted", "visibility", "unlisted");
    json(bob, STATUSES, "status", "@cy #direct", "visibility", "direct");
    json(bob, "DELETE /api/v1/statuses/" + post(bob, "#deleted"));
    json(bob, "PUT /api/v1/statuses/" + post(bob, "#edited"), "status", "no tag");
    post(newUser("muted"), "#muted");
    post(newUser("blocker"), "#blocker");
    store.commit(new Command.Mute("alice", "muted", false));
    store.commit(new Command.Block("blocker", "alice", false));

    assertThat(tags(alice, "")).containsExactly("open");
    assertThat(tags(cy, "")).containsExactly("blocker", "muted", "group", "open");
    assertThat(tags("", "")).containsExactly("blocker", "muted", "open");
  }

  @Test
  void aClosedCommunitySuggestsNothingToStrangers() throws Exception {
    post(bob, "#rowing");
    setCommunity(true, Joiners.INVITED);

    assertThat(people("", "")).isEmpty();
    assertThat(tags("", "")).isEmpty();
    assertThat(fields(json(alice, "GET /v1/tags:trending"), "tags")).contains("rowing");
  }
}
