package parley.timelineservice.query;

import com.google.common.primitives.Ints;
import com.google.protobuf.Message;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import parley.common.host.QueryLane;
import parley.log.Deed;
import parley.log.EntryCodec;
import parley.log.GroupRole;
import parley.log.Identity;
import parley.log.LinkDigest;
import parley.log.Standing;
import parley.log.TimelineSettings;
import parley.log.TokenDigest;
import parley.proto.store.AccountReply;
import parley.proto.store.AccountRequest;
import parley.proto.store.CommunityReply;
import parley.proto.store.CommunityRequest;
import parley.proto.store.FolloweesReply;
import parley.proto.store.FolloweesRequest;
import parley.proto.store.GroupMembersReply;
import parley.proto.store.GroupMembersRequest;
import parley.proto.store.GroupsReply;
import parley.proto.store.GroupsRequest;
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
import parley.timelineservice.state.accounts.Phones;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.groups.Groups;
import parley.timelineservice.state.invitations.Invitations;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.retention.Retention;
import parley.timelineservice.state.settings.Settings;
import parley.timelineservice.state.values.Followees;
import parley.timelineservice.state.values.Mutes;

/**
 * Answers the questions of frontends about users, follows and posts. It may block on the disk, and
 * any reader thread may call it. If there is no answer, it throws a {@link QueryException}.
 */
public final class TimelineQueries {

  static final int MAX_POSTS = 1_024;
  static final int MAX_FOLLOWEES = 100_000;
  static final int MAX_NAMES = 10_000;
  static final int MAX_PROFILES = 1_000;

  private static final int ATTEMPTS_MAX = 3;
  private static final int MAX_REPORTS = 10_000;

  private final int host;
  private final TimelineReads reads;
  private final PageEncoder encoder;

  public TimelineQueries(int host, TimelineReads reads) {
    this.host = host;
    this.reads = reads;
    this.encoder = new PageEncoder(reads);
  }

  public HistoryReply history(HistoryRequest request) {
    requireApplied(request.getDetails());
    requireLimit(request.getLimit(), MAX_POSTS);
    requireApplied(request.getUpToIndex());
    if (request.getBehindIndex() < 0) {
      throw QueryException.invalid("no post has an index as high as behind_index");
    }
    return request.getOpenEnded()
        ? atOneIndex(request, index -> readHistory(upTo(index, request)).setIndex(index).build())
        : readHistory(request).build();
  }

  private static HistoryRequest upTo(long index, HistoryRequest request) {
    HistoryRequest.Builder extended = request.toBuilder().setUpToIndex(index);
    if (request.getFollowedByIndex() != 0) {
      extended.setFollowedByIndex(index);
    }
    if (request.hasDetails()) {
      extended.getDetailsBuilder().setAppliedIndex(index);
    }
    return extended.build();
  }

  private HistoryReply.Builder readHistory(HistoryRequest request) {
    Function<String, Visibility> rights =
        viewer ->
            admit(
                request.getCaller(),
                request.getScoped(),
                viewer,
                request.getNowMs(),
                request.getWithGroups());
    Optional<PageQuery> page = page(request.hasDetails(), request.getDetails(), rights);
    return new HistoryQuery(request, reads, page, rights.apply(request.getViewer())).answer();
  }

  public LookupReply lookup(LookupRequest request) {
    LookupQuery.requireBounds(request);
    requireApplied(request.getDetails());
    requireApplied(Math.max(request.getAppliedIndex(), request.getUpToIndex()));
    return request.getOpenEnded()
        ? atOneIndex(request, index -> readLookup(upTo(index, request)).setIndex(index).build())
        : readLookup(request).build();
  }

  private static LookupRequest upTo(long index, LookupRequest request) {
    LookupRequest.Builder extended = request.toBuilder().setUpToIndex(index).setAppliedIndex(index);
    if (request.hasDetails()) {
      extended.getDetailsBuilder().setAppliedIndex(index);
    }
    return extended.build();
  }

