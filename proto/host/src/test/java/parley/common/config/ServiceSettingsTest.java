package parley.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceSettingsTest {
  @TempDir Path folder;

  private ServiceSettings read(String host, String lines) throws Exception {
    Files.writeString(folder.resolve("zoo.cfg"), "server.1=" + host + ":2888:3888");
    Files.writeString(folder.resolve("parley.conf"), lines);
    return ClusterConfig.load(folder).settings().service();
  }

  @Test
  void commandIsOneProgramThatNoLogShows() throws Exception {
    ServiceSettings settings =
        read("10.0.0.1", "service.address=10.0.0.50\nservice.command=move  hidden");
    assertThat(settings.program()).containsExactly("move", "hidden");
    assertThat(settings.toString()).contains("10.0.0.50").doesNotContain("hidden");
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.1, service.address=10.0.0.1, the address of host 1",
    "127.0.0.1, service.address=10.0.0.50, needs hosts on a network",
    "10.0.0.1, service.address=10.0.0.50/24, not an IPv4 address",
    "10.0.0.1, service.address=10.0.0.050, not an IPv4 address",
    "10.0.0.1, service.address=127.0.0.9, not an IPv4 address",
    "10.0.0.1, service.address=224.0.0.1, not an IPv4 address",
    "10.0.0.1, service.command=a && b, without a shell"
  })
  void unusableValueIsRefused(String host, String line, String reason) {
    assertThatThrownBy(() -> read(host, line)).hasMessageContaining(reason);
  }
}
