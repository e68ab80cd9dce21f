package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Conversations in timelines, a post's menu and links, and its thread. */
@Tag("system")
class ReadingIT extends SingleHost {
  private static final String LONG_URL =
      "https://example.org/2026/minutes-of-the-annual-meeting-of-the-rowing-club?page=2&print=true";

  private static String article(String index) {
    return "main [data-post='%s']".formatted(index);
  }

  private String say(String author, String text) throws Exception {
    return post(author, "'text': '%s'".formatted(text));
  }

  private String reply(String author, String text, String parent) throws Exception {
    return post(author, "'text': '%s', 'replyTo': '%s'".formatted(text, parent));
  }

  private static void follow(Phone phone, String... names) {
    for (String name : names) {
      phone.call("PUT", "/v1/users/%s/followees/%s".formatted(phone.username(), name), "{}");
    }
  }

  /** The second round plays a browser that cannot cancel a navigation. */
  private static void closeADialogWithBack(Phone phone) {
    Object address = phone.reader().run("return location.href");
    phone.write("A draft");
    String uncancelable =
        "Object.defineProperty(NavigateEvent.prototype, 'cancelable', { value: false });";
    for (String setup : List.of("", uncancelable)) {
      phone.reader().run(setup + "history.back()");
      phone.until("!document.querySelector('dialog') && location.href === arguments[0]", address);
      phone.act("write").until("document.querySelector('dialog [name=text]')?.value === 'A draft'");
    }
    phone.act("close").lacks("dialog");
  }

  private static List<String> positions(Phone phone) {
    return phone.strings(
        """
        [...document.querySelectorAll('main [data-post]')]
            .map(post => `${post.dataset.post} ${Math.round(post.getBoundingClientRect().top)}`)
        """);
  }

  @Test
  void homeJoinsRepliesToTheirParentsAndShowsEachPostOnce() throws Exception {
    createUsers("anna", "ben");
    Phone carla = member("carla");
    Reader reader = carla.reader();
    follow(carla, "anna", "ben");
    String boosted = say("anna", "The boathouse is open");
    String question = say("anna", "Who rows on Sunday?");
    for (int i = 0; i < 30; i++) {
      say("anna", "Lap " + i);
    }
    operate("PUT", "/v1/users/ben/reactions/boost/" + boosted, "{}");
    String last = say("ben", "Which boat?");
    for (int i = 1; i <= 6; i++) {
      last = reply(i % 2 == 0 ? "ben" : "anna", "Boat " + i, last);
    }
    String answer = reply("ben", "I do", question);

    carla.load("/").has(article(answer)).has("#connection[data-state=live]").has(article(boosted));
    assertThat(reader.shown())
        .startsWith("Who rows on Sunday?", "I do", "Which boat?", "Boat 5", "Boat 6");
    assertThat(carla.requests()).noneMatch(request -> request.contains("/v1/posts/"));
    assertThat(reader.readAll()).containsOnlyOnce("The boathouse is open", "Who rows on Sunday?");
    reader.run("scrollTo(0, 0)");
    carla.shows(".omitted", "Show 4 more replies").checkBothWidths("conversations");

    List<String> before = positions(carla);
    reply("anna", "The four, then", last);
    carla.has("[data-new-posts='1']");
    assertThat(positions(carla)).containsAll(before);
    carla.tap("[data-new-posts]");
    assertThat(reader.shown())
        .startsWith("Which boat?", "Boat 6", "The four, then", "Who rows on Sunday?", "I do");

    carla.tap(article(answer) + " [data-action=reply]");
    carla.fill("[data-answer] [name=text]", "Me too").act("answer");
    carla.has(article(answer) + " + [data-author=carla]");
    reader.awaitFocus(article(answer) + " [data-action=reply]");

    reader.run("document.querySelector(arguments[0]).scrollIntoView()", article(answer));
    carla.until("history.state.place?.post === arguments[0]", reader.place());
    String place = reader.place();
    reader.reload();
    reader.awaitPlace(place);
    assertThat(reader.readAll()).containsOnlyOnce("The boathouse is open", "Lap 0", "Lap 29");
  }

  @Test
  void aPostHasShortLinksAMenuAndAThread() throws Exception {
    createUsers("dora", "emil");
    Phone finn = member("finn");
    follow(finn, "dora", "emil");
    finn.call("POST", "/v1/groups", "{'user': 'finn', 'group': 'crew'}");
    String inGroup =
        "{'post': {'author': 'finn', 'text': '%s', 'requestId': '%1$s', 'replyTo': '%s'}}";
    Object plan =
        finn.call("POST", "/v1/groups/crew/posts", inGroup.formatted("Plan", 0)).get("index");
    finn.call("POST", "/v1/groups/crew/posts", inGroup.formatted("Details", plan));
    String noise = say("emil", "Buy oars from shop@example.org");
    String links = say("dora", "See " + LONG_URL + " and www.example.org.");
    String thanks = reply("emil", "Thanks", links);

    finn.load("/public").has(article(links) + " + .below-parent[data-author=emil]");
    finn.load("/groups/crew").has(".continued + .below-parent");
    finn.open("/").has(article(links) + " [href='https://www.example.org']");
    finn.has(article(noise) + " [href='mailto:shop@example.org']");
    List<String> likeColumns =
        finn.strings(
            """
            [...document.querySelectorAll('main [data-action=like]')]
                .map(button => button.getBoundingClientRect().left)
            """);
    assertThat(likeColumns).hasSize(5).containsOnly(likeColumns.get(0));
    assertThat(
            finn.reader()
                .run(
                    """
                    const link = document.querySelector('.shortened');
                    getSelection().selectAllChildren(link);
                    const copied = String(getSelection());
                    getSelection().removeAllRanges();
                    return link.getClientRects().length < 3 ? copied : 'more than two lines';
                    """))
        .isEqualTo(LONG_URL);

    finn.reader().run("addEventListener('copy', event => window.copied = event.target.value)");
    finn.tap(article(links) + " .action-menu > button").checkBothWidths("post-menu");
    finn.reader().click(article(links) + " [data-action=copy-link]"); // copying needs a real click
    finn.says("#said", "Link copied");
    finn.until("copied === location.origin + arguments[0]", "/@dora/" + links);

    finn.tap(article(links) + " .when").has(".large").has(article(thanks));
    finn.until("!/:\\d\\d:\\d\\d/.test(document.querySelector('.facts time').textContent)");
    finn.checkBothWidths("thread");
    finn.act("mute-thread").shows("#said", "You won’t get notifications from this thread.");
    finn.tap(".reply-box").reader().awaitFocus("[data-answer] [name=text]");
    finn.fill("[data-answer] [name=text]", "Read it")
        .act("answer")
        .has(".replies [data-author=finn]");
    closeADialogWithBack(finn);
    finn.act("back").has(article(noise));

    finn.tap(article(noise) + " [data-action=mute-author]").lacks("main [data-author=emil]");
    finn.tap(article(links) + " [data-action=block-author]").confirm();
    finn.lacks("main [data-author=dora]");
    finn.call("POST", "/v1/groups/crew/posts", inGroup.formatted("Alive", 0));
    finn.shows("main", "Alive");
  }
}
