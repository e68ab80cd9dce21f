package parley.frontend.replicas;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import parley.frontend.delivery.Followees;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.Picture;
import parley.log.ProfileDetails;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.log.TimelineSettings;
import parley.proto.store.CommunityReply;
import parley.proto.store.CommunityRequest;
import parley.proto.store.FolloweesReply;
import parley.proto.store.FolloweesRequest;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.proto.store.ProfilesReply;
import parley.proto.store.ProfilesRequest;
import parley.proto.store.RecordsReply;
import parley.proto.store.RecordsRequest;
import parley.proto.store.UsersReply;
import parley.proto.store.UsersRequest;

/** The questions for posts and users that one reader asks. Owned by the loop. */
public final class ReaderQuestions {
  private static final int NAMES_WEIGHT = 512;
  private static final int RECORDS_WEIGHT = 64;
  private static final int SINGLE_RECORDS_MAX = 100;
  private static final int FOLLOWEES_AT_ONCE = 100_000;

  private final ReplicaReader replicas;
  private final Reader reader;

  ReaderQuestions(ReplicaReader replicas, Reader reader) {
    this.replicas = replicas;
    this.reader = reader;
  }

  /**
   * Reads posts.
   *
   * @param limit at most 1,024
   */
  public void posts(PostQuery query, int limit, ReplicaCallback<FoundPosts> callback) {
    if (limit == 0) {
      callback.onAnswer().accept(new FoundPosts(List.of(), true, 0, false, Optional.empty()));
      return;
    }
    history(query.request(reader, limit, replicas.nowMs()).build(), callback);
  }

  /** Reads from 1 to 1,024 posts with their details. */
  public void page(
      PostQuery query, int limit, PostQuery.Details details, ReplicaCallback<FoundPosts> callback) {
    if (!(query.whose() instanceof PostQuery.AuthorId author)) {
      askPage(query, limit, details, callback);
      return;
    }
    // A replica of release 0.4 or older finds authors only by name.
    Consumer<List<PublicProfile>> byName =
        found -> {
          if (found.isEmpty()) {
            callback.onUnknownUser().run();
          } else {
            askPage(query.of(new PostQuery.Author(found.get(0).name())), limit, details, callback);
          }
        };
    Runnable findName =
        () ->
            profiles(
                List.of(),
                List.of(author.id()),
                "",
                details.asOfIndex(),
                new ReplicaCallback<>(callback.isWanted(), byName));
    askPage(
        query,
        limit,
        details,
        new ReplicaCallback<>(callback.isWanted(), callback.onAnswer(), findName));
  }

  private void askPage(
      PostQuery query, int limit, PostQuery.Details details, ReplicaCallback<FoundPosts> callback) {
    HistoryRequest request =
        query
            .request(reader, limit, replicas.nowMs())
            .setDetails(
                HistoryRequest.Details.newBuilder()
                    .setAppliedIndex(details.asOfIndex())
                    .setViewer(details.viewer())
                    .setIsOwn(details.isOwn())
                    .setWithProfiles(details.withProfiles()))
            .build();
    replicas.pages.add(
        new PageBatches.Page(
            request,
            callback.isWanted(),
            reply -> deliver(reply, callback),
            () -> history(request, callback)));
  }

  private void history(HistoryRequest request, ReplicaCallback<FoundPosts> callback) {
    replicas.<HistoryRequest, HistoryReply>ask(
        request,
        reader,
        callback,
        request.getLimit(),
        (replica, call) -> replica.history(request, call),
        reply -> false,
        reply -> deliver(reply, callback));
  }

  private static void deliver(HistoryReply reply, ReplicaCallback<FoundPosts> callback) {
    if (reply.getUnknownUser()) {
      callback.onUnknownUser().run();
      return;
    }
    callback
        .onAnswer()
        .accept(
            new FoundPosts(
                reply.getPostsList().stream().map(ReaderQuestions::post).toList(),
                !reply.getCut(),
                reply.getGoOnAt(),
                reply.getHasPassword(),
                details(reply)));
  }

  private static Optional<FoundPosts.Details> details(HistoryReply reply) {

    return reply.getHasDetails()
        ? Optional.of(
            new FoundPosts.Details(
                reply.getDetailedPostsList(),
                reply.getProfilesList(),
                reply.getReadIndex(),
                PollResults.byPost(reply.getPollsMap())))
        : Optional.empty();
  }

