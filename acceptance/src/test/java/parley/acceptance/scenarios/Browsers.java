package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import parley.acceptance.cluster.RealHosts;
import parley.client.v1.Outbox;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.Post;
import parley.log.SearchQuery;

/** People talk on the page, and miss nothing, whatever happens to hosts, networks and laptops. */
interface Browsers extends Scenario {
  String FITS =
      """
      const { left, top, right, bottom } = document.querySelector('dialog img').getBoundingClientRect();
      return Math.min(left, top, innerWidth - right, innerHeight - bottom) > -1;
      """;

  /** One pixel that is black, and then white. */
  String MOVING_WEBP =
      "UklGRoQAAABXRUJQVlA4WAoAAAACAAAAAAAAAAAAQU5JTQYAAAAAAAAAAABBTk1GJgAAAAAAAAAAAAAAAAAAAGQAAAJWUDhMDgAAAC8AAAAABxAR/Q9ERP8DQU5NRioAAAAAAAAAAAAAAAAAAABkAAAAVlA4TBEAAAAvAAAAAAfQ//73v/+BiOh/AAA=";

  /** A picture of one pixel, compressed without loss. */
  String DOT_WEBP = "UklGRhoAAABXRUJQVlA4TA0AAAAvAAAAEAcQERGIiP4HAA==";

  int POSTS_ASLEEP = 2_000;
  String LINE = "You left off here";

  /** Types a text into the composer, and tells whether it may be posted. */
  String CAN_POST =
      """
      const form = document.querySelector('main [data-composer]');
      form.elements.text.value = arguments[0];
      form.elements.text.dispatchEvent(new Event('input', { bubbles: true }));
      return !form.querySelector('[data-action=post]').disabled;
      """;

  /** Tells whether the view has loaded its list. */
  String LOADED =
      "return !document.querySelector('main[aria-busy], main .gap') &&"
          + " Boolean(document.querySelector('main .list'))";

  /** Finds the elements that show a name in a text for translators. */
  String TRANSLATED =
      """
      const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      const found = [];
      while (texts.nextNode()) {
        const { data, parentElement } = texts.currentNode;
        if (data.includes(arguments[0]) && parentElement.translate) found.push(parentElement.outerHTML);
      }
      return found;
      """;

  /** Texts that have broken other pages, or could pretend to be something else. */
  List<String> TEXTS =
      List.of(
          "<img src=x onerror=\"document.title='taken'\"><script>document.title='taken'</script>",
          "&lt;b&gt; is not <b>bold</b> &amp; stays so",
          "first line\n2026-11-22T10:00:00Z :: bob:I quit\n\n  indented",
          "שלום, world! مرحبا 123 \u202Eturned round",
          "Donaudampfschifffahrtsgesellschaftskapitänsmütze".repeat(20),
          "\uD83D\uDC68\u200D\uD83D\uDC69\u200D\uD83D\uDC67\u200D\uD83D\uDC66".repeat(40),
          "é and e\u0301, Z\u0351\u036B\u0343a\u0338l\u0334g\u0335o",
          "javascript:alert(1) http://example.org/\"onmouseover=\"x");

  @AfterAll
  static void endBrowsers() {
    Browser.quitIdle();
  }

  @Test
  default void twoPeopleTalkWhileTheFrontendOfOneIsKilled() throws Exception {
    try (Reader ada = Reader.open(Browser.FULL, hosts().web(1), PATIENCE);
        Reader ben = Reader.open(hosts().web(2), PATIENCE)) {
      ada.signUp("Ada", "a good password");
      ben.signUp("Ben", "another good one");
      ada.goTo("/@Ben");
      ada.click("[data-follow=Ben]");
      ada.await("[data-follow=Ben][data-following=true]");
      ben.goTo("/@Ada");
      ben.click("[data-follow=Ada]");
      ben.await("[data-follow=Ada][data-following=true]");
      ada.goTo("/");
      ben.goTo("/");

      List<String> said = new ArrayList<>();
      for (int turn = 0; turn < 6; turn++) {
        Reader writer = turn % 2 == 0 ? ada : ben;
        String text = "turn " + turn;
        if (turn == 2) {
          hosts().killFrontend(1);
        }
        writer.write(text);
        said.add(0, text);
        ada.awaitRead(said);
        ben.awaitRead(said);
      }
      ben.reload();
      ben.awaitRead(said);
    }
  }

