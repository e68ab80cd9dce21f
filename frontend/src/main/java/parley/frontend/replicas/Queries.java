package parley.frontend.replicas;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import parley.frontend.replicas.ReplicaReader.Asker;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.Identity;
import parley.log.RecordKind;
import parley.log.RetentionPolicy;
import parley.proto.store.AccountRequest;
import parley.proto.store.CommunityReply;
import parley.proto.store.CommunityRequest;
import parley.proto.store.ExpiredReply;
import parley.proto.store.ExpiredRequest;
import parley.proto.store.FolloweesReply;
import parley.proto.store.FolloweesRequest;
import parley.proto.store.GroupMembersReply;
import parley.proto.store.GroupMembersRequest;
import parley.proto.store.GroupsReply;
import parley.proto.store.GroupsRequest;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;
import parley.proto.store.IndexedEntry;
import parley.proto.store.Profile;
import parley.proto.store.ProfilesReply;
import parley.proto.store.ProfilesRequest;
import parley.proto.store.RecordsReply;
import parley.proto.store.RecordsRequest;
import parley.proto.store.RestoreStatus;
import parley.proto.store.RetentionReply;
import parley.proto.store.RetentionRequest;
import parley.proto.store.StoreGrpc;
import parley.proto.store.UsersReply;
import parley.proto.store.UsersRequest;

/**
 * Creates a {@link Query} for each request of {@code store.proto}. A caller fills in what it wants,
 * and gives up the builder. This class adds the reader's rights, the cluster's time and the
 * frontend's applied index, so no request can lack or forge them. Any thread may call it.
 */
public final class Queries {
  /** The limit for names in one answer. */
  public static final int NAMES_MAX = 10_000;

  /** The limit for profiles, groups or members in one answer. */
  public static final int PROFILES_MAX = 1_000;

  /** The weight of a long list of names, which are much shorter than posts. */
  private static final int NAMES_WEIGHT = 512;

  private static final int RECORDS_WEIGHT = 64;

  /** Most users have few records. */
  private static final int OWN_RECORDS_WEIGHT = 8;

  private static final int IDS_PER_POST = 128;

  private Queries() {}

  /**
   * @param weight the expected size of the answer, in posts
   */
  static <Q extends Message, A> Query<A> call(
      MethodDescriptor<Q, A> method, int weight, Function<Asker, Q> request) {
    return Query.of((asker, then) -> asker.send(method, request.apply(asker), weight, then));
  }

  /**
   * Delays an answer that is ahead of this frontend. A call then ends first if its token was
   * revoked before the answer's index, and caches have all changes up to there.
   */
  static <A> Query<A> whenApplied(long index, A answer) {
    return Query.of((asker, then) -> asker.whenApplied(index, () -> then.accept(answer)));
  }

  /** Reads up to 1,024 posts, oldest first. */
  public static Query<HistoryReply> history(HistoryRequest.Builder request) {
    if (request.getLimit() == 0) {
      return Query.answered(HistoryReply.getDefaultInstance());
    }
    return call(StoreGrpc.getHistoryMethod(), request.getLimit(), asker -> asReader(request, asker))
        .flatMap(reply -> whenApplied(reply.getIndex(), reply));
  }

  private static HistoryRequest asReader(HistoryRequest.Builder request, Asker asker) {
    if (request.hasDetails()) {
      request.getDetailsBuilder().setAppliedIndex(asker.asOf());
    }
    return request
        .setCaller(asker.reader().caller())
        .setScoped(asker.reader().isScoped())
        .setWithGroups(asker.reader().readsGroups())
        .setViewer(asker.reader().muting())
        .setNowMs(asker.nowMs())
        .build();
  }

  /** Reads the newest posts of a group, or an author's newest posts outside groups. */
  public static Query<HistoryReply> newestPosts(
      String author, GroupRef group, long upToIndex, int limit) {
    HistoryRequest.Builder request =
        HistoryRequest.newBuilder().setUpToIndex(upToIndex).setLimit(limit);
    return history(group.isNone() ? request.setAuthor(author) : request.setGroup(group.id()));
  }

