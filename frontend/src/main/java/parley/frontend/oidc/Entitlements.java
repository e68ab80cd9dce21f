package parley.frontend.oidc;

import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.OidcSettings;
import parley.common.config.OidcSettings.ClaimRule;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.PrivateAccount;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.Outcome;
import parley.log.Standing;

/** Applies {@code oidc.administrators} and {@code oidc.groups} to linked accounts. Thread-safe. */
final class Entitlements {
  private static final Logger LOG = LoggerFactory.getLogger(Entitlements.class);
  private static final int GROUPS_AT_ONCE = 1_000;

  private final HostSteps host;
  private final OidcSettings settings;

  /** The groups of the setting that were missing or untrusted when last read. */
  private volatile Set<String> unusable = Set.of();

  Entitlements(HostSteps host, OidcSettings settings) {
    this.host = host;
    this.settings = settings;
  }

  /**
   * Makes a user's standing and groups agree with the claims, and writes nothing if they do. Skips
   * a user who is suspended, or is not linked to this person. Blocks as {@link HostSteps} do.
   */
  void apply(String user, Person person) {
    if (settings.administrators().isEmpty() && settings.groups().isEmpty()) {
      return;
    }
    host.sync();
    PrivateAccount account = host.account(user);
    if (!account.identity().equals(person.identity()) || !account.standing().isMember()) {
      return;
    }
    settings
        .administrators()
        .map(rule -> grants(rule, person) ? Standing.ADMINISTRATOR : Standing.MEMBER)
        .filter(standing -> standing != account.standing())
        .ifPresent(standing -> host.submit(new Command.SetStanding(user, standing)));
    for (List<String> names : Lists.partition(readUsableGroups(), GROUPS_AT_ONCE)) {
      host.groupsAs(user, names).forEach(group -> applyGroup(user, person, group));
    }
  }

  private boolean grants(ClaimRule rule, Person person) {
    return person.isMember(settings) && person.matches(rule);
  }

  private void applyGroup(String user, Person person, GroupView group) {
    boolean belongs = grants(settings.groups().get(key(group)), person);
    if (belongs && !group.isMember()) {
      setRole(user, group.ref(), GroupRole.MEMBER);
    } else if (!belongs
        && group.isMember()
        && host.member(group.ref(), user)
            .filter(member -> member.addedBy().equals(Deed.SIGN_ON))
            .isPresent()) {
      setRole(user, group.ref(), GroupRole.NONE);
    }
  }

  private void setRole(String user, GroupRef group, GroupRole role) {
    boolean keepsHigher = role.isMember();
    Outcome outcome =
        host.submit(
            group,
            new Command.SetMembership(
                user, user, role, keepsHigher, ByteString.EMPTY, List.of(), 0));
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
            .flatMap(names -> host.groups(names).stream())
            .filter(GroupView::createdByAdministrator)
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
