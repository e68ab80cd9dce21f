package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;

/** A class joins and leaves, on phones. The office reads German, and the families Arabic. */
@Tag("operations")
class YearEndIT {
  private static final int FAMILIES = 30;
  private static final String MEMBERS = "/community?show=members";

  /** Choosing from a list takes two clicks, and entering a text field takes one. */
  private static final String COUNT_CLICKS =
      """
      window.clicks = 0;
      onclick = () => void clicks++;
      oninput = ({ target }) => void (clicks += { 'select-one': 2, text: 1 }[target.type] ?? 0);
      """;

  private static final String CHOOSE =
      """
      const select = document.querySelector(arguments[0]);
      select.value = arguments[1];
      for (const type of ['input', 'change']) select.dispatchEvent(new Event(type, { bubbles: true }));
      """;

  /** axe-core runs this rule only on request. */
  private static final String MISLABELLED =
      """
      const { violations } = await axe.run('main', { runOnly: ['label-content-name-mismatch'] });
      return violations.flatMap(({ nodes }) => nodes.map(node => node.html));
      """;

  @TempDir private Path downloads;
  private final SoftAssertions findings = new SoftAssertions();

  @AfterAll
  static void endBrowsers() {
    Browser.quitIdle();
  }

  @Test
  void thirtyFamiliesLeaveInAFewClicksAndKeepTheirWriting() throws Exception {
    try (LocalCluster cluster = LocalCluster.create(RealHosts.home())) {
      cluster.startSingleHost();
      try (Phone office = new Phone(cluster.web(1), "office", "de", findings);
          Phone family = new Phone(cluster.web(1), "family1", "ar", findings)) {
        enter(office, "office", true);
        appoint(cluster, office);
        join(office, family);
        decide(office, family);
        endMemberships(office);
        download(family);
        deleteGroup(office);
        deleteOwnAccount(family);
        deleteAccounts(office);
      }
    }
    findings.assertAll();
  }

  private static void enter(Phone phone, String name, boolean isNew) {
    assertThat(phone.load("/login").reader().runAsync(Messages.ENTER, name, isNew)).isEqualTo(name);
  }

  private static void appoint(LocalCluster cluster, Phone office) throws IOException {
    String script =
        """
        const headers = { authorization: `Operator ${arguments[0]}` };
        return (await fetch('/v1/users/office/standing', { method: 'PUT', headers, body: '{"standing": "ADMINISTRATOR"}' })).status;
        """;
    assertThat(
            office
                .reader()
                .runAsync(script, OperatorKey.read(HostFolder.of(cluster.data(1), 1)).key()))
        .isEqualTo(200L);
  }

  private static Stream<String> families() {
    return IntStream.rangeClosed(1, FAMILIES).mapToObj(number -> "family" + number);
  }

  private static Phone choose(Phone phone, String select, String value) {
    phone.has(select).reader().run(CHOOSE, select, value);
    return phone;
  }

  /** The teacher and a family with a younger child are in the class too, and must stay. */
  private static void join(Phone office, Phone family) throws IOException {
    office.call(
        "POST", "/v1/groups", "{'group': '2027a', 'displayName': 'Klasse 4a', 'closed': true}");
    office.call(
        "POST", "/v1/groups", "{'group': '2029b', 'displayName': 'Klasse 2b', 'closed': true}");
    Object code =
        ((List<?>)
                office
                    .call("POST", "/v1/invitations", "{'people': 32, 'groups': ['2027a']}")
                    .get("codes"))
            .get(0);
    family.load("/login");
    Stream.concat(Stream.of("teacher", "sibling"), families())
        .forEach(name ->
            family.call(
                "POST",
                "/v1/users",
                "{'name': '%s', 'password': '%s', 'invitation': '%s'}"
                    .formatted(name, Communities.PASSWORD, code)));
    office.call("PATCH", "/v1/community", "{'readers': 'MEMBERS', 'joiners': 'INVITED'}");
    office
        .load("/notifications")
        .shows("[data-kind=GROUP_JOINED]", "32 Personen sind Klasse 4a beigetreten")
        .has("[data-kind=GROUP_JOINED]", 1)
        .check("arrivals");

    office.open(MEMBERS).tap("[data-manage=teacher]").act("staff").confirm();
    office.tap("[data-user=sibling] input").act("manage-selection").act("add-to-group");
    choose(office, "dialog select", "2029b")
        .confirm()
        .shows("[data-user=sibling] [data-groups]", "Klasse 4a und Klasse 2b");
  }

  private static void decide(Phone office, Phone family) throws IOException {
    enter(family, "family2", false);
    family.call("PATCH", "/v1/users/family2", "{'displayName': 'Frau Weber'}");
    enter(family, "family1", false);
    family.call("POST", "/v1/users/family1/posts", "{'text': '<b>Goodbye</b>', 'requestId': '1'}");
    family.call(
        "POST",
        "/v1/reports",
        "{'user': 'family1', 'about': 'family2', 'text': 'Not the teacher'}");
    office.load("/community?show=decide").shows("[data-manage]", "Frau Weber").check("to-decide");
    assertThat(office.reader().runAsync(MISLABELLED)).isEqualTo(List.of());
  }