  /** Reads a page of users, in order of creation. */
  public static Query<UsersReply> users(UsersRequest.Builder request) {
    return call(
        StoreGrpc.getUsersMethod(),
        Math.min(request.getLimit(), NAMES_WEIGHT),
        asker ->
            request
                .setCaller(asker.reader().caller())
                .setScoped(asker.reader().isScoped())
                .setAppliedIndex(asker.asOf())
                .setNowMs(asker.nowMs())
                .build());
  }

  /** Reads users by name, then by id. Leaves out those who do not exist for the reader. */
  public static Query<List<Profile>> profiles(ProfilesRequest.Builder request) {
    int count = request.getNamesCount() + request.getIdsCount();
    if (count == 0) {
      return Query.answered(List.of());
    }
    return call(
            StoreGrpc.getProfilesMethod(),
            count,
            asker ->
                request
                    .setCaller(asker.reader().caller())
                    .setScoped(asker.reader().isScoped())
                    .setWithGroups(asker.reader().readsGroups())
                    .setAppliedIndex(asker.asOf())
                    .setNowMs(asker.nowMs())
                    .build())
        .map(ProfilesReply::getProfilesList);
  }

  /** Reads users by their exact names, with their relations to a viewer, who may be empty. */
  public static Query<List<Profile>> profiles(List<String> names, String viewer) {
    return profiles(ProfilesRequest.newBuilder().addAllNames(names).setViewer(viewer));
  }

  /** Reads the users whom people mean by these names, in any case. */
  public static Query<List<Profile>> named(List<String> names) {
    return profiles(ProfilesRequest.newBuilder().addAllNames(names).setAnyCase(true));
  }

  /** Reads a page of the users whom a user follows, in the order of following. */
  public static Query<FolloweesReply> followees(FolloweesRequest.Builder request) {
    return call(
        StoreGrpc.getFolloweesMethod(),
        Math.min(
            request.getWithNames() ? request.getLimit() : 1 + request.getLimit() / IDS_PER_POST,
            NAMES_WEIGHT),
        asker ->
            request
                .setCaller(asker.reader().caller())
                .setScoped(asker.reader().isScoped())
                .setWithGroups(asker.reader().readsGroups() && !request.getWithNames())
                .setAppliedIndex(Math.max(request.getAppliedIndex(), asker.asOf()))
                .build());
  }

  /** Reads a user's private data, whoever the reader is. */
  public static Query<Optional<PrivateAccount>> account(AccountRequest.Builder request) {
    return call(
            StoreGrpc.getAccountMethod(), 1, asker -> request.setAppliedIndex(asker.asOf()).build())
        .map(reply ->
            reply.getUnknownUser() ? Optional.empty() : Optional.of(new PrivateAccount(reply)));
  }

  /** Finds the name of the user who is linked to an identity. */
  public static Query<Optional<String>> linkedUser(Identity identity) {
    return account(AccountRequest.newBuilder().setIdentity(identity.sha256()))
        .map(found -> found.map(account -> account.reply().getName()));
  }

  /** Reads as much of the community as the reader may know. No reader is refused. */
  public static Query<CommunityView> community(CommunityRequest.Builder request) {
    // Replicas list all invitations and reports unless the request has these fields.
    if (!request.hasWithInvitations()) {
      request.setWithInvitations(false);
    }
    if (!request.hasReportsLimit()) {
      request.setReportsLimit(0);
    }
    return call(
            StoreGrpc.getCommunityMethod(),
            request.getWithInvitations() || request.getAssetsCount() > 0 ? NAMES_WEIGHT : 1,
            asker ->
                request
                    .setCaller(asker.reader().caller())
                    .setScoped(asker.reader().isScoped())
                    .setAppliedIndex(asker.asOf())
                    .setNowMs(asker.nowMs())
                    .build())
        .map(CommunityView::new);
  }

  /** Reads the community, and looks up the link with this digest unless it is empty. */
  public static Query<CommunityView> community(ByteString link) {
    return community(CommunityRequest.newBuilder().setLink(link));
  }

  /**
   * Reads the community with its working invitations.
   *
   * @param name selects those by or for this user, or to this group; empty for all
   */
  public static Query<CommunityView> workingInvitations(String name) {
    return community(
        CommunityRequest.newBuilder().setWithInvitations(true).setInvitationsNaming(name));
  }

