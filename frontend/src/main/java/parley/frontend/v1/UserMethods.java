package parley.frontend.v1;

import com.google.common.collect.Streams;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.ReaderQuestions;
import parley.frontend.replicas.UserPage;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Standings;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.log.Picture;
import parley.log.PostingKind;
import parley.log.Standing;
import parley.proto.v1.BatchGetUsersRequest;
import parley.proto.v1.BatchGetUsersResponse;
import parley.proto.v1.DeleteUserRequest;
import parley.proto.v1.DeleteUserResponse;
import parley.proto.v1.GetUserRequest;
import parley.proto.v1.ListUsersRequest;
import parley.proto.v1.ListUsersResponse;
import parley.proto.v1.UpdateUserRequest;
import parley.proto.v1.User;

/** Answers calls that show, change and delete users. Owned by the loop. */
final class UserMethods {
  private static final Status ONLY_CLEAR =
      Status.PERMISSION_DENIED.withDescription(
          "administrators can only clear parts of another user's profile: send each part empty, or"
              + " as it is");

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final Pages pages;
  private final UploadedPictures pictures;
  private final Profiles profiles;

  UserMethods(
      FrontendServices services,
      ReadBarrier readings,
      Pages pages,
      UploadedPictures pictures,
      Profiles profiles) {
    this.services = services;
    this.readings = readings;
    this.pages = pages;
    this.pictures = pictures;
    this.profiles = profiles;
  }

  void update(UnaryCall<?, User> call, UpdateUserRequest request) throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "name", request.getName());
    services.rules().checkProfile(request.getDisplayName(), request.getAbout());
    InputRules.checkIndexIfAny("picture", request.getPicture());
    boolean moderates =
        call.caller().administers()
            && !call.caller().mayActAs(user.name())
            && !user.name().equals(InputRules.CHECK_NAME);
    Runnable update =
        moderates
            ? () -> pictures.readProfile(call, user, present -> clear(call, user, request, present))
            : () ->
                findPicture(call, user, request, picture -> replace(call, user, request, picture));
    readings.whenRuleExists(call, request.getRule(), () -> readings.whenCurrent(call, update));
  }

  /** Lets an administrator clear parts of a profile. All that remains is the user's own. */
  private void clear(
      UnaryCall<?, User> call, NamedUser user, UpdateUserRequest request, Command.Profile present) {
    boolean onlyClears =
        isEmptyOr(present.displayName(), request.getDisplayName())
            && isEmptyOr(present.about(), request.getAbout())
            && (request.getPicture() == 0 || request.getPicture() == present.picture().upload());
    if (onlyClears) {
      boolean clearsPicture = request.hasPicture() && request.getPicture() == 0;
      replace(call, user, request, clearsPicture ? Picture.NONE : present.picture());
    } else {
      call.fail(ONLY_CLEAR);
    }
  }

  private static boolean isEmptyOr(String present, String wanted) {
    return wanted.isEmpty() || wanted.equals(present);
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

  private void replace(
      UnaryCall<?, User> call, NamedUser user, UpdateUserRequest request, Picture picture) {
    Command.Profile profile =
        new Command.Profile(request.getDisplayName(), request.getAbout(), picture);
    submit(
        call,
        user,
        request.getRule(),
        new Command.SetProfile(user.name(), profile),
        () -> profiles.reply(call, user, ""));
  }

  void delete(UnaryCall<?, DeleteUserResponse> call, DeleteUserRequest request)
      throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "name", request.getName());
    int rule = request.getRule();
    Runnable reply = () -> call.reply(DeleteUserResponse.getDefaultInstance());
    readings.whenRuleExists(
        call, rule, () -> submit(call, user, rule, new Command.RemoveUser(user.name()), reply));
  }

  private void submit(
      UnaryCall<?, ?> call, NamedUser user, int rule, Command command, Runnable then) {
    services.submit(
        call,
        rule,
        List.of(command),
        (done, outcome, index) -> {
          switch (outcome) {
            case DONE -> then.run();
            case NOT_PROVEN -> CallError.mayNotActAs(call.caller(), user.name()).end(call);
            case INVALID_USER, USER_REMOVED -> CallError.noUser(user).end(call);
            default -> CallError.unexpected(outcome).end(call);
          }
        });
  }

  void get(UnaryCall<?, User> call, GetUserRequest request) throws InvalidInput {
    services.rules().checkAsked("name", request.getName());
    Viewer.check(services.rules(), request.getViewer());
    profiles.reply(call, new NamedUser("name", request.getName()), request.getViewer());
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
        call, () -> profiles.read(call, request.getNamesList(), ids, request.getViewer(), then));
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
    Optional<Standing> standing = Standings.read(request.getStanding());
    pages.whenResumed(
        call,
        ResumeToken.USERS,
        request.getPageToken(),
        from -> readPage(call, request, standing, from, size));
  }

  private void readPage(
      UnaryCall<?, ListUsersResponse> call,
      ListUsersRequest request,
      Optional<Standing> standing,
      long from,
      int size) {
    if (!standing.map(Standing::isMember).orElse(true) && !call.caller().administers()) {
      CallError.notAdministrator(call.caller()).end(call);
      return;
    }
    long asOf = services.timeline().appliedIndex();
    String viewer = request.getViewer();
    Consumer<UserPage> answer =
        found -> {
          String next = pages.next(ResumeToken.USERS, found, asOf);
          ListUsersResponse.Builder page = ListUsersResponse.newBuilder().setNextPageToken(next);
          profiles.encode(
              call, viewer, found.profiles(), users -> call.reply(page.addAllUsers(users).build()));
        };
    ReaderQuestions questions = services.replicas().as(call.reader());
    if (standing.isPresent()) {
      questions.usersWith(
          standing.get(), request.getQuery(), viewer, asOf, from, size, call.callback(answer));
    } else {
      questions.usersWith(request.getQuery(), viewer, asOf, from, size, call.callback(answer));
    }
  }
}
