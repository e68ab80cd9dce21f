package parley.frontend.mastodon.endpoints;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.mastodon.entities.AddressPrefix;

/** A message of Alice reaches those whom its text names at the beginning, or it is refused. */
class AddressedTextTest {
  private static final List<String> TALK = List.of("bob", "carol");

  private static AddressedText read(String written) {
    return AddressedText.of(
        written,
        "alice",
        name ->
            Stream.of("alice", "bob", "carol", "dora").filter(name::equalsIgnoreCase).findAny());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          @bob @carol Hi                | bob carol | Hi
          "  @Bob\u00A0@bob\t Hi  you"  | bob       | "Hi  you"
          @bob/@carol Hi                | bob carol | Hi
          @alice @bob Hi                | bob       | Hi
          @bob, hello                   | bob       | hello
          @bob! Hello                   | bob       | Hello
          @bob                          | bob       | ""
          @bob Ask @alice or @bob       | bob       | Ask @alice or @bob
          @bob I am @home, a@carol.org  | bob       | I am @home, a@carol.org
          @bob @ five                   | bob       | @ five
          Hi @bob and @carol            | bob carol | Hi @bob and @carol
          @bob's cat is ill             | bob       | @bob's cat is ill
          """)
  void namesAtTheBeginningLeaveTheText(String written, String people, String text) {
    assertThat(read(written).people()).containsExactly(people.split(" "));
    assertThat(read(written).text()).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          @bob I quarrelled with @dora | @dora won't get this message. Write dora without @, or put @dora at the beginning.
          @bob, @dora is ill           | @dora won't get this message
          @bob @dora's cat is ill      | @dora won't get this message
          @bob? I saw @dora            | @dora won't get this message
          @bob's party: not for @dora  | @dora won't get this message
          @bob\uFF0C @dora is ill       | @dora won't get this message
          @bob @carlo Hi               | @carlo can't get your messages
          @bob@far.example Hi @carol   | @bob@far.example can't get your messages
          Hi                           | Begin with the names of those who should read this
          @alice Buy milk              | Begin with the names of those who should read this
          """)
  void doubtfulReadersAreRefused(String written, String why) {
    assertThatThrownBy(() -> read(written).people()).hasMessageContaining(why);
  }

  @ParameterizedTest
  @CsvSource({"Yes, Yes", "@carol @bob Yes, Yes", "@alice Yes, Yes", "Thanks @bob, Thanks @bob"})
  void anAnswerNamesNobodyOrEverybody(String written, String text) {
    read(written).checkAnswerTo(TALK, TALK);
    assertThat(read(written).text()).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "@bob Just between us, Begin it with @bob @carol",
    "@bob @carol @dora Hi, @dora won't get this message",
    "Ask @dora, @dora won't get this message"
  })
  void anAnswerForOtherReadersIsRefused(String written, String why) {
    assertThatThrownBy(() -> read(written).checkAnswerTo(TALK, TALK)).hasMessageContaining(why);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Hi", "", "@dora is late", "@nobody came", "two\nlines"})
  void aTextThatIsWrittenAnewKeepsItsPeople(String text) {
    AddressedText again = read(AddressPrefix.withPeople(TALK, text));
    assertThat(again.first()).isEqualTo(TALK);
    assertThat(again.text()).isEqualTo(text);
  }
}
