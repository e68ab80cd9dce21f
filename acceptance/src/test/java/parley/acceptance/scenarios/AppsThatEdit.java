package parley.acceptance.scenarios;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that were made for Mastodon edit posts, and readers at other hosts get the new text. */
interface AppsThatEdit extends Apps {
  /** Edits one post again and again, until five edits after a file has appeared. */
  String EDITS =
      """
      import os

      author, reader = sign_in('py-author', here), sign_in('py-proofreader', elsewhere)
      post = author.status_post('version 0')
      reader.status_favourite(post)
      print('listening', flush=True)
      version, left = 0, 5
      while left:
          left -= os.path.exists('KILLED')
          version += 1
          edited = author.status_update(post, 'version %d' % version)
          seen = reader.status(post)
          assert (seen.content, seen.edited_at) == ('<p>version %d</p>' % version, edited.edited_at), seen
      assert (seen.id, seen.favourites_count, seen.created_at) == (post.id, 1, post.created_at), seen
      erased, present = reader.status_history(post)
      assert 'was erased' in erased.content and present.content == seen.content, (erased, present)
      assert author.status_source(post).text == 'version %d' % version
      print('done')
      """;

  /** Edits with the calls and the fields of Phanpy, which uses this library. */
  String AS_PHANPY =
      """
      const author = await signIn('js-author', here);
      const reader = await signIn('js-proofreader', elsewhere);
      const dot = Buffer.from('iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==', 'base64');
      const picture = await author.v2.media.create({ file: new Blob([dot]), description: 'A dto' });
      const post = await author.v1.statuses.create({ status: 'Tae & <cake>', spoilerText: 'Food', mediaIds: [picture.id] });

      const { configuration } = await reader.v2.instance.fetch();
      const streaming = createStreamingAPIClient({
        streamingApiUrl: configuration.urls.streaming,
        accessToken: reader.accessToken,
      });
      const events = streaming.user.subscribe().values();
      const first = events.next();
      for (let tries = 0; !(await Promise.race([first, pause(500)])); tries++) {
        assert.ok(tries < 200, 'the stream stays silent');
        await reader.v1.statuses.create({ status: `Does this come back to me? (${tries})` });
      }

      const { text, spoilerText } = await author.v1.statuses.$select(post.id).source.fetch();
      const edited = await author.v1.statuses.$select(post.id).update({
        status: text.replace('Tae', 'Tea'), spoiler_text: spoilerText, language: 'en', sensitive: true,
        media_ids: [picture.id], media_attributes: [{ id: picture.id, description: 'A dot' }],
      });
      assert.deepEqual(
        [edited.id, edited.content, edited.spoilerText, edited.mediaAttachments[0].description],
        [post.id, '<p>Tea &amp; &lt;cake&gt;</p>', 'Food', 'A dot']);
      assert.ok(edited.editedAt);
      for await (const { event, payload } of events) {
        if (event === 'status.update') {
          assert.deepEqual([payload.id, payload.content, payload.editedAt], [post.id, edited.content, edited.editedAt]);
          break;
        }
      }
      const [erased, version, ...further] = await reader.v1.statuses.$select(post.id).history.list();
      assert.match(erased.content, /was erased/);
      assert.deepEqual([version.content, further], [edited.content, []]);
      assert.ok((await fetch(version.mediaAttachments[0].url)).ok);
      console.log('done');
      process.exit();
      """;

  @Test
  default void aLibraryEditsAPostWhileThePrimaryIsKilled(@TempDir Path folder) throws Exception {
    Apps.assumeMastodonPy(folder);
    newUser("py-author");
    newUser("py-proofreader");
    assertDoneWhileThePrimaryIsKilled(EDITS, folder);
  }

  @Test
  default void aWebAppReadsTheSourceAndSendsItBackCorrected(@TempDir Path folder) throws Exception {
    newUser("js-author");
    newUser("js-proofreader");
    assertDone(Apps.masto(AS_PHANPY, folder), folder);
  }
}
