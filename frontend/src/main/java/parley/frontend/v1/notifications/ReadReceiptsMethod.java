package parley.frontend.v1.notifications;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import parley.frontend.call.InputRules;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PublicProfile;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.UserPage;
import parley.frontend.v1.pages.AnnouncementReader;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.PostingKind;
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
              .since(EntryCodec.SAFEGUARD_FORMAT));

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
    Lookup.Found found = call.lookUp(reader, new Lookup(call.asOf()).command(index));
    if (!(found.commands().get(index) instanceof Command.Post post
        && post.author().equals(author.name())
        && More.decode(post.more()).isAnnouncement())) {
      throw CallError.noPost("index", author.name(), index);
    }
    long version = AnnouncementReader.version(call, reader, index);
    return new Audience(call, reader, found.group(index), version)
        .receipts(from, size, request.getPageToken().isEmpty());
  }

  /** The members to whom one version of an announcement is addressed, as its author sees them. */
  private record Audience(Call call, Reader author, GroupRef group, long version) {
    ReadReceipts receipts(long from, int size, boolean withCounts) {
      List<PublicProfile> unread = new ArrayList<>();
      int memberCount = 0;
      int readCount = 0;
      UserPage batch = new UserPage(List.of(), List.of(), from, true);
      int examined = 0;
      while (examined < EXAMINED_MAX && batch.more() && (withCounts || unread.size() <= size)) {
        // Without counts, the first batch may fill the page. Each further one is twice as large.
        int wanted = withCounts ? BATCH_MEMBERS : Math.min(BATCH_MEMBERS, examined + size + 1);
        int limit = Math.min(wanted, EXAMINED_MAX - examined);
        examined += limit;
        batch = users(batch.next(), limit);
        List<PublicProfile> members = batch.profiles().stream().filter(this::isAddressed).toList();
        List<PublicProfile> missing = withoutDismissal(members);
        memberCount += members.size();
        readCount += members.size() - missing.size();
        missing.stream().limit(size + 1L - unread.size()).forEach(unread::add);
      }
      ReadReceipts.Builder page = ReadReceipts.newBuilder();
      unread.stream().limit(size).map(Profiles::encode).forEach(page::addUnread);
      if (withCounts) {
        page.setMemberCount(memberCount)
            .setReadCount(readCount)
            .setPartial(batch.more())
            .setUnusedInvitationCount(unusedInvitations());
      }
      if (unread.size() > size || batch.more()) {
        long next = unread.size() > size ? unread.get(size).id() : batch.next();
        page.setNextPageToken(ResumeToken.READ_RECEIPTS.of(call.cluster(), next, call.asOf()));
      }
      return page.build();
    }

    private int unusedInvitations() {
      CommunityView view =
          call.ask(author, (replica, then) -> replica.invitations(0, call.asOf(), then));
      return view.invitations().stream()
          .filter(one -> one.forUser().isEmpty() && one.worksIn(call.cluster()))
          .filter(one -> group.isNone() || one.groups().contains(group.name()))
          .mapToInt(CommunityView.Invitation::unusedLinks)
          .sum();
    }

    private UserPage users(long from, int limit) {
      if (group.isNone()) {
        return call.ask(
            author, (replica, then) -> replica.usersWith("", "", call.asOf(), from, limit, then));
      }
      GroupView.Page<GroupView.Member> page =
          call.ask(
              author,
              (replica, then) ->
                  replica.groups(call.asOf()).listMembers(group, false, from, limit, then));
      List<PublicProfile> profiles = page.items().stream().map(GroupView.Member::profile).toList();
      return new UserPage(
          Lists.transform(profiles, PublicProfile::name), profiles, page.next(), page.more());
    }

    private boolean isAddressed(PublicProfile user) {
      return user.standing().isMember() && !user.name().equals(author.caller());
    }

    private List<PublicProfile> withoutDismissal(List<PublicProfile> members) {
      Lookup lookup = new Lookup(call.asOf());
      members.forEach(member -> lookup.length(dismissals(member)));
      Lookup.Found found = call.lookUp(author, lookup);
      return members.stream().filter(member -> found.length(dismissals(member)) == 0).toList();
    }

    private long dismissals(PublicProfile member) {
      return PostingKind.DISMISSALS.mine(Math.toIntExact(member.id()), version);
    }
  }
}
