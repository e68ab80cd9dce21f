package parley.frontend.mastodon.streams;

import com.google.common.primitives.Longs;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import parley.frontend.error.AppErrors;
import parley.frontend.error.Bugs;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.entities.MessageEntities;
import parley.frontend.mastodon.entities.NotificationEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.GroupLookup;
import parley.frontend.mastodon.request.NotificationLookup;
import parley.frontend.mastodon.streams.StreamRoutes.AllNotices;
import parley.frontend.web.Response;
import parley.log.TokenScope;
import parley.proto.v1.BatchGetPostsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Range;
import parley.proto.v1.Talk;
import parley.proto.v1.TalkMessage;
import parley.proto.v1.WatchHomeTimelineRequest;
import parley.proto.v1.WatchHomeTimelineResponse;

/**
 * Sends an app posts, messages and notifications as they come, as server-sent events or as messages
 * of a web socket. One object for each connection, on its thread only.
 *
 * <p>{@code parley.v1} streams home timelines, but not the public one. So this class asks for new
 * public posts whenever the home timeline sends a message. It sends one at least every 5 s. A slow
 * client gets fewer such messages, and so fewer public posts, too. The home timeline also tells of
 * deleted and edited posts, of messages, and when there are new notifications or announcements,
 * which this class reads.
 *
 * <p>Each read has the app's token. All streams of a connection end with its home timeline, and so
 * when its user is out.
 */
final class LiveTimelines {
  private static final String HOME = "user";
  private static final String TALKS = "direct";
  private static final String LIST = "list";
  private static final String ONLY_NOTIFICATIONS = "user:notification";
  private static final List<String> NOTIFICATIONS = List.of(HOME, ONLY_NOTIFICATIONS);

  /** These streams stay silent, because Parley lacks them. */
  private static final List<String> SILENT = List.of("public:remote", "public:remote:media");

  /** Apps show a stream in each column, and have not more columns. */
  private static final int PUBLIC_STREAMS_MAX = 20;

  /** Leaves room for lists that were deleted without an unsubscribe. */
  private static final int LIST_STREAMS_MAX = 100;

  /** Apps load further ones themselves when the user looks. */
  private static final int NOTIFICATIONS_AT_ONCE = 5;

  private static final String TYPE = "text/event-stream";

  private final AppRequest request;
  private final SharedStatuses statuses;
  private final AllNotices allNotices;
  private final AnnouncementStream announcements;

  /** The streams to which the app has subscribed, without public ones. */
  private final Set<String> streams = new HashSet<>();

  /** The public streams to which the app has subscribed, by {@link #name}. */
  private final Map<List<String>, PublicStream> publicStreams = new LinkedHashMap<>();

  /** The lists to which the app has subscribed, by id. */
  private final Map<String, ListStream> lists = new LinkedHashMap<>();

  /** Null until the answer has begun. */
  private Response.Outlet client;

  /** The index of the newest notification. */
  private long newestNotification;

  /** The app needs no notification up to this index. */
  private long knownNotification;

  private boolean readingNotifications;
  private boolean hasAllNotices;

  private LiveTimelines(AppRequest request, SharedStatuses statuses, AllNotices allNotices) {
    this.request = request;
    this.statuses = statuses;
    this.allNotices = allNotices;
    this.announcements = new AnnouncementStream(request);
  }

  /**
   * Opens a live answer. A web socket can subscribe to other streams later.
   *
   * @param stream Mastodon's name for it. If it is empty, a web socket has no stream yet, and any
   *     other client gets the home timeline
   */
  static CompletionStage<Response> open(
      AppRequest request, SharedStatuses statuses, AllNotices allNotices, String stream) {
    LiveTimelines live = new LiveTimelines(request, statuses, allNotices);
    request.self();
    boolean subscribesLater = stream.isEmpty() && request.http().opensSocket();
    request.http().withScope(subscribesLater ? TokenScope.ANY : scopeOf(stream));
    if (stream.equals(LIST)) {
      return live.subscribeToList(request.form().value(LIST)).thenCompose(list -> live.start());
    } else if (!stream.isEmpty()) {
      live.subscribe(stream, request.form().value("tag"));
    } else if (!subscribesLater) {
      live.subscribe(HOME, "");
    }
    return live.start();
  }

  private static TokenScope scopeOf(String stream) {
    return stream.equals(ONLY_NOTIFICATIONS)
        ? TokenScope.READ_NOTIFICATIONS
        : TokenScope.READ_STATUSES;
  }

  /** The gate knows only a connection's first stream. Call this after the answer has begun. */
  private boolean allows(TokenScope scope) {
    return request.http().rights().allows(scope);
  }