  private LookupReply.Builder readLookup(LookupRequest request) {
    Function<String, Visibility> rights =
        viewer ->
            admit(
                request.getCaller(),
                request.getScoped(),
                viewer,
                request.getNowMs(),
                request.getWithGroups());
    Visibility visibility = rights.apply(request.getViewer());
    if (request.getCountedTagsCount() > 0) {
      return new TagWeeksQuery(request, reads, visibility).answer().toBuilder();
    }
    Optional<PageQuery> page = page(request.hasDetails(), request.getDetails(), rights);
    return new LookupQuery(request, reads, visibility, page).answer();
  }

  /**
   * Reads up to the applied index, and again if something was removed meanwhile. An index bounds
   * what was added, but a removal shows at once: it erases the text.
   */
  private <A> A atOneIndex(Message request, LongFunction<A> query) {
    int attemptsLeft = isExpensive(request) ? 1 : ATTEMPTS_MAX;
    while (true) {
      long removals = reads.removals();
      A answer = query.apply(reads.appliedIndex());
      if (--attemptsLeft == 0 || reads.removals() == removals) {
        return answer;
      }
    }
  }

  private Optional<PageQuery> page(
      boolean isWanted, HistoryRequest.Details details, Function<String, Visibility> rights) {
    String muting = details.getIsOwn() ? details.getViewer() : "";
    return isWanted
        ? Optional.of(
            new PageQuery(details, reads, encoder, rights.apply(""), () -> rights.apply(muting)))
        : Optional.empty();
  }

  public UsersReply users(UsersRequest request) {
    requireLimit(request.getLimit(), request.getWithProfiles() ? MAX_PROFILES : MAX_NAMES);
    requireApplied(request.getAppliedIndex());
    Visibility visibility =
        admit(request.getCaller(), request.getScoped(), request.getViewer(), request.getNowMs());
    return new UsersQuery(request, reads, visibility)
        .answer(ids ->
            new ProfilesQuery(reads, visibility, request.getViewer())
                .profiles(ids, request.getWithLastPosts()));
  }

  public ProfilesReply profiles(ProfilesRequest request) {
    int wanted = request.getNamesCount() + request.getIdsCount();
    if (wanted > MAX_PROFILES) {
      throw QueryException.invalid(
          "%d users are asked for; it must be %d at most".formatted(wanted, MAX_PROFILES));
    }
    requireApplied(request.getAppliedIndex());
    Community community = reads.community();
    Visibility visibility =
        admit(
            request.getCaller(),
            request.getScoped(),
            request.getViewer(),
            request.getNowMs(),
            request.getWithGroups());
    ToIntFunction<String> ids =
        request.getAnyCase() ? community.users()::idInAnyCase : community.users()::id;
    List<Integer> found =
        IntStream.concat(
                request.getNamesList().stream().mapToInt(ids),
                request.getIdsList().stream().mapToInt(id -> id))
            .filter(visibility::knows)
            .boxed()
            .toList();
    return ProfilesReply.newBuilder()
        .addAllProfiles(
            new ProfilesQuery(reads, visibility, request.getViewer())
                .profiles(found, request.getWithLastPosts()))
        .build();
  }

