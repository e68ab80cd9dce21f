package parley.client.v1;

import io.grpc.Status;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import parley.proto.v1.AddReactionRequest;
import parley.proto.v1.AddReactionResponse;
import parley.proto.v1.DetachQuoteRequest;
import parley.proto.v1.GetPostRequest;
import parley.proto.v1.GetThreadRequest;
import parley.proto.v1.ListHomeTimelineRequest;
import parley.proto.v1.ListMutedRequest;
import parley.proto.v1.ListNotificationsRequest;
import parley.proto.v1.ListPostsRequest;
import parley.proto.v1.ListPublicTimelineRequest;
import parley.proto.v1.ListQuotesRequest;
import parley.proto.v1.ListReactedPostsRequest;
import parley.proto.v1.ListReactorsRequest;
import parley.proto.v1.MarkReadRequest;
import parley.proto.v1.MuteUserRequest;
import parley.proto.v1.MuteUserResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Range;
import parley.proto.v1.RemoveReactionRequest;
import parley.proto.v1.RemoveReactionResponse;
import parley.proto.v1.SearchPostsRequest;
import parley.proto.v1.UnmuteUserRequest;
import parley.proto.v1.UnmuteUserResponse;
import parley.proto.v1.WatchHomeTimelineRequest;

/** Makes the calls about conversations, for one user. */
record GrpcConversations(GrpcParleyClient client, String user) implements Conversations {

  private static final List<String> KNOWN_KINDS =
      Arrays.stream(NotificationDetails.Matter.values()).map(Enum::name).toList();

  GrpcConversations {
    Objects.requireNonNull(user);
  }

  @Override
  public CompletableFuture<Home> homeTimeline(Set<Filter> filters, PageRequest page) {
    return client.call(
        ParleyGrpc.getListHomeTimelineMethod(),
        page.applyTo(
                ListHomeTimelineRequest.newBuilder()
                    .setUser(user)
                    .setWithBoosts(filters.contains(Filter.WITH_BOOSTS))
                    .setFewerReplies(filters.contains(Filter.FEWER_REPLIES)))
            .build(),
        response ->
            new Home(
                Messages.details(response.getPostsList()),
                Messages.token(response.getNextPageToken()),
                response.getCursor()));
  }

  @Override
  public Subscription watch(
      Optional<String> cursor, Set<Filter> filters, ConversationListener listener) {
    Objects.requireNonNull(listener);
    return client.watch(
        WatchHomeTimelineRequest.newBuilder()
            .setUser(user)
            .setCursor(cursor.orElse(""))
            .setWithBoosts(filters.contains(Filter.WITH_BOOSTS))
            .setFewerReplies(filters.contains(Filter.FEWER_REPLIES))
            .build(),
        response -> {
          if (response.hasPost()) {
            listener.onPost(new Messages.Received(response.getPost()));
          } else if (response.hasRemoved() && response.getRemoved().getIndex() == 0) {
            listener.onAuthorRemoved(response.getRemoved().getAuthor());
          } else if (response.hasRemoved()) {
            listener.onPostRemoved(
                response.getRemoved().getAuthor(), response.getRemoved().getIndex());
          } else if (response.hasEdited()) {
            listener.onPostEdited(
                response.getEdited().getAuthor(), response.getEdited().getIndex());
          }
        });
  }