  private CompletionStage<Response> start() {
    // Only the first event comes before the answer begins, so none meets unread announcements.
    return NotificationLookup.withMessagesIfAllowed(this::watch)
        .thenCompose(events -> announcements.open().thenApply(done -> events))
        .thenApply(events -> Response.live(TYPE, client -> begin(events, client)));
  }

  private CompletionStage<Response> watch(boolean withMessages) {
    return request.http().stream(
        ParleyGrpc.getWatchHomeTimelineMethod(),
        WatchHomeTimelineRequest.newBuilder()
            .setUser(request.self())
            .setWithStartIndex(true)
            .setWithBoosts(true)
            .setFewerReplies(true)
            .setFewerNotices(true)
            .setWithOwn(true)
            .setWithLists(true)
            .setWithHiddenGroups(true)
            .setWithInbox(true)
            .addAllKnownKinds(NotificationLookup.KNOWN_KINDS)
            .setWithFilters(true)
            .setWithEditedPosts(true)
            .setWithAnnouncements(true)
            .setWithMessages(withMessages)
            .build(),
        TYPE,
        this::onEvent);
  }

  private void startAfter(long index) {
    newestNotification = index;
    knownNotification = index;
    publicStreams.values().forEach(stream -> stream.startAfter(index));
  }

  private void begin(Response events, Response.Outlet outlet) {
    client = outlet;
    client.onText(this::reply);
    tellPublic();
    events.live().accept(client);
  }

  /**
   * Subscribes to a stream.
   *
   * @throws StatusRuntimeException if there is no such stream
   */
  private void subscribe(String stream, String tag) {
    if (PublicStream.has(stream)) {
      if (publicStreams.size() == PUBLIC_STREAMS_MAX) {
        throw AppErrors.impossible(
            "this connection has %d public streams already".formatted(PUBLIC_STREAMS_MAX));
      }
      publicStreams.computeIfAbsent(
          name(stream, tag), name -> new PublicStream(request, stream, tag));
      if (!hasAllNotices) {
        hasAllNotices = true;
        allNotices.require(request.self(), request.http().ended());
      }
    } else if (SILENT.contains(stream) || NOTIFICATIONS.contains(stream) || stream.equals(TALKS)) {
      streams.add(stream);
    } else {
      throw AppErrors.impossible(
          "there is no live stream '%s', only '%s', '%s', 'list', 'public' and 'hashtag'"
              .formatted(stream, HOME, TALKS));
    }
  }

  /**
   * Subscribes at once, so that no post is missed, and takes that back unless the list is found.
   */
  private CompletionStage<?> subscribeToList(String id) {
    if (lists.size() == LIST_STREAMS_MAX) {
      return CompletableFuture.failedStage(
          AppErrors.impossible(
              "this connection has %d list streams already".formatted(LIST_STREAMS_MAX)));
    }
    ListStream stream = new ListStream();
    if (lists.putIfAbsent(id, stream) != null) {
      return CompletableFuture.completedStage(null);
    }
    return stream
        .open(request, id)
        .whenComplete((list, why) -> {
          if (why != null) {
            lists.remove(id, stream);
          }
        });
  }

  private void tellIfRefused(Throwable why) {
    if (why != null) {
      client.add(
          Json.object(
                  "error",
                  Status.fromThrowable(why).getDescription(),
                  "status",
                  Response.refusal(why).status())
              .toString());
    }
  }

  /** Returns how messages name the stream. */
  private static List<String> name(String stream, String tag) {
    return tag.isEmpty() ? List.of(stream) : List.of(stream, tag);
  }

  /** Handles a message of the app. Returns an error for it, or an empty text. */
  private String reply(String message) {
    JsonObject wish = new JsonObject();
    try {
      if (JsonParser.parseString(message) instanceof JsonObject object) {
        wish = object;
      }
    } catch (JsonParseException e) {
      // The app gets the same answer as for an object without these fields.
    }
    String stream = text(wish, "stream");
    String tag = text(wish, "tag");
    switch (text(wish, "type")) {
      case "subscribe" -> {
        if (!allows(scopeOf(stream))) {
          String problem = "this stream needs the scope " + scopeOf(stream).word();
          return Json.object("error", problem, "status", 403).toString();
        }
        if (stream.equals(LIST)) {
          subscribeToList(text(wish, LIST)).whenComplete((list, why) -> tellIfRefused(why));
          return "";
        }
        try {
          subscribe(stream, tag);
        } catch (StatusRuntimeException e) {
          return error(e.getStatus().getDescription());
        }
        tellPublic();
        return "";
      }
      case "unsubscribe" -> {
        streams.remove(stream);
        if (stream.equals(LIST)) {
          lists.remove(text(wish, LIST));
        }
        publicStreams.remove(name(stream, tag));
        return "";
      }
      default -> {
        return error("a message is {\"type\":\"subscribe\",\"stream\":\"%s\"}".formatted(HOME));
      }
    }
  }

