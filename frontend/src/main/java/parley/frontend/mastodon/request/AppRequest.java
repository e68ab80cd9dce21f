package parley.frontend.mastodon.request;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.rpc.ResourceInfo;
import io.grpc.MethodDescriptor;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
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
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.frontend.error.ApiError;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Language;
import parley.frontend.mastodon.entities.AccountEntities;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.entities.StatusRenderer;
import parley.frontend.oauth.App;
import parley.frontend.web.BlockingHandlers;
import parley.frontend.web.Request;
import parley.frontend.web.WebSettings;
import parley.proto.v1.BatchGetPostsRequest;
import parley.proto.v1.BatchGetPostsResponse;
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
 * A request of an app, and the user in whose name it acts. Methods that call {@code parley.v1}
 * block. Streams and timeline pages run on the connection's thread, and use the methods that end in
 * {@code Async}.
 *
 * <p>Apps send the same request as a query, as a form or in JSON. They leave a field out, or send
 * it empty or as null. The methods of this class treat all of these alike. Only {@link #field}
 * tells an empty text, which erases the old one, from none.
 *
 * @param user the user whose token the app has sent; each call that needs the token checks it.
 *     Empty if there is none
 * @param waiter empty for a handler on the connection's thread
 */
public record AppRequest(
    Request http,
    WebSettings settings,
    StatusRenderer renderer,
    String user,
    Optional<BlockingHandlers.Waiter> waiter) {
  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
  private static final Pattern ID = Pattern.compile("[1-9]\\d{0,17}");
  private static final Pattern NAME = Pattern.compile("[\\w.-]+");

  /**
   * Ice Cubes rejects a whole page of posts if one matches a filter with the action "blur". Apple's
   * HTTP client begins the User-Agent with the app's name.
   */
  private static final Pattern ICE_CUBES = Pattern.compile("Ice(%20| )?Cubes");

  /** The name of a field of an object in a list. */
  private static final Pattern IN_LIST =
      Pattern.compile("(?<list>.+)\\[(?<position>\\d*)]\\[(?<field>\\w+)]");

  /** The texts that mean false in Mastodon, in small letters. Any other text means true. */
  private static final Set<String> FALSE = Set.of("0", "f", "false", "off");

  /** The limit of {@code parley.v1} for users in one call. */
  private static final int USERS_MAX = 1_000;

  private static final String BEARER = "bearer ";

  /** Creates a request for a handler on the connection's thread, which must not block. */
  static AppRequest of(Request http, WebSettings settings, StatusRenderer renderer) {
    return new AppRequest(
        http, settings, renderer, bearer(http).map(AppRequest::user).orElse(""), Optional.empty());
  }

  /** Returns the same request for a handler that may block. */
  AppRequest blocking(BlockingHandlers.Waiter own) {
    return new AppRequest(http, settings, renderer, user, Optional.of(own));
  }

  /** Returns the same request with another token. */
  public AppRequest with(String token) {
    return new AppRequest(
        http.withAuthorization("Bearer " + token), settings, renderer, user(token), waiter);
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
  public Optional<App> app() {
    return bearer(http).filter(token -> user(token).isEmpty()).flatMap(App::find);
  }

  /** Returns the user in whose name the app acts. Refuses an app without a user's token. */
  public String self() {
    if (user.isEmpty()) {
      throw AppErrors.unauthenticated("sign in to do this");
    }
    return user;
  }

  /**
   * Returns the user for whom public posts are shown. Returns nobody if no user can have the name.
   */
  public String viewer() {
    return mayBeName(user) ? user : "";
  }

  /** Returns whether the call failed because the token's user was removed. */
  public boolean isFromNobody(Throwable notFound) {
    return ApiError.detail(notFound, ResourceInfo.class)
        .filter(missing -> missing.getResourceName().equals(user))
        .isPresent();
  }

  /**
   * Returns the first user. Throws {@link AppErrors#notFound} with this reason if there is none.
   */
  public static User first(List<User> found, String why) {
    return found.stream().findFirst().orElseThrow(() -> AppErrors.notFound(why));
  }

  public Language language() {
    return http.language();
  }

  public GroupLookup groups() {
    return new GroupLookup(this);
  }

  /** Returns whether the app accepts the filter action "blur". */
  public boolean knowsBlur() {
    return !ICE_CUBES.matcher(http.header("user-agent").orElse("")).lookingAt();
  }

  public Entities entities() {
    return new Entities(http.origin(), Map.of(), knowsBlur(), renderer);
  }

  public Entities entities(List<User> users) {
    Map<String, User> byName = new HashMap<>();
    users.forEach(each -> byName.put(each.getName(), each));
    return new Entities(http.origin(), byName, knowsBlur(), renderer);
  }

  /**
   * Returns a text that the app has sent; empty if it has sent none, or null.
   *
   * @throws io.grpc.StatusRuntimeException if the field has a NUL, which no app can show
   */
  public Optional<String> field(String name) {
    return http.value(name).map(value -> AppErrors.requireNoNul(name, value));
  }

  public String value(String name) {
    return field(name).orElse("");
  }

  /**
   * Returns whether a user can have this name. {@code parley.v1} refuses questions for other names.
   */
  public boolean mayBeName(String name) {
    return NAME.matcher(name).matches() && name.length() <= settings.nameBytesMax();
  }

  /** Returns all values of a list, without empty ones. Some programs end its name with brackets. */
  public List<String> all(String name) {
    return Stream.of(name, name + "[]")
        .flatMap(each -> http.values(each).stream())
        .filter(each -> !each.isBlank())
        .toList();
  }

  /** Returns whether the app has sent a list, even an empty one. */
  public boolean hasList(String name) {
    return Stream.of(name, name + "[]").anyMatch(http.values()::containsKey);
  }

  /**
   * Returns the fields of each object in a list. A form may leave out the positions, as in {@code
   * list[][id]}. Each object must then have all fields, because only their order tells them apart.
   */
  public Collection<Map<String, String>> objects(String name) {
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
              .put(part.group("field"), AppErrors.requireNoNul(each, values.get(i)));
        }
      }
    }
    if (counts.size() > 1) {
      throw AppErrors.impossible("send the same fields for each of the " + name);
    }
    return objects.values();
  }

  /**
   * Does the same for objects whose fields may differ. In a body without positions, a repeated
   * field begins the next object, as in Mastodon.
   */
  public Collection<Map<String, String>> unevenObjects(String name) {
    Deque<Map<String, String>> objects = new ArrayDeque<>();
    for (Map.Entry<String, String> each : http.bodyFields()) {
      Matcher part = IN_LIST.matcher(each.getKey());
      if (each.getKey().startsWith(name + "[]") && part.matches()) {
        if (objects.isEmpty() || objects.getLast().containsKey(part.group("field"))) {
          objects.add(new HashMap<>());
        }
        objects.getLast().put(part.group("field"), each.getValue());
      }
    }
    return objects.isEmpty() ? objects(name) : objects;
  }

  /** Returns whether the app has sent a field, even empty or as null. */
  public boolean names(String name) {
    return field(name).isPresent()
        || (http.header("content-type").orElse("").startsWith("application/json")
            && http.json().has(name));
  }

  /** Returns whether the app has sent anything in a field, which may be a list or an object. */
  public boolean has(String name) {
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
  public long number(String name, long otherwise) {
    String value = value(name).strip();
    if (value.isEmpty()) {
      return otherwise;
    }
    if (!NUMBER.matcher(value).matches()) {
      throw AppErrors.impossible("%s must be a number, not %s".formatted(name, value));
    }
    return Long.parseLong(value);
  }

  /** Does the same for a number that may be negative. */
  public long signedNumber(String name, long otherwise) {
    String value = value(name).strip();
    return value.startsWith("-") && NUMBER.matcher(value.substring(1)).matches()
        ? Long.parseLong(value)
        : number(name, otherwise);
  }

  /** Returns whether the app wants something that is off by default. */
  public boolean flag(String name) {
    return flag(name, false);
  }

  /**
   * Returns whether the app wants something.
   *
   * @param otherwise the answer if the field is absent or empty
   */
  public boolean flag(String name, boolean otherwise) {
    return isTrue(value(name), otherwise);
  }

  public static boolean isTrue(String sent, boolean otherwise) {
    String value = sent.strip().toLowerCase(Locale.ROOT);
    return value.isEmpty() ? otherwise : !FALSE.contains(value);
  }

  /** Returns the ids in a list, without those that nothing can have. */
  public List<Long> ids(String name) {
    return all(name).stream().filter(id -> ID.matcher(id).matches()).map(Long::valueOf).toList();
  }

  /** Returns the id in the path. */
  public long id() {
    return id(http.part("id"));
  }

  /** Reads an id. For any other text, the error says that nothing has this id. */
  public static long id(String id) {
    if (!ID.matcher(id).matches()) {
      throw AppErrors.notFound("nothing has the id " + id);
    }
    return Long.parseLong(id);
  }

  /** Starts an asynchronous step on the connection's thread, and blocks until it ends. */
  public <T> T await(Supplier<CompletionStage<T>> step) {
    return waiter
        .orElseThrow(
            () ->
                new IllegalStateException(
                    http.path() + " has no thread that may block: use Routes.add"))
        .await(step);
  }

  /**
   * Calls {@code parley.v1} with the app's token, and blocks until it answers.
   *
   * @throws io.grpc.StatusRuntimeException if the call fails, or the app has left
   */
  public <Q, R> R call(MethodDescriptor<Q, R> method, Q question) {
    return await(() -> callAsync(method, question));
  }

  public <Q, R> CompletionStage<R> callAsync(MethodDescriptor<Q, R> method, Q question) {
    return http.call(method, question);
  }

  /** Reads what the caller may know of the hosts, and of the numbers of users and posts. */
  public Cluster cluster() {
    return call(ParleyGrpc.getGetClusterMethod(), GetClusterRequest.getDefaultInstance());
  }

  /** Reads what the caller may know of the community. */
  public Community community() {
    return community("");
  }

  /**
   * Does the same, and looks at a link.
   *
   * @param invitation the code of the link; empty for none
   */
  public Community community(String invitation) {
    return call(
        ParleyGrpc.getGetCommunityMethod(),
        GetCommunityRequest.newBuilder().setInvitation(invitation).build());
  }

  public static boolean isClosed(Community community) {
    return community.getReaders() == Community.Who.MEMBERS;
  }

  /** Reads users, with all that apps show of them. Leaves out removed ones. */
  public List<User> users(BatchGetUsersRequest.Builder which) {
    return await(() -> usersAsync(which));
  }

  /** Does the same without blocking. */
  public CompletionStage<List<User>> usersAsync(BatchGetUsersRequest.Builder which) {
    return callAsync(ParleyGrpc.getBatchGetUsersMethod(), which.setWithLastPosts(true).build())
        .thenApply(reply -> reply.getUsersList());
  }

  /** Reads the user with a name; the list is empty if there is none. */
  public List<User> findUser(String name) {
    return mayBeName(name) ? users(BatchGetUsersRequest.newBuilder().addNames(name)) : List.of();
  }

  /** Does the same, but also finds a group: see {@link AccountEntities#asUser}. */
  public List<User> findAccount(String name) {
    List<User> user = findUser(name);
    return user.isEmpty()
        ? groups().named(name).map(AccountEntities::asUser).stream().toList()
        : user;
  }

  /** Reads the user whose id is in the path. */
  public User accountInPath() {
    return accountInPath("");
  }

  /** Reads the same user as another one sees it. */
  public User accountInPath(String viewer) {
    return first(
        users(BatchGetUsersRequest.newBuilder().addIds(id()).setViewer(viewer)),
        "no user has the id " + id());
  }

  /** Reads a user as another one sees it. A user whom a block hides has only the id. */
  public User accountOrPlaceholder(long id, String viewer) {
    return Iterables.getFirst(
        users(BatchGetUsersRequest.newBuilder().addIds(id).setViewer(viewer)),
        User.newBuilder().setId(id).build());
  }

  /** Reads a post as the app's user sees it. The index may be that of a boost. */
  public Post post(long index) {
    return call(
        ParleyGrpc.getGetPostMethod(),
        GetPostRequest.newBuilder().setIndex(index).setViewer(viewer()).build());
  }

  /** Reads up to 100 posts with their users, and leaves out those that do not exist. */
  public CompletionStage<BatchGetPostsResponse> findPostsAsync(List<Long> indexes) {
    return callAsync(
        ParleyGrpc.getBatchGetPostsMethod(),
        BatchGetPostsRequest.newBuilder()
            .addAllIndexes(indexes)
            .setViewer(viewer())
            .setWithUsers(true)
            .build());
  }

  /** Does the same, and blocks. */
  public List<Post> findPosts(List<Long> indexes) {
    return await(() -> findPostsAsync(indexes)).getPostsList();
  }

  /** Does the same, and converts them for apps. */
  public List<JsonText> findStatuses(List<Long> indexes) {
    BatchGetPostsResponse found = await(() -> findPostsAsync(indexes));
    return statuses(found.getPostsList(), found.getUsersList());
  }

  /**
   * Converts posts for apps. Leaves out posts whose authors were removed meanwhile.
   *
   * @param known the users who came with the posts
   */
  public List<JsonText> statuses(List<Post> posts, List<User> known) {
    Entities entities = entities(known);
    if (!missing(Entities.names(posts), entities).isEmpty()) {
      entities = await(() -> namingAsync(Entities.names(posts), known));
    }
    return entities.statuses(posts);
  }

  /** Reads users by name, to show posts and notifications that mention them. */
  public Entities naming(Stream<String> names) {
    return await(() -> namingAsync(names));
  }

  public CompletionStage<Entities> namingAsync(Stream<String> names) {
    return namingAsync(names, List.of());
  }

  /** Does the same, but reads only those who are not known yet. */
  public CompletionStage<Entities> namingAsync(Stream<String> names, List<User> known) {
    CompletionStage<List<User>> all = CompletableFuture.completedStage(known);
    for (List<String> some : Lists.partition(missing(names, entities(known)), USERS_MAX)) {
      all =
          all.thenCombine(
              usersAsync(BatchGetUsersRequest.newBuilder().addAllNames(some)),
              (earlier, read) -> Stream.concat(earlier.stream(), read.stream()).toList());
    }
    return all.thenApply(this::entities);
  }

  private static List<String> missing(Stream<String> names, Entities entities) {
    return names.filter(name -> !entities.users().containsKey(name)).distinct().toList();
  }
}
