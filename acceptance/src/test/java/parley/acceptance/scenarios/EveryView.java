package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.json.Json;

/**
 * Each view that shows a post meets a deletion, an edit, a like, a mute and a block, by its reader
 * and by somebody else. Ann reads, Bob writes, and Cem boosts, quotes and likes.
 *
 * <p>The scheduler's timer is stopped. So Ann's own changes must show without it, and those of
 * others after one round, which the test begins. {@code idle.test.js} proves that a round comes
 * within 30 s. After a mute or a block, a reload must show the same as the open view.
 */
abstract class EveryView extends SingleHost {
  private static final Duration WAIT_MAX = Duration.ofSeconds(15);
  private static final String GROUP = "/v1/groups/choir";

  /** Bob manages this group, so he can announce there. */
  private static final String BOARD = "/v1/groups/board";

  private static final String STOP_TIMER =
      "const repeat = setInterval; setInterval = (act, ms) => ms === 1000 || repeat(act, ms);";

  /** The routes without a row, by the reason why they show no post. */
  private static final Map<String, List<String>> WITHOUT_POSTS =
      Map.of(
          "a form or a notice",
          List.of(
              "returningView",
              "signupView",
              "inviteView",
              "resetView",
              "noticeView",
              "settingsView",
              "setupView"),
          "a list of people, groups, hashtags or lists",
          List.of(
              "reactorsView",
              "requestsView",
              "peopleView",
              "groupsView",
              "followedTagsView",
              "listsView"),
          "texts that are not posts, or not yet",
          List.of("messagesView", "scheduledView", "draftsView"),
          "only the file of a post",
          List.of("documentView"),
          "only the sheets of posts, which upcoming.test.js changes",
          List.of("upcomingView"),
          "only the answers of a series",
          List.of("tableView"),
          "only the copy that a report keeps of a post",
          List.of("communityView"),
          "the hosts",
          List.of("clusterView"));

  private enum Trait {
    /** The view lists no post of Ann herself. */
    ONLY_BOB,
    /** It lists only her own, so she cannot mute or block the author. */
    ONLY_ANN,
    /** It keeps the posts of a muted author. */
    KEEPS_MUTED,
    /** It shows the post without buttons, so Ann acts in the thread and then goes back. */
    NO_BUTTONS,
    /** She does so although it has buttons. */
    BEHIND_BACK,
    /** She acts in a second tab. */
    SECOND_TAB
  }

  /** Writes {@link #subject} as an author, and returns the address of the view that shows it. */
  private interface Setup {
    String run(String author) throws Exception;
  }

  /** A place that shows a post: the elements that {@code part} selects in the view of a route. */
  private record Row(String name, String route, String part, Setup setup, Set<Trait> traits) {}

  private final HttpClient client = HttpClient.newHttpClient();
  private final Map<String, String> tokens = new HashMap<>();
  private final List<Row> rows = new ArrayList<>();

  /** The paths of the posts that the present scene has written. */
  private final List<String> written = new ArrayList<>();

  private Phone ann;
  private Row row;
  private int serial;

  /** The index of the post that the present scene is about. */
  private String subject;

  private String text;
  private String pictures;

  private void row(String name, String route, String part, Setup setup, Trait... traits) {
    rows.add(new Row(name, route, "main " + part, setup, Set.of(traits)));
  }

