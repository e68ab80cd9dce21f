package parley.acceptance.scenarios;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * masto quotes a post at one host, and revokes the quote at another. It also limits quotes, and
 * reads the notices.
 */
interface AppsThatQuote extends Apps, Operated {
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

      const approval = async ({ id }) => (await critic.v1.statuses.$select(id).fetch()).quoteApproval.currentUser;
      const quoting = ({ id }) => critic.v1.statuses.create({ status: 'Look', quotedStatusId: id });
      const limited = await author.v1.statuses.create({ status: 'Mine', quoteApprovalPolicy: 'nobody' });
      assert.equal(await approval(limited), 'denied');
      await assert.rejects(quoting(limited), /limited who can quote/);
      await author.v1.statuses.$select(limited.id).interactionPolicy.update({ quoteApprovalPolicy: 'public' });
      assert.equal(await approval(limited), 'automatic');
      assert.equal((await quoting(limited)).quote.state, 'accepted');

      const account = await author.v1.accounts.updateCredentials({ source: { quotePolicy: 'followers' } });
      assert.equal(account.source.quotePolicy, 'followers');
      const usual = await author.v1.statuses.create({ status: 'For friends to quote' });
      assert.deepEqual([usual.quoteApproval.automatic, await approval(usual)], [['followers'], 'denied']);
      await critic.v1.accounts.$select(account.id).follow();
      assert.equal(await approval(usual), 'automatic');

      const { instance } = createRestAPIClient({ url: elsewhere }).v1;
      assert.equal((await instance.privacyPolicy.fetch()).content, '<p>We keep &lt;little&gt;.</p>');
      const terms = await instance.termsOfService.fetch();
      assert.deepEqual([terms.content, terms.effective], ['<p>Be kind.</p>', true]);
      console.log('done');
      """;

  @Test
  default void aWebAppQuotesAndRevokes(@TempDir Path folder) throws Exception {
    newUser("js-quoted");
    newUser("js-critic");
    operate(
        "PATCH", "/v1/community/notices", "{'privacy': 'We keep <little>.', 'legal': 'Be kind.'}");
    try {
      assertDone(Apps.masto(QUOTE_IN_JAVASCRIPT, folder), folder);
    } finally {
      operate("PATCH", "/v1/community/notices", "{'privacy': '', 'legal': ''}");
    }
  }
}
