package parley.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DestinationAddressTest {
  @ParameterizedTest
  @CsvSource({
    "/mnt/my nas, false,",
    "local:/mnt/nas, true,",
    "s3:https://s3.test/bucket, true,",
    "sftp:ann@nas.test:parley, true, ann@nas.test",
    "sftp://ann@nas.test:23//parley, true, ssh://ann@nas.test:23"
  })
  void placeDecidesTheKind(String place, boolean isEncrypted, String server) {
    DestinationAddress address = new DestinationAddress(place, Map.of());
    assertThat(DestinationAddress.isValid(place)).isTrue();
    assertThat(address.isEncrypted()).isEqualTo(isEncrypted);
    assertThat(address.sshServer()).isEqualTo(Optional.ofNullable(server));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nas",
        "/",
        "local:nas",
        "ann@nas:parley",
        "sftp:-v:parley",
        "sftp:a b:c",
        "/mnt\npush=no"
      })
  void otherTextsAreNoPlaces(String place) {
    assertThat(DestinationAddress.isValid(place)).isFalse();
  }

  @Test
  void onlyCredentialsAreStoredAndNoneIsShown(@TempDir Path conf) throws IOException {
    DestinationAddress address =
        new DestinationAddress(
            "rest:https://ann:secret@nas.test/",
            Map.of("RESTIC_PASSWORD", " ü=\\x", "PATH", "/bin"));

    Files.write(conf.resolve(DestinationAddress.SECRETS_FILE), address.secrets());
    assertThat(DestinationAddress.load("", conf).credentials())
        .isEqualTo(Map.of("RESTIC_PASSWORD", " ü=\\x"));
    assertThat(address).hasToString("rest:https://ann:***@nas.test/");
  }
}
