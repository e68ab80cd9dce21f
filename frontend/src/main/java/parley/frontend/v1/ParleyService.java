package parley.frontend.v1;

import static parley.frontend.v1.Topic.CLUSTER;
import static parley.frontend.v1.Topic.COMMUNITY;
import static parley.frontend.v1.Topic.EMAIL;
import static parley.frontend.v1.Topic.GROUPS;
import static parley.frontend.v1.Topic.INVITATIONS;
import static parley.frontend.v1.Topic.MEDIA;
import static parley.frontend.v1.Topic.MESSAGES;
import static parley.frontend.v1.Topic.MODERATION;
import static parley.frontend.v1.Topic.NOTIFICATIONS;
import static parley.frontend.v1.Topic.POLLS;
import static parley.frontend.v1.Topic.POSTS;
import static parley.frontend.v1.Topic.PREFERENCES;
import static parley.frontend.v1.Topic.RELATIONSHIPS;
import static parley.frontend.v1.Topic.SECOND_FACTORS;
import static parley.frontend.v1.Topic.SIGN_IN;
import static parley.frontend.v1.Topic.TIMELINES;
import static parley.frontend.v1.Topic.USERS;

import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import parley.frontend.background.HostSteps;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.ServiceBuilder;
import parley.frontend.clips.Conversions;
import parley.frontend.delivery.NoticeRouter;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.mail.MailSender;
import parley.frontend.pictures.HostPictures;
import parley.frontend.push.PushSettings;
import parley.frontend.replicas.Query;
import parley.frontend.v1.accounts.FormerMemberMethods;
import parley.frontend.v1.accounts.LinkedAccountMethods;
import parley.frontend.v1.accounts.Passwords;
import parley.frontend.v1.accounts.ScriptTokenMethod;
import parley.frontend.v1.accounts.SignInMethods;
import parley.frontend.v1.accounts.SignUpMethod;
import parley.frontend.v1.accounts.UserMethods;
import parley.frontend.v1.community.AssetMethods;
import parley.frontend.v1.community.CommunityMethods;
import parley.frontend.v1.community.DeedsMethod;
import parley.frontend.v1.community.InvitationMails;
import parley.frontend.v1.community.InvitationMethods;
import parley.frontend.v1.community.MailInvitationsMethod;
import parley.frontend.v1.community.QrCodeMethod;
import parley.frontend.v1.community.ReportMethods;
import parley.frontend.v1.community.ResetSecondFactorsMethod;
import parley.frontend.v1.community.SignOutEverybodyMethod;
import parley.frontend.v1.email.AccountMails;
import parley.frontend.v1.email.EmailMethods;
import parley.frontend.v1.email.ProviderAddressMethod;
import parley.frontend.v1.factors.CodeMethods;
import parley.frontend.v1.factors.PasskeyMethods;
import parley.frontend.v1.groups.ChoicesMethod;
import parley.frontend.v1.groups.GroupDeletion;
import parley.frontend.v1.groups.GroupMethods;
import parley.frontend.v1.groups.MemberMethods;
import parley.frontend.v1.notifications.AnnouncementsMethod;
import parley.frontend.v1.notifications.NotificationMethods;
import parley.frontend.v1.notifications.ReadReceiptsMethod;
import parley.frontend.v1.notifications.ThreadMuteMethods;
import parley.frontend.v1.pages.EditedPostReader;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.personal.FilterMethods;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.personal.PreferenceMethods;
import parley.frontend.v1.personal.RelationshipMethods;
import parley.frontend.v1.pictures.DocumentDownload;
import parley.frontend.v1.pictures.PictureMethods;
import parley.frontend.v1.pictures.PictureUploads;
import parley.frontend.v1.posts.EditMethod;
import parley.frontend.v1.posts.PinMethods;
import parley.frontend.v1.posts.PolicyMethods;
import parley.frontend.v1.posts.PollMethods;
import parley.frontend.v1.posts.PollWatches;
import parley.frontend.v1.posts.PostMethods;
import parley.frontend.v1.posts.PostStream;
import parley.frontend.v1.posts.QuoteMethods;
import parley.frontend.v1.posts.ReactionMethods;
import parley.frontend.v1.posts.SeasonMethods;
import parley.frontend.v1.posts.SeriesMethods;
import parley.frontend.v1.posts.SheetMethods;
import parley.frontend.v1.posts.ThreadMethods;
import parley.frontend.v1.posts.UpcomingMethod;
import parley.frontend.v1.push.PushKeys;
import parley.frontend.v1.push.PushMethods;
import parley.frontend.v1.push.PushSender;
import parley.frontend.v1.push.UnreadNews;
import parley.frontend.v1.relations.BlockMethods;
import parley.frontend.v1.relations.FollowMethods;
import parley.frontend.v1.relations.LockMethods;
import parley.frontend.v1.relations.MuteMethods;
import parley.frontend.v1.retention.DeletionMethods;
import parley.frontend.v1.retention.RetentionMethods;
import parley.frontend.v1.scheduled.ScheduleMethods;
import parley.frontend.v1.steps.Handlers;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.steps.UserNames;
import parley.frontend.v1.talks.DeleteMessageMethod;
import parley.frontend.v1.talks.SendMessageMethod;
import parley.frontend.v1.talks.TalkMethods;
import parley.frontend.v1.talks.TalkNews;
import parley.frontend.v1.talks.TalkReader;
import parley.frontend.v1.timelines.HomeTimelineWatch;
import parley.frontend.v1.timelines.Inboxes;
import parley.frontend.v1.timelines.OpenWatches;
import parley.frontend.v1.timelines.SearchMethods;
import parley.frontend.v1.timelines.TagHistoryMethod;
import parley.frontend.v1.timelines.TagMethods;
import parley.frontend.v1.timelines.TimelineMethods;
import parley.frontend.v1.timelines.UserListMethods;
import parley.frontend.v1.writing.PostPipeline;
import parley.log.More;
import parley.proto.archive.FormerMembersGrpc;
import parley.proto.records.MailJob;
import parley.proto.signon.LinkedAccountsGrpc;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.User;

