package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;

/**
 * Three people count in turn in one talk, each with another program and at another host. Tom begins
 * with 0, Pia answers with 1, Jan with 2, and so on to 11. Then Tom deletes his first message.
 */
interface AppsInTalks extends Apps {
  int COUNTS = 12;

  /** Pia answers as the library does by itself: with all names, and the same visibility. */
  String PIA =
      """
      import re, threading

      pia = sign_in('pia', here)
      events, is_open = queue.Queue(), threading.Event()
      number = lambda status: int(re.search(r'count (\\d+)', status.content)[1])

      class Listener(StreamListener):
          def handle_stream(self, response):
              is_open.set()
              super().handle_stream(response)

          def on_conversation(self, conversation):
              events.put(conversation.last_status)

          def on_delete(self, id):
              events.put(id)

      pia.stream_direct(Listener(), run_async=True)
      assert is_open.wait(120)
      print('listening', flush=True)
      heard = []
      while len(heard) < 12:
          heard.append(events.get(timeout=300))
          if number(heard[-1]) % 3 == 0:
              pia.status_reply(heard[-1], 'count %d' % (number(heard[-1]) + 1))
      assert [number(status) for status in heard] == list(range(12)), heard
      assert events.get(timeout=300) == heard[0].id

      [talk] = pia.conversations()
      assert (talk.id, talk.unread, talk.last_status.id) == (heard[0].id, True, heard[-1].id), talk
      assert sorted(user.acct for user in talk.accounts) == ['jan', 'tom'], talk
      assert not pia.conversations_read(talk).unread
      older = pia.status_context(talk.last_status).ancestors
      assert [status.id for status in older] == [status.id for status in heard[1:-1]], older
      assert [each.status.id for each in pia.notifications()] == [heard[-1].id]
      print('done')
      """;

  /** Jan's program names nobody, and knows nothing of visibilities. */
  String JAN =
      """
      const jan = await signIn('jan', elsewhere);
      const { configuration } = await jan.v2.instance.fetch();
      const streaming = createStreamingAPIClient({
        streamingApiUrl: configuration.urls.streaming,
        accessToken: jan.accessToken,
      });
      const events = streaming.direct.subscribe().values();
      const first = events.next();
      for (let tries = 0; !(await Promise.race([first, pause(500)])); tries++) {
        assert.ok(tries < 200, 'the stream stays silent');
        await jan.v1.statuses.create({ status: `@tom Does this come back to me? (${tries})`, visibility: 'direct' });
      }
      console.log('listening');

      const heard = [];
      for await (const { event, payload } of events) {
        if (event === 'delete') {
          await assert.rejects(jan.v1.statuses.create({ status: 'count again', inReplyToId: payload }), { statusCode: 404 });
          break;
        }
        const number = Number(/count (\\d+)/.exec(payload.lastStatus.content)?.[1] ?? -1);
        if (number >= 0) {
          heard.push(number);
        }
        if (number % 3 === 1) {
          const answer = await jan.v1.statuses.create({ status: `count ${number + 1}`, inReplyToId: payload.lastStatus.id });
          assert.equal(answer.visibility, 'direct');
        }
      }
      assert.deepEqual(heard, [...Array(12).keys()]);
      console.log('done');
      process.exit();
      """;

  @AfterAll
  static void endBrowsers() {
    Browser.quitIdle();
  }

  /** Tom uses a command line, which calls each answer public, and once the page. */
  @Test
  default void threeProgramsAndThePageTalkWhileThePrimaryIsKilled(@TempDir Path folder)
      throws Exception {
    Apps.assumeMastodonPy(folder);
    List<String> masto = Apps.masto(JAN, folder);
    newUser("pia");
    newUser("jan");
    List<CommandRun> others = new ArrayList<>();
    try (Reader page = Reader.open(hosts().web(2), PATIENCE)) {
      page.signUp("tom", PASSWORD);
      String toot = signInToot("tom", 2, folder);
      others.add(start(List.of(PYTHON, "-c", SIGN_IN + PIA), folder));
      others.add(start(masto, folder));
      others.forEach(this::awaitListening);

      String first = Apps.posted(toot + "post -v direct '@pia @jan count 0'", folder);
      page.goTo("/messages/" + first);
      awaitCounts(page, 0, 3, others);
      hosts().killPrimary();
      Apps.run(toot + "post 'count 3' --reply-to " + first, folder);
      awaitCounts(page, 0, 6, others);
      PATIENCE.await("all hosts serve", hosts()::serving);
      page.type(".talk textarea", "count 6");
      page.click(".talk button.primary");
      hosts().killPrimary();
      awaitCounts(page, 0, 9, others);
      Apps.run(toot + "post '@jan @pia count 9' --reply-to " + first, folder);
      awaitCounts(page, 0, COUNTS, others);
      assertThat(counts(Apps.run(toot + "thread " + first, folder))).isEqualTo(counts(0, COUNTS));

      Apps.run(toot + "delete " + first, folder);
      awaitCounts(page, 1, COUNTS, others);
      for (CommandRun other : others) {
        assertThat(other.await(APP_TIMEOUT).orThrow().output()).isEqualTo(LISTENING + "done\n");
      }
      assertThat(counts(Apps.run(toot + "timeline --once --public --count 20", folder))).isEmpty();
    } finally {
      others.forEach(CommandRun::kill);
    }
    PATIENCE.await("all hosts serve", hosts()::serving);
  }

  /** Waits until the page shows exactly these numbers. Fails at once if a program has failed. */
  private static void awaitCounts(Reader page, int from, int to, List<CommandRun> others) {
    String shown =
        "return [...document.querySelectorAll('[data-message]')].map(it => it.innerText).join()";
    PATIENCE.await(
        "the page counts from %d to %d".formatted(from, to - 1),
        () -> {
          for (CommandRun other : others) {
            if (!other.isRunning()) {
              other.awaitSuccess(APP_TIMEOUT);
            }
          }
          return counts((String) page.run(shown)).equals(counts(from, to));
        });
  }

  private static List<String> counts(int from, int to) {
    return IntStream.range(from, to).mapToObj(number -> "count " + number).toList();
  }

  private static List<String> counts(String text) {
    return Pattern.compile("count \\d+").matcher(text).results().map(MatchResult::group).toList();
  }
}
