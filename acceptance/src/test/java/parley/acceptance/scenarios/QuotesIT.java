package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Quotes on the page; the limits of quotes, replies and messages; the logo and the notices. */
@Tag("system")
class QuotesIT extends SingleHost {
  private static final String DRAFT = "dialog .draft-quote .quote";

  /** A synthetic paste event inserts no text. */
  private static final String PASTE =
      """
      const field = document.querySelector('dialog [name=text]');
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', location.origin + arguments[0]);
      field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
      field.value += location.origin + arguments[0];
      """;

  private static String article(String index) {
    return "[data-post='%s'] ".formatted(index);
  }

  private Phone administrator(String name) throws Exception {
    Phone phone = member(name);
    operate("PUT", "/v1/users/" + name + "/standing", "{'standing': 'ADMINISTRATOR'}");
    return phone;
  }

  @AfterEach
  void restoreSettings() throws Exception {
    operate(
        "PATCH",
        "/v1/community",
        "{'readers': 'EVERYBODY', 'joiners': 'EVERYBODY', 'messages': 'ALLOWED'}");
    operate("PATCH", "/v1/community/notices", "{'privacy': '', 'legal': ''}");
    operate("PUT", "/v1/community/logo", "{}");
  }

  @Test
  void aMemberQuotesAndDetaches() throws Exception {
    createUsers("bob", "carol");
    String tea = post("bob", "'text': 'Green tea needs water at 80 °C, and two minutes at most.'");
    String coffee = post("bob", "'text': 'Coffee is overrated.'");
    Phone ann = member("ann");
    ann.call("PUT", "/v1/users/ann/followees/bob", "{}");

    ann.open("/@bob/" + tea).act("toggle-boost").has("[data-action=boost][aria-pressed=true]");
    ann.act("boost").says(".boost-menu", "Undo boost").checkBothWidths("boost-menu");
    ann.reader().press("b");
    ann.has("[data-action=boost][aria-pressed=false]");
    ann.tap(".boost-menu [data-action=quote]").shows(DRAFT, "Green tea");
    ann.fill("dialog [name=text]", "This changed my mornings.")
        .lacks(".quote-note")
        .checkBothWidths("quote-draft");
    ann.load("/").act("write").shows(DRAFT, "Green tea").act("post").lacks("dialog");
    ann.shows(".post[data-post] .quote[data-state=SHOWN]", "Green tea");

    ann.write("Disagree. ").lacks(DRAFT).reader().run(PASTE, "/@bob/" + coffee);
    ann.shows(DRAFT, "Coffee")
        .until("document.querySelector('dialog [name=text]').value === 'Disagree. '");
    ann.act("remove-quote")
        .lacks(DRAFT)
        .until("/^Disagree. http.*bob/.test(document.querySelector('dialog [name=text]').value)");
    ann.fill("dialog [name=text]", "").act("close");

    operate("PUT", "/v1/users/bob/posts/" + tea, "{'text': 'Green tea needs water at 70 °C.'}");
    ann.shows(".post .quote", "70 °C").tap(".post .quote .text").shows(".large .facts", "1 quote");
    ann.tap(".facts a[href$=quotes]").shows("main .post", "my mornings").checkDocument("quotes");
    String own = ann.strings("[document.querySelector('main [data-post]').dataset.post]").get(0);

    String reaction = post("carol", "'text': 'Mine too!', 'quoteOf': '%s'".formatted(own));
    ann.open("/notifications").shows(article(reaction) + ".why", "quoted your post");
    ann.shows(article(reaction) + ".quote", "Quotes another post")
        .checkBothWidths("quote-notification");
    ann.act("detach").confirm().has(article(reaction) + ".quote[data-state=DETACHED]");

    ann.open("/").shows(article(own) + ".quote", "70 °C");
    operate("DELETE", "/v1/users/bob/posts/" + tea, "");
    ann.shows(article(own) + ".quote", "This post isn’t available.");
    ann.load("/public").has(".quote", 2);
    ann.checkBothWidths("quote-placeholders");
    ann.load("/posts/" + coffee).shows(".large", "Coffee is overrated.");
  }

