package parley.frontend.oidc;

import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.OidcSettings;
import parley.common.config.OidcSettings.ClaimRule;
import parley.frontend.background.HostSteps;
import parley.frontend.call.Write;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.log.Command;
import parley.log.Deed;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.store.CommunityReply;
import parley.proto.store.GroupMembersReply;
import parley.proto.store.Profile;
import parley.proto.store.RecordsReply;

/**
 * Applies the provider's verdicts and claims to the standing, staff role, invitations and groups of
 * linked accounts. Thread-safe.
 *
 * <p>A refusal or a missing claim may be a mistake at the provider, so what it takes away is
 * recoverable.
 */
final class Entitlements {
  private static final Logger LOG = LoggerFactory.getLogger(Entitlements.class);
  private static final int GROUPS_AT_ONCE = 1_000;

  private final HostSteps host;
  private final OidcSettings settings;
  private final ProviderProblems problems;

  /** The groups of the setting that were missing or untrusted when last read. */
  private volatile Set<String> unusable = Set.of();

  Entitlements(HostSteps host, OidcSettings settings, ProviderProblems problems) {
    this.problems = problems;
    this.host = host;
    this.settings = settings;
  }

  /**
   * Makes a user's standing and groups agree with the claims, and writes nothing if they do. Skips
   * a user who is suspended, or is not linked to this person. Blocks as {@link HostSteps} do.
   */
  void apply(String user, Person person) {

    host.sync();
    PrivateAccount account = host.accountOrBlank(user);
    if (!account.identity().equals(person.identity()) || !account.standing().isMember()) {
      return;
    }
    boolean wasOnHold = !marks(user, RecordKind.SIGN_ON_HOLD).isEmpty();
    Optional<ClaimRule> unconfirmed = unconfirmedRule(user, account.standing(), wasOnHold, person);
    if (unconfirmed.isPresent() && !wasOnHold) {
      mark(user, RecordKind.SIGN_ON_HOLD, 0);
      problems.noteLoss(person, unconfirmed.get().claim());
    }
    // A new role comes before the end of the old one, so that links survive the change.
    settings.staff().filter(rule -> grants(rule, person)).ifPresent(rule -> setStaff(user, true));
    settings
        .administrators()
        .map(rule -> grants(rule, person) ? Standing.ADMINISTRATOR : Standing.MEMBER)
        .filter(after -> after != account.standing())
        .ifPresent(after -> host.submit(new Command.SetStanding(user, after)));
    settings.staff().filter(rule -> !grants(rule, person)).ifPresent(rule -> setStaff(user, false));
    Set<Long> managed =
        settings.groups().isEmpty() ? Set.of() : marks(user, RecordKind.FORMER_MANAGER);
    for (List<String> names : Lists.partition(readUsableGroups(), GROUPS_AT_ONCE)) {
      for (GroupView group : host.groupsAs(user, names)) {
        applyGroup(user, person, group, managed.contains((long) group.ref().id()));
      }
    }
    if (wasOnHold && unconfirmed.isEmpty()) {
      release(user);
    }
  }

  /** Pauses the roles and invitations of a person whom the provider refuses. Blocks. */
  void hold(String user) {
    if (!mark(user, RecordKind.SIGN_ON_HOLD, 0)) {
      return;
    }
    if (settings.administrators().isPresent()
        && host.accountOrBlank(user).standing() == Standing.ADMINISTRATOR) {
      host.submit(new Command.SetStanding(user, Standing.MEMBER));
    }
    if (settings.staff().isPresent()) {
      setStaff(user, false);
    }
  }

  /** Returns the rule that refuses a person, or whose missing claim would end a role. */
  private Optional<ClaimRule> unconfirmedRule(
      String user, Standing standing, boolean wasOnHold, Person person) {
    if (!person.isMember(settings)) {
      return settings.members();
    }
    boolean hasPausedLinks = wasOnHold && !invitationsBy(user).isEmpty();
    Predicate<ClaimRule> isMissing = rule -> !person.has(rule.claim());
    boolean isConfirmedAdministrator =
        settings
            .administrators()
            .map(rule -> grants(rule, person))
            .orElse(standing == Standing.ADMINISTRATOR);
    boolean isConfirmedStaff =
        hasPausedLinks
            && settings.staff().map(rule -> grants(rule, person)).orElseGet(() -> isStaff(user));
    // Providers omit an empty claim, so links that one confirmed role supports do not wait for the
    // other.
    boolean needsAdministrator =
        hasPausedLinks
            && (!isConfirmedStaff
                || invitationsBy(user).stream().anyMatch(one -> one.getGroupsList().isEmpty()));
    return settings
        .administrators()
        .filter(isMissing)
        .filter(rule -> standing == Standing.ADMINISTRATOR || needsAdministrator)
        .or(
            () ->
                settings
                    .staff()
                    .filter(isMissing)
                    .filter(
                        rule -> !isConfirmedAdministrator && (hasPausedLinks || isStaff(user))));
  }

