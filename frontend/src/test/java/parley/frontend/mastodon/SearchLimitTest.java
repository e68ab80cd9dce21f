package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A search tells an app when it has more results than an offset can reach. */
class SearchLimitTest extends MastodonTest {
  @Test
  void groupsAreFoundBeyondOnePage() throws Exception {
    newUser("carol");
    IntStream.range(0, 1_010)
        .forEach(i -> cluster.store().createGroup("club" + i, i % 2 == 0 ? "bob" : "carol"));

    assertThat(ids(alice, "GET /api/v1/accounts/search?q=club&offset=1000")).hasSize(10);
  }

  @Test
  void anOffsetBeyondTheLimitIsRefusedOnlyIfResultsRemain() throws Exception {
    String search = "GET /api/v1/accounts/search?q=fan&offset=2000";
    IntStream.range(0, 2_000).forEach(i -> cluster.store().createUsers("fan" + i));
    assertThat(ids(alice, search)).isEmpty();

    cluster.store().createUsers("fan2000");
    assertThat(refusal(as(alice, search))).contains("ends after 2000 results");
  }
}
