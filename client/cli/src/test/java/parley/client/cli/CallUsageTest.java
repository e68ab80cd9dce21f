package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code parley call} says before it connects. */
class CallUsageTest {
  @Test
  void listsMethodsWithTheirFields() {
    assertThat(CommandRun.offline("call").out())
        .containsPattern("\nFollowUser +follower, followee")
        .doesNotContain("StreamPosts");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GetUsr                          | did you mean GetUser?
          Dance                           | lists all methods
          StreamPosts                     | is a stream
          GetUser {name:ann}              | not valid JSON at line
          GetUser {}{}                    | one object
          GetUser {"name":"a","name":"b"} | distinct fields
          GetUser []                      | must be a JSON object
          GetUser {"nam":"ann"}           | has the fields [name
          GetPost {"index":"seven"}       | seven
          GetUser {"name":"\\ud800"}      | unpaired surrogate
          GetUser --as ann --operator     | only one
          """)
  void explainsMistakes(String typed, String words) {
    CommandRun.offline(("call " + typed).split(" ")).assertSays(2, words);
  }
}
