package parley.client.cli;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.client.cli.shared.UserError;
import parley.common.config.ConfigException;
import parley.common.tls.ClusterKey;
import parley.common.tls.KeyProbe.Result;

/** An operator changes the key of three hosts, and takes steps twice or too early. */
class KeyChangeTest {
  private static final List<Integer> HOSTS = List.of(1, 2, 3);

  @TempDir Path machines;
  private final Set<Integer> down = new HashSet<>();
  private ClusterKey old;

  @BeforeEach
  void install() throws Exception {
    for (int host : HOSTS) {
      Files.createDirectory(conf(host));
    }
    Path first = ClusterKey.make(conf(1));
    Files.copy(first, ClusterKey.file(conf(2)), COPY_ATTRIBUTES);
    Files.copy(first, ClusterKey.file(conf(3)), COPY_ATTRIBUTES);
    old = ClusterKey.of(conf(1)).orElseThrow();
  }

  @Test
  void everyStepCanBeRepeated() throws Exception {
    Files.writeString(conf(1).resolve("cluster-next.p12~"), "left by an interrupted run");
    on(1).renew();
    byte[] next = Files.readAllBytes(ClusterKey.nextFile(conf(1)));
    assertThat(on(1).renew()).contains(ClusterKey.nextFile(conf(1)).toString());
    copyTo(2);
    copyTo(3);

    on(2).switchOver();
    copyTo(2);
    assertThat(on(2).switchOver()).contains("host 1: still accepts", "host 2: refuses");
    on(3).switchOver();
    assertThat(on(1).switchOver()).doesNotContain("still accepts");

    for (int host : HOSTS) {
      assertThat(ClusterKey.file(conf(host))).hasBinaryContent(next);
    }
  }

  @Test
  void noHostSwitchesBeforeAllHaveTheNewKey() throws Exception {
    on(1).renew();
    copyTo(2);
    assertRefused(on(1)::switchOver, "the new key is missing on host 3");
    assertRefused(on(3)::switchOver, "copy cluster-next.p12 from host 1 and host 2");
    assertThat(ClusterKey.of(conf(1)).orElseThrow().isSameAs(old)).isTrue();
  }

  @Test
  void aHostThatIsDownMustBeLeftOutExplicitly() throws Exception {
    on(1).renew();
    copyTo(2);
    down.add(3);
    assertRefused(on(1)::switchOver, "--without 3");
    assertThat(on(1, 3).switchOver()).contains("has switched", "host 3: left out");
  }

  @Test
  void aStolenHostThatStillAnswersIsLeftOutAndGetsNoKey() throws Exception {
    on(3).renew(); // The thief makes a key of his own.
    assertThat(on(1, 3).renew()).contains("--switch --without 3", "Skip host 3");
    assertRefused(on(1, 3)::switchOver, "the new key is missing on host 2:");
    copyTo(2);
    assertRefused(on(1)::switchOver, "Never copy it to a stolen host");

    on(1, 3).switchOver();
    assertThat(on(2, 3).switchOver())
        .contains("host 1: refuses", "host 2: refuses", "host 3: left out", "parley replace 3")
        .doesNotContain("copy this");
    assertThat(ClusterKey.of(conf(2)).orElseThrow().isSameAs(old)).isFalse();
    assertThat(on(1, 3).switchOver()).as("repeated").contains("no new key");
  }

  @Test
  void noSecondChangeBeginsDuringTheFirst() throws Exception {
    on(1).renew();
    assertRefused(on(2)::renew, "there is a new key on host 1 already");
    copyTo(2);
    copyTo(3);
    on(1).switchOver();
    on(2).switchOver();
    assertRefused(on(1)::renew, "unfinished on host 3");
    assertThat(ClusterKey.nextFile(conf(1))).doesNotExist();
  }

  private static void assertRefused(ThrowingCallable step, String why) {
    assertThatThrownBy(step).isInstanceOf(UserError.class).hasMessageContaining(why);
  }

  private Path conf(int host) {
    return machines.resolve("host" + host);
  }

  private void copyTo(int host) throws Exception {
    Files.copy(
        ClusterKey.nextFile(conf(1)),
        ClusterKey.nextFile(conf(host)),
        REPLACE_EXISTING,
        COPY_ATTRIBUTES);
  }

  private KeyChange on(int host, Integer... without) {
    return new KeyChange(conf(host), (key, condition) -> probe(key), Set.of(without));
  }

  private Map<Integer, Result> probe(ClusterKey key) {
    Map<Integer, Result> results = new TreeMap<>();
    HOSTS.forEach(
        host -> results.put(host, down.contains(host) ? Result.SILENT : probe(host, key)));
    return results;
  }

  /** Answers as a host that follows its files. */
  private Result probe(int host, ClusterKey key) {
    try {
      ClusterKey own = ClusterKey.of(conf(host)).orElseThrow();
      Optional<ClusterKey> next = own.next(conf(host));
      if (own.isSameAs(key)) {
        return next.isPresent() ? Result.ALSO_NEXT : Result.SAME;
      }
      return next.filter(key::isSameAs).isPresent() ? Result.ALSO_PREVIOUS : Result.OTHER;
    } catch (ConfigException e) {
      throw new AssertionError(e);
    }
  }
}
