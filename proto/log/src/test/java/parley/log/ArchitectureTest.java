package parley.log;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.testing.Determinism;

@Tag("exhaustive")
class ArchitectureTest {
  @Test
  void untaggedTestsAreDeterministic() {
    new Determinism().checkModuleOf(ArchitectureTest.class);
  }
}
