package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** People use groups in the web UI, by keyboard alone, at a desk and on a phone. */
interface GroupsOnThePage extends Operated {
  String SUBMIT_POST = Keys.chord(Keys.CONTROL, Keys.ENTER);

  @Test
  @Tag("operations")
  default void aTeacherRunsAClosedGroupThatAParentReadsOnAPhone() throws Exception {
    try (Reader tutor = signedUp("tutor", 1);
        Reader father = signedUp("father", 2)) {
      father.usePhone();
      createGroup(tutor, "class5b", "Class 5b");
      askAndApprove(tutor, father);
      announceAndReply(tutor, father);
      chooseTheAudience(tutor, father);
      keepOutOfHomeAndSearch(tutor, father);
      moderateAndRemove(tutor, father);
      assertThat(operate("GET", "/v1/users/father/posts", ""))
          .contains("Hello, all")
          .doesNotContain("cake", "boots", "Too late");
      tutor.choose("main [href$='?show=settings']");
      tutor.awaitShown("Discard your changes?"); // the name that could not be added
      tutor.choose(Communities.CONFIRM);
      tutor.choose("[data-action=delete-group]");
      tutor.fill("dialog [name=now]", " ");
      tutor.fill("dialog [name=name]", "class5\n");
      tutor.awaitShown("That doesn’t match.");
      tutor.press("b\n");
      tutor.await("main .groups");
      tutor.await("#navigation [data-my-groups]:empty");
    }
  }

  private static void askAndApprove(Reader tutor, Reader father) throws IOException {
    father.choose("#navigation [href='/groups']");
    father.fill(".groups [name=q]", "5b\n");
    father.await("[name=q][value='5b']");
    father.choose("[data-group=class5b] [data-action=join]");
    father.await("[data-action=withdraw-request]");
    father.assertAccessible();
    father.press("\n");
    father.awaitShown("You have asked to join.");

    tutor.await("#navigation [data-unread='1']");
    tutor.choose("#navigation [href='/notifications']");
    tutor.awaitShown("father asked to join Class 5b.");
    tutor.choose("[data-kind=GROUP_REQUEST] a");
    tutor.await("[data-action=approve]");
    tutor.assertAccessible();
    tutor.choose("[data-action=approve]");
    father.composer();
    father.awaitShown("Only members of Class 5b (@class5b) can read this.");
    father.choose("dialog [data-action=close]");
  }

  private static void announceAndReply(Reader tutor, Reader father) throws IOException {
    father.choose("#navigation [href='/']");
    father.await("[aria-label='Home timeline']");
    tutor.choose("main [href='/groups/class5b']");
    tutor.fill(
        "[data-composer=class5b] textarea", "We hike on Monday" + Keys.TAB + " " + SUBMIT_POST);
    father.await(".announcement [data-group-mark=class5b]");
    father.await("[data-unread-groups]:not(:empty)");
    father.assertAccessible();
    confirmAndCorrect(tutor, father);
    father.choose("#navigation [href='/groups']");
    father.choose("section [data-group=class5b] a");
    father.await("[data-unread-groups]:empty");
    father.await("main .post:has([data-group-mark]):not(:has([data-action=boost]))");
    father.press("j");
    father.press("r");
    father.await("[data-answer] [data-audience=class5b]");
    father.assertAccessible();
    father.press("With boots?" + SUBMIT_POST);
    tutor.awaitRead(List.of("We hike on Friday", "@tutor With boots?"));
    tutor.assertAccessible();
  }

  /** Begins and ends with the father at Home, and the tutor in the group. */
  private static void confirmAndCorrect(Reader tutor, Reader father) throws IOException {
    tutor.awaitShown("Read by 0 of 1");
    assertThat(father.shown()).as("the timeline below the announcement").isEmpty();
    father.awaitShown("The author sees who has marked this as read.");
    father.click(".announcement [data-action=mark-read]");
    father.await(".post:has(.announced) [data-read]");
    father.click("#navigation [href='/announcements']");
    father.await("#navigation [aria-current] [data-unread-announcements='0']");
    tutor.click("[data-action=receipts]");
    tutor.awaitShown("Everyone has marked it as read.");
    tutor.click("dialog [data-action=close]");

    tutor.choose("main [data-action=edit]");
    tutor.type(
        "[data-edit] textarea", Keys.chord(Keys.CONTROL, "a") + "We hike on Friday" + SUBMIT_POST);
    father.await("#navigation:has([data-unread-announcements='1']) [data-unread='1']");
    father.awaitRead(List.of("We hike on Friday"));
    tutor.awaitShown("Read by 0 of 1");
    tutor.click("[data-action=receipts]");
    tutor.await("dialog [data-user=father]");
    tutor.assertAccessible();
    tutor.click("dialog [data-action=close]");
    father.click("#navigation [href='/notifications']");
    father.click(".post.new [data-action=mark-read]");
    father.await("[data-unread-announcements='0']");
    father.click("#navigation [href='/']");
  }

