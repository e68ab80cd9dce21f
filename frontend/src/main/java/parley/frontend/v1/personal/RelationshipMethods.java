package parley.frontend.v1.personal;

import com.google.protobuf.BoolValue;
import com.google.protobuf.Int64Value;
import com.google.protobuf.StringValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import parley.frontend.call.InputRules;
import parley.frontend.delivery.Followees;
import parley.frontend.replicas.FolloweesQuery;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OwnRecords;
import parley.frontend.v1.steps.Rpc;
import parley.log.RecordKind;
import parley.log.TokenScope;
import parley.proto.store.RecordsReply;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListRelationshipsRequest;
import parley.proto.v1.ListRelationshipsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Relationship;
import parley.proto.v1.UpdateRelationshipRequest;

/**
 * Keeps private notes, hidden boosts and post alerts, each under the other user's internal id. An
 * alert holds the index of its follow, so it ends with that follow, whether by an unfollow over any
 * interface, a block or a deletion.
 */
public record RelationshipMethods() {
  public static final List<Rpc<RelationshipMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getListRelationshipsMethod(),
                  "GET /v1/users/{user}/relationships",
                  RelationshipMethods::list)
              .needs(TokenScope.READ_FOLLOWS),
          Rpc.of(
                  ParleyGrpc.getUpdateRelationshipMethod(),
                  "PATCH /v1/users/{user}/relationships/{other}",
                  RelationshipMethods::update)
              .fromAnywhereIf(UpdateRelationshipRequest.class, it -> !it.hasNote())
              .needs(UpdateRelationshipRequest.class, RelationshipMethods::scopes));

  private static final OwnRecords.Type<StringValue> NOTES =
      new OwnRecords.Type<>(RecordKind.NOTE, StringValue.parser(), "notes");
  private static final OwnRecords.Type<Int64Value> ALERTS =
      new OwnRecords.Type<>(RecordKind.POST_ALERT, Int64Value.parser(), "post alerts");
  private static final OwnRecords.Type<BoolValue> HIDDEN_BOOSTS =
      new OwnRecords.Type<>(
          RecordKind.HIDDEN_BOOSTS, BoolValue.parser(), "people with hidden boosts");
  private static final int IDS_MAX = 1_000;
  private static final int NOTE_CHARS_MAX = 2_000;

  private ListRelationshipsResponse list(Call call, ListRelationshipsRequest request) {
    NamedUser user = call.user("user", request.getUser());
    InputRules.checkCount("ids", request.getIdsCount(), IDS_MAX, "users", "for one call");
    List<Long> keys = request.getIdsList().stream().map(id -> id - 1).toList();
    if (request.getIncludeNoted()) {
      Set<Long> noted = new TreeSet<>(NOTES.open(call, user).all().keySet());
      keys.forEach(noted::remove);
      keys = Stream.concat(keys.stream(), noted.stream()).toList();
    }
    return ListRelationshipsResponse.newBuilder()
        .addAllRelationships(read(call, user, keys))
        .build();
  }

  private static List<Relationship> read(Call call, NamedUser user, List<Long> keys) {
    call.sync();
    call.requireActingAs(user);
    List<RecordKind> kinds = List.of(NOTES.kind(), ALERTS.kind(), HIDDEN_BOOSTS.kind());
    List<RecordsReply.Record> records =
        keys.isEmpty()
            ? List.of()
            : call.ask(call.readerAs(user.name()), Queries.records(user.name(), kinds, keys));
    Map<Long, StringValue> notes = NOTES.decodeAll(records);
    Map<Long, Int64Value> alerts = ALERTS.decodeAll(records);
    Map<Long, BoolValue> hiddenBoosts = HIDDEN_BOOSTS.decodeAll(records);
    Map<Long, Int64Value> follows = alerts.isEmpty() ? Map.of() : follows(call, user);
    return keys.stream()
        .map(key ->
            Relationship.newBuilder()
                .setId(key + 1)
                .setHideBoosts(hiddenBoosts.containsKey(key))
                .setNote(notes.getOrDefault(key, StringValue.getDefaultInstance()).getValue())
                .setNotify(alerts.containsKey(key) && alerts.get(key).equals(follows.get(key)))
                .build())
        .toList();
  }

  private Relationship update(Call call, UpdateRelationshipRequest request) {
    NamedUser user = call.user("user", request.getUser());
    NamedUser other = call.user("other", request.getOther());
    InputRules.checkChars("note", request.getNote(), NOTE_CHARS_MAX);
    if (request.getHideBoosts()) {
      user.checkDiffers(other, "hide the boosts of");
    }
    OwnRecords<StringValue> notes = NOTES.open(call, user);

    Reader reader = call.readerAs(user.name());
    long key =
        call.profile(reader, other.name(), user.name())
            .orElseThrow(() -> CallError.noUser(other))
            .getId();
    if (request.getNotify()) {
      Map<Long, Int64Value> follows = follows(call, user);
      if (!follows.containsKey(key)) {
        throw CallError.unmet(
            ErrorReason.FOLLOW_REQUIRED,
            "follow '{name}' first to be notified of each post",
            other);
      }
      setAlert(call, user, key, follows.get(key).getValue());
    } else if (request.hasNotify()) {
      setAlert(call, user, key, 0);
    }
    if (request.hasHideBoosts()) {
      hideBoosts(notes.of(HIDDEN_BOOSTS), key, request.getHideBoosts());
    }
    if (!request.getNote().isBlank()) {
      notes.makeRoomAmongUsers(key, any -> true);
      notes.update(key, "note", old -> StringValue.of(request.getNote()));
    } else if (request.hasNote()) {
      notes.drop(key);
    }
    return read(call, user, List.of(key)).get(0);
  }

  private static void hideBoosts(OwnRecords<BoolValue> hidden, long other, boolean hides) {
    if (hides) {
      hidden.makeRoomAmongUsers(
          other, user -> user.getFollowedByViewer() || user.getRequestedByViewer());
      hidden.update(other, "hide_boosts", old -> BoolValue.of(true));
    } else {
      hidden.dropIf(other, any -> true);
    }
  }

  /** Returns the index of each follow, by the followed user's id. */
  private static Map<Long, Int64Value> follows(Call call, NamedUser user) {
    Followees followees =
        call.ask(call.readerAs(user.name()), FolloweesQuery.of(user.name(), 0))
            .orElseThrow(() -> CallError.noUser(user));
    Map<Long, Int64Value> follows = new HashMap<>();
    for (int i = 0; i < followees.ids().length; i++) {
      follows.put((long) followees.ids()[i], Int64Value.of(followees.since()[i]));
    }
    return follows;
  }

  /**
   * Sets or removes the alert for the user or group with this internal id.
   *
   * @param sinceIndex the index of the follow or membership with which the alert ends; 0 removes it
   */
  public static void setAlert(Call call, NamedUser user, long id, long sinceIndex) {
    OwnRecords<Int64Value> alerts = ALERTS.open(call, user);
    if (sinceIndex == 0) {
      alerts.drop(id);
      return;
    }
    alerts.makeRoom(
        id,
        all -> {
          Map<Long, Int64Value> follows = follows(call, user);
          Set<Long> groups = GroupAccess.ownIds(call, call.readerAs(user.name()));
          return all.keySet().stream()
              .filter(key -> !groups.contains(key) && !all.get(key).equals(follows.get(key)));
        });
    // A delayed call must not replace the alert of a newer follow or membership.
    alerts.update(
        id,
        "notify",
        old -> old.filter(it -> it.getValue() > sinceIndex).orElse(Int64Value.of(sinceIndex)));
  }

  private static List<TokenScope> scopes(UpdateRelationshipRequest request) {
    if (!request.hasNote()) {
      return List.of(TokenScope.WRITE_FOLLOWS);
    }
    return request.hasNotify() || request.hasHideBoosts()
        ? List.of(TokenScope.WRITE_ACCOUNTS, TokenScope.WRITE_FOLLOWS)
        : List.of(TokenScope.WRITE_ACCOUNTS);
  }
}