  static IndexedPost post(parley.proto.store.IndexedPost found) {
    return new IndexedPost(
        found.getIndex(),
        EntryCodec.post(found.getPost()),
        GroupRef.of(found.getGroup()),
        found.hasBoost() ? Optional.of(EntryCodec.react(found.getBoost())) : Optional.empty(),
        new PostCounts(
            found.getReplies(),
            found.getLikes(),
            found.getBoosts(),
            found.getQuotes(),
            found.getViewerReactions()));
  }

  /** Returns the same reader's queries for groups. */
  public GroupQuestions groups(long asOfIndex) {
    return new GroupQuestions(replicas, reader, asOfIndex);
  }

  /** Asks the posting index. */
  public void lookup(Lookup lookup, ReplicaCallback<Lookup.Found> callback) {
    lookup(
        lookup.request(reader, replicas.nowMs()),
        new ReplicaCallback<>(
            callback.isWanted(),
            reply -> callback.onAnswer().accept(lookup.found(reply)),
            callback.onUnknownUser()));
  }

  /** Asks for {@link Lookup#postFor}. */
  public void postViews(Lookup lookup, ReplicaCallback<PostViews> callback) {
    lookup(
        lookup.request(reader, replicas.nowMs()),
        new ReplicaCallback<>(
            callback.isWanted(),
            reply -> callback.onAnswer().accept(PostViews.of(reply, lookup.found(reply)))));
  }

  /** Asks for {@link Lookup#votersOf}: names by the indexes of votes, empty for deleted users. */
  public void voters(Lookup lookup, ReplicaCallback<Map<Long, String>> callback) {
    lookup(
        lookup.request(reader, replicas.nowMs()),
        new ReplicaCallback<>(
            callback.isWanted(), reply -> callback.onAnswer().accept(reply.getVotersMap())));
  }

  /**
   * Counts the posts of 1 to 100 tags. A replica of release 1.0 or older returns an empty list.
   *
   * @param firstDay in days since 1970
   */
  public void tagDays(
      List<String> tags, int firstDay, long asOfIndex, ReplicaCallback<List<TagDays>> callback) {
    lookup(
        new Lookup(asOfIndex)
            .request(reader, replicas.nowMs()).toBuilder()
                .addAllCountedTags(tags)
                .setFirstDay(firstDay)
                .build(),
        new ReplicaCallback<>(
            callback.isWanted(),
            reply ->
                callback
                    .onAnswer()
                    .accept(reply.getTagWeeksList().stream().map(TagDays::of).toList())));
  }

  /** Asks for talks. A reader without messages has none. */
  public void talks(Lookup lookup, ReplicaCallback<FoundTalks> callback) {
    lookup(
        lookup.request(reader, replicas.nowMs()),
        new ReplicaCallback<>(
            callback.isWanted(),
            reply -> callback.onAnswer().accept(FoundTalks.of(reply, lookup.found(reply)))));
  }

  private void lookup(LookupRequest request, ReplicaCallback<LookupReply> callback) {
    replicas.<LookupRequest, LookupReply>ask(
        request,
        reader,
        callback,
        1 + request.getKeysCount() * request.getLimit() + request.getIndexesCount(),
        (replica, call) -> replica.lookup(request, call),
        reply -> false,
        callback.onAnswer());
  }

  /**
   * Reads the names of all users, in order of creation.
   *
   * @param from 0, or {@link UserPage#next} of the previous page
   * @param limit from 1 to {@link ReplicaReader#NAMES_MAX}
   */
  public void users(long asOfIndex, long from, int limit, ReplicaCallback<UserPage> callback) {
    users(UsersRequest.newBuilder(), asOfIndex, from, limit, callback);
  }

  /**
   * Reads users with their profiles, in pages like those of {@link #users}.
   *
   * @param words in the name or the display name; empty for all users
   * @param viewer the user who asks, or empty
   * @param limit from 1 to 1,000
   */
  public void usersWith(
      String words,
      String viewer,
      long asOfIndex,
      long from,
      int limit,
      ReplicaCallback<UserPage> callback) {
    users(
        UsersRequest.newBuilder().setContaining(words).setWithProfiles(true).setViewer(viewer),
        asOfIndex,
        from,
        limit,
        callback);
  }

