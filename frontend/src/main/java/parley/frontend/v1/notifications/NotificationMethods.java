package parley.frontend.v1.notifications;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.PublicProfile;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.personal.PersonalRules;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.push.NotificationPages;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.talks.TalkNews;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.NoticeGroup;
import parley.log.ScheduledPosts;
import parley.proto.v1.ListNotificationsRequest;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.Notification;
import parley.proto.v1.Notification.Kind;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Report;

/** Answers ListNotifications, and reads the same for phones. */
public record NotificationMethods(
    FrontendServices services,
    Pages pages,
    PersonalRulesCache personal,
    UnreadCount unreadCount,
    TalkNews talkNews,
    AnnouncementsMethod announcements) {
  public static final List<Rpc<NotificationMethods>> CALLS =
      List.of(
          Rpc.of(
              ParleyGrpc.getListNotificationsMethod(),
              "GET /v1/users/{user}/notifications",
              NotificationMethods::list));

  private static final int FOR_PHONES_AT_ONCE = 99;

  private ListNotificationsResponse list(Call call, ListNotificationsRequest request) {
    NamedUser user = call.user("user", request.getUser());
    int size = PageSize.of(request.getPageSize());
    NotificationFilter filter = NotificationFilter.of(user.name(), request);
    Stretch range =
        pages.range(call, ResumeToken.NOTIFICATIONS, request.getPageToken(), request.getRange());
    PrivateAccount account = call.actAs(user);
    Reader reader = call.readerAs(user.name());
    Stretch uncleared = range.after(account.clearedIndex());
    TalkNews.Page news =
        request.getWithMessages()
            ? call.await(then -> talkNews.read(call, user, account, uncleared, size, then))
            : TalkNews.Page.empty(size);
    List<Posting> others = new ArrayList<>(postings(news));
    if (request.getWithAnnouncements()) {
      // They are read apart from the user's own list, because other rules hide them.
      announcements
          .read(call, reader, uncleared)
          .forEach(
              one ->
                  others.add(Posting.other(one.index(), one.group(), one.command(), one.post())));
    }
    PersonalRules own = call.await(then -> personal.read(user.name(), call::isPending, then));
    NotificationRules rules =
        new NotificationRules(
            user.name(),
            own,
            request.getWithPostAlerts(),
            request.getWithTimedEvents(),
            request.getWithReportResults());
    UnreadCount.Unread unread =
        call.await(then -> unreadCount.read(reader, account, rules, call::isPending, then));
    Viewer viewer = new Viewer(user.name(), account.id(), true);
    PostingPage.Selection selection =
        rules.select(
            account.id(),
            reader.readsGroups() ? reader : call.reader().withoutGroups(),
            filter,
            filter.isGrouping() ? Math.min(news.size(), NoticeGroup.PAGE_MAX) : news.size(),
            PageSize.BYTES_MAX);
    NotificationPage page = NotificationPage.read(call, selection, filter, uncleared, others);
    Optional<Map<Long, Notification.Summary>> summaries =
        page.summaries(call, selection.reader(), filter, account.clearedIndex());
    if (summaries.isEmpty()) {
      return list(call, request.toBuilder().clearGroupedKinds().build());
    }
    UnaryOperator<Post> detailed = pages.details(call, viewer, PostingPage.posts(page.entries()));
    return ListNotificationsResponse.newBuilder()
        .addAllNotifications(
            withoutHiddenNames(
                call,
                reader,
                page.entries().stream()
                    .map(one -> encode(one, filter, detailed, news))
                    .filter(rules::keeps)
                    .map(one -> withSummary(one, summaries.get()))
                    .toList()))
        .setNextPageToken(uncleared.token(page.next()))
        .setUnread(unread.count())
        .setUnreadPartial(unread.isPartial())
        .setReadIndex(unread.readIndex())
        .build();
  }

  private static Notification withSummary(
      Notification one, Map<Long, Notification.Summary> summaries) {
    Notification.Summary summary = summaries.get(one.getIndex());
    return summary == null ? one : one.toBuilder().setSummary(summary).build();
  }

  /** A user can report somebody by id whose name a block hides. The result must not reveal it. */
  private static List<Notification> withoutHiddenNames(
      Call call, Reader reader, List<Notification> page) {
    Predicate<Notification> isResult = one -> one.getKind() == Kind.REPORT_CLOSED;
    List<String> reported =
        page.stream().filter(isResult).map(Notification::getAbout).distinct().toList();
    List<String> known =
        call.profiles(reader, reported, List.of(), "").stream().map(PublicProfile::name).toList();
    return page.stream()
        .map(
            one ->
                isResult.test(one) && !known.contains(one.getAbout())
                    ? one.toBuilder().clearAbout().build()
                    : one)
        .toList();
  }

  /** See {@link NotificationPages#read}. */
  public void readForPhones(
      PendingCall call,
      String user,
      PrivateAccount account,
      Stretch stretch,
      Set<Kind> kinds,
      ObjLongConsumer<List<Notification>> then) {
    BiConsumer<TalkNews.Page, NotificationRules> read =
        (news, rules) -> {
          NotificationFilter filter = new NotificationFilter(user, kinds);
          PostingPage.Selection all =
              rules.select(account.id(), call.reader(), filter, news.size(), PageSize.BYTES_MAX);
          Function<Posting, Notification> plain = one -> encode(one, filter, post -> post, news);
          PostingPage.Receiver found =
              (postings, next) ->
                  then.accept(postings.stream().map(plain).filter(rules::isPushed).toList(), next);
          new PostingPage(services, call::isPending, all, found).with(postings(news)).read(stretch);
        };
    talkNews.read(
        call,
        new NamedUser("user", user),
        account,
        stretch,
        FOR_PHONES_AT_ONCE,
        news ->
            personal.read(
                user,
                call::isPending,
                own -> read.accept(news, new NotificationRules(user, own, true, true, true))));
  }

  private static List<Posting> postings(TalkNews.Page news) {
    return news.commands().entrySet().stream()
        .map(one -> Posting.other(one.getKey(), GroupRef.NONE, one.getValue(), Optional.empty()))
        .toList();
  }

  private static Notification encode(
      Posting posting,
      NotificationFilter filter,
      UnaryOperator<Post> detailed,
      TalkNews.Page news) {
    Notification.Builder notification =
        Notification.newBuilder()
            .setIndex(posting.index())
            .setKind(filter.kind(posting))
            .setGroup(posting.group().name());
    if (notification.getKind() == Kind.MODERATED) {
      notification.setRule(posting.deed().rule());
    } else if (notification.getKind() != Kind.SECOND_FACTORS_RESET) {
      notification.setUser(posting.user());
    }
    if (posting.command() instanceof Command.Report report) {
      notification.setAbout(report.about());
    } else if (posting.command() instanceof Command.CloseReport close) {
      notification
          .setAbout(close.about())
          .setReportResult(Report.Result.valueOf(close.result().name()));
    } else if (posting.command() instanceof Command.SetMembership set) {
      boolean isByManager = !set.name().equals(set.member());
      notification.setUser(set.member()).setAbout(isByManager ? set.name() : posting.deed().by());
    }
    if (notification.getKind() == Kind.MESSAGE) {
      notification.setMessage(news.messages().get(posting.index()));
    }
    long timeMs = posting.deed().isNone() ? posting.command().timeMs() : posting.deed().timeMs();
    if (timeMs != 0) {
      notification.setTime(PostMapping.time(timeMs));
    }
    ScheduledPosts.in(posting.command())
        .ifPresent(failed -> notification.setTime(PostMapping.time(failed.getFailureMs())));
    posting.post().map(detailed).ifPresent(notification::setPost);
    return notification.build();
  }
}
