package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.awt.image.BufferedImage;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.ServiceProcess;
import parley.acceptance.load.ClipUser;
import parley.client.ReplicaStatus;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;

/** Programs that were made for Mastodon, by others, work with Parley. */
interface Apps extends Scenario {
  Duration APP_TIMEOUT = Duration.ofSeconds(60);
  String PASSWORD = "a good password";

  String PYTHON = "/usr/bin/python3";

  /** Ends what a program prints once it hears of all that happens. */
  String LISTENING = "listening\n";

  /** The beginning of all programs in Python. */
  String SIGN_IN =
      """
      import queue, re, requests, sys
      from mastodon import Mastodon, StreamListener

      here, elsewhere, password = sys.argv[1:]

      def sign_in(name, url, scopes=['read', 'write', 'follow', 'push']):
          app = Mastodon.create_app('A test', api_base_url=url)
          user = Mastodon(client_id=app[0], client_secret=app[1], api_base_url=url)
          consent = {'username': name, 'password': password, 'access': 'asked'}
          page = requests.post(user.auth_request_url(scopes=scopes), data=consent).text
          user.log_in(code=re.search('<code[^>]*>([^<]+)', page)[1], scopes=scopes)
          return user

      """;

  /** Pages through a timeline, and is told of what happens while it looks. */
  String READER =
      """
      reader, writer = sign_in('py-reader', here), sign_in('py-writer', elsewhere)
      reader.account_follow(reader.account_lookup('py-writer'))
      posts = [writer.status_post('post %d' % i).id for i in range(25)]

      page, found = reader.timeline_home(limit=10), []
      while page:
          found += [status.id for status in page]
          page = reader.fetch_next(page)
      assert found == posts[::-1], (found, posts)

      own = reader.status_post('one of my own')
      assert reader.timeline_home(limit=1)[0].id == own.id
      assert [status.id for status in reader.search(own.url, resolve=True).statuses] == [own.id]

      events = queue.Queue()

      class Listener(StreamListener):
          def on_update(self, status):
              events.put((status.content, status.account.acct))

          def on_delete(self, id):
              events.put(id)

      stream = reader.stream_user(Listener(), run_async=True)
      heard = None
      while not heard:  # the stream begins when it has been opened
          live = writer.status_post('live <&>')
          try:
              heard = events.get(timeout=1)
          except queue.Empty:
              pass
      assert heard == ('<p>live &lt;&amp;&gt;</p>', 'py-writer'), heard
      writer.status_delete(live)
      while heard != live.id:
          heard = events.get(timeout=30)
      print('done')
      """;

  /** Two people talk through two hosts; then one of them waits for a mention. */
  String CONVERSATION =
      """
      asker, answerer = sign_in('py-asker', here), sign_in('py-answerer', elsewhere)
      question = asker.status_post('Who has #tea?')
      answer = answerer.status_reply(question, 'I have', spoiler_text='About tea')
      thanks = asker.status_reply(answer, 'Thanks')
      thread = answerer.status_context(answer)
      assert [status.id for status in thread.ancestors] == [question.id], thread
      assert [status.id for status in thread.descendants] == [thanks.id], thread
      assert answer.in_reply_to_account_id == question.account.id, answer
      assert [user.acct for user in answer.mentions] == ['py-asker'], answer

      answerer.status_favourite(question)
      boost = answerer.status_reblog(question)
      answerer.status_bookmark(question)
      seen = answerer.timeline_hashtag('Tea')[0]
      assert (seen.id, boost.reblog.id) == (question.id, question.id), (seen, boost)
      assert seen.favourited and seen.reblogged and seen.bookmarked, seen
      assert (seen.replies_count, seen.favourites_count, seen.reblogs_count) == (1, 1, 1), seen
      assert [status.id for status in answerer.bookmarks()] == [question.id]

      mentions = [answer.id]
      mentions += [answerer.status_post('@py-asker %d' % i).id for i in range(300)]
      page, found = asker.notifications(types=['mention'], limit=40), []
      while page:
          found += [notification.status.id for notification in page]
          page = asker.fetch_next(page)
      assert found == mentions[::-1], (found, mentions)

      events = queue.Queue()

      class Listener(StreamListener):
          def on_notification(self, notification):
              events.put(notification.status.content)

      asker.stream_user(Listener(), run_async=True)
      print('listening', flush=True)
      while 'while nobody led' not in events.get(timeout=60):
          pass
      print('done')
      """;

