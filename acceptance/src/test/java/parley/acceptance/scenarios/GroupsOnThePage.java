package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** People use groups in the web UI, by keyboard alone, at a desk and on a phone. */
interface GroupsOnThePage extends Operated {
  String SUBMIT_POST = Keys.chord(Keys.CONTROL, Keys.ENTER);

  @Test
  default void aTeacherRunsAClosedGroupThatAParentReadsOnAPhone() throws Exception {
    try (Reader tutor = signedUp("tutor", 1);
        Reader parent = signedUp("parent", 2)) {
      parent.usePhone();
      createGroup(tutor, "class5b", "Class 5b");
      askAndApprove(tutor, parent);
      announceAndReply(tutor, parent);
      chooseTheAudience(tutor, parent);
      keepOutOfHomeAndSearch(tutor, parent);
      moderateAndRemove(tutor, parent);
      assertThat(operate("GET", "/v1/users/parent/posts", ""))
          .contains("Hello, all")
          .doesNotContain("cake", "boots", "Too late");
      openTab(tutor, "settings");
      tutor.choose("[data-action=delete-group]");
      tutor.fill("dialog [name=name]", "class5\n");
      tutor.awaitShown("That is not the short name");
      tutor.press("b\n");
      tutor.await("main .groups");
      tutor.await("#navigation [data-my-groups]:empty");
    }
  }

  private static void askAndApprove(Reader tutor, Reader parent) throws IOException {
    parent.choose("#navigation [href='/groups']");
    parent.fill(".groups [name=q]", "5b\n");
    parent.await("[name=q][value='5b']");
    parent.choose("[data-group=class5b] [data-action=join]");
    parent.await("[data-action=withdraw-request]");
    parent.assertAccessible();
    parent.press("\n");
    parent.awaitShown("You have asked to join.");

    tutor.await("#navigation [data-unread='1']");
    tutor.choose("#navigation [href='/notifications']");
    tutor.awaitShown("parent asked to join Class 5b.");
    tutor.choose("[data-kind=GROUP_REQUEST] a");
    tutor.await("[data-action=approve]");
    tutor.assertAccessible();
    tutor.choose("[data-action=approve]");
    parent.awaitShown("Only members of Class 5b (@class5b) can read this.");
  }

  private static void announceAndReply(Reader tutor, Reader parent) throws IOException {
    parent.choose("#navigation [href='/']");
    parent.await(".group-chips a");
    tutor.choose("main [href='/groups/class5b']");
    tutor.fill(
        "[data-composer=class5b] textarea", "We hike on Friday" + Keys.TAB + " " + SUBMIT_POST);
    parent.await(".announcement [data-group-mark=class5b]");
    parent.await("[data-unread-groups]:not(:empty)");
    parent.assertAccessible();
    parent.choose(".group-chips a");
    parent.await("[data-unread-groups]:empty");
    parent.await("main .post:has([data-group-mark]):not(:has([data-action=boost]))");
    parent.press("j");
    parent.press("r");
    parent.await("[data-answer] [data-audience=class5b]");
    parent.assertAccessible();
    parent.press("With boots?" + SUBMIT_POST);
    tutor.awaitRead(List.of("@tutor With boots?", "We hike on Friday"));
    tutor.assertAccessible();
  }

  /** The audience stays with the text: in a draft, in the outbox, and for the next post. */
  private static void chooseTheAudience(Reader tutor, Reader parent) {
    parent.goTo("/");
    parent.awaitShown("Everybody can read this.");
    parent.fill("main textarea", "Hello, all" + SUBMIT_POST);
    parent.await("[data-state=safe], [data-author=parent]:not(:has(.group-mark))");
    parent.press("I bring cake");
    parent.fill(".post-to:not([hidden]) select", Keys.ARROW_DOWN.toString());
    assertThat(parent.run("return localStorage['parley.draft.parent']"))
        .as("the draft that older tabs read")
        .isNull();
    parent.reload();
    parent.await("[data-audience=class5b]");
    parent.setOffline(true);
    parent.fill("main textarea", SUBMIT_POST);
    parent.await(".outbox [data-group-mark=class5b]");
    parent.leave();
    parent.setOffline(false);
    parent.goTo("/");
    parent.await("[data-audience=class5b]");
    tutor.awaitRead(List.of("I bring cake", "@tutor With boots?", "We hike on Friday"));
  }

  private static void keepOutOfHomeAndSearch(Reader tutor, Reader parent) throws IOException {
    parent.goTo("/groups/class5b?show=settings");
    parent.fill("[name=hideFromHome]", " ");
    parent.awaitShown("Your choice was saved.");
    parent.assertAccessible();
    parent.reload();
    parent.fill("[name=notify]", " ");
    parent.awaitShown("Your choice was saved.");
    parent.choose("#navigation [href='/']");
    parent.awaitRead(List.of("Hello, all"));
    tutor.fill("main textarea", "The bus leaves at eight" + SUBMIT_POST);
    parent.await("[data-unread-in=class5b]:not(:empty)");
    parent.awaitRead(List.of("Hello, all"));
    parent.goTo("/notifications");
    parent.awaitShown("The bus leaves at eight");
    parent.goTo("/groups/class5b?show=search");
    parent.fill("main [name=q]", "friday\n");
    parent.awaitRead(List.of("We hike on Friday"));
    parent.assertAccessible();
  }

