package parley.frontend.oidc;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.store.CommunityReply;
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
   * a user who is suspended, or is not linked to this person. Only {@code oidc.members} approves a
   * user who waits. Blocks as {@link HostSteps} do.
   */
  void apply(String user, Person person) {
    host.sync();
    PrivateAccount account = host.accountOrBlank(user);
    if (!account.identity().equals(person.identity())) {
      return;
    }
    if (account.standing() == Standing.WAITING
        && settings.members().isPresent()
        && person.isMember(settings)) {
      host.submit(new Command.SetStanding(user, Standing.MEMBER));
      host.sync();
      account = host.accountOrBlank(user);
    }
    if (account.standing().isMember()) {
      applyToMember(user, account, person);
    }
  }

  private void applyToMember(String user, PrivateAccount account, Person person) {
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
    if (!settings.groups().isEmpty()) {
      applyGroups(user, person);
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
        .or(() ->
            settings
                .staff()
                .filter(isMissing)
                .filter(rule -> !isConfirmedAdministrator && (hasPausedLinks || isStaff(user))));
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
    if (isStaff(user) != staff) {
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

  /** Stores a record without a value. Returns whether the log has accepted it. */
  private boolean mark(String user, RecordKind kind, long key) {
    return host.submit(kind.put(user, key, ByteString.EMPTY, Command.RecordWrite.ANY)).isDone();
  }

  private boolean grants(ClaimRule rule, Person person) {
    return person.isMember(settings) && person.matches(rule);
  }

  private void applyGroups(String user, Person person) {
    Map<RecordKind, Set<Long>> marks =
        Maps.toMap(
            List.of(RecordKind.FORMER_MANAGER, RecordKind.PROVISIONAL_REMOVAL),
            kind -> marks(user, kind));
    for (List<GroupView> some : Lists.partition(readUsableGroups(), GROUPS_AT_ONCE)) {
      for (GroupView group : host.groupsAs(user, Lists.transform(some, Entitlements::key))) {
        applyGroup(user, person, group, marks);
      }
      // Nobody can join a group that awaits deletion, but an undo must not bring back a leaver.
      some.stream()
          .filter(group -> group.reply().getDeletionPending() && !grants(ruleOf(group), person))
          .forEach(group -> applyGroup(user, person, group, marks));
    }
  }

  private ClaimRule ruleOf(GroupView group) {
    return settings.groups().get(key(group));
  }

  private void applyGroup(
      String user, Person person, GroupView group, Map<RecordKind, Set<Long>> marks) {
    ClaimRule rule = ruleOf(group);
    long id = group.ref().id();
    Set<RecordKind> marked = Maps.filterValues(marks, groups -> groups.contains(id)).keySet();
    boolean belongs = grants(rule, person);
    boolean isFinal = person.isMember(settings) && person.has(rule.claim());
    if (belongs && !group.isMember()) {
      setRole(
          user,
          group.ref(),
          marked.contains(RecordKind.FORMER_MANAGER) ? GroupRole.MANAGER : GroupRole.MEMBER);
    } else if (!belongs && (group.isMember() || group.reply().getDeletionPending())) {
      GroupRole given = roleFromClaim(user, group.ref());
      if (given.isMember()) {
        if (!isFinal && !marked.contains(RecordKind.PROVISIONAL_REMOVAL)) {
          mark(user, RecordKind.PROVISIONAL_REMOVAL, id);
        }
        if (!isFinal && !marked.contains(RecordKind.FORMER_MANAGER) && given == GroupRole.MANAGER) {
          mark(user, RecordKind.FORMER_MANAGER, id);
        }
        problems.noteLoss(person, rule.claim());
        setRole(user, group.ref(), GroupRole.NONE);
      }
    }
    if (isFinal) {
      marked.forEach(kind -> host.submit(kind.drop(user, id, Command.RecordWrite.ANY)));
    }
  }

  /** Returns a user's role in a group, if single sign-on has added her. */
  private GroupRole roleFromClaim(String user, GroupRef group) {
    return host.ask(Queries.members(group, List.of(user))).stream()
        .filter(member -> member.getAddedBy().equals(Deed.SIGN_ON))
        .map(member -> GroupRole.of(member.getRoleValue()))
        .findFirst()
        .orElse(GroupRole.NONE);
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
  private List<GroupView> readUsableGroups() {
    List<GroupView> usable =
        Lists.partition(List.copyOf(settings.groups().keySet()), GROUPS_AT_ONCE).stream()
            .flatMap(names -> host.ask(Queries.groupsEver(names)).stream())
            .filter(each -> each.reply().getCreatedByAdministrator())
            .toList();
    Set<String> others =
        Sets.difference(
                settings.groups().keySet(), Set.copyOf(Lists.transform(usable, Entitlements::key)))
            .immutableCopy();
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