  /** Somebody posts one picture after the other, and somebody else looks at them elsewhere. */
  String PICTURES =
      """
      import struct, urllib.request, zlib

      def png(side):
          part = lambda kind, data: struct.pack('>I', len(data)) + kind + data + struct.pack('>I', zlib.crc32(kind + data))
          rows = (b'\\0' + bytes([side % 256, 80, 160]) * side) * side
          header = struct.pack('>IIBBBBB', side, side, 8, 2, 0, 0, 0)
          return b'\\x89PNG\\r\\n\\x1a\\n' + part(b'IHDR', header) + part(b'IDAT', zlib.compress(rows)) + part(b'IEND', b'')

      painter, viewer = sign_in('py-painter', here), sign_in('py-viewer', elsewhere)
      print('listening', flush=True)
      posts = []
      for side in range(700, 740):
          media = painter.media_post(png(side), mime_type='image/png', description='%d pixels' % side)
          posts.append((side, painter.status_post('look', media_ids=[media]).id))
      for side, post in posts:
          [picture] = viewer.status(post).media_attachments
          assert picture.description == '%d pixels' % side, picture
          assert picture.meta.original.width == side, picture
          for url in picture.url, picture.preview_url:
              assert urllib.request.urlopen(url).read()[:3] == b'\\xff\\xd8\\xff', url
      print(posts[-1][1], end='')
      """;

  /** The beginning of all programs in JavaScript. */
  String MASTO_SIGN_IN =
      """
      import assert from 'node:assert/strict';
      import { setTimeout as pause } from 'node:timers/promises';
      import { createOAuthAPIClient, createRestAPIClient, createStreamingAPIClient } from 'masto';

      const [here, elsewhere, password] = process.argv.slice(2);
      const redirectUri = 'urn:ietf:wg:oauth:2.0:oob';

      async function signIn(username, url) {
        const app = await createRestAPIClient({ url }).v1.apps.create({ clientName: 'A test', redirectUris: redirectUri });
        const { clientId, clientSecret } = app;
        const body = new URLSearchParams({
          client_id: clientId, redirect_uri: redirectUri, response_type: 'code',
          scope: 'read write follow push', access: 'asked', username, password,
        });
        const page = await fetch(`${url}/oauth/authorize`, { method: 'POST', body });
        const [, code] = (await page.text()).match(/<code[^>]*>([^<]+)/);
        const { accessToken } = await createOAuthAPIClient({ url }).token.create({
          grantType: 'authorization_code', clientId, clientSecret, redirectUri, code,
        });
        const { v1, v2 } = createRestAPIClient({ url, accessToken });
        return { accessToken, v1, v2 };
      }

      """;

  /** The {@link #CONVERSATION} in JavaScript. */
  String MASTO =
      """
      const asker = await signIn('js-asker', here);
      const answerer = await signIn('js-answerer', elsewhere);
      const question = await asker.v1.statuses.create({ status: 'Who has #coffee?' });
      const answer = await answerer.v1.statuses.create({ status: '@js-asker I have', inReplyToId: question.id });
      const thanks = await asker.v1.statuses.create({ status: 'Thanks', inReplyToId: answer.id });
      const thread = await answerer.v1.statuses.$select(answer.id).context.fetch();
      assert.deepEqual(thread.ancestors.map(status => status.id), [question.id]);
      assert.deepEqual(thread.descendants.map(status => status.id), [thanks.id]);

      await answerer.v1.statuses.$select(question.id).favourite();
      const boost = await answerer.v1.statuses.$select(question.id).reblog();
      assert.equal(boost.reblog.id, question.id);

      const mentions = [answer.id];
      for (let i = 0; i < 300; i++) {
        mentions.push((await answerer.v1.statuses.create({ status: `@js-asker ${i}` })).id);
      }
      const found = [];
      for await (const page of asker.v1.notifications.list({ types: ['mention'], limit: 40 })) {
        found.push(...page.map(notification => notification.status.id));
      }
      assert.deepEqual(found, mentions.reverse());

      const { configuration } = await asker.v2.instance.fetch();
      const streaming = createStreamingAPIClient({
        streamingApiUrl: configuration.urls.streaming,
        accessToken: asker.accessToken,
      });
      const events = streaming.user.subscribe().values();
      const first = events.next();
      for (let tries = 0; !(await Promise.race([first, pause(500)])); tries++) {
        assert.ok(tries < 200, 'the stream stays silent');
        await asker.v1.statuses.create({ status: `Does this come back to me? (${tries})` });
      }
      console.log('listening');
      for await (const { event, payload } of events) {
        if (event === 'notification' && payload.status.content.includes('while nobody led')) {
          break;
        }
      }
      console.log('done');
      process.exit();
      """;

