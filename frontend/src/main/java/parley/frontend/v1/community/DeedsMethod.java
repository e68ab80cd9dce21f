package parley.frontend.v1.community;

import java.time.Instant;
import java.util.List;
import parley.frontend.call.Audience;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Slice;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.Rpc;
import parley.log.Asset;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.PostingKind;
import parley.proto.v1.Deed;
import parley.proto.v1.Deed.Action;
import parley.proto.v1.Invitation;
import parley.proto.v1.ListDeedsRequest;
import parley.proto.v1.ListDeedsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Report;

/**
 * Answers ListDeeds: the entries of the log that administrators and operators have sent, in plain
 * words.
 */
public record DeedsMethod(Pages pages) {
  public static final List<Rpc<DeedsMethod>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getListDeedsMethod(), "GET /v1/community/deeds", DeedsMethod::list)
              .allow(Audience.ADMINISTRATORS));

  private ListDeedsResponse list(Call call, ListDeedsRequest request) {
    int size = PageSize.of(request.getPageSize());
    Stretch stretch = pages.range(call, ResumeToken.DEEDS, request.getPageToken());
    long list = PostingKind.DEEDS.key(PostingKind.EVERYBODY);
    Slice<Posting> page = call.ask(new PostingPage(List.of(list), size).read(stretch));
    ListDeedsResponse.Builder response = ListDeedsResponse.newBuilder();
    int bytes = 0;
    for (Posting posting : page.entries()) {
      Deed deed = encode(call, posting);
      response.addDeeds(deed);
      bytes += deed.getSerializedSize();
      if (bytes > PageSize.BYTES_MAX) {
        return response.setNextPageToken(stretch.token(posting.index())).build();
      }
    }
    return response.setNextPageToken(stretch.token(page.next())).build();
  }

  private static Deed encode(Call call, Posting posting) {
    String user = subject(posting.command());
    Deed.Builder deed =
        describe(call, posting.command(), user)
            .setIndex(posting.index())
            .setBy(posting.deed().by())
            .setUser(user)
            .setRule(posting.deed().rule());
    if (!posting.group().name().isEmpty()) {
      deed.setGroup(posting.group().name())
          .setText("%s (group %s)".formatted(deed.getText(), posting.group().name()));
    }
    PostMapping.timeIfAny(posting.deed().timeMs()).ifPresent(deed::setTime);
    return deed.build();
  }

  private static String subject(Command command) {
    if (command instanceof Command.AddLinks add) {
      return add.forUser();
    }
    if (command instanceof Command.CloseThread close) {
      return close.author();
    }
    return command instanceof Command.CloseReport close ? close.about() : command.user();
  }

  private static Deed.Builder describe(Call call, Command command, String user) {
    if (command instanceof Command.SetCommunity set) {
      return SettingsDiff.describe(settingsAt(call, set.replaces()), set.settings());
    } else if (command instanceof Command.SetStanding set) {
      return switch (set.standing()) {
        case SUSPENDED ->
            deed(
                    Action.SUSPEND,
                    (set.membershipEnded() ? "ended the membership of " : "suspended ") + user)
                .setMembershipEnded(set.membershipEnded());
        case ADMINISTRATOR ->
            deed(Action.MAKE_ADMINISTRATOR, "made %s an administrator".formatted(user));
        case MEMBER, WAITING -> deed(Action.MAKE_MEMBER, "made %s a member".formatted(user));
      };
    } else if (command instanceof Command.AddLinks add) {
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
    } else if (command instanceof Command.SetStaff set) {
      return set.staff()
          ? deed(Action.GRANT_STAFF, "added %s to the staff".formatted(user))
          : deed(Action.REVOKE_STAFF, "removed %s from the staff".formatted(user));
    } else if (command instanceof Command.RemoveLinks remove) {
      return remove.link() == 0
          ? deed(Action.WITHDRAW_INVITATION, "withdrew invitation " + remove.index())
          : deed(
              Action.WITHDRAW_LINK,
              "withdrew link %d of invitation %d".formatted(remove.link(), remove.index()));
    } else if (command instanceof Command.CloseReport close) {
      return describe(close);
    } else if (command instanceof Command.CloseThread close) {
      return (close.closed()
              ? deed(Action.CLOSE_THREAD, "closed a thread by " + user)
              : deed(Action.REOPEN_THREAD, "reopened a thread by " + user))
          .setThread(close.index());
    } else if (command instanceof Command.SetAsset set) {
      return switch (Asset.values()[set.kind()]) {
        case LOGO -> deed(Action.UPDATE_LOGO, "changed the logo");
        case PRIVACY_NOTICE -> deed(Action.UPDATE_PRIVACY_NOTICE, "changed the privacy notice");
        case LEGAL_NOTICE -> deed(Action.UPDATE_LEGAL_NOTICE, "changed the legal notice");
      };
    } else if (command instanceof Command.RemovePost) {
      return deed(Action.DELETE_POST, "deleted a post by " + user);
    } else if (command instanceof Command.RemoveMessage) {
      return deed(Action.DELETE_MESSAGE, "deleted a message by " + user);
    } else if (command instanceof Command.RemovePicture) {
      return deed(Action.DELETE_PICTURE, "deleted a picture by " + user);
    } else if (command instanceof Command.RemoveUser) {
      return deed(Action.DELETE_USER, "deleted the account of " + user);
    } else if (command instanceof Command.RemoveSecondFactors) {
      return deed(Action.RESET_SECOND_FACTORS, "removed the second factors of " + user);
    } else if (command instanceof Command.RemoveToken) {
      return deed(Action.SIGN_OUT, "signed %s out everywhere".formatted(user));
    } else if (command instanceof Command.NoteRestore note) {
      return describe(note);
    } else if (command instanceof Command.SignOutEverybody) {
      return deed(Action.SIGN_OUT_EVERYBODY, "signed everybody out");
    } else if (command instanceof Command.SetProfile) {
      return deed(Action.UPDATE_PROFILE, "changed the profile of " + user);
    } else if (command instanceof Command.SetGroup set) {
      return set.deleted()
          ? deed(Action.DELETE_GROUP, "deleted the group")
          : deed(Action.UPDATE_GROUP, "changed the settings");
    } else if (command instanceof Command.SetMembership set) {
      return switch (set.role()) {
        case NONE, REQUESTED -> deed(Action.REMOVE_GROUP_MEMBER, "removed " + user);
        case MEMBER -> deed(Action.MAKE_GROUP_MEMBER, "made %s a member".formatted(user));
        case MANAGER -> deed(Action.MAKE_MANAGER, "made %s a manager".formatted(user));
      };
    } else if (command instanceof Command.SetRetention set) {
      String text =
          set.days() == 0
              ? "turned retention off"
              : "set retention to %d %s".formatted(set.days(), set.days() == 1 ? "day" : "days");
      return deed(Action.SET_RETENTION, text).setRetentionDays(set.days());
    } else if (command instanceof Command.SetDeletion set) {
      String what = user.isEmpty() ? "the group" : "the account of " + user;
      return switch (set.step()) {
        case WAIT -> deed(Action.SCHEDULE_DELETION, "scheduled the deletion of " + what);
        case UNDO -> deed(Action.UNDO_DELETION, "undid the deletion of " + what);
        case ERASE -> deed(Action.ERASE_NOW, "erased %s without waiting".formatted(what));
      };
    } else if (command instanceof Command.SetRetentionClock set) {
      return set.isSuspended()
          ? deed(Action.SUSPEND_RETENTION, "suspended retention")
          : deed(Action.RESUME_RETENTION, "resumed retention");
    }
    return deed(Action.ANNOUNCE, "posted an announcement");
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
