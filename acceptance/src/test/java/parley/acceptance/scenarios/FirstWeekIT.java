package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Color;
import java.awt.Graphics;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.junit.jupiter.InjectSoftAssertions;
import org.assertj.core.api.junit.jupiter.SoftAssertionsExtension;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.json.Json;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;

/**
 * A school's first week in a closed community, on the phones of an administrator, a teacher and two
 * parents. The languages share one host, and each has its own people and group.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(SoftAssertionsExtension.class)
@Tag("operations")
class FirstWeekIT implements Operated {
  private static final String PASSWORD = "violet kettle 83 moon";
  private static final String COMPOSER = "dialog [name=text]";
  private static final String MORE = "#navigation [data-menu]";
  private static final int FAMILIES = 30;
  private static final int FIRST_VISIT_REQUESTS_MAX = 43;

  /** What people write. Their usernames end with the number. */
  private record Words(
      int number,
      String school,
      String group,
      String head,
      String teacher,
      String mother,
      String father,
      String rule,
      String tag,
      String tuesday,
      String wednesday,
      String remark) {
    String surname() {
      return teacher.substring(teacher.indexOf(' ') + 1);
    }
  }

  private static LocalCluster cluster;

  @TempDir private Path folder;
  @InjectSoftAssertions private SoftAssertions findings;
  private final List<Phone> phones = new ArrayList<>();
  private Words words;
  private String group;
  private Phone head;
  private Phone teacher;
  private Phone mother;
  private Phone father;

  @BeforeAll
  static void startAClosedCommunity() throws Exception {
    cluster = LocalCluster.create(RealHosts.home());
    cluster.startSingleHost();
    Operated operator = () -> cluster;
    operator.operate(
        "POST", "/v1/users", "{'name': 'founder0', 'password': '%s'}".formatted(PASSWORD));
    operator.operate("PUT", "/v1/users/founder0/standing", "{'standing': 'ADMINISTRATOR'}");
    operator.operate("PATCH", "/v1/community", "{'readers': 'MEMBERS', 'joiners': 'INVITED'}");
  }

  @AfterEach
  void closePhones() {
    phones.forEach(Phone::close);
  }

  @AfterAll
  static void stop() {
    try {
      Browser.quitIdle();
    } finally {
      cluster.close();
    }
  }

  @Override
  public LocalCluster hosts() {
    return cluster;
  }

  @Test
  void inGerman() throws Exception {
    week(
        "de",
        new Words(
            1,
            "Grundschule am Park",
            "Klasse Weber",
            "Herr Schäfer",
            "Frau Weber",
            "Özlem Müller",
            "Ben Krause",
            "Wir bleiben freundlich.",
            "Wandertag",
            "Wir wandern am Dienstag.",
            "Wir wandern am Mittwoch.",
            "Morgen fällt die Schule aus!"));
  }

  @Test
  void inArabic() throws Exception {
    week(
        "ar",
        new Words(
            2,
            "مدرسة النور",
            "صف سميرة",
            "المدير خالد",
            "الأستاذة سميرة",
            "مريم حداد",
            "يوسف منصور",
            "نتعامل باحترام.",
            "الرحلة",
            "نذهب يوم الثلاثاء.",
            "نذهب يوم الأربعاء.",
            "لا دراسة غدًا!"));
  }

  @Test
  @Order(1) // the German names and posts would count as texts outside the catalogue
  void inThePseudoLanguageAllTextsComeFromTheCatalogue() throws Exception {
    week(
        Phone.PSEUDO,
        new Words(
            3,
            "Школа",
            "Клас Коваль",
            "Пан Бондар",
            "Пані Коваль",
            "Олена Мельник",
            "Тарас Ткач",
            "Будьмо чемні.",
            "Похід",
            "Ідемо у вівторок.",
            "Ідемо в середу.",
            "Завтра уроків немає!"));

    mother
        .reader()
        .run(
            """
            document.body.innerHTML = `<p title="Hint">⟦One <b>whole</b> sentence⟧ and more</p>
                <bdi>Nobody</bdi><input aria-label="⟦Name⟧ field" placeholder="Type here">`;
            """);
    assertThat(mother.textsOutsideCatalogue())
        .containsExactly(
            "p[title]: Hint",
            "p: sentence⟧ and more",
            "bdi: Nobody",
            "input[aria-label]: ⟦Name⟧ field",
            "input[placeholder]: Type here");
  }

  private void week(String language, Words written) throws Exception {
    words = written;
    group = "class" + words.number();
    head = phone("head", language);
    teacher = phone("teacher", language);
    mother = phone("mother", language);
    father = phone("father", language);

    openTheSchool();
    visitAsAStranger();
    List<String> links = printThirtyLinks();
    joinWithMistakes(links.get(0));
    useAndWithdrawLinks(links);
    announce();
    readAndCorrect();
    chooseTheAudienceOnce();
    imitateTheTeacher();
    completeAndPostAPicture();
    search();
    writeToTheTeacher();
    reportAndDecide();
    if (language.equals(Phone.PSEUDO) || Phone.SCREENSHOTS.isPresent()) {
      new PageTour(head, teacher, mother, group, words.tag(), folder).visitAll();
    }
    loseTheConnection();
    chooseAnotherLanguage();
  }

  private Phone phone(String role, String language) throws IOException {
    Phone phone = new Phone(cluster.web(1), role + words.number(), language, findings);
    phones.add(phone);
    return phone;
  }

  private void openTheSchool() throws Exception {
    operate(
        "PATCH",
        "/v1/community",
        "{'name': '%s', 'rules': {'texts': ['%s']}}".formatted(words.school(), words.rule()));
    Map<String, List<String>> invitation =
        new Json()
            .toType(operate("POST", "/v1/invitations", "{'links': 1, 'people': 2}"), Json.MAP_TYPE);
    String link = "/invite/" + invitation.get("codes").get(0);
    signUp(head.load(link), words.head());
    operate("PUT", "/v1/users/" + head.username() + "/standing", "{'standing': 'ADMINISTRATOR'}");

    signUp(teacher.load(link), words.teacher());
    teacher.says("h1", "Get started").tap("#navigation [href='/groups']").act("new-group");
    teacher.fill("dialog [name=group]", group).fill("dialog [name=displayName]", words.group());
    teacher.check("new-group").tap("dialog .primary").shows("h1", words.group());
  }

  private void signUp(Phone person, String name) {
    person
        .fill("[name=displayName]", name)
        .fill("[name=name]", person.username())
        .fill("[name=password]", PASSWORD)
        .submit();
    person.says("[data-welcome]", "Welcome to {community}!", Map.of("community", words.school()));
  }

  private void visitAsAStranger() throws IOException {
    mother
        .load("/")
        .says("h1", "Sign in")
        .lacks("[href='/signup'], [href='/cluster']")
        .check("first-visit");
    assertThat(mother.requests())
        .hasSizeLessThanOrEqualTo(FIRST_VISIT_REQUESTS_MAX)
        .noneMatch(request -> request.startsWith("4") || request.endsWith("/post.js"));
  }

  private String family(int number) {
    return words.group() + " " + number;
  }

  private List<String> printThirtyLinks() throws IOException {
    List<String> labels = IntStream.rangeClosed(1, FAMILIES).mapToObj(this::family).toList();
    head.load("/groups/" + group + "?show=links")
        .fill("[name=labels]", String.join("\n", labels))
        .act("make-links");
    head.says(
        "dialog h2",
        "{count, plural, one {Your link} other {Your # links}}",
        Map.of("count", FAMILIES));
    head.has("dialog .link-card .qr svg", FAMILIES).check("link-sheet");
    head.reader().run("window.print = () => dispatchEvent(new Event('beforeprint'))");
    head.act("print").says("dialog", "Check the printout before you close this.");
    String texts = "[...document.querySelectorAll(arguments[0])].map(each => each.textContent)";
    assertThat(head.strings(texts, ".printout .link-card:has(svg) strong")).isEqualTo(labels);
    List<String> links = head.strings(texts, ".printout code");
    assertThat(links).doesNotHaveDuplicates();
    head.act("close").lacks("dialog");
    return links.stream().map(link -> URI.create(link).getPath()).toList();
  }

  private void joinWithMistakes(String link) throws IOException {
    mother.load(link).has("form > .field:first-child [name=displayName]:required").submit();
    mother.says("[name=displayName] + .problem", "Enter your name.");
    mother
        .fill("[name=displayName]", words.mother())
        .fill("[name=name]", mother.username())
        .fill("[name=password]", "password")
        .submit();
    mother.says(
        "[name=password] + .problem",
        "This password is too easy to guess. Try three or four unrelated words.");
    mother
        .has("[name=password][type=password]")
        .act("show-password")
        .has("[name=password][type=text]")
        .check("sign-up");

    signUp(mother, words.mother());
    mother
        .shows("h1", words.group())
        .says("[data-welcome] [data-push]", "Notify me on this device");
    mother.check("welcome").has("#navigation > *", 5).tap(MORE);
    mother
        .says("#more [href='/public']:not(:has([href='#icon-public']))", "timeline|Everyone")
        .says("#more a", "Settings")
        .lacks("[href='/cluster']")
        .check("more");
    mother.load("/groups/" + group).shows("h1", words.group()).lacks("[data-welcome]");
  }

  private void useAndWithdrawLinks(List<String> links) throws IOException {
    head.act("single-links")
        .shows("[data-link='1']", family(1))
        .says(
            "[data-link='1'][data-state=USED]", "Used by {users}", Map.of("users", motherLabel()));
    head.tap("[data-link='2'] button")
        .confirm()
        .says("[data-link='2']", "link|withdrawn")
        .check("single-links");
    father.load(links.get(0)).says("h1", "Link already used").check("used-link");
    father.open(links.get(1)).says("h1", "Link expired");
    signUp(father.open(links.get(2)), words.father());
  }

  private void announce() throws IOException {
    mother.open("/@" + teacher.username()).tap("[data-follow]").has("[data-following=true]");
    teacher.write(words.tuesday()).tap("[name=announce]").act("post");

    mother.has("#navigation:has([data-unread-announcements='1'])").tap("a:has([data-unread='1'])");
    mother.says(".post.new .why", "Announcement by {user}", Map.of("user", teacherLabel()));
    mother.says(".post .announced", "Announcement").check("announcement-notification");
    father.open("/").shows(".announcement", words.tuesday()).shows(".group-mark", words.group());
    String background =
        "[getComputedStyle(document.querySelector('main article')).backgroundColor]";
    List<String> onHome = father.strings(background);
    father.open("/groups/" + group).says(".post .announced", "Announcement").lacks(".group-mark");
    assertThat(father.strings(background)).isEqualTo(onHome);
    mother
        .open("/")
        .shows(".announcement", words.tuesday())
        .lacks("main .gap")
        .has("main article", 1);
    mother.says(".receipt", "The author sees who has marked this as read.").check("home");
    mother.lacks("[data-composer]").until("document.querySelector('main article').offsetTop < 80");
  }

  private void readAndCorrect() throws IOException {
    mother
        .act("mark-read")
        .lacks(".announcement, #navigation:has([data-unread-announcements='1'])");
    mother
        .tap("[href='/announcements']")
        .shows(".post:has([data-read])", words.tuesday())
        .check("announcements");
    teacher
        .act("receipts")
        .says("dialog h2", "Read by {read} of {total}", Map.of("read", 1, "total", 2));
    teacher.shows(".not-read", words.father()).has(".not-read li", 1).checkDialog("receipts");

    teacher
        .act("edit")
        .fill("[data-edit] textarea", words.wednesday())
        .check("correction")
        .act("save");
    mother.shows(".post:has([data-action=mark-read])", words.wednesday());
    mother.has("#navigation:has([data-unread-announcements='1'])").tap("a:has([data-unread='1'])");
    mother.says(".post.new .why", "{user} updated an announcement", Map.of("user", teacherLabel()));
  }

  private void chooseTheAudienceOnce() throws IOException {
    for (Phone author : List.of(teacher, father)) {
      author
          .load("/")
          .has("main article")
          .write(words.rule())
          .act("post")
          .has("select[aria-invalid]:focus");
      author.says("[data-audience]", "Choose who can read this.").postTo("");
    }
    Object members = father.call("GET", "/v1/community", "null").get("memberCount");
    father.says(
        "[data-audience]",
        "Everyone here can read this ({count, plural, one {# member} other {# members}}).",
        Map.of("count", members));
    father.check("audience").act("close").lacks("dialog");
    teacher.load("/").has("main article");
  }

  private void imitateTheTeacher() throws IOException {
    father
        .open("/settings?show=profile")
        .fill("[name=displayName]", impostor())
        .submit()
        .shows(".own-picture .avatar", impostor().substring(0, 1));
    for (Phone author : List.of(head, teacher, father)) {
      String text = author == father ? words.remark() : words.teacher() + " #" + words.tag();
      author.open("/").write(text).act("post").shows("[data-post]", text);
    }
    mother
        .open("/groups/" + group)
        .says(postBy(teacher) + " [data-badge=manager]", "badge|Manager");
    mother
        .load("/public")
        .shows(postBy(father), impostor() + " @" + father.username())
        .has(postBy(teacher));
    mother.says(postBy(head) + " [data-badge=administrator]", "badge|Admin");
    mother
        .lacks(":is(%s, %s) [data-badge]".formatted(postBy(teacher), postBy(father)))
        .check("everyone");
    mother.until("[...document.querySelectorAll('.byline')].every(line => line.offsetHeight < 32)");

    String account = "/api/v1/accounts/lookup?acct=";
    assertThat((List<?>) mother.call("GET", account + head.username(), "null").get("roles"))
        .hasSize(1);
    assertThat((List<?>) mother.call("GET", account + father.username(), "null").get("roles"))
        .isEmpty();
  }

  private void completeAndPostAPicture() throws IOException {
    mother.open("/groups/" + group).act("write").hasPageDirection(COMPOSER).fill(COMPOSER, " !");
    mother.reader().press(Keys.HOME + "@" + words.surname().substring(1, 4));
    String suggestion = ".names [data-name=" + teacher.username() + "]";
    mother.shows(suggestion, teacherLabel()).check("completion").tap(suggestion);
    mother.reader().press("#" + words.tag().substring(1, 4));
    mother.tap(".names [data-tag='" + words.tag() + "']").hasPageDirection(COMPOSER);

    mother.reader().type("dialog .attachments [type=file]", whitePicture().toString());
    mother.has(".attachments li:has(progress[hidden])").check("attachment").act("post");
    mother
        .shows(postBy(mother), "@%s #%s !".formatted(teacher.username(), words.tag()))
        .hasPageDirection(postBy(mother) + " .text");
    mother
        .until(
            "getComputedStyle(document.querySelector(arguments[0]), '::after').borderWidth ==="
                + " '1px'",
            postBy(mother) + " .pictures button")
        .check("picture");
    teacher
        .open("/notifications")
        .says(".why", "{user} mentioned you", Map.of("user", motherLabel()));
    teacher.shows(postBy(mother) + " .avatar", words.mother().substring(0, 1));
  }

  private Path whitePicture() throws IOException {
    BufferedImage image = new BufferedImage(240, 80, BufferedImage.TYPE_INT_RGB);
    Graphics graphics = image.getGraphics();
    graphics.setColor(Color.WHITE);
    graphics.fillRect(0, 0, image.getWidth(), image.getHeight());
    Path file = folder.resolve("white1.png");
    ImageIO.write(image, "png", file.toFile());
    return file;
  }

  private void search() throws IOException {
    mother.tap(".bar [href='/search']").fill("[name=q]", words.surname()).submit();
    mother
        .shows("[data-results=people]", teacherLabel())
        .shows("[data-results=groups]", words.group());
    mother.has("[data-results=posts] " + postBy(head)).check("search");
  }

  /** The browser has no touch screen, so Enter works as on a desktop. */
  private void writeToTheTeacher() throws IOException {
    mother
        .tap("[href='/messages']")
        .tap("[href^='/messages/new']")
        .fill("[name=to]", words.teacher());
    mother
        .tap(".names [data-name=" + teacher.username() + "]")
        .shows(".chip[data-recipient]", teacherLabel());
    mother.says(
        "main form",
        "{count, plural, one {Only {people} can read this.} other {Only {people} can read this.}}",
        Map.of("count", 1, "people", teacherLabel()));
    mother
        .says("main form", "Enter sends. Shift+Enter starts a new line.")
        .fill("main textarea", words.remark())
        .check("new-message");
    mother.reader().press(Keys.ENTER.toString());
    mother.shows(".talk [data-message]", words.remark()).check("conversation");
    teacher.tap("a:has([data-unread-talks='1'])").shows(".talk-row", motherLabel()).check("inbox");
  }

  private void reportAndDecide() throws IOException {
    String about = impostor() + " @" + father.username();
    mother
        .open("/public")
        .tap(postBy(father) + " .action-menu > button")
        .check("post-menu")
        .tap(postBy(father) + " [data-action=report]")
        .shows("dialog fieldset", words.rule());
    mother.tap("[name=rule-1]").act("also-block").check("report").confirm();
    mother.has("main:not(:has(%s)) %s".formatted(postBy(father), postBy(head)));

    head.tap("a:has([data-to-decide='1'])").tap("[href='/community?show=decide']");
    head.says(
        "[data-report]", "{user} reported {about}", Map.of("user", motherLabel(), "about", about));
    head.shows(".cited-rules", words.rule()).check("decisions").tap("[data-manage]");
    head.says(".destructive:first-child [data-action=remove-account]", "Delete account")
        .says("[data-action=promote]", "Make administrator");
    assertThat(
            head.strings(
                "[...arguments].map(each => getComputedStyle(document.querySelector(each)).color)",
                "[value=promote]",
                "[value=remove-account]"))
        .doesNotHaveDuplicates();
    head.checkDialog("manage")
        .act("close-report")
        .act("action-taken")
        .check("close-report")
        .confirm();
    head.tap("[href='/community?show=log']")
        .says(
            "[data-deed=CLOSE_REPORT]",
            "{by} closed a report about {user} and took action",
            Map.of("by", words.head() + " @" + head.username(), "user", about))
        .check("log");

    mother
        .tap("a:has([data-unread='1'])")
        .says(
            "[data-kind=REPORT_CLOSED]",
            "Your report about {name} was reviewed.",
            Map.of("name", about));
    mother
        .says("[data-kind=REPORT_CLOSED]", "The administrators took action.")
        .check("report-result");
  }

  private void loseTheConnection() throws IOException {
    head.tap(MORE).has("[href='/cluster']");
    String isSilent = "!document.getElementById('connection').textContent";
    father.open("/").has("main article").until(isSilent);
    father.reader().setOffline(true);
    father.says("#connection", "No connection, retrying…").open("/posts/1");
    father.says("#said", "This device is offline.").until("location.pathname === '/'");
    father
        .write(words.rule())
        .act("post")
        .says("#connection", "No connection, retrying…")
        .check("offline");
    father.reader().setOffline(false);
    father.shows("[data-post]", words.rule()).until(isSilent);
  }

  private void chooseAnotherLanguage() throws IOException {
    father
        .open("/settings?show=appearance")
        .says("[data-language]", "Same as browser")
        .check("settings");
    father.reader().click("[data-action=language] [value=tr]");
    father.has("html[lang=tr][dir=ltr] [data-language]");
  }

  private String impostor() {
    return words.teacher() + " (3)";
  }

  private String teacherLabel() {
    return words.teacher() + " @" + teacher.username();
  }

  private String motherLabel() {
    return words.mother() + " @" + mother.username();
  }

  private static String postBy(Phone author) {
    return "[data-post][data-author=" + author.username() + "]";
  }
}
