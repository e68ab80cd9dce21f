package parley.acceptance.scenarios;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mastodon.py and masto fill in a profile, read a hashtag's history, and remove a conversation. */
interface AppsWithProfiles extends Apps {
  String PROFILE_IN_PYTHON =
      """
      import requests
      owner, visitor = sign_in('py-profiled', here), sign_in('py-visitor', elsewhere)
      before = owner.me()
      own = owner.account_update_credentials(header='HEADER', fields=[('Room', '<b>12</b>'), ('Subject', 'Art')])
      assert [field.value for field in own.source.fields] == ['<b>12</b>', 'Art'], own
      seen = visitor.account(own)
      assert [(field.name, field.value) for field in seen.fields] == [('Room', '&lt;b&gt;12&lt;/b&gt;'), ('Subject', 'Art')], seen
      assert own.header != before.header and requests.get(seen.header).headers['content-type'].startswith('image/'), seen

      owner.status_post('#pyeasel')
      history = visitor.search_v2('#pyeasel').hashtags[0].history
      assert sum(int(day.uses) for day in history) == 1, history
      print('done')
      """;

  String PROFILE_IN_JAVASCRIPT =
      """
      const { readFile } = await import('node:fs/promises');
      const owner = await signIn('js-profiled', here);
      const visitor = await signIn('js-visitor', elsewhere);
      const header = new Blob([await readFile('HEADER')], { type: 'image/png' });
      const fields = [{ name: 'Room', value: '12' }, { name: 'Subject', value: 'Art' }];
      const { id } = await owner.v1.accounts.updateCredentials({ header, fieldsAttributes: fields, locked: true });
      const seen = await visitor.v1.accounts.$select(id).fetch();
      assert.deepEqual(seen.fields.map(({ name, value }) => ({ name, value })), fields);
      assert.match(seen.header, /media.[0-9a-f]{64}/);

      for (const [number, visibility] of ['public', 'public', 'private'].entries()) {
        await owner.v1.statuses.create({ status: `#jseasel ${number}`, visibility });
      }
      const { history } = await owner.v1.tags.$select('jseasel').fetch();
      assert.equal(history.reduce((sum, day) => sum + Number(day.uses), 0), 2);

      const write = text => visitor.v1.statuses.create({ status: `@js-profiled ${text}`, visibility: 'direct' });
      const listed = async user => (await user.v1.conversations.list()).map(conversation => conversation.id);
      await write('Hello');
      const [conversation] = await listed(owner);
      await owner.v1.conversations.$select(conversation).remove();
      assert.deepEqual([await listed(owner), await listed(visitor)], [[], [conversation]]);
      await write('Hello again');
      assert.deepEqual(await listed(owner), [conversation]);
      console.log('done');
      """;

  @Test
  default void aLibraryFillsInAProfile(@TempDir Path folder) throws Exception {
    Apps.assumeMastodonPy(folder);
    newUser("py-profiled");
    newUser("py-visitor");
    assertDone(List.of(PYTHON, "-c", SIGN_IN + withHeader(PROFILE_IN_PYTHON, folder)), folder);
  }

  @Test
  default void aWebAppFillsInAProfileAndRemovesAConversation(@TempDir Path folder)
      throws Exception {
    newUser("js-profiled");
    newUser("js-visitor");
    assertDone(Apps.masto(withHeader(PROFILE_IN_JAVASCRIPT, folder), folder), folder);
  }

  private static String withHeader(String program, Path folder) throws IOException {
    Path file = folder.resolve("header.png");
    ImageIO.write(new BufferedImage(300, 100, BufferedImage.TYPE_INT_RGB), "png", file.toFile());
    return program.replace("HEADER", file.toString());
  }
}