  private void listRows() {
    String home = ".list:not(.recent-posts *)";
    String feed = "[role=feed]";
    // Ann follows nobody yet.
    row("Recent posts", "homeView", ".recent-posts", by -> say(by, "/"), Trait.ONLY_BOB);
    row("first run", "firstRunView", ".recent-posts", by -> say(by, "/welcome"), Trait.ONLY_BOB);
    row("Home", "homeView", home, this::inHome);
    row("Home behind Back", "homeView", home, this::inHome, Trait.BEHIND_BACK);
    row("Home, a parent", "homeView", home, by -> then(say(by, "/"), answer("ann")));
    row("Home, a boost", "homeView", home, this::boosted);
    row(
        "Home, a manager’s announcement",
        "homeView",
        ".announcements",
        by -> announce(BOARD, "/"),
        Trait.ONLY_BOB,
        Trait.NO_BUTTONS);
    row(
        "announcements of a manager",
        "announcementsView",
        feed,
        by -> announce(BOARD, "/announcements"),
        Trait.ONLY_BOB);
    row("Public", "publicView", feed, by -> say(by, "/public"));
    row("Public, second tab", "publicView", feed, by -> say(by, "/public"), Trait.SECOND_TAB);
    row("profile", "profileView", feed, by -> say(by, "/@" + by), Trait.KEEPS_MUTED);
    row(
        "profile, pins",
        "profileView",
        ".pins",
        by -> pin(by, say(by, "/@" + by)),
        Trait.KEEPS_MUTED);
    row(
        "profile, replies",
        "profileView",
        feed,
        by -> then("/@" + by + "?show=replies", reply(by)),
        Trait.KEEPS_MUTED);
    row(
        "profile, media",
        "profileView",
        feed,
        by -> then("/@" + by + "?show=media", write(by, "", picture(by))),
        Trait.KEEPS_MUTED);
    row(
        "profile, likes",
        "profileView",
        feed,
        by -> then(say(by, "/@ann?show=likes"), react("ann", "like")),
        Trait.KEEPS_MUTED);
    row(
        "profile, bookmarks",
        "profileView",
        feed,
        by -> then(say(by, "/@ann?show=bookmarks"), react("ann", "bookmark")),
        Trait.KEEPS_MUTED);
    row("thread, above", "threadView", ".above", by -> say(by, "/posts/") + answer("cem"));
    row("thread", "threadView", ".above", by -> "/posts/" + write(by, "", ""), Trait.KEEPS_MUTED);
    row("thread, replies", "threadView", ".replies", by -> "/@cem/" + reply(by));
    row("quotes", "quotesView", feed, this::quoting);
    row("a quoted post", "profileView", ".quote", this::quoted, Trait.NO_BUTTONS);
    row("group", "groupView", feed, by -> inGroup(by, ""));
    row("group, pins", "groupView", ".pins", by -> pin("cem", inGroup(by, "")), Trait.KEEPS_MUTED);
    row(
        "group, media",
        "groupView",
        feed,
        by -> then("/groups/choir?show=media", write(by, GROUP, picture(by))));
    row("group, search", "groupView", feed, by -> inGroup(by, "?show=search&q=concert"));
    row("hashtag", "tagView", feed, by -> say(by, "/tags/music"));
    row("list", "listView", feed, this::inList, Trait.ONLY_BOB);
    row("search", "searchView", feed, by -> say(by, "/search?q=concert"));
    row(
        "search, second tab",
        "searchView",
        feed,
        by -> say(by, "/search?q=concert"),
        Trait.SECOND_TAB);
    row("a mention", "notificationsView", feed, this::mention, Trait.ONLY_BOB);
    row(
        "the excerpt of a like",
        "notificationsView",
        ".excerpt",
        by -> then(say(by, "/notifications"), react("cem", "like")),
        Trait.ONLY_ANN,
        Trait.NO_BUTTONS);
    row(
        "a notified announcement",
        "notificationsView",
        feed,
        by -> announce(BOARD, "/notifications"),
        Trait.ONLY_BOB);
    // Bob is an administrator from here on.
    row(
        "announcements of an administrator",
        "announcementsView",
        feed,
        by -> announce("", "/announcements"),
        Trait.ONLY_BOB,
        Trait.KEEPS_MUTED);
  }

  @Test
  void eachViewFollowsTheChangesOfItsReaderAndOfOthers() throws Exception {
    foundCommunity();
    listRows();
    List<?> routes =
        (List<?>)
            ann.reader()
                .runAsync("return (await import('/shell/routes.js')).ROUTES.map(it => it.name)");
    assertThat(routes.stream().map(String::valueOf))
        .as("each route needs a row, or a reason why it shows no post")
        .isSubsetOf(
            Stream.concat(
                    rows.stream().map(Row::route),
                    WITHOUT_POSTS.values().stream().flatMap(List::stream))
                .toList());

    SoftAssertions findings = new SoftAssertions();
    for (Row next : rows) {
      row = next;
      if (!has(Trait.ONLY_BOB)) {
        play(findings, "ann", this::changeOwnPost);
      }
      if (!has(Trait.ONLY_ANN)) {
        play(findings, "bob", this::changeBobsPost);
        if (playsMutesAndBlocks(row.name())) {
          play(findings, "bob", this::muteBob);
          play(findings, "bob", this::blockBob);
          play(findings, "bob", this::beBlocked);
        }
      }
    }
    findings.assertAll();
  }

  /** These scenes reload the page, which is slow. */
  abstract boolean playsMutesAndBlocks(String rowName);

