package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Authors correct their posts on the page, and open pages follow. */
interface Corrections extends Operated {
  /** Lets the next edit reach its host, and loses the answer. Notes the hosts of all attempts. */
  String LOSE_ANSWER_TO_EDIT =
      """
      const send = fetch;
      window.hostsOfEdit = new Set();
      window.fetch = async (address, request) => {
        const answer = await send(address, request);
        if (request.method === 'PUT' && address.includes('/posts/')) {
          const isFirst = !hostsOfEdit.size;
          hostsOfEdit.add(new URL(address).host);
          if (isFirst) throw new TypeError('the answer is lost');
        }
        return answer;
      };
      await (await import('/transport/call.js')).cluster();
      """;

  @Test
  default void aPostIsEditedByKeyboardAndChangesInAnotherWindow() throws Exception {
    String save = Keys.chord(Keys.CONTROL, Keys.ENTER);
    for (String name : List.of("typist", "booster", "listener")) {
      operate("POST", "/v1/users", "{'name': '" + name + "'}");
    }
    operate("PUT", "/v1/users/listener/followees/booster", "{}");
    try (Reader typist = Reader.open(hosts().web(1), PATIENCE);
        Reader listener = Reader.open(hosts().web(2), PATIENCE)) {
      typist.signIn("typist");
      listener.signIn("listener");
      typist.write("Tea at for");
      String index = typist.await("main [data-author=typist]").getDomAttribute("data-post");
      operate("PUT", "/v1/users/booster/reactions/boost/" + index, "{}");
      listener.awaitRead(List.of("Tea at for"));

      typist.runAsync(LOSE_ANSWER_TO_EDIT);
      typist.tabTo("[data-action=reply]");
      typist.press("e");
      typist.awaitFocus("[data-edit] [name=text]");
      typist.press(Keys.ESCAPE.toString());
      typist.awaitFocus(Reader.menuOf("[data-action=edit]"));
      typist.press("e");
      typist.press(Keys.BACK_SPACE + "ur, @listener ");
      typist.awaitShown("To be sure that listener sees it, write a reply.");
      typist.press(save);
      typist.awaitFocus(Reader.menuOf("[data-action=edit]"));
      assertThat((Long) typist.run("return hostsOfEdit.size")).isGreaterThan(1L);
      for (Reader reader : List.of(typist, listener)) {
        reader.awaitRead(List.of("Tea at four, @listener "));
        reader.await("main .edited time");
      }
      listener.awaitShown("Edited after booster boosted it.");

      typist.press("e");
      typist.press("and cake");
      operate("DELETE", "/v1/users/typist/posts/" + index, "");
      listener.awaitRead(List.of());
      typist.press(save);
      typist.awaitShown("This post was deleted.");
      assertThat(typist.await("[data-edit] [name=text]").getDomProperty("value"))
          .isEqualTo("Tea at four, @listener and cake");
      typist.press(Keys.ESCAPE.toString());
      typist.choose("dialog [data-action=confirm]");
      typist.awaitRead(List.of());
    }
  }

  @Test
  default void aDeletedReplyLeavesAGapAndAnOutdatedEditAsksFirst() throws Exception {
    operate("POST", "/v1/users", "{'name': 'asker'}");
    String question = reply("Who has the key?", "0");
    String answer = reply("I have", question);
    String thanks = reply("Thanks", answer);
    operate("DELETE", "/v1/users/asker/posts/" + answer, "");
    try (Reader asker = Reader.open(hosts().web(1), PATIENCE)) {
      asker.signIn("asker");
      asker.goTo("/@asker/" + question);
      asker.await(".replies li:has(.missing) + li [data-post='%s']".formatted(thanks));
      asker.goTo("/@asker/" + thanks);
      asker.await(".above li:has([data-post='%s']) + li .missing".formatted(question));

      String save = Keys.chord(Keys.CONTROL, Keys.ENTER);
      asker.tabTo("[aria-current=true] [data-action=reply]");
      asker.press("e");
      asker.awaitFocus("[data-edit] [name=text]");
      operate("PUT", "/v1/users/asker/posts/" + thanks, "{'text': 'From the phone'}");
      asker.press(" a lot" + save);
      asker.awaitShown("This post was edited in the meantime.");
      assertThat(operate("GET", "/v1/posts/" + thanks, "")).contains("From the phone");
      asker.press(save);
      asker.awaitFocus(Reader.menuOf("[data-action=edit]"));
      assertThat(operate("GET", "/v1/posts/" + thanks, "")).contains("Thanks a lot");
    }
  }

  private String reply(String text, String to) throws Exception {
    String post = "{'text': '%s', 'replyTo': '%s', 'requestId': 'to %2$s'}".formatted(text, to);
    return JsonParser.parseString(operate("POST", "/v1/users/asker/posts", post))
        .getAsJsonObject()
        .get("index")
        .getAsString();
  }
}
