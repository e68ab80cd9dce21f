package parley.frontend.v1.pages;

import java.util.List;
import java.util.function.Consumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.PublicProfile;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ReaderQuestions;
import parley.frontend.replicas.ReplicaCallback;
import parley.frontend.v1.pictures.PictureMethods;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Standing;
import parley.proto.v1.User;

/** Reads users as a caller may see them, and encodes them. Owned by the loop. */
public final class Profiles {
  private final FrontendServices services;
  private final ReadBarrier readings;

  public Profiles(FrontendServices services, ReadBarrier readings) {
    this.services = services;
    this.readings = readings;
  }

  /**
   * Replies with a user, once this frontend is up to date.
   *
   * @param viewer the user who asks, or empty
   */
  public void reply(UnaryCall<?, User> call, NamedUser user, String viewer) {
    Consumer<List<User>> then = found -> replyWithFirst(call, user, found);
    readings.whenCurrent(call, () -> read(call, List.of(user.name()), List.of(), viewer, then));
  }

  /** Replies with the user whom this call has created. Its caller has no token yet to read with. */
  public void replyWithNew(UnaryCall<?, User> call, NamedUser user) {
    ReplicaCallback<List<PublicProfile>> then =
        call.callback(found -> replyWithFirst(call, user, encode(found)));
    ReaderQuestions host = services.replicas().as(Reader.HOST);
    readings.whenCurrent(
        call,
        () ->
            host.profiles(
                List.of(user.name()), List.of(), "", services.timeline().appliedIndex(), then));
  }

  private static void replyWithFirst(UnaryCall<?, User> call, NamedUser user, List<User> found) {
    if (found.isEmpty()) {
      CallError.noUser(user).end(call);
    } else {
      call.reply(found.get(0));
    }
  }

  /**
   * Reads users as of the newest index that this frontend has applied. Leaves out users who do not
   * exist.
   *
   * @param viewer the user who asks, or empty
   */
  public void read(
      UnaryCall<?, ?> call,
      List<String> names,
      List<Integer> ids,
      String viewer,
      Consumer<List<User>> then) {
    if (names.isEmpty() && ids.isEmpty()) {
      then.accept(List.of());
      return;
    }
    long asOf = services.timeline().appliedIndex();
    Consumer<List<PublicProfile>> answer = profiles -> encode(call, viewer, profiles, then);
    services.replicas().as(call.reader()).profiles(names, ids, viewer, asOf, call.callback(answer));
  }

  /** Encodes users. Only the viewer may learn whom the viewer has muted or blocks. */
  public void encode(
      UnaryCall<?, ?> call,
      String viewer,
      List<PublicProfile> profiles,
      Consumer<List<User>> then) {
    List<User> users = encode(profiles);
    if (profiles.stream().noneMatch(user -> user.mutedByViewer() || user.blockedByViewer())) {
      then.accept(users);
      return;
    }
    Viewer.find(
        services,
        call,
        viewer,
        found -> then.accept(found.mayActAs() ? users : withoutSecrets(users)));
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

  static User encode(PublicProfile publicProfile) {
    User.Builder user =
        User.newBuilder()
            .setName(publicProfile.name())
            .setDisplayName(publicProfile.own().displayName())
            .setAbout(publicProfile.own().about())
            .setId(publicProfile.id() + 1)
            .setHasPassword(publicProfile.hasPassword())
            .setFollowerCount(publicProfile.followers())
            .setFolloweeCount(publicProfile.followees())
            .setFollowedByViewer(publicProfile.followedByViewer())
            .setFollowsViewer(publicProfile.followsViewer())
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
    if (publicProfile.lastPostMs() != 0) {
      user.setLastPostTime(PostMapping.time(publicProfile.lastPostMs()));
    }
    if (publicProfile.createdMs() != 0) {
      user.setCreateTime(PostMapping.time(publicProfile.createdMs()));
    }
    return user.build();
  }
}