  @Test
  void anAuthorLimitsAThreadAndAModeratorClosesIt() throws Exception {
    Phone dora = member("dora");
    Phone head = administrator("head");
    dora.open("/settings?show=privacy")
        .has("[name=quotePolicy]")
        .reader()
        .click("[name=quotePolicy] [value=FOLLOWERS]");
    dora.shows("#said", "Saved").checkDocument("privacy-settings");
    dora.write("The trip is on Friday.").act("choose-policy");
    dora.tap("[name=replyPolicy][value=NOBODY]")
        .checkDocument("policy-dialog")
        .act("confirm")
        .lacks("[data-policy]");
    dora.load("/").act("write").shows("dialog .limited", "Replies limited").act("post");
    String index =
        dora.reader().await("[data-author=dora]:has(.policy-mark)").getDomAttribute("data-post");
    String thread = "/@dora/" + index;

    head.load("/@dora")
        .act("reply")
        .shows("#said", "Only the thread’s author")
        .lacks("[data-answer]");
    head.act("quote")
        .shows("#said", "Only the author’s followers")
        .lacks("dialog")
        .checkDocument("policy-mark");
    dora.open(thread).has(".thread-rule").act("change-policy").has("[value=FOLLOWERS]:checked");
    dora.tap("[name=replyPolicy][value=EVERYBODY]").confirm().lacks(".thread-rule");
    head.act("reply")
        .fill("[data-answer] [name=text]", "Which Friday?")
        .act("answer")
        .shows("#said", "Posted");

    dora.tap(".reply-box").fill("[data-answer] [name=text]", "The next one.");
    head.open(thread).act("close-thread").has("dialog").checkDocument("close-thread").confirm();
    head.lacks(".reply-box")
        .tap(".replies [data-action=edit]")
        .shows("#said", "nobody can reply or edit")
        .lacks("[data-edit]");
    dora.act("answer").shows("[data-state=refused]", "has closed this thread");
    dora.has("[data-no-replies]").lacks(".thread-rule, #said:not(.unseen, :empty)");
    dora.checkDocument("closed-thread");
    head.shows(".thread-rule", "has closed this thread");
    head.act("close-thread").has(".reply-box");
    dora.load(thread)
        .tap("[data-state=refused] .problem button")
        .act("answer")
        .shows(".replies", "The next one.");
    head.open("/community?show=log")
        .shows("[data-deed=CLOSE_THREAD]", "closed a thread")
        .has("[data-deed=REOPEN_THREAD] a[href='/posts/" + index + "']");

    dora.write("Bring boots.")
        .act("choose-policy")
        .tap("[value=MENTIONED]")
        .act("confirm")
        .lacks("[data-policy]");
    dora.act("schedule").confirm().open("/scheduled").shows("main article", "Replies limited");
  }

  @Test
  void administratorsAndMembersLimitMessages() throws Exception {
    String text = "[data-message-form] [name=text]";
    Phone office = administrator("office");
    Phone emil = member("emil");
    operate("POST", "/v1/users", "{'name': 'finn', 'password': '%s'}".formatted(PASSWORD));
    office.load("/settings?show=privacy").tap("[name=limitNewTalks]").shows("#said", "Saved");
    emil.open("/messages/new?to=office").fill(text, "Hello?").act("send");
    emil.shows("[data-state=refused]", "can’t get your messages")
        .tap("[data-state=refused] button:last-child");
    emil.open("/messages/new?to=finn")
        .fill(text, "Football?")
        .act("send")
        .has(".talk")
        .fill(text, "At four.");

    String settings = "[data-settings=messages] ";
    office
        .load("/community?show=settings")
        .tap(settings + "[value=WITH_STAFF]")
        .tap(settings + ".primary");
    office.shows("#said", "Saved");
    String statesTheRuleOnce =
        "document.querySelector('main').innerText.match(/a member of staff/g)?.length === 1";
    emil.act("send")
        .shows("[data-state=refused]", "At four.")
        .shows(".happened", "You can’t write here")
        .until(statesTheRuleOnce)
        .lacks(text);
    emil.shows("[data-message]", "Football?").checkDocument("read-only-conversation");
    emil.tap("[data-state=refused] button")
        .has(text)
        .until("document.querySelector(arguments[0]).value === 'At four.'", text)
        .shows(".happened", "must include a member of staff");

    operate("PATCH", "/v1/community", "{'messages': 'OFF'}");
    emil.load("/messages")
        .shows("[data-message-rule]", "turned off")
        .has(".talk-row")
        .lacks(".talks .primary")
        .checkDocument("messages-off");
    emil.open("/messages/new").has(".new-talk [data-message-rule]").lacks(text);
    office.open("/community?show=log").shows("[data-deed]", "Messages are turned off");
  }

