package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.log.TextLinks;

class SlackMessageTest {
  private static String text(String json, int bytesMax) {
    return SlackMessage.text(Request.parseJson(json), bytesMax).replace("\n", "¶");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '"',
      textBlock =
          """
          {text: 'Hi', channel: '#other', username: 'boss', icon_url: 'https://a.example'} => Hi
          {text: '<https://a.example/?x=$1&amp;y|Build 7> <https://b.example>'} => Build 7 (https://a.example/?x=$1&y) https://b.example
          {text: '<!channel> <@U1|bob> <#C1|ops> <!date^1^{date} at {time}|today>'} => @channel @bob #ops today
          {text: '<b>*x*</b> <!-- --> &lt;https://a.example|b&gt; &amp;lt;'} => <b>*x*</b> <!-- --> <https://a.example|b> &lt;
          {text: 'a\\u0000\\r\\nb\\ud800'} => a¶b?
          {text: 7, blocks: null, attachments: [null, [], {title: {}}]} => 7
          {text: 'A', attachments: [{fallback: 'B'}, {fallback: 'no', pretext: 'C', footer: 'D'}]} => A¶¶B¶¶C¶D
          {attachments: [{title: 'A', title_link: 'https://a.example', fields: [{title: 'B', value: 1}]}]} => A (https://a.example)¶B: 1
          {text: 'A', blocks: [{type: 'divider'}]} => A
          {text: 'no', blocks: [{type: 'section', text: {type: 'mrkdwn', text: 'A'}, fields: [{text: 'B'}]}]} => A¶B
          {blocks: [{elements: [{type: 'button', text: {text: 'A'}, value: 'no', url: 'https://a.example'}]}]} => A (https://a.example)
          {blocks: [{type: 'image', alt_text: 'A', image_url: 'https://a.example'}]} => A (https://a.example)
          {blocks: [{elements: [{type: 'rich_text_section', elements: [{type: 'text', text: 'A '}, {type: 'emoji', name: 'x'}]}]}]} => A :x:
          {text: '[<https://a.example|a>:<https://b.example|b>] by <https://c.example>.'} => [a (https://a.example) : b (https://b.example)] by https://c.example.
          {text: 'no', blocks: [{type: 'header', text: {text: 'A'}}, {type: 'table', rows: [[{type: 'raw_text', text: 'Otters'}, {type: 'raw_text', text: '12'}], [{type: 'raw_text', text: '&lt;'}, null, {type: 'raw_number', value: 3}]]}]} => A¶Otters | 12¶&lt; |  | 3
          {attachments: [{blocks: [{type: 'table', rows: [null, [], [{type: 'rich_text', elements: [{text: 'A'}, {text: 'B'}]}]]}]}]} => A B
          {text: 'A', blocks: [{type: 'header', text: {text: 'B'}}, {type: 'chart'}]} => A¶B
          {text: 'A', blocks: [{type: 'header', text: {text: 'A'}}, {type: 'chart'}]} => A
          {attachments: [{fallback: 'A', blocks: [{type: 'header', text: {text: 'B'}}, {type: 'chart'}]}]} => A¶B
          {blocks: [{type: 'context', elements: [{type: 'image', alt_text: 'no', image_url: 'https://a.example'}, {text: 'A'}]}]} => A
          """)
  void becomesPlainText(String json, String expected) {
    assertThat(text(json, 100)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"12, 😀😀😀", "11, 😀😀…", "10, 😀…", "6, …"})
  void isCutBetweenCharacters(int bytesMax, String expected) {
    assertThat(text("{text: '😀😀😀'}", bytesMax)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '`',
      textBlock =
          """
          {text: "<https://a.example/ann|Ann>'s <https://b.example/bob>'s"} => https://a.example/ann https://b.example/bob
          {text: '*<https://a.example|a>* _<https://b.example>_'} => https://a.example https://b.example
          {text: 'https://a.example,<https://b.example><https://c.example>/d'} => https://a.example https://b.example https://c.example
          {text: '<https://a.example/Inc.|a> <https://b.example/(b|b> <https://c.example/(c)|c>'} => https://a.example/Inc%2E https://b.example/%28b https://c.example/(c)
          {text: '<https://a.example/a b?q="é"&amp;r=%20&gt;1|a> <https://b.example/?>'} => https://a.example/a%20b?q=%22%C3%A9%22&r=%20%3E1 https://b.example/
          {attachments: [{title: 'A', title_link: 'https://a.example/a b', value: 1}]} => https://a.example/a%20b
          {blocks: [{type: 'rich_text_section', elements: [{type: 'link', url: 'https://a.example'}, {type: 'text', text: '-b'}]}]} => https://a.example
          """)
  void eachLinkLeadsToItsAddress(String json, String addresses) {
    assertThat(TextLinks.shown(text(json, 200), name -> Optional.empty()))
        .map(TextLinks.Link::url)
        .containsExactly(addresses.split(" "));
  }

  @ParameterizedTest
  @CsvSource({"27, é https://a.example/123…", "26, é …"})
  void isNotCutWithinAnAddress(int bytesMax, String expected) {
    assertThat(text("{text: 'é <https://a.example/123> and more'}", bytesMax)).isEqualTo(expected);
  }

  @Test
  void deepPartsAreIgnored() {
    assertThat(text("{text:".repeat(100) + "'deep'" + "}".repeat(100), 100)).isEmpty();
  }
}
