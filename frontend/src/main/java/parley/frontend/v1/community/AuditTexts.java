package parley.frontend.v1.community;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.steps.Call;
import parley.log.Asset;
import parley.log.Command;
import parley.log.CommandTable;
import parley.log.CommunitySettings;
import parley.proto.store.Expected;
import parley.proto.v1.Deed;
import parley.proto.v1.Deed.Action;
import parley.proto.v1.Invitation;
import parley.proto.v1.Report;

/**
 * Words the entries of the audit log. Each command that administrators can send needs a row, as
 * {@code AuditTextsTest} checks.
 */
final class AuditTexts {
  static final CommandTable<Call, Deed.Builder> ROWS =
      new CommandTable<Call, Deed.Builder>()
          .on(Command.Post.class, (post, call) -> deed(Action.ANNOUNCE, "posted an announcement"))
          .on(
              Command.SetCommunity.class,
              (set, call) ->
                  SettingsDiff.describe(settingsAt(call, set.replaces()), set.settings()))
          .on(Command.SetStanding.class, (set, call) -> describe(set))
          .on(Command.AddLinks.class, (add, call) -> describe(add).setUser(add.forUser()))
          .on(Command.SetStaff.class, (set, call) -> describe(set))
          .on(Command.RemoveLinks.class, (remove, call) -> describe(remove))
          .on(Command.CloseReport.class, (close, call) -> describe(close).setUser(close.about()))
          .on(Command.CloseThread.class, (close, call) -> describe(close).setUser(close.author()))
          .on(Command.SetAsset.class, (set, call) -> describe(set))
          .on(
              Command.RemovePost.class,
              (it, call) -> deed(Action.DELETE_POST, "deleted a post by " + it.user()))
          .on(
              Command.RemoveMessage.class,
              (it, call) -> deed(Action.DELETE_MESSAGE, "deleted a message by " + it.user()))
          .on(
              Command.RemovePicture.class,
              (it, call) -> deed(Action.DELETE_PICTURE, "deleted a picture by " + it.user()))
          .on(
              Command.RemoveUser.class,
              (it, call) -> deed(Action.DELETE_USER, "deleted the account of " + it.user()))
          .on(
              Command.RemoveSecondFactors.class,
              (it, call) ->
                  deed(Action.RESET_SECOND_FACTORS, "removed the second factors of " + it.user()))
          .on(
              Command.RemoveToken.class,
              (it, call) -> deed(Action.SIGN_OUT, "signed %s out everywhere".formatted(it.user())))
          .on(Command.NoteRestore.class, (note, call) -> describe(note))
          .on(
              Command.SignOutEverybody.class,
              (it, call) -> deed(Action.SIGN_OUT_EVERYBODY, "signed everybody out"))
          .on(
              Command.SetProfile.class,
              (it, call) -> deed(Action.UPDATE_PROFILE, "changed the profile of " + it.user()))
          .on(Command.SetGroup.class, (set, call) -> describe(set))
          .on(Command.SetMembership.class, (set, call) -> describe(set))
          .on(Command.SetRetention.class, (set, call) -> describe(set))
          .on(Command.SetDeletion.class, (set, call) -> describe(set))
          .on(Command.SetRetentionClock.class, (set, call) -> describe(set));

  private AuditTexts() {}

  /** Returns the action, its text, and the user whom it concerns. Blocks. */
  static Deed.Builder describe(Call call, Command command, Expected before) {
    Deed.Builder deed = ROWS.apply(command, call);
    if (deed.getUser().isEmpty()) {
      deed.setUser(command.user());
    }
    return before.hasMember() ? withPreviousState(deed, before.getMember()) : deed;
  }

  private static Deed.Builder withPreviousState(Deed.Builder deed, Expected.Member before) {
    deed.setPreviousStateValue(before.getStateValue());
    if (deed.getAction() == Action.MAKE_MEMBER) {
      return switch (before.getState()) {
        case SUSPENDED -> deed.setText("ended the suspension of " + deed.getUser());
        case FORMER_MEMBER -> deed.setText("restored the membership of " + deed.getUser());
        default -> deed;
      };
    }
    Deed.Losses losses = losses(deed.getAction(), before);
    List<String> lost = new ArrayList<>();
    if (losses.getAdministrator()) {
      lost.add("the administrator role");
    }
    if (losses.getStaff()) {
      lost.add("the staff role");
    }
    if (losses.getLinks() > 0) {
      lost.add(losses.getLinks() + (losses.getLinks() == 1 ? " link" : " links"));
    }
    return lost.isEmpty()
        ? deed
        : deed.setLosses(losses)
            .setText(deed.getText() + ", which ended " + String.join(" and ", lost));
  }

  /** Returns what undoing an action does not restore. */
  private static Deed.Losses losses(Action action, Expected.Member before) {
    boolean administered = before.getState() == Expected.State.ADMINISTRATOR;
    boolean endsRoles = action == Action.SUSPEND;
    boolean endsLinks =
        endsRoles
            || action == Action.SCHEDULE_DELETION
            || action == Action.REVOKE_STAFF && !administered;
    return Deed.Losses.newBuilder()
        .setAdministrator(endsRoles && administered)
        .setStaff(endsRoles && before.getStaff())
        .setLinks(endsLinks ? before.getWorkingLinks() : 0)
        .build();
  }

  private static Deed.Builder describe(Command.SetStanding set) {
    String user = set.user();
    return switch (set.standing()) {
      case SUSPENDED ->
          deed(
                  Action.SUSPEND,
                  (set.membershipEnded() ? "ended the membership of " : "suspended ") + user)
              .setMembershipEnded(set.membershipEnded());
      case ADMINISTRATOR ->
          deed(Action.MAKE_ADMINISTRATOR, "made %s an administrator".formatted(user));
      case WAITING -> deed(Action.REQUIRE_APPROVAL, "made %s wait for approval".formatted(user));
      case MEMBER -> deed(Action.MAKE_MEMBER, "made %s a member".formatted(user));
    };
  }