/** Creates the classes that declare and answer the calls of {@code parley.v1.Parley}. */
public final class ParleyService implements AutoCloseable {
  private static final List<Feature<?>> FEATURES =
      List.of(
          new Feature<>(USERS, SignUpMethod.CALLS, s -> new SignUpMethod(s.services, s.passwords)),
          new Feature<>(USERS, UserMethods.CALLS, s -> new UserMethods(s.pages)),
          new Feature<>(SIGN_IN, SignInMethods.CALLS, s -> new SignInMethods(s.passwords)),
          new Feature<>(SIGN_IN, ScriptTokenMethod.CALLS, s -> new ScriptTokenMethod()),
          new Feature<>(SECOND_FACTORS, CodeMethods.CALLS, s -> new CodeMethods()),
          new Feature<>(SECOND_FACTORS, PasskeyMethods.CALLS, s -> new PasskeyMethods(s.passwords)),
          new Feature<>(
              EMAIL,
              EmailMethods.CALLS,
              s ->
                  new EmailMethods(
                      s.passwords, new HostSteps(s.loop, s.services), s.mail.addresses())),
          new Feature<>(RELATIONSHIPS, FollowMethods.CALLS, s -> new FollowMethods(s.pages)),
          new Feature<>(RELATIONSHIPS, MuteMethods.CALLS, s -> new MuteMethods(s.pages)),
          new Feature<>(PREFERENCES, FilterMethods.CALLS, s -> new FilterMethods(s.loop.random())),
          new Feature<>(
              PREFERENCES, PreferenceMethods.CALLS, s -> new PreferenceMethods(s.personal)),
          new Feature<>(RELATIONSHIPS, RelationshipMethods.CALLS, s -> new RelationshipMethods()),
          new Feature<>(
              NOTIFICATIONS, ThreadMuteMethods.CALLS, s -> new ThreadMuteMethods(s.talks)),
          new Feature<>(RELATIONSHIPS, BlockMethods.CALLS, s -> new BlockMethods(s.pages)),
          new Feature<>(RELATIONSHIPS, LockMethods.CALLS, s -> new LockMethods(s.pages)),
          new Feature<>(
              POSTS,
              PostMethods.CALLS,
              s -> new PostMethods(new PostPipeline(s.services, s.personal, s.handlers))),
          new Feature<>(
              POSTS,
              PostStream.CALLS,
              s -> call -> new PostStream(s.personal, s.userNames, s.loop, call)),
          new Feature<>(POSTS, EditMethod.CALLS, s -> new EditMethod(s.pages)),
          new Feature<>(POLLS, PollMethods.CALLS, s -> new PollMethods(s.pollWatches)),
          new Feature<>(POLLS, SheetMethods.CALLS, s -> new SheetMethods(s.loop.random())),
          new Feature<>(POLLS, SeasonMethods.CALLS, s -> new SeasonMethods(s.loop.random())),
          new Feature<>(POLLS, SeriesMethods.CALLS, s -> new SeriesMethods(s.personal)),
          new Feature<>(POLLS, UpcomingMethod.CALLS, s -> new UpcomingMethod()),
          new Feature<>(POSTS, ScheduleMethods.CALLS, s -> new ScheduleMethods(s.personal)),
          new Feature<>(POSTS, ThreadMethods.CALLS, s -> new ThreadMethods(s.pages)),
          new Feature<>(POSTS, QuoteMethods.CALLS, s -> new QuoteMethods(s.pages)),
          new Feature<>(POSTS, PolicyMethods.CALLS, s -> new PolicyMethods(s.pages)),
          new Feature<>(POSTS, PinMethods.CALLS, s -> new PinMethods(s.pages, s.personal)),
          new Feature<>(POSTS, ReactionMethods.CALLS, s -> new ReactionMethods(s.pages)),
          new Feature<>(
              MEDIA, PictureUploads.CALLS, s -> call -> s.uploads.open(s.userNames, call)),
          new Feature<>(
              MEDIA,
              PictureUploads.DOCUMENT_CALLS,
              s -> call -> s.uploads.openDocument(s.userNames, call)),
          new Feature<>(
              MEDIA,
              DocumentDownload.CALLS,
              s ->
                  call ->
                      new DocumentDownload(
                          s.loop, s.userNames, s.files, TalkReader.withOwnMessages(call), call)),
          new Feature<>(
              MEDIA,
              PictureMethods.CALLS,
              s -> new PictureMethods(s.talks::readIfProven, s.conversions)),
          new Feature<>(
              MEDIA,
              PictureUploads.CLIP_CALLS,
              s -> call -> s.uploads.openClip(s.userNames, s.conversions.queue(), call)),
          new Feature<>(
              TIMELINES,
              TimelineMethods.CALLS,
              s -> new TimelineMethods(s.services, s.pages, s.talks)),
          new Feature<>(
              TIMELINES,
              HomeTimelineWatch.CALLS,
              s ->
                  call ->
                      new HomeTimelineWatch(
                          s.personal,
                          s.userNames,
                          s.openWatches,
                          s.pollWatches,
                          s.inboxes,
                          s.notices,
                          s.talks,
                          s.editedPosts,
                          call)),
          new Feature<>(TIMELINES, UserListMethods.CALLS, s -> new UserListMethods()),
          new Feature<>(TIMELINES, TagHistoryMethod.CALLS, s -> new TagHistoryMethod()),
          new Feature<>(TIMELINES, TagMethods.CALLS, s -> new TagMethods()),
          new Feature<>(
              TIMELINES, SearchMethods.CALLS, s -> new SearchMethods(s.services, s.pages)),
          new Feature<>(NOTIFICATIONS, NotificationMethods.CALLS, s -> s.notifications),
          new Feature<>(
              NOTIFICATIONS, AnnouncementsMethod.CALLS, s -> new AnnouncementsMethod(s.pages)),
          new Feature<>(
              NOTIFICATIONS, ReadReceiptsMethod.CALLS, s -> new ReadReceiptsMethod(s.pages)),
          new Feature<>(
              NOTIFICATIONS, PushMethods.CALLS, s -> new PushMethods(s.pushKeys, s.pushSettings)),
          new Feature<>(MESSAGES, SendMessageMethod.CALLS, s -> new SendMessageMethod(s.talks)),
          new Feature<>(MESSAGES, DeleteMessageMethod.CALLS, s -> new DeleteMessageMethod(s.talks)),
          new Feature<>(MESSAGES, TalkMethods.CALLS, s -> new TalkMethods(s.talks, s.pages)),
          new Feature<>(GROUPS, GroupMethods.CALLS, s -> new GroupMethods(s.pages)),
          new Feature<>(GROUPS, GroupDeletion.CALLS, s -> new GroupDeletion()),
          new Feature<>(GROUPS, MemberMethods.CALLS, s -> new MemberMethods(s.pages)),
          new Feature<>(GROUPS, ChoicesMethod.CALLS, s -> new ChoicesMethod()),
          new Feature<>(
              COMMUNITY,
              CommunityMethods.CALLS,
              s -> new CommunityMethods(s.services, s.pushKeys, s.personal, s.conversions.queue())),
          new Feature<>(
              SECOND_FACTORS, ResetSecondFactorsMethod.CALLS, s -> new ResetSecondFactorsMethod()),
          new Feature<>(SIGN_IN, SignOutEverybodyMethod.CALLS, s -> new SignOutEverybodyMethod()),
          new Feature<>(
              INVITATIONS,
              InvitationMethods.CALLS,
              s -> new InvitationMethods(s.services, s.pages)),
          new Feature<>(
              INVITATIONS,
              MailInvitationsMethod.CALLS,
              s ->
                  new MailInvitationsMethod(
                      new InvitationMethods(s.services, s.pages), s.mail.addresses())),
          new Feature<>(
              COMMUNITY,
              AssetMethods.CALLS,
              s -> new AssetMethods(s.loop, s.files, s.uploads.transcoder())),
          new Feature<>(INVITATIONS, QrCodeMethod.CALLS, s -> new QrCodeMethod()),
          new Feature<>(MODERATION, ReportMethods.CALLS, s -> new ReportMethods(s.pages, s.talks)),
          new Feature<>(MODERATION, DeletionMethods.CALLS, s -> new DeletionMethods(s.pages)),
          new Feature<>(COMMUNITY, RetentionMethods.CALLS, s -> new RetentionMethods()),
          new Feature<>(MODERATION, DeedsMethod.CALLS, s -> new DeedsMethod(s.pages)),
          new Feature<>(CLUSTER, ClusterMethods.CALLS, s -> s.cluster));