  @Test
  default void whoWasAsleepFindsAllPostsOnceAndInOrderAndTheLineWhereTheyStopped()
      throws Exception {
    List<String> posts =
        IntStream.rangeClosed(1, 3 + POSTS_ASLEEP).mapToObj(number -> "news " + number).toList();
    try (ParleyClient client = ParleyClient.connect(hosts().frontends());
        Outbox news = newUser(client, "news");
        Reader sleeper = Reader.open(hosts().web(3), PATIENCE)) {
      ParleyClient.await(client.createUser("sleeper"));
      ParleyClient.await(client.follow("sleeper", "news"));
      post(news, posts.subList(0, 3));
      sleeper.signIn("sleeper");
      sleeper.awaitRead(newestFirst(posts.subList(0, 3)));
      sleeper.await("#connection[data-state=live]");

      sleeper.setOffline(true);
      hosts().killFrontend(3);
      sleeper.awaitShown("No connection");
      post(news, posts.subList(3, posts.size()));
      sleeper.setOffline(false);

      sleeper.awaitShown("2,000 new posts");
      assertThat(sleeper.shown()).isEqualTo(newestFirst(posts.subList(0, 3)));
      sleeper.click("[data-new-posts]");
      List<String> read = sleeper.readAll();
      assertThat(read.remove(POSTS_ASLEEP)).startsWith(LINE);
      assertThat(read).isEqualTo(newestFirst(posts));
    }
  }

  @Test
  default void whatIsWrittenWhileNobodyCanBeReachedIsPostedOnceLater() throws Exception {
    try (ParleyClient client = ParleyClient.connect(hosts().frontends());
        Outbox old = newUser(client, "traveller");
        Reader traveller = Reader.open(hosts().web(2), PATIENCE)) {
      post(old, List.of("at the station"));
      traveller.signIn("traveller");
      traveller.awaitRead(List.of("at the station"));

      traveller.setOffline(true);
      traveller.write("in the tunnel");
      traveller.write("still in the tunnel");
      traveller.awaitShown("waiting for connection");
      traveller.setOffline(false);

      List<String> all = List.of("still in the tunnel", "in the tunnel", "at the station");
      traveller.awaitRead(all);
      assertThat(ParleyClient.await(client.posts("traveller", PageRequest.first(10))).items())
          .extracting(Post::text)
          .isEqualTo(all);
    }
  }

  @Test
  default void thePageOpensWithoutAnyHostAndKeepsUnsentPostsAndDrafts() throws Exception {
    try (Reader member = Reader.open(Browser.FULL, hosts().web(1), PATIENCE)) {
      member.signUp("commuter", Communities.PASSWORD);
      member.goTo("/");
      member.write("before the outage");
      member.awaitRead(List.of("before the outage"));
      PATIENCE.await(
          "the page is saved",
          () ->
              member
                  .runAsync(
                      "await navigator.serviceWorker.ready; return !!await"
                          + " caches.match('/offline/page');")
                  .equals(true));

      hosts().powerOff(Set.of(1, 2, 3));
      try {
        member.write("unsent");
        member.type("main textarea", "a draft");
        member.reload();
        member.awaitShown("No connection, retrying");
        member.awaitShown("waiting for connection");

        assertThat(member.await("main textarea").getDomProperty("value")).isEqualTo("a draft");
        assertThat(member.await("main").getText()).doesNotContain("before the outage");
      } finally {
        hosts().start();
      }

      member.awaitRead(List.of("unsent", "before the outage"));
      member.click("#navigation [href='/settings']");
      member.await("[data-action=sign-out]");
    }
  }

  @Test
  default void homeNeedsOnlyThePrefetchedResponsesAndOldBrowsersGetANotice() throws Exception {
    try (Reader member = Reader.open(Browser.FULL, hosts().web(1), PATIENCE)) {
      member.signUp("hurried", Communities.PASSWORD);
      member.goTo("/");
      member.write("at once");
      member.awaitRead(List.of("at once"));
      assertThat(member.run("return document.querySelector('.old-browser')")).isNull();

      member.prepare(
          """
          delete Navigator.prototype.userActivation;
          const direct = fetch;
          window.unanswered = [];
          window.fetch = (address, request) => {
            if (!window.parleyPrefetch) return direct(address, request);
            if (document.body.matches('.starting')) unanswered.push(address);
            return new Promise(() => {});
          };
          """);
      member.goTo("/?again");
      member.awaitRead(List.of("at once"));
      assertThat(member.run("return unanswered.join()"))
          .asString()
          .doesNotContain("/community", "/groups", "/announcements");
      member.awaitShown("This browser is too old");
      member.click(".old-browser button");
      assertThat(member.run("return document.querySelector('.old-browser')")).isNull();
    }
  }

