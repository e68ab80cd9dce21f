package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import parley.acceptance.cluster.LocalCluster;

/** People run a closed community on the page, by keyboard alone. */
interface Communities extends Operated {
  String PASSWORD = "a good password";
  String CONFIRM = "dialog [data-action=confirm]";
  String RESULT = "dialog [name=result]";
  String INSULT = "You are all fools";
  String ANSWER = "The fool is you";

  /** Lets the next sign-up reach its host, and loses the answer. */
  String LOSE_ANSWER =
      """
      const send = fetch;
      window.fetch = async (address, request) => {
        const answer = await send(address, request);
        if (request.method === 'POST' && address.endsWith('/v1/users')) {
          window.fetch = send;
          throw new TypeError('the answer is lost');
        }
        return answer;
      };
      """;

  /** Lets the view of notifications get the community's rules later than its list. */
  String DELAY_RULES =
      """
      if (location.pathname === '/notifications') {
        const send = fetch;
        let release;
        const listed = new Promise(resolve => (release = resolve));
        window.fetch = async (address, request) => {
          const answer = await send(address, request);
          if (address.includes('/notifications')) setTimeout(release, 1000);
          if (address.endsWith('/v1/community')) await listed;
          return answer;
        };
      }
      """;

  @Test
  @Tag("operations")
  default void peopleJoinAClosedCommunityAndOneIsReportedAndSuspended() throws Exception {
    try (Reader teacher = Reader.open(hosts().web(1), PATIENCE);
        Reader dora = Reader.open(hosts().web(2), PATIENCE);
        Reader carol = Reader.open(hosts().web(3), PATIENCE)) {
      operate("POST", "/v1/users", "{'name': 'oldtimer'}");
      operate("POST", "/v1/users", "{'name': 'teacher', 'password': '" + PASSWORD + "'}");
      operate("PUT", "/v1/users/teacher/standing", "{'standing': 'ADMINISTRATOR'}");
      try {
        teacher.goTo("/login");
        enter(teacher, "teacher");
        teacher.await("[data-composer]");
        teacher.awaitShown("Everyone can read this.");

        closeCommunity(teacher);
        joinByLink(teacher, dora);
        askToJoin(teacher, carol);
        reportAndBlock(dora, carol);
        reportHiddenPerson(teacher, carol);
        deletePost(teacher, carol);
        suspend(teacher, carol);
        givePassword(teacher, carol);
        reportWithRuleAndBlock(teacher, carol);
        joinWhileWaitingAndLeaveAReport(teacher, dora);
      } finally {
        openAgain();
      }
    }
  }

  private void closeCommunity(Reader teacher) {
    teacher.goTo("/community?show=settings");
    teacher.fill("[data-settings=description] [name=name]", "Class 3b" + Keys.ENTER);
    teacher.awaitShown("Class 3b");
    teacher.fill("[aria-label='Rule 1']", "No insults" + Keys.ENTER);
    teacher.await("[aria-label='Rule 1'][value='No insults']");
    teacher.goTo("/community?show=settings");
    teacher.fill("[name=readers]", Keys.ARROW_DOWN.toString());
    teacher.fill("[name=joiners]", Keys.ARROW_DOWN.toString() + Keys.ENTER);
    teacher.awaitShown("no password, and can’t sign in any more");
    assertThat(teacher.await("dialog [data-staying]").getText()).contains("teacher");
    teacher.choose(CONFIRM);
    teacher.awaitShown("only an operator can do it");
    assertThat(teacher.run("return document.title")).isEqualTo("Settings · Class 3b");
    awaitStatusForStrangers(401);
  }

  /** The link is for one person, so the repeated sign-up is refused as not invited. */
  private static void joinByLink(Reader teacher, Reader dora) {
    dora.goTo("/@teacher");
    dora.awaitShown("Only members of Class 3b can read this.");
    dora.awaitShown("No insults");
    assertThat(
            dora.run(
"""
return performance.getEntriesByType('resource')
    .filter(one => one.responseStatus >= 400 || one.name.endsWith('/post.js')).map(one => one.name);
"""))
        .as("a stranger's needless requests")
        .isEqualTo(List.of());

    teacher.goTo("/community?show=links");
    teacher.choose("main form button");
    String link = takeLink(teacher);
    dora.goTo(link.substring(0, link.length() - 1));
    dora.awaitShown("Check that it is complete");
    dora.goTo(link.replace("/invite/", "/INVITE/") + ")./");
    dora.awaitShown("teacher invites you to join.");
    dora.run(LOSE_ANSWER);
    signUp(dora, "dora");
    awaitWelcome(dora);
    assertThat(dora.await("#navigation").getText())
        .contains("Everyone")
        .doesNotContain("Public", "Cluster");
    dora.goTo("/@teacher");
    dora.await("[data-follow=teacher][data-following=true]");
    dora.goTo(link);
    dora.awaitShown("This link has already been used.");
  }

