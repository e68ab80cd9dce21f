package parley.acceptance.scenarios;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A reader sorts people into lists, and follows hashtags. */
interface OwnTimelines extends Operated {
  @Test
  default void aListTakesPostsOutOfHomeAndAFollowedTagBringsOthersIn() throws Exception {
    for (String name : List.of("curator", "tenor", "gardener")) {
      operate("POST", "/v1/users", "{'name': '" + name + "'}");
    }
    operate("PUT", "/v1/users/curator/followees/tenor", "{}");
    operate("POST", "/v1/users/tenor/posts", "{'text': 'We sing at six', 'requestId': '1'}");
    operate("POST", "/v1/users/gardener/posts", "{'text': 'Red #Roses', 'requestId': '1'}");
    try (Reader curator = Reader.open(hosts().web(1), PATIENCE)) {
      curator.signIn("curator");
      curator.awaitRead(List.of("We sing at six"));
      curator.click("main a[href='/lists']");
      curator.click("[data-action=edit-list]");
      curator.type("dialog [name=title]", "Choir");
      curator.click("dialog [name=exclusive]");
      curator.click("dialog [data-action=confirm]");
      curator.click("main a[href^='/lists/']");
      curator.click("main a[href$='show=members']");
      curator.click("[data-member]");
      curator.awaitShown("Saved");
      curator.click("main .views a");
      curator.awaitRead(List.of("We sing at six"));
      curator.goTo("/@tenor");
      curator.click("[data-action=lists]");
      curator.await("dialog [data-member]:checked");

      curator.goTo("/tags/Roses");
      curator.click("[data-follow-tag=roses]");
      curator.awaitShown("Posts with #roses now appear in Home.");
      curator.click("#navigation a[href='/']");
      curator.await("main .timelines");
      curator.awaitRead(List.of("Red #Roses"));
      operate("POST", "/v1/users/gardener/posts", "{'text': 'White #roses', 'requestId': '2'}");
      curator.awaitShown("White #roses");
      curator.click("main a[href='/tags']");
      curator.click("[data-follow-tag=roses]");
      curator.awaitShown("You unfollowed #roses.");

      curator.goTo("/lists");
      curator.click("main a[href^='/lists/']");
      curator.click("[data-action=delete-list]");
      curator.click("dialog [data-action=confirm]");
      curator.awaitShown("Only you see your lists.");
      curator.click("#navigation a[href='/']");
      curator.awaitRead(List.of("We sing at six"));
    }
  }
}