  @Test
  default void textsAreShownAsTheyWereWrittenAndBreakNothing() throws Exception {
    try (ParleyClient client = ParleyClient.connect(hosts().frontends());
        Outbox author = newUser(client, "author");
        Reader reader = Reader.open(hosts().web(1), PATIENCE)) {
      post(author, TEXTS);
      reader.goTo("/@author");
      reader.awaitRead(newestFirst(TEXTS));
      assertThat(reader.run("return document.querySelectorAll('.text :not(a, .elided)').length"))
          .isEqualTo(0L);
      assertThat(reader.run("return document.title")).isEqualTo("author · Parley");
      assertThat(reader.run("return document.documentElement.scrollWidth <= innerWidth"))
          .isEqualTo(true);
    }
  }

  @Test
  default void pastedLineBreaksAndControlsStopNoOpenPage() throws Exception {
    List<String> texts =
        List.of(
            "one\u2028two", "three\u2029four\u0085five", "\u001B\u200F\uFFFF\u2028data: }", "next");
    try (ParleyClient client = ParleyClient.connect(hosts().frontends());
        Outbox author = newUser(client, "paster");
        Reader reader = Reader.open(hosts().web(2), PATIENCE)) {
      reader.signIn("paster");
      reader.await("#connection[data-state=live]");
      post(author, texts);
      reader.awaitRead(
          newestFirst(texts.stream().map(text -> text.replaceAll("\\R", "\n")).toList()));
      reader.await("#connection[data-state=live]");
    }
  }

  @Test
  default void whoComesBackFindsThePlaceAndTheDraftAsTheyWere() throws Exception {
    try (ParleyClient client = ParleyClient.connect(hosts().frontends());
        Outbox diary = newUser(client, "diarist");
        Reader diarist = Reader.open(Browser.FULL, hosts().web(3), PATIENCE)) {
      post(diary, IntStream.rangeClosed(1, 90).mapToObj(day -> "day " + day).toList());
      diarist.signIn("diarist");
      diarist.awaitShown("day 90");
      diarist.press("n");
      diarist.press("caf\u00e9");
      diarist.scrollTo("day 20");
      String place = diarist.place();
      diarist.click("main [data-post='" + place + "'] .when");
      diarist.await("main .large");
      diarist.back();
      diarist.await("main [data-composer]"); // the thread has the same post at its top
      diarist.awaitPlace(place);
      diarist.reload();
      diarist.awaitPlace(place);
      assertThat(diarist.run("return document.querySelector('main textarea').value"))
          .isEqualTo("caf\u00e9");
      diarist.press("j");
      assertThat(diarist.run("return document.activeElement.dataset.post")).isNotEqualTo(place);
    }
  }

  @Test
  default void viewsLoadOnDemandAndOpenAfterTheHostOfThePageIsGone() {
    String hasSettings =
        "return performance.getEntries().some(one =>"
            + " one.name.endsWith('/features/settings/view.js'))";
    String own = hosts().web(1).toString();
    try (Reader visitor = Reader.open(Browser.FULL, hosts().web(1), PATIENCE)) {
      visitor.await("main h1");
      PATIENCE.await(
          "the page knows the other hosts",
          () -> visitor.run("return 'parley.hosts' in localStorage").equals(true));
      assertThat(visitor.run(hasSettings)).isEqualTo(false);
      visitor.setHostReachable(false);
      visitor.click("#navigation [href='/settings']");
      visitor.await("[name=theme]");
      assertThat(visitor.run("return location.host")).isNotEqualTo(own);

      visitor.setHostReachable(true);
      visitor.signUp("stayer", Communities.PASSWORD);
      PATIENCE.await(
          "a member's page loads the other views", () -> visitor.run(hasSettings).equals(true));
      visitor.awaitModules();
      visitor.setHostReachable(false);
      for (String view : List.of("groups", "messages", "search", "community", "settings")) {
        visitor.click("#navigation [href='/" + view + "']");
        visitor.await("#navigation [href='/" + view + "'][aria-current]");
      }
      visitor.await("[data-action=sign-out]");
      assertThat(visitor.run("return location.host")).isEqualTo(own);
    }
  }

