package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.RealHosts;

/**
 * A teacher writes to a closed group with toot, and two pupils reply with Mastodon.py and masto.
 */
interface AppsInGroups extends Apps {

  String PUPIL_IN_PYTHON =
      """
      from mastodon import MastodonAPIError
      pupil, outsider = sign_in('py-pupil', here), sign_in('py-outsider', elsewhere)
      group = pupil.account_lookup('class5b')
      assert group.group and group.locked, group
      [column] = pupil.lists()
      [question] = pupil.timeline_list(column)
      assert (column.title, question.visibility) == ('class5b', 'private'), (column, question)
      reply = pupil.status_reply(question, 'Python comes')
      assert [each.acct for each in reply.mentions] == ['class5b', 'toot-teacher'], reply
      assert [each.id for each in pupil.account_statuses(group)] == [reply.id, question.id]
      assert outsider.account_follow(group).requested
      assert outsider.account_statuses(group) == []
      for call, status in (lambda: outsider.status(reply), 404), (lambda: pupil.status_post('@clas5b Oops'), 422):
          try:
              raise AssertionError(call())
          except MastodonAPIError as error:
              assert error.args[1] == status, error
      print('done')
      """;

  String PUPIL_IN_JAVASCRIPT =
      """
      const pupil = await signIn('js-pupil', elsewhere);
      const [column] = await pupil.v1.lists.list();
      const question = (await pupil.v1.timelines.list.$select(column.id).list()).at(-1);
      const { configuration } = await pupil.v2.instance.fetch();
      const streaming = createStreamingAPIClient({
        streamingApiUrl: configuration.urls.streaming, accessToken: pupil.accessToken,
      });
      const first = streaming.list.subscribe({ list: column.id }).values().next();
      for (let tries = 0; !(await Promise.race([first, pause(500)])); tries++) {
        assert.ok(tries < 200, 'the stream stays silent');
        await pupil.v1.statuses.create({ status: 'JavaScript comes', inReplyToId: question.id, visibility: 'public' });
      }
      assert.equal((await first).value.payload.visibility, 'private');
      await pupil.v1.accounts.$select(question.mentions[0].id).unfollow();
      await assert.rejects(pupil.v1.statuses.$select(question.id).fetch(), { statusCode: 404 });
      console.log('done');
      process.exit();
      """;

  @Test
  default void threeProgramsShareAClosedGroup(@TempDir Path folder) throws Exception {
    Apps.assumeMastodonPy(folder);
    List<String> masto = Apps.masto(PUPIL_IN_JAVASCRIPT, folder);
    for (String user : List.of("toot-teacher", "py-pupil", "js-pupil", "py-outsider")) {
      newUser(user);
    }
    String toot = signInToot("toot-teacher", 2, folder);
    String parley =
        "XDG_CONFIG_HOME=%s PARLEY_SERVER=%s %s/scripts/parley "
            .formatted(folder, hosts().frontends(), RealHosts.home());
    Apps.run("echo '%s' | %s account toot-teacher".formatted(PASSWORD, parley), folder);
    Apps.run(parley + "group create toot-teacher class5b --closed", folder);
    Apps.run(parley + "group add toot-teacher class5b py-pupil js-pupil", folder);

    String question = Apps.posted(toot + "post '@class5b Who comes to the zoo?'", folder);
    assertDone(List.of(PYTHON, "-c", SIGN_IN + PUPIL_IN_PYTHON), folder);
    assertDone(masto, folder);

    assertThat(Apps.run(toot + "thread " + question, folder))
        .containsSubsequence("@class5b Who comes", "Python comes", "JavaScript comes");
    assertThat(Apps.run(toot + "whois class5b", folder)).contains("@class5b");
    assertThat(Apps.run(toot + "timeline --once --public --count 20", folder))
        .doesNotContain("class5b", "Oops");
  }
}