  private final FrontendLoop loop;
  private final FrontendServices services;
  private final ClusterMethods cluster;
  private final PictureUploads uploads;
  private final Conversions conversions;
  private final HostPictures files;
  private final PushSettings pushSettings;
  private final PushSender pushSender;
  private final MailSender mail;
  private final PushKeys pushKeys;
  private final UserNames userNames;
  private final Handlers handlers;
  private final PersonalRulesCache personal;
  private final Pages pages;
  private final EditedPostReader editedPosts;
  private final Passwords passwords;
  private final TalkReader talks;
  private final Inboxes inboxes;
  private final NoticeRouter notices;
  private final NotificationMethods notifications;
  private final OpenWatches openWatches;
  private final PollWatches pollWatches;

  /** Creates the service. Its calls are answered on this loop. */
  public ParleyService(
      FrontendLoop loop,
      FrontendServices services,
      ClusterMethods cluster,
      PictureUploads uploads,
      Conversions conversions,
      HostPictures files,
      PushSettings pushSettings,
      PushSender pushSender,
      MailSender mail) {
    this.loop = loop;
    this.services = services;
    this.cluster = cluster;
    this.uploads = uploads;
    this.conversions = conversions;
    this.files = files;
    this.pushSettings = pushSettings;
    this.pushSender = pushSender;
    this.mail = mail;
    this.pushKeys = new PushKeys(pushSettings);
    this.userNames = new UserNames();
    this.handlers = new Handlers(loop);
    this.personal = new PersonalRulesCache(services);
    this.editedPosts = new EditedPostReader(loop, services, personal);
    this.pages = new Pages(loop, services, personal);
    this.passwords = new Passwords(services.platform(), loop);
    this.talks = new TalkReader(personal);
    this.notices =
        new NoticeRouter(loop, services.timeline().fanout(), services.replicas()::boosters);
    this.openWatches = new OpenWatches(services.congestion());
    this.pollWatches = new PollWatches(services);
    this.inboxes = new Inboxes(loop, personal, services);
    this.notifications = new NotificationMethods(pages, personal, new TalkNews(talks));
  }

