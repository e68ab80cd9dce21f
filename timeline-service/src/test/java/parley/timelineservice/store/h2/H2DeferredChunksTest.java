package parley.timelineservice.store.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A damaged chunk is found at the start, unless it is safe to find it at its first use. */
class H2DeferredChunksTest {
  private static final int AT = 8_192;
  private static final int LENGTH = 12_288;

  private final H2DeferredChunks chunks = new H2DeferredChunks();

  @Test
  void listedChunkFailsEachReadUntilItsSpaceIsReused() throws IOException {
    chunks.onRead(AT);
    assertThat(acceptsDamaged(true)).isTrue();
    assertThatIOException().isThrownBy(() -> chunks.onRead(AT + 200));
    assertThatIOException().isThrownBy(() -> chunks.onRead(AT + 5_000));

    chunks.onWrite(AT + 4_096, 4_096);

    assertThatCode(() -> chunks.onRead(AT + 5_000)).doesNotThrowAnyException();
  }

  @Test
  void unsyncedChunkIsVerifiedAtOnce() throws IOException {
    chunks.onRead(AT);
    assertThat(acceptsDamaged(false)).isFalse();
  }

  @Test
  void chunksThatASearchFindsAreVerifiedAtOnce() throws IOException {
    assertThat(acceptsDamaged(true)).isFalse();
    chunks.onRead(AT);
    assertThat(acceptsDamaged(true)).as("another footer for the same position").isFalse();
  }

  @Test
  void chunkWhosePageWasReadIsVerifiedAtOnce() throws IOException {
    chunks.onRead(AT + 200);
    chunks.onRead(AT);
    assertThat(acceptsDamaged(true)).isFalse();
  }

  private boolean acceptsDamaged(boolean isSynced) throws IOException {
    return chunks.onFooter(AT, LENGTH, isSynced, () -> false);
  }
}
