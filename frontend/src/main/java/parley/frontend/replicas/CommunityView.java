package parley.frontend.replicas;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.proto.store.CommunityReply;

/**
 * The community as one reader may know it. Only administrators and hosts get the invitations, the
 * reports and the numbers of waiting and suspended users.
 *
 * @param settingsIndex the index of the command that made the settings; 0 if there is none
 * @param administrators in order of creation; none for a reader who may not read
 * @param members how many users can read a closed community; 0 for a reader who may not
 * @param ofLink the invitation of the link in the question; empty unless the link works
 * @param linkUsedUp whether that link has admitted as many people as it may
 * @param invitations those that the question selects, newest first
 * @param reports the indexes of the open reports that the question selects, newest first
 * @param openReports how many reports are open
 * @param waiting how many users wait
 * @param suspended how many users are suspended
 * @param pushKey only hosts get its private part
 * @param pushedIndex phones have got all news up to here; only for hosts
 * @param challengeKey see {@link Command.SetChallengeKey}; only for hosts
 * @param challengeKeyIndex that of its command; 0 if there is none
 */
public record CommunityView(
    CommunitySettings settings,
    long settingsIndex,
    List<String> administrators,
    int members,
    boolean readerIsStaff,
    boolean readerIsLocked,
    Optional<Invitation> ofLink,
    boolean linkUsedUp,
    List<Invitation> invitations,
    List<Long> reports,
    int openReports,
    int waiting,
    int suspended,
    Optional<Command.SetPushKey> pushKey,
    long pushedIndex,
    ByteString challengeKey,
    long challengeKeyIndex) {

  /** The community of a log whose format has none. */
  static final CommunityView OPEN = of(CommunityReply.getDefaultInstance());

  /**
   * Links that were made together, see {@link parley.log.Command.AddLinks}.
   *
   * @param index that of their command
   * @param by see {@link parley.log.Deed}
   * @param timeMs when they were made, in cluster time
   * @param used how many people have come in
   * @param cluster the identity of the cluster that made them. After a restore, they no longer work
   * @param finished whether all links are used up, withdrawn or expired
   * @param unusedLinks how many links are neither used nor withdrawn; 0 unless the question
   *     includes finished invitations
   * @param linksLeft how many links are neither used up nor withdrawn; 0 from release 0.4 or older
   * @param singleLinks empty unless the question names this invitation
   */
  public record Invitation(
      long index,
      String by,
      long timeMs,
      String forUser,
      int links,
      int people,
      long untilMs,
      int used,
      long cluster,
      List<String> groups,
      boolean finished,
      String firstLabel,
      int unusedLinks,
      int linksLeft,
      List<Link> singleLinks) {

    /** Returns whether a link works in the cluster with this identity. */
    public boolean worksIn(long presentCluster) {
      return !finished && cluster == presentCluster;
    }
  }

  /** One link of an invitation, how many people it has admitted, and the first of them. */
  public record Link(
      String label, int used, List<String> usedBy, boolean usedUp, boolean withdrawn) {}

  /** Returns the links for a new password that were made by or for a user. */
  public List<Invitation> passwordLinksOf(String user) {
    return invitations.stream()
        .filter(one -> !one.forUser().isEmpty())
        .filter(one -> one.forUser().equals(user) || one.by().equals(user))
        .toList();
  }

  static CommunityView of(CommunityReply reply) {
    return new CommunityView(
        CommunitySettings.of(reply.getSettings()),
        reply.getSettings().getReplaces(),
        reply.getAdministratorsList(),
        reply.getMembers(),
        reply.getCallerIsStaff(),
        reply.getCallerIsLocked(),
        reply.hasOfLink() ? Optional.of(invitation(reply.getOfLink())) : Optional.empty(),
        reply.getLinkUsedUp(),
        reply.getInvitationsList().stream().map(CommunityView::invitation).toList(),
        reply.getReportsList(),
        Math.max(reply.getOpenReports(), reply.getReportsCount()),
        reply.getWaiting(),
        reply.getSuspended(),
        Optional.of(reply.getPushKey())
            .filter(key -> reply.hasPushKey())
            .map(key -> new Command.SetPushKey(key.getPrivateKey(), key.getPublicKey())),
        reply.getPushedIndex(),
        reply.getChallengeKey(),
        reply.getChallengeKeyIndex());
  }

  private static Invitation invitation(CommunityReply.Invitation told) {
    return new Invitation(
        told.getIndex(),
        told.getBy(),
        told.getTimeMs(),
        told.getFor(),
        told.getLinks(),
        told.getPeople(),
        told.getUntilMs(),
        told.getUsed(),
        told.getCluster(),
        told.getGroupsList(),
        told.getFinished(),
        told.getFirstLabel(),
        told.getUnusedLinks(),
        told.getLinksLeft(),
        told.getSingleLinksList().stream()
            .map(
                link ->
                    new Link(
                        link.getLabel(),
                        link.getUsed(),
                        link.getUsedByList(),
                        link.getUsedUp(),
                        link.getWithdrawn()))
            .toList());
  }
}
