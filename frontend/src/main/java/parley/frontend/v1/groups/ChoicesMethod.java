package parley.frontend.v1.groups;

import com.google.common.collect.Sets;
import com.google.protobuf.BoolValue;
import com.google.protobuf.Int64Value;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import parley.frontend.call.AudienceErrors;
import parley.frontend.call.InputRules;
import parley.frontend.replicas.GroupView;
import parley.frontend.v1.personal.RelationshipMethods;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OwnRecords;
import parley.frontend.v1.steps.Rpc;
import parley.log.RecordKind;
import parley.log.TokenScope;
import parley.proto.v1.Group;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UpdateGroupChoicesRequest;

/** Answers UpdateGroupChoices. Each choice is a record of the member, under the group's id. */
public record ChoicesMethod() {
  public static final List<Rpc<ChoicesMethod>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getUpdateGroupChoicesMethod(),
                  "PATCH /v1/groups/{group}/choices",
                  ChoicesMethod::update)
              .needs(TokenScope.WRITE_FOLLOWS));

  private static final OwnRecords.Type<BoolValue> HIDDEN =
      new OwnRecords.Type<>(RecordKind.HIDDEN_GROUP, BoolValue.parser(), "hidden groups");
  private static final OwnRecords.Type<Int64Value> READ_MARKS =
      new OwnRecords.Type<>(RecordKind.GROUP_READ, Int64Value.parser(), "read marks");

  private Group update(Call call, UpdateGroupChoicesRequest request) {
    InputRules.checkIndexIfAny("read_index", request.getReadIndex());
    GroupView group = GroupAccess.find(call, request.getUser(), request.getGroup());
    NamedUser user = new NamedUser("user", GroupAccess.requireUser(call, request.getUser()));
    if (!group.isMember()) {
      throw AudienceErrors.notMember(group.ref());
    }
    long key = group.ref().id();
    OwnRecords<BoolValue> hidden = HIDDEN.open(call, user);
    if (request.hasNotify()) {
      RelationshipMethods.setAlert(
          call, user, key, request.getNotify() ? group.reply().getSince() : 0);
    }
    if (request.getHideFromHome()) {
      hidden.makeRoom(key, all -> formerGroups(call, all.keySet()));
      hidden.update(key, "hide_from_home", old -> BoolValue.of(true));
    } else if (request.hasHideFromHome()) {
      hidden.drop(key);
    }
    long read = Math.min(request.getReadIndex(), call.asOf());
    if (read > group.reply().getReadIndex()) {
      OwnRecords<Int64Value> marks = hidden.of(READ_MARKS);
      marks.makeRoom(key, all -> formerGroups(call, all.keySet()));
      marks.update(
          key,
          "read_index",
          old -> old.filter(mark -> mark.getValue() > read).orElse(Int64Value.of(read)));
    }
    return GroupMethods.current(call, request.getGroup());
  }

  private static Stream<Long> formerGroups(Call call, Set<Long> ids) {
    return Sets.difference(ids, GroupAccess.ownIds(call, call.reader())).stream();
  }
}