  /**
   * Selects users by their groups.
   *
   * @param group only members of the group with this exact name; empty for all users
   * @param noOtherGroup only users who are in no group, apart from that one
   */
  public record GroupFilter(
      String group,
      boolean noOtherGroup,
      boolean onlyStaff,
      Optional<Standing> standing,
      String words) {}

  /**
   * Reads users with their groups, as {@link #usersWith} does. Only administrators get any. It
   * needs {@link EntryCodec#STAFF_FORMAT}.
   */
  public void usersByGroups(
      GroupFilter filter,
      String viewer,
      long asOfIndex,
      long from,
      int limit,
      ReplicaCallback<UserPage> callback) {
    UsersRequest.Builder which =
        UsersRequest.newBuilder()
            .setContaining(filter.words)
            .setStaff(filter.onlyStaff)
            .setWithProfiles(true)
            .setViewer(viewer);
    which.getByGroupsBuilder().setGroup(filter.group).setNoOtherGroup(filter.noOtherGroup);
    filter.standing.map(Standing::message).ifPresent(which::setStanding);
    users(which, asOfIndex, from, limit, callback);
  }

  /**
   * Reads the followers of a user with their profiles, in pages like those of {@link #usersWith}.
   */
  public void followers(
      String followee, long asOfIndex, long from, int limit, ReplicaCallback<UserPage> callback) {
    users(
        UsersRequest.newBuilder().setFollowee(followee).setWithProfiles(true),
        asOfIndex,
        from,
        limit,
        callback);
  }

  /** Reads the users who ask to follow a user. It needs {@link EntryCodec#PROTECTED_FORMAT}. */
  public void requesters(
      String user, long asOfIndex, long from, int limit, ReplicaCallback<UserPage> callback) {
    users(
        UsersRequest.newBuilder().setRequestingViewer(true).setWithProfiles(true).setViewer(user),
        asOfIndex,
        from,
        limit,
        callback);
  }

  /** Reads the staff among {@link #usersWith}. It needs {@link EntryCodec#STAFF_FORMAT}. */
  public void staff(
      String words,
      String viewer,
      long asOfIndex,
      long from,
      int limit,
      ReplicaCallback<UserPage> callback) {
    users(
        UsersRequest.newBuilder()
            .setStaff(true)
            .setContaining(words)
            .setWithProfiles(true)
            .setViewer(viewer),
        asOfIndex,
        from,
        limit,
        callback);
  }

  /** Reads the names of all users who have a push subscription, as {@link #users} does. */
  public void usersWithPush(
      long asOfIndex, long from, int limit, ReplicaCallback<UserPage> callback) {
    users(UsersRequest.newBuilder().setWithPush(true), asOfIndex, from, limit, callback);
  }

  /**
   * Reads the names of the linked accounts that have tokens, as {@link #users} does. Only a host
   * gets any. It needs {@link EntryCodec#SIGN_ON_FORMAT}.
   *
   * @param session only accounts with a token of this {@link Command.Token#session}; empty for all
   */
  public void signedOnUsers(
      ByteString session,
      long asOfIndex,
      long from,
      int limit,
      ReplicaCallback<UserPage> callback) {
    users(
        UsersRequest.newBuilder().setSignedOn(true).setSession(session),
        asOfIndex,
        from,
        limit,
        callback);
  }

  /** Reads the users whom a user has muted, in pages like those of {@link #usersWith}. */
  public void muted(
      String user, long asOfIndex, long from, int limit, ReplicaCallback<UserPage> callback) {
    users(
        UsersRequest.newBuilder().setMutedBy(user).setWithProfiles(true).setViewer(user),
        asOfIndex,
        from,
        limit,
        callback);
  }

  /** Reads the users whom a user blocks, in pages like those of {@link #usersWith}. */
  public void blocked(
      String user, long asOfIndex, long from, int limit, ReplicaCallback<UserPage> callback) {
    if (!replicas.knowCommunity()) {
      callback.onAnswer().accept(UserPage.NONE);
      return;
    }
    users(
        UsersRequest.newBuilder().setBlockedBy(user).setWithProfiles(true).setViewer(user),
        asOfIndex,
        from,
        limit,
        callback);
  }