  /** Starts the timers. Call it before the loop starts, or on the loop. */
  public void start() {
    loop.every(OpenWatches.GROUP_MS, openWatches::tick);
    loop.every(PollWatches.PERIOD_MS, pollWatches::tick);
    uploads.start();
    services.timeline().onNotices(inboxes);
    services.timeline().onAccess(inboxes);
    pushSender.start(notifications, personal);
    AccountMails.register(mail);
    mail.composeWith(MailJob.Kind.INVITATION, new InvitationMails());
    mail.start();
  }

  /** Returns how many home timelines are open. Only on the loop. */
  public int openStreams() {
    return openWatches.size();
  }

  /**
   * Returns false only if the reader has an open home timeline here, and neither of the two users
   * blocks the other as of the newest applied index. Any thread may call.
   */
  public boolean mayBeBlocked(String reader, User other) {
    // Ids begin with 1 in this interface, and with 0 inside.
    return openWatches.mayBeBlocked(reader, (int) (other.getId() - 1));
  }

  /**
   * Overrides {@code fewer_notices} for a user's home timelines for a time. Any thread may call.
   */
  public void requireAllNotices(String user, CompletionStage<?> until) {
    loop.execute(() -> notices.widen(user));
    until.thenRunAsync(() -> notices.narrow(user), loop);
  }