  /** The audience stays with the text: in a draft, in the outbox, and for the next post. */
  private static void chooseTheAudience(Reader tutor, Reader father) {
    father.goTo("/");
    father.compose("Hello, all" + SUBMIT_POST);
    father.awaitFocus("dialog select[aria-invalid]");
    father.press(Keys.END.toString());
    father.awaitShown("Everyone can read this.");
    father.compose(SUBMIT_POST);
    father.await("[data-state=safe], [data-author=father]:not(:has(.group-mark))");
    father.compose("I bring cake");
    father.awaitShown("Everyone can read this.");
    father.fill("dialog .post-to select", Keys.ARROW_UP.toString());
    assertThat(father.run("return Object.keys(localStorage).join()").toString())
        .as("a draft for a group is private")
        .doesNotContain("parley.drafts.");
    father.reload();
    father.await("[data-audience=class5b]");
    father.setOffline(true);
    father.compose(SUBMIT_POST);
    father.await(".outbox [data-group-mark=class5b]");
    father.leave();
    father.setOffline(false);
    father.goTo("/");
    father.await("[data-audience=class5b]");
    tutor.awaitRead(List.of("I bring cake", "We hike on Friday", "@tutor With boots?"));
  }

  private static void keepOutOfHomeAndSearch(Reader tutor, Reader father) throws IOException {
    father.goTo("/groups/class5b?show=settings");
    father.fill("[name=hideFromHome]", " ");
    father.awaitShown("Saved");
    father.assertAccessible();
    father.reload();
    father.fill("[name=notify]", " ");
    father.awaitShown("Saved");
    father.choose("#navigation [href='/']");
    father.awaitRead(List.of("Hello, all"));
    tutor.fill("main textarea", "The bus leaves at eight" + SUBMIT_POST);
    father.await("[data-unread-in=class5b]:not(:empty)");
    father.awaitRead(List.of("Hello, all"));
    father.goTo("/notifications");
    father.awaitShown("The bus leaves at eight");
    father.goTo("/groups/class5b?show=search");
    father.fill("main [name=q]", "friday\n");
    father.awaitRead(List.of("We hike on Friday"));
    father.assertAccessible();
  }

  private static void moderateAndRemove(Reader tutor, Reader father) throws IOException {
    father.choose("main .views a");
    father.awaitShown("I bring cake");
    father.await("[data-unread-in=class5b]:empty"); // Home has not shown the last post
    tutor.choose("[data-author=father] [data-action=moderate]");
    tutor.choose(Communities.CONFIRM);
    tutor.awaitShown("Post deleted");
    father.awaitRead(List.of("The bus leaves at eight", "We hike on Friday", "@tutor With boots?"));

    openTab(tutor, "settings");
    tutor.assertAccessible();
    tutor.choose("[data-action=leave]");
    tutor.choose(Communities.CONFIRM);
    tutor.awaitShown("You are the last manager.");
    tutor.press(Keys.ESCAPE.toString());
    tutor.fill("[name=managersOnly]", " \n");
    tutor.await("[name=managersOnly][checked]");
    father.reload();
    father.awaitShown("Only managers can post in this group.");

    openTab(tutor, "members");
    changeRole(tutor, "MANAGER");
    father.await("[data-composer=class5b]");
    father.assertAccessible();
    changeRole(tutor, "NONE");
    father.awaitShown("Only members can read the posts of this group.");
    assertThat(father.shown()).isEmpty();
    father.choose("#navigation [href='/']");
    father.compose("Too late" + SUBMIT_POST);
    father.await("[data-state=refused] [data-group-mark=class5b]");

    tutor.fill("[name=members]", "no-such-user, @father " + Keys.TAB + Keys.ENTER);
    tutor.awaitShown("Couldn’t add no-such-user");
    tutor.assertAccessible();
    father.await("[data-my-groups] a");
  }

  @Test
  @Tag("operations")
  default void oneLinkLeadsNewAndExistingUsersIntoItsGroups() throws Exception {
    try (Reader cantor = signedUp("cantor", 1)) {
      operate("PUT", "/v1/users/cantor/standing", "{'standing': 'ADMINISTRATOR'}");
      try {
        createGroup(cantor, "band", "Band");
        createGroup(cantor, "choir", "Choir");
        cantor.fill("main textarea", "Welcome to the choir" + SUBMIT_POST);
        openTab(cantor, "links");
        cantor.assertAccessible();
        cantor.type("[name=groups][value=band]", " ");
        cantor.fill("[name=people]", "2\n");
        String link = URI.create(cantor.await("dialog .links").getDomProperty("value")).getPath();
        operate(
            "POST",
            "/v1/users",
            "{'name': 'baritone', 'password': '" + Communities.PASSWORD + "'}");
        followLink(link, "alto", false);
        followLink(link, "baritone", true);
        cantor.goTo("/notifications");
        // A sign-up makes one notification, which names one of its groups.
        cantor.awaitShown("alto joined Band with a link.");
        cantor.awaitShown("baritone joined Choir with a link.");
      } finally {
        operate("PUT", "/v1/users/cantor/standing", "{'standing': 'MEMBER'}");
      }
    }
  }

