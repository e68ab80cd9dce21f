package parley.client.v1;

import java.util.List;
import parley.client.v1.Community.Joiners;
import parley.client.v1.Community.Readers;
import parley.proto.v1.Community.Who;
import parley.proto.v1.UpdateCommunityRequest;

/**
 * Names the settings that {@link Community#update} changes. All others stay as they are. Immutable.
 */
public final class SettingsChange {

  /** Changes nothing. Begin with this one. */
  public static final SettingsChange NONE = new SettingsChange(UpdateCommunityRequest.newBuilder());

  private final UpdateCommunityRequest request;

  private SettingsChange(UpdateCommunityRequest.Builder request) {
    this.request = request.build();
  }

  /** Also closes or opens the community. Closing locks out all users without a password. */
  public SettingsChange withReaders(Readers readers) {
    return new SettingsChange(request.toBuilder().setReaders(Who.valueOf(readers.name())));
  }

  /** Also decides who may join. */
  public SettingsChange withJoiners(Joiners joiners) {
    return new SettingsChange(request.toBuilder().setJoiners(Who.valueOf(joiners.name())));
  }

  /** Also replaces the name, with up to 200 characters. */
  public SettingsChange withName(String name) {
    return new SettingsChange(request.toBuilder().setName(name));
  }

  /** Also replaces the description, with up to 2,000 characters. */
  public SettingsChange withAbout(String about) {
    return new SettingsChange(request.toBuilder().setAbout(about));
  }

  /**
   * Also replaces all rules, with up to 30 of 500 characters each. Earlier actions name rules by
   * their numbers. So to give up a rule, put an empty text in its place.
   */
  public SettingsChange withRules(List<String> rules) {
    return new SettingsChange(
        request.toBuilder().setRules(UpdateCommunityRequest.Rules.newBuilder().addAllTexts(rules)));
  }

  /** Also replaces how people reach the administrators, with up to 500 characters. */
  public SettingsChange withContact(String contact) {
    return new SettingsChange(request.toBuilder().setContact(contact));
  }

  /** Also decides whether creating a group needs staff or an administrator. */
  public SettingsChange withOnlyStaffCreateGroups(boolean onlyStaff) {
    return new SettingsChange(request.toBuilder().setOnlyStaffCreateGroups(onlyStaff));
  }

  /** Also decides the same for posts outside groups. Everybody can still reply. */
  public SettingsChange withOnlyStaffStartPosts(boolean onlyStaff) {
    return new SettingsChange(request.toBuilder().setOnlyStaffStartPosts(onlyStaff));
  }

  /**
   * Also decides whether administrators and staff need a second factor or single sign-on. An
   * administrator who has neither can't turn this on.
   */
  public SettingsChange withStaffNeedSecondFactor(boolean isRequired) {
    return new SettingsChange(request.toBuilder().setStaffNeedSecondFactor(isRequired));
  }

  /** Also decides which conversations accept messages. Old messages stay readable. */
  public SettingsChange withMessages(Community.MessageRule rule) {
    return new SettingsChange(
        request.toBuilder().setMessages(parley.proto.v1.Community.Messages.valueOf(rule.name())));
  }

  /** Also turns members' calendar addresses off, or on again. */
  public SettingsChange withCalendarsOff(boolean areOff) {
    return new SettingsChange(request.toBuilder().setCalendarsOff(areOff));
  }

  UpdateCommunityRequest request() {
    return request;
  }
}