  @Test
  default void whoIsNewChoosesAPasswordAndPostsNothingEmpty() {
    try (Reader newcomer = Reader.open(hosts().web(2), PATIENCE)) {
      newcomer.goTo("/signup");
      newcomer.type("[name=name]", "new comer");
      newcomer.click("main form button");
      newcomer.await("[name=displayName]:focus + .problem");
      newcomer.type("[name=displayName]", "Nora Neumann");
      newcomer.click("main form button");
      newcomer.awaitShown("can’t contain spaces");
      newcomer.run("document.querySelector('[name=name]').value = 'newcomer'");
      newcomer.click("main form button");
      newcomer.awaitShown("Too short: use at least 8 characters.");
      newcomer.type("[name=password]", "Neumann123" + Keys.ENTER);
      newcomer.awaitShown("too easy to guess");
      newcomer.click("[data-action=show-password]");
      newcomer.await("[name=password][type=text] + .problem");
      newcomer.signUp("newcomer", "a good password");
      newcomer.goTo("/");
      newcomer.await("[data-composer]");
      assertThat(newcomer.run("return document.querySelector('[data-welcome]')")).isNull();
      for (String text : List.of("", " \n\u00a0\u200b", "a\0b", "é".repeat(2_049))) {
        assertThat(newcomer.run(CAN_POST, text))
            .as("whether '%s' can be posted", text)
            .isEqualTo(false);
      }
      assertThat(newcomer.run(CAN_POST, "é".repeat(2_048))).isEqualTo(true);
    }
  }

  @Test
  default void aPostOpensByTheKeyEnterAndByAClickOnItsText() throws Exception {
    try (ParleyClient client = ParleyClient.connect(hosts().frontends());
        Outbox author = newUser(client, "novelist");
        Reader reader = Reader.open(hosts().web(1), PATIENCE)) {
      post(author, List.of("chapter one"));
      reader.goTo("/@novelist");
      reader.awaitRead(List.of("chapter one"));
      reader.click("main [data-post] .text");
      reader.await("main .large");
      reader.back();
      reader.awaitFocus(".profile h1"); // the thread shows the same post
      reader.awaitRead(List.of("chapter one"));
      reader.press("j");
      reader.press("\n");
      reader.await("main .large");
      reader.goTo("/nowhere");
      reader.awaitShown("Page not found");
      reader.click("main a.button");
      reader.awaitShown("chapter one");
    }
  }

  @Test
  @Tag("operations")
  default void twoPeopleTalkByKeyboardAlone() throws Exception {
    try (ParleyClient client = ParleyClient.connect(hosts().frontends());
        Reader kim = Reader.open(hosts().web(1), PATIENCE);
        Reader lou = Reader.open(hosts().web(2), PATIENCE)) {
      for (String name : List.of("kim", "lou")) {
        ParleyClient.await(client.createUser(name));
      }
      ParleyClient.await(client.follow("lou", "kim"));
      kim.signIn("kim");
      lou.signIn("lou");
      String send = Keys.chord(Keys.CONTROL, Keys.ENTER);

      kim.press("n");
      kim.press("Who has the key?" + send);
      lou.awaitRead(List.of("Who has the key?"));
      lou.press("j");
      lou.press("l");
      lou.press("r");
      lou.awaitFocus("[data-answer] textarea");
      lou.press("I do. Ask @ki");
      lou.await(".names [data-name=kim]");
      lou.press(Keys.ENTER + "next time" + send);
      lou.awaitFocus("[data-action=reply]");

      kim.await("#navigation [data-unread='3']");
      kim.tabTo("#navigation a[href='/notifications']");
      kim.press("\n");
      kim.awaitShown("lou likes your post");
      kim.press("j");
      kim.press("\n");
      kim.awaitFocus("h1");
      assertThat(kim.shown()).containsExactly("Who has the key?", "@kim I do. Ask @kim next time");
      // Kim may have the reply before Lou's page does. An unsent post cannot be opened.
      lou.awaitRead(List.of("Who has the key?", "@kim I do. Ask @kim next time"));
      lou.press("j");
      lou.press("\n");
      lou.awaitFocus("h1");

      kim.press("r");
      kim.press("Tha");
      kim.press(Keys.ESCAPE.toString());
      kim.awaitFocus(".large [data-action=reply]");
      kim.press("r");
      kim.press("nks" + send);
      lou.await("[data-new-posts='1']");
      lou.press(".");
      lou.awaitFocus(".replies article");
      assertThat(lou.shown())
          .containsExactly("Who has the key?", "@kim I do. Ask @kim next time", "@lou Thanks");
    }
  }

