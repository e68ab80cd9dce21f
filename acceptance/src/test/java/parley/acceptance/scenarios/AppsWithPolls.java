package parley.acceptance.scenarios;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mastodon.py and masto ask, vote, pin, and find the link to a document. */
interface AppsWithPolls extends Apps {
  /**
   * Votes at two hosts at once in one poll after another, until five polls after a file has
   * appeared.
   */
  String DOUBLE_VOTES =
      """
      import os
      from concurrent.futures import ThreadPoolExecutor
      from mastodon import MastodonAPIError
      devices = sign_in('py-voter', here), sign_in('py-voter', elsewhere)
      def vote(poll, choice):
          try:
              devices[choice].poll_vote(poll, choice)
              return [choice]
          except MastodonAPIError as error:
              assert error.args[1] == 422 and 'already voted' in error.args[3], error
              return []
      print('listening', flush=True)
      left = 5
      with ThreadPoolExecutor() as pool:
          while left:
              left -= os.path.exists('KILLED')
              days = devices[0].make_poll(['Mon', 'Tue'], 300)
              poll = devices[0].status_post('When?', poll=days, idempotency_key=os.urandom(8).hex()).poll
              accepted = sum(pool.map(vote, [poll.id] * 2, [0, 1]), [])
              seen = devices[1].poll(poll)
              assert (seen.votes_count, seen.voters_count, seen.own_votes) == (1, 1, accepted), (seen, accepted)
      print('done')
      """;

  String LETTER_IN_PYTHON =
      """
      import requests
      teacher, parent = sign_in('py-rector', here), sign_in('py-mother', elsewhere)
      days = teacher.make_poll(['Mon', 'Tue', 'Wed'], 3600, multiple=True, hide_totals=True)
      question = teacher.status_post('When?', poll=days)
      assert abs((question.poll.expires_at - question.created_at).total_seconds() - 3600) < 60, question
      parent.poll_vote(question.poll, [0, 2])
      teacher.status_update(question, 'When? Which day?', poll=days)
      poll = parent.status(question).poll
      assert (poll.own_votes, [option.votes_count for option in poll.options]) == ([0, 2], [None] * 3), poll

      own, token = here + '/v1/users/py-rector', {'authorization': 'Bearer ' + teacher.access_token}
      file = requests.post(own + '/documents', params={'name': 'Grüße.pdf'}, data=b'%PDF-1.7', headers=token).json()
      draft = {'text': 'The letter', 'requestId': '1', 'documents': [{'id': file['id'], 'name': file['name']}]}
      letter = parent.status(requests.post(own + '/posts', json=draft, headers=token).json()['index'])
      link = '%s/documents/%d/0/file' % (elsewhere, letter.id)
      assert (letter.card.url, letter.card.title, letter.media_attachments) == (link, 'Grüße.pdf', []), letter
      assert 'href="%s"' % link in letter.content, letter
      requests.get(link).raise_for_status()

      pinned = lambda: [status.id for status in parent.account_statuses(letter.account, pinned=True)]
      assert teacher.status_pin(letter).pinned and teacher.status_pin(question).pinned
      assert pinned() == [question.id, letter.id], pinned()
      assert not teacher.status_unpin(question).pinned
      assert pinned() == [letter.id], pinned()
      print('done')
      """;

  String LETTER_IN_JAVASCRIPT =
      """
      const teacher = await signIn('js-rector', here);
      const parent = await signIn('js-mother', elsewhere);
      const { polls } = (await teacher.v2.instance.fetch()).configuration;
      const options = Array.from({ length: polls.maxOptions }, (_, i) => `${i}`.repeat(polls.maxCharactersPerOption));
      const poll = { options, expiresIn: polls.maxExpiration };
      const question = await teacher.v1.statuses.create({ status: 'When?', poll });
      const ballot = parent.v1.polls.$select(question.poll.id);
      const voted = await ballot.votes.create({ choices: [9] });
      assert.deepEqual([voted.ownVotes, voted.options[9].votesCount], [[9], 1]);
      await assert.rejects(ballot.votes.create({ choices: [0] }), { statusCode: 422 });

      const own = teacher.v1.statuses.$select(question.id);
      await own.update({ status: 'When? Which day?', poll });
      assert.ok((await own.pin()).pinned);
      const pinned = () => parent.v1.accounts.$select(question.account.id).statuses.list({ pinned: true });
      assert.deepEqual((await pinned()).map(status => status.poll), [voted]);
      assert.deepEqual((await own.remove()).poll.options.map(option => option.title), options);
      await assert.rejects(ballot.fetch(), { statusCode: 404 });
      assert.deepEqual(await pinned(), []);

      const send = (path, type, body) => fetch(`${here}/v1/users/js-rector/${path}`, {
        method: 'POST', headers: { authorization: `Bearer ${teacher.accessToken}`, 'content-type': type }, body,
      }).then(response => response.json());
      const { id, name } = await send('documents?name=letter.pdf', 'application/pdf', '%PDF-1.7');
      const { index } = await send('posts', 'application/json', JSON.stringify({ requestId: '1', documents: [{ id, name }] }));
      await teacher.v1.statuses.$select(index).update({ status: 'The letter' });
      const { card, content } = await parent.v1.statuses.$select(index).fetch();
      assert.deepEqual([card.url, card.title], [`${elsewhere}/documents/${index}/0/file`, 'letter.pdf']);
      assert.ok(content.includes(`href="${card.url}"`), content);
      console.log('done');
      """;

  @Test
  default void votesAtTwoHostsCountOnceWhileThePrimaryIsKilled(@TempDir Path folder)
      throws Exception {
    Apps.assumeMastodonPy(folder);
    newUser("py-voter");
    assertDoneWhileThePrimaryIsKilled(DOUBLE_VOTES, folder);
  }

  @Test
  default void aLibraryVotesPinsAndFindsADocument(@TempDir Path folder) throws Exception {
    Apps.assumeMastodonPy(folder);
    newUser("py-rector");
    newUser("py-mother");
    Path program = Files.writeString(folder.resolve("letter.py"), SIGN_IN + LETTER_IN_PYTHON);
    assertDone(List.of(PYTHON, program.toString()), folder);
  }

  @Test
  default void aWebAppVotesPinsAndFindsADocument(@TempDir Path folder) throws Exception {
    newUser("js-rector");
    newUser("js-mother");
    assertDone(Apps.masto(LETTER_IN_JAVASCRIPT, folder), folder);
  }
}
