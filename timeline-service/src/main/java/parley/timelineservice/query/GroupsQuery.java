package parley.timelineservice.query;

import com.google.protobuf.ByteString;
import com.google.protobuf.Int64Value;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.NameQuery;
import parley.log.PostingKind;
import parley.log.RecordKind;
import parley.log.SearchQuery;
import parley.proto.store.Group;
import parley.proto.store.GroupMembersReply;
import parley.proto.store.GroupMembersRequest;
import parley.proto.store.GroupsReply;
import parley.proto.store.GroupsRequest;
import parley.proto.store.Profile;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.groups.Groups;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.records.Records;

/** Answers one request for groups, or for the members of one. For one thread and one request. */
final class GroupsQuery {
  private static final int PAGE_MAX = 1_000;
  private static final int UNREAD_MAX = 100;
  private static final int VISIBLE_MANAGERS_MAX = 50;

  /**
   * After reading so many posts, a request counts from the posting index alone, and so includes the
   * caller's own and hidden ones.
   */
  private static final int READ_POSTS_MAX = 2_000;

  private final TimelineReads reads;
  private final Community community;
  private final Groups groups;
  private final Visibility visibility;
  private final String caller;
  private int readPosts;

  /**
   * @param visibility with groups, and with the caller as its viewer
   */
  GroupsQuery(TimelineReads reads, String caller, Visibility visibility) {
    this.reads = reads;
    this.caller = caller;
    this.visibility = visibility;
    community = reads.community();
    groups = community.groups();
  }

  GroupsReply answer(GroupsRequest request) {
    int named = request.getNamesCount() + request.getIdsCount();
    int limit = limit(named, request.getFrom(), request.getLimit());
    Stream<Groups.Group> wanted =
        named == 0
            ? listed(request)
            : Stream.concat(
                    request.getNamesList().stream().map(groups::find),
                    request.getIdsList().stream().map(groups::find))
                .flatMap(Optional::stream);
    List<Groups.Group> found = wanted.limit(limit + 1L).toList();
    GroupsReply.Builder reply = GroupsReply.newBuilder();
    found.stream()
        .limit(limit)
        .forEach(group -> reply.addGroups(describe(group, request.getWithUnread())));
    reply.setOwnDeletionPending(
        found.size() < named && request.getNamesList().stream().anyMatch(this::isOwnAndHidden));
    if (request.getWithDeleted()) {
      // Asking the state again would miss a group whose deletion was undone meanwhile.
      Set<GroupRef> present = found.stream().map(Groups.Group::ref).collect(Collectors.toSet());
      request.getNamesList().stream()
          .flatMap(name -> groups.findEver(name).stream())
          .filter(group -> !present.contains(group))
          .forEach(deleted -> reply.addGroups(describeDeleted(deleted)));
    }
    if (found.size() > limit) {
      reply.setMore(true).setNext(found.get(limit).ref().id());
    }
    return reply.build();
  }

  private boolean isOwnAndHidden(String name) {
    return groups
        .findEver(name)
        .filter(group -> groups.isHidden(group.id()))
        .filter(group ->
            visibility.groupsWithHidden(visibility.callerId()).stream()
                .anyMatch(own -> own.group().id() == group.id()))
        .isPresent();
  }

  private Group.Builder describeDeleted(GroupRef group) {
    Group.Builder reply = Group.newBuilder().setId(group.id()).setName(group.name());
    groups
        .findEvenHidden(group.id())
        .ifPresent(hidden ->
            reply
                .setDeletionPending(true)
                .setSettingsIndex(hidden.settingsIndex())
                .setCreatedByAdministrator(
                    visibility.administers() && hidden.origin().byAdministrator()));
    return reply;
  }

  private static int limit(int named, int from, int limit) {
    if (named > PAGE_MAX || limit < 0 || limit > PAGE_MAX || from < 0) {
      throw QueryException.invalid(
          "the request has %d names, limit %d and from %d; at most %d fit, and from must be an id"
              .formatted(named, limit, from, PAGE_MAX));
    }
    return named > 0 || limit == 0 ? PAGE_MAX : limit;
  }

  private Stream<Groups.Group> listed(GroupsRequest request) {
    NameQuery called = SearchQuery.forNames(request.getContaining());
    IntStream ids =
        request.getMine()
            ? groups.of(community.users().id(caller)).stream()
                .mapToInt(own -> own.group().id())
                .filter(id -> id >= request.getFrom())
            : groups.ids().and(community.candidates(called)).from(request.getFrom());
    return ids.mapToObj(groups::find)
        .flatMap(Optional::stream)
        .filter(group ->
            called.test(group.ref().name()) || called.test(group.settings().displayName()));
  }