  @Test
  default void aCommandLineSignsInFollowsPostsAndReads(@TempDir Path folder) throws Exception {
    String reader = toot("toot-reader", 1, folder);
    String writer = toot("toot-writer", 2, folder);
    run(reader + "follow toot-writer", folder);
    assertThat(run(writer + "post 'Hello from an app'", folder))
        .contains("http://" + hosts().web(2) + "/@toot-writer/");
    assertThat(run(reader + "timeline --once", folder))
        .contains("@toot-writer", "Hello from an app");
  }

  @Test
  default void aCommandLineHoldsAConversation(@TempDir Path folder) throws Exception {
    String asker = toot("toot-asker", 1, folder);
    String answerer = toot("toot-answerer", 3, folder);
    String question = posted(asker + "post 'Who has #cocoa?'", folder);
    String answer = posted(answerer + "post '@toot-asker I have' --reply-to " + question, folder);
    assertThat(run(asker + "thread " + answer, folder))
        .containsSubsequence("Who has #cocoa?", "I have", "In reply to " + question);
    for (String action : List.of("favourite", "reblog", "bookmark")) {
      run(answerer + action + " " + question, folder);
    }
    assertThat(run(answerer + "bookmarks", folder)).contains("Who has #cocoa?");
    assertThat(run(asker + "notifications", folder))
        .containsSubsequence("reblogged your status", "favourited your status", "mentioned you in");
    assertThat(run(asker + "timeline --once --tag cocoa", folder)).contains("Who has #cocoa?");
    assertThat(run(answerer + "timeline --once", folder))
        .contains("Reblogged @toot-asker", "I have");
    run(answerer + "unreblog " + question, folder);
    run(asker + "delete " + question, folder);
    assertThat(run(answerer + "timeline --once", folder)).doesNotContain("cocoa");
  }

  private String toot(String name, int host, Path folder) throws Exception {
    newUser(name);
    return signInToot(name, host, folder);
  }

  /** Signs somebody in, and returns how commands of this user begin. */
  default String signInToot(String name, int host, Path folder) throws Exception {
    assumeInstalled("toot", "command -v toot", folder);
    String toot = "XDG_CONFIG_HOME=%s/%s toot ".formatted(folder, name);
    String signIn = "echo '%s' | %s login_cli --disable-https -i %s -e %s";
    run(signIn.formatted(PASSWORD, toot, hosts().web(host), name), folder);
    return toot;
  }

  /** Posts something, and returns its id, with which the address of a post ends. */
  static String posted(String command, Path folder) throws Exception {
    return run(command, folder).strip().replaceFirst("(?s).*/", "");
  }

  @Test
  default void aBotPostsAndAFeedReadsButNeitherDoesMore(@TempDir Path folder) throws Exception {
    assumeMastodonPy(folder);
    newUser("py-bot");
    String program =
        """
        from mastodon import MastodonAPIError
        bot, feed = sign_in('py-bot', here, ['write:statuses']), sign_in('py-bot', elsewhere, ['read'])
        status = bot.status_post('Beep')
        assert feed.status(status).content == '<p>Beep</p>'
        for attempt in (bot.timeline_home, lambda: feed.status_delete(status)):
            try:
                attempt()
            except MastodonAPIError as error:
                print(error.args[1], re.search('[a-z]+:statuses', error.args[3])[0])
        assert bot.status_delete(status).id == status.id
        """;
    assertThat(start(List.of(PYTHON, "-c", SIGN_IN + program), folder).await(APP_TIMEOUT).orThrow())
        .extracting(CommandRun.Result::output)
        .isEqualTo("403 read:statuses\n403 write:statuses\n");
  }