  /**
   * Reads invitations, including finished ones.
   *
   * @param only selects the invitation at this index, with its single links; 0 for all, without
   *     them
   */
  public static Query<List<CommunityReply.Invitation>> invitations(long only) {
    return community(
            CommunityRequest.newBuilder()
                .setWithInvitations(true)
                .setWithFinished(true)
                .setInvitation(only))
        .map(view -> view.reply().getInvitationsList());
  }

  /** Reads the last restore in the log. Its index is 0 if there is none. */
  public static Query<RestoreStatus> lastRestore() {
    return community(CommunityRequest.newBuilder()).map(view -> view.reply().getRestore());
  }

  /** Reads records or their owners. A kind that not all hosts know yet has none. */
  public static Query<RecordsReply> records(RecordsRequest.Builder request) {
    return Query.of((asker, then) -> {
      // A replica refuses the whole request if it does not know one of the kinds.
      List<Integer> kinds = request.getKindsList().stream().filter(asker::knowsKind).toList();
      if (kinds.isEmpty()) {
        then.accept(RecordsReply.getDefaultInstance());
        return;
      }
      request.clearKinds().addAllKinds(kinds);
      request
          .setCaller(asker.reader().caller())
          .setScoped(asker.reader().isScoped())
          .setAppliedIndex(asker.asOf());
      int weight = request.getOwner().isEmpty() ? RECORDS_WEIGHT : OWN_RECORDS_WEIGHT;
      asker.send(StoreGrpc.getRecordsMethod(), request.build(), weight, then);
    });
  }

  /**
   * Reads an owner's records, ordered by kind as given and then by key. There are none if the owner
   * does not exist, or the reader may not read them.
   *
   * @param keys at most 10,000; empty for all keys
   */
  public static Query<List<RecordsReply.Record>> records(
      String owner, List<RecordKind> kinds, Collection<Long> keys) {
    RecordsRequest.Builder request = RecordsRequest.newBuilder().setOwner(owner).addAllKeys(keys);
    kinds.forEach(kind -> request.addKinds(kind.number()));
    return owner.isEmpty()
        ? Query.answered(List.of())
        : records(request).map(RecordsReply::getRecordsList);
  }

  /**
   * Reads a page of owners, each with its record of this kind and key. Only a host gets any.
   *
   * @param afterOwner the last owner of the previous page; empty for the first page
   */
  public static Query<RecordPage> recordPage(RecordKind kind, long key, String afterOwner) {
    return records(
            RecordsRequest.newBuilder()
                .addKinds(kind.number())
                .addKeys(key)
                .setAfterOwner(afterOwner)
                .setWithRecords(true))
        .map(RecordPage::new);
  }

  /** Reads the names of all users who have a record of this kind. Only a host gets any. */
  public static Query<List<String>> recordOwners(RecordKind kind) {
    return recordOwners(kind, List.of());
  }

  /** Does the same for one key, or for any if the list is empty. */
  public static Query<List<String>> recordOwners(RecordKind kind, List<Long> key) {
    return addOwners(
        RecordsRequest.newBuilder().addKinds(kind.number()).addAllKeys(key), new ArrayList<>());
  }

  private static Query<List<String>> addOwners(RecordsRequest.Builder which, List<String> owners) {
    String last = Iterables.getLast(owners, "");
    return records(which.clone().setAfterOwner(last))
        .flatMap(reply -> {
          owners.addAll(reply.getOwnersList());
          return reply.getMoreOwners() ? addOwners(which, owners) : Query.answered(owners);
        });
  }

  /** Finds or lists groups. A request without names, ids and limit finds none. */
  public static Query<GroupsReply> groups(GroupsRequest.Builder request) {
    int count = request.getNamesCount() + request.getIdsCount() + request.getLimit();
    return count == 0
        ? Query.answered(GroupsReply.getDefaultInstance())
        : call(
            StoreGrpc.getGroupsMethod(),
            count,
            asker ->
                request
                    .setCaller(asker.reader().caller())
                    .setScoped(asker.reader().isScoped())
                    .setWithUnread(request.getMine() && asker.reader().readsGroups())
                    .setAppliedIndex(asker.asOf())
                    .setNowMs(asker.nowMs())
                    .build());
  }