  public AccountReply account(AccountRequest request) {
    requireApplied(request.getAppliedIndex());
    Community community = reads.community();
    Identity identity = new Identity(request.getIdentity());
    int user =
        identity.isNone()
            ? community.users().id(request.getName())
            : community.accounts().linkedTo(identity);
    if (user == Users.UNKNOWN) {
      return AccountReply.newBuilder().setUnknownUser(true).build();
    }
    String name = community.users().name(user);
    Standings.Status status = community.standings().status(name);
    AccountReply.Builder reply =
        ReplyCodec.toProto(community.accounts().of(user)).setName(identity.isNone() ? "" : name);
    if (request.getWithPush()) {
      Phones phones = reads.community().phones();
      for (AccountReply.Token.Builder token : reply.getTokensBuilderList()) {
        phones
            .reachable(name, new TokenDigest(token.getDigest()))
            .ifPresent(push ->
                token.setPush(EntryCodec.message(push.command())).setPushIndex(push.index()));
      }
    }
    community
        .secondFactors()
        .of(name)
        .ifPresent(factors ->
            reply
                .setSecondFactors(ReplyCodec.toProto(factors))
                .setSecondFactorsIndex(factors.index()));
    Retention retention = community.retention();
    retention
        .deletionOf(name)
        .map(deletion -> retention.isErasing(name) ? 0 : deletion.minutesToWait(retention.clock()))
        .ifPresent(reply::setMinutesUntilErasure);
    return reply
        .setStaff(community.standings().isStaff(name))
        .setMembershipEnded(status.membershipEnded())
        .setUser(user)
        .setStanding(status.standing().message())
        .setRule(status.rule())
        .build();
  }

  public FolloweesReply followees(FolloweesRequest request) {
    requireLimit(
        request.getLimit(),
        request.getWithProfiles()
            ? MAX_PROFILES
            : request.getWithNames() ? MAX_NAMES : MAX_FOLLOWEES);
    requireApplied(request.getAppliedIndex());
    FolloweesReply.Builder reply = FolloweesReply.newBuilder().setIndex(reads.appliedIndex());
    Community community = reads.community();
    int user = request.hasUserId() ? request.getUserId() : community.users().id(request.getUser());
    Visibility visibility =
        admit(request.getCaller(), request.getScoped(), "", 0, request.getWithGroups());
    if (!visibility.knows(user)) {
      return reply.setUnknownUser(true).build();
    }
    // Ask for one more than wanted, to see whether there are more.
    Followees found =
        community
            .follows()
            .followees(user, request.getBehindIndex(), request.getLimit() + 1, visibility::knows);
    int count = Math.min(found.ids().length, request.getLimit());
    for (int i = 0; i < count; i++) {
      reply.addIds(found.ids()[i]).addSince(found.since()[i]);
      if (request.getWithNames()) {
        reply.addNames(community.users().name(found.ids()[i]));
      }
    }
    if (request.getWithProfiles()) {
      reply.addAllProfiles(
          new ProfilesQuery(reads, visibility, "")
              .profiles(reply.getIdsList(), request.getWithLastPosts()));
    } else if (request.getBehindIndex() == 0) {
      visibility.audiencesOf(user).stream()
          .filter(
              audience -> community.locks().isApproved(request.getUser(), audience.followersOf()))
          .forEach(audience -> reply.addApproved(audience.id()));
      Mutes mutes = community.mutes().of(user);
      Arrays.stream(mutes.ids()).forEach(reply::addMuted);
      Arrays.stream(mutes.untilMs()).forEach(reply::addMutedUntilMs);
      for (Groups.Membership own : visibility.groupsWithHidden(user)) {
        reply
            .addGroupsBuilder()
            .setGroup(own.group().message())
            .setRole(own.role().message())
            .setSince(own.since())
            .setHidden(community.groups().isHidden(own.group().id()));
      }
      if (visibility.isOwn(request.getUser())) {
        reply.addAllBlocked(ids(community.blocks().blockedBy(request.getUser())));
        reply.addAllBlockedBy(ids(community.blocks().blockersOf(request.getUser())));
        if (!request.getWithNames()) {
          reply.addAllSettings(timelineSettings(request).getRecordsList());
        }
      }
    }
    return reply
        .setUser(user)
        .setMore(count < found.ids().length)
        .setHasPassword(community.accounts().packed(user).isProtected())
        .build();
  }

  private RecordsReply timelineSettings(FolloweesRequest request) {
    RecordsRequest.Builder which =
        RecordsRequest.newBuilder().setCaller(request.getCaller()).setOwner(request.getUser());
    TimelineSettings.KINDS.forEach(kind -> which.addKinds(kind.number()));
    return records(which.build());
  }

