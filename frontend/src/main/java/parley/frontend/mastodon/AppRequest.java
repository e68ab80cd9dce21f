package parley.frontend.mastodon;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.gson.JsonArray;
import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.rpc.ResourceInfo;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.frontend.web.Request;
import parley.frontend.web.WebSettings;
import parley.proto.v1.BatchGetUsersRequest;
import parley.proto.v1.Cluster;
import parley.proto.v1.Community;
import parley.proto.v1.GetClusterRequest;
import parley.proto.v1.GetCommunityRequest;
import parley.proto.v1.GetPostRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/**
 * A request of an app, and the user in whose name it acts. On the connection's thread only.
 *
 * <p>Apps send the same request as a query, as a form or in JSON. They leave a field out, or send
 * it empty or as null. The methods of this class treat all of these alike. Only {@link #field}
 * tells an empty text, which erases the old one, from none.
 *
 * @param user the user whose token the app has sent; each call that needs the token checks it.
 *     Empty if there is none
 */
record AppRequest(Request http, WebSettings settings, StatusRenderer renderer, String user) {
  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
  private static final Pattern ID = Pattern.compile("[1-9]\\d{0,17}");
  private static final Pattern NAME = Pattern.compile("[\\w.-]+");

  /** The name of a field of an object in a list. */
  private static final Pattern IN_LIST =
      Pattern.compile("(?<list>.+)\\[(?<position>\\d*)]\\[(?<field>\\w+)]");

  /** The texts that mean false in Mastodon, in small letters. Any other text means true. */
  private static final Set<String> FALSE = Set.of("0", "f", "false", "off");

  /** The limit of {@code parley.v1} for users in one call. */
  private static final int USERS_MAX = 1_000;

  private static final String BEARER = "bearer ";

  static AppRequest of(Request http, WebSettings settings, StatusRenderer renderer) {
    return new AppRequest(http, settings, renderer, bearer(http).map(AppRequest::user).orElse(""));
  }

  /** Returns the same request with another token. */
  AppRequest with(String token) {
    return new AppRequest(
        http.withAuthorization("Bearer " + token), settings, renderer, user(token));
  }

  private static Optional<String> bearer(Request http) {
    return http.authorization()
        .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
        .map(header -> header.substring(BEARER.length()).strip());
  }

  /** Returns the user's name, with which a token begins. */
  private static String user(String token) {
    return token.substring(0, Math.max(0, token.lastIndexOf('.')));
  }

  /** Returns the app that has sent its own token; empty if the token is a user's, or missing. */
  Optional<App> app() {
    return bearer(http).filter(token -> user(token).isEmpty()).flatMap(App::find);
  }

  /** Returns the user in whose name the app acts. Refuses an app without a user's token. */
  String self() {
    if (user.isEmpty()) {
      throw Status.UNAUTHENTICATED.withDescription("sign in to do this").asRuntimeException();
    }
    return user;
  }

  /**
   * Returns the user for whom public posts are shown. Returns nobody if no user can have the name.
   */
  String viewer() {
    return mayBeName(user) ? user : "";
  }

  /** Returns whether the call failed because the token's user was removed. */
  boolean isFromNobody(Throwable notFound) {
    return detail(notFound, ResourceInfo.class)
        .filter(missing -> missing.getResourceName().equals(user))
        .isPresent();
  }

  /** Returns a detail of an error of {@code parley.v1}. */
  static <T extends Message> Optional<T> detail(Throwable why, Class<T> kind) {
    try {
      for (Any detail : StatusProto.fromThrowable(why).getDetailsList()) {
        if (detail.is(kind)) {
          return Optional.of(detail.unpack(kind));
        }
      }
      return Optional.empty();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("this frontend's own errors cannot be read", e);
    }
  }

  /** Creates the error for a feature that Parley lacks. Apps show its text. */
  static RuntimeException impossible(String why) {
    return Status.INVALID_ARGUMENT.withDescription(why).asRuntimeException();
  }

  static RuntimeException notFound(String why) {
    return Status.NOT_FOUND.withDescription(why).asRuntimeException();
  }

