package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.json.Json;
import parley.frontend.fake.LoopbackMailServer.Received;

/** An office mails invitations to a class list from Excel. */
interface MailInvitations extends School {
  String CLASS_LIST =
      """
      Elternliste;;;
      Name;Klasse;E-Mail;Telefon
      Tom Roe;Klasse 4b;gone@example.org;0123
      %2$s;Klasse 4b;%2$s <%1$s@example.org>;
      Mia Berg;Klasse 4b;%1$s@example.org;
      Eva Ay;9z;eva@example.org;
      Udo Alt;Klasse 4b;udo.example.org;
      """;

  @Test
  @Tag("system")
  default void aParentJoinsFromAClassListInGermanAndArabic(@TempDir Path folder) throws Exception {
    mailServer().refuse("gone@example.org", "550 5.1.1 Unknown");
    for (String language : List.of("de", "ar")) {
      Phone office = phone("office_" + language, language);
      Phone parent = phone("berg_" + language, language);
      appoint(office);
      if (language.equals("de")) {
        office.call("POST", "/v1/groups", "{'group': '2031b', 'displayName': 'Klasse 4b'}");
        importList(office, parent.username(), "Jörg Berg", "windows-1252", folder);
      } else {
        importList(office, parent.username(), "ليلى حداد", "UTF-8", folder);
      }
      join(office, parent);
      resolveDoubts(office, parent, folder);
    }
    assertThat(mailServer().mails())
        .extracting(Received::to)
        .filteredOn(address -> !address.endsWith(EmailAddresses.DOMAIN))
        .containsExactly("berg_de@example.org", "berg_ar@example.org");
  }

  private void appoint(Phone office) throws Exception {
    Map<String, List<String>> made =
        new Json().toType(operate("POST", "/v1/invitations", "{}"), Json.MAP_TYPE);
    fillSignUp(office, "/invite/" + made.get("codes").get(0))
        .lacks("[name=ownAddress]")
        .submit()
        .has("[data-welcome]");
    operate("PUT", "/v1/users/" + office.username() + "/standing", "{'standing': 'ADMINISTRATOR'}");
  }

  private void importList(Phone office, String mailbox, String name, String encoding, Path folder)
      throws Exception {
    Path file = folder.resolve("class.csv");
    Files.writeString(file, CLASS_LIST.formatted(mailbox, name), Charset.forName(encoding));
    office.load("/community?show=links").act("invite-by-mail").tap("dialog .primary");
    office.says("dialog .field .problem", "This list has no email addresses.");
    office.reader().await("[name=classList]").sendKeys(file.toString());
    office.until("document.querySelector('[name=invitees]').value.length > 0").check("mail-list");
    office.tap("dialog .primary").tap("dialog:has(.invitees) [type=button]");
    office
        .until("!document.querySelector('.invitees')")
        .tap("dialog .primary:enabled")
        .shows("[data-row='4'][data-status=INVITED]", name)
        .has("[data-row='5'][data-status=MERGED]")
        .shows("[data-row='6'][data-status=UNKNOWN_GROUP]", "9z")
        .says("[data-row='7'] .problem", "The email address is missing or invalid.")
        .shows("dialog .caution", "Telefon")
        .check("mail-preview")
        .tap("dialog:has(.invitees) .primary")
        .until("!document.querySelector('dialog')");
  }

  private void join(Phone office, Phone parent) throws Exception {
    String address = parent.username() + "@example.org";
    Received mail =
        PATIENCE.awaitPresent(
            address + " has a mail", () -> mailServer().mailsTo(address).stream().findFirst());
    assertThat(mail.text())
        .contains(parent.message("Open this link to join. It works for one person."));
    String link =
        URI.create(
                mail.text().lines().filter(line -> line.startsWith("http")).findAny().orElseThrow())
            .getPath();
    // As a mail scanner does, another browser opens the link first.
    office.load(link).has("main [data-action=sign-out]");
    office.load("/community?show=links").act("single-links");
    office
        .shows("[data-mail=FAILED]", "gone@example.org")
        .has("[data-mail]", 2)
        .check("mail-states");

    fillSignUp(parent, link).submit().says("main form .problem", "Choose yes or no.");
    parent.shows("legend", address).check("mail-sign-up");
    parent.tap("[name=ownAddress][value=yes]").submit().has("[data-welcome]");
    office.act("invite-by-mail").fill("[name=invitees]", address).tap("dialog .primary");
    office.has("[data-status=MEMBER]");
  }

  /** Previews a list in UTF-16 with two class columns, merged cells and a former member. */
  private void resolveDoubts(Phone office, Phone parent, Path folder) throws Exception {
    String standing = "/v1/users/" + parent.username() + "/standing";
    operate("PUT", standing, "{'standing': 'SUSPENDED', 'membershipEnded': true}");
    Path file = folder.resolve("doubts.csv");
    String list =
        """
        Name;Email;Class;Previous class;Class teacher;Home language
        Jörg Müller;%s@example.org;Klasse 4b;3b;Weber;
        Ola Nowak;ola@example.org;;;Weber;Polish
        """;
    Files.writeString(file, list.formatted(parent.username()), StandardCharsets.UTF_16);
    office.load("/community?show=links").act("invite-by-mail");
    office.reader().await("[name=classList]").sendKeys(file.toString());
    office.until("document.querySelector('[name=invitees]').value.includes('Jörg Müller')");
    office
        .tap("dialog .primary")
        .shows("dialog .caution", "Class teacher")
        .tap("dialog:has(.invitees) .primary")
        .says("[data-question] + .problem", "Choose the columns with the groups first.")
        .check("mail-question")
        .tap("[data-question=group] [value='2']")
        .says("[data-without-group]", "Rows without a group: {count}.", Map.of("count", 1))
        .shows("[data-row='3'][data-status=INVITED]", "Polish")
        .tap("[name=fillsGaps]")
        .shows("[data-row='3']", "Klasse 4b")
        .has("[data-row='2'][data-status=FORMER_MEMBER]")
        .check("mail-former-member");
    if (parent.username().endsWith("de")) {
      office.act("invite-anyway").has("[data-row='2'][data-status=INVITED]");
    } else {
      office.act("readmit").tap("dialog:last-of-type .primary").has("[data-status=MEMBER]");
    }
  }

  private static Phone fillSignUp(Phone person, String link) {
    return person
        .load(link)
        .fill("[name=displayName]", person.username())
        .fill("[name=name]", person.username())
        .fill("[name=password]", "violet kettle 83 moon");
  }
}
