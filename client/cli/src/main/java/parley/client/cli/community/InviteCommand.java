package parley.client.cli.community;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.Pages;
import parley.client.cli.shared.UserError;
import parley.client.v1.Community;
import parley.client.v1.Community.Invitation;
import parley.client.v1.Community.Links;
import parley.client.v1.NewInvitation;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.common.terminal.Printable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * Makes, lists and withdraws links. Standard output gets only links, so that scripts can read it.
 */
@Command(
    name = "invite",
    description = {
      "Makes links that let people in, or let a member choose a new password.",
      "Prints one address a line. Keep them secret; they can't be shown again. People open them in"
          + " a browser, or type: parley account NAME --invitation LINK",
      "Behind a proxy, set web.address in parley.conf, so that links have the public address.",
      "Needs an operator on a host, or an administrator who is signed in. Staff can make and"
          + " withdraw links to groups that they manage."
    },
    footer = {
      "",
      "Examples:",
      "  parley invite --links 30 > links.txt",
      "  parley invite --people 200 --days 30",
      "  parley invite --people 60 --group class5b",
      "  parley invite --for dora",
      "  parley invite --withdraw 4711"
    },
    mixinStandardHelpOptions = true)
public final class InviteCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @Option(names = "--links", paramLabel = "N", description = "How many links, up to 1,000 (1).")
  private Integer links;

  @Option(
      names = "--people",
      paramLabel = "N",
      description = "How many people each link lets in; 0 for any number (1).")
  private Integer people;

  @Option(
      names = "--days",
      paramLabel = "N",
      description = "The links end after this many days; 0 for never (7, and 1 for a password).")
  private Integer days;

  @Option(
      names = "--group",
      paramLabel = "NAME",
      description = "The links also make people members of this group. Can be repeated.")
  private List<String> groups = new ArrayList<>();

  @ArgGroup private Other other = new Other();

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  /** What the command does instead of making links for new members. */
  private static final class Other {
    @Option(
        names = "--for",
        paramLabel = "NAME",
        description = "Make a link with which this member chooses a new password.")
    private String user;

    @Option(
        names = "--without-password",
        description =
            "Make such a link for each user who has no password, and print the name first.")
    private boolean withoutPassword;

    @Option(names = "--list", description = "Show the invitations that still work.")
    private boolean list;

    @Option(
        names = "--withdraw",
        paramLabel = "INDEX",
        description = "End all links of an invitation; --list shows its index.")
    private Long withdrawn;

    boolean makesNoLinks() {
      return list || withdrawn != null;
    }

    boolean isGiven() {
      return makesNoLinks() || user != null || withoutPassword;
    }
  }

  /**
   * @param forUser null for a link that lets new members in
   */
  private record LinkFields(
      String address, long invitation, String forUser, Optional<Instant> ends) {}

  private record WithdrawnFields(long invitation, boolean withdrawn) {}

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    checkOptions();
    try (ParleyClient client =
        groups.isEmpty() && other.withdrawn == null
            ? callers.administrator()
            : callers.administratorOrStaff()) {
      Community community = client.community();
      if (other.list) {
        list(community);
      } else if (other.withdrawn != null) {
        withdraw(community, other.withdrawn);
      } else if (other.withoutPassword) {
        inviteAllWithoutPassword(community);
      } else {
        Invitation made = invite(community, wanted());
        tell("invitation " + describe(made));
      }
      return ExitCode.OK;
    }
  }

  private void checkOptions() {
    require(
        !other.isGiven() || links == null && people == null,
        "--links and --people are only for links that let new members in");
    require(!other.isGiven() || groups.isEmpty(), "--group is only for links that let members in");
    require(!other.makesNoLinks() || days == null, "--days is only for new links");
    require(links == null || links > 0, "--links must be 1 or more, not " + links);
    require(people == null || people >= 0, "--people must be 0 or more, not " + people);
    require(days == null || days >= 0, "--days must be 0 or more, not " + days);
    require(!"".equals(other.user), "--for needs a name");
  }

  private void require(boolean isRight, String otherwise) {
    if (!isRight) {
      throw new ParameterException(spec.commandLine(), otherwise);
    }
  }

  private NewInvitation wanted() {
    if (other.user != null) {
      return NewInvitation.forPasswordOf(other.user);
    }
    NewInvitation wanted = NewInvitation.of(links == null ? 1 : links);
    for (String group : groups) {
      wanted = wanted.withGroup(group);
    }
    return people == null ? wanted : wanted.withPeople(people);
  }

  private void inviteAllWithoutPassword(Community community)
      throws InterruptedException, ParleyException, UserError {
    List<String> names = Members.withoutPassword(community);
    if (names.isEmpty()) {
      tell("all users have a password");
    }
    for (String name : names) {
      if (out().checkError()) {
        // Nobody would get the other links.
        return;
      }
      invite(community, NewInvitation.forPasswordOf(name));
    }
  }

  private Invitation invite(Community community, NewInvitation wanted)
      throws InterruptedException, ParleyException, UserError {
    Links made;
    try {
      made = ParleyClient.await(community.invite(days == null ? wanted : wanted.withDays(days)));
    } catch (ParleyException e) {
      if (e.kind() == ParleyException.Kind.UNREACHABLE) {
        throw UserError.unreachable(
            e.getMessage() + "; parley invite --list shows whether links were made");
      }
      throw e;
    }
    Invitation invitation = made.invitation();
    String user = invitation.forUser().isEmpty() ? null : invitation.forUser();
    for (String address : made.addresses()) {
      print(
          other.withoutPassword ? user + " " + address : address,
          new LinkFields(address, invitation.index(), user, invitation.ends()));
    }
    return invitation;
  }

  private void list(Community community) throws InterruptedException, ParleyException {
    List<Invitation> invitations = Pages.all(community::invitations);
    if (invitations.isEmpty()) {
      tell("no link works at the moment");
    }
    Collections.reverse(invitations);
    invitations.forEach(invitation -> print(describe(invitation), invitation));
  }

  private void withdraw(Community community, long index)
      throws InterruptedException, ParleyException, UserError {
    if (!ParleyClient.await(community.withdraw(index))) {
      throw new UserError("there is no invitation %d; see parley invite --list".formatted(index));
    }
    print("withdrew the invitation " + index, new WithdrawnFields(index, true));
  }

  /** Returns a line such as "4711 by alice: 200 links, 57 of 200 used, without an end". */
  private static String describe(Invitation invitation) {
    String places =
        invitation.people() == 0
            ? "any number"
            : "" + (long) invitation.links() * invitation.people();
    String what =
        invitation.forUser().isEmpty()
            ? "%s, %d of %s used"
                .formatted(Words.count(invitation.links(), "link"), invitation.used(), places)
            : "a new password for " + invitation.forUser();
    String end = invitation.ends().map(time -> "until " + Words.of(time)).orElse("without an end");
    String into =
        invitation.groups().isEmpty() ? "" : ", into " + String.join(" and ", invitation.groups());
    return "%d by %s: %s, %s%s".formatted(invitation.index(), invitation.by(), what, end, into);
  }

  private void print(String words, Record fields) {
    out().println(json ? Json.of(fields) : Printable.of(words));
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }

  private void tell(String notice) {
    ErrorOutput.of(spec).notice(notice);
  }
}
