package parley.acceptance.scenarios;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** masto quotes a post at one host, and revokes the quote at another. */
interface AppsThatQuote extends Apps {
  String QUOTE_IN_JAVASCRIPT =
      """
      const author = await signIn('js-quoted', here);
      const critic = await signIn('js-critic', elsewhere);
      assert.ok((await critic.v2.instance.fetch()).apiVersions.mastodon >= 7);
      const post = await author.v1.statuses.create({ status: 'Tea is best' });
      assert.equal(post.quoteApproval.currentUser, 'automatic');
      const quote = await critic.v1.statuses.create({ status: 'No', quotedStatusId: post.id });
      assert.deepEqual([quote.quote.state, quote.quote.quotedStatus.id], ['accepted', post.id]);
      assert.ok(quote.content.startsWith('<p class="quote-inline">'), quote.content);

      const own = author.v1.statuses.$select(post.id);
      const notifications = await author.v1.notifications.list({ types: ['quote'] });
      assert.deepEqual(notifications.map(one => [one.type, one.status.id]), [['quote', quote.id]]);
      assert.deepEqual((await own.quotes.list()).map(status => status.id), [quote.id]);
      assert.equal((await own.fetch()).quotesCount, 1);

      assert.equal((await own.quotes.$select(quote.id).revoke()).quote.state, 'revoked');
      const after = await critic.v1.statuses.$select(quote.id).fetch();
      assert.deepEqual([after.quote.quotedStatus, after.content], [null, '<p>No</p>']);
      assert.deepEqual([await own.quotes.list(), (await own.fetch()).quotesCount], [[], 0]);
      console.log('done');
      """;

  @Test
  default void aWebAppQuotesAndRevokes(@TempDir Path folder) throws Exception {
    newUser("js-quoted");
    newUser("js-critic");
    assertDone(Apps.masto(QUOTE_IN_JAVASCRIPT, folder), folder);
  }
}