  /**
   * Reads those users of {@link #usersWith} who have a standing. Only administrators and hosts find
   * other users who wait or are suspended.
   */
  public void usersWith(
      Standing standing,
      String words,
      String viewer,
      long asOfIndex,
      long from,
      int limit,
      ReplicaCallback<UserPage> callback) {
    if (replicas.knowCommunity()) {
      users(
          UsersRequest.newBuilder()
              .setStandingValue(standing.ordinal())
              .setContaining(words)
              .setWithProfiles(true)
              .setViewer(viewer),
          asOfIndex,
          from,
          limit,
          callback);
    } else if (standing == Standing.MEMBER) {
      usersWith(words, viewer, asOfIndex, from, limit, callback);
    } else {
      callback.onAnswer().accept(UserPage.NONE);
    }
  }

  /**
   * Reads the settings of the community, and as much else as the reader may know, but no list of
   * invitations or reports. No reader is refused.
   *
   * @param link the digest of a link to look up; empty for none
   * @param callback never learns of an unknown user
   */
  public void community(ByteString link, long asOfIndex, ReplicaCallback<CommunityView> callback) {
    community(
        CommunityRequest.newBuilder().setLink(link).setWithInvitations(false).setReportsLimit(0),
        asOfIndex,
        callback);
  }

  /** Reads the community with its newest open reports up to an index. */
  public void reports(
      long upToIndex, int limit, long asOfIndex, ReplicaCallback<CommunityView> callback) {
    community(
        CommunityRequest.newBuilder()
            .setWithInvitations(false)
            .setReportsUpTo(upToIndex)
            .setReportsLimit(limit),
        asOfIndex,
        callback);
  }

  /**
   * Reads the community, including its finished invitations.
   *
   * @param only selects the invitation at this index, with its single links; 0 for all, without
   *     them
   */
  public void invitations(long only, long asOfIndex, ReplicaCallback<CommunityView> callback) {
    community(
        CommunityRequest.newBuilder()
            .setWithInvitations(true)
            .setWithFinished(true)
            .setInvitation(only)
            .setReportsLimit(0),
        asOfIndex,
        callback);
  }

  /**
   * Reads the community with its working invitations.
   *
   * @param name selects those by or for this user, or to this group; empty for all. An older
   *     replica returns all
   */
  public void workingInvitations(
      String name, long asOfIndex, ReplicaCallback<CommunityView> callback) {
    community(
        CommunityRequest.newBuilder()
            .setWithInvitations(true)
            .setInvitationsNaming(name)
            .setReportsLimit(0),
        asOfIndex,
        callback);
  }

  private void community(
      CommunityRequest.Builder which, long asOfIndex, ReplicaCallback<CommunityView> callback) {
    if (!replicas.knowCommunity()) {
      callback.onAnswer().accept(CommunityView.OPEN);
      return;
    }
    CommunityRequest request =
        which
            .setAppliedIndex(asOfIndex)
            .setCaller(reader.caller())
            .setNowMs(replicas.nowMs())
            .build();
    replicas.<CommunityRequest, CommunityReply>ask(
        request,
        reader,
        callback,
        NAMES_WEIGHT,
        (replica, call) -> replica.community(request, call),
        reply -> false,
        reply -> callback.onAnswer().accept(CommunityView.of(reply)));
  }

  /**
   * Reads the reader's directory of users from an offset on.
   *
   * @param callback gets no page from a replica of release 1.0 or older
   */
  public void directory(
      boolean byActivity,
      boolean suggested,
      String viewer,
      long asOfIndex,
      long offset,
      int limit,
      ReplicaCallback<Optional<UserPage>> callback) {
    UsersRequest.Builder which = UsersRequest.newBuilder().setWithProfiles(true).setViewer(viewer);
    which.getDirectoryBuilder().setByActivity(byActivity).setSuggested(suggested);
    users(
        which,
        asOfIndex,
        offset,
        limit,
        callback,
        reply -> reply.getIsDirectory() ? Optional.of(userPage(reply)) : Optional.empty());
  }

  private void users(
      UsersRequest.Builder which,
      long asOfIndex,
      long from,
      int limit,
      ReplicaCallback<UserPage> callback) {
    users(which, asOfIndex, from, limit, callback, ReaderQuestions::userPage);
  }