  /** A browser has six connections to a host, and keeps as many pages for its Back button. */
  @Test
  default void aPageThatIsLeftClosesItsConnectionAndGoesOnAfterBack() throws Exception {
    try (ParleyClient client = ParleyClient.connect(hosts().frontends());
        Outbox elsewhere = newUser(client, "wanderer");
        Reader wanderer = Reader.open(Browser.FULL, hosts().web(1), PATIENCE)) {
      wanderer.goTo("/login");
      wanderer.run(
          """
          const send = fetch;
          window.fetch = (address, options) => {
            if (address.includes('/events')) {
              sessionStorage.stream = 'open';
              options.signal.onabort = () => (sessionStorage.stream = 'closed');
            }
            return send(address, options);
          };
          """);
      wanderer.type("[name=name]", " @Wanderer@talk.example.org");
      wanderer.click("main form button");
      wanderer.await("#connection[data-state=live]");
      // A view whose answer comes just after the page was left asks for another stream.
      wanderer.runAsync(
          """
          const { watch } = await import('/transport/stream.js');
          const late = () => watch('/v1/users/wanderer/home/events', {}, { event() {}, lost() {} });
          addEventListener('pagehide', () => setTimeout(late), { once: true });
          """);
      wanderer.goTo("/api");
      assertThat(wanderer.run("return sessionStorage.stream")).isEqualTo("closed");

      post(elsewhere, List.of("meanwhile"));
      wanderer.back();
      wanderer.awaitRead(List.of("meanwhile"));
    }
  }

  @Test
  default void peopleAreToldBeforeTheyPostThatAPictureWillStandStill(@TempDir Path folder)
      throws Exception {
    Path moving = folder.resolve("moving.webp");
    Files.write(moving, Base64.getDecoder().decode(MOVING_WEBP));
    try (Reader kim = Reader.open(hosts().web(1), PATIENCE)) {
      kim.signUp("animator", "a long password");
      kim.goTo("/");
      kim.type("[data-composer] [type=file]", moving.toString());
      kim.awaitShown("It won\u2019t move");
    }
  }

  /** Otherwise Enter would insert a name, although it only ends a word. */
  @Test
  default void whileAnInputMethodComposesThePageLeavesAllKeysAlone() throws Exception {
    try (ParleyClient client = ParleyClient.connect(hosts().frontends());
        Reader yuki = Reader.open(hosts().web(1), PATIENCE)) {
      ParleyClient.await(client.createUser("yuki"));
      ParleyClient.await(client.createUser("yukiko"));
      yuki.signIn("yuki");
      yuki.press("n");
      yuki.press("Hi @yuk");
      yuki.await(".names [data-name=yukiko]");
      String press =
          """
          const event = new KeyboardEvent('keydown', { bubbles: true, cancelable: true, ...arguments[1] });
          document.querySelector(arguments[0]).dispatchEvent(event);
          return event.defaultPrevented;
          """;
      for (String target : List.of("main textarea", "body")) {
        for (String key : List.of("Enter", "Escape", "ArrowDown", "n", "?")) {
          assertThat(yuki.run(press, target, Map.of("key", key, "isComposing", true)))
              .as(key)
              .isEqualTo(false);
        }
      }
      assertThat(yuki.run("return document.querySelector('main textarea').value"))
          .isEqualTo("Hi @yuk");
      yuki.press(Keys.ENTER.toString());
      assertThat(yuki.run("return document.querySelector('main textarea').value"))
          .isEqualTo("Hi @yukiko ");
    }
  }

  @Test
  default void aBrowserThatTranslatesThePageLeavesNamesAlone() throws Exception {
    try (ParleyClient client = ParleyClient.connect(hosts().frontends());
        Outbox baker = newUser(client, "fisher");
        Reader reader = Reader.open(hosts().web(1), PATIENCE)) {
      post(baker, List.of("Ask @fisher"));
      for (String view : List.of("/@fisher", "/@fisher?show=likes", "/search?q=fisher")) {
        reader.goTo(view);
        reader.awaitShown("fisher");
        PATIENCE.await("the list is there", () -> reader.run(LOADED).equals(true));
        assertThat(reader.run(TRANSLATED, "fisher")).as(view).isEqualTo(List.of());
      }
    }
  }