  private static void askToJoin(Reader teacher, Reader carol) {
    carol.goTo("/signup");
    carol.fill("[name=displayName]", "carol" + Keys.TAB + "carol" + Keys.TAB + PASSWORD);
    carol.fill("[name=joinReason]", "I sit next to Dora" + Keys.TAB + Keys.ENTER);
    carol.awaitShown("An administrator will look at your request.");

    teacher.await("#navigation [data-to-decide='1']");
    teacher.goTo("/notifications");
    teacher.choose("[data-kind=WAITS] a");
    teacher.awaitShown("I sit next to Dora");
    teacher.await(".views .number:not(:empty)");
    teacher.choose("[data-user=carol] [data-action=approve]");
    teacher.await("#navigation [data-to-decide='0']");

    awaitWelcome(carol);
    carol.choose("#navigation [href='/']");
    carol.fill("[data-composer] textarea", INSULT + Keys.chord(Keys.CONTROL, Keys.ENTER));
    carol.awaitRead(List.of(INSULT));
    assertThat(carol.await("[data-audience]").getText())
        .matches("Everyone here can read this \\(\\d+ members\\).");
  }

  private static void reportAndBlock(Reader dora, Reader carol) {
    dora.goTo("/@carol");
    dora.await("body.administered");
    dora.choose("[data-action=report]");
    dora.fill("dialog textarea", "That hurts");
    dora.choose(CONFIRM);
    dora.awaitFocus(Reader.menuOf("[data-action=report]"));
    dora.runAsync(
        """
        const body = { people: ['carol'], text: arguments[0], requestId: '1' };
        await (await import('/transport/call.js')).call('POST', '/v1/users/dora/messages', { body });
        """,
        ANSWER);

    dora.goTo("/@carol");
    dora.choose("[data-block=carol]");
    dora.choose(CONFIRM);
    dora.awaitShown("You’ve blocked carol.");
    dora.goTo("/settings?show=blocked");
    dora.await("[aria-label='Blocked people'] [data-block=carol]");
    carol.goTo("/@dora");
    carol.awaitShown("Page not found");
  }

  /** Dora blocks Carol, who finds neither her profile nor her messages. */
  private static void reportHiddenPerson(Reader teacher, Reader carol) {
    carol.goTo("/settings?show=blocked");
    carol.await("body.administered");
    carol.choose("[data-action=report-someone]");
    carol.fill("dialog [name=about]", "@dora");
    carol.fill("dialog [name=messages]", " ");
    carol.choose(CONFIRM);
    carol.awaitFocus("[data-action=report-someone]");

    teacher.goTo("/community?show=decide");
    teacher.awaitShown("carol reported dora");
    teacher.awaitShown(ANSWER);
    teacher.choose("[data-action=close-report]");
    teacher.choose(CONFIRM);
    teacher.awaitShown("Choose a result.");
    teacher.fill(RESULT, " ");
    teacher.choose(CONFIRM);
    teacher.await("#navigation [data-to-decide='1']");
  }

  private static void deletePost(Reader teacher, Reader carol) {
    teacher.goTo("/community?show=decide");
    teacher.awaitShown("dora reported carol");
    teacher.awaitShown("That hurts");
    teacher.choose("[data-action=remove-post]");
    teacher.fill("dialog select", Keys.ARROW_DOWN.toString());
    teacher.choose(CONFIRM);
    teacher.awaitFocus("blockquote .outcome");
    carol.prepare(DELAY_RULES);
    carol.goTo("/notifications");
    carol.awaitShown("deleted one of your posts because of rule 1: “No insults”");
  }

  private void suspend(Reader teacher, Reader carol) throws Exception {
    operate("POST", "/v1/invitations", "{'people': 30}");
    teacher.awaitShown(INSULT); // the report has a copy
    teacher.choose("[data-manage=carol]");
    teacher.choose("dialog .destructive [data-action=suspend]");
    teacher.fill("dialog select", Keys.ARROW_DOWN.toString());
    teacher.awaitShown("1 link for 30 people");
    teacher.fill("dialog [type=checkbox]", " ");
    teacher.choose(CONFIRM);
    teacher.awaitFocus("[data-manage=carol]");
    teacher.choose("[data-action=close-report]");
    teacher.choose(CONFIRM);
    teacher.await("#navigation [data-to-decide='0']");
    teacher.goTo("/community?show=links");
    teacher.awaitShown("1 of 1 used · ended");
    assertThat(teacher.run("return document.querySelector('[data-action=withdraw]')")).isNull();
    teacher.goTo("/community?show=log");
    teacher.awaitShown("teacher suspended carol");
    teacher.awaitShown("teacher closed a report about carol and took action");

    carol.await("body.outside [name=name][value=carol]");
    assertThat(carol.run("return document.body.innerText").toString()).doesNotContain("deleted");
    carol.fill("[name=password]", PASSWORD + Keys.ENTER);
    carol.awaitShown("suspended because of rule 1: “No insults”");
  }

