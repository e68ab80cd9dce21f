package parley.frontend.v1.community;

import java.util.List;
import java.util.Set;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.log.CommunitySettings;
import parley.log.CommunitySettings.Joiners;
import parley.proto.v1.Community;
import parley.proto.v1.Community.Who;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.UpdateCommunityRequest;

/** The settings that an UpdateCommunity wants to change. It leaves all others as they are. */
final class SettingsChange {
  private final UpdateCommunityRequest request;

  /**
   * @throws InvalidInput if no community can have one of the settings
   */
  SettingsChange(UpdateCommunityRequest request) {
    this.request = request;
    if (!Set.of(Who.WHO_UNSPECIFIED, Who.EVERYBODY, Who.MEMBERS).contains(request.getReaders())) {
      throw new InvalidInput("readers", "the readers can be EVERYBODY or MEMBERS");
    }
    if (request.getJoiners() == Who.MEMBERS || request.getJoiners() == Who.UNRECOGNIZED) {
      throw new InvalidInput("joiners", "the joiners can be EVERYBODY, APPROVED or INVITED");
    }
    if (request.getMessages() == Community.Messages.UNRECOGNIZED) {
      throw new InvalidInput("messages", "messages can be ALLOWED, WITH_STAFF or OFF");
    }
    checkLine("name", request.getName(), CommunitySettings.NAME_CHARS_MAX);
    InputRules.checkChars("about", request.getAbout(), CommunitySettings.ABOUT_CHARS_MAX);
    checkLine("contact", request.getContact(), CommunitySettings.LINE_CHARS_MAX);
    List<String> rules = request.getRules().getTextsList();
    if (rules.size() > CommunitySettings.RULES_MAX) {
      throw new InvalidInput(
          "rules",
          ErrorReason.TOO_MANY_ITEMS,
          "{size} rules are too many: the limit is {limit}",
          rules.size(),
          CommunitySettings.RULES_MAX);
    }
    for (String rule : rules) {
      checkLine("rules.texts", rule, CommunitySettings.LINE_CHARS_MAX);
    }
  }

  private static void checkLine(String field, String text, int charsMax) {
    InputRules.checkChars(field, text, charsMax);
    InputRules.checkOneLine(field, text);
  }

  CommunitySettings applyTo(CommunitySettings present) {
    return new CommunitySettings(
        request.getReaders() == Who.WHO_UNSPECIFIED
            ? present.closed()
            : request.getReaders() == Who.MEMBERS,
        switch (request.getJoiners()) {
          case EVERYBODY -> Joiners.ANYBODY;
          case APPROVED -> Joiners.APPROVED;
          case INVITED -> Joiners.INVITED;
          default -> present.joiners();
        },
        request.hasName() ? request.getName() : present.name(),
        request.hasAbout() ? request.getAbout() : present.about(),
        request.hasRules() ? request.getRules().getTextsList() : present.rules(),
        request.hasContact() ? request.getContact() : present.contact(),
        request.hasOnlyStaffCreateGroups()
            ? request.getOnlyStaffCreateGroups()
            : present.onlyStaffCreateGroups(),
        request.hasOnlyStaffStartPosts()
            ? request.getOnlyStaffStartPosts()
            : present.onlyStaffStartPosts(),
        request.hasStaffNeedSecondFactor()
            ? request.getStaffNeedSecondFactor()
            : present.staffNeedSecondFactor(),
        request.hasMessages()
            ? CommunitySettings.Messages.valueOf(request.getMessages().name())
            : present.messages(),
        request.hasCalendarsOff() ? request.getCalendarsOff() : present.calendarsOff());
  }
}
