package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Apps find posts, people and hashtags in one request, because they know no page tokens. */
class SearchTest extends MastodonTest {
  private List<String> find(String type, String query, String options) throws Exception {
    String request =
        "GET /api/v2/search?type=%s&q=%s%s"
            .formatted(type, URLEncoder.encode(query, StandardCharsets.UTF_8), options);
    return fieldsOfEach(
        json(alice, request).getAsJsonObject().get(type), type.equals("hashtags") ? "name" : "id");
  }

  private void postOthers(int count) {
    IntStream.range(0, count).forEach(i -> cluster.store().post("bob", "hay"));
  }

  @Test
  void operatorsNarrowASearch() throws Exception {
    String own = post(alice, "café");
    String other = post(bob, "café");
    assertThat(find("statuses", "cafe from:me", "")).containsExactly(own);
    assertThat(find("statuses", "from:@bob@example.org", "")).containsExactly(other);
  }

  @Test
  void aSearchContinuesPastEmptyPagesInBothDirections() throws Exception {
    postOthers(60);
    String post = post(bob, "#vidéo");
    postOthers(60);
    cluster.store().lookAtMost(2);
    assertThat(find("statuses", "#video", "")).containsExactly(post);
    assertThat(find("statuses", "#video", "&min_id=1")).containsExactly(post);
    assertThat(find("hashtags", "#video", "")).containsExactly("vidéo");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "&min_id=1"})
  void theWorkOfOneRequestIsBounded(String options) throws Exception {
    postOthers(1_300);
    cluster.store().lookAtMost(1);
    int before = cluster.store().calls("History");
    assertThat(find("statuses", "needle", options)).isEmpty();
    assertThat(cluster.store().calls("History") - before).isEqualTo(1_200);
  }

  @ParameterizedTest
  @CsvSource({"José, jose", "田中\u3000太郎, 田中太郎", "Robert, @bo"})
  void aPersonIsFoundInAnotherSpelling(String name, String query) throws Exception {
    json(bob, "PATCH /api/v1/accounts/update_credentials", "display_name", name);
    json(alice, "POST /api/v1/accounts/2/follow");
    assertThat(find("accounts", query, "")).containsExactly("2");
    assertThat(find("accounts", query, "&following=true")).containsExactly("2");
  }
}
