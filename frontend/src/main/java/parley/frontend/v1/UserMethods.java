package parley.frontend.v1;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PublicProfile;
import parley.frontend.replicas.ReaderQuestions;
import parley.frontend.replicas.UserPage;
import parley.frontend.v1.pictures.PictureMethods;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.log.Picture;
import parley.log.PostingKind;
import parley.proto.v1.BatchGetUsersRequest;
import parley.proto.v1.BatchGetUsersResponse;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.DeleteUserRequest;
import parley.proto.v1.DeleteUserResponse;
import parley.proto.v1.GetUserRequest;
import parley.proto.v1.ListUsersRequest;
import parley.proto.v1.ListUsersResponse;
import parley.proto.v1.UpdateUserRequest;
import parley.proto.v1.User;

/** Answers calls that create, show, change and delete users. Owned by the loop. */
final class UserMethods {
  private final FrontendServices services;
  private final ReadBarrier readings;
  private final Pages pages;
  private final UploadedPictures pictures;
  private final Passwords passwords;

  UserMethods(
      FrontendServices services,
      ReadBarrier readings,
      Pages pages,
      UploadedPictures pictures,
      Passwords passwords) {
    this.services = services;
    this.readings = readings;
    this.pages = pages;
    this.pictures = pictures;
    this.passwords = passwords;
  }

  void create(UnaryCall<?, User> call, CreateUserRequest request) throws InvalidInput {
    String name = request.getName();
    services.rules().checkName("name", name);
    services.rules().checkProfile(request.getDisplayName(), request.getAbout());
    Passwords.check("password", request.getPassword(), services.access().ownNamesOnly());
    Command.Profile profile = new Command.Profile(request.getDisplayName(), request.getAbout());
    if (services.full().getAsBoolean()) {
      services
          .access()
          .find(
              name,
              call::isPending,
              privateAccount -> CallError.userExists(new NamedUser("name", name)).end(call),
              () -> call.fail(FrontendServices.NO_ROOM));
      return;
    }
    passwords.hash(
        call,
        request.getPassword(),
        hash -> create(call, new Command.CreateUser(name, profile, hash, 0)));
  }

  private void create(UnaryCall<?, User> call, Command.CreateUser command) {
    NamedUser user = new NamedUser("name", command.name());
    services.submit(
        call,
        List.of(command),
        (done, outcome, index) -> {
          switch (outcome) {
            case DONE -> reply(call, user, "");
            case USER_REMOVED -> CallError.nameOfRemovedUser(user).end(call);
            case NAME_TOO_SIMILAR -> CallError.nameTooSimilar(user).end(call);
            default -> CallError.userExists(user).end(call);
          }
        });
  }