  /** Finds those groups that exist, by names in any case and then by ids. */
  public static Query<List<GroupView>> groups(List<String> names, List<Integer> ids) {
    return groups(GroupsRequest.newBuilder().addAllNames(names).addAllIds(ids)).map(GroupView::all);
  }

  /** Finds the group with an id, if it exists. */
  public static Query<Optional<GroupView>> group(int id) {
    return groups(List.of(), List.of(id)).map(found -> found.stream().findFirst());
  }

  /** Finds groups by name. Includes deleted ones, which have only a {@link GroupView#ref}. */
  public static Query<List<GroupView>> groupsEver(List<String> names) {
    return groups(GroupsRequest.newBuilder().addAllNames(names).setWithDeleted(true))
        .map(GroupView::all);
  }

  /** Reads a page of a group's members or requests. A reader who may not list them finds none. */
  public static Query<GroupMembersReply> members(GroupMembersRequest.Builder request) {
    return call(
        StoreGrpc.getGroupMembersMethod(),
        request.getNamesCount() + request.getLimit(),
        asker ->
            request
                .setCaller(asker.reader().caller())
                .setScoped(asker.reader().isScoped())
                .setAppliedIndex(asker.asOf())
                .build());
  }

  /** Reads a page of a group's members, from 0 or from where the previous page has ended. */
  public static Query<GroupMembersReply> members(GroupRef group, long from, int limit) {
    return members(
        GroupMembersRequest.newBuilder()
            .setGroup(group.id())
            .setFrom(Ints.saturatedCast(from))
            .setLimit(limit));
  }

  /** Finds those of some users who have a role in a group. Names may have any case. */
  public static Query<List<GroupMembersReply.Member>> members(GroupRef group, List<String> names) {
    return names.isEmpty()
        ? Query.answered(List.of())
        : members(
                GroupMembersRequest.newBuilder()
                    .setGroup(group.id())
                    .addAllNames(names)
                    .setWithAddedBy(true))
            .map(GroupMembersReply::getMembersList);
  }

  /** Reads retention rules and their clock, whoever the reader is. */
  public static Query<RetentionPolicy> retention(RetentionRequest.Builder request) {
    return call(
            StoreGrpc.getRetentionMethod(),
            1,
            asker -> request.setAppliedIndex(asker.asOf()).build())
        .map(Queries::policy);
  }

  /** Reads a page of the pending deletions that the reader may see, with the community's rule. */
  public static Query<RetentionReply> deletions(RetentionRequest.Deletions.Builder which) {
    return call(
        StoreGrpc.getRetentionMethod(),
        Math.min(which.getLimit(), NAMES_WEIGHT),
        asker ->
            RetentionRequest.newBuilder()
                .setAppliedIndex(asker.asOf())
                .setDeletions(
                    which.setCaller(asker.reader().caller()).setScoped(asker.reader().isScoped()))
                .build());
  }

  /** Decodes the rules and the clock in a reply. */
  public static RetentionPolicy policy(RetentionReply reply) {
    List<RetentionPolicy.Rule> rules = new ArrayList<>();
    RetentionPolicy.Clock clock = RetentionPolicy.Clock.NONE;
    for (IndexedEntry found : reply.getEntriesList()) {
      Entry entry = EntryCodec.entry(found.getEntry());
      if (entry.command() instanceof Command.SetRetention set) {
        rules.add(new RetentionPolicy.Rule(found.getIndex(), entry.group(), set));
      } else if (entry.command() instanceof Command.SetRetentionClock set) {
        clock = new RetentionPolicy.Clock(found.getIndex(), set);
      }
    }
    return new RetentionPolicy(rules, clock, reply.getHasDeletions());
  }

  /** Finds or counts expired posts. It applies no read rule, so show clients only the totals. */
  public static Query<ExpiredReply> expired(ExpiredRequest.Builder request) {
    return call(
        StoreGrpc.getExpiredMethod(),
        NAMES_WEIGHT,
        asker -> request.setAppliedIndex(asker.asOf()).build());
  }
}