  @Test
  default void aLibraryPagesAndListens(@TempDir Path folder) throws Exception {
    assumeMastodonPy(folder);
    newUser("py-reader");
    newUser("py-writer");
    assertThat(start(List.of(PYTHON, "-c", SIGN_IN + READER), folder).await(APP_TIMEOUT).orThrow())
        .extracting(CommandRun.Result::output)
        .isEqualTo("done\n");
  }

  @Test
  default void aLibraryHearsOfAMentionWhileThePrimaryIsKilled(@TempDir Path folder)
      throws Exception {
    assumeMastodonPy(folder);
    mentionWhileThePrimaryIsKilled("py", List.of(PYTHON, "-c", SIGN_IN + CONVERSATION), folder);
  }

  @Test
  default void aWebAppHearsOfAMentionWhileThePrimaryIsKilled(@TempDir Path folder)
      throws Exception {
    mentionWhileThePrimaryIsKilled("js", masto(MASTO, folder), folder);
  }

  @Test
  default void aWebAppUploadsAVideoAndPostsIt(@TempDir Path folder) throws Exception {
    newUser("js-camera");
    String program =
        """
        import { readFileSync } from 'node:fs';
        const { v1, v2 } = await signIn('js-camera', here);
        const media = await v2.media.create({ file: new Blob([readFileSync('%s')]), description: 'Stripes' });
        const status = await v1.statuses.create({ mediaIds: [media.id] });
        const seen = await createRestAPIClient({ url: elsewhere }).v1.statuses.$select(status.id).fetch();
        const [{ type, description, meta, url }] = seen.mediaAttachments;
        assert.deepEqual([type, description, meta.original.width], ['video', 'Stripes', 640]);
        assert.equal(Math.round(meta.original.duration), 2);
        const part = await fetch(url, { headers: { range: 'bytes=4-7' } });
        console.log(part.status, await part.text());
        """
            .formatted(ClipUser.record(folder, "640x360", "libx264", 2));
    assertThat(start(masto(program, folder), folder).await(APP_TIMEOUT).orThrow().output())
        .isEqualTo("206 ftyp\n");
  }