  private void followLink(String link, String name, boolean hasAccount) throws IOException {
    try (Reader singer = Reader.open(hosts().web(2), PATIENCE)) {
      singer.usePhone();
      singer.goTo(link);
      singer.awaitShown("a member of these groups: Choir (@choir) and Band (@band).");
      singer.assertAccessible();
      if (hasAccount) {
        singer.choose("main [href^='/login']");
        singer.await("[autocomplete=current-password]");
      } else {
        singer.fill("[name=displayName]", name);
      }
      singer.fill("main [name=name]", name + Keys.TAB + Communities.PASSWORD + Keys.ENTER);
      if (hasAccount) {
        singer.awaitShown("You’re signed in as " + name);
        singer.choose("main form button");
      }
      singer.await("[data-composer=choir]");
      singer.awaitRead(List.of("Welcome to the choir"));
      singer.goTo("/groups");
      singer.await("section [data-group=band]");
      singer.goTo("/groups/choir?show=settings");
      singer.choose("[data-action=leave]");
      singer.choose(Communities.CONFIRM);
      singer.await("[data-action=join]");
    }
  }

  @Test
  @Tag("operations")
  default void aUserWithoutAPasswordSeesGroupsAndLearnsWhatJoiningTakes() throws Exception {
    operate("POST", "/v1/users", "{'name': 'onlooker'}");
    try (Reader cox = signedUp("cox", 1);
        Reader onlooker = Reader.open(hosts().web(2), PATIENCE)) {
      createGroup(cox, "rowing", "Rowing");
      onlooker.signIn("onlooker");
      onlooker.goTo("/groups");
      onlooker.await("[data-group=rowing]:not(:has(button))");
      onlooker.goTo("/@rowing");
      onlooker.awaitShown("Groups need a password");
      onlooker.assertAccessible();
      onlooker.await("body.signed-in");
    }
  }

  @Test
  @Tag("operations")
  default void pinnedPostsStayOnTopOfAProfileAndAGroup() throws Exception {
    try (Reader skipper = signedUp("skipper", 1);
        Reader sailor = signedUp("sailor", 2)) {
      skipper.usePhone();
      skipper.goTo("/");
      postTwo(skipper, "About me", "Good morning");
      skipper.goTo("/@skipper");
      pinTheOlder(skipper, "About me", "Good morning");
      skipper.choose(".pins [data-action=pin]");
      skipper.awaitRead(List.of("Good morning", "About me"));
      skipper.awaitFocus(".block article");
      skipper.await("main:not(:has([data-pinned]))");

      createGroup(skipper, "crew", "Crew");
      postTwo(skipper, "Safety rules", "Wind today");
      pinTheOlder(skipper, "Safety rules", "Wind today");
      operate("PUT", "/v1/groups/crew/members/sailor", "{}");
      sailor.goTo("/groups/crew");
      sailor.awaitRead(List.of("Safety rules", "Wind today", "Safety rules"));
      sailor.await(".pins .post:not(:has([data-action=pin]))");
      sailor.await("#connection[data-state=live]");
      skipper.choose(".pins [data-action=remove]");
      skipper.choose(Communities.CONFIRM);
      skipper.awaitRead(List.of("Wind today"));
      sailor.awaitRead(List.of("Wind today"));
    }
  }

  private static void postTwo(Reader author, String older, String newer) {
    author.compose(older + SUBMIT_POST);
    author.awaitRead(List.of(older));
    author.compose(newer + SUBMIT_POST);
    author.awaitRead(List.of(newer, older));
  }

  private static void pinTheOlder(Reader reader, String older, String newer) throws IOException {
    reader.choose(".block:last-child > :last-child [data-action=pin]");
    reader.awaitRead(List.of(older, newer, older));
    reader.awaitFocus(Reader.menuOf(".block [data-pinned]"));
    assertThat(
            reader.run(
                "return document.activeElement.getBoundingClientRect().bottom < innerHeight"))
        .as("whether the button is still on the screen")
        .isEqualTo(true);
    reader.assertAccessible();
  }

  private Reader signedUp(String name, int host) {
    Reader reader = Reader.open(hosts().web(host), PATIENCE);
    // The refresh once a minute would hide a missing live update.
    reader.prepare(
        "const set = setInterval; window.setInterval = (act, ms) => ms < 60_000 && set(act, ms);");
    reader.signUp(name, Communities.PASSWORD);
    reader.awaitShown("Get started");
    return reader;
  }

  private static void createGroup(Reader manager, String name, String displayName)
      throws IOException {
    manager.goTo("/groups");
    manager.choose("[data-action=new-group]");
    manager.assertAccessible();
    manager.fill("dialog [name=group]", name + Keys.TAB + displayName + Keys.ENTER);
    manager.await("[data-composer=" + name + "]");
  }

  private static void openTab(Reader reader, String tab) {
    String link = "main [href$='?show=" + tab + "']";
    reader.choose(link);
    reader.await(link + "[aria-current]");
  }

  private static void changeRole(Reader manager, String role) {
    manager.choose("[data-user=father] [data-action=manage-member]");
    manager.choose("dialog [value=" + role + "]");
    manager.choose(Communities.CONFIRM);
    manager.await("body:not(:has(dialog))");
  }
}
