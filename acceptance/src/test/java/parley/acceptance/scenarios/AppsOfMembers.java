package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;

/**
 * Programs that were made for Mastodon serve the members of a closed community, and nobody else.
 */
interface AppsOfMembers extends Apps {
  String CLOSED =
      """
      {"readers": "MEMBERS", "joiners": "APPROVED", "name": "Class 3b", "rules": {"texts": ["Be kind", "No insults"]}}
      """;

  String OPEN =
      """
      {"readers": "EVERYBODY", "joiners": "EVERYBODY", "name": "", "rules": {}}
      """;

  /** Somebody asks to join, and waits. The library cannot send the code of a link. */
  String APPROVAL =
      """
      import requests
      from mastodon import MastodonAPIError

      def refusal(call):
          try:
              call()
          except MastodonAPIError as error:
              return error.args[1]

      head = sign_in('py-head', here)
      welcome = head.status_post('Welcome')
      stranger = Mastodon(api_base_url=elsewhere)
      assert refusal(stranger.timeline_public) == 401
      assert refusal(lambda: stranger.status(welcome.id)) == 401
      instance = stranger.instance()
      assert (instance.title, instance.approval_required, instance.stats.user_count) == ('Class 3b', True, 0), instance

      app = Mastodon.create_app('A test', api_base_url=elsewhere)
      new = Mastodon(client_id=app[0], client_secret=app[1], api_base_url=elsewhere)
      _, error = new.create_account('py-head', password, 'new@example.org', True, return_detailed_error=True)
      assert error.details.username[0].error == 'ERR_TAKEN', error
      new.create_account('py-new', password, 'new@example.org', True, reason='I am new in 3b')
      assert refusal(new.account_verify_credentials) == 403
      assert refusal(new.timeline_public) == 403

      [asked] = head.notifications(types=['admin.sign_up'])
      assert (asked.account.acct, asked.account.note) == ('py-new', ''), asked
      approve = lambda token: requests.put(here + '/v1/users/py-new/standing', json={'standing': 'MEMBER'},
                                           headers={'authorization': 'Bearer ' + token}).status_code
      assert approve(head.access_token) == 403
      whole = Mastodon(client_id=app[0], client_secret=app[1], api_base_url=here).log_in('py-head', password)
      [asked] = Mastodon(access_token=whole, api_base_url=here).notifications(types=['admin.sign_up'])
      assert (asked.account.acct, asked.account.note) == ('py-new', '<p>I am new in 3b</p>'), asked
      assert approve(whole) == 200
      assert new.account_verify_credentials().acct == 'py-new'
      assert new.timeline_public(limit=1)[0].id == welcome.id

      insult = new.status_post('An insult')
      head.account_block(insult.account)
      assert [user.acct for user in head.blocks()] == ['py-new']
      assert refusal(lambda: new.status(welcome.id)) == 404
      head.account_unblock(insult.account)
      report = new.report(welcome.account, [welcome], 'Too short', category='violation', rule_ids=[stranger.instance_rules()[0].id])
      assert (report.target_account.acct, report.comment) == ('py-head', 'Too short'), report
      head.status_delete(insult)
      assert refusal(lambda: new.status(insult.id)) == 404
      print('done')
      """;