  @Test
  void countsAndMarksFollowTheReadersActions() throws Exception {
    createUsers("emil");
    String index = post("emil", "'text': 'Who brings the tent?'");
    Phone dora = member("dora");
    dora.reader().prepare(STOP_TIMER);

    dora.load("/@emil").shows(".profile", "0 followers").tap("[data-follow=emil]");
    dora.has("[data-following=true]").shows(".profile", "1 follower");

    dora.open("/@emil/" + index).act("quote").fill("dialog [name=text]", "I do").act("post");
    dora.shows(".facts", "1 quote").lacks("dialog");

    dora.open("/@dora").shows(".profile", "1 post.").act("remove").confirm();
    dora.shows(".profile", "0 posts.");

    dora.open("/@emil").act("mute").has(".profile [data-muted]");
    dora.tap("main article .action-menu > button").shows("[data-action=mute-author]", "Unmute");
    dora.load("/@emil/" + index).tap("main article .action-menu > button");
    dora.shows("[data-action=mute-author]", "Unmute");
  }

  @Test
  void repliesAndMentionsLeaveOtherNotificationsUnread() throws Exception {
    createUsers("gus");
    Phone fay = member("fay");
    Object own =
        fay.call("POST", "/v1/users/fay/posts", "{'text': 'Tea?', 'requestId': '1'}").get("index");
    fay.load("/notifications?show=replies").has("#connection[data-state=live]").has(".nothing");

    post("gus", "'text': 'Early @fay'");
    operate("PUT", "/v1/users/gus/reactions/like/" + own, "{}");
    operate("PUT", "/v1/users/gus/followees/fay", "{}");
    post("gus", "'text': 'Late @fay'");
    fay.tap("[data-new-posts='4']").shows("main article", "Late").until("phone.isIdle()");

    // One position stands for all kinds, so the mention after the like stays unread, too.
    fay.has("[data-unread='3']").open("/notifications").has("main article.new", 3);
    fay.has(".new[data-kind=LIKED]").has(".new[data-kind=FOLLOWED]");
  }

  // ------------------------------------------------------------ scenes

  private interface Scene {
    void run() throws Exception;
  }

  /** Opens the row's view with a new post, plays a scene, and removes what that has left. */
  private void play(SoftAssertions findings, String author, Scene scene) throws Exception {
    try {
      String route = open(row.setup().run(author));
      assertThat(route).as("the route of " + row.name()).isEqualTo(row.route());
      expect("the post is written", true);
      scene.run();
    } catch (AssertionError e) {
      findings.fail(e.getMessage());
      ann.load("/people");
    }
    for (String path : written) {
      request(path.split("/")[3], "DELETE", path, "");
    }
    written.clear();
  }

  private void changeOwnPost() throws Exception {
    likeAsCem();
    text = "Moved concert " + serial;
    asAnn(() -> {
      ann.tap(button("edit")).fill("[data-edit] [name=text]", text + " #music").act("save");
      ann.lacks("[data-edit]");
    });
    expect("Ann edits it", true);
    asAnn(() -> ann.tap(button("remove")).confirm());
    expect("Ann deletes it", false);
  }

  private void changeBobsPost() throws Exception {
    likeAsCem();
    String path = "/v1/users/bob/posts/" + subject;
    text = "Moved concert " + serial;
    as("bob", "PUT", "/v1/users/bob/muted/ann", "{}");
    as("bob", "PUT", path, "{'text': '%s #music @ann'%s}".formatted(text, pictures));
    beginRound();
    expect("Bob mutes Ann, and edits it", true);
    as("bob", "DELETE", "/v1/users/bob/muted/ann", "");
    if (!has(Trait.NO_BUTTONS)) {
      boolean wasLiked = row.name().equals("profile, likes");
      asAnn(() -> ann.tap(button("like")).until("phone.isIdle()"));
      expectLikes("Ann taps Like", wasLiked ? 1 : 2);
    }
    as("bob", "DELETE", path, "");
    beginRound();
    expect("Bob deletes it", false);
  }

  private void likeAsCem() throws Exception {
    if (!has(Trait.NO_BUTTONS)) {
      react("cem", "like");
      beginRound();
      expectLikes("Cem likes it", row.name().equals("profile, likes") ? 2 : 1);
    }
  }

  private void muteBob() throws Exception {
    try {
      asAnn(() -> ann.tap(button("mute-author")).until("phone.isIdle()"));
      expectAlsoAfterReload("Ann mutes Bob", has(Trait.KEEPS_MUTED));
    } finally {
      inPage("await (await import('/store/people.js')).setMuted('bob', false)");
    }
  }

  private void blockBob() throws Exception {
    try {
      asAnn(() -> ann.tap(button("block-author")).confirm());
      expectAlsoAfterReload("Ann blocks Bob", false);
    } finally {
      inPage("await (await import('/store/people.js')).setBlocked('bob', false)");
    }
  }

