package parley.frontend.v1.notifications;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import parley.frontend.call.PendingCall;
import parley.frontend.notifications.NotificationKind;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostDetails;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Slice;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.talks.TalkNews;
import parley.log.NoticeGroup;
import parley.log.ScheduledPosts;
import parley.log.TokenScope;
import parley.proto.store.Profile;
import parley.proto.v1.ListNotificationsRequest;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.Notification;
import parley.proto.v1.Notification.Kind;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.TalkMessage;
import parley.proto.v1.User;

/** Answers ListNotifications, and reads the same for phones. */
public record NotificationMethods(Pages pages, PersonalRulesCache personal, TalkNews talkNews) {
  public static final List<Rpc<NotificationMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getListNotificationsMethod(),
                  "GET /v1/users/{user}/notifications",
                  NotificationMethods::list)
              .needs(TokenScope.READ_NOTIFICATIONS));

  /** The kinds that are mailed, and pushed to a phone that takes no others. */
  public static final Set<Kind> URGENT_KINDS =
      Set.copyOf(NotificationKind.where(row -> row.is(NotificationKind.Trait.URGENT)));

  private static final int FOR_PHONES_AT_ONCE = 99;

  private ListNotificationsResponse list(Call call, ListNotificationsRequest request) {
    NamedUser user = call.user("user", request.getUser());
    int size = PageSize.of(request.getPageSize());
    NotificationFilter.of(user.name(), request); // Refuses bad input before any read.
    // The page merges several lists, which must end at the same index.
    Stretch range =
        pages
            .range(call, ResumeToken.NOTIFICATIONS, request.getPageToken(), request.getRange())
            .closedAt(0);
    Supplier<PrivateAccount> account = call.beginActingAs(user);
    OptionalInt knownId = call.services().access().provenId(call.caller(), user.name());
    if (knownId.isPresent()) {
      // Few pages reach cleared notifications, so the page is asked for together with the account.
      Draft draft = read(call, request, knownId.getAsInt(), account, range, size);
      long cleared = account.get().reply().getClearedIndex();
      if (cleared <= range.behind() || draft.page.staysAfter(cleared)) {
        return complete(call, request, account.get(), draft, range.after(cleared));
      }
    }
    Stretch uncleared = range.after(account.get().reply().getClearedIndex());
    Draft draft = read(call, request, account.get().id(), account, uncleared, size);
    return complete(call, request, account.get(), draft, uncleared);
  }

  /** A page as the replica has sent it, with all that was needed to select it. */
  private record Draft(
      NotificationPage page,
      NotificationRules rules,
      PostDetails details,
      Map<Long, TalkMessage> messages,
      Reader reader) {}

  /** Asks for the messages, the announcements and the user's own list in one call. */
  private Draft read(
      Call call,
      ListNotificationsRequest request,
      int userId,
      Supplier<PrivateAccount> account,
      Stretch range,
      int size) {
    String user = request.getUser();
    Reader own = call.readerAs(user);
    // They are read apart from the user's own list, because other rules hide them.
    Supplier<List<Posting>> announced =
        request.getWithAnnouncements()
            ? call.begin(own, AnnouncementsMethod.current(call, range))
            : List::of;
    NotificationRules rules = new NotificationRules(user, call.ask(personal.of(user)));
    NotificationFilter filter = NotificationFilter.of(user, request);
    Reader reader = (own.readsGroups() ? own : call.reader().withoutGroups()).withoutMutedBy(user);
    PostDetails details =
        pages.details(call, new Viewer(user, userId, true)).withUsers(request.getWithUsers());
    PostingPage page =
        rules.select(
            userId, filter, filter.isGrouping() ? Math.min(size, NoticeGroup.PAGE_MAX) : size);
    if (!request.getWithoutDetails()) {
      page.with(details);
    }
    Lookup.Found first;
    Reader lister = reader;
    if (request.getWithMessages()) {
      NamedUser named = new NamedUser("user", user);
      first =
          talkNews
              .talks()
              .begin(call, named, account, page.withTalkNews().firstQuestion(range))
              .get();
      lister = talkNews.talks().reader(call, named, account.get());
    } else {
      first = call.ask(reader, page.firstQuestion(range));
    }
    page.with(
        announced.get().stream()
            .map(one -> Posting.other(one.index(), one.group(), one.command(), one.post()))
            .toList());
    NotificationPage found =
        NotificationPage.of(call.ask(lister, page.resume(first)), filter, range);
    Map<Long, TalkMessage> messages =
        call.ask(lister, talkNews.messages(user, page, found.entries()));
    return new Draft(found, rules, details, messages, reader);
  }

  private ListNotificationsResponse complete(
      Call call,
      ListNotificationsRequest request,
      PrivateAccount account,
      Draft draft,
      Stretch uncleared) {
    Reader own = call.readerAs(request.getUser());
    Supplier<UnreadCount.Unread> unread =
        request.getWithoutUnread()
            ? () ->
                new UnreadCount.Unread(List.of(), account.reply().getNotificationsIndex(), false)
            : call.begin(own, UnreadCount.read(account, draft.rules, draft.page.filter().known()));
    NotificationPage page = draft.page;
    Map<Long, Notification.Summary> summaries =
        request.getWithoutDetails()
            ? page.keys()
            : page.summaries(call, draft.reader, account.reply().getClearedIndex());
    // Many reactions share a post.
    Map<Long, Post> posts = new LinkedHashMap<>();
    PostingPage.posts(page.entries()).forEach(post -> posts.put(post.getIndex(), post));
    if (!request.getWithoutDetails()) {
      draft
          .details
          .complete(call, List.copyOf(posts.values()))
          .forEach(post -> posts.put(post.getIndex(), post));
    }
    List<Notification> notifications =
        withoutHiddenNames(
            call,
            own,
            page.entries().stream()
                .map(one ->
                    encode(one, page.filter(), post -> posts.get(post.getIndex()), draft.messages))
                .filter(draft.rules::keeps)
                .map(one -> withSummary(one, summaries))
                .toList());
    if (call.caller().proves(request.getUser())) {
      notifications = call.ask(own, NotificationMapping.withPlacedPeople(notifications));
    }
    return ListNotificationsResponse.newBuilder()
        .addAllNotifications(notifications)
        .addAllUsers(named(notifications, draft.details.users()))
        .setNextPageToken(uncleared.token(page.next()))
        .setUnread(unread.get().count())
        .setUnreadPartial(unread.get().isPartial())
        .setReadIndex(unread.get().readIndex())
        .build();
  }

  /**
   * The replica also sends the users of entries that a page leaves out, or whose actor it hides.
   */
  private static List<User> named(List<Notification> page, Collection<User> users) {
    Set<String> names = new HashSet<>();
    for (Notification one : users.isEmpty() ? List.<Notification>of() : page) {
      names.add(one.getUser());
      for (Post post : List.of(one.getPost(), one.getPost().getQuote().getPost())) {
        Collections.addAll(names, post.getAuthor(), post.getReplyToAuthor());
        names.addAll(post.getMentionsList());
      }
    }
    return users.stream().filter(user -> names.contains(user.getName())).toList();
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
        call.ask(reader, Queries.profiles(reported, "")).stream().map(Profile::getName).toList();
    return page.stream()
        .map(one ->
            isResult.test(one) && !known.contains(one.getAbout())
                ? one.toBuilder().clearAbout().build()
                : one)
        .toList();
  }

  /**
   * Reads one page as ListNotifications does with messages, but with cleared notifications and
   * without counts. Ends the call instead, unless it has a token of this user.
   *
   * @param kinds empty for all. Notifications of other kinds cost nothing
   */
  public Query<Slice<Notification>> readForPhones(
      PendingCall call, String user, PrivateAccount account, Stretch stretch, Set<Kind> kinds) {
    Query<Slice<Notification>> pushed =
        personal
            .of(user)
            .flatMap(own -> pushed(new NotificationRules(user, own), account.id(), stretch, kinds));
    return talkNews
        .talks()
        .ifProven(call, new NamedUser("user", user), account, pushed)
        .flatMap(page ->
            NotificationMapping.withPlacedPeople(page.entries())
                .map(all -> new Slice<>(all, page.next())));
  }

  private Query<Slice<Notification>> pushed(
      NotificationRules rules, int userId, Stretch stretch, Set<Kind> kinds) {
    NotificationFilter filter = new NotificationFilter(rules.user(), kinds, KnownKinds.ALL);
    PostingPage page = rules.select(userId, filter, FOR_PHONES_AT_ONCE).withTalkNews();
    return page.read(stretch)
        .flatMap(found ->
            talkNews
                .messages(rules.user(), page, found.entries())
                .map(messages ->
                    found.entries().stream()
                        .map(one -> encode(one, filter, post -> post, messages))
                        .filter(rules::isPushed)
                        .toList())
                .map(all -> new Slice<>(all, found.next())));
  }

  private static Notification encode(
      Posting posting,
      NotificationFilter filter,
      UnaryOperator<Post> detailed,
      Map<Long, TalkMessage> messages) {
    NotificationKind row = filter.row(posting);
    Notification.Builder notification =
        NotificationMapping.describe(row, posting).setIndex(posting.index()).setKind(row.kind());
    if (notification.getKind() == Kind.MESSAGE) {
      notification.setMessage(messages.get(posting.index()));
    }
    long timeMs = posting.deed().isNone() ? posting.command().timeMs() : posting.deed().timeMs();
    PostMapping.timeIfAny(timeMs).ifPresent(notification::setTime);
    ScheduledPosts.in(posting.command())
        .ifPresent(failed -> notification.setTime(PostMapping.time(failed.getFailureMs())));
    posting.post().map(detailed).ifPresent(notification::setPost);
    return notification.build();
  }
}