  /** Installs the library, and returns the command that runs a program with it. */
  static List<String> masto(String program, Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("program.mjs"), MASTO_SIGN_IN + program);
    String install = "npm install --prefer-offline --fetch-retries=0 --prefix %s masto@7.12.0";
    assumeThat(
            CommandRun.start(List.of("sh", "-c", install.formatted(folder)), folder)
                .await(APP_TIMEOUT)
                .status())
        .as("whether npm installs masto")
        .isZero();
    return List.of("node", file.toString());
  }

  @Test
  default void aLibraryUploadsPicturesWhileAHostIsLost(@TempDir Path folder) throws Exception {
    assumeMastodonPy(folder);
    newUser("py-painter");
    newUser("py-viewer");
    CommandRun app = start(List.of(PYTHON, "-c", SIGN_IN + PICTURES), folder);
    awaitListening(app);
    for (ServiceProcess process : hosts().processes()) {
      if (process.host() == 2) {
        hosts().kill(process);
      }
    }
    String newest = app.await(APP_TIMEOUT).orThrow().output().substring(LISTENING.length());
    hosts().start(2).orThrow();
    PATIENCE.await("all hosts serve", hosts()::serving);

    String pictures = "http://%s/api/v1/statuses/%s".formatted(hosts().web(2), newest);
    Matcher name =
        Pattern.compile("/media/(\\p{XDigit}{64})").matcher(run("curl -sf " + pictures, folder));
    assertThat(name.find()).isTrue();
    Path copy =
        hosts()
            .data(2)
            .resolve("host2/pictures")
            .resolve(name.group(1).substring(0, 2))
            .resolve(name.group(1));
    PATIENCE.await("the lost host has copied the newest picture", () -> Files.exists(copy));
  }

  @Test
  default void aCommandLinePostsAPicture(@TempDir Path folder) throws Exception {
    String painter = toot("toot-painter", 1, folder);
    Path file = folder.resolve("square.png");
    ImageIO.write(new BufferedImage(30, 20, BufferedImage.TYPE_INT_RGB), "png", file.toFile());
    String post =
        posted(painter + "post 'A square' --description 'All black' --media " + file, folder);
    assertThat(run("curl -sf http://%s/api/v1/statuses/%s".formatted(hosts().web(3), post), folder))
        .contains("\"description\":\"All black\"", "\"width\":30");
  }

  /** Runs a program until it listens; then somebody mentions its user. */
  private void mentionWhileThePrimaryIsKilled(String prefix, List<String> program, Path folder)
      throws Exception {
    newUser(prefix + "-asker");
    newUser(prefix + "-answerer");
    CommandRun app = start(program, folder);
    awaitListening(app);
    try (ParleyClient client = ParleyClient.connect(hosts().frontends())) {
      ParleyClient.await(client.createUser(prefix + "-caller"));
      Outbox caller = client.outbox(prefix + "-caller");
      hosts().killPrimary();
      caller.post("@%s-asker while nobody led".formatted(prefix));
      ParleyClient.await(caller.flushed());
    }
    assertThat(app.await(APP_TIMEOUT).orThrow().output()).isEqualTo(LISTENING + "done\n");
    PATIENCE.await("all hosts serve", hosts()::serving);
  }

  /** Waits as long as the app writes. Its 300 posts take minutes on a busy machine. */
  default void awaitListening(CommandRun app) {
    PATIENCE.await(
        "the app listens",
        () -> !app.isRunning() || Files.readString(app.outputFile()).endsWith(LISTENING),
        () -> hosts().replicas().stream().mapToLong(ReplicaStatus::appliedIndex).max().orElse(0));
  }

  /** Starts a program with the addresses of two hosts and the password of all users. */
  default CommandRun start(List<String> program, Path folder) throws Exception {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of("http://" + hosts().web(1), "http://" + hosts().web(3), PASSWORD));
    return CommandRun.start(command, folder);
  }

  /** Runs a program that prints "done" and nothing else if all is well. */
  default void assertDone(List<String> program, Path folder) throws Exception {
    assertThat(start(program, folder).await(APP_TIMEOUT).orThrow().output()).isEqualTo("done\n");
  }

  /** Does the same for Python code that listens, and then works until the file KILLED appears. */
  default void assertDoneWhileThePrimaryIsKilled(String python, Path folder) throws Exception {
    Path killed = folder.resolve("killed");
    String program = SIGN_IN + python.replace("KILLED", killed.toString());
    CommandRun app = start(List.of(PYTHON, "-c", program), folder);
    try {
      awaitListening(app);
      hosts().killPrimary();
    } finally {
      Files.createFile(killed);
    }
    assertThat(app.await(APP_TIMEOUT).orThrow().output()).isEqualTo(LISTENING + "done\n");
    PATIENCE.await("all hosts serve", hosts()::serving);
  }

  static void assumeMastodonPy(Path folder) throws Exception {
    assumeInstalled("python3-mastodon", PYTHON + " -c 'import mastodon'", folder);
  }

  static void assumeInstalled(String debianPackage, String check, Path folder) throws Exception {
    assumeThat(CommandRun.start(List.of("sh", "-c", check), folder).await(APP_TIMEOUT).status())
        .as("whether Debian's package %s is installed, see scripts/install_tools.sh", debianPackage)
        .isZero();
  }

  static String run(String command, Path folder) throws Exception {
    return CommandRun.start(List.of("bash", "-o", "pipefail", "-c", command), folder)
        .await(APP_TIMEOUT)
        .orThrow()
        .output();
  }

  default void newUser(String name) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://%s/v1/users".formatted(hosts().web(1))))
            .POST(
                BodyPublishers.ofString(
                    "{\"name\":\"%s\",\"password\":\"%s\"}".formatted(name, PASSWORD)))
            .build();
    assertThat(HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).statusCode())
        .isEqualTo(200);
  }
}