  private static String text(JsonObject wish, String field) {
    return wish.get(field) instanceof JsonPrimitive text ? text.getAsString() : "";
  }

  private static String error(String problem) {
    return Json.object("error", problem, "status", 400).toString();
  }

  private CompletionStage<String> onEvent(WatchHomeTimelineResponse event) {
    if (event.hasStartIndex()) {
      startAfter(event.getStartIndex());
    }
    return announcements
        .onEvent(event, (name, payload) -> tellEach(name, payload, List.of(HOME)))
        .thenCompose(done -> tellPublicRemoval(event.getRemoved().getIndex()))
        .thenCompose(done -> onHomeEvent(event));
  }

  /** Sends a deletion to the public streams that may have had the post; 0 for none. */
  private CompletionStage<?> tellPublicRemoval(long index) {
    if (index == 0 || client == null) {
      return CompletableFuture.completedStage(null);
    }
    return CompletableFuture.allOf(
        publicStreams.entrySet().stream()
            .map(each ->
                each.getValue()
                    .ifItMayHaveHad(
                        index, () -> tell("delete", new JsonPrimitive(index), each.getKey())))
            .toArray(CompletableFuture<?>[]::new));
  }

  /**
   * Converts an event for the app's home timeline. Returns an empty text if Mastodon has no such
   * event, or if the app does not want it.
   */
  private CompletionStage<String> onHomeEvent(WatchHomeTimelineResponse event) {
    tellPublic();
    newestNotification =
        Longs.max(
            newestNotification, event.getInbox().getNewestIndex(), event.getAnnouncementIndex());
    tellNotifications();
    if (event.hasMessage() && client != null) {
      return tellMessage(event.getMessage()).thenApply(done -> "");
    }
    if ((event.hasEdited() || event.hasAmended()) && client != null) {
      return tellEdit(event).thenApply(done -> "");
    }
    long removed = event.getRemoved().getIndex();
    if (removed != 0 && client != null) {
      listsWith(removed).forEach(id -> tell("delete", new JsonPrimitive(removed), name(LIST, id)));
    }
    if (event.getFiltersChanged() && streams.contains(HOME)) {
      // Mastodon sends no payload, but an event stream drops an event without data.
      return CompletableFuture.completedStage(text("filters_changed", "{}", List.of(HOME)));
    }
    if (event.hasPost()) {
      return tellPost(event);
    }
    return CompletableFuture.completedStage(
        removed == 0 || !streams.contains(HOME)
            ? ""
            : text("delete", Long.toString(removed), List.of(HOME)));
  }

  /** Sends a post to its lists, and returns the event for the home timeline, if any. */
  private CompletionStage<String> tellPost(WatchHomeTimelineResponse event) {
    boolean isHome = streams.contains(HOME) && !event.getOnlyInLists();
    long group = event.getPost().getGroupId();
    List<String> itsLists = group == 0 ? event.getListsList() : List.of(GroupLookup.listId(group));
    itsLists.stream().filter(lists::containsKey).forEach(id -> lists.get(id).add(event.getPost()));
    if (!isHome && Collections.disjoint(lists.keySet(), itsLists)) {
      return CompletableFuture.completedStage("");
    }
    return render(event.getPost())
        .thenApply(status -> {
          for (String id : itsLists) {
            if (status.isPresent() && lists.containsKey(id)) {
              client.add(text("update", status.get(), name(LIST, id)));
            }
          }
          return isHome && status.isPresent() ? text("update", status.get(), List.of(HOME)) : "";
        });
  }

  /**
   * Reads a boosted poll again, because a stream has no results, and the user may have voted long
   * ago. Reads a quote again, because each reader sees the quoted post by their own rights.
   */
  private CompletionStage<Optional<String>> render(Post post) {
    if (!(post.hasBoost() && post.hasPoll()) && (post.getQuoteOf() == 0 || post.hasQuote())) {
      return statuses.json(request, post);
    }
    return request
        .read()
        .findPostsAsync(List.of(Entities.index(post)))
        .thenApply(BatchGetPostsResponse::getPostsList)
        .thenCompose(one ->
            one.isEmpty()
                ? CompletableFuture.completedStage(Optional.empty())
                : statuses.json(request, one.get(0)));
  }

  /**
   * Sends a message as a conversation and as a notification. It reads no list for this, because a
   * list has only the newest message of a talk.
   */
  private CompletionStage<?> tellMessage(TalkMessage message) {
    if (message.getKind() == TalkMessage.Kind.DELETED) {
      tellEach("delete", new JsonPrimitive(message.getIndex()), List.of(HOME, TALKS));
    }
    if (message.getKind() != TalkMessage.Kind.TEXT || streams.isEmpty()) {
      return CompletableFuture.completedStage(null);
    }
    String self = request.self();
    Talk talk = MessageEntities.talkAfter(message, self);
    return request
        .read()
        .namingAsync(MessageEntities.names(message))
        .thenAccept(entities -> {
          tellEach("conversation", entities.messages().conversation(talk, self), List.of(TALKS));
          new NotificationEntities(
                  entities, NotificationEntities.ofMessage(message, self), Map.of())
              .list()
              .forEach(each -> tellEach("notification", each, notified()));
        });
  }