  /** It has more pixels than any host takes: so the page makes it smaller first. */
  @Test
  default void aLargePictureIsPostedAndSeenThroughAnotherHostByKeyboardAlone(@TempDir Path folder)
      throws Exception {
    Path photo = folder.resolve("photo.png");
    ImageIO.write(
        new BufferedImage(4_000, 6_100, BufferedImage.TYPE_BYTE_BINARY), "png", photo.toFile());
    try (Reader ina = Reader.open(hosts().web(1), PATIENCE);
        Reader jon = Reader.open(hosts().web(2), PATIENCE)) {
      ina.signUp("ina", "a good password");
      jon.signUp("jon", "another good one");
      ina.goTo("/");
      ina.await("[data-composer]"); // otherwise the key would open a second form, in a dialog
      ina.press("n");
      ina.press("At night");
      // Hosts refuse this one, so the browser draws it anew.
      Path lossless = Files.write(folder.resolve("dot.webp"), Base64.getDecoder().decode(DOT_WEBP));
      ina.type("[data-composer] [type=file]", photo + "\n" + lossless);
      ina.tabTo(".attachments textarea");
      ina.press("A black cat");
      ina.tabTo("[name=sensitive]");
      ina.press(" " + Keys.chord(Keys.CONTROL, Keys.ENTER));
      ina.awaitRead(List.of("At night"));

      jon.goTo("/@ina");
      jon.awaitRead(List.of("At night"));
      assertThat(jon.run("return document.querySelector('.pictures img').alt"))
          .isEqualTo("A black cat");
      assertThat(jon.run("return document.querySelectorAll('.pictures img').length")).isEqualTo(2L);
      jon.tabTo("[data-action=unfold]");
      jon.press(Keys.ENTER.toString());
      jon.tabTo("[data-action=picture]");
      jon.press(Keys.ENTER.toString());
      jon.await("dialog .caption");
      jon.awaitShown("A black cat");
      PATIENCE.await(
          "the picture is there in its full size",
          () -> jon.run("return document.querySelector('dialog img').naturalWidth").equals(1_658L));
      assertThat(jon.run(FITS)).as("the whole picture is in the window").isEqualTo(true);
      jon.press("+");
      assertThat(jon.run(FITS)).isEqualTo(false);
      jon.press(Keys.ESCAPE.toString());
      jon.awaitFocus("[data-action=picture]");
    }
  }

  @Test
  default void aLikeSurvivesALostConnectionAndAReload() throws Exception {
    try (ParleyClient client = ParleyClient.connect(hosts().frontends());
        Outbox poet = newUser(client, "poet");
        Reader fan = Reader.open(Browser.FULL, hosts().web(1), PATIENCE)) {
      ParleyClient.await(client.createUser("fan"));
      post(poet, List.of("roses"));
      fan.signIn("fan");
      fan.goTo("/@poet");
      fan.awaitRead(List.of("roses"));

      fan.setOffline(true);
      fan.click("[data-action=like]");
      fan.await("[data-action=like][aria-pressed=true]");
      fan.leave();
      fan.setOffline(false);
      fan.goTo("/@poet");
      fan.await("[data-action=like][aria-pressed=true]");

      String likes =
          """
          const { call } = await import('/transport/call.js');
          const { posts } = await call('GET', '/v1/users/poet/posts?viewer=fan');
          return posts[0].likeCount + ' ' + posts[0].viewerReactions;
          """;
      PATIENCE.await("the cluster has one like", () -> fan.runAsync(likes).equals("1 LIKE"));
    }
  }

  @Test
  default void twoWindowsShareOneUnreadCount() throws Exception {
    try (ParleyClient client = ParleyClient.connect(hosts().frontends());
        Outbox owner = newUser(client, "owner");
        Reader desk = Reader.open(hosts().web(1), PATIENCE);
        Reader phone = Reader.open(hosts().web(2), PATIENCE)) {
      post(owner, List.of("a shelf"));
      ParleyClient.await(client.createUser("guest"));
      desk.signIn("owner");
      phone.signIn("owner");
      phone.runAsync(
          """
          const { call } = await import('/transport/call.js');
          const { posts } = await call('GET', '/v1/users/owner/posts');
          await call('PUT', `/v1/users/guest/reactions/like/${posts[0].index}`);
          """);
      desk.await("#navigation [data-unread='1']");
      phone.await("#navigation [data-unread='1']");

      phone.click("#navigation a[href='/notifications']");
      phone.awaitShown("guest likes your post");
      desk.await("#navigation [data-unread='0']");
      phone.await("#navigation [data-unread='0']");

      phone.click("main a[href='/notifications?show=replies']");
      phone.awaitShown("Nothing yet");
      try (Outbox guest = client.outbox("guest")) {
        post(guest, List.of("Hello, @owner"));
      }
      phone.click("main [data-new-posts='1']");
      phone.awaitRead(List.of("Hello, @owner"));
      desk.await("#navigation [data-unread='0']");
      phone.await("#navigation [data-unread='0']");
    }
  }

