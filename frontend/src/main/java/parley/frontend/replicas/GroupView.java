package parley.frontend.replicas;

import java.util.List;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.proto.store.Group;

/**
 * A group as one reader may know it.
 *
 * @param needsManager false except for administrators and hosts
 * @param settingsIndex the index of the command that made the settings
 * @param createdByAdministrator false except for administrators and hosts
 * @param requests 0 except for managers, administrators and hosts
 * @param managers those whom a command notifies. Non-members must not learn them
 * @param visibleManagers those whom the reader may see; empty for a non-member
 */
public record GroupView(
    GroupRef ref,
    String displayName,
    String about,
    boolean closed,
    boolean managersOnly,
    boolean deleting,
    boolean needsManager,
    long settingsIndex,
    long createdMs,
    boolean createdByAdministrator,
    int members,
    int requests,
    List<String> managers,
    List<String> visibleManagers,
    Membership own) {
  /**
   * The reader's role and choices.
   *
   * @param sinceIndex the index at which the reader joined or asked
   */
  public record Membership(
      GroupRole role,
      long sinceIndex,
      boolean notifies,
      boolean hidesFromHome,
      long readIndex,
      int unread,
      boolean isOnlyManager) {}

  /**
   * A user with a role in a group.
   *
   * @param addedBy the {@link parley.log.Entry#sender} who began the membership. Only a host learns
   *     it, from {@link GroupQuestions#findMembers}
   */
  public record Member(PublicProfile profile, GroupRole role, String addedBy) {}

  /** A page of groups or members. If there are {@code more}, they begin at {@code next}. */
  public record Page<T>(List<T> items, int next, boolean more) {}

  public boolean isMember() {
    return own.role.isMember();
  }

  public boolean isManager() {
    return own.role == GroupRole.MANAGER;
  }

  static GroupView of(Group group) {
    return new GroupView(
        new GroupRef(group.getId(), group.getName()),
        group.getDisplayName(),
        group.getAbout(),
        group.getClosed(),
        group.getManagersOnly(),
        group.getDeleting(),
        group.getNeedsManager(),
        group.getSettingsIndex(),
        group.getCreatedMs(),
        group.getCreatedByAdministrator(),
        group.getMembers(),
        group.getRequests(),
        group.getManagersList(),
        group.getVisibleManagersList(),
        new Membership(
            GroupRole.of(group.getRoleValue()),
            group.getSince(),
            group.getNotify(),
            group.getHideFromHome(),
            group.getReadIndex(),
            group.getUnread(),
            group.getOnlyManager()));
  }
}