  /** Returns the first user. Throws {@link #notFound} with this reason if there is none. */
  static User first(List<User> found, String why) {
    return found.stream().findFirst().orElseThrow(() -> notFound(why));
  }

  /** Makes the reason for an error a sentence, because apps and pages show it alone. */
  static String sentence(String reason) {
    String begun = reason.substring(0, 1).toUpperCase(Locale.ROOT) + reason.substring(1);
    return begun.endsWith(".") ? begun : begun + ".";
  }

  Entities entities() {
    return new Entities(http.origin(), Map.of());
  }

  Entities entities(List<User> users) {
    return new Entities(http.origin(), Maps.uniqueIndex(users, User::getName));
  }

  /**
   * Returns a text that the app has sent; empty if it has sent none, or null.
   *
   * @throws io.grpc.StatusRuntimeException if the field has a NUL, which no app can show
   */
  Optional<String> field(String name) {
    return http.value(name).map(value -> checked(name, value));
  }

  private static String checked(String name, String value) {
    if (value.indexOf('\0') >= 0) {
      throw Status.INVALID_ARGUMENT
          .withDescription(
              "the field %s has the character U+0000, which can't be stored".formatted(name))
          .asRuntimeException();
    }
    return value;
  }

  String value(String name) {
    return field(name).orElse("");
  }

  /**
   * Returns whether a user can have this name. {@code parley.v1} refuses questions for other names.
   */
  boolean mayBeName(String name) {
    return NAME.matcher(name).matches() && name.length() <= settings.nameBytesMax();
  }

  /** Returns all values of a list, without empty ones. Some programs end its name with brackets. */
  List<String> all(String name) {
    return Stream.of(name, name + "[]")
        .flatMap(each -> http.values(each).stream())
        .filter(each -> !each.isBlank())
        .toList();
  }

  /** Returns whether the app has sent a list, even an empty one. */
  boolean hasList(String name) {
    return Stream.of(name, name + "[]").anyMatch(http.values()::containsKey);
  }

  /**
   * Returns the fields of each object in a list. A form may leave out the positions, as in {@code
   * list[][id]}. Each object must then have all fields, because only their order tells them apart.
   */
  Collection<Map<String, String>> objects(String name) {
    Map<String, Map<String, String>> objects = new LinkedHashMap<>();
    Set<Integer> counts = new HashSet<>();
    for (String each : http.values().keySet()) {
      Matcher part = IN_LIST.matcher(each);
      if (part.matches() && part.group("list").equals(name)) {
        List<String> values = http.values(each);
        counts.add(values.size());
        for (int i = 0; i < values.size(); i++) {
          objects
              .computeIfAbsent(part.group("position") + "/" + i, first -> new HashMap<>())
              .put(part.group("field"), checked(each, values.get(i)));
        }
      }
    }
    if (counts.size() > 1) {
      throw impossible("send the same fields for each of the " + name);
    }
    return objects.values();
  }

  /** Returns whether the app has sent anything in a field, which may be a list or an object. */
  boolean has(String name) {
    return http.values().entrySet().stream()
        .filter(each -> each.getKey().equals(name) || each.getKey().startsWith(name + "["))
        .flatMap(each -> each.getValue().stream())
        .anyMatch(value -> !value.isBlank());
  }

  /**
   * Returns a whole number.
   *
   * @param otherwise the answer if the field is absent or empty
   */
  long number(String name, long otherwise) {
    String value = value(name).strip();
    if (value.isEmpty()) {
      return otherwise;
    }
    if (!NUMBER.matcher(value).matches()) {
      throw impossible("%s must be a number, not %s".formatted(name, value));
    }
    return Long.parseLong(value);
  }

  /** Returns whether the app wants something that is off by default. */
  boolean flag(String name) {
    return flag(name, false);
  }

  /**
   * Returns whether the app wants something.
   *
   * @param otherwise the answer if the field is absent or empty
   */
  boolean flag(String name, boolean otherwise) {
    String value = value(name).strip().toLowerCase(Locale.ROOT);
    return value.isEmpty() ? otherwise : !FALSE.contains(value);
  }

  /** Returns the ids in a list, without those that nothing can have. */
  List<Long> ids(String name) {
    return all(name).stream().filter(id -> ID.matcher(id).matches()).map(Long::valueOf).toList();
  }