  private <A> void users(
      UsersRequest.Builder which,
      long asOfIndex,
      long from,
      int limit,
      ReplicaCallback<A> callback,
      Function<UsersReply, A> decode) {
    UsersRequest request =
        which
            .setCaller(reader.caller())
            .setAppliedIndex(asOfIndex)
            .setFrom((int) Math.min(from, Integer.MAX_VALUE))
            .setLimit(limit)
            .setNowMs(replicas.nowMs())
            .build();
    replicas.<UsersRequest, UsersReply>ask(
        request,
        reader,
        callback,
        NAMES_WEIGHT,
        (replica, call) -> replica.users(request, call),
        UsersReply::getUnknownUser,
        reply -> callback.onAnswer().accept(decode.apply(reply)));
  }

  private static UserPage userPage(UsersReply reply) {
    return new UserPage(
        reply.getNamesList(),
        reply.getProfilesList().stream().map(ReaderQuestions::profile).toList(),
        reply.getNext(),
        reply.getMore());
  }

  /**
   * Reads the names of the users whom a user follows, in the order of following.
   *
   * @param from 0, or {@link UserPage#next} of the previous page
   * @param limit from 1 to {@link ReplicaReader#NAMES_MAX}
   */
  public void followees(
      String user, long asOfIndex, long from, int limit, ReplicaCallback<UserPage> callback) {
    followees(
        FolloweesRequest.newBuilder().setWithNames(true).setBehindIndex(from).setLimit(limit),
        user,
        asOfIndex,
        callback,
        reply -> {
          long next = reply.getSinceCount() == 0 ? from : lastSince(reply);
          callback
              .onAnswer()
              .accept(new UserPage(reply.getNamesList(), List.of(), next, reply.getMore()));
        });
  }

  /** Reads the ids of all users whom a user follows, for subscriptions. */
  public void followees(String user, long asOfIndex, ReplicaCallback<Followees> callback) {
    followees(user, asOfIndex, callback, new ArrayList<>());
  }

  private void followees(
      String user,
      long asOfIndex,
      ReplicaCallback<Followees> callback,
      List<FolloweesReply> before) {
    long from = before.isEmpty() ? 0 : lastSince(before.get(before.size() - 1));
    followees(
        FolloweesRequest.newBuilder()
            .setBehindIndex(from)
            .setLimit(FOLLOWEES_AT_ONCE)
            .setWithGroups(reader.readsGroups()),
        user,
        asOfIndex,
        callback,
        reply -> {
          before.add(reply);
          if (reply.getMore()) {
            followees(user, asOfIndex, callback, before);
            return;
          }
          callback
              .onAnswer()
              .accept(
                  new Followees(
                      reply.getUser(),
                      // Later parts may include newer changes. The subscription replays events from
                      // the first part's index on, which brings all parts to the same state.
                      before.get(0).getIndex(),
                      before.stream()
                          .flatMapToInt(r -> IntStream.range(0, r.getIdsCount()).map(r::getIds))
                          .toArray(),
                      before.stream()
                          .flatMapToLong(
                              r -> IntStream.range(0, r.getSinceCount()).mapToLong(r::getSince))
                          .toArray(),
                      mutedUntilMs(before.get(0)),
                      before.get(0).getBlockedList(),
                      before.get(0).getBlockedByList(),
                      before.get(0).getSettingsList().stream()
                          .map(
                              it ->
                                  new TimelineSettings.Update(
                                      it.getKind(), it.getKey(), it.getValue()))
                          .toList(),
                      memberships(before.get(0)),
                      before.get(0).getApprovedList()));
        });
  }

  private static List<Followees.Membership> memberships(FolloweesReply reply) {
    return reply.getGroupsList().stream()
        .map(
            one ->
                new Followees.Membership(
                    one.getGroup().getId(), GroupRole.of(one.getRoleValue()), one.getSince()))
        .toList();
  }

  /** Hosts of older releases send no ends, because their mutes have none. */
  private static Map<Integer, Long> mutedUntilMs(FolloweesReply reply) {
    Map<Integer, Long> ends = new HashMap<>();
    for (int i = 0; i < reply.getMutedCount(); i++) {
      ends.put(reply.getMuted(i), i < reply.getMutedUntilMsCount() ? reply.getMutedUntilMs(i) : 0);
    }
    return ends;
  }

  private static long lastSince(FolloweesReply reply) {
    return reply.getSince(reply.getSinceCount() - 1);
  }