  void update(UnaryCall<?, User> call, UpdateUserRequest request) throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "name", request.getName());
    services.rules().checkProfile(request.getDisplayName(), request.getAbout());
    InputRules.checkIndexIfAny("picture", request.getPicture());
    Consumer<Picture> found =
        picture ->
            update(
                call,
                user,
                new Command.Profile(request.getDisplayName(), request.getAbout(), picture));
    readings.whenCurrent(call, () -> findPicture(call, user, request, found));
  }

  /**
   * Finds the picture for the new profile. The command replaces the whole profile, so it must
   * include a picture that should stay.
   *
   * <p>A missing user is no error here, because the log reports it. Monitors take that answer as
   * proof of a commit ({@code ClusterProbe}).
   */
  private void findPicture(
      UnaryCall<?, User> call, NamedUser user, UpdateUserRequest request, Consumer<Picture> then) {
    if (request.getPicture() != 0) {
      pictures.findUsable(
          call, user, "picture", List.of(request.getPicture()), found -> then.accept(found.get(0)));
    } else if (request.hasPicture() || !services.hasPictures()) {
      then.accept(Picture.NONE);
    } else {
      pictures.readProfile(call, user, profile -> then.accept(profile.picture()));
    }
  }

  private void update(UnaryCall<?, User> call, NamedUser user, Command.Profile profile) {
    services.submit(
        call,
        List.of(new Command.SetProfile(user.name(), profile)),
        (done, outcome, index) -> {
          switch (outcome) {
            case DONE -> reply(call, user, "");
            case NOT_PROVEN -> CallError.mayNotActAs(call.caller(), user.name()).end(call);
            default -> CallError.noUser(user).end(call);
          }
        });
  }

  void delete(UnaryCall<?, DeleteUserResponse> call, DeleteUserRequest request)
      throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "name", request.getName());
    services.submit(
        call,
        List.of(new Command.RemoveUser(user.name())),
        (done, outcome, index) -> {
          switch (outcome) {
            case DONE -> call.reply(DeleteUserResponse.getDefaultInstance());
            case NOT_PROVEN -> CallError.mayNotActAs(call.caller(), user.name()).end(call);
            default -> CallError.noUser(user).end(call);
          }
        });
  }

  void get(UnaryCall<?, User> call, GetUserRequest request) throws InvalidInput {
    services.rules().checkAsked("name", request.getName());
    Viewer.check(services.rules(), request.getViewer());
    reply(call, new NamedUser("name", request.getName()), request.getViewer());
  }

  private void reply(UnaryCall<?, User> call, NamedUser user, String viewer) {
    Consumer<List<User>> then =
        found -> {
          if (found.isEmpty()) {
            CallError.noUser(user).end(call);
          } else {
            call.reply(found.get(0));
          }
        };
    readings.whenCurrent(call, () -> read(call, List.of(user.name()), List.of(), viewer, then));
  }

  void batchGet(UnaryCall<?, BatchGetUsersResponse> call, BatchGetUsersRequest request)
      throws InvalidInput {
    int count = request.getNamesCount() + request.getIdsCount();
    if (count > PageSize.MAX) {
      throw new InvalidInput(
          "names",
          "%d users are too many: the limit is %d per call".formatted(count, PageSize.MAX));
    }
    for (String name : request.getNamesList()) {
      services.rules().checkAsked("names", name);
    }
    List<Integer> ids = new ArrayList<>(request.getIdsCount());
    for (long id : request.getIdsList()) {
      if (id < 1) {
        throw new InvalidInput("ids", "there is no user with the id %d".formatted(id));
      }
      // Ids begin with 1 in this interface, and with 0 inside.
      if (id <= Integer.MAX_VALUE) {
        ids.add((int) (id - 1));
      }
    }
    Viewer.check(services.rules(), request.getViewer());
    Consumer<List<User>> reply =
        users -> call.reply(BatchGetUsersResponse.newBuilder().addAllUsers(users).build());
    Consumer<List<User>> then =
        request.getWithLastPosts() ? users -> readLastPosts(call, users, reply) : reply;
    readings.whenCurrent(
        call, () -> read(call, request.getNamesList(), ids, request.getViewer(), then));
  }

  /** Adds the time of the newest post to each user. */
  private void readLastPosts(UnaryCall<?, ?> call, List<User> users, Consumer<List<User>> then) {
    if (users.isEmpty() || !services.hasConversations()) {
      then.accept(users);
      return;
    }
    Lookup newest = new Lookup(services.timeline().appliedIndex());
    users.forEach(user -> newest.list(PostingKind.POSTS.key(user.getId() - 1)));
    Consumer<Lookup.Found> answer = found -> then.accept(withLastPosts(users, found));
    services.replicas().as(call.reader()).lookup(newest, call.callback(answer));
  }

  private static List<User> withLastPosts(List<User> users, Lookup.Found found) {
    return Streams.zip(
            users.stream(),
            found.lists().stream(),
            (user, posts) -> withLastPost(user, posts, found.commands()))
        .toList();
  }

  private static User withLastPost(User user, List<Long> newest, Map<Long, Command> commands) {
    long timeMs =
        newest.stream()
            .map(commands::get)
            .filter(Objects::nonNull)
            .mapToLong(Command::timeMs)
            .sum();
    return timeMs == 0 ? user : user.toBuilder().setLastPostTime(PostMapping.time(timeMs)).build();
  }

  void list(UnaryCall<?, ListUsersResponse> call, ListUsersRequest request) throws InvalidInput {
    int size = PageSize.of(request.getPageSize());
    services.rules().checkLabel("query", request.getQuery());
    Viewer.check(services.rules(), request.getViewer());
    pages.whenResumed(
        call,
        ResumeToken.USERS,
        request.getPageToken(),
        from -> readPage(call, request, from, size));
  }

  private void readPage(
      UnaryCall<?, ListUsersResponse> call, ListUsersRequest request, long from, int size) {
    long asOf = services.timeline().appliedIndex();
    String viewer = request.getViewer();
    Consumer<UserPage> answer =
        found -> {
          String next = pages.next(ResumeToken.USERS, found, asOf);
          ListUsersResponse.Builder page = ListUsersResponse.newBuilder().setNextPageToken(next);
          encode(
              call, viewer, found.profiles(), users -> call.reply(page.addAllUsers(users).build()));
        };
    ReaderQuestions questions = services.replicas().as(call.reader());
    questions.usersWith(request.getQuery(), viewer, asOf, from, size, call.callback(answer));
  }

  /**
   * Reads users as of the newest index that this frontend has applied. Leaves out users who do not
   * exist.
   *
   * @param viewer the user who asks, or empty
   */
  void read(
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

  /** Encodes users. Only the viewer may learn whom the viewer has muted. */
  private void encode(
      UnaryCall<?, ?> call,
      String viewer,
      List<PublicProfile> profiles,
      Consumer<List<User>> then) {
    List<User> users = encode(profiles);
    if (profiles.stream().noneMatch(PublicProfile::mutedByViewer)) {
      then.accept(users);
      return;
    }
    Viewer.find(
        services,
        call,
        viewer,
        found -> then.accept(found.mayActAs() ? users : withoutMutes(users)));
  }

  private static List<User> withoutMutes(List<User> users) {
    return users.stream()
        .map(user -> user.toBuilder().clearMutedByViewer().clearMuteEndTime().build())
        .toList();
  }

  static List<User> encode(List<PublicProfile> profiles) {
    return profiles.stream().map(UserMethods::encode).toList();
  }

  private static User encode(PublicProfile publicProfile) {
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
            .setMutedByViewer(publicProfile.mutedByViewer());
    publicProfile.posts().ifPresent(user::setPostCount);
    if (publicProfile.mutedUntilMs() != 0) {
      user.setMuteEndTime(PostMapping.time(publicProfile.mutedUntilMs()));
    }
    if (!publicProfile.own().picture().isNone()) {
      user.setPicture(PictureMethods.encode(publicProfile.own().picture()));
    }
    if (publicProfile.createdMs() != 0) {
      user.setCreateTime(PostMapping.time(publicProfile.createdMs()));
    }
    return user.build();
  }
}
