package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import parley.client.cli.shared.ErrorOutput;
import parley.client.v1.Page;

class SearchCommandTest {
  private final StringWriter err = new StringWriter();
  private final ErrorOutput notices = ErrorOutput.of(new PrintWriter(err), List.of());

  @Test
  void aSearchSaysOnceThatItContinuesBeforeItAsksAgain() throws Exception {
    List<Long> linesAtRequest = new ArrayList<>();
    List<String> found =
        SearchCommand.collect(
            3,
            notices,
            request -> {
              linesAtRequest.add(err.toString().lines().count());
              return CompletableFuture.completedFuture(
                  new Page<>(List.of("post"), Optional.of("older")));
            });
    assertThat(found).hasSize(3);
    assertThat(linesAtRequest).containsExactly(0L, 1L, 1L);
    assertThat(err.toString()).contains("still searching older posts", "search index is behind");
  }

  @Test
  void aFullPageNeedsNoNotice() throws Exception {
    SearchCommand.collect(
        1,
        notices,
        request ->
            CompletableFuture.completedFuture(new Page<>(List.of("post"), Optional.of("older"))));
    assertThat(err.toString()).isEmpty();
  }
}