  private List<Integer> ids(List<String> users) {
    return users.stream().map(reads.community().users()::idEver).sorted().toList();
  }

  /** Anybody gets the settings, and the invitation of a link that the caller has. */
  public CommunityReply community(CommunityRequest request) {
    requireApplied(request.getAppliedIndex());
    Community community = reads.community();
    Visibility visibility =
        Visibility.of(community, request.getCaller(), "", request.getNowMs())
            .forToken(request.getScoped());
    Settings.Current inForce = community.settings().current();
    CommunityReply.Builder reply =
        CommunityReply.newBuilder().setSettings(inForce.settings().message(inForce.index()));
    Invitations invitations = community.invitations();
    LinkDigest link = new LinkDigest(request.getLink());
    long nowMs = request.getNowMs();
    invitations
        .ofLink(link, nowMs)
        .filter(one -> !community.records().isOnHold(one.deed().by()))
        .ifPresent(one -> reply.setOfLink(ReplyCodec.toProto(one, nowMs)));
    if (reply.hasOfLink() && !visibility.administers()) {
      reply.getOfLinkBuilder().clearFirstLabel();
    }
    reply
        .setLinkUsedUp(invitations.isUsedUp(link))
        .setCallerIsLocked(community.locks().isLocked(request.getCaller()))
        .setCallerWasMember(community.standings().wasMember(request.getCaller()))
        .setCallerIsStaff(community.standings().isStaff(request.getCaller()));
    ReplyCodec.addAssets(community.settings().assets(), request.getAssetsList(), reply);
    Phones phones = community.phones();
    phones.key().ifPresent(key -> reply.getPushKeyBuilder().setPublicKey(key.publicKey()));
    if (Deed.isHost(request.getCaller())) {
      phones.key().ifPresent(key -> reply.getPushKeyBuilder().setPrivateKey(key.privateKey()));
      reply.setPushedIndex(phones.pushedIndex());
      community
          .secondFactors()
          .challengeKey()
          .ifPresent(
              key -> reply.setChallengeKey(key.command().key()).setChallengeKeyIndex(key.index()));
    }
    if (visibility.admits()) {
      community.standings().users(Standing.ADMINISTRATOR).stream()
          .filter(name -> !community.records().isOnHold(name))
          .map(community.users()::id)
          .filter(visibility::knows)
          .sorted()
          .forEach(id -> reply.addAdministrators(community.users().name(id)));
      if (inForce.settings().closed()) {
        reply.setMembers(
            community.users().present()
                - community.standings().count(Standing.WAITING)
                - community.standings().count(Standing.SUSPENDED));
      }
    }
    Set<String> managed = managedGroups(request.getCaller());
    if (visibility.administers() || !managed.isEmpty()) {
      selected(invitations, request).stream()
          .filter(one -> request.getWithFinished() || one.works(nowMs))
          .filter(one ->
              visibility.administers() || !Collections.disjoint(managed, one.command().groups()))
          .forEach(one -> reply.addInvitations(describe(one, request, visibility)));
    }
    if (visibility.administers()) {
      RestoreQuery.of(community.settings().lastRestore()).ifPresent(reply::setRestore);
      reply
          .setWaiting(community.standings().count(Standing.WAITING))
          .setSuspended(community.standings().count(Standing.SUSPENDED));
    }
    if (visibility.moderates()) {
      long upTo = request.getReportsUpTo() == 0 ? Long.MAX_VALUE : request.getReportsUpTo();
      int limit =
          request.hasReportsLimit()
              ? Ints.constrainToRange(request.getReportsLimit(), 0, MAX_REPORTS)
              : MAX_REPORTS;
      reply
          .addAllReports(community.reports().openFor(request.getCaller(), upTo, limit))
          .setOpenReports(community.reports().countFor(request.getCaller()));
    }
    return reply.build();
  }

