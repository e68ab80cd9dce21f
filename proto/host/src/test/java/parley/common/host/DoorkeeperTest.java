package parley.common.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Keys that recur get into a cache, and a scan does not. */
class DoorkeeperTest {
  private final Doorkeeper doorkeeper = new Doorkeeper();

  @Test
  void aPageIsAdmittedWhenItIsReadAgain() {
    assertThat(admitted(1_000, 1_200)).isZero();
    assertThat(admitted(1_000, 1_200)).isEqualTo(200);
  }

  @Test
  void aRepeatedScanOfManyKeysAdmitsNone() {
    assertThat(admitted(1, 1_000_000)).isZero();
    assertThat(admitted(1, 1_000_000)).isZero();
  }

  private long admitted(int from, int to) {
    return IntStream.range(from, to).filter(doorkeeper::admits).count();
  }
}