  private void beBlocked() throws Exception {
    try {
      as("bob", "PUT", "/v1/users/bob/blocked/ann", "{}");
      beginRound();
      expectAlsoAfterReload("Bob blocks Ann", false);
    } finally {
      as("bob", "DELETE", "/v1/users/bob/blocked/ann", "");
    }
  }

  // ------------------------------------------------------------ the page

  private boolean has(Trait trait) {
    return row.traits().contains(trait);
  }

  private void inPage(String script) {
    assertThat(ann.reader().runAsync(script)).isNull();
  }

  private void beginRound() {
    inPage("(await import('/store/scheduler.js')).beginRound()");
  }

  /** Creates a view anew, and returns the name of its route. */
  private String open(String address) {
    return (String)
        ann.reader()
            .runAsync(
                """
                history.pushState({}, '', arguments[0]);
                (await import('/base/events.js')).tell('redraw');
                return (await import('/shell/routes.js')).routeOf(new URL(location)).route.name;
                """,
                address);
  }

  private String button(String action) {
    return "main [data-reactions='%s'] [data-action=%s]".formatted(subject, action);
  }

  /** Lets Ann act where the row wants it, and returns to the row's view. */
  private void asAnn(Runnable action) {
    String thread = "/posts/" + subject;
    if (has(Trait.SECOND_TAB)) {
      ann.reader().inSecondTab("/livez", () -> actInNewTab(thread, action));
    } else if (has(Trait.NO_BUTTONS) || has(Trait.BEHIND_BACK)) {
      Object address = ann.reader().run("return location.href");
      ann.open(thread);
      action.run();
      ann.until("phone.isIdle()").reader().back();
      ann.until("location.href === arguments[0]", address);
    } else {
      action.run();
    }
  }

  private void actInNewTab(String address, Runnable action) {
    ann.prepareTab().load(address);
    action.run();
  }

  private void expect(String change, boolean isShown) {
    await(
        change + ", so it is " + (isShown ? "shown" : "gone"),
        "phone.isIdle() && phone.shows(arguments[0], arguments[1]) === " + isShown,
        row.part(),
        text);
  }

  private void expectAlsoAfterReload(String change, boolean isShown) {
    expect(change, isShown);
    ann.reader().reload();
    ann.has("main h1");
    expect(change + ", and Ann reloads", isShown);
  }

  private void expectLikes(String change, int count) {
    await(change, "phone.shows(...arguments)", button("like"), String.valueOf(count));
  }

  /** Gives up sooner than {@link Phone#until}, because one run reports all rows. */
  private void await(String what, String condition, Object... arguments) {
    Object result =
        ann.reader()
            .runAsync(
                """
                for (const end = Date.now() + %d; Date.now() < end; ) {
                  if (%s) return null;
                  await new Promise(resolve => setTimeout(resolve, 10));
                }
                return document.querySelector('main').innerText;
                """
                    .formatted(WAIT_MAX.toMillis(), condition),
                arguments);
    assertThat(result)
        .withFailMessage("%s: %s. The view has:%n%s", row.name(), what, result)
        .isNull();
  }

  // ------------------------------------------------------------ posts and where they appear

  private void foundCommunity() throws Exception {
    ann = member("ann");
    ann.reader().prepare(STOP_TIMER);
    String password = "'password': '%s'".formatted(PASSWORD);
    for (String name : List.of("ann", "bob", "cem")) {
      if (!name.equals("ann")) {
        operate("POST", "/v1/users", "{'name': '%s', %s}".formatted(name, password));
      }
      String path = "/v1/users/%s/tokens".formatted(name);
      tokens.put(name, (String) as(name, "POST", path, "{" + password + "}").get("token"));
    }
    as("cem", "POST", "/v1/groups", "{'user': 'cem', 'group': 'choir'}");
    as("bob", "POST", "/v1/groups", "{'user': 'bob', 'group': 'board'}");
    as("ann", "POST", GROUP + "/members", "{'user': 'ann'}");
    as("bob", "POST", GROUP + "/members", "{'user': 'bob'}");
    as("ann", "POST", BOARD + "/members", "{'user': 'ann'}");
    as("cem", "POST", BOARD + "/members", "{'user': 'cem'}");
    ann.load("/people").has("main h1");
  }

