package parley.frontend.replicas;

import java.util.List;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.proto.store.Group;
import parley.proto.store.GroupsReply;

/** A group as one reader may know it. Non-members must not learn the reply's {@code managers}. */
public record GroupView(Group reply) {
  public static List<GroupView> all(GroupsReply found) {
    return found.getGroupsList().stream().map(GroupView::new).toList();
  }

  public GroupRef ref() {
    return new GroupRef(reply.getId(), reply.getName());
  }

  /** Returns the reader's role. */
  public GroupRole role() {
    return GroupRole.of(reply.getRoleValue());
  }

  public boolean isMember() {
    return role().isMember();
  }

  public boolean isManager() {
    return role() == GroupRole.MANAGER;
  }
}