  /** Ends a hold. The paused invitations work again if the user could still create them. */
  private void release(String user) {
    host.sync();
    if (host.accountOrBlank(user).standing() != Standing.ADMINISTRATOR) {
      boolean isStaff = isStaff(user);
      for (CommunityReply.Invitation one : invitationsBy(user)) {
        if (!isStaff || !managesAll(user, one.getGroupsList())) {
          host.submit(new Command.RemoveLinks(one.getIndex()));
        }
      }
    }
    host.submit(RecordKind.SIGN_ON_HOLD.drop(user, 0, Command.RecordWrite.ANY));
  }

  private boolean managesAll(String user, List<String> groups) {
    return !groups.isEmpty()
        && host.groupsAs(user, groups).stream().filter(GroupView::isManager).count()
            == groups.size();
  }

  private boolean isStaff(String user) {
    return host.named(user).filter(Profile::getStaff).isPresent();
  }

  private void setStaff(String user, boolean staff) {
    if (host.knows(EntryCodec.STAFF_FORMAT) && isStaff(user) != staff) {
      host.submit(new Command.SetStaff(user, staff));
    }
  }

  private List<CommunityReply.Invitation> invitationsBy(String user) {
    return host.ask(Queries.workingInvitations(user)).reply().getInvitationsList().stream()
        .filter(one -> one.getBy().equals(user))
        .toList();
  }

  /** Returns the keys of a user's records of a kind. */
  private Set<Long> marks(String user, RecordKind kind) {
    return host.records(user, kind).stream()
        .map(RecordsReply.Record::getKey)
        .collect(Collectors.toSet());
  }

  /** Stores a record without a value. Returns false during an upgrade. */
  private boolean mark(String user, RecordKind kind, long key) {
    return host.knows(kind.format())
        && host.submit(kind.put(user, key, ByteString.EMPTY, Command.RecordWrite.ANY)).isDone();
  }

  private boolean grants(ClaimRule rule, Person person) {
    return person.isMember(settings) && person.matches(rule);
  }

  private void applyGroup(String user, Person person, GroupView group, boolean wasManager) {
    ClaimRule rule = settings.groups().get(key(group));
    boolean belongs = grants(rule, person);
    boolean isFinal = person.isMember(settings) && person.has(rule.claim());
    if (belongs && !group.isMember()) {
      setRole(user, group.ref(), wasManager ? GroupRole.MANAGER : GroupRole.MEMBER);
    } else if (!belongs && group.isMember()) {
      Optional<GroupMembersReply.Member> added =
          host.ask(Queries.members(group.ref(), List.of(user))).stream()
              .findFirst()
              .filter(member -> member.getAddedBy().equals(Deed.SIGN_ON));
      if (added.isPresent()) {
        if (!isFinal
            && !wasManager
            && GroupRole.of(added.get().getRoleValue()) == GroupRole.MANAGER) {
          mark(user, RecordKind.FORMER_MANAGER, group.ref().id());
        }
        problems.noteLoss(person, rule.claim());
        setRole(user, group.ref(), GroupRole.NONE);
      }
    }
    if (wasManager && isFinal) {
      host.submit(RecordKind.FORMER_MANAGER.drop(user, group.ref().id(), Command.RecordWrite.ANY));
    }
  }

  private void setRole(String user, GroupRef group, GroupRole role) {
    boolean keepsHigher = role.isMember();
    Command set =
        new Command.SetMembership(user, user, role, keepsHigher, ByteString.EMPTY, List.of(), 0);
    Outcome outcome = host.submit(Write.of(set).moderating(group)).outcome();
    if (outcome == Outcome.LAST_MANAGER) {
      LOG.warn(
          "oidc.groups can't remove '{}' from '{}': make another member a manager first",
          user,
          group.name());
    } else if (outcome == Outcome.TOO_MANY) {
      LOG.warn(
          "oidc.groups can't add '{}' to '{}': the group is full, or the user has too many groups",
          user,
          group.name());
    }
  }

  /** Trusts only groups that an administrator created, because anybody could take a name first. */
  private List<String> readUsableGroups() {
    List<String> usable =
        Lists.partition(List.copyOf(settings.groups().keySet()), GROUPS_AT_ONCE).stream()
            .flatMap(names -> host.ask(Queries.groups(names, List.of())).stream())
            .filter(each -> each.reply().getCreatedByAdministrator())
            .map(Entitlements::key)
            .toList();
    Set<String> others =
        Sets.difference(settings.groups().keySet(), Set.copyOf(usable)).immutableCopy();
    if (!unusable.containsAll(others)) {
      LOG.warn("oidc.groups ignores {}: an administrator must create each group", others);
    }
    unusable = others;
    return usable;
  }

  private static String key(GroupView group) {
    return group.ref().name().toLowerCase(Locale.ROOT);
  }

  /** Updates {@link #problem}. Blocks as {@link HostSteps} do. */
  void probe() {
    if (!settings.groups().isEmpty()) {
      host.sync();
      readUsableGroups();
    }
  }

  /**
   * Returns a line for the status, or nothing. It names no group, because strangers can read it.
   */
  String problem() {
    return unusable.isEmpty()
        ? ""
        : "oidc.groups names a group that no administrator has created: this host's frontend log"
            + " has the name";
  }
}
