package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.CommandRun;

/**
 * An administrator sets retention and undoes deletions on a phone, and an operator on the command
 * line.
 */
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

  @Test
  @Tag("operations")
  default void deletionsWaitAndCanBeUndone() throws Exception {
    operate("PATCH", "/v1/community", "{'joiners': 'EVERYBODY'}");
    Phone dean = phone("dean", "de");
    Phone coach = phone("coach", "ar");
    for (Phone each : List.of(dean, coach)) {
      each.load("/login").reader().runAsync(Messages.ENTER, each.username(), true);
    }
    operate("PUT", "/v1/users/dean/standing", "{'standing': 'ADMINISTRATOR'}");
    coach.call("POST", "/v1/groups", "{'group': 'rowing', 'displayName': 'Rudern'}");
    deleteGroupAndUndo(dean, coach);
    deleteAccountAndUndo(dean, coach);

    parley("account", "coach", "--remove", "--wait");
    assertThat(parley("deletions").output()).contains("account coach, deleted by (host 1): 168 h");
    assertThat(parley("deletions", "--undo", "coach").output()).contains("undid the deletion");
    dean.load("/community?show=log").has("[data-deed=SCHEDULE_DELETION]", 4);
    dean.has("[data-deed=UNDO_DELETION]", 3).has("[data-deed=ERASE_NOW]").check("deletion-log");
  }

  private static void deleteGroupAndUndo(Phone dean, Phone coach) throws Exception {
    String settings = "/groups/rowing?show=settings";
    coach.load(settings).act("delete-group").has("[data-erased]").check("group-deletion").confirm();
    coach.has("[data-deletion=rowing]").lacks("main [data-group=rowing]").check("pending-group");
    coach.act("undo-deletion").has("main [data-group=rowing]").lacks("[data-deletion]");

    dean.load(settings).act("delete-group").confirm().has("[data-deletion=rowing]");
    coach
        .lacks("main [data-group=rowing]")
        .says("[data-deletion]", "Only administrators can undo this deletion.");
    dean.act("erase-now").act("confirm").says("dialog .problem", "That doesn’t match.");
    dean.fill("dialog [name=name]", "rowing").confirm().lacks("[data-deletion]");
  }

  private static void deleteAccountAndUndo(Phone dean, Phone coach) throws Exception {
    dean.load("/community?show=members&q=coach").tap("[data-manage=coach]").act("remove-account");
    dean.says("[data-erased]", "Posts to everyone: {number}", Map.of("number", 0));
    dean.tap("[name=now]").act("confirm").says("dialog .problem", "That doesn’t match.");
    dean.has("[data-undoable][hidden] + [data-erased]")
        .check("account-deletion")
        .tap("[name=now]")
        .confirm();
    coach.has("main [name=password]");
    dean.has("[data-deletion=coach]").has("[data-standing=PENDING]").check("pending-account");
    dean.tap("[data-manage=coach]").tap("dialog [data-action=undo-deletion]");
    dean.lacks("[data-deletion]").lacks("[data-user=coach] [data-standing]");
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
    return parley("retention", options);
  }

  private CommandRun.Result parley(String command, String... options) throws Exception {
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(
        List.of("--conf", hosts().conf().toString(), "--data", hosts().data(1).toString()));
    words.addAll(List.of(options));
    return hosts().script("parley", words.toArray(String[]::new)).await(TIMEOUT).orThrow();
  }
}