  /** Somebody comes in by a link, and then blocks and reports another member. */
  String INVITATION =
      """
      const head = await signIn('js-head', here);
      const rude = await signIn('js-rude', here);
      const insult = await rude.v1.statuses.create({ status: 'An insult' });

      const stranger = createRestAPIClient({ url: elsewhere });
      await assert.rejects(async () => await stranger.v1.timelines.public.list(), { statusCode: 401 });
      const { title, rules } = await stranger.v2.instance.fetch();
      assert.equal(title, 'Class 3b');

      const check = () => fetch(`${elsewhere}/invite/CODE`, { headers: { accept: 'application/json' } });
      const { invite_code: inviteCode } = await (await check()).json();
      const { clientId, clientSecret } = await stranger.v1.apps.create({ clientName: 'A test', redirectUris: redirectUri });
      const app = await createOAuthAPIClient({ url: elsewhere }).token.create({
        grantType: 'client_credentials', clientId, clientSecret, redirectUri,
      });
      const { accessToken } = await createRestAPIClient({ url: elsewhere, accessToken: app.accessToken }).v1.accounts.create({
        username: 'js-new', password, email: 'new@example.org', agreement: true, locale: 'en', inviteCode,
      });
      assert.equal((await check()).status, 401);

      const { v1 } = createRestAPIClient({ url: elsewhere, accessToken });
      assert.equal((await v1.accounts.verifyCredentials()).acct, 'js-new');
      const newest = async reader => (await reader.timelines.public.list({ limit: 1 }))[0].id;
      assert.equal(await newest(v1), insult.id);
      const hello = await v1.statuses.create({ status: 'Hello' });

      await v1.reports.create({ accountId: insult.account.id, statusIds: [insult.id], ruleIds: [rules[1].id], comment: 'Again' });
      assert.ok((await v1.accounts.$select(insult.account.id).block()).blocking);
      assert.equal(await newest(rude.v1), insult.id);
      assert.equal(await newest(head.v1), hello.id);
      const [{ account, report }] = await head.v1.notifications.list({ types: ['admin.report'] });
      assert.deepEqual(
        [account.acct, report.targetAccount.acct, report.comment, report.statusIds],
        ['js-new', 'js-rude', 'Breaks rule 2.\\nAgain', [insult.id]]);
      console.log('done');
      """;

  @Test
  default void aCommandLineServesAMemberUntilTheSuspension(@TempDir Path folder) throws Throwable {
    newUser("toot-member");
    newUser("toot-rude");
    whileClosed(() -> {
      String member = signInToot("toot-member", 1, folder);
      String rude = signInToot("toot-rude", 2, folder);
      assertThat(Apps.run(rude + "instance --disable-https " + hosts().web(3), folder))
          .contains("Class 3b", "2. No insults");
      Apps.run(member + "follow toot-rude", folder);
      Apps.run(rude + "post 'Only for members'", folder);
      assertThat(Apps.run(member + "timeline --once", folder)).contains("Only for members");
      Apps.run(member + "block toot-rude", folder);
      assertThat(refusal(rude + "whois toot-member", folder)).contains("Account not found");

      operate("PUT /v1/users/toot-rude/standing", "{\"standing\": \"SUSPENDED\"}");
      assertThat(refusal(rude + "timeline --once --public", folder))
          .contains("only members can read here");
    });
  }

  @Test
  default void aLibraryAsksToJoinAndWaits(@TempDir Path folder) throws Throwable {
    Apps.assumeMastodonPy(folder);
    newAdministrator("py-head");
    whileClosed(() -> assertDone(List.of(PYTHON, "-c", SIGN_IN + APPROVAL), folder));
  }

  @Test
  default void aWebAppJoinsByALinkBlocksAndReports(@TempDir Path folder) throws Throwable {
    newAdministrator("js-head");
    newUser("js-rude");
    Matcher code = Pattern.compile("/invite/(\\w+)").matcher(operate("POST /v1/invitations", "{}"));
    assertThat(code.find()).isTrue();
    List<String> program = Apps.masto(INVITATION.replace("CODE", code.group(1)), folder);
    whileClosed(() -> assertDone(program, folder));
  }

  /** Runs a command that must fail, and returns what it says. */
  private static String refusal(String command, Path folder) throws Exception {
    return Apps.run("! " + command + " 2>&1", folder);
  }

  /** Opens the community again afterwards, because other scenarios share the hosts. */
  private void whileClosed(Executable scenario) throws Throwable {
    operate("PATCH /v1/community", CLOSED);
    try {
      scenario.execute();
    } finally {
      operate("PATCH /v1/community", OPEN);
    }
  }

  private void newAdministrator(String name) throws Exception {
    newUser(name);
    operate("PUT /v1/users/%s/standing".formatted(name), "{\"standing\": \"ADMINISTRATOR\"}");
  }

  /** Sends a request as the operator of host 1, and returns the answer. */
  private String operate(String route, String body) throws IOException, InterruptedException {
    String[] words = route.split(" ");
    String key = OperatorKey.read(HostFolder.of(hosts().data(1), 1)).key();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + hosts().web(1) + words[1]))
            .header("authorization", "Operator " + key)
            .method(words[0], BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> answer = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return answer.body();
  }
}
