package parley.frontend.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A result is remembered from its second use on. */
class MemoTest {
  private final Memo<String, String> memo = new Memo<>((key, value) -> value.length());
  private final List<String> computed = new ArrayList<>();

  @Test
  void aRecurringKeyIsComputedTwice() {
    for (int i = 0; i < 5; i++) {
      assertThat(memo.get("a", this::twice)).isEqualTo("aa");
    }
    assertThat(computed).containsExactly("a", "a");
  }

  @Test
  void keysWithTheSameHashCodeKeepTheirOwnResults() {
    assertThat("Aa").hasSameHashCodeAs("BB");
    for (int i = 0; i < 3; i++) {
      assertThat(memo.get("Aa", this::twice)).isEqualTo("AaAa");
      assertThat(memo.get("BB", this::twice)).isEqualTo("BBBB");
    }
  }

  private String twice(String key) {
    computed.add(key);
    return key + key;
  }
}
