package parley.frontend.v1;

import com.google.protobuf.Message;
import io.grpc.ServerServiceDefinition;
import java.util.function.BiConsumer;
import parley.frontend.call.EncodedMarshaller;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.ServiceBuilder;
import parley.frontend.call.UnaryCall;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.push.PushSettings;
import parley.frontend.v1.community.BlockMethods;
import parley.frontend.v1.community.CommunityMethods;
import parley.frontend.v1.community.CommunityReader;
import parley.frontend.v1.community.DeedsMethod;
import parley.frontend.v1.community.InvitationMethods;
import parley.frontend.v1.community.ReportMethods;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostDetails;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.pictures.PictureMethods;
import parley.frontend.v1.pictures.PictureUploads;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.push.PushKeys;
import parley.frontend.v1.push.PushMethods;
import parley.frontend.v1.push.PushSender;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.PostSender;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.Relations;
import parley.frontend.v1.steps.UserNames;
import parley.frontend.v1.talks.DeleteMessageMethod;
import parley.frontend.v1.talks.SendMessageMethod;
import parley.frontend.v1.talks.TalkMethods;
import parley.frontend.v1.talks.TalkNews;
import parley.frontend.v1.talks.TalkReader;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UpdateUserRequest;
import parley.proto.v1.User;

/** Connects each method of {@code parley.v1.Parley} with the class that answers it. */
public final class ParleyService {

  private final FrontendLoop loop;
  private final FrontendServices services;
  private final ClusterMethods cluster;
  private final PictureUploads uploads;
  private final PushSettings pushSettings;
  private final PushSender pushSender;
  private final ReadBarrier readings;
  private final PushKeys pushKeys;
  private final UserNames userNames;
  private final OpenWatches openWatches = new OpenWatches();

  /** Creates the service. Its calls are answered on this loop. */
  public ParleyService(
      FrontendLoop loop,
      FrontendServices services,
      ClusterMethods cluster,
      PictureUploads uploads,
      PushSettings pushSettings,
      PushSender pushSender) {
    this.loop = loop;
    this.services = services;
    this.cluster = cluster;
    this.uploads = uploads;
    this.pushSettings = pushSettings;
    this.pushSender = pushSender;
    this.readings = new ReadBarrier(services);
    this.pushKeys = new PushKeys(services, readings, pushSettings);
    this.userNames = new UserNames(services, readings);
  }

  /** Starts the timers. Call it before the loop starts, or on the loop. */
  public void start() {
    loop.every(OpenWatches.GROUP_MS, openWatches::tick);
    uploads.start();
  }

  /**
   * Returns false only if the reader has an open home timeline here, and neither of the two users
   * blocks the other as of the newest applied index. Any thread may call.
   */
  public boolean mayBeBlocked(String reader, User other) {
    // Ids begin with 1 in this interface, and with 0 inside.
    return openWatches.mayBeBlocked(reader, (int) (other.getId() - 1));
  }