  private void followees(
      FolloweesRequest.Builder page,
      String user,
      long asOfIndex,
      ReplicaCallback<?> callback,
      Consumer<FolloweesReply> then) {
    FolloweesRequest request =
        page.setCaller(reader.caller()).setUser(user).setAppliedIndex(asOfIndex).build();
    replicas.<FolloweesRequest, FolloweesReply>ask(
        request,
        reader,
        callback,
        NAMES_WEIGHT,
        (replica, call) -> replica.followees(request, call),
        FolloweesReply::getUnknownUser,
        then);
  }

  /**
   * Reads users by name, then by id. Leaves out users who do not exist.
   *
   * @param names together with the ids at most {@link ReplicaReader#PROFILES_MAX}
   * @param viewer the user who asks, or empty
   * @param callback never learns of an unknown user
   */
  public void profiles(
      List<String> names,
      List<Integer> ids,
      String viewer,
      long asOfIndex,
      ReplicaCallback<List<PublicProfile>> callback) {
    profiles(
        ProfilesRequest.newBuilder()
            .setAppliedIndex(asOfIndex)
            .addAllNames(names)
            .addAllIds(ids)
            .setViewer(viewer)
            .setNowMs(replicas.nowMs()),
        callback);
  }

  /**
   * Reads the users whom people mean by these names. Case does not matter. Leaves out users who do
   * not exist.
   *
   * @param names at most {@link ReplicaReader#PROFILES_MAX}
   * @param callback never learns of an unknown user
   */
  public void named(
      List<String> names, long asOfIndex, ReplicaCallback<List<PublicProfile>> callback) {
    profiles(
        ProfilesRequest.newBuilder().setAppliedIndex(asOfIndex).addAllNames(names).setAnyCase(true),
        callback);
  }

  private void profiles(
      ProfilesRequest.Builder which, ReplicaCallback<List<PublicProfile>> callback) {
    ProfilesRequest request =
        which.setCaller(reader.caller()).setWithGroups(reader.readsGroups()).build();
    replicas.<ProfilesRequest, ProfilesReply>ask(
        request,
        reader,
        callback,
        1 + request.getNamesCount() + request.getIdsCount(),
        (replica, call) -> replica.profiles(request, call),
        reply -> false,
        reply ->
            callback
                .onAnswer()
                .accept(reply.getProfilesList().stream().map(ReaderQuestions::profile).toList()));
  }

  static PublicProfile profile(parley.proto.store.Profile profile) {
    return new PublicProfile(
        profile.getId(),
        profile.getName(),
        new Command.Profile(
            profile.getDisplayName(),
            profile.getAbout(),
            Picture.of(profile.getPicture()),
            ProfileDetails.decode(profile.getDetails())),
        profile.getProfileIndex(),
        profile.getHasPassword(),
        profile.getSingleSignOn(),
        profile.getHasSecondFactor(),
        profile.getStaff(),
        profile.getCreatedMs(),
        profile.getFollowers(),
        profile.getFollowees(),
        profile.hasPosts() ? OptionalInt.of(profile.getPosts()) : OptionalInt.empty(),
        profile.getFollowedByViewer(),
        profile.getFollowsViewer(),
        new PublicProfile.Lock(
            profile.getLocked(),
            profile.getRequestedByViewer(),
            profile.getRequestsViewer(),
            profile.getFollowRequests()),
        profile.getMutedByViewer(),
        profile.getMutedUntilMs(),
        profile.getBlockedByViewer(),
        profile.getGroupsList(),
        profile.getMembershipEnded(),
        Standing.of(profile.getStandingValue()),
        profile.getJoinReason(),
        profile.getLastPostMs());
  }

  /**
   * Reads an owner's records, ordered by kind as given and then by key. There are none if the owner
   * does not exist, or the reader may not read them.
   *
   * @param keys at most 10,000; empty for all keys
   */
  public void records(
      String owner,
      List<RecordKind> kinds,
      Collection<Long> keys,
      long asOfIndex,
      ReplicaCallback<List<UserRecord>> callback) {
    if (owner.isEmpty()) {
      callback.onAnswer().accept(List.of());
      return;
    }
    RecordsRequest.Builder request =
        RecordsRequest.newBuilder().setAppliedIndex(asOfIndex).setOwner(owner).addAllKeys(keys);
    kinds.forEach(kind -> request.addKinds(kind.number()));
    askRecords(
        request,
        callback,
        reply ->
            callback
                .onAnswer()
                .accept(reply.getRecordsList().stream().map(ReaderQuestions::userRecord).toList()));
  }