  private static void moderateAndRemove(Reader tutor, Reader parent) throws IOException {
    parent.choose("main .views a");
    parent.awaitShown("I bring cake");
    tutor.choose("[data-author=parent] [data-action=moderate]");
    tutor.choose(Communities.CONFIRM);
    parent.awaitRead(List.of("The bus leaves at eight", "@tutor With boots?", "We hike on Friday"));
    tutor.awaitShown("Post deleted");

    openTab(tutor, "settings");
    tutor.assertAccessible();
    tutor.choose("[data-action=leave]");
    tutor.choose(Communities.CONFIRM);
    tutor.awaitShown("You are the last manager.");
    tutor.press(Keys.ESCAPE.toString());
    tutor.fill("[name=managersOnly]", " \n");
    tutor.await("[name=managersOnly][checked]");
    parent.reload();
    parent.awaitShown("Only managers can post in this group.");

    openTab(tutor, "members");
    changeRole(tutor, "MANAGER");
    parent.await("[data-composer=class5b]");
    parent.assertAccessible();
    changeRole(tutor, "NONE");
    parent.awaitShown("Only members can read the posts of this group.");
    assertThat(parent.shown()).isEmpty();
    parent.choose("#navigation [href='/']");
    parent.fill("main textarea", "Too late" + SUBMIT_POST);
    parent.await("[data-state=refused] [data-group-mark=class5b]");

    tutor.fill("[name=members]", "no-such-user, @parent " + Keys.TAB + Keys.ENTER);
    tutor.awaitShown("Couldn’t add no-such-user");
    tutor.assertAccessible();
    parent.await(".group-chips a");
  }

  @Test
  default void oneLinkLeadsNewAndExistingUsersIntoItsGroups() throws Exception {
    try (Reader head = signedUp("head", 1)) {
      operate("PUT", "/v1/users/head/standing", "{'standing': 'ADMINISTRATOR'}");
      try {
        createGroup(head, "band", "Band");
        createGroup(head, "choir", "Choir");
        head.fill("main textarea", "Welcome to the choir" + SUBMIT_POST);
        openTab(head, "links");
        head.assertAccessible();
        head.fill("[name=people]", "2");
        head.fill("[name=groups]", Keys.END + ", band\n");
        String link = URI.create(head.await("dialog .links").getDomProperty("value")).getPath();
        operate(
            "POST", "/v1/users", "{'name': 'tenor', 'password': '" + Communities.PASSWORD + "'}");
        followLink(link, "alto", false);
        followLink(link, "tenor", true);
        head.goTo("/notifications");
        head.awaitShown("alto joined Choir with a link.");
        head.awaitShown("tenor joined Choir with a link.");
      } finally {
        operate("PUT", "/v1/users/head/standing", "{'standing': 'MEMBER'}");
      }
    }
  }

  private void followLink(String link, String name, boolean hasAccount) throws IOException {
    try (Reader singer = Reader.open(hosts().web(2), PATIENCE)) {
      singer.usePhone();
      singer.goTo(link);
      singer.awaitShown("a member of these groups: choir, band.");
      singer.assertAccessible();
      if (hasAccount) {
        singer.choose("main [href^='/login']");
        singer.await("[autocomplete=current-password]");
      }
      singer.fill("main [name=name]", name + Keys.TAB + Communities.PASSWORD + Keys.ENTER);
      if (hasAccount) {
        singer.awaitShown("You’re signed in as " + name);
        singer.choose("main form button");
      }
      singer.await("[data-composer=choir]");
      singer.awaitRead(List.of("Welcome to the choir"));
      singer.goTo("/groups/band?show=settings");
      singer.choose("[data-action=leave]");
      singer.choose(Communities.CONFIRM);
      singer.await("[data-action=join]");
    }
  }

  @Test
  default void aUserWithoutAPasswordSeesGroupsAndLearnsWhatJoiningTakes() throws Exception {
    operate("POST", "/v1/users", "{'name': 'onlooker'}");
    try (Reader coach = signedUp("coach", 1);
        Reader onlooker = Reader.open(hosts().web(2), PATIENCE)) {
      createGroup(coach, "rowing", "Rowing");
      onlooker.signIn("onlooker");
      onlooker.goTo("/groups");
      onlooker.await("[data-group=rowing]:not(:has(button))");
      onlooker.goTo("/@rowing");
      onlooker.awaitShown("Groups need a password");
      onlooker.assertAccessible();
      onlooker.await("body.signed-in");
    }
  }

  private Reader signedUp(String name, int host) {
    Reader reader = Reader.open(hosts().web(host), PATIENCE);
    reader.signUp(name, Communities.PASSWORD);
    reader.await("[aria-label=Everyone]");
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
    manager.choose("[data-user=parent] [data-action=manage-member]");
    manager.choose("dialog [value=" + role + "]");
    manager.choose(Communities.CONFIRM);
    manager.await("body:not(:has(dialog))");
  }
}