  /** Returns the service for the server. */
  public ServerServiceDefinition definition() {
    ResentPostLookup resentPostLookup = new ResentPostLookup(services, readings);
    PostDetails details = new PostDetails(services);
    Pages pages = new Pages(services, readings, details);
    Passwords passwords = new Passwords(services.platform(), loop);
    UploadedPictures uploadedPictures = new UploadedPictures(services, readings);
    TalkReader talks = new TalkReader(services, readings);
    PictureMethods pictureMethods =
        new PictureMethods(services, readings, uploadedPictures, talks::readIfProven);
    Profiles profiles = new Profiles(services, readings);
    Relations relations = new Relations(services, readings);
    CommunityReader community = new CommunityReader(services);
    UserMethods userMethods =
        new UserMethods(services, readings, pages, uploadedPictures, profiles);
    SignInMethods signInMethods = new SignInMethods(services, readings, passwords, community);
    SignUpMethod signUp =
        new SignUpMethod(services, readings, profiles, passwords, community, signInMethods);
    FollowMethods followMethods = new FollowMethods(services, relations, pages, profiles);
    MuteMethods mutes = new MuteMethods(services, readings, pages, relations);
    PostSender postSender = new PostSender(services);
    PostMethods posts =
        new PostMethods(services, readings, uploadedPictures, resentPostLookup, postSender);
    EditMethod edits = new EditMethod(services, readings, uploadedPictures, details, postSender);
    AnnouncementsMethod announcements = new AnnouncementsMethod(services, readings, details);
    TalkNews talkNews = new TalkNews(talks);
    TimelineMethods timelineMethods = new TimelineMethods(services, readings, pages, talks);
    SearchMethods searchMethods = new SearchMethods(services, pages);
    UnreadCount unreadCount = new UnreadCount(services);
    NotificationMethods notificationMethods =
        new NotificationMethods(
            services, readings, pages, details, unreadCount, talkNews, announcements);
    Inboxes inboxes = new Inboxes(loop, unreadCount, talkNews);
    services.timeline().onNotices(inboxes);
    services.timeline().onAccess(inboxes);
    ReactionMethods reactions = new ReactionMethods(services, readings);
    ReactionListMethods reactionLists =
        new ReactionListMethods(services, readings, pages, profiles);
    ThreadMethods threadMethods = new ThreadMethods(services, readings, pages, details);
    ServiceBuilder service = new ServiceBuilder(ParleyGrpc.getServiceDescriptor(), loop, services);
    addCommunity(service, community, pages, profiles, relations, talks);
    addTalks(service, talks, pages, uploadedPictures, postSender);
    addPush(service, notificationMethods);
    return service
        .anybody()
        .unary(ParleyGrpc.getCreateUserMethod(), refusing(signUp::create))
        .unary(ParleyGrpc.getGetUserMethod(), refusing(userMethods::get))
        .unary(ParleyGrpc.getBatchGetUsersMethod(), refusing(userMethods::batchGet))
        .anybodyIf(UpdateUserRequest.class, it -> it.getName().equals(InputRules.CHECK_NAME))
        .unary(ParleyGrpc.getUpdateUserMethod(), refusing(userMethods::update))
        .anybody()
        .unary(ParleyGrpc.getSignInMethod(), refusing(signInMethods::signIn))
        .signedIn()
        .unary(ParleyGrpc.getSignOutMethod(), refusing(signInMethods::signOut))
        .unary(ParleyGrpc.getListTokensMethod(), refusing(signInMethods::listTokens))
        .anybody()
        .unary(ParleyGrpc.getSetPasswordMethod(), refusing(signInMethods::setPassword))
        .signedIn()
        .unary(ParleyGrpc.getDeleteUserMethod(), refusing(userMethods::delete))
        .unary(ParleyGrpc.getListUsersMethod(), refusing(userMethods::list))
        .unary(ParleyGrpc.getFollowUserMethod(), refusing(followMethods::follow))
        .unary(ParleyGrpc.getUnfollowUserMethod(), refusing(followMethods::unfollow))
        .unary(ParleyGrpc.getRemoveFollowerMethod(), refusing(followMethods::removeFollower))
        .unary(ParleyGrpc.getListFolloweesMethod(), refusing(followMethods::listFollowees))
        .unary(ParleyGrpc.getListFollowersMethod(), refusing(followMethods::listFollowers))
        .unary(ParleyGrpc.getCreatePostMethod(), refusing(posts::create))
        .unary(ParleyGrpc.getDeletePostMethod(), refusing(posts::delete))
        .unary(ParleyGrpc.getUpdatePostMethod(), refusing(edits::update))
        .unary(ParleyGrpc.getListAnnouncementsMethod(), refusing(announcements::list))
        .unary(ParleyGrpc.getGetPictureMethod(), refusing(pictureMethods::get))
        .unary(ParleyGrpc.getUpdatePictureMethod(), refusing(pictureMethods::update))
        .unary(ParleyGrpc.getDeletePictureMethod(), refusing(pictureMethods::delete))
        .unary(ParleyGrpc.getListPostsMethod(), refusing(timelineMethods::listPosts))
        .unary(ParleyGrpc.getListHomeTimelineMethod(), refusing(timelineMethods::listHomeTimeline))
        .unary(
            ParleyGrpc.getListPublicTimelineMethod(), refusing(timelineMethods::listPublicTimeline))
        .unary(ParleyGrpc.getSearchPostsMethod(), refusing(searchMethods::search))
        .unary(ParleyGrpc.getGetPostMethod(), refusing(threadMethods::getPost))
        .unary(ParleyGrpc.getMarkReadMethod(), refusing(timelineMethods::markRead))
        .unary(ParleyGrpc.getGetThreadMethod(), refusing(threadMethods::getThread))
        .unary(ParleyGrpc.getAddReactionMethod(), refusing(reactions::add))
        .unary(ParleyGrpc.getRemoveReactionMethod(), refusing(reactions::remove))
        .unary(ParleyGrpc.getListReactedPostsMethod(), refusing(reactionLists::listPosts))
        .unary(ParleyGrpc.getListReactorsMethod(), refusing(reactionLists::listReactors))
        .unary(ParleyGrpc.getListNotificationsMethod(), refusing(notificationMethods::list))
        .unary(ParleyGrpc.getMuteUserMethod(), refusing(mutes::mute))
        .unary(ParleyGrpc.getUnmuteUserMethod(), refusing(mutes::unmute))
        .unary(ParleyGrpc.getListMutedMethod(), refusing(mutes::list))
        .stream(
            ParleyGrpc.getStreamPostsMethod(),
            ParleyGrpc.getStreamPostsMethod().getResponseMarshaller(),
            call -> new PostStream(services, readings, userNames, resentPostLookup, loop, call))
        .stream(
            ParleyGrpc.getAddPictureMethod(),
            ParleyGrpc.getAddPictureMethod().getResponseMarshaller(),
            call -> uploads.open(userNames, call))
        .stream(
            ParleyGrpc.getWatchHomeTimelineMethod(),
            new EncodedMarshaller(),
            call ->
                new HomeTimelineWatch(
                    services, readings, userNames, openWatches, inboxes, talks, call))
        .watching()
        .anybody()
        .unary(ParleyGrpc.getGetClusterMethod(), cluster::get)
        .build();
  }

