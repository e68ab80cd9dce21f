package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.junit.jupiter.InjectSoftAssertions;
import org.assertj.core.api.junit.jupiter.SoftAssertionsExtension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.Keys;
import org.openqa.selenium.json.Json;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;

/** An office sets up a school, and a parent tries to pass for its teacher. One host, on phones. */
@ExtendWith(SoftAssertionsExtension.class)
class StaffIT implements Operated {
  private static final String PASSWORD = "violet kettle 83 moon";

  @InjectSoftAssertions private SoftAssertions findings;
  private LocalCluster cluster;
  private Phone office;
  private Phone teacher;
  private Phone anna;

  @Override
  public LocalCluster hosts() {
    return cluster;
  }

  @Test
  @Tag("operations")
  void inGerman() throws Exception {
    play("de");
  }

  @Test
  @Tag("operations")
  void inArabic() throws Exception {
    play("ar");
  }

  private void play(String language) throws Exception {
    try (LocalCluster started = LocalCluster.create(RealHosts.home())) {
      cluster = started;
      cluster.startSingleHost();
      try (Phone first = new Phone(cluster.web(1), "office", language, findings);
          Phone second = new Phone(cluster.web(1), "weber", language, findings);
          Phone third = new Phone(cluster.web(1), "anna", language, findings)) {
        office = first;
        teacher = second;
        anna = third;
        setUpTheSchool();
        inviteTheClass();
        imitateTheTeacher();
        reserveGroups();
        requireSecondFactors();
      } finally {
        Browser.quitIdle();
      }
    }
  }

  private void setUpTheSchool() throws Exception {
    operate("PATCH", "/v1/community", "{'readers': 'MEMBERS', 'joiners': 'INVITED'}");
    Map<String, List<String>> made =
        new Json().toType(operate("POST", "/v1/invitations", "{}"), Json.MAP_TYPE);
    signUp(office, "/invite/" + made.get("codes").get(0), "Sekretariat");
    operate("PUT", "/v1/users/office/standing", "{'standing': 'ADMINISTRATOR'}");

    office.load("/setup").fill("[data-setup] [name=name]", "Parkschule").submit().act("new-group");
    office.fill("dialog [name=group]", "2031b").fill("dialog [name=displayName]", "Klasse 4b");
    office.tap("dialog .primary").shows("[data-setup] li", "Klasse 4b");
    office.tap("[name=onlyStaffStartPosts]").check("setup-groups").submit();
    office.tap("[name=groups][value='2031b']").check("setup-invitations");
    signUp(teacher, makeLinks(office), "Frau Weber");
    office.call("PUT", "/v1/groups/2031b/members/weber", "{'role': 'MANAGER'}");
    office.call("PUT", "/v1/users/weber/staff", "{'staff': true}");
  }

  private void inviteTheClass() throws Exception {
    teacher.load("/groups/2031b?show=links").fill("[name=labels]", "Schmidt\nAdler\nBerg");
    signUp(anna, makeLinks(teacher), "Anna Schmidt");
    teacher
        .act("single-links")
        .says("[data-link='1']", "Used by {users}", Map.of("users", "Anna Schmidt @anna"))
        .check("staff-links");

    teacher.call("POST", "/v1/groups/2031b/posts", announcement("weber", "Wandertag"));
    teacher
        .open("/announcements")
        .says(
            ".receipt",
            "{count, plural, one {# invitation is unused} other {# invitations are unused}}",
            Map.of("count", 2))
        .check("unused-invitations");
  }

