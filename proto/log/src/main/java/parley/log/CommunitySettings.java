package parley.log;

import java.util.List;
import parley.proto.store.SetCommunity;

/**
 * The switches of a community, and what it says about itself. Each text may be empty.
 *
 * @param closed whether only members read
 * @param rules numbered from 1. A rule that was given up is empty, and keeps its number
 * @param contact how people reach the administrators
 * @param onlyStaffCreateGroups whether creating a group needs staff or an administrator
 * @param onlyStaffStartPosts the same for a post outside groups that is no reply
 * @param staffNeedSecondFactor whether administrators and staff need a second factor
 * @param messages see {@link WriteRule#allowsTalk}
 * @param calendarsOff whether calendar addresses serve no events
 */
public record CommunitySettings(
    boolean closed,
    Joiners joiners,
    String name,
    String about,
    List<String> rules,
    String contact,
    boolean onlyStaffCreateGroups,
    boolean onlyStaffStartPosts,
    boolean staffNeedSecondFactor,
    Messages messages,
    boolean calendarsOff) {

  /** The settings until somebody changes them: everybody reads, and anybody joins. */
  public static final CommunitySettings OPEN =
      new CommunitySettings(false, Joiners.ANYBODY, "", "", List.of(), "");

  /** The longest name, in characters. */
  public static final int NAME_CHARS_MAX = MarkedField.named("SetCommunity", "name").maxLength();

  /** The longest text about the community. */
  public static final int ABOUT_CHARS_MAX = MarkedField.named("SetCommunity", "about").maxLength();

  /** The longest rule, and the longest contact. */
  public static final int LINE_CHARS_MAX = MarkedField.named("SetCommunity", "rules").maxLength();

  /** The most rules. */
  public static final int RULES_MAX = MarkedField.named("SetCommunity", "rules").maxCount();

  /** Who becomes a member. The order is that of the numbers on the wire, from 0. */
  public enum Joiners {
    /** Everybody who signs up. */
    ANYBODY,
    /** People with a link, and those whom an administrator approves. */
    APPROVED,
    /** Only people with a link. */
    INVITED
  }

  /** Which conversations accept messages. The order is that of the numbers on the wire, from 0. */
  public enum Messages {
    ALLOWED,
    WITH_STAFF,
    OFF
  }

  public CommunitySettings {
    rules = List.copyOf(rules);
  }

  /** Creates settings that reserve nothing for staff. */
  public CommunitySettings(
      boolean closed,
      Joiners joiners,
      String name,
      String about,
      List<String> rules,
      String contact) {
    this(
        closed, joiners, name, about, rules, contact, false, false, false, Messages.ALLOWED, false);
  }

  /** Returns whether not everybody may read, or not everybody may join. */
  public boolean isRestricted() {
    return closed || joiners != Joiners.ANYBODY;
  }

  /** Returns the same settings with other readers and joiners. */
  public CommunitySettings with(boolean isClosed, Joiners others) {
    return new CommunitySettings(
        isClosed,
        others,
        name,
        about,
        rules,
        contact,
        onlyStaffCreateGroups,
        onlyStaffStartPosts,
        staffNeedSecondFactor,
        messages,
        calendarsOff);
  }

  /** Returns the text of the rule with this number; empty if there is none, or no longer. */
  public String rule(int number) {
    return number < 1 || number > rules.size() ? "" : rules.get(number - 1);
  }

  /**
   * Converts the settings to a message between hosts.
   *
   * @param replaces see {@link Command.SetCommunity}
   */
  public SetCommunity message(long replaces) {
    return SetCommunity.newBuilder()
        .setReaders(closed ? SetCommunity.Readers.MEMBERS : SetCommunity.Readers.EVERYBODY)
        .setJoinersValue(joiners.ordinal())
        .setName(name)
        .setAbout(about)
        .addAllRules(rules)
        .setContact(contact)
        .setOnlyStaffCreateGroups(onlyStaffCreateGroups)
        .setOnlyStaffStartPosts(onlyStaffStartPosts)
        .setStaffNeedSecondFactor(staffNeedSecondFactor)
        .setMessagesValue(messages.ordinal())
        .setCalendarsOff(calendarsOff)
        .setReplaces(replaces)
        .build();
  }

  /**
   * Converts a message to settings.
   *
   * @throws MalformedEntries if this release does not know the position of a switch
   */
  public static CommunitySettings of(SetCommunity message) {
    if (message.getReaders() == SetCommunity.Readers.UNRECOGNIZED
        || message.getJoiners() == SetCommunity.Joiners.UNRECOGNIZED
        || message.getMessages() == SetCommunity.Messages.UNRECOGNIZED) {
      throw new MalformedEntries(
          "no community has readers %d, joiners %d and messages %d"
              .formatted(
                  message.getReadersValue(),
                  message.getJoinersValue(),
                  message.getMessagesValue()));
    }
    return new CommunitySettings(
        message.getReaders() == SetCommunity.Readers.MEMBERS,
        Joiners.values()[message.getJoinersValue()],
        message.getName(),
        message.getAbout(),
        message.getRulesList(),
        message.getContact(),
        message.getOnlyStaffCreateGroups(),
        message.getOnlyStaffStartPosts(),
        message.getStaffNeedSecondFactor(),
        Messages.values()[message.getMessagesValue()],
        message.getCalendarsOff());
  }
}
