package parley.frontend.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrowdMarkerTest {
  @Test
  void theFileOutlastsARestartAndEndsAfterALongCalm(@TempDir Path folder) {
    Path file = folder.resolve("crowd");
    CrowdMarker first = new CrowdMarker(file);
    first.look(false);
    assertThat(file).doesNotExist();
    first.look(true);
    first.look(true);

    CrowdMarker next = new CrowdMarker(file);
    IntStream.range(1, CrowdMarker.CALM_LOOKS).forEach(look -> next.look(false));
    assertThat(file).exists();
    next.look(false);
    assertThat(file).doesNotExist();
  }
}
