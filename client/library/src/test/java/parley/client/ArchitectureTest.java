package parley.client;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.testing.Determinism;

@Tag("exhaustive")
class ArchitectureTest {
  @Test
  void untaggedTestsAreDeterministic() {
    new Determinism()
        .forbid(
            "ParleyClient.connect",
            "Frontends.find",
            "Channels.open",
            "ClusterProbe",
            "HealthProbe")
        .checkModuleOf(ArchitectureTest.class);
  }
}
