package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** A parent finds a teacher by her display name, although a pupil imitates it. */
interface FindingPeople extends Operated {
  String SCHOOL =
      """
      const { call } = await import('/transport/call.js');
      const { signIn } = await import('/features/entrance/credentials.js');
      const password = 'a good password', post = (path, body) => call('POST', path, { body });
      const enter = async (name, displayName) => {
        await post('/v1/users', { name, password }).catch(error => error.unsure || Promise.reject(error));
        await signIn(name, password);
        await call('PATCH', `/v1/users/${name}`, { body: { displayName } });
      };
      await enter('kz', 'Frau Zöllner');
      await enter('prankster', 'Frau Zöllner (Klasse 3b)');
      await post('/v1/groups', { group: 'zfans', displayName: 'Zöllner fans' });
      await post('/v1/groups/zfans/posts', { post: { author: 'prankster', text: 'No homework', requestId: 'a' } });
      await post('/v1/users/prankster/posts', { text: 'Zöllner says #Zoobesuch', requestId: 'b' });
      await enter('seeker', '');
      return 'done';
      """;

  @Test
  default void aTeacherIsFoundMentionedAndWrittenToByHerDisplayName() throws Exception {
    try (Reader parent = Reader.open(hosts().web(1), PATIENCE)) {
      assertThat(parent.runAsync(SCHOOL)).isEqualTo("done");
      operate("PUT", "/v1/users/kz/standing", "{'standing': 'ADMINISTRATOR'}");
      try {
        parent.usePhone();
        searchAndJoin(parent);
        mentionAndTag(parent);
        chooseAndSend(parent);
      } finally {
        operate("PUT", "/v1/users/kz/standing", "{'standing': 'MEMBER'}");
      }
    }
  }

  private static void searchAndJoin(Reader parent) throws IOException {
    parent.goTo("/search?q=zollner");
    parent.await("[data-results=people] [data-user=kz] [data-badge=administrator]");
    parent.awaitRead(List.of("Zöllner says #Zoobesuch"));
    parent.type("[data-results=groups] [data-action=join]", "\n");
    parent.await("[data-group=zfans] .tag");
    parent.await("main:not(:has([data-badges=prankster] [data-badge]))");
    parent.assertAccessible();
    parent.type("[data-group=zfans] a", "\n");
    parent.await(".post[data-author=prankster] [data-badge=manager]");
  }

  private static void mentionAndTag(Reader parent) throws IOException {
    parent.compose("Dear @Frau Zö");
    parent.await(".names [data-name=kz][aria-selected=true] + [data-name=prankster]");
    parent.assertAccessible();
    parent.press("\n#obesu");
    parent.click(".names [data-tag=Zoobesuch]");
    assertThat(parent.run("return document.activeElement.value")).isEqualTo("Dear @kz #Zoobesuch ");
  }

  private static void chooseAndSend(Reader parent) throws IOException {
    parent.goTo("/messages/new");
    parent.type("[name=to]", "Zöllner Klasse, Frau Zöllner,\nHello\n");
    parent.awaitShown("Who do you mean by “Frau Zöllner”?");
    parent.awaitFocus("[name=to]");
    parent.assertAccessible();
    parent.click("[data-recipient=prankster] [data-action=remove-recipient]");
    parent.click("[data-action=choose-recipient][data-name=kz]");
    parent.awaitShown("Only Frau Zöllner @kz can read this.");
    parent.awaitShown("Enter sends.");
    parent.type("main textarea", Keys.chord(Keys.SHIFT, Keys.ENTER) + "again\n");
    parent.awaitMessages("Hello\nagain");
    parent.await(".talk h1 [data-badge=administrator]");
  }
}
