package parley.client.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.client.v1.Reaction;

/** The shell tells commands from posts, and says what is wrong with a line. */
class ShellInputTest {

  @Test
  void readsCommandsInSmallAndCapitalLetters() {
    assertThat(ShellInput.parse("JOIN bob")).isEqualTo(new ShellInput.Join("bob"));
    assertThat(ShellInput.parse("  leave Bob ")).isEqualTo(new ShellInput.Leave("Bob"));
    assertThat(ShellInput.parse("\u00A0leave\u00A0Bob\u00A0"))
        .isEqualTo(new ShellInput.Leave("Bob"));
    assertThat(ShellInput.parse("List")).isEqualTo(new ShellInput.ListUsers());
    assertThat(ShellInput.parse("chat")).isEqualTo(new ShellInput.OpenChat());
    assertThat(ShellInput.parse("QUIT")).isEqualTo(new ShellInput.Quit());
    assertThat(ShellInput.parse("   ")).isEqualTo(new ShellInput.Nothing());
  }

  @Test
  void takesNamesWithSpaces() {
    assertThat(ShellInput.parse("JOIN bob the builder"))
        .isEqualTo(new ShellInput.Join("bob the builder"));
  }

  @Test
  void takesASlashBeforeACommandAsAfterChat() {
    assertThat(ShellInput.parse("/join bob")).isEqualTo(new ShellInput.Join("bob"));
    assertThat(ShellInput.parse("/help"))
        .isEqualTo(ShellInput.parse("HELP"))
        .isInstanceOf(ShellInput.Help.class);
  }

  @Test
  void afterChatOnlyASlashMakesACommand() {
    assertThat(ShellInput.parseInChat("quit")).isEqualTo(new ShellInput.Post("quit"));
    assertThat(ShellInput.parseInChat(" 1/2")).isEqualTo(new ShellInput.Post(" 1/2"));
    assertThat(ShellInput.parseInChat(" /Quit")).isEqualTo(new ShellInput.Quit());
    assertThat(ShellInput.parseInChat("/leave bob")).isEqualTo(new ShellInput.Leave("bob"));
    assertThat(ShellInput.parseInChat("/post /foo  bar "))
        .isEqualTo(new ShellInput.Post("/foo  bar "));
    assertThat(ShellInput.parseInChat("/")).isInstanceOf(ShellInput.Help.class);
  }

  @Test
  void aboutAPostItsIndexStandsBehindTheCommand() {
    assertThat(ShellInput.parse("unboost 4711"))
        .isEqualTo(new ShellInput.React(Reaction.BOOST, 4711, true));
    assertThat(ShellInput.parseInChat("/reply 4711  I have "))
        .isEqualTo(new ShellInput.Reply(4711, " I have "));
    assertThat(ShellInput.parseInChat("/like 4711"))
        .isEqualTo(new ShellInput.React(Reaction.LIKE, 4711, false));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/reply I have",
        "/reply 4711 ",
        "/like 0",
        "/thread",
        "/foo",
        "/usr is full",
        "/chat",
        "/join",
        "/quit smoking",
        "//",
        "/5"
      })
  void afterChatAMistakeSaysHowToPostTheLine(String line) {
    assertThat(ShellInput.parseInChat(line))
        .isInstanceOfSatisfying(
            ShellInput.Mistake.class,
            mistake -> assertThat(mistake.problem()).contains("/post", "/join user", "/quit"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"JOIN", "leave  ", "LIST all", "CHAT now", "quit it"})
  void saysWhatIsMissingOrTooMuch(String line) {
    assertThat(ShellInput.parse(line)).isInstanceOf(ShellInput.Mistake.class);
  }

  @Test
  void listsTheCommandsWhenOneIsUnknown() {
    assertThat(ShellInput.parse("hello there"))
        .isInstanceOfSatisfying(
            ShellInput.Mistake.class,
            mistake ->
                assertThat(mistake.problem())
                    .contains("'hello'", "JOIN", "LEAVE", "LIST", "CHAT", "QUIT"));
  }
}
