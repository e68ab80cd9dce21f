package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.json.Json;

/** A new member finds people, groups and hashtags in a lively community. */
@Tag("operations")
class ArrivalIT extends SingleHost {
  private static final String TEXTS =
      "[...document.querySelectorAll(arguments[0])].map(each => each.textContent)";
  private static final String ROW_POSITIONS =
      "[...document.querySelectorAll('main article')].map(row => row.getBoundingClientRect().top +"
          + " scrollY)";

  @Test
  void aNewMemberFindsHerWay() throws Exception {
    Phone ben = fillCommunity();
    Phone nora = join();
    seeAnEmptyHome(nora);
    follow(nora);
    searchForTags(nora);
    navigate(nora);
    readAGroupInHome(ben, nora);
    keepTheNameWithoutAHost(nora);
  }

  private Phone fillCommunity() throws Exception {
    Phone ben = member("ben");
    ben.call(
        "POST", "/v1/groups", "{'user': 'ben', 'group': 'crew', 'displayName': 'Saturday crew'}");
    ben.call("POST", "/v1/groups", "{'user': 'ben', 'group': 'board', 'closed': true}");
    ben.call(
        "POST",
        "/v1/groups/board/posts",
        "{'post': {'author': 'ben', 'requestId': 'board', 'text': 'About the #rowdies'}}");
    operate(
        "POST",
        "/v1/users",
        """
        {'name': 'carla', 'displayName': 'Carla de la Fuente',
         'about': 'Rows on weekends, bakes on weekdays, and coaches the juniors'}
        """);
    ben.call(
        "POST", "/v1/users/ben/posts", "{'requestId': '1', 'text': 'Calm water today #rowing'}");
    post("carla", "'text': 'Who repairs the #rowboat? #rowing #cake'");
    operate("PUT", "/v1/users/ben/standing", "{'standing': 'ADMINISTRATOR'}");
    operate("POST", "/v1/users", "{'name': 'coach', 'password': '%s'}".formatted(PASSWORD));
    ben.call("PUT", "/v1/users/coach/staff", "{'staff': true}");
    ben.call(
        "POST",
        "/v1/users/ben/posts",
        "{'requestId': '2', 'text': 'The boathouse opens at six', 'announce': true}");
    return ben;
  }

  private Phone join() throws Exception {
    Map<String, List<String>> invitation =
        new Json().toType(operate("POST", "/v1/invitations", "{'links': 1}"), Json.MAP_TYPE);
    Phone nora = visitor("nora").load("/invite/" + invitation.get("codes").get(0));
    nora.fill("[name=displayName]", "Nora Neumann")
        .fill("[name=name]", "nora")
        .fill("[name=password]", PASSWORD)
        .submit();
    return nora.says("h1", "Get started")
        .has("[data-welcome] [data-push]")
        .shows(".announcement", "The boathouse opens at six")
        .has("[data-action=add-picture]")
        .has(".recent-posts [data-post]", 2)
        .checkBothWidths("first-run");
  }

  private void keepTheNameWithoutAHost(Phone nora) throws Exception {
    operate("PATCH", "/v1/community", "{'name': 'Rowing club'}");
    nora.load("/people").shows(".brand", "Rowing club");
    nora.reader().prepare("window.fetch = () => Promise.reject(new TypeError('No network'));");
    nora.load("/").says("#connection", "No connection, retrying…").shows(".brand", "Rowing club");
  }

  private static void seeAnEmptyHome(Phone nora) throws Exception {
    nora.act("go-home").says("h1", "Home").lacks("[data-welcome]");
    nora.has(".recent-posts [data-post]", 2).act("mark-read").checkBothWidths("empty-home");
  }

  private static void follow(Phone nora) throws Exception {
    nora.open("/welcome").has(".recent-posts [data-post]", 2);
    assertThat(nora.strings(TEXTS, ".suggested .person .handle"))
        .containsExactly("@coach", "@ben", "@carla", "@crew");
    List<String> before = nora.strings(ROW_POSITIONS);
    nora.tap("[data-follow=carla]").has("[data-following=true]");
    nora.act("join").says("[data-group=crew]", "member").checkDocument("first-run-followed");
    assertThat(nora.strings(ROW_POSITIONS)).isEqualTo(before);

    nora.load("/").shows("[data-post]", "Who repairs").lacks(".recent-posts");
    assertThat(nora.requests()).noneMatch(request -> request.matches(".* /v1/posts(\\?.*)?"));
    nora.open("/welcome").has("[data-follow]", 2).lacks("[data-group]");
  }

  private static void searchForTags(Phone nora) throws Exception {
    nora.tap(".bar [href='/search']").has(".tag-links a").checkBothWidths("tags-in-use");
    assertThat(nora.strings(TEXTS, ".tag-links a")).containsExactly("#rowing", "#rowboat", "#cake");

    nora.fill("[name=q]", "satur").has(".search-suggestions [href='/groups/crew']");
    nora.fill("[name=q]", "ca").has(".search-suggestions [href='/@carla']");
    nora.checkBothWidths("suggestions");
    nora.fill("[name=q]", "#rowb").has(".search-suggestions [href='/tags/rowboat']");

    nora.fill("[name=q]", "#row").submit().has("[data-results=posts] [data-post]", 2);
    assertThat(nora.strings(TEXTS, ".tag-links a"))
        .containsExactlyInAnyOrder("#rowing", "#rowboat");
    nora.checkBothWidths("tag-search").tap(".tag-links [href='/tags/rowboat']");
    nora.shows("h1", "#rowboat").has("[data-post]", 1).act("bookmark");
  }

  private static void readAGroupInHome(Phone ben, Phone nora) throws Exception {
    ben.call(
        "POST",
        "/v1/groups/crew/posts",
        "{'post': {'author': 'ben', 'requestId': 'crew', 'text': 'We start at nine'}}");
    nora.load("/people").has("[data-unread-groups]");
    nora.open("/").shows(".group-mark + .content", "We start at nine");
    nora.checkBothWidths("group-post").lacks("[data-unread-groups]");
  }

  private static void navigate(Phone nora) throws Exception {
    nora.tap("#navigation > [data-menu]")
        .lacks("#more [href='/search'], #you")
        .checkDocument("menu");
    nora.tap("#bookmarks").shows("[data-post]", "Who repairs");
    assertThat(nora.strings(TEXTS, "#navigation [aria-current]")).containsExactly("Bookmarks");
    nora.tap("#your-picture").has("#your-picture[aria-current]").shows("h1", "Nora Neumann");
  }
}
