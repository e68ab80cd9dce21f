package parley.frontend.v1.community;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import parley.log.CommunitySettings;
import parley.proto.v1.Community.Who;
import parley.proto.v1.Deed;
import parley.proto.v1.UpdateCommunityRequest;

/** Describes for the audit log how two versions of the community's settings differ. */
final class SettingsDiff {
  private final CommunitySettings before;
  private final CommunitySettings after;
  private final Deed.Builder deed = Deed.newBuilder();
  private final UpdateCommunityRequest.Builder changes = deed.getChangesBuilder();
  private final List<String> phrases = new ArrayList<>();

  private SettingsDiff(CommunitySettings before, CommunitySettings after) {
    this.before = before;
    this.after = after;
  }

  static Deed.Builder describe(CommunitySettings before, CommunitySettings after) {
    return new SettingsDiff(before, after).describe();
  }

  private Deed.Builder describe() {
    compare(
        SettingsDiff::readers,
        changes::setReaders,
        after.closed() ? "only members read" : "everybody reads");
    compare(
        SettingsDiff::joiners,
        changes::setJoiners,
        switch (after.joiners()) {
          case ANYBODY -> "everybody can join";
          case APPROVED -> "administrators approve new members";
          case INVITED -> "people join by a link";
        });
    compare(
        CommunitySettings::onlyStaffCreateGroups,
        changes::setOnlyStaffCreateGroups,
        who(after.onlyStaffCreateGroups()) + " create groups");
    compare(
        CommunitySettings::onlyStaffStartPosts,
        changes::setOnlyStaffStartPosts,
        who(after.onlyStaffStartPosts()) + " start posts to everyone");
    compare(
        CommunitySettings::staffNeedSecondFactor,
        changes::setStaffNeedSecondFactor,
        "administrators and staff need %s second factor"
            .formatted(after.staffNeedSecondFactor() ? "a" : "no"));
    compare(
        settings -> settings.messages().ordinal(),
        changes::setMessagesValue,
        switch (after.messages()) {
          case WITH_STAFF -> "conversations must include staff";
          case OFF -> "nobody sends messages";
          case ALLOWED -> "all members send messages";
        });
    compare(
        CommunitySettings::calendarsOff,
        changes::setCalendarsOff,
        "calendar addresses are " + (after.calendarsOff() ? "off" : "on"));
    compare(CommunitySettings::name, changes::setName, "the name");
    compare(CommunitySettings::about, changes::setAbout, "the description");
    compare(CommunitySettings::contact, changes::setContact, "the contact");
    IntStream.rangeClosed(1, CommunitySettings.RULES_MAX).forEach(this::compareRule);
    return deed.setAction(Deed.Action.UPDATE_COMMUNITY)
        .setText(text())
        .setReaders(readers(after))
        .setJoiners(joiners(after));
  }

  private <T> void compare(
      Function<CommunitySettings, T> setting, Consumer<T> setChange, String phrase) {
    if (!setting.apply(before).equals(setting.apply(after))) {
      setChange.accept(setting.apply(after));
      phrases.add(phrase);
    }
  }

  private void compareRule(int number) {
    String text = after.rule(number);
    if (!text.equals(before.rule(number))) {
      deed.addChangedRules(number);
      changes.getRulesBuilder().addTexts(text);
      String verb = text.isEmpty() ? "gave up" : "reworded";
      phrases.add((before.rule(number).isEmpty() ? "added" : verb) + " rule " + number);
    }
  }

  private String text() {
    StringBuilder text = new StringBuilder("changed the settings");
    for (int i = 0; i < phrases.size(); i++) {
      String separator = i == phrases.size() - 1 ? ", and " : ", ";
      text.append(i == 0 ? ": " : separator).append(phrases.get(i));
    }
    return text.toString();
  }

  private static String who(boolean onlyStaff) {
    return onlyStaff ? "only staff" : "all members";
  }

  static Who readers(CommunitySettings settings) {
    return settings.closed() ? Who.MEMBERS : Who.EVERYBODY;
  }

  static Who joiners(CommunitySettings settings) {
    return switch (settings.joiners()) {
      case ANYBODY -> Who.EVERYBODY;
      case APPROVED -> Who.APPROVED;
      case INVITED -> Who.INVITED;
    };
  }
}