  private static List<Invitations.Invitation> selected(
      Invitations invitations, CommunityRequest request) {
    if (request.hasWithInvitations() && !request.getWithInvitations()) {
      return List.of();
    }
    if (request.getInvitation() != 0) {
      return invitations.at(request.getInvitation());
    }
    return request.getInvitationsNaming().isEmpty()
        ? invitations.all()
        : invitations.naming(request.getInvitationsNaming());
  }

  private CommunityReply.Invitation.Builder describe(
      Invitations.Invitation invitation, CommunityRequest request, Visibility visibility) {
    Community community = reads.community();
    Invitations invitations = community.invitations();
    CommunityReply.Invitation.Builder message = ReplyCodec.toProto(invitation, request.getNowMs());
    int number = 1;
    for (Invitations.Link link : invitations.linksOf(request.getInvitation())) {
      message
          .addSingleLinksBuilder()
          .setLabel(invitation.command().label(number++))
          .setUsed(link.used())
          .addAllUsedBy(
              link.usedBy().stream()
                  .filter(name -> visibility.knows(community.users().id(name)))
                  .toList())
          .setUsedUp(link.usedUp())
          .setWithdrawn(link.withdrawn());
    }
    return message.setUnusedLinks(
        request.getWithFinished() ? invitations.unusedLinks(invitation.index()) : 0);
  }

  private Set<String> managedGroups(String user) {
    return reads.community().groups().of(reads.community().users().id(user)).stream()
        .filter(own -> own.role() == GroupRole.MANAGER)
        .map(own -> own.group().name())
        .collect(Collectors.toSet());
  }

  /** Returns whether a request is expensive by its form, or by its caller's data. Reads no disk. */
  public boolean isExpensive(Message request) {
    return QueryLane.of(request).isExpensive()
        || request instanceof LookupRequest lookup
            && TalksQuery.isExpensive(lookup, reads.community());
  }

  public GroupsReply groups(GroupsRequest request) {
    requireApplied(request.getAppliedIndex());
    String caller = request.getCaller();
    return new GroupsQuery(
            reads, caller, admit(caller, request.getScoped(), caller, request.getNowMs(), true))
        .answer(request);
  }

  public GroupMembersReply groupMembers(GroupMembersRequest request) {
    requireApplied(request.getAppliedIndex());
    String caller = request.getCaller();
    Visibility visibility = admit(caller, request.getScoped(), "", 0, true);
    return new GroupsQuery(reads, caller, visibility)
        .answer(request, ids -> new ProfilesQuery(reads, visibility, caller).profiles(ids, false));
  }

  public RecordsReply records(RecordsRequest request) {
    requireApplied(request.getAppliedIndex());
    Visibility visibility = admit(request.getCaller(), request.getScoped(), request.getOwner(), 0);
    return new RecordsQuery(request, reads.community().records(), visibility).answer();
  }

  /** Returns the rule for a question, or refuses a caller who may read nothing. */
  private Visibility admit(String caller, boolean isScoped, String viewer, long nowMs) {
    return admit(caller, isScoped, viewer, nowMs, false);
  }

  private Visibility admit(
      String caller, boolean isScoped, String viewer, long nowMs, boolean withGroups) {
    Visibility visibility =
        Visibility.of(reads.community(), caller, viewer, nowMs, withGroups).forToken(isScoped);
    if (!visibility.admits()) {
      throw QueryException.notMember();
    }
    return visibility;
  }

  private void requireApplied(HistoryRequest.Details details) {
    if (details.getAppliedIndex() < 0) {
      throw QueryException.invalid("no command has an index as high as details.applied_index");
    }
    requireApplied(details.getAppliedIndex());
  }

  private void requireApplied(long index) {
    long appliedIndex = reads.appliedIndex();
    if (index > appliedIndex) {
      throw QueryException.notApplied(host, index, appliedIndex);
    }
  }

  private static void requireLimit(int limit, int max) {
    if (limit < 1 || limit > max) {
      throw QueryException.invalid("limit is %d; it must be from 1 to %d".formatted(limit, max));
    }
  }
}