  @Test
  default void anOpenTimelineShowsWhatOthersLike() throws Exception {
    try (ParleyClient client = ParleyClient.connect(hosts().frontends());
        Outbox baker = newUser(client, "baker");
        Reader reader = Reader.open(hosts().web(1), PATIENCE)) {
      post(baker, List.of("fresh rolls"));
      ParleyClient.await(client.createUser("eater"));
      reader.hurry();
      reader.signIn("baker");
      reader.awaitRead(List.of("fresh rolls"));
      reader.runAsync(
          """
          const { call } = await import('/transport/call.js');
          const post = document.querySelector('main [data-post]').dataset.post;
          await call('PUT', `/v1/users/eater/reactions/like/${post}`);
          """);
      reader.await("main [data-action=like][aria-label='Like, 1 like']");
    }
  }

  /** The examples say what belongs to a link for apps, too. */
  @Test
  default void aLinkIsTheSameOnThePageAndInApps() throws Exception {
    Path examples = RealHosts.home().resolve("proto/log/src/test/resources/parley/log/links.txt");
    List<String> lines =
        Files.readAllLines(examples).stream()
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    try (Reader reader = Reader.open(hosts().web(1), PATIENCE)) {
      assertThat(
              reader.runAsync(
                  """
                  const { linksIn } = await import('/widgets/links.js');
                  const isUser = name => ['anna-', 'tom.'].includes(name) || /^\\w+([.-]\\w+)*$/.test(name);
                  const userOf = name => {
                    const local = name.replace(/@parley\\.test(:8055)?$/i, '');
                    return isUser(local) ? local : undefined;
                  };
                  return arguments[0].map(line => {
                    const text = line.split(/ =>(?: |$)/, 1)[0];
                    return [text + ' =>', ...linksIn(text, userOf).map(link => link.text)].join(' ');
                  });
                  """,
                  lines))
          .isEqualTo(lines);
      assertThat(
              reader.runAsync(
                  """
                  const { linked } = await import('/widgets/links.js');
                  const text = `@Bob, @nobody, @bob@elsewhere.example, @bob@${location.host}.`;
                  const links = linked(text, ['bob']).filter(part => part.href);
                  return links.map(link => link.getAttribute('href') + ' ' + link.textContent);
                  """))
          .isEqualTo(List.of("/@bob @Bob", "/@bob @bob@" + hosts().web(1)));
    }
  }

  @Test
  default void aSearchMarksItsMatchesAndContinuesPastEmptyPages() throws Exception {
    try (ParleyClient client = ParleyClient.connect(hosts().frontends());
        Outbox director = newUser(client, "director");
        Reader reader = Reader.open(hosts().web(1), PATIENCE)) {
      List<String> texts = List.of("A new #vidéo from the café", "Another #video");
      post(director, texts);
      reader.goTo("/search");
      reader.click(".search-tips summary");
      reader.awaitShown("has:media");
      // A host without its index answers like this.
      reader.run(
"""
const send = fetch;
window.emptyPages = 0;
window.fetch = async (address, options) => {
  if (address.includes('posts:search') && !window.isReleased) {
    emptyPages++;
    return Response.json({ nextPageToken: 'older' });
  }
  return send(address.replace('&pageToken=older', ''), options);
};
""");
      reader.type("main [name=q]", "#video\n");
      reader.awaitShown("Still searching");
      PATIENCE.await(
          "the search continues", () -> reader.run("return emptyPages > 2").equals(true));
      reader.run("window.isReleased = true");
      reader.awaitRead(newestFirst(texts));
      reader.goTo("/search?q=%23video+cafe+from:director");
      reader.awaitRead(texts.subList(0, 1));
      assertThat(
              reader.run("return [...document.querySelectorAll('mark')].map(m => m.textContent)"))
          .isEqualTo(List.of("#vidéo", "café"));
    }
  }

  /** Otherwise the page would mark other words than the hosts have matched. */
  @Test
  default void aQueryHasTheSameTermsOnThePageAndAtTheHosts() {
    List<String> queries =
        new ArrayList<>(
            List.of(
                "(“white  rabbit”), ...tea? ¿qué ! \"open",
                "? \" \"",
                "a in:all in:library -in:public in:berlin language:pt-BR language:german"
                    + " --is:reply",
                "a has:image has:poll has:link has:embed has:video has:audio has:quote has:cats",
                "a -is:reply +is:sensitive -from:me -during:2026-02-28 -tea",
                "from:@ann@host from: has:media is:reply! after:2026-02-28 before:2026-02-30"));
    IntStream.concat(IntStream.range(' ', 0x3100), IntStream.range(0xFB00, 0xFFF0))
        .filter(Character::isDefined)
        .forEach(c -> queries.add("a" + Character.toString(c)));
    try (Reader reader = Reader.open(hosts().web(1), PATIENCE)) {
      assertThat(
              reader.runAsync(
"""
const { parseQuery } = await import('/base/search-query.js');
// The browser may know a newer Unicode, with further capital letters.
return arguments[0]
  .filter(([query, terms]) => parseQuery(query).terms.join('|') !== terms.toUpperCase())
  .map(([query]) => escape(query));
""",
                  queries.stream()
                      .map(query ->
                          List.of(query, String.join("|", SearchQuery.parse(query, true).terms())))
                      .toList()))
          .isEqualTo(List.of());
    }
  }