  private HttpResponse<String> request(String user, String method, String path, String json)
      throws Exception {
    HttpRequest.Builder request =
        request(1, path)
            .header("Parley-Features", "groups")
            .method(method, HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
    if (tokens.containsKey(user)) {
      request.header("Authorization", "Bearer " + tokens.get(user));
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private Map<String, Object> as(String user, String method, String path, String json)
      throws Exception {
    HttpResponse<String> answer = request(user, method, path, json);
    assertThat(answer.statusCode()).as("%s %s: %s", method, path, answer.body()).isEqualTo(200);
    return new Json().toType(answer.body(), Json.MAP_TYPE);
  }

  /** Posts in a group, or in none if its path is empty. Returns the index. */
  private String create(String author, String group, String fields) throws Exception {
    String posts = "/v1/users/%s/posts".formatted(author);
    String post = "{'author': '%s', 'requestId': '%d', %s}".formatted(author, ++serial, fields);
    Map<String, Object> created =
        group.isEmpty()
            ? as(author, "POST", posts, post)
            : as(author, "POST", group + "/posts", "{'post': %s}".formatted(post));
    written.add(posts + "/" + created.get("index"));
    return (String) created.get("index");
  }

  /** Writes the subject, and returns its index. {@code more} fields begin with a comma. */
  private String write(String author, String group, String more) throws Exception {
    text = "Spring concert " + serial;
    pictures = more.contains("pictures") ? more : "";
    subject = create(author, group, "'text': '%s #music'%s".formatted(text, more));
    return subject;
  }

  /** Returns the address. The second argument only has to run before the view opens. */
  private static String then(String address, Object unusedResult) {
    return address;
  }

  private String say(String author, String address) throws Exception {
    return then(address, write(author, "", ""));
  }

  private String inGroup(String author, String query) throws Exception {
    return then("/groups/choir" + query, write(author, GROUP, ""));
  }

  private String announce(String group, String address) throws Exception {
    if (group.isEmpty()) {
      operate("PUT", "/v1/users/bob/standing", "{'standing': 'ADMINISTRATOR'}");
    }
    return then(address, write("bob", group, ", 'announce': true"));
  }

  private String mention(String author) throws Exception {
    text = "Spring concert " + serial;
    pictures = "";
    subject = create(author, "", "'text': '%s @ann'".formatted(text));
    return "/notifications";
  }

  /** Writes the subject as a reply, and returns its parent. */
  private String reply(String author) throws Exception {
    String parent = create("cem", "", "'text': 'Any news?'");
    return then(parent, write(author, "", ", 'replyTo': '%s'".formatted(parent)));
  }

  private String answer(String author) throws Exception {
    return create(author, "", "'text': 'Thanks', 'replyTo': '%s'".formatted(subject));
  }

  private String quoting(String author) throws Exception {
    String quoted = create("cem", "", "'text': 'Any news?'");
    write(author, "", ", 'quoteOf': '%s'".formatted(quoted));
    return "/@cem/%s?show=quotes".formatted(quoted);
  }

  private String quoted(String author) throws Exception {
    create("cem", "", "'text': 'Look', 'quoteOf': '%s'".formatted(write(author, "", "")));
    return "/@cem";
  }

  private Object react(String user, String kind) throws Exception {
    return as(user, "PUT", "/v1/users/%s/reactions/%s/%s".formatted(user, kind, subject), "{}");
  }

  private String pin(String user, String address) throws Exception {
    as(user, "PUT", "/v1/posts/%s/pin".formatted(subject), "{'user': '%s'}".formatted(user));
    return address;
  }

  private void follow(String name) throws Exception {
    as("ann", "PUT", "/v1/users/ann/followees/" + name, "{}");
  }

  private String inHome(String author) throws Exception {
    follow("bob");
    return say(author, "/");
  }

  private String boosted(String author) throws Exception {
    follow("cem");
    return then(say(author, "/"), react("cem", "boost"));
  }

  private String inList(String author) throws Exception {
    follow(author);
    Object id = as(author, "GET", "/v1/users/" + author, "").get("id");
    String list =
        "{'title': 'List %d', 'requestId': 'list%<d', 'addMemberIds': ['%s']}"
            .formatted(serial, id);
    return say(author, "/lists/" + as("ann", "POST", "/v1/users/ann/lists", list).get("id"));
  }

  /** Uploads a picture, and returns the field that shows it. */
  private String picture(String author) throws Exception {
    byte[] icon =
        client
            .send(request(1, "/icon-192.png").build(), HttpResponse.BodyHandlers.ofByteArray())
            .body();
    HttpRequest upload =
        request(1, "/v1/users/%s/pictures".formatted(author))
            .header("Authorization", "Bearer " + tokens.get(author))
            .header("Content-Type", "image/png")
            .POST(HttpRequest.BodyPublishers.ofByteArray(icon))
            .build();
    String answer = client.send(upload, HttpResponse.BodyHandlers.ofString()).body();
    Map<String, Object> picture = new Json().toType(answer, Json.MAP_TYPE);
    return ", 'pictures': [{'id': '%s'}]".formatted(picture.get("id"));
  }
}