  /** Returns the id in the path. */
  long id() {
    return id(http.part("id"));
  }

  /** Reads an id. For any other text, the error says that nothing has this id. */
  static long id(String id) {
    if (!ID.matcher(id).matches()) {
      throw notFound("nothing has the id " + id);
    }
    return Long.parseLong(id);
  }

  /** Calls {@code parley.v1}: see {@link Request#call}. */
  <Q, R> CompletionStage<R> call(MethodDescriptor<Q, R> method, Q question) {
    return http.call(method, question);
  }

  /** Reads what the caller may know of the hosts, and of the numbers of users and posts. */
  CompletionStage<Cluster> cluster() {
    return call(ParleyGrpc.getGetClusterMethod(), GetClusterRequest.getDefaultInstance());
  }

  /** Reads what the caller may know of the community. */
  CompletionStage<Community> community() {
    return community("");
  }

  /**
   * Does the same, and looks at a link.
   *
   * @param invitation the code of the link; empty for none
   */
  CompletionStage<Community> community(String invitation) {
    return call(
        ParleyGrpc.getGetCommunityMethod(),
        GetCommunityRequest.newBuilder().setInvitation(invitation).build());
  }

  static boolean isClosed(Community community) {
    return community.getReaders() == Community.Who.MEMBERS;
  }

  /** Reads users, with all that apps show of them. Leaves out removed ones. */
  CompletionStage<List<User>> users(BatchGetUsersRequest.Builder which) {
    return call(ParleyGrpc.getBatchGetUsersMethod(), which.setWithLastPosts(true).build())
        .thenApply(reply -> reply.getUsersList());
  }

  /**
   * Reads only the name of the user whose id is in the path, which takes one call to a replica
   * less.
   */
  CompletionStage<String> nameInPath() {
    return call(
            ParleyGrpc.getBatchGetUsersMethod(),
            BatchGetUsersRequest.newBuilder().addIds(id()).build())
        .thenApply(found -> first(found.getUsersList(), "no user has the id " + id()).getName());
  }

  /** Reads the user whose id is in the path. */
  CompletionStage<User> accountInPath() {
    return accountInPath("");
  }

  /** Reads the same user as another one sees it. */
  CompletionStage<User> accountInPath(String viewer) {
    return account(id(), viewer);
  }

  /** Reads the user with an id, as another one sees it. */
  CompletionStage<User> account(long id, String viewer) {
    return users(BatchGetUsersRequest.newBuilder().addIds(id).setViewer(viewer))
        .thenApply(found -> first(found, "no user has the id " + id));
  }

  /** Reads a post as the app's user sees it. The index may be that of a boost. */
  CompletionStage<Post> post(long index) {
    return call(
        ParleyGrpc.getGetPostMethod(),
        GetPostRequest.newBuilder().setIndex(index).setViewer(viewer()).build());
  }

  /** Reads a post; the list is empty if it does not exist. */
  CompletionStage<List<Post>> findPost(long index) {
    return post(index)
        .thenApply(List::of)
        .exceptionallyCompose(
            why ->
                Status.fromThrowable(why).getCode() == Status.Code.NOT_FOUND
                    ? CompletableFuture.completedStage(List.of())
                    : CompletableFuture.failedStage(why));
  }

  /** Converts posts for apps. Leaves out posts whose authors were removed meanwhile. */
  CompletionStage<JsonArray> statuses(List<Post> posts) {
    return naming(Entities.names(posts)).thenApply(entities -> entities.statuses(posts));
  }

  /** Reads users by name, to show posts and notifications that mention them. */
  CompletionStage<Entities> naming(Stream<String> names) {
    CompletionStage<Map<String, User>> all = CompletableFuture.completedStage(new HashMap<>());
    for (List<String> some : Lists.partition(names.distinct().toList(), USERS_MAX)) {
      all =
          all.thenCombine(
              users(BatchGetUsersRequest.newBuilder().addAllNames(some)),
              (byName, users) -> {
                users.forEach(each -> byName.put(each.getName(), each));
                return byName;
              });
    }
    return all.thenApply(byName -> new Entities(http.origin(), byName));
  }
}
