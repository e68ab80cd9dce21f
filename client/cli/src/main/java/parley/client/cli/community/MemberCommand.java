package parley.client.cli.community;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.Pages;
import parley.client.cli.shared.RuleNumber;
import parley.client.cli.shared.UserError;
import parley.client.v1.Accounts.Account;
import parley.client.v1.Community;
import parley.client.v1.Community.Member;
import parley.client.v1.Community.Standing;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.common.terminal.Printable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Shows and changes the standings of users. */
@Command(
    name = "member",
    description = {
      "Approves or suspends a user, or names an administrator or staff.",
      "With only a NAME, shows the user's standing. Without one, lists administrators, staff"
          + " and users who wait or are suspended.",
      "Needs an operator on a host, or an administrator who is signed in. An operator names the"
          + " first administrator.",
      "To turn away a user who waits: parley account NAME --remove"
    },
    footer = {
      "",
      "Examples:",
      "  parley member alice --administrator",
      "  parley member carol --suspend --rule 2",
      "  parley member carol --suspend --undo"
    },
    mixinStandardHelpOptions = true)
public final class MemberCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @Parameters(arity = "0..1", paramLabel = "NAME", description = "The user.")
  private String name;

  @ArgGroup private Action action = new Action();

  @Option(
      names = "--rule",
      paramLabel = "N",
      converter = RuleNumber.class,
      description = "With --suspend: the number of the rule that is the reason.")
  private int rule;

  @Option(names = "--undo", description = "Take back --administrator, --staff or --suspend.")
  private boolean undo;

  @Option(names = "--json", description = "Print one JSON object per user.")
  private boolean json;

  private static final class Action {
    @Option(names = "--administrator", description = "Make the user an administrator.")
    private boolean administrator;

    @Option(names = "--staff", description = "Give the user the badge and the rights of staff.")
    private boolean staff;

    @Option(names = "--approve", description = "Let in a user who waits.")
    private boolean approve;

    @Option(
        names = "--suspend",
        description = "Sign the user out everywhere, and refuse new sign-ins. Posts stay.")
    private boolean suspend;

    @Option(
        names = "--remove-second-factor",
        description =
            "Remove the lost passkeys, authenticator app and recovery codes of the user, who is"
                + " notified. First check who is asking. For a present or former administrator,"
                + " this needs an operator.")
    private boolean removeSecondFactor;

    @Option(
        names = "--sign-out",
        description = "Sign the user out everywhere, as for a lost phone. New sign-ins still work.")
    private boolean signOut;

    boolean isGiven() {
      return administrator || staff || approve || suspend || removeSecondFactor || signOut;
    }
  }

  /**
   * @param staff null unless the user is staff
   * @param hasSecondFactor null unless the user has one
   * @param joinReason null if there is none
   * @param changed null if the command only shows the user
   */
  private record Fields(
      String name,
      Standing standing,
      Boolean staff,
      String displayName,
      String about,
      boolean hasPassword,
      Boolean hasSecondFactor,
      String joinReason,
      Boolean changed) {}

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    require(name != null || !action.isGiven(), "the NAME of a user is missing");
    require(
        !undo || action.administrator || action.staff || action.suspend,
        "--undo needs --administrator, --staff or --suspend");
    require(rule == 0 || action.suspend && !undo, "--rule needs --suspend, without --undo");
    try (ParleyClient client = callers.administrator()) {
      Community community = client.community();
      if (name == null) {
        list(community);
      } else if (action.staff) {
        changeStaff(community, Members.named(community, name));
      } else if (action.removeSecondFactor) {
        removeSecondFactor(community, Members.named(community, name).account().name());
      } else if (action.signOut) {
        Member member = Members.named(community, name);
        ParleyClient.await(client.accounts().signOutEverywhere(member.account().name()));
        print(member, "is signed out everywhere", true);
      } else if (action.isGiven()) {
        change(community, Members.named(community, name));
      } else {
        show(Members.named(community, name));
      }
      return ExitCode.OK;
    }
  }

  private void require(boolean isRight, String otherwise) {
    if (!isRight) {
      throw new ParameterException(spec.commandLine(), otherwise);
    }
  }

  private void list(Community community) throws InterruptedException, ParleyException {
    boolean isEmpty = true;
    for (Standing standing :
        List.of(Standing.ADMINISTRATOR, Standing.SUSPENDED, Standing.WAITING)) {
      for (Member member : Pages.<Member>all(page -> community.members(standing, page))) {
        show(member);
        isEmpty = false;
      }
    }
    for (Member member : Pages.<Member>all(community::staff)) {
      if (member.standing() == Standing.MEMBER) {
        show(member);
        isEmpty = false;
      }
    }
    if (isEmpty) {
      ErrorOutput.of(spec).notice("all users are plain members");
    }
  }

  private void changeStaff(Community community, Member present)
      throws InterruptedException, ParleyException {
    if (present.staff() != undo) {
      print(present, (undo ? "is not staff" : "is staff") + "; nothing was changed", false);
    } else {
      Member member = ParleyClient.await(community.setStaff(present.account().name(), !undo));
      print(member, undo ? "is no longer staff" : "is now staff", true);
    }
  }

  private void removeSecondFactor(Community community, String user)
      throws InterruptedException, ParleyException, UserError {
    boolean changed = ParleyClient.await(community.resetSecondFactors(user));
    String words =
        changed ? "no longer has a second factor" : "has no second factor; nothing was changed";
    print(Members.named(community, user), words, changed);
  }

  private void change(Community community, Member present)
      throws InterruptedException, ParleyException, UserError {
    Standing wanted = wanted(present);
    boolean changed = wanted != present.standing();
    Member member =
        changed || rule != 0
            ? ParleyClient.await(community.setStanding(present.account().name(), wanted, rule))
            : present;
    String words =
        changed
            ? "is now " + noun(wanted) + Words.becauseOf(rule)
            : is(wanted) + (rule == 0 ? "; nothing was changed" : " already");
    print(member, words, changed);
  }

  /**
   * Each option changes only its own standing. So --approve takes nothing from an administrator.
   */
  private Standing wanted(Member member) throws UserError {
    Standing present = member.standing();
    if (action.approve && present == Standing.SUSPENDED) {
      throw new UserError(
          "%1$s is suspended; to take that back: parley member %1$s --suspend --undo"
              .formatted(member.account().name()));
    }
    if (action.approve) {
      return present == Standing.WAITING ? Standing.MEMBER : present;
    }
    Standing named = action.suspend ? Standing.SUSPENDED : Standing.ADMINISTRATOR;
    if (undo) {
      return present == named ? Standing.MEMBER : present;
    }
    return named;
  }

  private void show(Member member) {
    Account account = member.account();
    String words = is(member.standing()) + (member.staff() ? " and staff" : "");
    String introduction = (member.joinReason() + "\n" + account.about()).strip();
    if (!account.hasPassword()) {
      words += " without a password";
    } else if (account.singleSignOn()) {
      words += " with single sign-on";
    } else if (member.hasSecondFactor()) {
      words += " with a second factor";
    } else if (member.standing() == Standing.WAITING && !introduction.isEmpty()) {
      words += ": " + introduction.replaceAll("\\s*\\R\\s*", " ");
    }
    print(member, words, null);
  }

  private static String is(Standing standing) {
    return "is " + noun(standing);
  }

  private static String noun(Standing standing) {
    return switch (standing) {
      case MEMBER -> "a member";
      case WAITING -> "waiting for approval";
      case SUSPENDED -> "suspended";
      case ADMINISTRATOR -> "an administrator";
    };
  }

  private void print(Member member, String words, Boolean changed) {
    Account account = member.account();
    Fields fields =
        new Fields(
            account.name(),
            member.standing(),
            member.staff() ? true : null,
            account.displayName(),
            account.about(),
            account.hasPassword(),
            member.hasSecondFactor() ? true : null,
            member.joinReason().isEmpty() ? null : member.joinReason(),
            changed);
    spec.commandLine()
        .getOut()
        .println(json ? Json.of(fields) : Printable.of(account.name() + " " + words));
  }
}