  /** Reads what a user's defaults add to a bare text, as of the applied index. */
  public Query<More> postDefaults(String user) {
    return personal.of(user).map(rules -> More.NONE.withPlainFieldsOf(rules.defaults()));
  }

  /** Returns the reader behind notification mails. */
  public UnreadNews unreadNews() {
    return new UnreadNews(services, notifications, new TalkNews(talks), personal);
  }

  /** Returns the service for the server. */
  public ServerServiceDefinition definition() {
    return define(ParleyGrpc.getServiceDescriptor(), FEATURES);
  }

  /** Returns the service behind single sign-on. It trusts its callers, so no port may serve it. */
  public ServerServiceDefinition linkedAccounts() {
    return define(
        LinkedAccountsGrpc.getServiceDescriptor(),
        List.of(
            new Feature<>(
                SIGN_IN, LinkedAccountMethods.CALLS, s -> new LinkedAccountMethods(s.passwords)),
            new Feature<>(EMAIL, ProviderAddressMethod.CALLS, s -> new ProviderAddressMethod())));
  }

  /** Returns the service behind the archives of former members. No port may serve it either. */
  public ServerServiceDefinition formerMembers() {
    return define(
        FormerMembersGrpc.getServiceDescriptor(),
        List.of(
            new Feature<>(
                USERS,
                FormerMemberMethods.CALLS,
                s -> new FormerMemberMethods(s.passwords, s.pages))));
  }

  private ServerServiceDefinition define(ServiceDescriptor service, List<Feature<?>> features) {
    ServiceBuilder builder = new ServiceBuilder(service, loop, services);
    Rpc.Server server = new Rpc.Server(builder, userNames, handlers);
    features.forEach(feature -> feature.bind(server, this));
    return builder.build();
  }

  /** Returns the declarations of all calls. */
  public static Stream<Rpc<?>> calls() {
    return FEATURES.stream().flatMap(feature -> feature.calls.stream());
  }

  /** Returns the topic of one of the {@link #calls}. */
  public static Topic topicOf(Rpc<?> call) {
    return FEATURES.stream()
        .filter(feature -> feature.calls.stream().anyMatch(call::equals))
        .findFirst()
        .orElseThrow()
        .topic();
  }

  /** Frees the threads of waiting handlers. Call it after the loop has ended. */
  @Override
  public void close() {
    handlers.close();
    conversions.queue().close();
  }

  private record Feature<F>(Topic topic, List<Rpc<F>> calls, Function<ParleyService, F> factory) {
    void bind(Rpc.Server server, ParleyService service) {
      F feature = factory.apply(service);
      calls.forEach(call -> call.bind(server, feature));
    }
  }
}