  private static UserRecord userRecord(RecordsReply.Record found) {
    return new UserRecord(
        RecordKind.of(found.getKind()).orElseThrow(),
        found.getKey(),
        found.getIndex(),
        found.getValue());
  }

  /**
   * Reads a page of all owners' records with this kind and key. Only a host gets any.
   *
   * @param afterOwner empty for the first page
   */
  public void recordPage(
      RecordKind kind,
      long key,
      String afterOwner,
      long asOfIndex,
      ReplicaCallback<RecordPage> callback) {
    askRecords(
        RecordsRequest.newBuilder()
            .setAppliedIndex(asOfIndex)
            .addKinds(kind.number())
            .addKeys(key)
            .setAfterOwner(afterOwner)
            .setWithRecords(true),
        callback,
        reply -> {
          if (reply.getRecordsCount() < reply.getOwnersCount()) {
            readEachRecord(kind, key, reply, asOfIndex, callback);
            return;
          }
          Map<String, UserRecord> found = new HashMap<>();
          for (int i = 0; i < reply.getOwnersCount(); i++) {
            found.put(reply.getOwners(i), userRecord(reply.getRecords(i)));
          }
          callback.onAnswer().accept(new RecordPage(found, resumeAfter(reply, found.size())));
        });
  }

  /** A replica of release 1.0 or older returns only the owners. */
  private void readEachRecord(
      RecordKind kind,
      long key,
      RecordsReply owners,
      long asOfIndex,
      ReplicaCallback<RecordPage> callback) {
    int count = Math.min(owners.getOwnersCount(), SINGLE_RECORDS_MAX);
    Map<String, UserRecord> found = new HashMap<>();
    List<String> answered = new ArrayList<>();
    for (String owner : owners.getOwnersList().subList(0, count)) {
      Consumer<List<UserRecord>> collect =
          records -> {
            records.forEach(stored -> found.put(owner, stored));
            answered.add(owner);
            if (answered.size() == count) {
              callback.onAnswer().accept(new RecordPage(found, resumeAfter(owners, count)));
            }
          };
      records(
          owner,
          List.of(kind),
          List.of(key),
          asOfIndex,
          new ReplicaCallback<>(callback.isWanted(), collect));
    }
  }

  private static Optional<String> resumeAfter(RecordsReply reply, int ownersRead) {
    return reply.getMoreOwners() || ownersRead < reply.getOwnersCount()
        ? Optional.of(reply.getOwners(ownersRead - 1))
        : Optional.empty();
  }

  /**
   * Reads the names of all users who have a record of this kind. Only a host gets any. The kind
   * needs log format 16 or later: older replicas refuse.
   */
  public void recordOwners(
      RecordKind kind, long asOfIndex, ReplicaCallback<List<String>> callback) {
    recordOwners(
        RecordsRequest.newBuilder().setAppliedIndex(asOfIndex).addKinds(kind.number()),
        new ArrayList<>(),
        callback);
  }

  private void recordOwners(
      RecordsRequest.Builder page, List<String> owners, ReplicaCallback<List<String>> callback) {
    askRecords(
        page,
        callback,
        reply -> {
          owners.addAll(reply.getOwnersList());
          if (reply.getMoreOwners()) {
            recordOwners(page.setAfterOwner(owners.get(owners.size() - 1)), owners, callback);
          } else {
            callback.onAnswer().accept(owners);
          }
        });
  }

  private void askRecords(
      RecordsRequest.Builder which, ReplicaCallback<?> callback, Consumer<RecordsReply> then) {
    // An older replica refuses the whole request if it does not know one of the kinds.
    List<Integer> kinds =
        which.getKindsList().stream()
            .filter(kind -> replicas.know(RecordKind.of(kind).orElseThrow()))
            .toList();
    if (kinds.isEmpty()) {
      then.accept(RecordsReply.getDefaultInstance());
      return;
    }
    RecordsRequest request =
        which.clearKinds().addAllKinds(kinds).setCaller(reader.caller()).build();
    replicas.<RecordsRequest, RecordsReply>ask(
        request,
        reader,
        callback,
        RECORDS_WEIGHT,
        (replica, call) -> replica.records(request, call),
        reply -> false,
        then);
  }
}
