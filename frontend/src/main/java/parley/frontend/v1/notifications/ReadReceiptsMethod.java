package parley.frontend.v1.notifications;

import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.List;
import parley.frontend.call.InputRules;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.AnnouncementReader;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.PostingKind;
import parley.log.Standing;
import parley.log.TokenScope;
import parley.proto.store.CommunityReply;
import parley.proto.store.GroupMembersReply;
import parley.proto.store.Profile;
import parley.proto.store.UsersReply;
import parley.proto.store.UsersRequest;
import parley.proto.v1.GetReadReceiptsRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.ReadReceipts;

/** Answers GetReadReceipts, by looking up each member's dismissal in the posting index. */
public record ReadReceiptsMethod(Pages pages) {
  public static final List<Rpc<ReadReceiptsMethod>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getGetReadReceiptsMethod(),
                  "GET /v1/users/{author}/posts/{index}/receipts",
                  ReadReceiptsMethod::get)
              .needs(TokenScope.READ_STATUSES));

  private static final int BATCH_MEMBERS = 1_000;
  private static final int EXAMINED_MAX = 10_000;

  private ReadReceipts get(Call call, GetReadReceiptsRequest request) {
    NamedUser author = call.user("author", request.getAuthor());
    long index = request.getIndex();
    InputRules.checkIndex("index", index);
    int size = PageSize.of(request.getPageSize());
    long from = pages.resume(call, ResumeToken.READ_RECEIPTS, request.getPageToken());
    call.actAs(author);
    Reader reader = call.readerAs(author.name());
    LoggedPost found =
        call.ask(reader, Lookup.post(index))
            .filter(it -> it.post().author().equals(author.name()))
            .filter(it -> More.decode(it.post().more()).isAnnouncement())
            .orElseThrow(() -> CallError.noPost("index", author.name(), index));
    long version = AnnouncementReader.version(call, reader, index);
    return new Audience(call, reader, found.group(), version)
        .receipts(from, size, request.getPageToken().isEmpty());
  }

  /** The members to whom one version of an announcement is addressed, as its author sees them. */
  private record Audience(Call call, Reader author, GroupRef group, long version) {
    ReadReceipts receipts(long from, int size, boolean withCounts) {
      List<Profile> unread = new ArrayList<>();
      int memberCount = 0;
      int readCount = 0;
      UsersReply batch =
          UsersReply.newBuilder().setNext(Ints.saturatedCast(from)).setMore(true).build();
      int examined = 0;
      while (examined < EXAMINED_MAX && batch.getMore() && (withCounts || unread.size() <= size)) {
        // Without counts, the first batch may fill the page. Each further one is twice as large.
        int wanted = withCounts ? BATCH_MEMBERS : Math.min(BATCH_MEMBERS, examined + size + 1);
        int limit = Math.min(wanted, EXAMINED_MAX - examined);
        examined += limit;
        batch = users(batch.getNext(), limit);
        List<Profile> members = batch.getProfilesList().stream().filter(this::isAddressed).toList();
        List<Profile> missing = withoutDismissal(members);
        memberCount += members.size();
        readCount += members.size() - missing.size();
        missing.stream().limit(size + 1L - unread.size()).forEach(unread::add);
      }
      ReadReceipts.Builder page = ReadReceipts.newBuilder();
      unread.stream().limit(size).map(Profiles::encode).forEach(page::addUnread);
      if (withCounts) {
        page.setMemberCount(memberCount)
            .setReadCount(readCount)
            .setPartial(batch.getMore())
            .setUnusedInvitationCount(unusedInvitations());
      }
      if (unread.size() > size || batch.getMore()) {
        long next = unread.size() > size ? unread.get(size).getId() : batch.getNext();
        page.setNextPageToken(ResumeToken.READ_RECEIPTS.of(call.cluster(), next, call.asOf()));
      }
      return page.build();
    }

    private int unusedInvitations() {
      return call.ask(author, Queries.invitations(0)).stream()
          .filter(one -> one.getFor().isEmpty() && CommunityView.works(one, call.cluster()))
          .filter(one -> group.isNone() || one.getGroupsList().contains(group.name()))
          .mapToInt(CommunityReply.Invitation::getUnusedLinks)
          .sum();
    }

    private UsersReply users(long from, int limit) {
      if (group.isNone()) {
        return call.ask(
            author,
            Queries.users(
                UsersRequest.newBuilder()
                    .setWithProfiles(true)
                    .setFrom(Ints.saturatedCast(from))
                    .setLimit(limit)));
      }
      GroupMembersReply page = call.ask(author, Queries.members(group, from, limit));
      UsersReply.Builder users =
          UsersReply.newBuilder().setNext(page.getNext()).setMore(page.getMore());
      page.getMembersList()
          .forEach(one -> users.addNames(one.getProfile().getName()).addProfiles(one.getProfile()));
      return users.build();
    }

    private boolean isAddressed(Profile user) {
      return Standing.of(user.getStandingValue()).isMember()
          && !user.getName().equals(author.caller());
    }

    private List<Profile> withoutDismissal(List<Profile> members) {
      Lookup lookup = new Lookup();
      members.forEach(member -> lookup.length(dismissals(member)));
      Lookup.Found found = call.ask(author, lookup);
      return members.stream().filter(member -> found.length(dismissals(member)) == 0).toList();
    }

    private long dismissals(Profile member) {
      return PostingKind.DISMISSALS.mine(Math.toIntExact(member.getId()), version);
    }
  }
}