  private void imitateTheTeacher() throws Exception {
    operate(
        "POST",
        "/v1/users",
        "{'name': 'ben', 'displayName': 'Frau Weber', 'password': '%s'}".formatted(PASSWORD));
    Map<String, String> session =
        new Json()
            .toType(
                operate("POST", "/v1/users/ben/tokens", "{'password': '%s'}".formatted(PASSWORD)),
                Json.MAP_TYPE);
    String ben = session.get("token");
    callWith(ben, "POST", "/v1/groups", "{'group': 'fake', 'displayName': 'Klasse 4b'}");
    callWith(ben, "PUT", "/v1/groups/fake/members/anna", "{}");
    callWith(ben, "POST", "/v1/groups/fake/posts", announcement("ben", "Bitte 20 € mitbringen"));

    anna.load("/")
        .has(".announcement", 2)
        .says(".announcement:first-of-type [data-badge=staff]", "badge|Staff");
    anna.has("[data-badge=staff]", 1).check("staff-announcement");
    anna.open("/search?q=Weber").has("[data-user=weber]:has([data-badge=staff]) + [data-user=ben]");
    anna.open("/messages/new").fill("[name=to]", "Frau Weber");
    anna.has(".names [aria-selected=true]:has([data-badge=staff]) + [data-name=ben]")
        .check("staff-completion");
    anna.tap(".names [data-name=weber]").fill("main textarea", "Mia ist krank.");
    anna.reader().press(Keys.ENTER.toString());
    anna.has(".talk h1 [data-badge=staff]");

    anna.open("/notifications").shows("[data-added-to=fake]", "@ben").check("added");
    anna.act("leave").says("[data-added-to=fake]", "You left the group.");
    anna.open("/").has(".announcement", 1);
  }

  private void reserveGroups() throws Exception {
    office.open("/community?show=settings").has("[name=onlyStaffStartPosts]:checked");
    office
        .tap("[name=onlyStaffCreateGroups]")
        .tap("[data-settings=staff] .primary")
        .says("#said", "Saved")
        .check("staff-settings");
    office.open("/community?show=log").has("[data-deed=GRANT_STAFF]").check("staff-log");
    assertThat(
            office.strings(
                "[...document.querySelector('[data-deed]').querySelectorAll('small')].map(each =>"
                    + " each.textContent.trim())"))
        .containsExactly(office.message("Only staff can create groups."));
    anna.load("/groups").has("[data-group='2031b']").lacks("[data-action=new-group]");
    teacher.load("/groups").has("[data-action=new-group]");
  }

  private void requireSecondFactors() throws Exception {
    String save = "[data-settings=second-factor] .primary";
    office.open("/community?show=settings").tap("[name=staffNeedSecondFactor]").tap(save);
    office.says(
        "[data-settings=second-factor]",
        "First add a second factor to your own account in Settings.");
    addAuthenticator(office);
    addAuthenticator(anna);
    office.tap(save).shows("[data-without-factor]", "Frau Weber").check("require-factor");
    office.confirm().lacks("dialog");

    office.open("/community?show=members").says("[data-user=anna]", "Has a second factor.");
    office.tap("[data-manage=anna]").act("remove-second-factor").has("[data-action=confirm]");
    office.check("remove-factor").confirm().says("#said", "Second factor removed");
    office.open("/community?show=log").has("[data-deed=RESET_SECOND_FACTORS]");
    office.says("[data-deed=UPDATE_COMMUNITY]", "Administrators and staff need a second factor.");
    anna.open("/notifications").has("[data-kind=SECOND_FACTORS_RESET]").check("factor-removed");
  }

  private static void addAuthenticator(Phone person) throws Exception {
    String secret = "A".repeat(16) + "B".repeat(16);
    person.call(
        "PUT",
        "/v1/users/%s/authenticator".formatted(person.username()),
        "{'secret': '%s', 'code': '%s'}".formatted(secret, Oathtool.code(secret, 0)));
  }

  private static String announcement(String author, String text) {
    return "{'post': {'author': '%s', 'text': '%s', 'requestId': '1', 'announce': true}}"
        .formatted(author, text);
  }

  private void callWith(String token, String method, String path, String json) throws Exception {
    var answer =
        send(
            request(1, path + "?features=groups")
                .header("authorization", "Bearer " + token)
                .method(method, HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'))));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
  }

  /** Returns the path of the first link. */
  private static String makeLinks(Phone inviter) throws Exception {
    inviter.act("make-links").shows(".link-card:has(svg) [data-card-groups]", "Klasse 4b");
    String link = inviter.strings("[document.querySelector('.link-card code').textContent]").get(0);
    inviter.checkDialog("cards-of-" + inviter.username());
    return URI.create(link).getPath();
  }

  private static void signUp(Phone person, String link, String name) {
    person
        .load(link)
        .fill("[name=displayName]", name)
        .fill("[name=name]", person.username())
        .fill("[name=password]", PASSWORD)
        .submit()
        .has("[data-welcome]");
  }
}
