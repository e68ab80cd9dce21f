package parley.timelineservice.state.community;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Rule.require;

import java.util.List;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.CommunitySettings.Joiners;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.log.Standing;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Effect;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Change;

/** Admits a user, or lets her wait. A link may also bring memberships. For the replica's loop. */
public record SignUp(Community community, DomainRules rules) {
  static final int WAITING_MAX = 1_000;

  /** Registers the effect of a sign-up that stays in force. */
  public SignUp {
    community
        .inForce()
        .on(
            Command.Joining.class,
            (joining, at) -> {
              if (community.invitations().of(joining).isEmpty()) {
                Standings.Status waits =
                    new Standings.Status(Standing.WAITING, 0, false, at.index(), true);
                return community.standings().begin(joining.user(), waits);
              }
              // A use ends only together with its invitation.
              community.invitations().use(joining, at.index());
              return Effect.LASTING;
            });
  }

  public Rule of(Command.CreateUser create, Context at) {
    return Rule.of(() -> judge(create, at), () -> created(create, at));
  }

  /**
   * Names are secret in a closed community, so strangers learn first that they cannot join. In an
   * open one, clients of {@code hw2} must hear that their name exists, whoever may join.
   */
  private Outcome judge(Command.CreateUser create, Context at) {
    if (rules.invitations().isPaused(create, at)) {
      return Outcome.NOT_INVITED;
    }
    if (community.accounts().linkedTo(create.identity()) != Users.UNKNOWN) {
      return Outcome.IDENTITY_TAKEN;
    }
    Outcome byName = rules.members().naming(create.name());
    Outcome byRight = joining(create, at);
    return byRight != Outcome.DONE && (community.settings().isClosed() || byName == Outcome.DONE)
        ? byRight
        : byName;
  }

  /**
   * An operator, who is authenticated for a new name, needs no link. Neither does single sign-on,
   * but its users may have to wait.
   */
  private Outcome joining(Command.CreateUser create, Context at) {
    CommunitySettings settings = community.settings().values();
    if (at.entry().authenticated()) {
      return Outcome.DONE;
    }
    if (!create.identity().isNone()) {
      return require(!waits(create, at) || hasRoomToWait(), Outcome.TOO_MANY);
    }
    if (settings.closed() && create.password().isEmpty()) {
      return Outcome.NOT_PROVEN;
    }
    if (settings.joiners() == Joiners.ANYBODY || community.invitations().of(create).isPresent()) {
      return Outcome.DONE;
    }
    if (settings.joiners() == Joiners.INVITED || create.password().isEmpty()) {
      return Outcome.NOT_INVITED;
    }
    return require(hasRoomToWait(), Outcome.TOO_MANY);
  }

  private boolean hasRoomToWait() {
    return community.standings().count(Standing.WAITING) < WAITING_MAX;
  }

  /** Returns whether a new user needs an approval, unless a link admits her. */
  private boolean waits(Command.CreateUser create, Context at) {
    Joiners joiners = community.settings().values().joiners();
    return !at.entry().authenticated()
        && (create.identity().isNone()
            ? joiners == Joiners.APPROVED
            : joiners != Joiners.ANYBODY && at.format() >= EntryCodec.SAFE_DEFAULTS_FORMAT);
  }

  private List<Change> created(Command.CreateUser create, Context at) {
    int id = community.users().created();
    Account account =
        Account.NONE
            .withProfile(create.profile(), at.index())
            .withPassword(create.password(), create.identity(), at.index());
    return join(
        rules.invitations().used(create, at).orElse(waits(create, at) ? at.inForce() : List.of()),
        ended(community.standings().freedAt(create.name())),
        List.of(
            new Change.UserCreated(id, create.name(), at.index(), (int) (create.timeMs() / 1_000))),
        rules.accounts().replace(id, Account.NONE, account, at),
        account.isProtected() ? rules.groups().joinedByLink(id, create, at) : List.of());
  }

  public Rule of(Command.UseLink use, Context at) {
    String name = use.name();
    return Rule.of(
        () -> judge(use, at),
        () ->
            join(
                rules.invitations().used(use, at).orElseThrow(),
                rules.members().withoutStanding(name),
                community.accounts().of(name).isProtected()
                    ? rules.groups().joinedByLink(community.users().id(name), use, at)
                    : List.of()));
  }

  /** A member uses up no place, so it is safe to repeat the command. */
  private Outcome judge(Command.UseLink use, Context at) {
    if (rules.invitations().isPaused(use, at)) {
      return Outcome.NOT_INVITED;
    }
    return community.standings().of(use.name()) == Standing.WAITING
        ? require(community.invitations().of(use).isPresent(), Outcome.NOT_INVITED)
        : community.users().require(use.name(), false, Outcome.ALREADY_FOLLOWING);
  }
}