  private Group.Builder describe(Groups.Group group, boolean withUnread) {
    int id = group.ref().id();
    Command.SetGroup settings = group.settings();
    Groups.Membership own = groups.of(community.users().id(caller), id);
    Group.Builder reply =
        Group.newBuilder()
            .setId(id)
            .setName(group.ref().name())
            .setDisplayName(settings.displayName())
            .setAbout(settings.about())
            .setClosed(settings.closed())
            .setManagersOnly(settings.managersOnly())
            .setDeleting(settings.deleting())
            .setOnlyManager(
                own.role() == GroupRole.MANAGER
                    && community.groups().isOnlyManager(community.users().id(caller), id))
            .setSettingsIndex(group.settingsIndex())
            .setCreatedMs(community.member(id).createdMs())
            .setMembers(group.members())
            .setRequests(manages(id) ? group.requests() : 0)
            .setRole(own.role().message())
            .setSince(own.since());
    groups
        .users(id, GroupRole.MANAGER, 0)
        .limit(Command.Report.TOLD_MAX)
        .mapToObj(community.users()::name)
        .forEach(reply::addManagers);
    if (visibility.administers()) {
      reply
          .setNeedsManager(!community.groups().hasManager(id))
          .setCreator(community.users().name(group.origin().creator()))
          .setCreatedByAdministrator(group.origin().byAdministrator());
    }
    boolean isMember = visibility.role(id).isMember() && own.role().isMember();
    if (isMember || visibility.administers()) {
      groups
          .users(id, GroupRole.MANAGER, 0)
          .filter(visibility::knows)
          .limit(VISIBLE_MANAGERS_MAX)
          .mapToObj(community.users()::name)
          .forEach(reply::addVisibleManagers);
    }
    if (isMember) {
      Records records = community.records();
      reply
          .setNotify(
              records
                  .find(caller, RecordKind.POST_ALERT, id)
                  .filter(alert -> alert.index() > own.since())
                  .isPresent())
          .setHideFromHome(records.find(caller, RecordKind.HIDDEN_GROUP, id).isPresent())
          .setReadIndex(
              records
                  .find(caller, RecordKind.GROUP_READ, id)
                  .map(mark -> readIndex(mark.put().content()))
                  .orElse(0L));
      reply.setUnread(withUnread ? unread(id, Math.max(own.since(), reply.getReadIndex())) : 0);
    }
    return reply;
  }

  /** A value that a crash left half erased counts as erased. */
  private static long readIndex(ByteString value) {
    try {
      return Int64Value.parseFrom(value).getValue();
    } catch (InvalidProtocolBufferException e) {
      return 0;
    }
  }

  private boolean manages(int group) {
    return visibility.administers() || visibility.role(group) == GroupRole.MANAGER;
  }

  private int unread(int group, long afterIndex) {
    if (readPosts >= READ_POSTS_MAX) {
      IndexRange unread = new IndexRange(afterIndex, reads.appliedIndex(), false);
      return unread.list(reads, PostingKind.GROUP.key(group), UNREAD_MAX).size();
    }
    return reads
        .posts(
            new TimelineReads.Selection(
                Optional.empty(),
                afterIndex,
                reads.appliedIndex(),
                UNREAD_MAX,
                false,
                false,
                Optional.of(this::countsAsUnread),
                Optional.empty(),
                Set.of(),
                TimelineReads.Sources.only(group)))
        .posts()
        .size();
  }

  private boolean countsAsUnread(TimelineReads.IndexedPost found) {
    readPosts++;
    String author = found.post().author();
    return !author.equals(caller)
        && visibility.mayRead(found)
        && !visibility.isMuted(community.users().idEver(author));
  }

  /**
   * @param profiles returns the profiles of users, in their order
   */
  GroupMembersReply answer(
      GroupMembersRequest request, Function<List<Integer>, List<Profile>> profiles) {
    int group = request.getGroup();
    int limit = limit(request.getNamesCount(), request.getFrom(), request.getLimit());
    GroupMembersReply.Builder reply = GroupMembersReply.newBuilder();
    boolean manages = manages(group);
    // Single sign-on also removes people from a group whose deletion is pending.
    boolean evenHidden = Deed.isHost(caller) && request.getWithAddedBy();
    if ((evenHidden ? groups.findEvenHidden(group) : groups.find(group)).isEmpty()
        || !manages && !visibility.role(group).isMember()) {
      return reply.build();
    }
    IntStream users =
        request.getNamesCount() > 0
            ? request.getNamesList().stream().mapToInt(community.users()::idInAnyCase)
            : groups.users(
                group,
                request.getRequests() ? GroupRole.REQUESTED : GroupRole.MEMBER,
                request.getFrom());
    GroupRole lowest = manages ? GroupRole.REQUESTED : GroupRole.MEMBER;
    List<Integer> found =
        users
            .filter(user ->
                groups.withHidden(user, group).role().compareTo(lowest) >= 0
                    && visibility.knows(user))
            .limit(limit + 1L)
            .boxed()
            .toList();
    if (found.size() > limit) {
      reply.setMore(true).setNext(found.get(limit));
    }
    for (Profile profile : profiles.apply(found.subList(0, Math.min(limit, found.size())))) {
      Groups.Membership own = groups.withHidden(profile.getId(), group);
      reply
          .addMembersBuilder()
          .setProfile(profile)
          .setRole(own.role().message())
          .setSince(own.since())
          .setAddedBy(request.getWithAddedBy() ? addedBy(own) : "");
    }
    return reply.build();
  }

  /**
   * The state runs a moment ahead of the readable log, so the newest memberships have no sender
   * yet.
   */
  private String addedBy(Groups.Membership own) {
    return Deed.isHost(caller) && own.since() > 0 && own.since() <= reads.appliedIndex()
        ? reads.withoutTexts(own.since()).sender()
        : "";
  }
}
