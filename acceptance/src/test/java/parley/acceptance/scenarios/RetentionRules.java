package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.CommandRun;

/** An administrator sets retention on a phone, and an operator on the command line. */
interface RetentionRules extends School {
  Duration TIMEOUT = Duration.ofMinutes(2);

  @Test
  @Tag("system")
  default void aRuleNeedsAConfirmationIsShownAndCanBeWithdrawn() throws Exception {
    Phone office = phone("office", "de");
    signUp(office);
    setOnThePage(office);
    setForAGroup(office);
  }

  private void signUp(Phone office) throws Exception {
    operate("PATCH", "/v1/community", "{'joiners': 'EVERYBODY'}");
    office.load("/signup").fill("[name=displayName]", "Sekretariat").fill("[name=name]", "office");
    office.fill("[name=password]", "violet kettle 83 moon").submit().has("[data-welcome]");
    operate("PUT", "/v1/users/office/standing", "{'standing': 'ADMINISTRATOR'}");
    office.call("POST", "/v1/groups", "{'user': 'office', 'group': 'board'}");
  }

  private void setOnThePage(Phone office) throws Exception {
    String section = "[data-settings=retention]";
    office.load("/community?show=settings").says(section, "Nothing is deleted automatically.");
    office.fill(section + " [name=days]", "365").tap(section + " .primary");
    office.says("dialog", "Private messages: {number}", Map.of("number", 0));
    office.checkDialog("retention-preview");
    assertThat(retention().output()).contains("community: off").doesNotContain("365");

    office.tap(section + " .primary").confirm();
    office.has("[data-action=withdraw-retention]").check("retention-pending");
    assertThat(retention().output()).contains("community: off; changes to 365 days");
    office.load("/community").shows("[data-retention]", "365 Tage").check("retention-notice");

    office.load("/community?show=settings").act("withdraw-retention");
    office.says(section, "Nothing is deleted automatically.");
    office.load("/community?show=log").has("[data-deed=SET_RETENTION]", 2).check("retention-log");
  }

  private void setForAGroup(Phone office) throws Exception {
    CommandRun.Result set = retention("--group", "board", "--days", "30", "--yes");
    assertThat(set.errors()).contains("Already older than 30 days: 0 posts and 0 files");
    office.load("/groups/board").shows("[data-retention]", "30 Tage").check("retention-group");
    assertThat(retention("--group", "board", "--withdraw").output()).doesNotContain("30");
  }

  private CommandRun.Result retention(String... options) throws Exception {
    List<String> words = new ArrayList<>(List.of("retention"));
    words.addAll(
        List.of("--conf", hosts().conf().toString(), "--data", hosts().data(1).toString()));
    words.addAll(List.of(options));
    return hosts().script("parley", words.toArray(String[]::new)).await(TIMEOUT).orThrow();
  }
}
