package parley.frontend.v1;

import static java.util.stream.Collectors.toMap;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.UnaryOperator;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostDetails;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.push.NotificationPages;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.talks.TalkNews;
import parley.log.Command;
import parley.log.Command.React;
import parley.log.PostingKind;
import parley.proto.v1.ListNotificationsRequest;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.Notification;
import parley.proto.v1.Notification.Kind;
import parley.proto.v1.Post;

/** Answers ListNotifications, and reads the same for phones. Owned by the loop. */
final class NotificationMethods {
  private static final int FOR_PHONES_AT_ONCE = 99;

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final Pages pages;
  private final PostDetails details;
  private final UnreadCount unreadCount;
  private final TalkNews talkNews;
  private final AnnouncementsMethod announcements;

  NotificationMethods(
      FrontendServices services,
      ReadBarrier readings,
      Pages pages,
      PostDetails details,
      UnreadCount unreadCount,
      TalkNews talkNews,
      AnnouncementsMethod announcements) {
    this.services = services;
    this.readings = readings;
    this.pages = pages;
    this.details = details;
    this.unreadCount = unreadCount;
    this.talkNews = talkNews;
    this.announcements = announcements;
  }

  void list(UnaryCall<?, ListNotificationsResponse> call, ListNotificationsRequest request)
      throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "user", request.getUser());
    int size = PageSize.of(request.getPageSize());
    List<Kind> kinds = request.getKindsList();
    if (kinds.contains(Kind.KIND_UNSPECIFIED) || kinds.contains(Kind.UNRECOGNIZED)) {
      throw new InvalidInput(
          "kinds",
          "the kinds can be REPLY, MENTION, LIKED, BOOSTED, FOLLOWED, WAITS, REPORTED, MODERATED"
              + " and MESSAGE");
    }
    pages.whenHere(
        call,
        ResumeToken.NOTIFICATIONS,
        request.getPageToken(),
        request.getRange(),
        stretch ->
            readings.whenAdmitted(
                call, user, account -> readNews(call, request, account, stretch, size)));
  }

  private void readNews(
      UnaryCall<?, ListNotificationsResponse> call,
      ListNotificationsRequest request,
      PrivateAccount account,
      Stretch stretch,
      int size) {
    Stretch uncleared = stretch.after(account.clearedIndex());
    Consumer<TalkNews.Page> read =
        news ->
            readAnnouncements(
                call,
                request,
                uncleared,
                announced -> read(call, request, account, uncleared, news, announced));
    if (request.getWithMessages()) {
      NamedUser user = new NamedUser("user", request.getUser());
      talkNews.read(call, user, account, uncleared, size, read);
    } else {
      read.accept(TalkNews.Page.empty(size));
    }
  }

  /** Reads announcements apart from the user's own list, because mutes must not hide them. */
  private void readAnnouncements(
      PendingCall call,
      ListNotificationsRequest request,
      Stretch stretch,
      Consumer<Map<Long, Command>> then) {
    if (!request.getWithAnnouncements()) {
      then.accept(Map.of());
      return;
    }
    announcements.read(
        call,
        call.readerAs(request.getUser()),
        stretch.behind(),
        stretch.upTo(),
        found -> then.accept(found.stream().collect(toMap(Posting::index, Posting::command))));
  }

  private void read(
      UnaryCall<?, ListNotificationsResponse> call,
      ListNotificationsRequest request,
      PrivateAccount account,
      Stretch stretch,
      TalkNews.Page news,
      Map<Long, Command> announced) {
    String user = request.getUser();
    List<Kind> kinds = request.getKindsList();
    Viewer viewer = new Viewer(user, account.id(), true);
    PostingPage.Selection selection =
        new PostingPage.Selection(
            List.of(PostingKind.NOTICES.key(account.id())),
            viewer.reader(call),
            posting -> kinds.isEmpty() || kinds.contains(kind(posting, user)),
            news.size(),
            PageSize.BYTES_MAX);
    ListNotificationsResponse.Builder page = ListNotificationsResponse.newBuilder();
    PostingPage.Receiver found =
        (postings, next) ->
            reply(call, viewer, postings, news, page.setNextPageToken(stretch.token(next)));
    unreadCount.read(
        call.readerAs(user),
        account,
        call::isPending,
        unread -> {
          page.setUnread(unread.count()).setReadIndex(unread.readIndex());
          new PostingPage(services, call::isPending, selection, found)
              .with(news.commands())
              .with(announced)
              .read(stretch);
        });
  }

  /** See {@link NotificationPages#read}. */
  void readForPhones(
      PendingCall call,
      String user,
      PrivateAccount account,
      Stretch stretch,
      ObjLongConsumer<List<Notification>> then) {
    Stretch uncleared = stretch.after(account.clearedIndex());
    Consumer<TalkNews.Page> read =
        news -> {
          PostingPage.Selection all =
              new PostingPage.Selection(
                  List.of(PostingKind.NOTICES.key(account.id())),
                  call.reader().withoutMutedBy(user),
                  posting -> true,
                  news.size(),
                  PageSize.BYTES_MAX);
          Function<Posting, Notification> plain = one -> encode(one, user, post -> post, news);
          PostingPage.Receiver found =
              (postings, next) -> then.accept(postings.stream().map(plain).toList(), next);
          new PostingPage(services, call::isPending, all, found)
              .with(news.commands())
              .read(uncleared);
        };
    talkNews.read(call, new NamedUser("user", user), account, uncleared, FOR_PHONES_AT_ONCE, read);
  }

  private void reply(
      UnaryCall<?, ListNotificationsResponse> call,
      Viewer viewer,
      List<Posting> postings,
      TalkNews.Page news,
      ListNotificationsResponse.Builder page) {
    details.read(
        call,
        viewer,
        PostingPage.posts(postings),
        detailed -> {
          postings.forEach(
              posting -> page.addNotifications(encode(posting, viewer.name(), detailed, news)));
          call.reply(page.build());
        });
  }

  private static Notification encode(
      Posting posting, String user, UnaryOperator<Post> detailed, TalkNews.Page news) {
    Notification.Builder notification =
        Notification.newBuilder().setIndex(posting.index()).setKind(kind(posting, user));
    if (notification.getKind() == Kind.MODERATED) {
      notification.setRule(posting.deed().rule());
    } else {
      notification.setUser(posting.user());
    }
    if (posting.command() instanceof Command.Report report) {
      notification.setAbout(report.about());
    }
    if (notification.getKind() == Kind.MESSAGE) {
      notification.setMessage(news.messages().get(posting.index()));
    }
    long timeMs = posting.deed().isNone() ? posting.command().timeMs() : posting.deed().timeMs();
    if (timeMs != 0) {
      notification.setTime(PostMapping.time(timeMs));
    }
    posting.post().map(detailed).ifPresent(notification::setPost);
    return notification.build();
  }

  private static Kind kind(Posting posting, String user) {
    if (posting.command() instanceof React react) {
      return react.kind() == React.Kind.LIKE ? Kind.LIKED : Kind.BOOSTED;
    } else if (posting.command() instanceof Command.CreateUser) {
      return Kind.WAITS;
    } else if (posting.command() instanceof Command.Report) {
      return Kind.REPORTED;
    } else if (posting.command() instanceof Command.RemovePost) {
      return Kind.MODERATED;
    } else if (posting.command() instanceof Command.TalkMessage) {
      return Kind.MESSAGE;
    }
    return posting
        .post()
        .map(post -> post.getReplyToAuthor().equals(user) ? Kind.REPLY : Kind.MENTION)
        .orElse(Kind.FOLLOWED);
  }
}
