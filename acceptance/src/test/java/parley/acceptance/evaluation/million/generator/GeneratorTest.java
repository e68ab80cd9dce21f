package parley.acceptance.evaluation.million.generator;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.config.HostFolder;
import parley.log.EntryCodec;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.search.Machine;
import parley.timelineservice.store.search.SearchIndexer;

@Tag("operations")
class GeneratorTest {
  @Test
  void copiedHostHoldsTheCommunityAndAcceptsBothIndexes(@TempDir Path folder) throws Exception {
    GeneratorMain.generate(folder, new Population(1_000));
    HostFolder copy = HostFolder.of(folder, 2);
    PostingsMain.main(
        new String[] {
          folder.toString(), folder.resolve("host1").toString(), copy.path().toString()
        });
    Path postings = copy.timeline().resolve("index.1-" + Manifest.read(folder).lastIndex());
    Path original = Files.createLink(folder.resolve("original"), postings);

    try (ReplicaStorage storage =
            ReplicaStorage.open(copy.timeline(), copy.acknowledged(), () -> 1);
        SearchIndexer indexer = storage.reads().indexIn(copy.search(), Machine.LOCAL)) {
      assertThat(storage.durableState().incarnation()).isEqualTo(GeneratorMain.INCARNATIONS.get(2));
      assertThat(Files.isSameFile(postings, original))
          .as("the posting file is not rebuilt")
          .isTrue();
      indexer.step();
      assertThat(indexer.status().lag()).isZero();

      Community community = storage.timeline().community();
      assertThat(community.users().present()).isEqualTo(1_000);
      assertThat(IntStream.range(0, 1_000).map(id -> community.member(id).followees()).sum())
          .isEqualTo(20_000);
      assertThat(community.member(Population.STAR).followers()).isEqualTo(500);
      assertThat(community.member(Population.BYSTANDER).followers()).isZero();
      assertThat(community.posts().count())
          .as("3,000 posts, less those in the group")
          .isEqualTo(2_996);
      assertThat(community.groups().find(Population.GROUP).orElseThrow().members()).isEqualTo(50);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {30_000, 40_000})
  void oldCommunityHasTheSameStateInForceAtEveryAge(int slots, @TempDir Path folder)
      throws Exception {
    GeneratorMain.generateAged(folder, new Population(1_000), slots);

    try (ReplicaStorage storage =
        ReplicaStorage.open(HostFolder.of(folder, 1).timeline(), () -> 1)) {
      assertThat(storage.timeline().format()).isEqualTo(EntryCodec.FORMAT);
      assertThat(storage.timeline().appliedSlot()).isBetween(slots - 1_000L, (long) slots);
      Community community = storage.timeline().community();
      assertThat(IntStream.range(0, 1_000).map(id -> community.member(id).followees()).sum())
          .isEqualTo(20_000);
      assertThat(IntStream.range(0, 1_000))
          .allMatch(id -> community.accounts().of(id).tokens().size() == 1);
      assertThat(community.posts().count())
          .as("3,018 early posts, and one of each visitor")
          .isEqualTo(4_015);
    }
  }
}
