package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import org.junit.jupiter.api.Test;

/** Apps lock Alice's account, and send and answer follow requests. */
class FollowRequestsTest extends MastodonTest {
  private static final String UPDATE = "PATCH /api/v1/accounts/update_credentials";
  private static final String FOLLOW = "POST /api/v1/accounts/1/follow";
  private static final String REQUESTS = "GET /api/v1/follow_requests";
  private static final String NOTIFICATIONS = "GET /api/v1/notifications?types[]=follow_request";

  @Test
  void cachedPagesShowTheLock() throws Exception {
    post(alice, "Hi");
    for (String locked : new String[] {"false", "true", "false"}) {
      assertThat(fields(json(alice, UPDATE, "locked", locked), "locked")).isEqualTo(locked);
      assertThat(fieldsOfEach(json(bob, "GET /api/v1/timelines/public"), "account.locked"))
          .containsExactly(locked);
    }
  }

  @Test
  void otherAndRefusedUpdatesKeepTheLock() throws Exception {
    json(alice, UPDATE, "locked", "true");
    assertThat(refusal(as(alice, UPDATE, "locked", "false", "note", "x".repeat(2_000))))
        .startsWith("422");
    assertThat(fields(json(alice, UPDATE, "note", "Hi"), "locked")).isEqualTo("true");
  }

  @Test
  void requestsAreListedUntilTheyAreAnswered() throws Exception {
    json(alice, UPDATE, "locked", "true");
    assertThat(fields(json(bob, FOLLOW, "notify", "true"), "following", "requested", "notifying"))
        .isEqualTo("false true false");
    json(newUser("carol"), FOLLOW);

    assertThat(pages(alice, REQUESTS + "?limit=1")).containsExactly("2", "3");
    assertThat(
            fields(
                json(alice, "GET /api/v1/accounts/verify_credentials"),
                "source.follow_requests_count"))
        .isEqualTo("2");
    assertThat(
            fieldsOfEach(json(alice, "GET /api/v1/accounts/relationships?id[]=2"), "requested_by"))
        .containsExactly("true");
    assertThat(fieldsOfEach(json(alice, NOTIFICATIONS), "type", "account.acct"))
        .containsExactly("follow_request carol", "follow_request bob");

    assertThat(answer("2/authorize")).isEqualTo("true false");
    assertThat(answer("3/reject")).isEqualTo("false false");
    assertThat(refusal(as(alice, "POST /api/v1/follow_requests/3/authorize"))).startsWith("404");
    assertThat(ids(alice, REQUESTS)).isEmpty();
    assertThat(ids(alice, NOTIFICATIONS)).isEmpty();

    json(alice, "POST /api/v1/accounts/2/remove_from_followers");
    assertThat(fields(json(bob, FOLLOW), "following", "requested")).isEqualTo("false true");
  }

  private String answer(String path) throws Exception {
    return fields(
        json(alice, "POST /api/v1/follow_requests/" + path), "followed_by", "requested_by");
  }
}
