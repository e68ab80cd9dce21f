package parley.common;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.testing.Determinism;

@Tag("exhaustive")
class ApiArchitectureTest {
  @Test
  void untaggedTestsAreDeterministic() {
    new Determinism().checkModuleOf(ApiArchitectureTest.class);
  }
}
