package parley.frontend.v1.pages;

import java.util.List;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pictures.PictureMethods;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.log.Picture;
import parley.log.ProfileDetails;
import parley.log.Standing;
import parley.proto.store.Profile;
import parley.proto.store.ProfilesRequest;
import parley.proto.v1.User;

/** Reads users as a caller may see them, and encodes them. */
public final class Profiles {
  private Profiles() {}

  /** Reads the current state of a user, for a viewer if any. */
  public static User current(Call call, NamedUser user, String viewer) {
    call.sync();
    return read(call, ProfilesRequest.newBuilder().addNames(user.name()), viewer).stream()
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
  public static List<User> read(Call call, ProfilesRequest.Builder which, String viewer) {
    return encodeFor(call, viewer, call.ask(Queries.profiles(which.setViewer(viewer))));
  }

  /** Encodes users. Only the viewer may learn whom the viewer has muted or blocks. */
  public static List<User> encodeFor(Call call, String viewer, List<Profile> profiles) {
    boolean hasSecrets =
        profiles.stream().anyMatch(user -> user.getMutedByViewer() || user.getBlockedByViewer());
    List<User> users = encode(profiles);
    return hasSecrets && !Viewer.find(call, viewer).mayActAs() ? withoutSecrets(users) : users;
  }

  private static List<User> withoutSecrets(List<User> users) {
    return users.stream()
        .map(user ->
            user.toBuilder()
                .clearMutedByViewer()
                .clearMuteEndTime()
                .clearMuteKeepsNotifications()
                .clearBlockedByViewer()
                .build())
        .toList();
  }

  /** Encodes users for a caller who may learn all that the profiles have. */
  public static List<User> encode(List<Profile> profiles) {
    return profiles.stream().map(Profiles::encode).toList();
  }

  /** Does the same for one user. */
  public static User encode(Profile profile) {
    User.Builder user =
        User.newBuilder()
            .setName(profile.getName())
            .setDisplayName(profile.getDisplayName())
            .setAbout(profile.getAbout())
            .setId(profile.getId() + 1)
            .setHasPassword(profile.getHasPassword())
            .setSingleSignOn(profile.getSingleSignOn())
            .setHasSecondFactor(profile.getHasSecondFactor())
            .setWorkingLinks(profile.getWorkingLinks())
            .setStaff(profile.getStaff())
            .setFollowerCount(profile.getFollowers())
            .setFolloweeCount(profile.getFollowees())
            .setFollowedByViewer(profile.getFollowedByViewer())
            .setFollowsViewer(profile.getFollowsViewer())
            .setLocked(profile.getLocked())
            .setRequestedByViewer(profile.getRequestedByViewer())
            .setRequestsViewer(profile.getRequestsViewer())
            .setFollowRequestCount(profile.getFollowRequests())
            .addAllGroups(profile.getGroupsList())
            .setMembershipEnded(profile.getMembershipEnded())
            .setDeletionPending(profile.getDeletionPending())
            .setWasMember(profile.getWasMember())
            .setMutedByViewer(profile.getMutedByViewer())
            .setMuteKeepsNotifications(profile.getMutedByViewer() && profile.getNotificationsKept())
            .setBlockedByViewer(profile.getBlockedByViewer())
            .setJoinReason(profile.getJoinReason());
    if (Standing.of(profile.getStandingValue()) != Standing.MEMBER) {
      user.setStanding(Standings.encode(Standing.of(profile.getStandingValue())));
    }
    user.setPostCount(profile.getPosts());
    PostMapping.timeIfAny(profile.getMutedUntilMs()).ifPresent(user::setMuteEndTime);
    if (profile.hasPicture()) {
      user.setPicture(PictureMethods.encode(Picture.of(profile.getPicture())));
    }
    ProfileDetails details = ProfileDetails.decode(profile.getDetails());
    if (!details.header().isNone()) {
      user.setHeader(PictureMethods.encode(details.header()));
    }
    details
        .fields()
        .forEach(field -> user.addFieldsBuilder().setName(field.name()).setValue(field.value()));
    PostMapping.timeIfAny(profile.getLastPostMs()).ifPresent(user::setLastPostTime);
    PostMapping.timeIfAny(profile.getCreatedMs()).ifPresent(user::setCreateTime);
    return user.build();
  }
}
