package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.proto.v1.ParleyGrpc.getRemoveReactionMethod;

import java.util.List;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.proto.v1.ParleyGrpc;

/** Users undo their reactions to posts that they can no longer read, and learn nothing by it. */
class UndoReactionsTest extends MastodonTest {
  private static final String STATUS = " /api/v1/statuses/";

  private String reactedTo(String text, String visibility) throws Exception {
    String id =
        fields(
            json(alice, "POST /api/v1/statuses", "status", text, "visibility", visibility), "id");
    json(bob, "POST" + STATUS + id + "/favourite");
    json(bob, "POST" + STATUS + id + "/bookmark");
    return id;
  }

  private void assertUndone(String id, String... actions) throws Exception {
    assertThat(as(bob, "GET" + STATUS + id).statusCode()).isEqualTo(404);
    for (String action : actions) {
      String undo = "POST" + STATUS + id + "/" + action;
      assertThat(fields(json(bob, undo), "id", "account.username", "text", "favourited"))
          .isEqualTo(id + " bob  false");
      assertThat(as(bob, undo).statusCode()).as("a second time").isEqualTo(404);
    }
    assertThat(fields(json(alice, "GET" + STATUS + id), "favourites_count", "reblogs_count"))
        .isEqualTo("0 0");
    assertThat(ids(alice, "GET /api/v1/notifications?types=favourite")).isEmpty();
  }

  private void leaveClass() {
    cluster
        .groupClient(1, "Bearer " + bob)
        .call(ParleyGrpc.getRemoveGroupMemberMethod(), "group: 'class5b' member: 'bob'");
  }

  @Test
  void afterBeingRemovedAsAFollower() throws Exception {
    cluster.store().follow("bob", "alice");
    cluster.store().commit(new Command.SetLocked("alice", true));
    String id = reactedTo("secret", "private");
    cluster.store().commit(new Command.Unfollow("bob", "alice"));

    assertUndone(id, "unfavourite", "unbookmark");
  }

  @Test
  void afterLeavingAGroup() throws Exception {
    cluster.store().createGroup("class5b", "alice", "bob");
    String id = reactedTo("@class5b secret", "public");
    leaveClass();

    assertUndone(id, "unfavourite", "unbookmark");
  }

  @Test
  void afterABlock() throws Exception {
    String id = reactedTo("hello", "public");
    json(bob, "POST" + STATUS + id + "/reblog");
    cluster.store().commit(new Command.Block("alice", "bob", false));

    assertUndone(id, "unfavourite", "unbookmark", "unreblog");
  }

  @Test
  void theAnswerDoesNotTellWhetherThePostStillExists() throws Exception {
    cluster.store().createGroup("class5b", "alice", "bob");
    String kept = reactedTo("@class5b kept", "public");
    String deleted = reactedTo("@class5b deleted", "public");
    leaveClass();
    json(alice, "DELETE" + STATUS + deleted);

    for (int status : List.of(200, 404)) {
      var ofKept = as(bob, "POST" + STATUS + kept + "/unfavourite");
      var ofDeleted = as(bob, "POST" + STATUS + deleted + "/unfavourite");
      assertThat(List.of(ofKept.statusCode(), ofDeleted.statusCode())).containsOnly(status);
      assertThat(ofDeleted.body().replaceAll("\\b" + deleted + "\\b", "ID"))
          .isEqualTo(ofKept.body().replaceAll("\\b" + kept + "\\b", "ID"));
    }
  }

  @Test
  void aReactionInAGroupNeedsItsUsersTokenAndTheHeader() throws Exception {
    cluster.store().createGroup("class5b", "alice", "bob");
    String request = "user: 'bob' reaction: LIKE index: " + reactedTo("@class5b secret", "public");
    leaveClass();

    assertThat(
            List.of(
                cluster.operator(1),
                cluster.parleyClient(1, "Bearer " + bob),
                cluster.groupClient(1, "Bearer " + bob)))
        .extracting(client -> client.call(getRemoveReactionMethod(), request).getChanged())
        .containsExactly(false, false, true);
  }
}