  private static void givePassword(Reader teacher, Reader oldtimer) {
    teacher.goTo("/community?show=members&q=oldtimer");
    teacher.choose("[data-manage=oldtimer]");
    teacher.choose("dialog [data-action=password-link]");
    teacher.choose(CONFIRM);
    oldtimer.goTo(takeLink(teacher));
    oldtimer.fill("[name=newPassword]", PASSWORD + Keys.ENTER);
    oldtimer.await("[data-composer]");
  }

  private static void reportWithRuleAndBlock(Reader teacher, Reader oldtimer) {
    oldtimer.goTo("/@dora");
    oldtimer.await("body.administered");
    oldtimer.click("[data-report=dora]");
    oldtimer.await("dialog [name=rule-1]").click();
    oldtimer.await("dialog [data-action=also-block]").click();
    oldtimer.choose(CONFIRM);
    oldtimer.awaitShown("You’ve blocked dora.");

    teacher.goTo("/community?show=decide");
    teacher.awaitShown("Rule 1: “No insults”");
    teacher.await("[data-action=close-report]").click();
    teacher.await("dialog [data-action=no-action]").click();
    teacher.choose(CONFIRM);
    teacher.awaitFocus("[data-report] .outcome");
    oldtimer.goTo("/notifications");
    oldtimer.awaitShown("Your report about dora was reviewed. The administrators took no action.");
  }

  private void joinWhileWaitingAndLeaveAReport(Reader teacher, Reader finn) throws Exception {
    finn.run("localStorage.clear()");
    finn.goTo("/signup");
    signUp(finn, "finn");
    finn.awaitShown("An administrator will look at your request.");
    teacher.goTo("/community?show=links");
    teacher.choose("main form button");
    finn.goTo(takeLink(teacher));
    finn.choose("main form button");
    awaitWelcome(finn);

    operate("POST", "/v1/reports", "{'user': 'dora', 'about': 'finn', 'text': 'He is rude'}");
    operate("DELETE", "/v1/users/finn", "");
    teacher.goTo("/community?show=decide");
    teacher.awaitShown("He is rude");
    teacher.awaitShown("account deleted");
    teacher.choose("[data-action=close-report]");
    teacher.fill(RESULT, " ");
    teacher.choose(CONFIRM);
    teacher.await("#navigation [data-to-decide='0']");
  }

  private static void awaitWelcome(Reader member) {
    member.awaitShown("Welcome to Class 3b!");
    assertThat(member.run("return location.pathname")).isEqualTo("/welcome");
  }

  private static void signUp(Reader reader, String name) {
    reader.fill("main [name=displayName]", name);
    enter(reader, name);
  }

  /** Fills in username and password, and sends the form. */
  private static void enter(Reader reader, String name) {
    reader.fill("main [name=name]", name + Keys.TAB + PASSWORD + Keys.ENTER);
  }

  /** Returns the path of the link that a dialog shows. The dialog warns before the link is lost. */
  private static String takeLink(Reader administrator) {
    String link = administrator.await("dialog .links").getDomProperty("value");
    administrator.choose("dialog [data-action=close]");
    administrator.awaitShown("Discard this link?");
    administrator.choose(CONFIRM);
    return URI.create(link).getPath();
  }

  /** Leaves the hosts as the other scenarios expect them. */
  private void openAgain() throws Exception {
    operate("PUT", "/v1/users/teacher/standing", "{'standing': 'MEMBER'}");
    operate(
        "PATCH",
        "/v1/community",
        "{'readers': 'EVERYBODY', 'joiners': 'EVERYBODY', 'name': '', 'rules': {}}");
    awaitStatusForStrangers(200);
  }

  /**
   * Waits until all frontends know who can read. Each learns it from the timeline, in its own time.
   */
  private void awaitStatusForStrangers(int status) {
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      HttpRequest.Builder users = request(host, "/v1/users");
      PATIENCE.await(
          "strangers get " + status + " at host " + host, () -> send(users).statusCode() == status);
    }
  }
}
