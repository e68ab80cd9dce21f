package parley.frontend.v1.timelines;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.PendingCall;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.pages.AnnouncementReader;
import parley.frontend.v1.pages.MediaPage;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.talks.TalkReader;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.log.TokenScope;
import parley.proto.store.HistoryRequest;
import parley.proto.store.ProfilesRequest;
import parley.proto.store.RecordsReply;
import parley.proto.v1.ListHomeTimelineRequest;
import parley.proto.v1.ListHomeTimelineResponse;
import parley.proto.v1.ListPostsRequest;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.ListPublicTimelineRequest;
import parley.proto.v1.ListPublicTimelineResponse;
import parley.proto.v1.MarkReadRequest;
import parley.proto.v1.MarkReadResponse;
import parley.proto.v1.ParleyGrpc;

/**
 * Answers ListPosts, ListHomeTimeline, MarkRead and ListPublicTimeline.
 *
 * <p>All pages of a home timeline are as of the index at which the first one was read. Example:
 * Alice reads page 1 at index 500, and then follows Bob. Page 2 has no posts by Bob. When she reads
 * page 1 again, all his posts are there.
 */
public record TimelineMethods(FrontendServices services, Pages pages, TalkReader talks) {
  public static final List<Rpc<TimelineMethods>> CALLS =
      List.of(
          Rpc.onLoop(
                  ParleyGrpc.getListPostsMethod(),
                  "GET /v1/users/{author}/posts",
                  TimelineMethods::listPosts)
              .needs(TokenScope.READ_STATUSES),
          Rpc.onLoop(
                  ParleyGrpc.getListHomeTimelineMethod(),
                  "GET /v1/users/{user}/home",
                  TimelineMethods::listHomeTimeline)
              .needs(TokenScope.READ_STATUSES),
          Rpc.onLoop(
                  ParleyGrpc.getListPublicTimelineMethod(),
                  "GET /v1/posts",
                  TimelineMethods::listPublicTimeline)
              .needs(TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getMarkReadMethod(),
                  "PUT /v1/users/{user}/home/read",
                  TimelineMethods::markRead)
              .fromAnywhereIf(MarkReadRequest.class, it -> it.getClearedIndex() == 0)
              .needs(MarkReadRequest.class, TimelineMethods::scopes));

  void listPosts(UnaryCall<?, ListPostsResponse> call, ListPostsRequest request) {
    NamedUser author =
        NamedUser.checked(services.rules(), "author", request.getAuthor(), request.getAuthorId());
    int size = PageSize.of(request.getPageSize());
    if (request.getOnlyMedia()) {
      listMedia(call, request, author, size);
      return;
    }
    HistoryRequest.Builder which =
        HistoryRequest.newBuilder()
            .setAuthor(author.name())
            .setWithBoosts(request.getWithBoosts())
            .setFewerReplies(request.getWithoutReplies());
    author.id().ifPresent(which::setAuthorId);
    pages.whenHere(
        call,
        request.getViewer(),
        ResumeToken.POSTS,
        request.getPageToken(),
        request.getRange(),
        (stretch, viewer) ->
            pages.timeline(
                call,
                // A reader of one user's posts wants to see them, even if that user is muted.
                call.reader(),
                which,
                stretch,
                size,
                pages.details(call, viewer).withUsers(request.getWithUsers()),
                () -> CallError.noUser(author),
                page ->
                    call.reply(
                        ListPostsResponse.newBuilder()
                            .addAllPosts(page.posts())
                            .addAllUsers(page.users())
                            .setNextPageToken(page.nextPageToken())
                            .build())));
  }

  private void listMedia(
      UnaryCall<?, ListPostsResponse> call, ListPostsRequest request, NamedUser author, int size) {
    ProfilesRequest.Builder who = ProfilesRequest.newBuilder();
    author.id().ifPresentOrElse(who::addIds, () -> who.addNames(author.name()));
    pages.whenHere(
        call,
        request.getViewer(),
        ResumeToken.POSTS,
        request.getPageToken(),
        request.getRange(),
        (stretch, viewer) ->
            call.ask(
                call.reader(),
                Queries.profiles(who),
                found -> {
                  if (found.isEmpty()) {
                    call.fail(CallError.noUser(author));
                    return;
                  }
                  MediaPage page =
                      new MediaPage(
                          stretch,
                          size,
                          pages.details(call, viewer).withUsers(request.getWithUsers()));
                  call.ask(
                      call.reader(),
                      page.ofAuthor(found.get(0).getId(), request.getWithoutReplies()),
                      call::reply);
                }));
  }

  void listHomeTimeline(
      UnaryCall<?, ListHomeTimelineResponse> call, ListHomeTimelineRequest request) {
    NamedUser user = NamedUser.checked(services.rules(), "user", request.getUser());
    int size = PageSize.of(request.getPageSize());
    long list = UserListMethods.key("list", request.getList());
    pages.whenHere(
        call,
        ResumeToken.HOME_TIMELINE,
        request.getPageToken(),
        request.getRange(),
        stretch -> {
          IntConsumer read =
              id ->
                  ifListExists(
                      call,
                      request,
                      list,
                      () -> readHome(call, request, user, stretch, size, id, list));
          services
              .access()
              .provenId(call.caller(), user.name())
              .ifPresentOrElse(
                  read,
                  () -> ReadBarrier.whenAdmitted(call, user, account -> read.accept(account.id())));
        });
  }

