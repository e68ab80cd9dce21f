package parley.frontend.replicas;

import com.google.common.primitives.Ints;
import java.util.List;
import parley.frontend.replicas.GroupView.Member;
import parley.frontend.replicas.GroupView.Page;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.proto.store.GroupMembersReply;
import parley.proto.store.GroupMembersRequest;
import parley.proto.store.GroupsReply;
import parley.proto.store.GroupsRequest;

/**
 * One reader's queries for groups and their members, each for at most 1,000. Names may have any
 * case. Owned by the loop.
 */
public final class GroupQuestions {
  private final ReplicaReader replicas;
  private final Reader reader;
  private final long asOfIndex;

  GroupQuestions(ReplicaReader replicas, Reader reader, long asOfIndex) {
    this.replicas = replicas;
    this.reader = reader;
    this.asOfIndex = asOfIndex;
  }

  /** Finds groups by name, then by id. Leaves out those that do not exist. */
  public void find(
      List<String> names, List<Integer> ids, ReplicaCallback<Page<GroupView>> callback) {
    groups(
        GroupsRequest.newBuilder().addAllNames(names).addAllIds(ids),
        names.size() + ids.size(),
        callback);
  }

  /** Finds groups by name. Includes deleted ones, which have only a {@link GroupView#ref}. */
  public void findEver(List<String> names, ReplicaCallback<Page<GroupView>> callback) {
    groups(
        GroupsRequest.newBuilder().addAllNames(names).setWithDeleted(true), names.size(), callback);
  }

  /**
   * Lists groups in order of creation.
   *
   * @param mine only those in which the reader has a role. A reader with groups also gets unread
   *     counts
   * @param words in the name or the display name; empty for all groups
   */
  public void list(
      boolean mine, String words, long from, int limit, ReplicaCallback<Page<GroupView>> callback) {
    groups(
        GroupsRequest.newBuilder()
            .setMine(mine)
            .setWithUnread(mine && reader.readsGroups())
            .setContaining(words)
            .setFrom(Ints.saturatedCast(from))
            .setLimit(limit),
        limit,
        callback);
  }

  private void groups(
      GroupsRequest.Builder which, int count, ReplicaCallback<Page<GroupView>> callback) {
    if (count == 0 || !replicas.knowGroups()) {
      callback.onAnswer().accept(new Page<>(List.of(), 0, false));
      return;
    }
    GroupsRequest request =
        which
            .setCaller(reader.caller())
            .setAppliedIndex(asOfIndex)
            .setNowMs(replicas.nowMs())
            .build();
    replicas.<GroupsRequest, GroupsReply>ask(
        request,
        reader,
        callback,
        count,
        (replica, call) -> replica.groups(request, call),
        reply -> false,
        reply ->
            callback
                .onAnswer()
                .accept(
                    new Page<>(
                        reply.getGroupsList().stream().map(GroupView::of).toList(),
                        reply.getNext(),
                        reply.getMore())));
  }

  /** Finds those of some users who have a role. A reader who may not list them finds none. */
  public void findMembers(
      GroupRef group, List<String> names, ReplicaCallback<Page<Member>> callback) {
    members(
        GroupMembersRequest.newBuilder()
            .setGroup(group.id())
            .addAllNames(names)
            .setWithAddedBy(true),
        names.size(),
        callback);
  }

  /** Lists the members, or the users who ask to join. */
  public void listMembers(
      GroupRef group,
      boolean requests,
      long from,
      int limit,
      ReplicaCallback<Page<Member>> callback) {
    members(
        GroupMembersRequest.newBuilder()
            .setGroup(group.id())
            .setRequests(requests)
            .setFrom(Ints.saturatedCast(from))
            .setLimit(limit),
        limit,
        callback);
  }

  private void members(
      GroupMembersRequest.Builder which, int count, ReplicaCallback<Page<Member>> callback) {
    if (count == 0) {
      callback.onAnswer().accept(new Page<>(List.of(), 0, false));
      return;
    }
    GroupMembersRequest request =
        which.setCaller(reader.caller()).setAppliedIndex(asOfIndex).build();
    replicas.<GroupMembersRequest, GroupMembersReply>ask(
        request,
        reader,
        callback,
        count,
        (replica, call) -> replica.groupMembers(request, call),
        reply -> false,
        reply ->
            callback
                .onAnswer()
                .accept(
                    new Page<>(
                        reply.getMembersList().stream().map(GroupQuestions::member).toList(),
                        reply.getNext(),
                        reply.getMore())));
  }

  private static Member member(GroupMembersReply.Member found) {
    return new Member(
        ReaderQuestions.profile(found.getProfile()),
        GroupRole.of(found.getRoleValue()),
        found.getAddedBy());
  }
}
