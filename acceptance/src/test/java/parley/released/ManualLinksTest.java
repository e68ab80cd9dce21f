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
  private static final Pattern LOCAL_LINK = Pattern.compile("\\]\\((?!\\w+:)([^)]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)");

  static List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.list(Release.REPOSITORY.resolve("design"))) {
      return files.filter(file -> file.toString().endsWith(".md")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("pages")
  void everyLinkLeadsToAFileOrHeading(Path page) throws IOException {
    assertThat(brokenLinks(page)).as("broken links in %s", page).isEmpty();
  }

  @Test
  void readmeLeadsToEveryPage() throws IOException {
    assertThat(brokenLinks(README)).isEmpty();
    assertThat(find(LOCAL_LINK, README).map(README::resolveSibling)).containsAll(pages());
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
