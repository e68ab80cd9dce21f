package parley.frontend.v1.pages;

import java.util.List;
import parley.frontend.replicas.PublicProfile;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pictures.PictureMethods;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.log.ProfileDetails;
import parley.log.Standing;
import parley.proto.v1.User;

/** Reads users as a caller may see them, and encodes them. */
public final class Profiles {
  private Profiles() {}

  /** Reads the current state of a user, for a viewer if any. */
  public static User current(Call call, NamedUser user, String viewer) {
    call.sync();
    return read(call, List.of(user.name()), List.of(), viewer).stream()
        .findFirst()
        .orElseThrow(() -> CallError.noUser(user));
  }

  /** Reads the user whom this call has created. Its caller has no token yet to read with. */
  public static User created(Call call, NamedUser user) {
    call.sync();
    return encode(
        call.profile(Reader.HOST, user.name(), "").orElseThrow(() -> CallError.noUser(user)));
  }

  /** Reads those users who exist for the caller, for a viewer if any. */
  public static List<User> read(Call call, List<String> names, List<Integer> ids, String viewer) {
    return encodeFor(call, viewer, call.profiles(call.reader(), names, ids, viewer));
  }

  /** Encodes users. Only the viewer may learn whom the viewer has muted or blocks. */
  public static List<User> encodeFor(Call call, String viewer, List<PublicProfile> profiles) {
    boolean hasSecrets =
        profiles.stream().anyMatch(user -> user.mutedByViewer() || user.blockedByViewer());
    List<User> users = encode(profiles);
    return hasSecrets && !Viewer.find(call, viewer).mayActAs() ? withoutSecrets(users) : users;
  }

  private static List<User> withoutSecrets(List<User> users) {
    return users.stream()
        .map(
            user ->
                user.toBuilder()
                    .clearMutedByViewer()
                    .clearMuteEndTime()
                    .clearBlockedByViewer()
                    .build())
        .toList();
  }

  /** Encodes users for a caller who may learn all that the profiles have. */
  public static List<User> encode(List<PublicProfile> profiles) {
    return profiles.stream().map(Profiles::encode).toList();
  }

  /** Does the same for one user. */
  public static User encode(PublicProfile publicProfile) {
    User.Builder user =
        User.newBuilder()
            .setName(publicProfile.name())
            .setDisplayName(publicProfile.own().displayName())
            .setAbout(publicProfile.own().about())
            .setId(publicProfile.id() + 1)
            .setHasPassword(publicProfile.isProtected())
            .setSingleSignOn(publicProfile.singleSignOn())
            .setHasSecondFactor(publicProfile.hasSecondFactor())
            .setStaff(publicProfile.staff())
            .setFollowerCount(publicProfile.followers())
            .setFolloweeCount(publicProfile.followees())
            .setFollowedByViewer(publicProfile.followedByViewer())
            .setFollowsViewer(publicProfile.followsViewer())
            .setLocked(publicProfile.lock().locked())
            .setRequestedByViewer(publicProfile.lock().requestedByViewer())
            .setRequestsViewer(publicProfile.lock().requestsViewer())
            .setFollowRequestCount(publicProfile.lock().requests())
            .addAllGroups(publicProfile.groups())
            .setMembershipEnded(publicProfile.membershipEnded())
            .setMutedByViewer(publicProfile.mutedByViewer())
            .setBlockedByViewer(publicProfile.blockedByViewer())
            .setJoinReason(publicProfile.joinReason());
    if (publicProfile.standing() != Standing.MEMBER) {
      user.setStanding(Standings.encode(publicProfile.standing()));
    }
    publicProfile.posts().ifPresent(user::setPostCount);
    if (publicProfile.mutedUntilMs() != 0) {
      user.setMuteEndTime(PostMapping.time(publicProfile.mutedUntilMs()));
    }
    if (!publicProfile.own().picture().isNone()) {
      user.setPicture(PictureMethods.encode(publicProfile.own().picture()));
    }
    ProfileDetails details = publicProfile.own().details();
    if (!details.header().isNone()) {
      user.setHeader(PictureMethods.encode(details.header()));
    }
    details
        .fields()
        .forEach(field -> user.addFieldsBuilder().setName(field.name()).setValue(field.value()));
    if (publicProfile.lastPostMs() != 0) {
      user.setLastPostTime(PostMapping.time(publicProfile.lastPostMs()));
    }
    if (publicProfile.createdMs() != 0) {
      user.setCreateTime(PostMapping.time(publicProfile.createdMs()));
    }
    return user.build();
  }
}
