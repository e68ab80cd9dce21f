package parley.common.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.ClusterConfig;
import parley.log.EntryCodec;

class FormatLimitTest {
  @TempDir Path conf;

  @Test
  void aLimitReachesOneReleaseBack() throws Exception {
    assertThat(FormatLimit.of(limitedTo("newest"))).isEqualTo(EntryCodec.FORMAT);
    FormatLimit.check(limitedTo(EntryCodec.FLOOR_FORMAT));

    ClusterConfig older = limitedTo(EntryCodec.FLOOR_FORMAT - 1);
    assertThatThrownBy(() -> FormatLimit.check(older))
        .hasMessageContainingAll("parley.conf has format.max=", "Stop all hosts");
  }

  private ClusterConfig limitedTo(Object format) throws Exception {
    Files.writeString(conf.resolve("zoo.cfg"), "clientPort=2181\nserver.1=127.0.0.1:2888:3888\n");
    Files.writeString(conf.resolve("parley.conf"), "format.max=" + format + "\n");
    return ClusterConfig.load(conf);
  }
}
