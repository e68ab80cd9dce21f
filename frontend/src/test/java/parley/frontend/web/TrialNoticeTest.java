package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;

/** Each page of a trial says once that it is a copy. */
@Tag("exhaustive")
class TrialNoticeTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyATrialMarksItsPages(boolean isTrial) throws Exception {
    try (FakeCluster cluster = FakeCluster.with("isTrial", isTrial)) {
      for (String path : new String[] {"/", "/settings", "/api", "/oauth/authorize", "/nowhere"}) {
        String page = cluster.browser(1).get(path, "accept", "text/html").body();
        assertThat(page.split("This is a trial copy")).as(path).hasSize(isTrial ? 2 : 1);
      }
    }
  }
}