  private static Deed.Builder describe(Command.AddLinks add) {
    String user = add.forUser();
    return user.isEmpty()
        ? deed(Action.INVITE, text(add))
            .setInvitation(
                Invitation.newBuilder()
                    .setLinks(add.digests().size())
                    .setPeople(add.people())
                    .addAllGroups(add.groups()))
        : deed(
            Action.CREATE_PASSWORD_LINK,
            "made a link that gives %s a new password".formatted(user));
  }

  private static Deed.Builder describe(Command.SetStaff set) {
    String user = set.user();
    return set.staff()
        ? deed(Action.GRANT_STAFF, "added %s to the staff".formatted(user))
        : deed(Action.REVOKE_STAFF, "removed %s from the staff".formatted(user));
  }

  private static Deed.Builder describe(Command.RemoveLinks remove) {
    return remove.link() == 0
        ? deed(Action.WITHDRAW_INVITATION, "withdrew invitation " + remove.index())
        : deed(
            Action.WITHDRAW_LINK,
            "withdrew link %d of invitation %d".formatted(remove.link(), remove.index()));
  }

  private static Deed.Builder describe(Command.CloseThread close) {
    String user = close.author();
    return (close.closed()
            ? deed(Action.CLOSE_THREAD, "closed a thread by " + user)
            : deed(Action.REOPEN_THREAD, "reopened a thread by " + user))
        .setThread(close.index());
  }

  private static Deed.Builder describe(Command.SetAsset set) {
    return switch (Asset.values()[set.kind()]) {
      case LOGO -> deed(Action.UPDATE_LOGO, "changed the logo");
      case PRIVACY_NOTICE -> deed(Action.UPDATE_PRIVACY_NOTICE, "changed the privacy notice");
      case LEGAL_NOTICE -> deed(Action.UPDATE_LEGAL_NOTICE, "changed the legal notice");
    };
  }

  private static Deed.Builder describe(Command.SetGroup set) {
    return set.deleted()
        ? deed(Action.DELETE_GROUP, "deleted the group")
        : deed(Action.UPDATE_GROUP, "changed the settings");
  }

  private static Deed.Builder describe(Command.SetMembership set) {
    String user = set.user();
    return switch (set.role()) {
      case NONE, REQUESTED -> deed(Action.REMOVE_GROUP_MEMBER, "removed " + user);
      case MEMBER -> deed(Action.MAKE_GROUP_MEMBER, "made %s a member".formatted(user));
      case MANAGER -> deed(Action.MAKE_MANAGER, "made %s a manager".formatted(user));
    };
  }

  private static Deed.Builder describe(Command.SetRetention set) {
    String text =
        set.days() == 0
            ? "turned retention off"
            : "set retention to %d %s".formatted(set.days(), set.days() == 1 ? "day" : "days");
    return deed(Action.SET_RETENTION, text).setRetentionDays(set.days());
  }

  private static Deed.Builder describe(Command.SetDeletion set) {
    String user = set.user();
    String what = user.isEmpty() ? "the group" : "the account of " + user;
    return switch (set.step()) {
      case WAIT -> deed(Action.SCHEDULE_DELETION, "scheduled the deletion of " + what);
      case UNDO -> deed(Action.UNDO_DELETION, "undid the deletion of " + what);
      case ERASE -> deed(Action.ERASE_NOW, "erased %s without waiting".formatted(what));
    };
  }

  private static Deed.Builder describe(Command.SetRetentionClock set) {
    return set.isSuspended()
        ? deed(Action.SUSPEND_RETENTION, "suspended retention")
        : deed(Action.RESUME_RETENTION, "resumed retention");
  }

  private static Deed.Builder describe(Command.CloseReport close) {
    // Without a result, the text is the one that older clients know.
    String result =
        switch (close.result()) {
          case RESULT_UNSPECIFIED -> "";
          case ACTION_TAKEN -> " about %s and took action".formatted(close.about());
          case NO_ACTION -> " about %s and took no action".formatted(close.about());
        };
    return deed(Action.CLOSE_REPORT, "closed report " + close.index() + result)
        .setReportResult(Report.Result.valueOf(close.result().name()));
  }

  private static Deed.Builder describe(Command.NoteRestore note) {
    if (note.momentMs() == 0) {
      return deed(Action.RESTORE, "restored the community to an earlier state");
    }
    Instant moment = Instant.ofEpochSecond(note.momentMs() / 1_000);
    return deed(Action.RESTORE, "restored the community to its state of " + moment)
        .setRestoredTime(PostMapping.time(note.momentMs()));
  }

  private static CommunitySettings settingsAt(Call call, long index) {
    return index != 0
            && call.commands(call.reader(), List.of(index)).get(index)
                instanceof Command.SetCommunity set
        ? set.settings()
        : CommunitySettings.OPEN;
  }

  private static Deed.Builder deed(Action action, String text) {
    return Deed.newBuilder().setAction(action).setText(text);
  }

  private static String text(Command.AddLinks add) {
    String people =
        switch (add.people()) {
          case 0 -> "any number of people";
          case 1 -> "one person";
          default -> add.people() + " people";
        };
    if (!add.groups().isEmpty()) {
      people += ", to join " + String.join(" and ", add.groups());
    }
    int links = add.digests().size();
    return links == 1
        ? "made a link for " + people
        : "made %d links, each for %s".formatted(links, people);
  }
}