  private void ifListExists(
      PendingCall call, ListHomeTimelineRequest request, long list, Runnable then) {
    String id = request.getList();
    if (id.isEmpty()) {
      then.run();
      return;
    }
    Consumer<List<RecordsReply.Record>> check =
        found -> {
          if (found.isEmpty()) {
            call.fail(UserListMethods.noList("list", id));
          } else {
            then.run();
          }
        };
    call.ask(
        call.readerAs(request.getUser()),
        Queries.records(request.getUser(), List.of(RecordKind.LIST), List.of(list)),
        check);
  }

  private void readHome(
      UnaryCall<?, ListHomeTimelineResponse> call,
      ListHomeTimelineRequest request,
      NamedUser user,
      Stretch stretch,
      int size,
      int userId,
      long list) {
    pages.timeline(
        call,
        call.reader().withoutMutedBy(user.name()),
        HistoryRequest.newBuilder()
            .setReader(user.name())
            .setList(list)
            .setWithBoosts(request.getWithBoosts())
            .setWithOwn(request.getWithOwn())
            .setFewerReplies(request.getFewerReplies()),
        stretch,
        size,
        pages
            .details(call, new Viewer(user.name(), userId, true))
            .withUsers(request.getWithUsers())
            .withParents(request.getWithParents()),
        () -> CallError.noUser(user),
        page ->
            call.reply(
                ListHomeTimelineResponse.newBuilder()
                    .setCursor(ResumeToken.CURSOR.of(stretch.cluster(), page.asOf()))
                    .addAllPosts(page.posts())
                    .addAllParents(page.parents())
                    .addAllUsers(page.users())
                    .setNextPageToken(page.nextPageToken())
                    .setReadIndex(page.readIndex())
                    .build()));
  }

  void listPublicTimeline(
      UnaryCall<?, ListPublicTimelineResponse> call, ListPublicTimelineRequest request) {
    int size = PageSize.of(request.getPageSize());
    pages.whenHere(
        call,
        request.getViewer(),
        ResumeToken.PUBLIC_TIMELINE,
        request.getPageToken(),
        request.getRange(),
        (stretch, viewer) ->
            pages.timeline(
                call,
                viewer.reader(call),
                HistoryRequest.newBuilder().setEverybody(true).setListed(true),
                stretch,
                size,
                pages.details(call, viewer).withUsers(request.getWithUsers()),
                () -> CallError.noUser(NamedUser.NOBODY),
                page ->
                    call.reply(
                        ListPublicTimelineResponse.newBuilder()
                            .addAllPosts(page.posts())
                            .addAllUsers(page.users())
                            .setNextPageToken(page.nextPageToken())
                            .build())));
  }

  private MarkReadResponse markRead(Call call, MarkReadRequest request) {
    NamedUser user = call.user("user", request.getUser());
    checkIndexes(request);
    MarkReadRequest.Builder marks = request.toBuilder();
    if (request.getTalk() != 0) {
      marks.setTalk(talks.findId(call, talks.currentReader(call, user), request.getTalk()));
    }
    if (request.getAnnouncement() != 0) {
      call.sync();
      marks.setAnnouncement(
          request.getAnnouncementVersion() != 0
              ? request.getAnnouncementVersion()
              : AnnouncementReader.version(call, call.reader(), request.getAnnouncement()));
    }
    call.submit(read(user.name(), marks.build()))
        .failWith(CallError.noUser(user), Outcome.INVALID_USER)
        .failWith(CallError.mayNotActAs(call.caller(), user.name()), Outcome.NOT_PROVEN);
    return MarkReadResponse.getDefaultInstance();
  }

  private static void checkIndexes(MarkReadRequest request) {
    InputRules.checkIndexIfAny("notifications_index", request.getNotificationsIndex());
    InputRules.checkIndexIfAny("cleared_index", request.getClearedIndex());
    InputRules.checkIndexIfAny("talk_index", request.getTalkIndex());
    InputRules.checkIndexIfAny("announcement", request.getAnnouncement());
    InputRules.checkIndexIfAny("announcement_version", request.getAnnouncementVersion());
    if (request.getTalk() != 0 || request.getTalkIndex() != 0) {
      InputRules.checkIndex("talk", request.getTalk());
    } else if (request.getNotificationsIndex() == 0
        && request.getClearedIndex() == 0
        && request.getAnnouncement() == 0) {
      InputRules.checkIndex("index", request.getIndex());
    }
    InputRules.checkIndexIfAny("index", request.getIndex());
  }

  private static Command.MarkRead read(String user, MarkReadRequest request) {
    return new Command.MarkRead(
        user,
        request.getIndex(),
        request.getNotificationsIndex(),
        request.getClearedIndex(),
        request.getTalk(),
        request.getTalkIndex(),
        request.getAnnouncement());
  }

  /** Each mark needs the scope of its route in Mastodon's API. */
  private static List<TokenScope> scopes(MarkReadRequest request) {
    List<TokenScope> needed = new ArrayList<>();
    if (request.getClearedIndex() != 0) {
      needed.add(TokenScope.WRITE_NOTIFICATIONS);
    }
    if (request.getTalk() != 0) {
      needed.add(TokenScope.WRITE_CONVERSATIONS);
    }
    if (request.getAnnouncement() != 0) {
      needed.add(TokenScope.WRITE_ACCOUNTS);
    }
    if (request.getIndex() != 0 || request.getNotificationsIndex() != 0 || needed.isEmpty()) {
      needed.add(TokenScope.WRITE_STATUSES);
    }
    return needed;
  }
}
