package parley.frontend.v1.community;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.mail.MailJobs.Job;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.Call;
import parley.log.Command;
import parley.log.GroupRole;
import parley.proto.records.MailJob;
import parley.proto.records.MailJob.EarlierLink;
import parley.proto.store.CommunityReply;

/**
 * The working links that were mailed to an address before a newer link. Using the newer link also
 * uses them. It does not name their groups itself, because it would keep those after an earlier
 * link is withdrawn, expires, or ends with its inviter's rights.
 */
public final class EarlierLinks {
  private static final int LINKS_MAX = 20;

  private final List<Link> links = new ArrayList<>();

  private record Link(CommunityReply.Invitation invitation, int number) {}

  private EarlierLinks() {}

  /** Selects the newest of an address's working links that would add a group to a new link. */
  static List<EarlierLink> select(Map<Job, CommunityReply.Invitation> working, Set<String> groups) {
    return working.keySet().stream()
        .filter(job -> !groups.containsAll(working.get(job).getGroupsList()))
        .map(Job::value)
        .sorted(Comparator.comparingLong(MailJob::getInvitation).reversed())
        .limit(LINKS_MAX)
        .map(job ->
            EarlierLink.newBuilder()
                .setInvitation(job.getInvitation())
                .setLink(job.getLink())
                .build())
        .toList();
  }

  /**
   * Reads those of a job's earlier links that still work.
   *
   * @param read as for {@link InvitationJobs#working}
   */
  static EarlierLinks of(MailJob job, Function<Long, List<CommunityReply.Invitation>> read) {
    EarlierLinks found = new EarlierLinks();
    for (EarlierLink earlier : job.getEarlierLinksList()) {
      read.apply(earlier.getInvitation()).stream()
          .filter(invitation -> InvitationJobs.works(invitation, earlier.getLink()))
          .forEach(invitation -> found.links.add(new Link(invitation, earlier.getLink())));
    }
    return found;
  }

  /** Does the same for the result of {@link InvitationJobs#ofLink}. */
  public static EarlierLinks of(Call call, Optional<Job> job) {
    return of(
        job.map(Job::value).orElse(MailJob.getDefaultInstance()),
        index -> InvitationMethods.stored(call, Reader.HOST, index));
  }

  /** Returns the newer link's own groups, and then the further groups of these links. */
  List<String> groupsAfter(List<String> own) {
    List<String> all = new ArrayList<>(own);
    links.forEach(link -> all.addAll(link.invitation().getGroupsList()));
    return all.stream().distinct().toList();
  }

  /**
   * Adds the holder of the newer link to the groups of these links. Like a sign-up, it skips a full
   * or deleted group. A link that adds no group stays unused.
   */
  public void use(Call call, Principal holder, String name) {
    for (Link link : links) {
      long index = link.invitation().getIndex();
      if (call.commands(Reader.HOST, List.of(index)).get(index) instanceof Command.AddLinks add) {
        join(call, holder, name, add.groups(), add.digests().get(link.number() - 1));
      }
    }
  }

  /**
   * A member uses a link up with the first group. The log thus decides whether the link works, and
   * the host then adds the other groups.
   */
  private static void join(
      Call call, Principal holder, String name, List<String> groups, ByteString digest) {
    boolean isUsed = false;
    for (GroupView group : call.ask(Reader.HOST, Queries.groups(groups, List.of()))) {
      ByteString link = isUsed ? ByteString.EMPTY : digest;
      Command join =
          new Command.SetMembership(
              name, name, GroupRole.MEMBER, true, link, group.reply().getManagersList(), 0);
      if (isUsed) {
        call.submit(Write.of(join).by(Principal.OPERATOR).moderating(group.ref()));
      } else {
        isUsed = call.submit(Write.of(join).by(holder).in(group.ref())).isDone();
      }
    }
  }
}
