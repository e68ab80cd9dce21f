package parley.frontend.v1.personal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.proto.v1.Filter;
import parley.proto.v1.FilterMatch;
import parley.proto.v1.Picture;
import parley.proto.v1.Post;

class FilterSetTest {
  @ParameterizedTest
  @CsvSource({
    "cat, true, A CAT!, true",
    "cat, true, category, false",
    "cat, false, bobcats, true",
    "cat, true, my_cat, false",
    "cafe, true, Café, true",
    "Bär, true, bar zahlen, false",
    "schön, false, schon da, false",
    "Bär, true, Ein BA\u0308R, true",
    "søn, true, son, false",
    "мой, true, мои, false",
    "علي, true, على, false",
    "5, true, ٥, true",
    "'#example', true, https://a.example/#example, false",
    "'#example', false, https://a.example/b?c=#example, false",
    "'#example', true, https://a.example/ #Example, true",
    "a.example/#top, true, https://a.example/#top, true",
    "straße, true, STRASSE, true",
    "tea, true, green #tea, true",
    "'#tea', true, green tea, false",
    "'#tea', true, a #teapot, false",
    "c++, true, c++17, true",
    "green tea, true, green   tea, true",
    "кот, true, котлета, false",
    "猫, true, 私の猫です, true",
    "tv, true, 新しいTVです, true",
    "कम, true, कमी, false",
    "a.c, false, abc, false"
  })
  void keywordsIgnoreCaseAndRespectTypedAccentsAndWords(
      String word, boolean whole, String text, boolean matches) {
    assertThat(new KeywordMatcher(List.of(keyword(1, word, whole))).find(List.of(text)))
        .hasSize(matches ? 1 : 0);
  }

  @Test
  void matcherAgreesWithRegularExpressions() {
    Random random = new Random(1);
    for (int round = 0; round < 2_000; round++) {
      List<Filter.Keyword> keywords =
          IntStream.range(0, 8)
              .mapToObj(id -> keyword(id, text(random, 4), random.nextBoolean()))
              .toList();
      String text = text(random, 30);
      assertThat(new KeywordMatcher(keywords).find(List.of(text)))
          .as(text)
          .containsExactlyInAnyOrderElementsOf(
              keywords.stream()
                  .filter(it ->
                      text.matches(
                          it.getWholeWord()
                              ? ".*\\b" + it.getText() + "\\b.*"
                              : ".*" + it.getText() + ".*"))
                  .toList());
    }
  }

  @Test
  void filterMatchesWarningsDescriptionsAndSinglePostsUntilItExpires() {
    Filter summary =
        Filter.newBuilder().setId(1).setExpireTime(Timestamps.fromMillis(1_000)).build();
    FilterSet filters =
        new FilterSet(
            List.of(
                summary.toBuilder()
                    .addKeywords(keyword(1, "cat", true))
                    .addKeywords(keyword(2, "dog", true))
                    .addKeywords(keyword(3, "cat food", true))
                    .addPosts(Filter.SinglePost.newBuilder().setIndex(7))
                    .build()));
    Post post =
        Post.newBuilder()
            .setIndex(7)
            .setWarning("cat")
            .setText("food")
            .addPictures(Picture.newBuilder().setDescription("A dog"))
            .build();

    assertThat(filters.match(post, 999))
        .containsExactly(
            FilterMatch.newBuilder()
                .setFilter(summary)
                .addKeywords("cat")
                .addKeywords("dog")
                .setNamesPost(true)
                .build());
    assertThat(filters.match(post, 1_000)).isEmpty();
    assertThat(filters.match(Post.newBuilder().setIndex(8).setText("bird").build(), 0)).isEmpty();
  }

  @Test
  void filterMatchesFileNames() {
    Filter filter = Filter.newBuilder().addKeywords(keyword(1, "timetable", true)).build();
    Post.Builder post = Post.newBuilder();
    post.addDocumentsBuilder().setName("Timetable autumn.pdf");

    assertThat(new FilterSet(List.of(filter)).match(post.build(), 0)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "https://news.example/1, Football results, '', 1",
    "https://news.example/1, Results, All about football, 1",
    "https://www.football.example/1, Results, '', 1",
    "https://news.example/football, Results, '', 0"
  })
  void filterMatchesWhatACardShows(String url, String title, String description, int matches) {
    Filter filter = Filter.newBuilder().addKeywords(keyword(1, "football", true)).build();
    Post.Builder post = Post.newBuilder().setText("https://short.example/1");
    post.getLinkPreviewBuilder().setUrl(url).setTitle(title).setDescription(description);

    assertThat(new FilterSet(List.of(filter)).match(post.build(), 0)).hasSize(matches);
  }

  private static String text(Random random, int lettersMax) {
    return random
        .ints(1 + random.nextInt(lettersMax), 0, 5)
        .mapToObj(List.of("a", "a", "b", " a", " b")::get)
        .collect(Collectors.joining())
        .strip();
  }

  private static Filter.Keyword keyword(long id, String text, boolean whole) {
    return Filter.Keyword.newBuilder().setId(id).setText(text).setWholeWord(whole).build();
  }
}
