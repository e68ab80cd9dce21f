package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonParser;
import java.io.BufferedReader;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.proto.v1.ParleyGrpc;

/** A public stream gets the deletions and edits of only those posts that its timeline has had. */
class PublicStreamsTest extends MastodonTest {
  private static final String CREATE = "POST /api/v1/statuses";

  private void delete(String id) throws Exception {
    json(alice, "DELETE /api/v1/statuses/" + id);
  }

  private void edit(String id, String text) throws Exception {
    json(alice, "PUT /api/v1/statuses/" + id, "status", text);
  }

  private static void assertNext(BufferedReader events, String event, String id) throws Exception {
    assertThat(fields(JsonParser.parseString(next(events, event)), "id")).isEqualTo(id);
  }

  @Test
  void aHashtagStreamGetsOnlyItsOwnDeletions() throws Exception {
    String earlier = post(alice, "Old #tea");
    String unrelated = post(alice, "Old #coffee");
    try (BufferedReader tea = listen(bob, "hashtag?tag=tea")) {
      String live = post(alice, "New #tea");
      assertNext(tea, "update", live);

      delete(unrelated);
      delete(post(alice, "New #coffee"));
      delete(live);
      delete(earlier);

      assertThat(next(tea, "delete")).isEqualTo(live);
      assertThat(next(tea, "delete")).isEqualTo(earlier);
    }
  }

  @Test
  void thePublicStreamsIgnoreWhatTheyNeverShow() throws Exception {
    cluster.store().createGroup("class5b", "alice", "bob");
    String picture = Long.toString(cluster.store().addPicture("alice", "a bus"));
    String plain = post(alice, "Hello");
    try (BufferedReader all = listen(bob, "public");
        BufferedReader album = listen(bob, "public?only_media=true")) {
      String photo = fields(json(alice, CREATE, "media_ids[]", picture), "id");
      assertNext(all, "update", photo);
      assertNext(album, "update", photo);

      delete(post(alice, "@class5b trip"));
      delete(fields(json(alice, CREATE, "status", "quiet", "visibility", "unlisted"), "id"));
      delete(plain);
      delete(photo);

      assertThat(next(all, "delete")).isEqualTo(plain);
      assertThat(next(album, "delete")).isEqualTo(photo);
    }
  }

  @Test
  void aPostThatLosesOrGainsTheTagStaysUpToDate() throws Exception {
    String gains = post(alice, "Water");
    try (BufferedReader tea = listen(bob, "hashtag?tag=tea")) {
      String loses = post(alice, "#tea");
      assertNext(tea, "update", loses);

      edit(loses, "Coffee");
      assertNext(tea, "status.update", loses);
      edit(gains, "#tea");
      assertNext(tea, "status.update", gains);
      delete(loses);
      delete(gains);

      assertThat(next(tea, "delete")).isEqualTo(loses);
      assertThat(next(tea, "delete")).isEqualTo(gains);
    }
  }

  @Test
  void whilePostsAreReservedEditsOfOmittedRepliesStayOut() throws Exception {
    String question = post(bob, "Who comes?");
    String reply = fields(json(alice, CREATE, "status", "Me", "in_reply_to_id", question), "id");
    cluster.operator(1).call(ParleyGrpc.getUpdateCommunityMethod(), "only_staff_start_posts: true");
    cluster.store().commitDeed(new Command.SetStaff("bob", true), 0);
    try (BufferedReader all = listen(bob, "public")) {
      String first = post(bob, "First");
      assertNext(all, "update", first);

      edit(reply, "Not me");
      json(bob, "PUT /api/v1/statuses/" + first, "status", "Second");

      assertNext(all, "status.update", first);
    }
  }

  @Test
  void aPostThatIsTooOldToTellIsStillDeleted() throws Exception {
    String oldest = post(alice, "#tea");
    for (int i = 0; i < 25; i++) {
      cluster.store().post("alice", "#tea " + i);
    }
    try (BufferedReader tea = listen(bob, "hashtag?tag=tea")) {
      assertNext(tea, "update", post(alice, "New #tea"));

      delete(oldest);

      assertThat(next(tea, "delete")).isEqualTo(oldest);
    }
  }
}