  @Test
  void aMemberHidesBoostsMutesAndLearnsTheLimitOfABlock() throws Exception {
    createUsers("ida", "jon");
    operate("PATCH", "/v1/community", "{'messages': 'WITH_STAFF'}");
    String own = post("ida", "'text': 'My own words'");
    String boosted = post("jon", "'text': 'Pass it on'");
    operate("PUT", "/v1/users/ida/reactions/BOOST/" + boosted, "{}");
    Phone hana = member("hana");
    hana.call("PUT", "/v1/users/hana/followees/ida", "{}");
    hana.load("/").shows("main", "Pass it on");

    hana.open("/@ida").act("hide-boosts").shows("#said", "are hidden");
    hana.open("/").has(article(own)).lacks("[data-author=jon]");
    hana.load("/@ida").act("hide-boosts").shows("#said", "shown again");

    hana.act("mute-posts").shows("#said", "won’t see posts");
    post("ida", "'text': 'Still there, @hana?'");
    hana.open("/notifications").shows("main", "Still there");

    hana.open("/@ida").act("block").shows("dialog", "all messages in their conversations");
  }

  @Test
  void anAdministratorLearnsWhyAReportedPostDoesNotOpen() throws Exception {
    Phone kim = member("kim");
    Phone leo = member("leo");
    kim.call("POST", "/v1/groups", "{'user': 'kim', 'group': 'choir', 'closed': true}");
    kim.call("PUT", "/v1/groups/choir/members/leo", "{'user': 'kim'}");
    Object post =
        leo.call("POST", "/api/v1/statuses", "{'status': '@choir You all sing flat'}").get("id");
    kim.call(
        "POST", "/v1/reports", "{'user': 'kim', 'about': 'leo', 'posts': [%s]}".formatted(post));

    administrator("warden")
        .load("/community?show=decide")
        .shows("[data-source]", "Only in choir")
        .shows("[data-source]", "you aren’t in its group. Managers: kim")
        .lacks("[data-report] footer a")
        .checkDocument("reported-group-post");
  }

  @Test
  void strangersSeeTheLogoAndTheNotices(@TempDir Path folder) throws Exception {
    String chooser = "[data-settings=logo] [type=file]";
    String logoHasLoaded = "document.querySelector('.logo')?.naturalWidth > 0";
    Path logo = folder.resolve("logo.png");
    ImageIO.write(new BufferedImage(300, 200, BufferedImage.TYPE_INT_RGB), "png", logo.toFile());
    Phone clerk =
        administrator("clerk").load("/community?show=settings").has("[data-settings=logo]");
    clerk.reader().type(chooser, Files.writeString(folder.resolve("text.png"), "text").toString());
    clerk.has("[data-settings=logo] .problem").reader().type(chooser, logo.toString());
    clerk.until(logoHasLoaded).checkDocument("logo-settings");
    clerk
        .tap("[href='/privacy?show=editor']")
        .fill("[name=privacy]", "<b>Ask the office.</b>")
        .act("insert-list");
    clerk
        .load("/privacy?show=editor")
        .has("[name=privacy]")
        .checkDocument("notice-editor")
        .submit()
        .has("[data-notice] .text");
    clerk
        .open("/legal?show=editor")
        .fill("[name=legal]", "Hill School")
        .submit()
        .has("[data-notice] .text");
    operate("PATCH", "/v1/community", "{'readers': 'MEMBERS', 'joiners': 'APPROVED'}");

    Phone gita = visitor("gita").load("/").until(logoHasLoaded).checkDocument("entrance-with-logo");
    assertThat(
            gita.strings(
                "[...document.querySelectorAll('.brand img, [rel$=icon]')].map(it => it.src ??"
                    + " it.href)"))
        .hasSize(3)
        .allMatch(address -> address.contains("/logo.png?v="));
    gita.tap("[href='/privacy']")
        .shows("[data-notice]", "<b>Ask the office.</b> This community stores:")
        .checkDocument("privacy-notice");
    gita.load("/terms-of-service").shows("[data-notice=legal]", "Hill School");
    gita.open("/signup")
        .fill("[name=displayName]", "Gita")
        .fill("[name=name]", "gita")
        .fill("[name=password]", "amber ladder 17 fjord")
        .submit();
    gita.shows("h1", "Waiting for approval")
        .tap("[href='/legal']")
        .shows("[data-notice]", "Hill School");
    gita.act("back").shows("h1", "Waiting for approval");

    Map<?, ?> app =
        clerk.call("POST", "/api/v1/apps", "{'client_name': 'App', 'redirect_uris': 'app://back'}");
    gita.load(
        "/oauth/authorize?response_type=code&redirect_uri=app://back&client_id="
            + app.get("client_id"));
    gita.until(logoHasLoaded).has(".notice-links a", 2).checkDocument("app-sign-in-with-logo");

    clerk
        .open("/community?show=settings")
        .act("remove-logo")
        .lacks(".logo")
        .until("document.querySelector('[rel=icon]').href.endsWith('.svg')");
    clerk.open("/community?show=log").shows("[data-deed]", "changed the privacy notice");
  }
}