  private void addPush(ServiceBuilder service, NotificationMethods notifications) {
    pushSender.start(notifications::readForPhones);
    PushMethods push = new PushMethods(services, readings, pushKeys, pushSettings);
    service
        .unary(ParleyGrpc.getSetPushMethod(), refusing(push::set))
        .unary(ParleyGrpc.getGetPushMethod(), refusing(push::get))
        .unary(ParleyGrpc.getDeletePushMethod(), refusing(push::delete));
  }

  private void addCommunity(
      ServiceBuilder service,
      CommunityReader community,
      Pages pages,
      Profiles profiles,
      Relations relations,
      TalkReader talks) {
    CommunityMethods settings =
        new CommunityMethods(services, readings, community, profiles, pushKeys);
    InvitationMethods invitations = new InvitationMethods(services, readings, community, pages);
    BlockMethods blocks = new BlockMethods(services, readings, pages, relations);
    ReportMethods reports =
        new ReportMethods(services, readings, community, pages, relations, talks);
    DeedsMethod deeds = new DeedsMethod(services, pages);
    service
        .anybody()
        .unary(ParleyGrpc.getGetCommunityMethod(), refusing(settings::get))
        .administrators()
        .unary(ParleyGrpc.getUpdateCommunityMethod(), refusing(settings::update))
        .administrators()
        .unary(ParleyGrpc.getSetStandingMethod(), refusing(settings::setStanding))
        .administrators()
        .unary(ParleyGrpc.getAddInvitationsMethod(), refusing(invitations::add))
        .administrators()
        .unary(ParleyGrpc.getListInvitationsMethod(), refusing(invitations::list))
        .administrators()
        .unary(ParleyGrpc.getRemoveInvitationMethod(), refusing(invitations::remove))
        .unary(ParleyGrpc.getBlockUserMethod(), refusing(blocks::block))
        .unary(ParleyGrpc.getUnblockUserMethod(), refusing(blocks::unblock))
        .unary(ParleyGrpc.getListBlockedMethod(), refusing(blocks::list))
        .unary(ParleyGrpc.getAddReportMethod(), refusing(reports::add))
        .administrators()
        .unary(ParleyGrpc.getListReportsMethod(), refusing(reports::list))
        .administrators()
        .unary(ParleyGrpc.getCloseReportMethod(), refusing(reports::close))
        .administrators()
        .unary(ParleyGrpc.getListDeedsMethod(), refusing(deeds::list));
  }

  private void addTalks(
      ServiceBuilder service,
      TalkReader reader,
      Pages pages,
      UploadedPictures pictures,
      PostSender sender) {
    SendMessageMethod sending = new SendMessageMethod(services, readings, reader, pictures, sender);
    TalkMethods talks = new TalkMethods(services, readings, reader, pages);
    DeleteMessageMethod deleting = new DeleteMessageMethod(services, readings, reader);
    service
        .unary(ParleyGrpc.getSendMessageMethod(), refusing(sending::send))
        .unary(ParleyGrpc.getListTalksMethod(), refusing(talks::list))
        .unary(ParleyGrpc.getListMessagesMethod(), refusing(talks::listMessages))
        .unary(ParleyGrpc.getLeaveTalkMethod(), refusing(talks::leave))
        .unary(ParleyGrpc.getDeleteMessageMethod(), refusing(deleting::delete));
  }

  /** Answers a request, or throws the reason why it is wrong. */
  private interface Handler<Q, R> {
    void answer(UnaryCall<Q, R> call, Q request) throws InvalidInput;
  }

  private <Q extends Message, R> BiConsumer<UnaryCall<Q, R>, Q> refusing(Handler<Q, R> handler) {
    return (call, written) ->
        userNames.find(
            call,
            written,
            request -> {
              try {
                handler.answer(call, request);
              } catch (InvalidInput e) {
                CallError.invalid(e).end(call);
              }
            });
  }
}
