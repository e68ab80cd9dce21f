package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Test;

class FollowedTagsTest extends MastodonTest {
  private String following(String token, String request) throws Exception {
    return fields(json(token, request), "following");
  }

  @Test
  void onlyItsFollowerSeesThatATagIsFollowed() throws Exception {
    post(bob, "#tea");
    assertThat(following(alice, "POST /api/v1/tags/Tea/follow")).isEqualTo("true");
    assertThat(following(alice, "GET /api/v1/tags/TEA")).isEqualTo("true");
    assertThat(as(alice, "GET /api/v2/search?type=hashtags&q=te").body())
        .contains("\"following\":true");
    for (String other : List.of(bob, "")) {
      assertThat(following(other, "GET /api/v1/tags/tea")).isEqualTo("false");
      assertThat(json(other, "GET /api/v1/followed_tags").getAsJsonArray()).isEmpty();
    }
    for (String route : List.of("GET %s", "GET %s/tea", "PUT %s/tea", "DELETE %s/tea")) {
      assertThat(as(bob, route.formatted("/v1/users/alice/tags")).statusCode()).isEqualTo(403);
    }
    assertThat(following(alice, "POST /api/v1/tags/tea/unfollow")).isEqualTo("false");
    assertThat(following(alice, "GET /api/v1/tags/tea")).isEqualTo("false");
    assertThat(as(alice, "POST /api/v1/tags/123/follow").statusCode()).isEqualTo(404);
  }

  @Test
  void followedTagsComeInPagesNewestFirst() throws Exception {
    for (String tag : List.of("b", "a", "c", "b")) {
      json(alice, "POST /api/v1/tags/" + tag + "/follow");
    }
    HttpResponse<String> first = as(alice, "GET /api/v1/followed_tags?limit=2");
    assertThat(fieldsOfEach(JsonParser.parseString(first.body()), "name"))
        .containsExactly("c", "a");
    Matcher next = NEXT.matcher(first.headers().firstValue("link").orElseThrow());
    assertThat(next.find()).isTrue();
    assertThat(fieldsOfEach(json(alice, "GET " + next.group(1)), "name")).containsExactly("b");
  }

  @Test
  void anUnlistedPostReachesNeitherThePageNorTheStream() throws Exception {
    BufferedReader home = listen(alice, "user");
    json(alice, "POST /api/v1/tags/tea/follow");
    json(bob, "POST /api/v1/statuses", "status", "Quiet #tea", "visibility", "unlisted");
    String listed = post(bob, "Loud #tea");
    assertThat(next(home, "update")).contains("Loud");
    assertThat(ids(alice, "GET /api/v1/timelines/home")).containsExactly(listed);
  }
}
