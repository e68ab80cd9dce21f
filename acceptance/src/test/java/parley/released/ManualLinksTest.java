package parley.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import parley.testing.Release;

class ManualLinksTest {
  private static final Path README = Release.REPOSITORY.resolve("README.md");
  private static final Path MANUAL = Release.REPOSITORY.resolve("design");
  private static final Pattern LOCAL_LINK = Pattern.compile("\\]\\((?!\\w+:)([^)]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)");

  static List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.walk(MANUAL)) {
      return files.filter(file -> file.toString().endsWith(".md")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("pages")
  void everyLinkLeadsToAFileOrHeading(Path page) throws IOException {
    assertThat(brokenLinks(page)).as("broken links in %s", page).isEmpty();
  }

  @Test
  void readmeLeadsToEveryPageDirectlyOrThroughItsIndex() throws IOException {
    assertThat(brokenLinks(README)).isEmpty();
    for (Path page : pages()) {
      boolean isIndexed = !page.getParent().equals(MANUAL) && !page.endsWith("README.md");
      Path index = isIndexed ? page.resolveSibling("README.md") : README;
      assertThat(find(LOCAL_LINK, index).map(link -> index.resolveSibling(link.split("#")[0])))
          .as("the links of %s", index)
          .contains(page);
    }
  }

  @Test
  void missingFilesAndHeadingsAreFound(@TempDir Path folder) throws IOException {
    String text =
        """
        ## 1. An `hw2` client
        [a](#1-an-hw2-client) [b](a.md#gone) [c](gone.md) [d](https://example.org)
        ```
        # gone
        ```
        """;
    assertThat(brokenLinks(Files.writeString(folder.resolve("a.md"), text)))
        .containsExactly("a.md#gone", "gone.md");
  }

  private static List<String> brokenLinks(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    for (String link : find(LOCAL_LINK, page).toList()) {
      String[] parts = link.split("#", 2);
      Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
      if (!Files.exists(target) || (parts.length == 2 && !anchors(target).contains(parts[1]))) {
        broken.add(link);
      }
    }
    return broken;
  }

  /** Derives anchors from headings as GitHub does. */
  private static List<String> anchors(Path page) throws IOException {
    return find(HEADING, page)
        .map(text -> text.toLowerCase(Locale.ROOT).replaceAll("(?U)[^\\w -]", "").replace(' ', '-'))
        .toList();
  }

  private static Stream<String> find(Pattern pattern, Path page) throws IOException {
    String prose = Files.readString(page).replaceAll("(?s)```.*?```", "");
    return pattern.matcher(prose).results().map(match -> match.group(1));
  }
}
