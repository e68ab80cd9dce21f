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
import parley.frontend.i18n.SheetText;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.MessageEntities;
import parley.frontend.mastodon.entities.NotificationEntities;
import parley.proto.v1.ListNotificationsRequest;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.ListReportsRequest;
import parley.proto.v1.Notification;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.Range;
import parley.proto.v1.Report;
import parley.proto.v1.TalkMessage;
import parley.proto.v1.User;

/** Reads notifications for endpoints and streams. Never blocks. */
public final class NotificationLookup {
  public static final int PAGE_MAX = 80;

  /** MODERATED is missing, because Mastodon's notifications need an account that has acted. */
  public static final List<Notification.Kind> KINDS =
      List.of(
          Notification.Kind.REPLY,
          Notification.Kind.MENTION,
          Notification.Kind.QUOTED,
          Notification.Kind.MESSAGE,
          Notification.Kind.LIKED,
          Notification.Kind.POLL_CLOSED,
          Notification.Kind.SCHEDULE_FAILED,
          Notification.Kind.SHEET_REMINDER,
          Notification.Kind.SHEET_CHANGED,
          Notification.Kind.SHEET_DELETED,
          Notification.Kind.BOOSTED,
          Notification.Kind.FOLLOWED,
          Notification.Kind.FOLLOW_REQUEST,
          Notification.Kind.POSTED,
          Notification.Kind.WAITS,
          Notification.Kind.REPORTED);

  private NotificationLookup() {}

  /** Reads the newest notifications of a range, or its oldest. */
  public static CompletionStage<ListNotificationsResponse> readWithoutMessagesAsync(
      AppRequest request, Range range, int limit) {
    List<Notification.Kind> kinds =
        KINDS.stream().filter(kind -> kind != Notification.Kind.MESSAGE).toList();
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
    return withMessagesIfAllowed(
            allowed ->
                request.callAsync(
                    ParleyGrpc.getListNotificationsMethod(),
                    allowed ? question : question.toBuilder().clearWithMessages().build()))
        .thenCompose(
            page ->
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
        .setWithTimedEvents(
            kinds.contains(Notification.Kind.POLL_CLOSED)
                || kinds.contains(Notification.Kind.SCHEDULE_FAILED))
        .setWithSheets(true)
        .setWithQuotes(true)
        .setWithUsers(true)
        .setWithoutUnread(true)
        .setWithPostAlerts(kinds.contains(Notification.Kind.POSTED))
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
                    entities, Lists.transform(all, each -> explained(request, each)), byIndex));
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
        .exceptionallyCompose(
            why ->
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

  /**
   * Mastodon has no notification for a failed post or a deleted sheet, so apps get a direct status
   * from its author.
   */
  private static Notification explained(AppRequest request, Notification notification) {
    return switch (notification.getKind()) {
      case SCHEDULE_FAILED ->
          withMessage(request, notification, Text.of("A scheduled post was not published"));
      case SHEET_DELETED ->
          withMessage(request, notification, SheetText.deleted(notification.getUser()));
      case SHEET_REMINDER -> withFullHint(request, notification);
      default -> notification;
    };
  }

  /** Apps show a reminder as a bare mention, and some show a refused vote as cast. */
  private static Notification withFullHint(AppRequest request, Notification reminder) {
    Post post = reminder.getPost();
    Poll poll = post.getPoll();
    if (poll.getEnded()
        || poll.getOwnChoicesCount() > 0
        || poll.getOptionsList().stream().noneMatch(SheetText::isFull)) {
      return reminder;
    }
    Text hint = Text.of("You are not signed up. An answer with a full option is not saved.");
    return reminder.toBuilder()
        .setPost(post.toBuilder().setText(hint.in(request.language()) + "\n\n" + post.getText()))
        .build();
  }

  private static Notification withMessage(
      AppRequest request, Notification notification, Text text) {
    return notification.toBuilder()
        .setMessage(
            TalkMessage.newBuilder()
                .setIndex(notification.getIndex())
                .setAuthor(notification.getUser())
                .setCreateTime(notification.getTime())
                .setText(text.in(request.language())))
        .build();
  }
}
