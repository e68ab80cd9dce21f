package parley.frontend.v1;

import java.util.List;
import java.util.function.UnaryOperator;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.log.Command.React;
import parley.log.PostingKind;
import parley.proto.v1.ListNotificationsRequest;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.Notification;
import parley.proto.v1.Notification.Kind;
import parley.proto.v1.Post;

/** Answers ListNotifications. Owned by the loop. */
final class NotificationMethods {
  private final FrontendServices services;
  private final ReadBarrier readings;
  private final Pages pages;
  private final PostDetails details;
  private final UnreadCount unreadCount;

  NotificationMethods(
      FrontendServices services,
      ReadBarrier readings,
      Pages pages,
      PostDetails details,
      UnreadCount unreadCount) {
    this.services = services;
    this.readings = readings;
    this.pages = pages;
    this.details = details;
    this.unreadCount = unreadCount;
  }

  void list(UnaryCall<?, ListNotificationsResponse> call, ListNotificationsRequest request)
      throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "user", request.getUser());
    int size = PageSize.of(request.getPageSize());
    List<Kind> kinds = request.getKindsList();
    if (kinds.contains(Kind.KIND_UNSPECIFIED) || kinds.contains(Kind.UNRECOGNIZED)) {
      throw new InvalidInput(
          "kinds", "the kinds can be REPLY, MENTION, LIKED, BOOSTED and FOLLOWED");
    }
    pages.whenHere(
        call,
        ResumeToken.NOTIFICATIONS,
        request.getPageToken(),
        request.getRange(),
        stretch ->
            readings.whenAdmitted(
                call,
                user,
                privateAccount ->
                    unreadCount.read(
                        user.name(),
                        privateAccount,
                        call::isPending,
                        unread ->
                            read(
                                call, user.name(), privateAccount, stretch, kinds, size, unread))));
  }

  private void read(
      UnaryCall<?, ListNotificationsResponse> call,
      String user,
      PrivateAccount privateAccount,
      Stretch stretch,
      List<Kind> kinds,
      int size,
      UnreadCount.Unread unread) {
    ListNotificationsResponse.Builder page =
        ListNotificationsResponse.newBuilder()
            .setUnread(unread.count())
            .setReadIndex(unread.readIndex());
    new PostingPage(
            services,
            call::isPending,
            new PostingPage.Selection(
                List.of(PostingKind.NOTICES.key(privateAccount.id())),
                call.reader().withoutMutedBy(user),
                posting -> kinds.isEmpty() || kinds.contains(kind(posting, user)),
                size,
                PageSize.BYTES_MAX),
            (postings, next) ->
                details.read(
                    call,
                    new Viewer(user, privateAccount.id(), true),
                    PostingPage.posts(postings),
                    detailed -> {
                      postings.forEach(
                          posting -> page.addNotifications(encode(posting, user, detailed)));
                      call.reply(page.setNextPageToken(stretch.token(next)).build());
                    }))
        .read(
            Math.max(stretch.behind(), privateAccount.clearedIndex()),
            stretch.upTo(),
            stretch.oldest());
  }

  private static Notification encode(Posting posting, String user, UnaryOperator<Post> detailed) {
    Notification.Builder notification =
        Notification.newBuilder()
            .setIndex(posting.index())
            .setKind(kind(posting, user))
            .setUser(posting.user());
    long timeMs = timeMs(posting.command());
    if (timeMs != 0) {
      notification.setTime(PostMapping.time(timeMs));
    }
    posting.post().map(detailed).ifPresent(notification::setPost);
    return notification.build();
  }

  private static Kind kind(Posting posting, String user) {
    if (posting.command() instanceof React react) {
      return react.kind() == React.Kind.LIKE ? Kind.LIKED : Kind.BOOSTED;
    }
    return posting
        .post()
        .map(post -> post.getReplyToAuthor().equals(user) ? Kind.REPLY : Kind.MENTION)
        .orElse(Kind.FOLLOWED);
  }

  private static long timeMs(Command command) {
    if (command instanceof Command.Post post) {
      return post.timeMs();
    }
    return command instanceof React react ? react.timeMs() : ((Command.Follow) command).timeMs();
  }
}