  /** The page draws a letter by itself, and apps get a file. */
  @Test
  default void aPersonHasTheSameColourOnThePageAndInApps() throws Exception {
    try (Reader reader = Reader.open(hosts().web(1), PATIENCE)) {
      assertThat(
              reader.runAsync(
                  """
                  const { avatar } = await import('/widgets/person.js');
                  const colours = async name => {
                    const letter = document.body.appendChild(avatar(name));
                    const onPage = getComputedStyle(letter).backgroundColor;
                    letter.remove();
                    const file = new Image();
                    file.src = `/avatars/${name}`;
                    await file.decode();
                    const canvas = document.createElement('canvas').getContext('2d');
                    canvas.drawImage(file, 0, 0);
                    const [red, green, blue] = canvas.getImageData(0, 0, 1, 1).data;
                    return [onPage, `rgb(${red}, ${green}, ${blue})`];
                  };
                  const all = await Promise.all([...'abcdefghijkL', 'Mia', 'm.ia', '_x-9'].map(colours));
                  const kinds = new Set(all.map(([onPage]) => onPage)).size;
                  return [kinds, ...all.filter(([onPage, inApps]) => onPage !== inApps)];
                  """))
          .isEqualTo(List.of(12L));
    }
  }

  @Test
  default void theLineStandsBetweenWhatWasReadAndWhatHasWaited() {
    try (Reader reader = Reader.open(hosts().web(1), PATIENCE)) {
      reader.await("main h1"); // otherwise the view would take the place of what is tested
      assertThat(
              reader.runAsync(
                  """
                  const { Feed } = await import('/widgets/feed.js');
                  const { postElement } = await import('/features/post/post.js');
                  const { learnText } = await import('/store/posts.js');
                  const post = index =>
                      learnText({ index, author: 'a', text: String(index), createTime: new Date(index * 6e4).toISOString() });
                  const shown = feed => [...feed.element.querySelectorAll('.text, .line')]
                      .map(part => part.matches('.line') ? 'line' : part.textContent).join(' ');
                  const read = async (pages, use, place) => {
                    const load = async () => pages.shift() ?? { items: [] };
                    const feed = new Feed({ label: 'test', load, render: postElement });
                    document.querySelector('main').replaceChildren(feed.element);
                    feed.start(place);
                    while (!shown(feed)) await new Promise(requestAnimationFrame);
                    getSelection().selectAllChildren(feed.element); // whoever selects text is reading
                    await use(feed);
                    return shown(feed);
                  };
                  return [
                    // Posts 3 and 4 wait while the reader writes post 5.
                    await read([{ items: [post(2), post(1)] }], feed => {
                      feed.arrive([post(3), post(4)]);
                      feed.add([post(5)]);
                      if (feed.readIndex !== 2) throw new Error(`${feed.readIndex} is said to be read`);
                      feed.reveal();
                    }),
                    // Between post 2 and the newest page are others, which are loaded.
                    await read([{ items: [post(2), post(1)] }, { items: [post(5), post(4), post(3)] }], async feed => {
                      feed.arrive([post(5)], 2);
                      feed.reveal();
                      while (feed.element.querySelector('.gap')) await new Promise(requestAnimationFrame);
                    }),
                    // The reader had stopped at post 6, which is not loaded yet.
                    await read([{ items: [post(2), post(1)] }, { items: [post(4), post(3)] }, new Promise(() => {})],
                        feed => feed.drawLineAt(6), { index: 2, top: 100 }),
                  ];
                  """))
          .isEqualTo(List.of("5 4 3 line 2 1", "5 4 3 line 2 1", "4 3 2 1"));
    }
  }

  private static Outbox newUser(ParleyClient client, String name) throws Exception {
    ParleyClient.await(client.createUser(name));
    return client.outbox(name);
  }

  private static void post(Outbox outbox, List<String> texts) throws Exception {
    for (String text : texts) {
      outbox.post(text);
    }
    ParleyClient.await(outbox.flushed());
  }

  private static List<String> newestFirst(List<String> texts) {
    List<String> turned = new ArrayList<>(texts);
    Collections.reverse(turned);
    return turned;
  }
}
