package parley.frontend.mastodon.request;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.MessageEntities;
import parley.frontend.mastodon.entities.NotificationEntities;
import parley.frontend.notifications.NotificationKind;
import parley.proto.v1.ListNotificationsRequest;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.ListReportsRequest;
import parley.proto.v1.Notification;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Range;
import parley.proto.v1.Report;
import parley.proto.v1.User;

/** Reads notifications for endpoints and streams. Never blocks. */
public final class NotificationLookup {
  public static final int PAGE_MAX = 80;

  /** The kinds that apps get, for a request's known_kinds. */
  public static final List<String> KNOWN_KINDS =
      NotificationKind.IN_APPS.stream().map(Notification.Kind::name).toList();

  private NotificationLookup() {}

  /** Reads the newest notifications of a range, or its oldest. */
  public static CompletionStage<ListNotificationsResponse> readWithoutMessagesAsync(
      AppRequest request, Range range, int limit) {
    List<Notification.Kind> kinds =
        NotificationKind.IN_APPS.stream()
            .filter(kind -> kind != Notification.Kind.MESSAGE)
            .toList();
    return readAsync(request, question(request, kinds).setRange(range).setPageSize(limit).build());
  }

  /**
   * Reads the first page that has a notification, because apps take an empty page for the last one.
   */
  public static CompletionStage<ListNotificationsResponse> readAsync(
      AppRequest request, ListNotificationsRequest question) {
    if (question.getKindsCount() == 0) {
      return CompletableFuture.completedStage(ListNotificationsResponse.getDefaultInstance());
    }
    return withMessagesIfAllowed(allowed ->
            request.callAsync(
                ParleyGrpc.getListNotificationsMethod(),
                allowed ? question : question.toBuilder().clearWithMessages().build()))
        .thenCompose(page ->
            page.getNotificationsCount() > 0 || page.getNextPageToken().isEmpty()
                ? CompletableFuture.completedStage(page)
                : readAsync(
                    request,
                    ForwardPage.forPage(
                        question, question.getPageSize(), page.getNextPageToken())));
  }

  /** Begins a request for some kinds of the user's notifications. */
  public static ListNotificationsRequest.Builder question(
      AppRequest request, List<Notification.Kind> kinds) {
    return ListNotificationsRequest.newBuilder()
        .setUser(request.self())
        .addAllKnownKinds(KNOWN_KINDS)
        .setWithUsers(true)
        .setWithoutUnread(true)
        .setWithMessages(kinds.contains(Notification.Kind.MESSAGE))
        .setWithAnnouncements(kinds.contains(Notification.Kind.MENTION))
        .addAllKinds(kinds);
  }

  /**
   * Reads what is missing to convert notifications.
   *
   * @param known the users who came with them
   */
  public static CompletionStage<NotificationEntities> entitiesAsync(
      AppRequest request, List<Notification> all, List<User> known) {
    List<String> accounts = new ArrayList<>();
    for (Notification each : all) {
      Collections.addAll(accounts, each.getUser(), each.getAbout(), each.getMessage().getAuthor());
      accounts.addAll(each.getSummary().getUsersList());
    }
    List<Post> posts =
        all.stream().filter(Notification::hasPost).map(Notification::getPost).toList();
    Stream<String> names =
        Streams.concat(
                accounts.stream(),
                all.stream()
                    .filter(Notification::hasMessage)
                    .flatMap(each -> MessageEntities.names(each.getMessage())),
                Entities.names(posts))
            .filter(name -> !name.isEmpty());
    CompletionStage<Map<Long, Report>> reports =
        all.stream().anyMatch(each -> each.getKind() == Notification.Kind.REPORTED)
            ? newestReportsAsync(request, PAGE_MAX)
            : CompletableFuture.completedStage(Map.of());
    // A user whom a post only mentions comes without the time of the last post.
    boolean showsOnlyActors =
        all.stream()
            .allMatch(
                each -> each.getAbout().isEmpty() && !each.hasMessage() && !each.hasSummary());
    List<User> whole =
        showsOnlyActors ? known : known.stream().filter(User::hasLastPostTime).toList();
    return request
        .read()
        .namingAsync(names, whole)
        .thenCombine(
            reports,
            (entities, byIndex) ->
                new NotificationEntities(
                    entities,
                    Lists.transform(
                        all, each -> NotificationKind.explainedForApps(request.language(), each)),
                    byIndex));
  }

  /**
   * Asks with messages, and again without them if the user has no password. Anybody may read the
   * rest in such a name.
   *
   * @param question takes whether it should ask for messages
   */
  public static <T> CompletionStage<T> withMessagesIfAllowed(
      Function<Boolean, CompletionStage<T>> question) {
    return question
        .apply(true)
        .exceptionallyCompose(why ->
            Status.fromThrowable(why).getCode() == Status.Code.FAILED_PRECONDITION
                ? question.apply(false)
                : CompletableFuture.failedStage(why));
  }

  /** Reads the newest open reports, by index. For administrators. */
  private static CompletionStage<Map<Long, Report>> newestReportsAsync(
      AppRequest request, int count) {
    return request
        .callAsync(
            ParleyGrpc.getListReportsMethod(),
            ListReportsRequest.newBuilder().setPageSize(count).build())
        .thenApply(found -> Maps.uniqueIndex(found.getReportsList(), Report::getIndex));
  }
}
