package parley.acceptance.evaluation.reading;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.proto.store.Entry;
import parley.proto.store.Post;

class ReadingTest {
  @Test
  void bothSystemsGetTheSamePostsAndCounts(@TempDir Path folder) throws Exception {
    Dataset data = new Dataset(110, 1_500);
    List<Entry> log = new ArrayList<>();
    for (int size : List.of(150, 1_500)) {
      data.grow(
          size,
          batch -> {
            batch.forEach(entry -> log.add(entry.build()));
            return log.size() - batch.size();
          });
    }
    data.export(folder);

    Map<Long, Long> likes =
        log.stream().collect(groupingBy(entry -> entry.getReact().getIndex(), counting()));
    Map<Long, Long> replies =
        log.stream().collect(groupingBy(entry -> entry.getPost().getParent(), counting()));
    List<String> posts = new ArrayList<>();
    for (long index = 0; index < log.size(); index++) {
      Post post = log.get((int) index).getPost();
      if (post.hasText()) {
        posts.add(
            "%s %s %s %s"
                .formatted(
                    post.getAuthor(),
                    likes.getOrDefault(index, 0L),
                    replies.getOrDefault(index, 0L),
                    post.getText()));
      }
    }
    assertThat(Files.readAllLines(folder.resolve("posts.tsv")))
        .map(line -> line.split("\t"))
        .map(row -> "reader%s %s %s %s".formatted(row[1], row[4], row[5], row[6]))
        .hasSize(1_500)
        .isEqualTo(posts);
    assertThat(likes).hasSizeGreaterThan(400);
    assertThat(replies).hasSizeGreaterThan(100);
  }

  @Test
  void failedPagesCountAsErrorsAndNotAsPages() {
    Pages pages =
        Pages.ofWrk("Running 2s test\npage 9000 300\nerror status 429 for /\npage 1000 100\n", 2);

    assertThat(pages.perSecond()).isEqualTo(1);
    assertThat(pages.latencyMs(0.99)).isEqualTo(9);
    assertThat(pages.bytes()).isEqualTo(200);
    assertThat(pages.errors()).containsExactly("error status 429 for /");
  }
}
