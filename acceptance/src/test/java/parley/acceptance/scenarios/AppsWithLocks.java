package parley.acceptance.scenarios;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mastodon.py and masto lock an account, decide follow requests, and post to followers only. */
interface AppsWithLocks extends Apps {
  String LOCK_IN_PYTHON =
      """
      from mastodon import MastodonAPIError
      def refusal(call, *arguments, **options):
          try:
              call(*arguments, **options)
          except MastodonAPIError as error:
              return error.args[1]
      ids = lambda items: [item.id for item in items]

      owner, friend, stranger = sign_in('py-locked', here), sign_in('py-approved', elsewhere), sign_in('py-rejected', here)
      assert refusal(owner.status_post, 'too early', visibility='private') == 422
      account = owner.account_update_credentials(locked=True)
      assert account.locked and friend.account(account).locked
      for user in friend, stranger:
          relation = user.account_follow(account)
          assert relation.requested and not relation.following, relation
      assert [each.type for each in owner.notifications()] == ['follow_request'] * 2
      assert sorted(each.acct for each in owner.follow_requests()) == ['py-approved', 'py-rejected']
      assert owner.follow_request_authorize(friend.me()).followed_by
      assert not owner.follow_request_reject(stranger.me()).followed_by
      assert owner.follow_requests() == []

      secret = owner.status_post('A #pysurprise for @py-rejected', visibility='private')
      assert ids(friend.timeline_home()) == [secret.id]
      reply = friend.status_post('Not a word', in_reply_to_id=secret, visibility='private')
      assert (secret.visibility, reply.visibility) == ('private', 'private')
      assert ids(owner.status_context(secret).descendants) == [reply.id]
      assert refusal(friend.status_reblog, secret) in (403, 422)
      assert friend.timeline_hashtag('pysurprise') == [] and secret.id not in ids(friend.timeline_public())
      assert [refusal(stranger.status, each) for each in (secret, reply)] == [404, 404]
      assert stranger.notifications() == []

      assert not owner.account_update_credentials(locked=False).locked
      assert stranger.account_follow(account).following
      assert stranger.account_statuses(account) == [] and ids(friend.account_statuses(account)) == [secret.id]
      assert not owner.account_remove_from_followers(friend.me()).followed_by
      assert refusal(friend.status, secret) == 404
      print('done')
      """;

  String LOCK_IN_JAVASCRIPT =
      """
      const owner = await signIn('js-locked', here);
      const friend = await signIn('js-approved', elsewhere);
      const { id, locked } = await owner.v1.accounts.updateCredentials({ locked: true });
      assert.ok(locked);
      const secret = await owner.v1.statuses.create({ status: 'A surprise', visibility: 'private' });
      const read = () => friend.v1.statuses.$select(secret.id).fetch();

      const account = friend.v1.accounts.$select(id);
      assert.ok((await account.follow()).requested);
      assert.ok(!(await account.unfollow()).requested);
      assert.deepEqual(await owner.v1.followRequests.list(), []);
      await account.follow();
      await assert.rejects(read(), { statusCode: 404 });

      assert.equal((await owner.v1.accounts.verifyCredentials()).source.followRequestsCount, 1);
      const [asker] = await owner.v1.followRequests.list();
      assert.ok((await owner.v1.accounts.relationships.fetch({ id: [asker.id] }))[0].requestedBy);
      await owner.v1.followRequests.$select(asker.id).authorize();
      await owner.v1.statuses.$select(secret.id).update({ status: 'A big surprise' });
      const { content, visibility } = await read();
      assert.deepEqual([content, visibility], ['<p>A big surprise</p>', 'private']);

      await owner.v1.accounts.$select(asker.id).removeFromFollowers();
      await assert.rejects(read(), { statusCode: 404 });
      console.log('done');
      """;

  @Test
  default void aLibraryPostsToApprovedFollowers(@TempDir Path folder) throws Exception {
    Apps.assumeMastodonPy(folder);
    newUser("py-locked");
    newUser("py-approved");
    newUser("py-rejected");
    assertDone(List.of(PYTHON, "-c", SIGN_IN + LOCK_IN_PYTHON), folder);
  }

  @Test
  default void aWebAppPostsToApprovedFollowers(@TempDir Path folder) throws Exception {
    newUser("js-locked");
    newUser("js-approved");
    assertDone(Apps.masto(LOCK_IN_JAVASCRIPT, folder), folder);
  }
}
