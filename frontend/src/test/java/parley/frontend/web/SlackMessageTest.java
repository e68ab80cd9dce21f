package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
          """)
  void becomesPlainText(String json, String expected) {
    assertThat(text(json, 100)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"12, 😀😀😀", "11, 😀😀…", "10, 😀…", "6, …"})
  void isCutBetweenCharacters(int bytesMax, String expected) {
    assertThat(text("{text: '😀😀😀'}", bytesMax)).isEqualTo(expected);
  }

  @Test
  void deepPartsAreIgnored() {
    assertThat(text("{text:".repeat(100) + "'deep'" + "}".repeat(100), 100)).isEmpty();
  }
}