  /** Sends an edited post to the streams that may have brought it. */
  private CompletionStage<?> tellEdit(WatchHomeTimelineResponse event) {
    if (!event.hasEditedPost()
        || (!streams.contains(HOME) && publicStreams.isEmpty() && lists.isEmpty())) {
      return CompletableFuture.completedStage(null);
    }
    return render(event.getEditedPost())
        .thenAccept(found ->
            found.ifPresent(status ->
                streamsWith(event.getEditedPost(), event.getFollowsAuthor())
                    .forEach(name -> client.add(text("status.update", status, name)))));
  }

  /**
   * Returns the names of the streams that may have brought a post. A boost can bring any post home.
   * But users must not come across an unlisted one that does not concern them.
   */
  private Stream<List<String>> streamsWith(Post post, boolean followsAuthor) {
    String self = request.self();
    boolean mayBeHome =
        !post.getUnlisted()
            || followsAuthor
            || Entities.names(List.of(post)).anyMatch(self::equals);
    Stream<List<String>> own =
        Stream.concat(
            Stream.of(HOME).filter(streams::contains).map(List::of),
            listsWith(post.getIndex())
                .filter(id -> mayBeInList(post, id))
                .map(id -> name(LIST, id)));
    return Stream.concat(
        mayBeHome ? own : Stream.empty(),
        publicStreams.keySet().stream().filter(name -> publicStreams.get(name).takeEdit(post)));
  }

  /** Returns the ids of the lists that may have had a post. */
  private Stream<String> listsWith(long index) {
    return lists.keySet().stream().filter(id -> lists.get(id).mayHave(index));
  }

  private static boolean mayBeInList(Post post, String id) {
    return post.getGroupId() == 0
        ? !GroupLookup.isListId(id)
        : id.equals(GroupLookup.listId(post.getGroupId()));
  }

  /** Reads and sends new public posts. */
  private void tellPublic() {
    if (client != null) {
      publicStreams.forEach((name, stream) ->
          stream.read(
              post -> {
                if (publicStreams.containsKey(name)) {
                  tell("update", post, name);
                }
              },
              this::endIfBug));
    }
  }

  /** The next event repeats a failed read, and would meet the same bug again. */
  private void endIfBug(Throwable why) {
    if (Bugs.maybeReport("A live stream", why)) {
      client.end();
    }
  }

  /** Returns the streams that may bring notifications to this token. */
  private List<String> notified() {
    return allows(TokenScope.READ_NOTIFICATIONS) ? NOTIFICATIONS : List.of();
  }

  /** Reads and sends new notifications. */
  private void tellNotifications() {
    if (Collections.disjoint(streams, notified())) {
      knownNotification = newestNotification;
    }
    if (client == null || readingNotifications || newestNotification <= knownNotification) {
      return;
    }
    readingNotifications = true;
    long newest = newestNotification;
    Range range = Range.newBuilder().setAfter(knownNotification).setBefore(newest + 1).build();
    NotificationLookup.readWithoutMessagesAsync(request, range, NOTIFICATIONS_AT_ONCE)
        .thenCompose(found ->
            NotificationLookup.entitiesAsync(
                request, found.getNotificationsList(), found.getUsersList()))
        .thenApply(NotificationEntities::list)
        .thenAccept(found -> {
          knownNotification = newest;
          for (int i = found.size() - 1; i >= 0; i--) {
            tellEach("notification", found.get(i), NOTIFICATIONS);
          }
        })
        .whenComplete((done, why) -> {
          readingNotifications = false;
          if (why == null) {
            tellNotifications(); // further ones may have come meanwhile
          } else {
            endIfBug(why);
          }
        });
  }

  /**
   * Sends an event to those of some streams to which the app has subscribed.
   *
   * @param data a JSON value, as a tree or rendered
   */
  private void tellEach(String event, Object data, List<String> some) {
    some.stream().filter(streams::contains).forEach(stream -> tell(event, data, List.of(stream)));
  }

  private void tell(String event, Object data, List<String> name) {
    client.add(text(event, data.toString(), name));
  }

  private String text(String event, String data, List<String> name) {
    return request.http().opensSocket()
        ? Json.object("stream", name, "event", event, "payload", data).toString()
        : "event: " + event + "\ndata: " + data + "\n\n";
  }
}