  private static void endMemberships(Phone office) throws IOException {
    office.open(MEMBERS).reader().run(COUNT_CLICKS);
    choose(office, "[name=filter]", "?group=2027a").tap("[name=noOtherGroup]").act("select-all");
    office.shows(".selection", "Ausgewählt: 30").check("members");
    office
        .act("manage-selection")
        .act("end-memberships")
        .has(".batch li", FAMILIES)
        .check("end-memberships")
        .confirm();
    assertThat(office.reader().run("return clicks")).isEqualTo(7L);
    assertThatOnlyTheFamiliesHaveLeft(office);
  }

  private static void assertThatOnlyTheFamiliesHaveLeft(Phone office) {
    choose(office, "[name=filter]", "?standing=FORMER").has("[data-standing=FORMER]", FAMILIES);
    assertThat(
            office.strings(
                "[...document.querySelectorAll('.members article')].map(row => row.dataset.user)"))
        .isEqualTo(families().toList());
  }

  private void download(Phone family) throws IOException {
    family
        .load("/login")
        .fill("[name=name]", "family1")
        .fill("[name=password]", Communities.PASSWORD)
        .submit();
    family.says("main", "Your membership has ended.").check("membership-ended");
    family.reader().saveDownloadsIn(downloads);
    family.submit();
    Path page = awaitArchive("family1");
    assertThat(family.reader().runAsync("return (await import('/transport/session.js')).token()"))
        .isNull();
    family.reader().openFile(page);
    family.shows("article p", "<b>Goodbye</b>").checkDocument("archive");
  }

  /** Returns the unpacked {@code index.html}. */
  private Path awaitArchive(String user) throws IOException {
    File saved =
        PATIENCE.awaitPresent(
            "the browser has saved the archive",
            () ->
                Stream.of(downloads.toFile().listFiles())
                    .filter(file ->
                        file.getName().matches("parley-" + user + "-.*\\.zip") && file.length() > 0)
                    .findFirst());
    try (FileSystem zip = FileSystems.newFileSystem(saved.toPath())) {
      return Files.copy(zip.getPath("index.html"), downloads.resolve(user + ".html"));
    }
  }

  /** Restores the memberships, and ends them again in the other way. */
  private static void deleteGroup(Phone office) throws IOException {
    office.tap("[data-manage=family1]").act("readmit").confirm();
    families()
        .skip(1)
        .forEach(name ->
            office.call("PUT", "/v1/users/" + name + "/standing", "{'standing': 'MEMBER'}"));
    office.open("/groups/2027a?show=settings").reader().run(COUNT_CLICKS);
    office
        .act("delete-group")
        .has(".batch li", FAMILIES)
        .tap("[name=endMemberships]")
        .check("delete-class")
        .confirm();
    assertThat(office.reader().run("return clicks")).isEqualTo(3L);

    office
        .has("[data-deletion='2027a']")
        .act("new-group")
        .fill("dialog [name=group]", "2027a")
        .tap("dialog button.primary")
        .shows("dialog .problem", "gelöschten Gruppe")
        .checkDialog("name-of-deleted-group");
    choose(office.load(MEMBERS), "[name=filter]", "?noOtherGroup=true")
        .has(".members article", 1)
        .has("[data-user=teacher]");
    assertThatOnlyTheFamiliesHaveLeft(office);
  }

  private void deleteOwnAccount(Phone family) throws IOException {
    enter(family, "sibling", false);
    family
        .load("/settings?show=data")
        .act("remove-account")
        .says("dialog", "Your messages also vanish for the people who received them.");
    family
        .act("confirm")
        .says("dialog .problem", "Enter your username.")
        .check("delete-own-account")
        .act("export-first");
    assertThat(awaitArchive("sibling")).content(StandardCharsets.UTF_8).contains("sibling");
    family.fill("dialog [name=name]", "Sibling").confirm().has("main [name=password]");
  }

  private static void deleteAccounts(Phone office) {
    office.act("select-all").act("manage-selection").act("remove-accounts");
    office.confirm().says(".members", "Nobody found.").shows(".pending-deletions summary", "31");
    choose(office, "[name=filter]", "?standing=PENDING").has("[data-standing=PENDING]");
    office.act("select-all").act("manage-selection").act("undo-deletions").confirm();
    office.says(".members", "Nobody found.");
    choose(office, "[name=filter]", "?standing=FORMER").has("[data-standing=FORMER]");
    office.act("select-all").act("manage-selection").act("remove-accounts").tap("[name=now]");
    office.act("confirm").says("dialog .problem", "That doesn’t match.");
    office.fill("dialog [name=name]", "30").confirm().says(".members", "Nobody found.");
    choose(office, "[name=filter]", "").has(".members article", 2);
  }
}
