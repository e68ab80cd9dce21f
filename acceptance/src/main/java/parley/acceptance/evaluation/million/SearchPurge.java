package parley.acceptance.evaluation.million;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.evaluation.million.generator.Population;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;
import parley.proto.v1.SearchPostsRequest;
import parley.proto.v1.SearchPostsResponse;

/**
 * Searches at all hosts while they purge the deleted star's posts from their search indexes. Lucene
 * keeps a {@code .liv} file for each segment that still holds deleted documents.
 */
record SearchPurge(Testbed testbed) {
  private static final ProgressWait DELETION =
      new ProgressWait(Duration.ofMinutes(1)).lookingEvery(Duration.ofSeconds(1));
  private static final ProgressWait PURGE =
      new ProgressWait(Duration.ofMinutes(10)).lookingEvery(Duration.ofSeconds(1));

  void measure(long deletedNanos) throws IOException {
    Figures figures = testbed.figures();
    try (Clients searches = Clients.paced(LocalCluster.COUNT, 2, this::search)) {
      for (int host = 1; host <= LocalCluster.COUNT; host++) {
        Path index = index(host);
        DELETION.await(index + " marks her posts as deleted", () -> hasDeletions(index));
      }
      for (int host = 1; host <= LocalCluster.COUNT; host++) {
        Path index = index(host);
        PURGE.await(index + " is purged", () -> !hasDeletions(index));
      }
      figures.note(
          "the star's text has left all search indexes, s", Testbed.secondsSince(deletedNanos));
      figures.note("searches meanwhile", searches.stop().summary());
      figures.note("searches meanwhile, p99, ms", searches.waitMs(0.99));
      figures.expect("hosts that discarded their search index", discardedIndexes(), 0);
      searches.requireSuccess();
    }
  }

  /** Without the index, one call cannot cover the whole log, and says that it is incomplete. */
  private void search(int n) throws IOException {
    // One of the rarest words.
    String word = Population.word(19_000 + n % 1_000);
    SearchPostsResponse found =
        testbed
            .members()
            .grpc(1 + n % LocalCluster.COUNT, testbed.population().reader(n))
            .searchPosts(SearchPostsRequest.newBuilder().setQuery(word).setPageSize(20).build());
    if (found.getIncomplete()) {
      throw new IOException(
          "the search for %s stopped after %d posts".formatted(word, found.getPostsCount()));
    }
  }

  private Path index(int host) {
    return HostFolder.of(testbed.hosts().data(host), host).search();
  }

  private static boolean hasDeletions(Path index) throws IOException {
    try (Stream<Path> files = Files.list(index)) {
      return files.anyMatch(file -> file.toString().endsWith(".liv"));
    }
  }

  private int discardedIndexes() throws IOException {
    int count = 0;
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      if (Files.readString(testbed.hosts().log(ProcessKind.TIMELINE_SERVICE, host))
          .contains("is discarded")) {
        count++;
      }
    }
    return count;
  }
}
