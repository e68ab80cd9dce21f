package parley.client.v1;

import java.time.Instant;
import java.util.Optional;
import parley.client.v1.Community.Deed;
import parley.client.v1.Community.Invitation;
import parley.client.v1.Community.Joiners;
import parley.client.v1.Community.Links;
import parley.client.v1.Community.Member;
import parley.client.v1.Community.MessageRule;
import parley.client.v1.Community.Offer;
import parley.client.v1.Community.Overview;
import parley.client.v1.Community.Readers;
import parley.client.v1.Community.Report;
import parley.client.v1.Community.Settings;
import parley.client.v1.Community.Standing;
import parley.proto.v1.AddInvitationsResponse;
import parley.proto.v1.User;

/** Converts the messages of {@code parley.v1} into the records of {@link Community}. */
final class CommunityMessages {

  private CommunityMessages() {}

  /** Takes readers and joiners of a later release for the strictest ones that this one knows. */
  static Overview overview(parley.proto.v1.Community message) {
    return new Overview(
        new Settings(
            Messages.known(Readers.values(), message.getReaders()).orElse(Readers.MEMBERS),
            Messages.known(Joiners.values(), message.getJoiners()).orElse(Joiners.INVITED),
            message.getName(),
            message.getAbout(),
            message.getRulesList(),
            message.getContact(),
            message.getOnlyStaffCreateGroups(),
            message.getOnlyStaffStartPosts(),
            message.getStaffNeedSecondFactor(),
            Messages.known(MessageRule.values(), message.getMessages()).orElse(MessageRule.OFF),
            message.getCalendarsOff()),
        Messages.known(Standing.values(), message.getStanding()),
        message.getAdministratorsList(),
        message.getWaiting(),
        message.getOpenReports(),
        message.getWarningsList(),
        message.getStaff());
  }

  static Optional<Offer> offer(parley.proto.v1.Community message) {
    return Optional.of(message.getInvitation())
        .filter(any -> message.hasInvitation())
        .map(link -> new Offer(link.getBy(), link.getForUser(), end(link)));
  }

  static Member member(User user) {
    return new Member(
        Messages.account(user),
        Messages.known(Standing.values(), user.getStanding()).orElse(Standing.MEMBER),
        user.getJoinReason(),
        user.getStaff(),
        user.getHasSecondFactor());
  }

  static parley.proto.v1.Standing standing(Standing standing) {
    return parley.proto.v1.Standing.valueOf(standing.name());
  }

  static Links links(AddInvitationsResponse response) {
    return new Links(
        invitation(response.getInvitation()),
        response.getAddressesCount() > 0
            ? response.getAddressesList()
            : response.getCodesList().stream().map(code -> "/invite/" + code).toList());
  }

  static Invitation invitation(parley.proto.v1.Invitation message) {
    return new Invitation(
        message.getIndex(),
        message.getBy(),
        message.getForUser(),
        message.getLinks(),
        message.getPeople(),
        message.getUsed(),
        Messages.clusterTime(message.getCreateTime()),
        end(message),
        message.getGroupsList());
  }

  private static Optional<Instant> end(parley.proto.v1.Invitation message) {
    return message.hasEndTime() ? Messages.instant(message.getEndTime()) : Optional.empty();
  }

  static Report report(parley.proto.v1.Report message) {
    return new Report(
        message.getIndex(),
        message.getUser(),
        message.getAbout(),
        message.getText(),
        message.getPostsList().stream()
            .<PostDetails>map(post ->
                new Messages.Received(post, message.getMessagesList().contains(post.getIndex())))
            .toList(),
        Messages.clusterTime(message.getCreateTime()));
  }

  static Deed deed(parley.proto.v1.Deed message) {
    return new Deed(
        message.getIndex(),
        message.getBy(),
        message.getText(),
        message.getUser(),
        message.getRule(),
        Messages.clusterTime(message.getTime()));
  }
}