  @Override
  public CompletableFuture<Page<PostDetails>> posts(
      String author, Set<Filter> filters, PageRequest page) {
    return client.call(
        ParleyGrpc.getListPostsMethod(),
        page.applyTo(
                ListPostsRequest.newBuilder()
                    .setAuthor(author)
                    .setViewer(user)
                    .setWithBoosts(filters.contains(Filter.WITH_BOOSTS))
                    .setWithoutReplies(filters.contains(Filter.FEWER_REPLIES)))
            .build(),
        response -> Messages.details(response.getPostsList(), response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Page<PostDetails>> publicTimeline(PageRequest page) {
    return client.call(
        ParleyGrpc.getListPublicTimelineMethod(),
        page.applyTo(ListPublicTimelineRequest.newBuilder().setViewer(user)).build(),
        response -> Messages.details(response.getPostsList(), response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Page<PostDetails>> search(
      String words, String author, PageRequest page) {
    return search(SearchPostsRequest.newBuilder().setQuery(words).setAuthor(author), page);
  }

  @Override
  public CompletableFuture<Page<PostDetails>> searchWithOperators(
      String query, String author, String tag, PageRequest page) {
    return search(
        SearchPostsRequest.newBuilder()
            .setQuery(query)
            .setOperators(true)
            .setAuthor(author)
            .setTag(tag),
        page);
  }

  @Override
  public CompletableFuture<Page<PostDetails>> tagged(String tag, String words, PageRequest page) {
    return search(SearchPostsRequest.newBuilder().setQuery(words).setTag(tag), page);
  }

  private CompletableFuture<Page<PostDetails>> search(
      SearchPostsRequest.Builder request, PageRequest page) {
    return client.call(
        ParleyGrpc.getSearchPostsMethod(),
        page.applyTo(request.setViewer(user)).build(),
        response -> Messages.details(response.getPostsList(), response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Optional<PostDetails>> post(long index) {
    return client.call(
        ParleyGrpc.getGetPostMethod(),
        GetPostRequest.newBuilder().setIndex(index).setViewer(user).build(),
        post -> Optional.of(new Messages.Received(post)),
        GrpcParleyClient.instead(Status.Code.NOT_FOUND, Optional.empty()));
  }

  @Override
  public CompletableFuture<PostThread> thread(long index, String token) {
    return client.call(
        ParleyGrpc.getGetThreadMethod(),
        GetThreadRequest.newBuilder().setIndex(index).setViewer(user).setPageToken(token).build(),
        response ->
            new PostThread(
                Messages.details(response.getAncestorsList()),
                response.hasPost()
                    ? Optional.of(new Messages.Received(response.getPost()))
                    : Optional.empty(),
                Messages.details(response.getRepliesList()),
                Messages.token(response.getNextPageToken())));
  }

  @Override
  public CompletableFuture<Boolean> add(Reaction reaction, long index) {
    return client.call(
        ParleyGrpc.getAddReactionMethod(),
        AddReactionRequest.newBuilder()
            .setUser(user)
            .setReaction(Messages.reaction(reaction))
            .setIndex(index)
            .build(),
        AddReactionResponse::getChanged);
  }

  @Override
  public CompletableFuture<Boolean> remove(Reaction reaction, long index) {
    return client.call(
        ParleyGrpc.getRemoveReactionMethod(),
        RemoveReactionRequest.newBuilder()
            .setUser(user)
            .setReaction(Messages.reaction(reaction))
            .setIndex(index)
            .build(),
        RemoveReactionResponse::getChanged);
  }

  @Override
  public CompletableFuture<Page<PostDetails>> reactedPosts(Reaction reaction, PageRequest page) {
    return client.call(
        ParleyGrpc.getListReactedPostsMethod(),
        page.applyTo(
                ListReactedPostsRequest.newBuilder()
                    .setUser(user)
                    .setReaction(Messages.reaction(reaction))
                    .setViewer(user))
            .build(),
        response -> Messages.details(response.getPostsList(), response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Page<PostDetails>> quotes(long index, PageRequest page) {
    return client.call(
        ParleyGrpc.getListQuotesMethod(),
        page.applyTo(ListQuotesRequest.newBuilder().setIndex(index).setViewer(user)).build(),
        response -> Messages.details(response.getPostsList(), response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<PostDetails> detachQuote(long index) {
    return client.call(
        ParleyGrpc.getDetachQuoteMethod(),
        DetachQuoteRequest.newBuilder().setUser(user).setIndex(index).build(),
        Messages.Received::new);
  }

  @Override
  public CompletableFuture<Page<String>> reactors(long index, Reaction reaction, PageRequest page) {
    return client.call(
        ParleyGrpc.getListReactorsMethod(),
        page.applyTo(
                ListReactorsRequest.newBuilder()
                    .setIndex(index)
                    .setReaction(Messages.reaction(reaction))
                    .setViewer(user))
            .build(),
        response -> Messages.users(response.getUsersList(), response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Page<Notification>> notifications(PageRequest page) {
    return notificationDetails(page)
        .thenApply(found -> new Page<>(plain(found.items()), found.next()));
  }

  @Override
  public CompletableFuture<List<Notification>> notificationsAfter(long index) {
    return notificationDetailsAfter(index).thenApply(GrpcConversations::plain);
  }

  private static List<Notification> plain(List<NotificationDetails> details) {
    return details.stream().map(NotificationDetails::notification).toList();
  }

  @Override
  public CompletableFuture<Page<NotificationDetails>> notificationDetails(PageRequest page) {
    return listNotifications(page.applyTo(ListNotificationsRequest.newBuilder()));
  }

  @Override
  public CompletableFuture<List<NotificationDetails>> notificationDetailsAfter(long index) {
    return listNotifications(
            ListNotificationsRequest.newBuilder()
                .setRange(Range.newBuilder().setAfter(index).setOldest(true)))
        .thenApply(Page::items);
  }

  private CompletableFuture<Page<NotificationDetails>> listNotifications(
      ListNotificationsRequest.Builder request) {
    return client.call(
        ParleyGrpc.getListNotificationsMethod(),
        request.setUser(user).addAllKnownKinds(KNOWN_KINDS).build(),
        response ->
            Messages.page(
                response.getNotificationsList(),
                Messages.Notified::new,
                response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Void> markNotificationsRead(long index) {
    return client.call(
        ParleyGrpc.getMarkReadMethod(),
        MarkReadRequest.newBuilder().setUser(user).setNotificationsIndex(index).build(),
        done -> null);
  }

  @Override
  public Subscription watchUnread(Consumer<Unread> listener) {
    Objects.requireNonNull(listener);
    return client.watch(
        WatchHomeTimelineRequest.newBuilder()
            .setUser(user)
            .setWithInbox(true)
            .addAllKnownKinds(KNOWN_KINDS)
            .build(),
        response -> {
          if (response.hasInbox()) {
            listener.accept(
                new Unread(
                    response.getInbox().getUnread(),
                    response.getInbox().getNewestIndex(),
                    response.getInbox().getReadIndex()));
          }
        });
  }

  @Override
  public CompletableFuture<Boolean> mute(String muted) {
    return mute(muted, 0);
  }

  @Override
  public CompletableFuture<Boolean> mute(String muted, Duration time) {
    if (time.isNegative() || time.isZero()) {
      throw new IllegalArgumentException("a mute can't take " + time);
    }
    return mute(muted, time.plusSeconds(1).minusNanos(1).toSeconds());
  }

  private CompletableFuture<Boolean> mute(String muted, long seconds) {
    return client.call(
        ParleyGrpc.getMuteUserMethod(),
        MuteUserRequest.newBuilder().setUser(user).setMuted(muted).setSeconds(seconds).build(),
        MuteUserResponse::getChanged);
  }

  @Override
  public CompletableFuture<Boolean> unmute(String muted) {
    return client.call(
        ParleyGrpc.getUnmuteUserMethod(),
        UnmuteUserRequest.newBuilder().setUser(user).setMuted(muted).build(),
        UnmuteUserResponse::getChanged);
  }

  @Override
  public CompletableFuture<Page<String>> muted(PageRequest page) {
    return client.call(
        ParleyGrpc.getListMutedMethod(),
        page.applyTo(ListMutedRequest.newBuilder().setUser(user)).build(),
        response -> Messages.users(response.getUsersList(), response.getNextPageToken()));
  }
}
