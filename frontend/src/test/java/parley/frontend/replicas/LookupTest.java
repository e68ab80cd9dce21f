package parley.frontend.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import parley.proto.store.PostRules;

/** Rules that nobody has asked for cannot be mistaken for a permission. */
class LookupTest {
  @Test
  void readingRulesWithoutAskingForThemThrows() {
    Lookup.Found found = withoutReplica(Lookup.of(List.of()));
    assertThatIllegalStateException().isThrownBy(() -> found.rules(7));
  }

  @Test
  void nothingIsDeniedToAPostWithoutReferences() {
    assertThat(withoutReplica(Lookup.rules(List.of())).rules(0))
        .isEqualTo(PostRules.getDefaultInstance());
  }

  private static Lookup.Found withoutReplica(Query<Lookup.Found> query) {
    List<Lookup.Found> answers = new ArrayList<>();
    query.start(null, answers::add);
    return answers.get(0);
  }
}
